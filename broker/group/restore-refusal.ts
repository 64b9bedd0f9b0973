import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import type { OffsetToCommit } from './offsets.ts'

/** The libraries that send -1 if they do not know the leader epoch of an offset. Others, such as Sarama, can send 0. */
const EXACT_EPOCH_SOFTWARE = /^apache-kafka-java$|^confluent-kafka-|rdkafka/

/**
 * Returns the error for an offset that was read from a log that a restore has discarded, and null for other offsets.
 * Clients report both errors as a failed commit, and a member then joins again.
 */
export function findRestoreRefusal(
  { restore, topics }: ClusterImage,
  committer: { readonly generationId: number; readonly softwareName?: string },
  { topic, partition, leaderEpoch }: OffsetToCommit,
): ErrorName | null {
  if (!restore.isDiscardedEpoch(topics.get(topic)?.topicId ?? '', partition, leaderEpoch)) return null
  if (leaderEpoch === 0 && !EXACT_EPOCH_SOFTWARE.test(committer.softwareName ?? '')) return null
  return committer.generationId < 0 ? 'UNKNOWN_MEMBER_ID' : 'ILLEGAL_GENERATION'
}
