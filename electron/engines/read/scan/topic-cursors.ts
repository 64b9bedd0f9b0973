/**
 * The partitions of one topic in a scan, and what happens to them: failures, late plans, new partitions and replaced logs. Each
 * partition has a cursor or is in `plan.unreadable`, and each offset that a cursor leaves out is counted here.
 *
 * A page gives a partition up after some seconds. A long scan of a remote cluster waits for its broker while it reads the other
 * partitions, and a live tail waits without a limit.
 */

import { delay } from '#broker/base'
import {
  type Divergence,
  isKafkaError,
  MISSING_TOPIC_ERRORS,
  type PartitionReader,
  type ReadFailure,
  type RecordReader,
  type TopicMetadata,
  TopicReplacedError,
} from '#broker/client'
import { KafkaError, LATEST_TIMESTAMP } from '#broker/protocol'
import { AppError } from '#contract/errors'
import { isRefusal, shouldWaitFor } from '../../cluster/index.ts'
import { type PlannedRange, planRecoveredPartition, type ScanPlan } from '../scan-ranges.ts'
import { type CursorOptions, PartitionCursor } from './scan-cursor.ts'
import type { ScanRunOptions } from './scan-run-options.ts'
import { isLongScan, isSample } from './scan-shape.ts'
import { planAwaited } from './topic-plans.ts'

/** An election takes less. After this time, the merge goes on without a partition, and a live tail reports it. */
const PATIENCE_MS = 3_000
const LOOKUP = { timeoutMs: 8_000, pauseMs: 500 }

export const TRUNCATED_ERROR = 'The log was truncated or restored during the read.'

interface TopicCursorsOptions extends ScanRunOptions {
  readonly reader: RecordReader
  /** Aborted when the scan closes. */
  readonly signal: AbortSignal
  readonly cursorOptions: CursorOptions
  /** Called with a late plan. */
  readonly onPlanned: (plan: ScanPlan) => void
}

export class TopicCursors {
  /** In partition order. */
  list: readonly PartitionCursor[] = []
  plan: ScanPlan
  /** The number of offsets that were deleted before the scan reached them. */
  deletedCount: number
  /** How often the scan has found another topic under the same name. */
  replacedCount: number
  /** The topic that the remaining offsets belong to. */
  topicId: string | null
  /** True if a log was truncated, and no progress event has said so. No row of the new log may come before that event. */
  hasNewTruncation = false
  readonly #options: TopicCursorsOptions
  readonly #isLive: boolean
  readonly #byReader = new Map<PartitionReader, PartitionCursor>()
  /** Unreadable partitions that have a leader again and whose offset lookup is in progress. */
  readonly #openingPartitions = new Set<number>()
  /** The cursors whose last failure can pass, with its message. */
  readonly #outages = new Map<PartitionCursor, string>()
  /** When the cluster first answered a request for metadata while a cursor was failing. */
  readonly #answeredAtMs = new Map<PartitionCursor, number>()
  readonly #startMs: number
  /** Null unless a late plan is due. */
  #awaitedSinceMs: number | null = null
  /** The latest partition count. It decreases only if the topic is re-created during a live tail. */
  #partitionCount = Number.POSITIVE_INFINITY
  #failure: { readonly error: unknown } | null = null

  constructor(options: TopicCursorsOptions, plan: ScanPlan) {
    this.#options = options
    this.#isLive = options.input.from.type === 'live'
    this.#startMs = options.clock.nowMs()
    this.plan = plan
    this.deletedCount = plan.deletedCount
    this.replacedCount = Number(plan.isReplaced)
    this.topicId = plan.topicId
    this.#open(plan.ranges)
    const marks = new Map(plan.isReplaced ? [] : options.input.marks?.map((mark) => [mark.partition, mark]))
    for (const { partition, reader, isReadingBacklog } of this.#isLive ? this.list : []) {
      const mark = marks.get(partition)
      if (mark !== undefined) reader.marks?.adopt(mark)
      else if (reader.marks !== null) reader.marks.wantsFirstMark = !isReadingBacklog
    }
    if (plan.unreadable.some(({ isAwaited }) => isAwaited) && !options.cursorOptions.isStopped)
      this.#run(this.#awaitPlan())
  }

  /** True until the partitions that could not be planned have their cursors, or are given up. */
  get isAwaitingPlan(): boolean {
    return this.#awaitedSinceMs !== null
  }

  /** True for the first moments of that wait, in which no row is sent, so that a short outage does not change their order. */
  get holdsMerge(): boolean {
    return (
      this.#awaitedSinceMs !== null &&
      this.plan.isOutageKnown !== true &&
      this.#options.clock.monotonicMs() - this.#awaitedSinceMs < PATIENCE_MS
    )
  }

