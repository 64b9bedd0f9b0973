/** Calculates the offsets that a scan reads in each partition. */

import { assert } from '#broker/base'
import {
  type KafkaClient,
  type OffsetRange,
  planRanges,
  type RangeEnd,
  type RangeStart,
  type TopicMetadata,
} from '#broker/client'
import { clampInt64, type Int64, int64FromJson } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { ScanInput, ScannedLog, ScanRange } from '#contract/kafka/messages'
import { OffsetSet, type Span, spanAll } from '#logic/records/offset-set'
import type { OffsetSource } from '../cluster/index.ts'

/** Timeout of the offset lookups. */
const PLAN_TIMEOUT_MS = 8_000

/** A partition that cannot be read, with the reason. */
export interface UnreadablePartition {
  readonly partition: number
  readonly error: string
  /** True if a long scan waits for the partition's broker. */
  readonly isAwaited?: boolean
}

export interface PlannedRange extends OffsetRange {
  /** The latest offset of the partition when the live tail started. */
  readonly backlogEndOffset?: number
  /** The parts of the range that an earlier scan has read. */
  readonly gaps?: readonly Span[]
  /** Set if the partition need not be read until the merge has come to this time. See `newest-partitions.ts`. */
  readonly maxTimestampMs?: Int64
}

export interface ScanPlan {
  /** The topic that the offsets belong to. Null if the cluster has no topic ids. */
  readonly topicId: string | null
  /** True if the client already knew that the awaited brokers are silent. Their outage is then no short one. */
  readonly isOutageKnown?: boolean
  /** True if `input.topicId` is that of a deleted topic. Only a live tail then has ranges, in the new topic. */
  readonly isReplaced: boolean
  /** The number of offsets in `input.ranges` that no longer exist. */
  readonly deletedCount: number
  /** The partitions that end before their part of `input.ranges`, although an earlier scan has found those offsets. */
  readonly truncatedPartitions?: readonly number[]
  /** The offset ranges to read. For a live tail, they are unbounded. */
  readonly ranges: readonly PlannedRange[]
  readonly unreadable: readonly UnreadablePartition[]
  /** Ranges that this scan does not read: ranges of unreadable partitions, and ranges that exceed `readLimit`. */
  readonly deferredRanges: readonly ScanRange[]
  /** True if the requested ranges contain more offsets than `readLimit`. */
  readonly isLimited: boolean
  /** The rest of each log after the end of a time range, where late records can be. See `time-range.ts`. */
  readonly tails: readonly OffsetRange[]
  /** The wanted offsets behind an open transaction. See `held-records.ts`. */
  readonly heldRanges: readonly (OffsetRange & { readonly topic: string })[]
}

/** The part of a scan that reads one of its topics. */
export interface TopicInput extends ScanInput {
  /** Of the whole scan. Default: 1. */
  readonly topicCount?: number
  /** True if rows and ranges name their topic. */
  readonly namesTopic?: boolean
  readonly masksCopies?: boolean | undefined
  readonly partitionCount?: ScannedLog['partitionCount']
  readonly marks?: ScannedLog['marks']
}

/** One topic of a scan. */
export interface TopicPlan {
  readonly input: TopicInput
  readonly plan: ScanPlan
  /** Why one of several topics cannot be read at all. */
  readonly failure?: AppError
}

export const EMPTY_PLAN: ScanPlan = {
  topicId: null,
  isReplaced: false,
  deletedCount: 0,
  ranges: [],
  unreadable: [],
  deferredRanges: [],
  isLimited: false,
  tails: [],
  heldRanges: [],
}

/** Number of existing records that a live tail shows when it starts. */
const LIVE_BACKLOG_RECORDS = 50

