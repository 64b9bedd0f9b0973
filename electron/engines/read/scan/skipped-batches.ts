/**
 * Tracks the undecodable batches of one partition. A batch is reported when the scan has returned all rows that precede
 * the batch in scan order. If the scan stops before that point, the resumed scan reports the batch.
 */
import type { SkippedBatches } from '#contract/kafka/messages'

export interface SkippedBatch {
  /** `offset` is the first unreadable offset, and `lastOffset` is the last offset of the batch. */
  readonly offset: number
  readonly lastOffset: number
  readonly reason: string
}

export class SkippedBatchList {
  #pendingBatches: SkippedBatch[] = []
  #summary: SkippedBatches | null = null

  /** Number of batches that have not been reported yet. */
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

  /** Updates the summary with the pending batches that satisfy `isBehindScanPosition`, and returns the summary. */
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
