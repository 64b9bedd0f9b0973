/** Checks a change of offsets against the group, and converts between the forms of offsets. */

import { partitionKey } from '#broker/base'
import { formatNames } from '#broker/data'
import { clampInt64, type Int64, int64FromJson, int64ToJson } from '#broker/protocol'
import { AppError } from '#contract/errors'
import type { ClusterChange } from '#contract/kafka/changes'
import type { OffsetsResult } from '#contract/kafka/offsets'
import type { GroupPosition, GroupState, TopicPartition } from './group-positions.ts'

export interface SavedOffset extends TopicPartition {
  /** Null for a partition without an offset. */
  readonly offset: Int64 | null
  readonly metadata: string
}

/** The new offset of a partition; null deletes its offset. */
export type OffsetChange = SavedOffset

/** A partition that is not changed, and the reason. */
export interface RejectedChange extends TopicPartition {
  readonly committedOffset: PartitionResult['committedOffset']
  readonly reason: string
}

export type PartitionResult = Omit<OffsetsResult['partitions'][number], 'previousOffset'>

/**
 * @throws AppError with code `broker-error` if the group has members, because Kafka allows an offset reset only for an
 * empty group.
 */
export function assertGroupIsEmpty({ members }: Pick<GroupState, 'members'>, groupId: string): void {
  if (members.length === 0) return
  const count = members.length === 1 ? '1 member' : `${members.length} members`
  throw nonEmptyGroupError(groupId, `Group ${groupId} has ${count}.`)
}

/** Creates the error for an offset change that is rejected because the group has members. */
export function nonEmptyGroupError(
  groupId: string,
  summary = `Nothing was changed, because a member has joined group ${groupId}.`,
): AppError {
  return new AppError(
    'broker-error',
    `${summary} Kafka accepts new offsets only while a group is empty. Stop its consumers first.`,
    { detail: { kafkaError: 'NON_EMPTY_GROUP' } },
  )
}

interface CheckedChanges {
  readonly changes: readonly OffsetChange[]
  readonly rejectedChanges: readonly RejectedChange[]
}

/**
 * Validates the changes of a reset plan before they are applied. Rejects the changes of partitions that were deleted,
 * and the whole plan if a committed offset has changed since it was made. Clamps each new offset to the range from the log start
 * offset to the end offset, so that `auto.offset.reset` does not decide where the consumers start.
 */
function checkPlan(groupState: GroupState, offsets: OffsetsChange['offsets']): CheckedChanges {
  return splitChanges(groupState, offsets, (row, position) => {
    const { topic, partition, expectedOffset } = row
    const currentOffset = position?.committedOffset ?? null
    const committedOffset = currentOffset === null ? null : int64ToJson(currentOffset)
    if (isDeleted(position)) return 'Not changed: the partition was deleted after the plan was made.'
    if (committedOffset !== expectedOffset) {
      const changeDescription = committedOffset === null ? 'was deleted' : `changed to ${committedOffset}`
      throw new AppError(
        'broker-error',
        `Nothing was changed. The committed offset of ${topic}-${partition} ${changeDescription} after the plan was made. Check the new plan.`,
      )
    }
    const offset = row.offset === null ? null : clampToLog(int64FromJson(row.offset), position)
    return { topic, partition, offset, metadata: row.metadata }
  })
}

type OffsetsChange = Extract<ClusterChange, { type: 'groupOffsets' }>

/** Checks a change against the group. @throws AppError with code `broker-error` if the whole change is refused. */
export function checkOffsetsChange(groupState: GroupState, change: OffsetsChange): CheckedChanges {
  assertGroupIsEmpty(groupState, change.groupId)
  if (change.reason !== undefined) return checkPlan(groupState, change.offsets)
  const savedOffsets = toWantedOffsets(change)
  const expectedOffsets = change.offsets.map((row) => ({ ...row, committedOffset: row.expectedOffset }))
  assertNoNewCommits(groupState, { savedOffsets, expectedOffsets })
  const checkedChanges = checkSnapshot(groupState, savedOffsets)
  if (checkedChanges.rejectedChanges.length > 0) {
    const names = formatNames(
      checkedChanges.rejectedChanges.map(({ topic, partition }) => `${topic}-${partition}`),
    )
    throw new AppError('broker-error', `The offsets of deleted partitions cannot be restored: ${names}.`)
  }
  return checkedChanges
}

/** Returns the offsets that a change asks for. */
export function toWantedOffsets({ offsets }: OffsetsChange): SavedOffset[] {
  return offsets.map(({ topic, partition, offset, metadata }) => ({
    topic,
    partition,
    offset: offset === null ? null : int64FromJson(offset),
    metadata,
  }))
}

/**
 * Checks that a reset can be undone. Fails if the group has committed new offsets since the reset, because the undo
 * would overwrite them. Accepts partitions that an earlier, partial undo has already restored.
 * @throws AppError with code `broker-error`.
 */
