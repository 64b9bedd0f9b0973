import type { KafkaClient } from '#broker/client'
import { EARLIEST_LOCAL_TIMESTAMP, LATEST_TIERED_TIMESTAMP } from '#broker/protocol'
import { type Caveat } from '#contract/caveat'
import type { PartitionTiers } from '#contract/kafka/topics'
import { describeUnreadPartitions, formatItemError, STATS_TIMEOUT_MS } from '../../engines/cluster/index.ts'

/** Returns the tiers of the partitions of one topic, by partition. */
export async function readPartitionTiers(
  client: KafkaClient,
  partitions: readonly { readonly topic: string; readonly partition: number }[],
  signal: AbortSignal,
): Promise<{ byPartition: Map<number, PartitionTiers>; caveats: Caveat[] }> {
  const list = (timestampMs: number) =>
    client.admin.listOffsets(
      partitions.map((partition) => ({ ...partition, timestampMs })),
      { signal, timeoutMs: STATS_TIMEOUT_MS },
    )
  const [localStarts, lastCopies] = await Promise.all([
    list(EARLIEST_LOCAL_TIMESTAMP),
    list(LATEST_TIERED_TIMESTAMP),
  ])
  const byPartition = new Map(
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
  // Before Kafka 3.9, brokers report only the local start, which is no failure.
  return { byPartition, caveats: describeUnreadPartitions('tiers', localStarts) }
}
