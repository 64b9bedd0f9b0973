import {
  type FindCoordinatorResponseCoordinatorInput,
  findCoordinator,
} from '../../protocol/generated/find-coordinator.ts'
import { KafkaError } from '../../protocol/index.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import { isCoordinatorKey } from '../share/state-store.ts'
import { endpointOf } from './03-metadata.ts'
import type { RequestContext } from './handler.ts'
import { OFFSETS_TOPIC, SHARE_STATE_TOPIC, TRANSACTIONS_TOPIC } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/** First version in which one request can contain several coordinator keys. */
const FIRST_VERSION_WITH_KEY_LIST = 4

/** The key type for group ids. */
const GROUP_KEY_TYPE = 0

/** Key type of share partitions. A key consists of a group id, a topic id and a partition (KIP-932). */
const SHARE_KEY_TYPE = 2

const FIRST_VERSION_WITH_SHARE_KEYS = 6

/** The internal topic for each key type. */
const TOPIC_BY_KEY_TYPE: ReadonlyMap<number, string> = new Map([
  [GROUP_KEY_TYPE, OFFSETS_TOPIC],
  [1, TRANSACTIONS_TOPIC],
  [SHARE_KEY_TYPE, SHARE_STATE_TOPIC],
])

/**
 * FindCoordinator (key 10), v0-v6. Each key type has an internal topic, and each key maps to one partition of that
 * topic. The leader of this partition is the coordinator. The first request creates the internal topic. Until the
 * partition has a leader, the response is COORDINATOR_NOT_AVAILABLE and clients retry, as in Apache Kafka.
 */
export const findCoordinatorHandler = brokerHandler({
  api: findCoordinator,
  versions: { min: 0, max: 6 },
  handle(request, context) {
    const { version } = context
    if (version >= FIRST_VERSION_WITH_KEY_LIST) {
      return {
        coordinators: request.coordinatorKeys.map((key) => findCoordinatorOf(context, { ...request, key })),
      }
    }
    const { key: _key, ...coordinator } = findCoordinatorOf(context, request)
    return coordinator
  },
})

function findCoordinatorOf(
  { services, session, version }: RequestContext<BrokerServices>,
  { key, keyType }: { readonly key: string; readonly keyType: number },
): FindCoordinatorResponseCoordinatorInput {
  try {
    const topicName = TOPIC_BY_KEY_TYPE.get(keyType)
    if (topicName === undefined) {
      throw new KafkaError('INVALID_REQUEST', `Key type ${keyType} is not supported`)
    }
    if (keyType === SHARE_KEY_TYPE && version < FIRST_VERSION_WITH_SHARE_KEYS)
      throw new KafkaError(
        'INVALID_REQUEST',
        `Share partitions need version ${FIRST_VERSION_WITH_SHARE_KEYS}`,
      )
    requireAuthorization(session, keyType, key)
    if (keyType === SHARE_KEY_TYPE && !isCoordinatorKey(key))
      throw new KafkaError('INVALID_REQUEST', 'The key does not identify a share partition')
    const topic = services.image.topics.get(topicName)
    if (topic === undefined) {
      services.requestTopicCreation([topicName])
      throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
    }
    const partition = topic.partitions[partitionForKey(services.image, topicName, key)]
    const broker = partition === undefined ? undefined : services.image.brokers.get(partition.leaderId)
    if (broker === undefined || broker.isFenced) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
    const { nodeId, host, port } = endpointOf(broker, session.listener)
    return { key, nodeId, host, port, errorCode: 0, errorMessage: null }
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return { key, nodeId: -1, host: '', port: -1, errorCode: error.code, errorMessage: error.message }
  }
}

/** @throws KafkaError if the client is not authorized to look up the coordinator of this key. */
function requireAuthorization(session: Session, keyType: number, key: string): void {
  if (keyType === SHARE_KEY_TYPE) session.requireCluster('CLUSTER_ACTION')
  else session.require('DESCRIBE', keyType === GROUP_KEY_TYPE ? 'GROUP' : 'TRANSACTIONAL_ID', key)
}
