/**
 * ElectLeaders: an operator requests preferred or unclean elections. The functions are pure: their result depends only
 * on the metadata image and the request.
 */

import type {
  ElectLeadersRequest,
  ElectLeadersResponsePartitionResultInput,
  ElectLeadersResponseReplicaElectionResultInput,
} from '../../protocol/generated/elect-leaders.ts'
import { type ErrorName, errorCode, KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import type { Decision } from './decision.ts'
import { createLeaderEligibilityCheck, type ElectionPolicy } from './elections.ts'
import { partitionChangeRecords } from './partition-change.ts'

/** Values of `electionType` in an ElectLeaders request. */
const PREFERRED_ELECTION = 0
const UNCLEAN_ELECTION = 1

/**
 * Elects leaders for the requested partitions, or for all partitions. If the request is for all partitions,
 * the response contains only partitions that need an election.
 */
export function electLeaders(
  image: ClusterImage,
  request: ElectLeadersRequest,
  policy: ElectionPolicy,
): Decision<readonly ElectLeadersResponseReplicaElectionResultInput[]> {
  if (request.electionType !== PREFERRED_ELECTION && request.electionType !== UNCLEAN_ELECTION)
    throw new KafkaError('INVALID_REQUEST', `Unknown election type ${request.electionType}`)
  // A partition that the request repeats has one election.
  const recordsByPartition = new Map<string, readonly MetadataRecord[]>()
  const isForAllPartitions = request.topicPartitions === null
  const requestedTopics =
    request.topicPartitions ??
    Array.from(image.topics.all(), (topic) => ({
      topic: topic.name,
      partitions: topic.partitions.map(({ partition }) => partition),
    }))
  const response = requestedTopics.map(({ topic, partitions }) => ({
    topic,
    partitionResult: partitions.flatMap((partition): ElectLeadersResponsePartitionResultInput[] => {
      const outcome = electPartitionLeader(
        image,
        { topic, partition, electionType: request.electionType },
        policy,
      )
      recordsByPartition.set(`${partition} ${topic}`, outcome.records)
      if (isForAllPartitions && outcome.error === 'ELECTION_NOT_NEEDED') return []
      const code = outcome.error === null ? 0 : errorCode(outcome.error)
      return [{ partitionId: partition, errorCode: code, errorMessage: outcome.message }]
    }),
  }))
  return { records: [...recordsByPartition.values()].flat(), response }
}

interface ElectionOutcome {
  readonly records: readonly MetadataRecord[]
  readonly error: ErrorName | null
  readonly message: string | null
}

function electPartitionLeader(
  image: ClusterImage,
  electionRequest: { readonly topic: string; readonly partition: number; readonly electionType: number },
  policy: ElectionPolicy,
): ElectionOutcome {
  const topic = image.topics.get(electionRequest.topic)
  const partitionBefore = topic?.partitions[electionRequest.partition]
  if (topic === undefined || partitionBefore === undefined) {
    return failedElection(
      'UNKNOWN_TOPIC_OR_PARTITION',
      `Partition ${electionRequest.topic}-${electionRequest.partition} does not exist`,
    )
  }
  const isPreferred = electionRequest.electionType === PREFERRED_ELECTION
  const isElectionNeeded = isPreferred
    ? partitionBefore.leaderId !== partitionBefore.replicas[0]
    : partitionBefore.leaderId === NO_LEADER
  if (!isElectionNeeded)
    return failedElection('ELECTION_NOT_NEEDED', 'The partition already has the requested leader')
  const records = partitionChangeRecords({
    topic,
    before: partitionBefore,
    election: isPreferred ? 'preferred' : 'unclean',
    canLead: createLeaderEligibilityCheck(image),
    settings: policy(topic.name),
  })
  const changeRecord = records[0]
  const leaderId = changeRecord?.type === 'PartitionChangeRecord' ? changeRecord.leader : NO_LEADER
  const isLeaderElected = isPreferred ? leaderId === partitionBefore.replicas[0] : leaderId >= 0
  if (isLeaderElected) return { records, error: null, message: null }
  return isPreferred
    ? failedElection('PREFERRED_LEADER_NOT_AVAILABLE', 'The preferred leader is offline or not in sync')
    : failedElection('ELIGIBLE_LEADERS_NOT_AVAILABLE', 'No replica is online')
}

function failedElection(error: ErrorName, message: string): ElectionOutcome {
  return { records: [], error, message }
}
