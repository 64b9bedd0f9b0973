/** The one calculation of the lag of groups, for lists of groups, topics and sinks. */

import { partitionKey } from '#broker/base'
import type { GroupDescription, KafkaClient } from '#broker/client'
import type { Figure } from '#contract/figure'
import { sumLags } from '#logic/health/lag'
import { computeLag } from './group-offsets.ts'
import { type GroupOffsets, readLogEnds, type UncommittedPartition } from './uncommitted.ts'

/** A group, or its part in one topic. */
interface Reader extends GroupOffsets {
  readonly group: Pick<GroupDescription, 'kind' | 'members' | 'state'>
}

interface Lags {
  readonly lag: Figure
  /** The partitions in which the reader has an offset. */
  readonly partitions: { topic: string; partition: number; lagRecords: number | null }[]
  readonly uncommitted: readonly UncommittedPartition[]
}

/** Returns each reader with its lags. */
export async function readLags<Entry extends Reader>(
  client: KafkaClient,
  readers: readonly Entry[],
  { nowMs, signal }: { readonly nowMs: () => number; readonly signal: AbortSignal },
): Promise<(Entry & Lags)[]> {
  const { endOffsets, uncommitted } = await readLogEnds(client, readers, signal)
  return readers.map((reader, index) => {
    const partitions = reader.offsets
      .filter(({ offset }) => offset !== null)
      .map((row) => ({
        topic: row.topic,
        partition: row.partition,
        lagRecords: computeLag(reader.group, row, endOffsets.get(partitionKey(row)) ?? null),
      }))
    const lags = partitions.map(({ lagRecords }) => lagRecords)
    const own = uncommitted[index] ?? []
    return { ...reader, partitions, uncommitted: own, lag: sumLags(lags, nowMs(), own) }
  })
}
