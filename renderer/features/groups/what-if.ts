/** Estimates how long a group needs to catch up. A scenario can change the number of members and add an outage. */

export interface CatchUpInput {
  readonly lagRecords: number
  readonly writtenPerSecond: number
  /** The total rate at which the current members (`memberCount`) read while the group has a backlog. */
  readonly readPerSecond: number
  readonly memberCount: number
  readonly partitionCount: number
}

export interface Scenario {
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
  { memberCount, outageSeconds }: Scenario,
): number | null {
  const { lagRecords, writtenPerSecond, partitionCount } = input
  const activeMemberCount = Math.max(1, Math.min(input.memberCount, partitionCount))
  const readPerSecond = (input.readPerSecond * Math.min(memberCount, partitionCount)) / activeMemberCount
  const totalLag = lagRecords + writtenPerSecond * outageSeconds
  if (totalLag === 0) return 0
  return readPerSecond <= writtenPerSecond ? null : totalLag / (readPerSecond - writtenPerSecond)
}
