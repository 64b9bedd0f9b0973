/**
 * The ways in which snapshots prove that a consumer does not get past its commit. A partition that stands still proves
 * nothing alone, because a slow consumer works through one partition while its others wait.
 *
 * Snapshots show offsets, and an offset can hold a transaction marker. So each rule returns a time: a record that has
 * waited since then is stuck. The evidence lasts until the offset moves, so the record is still stuck after the user has
 * stopped the consumers in order to skip it.
 */
import { type CommitHabit, findOverdueMs } from './commit-habit.ts'
import type { ConsumerProgress } from './consumer-progress.ts'
import type { Membership } from './membership.ts'
import type { PartitionProgress, Watch } from './partition-progress.ts'

/** Two restarts in less time can be a user who tries something. */
const MIN_CRASH_LOOP_MS = 30_000
/** A consumer that was killed stays a member for `session.timeout.ms`, 45 s by default, and looks like one that hangs. */
export const MAX_DEAD_MEMBER_MS = 50_000
/** The same session, as samples can show it at the least. */
const MIN_SESSION_MS = 40_000
/** One record can take a slow consumer many seconds, in which it commits nothing. */
const MIN_IDLE_WAIT_MS = 50_000
/** A member that still works on a backlog this long after it has joined is slow, and has not crashed at its start. */
const MAX_CRASH_MS = 30_000
/** A backlog that it had longer than this before it left explains nothing. */
const MAX_TOIL_AGE_MS = 120_000

/** A record that has waited since this time is stuck. */
type Proof = number

export interface Evidence {
  readonly passedOver: Proof | null
  /** Like `passedOver`, but Loupe has seen no member have the partition, so the others may have another consumer. */
  readonly notCommitted: Proof | null
  readonly restarts: Proof | null
  readonly noProgress: Proof | null
}

/** What the rules know of a group. */
export interface GroupHistory extends Membership, CommitHabit {
  readonly timeMs: number
  /** The first snapshot after Loupe last was away, or had not looked for long. */
  readonly watchedSinceMs: number
  /** True if consumers have joined the group at some time. Otherwise they assign partitions themselves. */
  readonly hasHadMembers: boolean
  /** The last snapshot in which members came or went, or partitions moved among them. Consumers commit at such times. */
  readonly unsettledAtMs: number
  /** The last snapshot in which an offset was reset, or the group has dropped a topic or taken one back. Or 0. */
  readonly resetAtMs: number
  /** By the id of the member. Consumers that are no members cannot be told apart, so they count as one. */
  readonly consumers: ReadonlyMap<string | undefined, ConsumerProgress>
  /** By `partitionKey`. */
  readonly partitions: ReadonlyMap<string, PartitionProgress>
}

interface Case {
  readonly group: GroupHistory
  readonly consumer: ConsumerProgress
  readonly key: string
  readonly watch: Watch
  /** The start of the part of `watch` in which the same consumer has had the partition. Infinite if none has it. */
  readonly ownedSinceMs: number
}

/** Returns the evidence of the partitions that have any, by `partitionKey`. */
export function gatherEvidence(
  group: GroupHistory,
  last: (GroupHistory & { readonly evidence: ReadonlyMap<string, Evidence> }) | undefined,
): Map<string, Evidence> {
  // A consumer that has never committed may not commit at all.
  const hasCommits = [...group.partitions.values()].some(({ offset }) => offset !== null)
  const evidence = new Map<string, Evidence>()
  for (const [key, { offset, ownerId, watch, ...partition }] of group.partitions) {
    const earlier = last?.partitions.get(key)?.offset === offset ? last?.evidence.get(key) : undefined
    // The reset may have removed the cause for all partitions that stood still with it.
    const kept =
      earlier && group.resetAtMs === group.timeMs ? { ...earlier, restarts: null, noProgress: null } : earlier
    if (kept !== undefined) evidence.set(key, kept)
    const consumer = group.consumers.get(ownerId)
    if (watch === null || consumer === undefined || !hasCommits) continue
    const ownedSinceMs = Math.max(
      watch.sinceMs,
      ownerId === undefined && group.members.size === 0 ? 0 : (partition.ownedSinceMs ?? Infinity),
    )
    const facts = { group, consumer, key, watch, ownedSinceMs }
    const passed = isLapped(facts) ?? isLeftOutByIdleConsumer(facts)
    const found = {
      passedOver: renew(kept?.passedOver, ownerId === undefined ? null : passed),
      notCommitted: renew(kept?.notCommitted, ownerId === undefined ? passed : null),
      restarts: renew(kept?.restarts, outlivesConsumers(facts) ?? isPassedByUnseenMembers(facts)),
      noProgress: renew(kept?.noProgress, isSilent(facts)),
    }
    if (Object.values(found).some((proof) => proof !== null)) evidence.set(key, found)
  }
  return evidence
}