/** @throws AppError with code `not-found` or `invalid-input`; KafkaError. */
export async function planScan(
  client: OffsetSource,
  input: TopicInput,
  signal: AbortSignal,
): Promise<ScanPlan> {
  if (input.ranges?.length === 0) return EMPTY_PLAN
  const topic = await fetchTopicMetadata(client, input.topic, { signal, isFresh: true })
  const { topicId } = topic
  const isReplaced = topicId !== null && topicId !== (input.topicId ?? topicId)
  if (isReplaced && input.from.type !== 'live') return { ...EMPTY_PLAN, isReplaced }
  // A resumed live tail also retries partitions that were unreadable, so it is not limited to `input.ranges`.
  const requestedRanges = input.from.type === 'live' ? undefined : input.ranges
  const requestedPartitions = requestedRanges?.map(({ partition }) => partition) ?? input.partitions
  const options = { signal, timeoutMs: PLAN_TIMEOUT_MS }
  const plan = await planRanges(
    client,
    {
      topic: topic.name,
      partitions: choosePartitions(topic, requestedPartitions, input),
      start: toRangeStart(input),
      end: toRangeEnd(input),
      isolation: input.isolation,
    },
    options,
  )
  const committedOffsets = await fetchGroupOffsets(client, input, options)
  const requestedParts = Map.groupBy(input.ranges ?? [], ({ partition }) => partition)
  const requestedRangeByPartition = new Map(
    [...requestedParts].map(([partition, parts]) => [
      partition,
      { partition, ...spanAll(parts), ...(isReplaced && { from: 0 }) },
    ]),
  )
  const deletedRanges = plan.ranges.flatMap(({ partition, from: logStart }) =>
    (requestedParts.get(partition) ?? []).map(({ from, to }) => ({
      from: isReplaced ? 0 : from,
      to: Math.min(to, logStart),
    })),
  )
  const omissions = {
    topicId,
    isReplaced,
    deletedCount: countOffsets(deletedRanges),
    unreadable: plan.unreadable.map(({ partition, reason }) => ({ partition, error: reason })),
  }
  const deferredRanges = plan.unreadable.flatMap(
    ({ partition }) => (isReplaced ? requestedRangeByPartition : requestedParts).get(partition) ?? [],
  )
  if (input.from.type === 'live') {
    const ranges = plan.ranges.map((range) => {
      const requestedRange = requestedRangeByPartition.get(range.partition)
      const isNew = isReplaced || range.partition >= (input.partitionCount ?? Number.POSITIVE_INFINITY)
      if (requestedRange === undefined && isNew) return unboundedRange(range)
      if (requestedRange === undefined) return liveRange(range, plan.ranges.length * (input.topicCount ?? 1))
      // If the log ends before that offset, the reader finds out why.
      return unboundedRange({ ...range, from: Math.max(range.from, requestedRange.from) })
    })
    // A partition with a known offset needs no lookup. The reader keeps trying it.
    const resumed = deferredRanges.map(({ partition, from }) => unboundedRange({ partition, from, to: from }))
    const unreadable = omissions.unreadable.filter(
      ({ partition }) => !requestedRangeByPartition.has(partition),
    )
    return { ...EMPTY_PLAN, ...omissions, ranges: [...ranges, ...resumed], unreadable }
  }
  const heldEnds = new Map(plan.heldRanges.map(({ partition, to }) => [partition, to]))
  const truncatedPartitions = [...plan.logEndOffsets].flatMap(([partition, endOffset]) => {
    const to = requestedRangeByPartition.get(partition)?.to ?? 0
    const isKnownEnd = typeof input.topicId === 'string' && to < Number.MAX_SAFE_INTEGER
    return isKnownEnd && to > (heldEnds.get(partition) ?? endOffset) ? partition : []
  })
  const clampedRanges = plan.ranges.map((range) =>
    clampRange(
      range,
      requestedRangeByPartition.get(range.partition) ?? { from: committedOffsets.get(range.partition) },
    ),
  )
  const { ranges, rest } = limitRanges(clampedRanges, input)
  assert(countOffsets([...ranges, ...rest]) === countOffsets(clampedRanges), 'an offset is read now or later')
  const tails = clampedRanges.map(({ partition, to }) => ({
    partition,
    from: Math.max(to, committedOffsets.get(partition) ?? 0),
    to: plan.logEndOffsets.get(partition) ?? to,
  }))
  return {
    ranges: ranges.map((range) => {
      const parts = requestedParts.get(range.partition) ?? []
      return parts.length > 1 ? { ...range, gaps: new OffsetSet(parts).listMissing(spanAll(parts)) } : range
    }),
    ...omissions,
    deferredRanges: [...deferredRanges, ...rest],
    isLimited: rest.length > 0,
    truncatedPartitions,
    tails: toRangeEnd(input).type === 'timestamp' ? tails.filter(({ from, to }) => from < to) : [],
    heldRanges: plan.heldRanges
      .map((range) => clampHeldRange(range, input, requestedRangeByPartition.get(range.partition)))
      .map((range) => clampRange(range, { from: committedOffsets.get(range.partition) }))
      .flatMap((range) => (range.from < range.to ? { ...range, topic: topic.name } : [])),
  }
}

