/**
 * Sizes the fetches of one page of records, so that a remote cluster sends little more than the page. The sizes of
 * batches are unknown at first, so the first fetch asks for one byte: a broker then returns one whole batch.
 */

import type { PartitionReader } from '#broker/client'
import type { BatchHeader } from '#broker/protocol'

/** A smaller fetch saves little beside its headers, and needs more round trips. */
const MIN_FETCH_BYTES = 4_096
/** The batches of a topic are seldom of exactly one size. */
const BATCH_MARGIN = 1.05

interface PageShape {
  /** The rows of the page, divided among its partitions. */
  readonly rowsPerPartition: number
  readonly isBackward: boolean
  /** True if the page ends at the end of the log, which then limits its first fetch. */
  readonly endsAtLatest: boolean
}

export class PageSizer {
  readonly #shape: PageShape
  readonly #fetches = new WeakMap<PartitionReader, { readonly offset: number; readonly factor: number }>()
  #largestBatchBytes = 0
  #sizeBytes = 0
  #recordCount = 0

  constructor(shape: PageShape) {
    this.#shape = shape
  }

  noteBatch({ sizeBytes, recordCount }: Pick<BatchHeader, 'sizeBytes' | 'recordCount'>): void {
    this.#largestBatchBytes = Math.max(this.#largestBatchBytes, sizeBytes)
    this.#sizeBytes += sizeBytes
    this.#recordCount += recordCount
  }

  /** For `sizeFetch` of a `RecordReader`. A partition that needs more gets twice as much each time. */
  sizeFetch(partition: PartitionReader, offset: number): number {
    const { rowsPerPartition, isBackward, endsAtLatest } = this.#shape
    const previous = this.#fetches.get(partition)
    if (previous === undefined && (this.#recordCount === 0 || (isBackward && endsAtLatest))) {
      this.#fetches.set(partition, { offset, factor: 0.5 })
      return isBackward && endsAtLatest ? Number.POSITIVE_INFINITY : 1
    }
    // A backward read moves to an earlier window, whose size its cursor has chosen.
    const factor = previous === undefined || offset < previous.offset ? 1 : 2 * previous.factor
    this.#fetches.set(partition, { offset, factor })
    const offsetCount = Math.min(
      partition.endOffset - offset,
      isBackward ? Number.POSITIVE_INFINITY : 2 * rowsPerPartition,
    )
    const recordsBytes = (offsetCount * this.#sizeBytes) / Math.max(1, this.#recordCount)
    const batchBytes = Math.max(1, this.#largestBatchBytes)
    // A window starts anywhere in a batch, so it can need one more.
    const batchCount = Math.max(1, Math.floor(recordsBytes / batchBytes)) + Number(isBackward)
    return Math.ceil(factor * Math.max(MIN_FETCH_BYTES, (batchCount + BATCH_MARGIN - 1) * batchBytes))
  }
}
