import type { TopicPartition } from '../client-types.ts'
import type { BatchFilter, FetchedBatches, RecordVisitor, UnreadableBatch } from './fetched-batches.ts'

/**
 * Maximum number of buffered responses per partition. The caller reads one response while the next response is
 * fetched.
 */
const MAX_BUFFERED_RESPONSES = 2

/** The offsets to read: from `offset` (inclusive) to `endOffset` (exclusive). */
export interface ReadPosition {
  readonly offset: number
  readonly endOffset?: number
}

/** Reads one partition for a `RecordReader`. It holds the read position and at most two buffered responses. */
export class PartitionReader implements TopicPartition {
  readonly topic: string
  readonly partition: number
  /** Id of the topic, or null if it is unknown or the cluster has no topic ids. */
  topicId: string | null = null
  /** While true, the partition is not fetched. Buffered records can still be read. */
  isPaused = false
  /** The record reader sets this while it fetches the partition. */
  isFetching = false
  /** Earliest time of the next fetch after a failure, in monotonic time. Set by the record reader. */
  notBeforeMs = 0
  /** Monotonic time when the fetches started to fail. Null if the last fetch succeeded. */
  failingSinceMs: number | null = null
  /** True once the reader has reached the last stable offset and more records follow. Only set with `markAbortedRecords`. */
  isBeyondStableOffset = false
  /** Increases with every `seek`. Responses to earlier fetches are ignored. */
  seekCount = 0
  /** The latest high watermark, or last stable offset with `readCommitted`. Null before the first fetch. */
  logEndOffset: number | null = null
  #offset: number
  #endOffset: number
  #bufferedResponses: FetchedBatches[] = []

  constructor(partition: TopicPartition, position: ReadPosition) {
    this.topic = partition.topic
    this.partition = partition.partition
    this.#offset = position.offset
    this.#endOffset = position.endOffset ?? Number.POSITIVE_INFINITY
  }

  /** Offset of the next record that `read` returns. */
  get offset(): number {
    return this.#offset
  }

  get endOffset(): number {
    return this.#endOffset
  }

  /** True if the reader has reached the end of the range. */
  get isAtEnd(): boolean {
    return this.#offset >= this.#endOffset
  }

  /** True if `read` can continue without another fetch. */
  get hasBufferedBatches(): boolean {
    return this.#bufferedResponses.length > 0
  }

  /** Offset of the next fetch, or null if no fetch is necessary. */
  get fetchOffset(): number | null {
    if (this.isPaused || this.isFetching || this.#bufferedResponses.length >= MAX_BUFFERED_RESPONSES)
      return null
    const offset = this.#bufferedResponses.at(-1)?.endOffset ?? this.#offset
    return offset < this.#endOffset ? offset : null
  }

  /** Continues at another position. Drops the buffered batches. */
  seek(position: ReadPosition): void {
    this.#offset = position.offset
    this.#endOffset = position.endOffset ?? Number.POSITIVE_INFINITY
    this.#bufferedResponses = []
    this.isBeyondStableOffset = false
    this.seekCount += 1
    this.notBeforeMs = 0
  }

  /** Like `seek`, but continues in a new topic with the same name. */
  seekInRecreatedTopic(position: ReadPosition): void {
    this.topicId = null
    this.seek(position)
  }

  /** Adds the batches that were fetched at `fetchOffset`. */
  add(batches: FetchedBatches): void {
    this.#bufferedResponses.push(batches)
  }

  /**
   * Passes buffered records to `visit` until it returns false or no records are left. Also returns after each batch
   * that `filter` rejects, so that the caller can check its deadline. @throws KafkaError CORRUPT_MESSAGE for a batch
   * that cannot be decoded. `skipBatch` continues after it.
   */
  read(visit: RecordVisitor, filter?: BatchFilter): void {
    for (;;) {
      const [first] = this.#bufferedResponses
      if (first === undefined || this.isAtEnd) break
      const { seekCount } = this
      try {
        const isStopped = first.read(this.#endOffset, visit, filter)
        if (seekCount !== this.seekCount) return
        if (isStopped) break
        this.#bufferedResponses.shift()
      } finally {
        if (seekCount === this.seekCount) this.#offset = Math.min(first.nextOffset, this.#endOffset)
      }
    }
    if (this.isAtEnd) this.#bufferedResponses = []
  }

  /** Skips the batch that `read` could not decode. */
  skipBatch(): UnreadableBatch | null {
    const [first] = this.#bufferedResponses
    if (first === undefined) return null
    const skippedBatch = first.skipBatch()
    this.#offset = Math.min(first.nextOffset, this.#endOffset)
    return skippedBatch
  }
}
