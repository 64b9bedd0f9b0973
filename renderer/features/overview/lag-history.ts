/** Finds when a group's lag began, and whether the group had lost members. */
import type { GroupPoint, MemberSpan } from '#contract/history'
import type { TimeRange } from '../../ui/charts/time-series.ts'

/** Lag below this fraction of the highest lag counts as no lag. */
const NO_LAG_FRACTION = 0.05

/** Shorter absences are ignored, because a rebalance or a late sample can cause them. */
const MIN_AWAY_MS = 30_000

/** When a state began. */
export interface Since {
  readonly timeMs: number
  /** True if the state began before the history starts. `timeMs` is then the start of the history. */
  readonly isOlder: boolean
}

/** A period with fewer members than before. */
export interface Absence extends TimeRange {
  /** Number of members in this period; 0 if the group was empty. */
  readonly memberCount: number
  readonly usualCount: number
  readonly isOver: boolean
}

/** Returns the start of the current lag, or null if the group has no lag. */
export function lagSince(points: readonly Pick<GroupPoint, 'timeMs' | 'lagRecords'>[]): Since | null {
  const lagPoints = points.flatMap(({ timeMs, lagRecords }) =>
    lagRecords === null ? [] : [{ timeMs, lagRecords }],
  )
  const limit = Math.max(0, ...lagPoints.map(({ lagRecords }) => lagRecords)) * NO_LAG_FRACTION
  const lastWithoutLag = lagPoints.findLastIndex(({ lagRecords }) => lagRecords <= limit)
  const first = lagPoints[lastWithoutLag + 1]
  return first === undefined ? null : { timeMs: first.timeMs, isOlder: lastWithoutLag < 0 }
}

/** Returns the latest period in which a group had fewer members than before, or null. */
export function findAbsence(spans: readonly MemberSpan[], range: TimeRange): Absence | null {
  const periods = spans.map(({ fromMs, toMs, members }) => ({ fromMs, toMs, memberCount: members.length }))
  for (let index = periods.length - 1; index > 0; index--) {
    const period = periods[index]
    const before = periods[index - 1]
    // Without samples before the period, the usual number of members is unknown.
    if (period === undefined || before?.toMs !== period.fromMs) continue
    const usualCount = before.memberCount
    if (period.memberCount >= usualCount) continue
    const end = periods.slice(index).find(({ memberCount }) => memberCount >= usualCount)
    const toMs = end?.fromMs ?? range.toMs
    if (toMs - period.fromMs < MIN_AWAY_MS || toMs <= range.fromMs) continue
    return {
      fromMs: Math.max(range.fromMs, period.fromMs),
      toMs,
      memberCount: period.memberCount,
      usualCount,
      isOver: end !== undefined,
    }
  }
  return null
}

/** Describes the members of a group in a period: `click-analytics had 2 of 3 members`. */
export function absenceText(groupId: string, { memberCount, usualCount, isOver }: Absence): string {
  const verb = isOver ? 'had' : 'has'
  return memberCount === 0
    ? `${groupId} ${verb} no members`
    : `${groupId} ${verb} ${memberCount} of ${usualCount} members`
}