/** A consumer fetches from all its partitions together. So one that has fetched twice since has had this record too. */
function isLapped({ group, consumer, watch, ownedSinceMs }: Case): Proof | null {
  const sinceMs = Math.min(consumer.twoLapsAtMs, consumer.advancedAtMs - findOverdueMs(group) - watch.blindMs)
  // A rebalance makes a consumer drop what it has fetched.
  return sinceMs >= Math.max(ownedSinceMs, group.unsettledAtMs) ? sinceMs : null
}

/** Two laps take long if a consumer commits rarely. One is enough if the consumer has had nothing else to do. */
function isLeftOutByIdleConsumer({ group, consumer, key, watch, ownedSinceMs }: Case): Proof | null {
  const sinceMs = Math.min(consumer.lapAtMs, consumer.advancedAtMs - MIN_IDLE_WAIT_MS - watch.blindMs)
  // The commit that has brought this partition to its record may have left records behind, but only here.
  const { advance } = group.partitions.get(key) ?? {}
  const isOwnLag = consumer.laggedCount === 1 && advance?.timeMs === consumer.laggedAtMs && !advance.isFresh
  const isIdle = (isOwnLag || consumer.laggedAtMs < ownedSinceMs) && consumer.hiddenAtMs <= sinceMs
  // The first commit after a pause can come before the consumer has reached all partitions.
  const isRegular =
    group.shortestInterval === null ? consumer.intervalMs !== null : consumer.regularMs !== null
  return isIdle && isRegular && sinceMs >= ownedSinceMs ? sinceMs : null
}

/** A deployment replaces the old members once. In a crash loop, a member that has come since goes too. */
function outlivesConsumers({ group, watch, ownedSinceMs }: Case): Proof | null {
  // The restarts of other members say nothing of a partition that one member has had all the time.
  if (group.members.size > 0 && ownedSinceMs === watch.sinceMs) return null
  const departures = group.departures.filter(
    ({ leftAtMs, joinedAtMs, toiledAtMs }) =>
      leftAtMs >= watch.sinceMs &&
      leftAtMs > group.resetAtMs &&
      toiledAtMs <= Math.max(joinedAtMs + MAX_CRASH_MS, leftAtMs - MAX_TOIL_AGE_MS),
  )
  const successor = departures.find(({ joinedAtMs }) => joinedAtMs > watch.sinceMs)
  if (successor === undefined) return null
  // The successor must have had the time to get the partition from the earlier member, and to die of it.
  const earlier = departures.find(
    ({ leftAtMs, joinedAtMs }) =>
      joinedAtMs < successor.joinedAtMs &&
      (leftAtMs < successor.joinedAtMs || successor.leftAtMs - leftAtMs >= MIN_SESSION_MS),
  )
  if (earlier === undefined) return null
  const sinceMs = Math.min(
    successor.joinedAtMs - 1,
    earlier.leftAtMs,
    group.timeMs - MIN_CRASH_LOOP_MS - watch.blindMs,
  )
  return sinceMs >= watch.sinceMs ? sinceMs : null
}

/** A consumer that crashes at once is a member only between two snapshots. Its commits in the topic still show it. */
function isPassedByUnseenMembers({ group, key, watch }: Case): Proof | null {
  if (!group.hasHadMembers || group.members.size > 0 || !hasAdvanced(group)) return null
  const topicPrefix = key.slice(0, key.lastIndexOf('/') + 1)
  const lapsMs = [...group.partitions].flatMap(([other, { laps }]) =>
    other.startsWith(topicPrefix) ? (laps.startsMs[1] ?? []) : [],
  )
  const sinceMs = Math.min(Math.max(0, ...lapsMs), group.timeMs - MIN_CRASH_LOOP_MS - watch.blindMs)
  return sinceMs >= Math.max(watch.sinceMs, group.stoppedAtMs ?? 0, group.resetAtMs) ? sinceMs : null
}

function hasAdvanced({ consumers, timeMs }: GroupHistory): boolean {
  return [...consumers.values()].some(({ advancedAtMs }) => advancedAtMs === timeMs)
}

/**
 * A member that misses its commit, and is still there when its session would have ended, is alive and does not work. Only Loupe's own
 * watch counts, because an outage of the cluster leaves the same silence in `__consumer_offsets`.
 */
function isSilent({ group, consumer, watch, ownedSinceMs }: Case): Proof | null {
  const sinceMs = group.timeMs - group.commitPauseMs - MAX_DEAD_MEMBER_MS - watch.blindMs
  return group.members.size > 0 &&
    sinceMs >=
      Math.max(
        ownedSinceMs,
        consumer.advancedAtMs,
        consumer.hiddenAtMs,
        group.resetAtMs,
        group.watchedSinceMs,
      )
    ? sinceMs
    : null
}

/** Later evidence also covers younger records. */
function renew(kept: Proof | null | undefined, found: Proof | null): Proof | null {
  return kept && found ? Math.max(kept, found) : (found ?? kept ?? null)
}
