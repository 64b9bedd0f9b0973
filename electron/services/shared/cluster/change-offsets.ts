/** Changes the offsets of a group and reads them back. */
import { type KafkaClient, KafkaError } from '#broker'
import { type Clock, delay } from '#broker/base/clock'
import { clampInt64, type Int64, int64FromJson, int64ToJson } from '#broker/base/int64'
import { describeError } from '#broker/base/logger'
import { partitionKey } from '#broker/base/partition-key'
import type { ClusterChange } from '#contract/changes'
import { AppError } from '#contract/errors'
import type { OffsetsResult } from '#contract/offsets'
import { formatItemError } from './cluster-access.ts'
import { COORDINATOR_TIMEOUT_MS } from './group-offsets.ts'
import type { GroupPosition, GroupState, TopicPartition } from './group-positions.ts'
import { readPositions } from './group-positions.ts'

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

type PartitionResult = Omit<OffsetsResult['partitions'][number], 'previousOffset'>

interface PartitionChangeResult extends PartitionResult {
  /** True if Kafka rejected the change because a member had joined the group. */
  readonly isRejectedAsNonEmpty: boolean
}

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
    `${summary} Kafka accepts new offsets only while a group is empty. Stop its consumers, or apply the change when the group is empty.`,
    { detail: { kafkaError: 'NON_EMPTY_GROUP' } },
  )
}

interface CheckedChanges {
  readonly changes: readonly OffsetChange[]
  readonly rejectedChanges: readonly RejectedChange[]
}

/**
 * Validates the changes of a reset plan before they are applied. Rejects the changes of partitions that were deleted,
 * or whose committed offset has changed since the plan was made. Clamps each new offset to the range from the log start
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
      return `Not changed: the committed offset ${changeDescription} after the plan was made.`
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
  const [rejectedChange] = checkedChanges.rejectedChanges
  if (rejectedChange !== undefined) throw new AppError('broker-error', rejectedChange.reason)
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
    if (committedOffset === null || !expectedOffsets.has(key)) continue
    if ([expectedOffsets.get(key), savedOffsets.get(key)].includes(String(committedOffset))) continue
    throw new AppError(
      'broker-error',
      `The group committed offset ${committedOffset} of ${topic}-${partition} in the meantime. To set the offsets anyway, start a new reset; its Snapshot strategy has the old offsets.`,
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

/**
 * Writes the offsets, then reads them back, so that the result shows what the cluster stored. Returns a KafkaError in
 * the result of each affected partition instead of throwing it, because some changes may have been applied.
 */
export async function changeOffsets(
  client: KafkaClient,
  change: GroupOffsetsChange,
): Promise<PartitionChangeResult[]> {
  const { changes } = change
  const errors = new Map<string, KafkaError | null>()
  try {
    for (const { topic, partition, error } of await writeOffsets(client, change))
      errors.set(partitionKey({ topic, partition }), error)
  } catch (error) {
    for (const row of changes) errors.set(partitionKey(row), toKafkaError(error))
  }
  const groupStateAfterChange = await readBack(client, change)
  const positionByKey = new Map(
    groupStateAfterChange?.positions.map((position) => [partitionKey(position), position]),
  )
  return changes.map((row) => {
    const error = errors.get(partitionKey(row)) ?? null
    return toPartitionChangeResult(row, { error, position: positionByKey.get(partitionKey(row)) })
  })
}

export interface GroupOffsetsChange {
  readonly clock: Clock
  readonly groupId: string
  /** The state of the group before the change. */
  readonly positions: GroupState
  readonly changes: readonly OffsetChange[]
}

/** Timeout for reading the offsets back after a change. It is long enough for a coordinator failover. */
const READ_BACK_TIMEOUT_MS = 30_000
const READ_BACK_INTERVAL_MS = 500

/** Reads the group's offsets after a change. Retries until the timeout, and then returns null. */
async function readBack(
  client: KafkaClient,
  { groupId, changes, clock }: GroupOffsetsChange,
): Promise<GroupState | null> {
  const signal = new AbortController().signal // never aborts, because a change cannot be cancelled after it has started
  const deadlineMs = clock.monotonicMs() + READ_BACK_TIMEOUT_MS
  for (;;) {
    const groupState = await readPositions(client, { groupId, additionalPartitions: changes }, signal).catch(
      () => null,
    )
    if (groupState !== null || clock.monotonicMs() > deadlineMs) return groupState
    await delay(clock, READ_BACK_INTERVAL_MS, signal)
  }
}

