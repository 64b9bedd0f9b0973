/** Writes the offsets of a group and reads them back. */

import { assert, type Clock, describeError, partitionKey } from '#broker/base'
import type { KafkaClient } from '#broker/client'
import { clampInt64, int64ToJson, KafkaError } from '#broker/protocol'
import {
  type ClusterView,
  COORDINATOR_TIMEOUT_MS,
  formatItemError,
  type GroupPosition,
  type GroupState,
  isRefusal,
  type OffsetChange,
  type PartitionResult,
  readPositions,
  type SavedOffset,
  type TopicPartition,
} from '../cluster/index.ts'
import { carryOut, combineReadings, compareValue, type Reading, sentOnce } from './carry-out.ts'
import { withGracePeriod } from './grace-period.ts'
import { combineErrors, findDoubt, type Outcome } from './outcome.ts'

export interface GroupOffsetsChange {
  readonly clock: Clock
  readonly signal: AbortSignal
  readonly groupId: string
  /** The state of the group before the change. */
  readonly positions: GroupState
  readonly changes: readonly OffsetChange[]
}

interface PartitionChangeResult extends PartitionResult {
  /** True if Kafka rejected the change because a member had joined the group. */
  readonly isRejectedAsNonEmpty: boolean
}

/** Returns the outcome, and what the cluster has stored for each partition. A change that was not sent has no partitions. */
export async function changeOffsets(
  client: ClusterView,
  change: GroupOffsetsChange,
): Promise<{ readonly outcome: Outcome; readonly partitions: PartitionChangeResult[] }> {
  const { groupId, changes, clock, signal } = change
  const errors = new Map<string, KafkaError | null>()
  const before = change.positions.positions.map((row) => ({ ...row, offset: row.committedOffset }))
  const [outcome] = await carryOut([change], {
    client,
    clock,
    signal,
    send: async () => {
      const replies = await writeOffsets(client, change).catch((error: unknown) =>
        changes.map((row) => ({ ...row, error: toKafkaError(error) })),
      )
      for (const reply of replies) errors.set(partitionKey(reply), reply.error)
      return [combineErrors([...errors.values()])]
    },
    readBack: (_, lateSignal) => readOffsetsBack(client, { groupId, before, after: changes }, lateSignal),
  })
  assert(outcome !== undefined, 'the change has an outcome')
  if (errors.size === 0) return { outcome, partitions: [] }
  // If this reading fails, the replies tell the result of each partition.
  const positions =
    outcome.state === 'unknown'
      ? null
      : await withGracePeriod(change, (lateSignal) => readVisiblePositions(client, change, lateSignal)).catch(
          () => null,
        )
  const beforeByKey = new Map(before.map((row) => [partitionKey(row), row.offset]))
  const partitions = changes.map((row) => {
    const key = partitionKey(row)
    const error = outcome.state === 'applied' ? null : (errors.get(key) ?? null)
    const assumedOffset = error === null ? row.offset : (beforeByKey.get(key) ?? null)
    const currentOffset = positions === null ? assumedOffset : (positions.get(key)?.committedOffset ?? null)
    return toPartitionChangeResult(row, { error, currentOffset })
  })
  return { outcome, partitions }
}

/** Rejects if the offsets cannot be read. */
export async function readOffsetsBack(
  client: KafkaClient,
  {
    groupId,
    before,
    after,
  }: { readonly groupId: string } & Record<'before' | 'after', readonly SavedOffset[]>,
  signal: AbortSignal,
): Promise<Reading> {
  const positions = await readVisiblePositions(client, { groupId, changes: after }, signal)
  const beforeByKey = new Map(before.map((row) => [partitionKey(row), row.offset]))
  return combineReadings(
    after.flatMap((row) => {
      const values = { before: beforeByKey.get(partitionKey(row)) ?? null, after: row.offset }
      const current = positions.get(partitionKey(row))?.committedOffset ?? null
      return current === values.before && current === values.after ? [] : compareValue(current, values)
    }),
  )
}

