/**
 * Decides whether a group keeps up, is slow, is stuck at a record, or has stopped. Every page, command and tool shows this
 * one verdict.
 *
 * A partition that stands still proves nothing alone, because a slow consumer works through one partition while its others
 * wait. So the partitions of one consumer are judged together. A record is stuck if its consumer keeps up with another
 * partition meanwhile, or if it commits nothing at all although it stays in the group or restarts. The evidence lasts
 * until the offset moves, so the record is still stuck after the user has stopped the consumers in order to skip it.
 */
import { groupBy } from '#broker/base/group-by'
import { partitionKey } from '#broker/base/partition-key'
import { DAY_MS } from '#broker/base/units'
import { numberOf, reaches } from '#contract/figure'
import type { GroupStats } from '#contract/history'
import { BEHIND_SECONDS } from '#contract/logic/health/lag'
import { type GroupVerdict, type PartitionVerdict, type VerdictCause, VerdictKind } from '#contract/verdict'
import type { PartitionDelay } from './delays.ts'
import { type GroupProgress, MAX_COMMIT_PAUSE_MS, type PartitionProgress } from './progress.ts'
import type { GroupSample } from './read-snapshot.ts'
import { explainVerdict } from './verdict-text.ts'

/** Three times the default of `auto.commit.interval.ms`. A shorter wait for a commit is normal. */
const MIN_WAIT_MS = 15_000
/** A consumer that was killed stays a member for `session.timeout.ms`, 45 s by default, and looks like a stuck one. */
const MIN_SILENCE_MS = 55_000
/** A sink of Kafka Connect commits every 60 s by default, so a younger record does not prove that a consumer hangs. */
const MIN_SILENT_DELAY_MS = 75_000
/** A commit is overdue after this many times the longest pause that the group has shown. */
const PAUSE_FACTOR = 1.5
const BEHIND_MS = BEHIND_SECONDS * 1_000

interface Row extends PartitionDelay {
  readonly progress: PartitionProgress | undefined
  /** 0 if no record waits, or if the delay is unknown. */
  readonly delayMs: number
}

interface Judgement {
  readonly kind: VerdictKind
  readonly cause: VerdictCause
  readonly isSuspect?: boolean
}

interface GroupFacts extends GroupSample {
  readonly progress: GroupProgress
}

/** `delays` are those of the group's partitions, in the snapshot that has given the group its `progress`. */
export function judgeGroup(
  group: GroupFacts,
  delays: readonly PartitionDelay[],
  stats: Omit<GroupStats, 'verdict'>,
): { readonly verdict: GroupVerdict; readonly partitions: PartitionVerdict[] } {
  const { progress } = group
  const rows = delays
    .map((row): Row => {
      const delayMs = (numberOf(row.delay) ?? 0) * 1_000
      return { ...row, progress: progress.partitions.get(partitionKey(row)), delayMs }
    })
    .sort((a, b) => b.delayMs - a.delayMs)
  // While members come and go, the partitions move among them, so they count as one consumer.
  const isUnsettled = progress.timeMs - (progress.leftAtMs[1] ?? -Infinity) < MAX_COMMIT_PAUSE_MS
  const consumers = groupBy(rows, (row) => (isUnsettled ? '' : (row.progress?.ownerId ?? '')))
  const judgements = new Map([...consumers.values()].flatMap((own) => judgeConsumer(group, own)))
  const partitions = rows
    .map((row): PartitionVerdict => {
      const { topic, partition, offset, nextOffset, delay } = row
      const { kind, cause, isSuspect = false } = judgements.get(row) ?? UNKNOWN
      const waitedMs = progress.timeMs - findWaitStartMs(row, progress)
      const reason = explainVerdict(cause, { stats, waitedMs, name: `${topic}-${partition}` })
      return { topic, partition, offset, nextOffset, delay, kind, cause, reason, isSuspect }
    })
    .sort((a, b) => rankOf(a) - rankOf(b))
  const [worst] = partitions
  const { kind, cause } = worst ?? (group.members.length === 0 ? NO_MEMBERS : UNKNOWN)
  const reason = worst?.reason ?? (group.members.length === 0 ? 'has no members' : 'has no offsets')
  const stuckAt =
    worst?.kind === 'stuck' && worst.nextOffset !== null
      ? { stuckAt: { topic: worst.topic, partition: worst.partition, offset: worst.nextOffset } }
      : {}
  return {
    verdict: { kind, cause, reason, ...stuckAt, needsAttention: needsAttention(kind, stats) },
    partitions,
  }
}

