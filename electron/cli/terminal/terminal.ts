/** The streams and signals of a command. Data goes to stdout; plans, progress, notes and errors go to stderr. */

import readline from 'node:readline/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { showQuotes } from '#broker/data'
import { type Caveat, hasFailed, mergeCaveats } from '#contract/caveat'
import { onStopRequest } from '../../platform/lifetime.ts'
import { describeCaveat } from '../watch-caveats.ts'
import { StopDeadline } from './stop-deadline.ts'

/** One Ctrl-C arrives twice within this time, from the terminal and from npm. */
const REPEATED_SIGNAL_MS = 1_000
/** Calls in Node's thread pool that can block, such as opening a named pipe or resolving a host name. */
const POOL_CALL = /^(FSReq|GetAddrInfo)/
const POOL_CHECK_INTERVAL_MS = 10

export const EXIT_CODES = {
  failed: 1,
  usage: 2,
  refused: 3,
  drift: 4,
  interrupted: 130,
  closedPipe: 141,
} as const

export class Terminal {
  readonly #abortController = new AbortController()
  #stop: { readonly reason: 'interrupted' | 'closedPipe' | 'failed'; readonly atMs: number } | null = null
  readonly deadline = new StopDeadline(() => this.#reportCutOff())
  #isChanging = false
  #hasProgressLine = false
  #caveats: readonly Caveat[] = []

  readonly #reportedMessages = new Set<string>()
  /** Set by a shell, which owns stdin. */
  readAnswer: ((question: string) => Promise<string>) | null = null

  constructor(onStop = onStopRequest) {
    onStop(() => this.#interrupt())
    process.stderr.on('error', () => {}) // there is nowhere left to report it
    process.stdout.on('error', (error: NodeJS.ErrnoException) => {
      if (this.#stop !== null) return
      const isClosed = error.code === 'EPIPE' || error.code === 'EOF'
      this.note(
        isClosed
          ? 'Stopped, because the output was closed.'
          : `The output is incomplete, because it cannot be written: ${error.message}`,
      )
      this.#abort(isClosed ? 'closedPipe' : 'failed')
    })
  }

  /** Aborted by Ctrl-C, and when stdout can no longer be written. */
  get signal(): AbortSignal {
    return this.#abortController.signal
  }

  /** The exit code of a command that was stopped, or null. */
  get stopCode(): number | null {
    return this.#stop === null ? null : EXIT_CODES[this.#stop.reason]
  }

  /** All caveats that were reported. */
  get caveats(): readonly Caveat[] {
    return this.#caveats
  }

  /** The exit code that follows from the caveats that were reported. No command has a rule of its own. */
  get caveatCode(): number {
    return hasFailed(this.#caveats) ? EXIT_CODES.failed : 0
  }

  /** True if a person watches. A CI job can have a pseudo-terminal, but nobody who answers. */
  get isWatched(): boolean {
    return process.stderr.isTTY && !process.env['CI']
  }

  get canAsk(): boolean {
    return this.isWatched && process.stdin.isTTY
  }

  /** Resolves when the text is written, so that a slow reader slows the command down. */
  async print(text: string | Buffer): Promise<void> {
    await this.write(text)
  }

  /** Like `print`, but resolves with false if the text could not be written. */
  async write(text: string | Buffer): Promise<boolean> {
    if (text.length === 0) return true
    this.#clearProgress()
    return new Promise((resolve) => process.stdout.write(text, (error) => resolve(!error)))
  }

  /** Waits for pending output, which `process.exit` would cut off in a pipe. */
  async flush(): Promise<void> {
    this.#reportedMessages.clear()
    this.#caveats = []
    this.#clearProgress()
    for (const stream of [process.stdout, process.stderr])
      if (stream.writableLength > 0) await new Promise((resolve) => stream.write('', resolve))
    // `process.exit` would wait for these too, and the deadline cannot end it.
    while (this.#stop !== null && process.getActiveResourcesInfo().some((name) => POOL_CALL.test(name)))
      await sleep(POOL_CHECK_INTERVAL_MS)
  }

  printToStderr(text: string): void {
    this.#clearProgress()
    process.stderr.write(text)
  }

  note(line: string): void {
    this.printToStderr(`loupe: ${toPrintableText(showQuotes(line).replace(/(?<!\s)\s*\n\s*/g, ' '))}\n`)
  }

  /** Keeps `report` from repeating caveats that the result itself shows. */
  markReported(messages: readonly string[]): void {
    for (const message of messages) this.#reportedMessages.add(message)
  }

  /** Prints the caveats that it has not printed yet, each with the next step. */
  report(caveats: readonly Caveat[]): void {
    this.#caveats = mergeCaveats([...this.#caveats, ...caveats])
    for (const caveat of caveats) {
      if (!this.#reportedMessages.has(caveat.message)) this.note(describeCaveat(caveat))
      this.#reportedMessages.add(caveat.message)
    }
  }

  /** Shows a line that the next output replaces. A log file gets no progress. */
  progress(line: string): void {
    if (!this.isWatched) return
    process.stderr.write(`\r\u001b[K${toPrintableText(line).slice(0, (process.stderr.columns || 80) - 1)}`)
    this.#hasProgressLine = true
  }

  /** Returns an empty answer at the end of the input. Requires `canAsk`. */
  async ask(question: string): Promise<string> {
    this.#clearProgress()
    if (this.readAnswer !== null) return (await this.readAnswer(toPrintableText(question))).trim()
    const lines = readline.createInterface({ input: process.stdin, output: process.stderr })
    lines.on('SIGINT', () => this.#interrupt())
    try {
      return (await lines.question(toPrintableText(question), { signal: this.signal })).trim()
    } catch {
      this.printToStderr('\n') // Ctrl-C or Ctrl-D, which both mean no
      return ''
    } finally {
      lines.close()
    }
  }

  /** Lets a change finish after Ctrl-C, until the deadline, so that the command can say what it has changed. */
  async withoutInterruption<Result>(change: () => Promise<Result>): Promise<Result> {
    this.signal.throwIfAborted()
    this.#isChanging = true
    try {
      return await change()
    } finally {
      this.#isChanging = false
    }
  }

  /** From here on, a stop has no deadline, because a service saves its positions or deletes its data at its end. */
  allowSlowStop(): void {
    this.deadline.lift()
    const note = () => this.note('Still shutting down safely. Press Ctrl-C again to quit.')
    this.signal.addEventListener('abort', () => setTimeout(note, REPEATED_SIGNAL_MS * 2).unref())
  }

  #interrupt(): void {
    this.deadline.start()
    if (this.#stop === null) {
      this.note(this.#isChanging ? 'Finishing the change that is in progress.' : 'Interrupted.')
      this.#abort('interrupted')
    } else if (performance.now() - this.#stop.atMs > REPEATED_SIGNAL_MS) {
      this.#reportCutOff()
      process.exit(EXIT_CODES.interrupted)
    }
  }

  #reportCutOff(): void {
    this.note(
      this.#isChanging
        ? 'The change may be only partly applied. Check the cluster.'
        : 'Quit without finishing. The output may be incomplete.',
    )
  }

  #abort(reason: 'interrupted' | 'closedPipe' | 'failed'): void {
    this.#stop = { reason, atMs: performance.now() }
    this.#abortController.abort()
  }

  #clearProgress(): void {
    if (this.#hasProgressLine) process.stderr.write('\r\u001b[K')
    this.#hasProgressLine = false
  }
}

/** Replaces control characters with spaces, so that records and names cannot inject terminal escape sequences. */
export function toPrintableText(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ')
}
