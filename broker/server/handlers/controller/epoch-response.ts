import { METADATA_TOPIC } from '../../metadata/metadata-batches.ts'

/** Answers BeginQuorumEpoch or EndQuorumEpoch with the leader that this voter knows. `errorCode` is that of the partition. */
export function toEpochResponse(
  { leaderId, epoch }: { readonly leaderId: number | null; readonly epoch: number },
  errorCode: number,
) {
  const partition = { partitionIndex: 0, errorCode, leaderId: leaderId ?? -1, leaderEpoch: epoch }
  return { errorCode: 0, topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }] }
}
