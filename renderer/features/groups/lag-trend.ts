/** Describes how the lag of a group changes. */
import { partitionKey } from '#broker/base'
import { exactFigure, type Figure, isZero, numberOf, unknownFigure } from '#contract/figure'
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'
import { VERDICT_LABELS } from '#contract/types/verdict'
import { capitalize, forecastText } from '#logic/health/forecast-text'
import { countWaitingOffsets, isBeyondLogEnd, isUncommitted, maxDelay } from '#logic/health/lag'

/**
 * Returns the number of partitions that have a committed offset but an unknown lag. The lag is unknown if the partition
 * has no leader, or if the broker does not report lag for share groups.
 */
export function countPartitionsWithUnknownLag(partitions: readonly GroupPartition[]): number {
  return partitions.filter(
    ({ committedOffset, lagRecords }) => committedOffset !== null && lagRecords === null,
  ).length
}

/** Returns text such as `Catches up in about 3 min`. The text is empty if the trend is unclear. */
export function trendText(
  {
    kind,
    lag,
    members,
    areMembersUnknown,
    partitions,
  }: Pick<GroupDetail, 'kind' | 'lag' | 'members' | 'areMembersUnknown' | 'partitions'>,
  stats: Pick<GroupStats, 'readPerSecond' | 'forecast' | 'verdict'> | null,
): string {
  if (numberOf(lag) === 0 && partitions.some(isBeyondLogEnd)) return 'An offset is out of range'
  if (isZero(lag)) return kind === 'share' ? 'All records are processed' : 'All records are read'
  if (areMembersUnknown) return 'The members are unknown'
  if (stats?.verdict.cause === 'unassigned') return `Stopped, ${stats.verdict.reason}`
  if (numberOf(lag) === 0)
    return partitions.some(isUncommitted)
      ? 'No lag in the other partitions'
      : 'No lag in the topics that you see'
  const isNoneWaiting = partitions.length > 0 && partitions.every((row) => !countWaitingOffsets(row))
  if (lag.kind === 'exact' && isNoneWaiting) return 'No record waits'
  const { stuckAt, cause } = stats?.verdict ?? {}
  if (cause === 'transaction') return 'Stuck: the next record is in an open transaction'
  if (stuckAt)
    return `Has not advanced past offset ${stuckAt.offset} in partition ${stuckAt.partition} of ${stuckAt.topic}`
  if (stats?.verdict.kind === 'stuck') return `Stuck, ${stats.verdict.reason}`
  if (members.length === 0 && stats?.readPerSecond)
    return ['Commits without members', forecastText(stats.forecast)].filter(Boolean).join(', ')
  if (members.length === 0)
    return stats?.forecast.trend === 'rising' ? `No members, ${forecastText(stats.forecast)}` : 'No members'
  if (stats === null || stats.readPerSecond === null) return 'Rates appear after a few samples'
  const { verdict, forecast } = stats
  const trend = forecast.trend === 'keepsUp' ? '' : forecastText(forecast)
  const words =
    verdict.kind === 'unknown'
      ? [trend || verdict.reason]
      : [VERDICT_LABELS[verdict.kind], verdict.kind === 'stopped' ? verdict.reason : trend]
  return capitalize(words.filter(Boolean).join(', '))
}

/** Returns the largest delay of the partitions, or undefined if the group has no part in any of them. */
export function findLargestDelay(
  partitions: readonly GroupPartition[],
  delays: ReadonlyMap<string, Figure>,
): Figure | undefined {
  const figures = partitions.flatMap((partition) => findDelay(partition, delays) ?? [])
  return figures.length === 0 ? undefined : maxDelay(figures, Infinity)
}

/** Returns the delay as of the latest sample. A sample is out of date if no record waits any more. */
export function findDelay(
  partition: GroupPartition,
  delays: ReadonlyMap<string, Figure>,
): Figure | undefined {
  if (partition.isLeftOver) return undefined
  if (partition.committedOffset === null && !isUncommitted(partition)) return undefined
  const sampled = delays.get(partitionKey(partition))
  if (countWaitingOffsets(partition) === 0) return exactFigure(0, sampled?.readAtMs ?? 0)
  return sampled ?? unknownFigure('The delay of a partition is not known yet.', 0)
}

/**
 * Returns the sampled delays by `partitionKey`, without those of partitions whose offset has since been reset. Pass null
 * for a share group, whose start offsets do not compare with the samples.
 */
export function toCurrentDelays(
  rows: readonly { topic: string; partition: number; offset: number | null; delay: Figure }[],
  partitions: readonly GroupPartition[] | null,
): Map<string, Figure> {
  const offsets = new Map(partitions?.map((row) => [partitionKey(row), row.committedOffset]))
  const isCurrent = (row: (typeof rows)[number]) => {
    const offset = offsets.get(partitionKey(row)) ?? null
    return row.offset === null || offset === null ? row.offset === offset : Number(offset) >= row.offset
  }
  return new Map(
    rows.filter((row) => partitions === null || isCurrent(row)).map((row) => [partitionKey(row), row.delay]),
  )
}
