/**
 * Decides which offsets of a topic a statement needs. DuckDB applies all conditions again, so a plan may safely include
 * extra records.
 */

import { type KafkaClient, type OffsetRange, planRanges, type RangeStart } from '#broker'
import { MASK } from '#broker/base/mask'
import { approximate, type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { PayloadFormats } from '#contract/payload-formats'
import { type KeySample, locateKey } from '../shared/cluster/key-partition.ts'
import type { OffsetSource } from '../shared/cluster/outage.ts'
import type { StoreAddress } from '../shared/fetching/store-channel.ts'
import { withoutPartitionWait, withPartitionWait } from '../shared/records/await-partitions.ts'
import type { HeldRange } from '../shared/records/held-records.ts'
import { describeAwaited } from '../shared/records/omissions.ts'
import { countOffsets } from '../shared/records/scan-ranges.ts'
import type { ScanRequirements } from './parse-statement.ts'
import { MAX_FAILURE_MS, readRanges } from './read-ranges.ts'
import type { Condition } from './syntax-tree.ts'

/** Number of keys to sample at both ends of each partition, to detect the partitioner. */
const KEY_SAMPLE_COUNT = 20
/** Minimum number of records in a scan before the plan uses sampled keys or timestamps to skip records. */
const MIN_RECORDS_FOR_SAMPLES = 10_000
/**
 * The scan reads this far past an upper bound on `_timestamp`, to include late records. By default, producers retry for
 * 2 minutes.
 */
const MAX_LATE_MINUTES = 5
/**
 * Before the plan skips an offset range, it samples this many timestamps at the start, the middle and the end of the
 * range. The range is skipped only if all samples are later than the upper bound on `_timestamp`.
 */
const TIMESTAMP_SAMPLE_COUNT = 100

export interface TopicReadContext {
  readonly client: KafkaClient
  readonly store?: StoreAddress | undefined
  readonly topic: string
  /** Null accepts any topic with that name. */
  readonly topicId: string | null
  readonly formats: PayloadFormats
  readonly signal: AbortSignal
  /** Receives what the plan waits for, and null when the wait ends. Without it, the plan does not wait for a single broker. */
  readonly onWait?: ((reason: string | null) => void) | undefined
}

export interface ScanPlan {
  /** The full offset range of each partition. */
  readonly logRanges: readonly OffsetRange[]
  readonly ranges: readonly OffsetRange[]
  /** The wanted offsets behind an open transaction. */
  readonly heldRanges: readonly HeldRange[]
  readonly keys: readonly string[] | null
  /** Assumptions that the plan makes. If there are none, the plan covers all matching records. */
  readonly caveats: readonly Caveat[]
}

/**
 * @throws AppError with code `not-found` if the topic does not exist, or `broker-error` if a partition is not
 * available.
 */
export async function planScan(
  context: TopicReadContext,
  { conditions }: Pick<ScanRequirements, 'conditions'>,
): Promise<ScanPlan> {
  const conditionsForColumn = (column: string) =>
    conditions.filter((condition) => condition.column === column)
  const { ranges: logRanges, heldRanges } = await listOffsetRanges(context, { type: 'earliest' })
  const timestampBounds = computeBounds(conditionsForColumn('_timestamp'))
  const timestampMs = timestampBounds.from - 1
  const offsetBounds = computeBounds(conditionsForColumn('_offset'))
  const partitionBounds = computeBounds(conditionsForColumn('_partition'))
  const applyConditions = (ranges: readonly OffsetRange[]) =>
    ranges
      .filter(({ partition }) => partition >= partitionBounds.from && partition < partitionBounds.to)
      .filter(({ partition }) =>
        conditionsForColumn('_partition').every(
          ({ operator, values }) => operator !== 'in' || values.includes(String(partition)),
        ),
      )
      .map(({ partition, from, to }) => ({
        partition,
        from: Math.max(from, offsetBounds.from),
        to: Math.min(to, offsetBounds.to),
      }))
  const ranges = applyConditions(
    timestampMs > 0
      ? (await listOffsetRanges(context, { type: 'timestamp', timestampMs })).ranges
      : logRanges,
  )
  const wantedHeldRanges = applyConditions(heldRanges).flatMap((range) =>
    range.from < range.to ? { ...range, topic: context.topic } : [],
  )
  const keys = conditionsForColumn('_key').find(({ operator }) => operator === 'in')?.values ?? null
  return skipPartitionsWithoutKeys(
    context,
    await skipNewerRecords(
      context,
      { logRanges, ranges, heldRanges: wantedHeldRanges, keys, caveats: [] },
      timestampBounds.to,
    ),
  )
}

/**
 * Ends each range `MAX_LATE_MINUTES` after `untilMs`. Record timestamps can be out of order, and Kafka cannot look up
 * the last record before a time. Therefore, later offsets are skipped only if all their sampled timestamps are after
 * `untilMs`.
 */
async function skipNewerRecords(
  context: TopicReadContext,
  plan: ScanPlan,
  untilMs: number,
): Promise<ScanPlan> {
  if (!Number.isSafeInteger(untilMs) || countOffsets(plan.ranges) < MIN_RECORDS_FOR_SAMPLES) return plan
  const timestampMs = Math.max(0, untilMs) + MAX_LATE_MINUTES * 60_000
  const { ranges: newerRanges } = await listOffsetRanges(context, { type: 'timestamp', timestampMs })
  const cutoffOffsetOf = ({ partition, from, to }: OffsetRange) =>
    Math.min(to, Math.max(from, newerRanges[partition]?.from ?? to))
  const skippedRanges = plan.ranges.map((range) => ({ ...range, from: cutoffOffsetOf(range) }))
  if (countOffsets(skippedRanges) < MIN_RECORDS_FOR_SAMPLES) return plan
  let isOrdered = true
  for (const fraction of [0, 0.5, 1]) {
    await readRanges({
      ...context,
      ranges: skippedRanges.map(({ partition, from, to }) => {
        const start = from + Math.floor(fraction * Math.max(0, to - from - TIMESTAMP_SAMPLE_COUNT))
        return { partition, from: start, to: Math.min(to, start + TIMESTAMP_SAMPLE_COUNT) }
      }),
      visit: (record) => {
        isOrdered &&= record.timestampMs > untilMs
        return null
      },
    })
    if (!isOrdered) return plan
  }
  return {
    ...plan,
    ranges: plan.ranges.map((range) => ({ ...range, to: cutoffOffsetOf(range) })),
    caveats: [
      incomplete(
        'assumed',
        `The query read ${context.topic} only up to ${MAX_LATE_MINUTES} minutes past the time range, so it can miss records that arrived later. To include those records, use _timestamp::TIMESTAMP in the upper bound.`,
      ),
    ],
  }
}

async function skipPartitionsWithoutKeys(context: TopicReadContext, plan: ScanPlan): Promise<ScanPlan> {
  const { logRanges, ranges, keys } = plan
  if (context.formats.key !== 'auto') return plan // the partitioner hashes the key's bytes, which can differ from its decoded text
  if (keys === null || ranges.length < 2 || countOffsets(ranges) < MIN_RECORDS_FOR_SAMPLES) return plan
  if (keys.some((key) => key.includes(MASK))) return plan // different keys can look the same after masking
  const samples = await sampleKeys(context, logRanges)
  const keyLocations = keys.map((key) => locateKey({ key, partitioner: null, samples }, logRanges.length))
  const partitioner = keyLocations[0]?.partitioner ?? null
  if (partitioner === null) return plan
  return {
    ...plan,
    ranges: ranges.filter(({ partition }) =>
      keyLocations.some((location) => location.partition === partition),
    ),
    caveats: [
      ...plan.caveats,
      approximate(
        'assumed',
        `Only the partition of each key was read, because the oldest and newest keys of ${context.topic} match the partitioner ${partitioner}. Use _key LIKE to read all partitions.`,
      ),
    ],
  }
}

function computeBounds(conditions: readonly Condition<string>[]): {
  readonly from: number
  readonly to: number
} {
  let from = 0
  let to = Number.POSITIVE_INFINITY
  for (const { operator, values } of conditions) {
    const numbers = values.map(Number)
    if (!operator.startsWith('<')) from = Math.max(from, Math.min(...numbers) + Number(operator === '>'))
    if (!operator.startsWith('>')) to = Math.min(to, Math.max(...numbers) + Number(operator !== '<'))
  }
  return { from, to }
}

async function listOffsetRanges(
  context: TopicReadContext,
  start: RangeStart,
): Promise<Pick<ScanPlan, 'ranges' | 'heldRanges'>> {
  const { client, topic, signal, onWait } = context
  const awaited = new Set<number>()
  const source = withoutPartitionWait(client, (_, partition) => awaited.add(partition), { signal })
  try {
    return await listOffsetRangesFrom(source, context, start)
  } catch (error) {
    const reason = describeAwaited([{ topic, partitions: [...awaited] }])
    if (reason === undefined || onWait === undefined) throw error
    onWait(reason)
    const ranges = await listOffsetRangesFrom(
      withPartitionWait(client, () => true, { signal }),
      context,
      start,
    )
    onWait(null)
    return ranges
  }
}

async function listOffsetRangesFrom(
  source: OffsetSource,
  { topic, signal }: TopicReadContext,
  start: RangeStart,
): Promise<Pick<ScanPlan, 'ranges' | 'heldRanges'>> {
  const options = { signal, timeoutMs: MAX_FAILURE_MS }
  const topicMetadata = (await source.metadata({ topics: [topic], fresh: true, ...options })).topics.get(
    topic,
  )
  if (topicMetadata?.error !== null)
    throw topicMetadata?.error ?? new AppError('not-found', `The topic ${topic} does not exist.`)
  const { ranges, heldRanges, unreadable } = await planRanges(
    source,
    {
      topic,
      partitions: topicMetadata.partitions,
      start,
      end: { type: 'latest' },
      isolation: 'readCommitted',
    },
    options,
  )
  const [failedPartition] = unreadable
  if (failedPartition === undefined) return { ranges, heldRanges }
  throw new AppError(
    'broker-error',
    `Partition ${failedPartition.partition} of ${topic} cannot be read, so the result would be incomplete. ${failedPartition.reason}`,
    { isRetriable: true },
  )
}

/**
 * Samples the oldest and newest keys of each partition. Returns no samples if a key is not text or occurs in two
 * partitions, for example after partitions were added.
 */
async function sampleKeys(
  context: TopicReadContext,
  logRanges: readonly OffsetRange[],
): Promise<KeySample[]> {
  const partitionByKey = new Map<string, number>()
  let isUsable = true
  const oldestRanges = logRanges.map((range) => ({
    ...range,
    to: Math.min(range.to, range.from + KEY_SAMPLE_COUNT),
  }))
  const newestRanges = logRanges.map((range) => ({
    ...range,
    from: Math.max(range.from, range.to - KEY_SAMPLE_COUNT),
  }))
  for (const ranges of [oldestRanges, newestRanges]) {
    await readRanges({
      ...context,
      ranges,
      visit: (record, partition) => {
        const key = record.key()?.toString()
        if (key === undefined) return null
        isUsable &&= !/\p{Cc}/u.test(key) && (partitionByKey.get(key) ?? partition) === partition
        partitionByKey.set(key, partition)
        return null
      },
    })
  }
  return isUsable ? [...partitionByKey].map(([key, partition]) => ({ key, partition })) : []
}
