/** Finds when a group's lag began, and whether the group had lost members. */
import type { GroupHistoryPoint, MemberSpan } from '#contract/kafka/history'

/** Lag below this fraction of the highest lag counts as no lag. */
const NO_LAG_FRACTION = 0.05

/**
 * Minimum time that members must be missing to count as an absence. A shorter drop in the member count can be caused by
 * a rebalance or a late sample.
 */
const MIN_ABSENCE_MS = 30_000

/** A rolling deployment starts a member before it stops one. So a number of members is usual only after this time. */
const USUAL_AFTER_MS = 10 * 60_000

/** A range of time, in milliseconds since the epoch. */
export interface TimeRange {
  readonly fromMs: number
  readonly toMs: number
}

/** The time at which a problem (for example, lag) began. */
export interface Since {
  readonly timeMs: number
  /** True if the problem is older than the recorded history. `timeMs` is then the start of the history. */
  readonly isBeforeHistory: boolean
}

/** A period in which a consumer group had fewer members than before. */
export interface Absence extends TimeRange {
  /** Number of members in this period; 0 if the group was empty. */
  readonly memberCount: number
  readonly usualMemberCount: number
  readonly isOver: boolean
}

/** Returns when the group started to lag, or null if the group has no lag. */
export function findLagStart(
  points: readonly Pick<GroupHistoryPoint, 'timeMs' | 'lagRecords'>[],
): Since | null {
  const lagPoints = points.flatMap(({ timeMs, lagRecords }) =>
    lagRecords === null ? [] : [{ timeMs, lagRecords }],
  )
  const noLagThreshold = Math.max(0, ...lagPoints.map(({ lagRecords }) => lagRecords)) * NO_LAG_FRACTION
  const lastIndexWithoutLag = lagPoints.findLastIndex(({ lagRecords }) => lagRecords <= noLagThreshold)
  const firstLaggingPoint = lagPoints[lastIndexWithoutLag + 1]
  return firstLaggingPoint === undefined
    ? null
    : { timeMs: firstLaggingPoint.timeMs, isBeforeHistory: lastIndexWithoutLag < 0 }
}

/** Returns the latest period in which a group had fewer members than usual, or null. */
export function findAbsence(spans: readonly MemberSpan[], range: TimeRange): Absence | null {
  const periods = spans.map(({ fromMs, toMs, members }) => ({ fromMs, toMs, memberCount: members.length }))
  for (let index = periods.length - 1; index > 0; index--) {
    const period = periods[index]
    const previousPeriod = periods[index - 1]
    // Without samples before the period, the usual number of members is unknown.
    if (period === undefined || previousPeriod?.toMs !== period.fromMs) continue
    const usualMemberCount = periods
      .slice(0, index)
      .filter(({ toMs, memberCount }) => memberCount > 0 && toMs > period.fromMs - USUAL_AFTER_MS)
      .reduce((lowest, { memberCount }) => Math.min(lowest, memberCount), previousPeriod.memberCount)
    if (period.memberCount >= usualMemberCount) continue
    const recoveryPeriod = periods.slice(index).find(({ memberCount }) => memberCount >= usualMemberCount)
    const toMs = recoveryPeriod?.fromMs ?? range.toMs
    if (toMs - period.fromMs < MIN_ABSENCE_MS || toMs <= range.fromMs) continue
    return {
      fromMs: Math.max(range.fromMs, period.fromMs),
      toMs,
      memberCount: period.memberCount,
      usualMemberCount,
      isOver: recoveryPeriod !== undefined,
    }
  }
  return null
}

/** Describes how many members a group had during an absence: `click-analytics had 2 of 3 members`. */
export function absenceText(groupId: string, { memberCount, usualMemberCount, isOver }: Absence): string {
  const verb = isOver ? 'had' : 'has'
  return memberCount === 0
    ? `${groupId} ${verb} no members`
    : `${groupId} ${verb} ${memberCount} of ${usualMemberCount} members`
}
