import type { Clock } from '../base/index.ts'
import { KafkaError } from '../protocol/index.ts'
import type { LinkPace } from './client-types.ts'

/** Default timeout for a client call, including all its retries. */
export const DEFAULT_CALL_TIMEOUT_MS = 30_000
/** A busy link extends a call by at most this. The largest fetch needs it at 20 kB a second. */
const MAX_TRANSFER_MS = 15 * 60_000

/**
 * The deadline and the abort signal of one client call. They apply to all requests and retries that the call makes.
 */
export class CallScope {
  /** Aborts when the caller cancels the call or the client is closed. */
  readonly signal: AbortSignal
  /** See `CallOptions`. */
  readonly isSentOnce: boolean
  /** True once the call has sent a request that can change the cluster. */
  hasSentChange = false
  readonly #clock: Clock
  readonly #startMs: number
  readonly #timeoutMs: number
  readonly #linkPace: LinkPace | null
  readonly #transferAtStartMs: number

  constructor(options: {
    readonly clock: Clock
    readonly timeoutMs: number
    readonly signal: AbortSignal
    readonly linkPace?: LinkPace | null
    readonly isSentOnce?: boolean | undefined
  }) {
    this.isSentOnce = options.isSentOnce ?? false
    this.#clock = options.clock
    this.#timeoutMs = options.timeoutMs
    this.#startMs = options.clock.monotonicMs()
    this.#linkPace = options.linkPace ?? null
    this.#transferAtStartMs = this.#linkPace?.transferMs ?? 0
    this.signal = options.signal
  }

  /** Milliseconds until the deadline; never negative. */
  get remainingMs(): number {
    const transferMs = Math.min(MAX_TRANSFER_MS, (this.#linkPace?.transferMs ?? 0) - this.#transferAtStartMs)
    return Math.max(0, this.#startMs + this.#limitMs + transferMs - this.#clock.monotonicMs())
  }

  get #limitMs(): number {
    return this.#linkPace?.adaptLimitMs(this.#timeoutMs) ?? this.#timeoutMs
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
      const onDeadline = () => {
        if (this.#linkPace !== null && this.remainingMs > 0) {
          cancelTimer = this.#clock.after(this.remainingMs, onDeadline)
          return
        }
        cleanUp()
        reject(this.#timeoutError(operation))
      }
      let cancelTimer = this.#clock.after(this.remainingMs, onDeadline)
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
    return new KafkaError('REQUEST_TIMED_OUT', `${operation} did not finish within ${this.#limitMs} ms`)
  }
}
