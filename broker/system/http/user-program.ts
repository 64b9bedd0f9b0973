/** Runs the user's own programs, such as `kubectl` and `az`. No shell interprets their arguments. */
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { SECOND_MS } from '../../base/index.ts'
import { NetworkError } from '../../base/runtime/index.ts'
import { isLoginCancelled, toLoginKey } from './cancelled-logins.ts'
import { LOGIN_TIMEOUT_MS, PromptReporter } from './login-prompts.ts'

/** Plain data. Worker threads do not inherit the environment. */
export interface UserProgram {
  readonly command: readonly string[]
  readonly environment: Readonly<Record<string, string | undefined>>
}

/** Long enough for a login in a browser. */
export const PROGRAM_TIMEOUT_MS = 60 * SECOND_MS
/** How much of the end of stderr is kept. */
export const MAX_LOG_CHARACTERS = 16_384
const MAX_QUOTED_CHARACTERS = 500
/** An app that starts from the Dock does not have the PATH of a shell. */
const MAC_FOLDERS = ['/opt/homebrew/bin', '/usr/local/bin']
/** Kills the program when its stdin closes. This also happens if the thread is terminated or Loupe is killed. */
const WATCH_STDIN = 'exec 3<&0; (read -r _ <&3; kill $$) >/dev/null 2>&1 & exec "$@" 3<&- </dev/null'

/** Starts a program that does not outlive Loupe. @throws NetworkError if it is not installed, or its login is cancelled. */
export function startProgram({ command: [name = '', ...args], environment }: UserProgram) {
  if (isLoginCancelled(toLoginKey([name, ...args])))
    throw new NetworkError('OTHER', `${name} was cancelled. Retry the connection to log in`)
  const pathName = Object.keys(environment).find((key) => key.toUpperCase() === 'PATH') ?? 'PATH'
  const folders = [
    ...(environment[pathName] ?? '').split(path.delimiter),
    ...(process.platform === 'darwin' ? MAC_FOLDERS : []),
  ].filter(Boolean)
  const file = findProgram(name, folders)
  const options = { env: { ...environment, [pathName]: folders.join(path.delimiter) }, windowsHide: true }
  if (process.platform !== 'win32') return spawn('/bin/sh', ['-c', WATCH_STDIN, name, file, ...args], options)
  if (!/\.(cmd|bat)$/i.test(file)) return spawn(file, args, options)
  // `az` and `gcloud` are batch files, which only cmd.exe runs.
  if (args.some((arg) => /["%!^&|<>\r\n]/.test(arg)))
    throw new NetworkError(
      'OTHER',
      `${name} is a batch file, so its arguments cannot contain any of "%!^&|<>`,
    )
  return spawn([file, ...args].map((word) => `"${word}"`).join(' '), { ...options, shell: true })
}

/**
 * Returns stdout. Rejects with a NetworkError, which never quotes stdout. A program that prints on stderr and waits is
 * shown to the user, and gets `LOGIN_TIMEOUT_MS` instead of `timeoutMs`.
 */
export function runProgram(
  program: UserProgram,
  {
    maxBytes,
    timeoutMs = PROGRAM_TIMEOUT_MS,
    signal,
  }: { readonly maxBytes: number; readonly timeoutMs?: number; readonly signal?: AbortSignal | undefined },
): Promise<string> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted()
    const child = startProgram(program)
    const chunks: Buffer[] = []
    let sizeBytes = 0
    let log = ''
    const end = (problem: string | null) => {
      timeout.removeEventListener('abort', expire)
      prompt.end()
      signal?.removeEventListener('abort', cancel)
      child.kill('SIGKILL')
      for (const stream of child.stdio) stream?.destroy()
      if (problem === null) resolve(Buffer.concat(chunks).toString())
      else
        reject(
          new NetworkError(
            'OTHER',
            [`${program.command[0]} ${problem}`, quoteLog(log)].filter(Boolean).join(': '),
          ),
        )
    }
    const cancel = () => end('was cancelled')
    const prompt = new PromptReporter(program.command, () => {
      log = '' // its device code is void
      end('was cancelled. Retry the connection to log in')
    })
    let limitMs = timeoutMs
    const expire = () => {
      if (!prompt.isShown || limitMs === LOGIN_TIMEOUT_MS)
        return end(`did not finish in ${limitMs / SECOND_MS} s`)
      limitMs = LOGIN_TIMEOUT_MS
      timeout = AbortSignal.timeout(LOGIN_TIMEOUT_MS - timeoutMs)
      timeout.addEventListener('abort', expire)
    }
    let timeout = AbortSignal.timeout(timeoutMs)
    timeout.addEventListener('abort', expire)
    signal?.addEventListener('abort', cancel)
    child.stdout.on('data', (chunk: Buffer) => {
      chunks.push(chunk)
      sizeBytes += chunk.length
      if (sizeBytes > maxBytes) end(`printed more than ${maxBytes} bytes`)
    })
    child.stderr.on('data', (chunk: Buffer) => {
      log = (log + chunk).slice(-MAX_LOG_CHARACTERS)
      prompt.update(log)
    })
    child.on('error', ({ message }) => end(`did not start (${message})`))
    child.on('close', (status) => end(status === 0 ? null : 'failed'))
  })
}

/** Returns the end of a log as one line, without kubectl's trace lines and without words that look like tokens. */
export function quoteLog(log: string): string {
  return log
    .replaceAll(/^[EIW]\d{4} .*/gm, '')
    .replaceAll(/\b(bearer +|(?:token|secret|password)["']?(?:=|: ?["']))\S+/gi, '$1…')
    .replaceAll(/[\w.~+/=-]{24,}/g, (word) =>
      /[\da-f]{24}/.test(word) || (/[A-Z]/.test(word) && /\d/.test(word)) ? '…' : word,
    )
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .slice(-MAX_QUOTED_CHARACTERS)
    .replace(/\.$/, '')
}

function findProgram(name: string, folders: readonly string[]): string {
  const extensions = process.platform === 'win32' ? ['.exe', '.cmd', '.bat', ''] : ['']
  const file = (path.basename(name) === name ? folders : [''])
    .flatMap((folder) => extensions.map((extension) => path.resolve(folder, name + extension)))
    .find((candidate) => fs.existsSync(candidate) && fs.statSync(candidate).isFile())
  if (file !== undefined) return file
  throw new NetworkError(
    'OTHER',
    `${name} was not found. Install it, and start Loupe with its folder on the PATH`,
  )
}
