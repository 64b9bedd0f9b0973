/**
 * Decides how to respond to requests about committed offsets. The functions return records and results, and
 * have no side effects.
 */
import { type ErrorName, errorCode, type Int64, ZERO_UUID } from '../../protocol/index.ts'
import { MAX_GROUP_OFFSETS } from './limits.ts'
import type { OffsetKey, TopicOffsets } from './offset-table.ts'
import { type ClassicGroupOrOffsetRecord, NO_EXPIRY, type StoredOffset } from './records.ts'
import { isUnstable, listUnstableOffsets, type ShardState } from './replay.ts'

/** One offset to commit. The caller must check that the partition exists. */
export interface OffsetToCommit {
  readonly topic: string
  readonly partition: number
  readonly offset: Int64
  readonly leaderEpoch: number
  readonly metadata: string
}

/** Requested partitions of one topic. */
export interface TopicPartitions {
  readonly name: string
  readonly partitionIndexes: readonly number[]
}

/** The committed offset of one partition, or -1 if the group has not committed an offset. */
export interface FetchedPartition {
  readonly partitionIndex: number
  readonly committedOffset: Int64
  readonly committedLeaderEpoch: number
  readonly metadata: string
  readonly errorCode: number
}

/** Committed offsets in one topic. */
export interface FetchedTopic {
  readonly name: string
  readonly partitions: readonly FetchedPartition[]
}

/** Records to append, and one error name for each partition in the request (`NONE` on success). */
export interface OffsetDecision {
  readonly records: readonly ClassicGroupOrOffsetRecord[]
  readonly outcomes: readonly ErrorName[]
}

/** The value of `retentionTimeMs` in OffsetCommit v2 to v4 that selects the broker's default retention time. */
const USE_DEFAULT_RETENTION_MS = -1

/**
 * Returns the records that commit offsets, and one result for each offset. The caller must first check that the client
 * is allowed to commit offsets for the group.
 */
export function decideCommit(
  state: ShardState,
  command: {
    readonly group: string
    readonly offsets: readonly OffsetToCommit[]
    readonly retentionTimeMs: number
    readonly nowMs: number
    readonly maxMetadataBytes: number
    /** Returns the error for an offset that must not be stored, or null. */
    readonly findRefusal: (offset: OffsetToCommit, storedOffset: StoredOffset | undefined) => ErrorName | null
  },
): OffsetDecision {
  const { group, nowMs, retentionTimeMs } = command
  const expireTimestamp =
    retentionTimeMs === USE_DEFAULT_RETENTION_MS ? NO_EXPIRY : clampTimestamp(nowMs + retentionTimeMs)
  const records: ClassicGroupOrOffsetRecord[] = []
  let offsetCount = state.offsets.offsetCountOf(group)
  const outcomes = command.offsets.map((offset): ErrorName => {
    const { topic, partition, ...committed } = offset
    if (committed.metadata.length > command.maxMetadataBytes) return 'OFFSET_METADATA_TOO_LARGE'
    const storedOffset = state.offsets.get({ group, topic, partition })
    const refusal = command.findRefusal(offset, storedOffset)
    if (refusal !== null) return refusal
    if (storedOffset === undefined) {
      if (offsetCount >= MAX_GROUP_OFFSETS) return 'INVALID_COMMIT_OFFSET_SIZE'
      offsetCount += 1
    }
    // An offset with an expiry time must be stored in record version 1, which has no leader epoch field. Drop the epoch
    // here too, so that the state in memory matches the log.
    const leaderEpoch = expireTimestamp === NO_EXPIRY ? committed.leaderEpoch : -1
    const value = { ...committed, leaderEpoch, commitTimestamp: nowMs, expireTimestamp, topicId: ZERO_UUID }
    records.push({ type: 'offset', group, topic, partition, value })
    return 'NONE'
  })
  return { records, outcomes }
}

/**
 * Returns the tombstones that delete committed offsets, except for topics that the group subscribes to. A partition
 * without a committed offset is not an error.
 */
export function decideOffsetDelete(
  state: ShardState,
  command: {
    readonly group: string
    readonly partitions: readonly { readonly topic: string; readonly partition: number }[]
    readonly isSubscribed: (topic: string) => boolean
  },
): OffsetDecision {
  const { group } = command
  const records: ClassicGroupOrOffsetRecord[] = []
  const outcomes = command.partitions.map(({ topic, partition }): ErrorName => {
    if (command.isSubscribed(topic)) return 'GROUP_SUBSCRIBED_TO_TOPIC'
    const key = { group, topic, partition }
    if (state.offsets.get(key) !== undefined || isUnstable(state, key)) {
      records.push({ type: 'offset', group, topic, partition, value: null })
    }
    return 'NONE'
  })
  return { records, outcomes }
}

/** Returns the tombstones for all committed offsets of a group. */
export function decideGroupOffsetsRemoval(state: ShardState, group: string): ClassicGroupOrOffsetRecord[] {
  const records: ClassicGroupOrOffsetRecord[] = []
  for (const [topic, offsets] of state.offsets.offsetsOf(group))
    records.push(...offsetTombstones(group, topic, offsets))
  return [...records, ...unstableTombstones(state, (key) => key.group === group)]
}

