/**
 * Ends a command that has not ended by itself soon after a stop signal. The process then ends by SIGINT, which a shell
 * reports as 130, because `process.exit` would wait for native calls in other threads.
 *
 * A timer does that while the event loop turns. A busy main thread runs neither timers nor signal listeners, so a watchdog
 * thread receives the signals too, and interrupts the main thread through the inspector.
 */
import { subscribe } from 'node:diagnostics_channel'
import { Worker } from 'node:worker_threads'
import { STOP_SIGNALS } from '../../platform/lifetime.ts'

const DEFAULT_GRACE_MS = 1_500
/** The longest delay of a timer, less the time that the watchdog adds. */
const MAX_GRACE_MS = 2_000_000_000
/** A thread takes about 30 ms of CPU time to start, which a short command saves. */
const WATCHDOG_DELAY_MS = 500
const INTERRUPTED_EXIT_CODE = 130
const OVERDUE_EVENT = 'loupe:overdue'

/**
 * Node gives signals only to the main thread, so this uses the internal module that does it there. The inspector cannot
 * interrupt a system call, such as a write to a stopped terminal, which leaves only SIGKILL.
 */
const WATCHDOG_PROGRAM = `
const { parentPort, workerData: { signals, graceMs } } = require('node:worker_threads')
const { startListeningIfSignal, stopListeningIfSignal } = require('internal/process/signal')
process.on('newListener', startListeningIfSignal).on('removeListener', stopListeningIfSignal)
for (const signal of signals) process.on(signal, () => setTimeout(end, graceMs + 50))
parentPort.on('message', end)
function end() {
  for (const signal of signals) process.removeAllListeners(signal)
  const session = new (require('node:inspector').Session)()
  session.connectToMainThread()
  const expression = "process.emit('${OVERDUE_EVENT}')"
  session.post('Runtime.evaluate', { expression }, () => process.kill(process.pid, 'SIGINT'))
  setTimeout(() => process.kill(process.pid, 'SIGKILL'), graceMs / 5)
}`

export class StopDeadline {
  readonly #graceMs = Math.min(Number(process.env['LOUPE_STOP_TIMEOUT_MS']) || DEFAULT_GRACE_MS, MAX_GRACE_MS)
  #watchdog: Worker | null = null
  #isWatched = false
  #isLifted = false

  /** `onOverdue` prints the last words. It can run in the middle of any other code. */
  constructor(onOverdue: () => void) {
    process.once(OVERDUE_EVENT, () => {
      onOverdue()
      prepareToEnd()
    })
    setTimeout(() => this.watch(), WATCHDOG_DELAY_MS).unref()
    // The main thread can block while it waits for another one, such as that of a user's decoder.
    subscribe('worker_threads', () => this.watch())
  }

  /** Starts the watchdog at once. Call it before work that can keep the main thread busy. */
  watch(): void {
    if (this.#isWatched || this.#isLifted) return
    this.#isWatched = true
    this.#watchdog = new Worker(WATCHDOG_PROGRAM, {
      eval: true,
      env: {},
      execArgv: ['--expose-internals'],
      workerData: { signals: STOP_SIGNALS, graceMs: this.#graceMs },
    })
    this.#watchdog.on('error', () => {}).unref() // without that module, the timer remains
  }

  /** Call it at a stop request. */
  start(): void {
    setTimeout(() => {
      if (this.#isLifted) return
      const events: NodeJS.EventEmitter = process
      events.emit(OVERDUE_EVENT)
      process.kill(process.pid, 'SIGINT')
      this.#watchdog?.postMessage(null) // its listeners have caught the signal
    }, this.#graceMs)
  }

  /** Lets the command take as long as it needs, because it has state to save. */
  lift(): void {
    this.#isLifted = true
    void this.#watchdog?.terminate()
  }
}

/** Does the clean-up of `process.exit`, and gives the signals their default action. */
function prepareToEnd(): void {
  if (process.platform === 'win32') process.exit(INTERRUPTED_EXIT_CODE) // it has no death by a signal
  if (process.stdin.isTTY) process.stdin.setRawMode(false)
  process.emit('exit', INTERRUPTED_EXIT_CODE)
  for (const signal of STOP_SIGNALS) process.removeAllListeners(signal)
}
