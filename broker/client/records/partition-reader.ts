import type { RecordView } from '../../protocol/index.ts'
import type { TopicPartition } from '../client-types.ts'
import type {
  BatchFilter,
  FetchedBatches,
  LentBatches,
  LoanLimits,
  RecordVisitor,
  UnreadableBatch,
} from './fetched-batches.ts'
import type { LogMarks } from './log-marks.ts'

/**
 * Maximum number of buffered responses per partition. The caller reads one response while the next response is
 * fetched.
 */
const MAX_BUFFERED_RESPONSES = 2

/** The offsets to read: from `offset` (inclusive) to `endOffset` (exclusive). */
export interface ReadPosition {
  readonly offset: number
  readonly endOffset?: number
  /**
   * For `seek`: the read starts at the first record of the batch that contains `offset`, but not before this offset. A broker
   * sends the whole batch anyway.
   */
  readonly minOffset?: number | undefined
}

/** Reads one partition for a `RecordReader`. It holds the read position and at most two buffered responses. */
export class PartitionReader implements TopicPartition {
  readonly topic: string
  readonly partition: number
  /** Id of the topic, or null if it is unknown or the cluster has no topic ids. */
  topicId: string | null = null
  /** While true, the partition is not fetched. Buffered records can still be read. */
  isPaused = false
  /** True while a fetch for this partition is in flight. Set by `RecordReader`. */
  isFetching = false
  /** Earliest time of the next fetch after a failure, in monotonic time. Set by `RecordReader`. */
  notBeforeMs = 0
  /** Monotonic time when the fetches started to fail. Null if the last fetch succeeded. */
  failingSinceMs: number | null = null
  /**
   * True once the reader has reached the last stable offset and there are more records below the high watermark. Only
   * set if the `RecordReader` option `markAbortedRecords` is enabled.
   */
  isBeyondStableOffset = false
  /** Increases with every `seek`, so that `RecordReader` can ignore the responses to earlier fetches. */
  seekCount = 0
  /** The latest high watermark, or last stable offset with `readCommitted`. Null before the first fetch. */
  readableEndOffset: number | null = null
  /** The high watermark in the latest fetch response. Null before the first fetch. */
  highWatermark: number | null = null
  /** Set if the `RecordReader` has the option `onDiverged`. */
  marks: LogMarks | null = null
  #offset: number
  #endOffset: number
  #startOffset: number
  /** Null once the first batch has arrived. */
  #minOffset: number | null = null
  #bufferedResponses: FetchedBatches[] = []

  constructor(partition: TopicPartition, position: ReadPosition) {
    this.topic = partition.topic
    this.partition = partition.partition
    this.#offset = position.offset
    this.#startOffset = position.offset
    this.#endOffset = position.endOffset ?? Number.POSITIVE_INFINITY
  }

  /** Where the read has started since the last `seek`. */
  get startOffset(): number {
    return this.#startOffset
  }

  /** Offset of the next record that `read` returns. */
  get offset(): number {
    return this.#offset
  }

  get endOffset(): number {
    return this.#endOffset
  }

  /** True if the reader has reached `endOffset`. */
  get isAtEnd(): boolean {
    return this.#offset >= this.#endOffset
  }

  /** True if `read` can continue without another fetch. */
  get hasBufferedBatches(): boolean {
    return this.#bufferedResponses[0]?.isDecompressing === false
  }

  /** Offset of the next fetch, or null if no fetch is necessary. */
  get fetchOffset(): number | null {
    if (this.isPaused || this.isFetching || this.#bufferedResponses.length >= MAX_BUFFERED_RESPONSES)
      return null
    const offset = this.#bufferedResponses.at(-1)?.endOffset ?? this.#offset
    return offset < this.#endOffset ? offset : null
  }

  /** Moves the read position, and discards the buffered batches. */
  seek(position: ReadPosition): void {
    this.#offset = position.offset
    this.#endOffset = position.endOffset ?? Number.POSITIVE_INFINITY
    this.#startOffset = position.offset
    this.#minOffset = position.minOffset ?? null
    this.#bufferedResponses = []
    this.isBeyondStableOffset = false
    this.seekCount += 1
    this.notBeforeMs = 0
  }

  /**
   * Like `seek`, but also clears the topic id and `readableEndOffset`. Use this method after the topic was deleted and
   * re-created with the same name.
   */
  seekInRecreatedTopic(position: ReadPosition): void {
    this.topicId = null
    this.marks?.clear()
    this.readableEndOffset = null
    this.highWatermark = null
    this.seek(position)
  }

  /** Adds the batches that were fetched at `fetchOffset`. */
  addFetchedBatches(batches: FetchedBatches): void {
    if (this.#minOffset !== null) {
      batches.startAtBatch(this.#minOffset)
      this.#offset = batches.nextOffset
      this.#startOffset = batches.nextOffset
      this.#minOffset = null
    }
    this.#bufferedResponses.push(batches)
  }

  /**
   * Passes buffered records to `visit` until it returns false or no records are left. `read` also stops after each
   * batch that `filter` rejects, so that the caller can check its deadline. @throws KafkaError CORRUPT_MESSAGE for a
   * batch that cannot be decoded. Call `skipBatch` to continue after that batch.
   */
  read(visit: RecordVisitor, filter?: BatchFilter): void {
    for (;;) {
      const [oldestResponse] = this.#bufferedResponses
      if (oldestResponse === undefined || oldestResponse.isDecompressing || this.isAtEnd) break
      const { seekCount } = this
      try {
        const hasStoppedEarly = oldestResponse.read(this.#endOffset, visit, filter)
        if (seekCount !== this.seekCount) return
        if (hasStoppedEarly) break
        this.#bufferedResponses.shift()
      } finally {
        if (seekCount === this.seekCount) this.#offset = Math.min(oldestResponse.nextOffset, this.#endOffset)
      }
    }
    if (this.isAtEnd) this.#bufferedResponses = []
  }

  /** Passes the buffered records to `visit` until it returns false, without moving the read position. */
  peek(visit: (record: RecordView) => boolean): void {
    for (const response of this.#bufferedResponses) if (!response.peek(this.#endOffset, visit)) return
  }

  /** Returns the buffered batches that `read` will reach last, each only once. Returns null if none are left. */
  lendLastBatches(limits: LoanLimits): LentBatches | null {
    for (const response of this.#bufferedResponses.toReversed()) {
      const lent = response.lendLast(this.#endOffset, limits)
      if (lent !== null) return lent
    }
    return null
  }

  /** Skips the batch that `read` could not decode. */
  skipBatch(): UnreadableBatch | null {
    const [oldestResponse] = this.#bufferedResponses
    if (oldestResponse === undefined) return null
    const skippedBatch = oldestResponse.skipBatch()
    this.#offset = Math.min(oldestResponse.nextOffset, this.#endOffset)
    return skippedBatch
  }
}
