/**
 * Decides which offsets of a topic a statement needs. DuckDB applies all conditions again, so a plan may safely include
 * extra records.
 */
import { type KafkaClient, type OffsetRange, planRanges, type RangeStart } from '#broker'
import { AppError } from '#contract/errors'
import type { PayloadFormats } from '#contract/messages'
import { type KeySample, locateKey } from '../key-partition.ts'
import { MASK } from '../masker.ts'
import type { Demand } from './parse-statement.ts'
import { countOffsets, MAX_FAILING_MS, readRanges } from './read-ranges.ts'
import type { Condition } from './syntax-tree.ts'

/** Number of keys to sample at both ends of each partition, to detect the partitioner. */
const KEY_SAMPLES = 20
/** Scans with fewer records never skip records based on sampled keys or timestamps. */
const MIN_RECORDS_FOR_SAMPLES = 10_000
/**
 * Reads this far past an upper bound on `_timestamp`, to catch late records. By default, producers retry for 2 minutes.
 */
const MAX_LATE_MINUTES = 5
/**
 * Number of timestamps to sample at the start, middle and end of a range. The range is skipped only if all samples are
 * later than the upper bound on `_timestamp`.
 */
const TIME_SAMPLES = 100

export interface TopicAccess {
  readonly client: KafkaClient
  readonly topic: string
  readonly formats: PayloadFormats
  readonly signal: AbortSignal
}

export interface ScanPlan {
  /** The full offset range of each partition. */
  readonly log: readonly OffsetRange[]
  readonly ranges: readonly OffsetRange[]
  readonly keys: readonly string[] | null
  /** Assumptions that the plan makes. If there are none, the plan covers all matching records. */
  readonly notes: readonly string[]
}

/** @throws AppError not-found; broker-error if a partition is not available. */
export async function planScan(
  access: TopicAccess,
  { conditions }: Pick<Demand, 'conditions'>,
): Promise<ScanPlan> {
  const conditionsOn = (column: string) => conditions.filter((condition) => condition.column === column)
  const log = await offsetsFrom(access, { type: 'earliest' })
  const times = boundsOf(conditionsOn('_timestamp'))
  const timestampMs = times.from - 1
  const offsets = boundsOf(conditionsOn('_offset'))
  const partitions = boundsOf(conditionsOn('_partition'))
  const ranges = (timestampMs > 0 ? await offsetsFrom(access, { type: 'timestamp', timestampMs }) : log)
    .filter(({ partition }) => partition >= partitions.from && partition < partitions.to)
    .filter(({ partition }) =>
      conditionsOn('_partition').every(
        ({ operator, values }) => operator !== 'in' || values.includes(String(partition)),
      ),
    )
    .map(({ partition, from, to }) => ({
      partition,
      from: Math.max(from, offsets.from),
      to: Math.min(to, offsets.to),
    }))
  const keys = conditionsOn('_key').find(({ operator }) => operator === 'in')?.values ?? null
  return skipOtherPartitions(
    access,
    await skipNewerRecords(access, { log, ranges, keys, notes: [] }, times.to),
  )
}

/**
 * Producers set timestamps, so they can be out of order, and Kafka cannot find the last record before a time. The plan
 * skips later offsets only if samples show no out-of-order timestamps.
 */
