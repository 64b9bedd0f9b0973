/** Runs the commands of a test program, and writes their output to a file. Stops all commands at the end of the run. */
import { type ChildProcess, spawn } from 'node:child_process'
import fs from 'node:fs'
import { CheckFailure } from './checks.ts'

export interface Command {
  readonly file: string
  readonly args: readonly string[]
  readonly input?: string
  readonly folder?: string
  readonly env?: Readonly<Record<string, string>>
  /** Exit codes that mean success. Default: 0. */
  readonly exitCodes?: readonly number[]
}

/** A command that runs in the background. */
export interface StartedCommand {
  readonly stdout: () => string
  readonly stderr: () => string
  /** Resolves when `isReached` returns true for the output. Rejects if the command ends before that. */
  readonly waitForOutput: (what: string, isReached: (stdout: string) => boolean) => Promise<void>
  readonly signal: (signal: NodeJS.Signals) => void
  /** Resolves with the exit code, or with null if a signal ended the command or the command could not start. */
  readonly whenEnded: Promise<number | null>
}

/** Maximum length of the output that is kept in memory for checks, per command and stream, in characters. */
const MAX_KEPT_CHARACTERS = 10_000_000

/**
 * Maximum number of characters that are written to the log file. Of any further output, only the end is logged.
 */
const MAX_LOGGED_CHARACTERS = 20_000_000
const LOGGED_END_CHARACTERS = 20_000

/** Windows has no process groups, so only the command itself is stopped. */
const HAS_PROCESS_GROUPS = process.platform !== 'win32'

export class Commands {
  readonly #logFile: number
  readonly #running = new Set<ChildProcess>()
  readonly #startedAt = performance.now()
  #endReason: string | null = null

  constructor(logPath: string) {
    this.#logFile = fs.openSync(logPath, 'w')
  }

  /**
   * Runs a command until it ends. @returns its standard output; after an exit code other than 0, also standard error.
   * @throws CheckFailure for an unexpected exit code.
   */
  async run(command: Command): Promise<string> {
    const child = this.start(command)
    const code = await child.whenEnded
    if (this.#endReason !== null) throw new CheckFailure(this.#endReason)
    if (code === null || !(command.exitCodes ?? [0]).includes(code)) {
      throw new CheckFailure(reasonIn(`${child.stdout()}\n${child.stderr()}`) ?? `exit code ${String(code)}`)
    }
    return code === 0 ? child.stdout() : child.stdout() + child.stderr()
  }

  /** Starts a command in the background. */
  start(command: Command): StartedCommand {
    if (this.#endReason !== null) throw new CheckFailure(this.#endReason)
    const seconds = ((performance.now() - this.#startedAt) / 1_000).toFixed(1)
    this.log(`\n[${seconds} s] ${command.file} ${command.args.join(' ')}\n`)
    const child = spawn(command.file, command.args, {
      cwd: command.folder,
      env: { ...process.env, ...command.env },
      stdio: ['pipe', 'pipe', 'pipe'],
      detached: HAS_PROCESS_GROUPS,
    })
    this.#running.add(child)
    const stdout = this.#collect(child.stdout)
    const stderr = this.#collect(child.stderr)
    // If a command ends early, writing its input fails. Ignore that error: the exit code says more.
    child.stdin.on('error', () => {})
    child.stdin.end(command.input ?? '')
    const whenEnded = this.#endOf(child)
    const waitForOutput = (description: string, isReached: (text: string) => boolean) =>
      new Promise<void>((resolve, reject) => {
        const check = () => {
          if (isReached(stdout())) resolve()
        }
        child.stdout.on('data', check)
        void whenEnded.then(() =>
          reject(new CheckFailure(this.#endReason ?? `the command ended before ${description}`)),
        )
        check()
      })
    return {
      stdout,
      stderr,
      waitForOutput,
      whenEnded,
      signal: (signal) => signalGroup(child, signal),
    }
  }

  log(text: string): void {
    fs.writeSync(this.#logFile, text)
  }

  /** Stops every command. Pending calls reject with `reason`. Resolves when all commands have ended. */
  async endAll(reason: string): Promise<void> {
    this.#endReason ??= reason
    const ends = [...this.#running].map((child) => new Promise((resolve) => child.once('close', resolve)))
    for (const child of this.#running) signalGroup(child, 'SIGKILL')
    await Promise.all(ends)
  }

  /** Stops every command and closes the output file. */
  async close(): Promise<void> {
    await this.endAll('the run has ended')
    fs.closeSync(this.#logFile)
  }

  #endOf(child: ChildProcess): Promise<number | null> {
    // Also stop the processes that the command has started.
    child.on('exit', () => signalGroup(child, 'SIGKILL'))
    return new Promise((resolve) => {
      child.on('error', (error) => {
        this.log(`${error.message}\n`)
        this.#running.delete(child)
        resolve(null)
      })
      child.on('close', (code) => {
        this.#running.delete(child)
        resolve(code)
      })
    })
  }

  #collect(stream: NodeJS.ReadableStream): () => string {
    let text = ''
    let length = 0
    stream.setEncoding('utf8')
    stream.on('data', (chunk: string) => {
      text += chunk
      if (text.length > MAX_KEPT_CHARACTERS * 2) text = text.slice(-MAX_KEPT_CHARACTERS)
      length += chunk.length
      if (length <= MAX_LOGGED_CHARACTERS) this.log(chunk)
    })
    stream.on('end', () => {
      if (length > MAX_LOGGED_CHARACTERS)
        this.log(
          `\n… ${length} characters in total. The last characters:\n${text.slice(-LOGGED_END_CHARACTERS)}`,
        )
    })
    return () => text
  }
}

function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return
  try {
    if (HAS_PROCESS_GROUPS) process.kill(-child.pid, signal)
    else child.kill(signal)
  } catch (error) {
    // ESRCH: the process group has already ended.
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error
  }
}

/** Returns the reason for a failure: `FAILED: reason` from a test program, or `--- FAIL: name` from a Go test. */
function reasonIn(output: string): string | null {
  const lines = output.split('\n').filter((line) => line.trim() !== '')
  const failureLine = lines.find((line) => line.startsWith('FAILED: '))
  if (failureLine !== undefined) return failureLine.slice('FAILED: '.length)
  const goTests = lines.filter((line) => /^\s*--- FAIL: /.test(line))
  if (goTests.length > 0) return goTests.map((line) => line.trim().split(' ')[2]).join(', ')
  return lines.findLast((line) => /error|exception/i.test(line)) ?? lines.at(-1) ?? null
}
