/**
 * Connects through an SSH server with the OpenSSH client, so that the user's keys, agent, known hosts and
 * `~/.ssh/config` apply. Each connection runs its own `ssh` process. No local port is opened.
 */
import { spawn } from 'node:child_process'
import { Duplex } from 'node:stream'
import { NetworkError, type ProxyServer } from '../../base/runtime/index.ts'

/** `ssh` logs this text at the level DEBUG2 when the server has connected to the target. */
const CONNECTED_LOG_PATTERN = /channel \d+: open confirm/

/**
 * Options for `ssh`. Connection sharing (`ControlPath`) is disabled, because a shared connection does not log the text
 * that `CONNECTED_LOG_PATTERN` matches.
 */
const SSH_OPTIONS = ['BatchMode=yes', 'LogLevel=DEBUG2', 'ControlPath=none', 'ServerAliveInterval=15']

/** How many trailing characters of the `ssh` log are kept for an error message. */
const LOG_TAIL_LENGTH = 8_192

const ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /Host key verification failed/,
    'its host key is unknown or has changed. Connect once with ssh in a terminal, and check the key',
  ],
  [
    /Permission denied/,
    'it accepts none of your keys. Check the user name, and add the key with ssh-add or in ~/.ssh/config',
  ],
]

/**
 * Opens a tunnel to `target`. Rejects with the error that `ssh` reports. Closing the returned stream kills the `ssh`
 * process.
 */
export function openSshTunnel(
  { host, port, login, environment }: ProxyServer,
  target: { readonly host: string; readonly port: number; readonly timeoutMs: number },
): Promise<Duplex> {
  const args = [
    ...SSH_OPTIONS.map((option) => `-o${option}`),
    ...(port === 0 ? [] : [`-p${port}`]),
    ...(login === null ? [] : [`-l${login.username}`]),
    `-W[${target.host}]:${target.port}`,
    '--',
    host,
  ]
  return new Promise((resolve, reject) => {
    const ssh = spawn('ssh', args, { windowsHide: true, env: environment })
    const fail = (reason: string) => {
      clearTimeout(timer)
      ssh.kill()
      reject(new NetworkError('PROXY', reason))
    }
    const timer = setTimeout(() => fail(`no response within ${target.timeoutMs} ms`), target.timeoutMs)
    let log = ''
    ssh.on('error', ({ message }) => fail(`the program ssh did not start (${message}). Install OpenSSH`))
    ssh.on('close', () => fail(failureReasonFromLog(log)))
    ssh.stderr.on('data', (chunk: Buffer) => {
      log = log.slice(-LOG_TAIL_LENGTH) + chunk.toString()
      if (!CONNECTED_LOG_PATTERN.test(log)) return
      clearTimeout(timer)
      ssh.stderr.removeAllListeners('data').resume()
      // @ts-expect-error Node accepts a pair of its own streams, but its types list only web streams.
      const stream = Duplex.from({ readable: ssh.stdout, writable: ssh.stdin })
      stream.on('error', () => {}) // `destroy` also emits an error; the owner of the stream handles 'close'
      resolve(stream.on('end', () => stream.destroy()).on('close', () => ssh.kill()))
    })
  })
}

function failureReasonFromLog(log: string): string {
  const lines = log.split(/\r?\n/).filter((line) => !/^(debug|stdio forwarding|$)/.test(line))
  return (
    ERROR_HINTS.find(([pattern]) => lines.some((line) => pattern.test(line)))?.[1] ??
    lines.at(-1) ??
    'ssh exited'
  )
}