async function skipNewerRecords(access: TopicAccess, plan: ScanPlan, untilMs: number): Promise<ScanPlan> {
  if (!Number.isSafeInteger(untilMs) || countOffsets(plan.ranges) < MIN_RECORDS_FOR_SAMPLES) return plan
  const timestampMs = Math.max(0, untilMs) + MAX_LATE_MINUTES * 60_000
  const newer = await offsetsFrom(access, { type: 'timestamp', timestampMs })
  const endOf = ({ partition, from, to }: OffsetRange) =>
    Math.min(to, Math.max(from, newer[partition]?.from ?? to))
  const skippedRanges = plan.ranges.map((range) => ({ ...range, from: endOf(range) }))
  if (countOffsets(skippedRanges) < MIN_RECORDS_FOR_SAMPLES) return plan
  let isOrdered = true
  for (const place of [0, 0.5, 1]) {
    await readRanges({
      ...access,
      ranges: skippedRanges.map(({ partition, from, to }) => {
        const start = from + Math.floor(place * Math.max(0, to - from - TIME_SAMPLES))
        return { partition, from: start, to: Math.min(to, start + TIME_SAMPLES) }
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
    ranges: plan.ranges.map((range) => ({ ...range, to: endOf(range) })),
    notes: [
      `The query read ${access.topic} only up to ${MAX_LATE_MINUTES} minutes past the time range, so it can miss records that arrived later. Write _timestamp::TIMESTAMP in the upper bound to read them too.`,
    ],
  }
}

async function skipOtherPartitions(access: TopicAccess, plan: ScanPlan): Promise<ScanPlan> {
  const { log, ranges, keys } = plan
  if (access.formats.key !== 'auto') return plan // the partitioner needs the bytes of the key
  if (keys === null || ranges.length < 2 || countOffsets(ranges) < MIN_RECORDS_FOR_SAMPLES) return plan
  if (keys.some((key) => key.includes(MASK))) return plan // different keys can look the same after masking
  const samples = await sampleKeys(access, log)
  const places = keys.map((key) => locateKey({ key, partitioner: null, samples }, log.length))
  const partitioner = places[0]?.partitioner ?? null
  if (partitioner === null) return plan
  return {
    ...plan,
    ranges: ranges.filter(({ partition }) => places.some((place) => place.partition === partition)),
    notes: [
      ...plan.notes,
      `Only the partition of each key was read, because the oldest and newest keys of ${access.topic} match the partitioner ${partitioner}. Use _key LIKE to read all partitions.`,
    ],
  }
}

function boundsOf(conditions: readonly Condition<string>[]): { readonly from: number; readonly to: number } {
  let from = 0
  let to = Number.POSITIVE_INFINITY
  for (const { operator, values } of conditions) {
    const numbers = values.map(Number)
    if (!operator.startsWith('<')) from = Math.max(from, Math.min(...numbers) + Number(operator === '>'))
    if (!operator.startsWith('>')) to = Math.min(to, Math.max(...numbers) + Number(operator !== '<'))
  }
  return { from, to }
}

async function offsetsFrom(
  { client, topic, signal }: TopicAccess,
  start: RangeStart,
): Promise<readonly OffsetRange[]> {
  const options = { signal, timeoutMs: MAX_FAILING_MS }
  const found = (await client.metadata({ topics: [topic], fresh: true, ...options })).topics.get(topic)
  if (found?.error !== null)
    throw found?.error ?? new AppError('not-found', `The topic ${topic} does not exist.`)
  const { ranges, unreadable } = await planRanges(
    client,
    { topic, partitions: found.partitions, start, end: { type: 'latest' }, isolation: 'readCommitted' },
    options,
  )
  const [failed] = unreadable
  if (failed === undefined) return ranges
  throw new AppError(
    'broker-error',
    `Partition ${failed.partition} of ${topic} cannot be read, so the result would be incomplete. ${failed.reason}`,
    { isRetriable: true },
  )
}

/** Returns no samples if a key is not text or is in two partitions, for example after partitions were added. */
async function sampleKeys(access: TopicAccess, log: readonly OffsetRange[]): Promise<KeySample[]> {
  const partitionByKey = new Map<string, number>()
  let isUsable = true
  const oldest = log.map((range) => ({ ...range, to: Math.min(range.to, range.from + KEY_SAMPLES) }))
  const newest = log.map((range) => ({ ...range, from: Math.max(range.from, range.to - KEY_SAMPLES) }))
  for (const ranges of [oldest, newest]) {
    await readRanges({
      ...access,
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
