/** Recognises offsets that were read from a log that a restore has discarded. See `docs/internals/snapshots.md`. */
import { type ConsumerPositions, libraryOf } from '../../model/index.ts'
import type { ErrorName } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { OffsetToCommit } from './offsets.ts'
import type { StoredOffset } from './records.ts'

/** A member that still runs has noticed the restore after this time, because its session would have ended. */
const NOTICE_MS = 60_000
/** Covers the search for the coordinator, and the usual interval of a member's heartbeats. */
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
    nowMs,
  }: {
    readonly offset: OffsetToCommit
    readonly storedOffset: StoredOffset | undefined
    readonly nowMs: number
  },
): ErrorName | null {
  if (hasDiscardedEpoch(image, commit, offset))
    return commit.generationId < 0 ? 'UNKNOWN_MEMBER_ID' : 'ILLEGAL_GENERATION'
  if (commit.generationId >= 0 || offset.leaderEpoch >= 0) return null
  // Once the group has committed for the partition, its consumer has found its place in the new log.
  if (storedOffset !== undefined && storedOffset.commitTimestamp >= image.restore.record.restoredAtMs)
    return null
  // Its position can be the start of the log, after OFFSET_OUT_OF_RANGE.
  if (isRecent(image, nowMs) && wasMemberOfOtherLibrary(image, commit)) return 'UNKNOWN_MEMBER_ID'
  if (offset.offset <= (storedOffset?.offset ?? 0)) return null // it cannot make the group skip a record
  return isPositionOfOldConsumer(image, commit, offset) ? 'UNKNOWN_MEMBER_ID' : null
}

/**
 * Recognises the fetches of members that have not noticed the restore. Such a member would process records from its old
 * position, or from the start after OFFSET_OUT_OF_RANGE, and then again from the saved offset when it has joined.
 */
export class FormerMembers {
  readonly #listMembers: () => ConsumerPositions['members']
  /** When this broker first got such a fetch. A slow start must not use up the time in which the members can join. */
  #firstFetchAtMs: number | undefined

  /** `listMembers` returns the members that this broker coordinates. Other brokers learn nothing of a join, and wait for `REJOIN_MS`. */
  constructor(listMembers: () => ConsumerPositions['members']) {
    this.#listMembers = listMembers
  }

  mustRejoin(
    image: ClusterImage,
    { clientId, firstCorrelationId }: Pick<CommittingClient, 'clientId' | 'firstCorrelationId'>,
    nowMs: number,
  ): boolean {
    if (!isRecent(image, nowMs)) return false
    const { readers, members } = image.restore.record
    const isOldReader = readers.some(
      (each) => each.clientId === clientId && each.correlationId < firstCorrelationId,
    )
    const formerGroups = members.filter((each) => each.clientId === clientId).map(({ groupId }) => groupId)
    if (!isOldReader || formerGroups.length === 0) return false
    this.#firstFetchAtMs ??= nowMs
    if (nowMs >= this.#firstFetchAtMs + REJOIN_MS) return false
    const joined = this.#listMembers().filter(
      (each) => each.clientId === clientId && formerGroups.includes(each.groupId),
    )
    return joined.length < formerGroups.length
  }
}

function isRecent({ restore }: ClusterImage, nowMs: number): boolean {
  const { restoredAtMs } = restore.record
  return nowMs >= restoredAtMs && nowMs < restoredAtMs + NOTICE_MS
}

/** aiokafka commits without membership when it learns that it was removed. Java and librdkafka do not. */
function wasMemberOfOtherLibrary({ restore }: ClusterImage, { groupId, client }: Commit): boolean {
  if (client === undefined || client.hasFetchedOffsets || libraryOf(client.softwareName) !== null)
    return false
  return restore.record.members.some((each) => each.groupId === groupId && each.clientId === client.clientId)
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
  image: ClusterImage,
  commit: Commit,
  { topic, partition, offset }: OffsetToCommit,
): boolean {
  const { groupId, client } = commit
  if (client === undefined || client.hasFetchedOffsets) return false
  const { readers, commits } = image.restore.record
  const isPartition = (entry: { topic: string; partition: number }) =>
    entry.topic === topic && entry.partition === partition
  const lastCommit = commits.find((each) => each.groupId === groupId && isPartition(each))
  if (offset < (lastCommit?.offset ?? 0)) return false
  const wasMember = wasMemberOfOtherLibrary(image, commit)
  return readers.some(
    (reader) =>
      isPartition(reader) &&
      reader.clientId === client.clientId &&
      (reader.correlationId < 0 ? wasMember : reader.correlationId < client.firstCorrelationId) &&
      offset <= reader.endOffset,
  )
}
