import type { Clock } from '../base/clock.ts'
import { KafkaError } from '../wire/kafka-error.ts'

/** Default timeout for a client call, including all its retries. */
export const DEFAULT_CALL_TIMEOUT_MS = 30_000

/**
 * The deadline and the abort signal of one client call. They apply to all requests and retries that the call makes.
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

  /** Milliseconds until the deadline; never negative. */
  get remainingMs(): number {
    return Math.max(0, this.#deadlineMs - this.#clock.monotonicMs())
  }

  /** Throws the abort reason if the call was aborted, or REQUEST_TIMED_OUT if the deadline has passed. */
  throwIfAbortedOrExpired(operation: string): void {
    this.signal.throwIfAborted()
    if (this.remainingMs <= 0) throw this.#timeoutError(operation)
  }

  /**
   * Returns the result of `promise`, or rejects when the call times out or is aborted. The operation behind `promise`
   * is not cancelled.
   */
  race<T>(promise: Promise<T>, operation: string): Promise<T> {
    return new Promise<T>((resolve, reject) => {
      const cleanUp = () => {
        cancelTimer()
        this.signal.removeEventListener('abort', onAbort)
      }
      const onAbort = () => {
        cleanUp()
        reject(this.signal.reason)
      }
      const cancelTimer = this.#clock.after(this.remainingMs, () => {
        cleanUp()
        reject(this.#timeoutError(operation))
      })
      this.signal.addEventListener('abort', onAbort, { once: true })
      promise.then(
        (value) => {
          cleanUp()
          resolve(value)
        },
        (error: unknown) => {
          cleanUp()
          reject(error)
        },
      )
      if (this.signal.aborted) onAbort()
    })
  }

  #timeoutError(operation: string): KafkaError {
    return new KafkaError('REQUEST_TIMED_OUT', `${operation} did not finish within ${this.#timeoutMs} ms`)
  }
}