/** @throws KafkaError also for a topic that the login may not describe, because Kafka omits its offsets. */
async function readVisiblePositions(
  client: KafkaClient,
  { groupId, changes }: Pick<GroupOffsetsChange, 'groupId' | 'changes'>,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, GroupPosition>> {
  const { positions } = await readPositions(
    client,
    { groupId, additionalPartitions: changes, omitsRanges: true },
    signal,
  )
  for (const { error } of positions) if (isRefusal(error)) throw error
  return new Map(positions.map((position) => [partitionKey(position), position]))
}

/** Kafka returns these errors for an offset change if the group has members. */
const NON_EMPTY_GROUP_ERRORS: ReadonlySet<string> = new Set(['UNKNOWN_MEMBER_ID', 'NON_EMPTY_GROUP'])

function toPartitionChangeResult(
  { topic, partition, offset }: OffsetChange,
  {
    error,
    currentOffset,
  }: { readonly error: KafkaError | null; readonly currentOffset: SavedOffset['offset'] },
): PartitionChangeResult {
  const result = {
    topic,
    partition,
    committedOffset: currentOffset === null ? null : int64ToJson(currentOffset),
    isRejectedAsNonEmpty: false,
  }
  if (currentOffset === offset) return { ...result, error: null }
  if (error !== null && NON_EMPTY_GROUP_ERRORS.has(error.errorName))
    return { ...result, isRejectedAsNonEmpty: true, error: 'Not changed: a member has joined the group.' }
  if (offset === null && currentOffset !== null && error?.errorName === 'UNSUPPORTED_VERSION')
    return {
      ...result,
      error: `This cluster cannot delete offsets (it has no OffsetDelete), so the committed offset remains.`,
    }
  if (error !== null) return { ...result, error: formatItemError(error) }
  const reason = `The group has ${currentOffset === null ? 'no offset' : `offset ${currentOffset}`} after the change. Another client may have changed it.`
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
  const { groupId, changes, positions, signal } = change
  if (positions.isShareGroup) return writeShareGroupOffsets(client, change)
  const newOffsets = changes.flatMap(({ offset, ...rest }) => (offset === null ? [] : [{ ...rest, offset }]))
  const deletions = changes.filter(({ offset }) => offset === null)
  const commitOutcomes =
    newOffsets.length === 0 ? [] : await admin.alterGroupOffsets(groupId, newOffsets, toWriteOptions(signal))
  if (deletions.length === 0) return commitOutcomes
  // A failed deletion must not hide the results of the commit.
  const deletionOutcomes = await admin
    .deleteGroupOffsets(groupId, deletions, toWriteOptions(signal))
    .catch((error: unknown) => deletions.map((row) => ({ ...row, error: toKafkaError(error) })))
  return [...commitOutcomes, ...deletionOutcomes]
}

function toKafkaError(error: unknown): KafkaError {
  if (error instanceof KafkaError) return error
  // As after a timeout, a cancelled request can still be under way.
  return new KafkaError(
    findDoubt(error) === 'late' ? 'REQUEST_TIMED_OUT' : 'NETWORK_EXCEPTION',
    describeError(error),
  )
}

function toWriteOptions(signal: AbortSignal) {
  return { ...sentOnce(signal), timeoutMs: COORDINATOR_TIMEOUT_MS }
}

/** Alters and deletes the offsets of a share group. Kafka can delete them only per topic, not per partition. */
async function writeShareGroupOffsets(
  { admin }: KafkaClient,
  { groupId, changes, positions, signal }: GroupOffsetsChange,
): Promise<readonly WriteOutcome[]> {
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
    topicsToDelete.length === 0
      ? []
      : await admin.deleteShareGroupOffsets(groupId, topicsToDelete, toWriteOptions(signal))
  const errorByTopic = new Map(outcomes.map(({ name, error }) => [name, error]))
  return [
    ...(newOffsets.length === 0
      ? []
      : await admin.alterShareGroupOffsets(groupId, newOffsets, toWriteOptions(signal))),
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
