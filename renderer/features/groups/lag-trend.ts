/** Describes how the lag of a group changes. */
import type { GroupDetail, GroupPartition } from '#contract/groups'
import type { GroupStats, LagAge } from '#contract/history'
import { formatRoundedSeconds } from '../../domain/lag-age-text.ts'
import { formatRate } from '../../lib/format-bytes.ts'

/** The lag is steady if it changes by less than this fraction of the produce rate. */
const STEADY_RATIO = 0.05

/**
 * A group is keeping up if it is reading and is at most this many seconds behind. Consumers commit only periodically,
 * so an active group always shows some lag.
 */
const COMMIT_INTERVAL_SECONDS = 10

/** The estimated time to catch up is not shown if it is longer than this. */
const MAX_ESTIMATE_SECONDS = 7 * 24 * 3_600

/**
 * Returns the number of partitions that have a committed offset but an unknown lag. The lag is unknown if the partition
 * has no leader, or if the broker does not report lag for share groups.
 */
export function countPartitionsWithUnknownLag(partitions: readonly GroupPartition[]): number {
  return partitions.filter(
    ({ committedOffset, lagRecords }) => committedOffset !== null && lagRecords === null,
  ).length
}

export type Rates = Pick<GroupStats, 'readPerSecond' | 'writtenPerSecond'>

/** Returns text such as `Caught up in about 2 m 40 s`. */
export function trendText(
  { kind, lagRecords, members }: Pick<GroupDetail, 'kind' | 'lagRecords' | 'members'>,
  rates: Rates | null,
): string {
  if (lagRecords === 0) return kind === 'share' ? 'All records are processed' : 'All records are read'
  const readRate = rates?.readPerSecond ?? null
  const writeRate = rates?.writtenPerSecond ?? null
  if (members.length === 0)
    return writeRate === null || writeRate === 0
      ? 'No members'
      : `No members, the lag grows by ${formatRate(writeRate)}`
  if (readRate === null || writeRate === null || lagRecords === null) return 'Rates appear after two samples'
  if (readRate > 0 && lagRecords <= writeRate * COMMIT_INTERVAL_SECONDS) return 'Keeps up'
  const lagDecreaseRate = readRate - writeRate
  if (Math.abs(lagDecreaseRate) <= Math.max(0.1, writeRate * STEADY_RATIO)) return 'The lag is steady'
  if (lagDecreaseRate < 0) return `The lag grows by ${formatRate(-lagDecreaseRate)}`
  const seconds = lagRecords / lagDecreaseRate
  return seconds > MAX_ESTIMATE_SECONDS
    ? 'Catches up slowly'
    : `Caught up in about ${formatRoundedSeconds(seconds)}`
}

/** Returns the largest age. Returns null if no age is known. */
export function largestAge(ages: readonly LagAge[]): LagAge | null {
  let largestAgeSoFar: LagAge | null = null
  for (const age of ages)
    if (largestAgeSoFar === null || age.seconds > largestAgeSoFar.seconds) largestAgeSoFar = age
  return largestAgeSoFar
}
