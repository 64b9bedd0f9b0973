import type { KafkaClient } from '#broker'
import { EARLIEST_LOCAL_TIMESTAMP, LATEST_TIERED_TIMESTAMP } from '#broker/wire/special-timestamps'
import type { PartitionTiers } from '#contract/topics'
import { formatItemError } from '../shared/cluster/cluster-access.ts'
import { STATS_TIMEOUT_MS } from '../shared/offsets/read-offsets.ts'

/** Returns the tiers of the partitions of one topic, by partition. */
export async function readPartitionTiers(
  client: KafkaClient,
  partitions: readonly { readonly topic: string; readonly partition: number }[],
  signal: AbortSignal,
): Promise<Map<number, PartitionTiers>> {
  const list = (timestampMs: number) =>
    client.admin.listOffsets(
      partitions.map((partition) => ({ ...partition, timestampMs })),
      { signal, timeoutMs: STATS_TIMEOUT_MS },
    )
  const [localStarts, lastCopies] = await Promise.all([
    list(EARLIEST_LOCAL_TIMESTAMP),
    list(LATEST_TIERED_TIMESTAMP),
  ])
  return new Map(
    localStarts.map(({ partition, offset, error }, index) => {
      const lastCopy = lastCopies[index]
      const tiers = {
        localStartOffset: offset < 0 ? null : offset,
        lastCopiedOffset: lastCopy?.error === null ? lastCopy.offset : null,
        error: formatItemError(error ?? lastCopy?.error ?? null),
      }
      return [partition, tiers]
    }),
  )
}