/** The rest of an oldest-first scan ends at the last stable offset, although the scan wants the later records too. */
function clampHeldRange(range: OffsetRange, { order, to }: ScanInput, requested?: ScanRange): OffsetRange {
  if (requested === undefined) return range
  const isContinued = order === 'oldest' && requested.to === range.from
  return clampRange(range, isContinued ? { to: to.type === 'offset' ? to.offset : undefined } : requested)
}

/** Returns the number of offsets in the ranges. A range that ends before it begins is empty. */
export function countOffsets(ranges: readonly Pick<OffsetRange, 'from' | 'to'>[]): number {
  return ranges.reduce((sum, { from, to }) => sum + Math.max(0, to - from), 0)
}

/**
 * Splits the ranges into the first `readLimit` offsets in scan order, and the rest. The limit is divided among the
 * partitions in proportion to their size, so the limited ranges usually cover the same time period.
 */
export function limitRanges(
  ranges: readonly OffsetRange[],
  { readLimit, order }: Pick<ScanInput, 'readLimit' | 'order'>,
): { readonly ranges: readonly OffsetRange[]; readonly rest: readonly ScanRange[] } {
  const total = countOffsets(ranges)
  if (readLimit === null || total <= readLimit) return { ranges, rest: [] }
  const offsetCountByPartition = new Map<number, number>()
  let remainingTotal = total
  let remainingLimit = readLimit
  // Process small partitions first and round their counts up, so that they are not left out. The largest partition gets
  // the remainder.
  for (const { partition, from, to } of ranges.toSorted((a, b) => a.to - a.from - (b.to - b.from))) {
    const count = Math.min(to - from, Math.ceil(((to - from) / remainingTotal) * remainingLimit))
    offsetCountByPartition.set(partition, count)
    remainingTotal -= to - from
    remainingLimit -= count
  }
  assert(remainingLimit === 0, 'the whole limit is divided', { remainingLimit })
  const splitRanges = ranges.map(({ partition, from, to }) => {
    const count = offsetCountByPartition.get(partition) ?? 0
    const splitOffset = order === 'newest' ? to - count : from + count
    const older = { partition, from, to: splitOffset }
    const newer = { partition, from: splitOffset, to }
    return order === 'newest' ? { read: newer, rest: older } : { read: older, rest: newer }
  })
  return {
    ranges: splitRanges.map(({ read }) => read),
    rest: splitRanges.flatMap(({ rest }) => (rest.from < rest.to ? [rest] : [])),
  }
}

/** Clamps the range to `bounds`. */
function clampRange(
  { partition, from, to }: OffsetRange,
  bounds: { readonly from?: number | undefined; readonly to?: number | undefined },
): OffsetRange {
  const startOffset = Math.min(Math.max(bounds.from ?? from, from), to)
  return { partition, from: startOffset, to: Math.max(startOffset, Math.min(bounds.to ?? to, to)) }
}

/**
 * Returns the unbounded range for a live tail. It includes the newest existing records, so that the message grid does
 * not start empty.
 */
function liveRange({ partition, from, to }: OffsetRange, partitionCount: number): PlannedRange {
  const backlogRecordCount = Math.ceil(LIVE_BACKLOG_RECORDS / partitionCount)
  return unboundedRange({ partition, from: Math.max(from, to - backlogRecordCount), to })
}

function unboundedRange({ partition, from, to }: OffsetRange): PlannedRange {
  return { partition, from, to: Number.MAX_SAFE_INTEGER, backlogEndOffset: to }
}

