/**
 * Connects to a pod or a service with the user's `kubectl port-forward`. The connections of a thread share one process
 * for each address. After any error, the next connection starts a new one, which finds the restarted pod.
 */
import { once } from 'node:events'
import net from 'node:net'
import { MIB, MINUTE_MS, raceAbort, SECOND_MS } from '../../base/index.ts'
import { NetworkError, type ProxyServer } from '../../base/runtime/index.ts'
import { parseKubernetesHost } from '../../model/index.ts'
import { LOGIN_TIMEOUT_MS, PromptReporter } from '../http/login-prompts.ts'
import {
  MAX_LOG_CHARACTERS,
  PROGRAM_TIMEOUT_MS,
  quoteLog,
  runProgram,
  startProgram,
} from '../http/user-program.ts'

const MAX_FORWARDS = 200
const IDLE_MS = MINUTE_MS
/** Clients retry quickly, and each start can run a login plug-in. */
const FAILURE_PAUSE_MS = 2 * SECOND_MS

interface Target {
  readonly host: string
  readonly port: number
  readonly signal?: AbortSignal
}

const forwards = new Map<string, PortForward>()

/** Rejects with what `kubectl` reports. The start has its own time limit, because it can include a login. */
export async function openKubernetesTunnel(proxy: ProxyServer, target: Target): Promise<net.Socket> {
  const key = JSON.stringify([proxy, target.host, target.port])
  if (!forwards.has(key) && forwards.size >= MAX_FORWARDS)
    throw new NetworkError('PROXY', `Loupe forwards at most ${MAX_FORWARDS} ports`)
  const forward: PortForward =
    forwards.get(key) ??
    new PortForward(proxy, target, () => {
      if (forwards.get(key) === forward) forwards.delete(key)
    })
  forwards.set(key, forward)
  return forward.connect(target.signal)
}

class PortForward {
  readonly #localPort: Promise<number>
  /** Keeps new connections away. */
  readonly #retire: () => void
  #stop = () => {}
  #userCount = 0
  #idleTimer: NodeJS.Timeout | undefined

  constructor(proxy: ProxyServer, target: Target, retire: () => void) {
    this.#retire = retire
    this.#localPort = this.#start(proxy, target)
    this.#localPort.catch(() => {
      this.#stop()
      setTimeout(retire, FAILURE_PAUSE_MS).unref()
    })
  }

  async connect(signal: AbortSignal | undefined): Promise<net.Socket> {
    this.#userCount += 1
    clearTimeout(this.#idleTimer)
    // Only a waiting caller or an open socket keeps a command from exiting.
    const keepAlive = setInterval(() => {}, PROGRAM_TIMEOUT_MS)
    try {
      const socket = net.connect({
        host: '127.0.0.1',
        port: await raceAbort(this.#localPort, signal),
        noDelay: true,
      })
      await once(socket, 'connect')
      return socket.once('close', () => this.#release())
    } catch (error) {
      this.#release()
      throw error
    } finally {
      clearInterval(keepAlive)
    }
  }

  #release(): void {
    this.#userCount -= 1
    if (this.#userCount > 0) return
    this.#idleTimer = setTimeout(() => {
      this.#retire()
      this.#stop()
    }, IDLE_MS).unref()
  }

  async #start(proxy: ProxyServer, { host, port }: Target): Promise<number> {
    const { resource, namespace } = await findResource(proxy, host)
    const kubectl = toKubectl({ ...proxy, namespace }, [
      'port-forward',
      '--address=127.0.0.1',
      resource,
      `:${port}`,
    ])
    const child = startProgram(kubectl)
    this.#stop = () => child.kill()
    child.unref()
    for (const stream of child.stdio) if (stream instanceof net.Socket) stream.unref()
    return new Promise((resolve, reject) => {
      let output = ''
      let log = ''
      const prompt = new PromptReporter(kubectl.command, () => {
        log = '' // its device code is void
        fail('kubectl was cancelled. Retry the connection to log in')
      })
      const fail = (reason: string) => {
        prompt.end()
        reject(new NetworkError('PROXY', quoteLog(log) || reason))
      }
      const expire = (limitMs: number) => fail(`kubectl did not answer in ${limitMs / SECOND_MS} s`)
      setTimeout(() => prompt.isShown || expire(PROGRAM_TIMEOUT_MS), PROGRAM_TIMEOUT_MS).unref()
      setTimeout(expire, LOGIN_TIMEOUT_MS, LOGIN_TIMEOUT_MS).unref()
      child.on('error', reject).on('close', () => fail('kubectl exited'))
      child.stderr.on('data', (chunk: Buffer) => {
        log = (log + chunk).slice(-MAX_LOG_CHARACTERS)
        if (output === '') prompt.update(log)
      })
      child.stdout.on('data', (chunk: Buffer) => {
        output = (output + chunk).slice(-MAX_LOG_CHARACTERS)
        const localPort = /Forwarding from 127\.0\.0\.1:(\d+) /.exec(output)?.[1]
        if (localPort === undefined) return
        prompt.end()
        child.stdout.removeAllListeners('data').resume()
        child.on('exit', this.#retire)
        // Some versions keep running after their pod has gone. A failed copy concerns only one connection.
        child.stderr.on(
          'data',
          (text: Buffer) => /error (occurred|creating)/.test(String(text)) && this.#retire(),
        )
        resolve(Number(localPort))
      })
    })
  }
}

/** It never falls back to a direct connection: an advertised `localhost` would reach another cluster. */
async function findResource(proxy: ProxyServer, host: string) {
  const { namespace = 'default' } = proxy
  const named = parseKubernetesHost(host, namespace)
  if (named !== null) return named
  if (net.isIP(host) !== 0) {
    const args = [
      'get',
      'pods',
      `--field-selector=status.podIP=${host},status.phase=Running`,
      '--output=name',
    ]
    const [resource] = (await runProgram(toKubectl(proxy, args), { maxBytes: MIB })).split(/\s/)
    if (resource) return { resource, namespace }
  }
  throw new NetworkError(
    'PROXY',
    `this is no service or pod of the namespace ${namespace}. Use SERVICE.NAMESPACE.svc or POD.SERVICE.NAMESPACE.svc`,
  )
}

function toKubectl({ host, namespace = 'default', environment = {} }: ProxyServer, args: readonly string[]) {
  return { command: ['kubectl', `--context=${host}`, `--namespace=${namespace}`, ...args], environment }
}
