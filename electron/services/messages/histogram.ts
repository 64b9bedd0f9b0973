/**
 * Estimates the number of records over time without reading records. The broker returns the first offset for a
 * timestamp. The number of records in a bar is the difference between the offsets at its two boundaries.
 */
import type { OffsetRange } from '#broker'
import type { Clock } from '#broker/base/clock'
import type { Histogram, RangeInput, ScanInput } from '#contract/messages'
import { planScan, type ScanPlanClient } from './scan-ranges.ts'

/** Maximum number of parallel requests to each leader. */
const MAX_PARALLEL_LOOKUPS = 8

/**
 * Maximum number of partitions whose offsets are requested. The histogram assumes that the records of the other
 * partitions have the same distribution.
 */
const MAX_SAMPLED_PARTITIONS = 32

const LOOKUP_TIMEOUT_MS = 8_000

/** A special timestamp. The broker returns the record with the highest timestamp (KIP-734). */
const MAX_TIMESTAMP = -3

/** If the records fill less than this fraction of the bars, the time range is narrowed. */
const MIN_FILLED_FRACTION = 0.25
/** Maximum number of counting passes. Each pass narrows the time range. */
const MAX_ROUNDS = 4

type OffsetRow = Awaited<ReturnType<typeof offsetsAt>>[number]

interface LookupContext {
  readonly source: ScanPlanClient
  readonly input: RangeInput
  readonly signal: AbortSignal
  readonly ranges: readonly OffsetRange[]
}

/** @throws AppError not-found, invalid-input; KafkaError. */
export async function estimateHistogram(
  source: ScanPlanClient,
  input: RangeInput & { readonly bucketCount: number },
  { signal, clock }: { readonly signal: AbortSignal; readonly clock: Pick<Clock, 'nowMs'> },
): Promise<Histogram> {
  const plan = await planScan(source, toScanInput(input), signal)
  const nonEmptyRanges = plan.ranges.filter(({ from, to }) => from < to)
  const recordCount = nonEmptyRanges.reduce((sum, { from, to }) => sum + to - from, 0)
  const missingPartitions = plan.unreadable.map(({ partition }) => partition)
  if (recordCount === 0) return { fromMs: 0, toMs: 0, counts: [], recordCount, missingPartitions }
  const lookup = { source, input, signal, ranges: samplePartitions(nonEmptyRanges) }
  let span = await timeSpan(lookup, clock.nowMs())
  let counts = await countPerBucket(lookup, bucketBoundaries(span, input.bucketCount))
  for (let round = 1; round < MAX_ROUNDS; round += 1) {
    const narrowedSpan = narrowSpan(span, counts)
    if (narrowedSpan === null) break
    span = narrowedSpan
    counts = await countPerBucket(lookup, bucketBoundaries(span, input.bucketCount))
  }
  const sampledCount = counts.reduce((sum, count) => sum + count, 0)
  const factor = recordCount / Math.max(1, sampledCount)
  return {
    ...span,
    counts: counts.map((count) => Math.round(count * factor)),
    recordCount,
    missingPartitions,
  }
}

function toScanInput(input: RangeInput): ScanInput {
  return { ...input, order: 'oldest', limit: 1, readLimit: null, filters: [], predicate: '' }
}

/** Returns at most `MAX_SAMPLED_PARTITIONS` partitions, evenly spaced. */
function samplePartitions(ranges: readonly OffsetRange[]): readonly OffsetRange[] {
  const step = Math.max(1, ranges.length / MAX_SAMPLED_PARTITIONS)
  return ranges.filter((_, index) => Math.floor(index / step) !== Math.floor((index - 1) / step))
}

interface TimeSpan {
  readonly fromMs: number
  /** Exclusive. */
  readonly toMs: number
}

/** Returns the time of the first and of the last record. Both are clamped to the requested range. */
async function timeSpan(lookup: LookupContext, nowMs: number): Promise<TimeSpan> {
  const [firstTimestamps, lastTimestamps] = await Promise.all([
    timestampsAt(lookup, 0),
    timestampsAt(lookup, MAX_TIMESTAMP),
  ])
  const { from, to } = lookup.input
  const first = firstTimestamps.length === 0 ? nowMs : Math.min(...firstTimestamps)
  const last = lastTimestamps.length === 0 ? nowMs : Math.max(...lastTimestamps)
  const fromMs = from.type === 'timestamp' ? Math.max(first, Number(from.timestampMs)) : first
  const toMs = to.type === 'timestamp' ? Math.min(last + 1, Number(to.timestampMs)) : last + 1
  return { fromMs, toMs: Math.max(toMs, fromMs + 1) }
}