export function assertNoNewCommits(
  { positions }: GroupState,
  resetOffsets: {
    readonly savedOffsets: readonly SavedOffset[]
    readonly expectedOffsets: readonly Omit<PartitionResult, 'error'>[]
  },
): void {
  const savedOffsets = new Map(
    resetOffsets.savedOffsets.map((row) => [partitionKey(row), String(row.offset)]),
  )
  const expectedOffsets = new Map(
    resetOffsets.expectedOffsets.map((row) => [partitionKey(row), String(row.committedOffset)]),
  )
  for (const position of positions) {
    const { topic, partition, committedOffset } = position
    const key = partitionKey(position)
    if (isDeleted(position) || !expectedOffsets.has(key)) continue
    if ([expectedOffsets.get(key), savedOffsets.get(key)].includes(String(committedOffset))) continue
    const event = committedOffset === null ? 'lost its offset' : `committed offset ${committedOffset}`
    throw new AppError(
      'broker-error',
      `The group ${event} of ${topic}-${partition} in the meantime. To set the offsets anyway, start a new reset; “Saved offsets” contains the previous offsets.`,
    )
  }
}

/** Checks the offsets of a snapshot before they are restored. Rejects partitions that were deleted. */
export function checkSnapshot(groupState: GroupState, savedOffsets: readonly SavedOffset[]): CheckedChanges {
  return splitChanges(groupState, savedOffsets, (row, position) =>
    row.offset !== null && isDeleted(position) ? 'Not restored: the partition was deleted.' : row,
  )
}

/**
 * Splits `rows` into accepted and rejected changes. `check` returns the change to apply, or the reason for rejecting
 * the row.
 */
function splitChanges<Row extends TopicPartition>(
  { positions }: GroupState,
  rows: readonly Row[],
  check: (row: Row, position: GroupPosition | undefined) => OffsetChange | string,
): CheckedChanges {
  const positionByKey = new Map(positions.map((position) => [partitionKey(position), position]))
  const changes: OffsetChange[] = []
  const rejectedChanges: RejectedChange[] = []
  for (const row of rows) {
    const position = positionByKey.get(partitionKey(row))
    const changeOrReason = check(row, position)
    if (typeof changeOrReason !== 'string') changes.push(changeOrReason)
    else {
      const { topic, partition } = row
      const currentOffset = position?.committedOffset ?? null
      const committedOffset = currentOffset === null ? null : int64ToJson(currentOffset)
      rejectedChanges.push({ topic, partition, committedOffset, reason: changeOrReason })
    }
  }
  return { changes, rejectedChanges }
}

function isDeleted(position: GroupPosition | undefined): boolean {
  return position?.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION'
}

function clampToLog(offset: Int64, position: GroupPosition | undefined): Int64 {
  const { startOffset = null, endOffset = null } = position ?? {}
  if (startOffset === null || endOffset === null) return offset
  return Math.min(endOffset, Math.max(startOffset, clampInt64(offset)))
}

/** Returns the current offsets of the given partitions, in the form that a snapshot stores. */
export function toSavedOffsets(
  { positions }: GroupState,
  partitions: readonly { readonly topic: string; readonly partition: number }[],
): SavedOffset[] {
  const keys = new Set(partitions.map(partitionKey))
  return positions
    .filter((position) => keys.has(partitionKey(position)))
    .map(({ topic, partition, committedOffset, metadata }) => ({
      topic,
      partition,
      offset: committedOffset,
      metadata,
    }))
}

/** Formats offsets for the activity log, for example `orders-0=12 orders-1=none`. */
export function formatOffsets(
  offsets: readonly { readonly topic: string; readonly partition: number; readonly offset: Int64 | null }[],
): string {
  return offsets
    .map(
      ({ topic, partition, offset }) =>
        `${topic}-${partition}=${offset === null ? 'none' : int64ToJson(offset)}`,
    )
    .join(' ')
}

/**
 * Returns the change that moves a group from one set of offsets to another. The rows are sorted, because the activity
 * log recognises an undo by comparing changes as text.
 */
export function toOffsetsChange(
  groupId: string,
  { from, to }: Readonly<Record<'from' | 'to', readonly SavedOffset[]>>,
): OffsetsChange {
  const toJson = (offset: Int64 | null = null) => (offset === null ? null : int64ToJson(offset))
  const expectedOffsets = new Map(from.map((row) => [partitionKey(row), row.offset]))
  const offsets = to
    .toSorted((a, b) => a.topic.localeCompare(b.topic) || a.partition - b.partition)
    .map(({ topic, partition, offset, metadata }) => ({
      topic,
      partition,
      offset: toJson(offset),
      metadata,
      expectedOffset: toJson(expectedOffsets.get(partitionKey({ topic, partition }))),
    }))
  return { type: 'groupOffsets', groupId, offsets }
}
