import { type TxnOffsetCommitRequest, txnOffsetCommit } from '../../protocol/generated/txn-offset-commit.ts'
import { clampInt64, type ErrorName, errorCode, KafkaError } from '../../protocol/index.ts'
import type { CommittingClient } from '../group/restore-refusal.ts'
import { partitionForKey } from '../replication/partition-for-key.ts'
import { OFFSETS_TOPIC } from './internal-topics.ts'
import { mergeTopicResults } from './merge-topic-results.ts'
import { type BrokerServices, brokerHandler } from './services.ts'
import type { Session } from './session.ts'

/**
 * First version in which the request itself adds the group's `__consumer_offsets` partition to the transaction
 * (KIP-890).
 */
const FIRST_VERSION_THAT_ADDS_PARTITION = 5

/** First request version that supports the TRANSACTION_ABORTABLE error. */
const FIRST_VERSION_WITH_TRANSACTION_ABORTABLE = 4

/** First version with topic ids, and with the errors GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (KIP-1319). */
const FIRST_VERSION_WITH_TOPIC_IDS = 6

const USE_DEFAULT_RETENTION_MS = -1

/**
 * The base sequence of a batch without sequence numbers. The group coordinator writes such batches on behalf of the
 * producer.
 */
const NO_SEQUENCE = -1

/** Retriable transaction verification errors. The client should retry with the same group coordinator. */
const RETRIABLE_ERRORS: ReadonlySet<ErrorName> = new Set([
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'BROKER_NOT_AVAILABLE',
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
  'UNKNOWN_TOPIC_OR_PARTITION',
])

/**
 * TxnOffsetCommit (key 28), v0-v6: stores offsets that are committed together with the transaction. From v5 onwards,
 * the request also adds the group's offsets partition to the transaction (KIP-890).
 */
export const txnOffsetCommitHandler = brokerHandler({
  api: txnOffsetCommit,
  versions: { min: 0, max: 6 },
  async handle(request, { services, session, clientId, version }) {
    const authorizationError = findAuthorizationError(request, session)
    const hasTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS
    const errorOf = (topic: string, partitionIndex: number): ErrorName | null => {
      if (authorizationError !== null) return authorizationError
      if (hasTopicIds && topic === '') return 'UNKNOWN_TOPIC_ID'
      if (!session.authorizeAndLog('READ', 'TOPIC', topic)) return 'TOPIC_AUTHORIZATION_FAILED'
      const partitionExists = services.image.topics.get(topic)?.partitions[partitionIndex] !== undefined
      return partitionExists ? null : 'UNKNOWN_TOPIC_OR_PARTITION'
    }
    // The metadata can change during the commit, so each partition is checked only once.
    const topics = request.topics.map(({ topicId, partitions, ...topic }) => {
      const name = hasTopicIds ? (services.image.topics.getById(topicId)?.name ?? '') : topic.name
      return {
        name,
        topicId,
        partitions: partitions.map((partition) => ({
          ...partition,
          error: errorOf(name, partition.partitionIndex),
        })),
      }
    })
    const offsets = topics.flatMap(({ name, partitions }) =>
      partitions
        .filter(({ error }) => error === null)
        .map((partition) => ({
          topic: name,
          partition: partition.partitionIndex,
          offset: partition.committedOffset,
          leaderEpoch: partition.committedLeaderEpoch,
          metadata: partition.committedMetadata ?? '',
        })),
    )
    const client = session.describeCommitter(clientId)
    const outcomes = offsets.length > 0 ? await commit(services, request, { offsets, version, client }) : []
    let outcomeIndex = 0
    const results = topics.map(({ name, topicId, partitions }) => ({
      name,
      topicId,
      partitions: partitions.map(({ partitionIndex, error }) => ({
        partitionIndex,
        errorCode: errorCode(error ?? outcomes[outcomeIndex++] ?? 'NONE'),
      })),
    }))
    if (authorizationError !== null) return { topics: results }
    const hasRefusals = topics.some(({ partitions }) => partitions.some(({ error }) => error !== null))
    return { topics: mergeTopicResults(results, { hasRefusals }) }
  },
})

/**
 * Returns an error if the client is not authorized to use the transactional id or the group. Otherwise, returns null.
 */