/** Kafka returns these errors for an offset change if the group has members. */
const NON_EMPTY_GROUP_ERRORS: ReadonlySet<string> = new Set(['UNKNOWN_MEMBER_ID', 'NON_EMPTY_GROUP'])

function toPartitionChangeResult(
  { topic, partition, offset }: OffsetChange,
  { error, position }: { readonly error: KafkaError | null; readonly position: GroupPosition | undefined },
): PartitionChangeResult {
  const currentOffset = position?.committedOffset ?? null
  const result = {
    topic,
    partition,
    committedOffset: currentOffset === null ? null : int64ToJson(currentOffset),
    isRejectedAsNonEmpty: false,
  }
  // The change may have succeeded even if its response was lost.
  if (position !== undefined && currentOffset === offset) return { ...result, error: null }
  if (error !== null && NON_EMPTY_GROUP_ERRORS.has(error.errorName))
    return { ...result, isRejectedAsNonEmpty: true, error: 'Not changed: a member has joined the group.' }
  if (offset === null && currentOffset !== null && error?.errorName === 'UNSUPPORTED_VERSION')
    return {
      ...result,
      error: `This cluster cannot delete offsets (it has no OffsetDelete), so the committed offset remains.`,
    }
  if (error !== null) return { ...result, error: formatItemError(error) }
  const reason =
    position === undefined
      ? 'The offset was sent, but could not be read back. Check it when the cluster is reachable again.'
      : `The group has ${currentOffset === null ? 'no offset' : `offset ${currentOffset}`} after the change. Another client may have changed it.`
  return { ...result, error: reason }
}

interface WriteOutcome extends TopicPartition {
  readonly error: KafkaError | null
}

async function writeOffsets(
  client: KafkaClient,
  change: GroupOffsetsChange,
): Promise<readonly WriteOutcome[]> {
  const { admin } = client
  const { groupId, changes, positions } = change
  if (positions.isShareGroup) return writeShareGroupOffsets(client, change)
  const options = { timeoutMs: COORDINATOR_TIMEOUT_MS }
  const newOffsets = changes.flatMap(({ offset, ...rest }) => (offset === null ? [] : [{ ...rest, offset }]))
  const deletions = changes.filter(({ offset }) => offset === null)
  const commitOutcomes =
    newOffsets.length === 0 ? [] : await admin.alterGroupOffsets(groupId, newOffsets, options)
  if (deletions.length === 0) return commitOutcomes
  // A failed deletion must not hide the results of the commit.
  const deletionOutcomes = await admin
    .deleteGroupOffsets(groupId, deletions, options)
    .catch((error: unknown) => deletions.map((row) => ({ ...row, error: toKafkaError(error) })))
  return [...commitOutcomes, ...deletionOutcomes]
}

function toKafkaError(error: unknown): KafkaError {
  return error instanceof KafkaError ? error : new KafkaError('NETWORK_EXCEPTION', describeError(error))
}

/** Alters and deletes the offsets of a share group. Kafka can delete them only per topic, not per partition. */
async function writeShareGroupOffsets(
  { admin }: KafkaClient,
  { groupId, changes, positions }: GroupOffsetsChange,
): Promise<readonly WriteOutcome[]> {
  const options = { timeoutMs: COORDINATOR_TIMEOUT_MS }
  const newOffsets = changes.flatMap(({ topic, partition, offset }) =>
    offset === null ? [] : [{ topic, partition, offset: clampInt64(offset) }],
  )
  const deletions = changes.filter(({ offset }) => offset === null)
  const deletedKeys = new Set(deletions.map(partitionKey))
  const topicsWithRemainingOffsets = new Set(
    positions.positions
      .filter((position) => position.committedOffset !== null && !deletedKeys.has(partitionKey(position)))
      .map(({ topic }) => topic),
  )
  const topicsToDelete = [...new Set(deletions.map(({ topic }) => topic))].filter(
    (topic) => !topicsWithRemainingOffsets.has(topic),
  )
  const outcomes =
    topicsToDelete.length === 0 ? [] : await admin.deleteShareGroupOffsets(groupId, topicsToDelete, options)
  const errorByTopic = new Map(outcomes.map(({ name, error }) => [name, error]))
  return [
    ...(newOffsets.length === 0 ? [] : await admin.alterShareGroupOffsets(groupId, newOffsets, options)),
    ...deletions.map(({ topic, partition }) => ({
      topic,
      partition,
      error: topicsWithRemainingOffsets.has(topic)
        ? new KafkaError(
            'INVALID_REQUEST',
            'The offsets of a share group can be deleted only for a whole topic',
          )
        : (errorByTopic.get(topic) ?? null),
    })),
  ]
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
