/** The rules for the verdict of one partition. The first one that applies decides. */
import { MINUTE_MS } from '#broker/base'
import { numberOf, reaches } from '#contract/figure'
import type { VerdictCause, VerdictKind } from '#contract/types/verdict'
import { BEHIND_SECONDS } from '#logic/health/lag'
import type { PartitionDelay } from '../delays.ts'
import { findOverdueMs, findValidityMs, isWithinStep } from './commit-habit.ts'
import { type ConsumerProgress, MAX_COMMIT_PAUSE_MS } from './consumer-progress.ts'
import { MAX_DEAD_MEMBER_MS } from './evidence.ts'
import type { Hang } from './hangs.ts'
import type { PartitionProgress } from './partition-progress.ts'
import type { GroupProgress } from './progress.ts'

/** Consumers see a new partition after `metadata.max.age.ms`, five minutes by default, and a rebalance. */
const MAX_DISCOVERY_MS = 6 * MINUTE_MS
/** A slow consumer can need this long for one record, whatever it has shown so far. */
const MIN_COMMITTING_MS = 55_000
/** A shorter delay is no backlog, also if the last commit has left records behind. */
const MIN_SLOW_DELAY_MS = 15_000

/** A consumer that crashes at its start is in the group only during rebalances, and only in some samples. */
const STRANGER_MEMORY_MS = 2 * MINUTE_MS

export interface Judgement {
  readonly kind: VerdictKind
  readonly cause: VerdictCause
}

/** All that the rules know of one partition. */
export interface PartitionFacts extends PartitionDelay {
  readonly group: GroupProgress
  readonly progress: PartitionProgress | undefined
  readonly consumer: ConsumerProgress
  readonly hang: Hang | undefined
  /** Since when Loupe has seen the next record wait. */
  readonly waitStartMs: number
  readonly hasMembers: boolean
  readonly isShareGroup: boolean
  /** True if its consumers assign partitions themselves, as Flink does. */
  readonly isSimpleGroup: boolean
  readonly isRebalancing: boolean
  readonly isLeftOver: boolean
  /** `added` is a partition beyond those of its topic that the members have. */
  readonly assignment: 'assigned' | 'unassigned' | 'added' | 'unknown'
}

type Rule = (facts: PartitionFacts) => Judgement | null

const KEEPS_UP: Judgement = { kind: 'keepsUp', cause: 'none' }
const SLOW: Judgement = { kind: 'slow', cause: 'backlog' }
const stopped = (cause: VerdictCause): Judgement => ({ kind: 'stopped', cause })
const unknown = (cause: VerdictCause): Judgement => ({ kind: 'unknown', cause })

/** An offset in a topic that no member subscribes to holds up nobody. A member that Kafka hides may want it, though. */
const leftOver: Rule = ({ isLeftOver, nextOffset, group }) => {
  if (!isLeftOver) return null
  const recent = group.departures.filter(({ leftAtMs }) => group.timeMs - leftAtMs < STRANGER_MEMORY_MS)
  const isDoubtful =
    nextOffset !== null && [...group.members.values(), ...recent].some(({ topics }) => topics === null)
  return isDoubtful ? unknown('rebalancing') : stopped('leftOver')
}

/** Consumers that are no members cannot be told apart. The one of this partition may have ended, or may not read it. */
const notCommitted: Rule = ({ hang }) => (hang === 'notCommitted' ? stopped('notCommitted') : null)

/** A consumer that has called `pause()` is as silent as one that hangs. */
const hanging: Rule = ({ hang }) => (hang === undefined ? null : { kind: 'stuck', cause: hang })

/** The members have settled, and none of them has this partition. */
const unassigned: Rule = (facts) => {
  const { assignment, nextOffset, offset } = facts
  if (nextOffset === null || assignment === 'assigned' || assignment === 'unknown') return null
  const isNew = assignment === 'added' && offset === null && findDelayMs(facts) < MAX_DISCOVERY_MS
  return isNew ? unknown('newPartition') : stopped('unassigned')
}

/**
 * A consumer with read_committed stands at an open transaction. One with read_uncommitted goes on once it has had the time.
 * A command sees only one moment, so a consumer that was there at the first sight counts as having had it.
 */
const heldByTransaction: Rule = (facts) => {
  const { isHeld, group, progress } = facts
  const limitMs = Math.max(BEHIND_SECONDS * 1_000, group.commitPauseMs + MAX_DEAD_MEMBER_MS)
  const ownedSinceMs = progress?.ownedSinceMs ?? Infinity
  const hasHadTime = ownedSinceMs === group.firstSeenAtMs || group.timeMs - ownedSinceMs >= limitMs
  const isStanding = findDelayMs(facts) >= limitMs && !isMoving(facts) && !isToiling(facts)
  return isHeld && hasHadTime && isStanding ? { kind: 'stuck', cause: 'transaction' } : null
}

const withoutMembers: Rule = ({ hasMembers, isSimpleGroup }) =>
  hasMembers || isSimpleGroup ? null : stopped('noMembers')

