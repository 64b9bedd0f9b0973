/**
 * Runs the commands of a test program, and writes their output to a log file. Stops all commands at the end of the run.
 */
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
  readonly pid: number | undefined
  readonly stdout: () => string
  readonly stderr: () => string
  /**
   * Resolves when `predicate` returns true for the standard output so far. Rejects if the command exits before that.
   */
  readonly waitForOutput: (description: string, predicate: (stdout: string) => boolean) => Promise<void>
  readonly signal: (signal: NodeJS.Signals) => void
  /** Resolves with the exit code, or with null if a signal terminated the command or the command could not start. */
  readonly whenExited: Promise<number | null>
}

/**
 * The output of each command and stream is kept in memory for the checks. Long output is trimmed to this many trailing
 * characters.
 */
const MAX_KEPT_CHARACTERS = 10_000_000

/**
 * Maximum number of characters that are logged per command and stream. The rest is skipped, except for the last
 * `LOGGED_END_CHARACTERS`.
 */
const MAX_LOGGED_CHARACTERS = 20_000_000
const LOGGED_END_CHARACTERS = 20_000

/** Windows has no process groups, so a signal reaches only the command itself, not its child processes. */
const HAS_PROCESS_GROUPS = process.platform !== 'win32'

export class CommandRunner {
  readonly #logFileDescriptor: number
  readonly #runningProcesses = new Set<ChildProcess>()
  readonly #startedAtMs = performance.now()
  #stopReason: string | null = null

  constructor(logPath: string) {
    this.#logFileDescriptor = fs.openSync(logPath, 'w')
  }

  /**
   * Runs a command and waits until it exits. Returns its standard output. If the exit code is not 0 but is listed in
   * `exitCodes`, the result also includes standard error.
   * @throws CheckFailure for an unexpected exit code.
   */
  async run(command: Command): Promise<string> {
    const child = this.start(command)
    const code = await child.whenExited
    if (this.#stopReason !== null) throw new CheckFailure(this.#stopReason)
    if (code === null || !(command.exitCodes ?? [0]).includes(code)) {
      throw new CheckFailure(
        findFailureReason(`${child.stdout()}\n${child.stderr()}`) ?? `exit code ${String(code)}`,
      )
    }
    return code === 0 ? child.stdout() : child.stdout() + child.stderr()
  }

  /** Starts a command in the background. */
  start(command: Command): StartedCommand {
    if (this.#stopReason !== null) throw new CheckFailure(this.#stopReason)
    const seconds = ((performance.now() - this.#startedAtMs) / 1_000).toFixed(1)
    this.log(`\n[${seconds} s] ${command.file} ${command.args.join(' ')}\n`)
    const child = spawn(command.file, command.args, {
      cwd: command.folder,
      env: { ...process.env, ...command.env },
      stdio: ['pipe', 'pipe', 'pipe'],
      detached: HAS_PROCESS_GROUPS,
    })
    this.#runningProcesses.add(child)
    const stdout = this.#collectOutput(child.stdout)
    const stderr = this.#collectOutput(child.stderr)
    // If a command exits early, writing to its stdin fails. Ignore that error, because the exit code is more
    // informative.
    child.stdin.on('error', () => {})
    child.stdin.end(command.input ?? '')
    const whenExited = this.#waitForExit(child)
    const waitForOutput = (description: string, predicate: (text: string) => boolean) =>
      new Promise<void>((resolve, reject) => {
        const check = () => {
          if (predicate(stdout())) resolve()
        }
        child.stdout.on('data', check)
        void whenExited.then(() =>
          reject(new CheckFailure(this.#stopReason ?? `the command exited before ${description}`)),
        )
        check()
      })
    return {
      pid: child.pid,
      stdout,
      stderr,
      waitForOutput,
      whenExited,
      signal: (signal) => signalProcessGroup(child, signal),
    }
  }

  log(text: string): void {
    fs.writeSync(this.#logFileDescriptor, text)
  }

  /** Stops every command. Pending calls reject with `reason`. Resolves when all commands have exited. */
  async killAll(reason: string): Promise<void> {
    this.#stopReason ??= reason
    const exits = [...this.#runningProcesses].map(
      (child) => new Promise((resolve) => child.once('close', resolve)),
    )
    for (const child of this.#runningProcesses) signalProcessGroup(child, 'SIGKILL')
    await Promise.all(exits)
  }

  /** Stops every command and closes the log file. */
  async close(): Promise<void> {
    await this.killAll('the run has ended')
    fs.closeSync(this.#logFileDescriptor)
  }

  #waitForExit(child: ChildProcess): Promise<number | null> {
    // When the command exits, kill the child processes that it has started.
    child.on('exit', () => signalProcessGroup(child, 'SIGKILL'))
    return new Promise((resolve) => {
      child.on('error', (error) => {
        this.log(`${error.message}\n`)
        this.#runningProcesses.delete(child)
        resolve(null)
      })
      child.on('close', (code) => {
        this.#runningProcesses.delete(child)
        resolve(code)
      })
    })
  }

  #collectOutput(stream: NodeJS.ReadableStream): () => string {
    let text = ''
    let totalLength = 0
    stream.setEncoding('utf8')
    stream.on('data', (chunk: string) => {
      text += chunk
      if (text.length > MAX_KEPT_CHARACTERS * 2) text = text.slice(-MAX_KEPT_CHARACTERS)
      totalLength += chunk.length
      if (totalLength <= MAX_LOGGED_CHARACTERS) this.log(chunk)
    })
    stream.on('end', () => {
      if (totalLength > MAX_LOGGED_CHARACTERS)
        this.log(
          `\n… ${totalLength} characters in total. The last characters:\n${text.slice(-LOGGED_END_CHARACTERS)}`,
        )
    })
    return () => text
  }
}

function signalProcessGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  if (child.pid === undefined) return
  try {
    if (HAS_PROCESS_GROUPS) process.kill(-child.pid, signal)
    else child.kill(signal)
  } catch (error) {
    // ESRCH: all processes of the group have already exited.
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error
  }
}

/**
 * Finds the reason for a failure in the output. Prefers `FAILED: reason` from a test program, then `--- FAIL: name`
 * from a Go test, then the last error line.
 */
function findFailureReason(output: string): string | null {
  const lines = output.split('\n').filter((line) => line.trim() !== '')
  const failureLine = lines.find((line) => line.startsWith('FAILED: '))
  if (failureLine !== undefined) return failureLine.slice('FAILED: '.length)
  const failedGoTestLines = lines.filter((line) => /^\s*--- FAIL: /.test(line))
  if (failedGoTestLines.length > 0)
    return failedGoTestLines.map((line) => line.trim().split(' ')[2]).join(', ')
  return lines.findLast((line) => /error|exception/i.test(line)) ?? lines.at(-1) ?? null
}