/**
 * Returns the range of a partition that had no leader when the live tail started. The range begins with the first
 * record at or after `startMs`. Returns null if the partition still cannot be read. @throws KafkaError.
 */
export async function planRecoveredPartition(
  client: OffsetSource,
  { input, partition, startMs }: RecoveredPartition,
  signal: AbortSignal,
): Promise<PlannedRange | null> {
  const { ranges } = await planRanges(
    client,
    {
      topic: input.topic,
      partitions: [partition],
      start: { type: 'timestamp', timestampMs: startMs },
      end: { type: 'latest' },
      isolation: input.isolation,
    },
    { signal, timeoutMs: PLAN_TIMEOUT_MS },
  )
  const [range] = ranges
  return range === undefined ? null : unboundedRange(range)
}

interface RecoveredPartition {
  readonly input: Pick<ScanInput, 'topic' | 'isolation'>
  readonly partition: TopicMetadata['partitions'][number]
  readonly startMs: number
}

/**
 * Returns the committed offset of a consumer group for each partition. @throws AppError if the group has no offsets for
 * the topic.
 */
async function fetchGroupOffsets(
  client: OffsetSource,
  { from, topic }: ScanInput,
  options: { readonly signal: AbortSignal; readonly timeoutMs: number },
): Promise<ReadonlyMap<number, number>> {
  if (from.type !== 'group') return new Map()
  const [group] = await client.admin.listGroupOffsets([from.groupId], options)
  if (group !== undefined && group.error !== null) throw group.error
  const topicOffsets =
    group?.partitions.filter(
      (committedOffset) => committedOffset.topic === topic && committedOffset.offset >= 0,
    ) ?? []
  if (topicOffsets.length === 0) {
    throw new AppError(
      'invalid-input',
      `Group ${from.groupId} has no committed offsets for ${topic}. Choose another start position.`,
    )
  }
  return new Map(topicOffsets.map(({ partition, offset }) => [partition, clampInt64(offset)]))
}

/** Returns the partitions of a topic and their leaders. @throws AppError with code `not-found`; KafkaError. */
export async function fetchTopicMetadata(
  client: Pick<KafkaClient, 'metadata'>,
  name: string,
  { signal, isFresh = false }: { readonly signal: AbortSignal; readonly isFresh?: boolean },
): Promise<TopicMetadata> {
  const { topics } = await client.metadata({ topics: [name], fresh: isFresh, signal })
  const topic = topics.get(name)
  if (topic === undefined) throw new AppError('not-found', `Topic ${name} does not exist.`)
  if (topic.error !== null) throw topic.error
  return topic
}

function choosePartitions(
  topic: TopicMetadata,
  requestedPartitions: readonly number[],
  { namesTopic }: TopicInput,
): TopicMetadata['partitions'] {
  if (requestedPartitions.length === 0) return topic.partitions
  const selectedPartitions = new Set(requestedPartitions)
  const missingPartition = requestedPartitions.find((index) => index >= topic.partitions.length)
  // Several topics differ in their numbers of partitions.
  if (missingPartition !== undefined && namesTopic !== true) {
    throw new AppError(
      'invalid-input',
      `Topic ${topic.name} has no partition ${missingPartition}; the last partition is ${topic.partitions.length - 1}.`,
    )
  }
  return topic.partitions.filter(({ partition }) => selectedPartitions.has(partition))
}

function toRangeEnd({ to, ranges }: ScanInput): RangeEnd {
  if (ranges !== undefined) return { type: 'latest' }
  return to.type === 'timestamp' ? { type: 'timestamp', timestampMs: int64FromJson(to.timestampMs) } : to
}

function toRangeStart({ from, ranges }: ScanInput): RangeStart {
  // A resumed scan has explicit ranges. It looks up the earliest offset only to skip records that were deleted in the
  // meantime.
  if (ranges !== undefined) return { type: 'earliest' }
  switch (from.type) {
    case 'earliest':
    case 'group':
    case 'live':
      return { type: 'earliest' }
    case 'offset':
      return from
    case 'timestamp':
      return { type: 'timestamp', timestampMs: int64FromJson(from.timestampMs) }
  }
}
