/** AlterPartition: a leader proposes new in-sync replicas. The functions are pure: they decide based on the metadata image and the request. */

import { isDirectoryOnline, isEligible } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { directoryOf, type PartitionImage } from '../metadata/topics.ts'
import type {
  AlterPartitionRequest,
  AlterPartitionRequestPartition,
  AlterPartitionResponsePartitionInput,
  AlterPartitionResponseTopicInput,
} from '../wire/generated/alter-partition.ts'
import { errorCode, KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import type { Decision } from './decision.ts'
import { type ElectionPolicy, leaderCheck } from './elections.ts'
import { partitionChangeRecords } from './partition-change.ts'

/** Placeholder for request versions without broker epochs. It matches every epoch. */
const ANY_EPOCH = -1

/**
 * Checks and records the proposed in-sync replicas. Each partition has its own result. @throws KafkaError
 * STALE_BROKER_EPOCH if the broker has registered again since it sent the request.
 */
export function alterPartitions(
  image: ClusterImage,
  request: AlterPartitionRequest,
  policy: ElectionPolicy,
): Decision<readonly AlterPartitionResponseTopicInput[]> {
  const sender = image.brokers.get(request.brokerId)
  if (sender === undefined || sender.brokerEpoch !== request.brokerEpoch) {
    throw new KafkaError(
      'STALE_BROKER_EPOCH',
      `Broker ${request.brokerId} has been registered again in the meantime`,
    )
  }
  const records: MetadataRecord[] = []
  const response = request.topics.map(({ topicId, partitions }) => {
    const topic = image.topics.getById(topicId)
    return {
      topicId,
      partitions: partitions.map((requested): AlterPartitionResponsePartitionInput => {
        const before = topic?.partitions[requested.partitionIndex]
        if (topic === undefined) return rejectedProposal(requested, 'UNKNOWN_TOPIC_ID')
        if (before === undefined) return rejectedProposal(requested, 'UNKNOWN_TOPIC_OR_PARTITION')
        const error = checkProposal(image, before, { requested, leaderId: request.brokerId })
        if (error !== null) return rejectedProposal(requested, error)
        const change = partitionChangeRecords({
          topic,
          before,
          requested: { inSyncReplicas: proposedReplicas(requested).map(({ brokerId }) => brokerId) },
          election: 'online',
          canLead: leaderCheck(image),
          settings: policy(topic.name),
        })
        records.push(...change)
        return {
          partitionIndex: before.partition,
          errorCode: 0,
          leaderId: before.leaderId,
          leaderEpoch: before.leaderEpoch,
          isr: proposedReplicas(requested).map(({ brokerId }) => brokerId),
          partitionEpoch: before.partitionEpoch + (change.length > 0 ? 1 : 0),
        }
      }),
    }
  })
  return { records, response }
}

function checkProposal(
  image: ClusterImage,
  before: PartitionImage,
  { requested, leaderId }: { readonly requested: AlterPartitionRequestPartition; readonly leaderId: number },
): ErrorName | null {
  if (before.leaderId !== leaderId) return 'INVALID_REQUEST'
  if (requested.leaderEpoch < before.leaderEpoch) return 'FENCED_LEADER_EPOCH'
  if (requested.leaderEpoch > before.leaderEpoch) return 'NOT_CONTROLLER'
  if (requested.partitionEpoch < before.partitionEpoch) return 'INVALID_UPDATE_VERSION'
  if (requested.partitionEpoch > before.partitionEpoch) return 'NOT_CONTROLLER'
  const members = proposedReplicas(requested)
  const ids = members.map(({ brokerId }) => brokerId)
  const hasNoDuplicates = new Set(ids).size === ids.length
  if (!hasNoDuplicates || !ids.includes(leaderId) || !ids.every((id) => before.replicas.includes(id))) {
    return 'INVALID_REQUEST'
  }
  const isAllEligible = members.every(({ brokerId, brokerEpoch }) => {
    const broker = image.brokers.get(brokerId)
    const isOnline = isEligible(broker) && isDirectoryOnline(broker, directoryOf(before, brokerId))
    return isOnline && (brokerEpoch === ANY_EPOCH || brokerEpoch === broker?.brokerEpoch)
  })
  return isAllEligible ? null : 'INELIGIBLE_REPLICA'
}

/** Returns the proposed in-sync replicas. Version 3 and later also contain their broker epochs. */
function proposedReplicas(requested: AlterPartitionRequestPartition) {
  if (requested.newIsrWithEpochs.length > 0) return requested.newIsrWithEpochs
  return requested.newIsr.map((brokerId) => ({ brokerId, brokerEpoch: ANY_EPOCH }))
}

function rejectedProposal(
  requested: AlterPartitionRequestPartition,
  error: ErrorName,
): AlterPartitionResponsePartitionInput {
  return {
    partitionIndex: requested.partitionIndex,
    errorCode: errorCode(error),
    leaderId: -1,
    leaderEpoch: -1,
    isr: [],
    partitionEpoch: -1,
  }
}
