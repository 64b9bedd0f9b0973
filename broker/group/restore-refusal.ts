/** Recognises offsets that were read from a log that a restore has discarded. See `docs/internals/snapshots.md`. */
import { libraryOf } from '../base/client-software.ts'
import type { ConsumerPositions } from '../base/consumer-positions.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import type { OffsetToCommit } from './offsets.ts'
import type { StoredOffset } from './records.ts'

/** Covers the wait before a client connects again, and the usual interval of its heartbeats. */
const REJOIN_MS = 10_000

/** What the connection of a commit shows about its client. */
export interface CommittingClient {
  readonly clientId: string
  readonly softwareName: string
  readonly firstCorrelationId: number
  readonly hasFetchedOffsets: boolean
}

interface Commit {
  readonly groupId: string
  readonly generationId: number
  readonly client?: CommittingClient
}

/** Returns the error for such an offset, or null. Clients report a failed commit, and a member then joins again. */
export function findRestoreRefusal(
  image: ClusterImage,
  commit: Commit,
  {
    offset,
    storedOffset,
  }: { readonly offset: OffsetToCommit; readonly storedOffset: StoredOffset | undefined },
): ErrorName | null {
  if (hasDiscardedEpoch(image, commit, offset))
    return commit.generationId < 0 ? 'UNKNOWN_MEMBER_ID' : 'ILLEGAL_GENERATION'
  if (commit.generationId >= 0 || offset.leaderEpoch >= 0) return null
  // Once the group has committed for the partition, its consumer has found its place in the new log.
  if (storedOffset !== undefined && storedOffset.commitTimestamp >= image.restore.record.restoredAtMs)
    return null
  if (offset.offset <= (storedOffset?.offset ?? 0)) return null // it cannot make the group skip a record
  return isPositionOfOldConsumer(image, commit, offset) ? 'UNKNOWN_MEMBER_ID' : null
}

/**
 * True if a fetch probably comes from a member that has not noticed the restore. It would process records from its old
 * position, or from the start after OFFSET_OUT_OF_RANGE, and then again from the saved offset when it has joined.
 * `listMembers` returns the members that this broker coordinates. Other brokers learn nothing of a join, so they wait
 * for `REJOIN_MS`.
 */
export function isFetchOfFormerMember(
  { restore }: ClusterImage,
  { clientId, firstCorrelationId }: Pick<CommittingClient, 'clientId' | 'firstCorrelationId'>,
  {
    nowMs,
    listMembers,
  }: { readonly nowMs: number; readonly listMembers: () => ConsumerPositions['members'] },
): boolean {
  const { restoredAtMs, readers, members } = restore.record
  if (nowMs < restoredAtMs || nowMs >= restoredAtMs + REJOIN_MS) return false
  const isOldReader = readers.some(
    (each) => each.clientId === clientId && each.correlationId < firstCorrelationId,
  )
  const formerGroups = members.filter((each) => each.clientId === clientId).map(({ groupId }) => groupId)
  if (!isOldReader || formerGroups.length === 0) return false
  const joined = listMembers().filter(
    (each) => each.clientId === clientId && formerGroups.includes(each.groupId),
  )
  return joined.length < formerGroups.length
}

function hasDiscardedEpoch(
  { restore, topics }: ClusterImage,
  { client }: Commit,
  offset: OffsetToCommit,
): boolean {
  const { topic, partition, leaderEpoch } = offset
  // Some libraries send 0 instead of -1 if they do not know the epoch.
  if (leaderEpoch === 0 && libraryOf(client?.softwareName ?? '') === null) return false
  return restore.isDiscardedEpoch(topics.get(topic)?.topicId ?? '', partition, leaderEpoch)
}

/**
 * True if the client was reading the partition before the restore, and the offset lies between the group's last commit
 * and the end of the discarded log. A client that was started later has a lower correlation id, or asks for the
 * committed offsets first.
 */
function isPositionOfOldConsumer(
  { restore }: ClusterImage,
  { groupId, client }: Commit,
  { topic, partition, offset }: OffsetToCommit,
): boolean {
  if (client === undefined || client.hasFetchedOffsets) return false
  const { readers, commits, members } = restore.record
  const isPartition = (entry: { topic: string; partition: number }) =>
    entry.topic === topic && entry.partition === partition
  const lastCommit = commits.find((each) => each.groupId === groupId && isPartition(each))
  if (offset < (lastCommit?.offset ?? 0)) return false
  // aiokafka commits without membership when it learns that it was removed.
  const wasMember = members.some((each) => each.groupId === groupId && each.clientId === client.clientId)
  return readers.some(
    (reader) =>
      isPartition(reader) &&
      reader.clientId === client.clientId &&
      (reader.correlationId < 0 ? wasMember : reader.correlationId < client.firstCorrelationId) &&
      offset <= reader.endOffset,
  )
}
