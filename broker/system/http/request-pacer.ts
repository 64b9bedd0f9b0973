/** Spaces the requests to a server that is known to limit its request rate, or that has refused a request for this reason. */
import { type Clock, delay } from '../../base/index.ts'

/** Confluent Cloud allows 75 reads per second. The rest is left for other threads and applications. */
const MAX_REQUESTS_PER_SECOND = 50
const MIN_REQUESTS_PER_SECOND = 2

/** Number of requests that may start at once after a pause. With the rate, it stays below 75 in any second. */
const BURST_REQUESTS = 20

/** After a refusal, the rate is halved. It rises again by this amount with each accepted request. */
const RECOVERY_PER_REQUEST = 0.1

/** Shared by all callers of one server. */
export class RequestPacer {
  readonly #clock: Clock
  #requestsPerSecond = MAX_REQUESTS_PER_SECOND
  /** Monotonic time at which the next request would start if there were no burst. */
  #nextStartMs = Number.NEGATIVE_INFINITY
  #pausedUntilMs = Number.NEGATIVE_INFINITY
  #isLimited: boolean

  constructor(clock: Clock, { isLimited }: { readonly isLimited: boolean }) {
    this.#clock = clock
    this.#isLimited = isLimited
  }

  /** Resolves when the next request may start. Rejects with the reason of `signal`. */
  async waitForTurn(signal?: AbortSignal): Promise<void> {
    if (!this.#isLimited) return
    // A pause that begins during the wait cancels the turn. Only a refused request causes a pause, and its retries end.
    do {
      const nowMs = this.#clock.monotonicMs()
      const intervalMs = 1_000 / this.#requestsPerSecond
      const burstMs = this.#requestsPerSecond === MAX_REQUESTS_PER_SECOND ? BURST_REQUESTS * intervalMs : 0
      const startMs = Math.max(this.#nextStartMs, nowMs - burstMs, this.#pausedUntilMs)
      this.#nextStartMs = startMs + intervalMs
      if (startMs > nowMs) await delay(this.#clock, startMs - nowMs, signal)
    } while (this.#clock.monotonicMs() < this.#pausedUntilMs)
  }

  recordAccepted(): void {
    this.#requestsPerSecond = Math.min(
      MAX_REQUESTS_PER_SECOND,
      this.#requestsPerSecond + RECOVERY_PER_REQUEST,
    )
  }

  /** Pauses all requests and lowers the rate. Refusals of requests that were already in flight count as one. */
  recordRefused(pauseMs: number): void {
    this.#isLimited = true
    const nowMs = this.#clock.monotonicMs()
    if (nowMs >= this.#pausedUntilMs)
      this.#requestsPerSecond = Math.max(MIN_REQUESTS_PER_SECOND, this.#requestsPerSecond / 2)
    this.#pausedUntilMs = Math.max(this.#pausedUntilMs, nowMs + pauseMs)
  }
}
