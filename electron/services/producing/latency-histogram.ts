/**
 * Counts durations in buckets. Each bucket is about 4% wider than the previous one. Memory use is constant.
 */

const BUCKETS_PER_DOUBLING = 16

/** The buckets cover durations up to 2^20 ms. */
const BUCKET_COUNT = 20 * BUCKETS_PER_DOUBLING

export class LatencyHistogram {
  readonly #counts = new Uint32Array(BUCKET_COUNT)
  #totalCount = 0

  add(durationMs: number): void {
    const bucket = Math.floor(Math.log2(Math.max(0, durationMs) + 1) * BUCKETS_PER_DOUBLING)
    const index = Math.min(BUCKET_COUNT - 1, bucket)
    this.#counts[index] = (this.#counts[index] ?? 0) + 1
    this.#totalCount += 1
  }

  /**
   * Returns a percentile of the durations in milliseconds, for example the median for a `quantile` of 0.5. Returns null
   * if there are no durations.
   */
  percentile(quantile: number): number | null {
    if (this.#totalCount === 0) return null
    let remainingCount = Math.ceil(this.#totalCount * quantile)
    const index = this.#counts.findIndex((count) => {
      remainingCount -= count
      return remainingCount <= 0
    })
    return 2 ** ((index + 0.5) / BUCKETS_PER_DOUBLING) - 1
  }
}
