/**
 * Starts, secures, watches and stops a service that stands beside the brokers, such as the schema registry. A service
 * runs in its own thread, serves HTTP on 127.0.0.1, and reaches the brokers only as a client.
 *
 * An unused service costs one listening socket. Node cannot pass a socket to a thread, so the thread listens on a port
 * of its own, and this thread relays the bytes. TLS and client certificates therefore work from end to end.
 */
import { once } from 'node:events'
import { describeError, type Logger } from '../base/index.ts'
import type { KafkaClientOptions } from '../client/index.ts'
import {
  basicAuthorization,
  CONTAINER_PORT_OFFSET,
  type HttpEndpoint,
  isPortInUse,
  listenOnFirstFreePort,
  openPortRelay,
  type RunningWorker,
  startWorker,
  type WorkerEntry,
} from '../system/index.ts'
import type { ServiceSecurity } from './service-guard.ts'

/** After this many crashes, only a request starts the thread again, so that a broken service does not loop. */
const MAX_UNATTENDED_RESTARTS = 5

/** What the host must know about a service before its code is loaded. */
export interface ServiceDefinition<Settings extends ServiceSettings = ServiceSettings> {
  /** For messages, for example `schema registry`. */
  readonly name: string
  /** The thread's module. It calls `runService()`. */
  readonly entry: WorkerEntry | URL
  readonly defaultPort: number
  /** Returns true if the service has work that must continue without a request. Default: it has none. */
  readonly hasStoredWork?: (settings: Settings) => Promise<boolean>
}

/** The part of a service's settings that the host reads. All settings are sent to the thread, so they are plain data. */
export interface ServiceSettings {
  /** Undefined for a cluster without security. */
  readonly security?: {
    readonly hasTls: boolean
    readonly admin: { readonly username: string; readonly password: string; readonly authority: string }
  }
  /** If set, the service gets a second port, on which containers reach it. */
  readonly containers?: { readonly advertisedHost: string; readonly bindHost: string } | undefined
}

/** What the code of a service receives in its thread. */
export interface ServiceContext {
  readonly bootstrapServers: readonly string[]
  /** 0 selects a free port. */
  readonly port: number
  /** The host name that requests from containers carry. Undefined if containers have no access. */
  readonly containerHost?: string | undefined
  readonly runtime: KafkaClientOptions['runtime']
  readonly logger: Logger
  /** Undefined if the service needs no TLS, authentication or authorization. */
  readonly security?: ServiceSecurity | undefined
}

/** A service that serves requests in its thread. */
export interface OpenService {
  readonly port: number
  stop(): Promise<void>
}

/** The options of `hostService`. */
export interface HostOptions {
  /** 0 selects any free port. Null selects the service's default port, or the next free one. */
  readonly port: number | null
  /** The first port that is tried for containers. Default: the service's default port plus 10,000. */
  readonly firstContainerPort?: number | undefined
  /** Ports that other services will open, which the search for a free port skips. */
  readonly reservedPorts?: readonly number[] | undefined
  /** The ports of the last run. If they are free, they win over the default port and over 0. */
  readonly kept?: { readonly port: number | undefined; readonly containerPort: number | undefined }
  /**
   * If true, the thread starts at once and owns the port. The service then also responds while this thread is blocked,
   * for example by a test that runs `curl` with `execSync`.
   */
  readonly isEager?: boolean
  /** Called after each start of the thread. */
  readonly onThread?: ((worker: RunningWorker) => void) | undefined
  /** Called if the thread crashes or cannot start. The next connection starts it again. */
  readonly onError: (message: string) => void
}

