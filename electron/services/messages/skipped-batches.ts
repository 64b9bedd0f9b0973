/**
 * The batches of a partition that cannot be decoded. A batch is reported when the scan has returned all rows before it.
 * The next scan reports the batches beyond the offset where this scan stopped.
 */
import type { SkippedBatches } from '#contract/messages'

export interface SkippedBatch {
  /** The first offset that cannot be read, and the last offset of the batch. */
  readonly offset: number
  readonly lastOffset: number
  readonly reason: string
}

export class SkippedBatchList {
  #pendingBatches: SkippedBatch[] = []
  #summary: SkippedBatches | null = null

  /** Number of batches that were not reported. */
  get pendingCount(): number {
    return this.#pendingBatches.length
  }

  add(batch: SkippedBatch): void {
    this.#pendingBatches.push(batch)
  }

  /** Removes batches that end before `offset`, because the scan reads them again. */
  removeBefore(offset: number): void {
    this.#pendingBatches = this.#pendingBatches.filter(({ lastOffset }) => lastOffset >= offset)
  }

  /** Adds the batches for which `isBehindScanPosition` returns true to the report. Returns the report. */
  report(isBehindScanPosition: (batch: SkippedBatch) => boolean): SkippedBatches | null {
    if (this.#pendingBatches.length === 0) return this.#summary
    const passedBatches = this.#pendingBatches.filter(isBehindScanPosition)
    const [first] = passedBatches
    if (first === undefined) return this.#summary
    this.#pendingBatches = this.#pendingBatches.filter((batch) => !isBehindScanPosition(batch))
    this.#summary = {
      batchCount: (this.#summary?.batchCount ?? 0) + passedBatches.length,
      offset: this.#summary?.offset ?? first.offset,
      reason: this.#summary?.reason ?? first.reason,
    }
    return this.#summary
  }
}
