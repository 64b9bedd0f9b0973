import { formatInteger, plural } from '#broker/data'
import { explainCaveats } from '#contract/caveat'
import { type Figure, sumKnown, withDoubt } from '#contract/figure'
import type { TopicDetail } from '#contract/kafka/topics'
import type { StateTone } from '../../ui/badge.tsx'

const UNREAD_REASON = 'Some partitions could not be read.'

/** Adds the offsets and the sizes of all partitions. `counted` is the count of the topic's statistics, which know of gaps. */
export function calculateTopicTotals(
  { partitions, cleanupPolicy, caveats, readAtMs }: TopicDetail,
  counted?: Figure,
): { readonly records: Figure; readonly size: Figure } {
  const offsetCounts = partitions.map(({ startOffset, endOffset }) =>
    startOffset === null || endOffset === null ? null : endOffset - startOffset,
  )
  const compactionReason = cleanupPolicy?.includes('compact')
    ? 'These numbers count offsets. Compaction removes records, so there may be fewer records.'
    : null
  const gapReason =
    counted?.kind === 'atMost' || counted?.kind === 'estimate' ? counted.reason : compactionReason
  const sizes = partitions.map(({ sizeBytes }) => sizeBytes)
  return {
    records: withDoubt(sumKnown(offsetCounts, UNREAD_REASON, readAtMs), 'atMost', gapReason),
    size: sumKnown(sizes, explainCaveats(caveats, 'sizes') ?? UNREAD_REASON, readAtMs),
  }
}

/** Describes the state of all partitions in one sentence. */
export function describeTopicHealth({ partitions }: TopicDetail): {
  readonly tone: StateTone
  readonly text: string
} {
  const leaderlessPartitions = partitions.filter(({ leaderId }) => leaderId < 0)
  const underReplicatedPartitions = partitions.filter(
    ({ replicas, inSyncReplicas, leaderId }) => leaderId >= 0 && inSyncReplicas.length < replicas.length,
  )
  const leaderText = `${formatInteger(partitions.length - leaderlessPartitions.length)}/${plural(partitions.length, 'partition has', 'partitions have')} a leader`
  if (leaderlessPartitions.length > 0)
    return {
      tone: 'bad',
      text: `${leaderText}, ${plural(leaderlessPartitions.length, 'partition')} without a leader`,
    }
  if (underReplicatedPartitions.length > 0) {
    const outOfSyncBrokerIds = [
      ...new Set(
        underReplicatedPartitions.flatMap(({ replicas, inSyncReplicas }) =>
          replicas.filter((id) => !inSyncReplicas.includes(id)),
        ),
      ),
    ].sort((a, b) => a - b)
    return {
      tone: 'notice',
      text: `${leaderText}, ${underReplicatedPartitions.length} under-replicated, out of sync on broker ${outOfSyncBrokerIds.join(', ')}`,
    }
  }
  return { tone: 'good', text: `${leaderText}, all replicas in sync` }
}

/** Returns the size of a partition and the average size. Both are fractions of the size of the largest partition. */
export function relativeSize(
  sizeBytes: number | null,
  partitions: readonly { readonly sizeBytes: number | null }[],
): { readonly ratio: number; readonly averageRatio: number } {
  const sizes = partitions.flatMap((partition) => partition.sizeBytes ?? [])
  const maxSizeBytes = Math.max(1, ...sizes)
  const meanSizeBytes = sizes.reduce((sum, size) => sum + size, 0) / Math.max(1, sizes.length)
  return { ratio: (sizeBytes ?? 0) / maxSizeBytes, averageRatio: meanSizeBytes / maxSizeBytes }
}
