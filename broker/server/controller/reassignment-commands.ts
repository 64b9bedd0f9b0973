/**
 * The AlterPartitionReassignments command. The functions are pure: their result depends only on the metadata image and
 * the request. The response has a separate result for each partition.
 */

import type {
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponseResponseInput,
} from '../../protocol/generated/alter-partition-reassignments.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { PartitionImage, TopicImage } from '../metadata/topics.ts'
import { checkRecordCount, type Decision } from './decision.ts'
import { createLeaderEligibilityCheck, type ElectionPolicy } from './elections.ts'
import { type ElectionSettings, partitionChangeRecords } from './partition-change.ts'
import { checkReplicaList, errorFields } from './topic-commands.ts'

/**
 * Starts, replaces or cancels reassignments. If `replicas` is null for a partition, its reassignment is cancelled.
 */
export function alterReassignments(
  image: ClusterImage,
  request: AlterPartitionReassignmentsRequest,
  policy: ElectionPolicy,
): Decision<readonly AlterPartitionReassignmentsResponseResponseInput[]> {
  // Each change starts from the image, so only the last valid one of a repeated partition may be written.
  const recordsByPartition = new Map<PartitionImage, MetadataRecord[]>()
  const response = request.topics.map(({ name, partitions }) => ({
    name,
    partitions: partitions.map(({ partitionIndex, replicas }) => {
      try {
        const { topic, currentPartition } = findPartition(image, name, partitionIndex)
        const allowReplicationFactorChange = request.allowReplicationFactorChange
        const requestedFields =
          replicas === null
            ? fieldsToCancelReassignment(currentPartition, policy(topic.name))
            : fieldsToStartReassignment(image, currentPartition, { replicas, allowReplicationFactorChange })
        recordsByPartition.set(
          currentPartition,
          partitionChangeRecords({
            topic,
            before: currentPartition,
            requestedFields,
            election: 'online',
            canLead: createLeaderEligibilityCheck(image),
            settings: policy(topic.name),
          }),
        )
        return { partitionIndex, errorCode: 0, errorMessage: null }
      } catch (error) {
        return { partitionIndex, ...errorFields(error) }
      }
    }),
  }))
  const records = [...recordsByPartition.values()].flat()
  checkRecordCount(records.length)
  return { records, response }
}

function findPartition(
  image: ClusterImage,
  topicName: string,
  partitionIndex: number,
): { readonly topic: TopicImage; readonly currentPartition: PartitionImage } {
  const topic = image.topics.get(topicName)
  const currentPartition = topic?.partitions[partitionIndex]
  if (topic === undefined || currentPartition === undefined)
    throw new KafkaError('UNKNOWN_TOPIC_OR_PARTITION')
  return { topic, currentPartition }
}

/** Returns the partition fields that restore the original replicas. */
function fieldsToCancelReassignment(currentPartition: PartitionImage, settings: ElectionSettings) {
  if (currentPartition.addingReplicas.length === 0 && currentPartition.removingReplicas.length === 0) {
    throw new KafkaError('NO_REASSIGNMENT_IN_PROGRESS')
  }
  const isAddingReplica = (replica: number) => currentPartition.addingReplicas.includes(replica)
  if (currentPartition.inSyncReplicas.every(isAddingReplica) && !settings.isUncleanLeaderElectionEnabled)
    throw new KafkaError(
      'INVALID_REPLICA_ASSIGNMENT',
      'None of the original replicas is in sync, so cancelling the reassignment would need an unclean leader election',
    )
  return {
    replicas: currentPartition.replicas.filter((replica) => !isAddingReplica(replica)),
    inSyncReplicas: currentPartition.inSyncReplicas.filter((replica) => !isAddingReplica(replica)),
    addingReplicas: [],
    removingReplicas: [],
  }
}

/**
 * Returns the partition fields that start a reassignment. The replica list contains the target replicas in the
 * requested order, followed by the replicas that are being removed. The old replicas stay in the list until the target
 * replicas are in sync.
 */
function fieldsToStartReassignment(
  image: ClusterImage,
  currentPartition: PartitionImage,
  {
    replicas,
    allowReplicationFactorChange,
  }: { readonly replicas: readonly number[]; readonly allowReplicationFactorChange: boolean },
) {
  checkReplicaList(image, replicas)
  const originalReplicas = currentPartition.replicas.filter(
    (replica) => !currentPartition.addingReplicas.includes(replica),
  )
  const targetCount = currentPartition.replicas.length - currentPartition.removingReplicas.length
  if (!allowReplicationFactorChange && replicas.length !== targetCount) {
    throw new KafkaError(
      'INVALID_REPLICATION_FACTOR',
      `The partition has ${targetCount} replicas, but the request has ${replicas.length}`,
    )
  }
  const removingReplicas = originalReplicas.filter((replica) => !replicas.includes(replica))
  const allReplicas = [...replicas, ...removingReplicas]
  return {
    replicas: allReplicas,
    inSyncReplicas: currentPartition.inSyncReplicas.filter((replica) => allReplicas.includes(replica)),
    addingReplicas: replicas.filter((replica) => !originalReplicas.includes(replica)),
    removingReplicas,
  }
}
