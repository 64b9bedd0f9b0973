/** Describes how the lag of a group changes. */
import { explainGaps } from '#contract/gaps'
import type { GroupDetail, GroupPartition } from '#contract/groups'
import type { GroupStats, LagAge } from '#contract/history'
import { capitalize, forecastText } from '#contract/logic/health/forecast-text'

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
  { kind, lagRecords, members, gaps }: Pick<GroupDetail, 'kind' | 'lagRecords' | 'members' | 'gaps'>,
  stats: Pick<GroupStats, 'readPerSecond' | 'forecast'> | null,
): string {
  if (lagRecords === 0 && explainGaps(gaps, 'topics') !== null) return 'No lag in the topics that you see'
  if (lagRecords === 0) return kind === 'share' ? 'All records are processed' : 'All records are read'
  if (members.length === 0)
    return stats?.forecast.trend === 'rising' ? `No members, ${forecastText(stats.forecast)}` : 'No members'
  if (stats === null || stats.readPerSecond === null) return 'Rates appear after two samples'
  return capitalize(forecastText(stats.forecast))
}

/** Returns the largest age. Returns null if no age is known. */
export function largestAge(ages: readonly LagAge[]): LagAge | null {
  let largestAgeSoFar: LagAge | null = null
  for (const age of ages)
    if (largestAgeSoFar === null || age.seconds > largestAgeSoFar.seconds) largestAgeSoFar = age
  return largestAgeSoFar
}