/** A service that holds its port. */
export interface HostedService {
  /** For example `http://127.0.0.1:8081`. */
  readonly url: string
  /** The URL and, on a secured cluster, the credentials of the `admin` user. */
  readonly endpoint: HttpEndpoint
  /** The URL to use in a container; undefined if containers have no access. */
  readonly containerUrl: string | undefined
  readonly isThreadRunning: boolean
  /** True if the running thread has accepted a connection. */
  readonly isUsed: boolean
  /** True if a program other than Loupe has sent a request. A restart of the thread does not clear it. */
  readonly wasCalled: boolean
  hasStoredWork(): Promise<boolean>
  /** Ends the thread and runs `work`, which may change what the service has stored. The port stays the same. */
  whileSuspended<Result>(work: () => Promise<Result>): Promise<Result>
  stop(): Promise<void>
}

interface Thread {
  readonly worker: RunningWorker
  readonly port: number
}

/** Resolves when the port accepts connections. Rejects with the system's error if a given port is in use. */
export async function hostService<Settings extends ServiceSettings>(
  definition: ServiceDefinition<Settings>,
  settings: Settings,
  options: HostOptions,
): Promise<HostedService> {
  const host = new ServiceHost(definition, settings, options)
  const port = await host.open()
  const endpoint = createEndpoint(port, settings)
  const { containers } = settings
  const openContainerRelay = (bindHost: string) => {
    const listenOn = (relayPort: number) => openPortRelay(relayPort, async () => port, bindHost)
    const firstPort =
      options.port === 0 ? 0 : (options.firstContainerPort ?? definition.defaultPort + CONTAINER_PORT_OFFSET)
    return listenOnSelectedPort(listenOn, { ...options, firstPort, keptPort: options.kept?.containerPort })
  }
  const containerRelay =
    containers &&
    (await openContainerRelay(containers.bindHost).catch(async (error: unknown) => {
      await host.stop()
      throw error
    }))
  return {
    url: endpoint.url,
    endpoint,
    containerUrl:
      containers && `${new URL(endpoint.url).protocol}//${containers.advertisedHost}:${containerRelay?.port}`,
    get isThreadRunning() {
      return host.isThreadRunning
    },
    get isUsed() {
      return host.isUsed
    },
    get wasCalled() {
      return Atomics.load(host.calledFlag, 0) === 1
    },
    hasStoredWork: async () => (await definition.hasStoredWork?.(settings)) ?? false,
    whileSuspended: (work) => host.whileSuspended(work),
    stop: async () => {
      await containerRelay?.stop()
      await host.stop()
    },
  }
}

class ServiceHost<Settings extends ServiceSettings> {
  readonly #definition: ServiceDefinition<Settings>
  readonly #settings: Settings
  readonly #options: HostOptions
  #thread: Promise<Thread> | null = null
  /** Null while the thread owns the service's port. */
  #relay: Promise<OpenService> | null = null
  #unattendedRestartCount = 0
  #isStopped = false
  /** The thread sets it to 1 at its first connection. */
  readonly #usedFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  /** The thread sets it to 1 at the first request of a program other than Loupe. */
  readonly calledFlag = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
  #suspension: Promise<void> | null = null

  constructor(definition: ServiceDefinition<Settings>, settings: Settings, options: HostOptions) {
    this.#definition = definition
    this.#settings = settings
    this.#options = options
  }

  get isThreadRunning(): boolean {
    return this.#thread !== null
  }

  get isUsed(): boolean {
    return this.#thread !== null && Atomics.load(this.#usedFlag, 0) === 1
  }

