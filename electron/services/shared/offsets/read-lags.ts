/** The one calculation of the lag of groups, for lists of groups, topics and sinks. */
import type { GroupDescription, KafkaClient } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import type { Figure } from '#contract/figure'
import { sumLags } from '#contract/logic/health/lag'
import { computeLag } from './group-offsets.ts'
import { type GroupOffsets, readLogEnds } from './uncommitted.ts'

/** A group, or its part in one topic. */
interface Reader extends GroupOffsets {
  readonly group: Pick<GroupDescription, 'kind' | 'members' | 'state'>
}

/** Returns each reader with its lag, and with the lags of the partitions in which it has an offset. */
export async function readLags<Entry extends Reader>(
  client: KafkaClient,
  readers: readonly Entry[],
  { nowMs, signal }: { readonly nowMs: () => number; readonly signal: AbortSignal },
): Promise<(Entry & { lag: Figure; partitions: { topic: string; lagRecords: number | null }[] })[]> {
  const { endOffsets, uncommitted } = await readLogEnds(client, readers, signal)
  return readers.map((reader, index) => {
    const partitions = reader.offsets
      .filter(({ offset }) => offset !== null)
      .map((row) => ({
        topic: row.topic,
        lagRecords: computeLag(reader.group, row, endOffsets.get(partitionKey(row)) ?? null),
      }))
    const lags = partitions.map(({ lagRecords }) => lagRecords)
    return { ...reader, partitions, lag: sumLags(lags, nowMs(), uncommitted[index]) }
  })
}
