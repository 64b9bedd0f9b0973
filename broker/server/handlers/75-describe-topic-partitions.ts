import {
  type DescribeTopicPartitionsRequest,
  type DescribeTopicPartitionsResponseTopicInput,
  describeTopicPartitions,
} from '../../protocol/generated/describe-topic-partitions.ts'
import { type ErrorName, errorCode, KafkaError, ZERO_UUID } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { isLegalTopicName } from '../metadata/topic-name.ts'
import { NO_LEADER, offlineReplicas, type PartitionImage, type TopicImage } from '../metadata/topics.ts'
import { authorizedOperations } from './authorized-operations.ts'
import { isInternalTopic } from './internal-topics.ts'
import { brokerHandler } from './services.ts'
import type { Session } from './session.ts'
import { splitBy } from './split-by.ts'

/**
 * DescribeTopicPartitions (key 75), v0: returns topics in pages, sorted by name. Each partition includes its eligible
 * leader replicas (KIP-966). Both the request and a broker config limit the number of partitions per page. `nextCursor`
 * in the response points to the first partition of the next page.
 */
export const describeTopicPartitionsHandler = brokerHandler({
  api: describeTopicPartitions,
  versions: { min: 0, max: 0 },
  handle(request, { services: { image, configs }, session }) {
    const { cursor } = request
    if (cursor !== null && cursor.partitionIndex < 0) {
      throw new KafkaError('INVALID_REQUEST', 'The cursor has a negative partition index')
    }
    if (
      cursor !== null &&
      request.topics.length > 0 &&
      !request.topics.some(({ name }) => name === cursor.topicName)
    )
      throw new KafkaError(
        'INVALID_REQUEST',
        `The request does not list ${cursor.topicName}, the topic of its cursor`,
      )
    let remainingPartitionCount = Math.max(
      1,
      Math.min(request.responsePartitionLimit, configs.broker.maxDescribedPartitions),
    )
    const [names, deniedNames] = splitBy(topicNamesToDescribe(image, request), (name) =>
      session.authorize('DESCRIBE', 'TOPIC', name),
    )
    const topics: DescribeTopicPartitionsResponseTopicInput[] = []
    // If the client asks for all topics, the response contains only the topics that it is authorized to describe.
    const deniedTopics = (request.topics.length > 0 ? deniedNames : []).map((name) =>
      failedTopic(name, 'TOPIC_AUTHORIZATION_FAILED'),
    )
    const page = (nextCursor: typeof cursor) => ({ topics: [...topics, ...deniedTopics], nextCursor })
    for (const name of names) {
      if (remainingPartitionCount === 0) return page({ topicName: name, partitionIndex: 0 })
      const firstPartition = name === cursor?.topicName ? cursor.partitionIndex : 0
      const topic = image.topics.get(name)
      if (topic === undefined) {
        const error = isLegalTopicName(name) ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION'
        topics.push({
          ...failedTopic(name, error),
          isInternal: isInternalTopic(name),
          topicAuthorizedOperations: authorizedOperations(session, 'TOPIC', name),
        })
        continue
      }
      const partitions = topic.partitions.slice(firstPartition, firstPartition + remainingPartitionCount)
      remainingPartitionCount -= partitions.length
      topics.push({
        ...describeTopic(topic, session),
        partitions: partitions.map((partition) => describePartition(image, partition)),
      })
      const nextPartition = firstPartition + partitions.length
      if (nextPartition < topic.partitions.length)
        return page({ topicName: name, partitionIndex: nextPartition })
    }
    return page(null)
  },
  fail: (error, { topics }) => ({
    topics: topics.map(({ name }) => failedTopic(name, error.errorName)),
    nextCursor: null,
  }),
})

/** Returns the requested topic names, or all topic names, starting at the cursor. */
function topicNamesToDescribe(
  image: ClusterImage,
  { topics, cursor }: DescribeTopicPartitionsRequest,
): readonly string[] {
  const names =
    topics.length > 0 ? topics.map(({ name }) => name) : Array.from(image.topics.all(), ({ name }) => name)
  const sortedNames = [...new Set(names)].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0))
  return cursor === null ? sortedNames : sortedNames.filter((name) => name >= cursor.topicName)
}

function failedTopic(name: string, error: ErrorName): DescribeTopicPartitionsResponseTopicInput {
  return {
    errorCode: errorCode(error),
    name,
    topicId: ZERO_UUID,
    isInternal: false,
    partitions: [],
  }
}

function describeTopic(topic: TopicImage, session: Session) {
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    topicAuthorizedOperations: authorizedOperations(session, 'TOPIC', topic.name),
  }
}

function describePartition(image: ClusterImage, partition: PartitionImage) {
  return {
    errorCode: partition.leaderId === NO_LEADER ? errorCode('LEADER_NOT_AVAILABLE') : 0,
    partitionIndex: partition.partition,
    leaderId: partition.leaderId,
    leaderEpoch: partition.leaderEpoch,
    replicaNodes: partition.replicas,
    isrNodes: partition.inSyncReplicas,
    eligibleLeaderReplicas: partition.eligibleLeaderReplicas,
    lastKnownElr: partition.lastKnownLeaders,
    offlineReplicas: offlineReplicas(partition, image.brokers),
  }
}