  /** Returns the port of the service. */
  async open(): Promise<number> {
    const { port, isEager, kept, reservedPorts } = this.#options
    const listenOn = (candidatePort: number): Promise<{ readonly port: number }> =>
      isEager ? this.#startThread(candidatePort) : this.#openRelay(candidatePort)
    const listener = await (port
      ? listenOn(port)
      : listenOnSelectedPort(listenOn, {
          firstPort: port ?? this.#definition.defaultPort,
          keptPort: kept?.port,
          reservedPorts,
        }))
    await this.#resumeStoredWork()
    return listener.port
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    // A relay or thread that failed to start has been reported, and has nothing to stop.
    await (await this.#relay?.catch(() => null))?.stop()
    await (await this.#thread?.catch(() => null))?.worker.stop()
  }

  async whileSuspended<Result>(work: () => Promise<Result>): Promise<Result> {
    const resumed = Promise.withResolvers<void>()
    this.#suspension = resumed.promise
    const thread = await this.#thread?.catch(() => null) // a failed start has been reported
    try {
      await thread?.worker.stop()
      await thread?.worker.whenEnded
      return await work()
    } finally {
      this.#suspension = null
      resumed.resolve()
      if (thread && this.#relay === null) await this.#startThread(thread.port)
    }
  }

  #openRelay(port: number): Promise<OpenService> {
    this.#relay = openPortRelay(port, () => this.#ensureThread())
    return this.#relay
  }

  /** Returns the port of the thread, or null if the thread cannot start. */
  async #ensureThread(): Promise<number | null> {
    await this.#suspension
    if (this.#isStopped) return null
    try {
      return (await (this.#thread ?? this.#startThread(0))).port
    } catch (error) {
      this.#report('cannot start', error)
      return null
    }
  }

  #startThread(port: number): Promise<Thread> {
    const { entry, name } = this.#definition
    const launch = async (): Promise<Thread> => {
      Atomics.store(this.#usedFlag, 0, 0)
      const worker = await startWorker(entry, {
        name,
        data: { ...this.#settings, port, usedFlag: this.#usedFlag, calledFlag: this.calledFlag },
      })
      const [boundPort] = await once(worker.port, 'message')
      this.#options.onThread?.(worker)
      worker.port.unref()
      void worker.whenEnded.then((error) => this.#handleExit(error, boundPort))
      return { worker, port: boundPort }
    }
    this.#thread = launch().catch((error: unknown) => {
      this.#thread = null
      throw error
    })
    return this.#thread
  }

  async #handleExit(error: unknown, threadPort: number): Promise<void> {
    this.#thread = null
    if (this.#isStopped || this.#suspension !== null) return
    this.#report('crashed', error)
    if (this.#relay === null)
      await this.#openRelay(threadPort).catch((cause: unknown) => this.#report('lost its port', cause))
    this.#unattendedRestartCount += 1
    if (this.#unattendedRestartCount <= MAX_UNATTENDED_RESTARTS) await this.#resumeStoredWork()
  }

  async #resumeStoredWork(): Promise<void> {
    // If the check fails, the service starts, so that its work is never left undone.
    if (await this.#definition.hasStoredWork?.(this.#settings).catch(() => true)) await this.#ensureThread()
  }

  #report(event: string, error: unknown): void {
    this.#options.onError(`The ${this.#definition.name} ${event}: ${describeError(error)}`)
  }
}

/** Tries `keptPort`, and then `firstPort` and higher ports. A `firstPort` of 0 selects any free port. */
async function listenOnSelectedPort<Server>(
  listenOn: (port: number) => Promise<Server>,
  ports: Pick<HostOptions, 'reservedPorts'> & {
    readonly firstPort: number
    readonly keptPort: number | undefined
  },
): Promise<Server> {
  const { firstPort, keptPort, reservedPorts } = ports
  try {
    if (keptPort !== undefined) return await listenOn(keptPort)
  } catch (error) {
    if (!isPortInUse(error)) throw error
  }
  return firstPort === 0 ? listenOn(0) : listenOnFirstFreePort(firstPort, listenOn, reservedPorts)
}

function createEndpoint(port: number, { security }: ServiceSettings): HttpEndpoint {
  const url = `${security?.hasTls ? 'https' : 'http'}://127.0.0.1:${port}`
  if (security === undefined) return { url, authorization: null }
  const { username, password, authority } = security.admin
  return {
    url,
    authorization: basicAuthorization(username, password),
    tls: { trustedCertificates: authority },
  }
}
