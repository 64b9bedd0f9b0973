/**
 * AlterPartition: a leader proposes new in-sync replicas. The functions are pure: their result depends only on the
 * metadata image and the request.
 */

import type {
  AlterPartitionRequest,
  AlterPartitionRequestPartition,
  AlterPartitionResponsePartitionInput,
  AlterPartitionResponseTopicInput,
} from '../../protocol/generated/alter-partition.ts'
import { type ErrorName, errorCode, KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { isDirectoryOnline, isEligibleBroker } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { directoryOf, type PartitionImage } from '../metadata/topics.ts'
import type { Decision } from './decision.ts'
import { createLeaderEligibilityCheck, type ElectionPolicy } from './elections.ts'
import { partitionChangeRecords } from './partition-change.ts'

/** A wildcard that matches every broker epoch. It is used for request versions that do not contain broker epochs. */
const ANY_EPOCH = -1

/**
 * Validates and applies the proposed ISR changes. The response has a separate result for each partition. @throws
 * KafkaError STALE_BROKER_EPOCH if the broker has registered again since it sent the request.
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
      partitions: partitions.map((proposal): AlterPartitionResponsePartitionInput => {
        const currentPartition = topic?.partitions[proposal.partitionIndex]
        if (topic === undefined) return rejectedProposal(proposal, 'UNKNOWN_TOPIC_ID')
        if (currentPartition === undefined) return rejectedProposal(proposal, 'UNKNOWN_TOPIC_OR_PARTITION')
        const error = findProposalError(image, currentPartition, { proposal, leaderId: request.brokerId })
        if (error !== null) return rejectedProposal(proposal, error)
        const changeRecords = partitionChangeRecords({
          topic,
          before: currentPartition,
          requestedFields: { inSyncReplicas: proposedReplicas(proposal).map(({ brokerId }) => brokerId) },
          election: 'online',
          canLead: createLeaderEligibilityCheck(image),
          settings: policy(topic.name),
        })
        records.push(...changeRecords)
        return {
          partitionIndex: currentPartition.partition,
          errorCode: 0,
          leaderId: currentPartition.leaderId,
          leaderEpoch: currentPartition.leaderEpoch,
          isr: proposedReplicas(proposal).map(({ brokerId }) => brokerId),
          partitionEpoch: currentPartition.partitionEpoch + (changeRecords.length > 0 ? 1 : 0),
        }
      }),
    }
  })
  return { records, response }
}

function findProposalError(
  image: ClusterImage,
  currentPartition: PartitionImage,
  { proposal, leaderId }: { readonly proposal: AlterPartitionRequestPartition; readonly leaderId: number },
): ErrorName | null {
  if (currentPartition.leaderId !== leaderId) return 'INVALID_REQUEST'
  if (proposal.leaderEpoch < currentPartition.leaderEpoch) return 'FENCED_LEADER_EPOCH'
  if (proposal.leaderEpoch > currentPartition.leaderEpoch) return 'NOT_CONTROLLER'
  if (proposal.partitionEpoch < currentPartition.partitionEpoch) return 'INVALID_UPDATE_VERSION'
  if (proposal.partitionEpoch > currentPartition.partitionEpoch) return 'NOT_CONTROLLER'
  const proposedIsr = proposedReplicas(proposal)
  const proposedBrokerIds = proposedIsr.map(({ brokerId }) => brokerId)
  const hasNoDuplicates = new Set(proposedBrokerIds).size === proposedBrokerIds.length
  if (
    !hasNoDuplicates ||
    !proposedBrokerIds.includes(leaderId) ||
    !proposedBrokerIds.every((id) => currentPartition.replicas.includes(id))
  ) {
    return 'INVALID_REQUEST'
  }
  const areAllReplicasEligible = proposedIsr.every(({ brokerId, brokerEpoch }) => {
    const broker = image.brokers.get(brokerId)
    const isEligible =
      isEligibleBroker(broker) && isDirectoryOnline(broker, directoryOf(currentPartition, brokerId))
    return isEligible && (brokerEpoch === ANY_EPOCH || brokerEpoch === broker?.brokerEpoch)
  })
  return areAllReplicasEligible ? null : 'INELIGIBLE_REPLICA'
}

/**
 * Returns the proposed in-sync replicas. Since version 3, the request also contains the broker epoch of each replica.
 */
function proposedReplicas(proposal: AlterPartitionRequestPartition) {
  if (proposal.newIsrWithEpochs.length > 0) return proposal.newIsrWithEpochs
  return proposal.newIsr.map((brokerId) => ({ brokerId, brokerEpoch: ANY_EPOCH }))
}

function rejectedProposal(
  proposal: AlterPartitionRequestPartition,
  error: ErrorName,
): AlterPartitionResponsePartitionInput {
  return {
    partitionIndex: proposal.partitionIndex,
    errorCode: errorCode(error),
    leaderId: -1,
    leaderEpoch: -1,
    isr: [],
    partitionEpoch: -1,
  }
}
