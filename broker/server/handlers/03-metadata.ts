import { waitUntil } from '../../base/index.ts'
import {
  type MetadataRequest,
  type MetadataResponsePartitionInput,
  type MetadataResponseTopicInput,
  metadata,
} from '../../protocol/generated/metadata.ts'
import { errorCode, ZERO_UUID } from '../../protocol/index.ts'
import { CLUSTER_RESOURCE_NAME } from '../../security/index.ts'
import type { BrokerImage } from '../metadata/brokers.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { isLegalTopicName } from '../metadata/topic-name.ts'
import { NO_LEADER, offlineReplicas, type TopicImage } from '../metadata/topics.ts'
import {
  authorizedClusterOperations,
  authorizedOperations,
  OPERATIONS_NOT_REQUESTED,
} from './authorized-operations.ts'
import type { RequestContext } from './handler.ts'
import { isInternalTopic } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** First version in which null selects all topics. In v0, an empty list selects all topics. */
const FIRST_VERSION_WITH_NULL_TOPICS = 1

/**
 * First version that can look up topics by id. v10 and v11 have a field for topic ids, but brokers do not support it.
 */
const FIRST_VERSION_WITH_TOPIC_IDS = 12

/** A creation takes milliseconds. One that the controller refuses costs the client this time, and then gives the usual error. */
const CREATION_WAIT = { timeoutMs: 3_000, intervalMs: 5, maxIntervalMs: 100 }

const CREATION_ERRORS = [errorCode('UNKNOWN_TOPIC_OR_PARTITION'), errorCode('LEADER_NOT_AVAILABLE')]

/**
 * Metadata (key 3), v0-v13. Reads this broker's metadata image. If `topics` is null (or empty in v0), the response
 * contains all topics. From v1 onwards, an empty list selects no topics. If the client and the broker allow it, the
 * controller creates missing topics. The response still reports UNKNOWN_TOPIC_OR_PARTITION for these topics, and the
 * client retries, as in Apache Kafka. With `loupe.auto.create.topics.wait`, the response waits for them, as in Redpanda.
 */
export const metadataHandler = brokerHandler({
  api: metadata,
  versions: { min: 0, max: 13 },
  handle(request, context) {
    const { services, session, version } = context
    if (version < FIRST_VERSION_WITH_TOPIC_IDS && request.topics?.some(usesTopicId)) {
      const topics = request.topics.map(({ name, topicId }) =>
        topicError({ name: name ?? '', topicId, error: 'INVALID_REQUEST' }),
      )
      return { brokers: [], clusterId: null, controllerId: -1, topics }
    }
    const respond = () => ({
      brokers: reachableBrokers(services).map((broker) => endpointOf(broker, session.listener)),
      clusterId: services.clusterId,
      controllerId: controllerIdToReport(services),
      topics: describeRequestedTopics(request, context),
      clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
        ? authorizedClusterOperations(session)
        : OPERATIONS_NOT_REQUESTED,
    })
    const response = respond()
    const { autoCreateTopics, waitsForCreatedTopics } = services.configs.broker
    if (!waitsForCreatedTopics || !autoCreateTopics || !request.allowAutoTopicCreation) return response
    const createdNames = response.topics
      .filter((topic) => CREATION_ERRORS.includes(topic.errorCode ?? 0))
      .map(({ name }) => name ?? '')
    if (createdNames.length === 0) return response
    const areCreated = () => createdNames.every((name) => services.image.topics.get(name) !== undefined)
    return waitUntil(areCreated, { ...CREATION_WAIT, clock: services.runtime.clock }).then(respond)
  },
})

/**
 * Returns all brokers that are not fenced. If all brokers are fenced, for example after the computer was
 * suspended, returns this broker. If the response listed no brokers, clients would fail instead of retrying.
 */
export function reachableBrokers({
  image,
  brokerId,
}: Pick<BrokerServices, 'image' | 'brokerId'>): BrokerImage[] {
  const unfencedBrokers = image.unfencedBrokers()
  const localBroker = image.brokers.get(brokerId)
  return unfencedBrokers.length > 0 || localBroker === undefined ? unfencedBrokers : [localBroker]
}

/**
 * Returns the id of a live broker to report as the controller. Kafka with KRaft does the same, because clients cannot
 * connect to the real controller.
 */
