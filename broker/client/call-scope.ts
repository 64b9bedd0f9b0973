import type { Clock } from '../base/clock.ts'
import { KafkaError } from '../wire/kafka-error.ts'

/** Default timeout for a call with all its retries. */
export const DEFAULT_CALL_TIMEOUT_MS = 30_000

/**
 * The limits of one call: a deadline and a signal that cancels the call. All requests and retries of the call share
 * them.
 */
export class CallScope {
  /** Aborts when the caller cancels the call or the client is closed. */
  readonly signal: AbortSignal
  readonly #clock: Clock
  readonly #deadlineMs: number
  readonly #timeoutMs: number

  constructor(options: { readonly clock: Clock; readonly timeoutMs: number; readonly signal: AbortSignal }) {
    this.#clock = options.clock
    this.#timeoutMs = options.timeoutMs
    this.#deadlineMs = options.clock.monotonicMs() + options.timeoutMs
    this.signal = options.signal
  }

  /** Remaining milliseconds, never negative. */
  get remainingMs(): number {
    return Math.max(0, this.#deadlineMs - this.#clock.monotonicMs())
  }

  /** Throws the signal's reason, or REQUEST_TIMED_OUT after the deadline. */
  check(operation: string): void {
    this.signal.throwIfAborted()
    if (this.remainingMs <= 0) throw this.#timedOut(operation)
  }

  /**
   * Returns the result of `promise`, or rejects when the call times out or is aborted. Does not cancel the work of
   * `promise`.
   */
  race<T>(promise: Promise<T>, operation: string): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const settle = () => {
        cancelTimer()
        this.signal.removeEventListener('abort', onAbort)
      }
      const onAbort = () => {
        settle()
        reject(this.signal.reason)
      }
      const cancelTimer = this.#clock.after(this.remainingMs, () => {
        settle()
        reject(this.#timedOut(operation))
      })
      this.signal.addEventListener('abort', onAbort, { once: true })
      promise.then(
        (value) => {
          settle()
          resolve(value)
        },
        (error: unknown) => {
          settle()
          reject(error)
        },
      )
      if (this.signal.aborted) onAbort()
    })
  }

  #timedOut(operation: string): KafkaError {
    return new KafkaError('REQUEST_TIMED_OUT', `${operation} did not finish within ${this.#timeoutMs} ms`)
  }
}