/**
 * Returns the timestamp of the record that ListOffsets finds in each partition. Omits partitions without such a record,
 * and partitions whose leader fails.
 */
async function timestampsAt(lookup: LookupContext, timestampMs: number): Promise<readonly number[]> {
  const rows = await offsetsAt(lookup, timestampMs)
  return rows.flatMap((row) => (row.error === null && row.timestampMs >= 0 ? [Number(row.timestampMs)] : []))
}

function offsetsAt({ source, input, signal, ranges }: LookupContext, timestampMs: number) {
  return source.admin.listOffsets(
    ranges.map(({ partition }) => ({ topic: input.topic, partition, timestampMs })),
    { signal, isolation: input.isolation, timeoutMs: LOOKUP_TIMEOUT_MS },
  )
}

/** Returns the boundaries between `bucketCount` bars. */
function bucketBoundaries({ fromMs, toMs }: TimeSpan, bucketCount: number): readonly number[] {
  const width = (toMs - fromMs) / bucketCount
  return Array.from({ length: bucketCount - 1 }, (_, index) => Math.round(fromMs + width * (index + 1)))
}

/** Returns the record count of each bucket, summed over the sampled partitions. */
async function countPerBucket(
  lookup: LookupContext,
  boundaries: readonly number[],
): Promise<readonly number[]> {
  const { ranges } = lookup
  const offsetsByTime = await findOffsets(lookup, [...new Set(boundaries)])
  const offsets = boundaries.map((boundary) =>
    ranges.map(({ from, to }, index) => clamp(offsetsByTime.get(boundary)?.[index] ?? -1, from, to)),
  )
  const starts = [ranges.map(({ from }) => from), ...offsets]
  const ends = [...offsets, ranges.map(({ to }) => to)]
  return starts.map((start, bucket) =>
    start.reduce((sum, offset, index) => sum + Math.max(0, (ends[bucket]?.[index] ?? offset) - offset), 0),
  )
}

/**
 * Returns the first offset at or after each time, for each partition. `timesMs` must be ascending. Each lookup makes
 * the broker read a batch, so a lookup is skipped if the previous result is already at or after the requested time.
 */
async function findOffsets(
  lookup: LookupContext,
  timesMs: readonly number[],
): Promise<ReadonlyMap<number, readonly number[]>> {
  const offsetsByTime = new Map<number, readonly number[]>()
  let lastRows: readonly (OffsetRow | undefined)[] = []
  const rowsAt = async (timeMs: number) => {
    const reusedRows = lookup.ranges.map((_, index) => {
      const row = lastRows[index]
      return row?.error === null && (row.offset < 0 || row.timestampMs >= timeMs) ? row : undefined
    })
    const ranges = lookup.ranges.filter((_, index) => reusedRows[index] === undefined)
    const newRows = ranges.length === 0 ? [] : [...(await offsetsAt({ ...lookup, ranges }, timeMs))]
    const rows = reusedRows.map((row) => row ?? newRows.shift())
    offsetsByTime.set(
      timeMs,
      rows.map((row) => row?.offset ?? -1),
    )
    return rows
  }
  for (let at = 0; at < timesMs.length; at += MAX_PARALLEL_LOOKUPS)
    lastRows = (await Promise.all(timesMs.slice(at, at + MAX_PARALLEL_LOOKUPS).map(rowsAt))).at(-1) ?? []
  return offsetsByTime
}

/** Limits an offset to the range. The offset -1 means that all records are older, so it maps to `to`. */
function clamp(offset: number, from: number, to: number): number {
  return offset < 0 ? to : Math.min(to, Math.max(from, offset))
}

/** Trims empty bars from both ends of the span. Returns null if the records already fill enough of it. */
function narrowSpan({ fromMs, toMs }: TimeSpan, counts: readonly number[]): TimeSpan | null {
  const first = counts.findIndex((count) => count > 0)
  const last = counts.findLastIndex((count) => count > 0)
  const width = (toMs - fromMs) / counts.length
  if (first < 0 || (last - first + 1) / counts.length >= MIN_FILLED_FRACTION || width < 1) return null
  return { fromMs: Math.floor(fromMs + first * width), toMs: Math.ceil(fromMs + (last + 1) * width) }
}