const UNKNOWN: Judgement = { kind: 'unknown', cause: 'noDelay' }
const NO_MEMBERS: Judgement = { kind: 'stopped', cause: 'noMembers' }
const KEEPS_UP: Judgement = { kind: 'keepsUp', cause: 'none' }
const SLOW: Judgement = { kind: 'slow', cause: 'backlog' }

function rankOf({ kind, isSuspect }: PartitionVerdict): number {
  return 2 * VerdictKind.options.indexOf(kind) + (isSuspect ? 0 : 1)
}

function needsAttention(kind: VerdictKind, stats: Omit<GroupStats, 'verdict'>): boolean | null {
  const { topics, delay, memberCount, readPerSecond, writtenPerSecond } = stats
  const isIdle = memberCount === 0 && !readPerSecond && writtenPerSecond === 0
  const isAbandoned = isIdle && (numberOf(delay) ?? 0) * 1_000 > DAY_MS
  if (topics.length === 0 || isAbandoned || kind === 'keepsUp') return false
  // An upper bound of a minute or more comes from old records in a partition without a commit.
  return kind === 'stuck' || (reaches(delay, BEHIND_SECONDS) ?? (delay.kind === 'atMost' || null))
}

/** The offset can have stood for longer than the record has waited, for example before a transaction marker. */
function findWaitStartMs({ progress, delay, delayMs }: Row, { timeMs }: GroupProgress): number {
  const isBounded = delay.kind !== 'unknown' && delay.kind !== 'atLeast'
  return Math.max(progress?.waiting?.timeMs ?? timeMs, isBounded ? timeMs - delayMs : 0)
}

