import type { BrokerImage } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { isLegalTopicName } from '../metadata/topic-name.ts'
import { NO_LEADER, offlineReplicas, type TopicImage } from '../metadata/topics.ts'
import { CLUSTER_NAME } from '../security/acl.ts'
import {
  type MetadataRequest,
  type MetadataResponsePartitionInput,
  type MetadataResponseTopicInput,
  metadata,
} from '../wire/generated/metadata.ts'
import { errorCode } from '../wire/kafka-error.ts'
import { ZERO_UUID } from '../wire/reader.ts'
import { authorizedOperations, clusterOperations, OPERATIONS_NOT_REQUESTED } from './authorized-operations.ts'
import type { RequestContext } from './handler.ts'
import { isInternalTopic } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** In v0, an empty list selects all topics. */
const FIRST_VERSION_WITH_NULL_TOPICS = 1

/** v10 and v11 have a field for topic ids, but brokers ignore it. */
const FIRST_VERSION_WITH_TOPIC_IDS = 12

/**
 * Metadata (key 3), v0-v13. Reads this broker's metadata image. With null topics (v0: an empty list), the
 * response contains all topics. With an empty list, it contains no topics. If the client and the broker allow
 * it, the controller creates missing topics. The client then receives UNKNOWN_TOPIC_OR_PARTITION and retries,
 * as in Apache Kafka.
 */
export const metadataHandler = brokerHandler({
  api: metadata,
  versions: { min: 0, max: 13 },
  handle(request, context) {
    const { services, session } = context
    return {
      brokers: reachableBrokers(services).map((broker) => endpointOf(broker, session.listener)),
      clusterId: services.clusterId,
      controllerId: anyBrokerId(services),
      topics: topicsFor(request, context),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? clusterOperations(session)
        : OPERATIONS_NOT_REQUESTED,
    }
  },
})

/**
 * Returns all brokers that are not fenced. If all brokers are fenced, for example after the computer was
 * suspended, returns this broker. With an empty list, clients would fail instead of retrying.
 */
export function reachableBrokers({
  image,
  brokerId,
}: Pick<BrokerServices, 'image' | 'brokerId'>): BrokerImage[] {
  const unfenced = image.unfencedBrokers()
  const localBroker = image.brokers.get(brokerId)
  return unfenced.length > 0 || localBroker === undefined ? unfenced : [localBroker]
}

/**
 * The controller in the response is any live broker, as in Kafka with KRaft, because clients cannot connect
 * to the real controller.
 */
function anyBrokerId({ image, brokerId }: BrokerServices): number {
  return image.brokers.get(brokerId)?.isFenced === false
    ? brokerId
    : (image.unfencedBrokers()[0]?.brokerId ?? -1)
}

/** The advertised address of a broker on a listener. */
export function endpointOf(
  broker: BrokerImage,
  listener: string,
): {
  nodeId: number
  host: string
  port: number
  rack: string | null
} {
  const endpoint = broker.endpoints.find(({ name }) => name === listener)
  return { nodeId: broker.brokerId, host: endpoint?.host ?? '', port: endpoint?.port ?? 0, rack: broker.rack }
}

function topicsFor(
  request: MetadataRequest,
  { services, session, version }: RequestContext<BrokerServices>,
): MetadataResponseTopicInput[] {
  const { image } = services
  const isAll =
    request.topics === null || (version < FIRST_VERSION_WITH_NULL_TOPICS && request.topics.length === 0)
  const operationsOn = ({ name }: TopicImage) =>
    request.includeTopicAuthorizedOperations
      ? authorizedOperations(session, 'TOPIC', name)
      : OPERATIONS_NOT_REQUESTED
  const mayDescribe = (name: string) => session.authorize('DESCRIBE', 'TOPIC', name)
  if (isAll) {
    return Array.from(image.topics.all())
      .filter(({ name }) => mayDescribe(name))
      .map((topic) => describe(image, topic, operationsOn(topic)))
  }
  const requested = request.topics ?? []
  const ids = new Set(requested.map(({ topicId }) => topicId).filter((topicId) => topicId !== ZERO_UUID))
  if (version >= FIRST_VERSION_WITH_TOPIC_IDS && ids.size > 0) {
    // If any requested topic has an id, the broker reads only the ids. Clients then send null or empty names.
    return Array.from(ids, (topicId) => {
      const topic = image.topics.getById(topicId)
      if (topic === undefined) return topicError({ name: null, topicId, error: 'UNKNOWN_TOPIC_ID' })
      if (!mayDescribe(topic.name))
        return topicError({ name: null, topicId, error: 'TOPIC_AUTHORIZATION_FAILED' })
      return describe(image, topic, operationsOn(topic))
    })
  }
  const mayCreate = request.allowAutoTopicCreation && services.configs.broker.autoCreateTopics
  const missing: string[] = []
  const responses = requested.map(({ name, topicId }) => {
    if (name === null || topicId !== ZERO_UUID) {
      return topicError({ name: name ?? '', topicId, error: 'INVALID_REQUEST' })
    }
    // An unauthorized client gets the same error for existing and missing topics, so it cannot learn which topics
    // exist.
    if (!mayDescribe(name))
      return topicError({ name, topicId: ZERO_UUID, error: 'TOPIC_AUTHORIZATION_FAILED' })
    const topic = image.topics.get(name)
    if (topic !== undefined) return describe(image, topic, operationsOn(topic))
    if (!isLegalTopicName(name))
      return topicError({ name, topicId: ZERO_UUID, error: 'INVALID_TOPIC_EXCEPTION' })
    if (mayCreate && !isCreatable(name, session))
      return topicError({ name, topicId: ZERO_UUID, error: 'TOPIC_AUTHORIZATION_FAILED' })
    missing.push(name)
    return topicError({ name, topicId: ZERO_UUID, error: 'UNKNOWN_TOPIC_OR_PARTITION' })
  })
  if (mayCreate && missing.length > 0) services.requestTopics(missing)
  return responses
}

/** Returns true if the client is authorized to create the topic. */
function isCreatable(name: string, session: Session): boolean {
  return session.authorize('CREATE', 'CLUSTER', CLUSTER_NAME) || session.authorize('CREATE', 'TOPIC', name)
}

function topicError(failed: {
  readonly name: string | null
  readonly topicId: string
  readonly error:
    | 'UNKNOWN_TOPIC_ID'
    | 'UNKNOWN_TOPIC_OR_PARTITION'
    | 'INVALID_TOPIC_EXCEPTION'
    | 'INVALID_REQUEST'
    | 'TOPIC_AUTHORIZATION_FAILED'
}): MetadataResponseTopicInput {
  return {
    errorCode: errorCode(failed.error),
    name: failed.name,
    topicId: failed.topicId,
    isInternal: failed.name !== null && isInternalTopic(failed.name),
    partitions: [],
    topicAuthorizedOperations: OPERATIONS_NOT_REQUESTED,
  }
}

function describe(image: ClusterImage, topic: TopicImage, operations: number): MetadataResponseTopicInput {
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    partitions: topic.partitions.map((partition): MetadataResponsePartitionInput => {
      const hasLeader = partition.leaderId !== NO_LEADER
      return {
        errorCode: hasLeader ? 0 : errorCode('LEADER_NOT_AVAILABLE'),
        partitionIndex: partition.partition,
        leaderId: partition.leaderId,
        leaderEpoch: partition.leaderEpoch,
        replicaNodes: partition.replicas,
        isrNodes: partition.inSyncReplicas,
        offlineReplicas: offlineReplicas(partition, image.brokers),
      }
    }),
    topicAuthorizedOperations: operations,
  }
}
