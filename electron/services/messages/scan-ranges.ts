/** Calculates the offsets that a scan reads in each partition. */
import {
  type KafkaClient,
  type OffsetRange,
  planRanges,
  type RangeEnd,
  type RangeStart,
  type TopicMetadata,
} from '#broker'
import { clampInt64, int64FromJson } from '#broker/base/int64'
import { AppError } from '#contract/errors'
import type { ScanInput, ScanRange } from '#contract/messages'

/** Timeout of the offset lookups. */
const PLAN_TIMEOUT_MS = 8_000

/** A partition that cannot be read, with the reason. */
export interface UnreadablePartition {
  readonly partition: number
  readonly error: string
}

export interface PlannedRange extends OffsetRange {
  /** The log end offset when the live tail started. */
  readonly backlogEndOffset?: number
}

export interface ScanPlan {
  /** The ranges of a live tail have no end. */
  readonly ranges: readonly PlannedRange[]
  readonly unreadable: readonly UnreadablePartition[]
  /** Ranges that this scan does not read: ranges of unreadable partitions, and ranges after `readLimit`. */
  readonly deferredRanges: readonly ScanRange[]
  /** True if the range has more records than `readLimit`. */
  readonly isLimited: boolean
}

/** Number of existing records that a live tail shows when it starts. */
const LIVE_BACKLOG_RECORDS = 50

/** The functions of the Kafka client that are needed to calculate the ranges. */
export interface ScanPlanClient extends Pick<KafkaClient, 'metadata'> {
  readonly admin: Pick<KafkaClient['admin'], 'listOffsets' | 'listGroupOffsets'>
}

/** @throws AppError not-found, invalid-input; KafkaError. */
export async function planScan(
  source: ScanPlanClient,
  input: ScanInput,
  signal: AbortSignal,
): Promise<ScanPlan> {
  if (input.ranges?.length === 0) return { ranges: [], unreadable: [], deferredRanges: [], isLimited: false }
  const topic = await findTopic(source, input.topic, { signal, isFresh: true })
  // A resumed live tail also retries partitions that were unreadable, so it is not limited to `input.ranges`.
  const requestedRanges = input.from.type === 'live' ? undefined : input.ranges
  const requestedPartitions = requestedRanges?.map(({ partition }) => partition) ?? input.partitions
  const options = { signal, timeoutMs: PLAN_TIMEOUT_MS }
  const plan = await planRanges(
    source,
    {
      topic: topic.name,
      partitions: choosePartitions(topic, requestedPartitions),
      start: startOf(input),
      end: endOf(input),
      isolation: input.isolation,
    },
    options,
  )
  const committedOffsets = await fetchGroupOffsets(source, input, options)
  const requestedRangeByPartition = new Map(input.ranges?.map((range) => [range.partition, range]))
  const unreadable = plan.unreadable.map(({ partition, reason }) => ({ partition, error: reason }))
  const deferredRanges = plan.unreadable.flatMap(
    ({ partition }) => requestedRangeByPartition.get(partition) ?? [],
  )
  if (input.from.type === 'live') {
    return {
      ranges: plan.ranges.map((range) => {
        const requestedRange = requestedRangeByPartition.get(range.partition)
        return requestedRange === undefined
          ? liveRange(range, plan.ranges.length)
          : unboundedRange(clampRange(range, { from: requestedRange.from }))
      }),
      unreadable,
      deferredRanges,
      isLimited: false,
    }
  }
  const clippedRanges = plan.ranges.map((range) =>
    clampRange(
      range,
      requestedRangeByPartition.get(range.partition) ?? { from: committedOffsets.get(range.partition) },
    ),
  )
  const { ranges, rest } = limitRanges(clippedRanges, input)
  return { ranges, unreadable, deferredRanges: [...deferredRanges, ...rest], isLimited: rest.length > 0 }
}

/**
 * Splits the ranges into the first `readLimit` offsets in scan order, and the rest. Each partition contributes in
 * proportion to its size, so all partitions usually cover the same period.
 */
