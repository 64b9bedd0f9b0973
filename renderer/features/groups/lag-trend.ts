/** Describes how the lag of a group changes. */
import type { GroupDetail, GroupPartition } from '#contract/groups'
import type { GroupStats, LagAge } from '#contract/history'
import { secondsText } from '../../domain/lag-age-text.ts'
import { formatRate } from '../../lib/format-bytes.ts'

/** The lag is steady if it changes by less than this fraction of the produce rate. */
const STEADY_RATIO = 0.05

/**
 * A group counts as caught up if it is at most this many seconds behind. Consumers commit at intervals, so they always
 * have some lag.
 */
const COMMIT_INTERVAL_SECONDS = 10

/** If the estimated time until the lag is 0 is longer than this, it is not shown. */
const MAX_ESTIMATE_SECONDS = 7 * 24 * 3_600

/**
 * Returns the number of partitions that have a committed offset but an unknown lag. Such a partition has no leader, or
 * the broker does not report the lag of the share group.
 */
export function unknownLagCount(partitions: readonly GroupPartition[]): number {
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
  const read = rates?.readPerSecond ?? null
  const writeRate = rates?.writtenPerSecond ?? null
  if (members.length === 0)
    return writeRate === null || writeRate === 0
      ? 'No members'
      : `No members, the lag grows by ${formatRate(writeRate)}`
  if (read === null || writeRate === null || lagRecords === null) return 'Rates appear after two samples'
  if (read > 0 && lagRecords <= writeRate * COMMIT_INTERVAL_SECONDS) return 'Keeps up'
  const decrease = read - writeRate
  if (Math.abs(decrease) <= Math.max(0.1, writeRate * STEADY_RATIO)) return 'The lag is steady'
  if (decrease < 0) return `The lag grows by ${formatRate(-decrease)}`
  const seconds = lagRecords / decrease
  return seconds > MAX_ESTIMATE_SECONDS ? 'Catches up slowly' : `Caught up in about ${secondsText(seconds)}`
}

/** Returns the largest age. Returns null if no age is known. */
export function largestAge(ages: readonly LagAge[]): LagAge | null {
  let largest: LagAge | null = null
  for (const age of ages) if (largest === null || age.seconds > largest.seconds) largest = age
  return largest
}
