import {
  type AddPartitionsToTxnRequestTransaction,
  addPartitionsToTxn,
} from '../../protocol/generated/add-partitions-to-txn.ts'
import { type ErrorName, errorCode, KafkaError } from '../../protocol/index.ts'
import { TRANSACTION_V2 } from '../transaction/transaction.ts'
import { isAuthorizedToCreate } from './03-metadata.ts'
import { isInternalTopic } from './internal-topics.ts'
import { type BrokerServices, brokerHandler } from './services.ts'

/** First version in which one request can contain several transactions. */
const FIRST_VERSION_WITH_TRANSACTION_LIST = 4

/** First version whose clients support PRODUCER_FENCED. */
const FIRST_VERSION_WITH_PRODUCER_FENCED = 2

/** The transaction protocol version in which the producer, not the broker, adds partitions to the transaction. */
const TRANSACTION_PROTOCOL_V1 = 1

const PARTITION_ERRORS: ReadonlySet<ErrorName> = new Set([
  'UNKNOWN_TOPIC_OR_PARTITION',
  'TOPIC_AUTHORIZATION_FAILED',
])

type Topics = readonly { readonly name: string; readonly partitions: readonly number[] }[]

/** Returns the error of one partition of a transaction, or NONE. */
type PartitionErrorLookup = (topic: string, partition: number) => ErrorName

/**
 * AddPartitionsToTxn (key 24), v0-v5. Up to v3, clients add partitions to their transaction. From v4 onwards, brokers
 * send this request to add partitions to several transactions, or to verify that the partitions were added.
 */
export const addPartitionsToTxnHandler = brokerHandler({
  api: addPartitionsToTxn,
  versions: { min: 0, max: 5 },
  async handle(request, { services, session, version }) {
    if (version >= FIRST_VERSION_WITH_TRANSACTION_LIST) {
      session.requireCluster('CLUSTER_ACTION')
      const responses = request.transactions.map(async (transaction) => ({
        transactionalId: transaction.transactionalId,
        topicResults: buildTopicResults(
          transaction.topics,
          await addOrVerify(services, transaction),
          transaction,
        ),
      }))
      return { errorCode: 0, resultsByTransaction: await Promise.all(responses) } // one promise per requested transaction
    }
    session.require('WRITE', 'TRANSACTIONAL_ID', request.v3AndBelowTransactionalId)
    const isAuthorized = (topic: string) =>
      !isInternalTopic(topic) && session.authorizeAndLog('WRITE', 'TOPIC', topic)
    if (
      !request.v3AndBelowTopics.every(({ name, partitions }) => partitions.length === 0 || isAuthorized(name))
    ) {
      const authorizationErrorOf: PartitionErrorLookup = (topic, partition) => {
        if (!isAuthorized(topic)) return 'TOPIC_AUTHORIZATION_FAILED'
        return services.image.topics.get(topic)?.partitions[partition] === undefined
          ? 'UNKNOWN_TOPIC_OR_PARTITION'
          : 'OPERATION_NOT_ATTEMPTED'
      }
      return {
        errorCode: 0,
        resultsByTopicV3AndBelow: buildTopicResults(request.v3AndBelowTopics, authorizationErrorOf),
      }
    }
    // After the reset of a test cluster, librdkafka repeats this request without the Metadata request that creates a topic.
    const resetTopics = request.v3AndBelowTopics
      .map(({ name }) => name)
      .filter(
        (name) => services.lookups.resetTopics.has(name) && services.image.topics.get(name) === undefined,
      )
      .filter((name) => services.configs.broker.autoCreateTopics && isAuthorizedToCreate(name, session))
    if (resetTopics.length > 0) services.requestTopicCreation(resetTopics)
    const errorOf = await addOrVerify(services, {
      transactionalId: request.v3AndBelowTransactionalId,
      producerId: request.v3AndBelowProducerId,
      producerEpoch: request.v3AndBelowProducerEpoch,
      topics: request.v3AndBelowTopics,
      verifyOnly: false,
      clientVersion: TRANSACTION_PROTOCOL_V1,
    })
    const errorForClient: PartitionErrorLookup = (topic, partition) => {
      const error = errorOf(topic, partition)
      return error === 'PRODUCER_FENCED' && version < FIRST_VERSION_WITH_PRODUCER_FENCED
        ? 'INVALID_PRODUCER_EPOCH'
        : error
    }
    return {
      errorCode: 0,
      resultsByTopicV3AndBelow: buildTopicResults(request.v3AndBelowTopics, errorForClient),
    }
  },
  fail: (error, request) => ({
    errorCode: error.code,
    resultsByTopicV3AndBelow: buildTopicResults(request.v3AndBelowTopics, () => error.errorName),
  }),
})

/**
 * Adds the partitions to the transaction atomically. With `verifyOnly`, only checks which of them are already in the
 * transaction.
 */
async function addOrVerify(
  services: BrokerServices,
  transaction: AddPartitionsToTxnRequestTransaction & { readonly clientVersion?: number },
): Promise<PartitionErrorLookup> {
  const { transactionalId, topics, producerId, producerEpoch } = transaction
  const producer = { producerId, producerEpoch }
  const partitionExists = (topic: string, partition: number) =>
    services.image.topics.get(topic)?.partitions[partition] !== undefined
  if (
    topics.some(({ name, partitions }) => !partitions.every((partition) => partitionExists(name, partition)))
  ) {
    return (topic, partition) =>
      partitionExists(topic, partition) ? 'OPERATION_NOT_ATTEMPTED' : 'UNKNOWN_TOPIC_OR_PARTITION'
  }
  try {
    if (transaction.verifyOnly) {
      const addedPartitions = await services.transactions.getTransactionPartitions(transactionalId, producer)
      return (topic, partition) =>
        addedPartitions.get(topic)?.has(partition) === true ? 'NONE' : 'TRANSACTION_ABORTABLE'
    }
    await services.transactions.addPartitions(transactionalId, producer, {
      partitions: mergeTopics(topics),
      clientTransactionVersion: transaction.clientVersion ?? TRANSACTION_V2,
    })
    return () => 'NONE'
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return () => error.errorName
  }
}

function buildTopicResults(
  topics: Topics,
  errorOf: PartitionErrorLookup,
  { verifyOnly } = { verifyOnly: false },
) {
  // Kafka repeats the request's own list if the coordinator has one result for the whole request.
  const hasPartitionResults =
    verifyOnly ||
    topics.some(({ name, partitions }) =>
      partitions.some((partition) => PARTITION_ERRORS.has(errorOf(name, partition))),
    )
  const entries = hasPartitionResults
    ? [...mergeTopics(topics)]
    : topics.map(({ name, partitions }) => [name, partitions] as const)
  return entries.map(([name, partitions]) => ({
    name,
    resultsByPartition: [...partitions].map((partitionIndex) => ({
      partitionIndex,
      partitionErrorCode: errorCode(errorOf(name, partitionIndex)),
    })),
  }))
}

/** A request can name a topic or a partition several times. Topics without partitions are left out. */
function mergeTopics(topics: Topics): Map<string, Set<number>> {
  const partitionsByTopic = new Map<string, Set<number>>()
  for (const { name, partitions } of topics)
    for (const partition of partitions)
      partitionsByTopic.set(name, (partitionsByTopic.get(name) ?? new Set<number>()).add(partition))
  return partitionsByTopic
}
