/**
 * Measures the rate of throttled replication, as Kafka does. The fetch code decides which replicas to throttle.
 * Source: KIP-73.
 */
import type { Clock } from '../../base/index.ts'
import { RateWindow, type WindowSize } from '../quota/rate-window.ts'

/**
 * A rate limit and the window in which the rate is measured. The window size comes from replication.quota.window.num
 * and replication.quota.window.size.seconds.
 */
export interface QuotaLimits extends WindowSize {
  readonly maxBytesPerSecond: number
}

/** Measures a byte rate and compares it with a limit. */
export class ReplicationQuota {
  readonly #limits: () => QuotaLimits
  readonly #window: RateWindow

  constructor(clock: Pick<Clock, 'monotonicMs'>, limits: () => QuotaLimits) {
    this.#limits = limits
    this.#window = new RateWindow(clock)
  }

  /** Records the bytes transferred for throttled replicas. */
  record(bytes: number): void {
    if (bytes > 0) this.#window.record(bytes, this.#limits())
  }

  /** True if the rate is above the limit. */
  get isExceeded(): boolean {
    const limits = this.#limits()
    const { sum, windowMs } = this.#window.total(limits)
    return (sum * 1_000) / windowMs > limits.maxBytesPerSecond
  }
}
