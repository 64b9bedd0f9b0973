/**
 * AssignReplicasToDirs: a broker reports the log directory of each replica. The functions are pure: their result
 * depends only on the metadata image and the request. The response has a separate result for each partition. Source:
 * KIP-858.
 */

import type {
  AssignReplicasToDirsRequest,
  AssignReplicasToDirsResponseDirectoryInput,
} from '../../protocol/generated/assign-replicas-to-dirs.ts'
import {
  type ErrorName,
  errorCode,
  KafkaError,
  type MetadataRecord,
  type Uuid,
} from '../../protocol/index.ts'
import { type BrokerImage, isDirectoryOnline } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { directoryOf, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import type { Decision } from './decision.ts'
import { createLeaderEligibilityCheck, type ElectionPolicy } from './elections.ts'
import { partitionChangeRecords } from './partition-change.ts'

/**
 * Stores the log directories that a broker reports for its replicas. If a reported directory has already failed, the
 * replicas in that directory lose leadership and leave the ISR. @throws KafkaError
 * BROKER_ID_NOT_REGISTERED or STALE_BROKER_EPOCH if the request does not match a current registration.
 */
export function assignReplicasToDirectories(
  image: ClusterImage,
  request: AssignReplicasToDirsRequest,
  policy: ElectionPolicy,
): Decision<readonly AssignReplicasToDirsResponseDirectoryInput[]> {
  const broker = image.brokers.get(request.brokerId)
  if (broker === undefined) {
    throw new KafkaError('BROKER_ID_NOT_REGISTERED', `Broker ${request.brokerId} is not registered`)
  }
  if (broker.brokerEpoch !== request.brokerEpoch) {
    throw new KafkaError(
      'STALE_BROKER_EPOCH',
      `Broker ${request.brokerId} has been registered again in the meantime`,
    )
  }
  const records: MetadataRecord[] = []
  const seenPartitionKeys = new Set<string>()
  const assignDirectory = (topicId: Uuid, partitionIndex: number, directoryId: Uuid): ErrorName | null => {
    const topic = image.topics.getById(topicId)
    const partitionBefore = topic?.partitions[partitionIndex]
    if (topic === undefined) return 'UNKNOWN_TOPIC_ID'
    if (partitionBefore === undefined) return 'UNKNOWN_TOPIC_OR_PARTITION'
    if (!partitionBefore.replicas.includes(request.brokerId)) return 'NOT_LEADER_OR_FOLLOWER'
    const key = `${topicId}/${partitionIndex}`
    if (seenPartitionKeys.has(key)) return 'INVALID_REQUEST' // The request contains the partition twice.
    seenPartitionKeys.add(key)
    records.push(...assignmentRecords(image, { broker, topic, partitionBefore, directoryId }, policy))
    return null
  }
  const response = request.directories.map(({ id, topics }) => ({
    id,
    topics: topics.map(({ topicId, partitions }) => ({
      topicId,
      partitions: partitions.map(({ partitionIndex }) => {
        const error = assignDirectory(topicId, partitionIndex, id)
        return { partitionIndex, errorCode: error === null ? 0 : errorCode(error) }
      }),
    })),
  }))
  return { records, response }
}

function assignmentRecords(
  image: ClusterImage,
  assignment: {
    readonly broker: BrokerImage
    readonly topic: TopicImage
    readonly partitionBefore: PartitionImage
    readonly directoryId: Uuid
  },
  policy: ElectionPolicy,
): MetadataRecord[] {
  const { broker, topic, partitionBefore, directoryId } = assignment
  const { brokerId } = broker
  if (directoryOf(partitionBefore, brokerId) === directoryId) return []
  const settings = policy(topic.name)
  const isDirectoryOffline = !isDirectoryOnline(broker, directoryId)
  const remainingIsr = partitionBefore.inSyncReplicas.filter((replica) => replica !== brokerId)
  const keepsLastIsrMember = remainingIsr.length === 0 && !settings.isElrEnabled
  return partitionChangeRecords({
    topic,
    before: partitionBefore,
    requestedFields: {
      directories: partitionBefore.replicas.map((replica, index) =>
        replica === brokerId
          ? directoryId
          : (partitionBefore.directories[index] ?? directoryOf(partitionBefore, replica)),
      ),
      ...(isDirectoryOffline && !keepsLastIsrMember ? { inSyncReplicas: remainingIsr } : {}),
    },
    election: 'online',
    canLead: createLeaderEligibilityCheck(image),
    settings,
  })
}