function controllerIdToReport({ image, brokerId }: BrokerServices): number {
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

function usesTopicId({ name, topicId }: { readonly name: string | null; readonly topicId: string }): boolean {
  return name === null || topicId !== ZERO_UUID
}

function describeRequestedTopics(
  request: MetadataRequest,
  { services, session, version, clientId }: RequestContext<BrokerServices>,
): MetadataResponseTopicInput[] {
  const { image } = services
  const selectsAllTopics =
    request.topics === null || (version < FIRST_VERSION_WITH_NULL_TOPICS && request.topics.length === 0)
  const authorizedOperationsOf = ({ name }: Pick<TopicImage, 'name'>) =>
    request.includeTopicAuthorizedOperations
      ? authorizedOperations(session, 'TOPIC', name)
      : OPERATIONS_NOT_REQUESTED
  const isAuthorizedToDescribe = (name: string) => session.authorize('DESCRIBE', 'TOPIC', name)
  if (selectsAllTopics) {
    const topics = Array.from(image.topics.all()).filter(({ name }) => isAuthorizedToDescribe(name))
    services.lookups.addListing(
      { session, clientId },
      topics.map(({ name }) => name),
      services.runtime.clock,
    )
    return topics.map((topic) => describeTopic(image, topic, authorizedOperationsOf(topic)))
  }
  const requestedTopics = request.topics ?? []
  const requestedTopicIds = new Set(
    requestedTopics.map(({ topicId }) => topicId).filter((topicId) => topicId !== ZERO_UUID),
  )
  if (requestedTopicIds.size > 0) {
    // If any requested topic has an id, the broker ignores all topic names. In such a request, clients send null or
    // empty names.
    return Array.from(requestedTopicIds, (topicId) => {
      const topic = image.topics.getById(topicId)
      if (topic === undefined) return topicError({ name: null, topicId, error: 'UNKNOWN_TOPIC_ID' })
      if (!isAuthorizedToDescribe(topic.name))
        return topicError({ name: null, topicId, error: 'TOPIC_AUTHORIZATION_FAILED' })
      return describeTopic(image, topic, authorizedOperationsOf(topic))
    })
  }
  const isAutoCreationEnabled = request.allowAutoTopicCreation && services.configs.broker.autoCreateTopics
  const missingTopics: string[] = []
  const responses = Array.from(new Set(requestedTopics.map(({ name }) => name)), (name) => {
    const topicId = ZERO_UUID
    if (name === null) return topicError({ name: '', topicId, error: 'INVALID_REQUEST' })
    // An unauthorized client gets the same error for existing and missing topics, so it cannot learn which topics
    // exist.
    if (!isAuthorizedToDescribe(name))
      return { ...topicError({ name, topicId, error: 'TOPIC_AUTHORIZATION_FAILED' }), isInternal: false }
    const topic = image.topics.get(name)
    if (topic !== undefined) return describeTopic(image, topic, authorizedOperationsOf(topic))
    if (isAutoCreationEnabled && !isAuthorizedToCreate(name, session))
      return topicError({ name, topicId, error: 'TOPIC_AUTHORIZATION_FAILED' })
    if (isLegalTopicName(name)) missingTopics.push(name)
    // librdkafka fails its records at once if a topic that it knew is unknown, although the topic is being created.
    if (isAutoCreationEnabled && services.lookups.resetTopics.has(name))
      return topicError({ name, topicId, error: 'LEADER_NOT_AVAILABLE' })
    const error = isLegalTopicName(name) ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION'
    return {
      ...topicError({ name, topicId, error }),
      topicAuthorizedOperations: authorizedOperationsOf({ name }),
    }
  })
  if (isAutoCreationEnabled && missingTopics.length > 0) services.requestTopicCreation(missingTopics)
  services.lookups.addRequest(
    { session, clientId },
    {
      names: requestedTopics.map(({ name }) => name ?? ''),
      missing: isAutoCreationEnabled ? [] : missingTopics,
    },
    services.runtime.clock,
  )
  return responses
}

/** Returns true if the client is authorized to create the topic. */
/** True if the client may create this topic, also automatically. */
export function isAuthorizedToCreate(name: string, session: Session): boolean {
  return (
    session.authorize('CREATE', 'CLUSTER', CLUSTER_RESOURCE_NAME) ||
    session.authorize('CREATE', 'TOPIC', name)
  )
}

function topicError(failure: {
  readonly name: string | null
  readonly topicId: string
  readonly error:
    | 'UNKNOWN_TOPIC_ID'
    | 'UNKNOWN_TOPIC_OR_PARTITION'
    | 'INVALID_TOPIC_EXCEPTION'
    | 'INVALID_REQUEST'
    | 'LEADER_NOT_AVAILABLE'
    | 'TOPIC_AUTHORIZATION_FAILED'
}): MetadataResponseTopicInput {
  return {
    errorCode: errorCode(failure.error),
    name: failure.name,
    topicId: failure.topicId,
    isInternal: failure.name !== null && isInternalTopic(failure.name),
    partitions: [],
    topicAuthorizedOperations: OPERATIONS_NOT_REQUESTED,
  }
}

function describeTopic(
  image: ClusterImage,
  topic: TopicImage,
  operations: number,
): MetadataResponseTopicInput {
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
