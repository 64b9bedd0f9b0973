/**
 * Decides whether a group keeps up, is slow, is stuck, or has stopped. Every page, command and tool shows this
 * one verdict. `progress.ts` remembers the snapshots, `evidence.ts` and `hangs.ts` prove that a consumer is stuck, and
 * `verdict-rules.ts` judges each partition. `simulation.test.ts` compares the result with the truth.
 *
 * `../past/` recovers earlier snapshots from `__consumer_offsets`, and the same rules apply to them. A verdict identifies an
 * offset, but never claims that a record is bad. Change a rule only together with a run of its simulation
 * (`docs/internals/verdicts.md`).
 */
import { DAY_MS, partitionKey } from '#broker/base'
import { numberOf, reaches } from '#contract/figure'
import type { GroupStats } from '#contract/kafka/history'
import { type GroupVerdict, type PartitionVerdict, VerdictKind } from '#contract/types/verdict'
import { BEHIND_SECONDS } from '#logic/health/lag'
import type { PartitionDelay } from '../delays.ts'
import type { GroupSample } from '../read-snapshot.ts'
import { IDLE_CONSUMER } from './consumer-progress.ts'
import { findHang, findWaitStartMs, isKnownToRead } from './hangs.ts'
import { isLeftOver } from './membership.ts'
import type { GroupProgress } from './progress.ts'
import { findStandstill } from './standstill.ts'
import { judgePartition, type PartitionFacts } from './verdict-rules.ts'
import { explainVerdict } from './verdict-text.ts'

const REBALANCING_STATES = ['PreparingRebalance', 'CompletingRebalance']

type Figures = Omit<GroupStats, 'verdict'>

/** `delays` are those of the group's partitions, in the snapshot that has given the group its `progress`. */
export function judgeGroup(
  group: GroupSample & { readonly progress: GroupProgress },
  delays: readonly PartitionDelay[],
  stats: Figures,
): { readonly verdict: GroupVerdict; readonly partitions: PartitionVerdict[] } {
  const { progress } = group
  const partitionsByOwner = Map.groupBy([...progress.partitions.values()], ({ ownerId }) => ownerId)
  const partitions = listFacts(group, delays)
    .map((facts): PartitionVerdict => {
      const { topic, partition, offset, nextOffset, delay } = facts
      const { kind, cause } = judgePartition(facts)
      const times = { waitStartMs: facts.waitStartMs, timeMs: progress.timeMs }
      const standstill = findStandstill([facts.progress], times)
      // The reason for `noProgress` speaks of all partitions of the consumer.
      const silence =
        cause === 'noProgress'
          ? findStandstill(partitionsByOwner.get(facts.progress?.ownerId) ?? [], times)
          : standstill
      const reason = explainVerdict(cause, { stats, progress, silence, topic, partition })
      const hasWaited = nextOffset !== null && facts.waitStartMs < progress.timeMs
      return {
        topic,
        partition,
        offset,
        nextOffset,
        delay,
        kind,
        cause,
        reason,
        ...(hasWaited && { standstill }),
      }
    })
    .sort((a, b) => rankOf(a) - rankOf(b) || (numberOf(b.delay) ?? 0) - (numberOf(a.delay) ?? 0))
  const verdict = summarize(partitions, {
    ...group,
    hasRestarts: delays.some(
      (row) => !isLeftOver(progress, row.topic) && findHang(progress, row) === 'restarts',
    ),
  })
  return { verdict: { ...verdict, needsAttention: needsAttention(verdict.kind, stats) }, partitions }
}

function listFacts(
  group: GroupSample & { readonly progress: GroupProgress },
  delays: readonly PartitionDelay[],
): PartitionFacts[] {
  const { progress, isShareGroup = false, isSimpleGroup = false } = group
  return delays.map((row) => {
    const partition = progress.partitions.get(partitionKey(row))
    return {
      ...row,
      group: progress,
      progress: partition,
      consumer: progress.consumers.get(partition?.ownerId) ?? IDLE_CONSUMER,
      hang: isKnownToRead(progress, row.topic) ? findHang(progress, row) : undefined,
      waitStartMs: findWaitStartMs(progress, row),
      hasMembers: group.members.length > 0,
      isShareGroup,
      isSimpleGroup,
      isRebalancing: REBALANCING_STATES.includes(group.state ?? ''),
      isLeftOver: isLeftOver(progress, row.topic),
      assignment: findAssignment(group, row),
    }
  })
}

function findAssignment(
  { ownerIds, state, isShareGroup, subscriptions }: GroupSample,
  row: PartitionDelay,
): PartitionFacts['assignment'] {
  if (ownerIds?.has(partitionKey(row))) return 'assigned'
  if (state !== 'Stable' || isShareGroup || !(ownerIds?.size || subscriptions)) return 'unknown'
  return ownerIds?.has(partitionKey({ ...row, partition: 0 })) ? 'added' : 'unassigned'
}

/** The verdict of a group is that of its worst partition. */
function summarize(
  partitions: readonly PartitionVerdict[],
  { members, hasRestarts }: GroupSample & { readonly hasRestarts: boolean },
): Omit<GroupVerdict, 'needsAttention'> {
  const worst = partitions.find(({ cause }) => cause !== 'leftOver')
  if (worst === undefined)
    return members.length === 0
      ? { kind: 'stopped', cause: 'noMembers', reason: 'has no members' }
      : { kind: 'unknown', cause: 'noDelay', reason: 'has no offsets' }
  const { kind, cause, reason, topic, partition, nextOffset } = worst
  // Kafka has not shown the topics of these members, so Loupe cannot say where they stand.
  if (hasRestarts && kind !== 'stuck')
    return { kind: 'stuck', cause: 'restarts', reason: 'its consumers keep restarting without progress' }
  return {
    kind,
    cause,
    reason,
    ...(kind === 'stuck' && nextOffset !== null && { stuckAt: { topic, partition, offset: nextOffset } }),
  }
}

function rankOf({ kind, cause }: PartitionVerdict): number {
  if (cause === 'leftOver') return Number.MAX_SAFE_INTEGER
  return 2 * VerdictKind.options.indexOf(kind) + (cause === 'withinStep' ? 1 : 0)
}

function needsAttention(kind: VerdictKind, stats: Figures): boolean | null {
  const { topics, delay, memberCount, readPerSecond, writtenPerSecond } = stats
  const isIdle = memberCount === 0 && !readPerSecond && writtenPerSecond === 0
  const isAbandoned = isIdle && (numberOf(delay) ?? 0) * 1_000 > DAY_MS
  if (topics.length === 0 || isAbandoned || kind === 'keepsUp') return false
  // An upper bound of a minute or more comes from old records in a partition without a commit.
  return kind === 'stuck' || (reaches(delay, BEHIND_SECONDS) ?? (delay.kind === 'atMost' || null))
}