  /** The partitions whose broker the scan is waiting for. */
  get awaitedPartitions(): number[] {
    const unplanned = this.isAwaitingPlan ? this.plan.unreadable.filter(({ isAwaited }) => isAwaited) : []
    const failing = this.#listFailing().filter(({ error }) => !this.#isLive || error !== null)
    return [...unplanned, ...failing].map(({ partition }) => partition).sort((left, right) => left - right)
  }

  /** The number of partitions that the scan knows of. Undefined if it knows none, or reads only selected ones. */
  get count(): number | undefined {
    const count =
      this.list.filter(({ partition }) => this.hasPartition(partition)).length + this.plan.unreadable.length
    const { partitions, ranges } = this.#options.input
    return count === 0 || partitions.length > 0 || (ranges !== undefined && !this.#isLive) ? undefined : count
  }

  /** Returns false if the topic was re-created without this partition. */
  hasPartition(partition: number): boolean {
    return partition < this.#partitionCount
  }

  /** @throws what a lookup in the background has failed with, if that is a bug. */
  throwIfFailed(): void {
    if (this.#failure !== null) throw this.#failure.error
  }

  /** Ends all waiting, because the scan is at its limit or has spent its budget. The partitions are then reported as unread. */
  stopWaiting(): void {
    this.#awaitedSinceMs = null
    for (const cursor of this.#listFailing())
      if (cursor.isBypassed) cursor.fail(this.#outages.get(cursor) ?? '')
  }

  handleFailure(reader: PartitionReader, failure: ReadFailure): void {
    const { error, isPermanent, failingForMs } = failure
    const { client, input, cursorOptions } = this.#options
    const cursor = this.#byReader.get(reader)
    if (cursor === undefined) return
    this.#outages.delete(cursor)
    if (error instanceof TopicReplacedError) this.replacedCount ||= 1
    if (!this.#isLive) {
      if (isLongScan(input) && shouldWaitFor(client, failure)) this.#outages.set(cursor, error.message)
      // The records that were fetched ahead come first. After them, the fetch fails again.
      else if (isPermanent && !(cursorOptions.fetchesAhead && reader.hasBufferedBatches))
        cursor.fail(error.message)
    } else if (error instanceof TopicReplacedError) cursor.restart()
    else if (isRefusal(error)) cursor.fail(error.message)
    else {
      const canPass =
        (error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE') &&
        error.errorName !== 'CORRUPT_MESSAGE'
      cursor.error = canPass && failingForMs < PATIENCE_MS ? null : error.message
      if (canPass && !MISSING_TOPIC_ERRORS.has(error.errorName) && error.errorName !== 'KAFKA_STORAGE_ERROR')
        this.#outages.set(cursor, error.message)
    }
  }

  handleDivergence(reader: PartitionReader, divergence: Divergence): void {
    const cursor = this.#byReader.get(reader)
    if (cursor !== undefined && this.#isLive) this.#run(this.#rewind(cursor, divergence))
    else cursor?.fail(TRUNCATED_ERROR)
  }

  /** Takes the metadata that the reader has fetched after a failure, or for a live tail every few seconds. */
  handleMetadata(metadata: TopicMetadata): void {
    if (this.#isLive) return this.#addPartitions(metadata)
    const nowMs = this.#options.clock.monotonicMs()
    for (const cursor of this.#listFailing()) {
      // Only the time in which the cluster answers counts. After a dropped link, all partitions continue in their order.
      const knownMs = this.#answeredAtMs.get(cursor) ?? Number.NEGATIVE_INFINITY
      const answeredAtMs = knownMs >= (cursor.reader.failingSinceMs ?? nowMs) ? knownMs : nowMs
      this.#answeredAtMs.set(cursor, answeredAtMs)
      cursor.isBypassed = nowMs - answeredAtMs >= PATIENCE_MS
      if (cursor.isBypassed && isSample(this.#options.input)) cursor.fail(this.#outages.get(cursor) ?? '')
    }
  }

  #listFailing(): PartitionCursor[] {
    return [...this.#outages.keys()].filter(
      ({ isReading, reader, partition }) =>
        isReading && reader.failingSinceMs !== null && this.hasPartition(partition),
    )
  }

  #open(ranges: readonly PlannedRange[]): void {
    const { input, reader: records, cursorOptions } = this.#options
    for (const range of ranges) {
      const { partition, from, to } = range
      const reader = records.open(
        { topic: input.topic, partition },
        this.#isLive ? { offset: from } : { offset: from, endOffset: to },
      )
      reader.topicId = this.topicId
      this.#byReader.set(reader, new PartitionCursor(range, reader, cursorOptions))
    }
    this.list = [...this.#byReader.values()].sort((left, right) => left.partition - right.partition)
  }

  #run(work: Promise<void>): void {
    const { signal, onChange } = this.#options
    void work
      .catch((error: unknown) => {
        // After an error of the cluster, the partition stays in `plan.unreadable`.
        if (!(signal.aborted || error instanceof KafkaError || error instanceof AppError))
          this.#failure ??= { error }
      })
      .then(onChange)
  }

  async #awaitPlan(): Promise<void> {
    this.#awaitedSinceMs = this.#options.clock.monotonicMs()
    try {
      const late = await planAwaited(this.#options, this.plan)
      if (late.isReplaced) this.replacedCount ||= 1
      if (!this.isAwaitingPlan || late.isReplaced) return
      const { plan } = this
      const awaited = new Set(
        plan.unreadable.filter(({ isAwaited }) => isAwaited).map(({ partition }) => partition),
      )
      const isOther = ({ partition }: { readonly partition: number }) => !awaited.has(partition)
      this.plan = {
        ...plan,
        ranges: [...plan.ranges, ...late.ranges],
        unreadable: [...plan.unreadable.filter(isOther), ...late.unreadable],
        deferredRanges: [...plan.deferredRanges.filter(isOther), ...late.deferredRanges],
        truncatedPartitions: [...(plan.truncatedPartitions ?? []), ...(late.truncatedPartitions ?? [])],
        isLimited: plan.isLimited || late.isLimited,
        tails: [...plan.tails, ...late.tails],
        heldRanges: [...plan.heldRanges, ...late.heldRanges],
      }
      this.deletedCount += late.deletedCount
      this.#open(late.ranges)
      this.#options.onPlanned(late)
    } finally {
      this.#awaitedSinceMs = null
    }
  }

  /** Continues a live tail behind the last batch that both logs have. Without one, it takes the first record that is newer. */
  async #rewind(cursor: PartitionCursor, { commonEndOffset, lostTimestampMs }: Divergence): Promise<void> {
    const { reader } = cursor
    const { seekCount } = reader
    const offset =
      commonEndOffset ??
      (await this.#findOffset(reader, lostTimestampMs === null ? this.#startMs : lostTimestampMs + 1))
    if (reader.seekCount !== seekCount) return
    cursor.rewind(offset)
    this.hasNewTruncation = true
  }

  /** Returns the first offset at or after a time, or the end of the log. It tries until the scan closes. */
  async #findOffset({ topic, partition }: PartitionReader, timeMs: number): Promise<number> {
    const { client, clock, signal } = this.#options
    const lookUp = (timestampMs: number) =>
      client.admin
        .listOffsets([{ topic, partition, timestampMs }], {
          signal,
          timeoutMs: LOOKUP.timeoutMs,
          isolation: 'readUncommitted',
        })
        .catch((error: unknown) => {
          if (error instanceof KafkaError) return [] // it is tried again
          throw error
        })
    for (; ; await delay(clock, LOOKUP.pauseMs, signal)) {
      // The end comes first, so that a record between the two lookups is not passed.
      const [end] = await lookUp(LATEST_TIMESTAMP)
      const [found] = await lookUp(Math.max(0, Math.min(timeMs, Number.MAX_SAFE_INTEGER)))
      if (end?.error === null && found?.error === null)
        return found.offset < 0 ? end.offset : Math.min(found.offset, end.offset)
      if (isKafkaError(end?.error, MISSING_TOPIC_ERRORS)) return 0
    }
  }

  /**
   * Opens the partitions that were added during a live tail, and the partitions that had no leader when the tail
   * started. An added partition is read from offset 0, because all its records are new.
   */
  #addPartitions({ error, partitions, topicId }: TopicMetadata): void {
    if (error !== null) return
    if (this.topicId !== null && topicId !== null && topicId !== this.topicId) this.replacedCount += 1
    this.topicId = topicId
    this.#partitionCount = partitions.length
    const openPartitions = new Set(this.list.map(({ partition }) => partition))
    const unreadablePartitions = new Set(this.plan.unreadable.map(({ partition }) => partition))
    for (const metadata of partitions) {
      const { partition, leaderId } = metadata
      if (unreadablePartitions.has(partition)) {
        if (leaderId >= 0 && !this.#openingPartitions.has(partition))
          this.#run(this.#openRecoveredPartition(metadata))
      } else if (!openPartitions.has(partition) && this.#options.input.partitions.length === 0) {
        this.#open([{ partition, from: 0, to: Number.MAX_SAFE_INTEGER }])
      }
    }
  }

  /** If the offset lookup fails, the scan retries after the next metadata refresh. */
  async #openRecoveredPartition(metadata: TopicMetadata['partitions'][number]): Promise<void> {
    const { client, input, signal } = this.#options
    const { partition } = metadata
    this.#openingPartitions.add(partition)
    try {
      const range = await planRecoveredPartition(
        client,
        { input, partition: metadata, startMs: this.#startMs },
        signal,
      )
      if (range === null || signal.aborted) return
      this.plan = {
        ...this.plan,
        unreadable: this.plan.unreadable.filter((each) => each.partition !== partition),
      }
      this.#open([range])
    } finally {
      this.#openingPartitions.delete(partition)
    }
  }
}
