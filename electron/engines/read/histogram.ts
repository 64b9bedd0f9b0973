/**
 * Estimates the number of records over time without reading records. ListOffsets returns the first offset at or after a
 * timestamp. The number of records in a bucket is the difference between the offsets at its two boundaries. If that puts
 * records into a bucket although they are older, the histogram comes from samples instead (`histogram-samples.ts`).
 */
import type { Clock } from '#broker/base'
import { formatNames } from '#broker/data'
import { MAX_TIMESTAMP } from '#broker/protocol'
import { type Caveat, incomplete } from '#contract/caveat'
import type { HistogramInput, ScanInput } from '#contract/kafka/messages'
import type { Histogram } from '#contract/types/histogram'
import { MAX_DATE_MS } from '#contract/values'
import {
  findOffsetsAtTimes,
  GatheredLookups,
  LOOKUP_TIMEOUT_MS,
  type LookupClient,
  type OffsetSource,
  samplePartitions,
} from '../cluster/index.ts'
import {
  probeForOlderBatch,
  type SampleContext,
  sampleStretches,
  type TopicRange,
} from './histogram-samples.ts'
import { countOffsets, planScan, type UnreadablePartition } from './scan-ranges.ts'

/** Maximum number of parallel requests to each leader. */
const MAX_PARALLEL_LOOKUPS = 8

/** If the records fill less than this fraction of the buckets, the time range is narrowed. */
const MIN_FILLED_FRACTION = 0.25
/** Maximum number of counting rounds. Each round narrows the time range. */
const MAX_ROUNDS = 4

/** A bucket with at least this share of the records, and this many offsets of one partition, is probed for older ones. */
const MIN_SPIKE_SHARE = 0.025
const MIN_SPIKE_OFFSETS = 20
/** The clocks and the retries of producers make records this late in any topic. */
const MAX_USUAL_LATENESS_MS = 10_000

interface LookupContext {
  readonly client: OffsetSource
  readonly input: HistogramInput
  readonly signal: AbortSignal
  readonly ranges: readonly TopicRange[]
}

/** @throws AppError with code `not-found` or `invalid-input`, or KafkaError if a request fails. */
export async function estimateHistogram(
  client: OffsetSource & SampleContext['client'] & LookupClient,
  input: HistogramInput,
  { signal, ...runtime }: SampleContext['runtime'] & { readonly signal: AbortSignal },
): Promise<Histogram> {
  const plans = await planAll(client, input, { signal, clock: runtime.clock })
  const nonEmptyRanges = plans
    .flatMap(({ topic, ranges }) => ranges.map((range) => ({ ...range, topic })))
    .filter(({ from, to }) => from < to)
  const recordCount = countOffsets(nonEmptyRanges)
  const caveats = plans.flatMap(({ topic, unreadable }) => describeOmittedPartitions(topic, unreadable))
  const histogramWithoutBuckets = { fromMs: 0, toMs: 0, counts: [], recordCount, caveats }
  if (recordCount === 0) return histogramWithoutBuckets
  const lookup = { client, input, signal, ranges: chooseRanges(nonEmptyRanges, input) }
  let span = await findTimeSpan(lookup, runtime.clock.nowMs())
  if (span.fromMs > MAX_DATE_MS) return histogramWithoutBuckets
  let buckets = await splitIntoBuckets(lookup, bucketBoundaries(span, input.bucketCount))
  for (let round = 1; round < MAX_ROUNDS; round += 1) {
    const narrowedSpan = narrowSpan(span, buckets.map(countOffsets))
    if (narrowedSpan === null) break
    span = narrowedSpan
    buckets = await splitIntoBuckets(lookup, bucketBoundaries(span, input.bucketCount))
  }
  const sampled = await sampleIfUnordered({ client, runtime, signal }, lookup, {
    span,
    buckets,
  })
  const counts = sampled?.counts ?? buckets.map(countOffsets)
  const sampledCount = counts.reduce((sum, count) => sum + count, 0)
  const factor = recordCount / Math.max(1, sampledCount)
  return {
    ...(sampled?.span ?? span),
    counts: counts.map((count) => (count > 0 ? Math.max(1, Math.round(count * factor)) : 0)),
    ...(sampled === null ? { edges: toEdges(lookup, buckets) } : { isSampled: true }),
    recordCount,
    caveats,
  }
}

function describeOmittedPartitions(topic: string, unreadable: readonly UnreadablePartition[]): Caveat[] {
  if (unreadable.length === 0) return []
  const partitions = unreadable.map(({ partition }) => partition).sort((a, b) => a - b)
  const names = `${partitions.length === 1 ? 'partition' : 'partitions'} ${formatNames(partitions.map(String))}`
  const message = `The chart omits ${names} of ${topic}. ${unreadable[0]?.error}`
  return [incomplete('unreadable', message, { subject: 'partitions', topic, partitions })]
}

