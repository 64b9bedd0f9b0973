/** Finds where a key can be in the part of a topic that a search has not read. Adding partitions moves no record. */

import { KIB } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import type { Placement } from '#contract/types/write-plan'
import { type KeySample, PARTITIONERS } from '../../cluster/index.ts'
import { readNewest } from '../topic-sample.ts'

const MAX_SAMPLED_PARTITIONS = 16
const RECORDS_PER_PARTITION = 20
const FETCH_BYTES = 128 * KIB
const TIMEOUT_MS = 8_000

/** Returns the keys of the oldest values in the first partitions, or null if they cannot be read. */
export async function readOldestKeys(client: KafkaClient, topic: string, signal: AbortSignal) {
  const samples: KeySample<Buffer>[] = []
  const { hasFailed } = await readNewest(client, topic, {
    signal,
    timeoutMs: TIMEOUT_MS,
    fetchBytes: FETCH_BYTES,
    limit: (ranges) =>
      ranges
        .slice(0, MAX_SAMPLED_PARTITIONS)
        .map((range) => ({ ...range, to: Math.min(range.to, range.from + RECORDS_PER_PARTITION) })),
    onRecord: (record, partition) => {
      const key = record.key()
      if (key?.length && record.value() !== null) samples.push({ key: Buffer.from(key), partition })
    },
  })
  // Compaction can have removed the first offsets of every partition.
  return hasFailed || samples.length === 0 ? null : samples
}

/**
 * Returns a function that lists the partitions of a key for each number of partitions that the topic can have had since its oldest
 * records. If no number explains these records, it lists all partitions.
 */
export function planFormerPartitions(
  { partitioner, partitionCount }: Placement,
  oldestKeys: readonly KeySample<Buffer>[] | null,
): (key: Buffer) => number[] {
  const place = PARTITIONERS[partitioner]
  const counts = Array.from({ length: partitionCount }, (_, index) => partitionCount - index)
  const oldestCounts = [...Map.groupBy(oldestKeys ?? [], ({ partition }) => partition).values()].map(
    (samples) =>
      counts.find((count) => samples.every(({ key, partition }) => place(key, count) === partition)) ?? 0,
  )
  const firstCount = oldestKeys === null ? 0 : Math.min(...oldestCounts)
  if (firstCount === 0) return () => counts.map((count) => count - 1)
  return (key) => [
    ...new Set(counts.filter((count) => count >= firstCount).map((count) => place(key, count))),
  ]
}
