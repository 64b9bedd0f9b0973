/**
 * Decides which groups the Overview and `loupe health` list as problems. Most groups of a company have no members and a few
 * unread records, and are no problem.
 */
import { isZero, numberOf } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'

/** From this many records on, a lag is high. */
export const HIGH_LAG_RECORDS = 10_000

/** After this time, a group that Loupe saw stop counts like any other without members. */
const STOP_MATTERS_MS = 24 * 3_600_000

/** Of the groups that were without members before Loupe looked, this many have a row for their delay alone. */
const MAX_DEAD_ROWS = 5

/** The ids that `kafka-console-consumer.sh` and `kafka-console-share-consumer.sh` choose. */
const CONSOLE_GROUP_ID = /^console-(consumer-\d+|share-consumer)$/

type Group = Pick<
  GroupStats,
  | 'groupId'
  | 'memberCount'
  | 'topics'
  | 'lag'
  | 'delay'
  | 'readPerSecond'
  | 'writtenPerSecond'
  | 'verdict'
  | 'stoppedAtMs'
  | 'sampledAtMs'
>

/** Returns the rule for whether one of these groups has a row of its own on the Overview. Null means too unsure to tell. */
export function createRowRule(groups: readonly Group[]): (group: Group) => boolean | null {
  const rank = (group: Group) => (group.writtenPerSecond ? 0 : 1)
  const dead = groups
    .filter((group) => hasOwnRow(group) !== true && mayHaveDied(group))
    .sort((a, b) => rank(a) - rank(b) || (numberOf(b.lag) ?? 0) - (numberOf(a.lag) ?? 0))
  const deadIds = new Set(dead.slice(0, MAX_DEAD_ROWS).map(({ groupId }) => groupId))
  return (group) => deadIds.has(group.groupId) || hasOwnRow(group)
}

/** A service that died last night has a delay of hours, and a retired one of days. */
function mayHaveDied({ groupId, memberCount, verdict, delay }: Group): boolean {
  const isStanding = memberCount === 0 && verdict.kind === 'stopped' && verdict.needsAttention === true
  // Only a partition without a commit gives an upper bound.
  const isRecent = delay.kind !== 'atMost' && (numberOf(delay) ?? Infinity) * 1_000 < STOP_MATTERS_MS
  return isStanding && isRecent && !CONSOLE_GROUP_ID.test(groupId)
}

function hasOwnRow(group: Group): boolean | null {
  const { kind, cause, needsAttention } = group.verdict
  if (kind === 'stuck' || kind === 'slow') return true
  if (kind === 'keepsUp' || CONSOLE_GROUP_ID.test(group.groupId)) return false
  // A sink that commits its busy partitions lets the few records of a quiet one wait.
  if (cause === 'withinStep' && group.readPerSecond) return false
  // A running group that is behind is a problem also before Loupe can tell whether it is slow or stuck.
  if (group.memberCount !== 0) return needsAttention
  if (hasJustStopped(group)) return true
  if ((numberOf(group.lag) ?? 0) < HIGH_LAG_RECORDS) return false
  // Between two checkpoints, a healthy job without members can have a high lag too.
  return kind === 'stopped' || needsAttention
}

/** Rows with a lower rank come first. A group that has just stopped is more urgent than one that stopped long ago. */
export function rankRow(group: Group): number {
  const { kind } = group.verdict
  if (kind === 'stuck') return 0
  if (kind === 'slow') return 1
  return group.memberCount !== 0 || hasJustStopped(group) ? 2 : 3
}

/** A job or a test that has read everything has only finished. It gets its row when a record arrives. */
function hasJustStopped({ stoppedAtMs, sampledAtMs, topics, lag }: Group): boolean {
  return (
    stoppedAtMs !== undefined &&
    sampledAtMs - stoppedAtMs < STOP_MATTERS_MS &&
    topics.length > 0 &&
    !isZero(lag)
  )
}

/** Sorts the groups without a row of their own into the lines that they share. */
export function findSharedLines<Stats extends Group>(groups: readonly Stats[]) {
  const lines: Record<'keepsUp' | 'noMembers' | 'other', Stats[]> = { keepsUp: [], noMembers: [], other: [] }
  const hasRow = createRowRule(groups)
  for (const group of groups) {
    if (hasRow(group) === true) continue
    lines[
      group.verdict.kind === 'keepsUp' ? 'keepsUp' : group.memberCount === 0 ? 'noMembers' : 'other'
    ].push(group)
  }
  return lines
}
