/**
 * Finds the offsets of partitions at evenly spaced times. The UI draws each partition as a lane of a timeline. The
 * leaders find the offsets in their indexes; no record is read.
 */

import type { KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import type { AppServices } from '#contract'
import { rowError } from '../cluster-access.ts'
import { createTimeLookup, partitionKey, readBounds } from '../read-offsets.ts'
import type { TopicPartition } from './group-positions.ts'

type LanesInput = Parameters<AppServices['offsets']['lanes']>[0]
type Lanes = Awaited<ReturnType<AppServices['offsets']['lanes']>>

/** Maximum number of parallel lookups. Each lookup reads the offsets of all partitions for one time. */
const MAX_PARALLEL_LOOKUPS = 8

/** @throws KafkaError when no broker responds. */
export async function readLanes(
  client: KafkaClient,
  { partitions, fromMs, toMs, bucketCount }: LanesInput,
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<Lanes> {
  const bounds = await readBounds(client, partitions, signal)
  const isReadable = (index: number) =>
    bounds[index]?.start?.error === null && bounds[index]?.end?.error === null
  const readable = partitions.filter((_, index) => isReadable(index))
  const lookup = await createTimeLookup(client, readable, signal)
  const firstTimestampByPartition = new Map((await lookup(0)).map((row) => [partitionKey(row), timeOf(row)]))
  const end = toMs ?? clock.nowMs()
  // The cast is safe, because the filter removes null.
  const firstTimestamps = [...firstTimestampByPartition.values()].filter(
    (time) => time !== null && time < end,
  ) as number[]
  const start = fromMs ?? (firstTimestamps.length === 0 ? end - 1 : Math.min(...firstTimestamps))
  const times = Array.from({ length: bucketCount + 1 }, (_, index) =>
    Math.round(start + ((end - start) * index) / bucketCount),
  )
  const offsetsByKey = await offsetsAt(times, lookup)
  return {
    fromMs: start,
    toMs: end,
    lanes: partitions.map(({ topic, partition }, index) => {
      const key = partitionKey({ topic, partition })
      const startOffset = bounds[index]?.start?.offset ?? 0
      const endOffset = bounds[index]?.end?.offset ?? 0
      return {
        topic,
        partition,
        startOffset,
        endOffset,
        startMs: firstTimestampByPartition.get(key) ?? null,
        offsets: withoutGaps(offsetsByKey.get(key) ?? [], { startOffset, endOffset }),
        error: rowError(bounds[index]?.start?.error ?? bounds[index]?.end?.error ?? null),
      }
    }),
  }
}

type Lookup = Awaited<ReturnType<typeof createTimeLookup>>

/** The offset at a time: `end` after the last record, and `unknown` if the leader did not respond in time. */
type FoundOffset = number | 'end' | 'unknown'

/** Replaces unknown offsets by the previous one, so that they do not appear as a traffic spike. */
function withoutGaps(
  offsets: readonly FoundOffset[],
  { startOffset, endOffset }: { readonly startOffset: number; readonly endOffset: number },
): number[] {
  let last = startOffset
  return offsets.map((offset) => {
    if (offset !== 'unknown') last = offset === 'end' ? endOffset : offset
    return last
  })
}

/** Returns the offset of each partition at each of the `times`. */
async function offsetsAt(
  times: readonly number[],
  lookup: Lookup,
): Promise<ReadonlyMap<string, readonly FoundOffset[]>> {
  const offsets = new Map<string, FoundOffset[]>()
  for (let at = 0; at < times.length; at += MAX_PARALLEL_LOOKUPS) {
    const found = await Promise.all(times.slice(at, at + MAX_PARALLEL_LOOKUPS).map(lookup))
    for (const row of found.flat()) {
      const list = offsets.get(partitionKey(row))
      const offset = row.error !== null ? 'unknown' : row.offset < 0 ? 'end' : row.offset
      if (list === undefined) offsets.set(partitionKey(row), [offset])
      else list.push(offset)
    }
  }
  return offsets
}

/** The timestamp of a found record, or null. */
function timeOf(row: TopicPartition & Awaited<ReturnType<Lookup>>[number]): number | null {
  return row.error === null && row.offset >= 0 && row.timestampMs >= 0 ? Number(row.timestampMs) : null
}
