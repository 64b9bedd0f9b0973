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
  #pending: SkippedBatch[] = []
  #reported: SkippedBatches | null = null

  /** Number of batches that were not reported. */
  get pendingCount(): number {
    return this.#pending.length
  }

  add(batch: SkippedBatch): void {
    this.#pending.push(batch)
  }

  /** Removes batches that end before `offset`, because the scan reads them again. */
  forgetBefore(offset: number): void {
    this.#pending = this.#pending.filter(({ lastOffset }) => lastOffset >= offset)
  }

  /** Adds the batches for which `isBehindScanPosition` returns true to the report. Returns the report. */
  report(isBehindScanPosition: (batch: SkippedBatch) => boolean): SkippedBatches | null {
    if (this.#pending.length === 0) return this.#reported
    const passedBatches = this.#pending.filter(isBehindScanPosition)
    const [first] = passedBatches
    if (first === undefined) return this.#reported
    this.#pending = this.#pending.filter((batch) => !isBehindScanPosition(batch))
    this.#reported = {
      batchCount: (this.#reported?.batchCount ?? 0) + passedBatches.length,
      offset: this.#reported?.offset ?? first.offset,
      reason: this.#reported?.reason ?? first.reason,
    }
    return this.#reported
  }
}