function limitRanges(
  ranges: readonly OffsetRange[],
  { readLimit, order }: Pick<ScanInput, 'readLimit' | 'order'>,
): { readonly ranges: readonly OffsetRange[]; readonly rest: readonly ScanRange[] } {
  const total = ranges.reduce((sum, { from, to }) => sum + to - from, 0)
  if (readLimit === null || total <= readLimit) return { ranges, rest: [] }
  const counts = new Map<number, number>()
  let remainingTotal = total
  let remainingLimit = readLimit
  // Small partitions come first and round up, so that they are read too. The largest partition gets the remainder.
  for (const { partition, from, to } of ranges.toSorted((a, b) => a.to - a.from - (b.to - b.from))) {
    const count = Math.min(to - from, Math.ceil(((to - from) / remainingTotal) * remainingLimit))
    counts.set(partition, count)
    remainingTotal -= to - from
    remainingLimit -= count
  }
  const parts = ranges.map(({ partition, from, to }) => {
    const count = counts.get(partition) ?? 0
    const splitOffset = order === 'newest' ? to - count : from + count
    const older = { partition, from, to: splitOffset }
    const newer = { partition, from: splitOffset, to }
    return order === 'newest' ? { read: newer, rest: older } : { read: older, rest: newer }
  })
  return {
    ranges: parts.map(({ read }) => read),
    rest: parts.flatMap(({ rest }) => (rest.from < rest.to ? [rest] : [])),
  }
}

/** Clamps the range to `bounds`. */
function clampRange(
  { partition, from, to }: OffsetRange,
  bounds: { readonly from?: number | undefined; readonly to?: number | undefined },
): OffsetRange {
  const first = Math.min(Math.max(bounds.from ?? from, from), to)
  return { partition, from: first, to: Math.max(first, Math.min(bounds.to ?? to, to)) }
}

/** Returns a range without an end. It begins with some existing records, so that the page is not empty. */
function liveRange({ partition, from, to }: OffsetRange, partitionCount: number): PlannedRange {
  const backlog = Math.ceil(LIVE_BACKLOG_RECORDS / partitionCount)
  return unboundedRange({ partition, from: Math.max(from, to - backlog), to })
}

function unboundedRange({ partition, from, to }: OffsetRange): PlannedRange {
  return { partition, from, to: Number.MAX_SAFE_INTEGER, backlogEndOffset: to }
}

/**
 * Returns the range of a partition that had no leader when the live tail started. It begins with the first record since
 * `startMs`. Returns null if the partition still cannot be read. @throws KafkaError.
 */
export async function planRecoveredPartition(
  source: ScanPlanClient,
  { input, partition, startMs }: RecoveredPartition,
  signal: AbortSignal,
): Promise<PlannedRange | null> {
  const { ranges } = await planRanges(
    source,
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

/** Returns the committed offset of a consumer group for each partition. @throws AppError if it has none. */
async function fetchGroupOffsets(
  source: ScanPlanClient,
  { from, topic }: ScanInput,
  options: { readonly signal: AbortSignal; readonly timeoutMs: number },
): Promise<ReadonlyMap<number, number>> {
  if (from.type !== 'group') return new Map()
  const [group] = await source.admin.listGroupOffsets([from.groupId], options)
  if (group !== undefined && group.error !== null) throw group.error
  const topicOffsets = group?.partitions.filter((one) => one.topic === topic && one.offset >= 0) ?? []
  if (topicOffsets.length === 0) {
    throw new AppError(
      'invalid-input',
      `Group ${from.groupId} has no committed offsets for ${topic}. Choose another start.`,
    )
  }
  return new Map(topicOffsets.map(({ partition, offset }) => [partition, clampInt64(offset)]))
}

/** Returns the partitions of a topic and their leaders. @throws AppError not-found; KafkaError. */
export async function findTopic(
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
): TopicMetadata['partitions'] {
  if (requestedPartitions.length === 0) return topic.partitions
  const selectedPartitions = new Set(requestedPartitions)
  const missingPartition = requestedPartitions.find((index) => index >= topic.partitions.length)
  if (missingPartition !== undefined) {
    throw new AppError(
      'invalid-input',
      `Topic ${topic.name} has no partition ${missingPartition}; the last partition is ${topic.partitions.length - 1}.`,
    )
  }
  return topic.partitions.filter(({ partition }) => selectedPartitions.has(partition))
}

function endOf({ to, ranges }: ScanInput): RangeEnd {
  if (ranges !== undefined) return { type: 'latest' }
  return to.type === 'timestamp' ? { type: 'timestamp', timestampMs: int64FromJson(to.timestampMs) } : to
}

function startOf({ from, ranges }: ScanInput): RangeStart {
  // A resumed scan has explicit ranges. The log start offset is needed only to skip deleted records.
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