/** A topic that cannot be planned is left out, because the scan reports it. @throws if that is true of all. */
async function planAll(
  client: OffsetSource & SampleContext['client'] & LookupClient,
  input: HistogramInput,
  { signal, clock }: { readonly signal: AbortSignal; readonly clock: Clock },
) {
  const { metadata, listOffsets } = new GatheredLookups(client, clock)
  const source = { metadata, admin: { ...client.admin, listOffsets } }
  const namesTopic = input.topics.length > 1
  const results = await Promise.allSettled(
    input.topics.map(async (topic) => ({
      topic,
      ...(await planScan(source, { ...toScanInput(input, topic), namesTopic }, signal)),
    })),
  )
  const plans = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
  if (plans.length === 0 && results[0]?.status === 'rejected') throw results[0].reason
  return plans
}

/** The partitions of one topic are alike. Those of several topics are not, so the largest stand for all. */
function chooseRanges(ranges: readonly TopicRange[], { topics }: HistogramInput): readonly TopicRange[] {
  const sampled = samplePartitions(ranges)
  if (topics.length === 1) return sampled
  return ranges
    .toSorted((left, right) => countOffsets([right]) - countOffsets([left]))
    .slice(0, sampled.length)
}

function toEdges(
  { ranges, input }: LookupContext,
  buckets: readonly (readonly TopicRange[])[],
): Histogram['edges'] {
  return ranges.map(({ topic, partition, to }, index) => ({
    ...(input.topics.length > 1 && { topic }),
    partition,
    offsets: [...buckets.map((bucket) => bucket[index]?.from ?? to), to],
  }))
}

/** Returns null if the fullest bucket has its own records, as far as two of its batches tell. */
async function sampleIfUnordered(
  context: SampleContext,
  { input: { from, to }, ranges }: LookupContext,
  {
    span: listedSpan,
    buckets,
  }: { readonly span: TimeSpan; readonly buckets: readonly (readonly TopicRange[])[] },
): Promise<{ readonly span: TimeSpan; readonly counts: readonly number[] } | null> {
  const listedCounts = buckets.map(countOffsets)
  const spikeCount = Math.max(...listedCounts)
  const spikeIndex = listedCounts.indexOf(spikeCount)
  const [spike] =
    buckets[spikeIndex]?.toSorted((left, right) => countOffsets([right]) - countOffsets([left])) ?? []
  if (
    !spike ||
    countOffsets([spike]) < MIN_SPIKE_OFFSETS ||
    spikeCount < MIN_SPIKE_SHARE * countOffsets(ranges)
  )
    return null
  const listedWidthMs = (listedSpan.toMs - listedSpan.fromMs) / buckets.length
  const batchBytes = await probeForOlderBatch(
    context,
    spike,
    listedSpan.fromMs + (spikeIndex - 1) * listedWidthMs - MAX_USUAL_LATENESS_MS,
  )
  if (batchBytes === null) return null
  const minMs = from.type === 'timestamp' ? Number(from.timestampMs) : 0
  const maxMs = to.type === 'timestamp' ? Number(to.timestampMs) : MAX_DATE_MS
  const stretches = (await sampleStretches(context, ranges, batchBytes)).filter(
    ({ fromMs, toMs }) => toMs >= minMs && fromMs < maxMs,
  )
  if (stretches.length === 0) return null
  const span = {
    fromMs: Math.max(minMs, Math.min(...stretches.map(({ fromMs }) => fromMs))),
    toMs: Math.min(maxMs, Math.max(...stretches.map(({ toMs }) => toMs)) + 1),
  }
  const widthMs = (span.toMs - span.fromMs) / buckets.length
  const counts = buckets.map((_, index) => {
    const startMs = span.fromMs + index * widthMs
    return stretches.reduce((sum, { fromMs, toMs, count }) => {
      const overlapMs = Math.min(toMs + 1, startMs + widthMs) - Math.max(fromMs, startMs)
      return sum + (count * Math.max(0, overlapMs)) / (toMs + 1 - fromMs)
    }, 0)
  })
  return { span, counts }
}

function toScanInput(input: HistogramInput, topic: string): ScanInput {
  return { ...input, topic, order: 'oldest', limit: 1, readLimit: null, filters: [], predicate: '' }
}

interface TimeSpan {
  readonly fromMs: number
  /** Exclusive. */
  readonly toMs: number
}

