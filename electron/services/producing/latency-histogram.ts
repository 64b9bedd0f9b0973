import { createHistogram } from 'node:perf_hooks'

/** Counts durations in constant memory, with a precision of 1%. */
export class LatencyHistogram {
  readonly #microseconds = createHistogram({ figures: 2 })

  add(durationMs: number): void {
    this.#microseconds.record(Math.max(1, Math.round(durationMs * 1_000)))
  }

  /** Returns milliseconds, for example the median for a `quantile` of 0.5, or null if there are no durations. */
  percentile(quantile: number): number | null {
    return this.#microseconds.count === 0 ? null : this.#microseconds.percentile(quantile * 100) / 1_000
  }
}