/** `rows` are the partitions of one consumer, the largest delay first. */
function judgeConsumer(group: GroupFacts, rows: readonly Row[]): [Row, Judgement][] {
  const { progress, isShareGroup = false, isSimpleGroup = false, ownerIds } = group
  const { timeMs, attendedMs, attendedAtMs } = progress
  const hasMembers = group.members.length > 0
  const usualMs = PAUSE_FACTOR * progress.pause.lengthMs
  const overdueMs = Math.max(MIN_WAIT_MS, usualMs)
  const findLatest = (timeOf: (row: PartitionProgress) => number | undefined) =>
    rows.reduce((latest, row) => Math.max(latest, (row.progress && timeOf(row.progress)) ?? 0), 0)
  const advancedAtMs = findLatest(({ advance }) => advance?.timeMs)
  const advancedAttendedMs = findLatest(({ advance }) => advance?.attendedMs)
  const keptUpAtMs = findLatest((row) => row.keptUpAtMs)
  const toiledAtMs = findLatest(({ advance }) => (advance?.hasCaughtUp === false ? advance.timeMs : 0))
  const isRecent = (atMs: number, limitMs: number) => atMs > 0 && timeMs - atMs < limitMs
  const isCommitting = isRecent(advancedAtMs, Math.max(MIN_SILENCE_MS, usualMs))
  const isUnassigned = (row: Row) =>
    group.state === 'Stable' &&
    Boolean(ownerIds?.size) &&
    !ownerIds?.has(partitionKey(row)) &&
    !isRecent(row.progress?.advance?.timeMs ?? 0, overdueMs)
  const waitingRows = rows.filter((row) => row.nextOffset !== null && !row.isHeld && !isUnassigned(row))
  // A consumer that was behind hangs in the partition that it worked on last. One that kept up hangs at its oldest record.
  const culprit =
    waitingRows.find(
      (row) =>
        row.progress?.advance?.timeMs === advancedAtMs && row.delayMs - (timeMs - advancedAtMs) >= BEHIND_MS,
    ) ?? waitingRows[0]
  const hang = culprit === undefined || isShareGroup ? null : findHang(culprit)
  // Such a consumer is up to date at each commit, so its delay is only the time since the last one.
  const commitsRarely =
    isRecent(advancedAtMs, usualMs) &&
    waitingRows.every(
      (row) => row.progress?.advance?.timeMs === advancedAtMs && row.progress.advance.hasCaughtUp,
    )

  function findHang(row: Row): VerdictCause | null {
    const waiting = row.progress?.waiting ?? null
    // A consumer that has never committed may not commit at all.
    if (waiting === null || rows.every(({ offset }) => offset === null)) return null
    const sinceMs = Math.max(findWaitStartMs(row, progress), advancedAtMs)
    if ((progress.leftAtMs[1] ?? 0) > sinceMs && attendedAtMs - sinceMs >= MIN_WAIT_MS) return 'restarts'
    const silentMs = attendedMs - Math.max(waiting.attendedMs, advancedAttendedMs)
    const isOld = row.delayMs - (timeMs - attendedAtMs) >= MIN_SILENT_DELAY_MS
    return isOld && silentMs >= Math.max(MIN_SILENCE_MS, usualMs) ? 'noProgress' : null
  }

  function judgeWithoutConsumer(row: Row): Judgement {
    // Nothing was seen of a crash, but the consumer had read the other partitions much further when it stopped.
    const isLeftBehind =
      row === culprit && rows.length > 1 && row.delayMs - (rows[1]?.delayMs ?? 0) >= BEHIND_MS
    const isSuspect = !isShareGroup && advancedAtMs === 0 && isLeftBehind
    if (!isSimpleGroup)
      return { ...NO_MEMBERS, isSuspect: isSuspect || (row.offset === null && isPassed(row)) }
    if (row.delay.kind === 'exact') return KEEPS_UP
    const isOverdue = usualMs > 0 && advancedAtMs > 0 ? true : row.delayMs >= MAX_COMMIT_PAUSE_MS
    return { ...(isOverdue ? NO_MEMBERS : { kind: 'unknown', cause: 'checkpoints' }), isSuspect }
  }

  /** True if a consumer had this partition, and did not have to finish a backlog elsewhere first. */
  function isPassed(row: Row): boolean {
    return row === culprit && attendedAtMs > 0 && toiledAtMs === 0 && row.delayMs >= BEHIND_MS
  }

  function judge(row: Row): Judgement {
    const { nextOffset, delay, delayMs } = row
    const isBehind = reaches(delay, BEHIND_SECONDS)
    const waitStartMs = findWaitStartMs(row, progress)
    const isMoving = isRecent(row.progress?.advance?.timeMs ?? 0, overdueMs)
    if (nextOffset !== null && !isShareGroup) {
      if (isUnassigned(row)) return { kind: 'stopped', cause: 'unassigned' }
      if (row.isHeld && hasMembers && isBehind && !isMoving) return { kind: 'stuck', cause: 'transaction' }
      if (!row.isHeld && keptUpAtMs > waitStartMs && advancedAtMs - waitStartMs >= overdueMs)
        return { kind: 'stuck', cause: 'passedOver', isSuspect: true }
      if (hang !== null && row === culprit) return { kind: 'stuck', cause: hang, isSuspect: true }
      if (hang !== null && hasMembers) return { kind: 'stopped', cause: 'blocked' }
    }
    if (!hasMembers && !(isSimpleGroup && isCommitting)) return judgeWithoutConsumer(row)
    if (row.isBeyondEnd) return { kind: 'unknown', cause: 'beyondEnd' }
    if (nextOffset === null) return delay.kind === 'exact' ? KEEPS_UP : UNKNOWN
    const isToiling = isRecent(toiledAtMs, Math.max(MIN_SILENCE_MS, usualMs))
    if (delay.kind === 'atMost' && isBehind === null && !isToiling)
      return { kind: 'unknown', cause: 'noCommit', isSuspect: isPassed(row) }
    if (isShareGroup && isBehind) return SLOW
    if (commitsRarely) return KEEPS_UP
    const silentMs = timeMs - Math.max(waitStartMs, advancedAtMs)
    if (silentMs >= overdueMs || (isBehind && advancedAtMs === 0))
      return { kind: 'unknown', cause: 'watching' }
    if (isToiling ? delayMs >= overdueMs || isBehind : isBehind && isMoving) return SLOW
    if (isBehind === null) return UNKNOWN
    return isBehind ? { kind: 'unknown', cause: 'watching' } : KEEPS_UP
  }

  return rows.map((row) => [row, judge(row)])
}