/** Returns the timestamps of the oldest and the newest record, clamped to the time range in `lookup.input`. */
async function findTimeSpan(lookup: LookupContext, nowMs: number): Promise<TimeSpan> {
  const [firstTimestamps, lastTimestamps] = await Promise.all([
    listTimestampsAt(lookup, 0),
    listTimestampsAt(lookup, MAX_TIMESTAMP),
  ])
  const { from, to } = lookup.input
  const firstMs = firstTimestamps.length === 0 ? nowMs : Math.min(...firstTimestamps)
  // If the highest timestamp of a partition is too large to be a date, its newest valid timestamp is unknown. Assume
  // the current time.
  const lastValidTimestampsMs = lastTimestamps.map((timestampMs) =>
    timestampMs > MAX_DATE_MS ? nowMs : timestampMs,
  )
  const lastMs = lastValidTimestampsMs.length === 0 ? nowMs : Math.max(...lastValidTimestampsMs)
  const fromMs = from.type === 'timestamp' ? Math.max(firstMs, Number(from.timestampMs)) : firstMs
  const toMs = to.type === 'timestamp' ? Math.min(lastMs + 1, Number(to.timestampMs)) : lastMs + 1
  return { fromMs, toMs: Math.max(toMs, fromMs + 1) }
}

/**
 * Returns the timestamp of the record that ListOffsets finds in each partition. Omits partitions without such a record,
 * and partitions for which the request fails.
 */
async function listTimestampsAt(lookup: LookupContext, timestampMs: number): Promise<readonly number[]> {
  const listedOffsets = await listOffsetsAt(lookup, timestampMs)
  return listedOffsets.flatMap((listedOffset) =>
    listedOffset.error === null && listedOffset.timestampMs >= 0 ? [Number(listedOffset.timestampMs)] : [],
  )
}

function listOffsetsAt({ client, input, signal, ranges }: LookupContext, timestampMs: number) {
  return client.admin.listOffsets(
    ranges.map(({ topic, partition }) => ({ topic, partition, timestampMs })),
    { signal, isolation: input.isolation, timeoutMs: LOOKUP_TIMEOUT_MS },
  )
}

/** Returns the times that divide the span into `bucketCount` equal buckets. */
function bucketBoundaries({ fromMs, toMs }: TimeSpan, bucketCount: number): readonly number[] {
  const width = (toMs - fromMs) / bucketCount
  return Array.from({ length: bucketCount - 1 }, (_, index) => Math.round(fromMs + width * (index + 1)))
}

/** Returns the offsets of each bucket in each sampled partition. */
async function splitIntoBuckets(
  lookup: LookupContext,
  boundaries: readonly number[],
): Promise<readonly (readonly TopicRange[])[]> {
  const { client, input, signal, ranges } = lookup
  const timesMs = [...new Set(boundaries)]
  const { results } = await findOffsetsAtTimes(
    client,
    ranges.map(({ topic, partition }) => ({ topic, partition, timesMs })),
    { parallelCount: MAX_PARALLEL_LOOKUPS, isolation: input.isolation, signal },
  )
  const offsets = boundaries.map((boundary) =>
    ranges.map(({ from, to }, index) => clampOffset(results[index]?.get(boundary)?.offset ?? -1, from, to)),
  )
  const starts = [ranges.map(({ from }) => from), ...offsets]
  const ends = [...offsets, ranges.map(({ to }) => to)]
  return starts.map((start, bucket) =>
    ranges.map(({ topic, partition }, index) => ({
      topic,
      partition,
      from: start[index] ?? 0,
      to: ends[bucket]?.[index] ?? 0,
    })),
  )
}

/**
 * Clamps an offset between `from` and `to`. The offset -1 means that all records are older than the requested
 * timestamp, so it maps to `to`.
 */
function clampOffset(offset: number, from: number, to: number): number {
  return offset < 0 ? to : Math.min(to, Math.max(from, offset))
}

/**
 * Trims empty buckets from both ends of the span. Returns null if the records already cover at least
 * `MIN_FILLED_FRACTION` of the span.
 */
function narrowSpan({ fromMs, toMs }: TimeSpan, counts: readonly number[]): TimeSpan | null {
  const firstFilledIndex = counts.findIndex((count) => count > 0)
  const lastFilledIndex = counts.findLastIndex((count) => count > 0)
  const width = (toMs - fromMs) / counts.length
  if (
    firstFilledIndex < 0 ||
    (lastFilledIndex - firstFilledIndex + 1) / counts.length >= MIN_FILLED_FRACTION ||
    width < 1
  )
    return null
  return {
    fromMs: Math.floor(fromMs + firstFilledIndex * width),
    toMs: Math.ceil(fromMs + (lastFilledIndex + 1) * width),
  }
}