/** A job such as Flink's commits only at its checkpoints. It has stopped if it misses one. Only repeated commits show that a job runs. */
const betweenCheckpoints: Rule = (facts) => {
  const { hasMembers, group, consumer, delay } = facts
  if (hasMembers || (consumer.hasRepeated && isCommitting(facts))) return null
  if (consumer.hasRepeated && delay.kind === 'exact') return KEEPS_UP
  const hasMissedOne = consumer.intervalMs !== null && findWatchedMs(facts) >= findOverdueMs(group)
  return hasMissedOne || findDelayMs(facts) >= MAX_COMMIT_PAUSE_MS
    ? stopped('noMembers')
    : unknown('checkpoints')
}

/** Kafka hides the subscriptions during a rebalance, so a new member can want a topic that nobody reads. */
const hiddenByRebalance: Rule = ({ isRebalancing, group }) =>
  isRebalancing && [...group.members.values()].some(({ topics }) => topics === null)
    ? unknown('rebalancing')
    : null

const beyondEnd: Rule = ({ isBeyondEnd }) => (isBeyondEnd ? unknown('beyondEnd') : null)

const nothingWaits: Rule = ({ nextOffset, delay }) => {
  if (nextOffset !== null) return null
  return delay.kind === 'exact' ? KEEPS_UP : unknown('noDelay')
}

/** Old records without a commit wait for a consumer that starts at the beginning, and not for one that starts at the end. */
const withoutCommit: Rule = (facts) =>
  facts.delay.kind === 'atMost' && isBehind(facts) === null && !isToiling(facts) && !isBetweenCommits(facts)
    ? unknown('noCommit')
    : null

/** The broker knows exactly what a share group has acknowledged, and archives a record that fails too often. */
const shareGroupBehind: Rule = (facts) => (facts.isShareGroup && isBehind(facts) ? SLOW : null)

/** A consumer that was up to date at its last commit is late only by the time since. */
const betweenCommits: Rule = (facts) => (isBetweenCommits(facts) ? KEEPS_UP : null)

/** A sink that still collects records for its next commit looks like a consumer that is stuck at the first of them. */
const withinStep: Rule = (facts) =>
  isWithinStep(facts.group, facts.progress) && isBehind(facts) && !isToiling(facts)
    ? unknown('withinStep')
    : null

/** No commit for a while can mean slow, stuck or dead. `evidence.ts` decides that later. */
const withoutRecentCommit: Rule = (facts) => {
  const { group, consumer, waitStartMs, isRebalancing } = facts
  const isOverdue = group.timeMs - Math.max(waitStartMs, consumer.advancedAtMs) >= findOverdueMs(group)
  if (!isOverdue && !(isBehind(facts) && consumer.advancedAtMs === 0)) return null
  return unknown(isRebalancing ? 'rebalancing' : 'watching')
}

/** The consumer commits, but leaves records behind, or is a minute late. */
const backlog: Rule = (facts) => {
  const { group, consumer } = facts
  const limitMs = consumer.toiledAtMs === consumer.advancedAtMs ? MIN_SLOW_DELAY_MS : findOverdueMs(group)
  const isLate = isToiling(facts)
    ? isBehind(facts) || findDelayMs(facts) >= limitMs
    : isBehind(facts) && isMoving(facts)
  return isLate ? SLOW : null
}

const RULES: readonly Rule[] = [
  leftOver,
  notCommitted,
  hanging,
  unassigned,
  heldByTransaction,
  withoutMembers,
  beyondEnd,
  betweenCheckpoints,
  hiddenByRebalance,
  nothingWaits,
  withoutCommit,
  shareGroupBehind,
  betweenCommits,
  withinStep,
  withoutRecentCommit,
  backlog,
]

/** If no rule applies, the partition keeps up, provided that its delay is known to be short. */
export function judgePartition(facts: PartitionFacts): Judgement {
  for (const rule of RULES) {
    const judgement = rule(facts)
    if (judgement !== null) return judgement
  }
  const isLate = isBehind(facts)
  return isLate === false ? KEEPS_UP : unknown(isLate ? 'watching' : 'noDelay')
}

const isBehind = ({ delay }: PartitionFacts) => reaches(delay, BEHIND_SECONDS)
const findDelayMs = ({ delay }: PartitionFacts) => (numberOf(delay) ?? 0) * 1_000
const findWatchedMs = ({ group, progress }: PartitionFacts) =>
  progress?.watch ? group.timeMs - progress.watch.sinceMs - progress.watch.blindMs : 0
const isMoving = ({ group, progress }: PartitionFacts) =>
  group.timeMs - (progress?.advance?.timeMs ?? -Infinity) < findOverdueMs(group)
const isLately = (atMs: number, group: GroupProgress) =>
  atMs > 0 && group.timeMs - atMs < Math.max(MIN_COMMITTING_MS, findOverdueMs(group))
const isCommitting = ({ consumer, group }: PartitionFacts) => isLately(consumer.advancedAtMs, group)
const isToiling = ({ consumer, group }: PartitionFacts) => isLately(consumer.toiledAtMs, group)

/** True if the consumer's last commit has left nothing behind, and neither it nor a record is older than its usual pause. */
function isBetweenCommits({ group, consumer, delay, hasMembers }: PartitionFacts): boolean {
  const overdueMs = findValidityMs(group, hasMembers)
  const isRecent = group.timeMs - consumer.advancedAtMs < overdueMs
  return (
    isRecent && reaches(delay, overdueMs / 1_000) === false && consumer.toiledAtMs < consumer.advancedAtMs
  )
}