function findAuthorizationError(
  { transactionalId, groupId }: TxnOffsetCommitRequest,
  session: Session,
): ErrorName | null {
  if (!session.authorizeAndLog('WRITE', 'TRANSACTIONAL_ID', transactionalId))
    return 'TRANSACTIONAL_ID_AUTHORIZATION_FAILED'
  return session.authorizeAndLog('READ', 'GROUP', groupId) ? null : 'GROUP_AUTHORIZATION_FAILED'
}

async function commit(
  services: BrokerServices,
  request: TxnOffsetCommitRequest,
  input: {
    readonly offsets: Parameters<BrokerServices['groups']['commitInTransaction']>[2]
    readonly version: number
    readonly client: CommittingClient
  },
): Promise<readonly ErrorName[]> {
  const producer = { producerId: request.producerId, producerEpoch: request.producerEpoch }
  try {
    if (request.groupId === '') throw new KafkaError('INVALID_GROUP_ID')
    const assertTransactionStillOpen = await addOrVerifyOffsetsPartition(services, request, input.version)
    assertTransactionStillOpen()
    return await services.groups.commitInTransaction(
      {
        groupId: request.groupId,
        memberId: request.memberId,
        groupInstanceId: request.groupInstanceId,
        generationId: request.generationId,
        retentionTimeMs: USE_DEFAULT_RETENTION_MS,
        client: input.client,
        isTransactional: true,
        supportsGroupErrorCodes: input.version >= FIRST_VERSION_WITH_TOPIC_IDS,
      },
      producer,
      input.offsets,
    )
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    const isUnknownToClient =
      error.errorName === 'STALE_MEMBER_EPOCH' && input.version < FIRST_VERSION_WITH_TOPIC_IDS
    return input.offsets.map(() => (isUnknownToClient ? 'ILLEGAL_GENERATION' : error.errorName))
  }
}

/**
 * Adds the group's offsets partition to the transaction (v5), or verifies that the client has added it. Resolves with a
 * function that the caller must call immediately before the append. That function throws KafkaError if the transaction
 * has ended since the verification.
 */
async function addOrVerifyOffsetsPartition(
  services: BrokerServices,
  request: TxnOffsetCommitRequest,
  version: number,
): Promise<() => void> {
  const isVerifyOnly = version < FIRST_VERSION_THAT_ADDS_PARTITION
  if (isVerifyOnly && !services.configs.broker.isTransactionVerificationEnabled) return () => {}
  const partitionIndex = partitionForKey(services.image, OFFSETS_TOPIC, request.groupId)
  if (partitionIndex < 0) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
  const partition = services.replicas.find(OFFSETS_TOPIC, partitionIndex)
  if (partition?.isLeader !== true) throw new KafkaError('NOT_COORDINATOR')
  const { producerId, producerEpoch } = request
  const batch = { producerId, producerEpoch, baseSequence: NO_SEQUENCE }
  const options = { bumpsEpoch: !isVerifyOnly, nowMs: services.runtime.clock.nowMs() }
  const [verificationResult = null] = await services.verifier.verify({
    transactionalId: request.transactionalId,
    producer: { producerId: clampInt64(producerId), producerEpoch },
    isVerifyOnly,
    partitionsToVerify: [
      {
        topic: OFFSETS_TOPIC,
        partition: partitionIndex,
        beginVerification: () => partition.log.producers.beginVerification(batch, options),
      },
    ],
  })
  if (verificationResult instanceof KafkaError) throw toGroupCoordinatorError(verificationResult, version)
  return () => partition.log.producers.checkVerified(batch, verificationResult)
}

/**
 * Converts an error from the transaction coordinator to an error for the TxnOffsetCommit response. Without this
 * mapping, a client would treat NOT_COORDINATOR from the transaction coordinator as an error of the group coordinator.
 */
function toGroupCoordinatorError(error: KafkaError, version: number): KafkaError {
  if (error.errorName === 'TRANSACTION_ABORTABLE' && version < FIRST_VERSION_WITH_TRANSACTION_ABORTABLE) {
    return new KafkaError(
      'INVALID_TXN_STATE',
      'The offsets partition of the group was not added to the transaction',
    )
  }
  if (error.errorName === 'PRODUCER_FENCED') return new KafkaError('INVALID_PRODUCER_EPOCH', error.message)
  if (!RETRIABLE_ERRORS.has(error.errorName)) return error
  return new KafkaError('COORDINATOR_LOAD_IN_PROGRESS', error.message)
}
