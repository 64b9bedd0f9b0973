/**
 * The file `quorum-state` contains the epoch and the vote of a voter, as JSON in Kafka's format. Each write is flushed
 * to disk.
 */
import type { Disk } from '../../base/runtime/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { ElectionState } from '../raft/raft.ts'

const FILE_NAME = 'quorum-state'
const DATA_VERSION = 0
const NO_ID = -1

/**
 * Reads the stored vote. Returns null if the file does not exist. @throws KafkaError KAFKA_STORAGE_ERROR if the file is
 * corrupt.
 */
export function readVote(disk: Disk, directory: string): ElectionState | null {
  const path = disk.join(directory, FILE_NAME)
  if (!disk.exists(path)) return null
  const vote = parseVote(Buffer.from(disk.readFile(path)).toString('utf8'))
  // A corrupt file cannot be ignored: without the stored vote, this node could vote twice in the same epoch.
  if (vote === null) throw new KafkaError('KAFKA_STORAGE_ERROR', `${path} is corrupt`)
  return vote
}

/** Replaces the stored vote atomically. @throws DiskError if the write fails. */
export function writeVote(
  disk: Disk,
  directory: string,
  state: { readonly vote: ElectionState; readonly voters: readonly number[] },
): void {
  const { vote, voters } = state
  const text = JSON.stringify({
    leaderId: vote.leaderId ?? NO_ID,
    leaderEpoch: vote.epoch,
    votedId: vote.votedFor ?? NO_ID,
    appliedOffset: 0,
    currentVoters: voters.map((voterId) => ({ voterId })),
    data_version: DATA_VERSION,
  })
  disk.replaceFile(disk.join(directory, FILE_NAME), Buffer.from(text))
}

function parseVote(text: string): ElectionState | null {
  try {
    const value: unknown = JSON.parse(text)
    if (typeof value !== 'object' || value === null) return null
    const { leaderId, leaderEpoch, votedId } = value as Record<string, unknown> // The cast is safe: each field is validated below.
    if (!isIdOrEpoch(leaderId) || !isIdOrEpoch(votedId) || !isIdOrEpoch(leaderEpoch) || leaderEpoch < 0)
      return null
    return {
      epoch: leaderEpoch,
      votedFor: votedId === NO_ID ? null : votedId,
      leaderId: leaderId === NO_ID ? null : leaderId,
    }
  } catch {
    return null // `readVote` reports the corrupt file
  }
}

function isIdOrEpoch(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= NO_ID
}
