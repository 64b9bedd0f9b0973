/** Estimates how long a group needs to catch up under other conditions. */
import type { GroupPoint } from '#contract/history'

/** A group that is more than this many seconds behind is assumed to read at full speed. */
const BACKLOG_SECONDS = 30

/**
 * Returns the highest rate at which the group has read while it had a backlog. Returns null if it never had one: its
 * highest rate is then unknown.
 */
export function highestReadRate(points: readonly GroupPoint[]): number | null {
  let highest: number | null = null
  for (const { lagRecords, readPerSecond, writtenPerSecond } of points) {
    if (lagRecords === null || readPerSecond === null || readPerSecond === 0) continue
    const hasBacklog = lagRecords > (writtenPerSecond ?? 0) * BACKLOG_SECONDS
    if (hasBacklog) highest = Math.max(highest ?? 0, readPerSecond)
  }
  return highest
}

export interface CatchUpInput {
  readonly lagRecords: number
  readonly writtenPerSecond: number
  /** The rate at which `memberCount` members read a backlog. */
  readonly readPerSecond: number
  readonly memberCount: number
  readonly partitionCount: number
}

export interface Conditions {
  readonly memberCount: number
  /** Duration of a simulated consumer outage before the group starts to catch up. */
  readonly outageSeconds: number
}

/**
 * Returns the seconds until the lag is 0, or null if the group reads too slowly to catch up. Assumes that all members
 * read equally fast, and that members without a partition read nothing.
 */
export function secondsToCatchUp(
  input: CatchUpInput,
  { memberCount, outageSeconds }: Conditions,
): number | null {
  const { lagRecords, writtenPerSecond, partitionCount } = input
  const readingCount = Math.max(1, Math.min(input.memberCount, partitionCount))
  const readPerSecond = (input.readPerSecond * Math.min(memberCount, partitionCount)) / readingCount
  const totalLag = lagRecords + writtenPerSecond * outageSeconds
  if (totalLag === 0) return 0
  return readPerSecond <= writtenPerSecond ? null : totalLag / (readPerSecond - writtenPerSecond)
}
