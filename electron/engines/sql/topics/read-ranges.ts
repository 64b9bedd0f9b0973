/**
 * Reads ranges of offsets completely. A query must not run on partial data, so a permanent failure of any partition
 * aborts the read.
 */

import { setImmediate } from 'node:timers/promises'
import { assert } from '#broker/base'
import { type KafkaClient, type OffsetRange, pollRanges, TopicReplacedError } from '#broker/client'
import type { BatchHeader, RecordView } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { AppError } from '#contract/errors'
import { openLongRead, type StoreAddress, shouldWaitFor, toAppError } from '../../cluster/index.ts'
import type { SchemaPreloader } from '../../decode/index.ts'
import { countOffsets, describeReplaced, narrowSample } from '../../read/index.ts'

const FETCH_WAIT_MS = 100
export const MAX_FAILURE_MS = 10_000
/** The read yields to the event loop after this many records, so that it can be cancelled. */
const RECORDS_PER_YIELD = 2_000
/** Maximum number of partitions that are read at the same time. This limits the memory for fetched records. */
const MAX_OPEN_PARTITIONS = 32

export interface ReadRangesOptions {
  readonly client: KafkaClient
  readonly store?: StoreAddress | undefined
  readonly topic: string
  readonly topicId: string | null
  readonly ranges: readonly OffsetRange[]
  readonly maxRecords?: number | undefined
  /** Returns the size of a fetch, if only a few records are needed. */
  readonly sizeFetch?: (reader: { readonly partition: number }) => number
  readonly signal: AbortSignal
  /**
   * Called for each record. If it returns a promise, the read waits for the promise and then passes the same record
   * again.
   */
  readonly visit: (record: RecordView, partition: number, batch: BatchHeader) => Promise<unknown> | null
  /** Receives the unread records when `visit` has returned a promise. */
  readonly preloader?: Pick<SchemaPreloader, 'preload'> | null
}

/**
 * Reads committed records, and returns the number of offsets that were deleted before the read reached them.
 * @throws AppError with code `not-found` (the topic was deleted), `not-connected` or
 * `broker-error`.
 */
export async function readRanges({
  client,
  store,
  topic,
  topicId,
  ranges,
  maxRecords = Number.POSITIVE_INFINITY,
  sizeFetch,
  signal,
  visit,
  preloader,
}: ReadRangesOptions): Promise<number> {
  if (maxRecords <= 0) return 0
  let deletedCount = 0
  const polls = pollRanges(
    // A few records are not worth the connection of a long read.
    sizeFetch && store === undefined ? client : openLongRead(client, store),
    ranges.map((range) => ({ ...range, topic, topicId })),
    {
      runtime: systemRuntime,
      signal,
      isolation: 'readCommitted',
      outOfRange: 'continue',
      onDeleted: (offsetCount) => (deletedCount += offsetCount),
      maxWaitMs: FETCH_WAIT_MS,
      maxFailureMs: MAX_FAILURE_MS,
      ...(sizeFetch && { sizeFetch }),
      maxOpenPartitions: MAX_OPEN_PARTITIONS,
      onFailure: ({ partition }, failure) => {
        const { error, isPermanent } = failure
        if (!isPermanent || shouldWaitFor(client, failure)) return 'retry'
        if (error instanceof TopicReplacedError)
          return new AppError('not-found', describeReplaced(topic).message)
        if (error.errorName.startsWith('UNKNOWN_TOPIC'))
          return new AppError('not-found', `The topic ${topic} was deleted while the query read it.`)
        const appError = toAppError(error, `Reading partition ${partition} of ${topic}`)
        return appError instanceof Error ? appError : error
      },
    },
  )
  let recordCount = 0
  for await (const [reader] of polls) {
    let pendingVisit: Promise<unknown> | null = null
    reader?.read((record, batch) => {
      pendingVisit = visit(record, reader.partition, batch)
      if (pendingVisit !== null) return 'again'
      recordCount += 1
      return recordCount < maxRecords && recordCount % RECORDS_PER_YIELD !== 0
    })
    if (recordCount >= maxRecords) break
    if (reader !== undefined && pendingVisit !== null) preloader?.preload(reader)
    await (pendingVisit ?? setImmediate())
  }
  return deletedCount
}

/** Returns the partitions for a sample: all, unless they are many and their batches are large. */
export function chooseSampled(
  { client, topic, signal }: Pick<ReadRangesOptions, 'client' | 'topic' | 'signal'>,
  ranges: readonly OffsetRange[],
): Promise<readonly OffsetRange[]> {
  return narrowSample(client, ranges, { topic, runtime: systemRuntime, signal })
}

/**
 * Returns ranges that cover the last `count` offsets, divided evenly among the partitions. If a partition has too few
 * offsets, the other partitions make up the difference.
 */
export function newestOffsetRanges(ranges: readonly OffsetRange[], count: number): OffsetRange[] {
  let remainingCount = count
  const newestRanges = ranges
    .toSorted((a, b) => a.to - a.from - (b.to - b.from))
    .map((range, index) => {
      const offsetCount = Math.min(countOffsets([range]), Math.ceil(remainingCount / (ranges.length - index)))
      remainingCount -= offsetCount
      return { ...range, from: range.to - offsetCount }
    })
  assert(countOffsets(newestRanges) === Math.min(count, countOffsets(ranges)), 'the whole count is divided')
  return newestRanges
}
