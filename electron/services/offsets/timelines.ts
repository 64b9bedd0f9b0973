/**
 * Finds the offsets of partitions at evenly spaced times. The UI uses them to draw a timeline for each partition. The
 * lookups use ListOffsets, so no records are fetched.
 */

import pMap from 'p-map'
import { type Clock, partitionKey } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { AppServices } from '#contract'
import {
  createTimeLookup,
  formatItemError,
  readStartAndEndOffsets,
  type TopicPartition,
} from '../../engines/cluster/index.ts'

type TimelinesInput = Parameters<AppServices['offsets']['timelines']>[0]
type Timelines = Awaited<ReturnType<AppServices['offsets']['timelines']>>

/** Maximum number of parallel lookups. Each lookup reads the offsets of all partitions for one time. */
const MAX_PARALLEL_LOOKUPS = 8

/** @throws KafkaError when no broker responds. */
export async function readTimelines(
  client: KafkaClient,
  { partitions, fromMs, toMs, bucketCount }: TimelinesInput,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Timelines> {
  const bounds = await readStartAndEndOffsets(client, partitions, signal)
  const isReadable = (index: number) =>
    bounds[index]?.start?.error === null && bounds[index]?.end?.error === null
  const readablePartitions = partitions.filter((_, index) => isReadable(index))
  const lookUpOffsets = await createTimeLookup(client, readablePartitions, signal)
  const firstTimestampByPartition = new Map(
    (await lookUpOffsets(0)).map((row) => [partitionKey(row), recordTimestampOf(row)]),
  )
  const endMs = toMs ?? clock.nowMs()
  // The cast is safe, because the filter removes `null`.
  const firstTimestamps = [...firstTimestampByPartition.values()].filter(
    (time) => time !== null && time < endMs,
  ) as number[]
  const startMs = fromMs ?? (firstTimestamps.length === 0 ? endMs - 1 : Math.min(...firstTimestamps))
  const timesMs = Array.from({ length: bucketCount + 1 }, (_, index) =>
    Math.round(startMs + ((endMs - startMs) * index) / bucketCount),
  )
  const offsetsByKey = await readOffsetsAtTimes(timesMs, lookUpOffsets)
  return {
    fromMs: startMs,
    toMs: endMs,
    timelines: partitions.map(({ topic, partition }, index) => {
      const key = partitionKey({ topic, partition })
      const startOffset = bounds[index]?.start?.offset ?? 0
      const endOffset = bounds[index]?.end?.offset ?? 0
      return {
        topic,
        partition,
        startOffset,
        endOffset,
        startMs: firstTimestampByPartition.get(key) ?? null,
        offsets: fillGaps(offsetsByKey.get(key) ?? [], { startOffset, endOffset }),
        error: formatItemError(bounds[index]?.start?.error ?? bounds[index]?.end?.error ?? null),
      }
    }),
  }
}

type TimeLookup = Awaited<ReturnType<typeof createTimeLookup>>

/**
 * The offset for a timestamp. It is `end` if the timestamp is later than the last record, and `unknown` if the lookup
 * failed.
 */
type FoundOffset = number | 'end' | 'unknown'

/**
 * Replaces each `unknown` offset with the previous offset, so that a failed lookup does not appear as a traffic spike.
 */
function fillGaps(
  offsets: readonly FoundOffset[],
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
): number[] {
  let previousOffset = startOffset
  return offsets.map((offset) => {
    if (offset !== 'unknown') previousOffset = offset === 'end' ? endOffset : offset
    return previousOffset
  })
}

/** Returns the offset of each partition at each time in `timesMs`. */
async function readOffsetsAtTimes(
  timesMs: readonly number[],
  lookUpOffsets: TimeLookup,
): Promise<ReadonlyMap<string, readonly FoundOffset[]>> {
  const offsetsByKey = new Map<string, FoundOffset[]>()
  const lookupResults = await pMap(timesMs, lookUpOffsets, { concurrency: MAX_PARALLEL_LOOKUPS })
  for (const row of lookupResults.flat()) {
    const partitionOffsets = offsetsByKey.get(partitionKey(row))
    const offset = row.error !== null ? 'unknown' : row.offset < 0 ? 'end' : row.offset
    if (partitionOffsets === undefined) offsetsByKey.set(partitionKey(row), [offset])
    else partitionOffsets.push(offset)
  }
  return offsetsByKey
}

/** Returns the timestamp of the record that a lookup found, or null if it found none. */
function recordTimestampOf(row: TopicPartition & Awaited<ReturnType<TimeLookup>>[number]): number | null {
  return row.error === null && row.offset >= 0 && row.timestampMs >= 0 ? Number(row.timestampMs) : null
}