/** Returns the tombstones for all offsets that any group has committed for a deleted topic. */
export function decideTopicOffsetsRemoval(state: ShardState, topic: string): ClassicGroupOrOffsetRecord[] {
  const records: ClassicGroupOrOffsetRecord[] = []
  for (const group of state.offsets.groupsWithOffsetsFor(topic)) {
    const offsets = state.offsets.offsetsOf(group).get(topic)
    if (offsets !== undefined) records.push(...offsetTombstones(group, topic, offsets))
  }
  return [...records, ...unstableTombstones(state, (key) => key.topic === topic)]
}

/** Determines when the committed offsets of a group expire. */
export interface ExpiryRule {
  /**
   * Time when the group became empty. Retention is measured from this time. If it is null, retention is measured from
   * the commit of each offset.
   */
  readonly emptySinceMs: number | null
  /** True for topics that the group subscribes to. The committed offsets for these topics do not expire. */
  readonly isSubscribed: (topic: string) => boolean
}

/**
 * Returns the tombstones for the expired offsets of a group. If the rule is null, offsets do not expire. Source:
 * KIP-211.
 */
export function decideExpiry(
  state: ShardState,
  command: {
    readonly group: string
    readonly rule: ExpiryRule | null
    readonly nowMs: number
    readonly retentionMs: number
    /** Offsets from a snapshot age from this time. */
    readonly restoredAtMs: number
  },
): ClassicGroupOrOffsetRecord[] {
  const { group } = command
  const records: ClassicGroupOrOffsetRecord[] = []
  for (const [topic, offsets] of state.offsets.offsetsOf(group)) {
    for (const [partition, storedOffset] of offsets) {
      if (isExpired(storedOffset, { ...command, topic }) && !isUnstable(state, { group, topic, partition })) {
        records.push({ type: 'offset', group, topic, partition, value: null })
      }
    }
  }
  return records
}

function isExpired(
  storedOffset: StoredOffset,
  context: {
    readonly topic: string
    readonly rule: ExpiryRule | null
    readonly nowMs: number
    readonly retentionMs: number
    readonly restoredAtMs: number
  },
): boolean {
  if (context.rule === null || context.rule.isSubscribed(context.topic)) return false
  const { nowMs, restoredAtMs } = context
  const { commitTimestamp, expireTimestamp } = storedOffset
  if (expireTimestamp !== NO_EXPIRY)
    return nowMs - Math.max(0, restoredAtMs - commitTimestamp) >= expireTimestamp
  const retentionStartMs = Math.max(context.rule.emptySinceMs ?? commitTimestamp, restoredAtMs)
  return nowMs - retentionStartMs >= context.retentionMs
}

/**
 * Returns a group's committed offsets for `request.topics`, or for all topics if that is null. A
 * group that does not exist is treated as having no committed offsets.
 */
export function readOffsets(
  state: ShardState,
  group: string,
  request: { readonly topics: readonly TopicPartitions[] | null; readonly requireStable: boolean },
): FetchedTopic[] {
  const toFetchedPartition = (
    topic: string,
    partition: number,
    storedOffset: StoredOffset | undefined,
  ): FetchedPartition => {
    const isUnstableOffset = request.requireStable && isUnstable(state, { group, topic, partition })
    return createFetchedPartition(partition, isUnstableOffset ? undefined : storedOffset, isUnstableOffset)
  }
  if (request.topics !== null) {
    return request.topics.map(({ name, partitionIndexes }) => ({
      name,
      partitions: partitionIndexes.map((partition) =>
        toFetchedPartition(name, partition, state.offsets.get({ group, topic: name, partition })),
      ),
    }))
  }
  return [...state.offsets.offsetsOf(group)].map(([name, offsets]) => ({
    name,
    partitions: [...offsets].map(([partition, storedOffset]) =>
      toFetchedPartition(name, partition, storedOffset),
    ),
  }))
}

function createFetchedPartition(
  partitionIndex: number,
  storedOffset: StoredOffset | undefined,
  isUnstableOffset: boolean,
): FetchedPartition {
  return {
    partitionIndex,
    committedOffset: storedOffset?.offset ?? -1,
    committedLeaderEpoch: storedOffset?.leaderEpoch ?? -1,
    metadata: storedOffset?.metadata ?? '',
    errorCode: isUnstableOffset ? errorCode('UNSTABLE_OFFSET_COMMIT') : 0,
  }
}

/** Tombstones for offsets that exist only in open transactions. */
function unstableTombstones(
  state: ShardState,
  isSelected: (key: OffsetKey) => boolean,
): ClassicGroupOrOffsetRecord[] {
  return listUnstableOffsets(state)
    .filter((key) => isSelected(key) && state.offsets.get(key) === undefined)
    .map(({ group, topic, partition }) => ({ type: 'offset', group, topic, partition, value: null }))
}

function offsetTombstones(group: string, topic: string, offsets: TopicOffsets): ClassicGroupOrOffsetRecord[] {
  return [...offsets.keys()].map((partition) => ({ type: 'offset', group, topic, partition, value: null }))
}

/** Clamps a client-supplied time, which can be any int64. The result is a safe integer and not equal to `NO_EXPIRY`. */
function clampTimestamp(timeMs: number): number {
  return Math.min(Math.max(0, timeMs), Number.MAX_SAFE_INTEGER)
}
