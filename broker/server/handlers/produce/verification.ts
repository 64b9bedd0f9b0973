/** Verifies the transaction of a Produce request before the broker appends the batches. */

import type { ProduceRequest } from '../../../protocol/generated/produce.ts'
import {
  BATCH_ATTRIBUTES,
  BATCH_FIELD_POSITIONS,
  BATCH_HEADER_BYTES,
  type BatchHeader,
  clampInt64,
  type ErrorName,
  KafkaError,
  MAGIC_V2,
  tryReadBatchHeader,
} from '../../../protocol/index.ts'
import type { Partition } from '../../replication/partition.ts'
import type { VerificationResult } from '../../transaction/verifier.ts'
import type { RequestContext } from '../handler.ts'
import type { BrokerServices } from '../services.ts'

const FIRST_VERSION_WITH_TOPIC_IDS = 13

/** First version in which the broker, not the client, adds partitions to the transaction (KIP-890). */
const FIRST_VERSION_THAT_ADDS_PARTITIONS = 12

/** First version whose clients support TRANSACTION_ABORTABLE. */
const FIRST_VERSION_WITH_TRANSACTION_ABORTABLE = 11

/** Verification errors after which the producer should retry the batch. */
const RETRIABLE_ERRORS: ReadonlySet<ErrorName> = new Set([
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
  'BROKER_NOT_AVAILABLE',
  'NETWORK_EXCEPTION',
  'REQUEST_TIMED_OUT',
])

interface TransactionalBatch {
  readonly partition: Partition
  readonly header: BatchHeader
}

/** The verification results for the transactional batches of a request. Empty if the request needs no verification. */
export type VerificationResults = ReadonlyMap<
  Partition,
  { readonly header: BatchHeader; readonly result: VerificationResult }
>

/** The result for requests that need no verification. */
export const NOTHING_VERIFIED: VerificationResults = new Map()

/** Returns the name of a topic in the request, or undefined for an unknown topic id. */
export function topicNameOf(
  topic: ProduceRequest['topicData'][number],
  { services, version }: RequestContext<BrokerServices>,
): string | undefined {
  return version >= FIRST_VERSION_WITH_TOPIC_IDS ? services.replicas.topicName(topic.topicId) : topic.name
}

/**
 * Sends AddPartitionsToTxn to the transaction coordinator, to add the partitions to the transaction or to verify that
 * they were added. Skips partitions in which the producer already has an open transaction.
 */
export function verifyTransaction(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
): VerificationResults | Promise<VerificationResults> {
  const { services, version } = context
  const { transactionalId } = request
  const isVerifyOnly = version < FIRST_VERSION_THAT_ADDS_PARTITIONS
  if (transactionalId === null) return NOTHING_VERIFIED
  if (!context.session.authorize('WRITE', 'TRANSACTIONAL_ID', transactionalId)) return NOTHING_VERIFIED
  if (isVerifyOnly && !services.configs.broker.isTransactionVerificationEnabled) return NOTHING_VERIFIED
  const batches = transactionalBatchesOf(request, context)
  const firstHeader = batches[0]?.header
  if (firstHeader === undefined) return NOTHING_VERIFIED
  const indexResultsByPartition = (results: readonly VerificationResult[]): VerificationResults =>
    new Map(
      batches.map((batch, index) => [
        batch.partition,
        { header: batch.header, result: results[index] ?? null },
      ]),
    )
  if (batches.some(({ header }) => !isSameProducer(header, firstHeader))) {
    const error = new KafkaError(
      'INVALID_PRODUCER_ID_MAPPING',
      'All batches of a request must have the same producer',
    )
    return indexResultsByPartition(batches.map(() => error))
  }
  const results = services.verifier.verify({
    transactionalId,
    producer: { producerId: clampInt64(firstHeader.producerId), producerEpoch: firstHeader.producerEpoch },
    isVerifyOnly,
    partitionsToVerify: batches.map(({ partition, header }) => ({
      topic: partition.topic,
      partition: partition.partition,
      beginVerification: () =>
        partition.log.producers.beginVerification(header, {
          bumpsEpoch: !isVerifyOnly,
          nowMs: services.runtime.clock.nowMs(),
        }),
    })),
  })
  return results instanceof Promise ? results.then(indexResultsByPartition) : indexResultsByPartition(results)
}

/**
 * Rejects a batch if its transaction is not verified. Call it immediately before the append. @throws
 * KafkaError.
 */
export function requireVerified(
  verificationResults: VerificationResults,
  partition: Partition,
  version: number,
): void {
  const verification = verificationResults.get(partition)
  if (verification === undefined) return
  partition.checkLeadership()
  if (verification.result instanceof KafkaError) throw toProduceError(verification.result, version)
  partition.log.producers.checkVerified(verification.header, verification.result)
}

/**
 * True if the request has a transactional batch, but no transactional id that the client may use. Kafka then refuses
 * all its partitions.
 */
export function isTransactionRefused(
  { transactionalId, topicData }: ProduceRequest,
  { session }: RequestContext<BrokerServices>,
): boolean {
  if (!topicData.some(({ partitionData }) => partitionData.some(({ records }) => isTransactional(records))))
    return false
  return transactionalId === null || !session.authorize('WRITE', 'TRANSACTIONAL_ID', transactionalId)
}

function isTransactional(records: Buffer | null): boolean {
  if (records === null || records.length < BATCH_HEADER_BYTES) return false
  if (records[BATCH_FIELD_POSITIONS.magic] !== MAGIC_V2) return false
  return (records.readInt16BE(BATCH_FIELD_POSITIONS.attributes) & BATCH_ATTRIBUTES.transactional) !== 0
}

function transactionalBatchesOf(
  request: ProduceRequest,
  context: RequestContext<BrokerServices>,
): TransactionalBatch[] {
  return request.topicData.flatMap((data) => {
    const topic = topicNameOf(data, context)
    if (topic === undefined || !context.session.authorize('WRITE', 'TOPIC', topic)) return []
    return data.partitionData.flatMap(({ index, records }): TransactionalBatch[] => {
      if (context.refusalOf?.(topic, index)) return []
      const partition = context.services.replicas.find(topic, index)
      const header = records === null ? null : tryReadBatchHeader(records)
      if (partition?.isLeader !== true || header?.isTransactional !== true) return []
      return [{ partition, header }]
    })
  })
}

/**
 * Converts a verification error to an error that clients of this request version support. Source: Kafka's
 * ReplicaManager and AddPartitionsToTxnManager.
 */
function toProduceError(error: KafkaError, version: number): KafkaError {
  const { errorName } = error
  if (errorName === 'PRODUCER_FENCED') return new KafkaError('INVALID_PRODUCER_EPOCH', error.message)
  if (errorName === 'TRANSACTION_ABORTABLE' && version < FIRST_VERSION_WITH_TRANSACTION_ABORTABLE) {
    return new KafkaError('INVALID_TXN_STATE', 'The partition was not added to the transaction')
  }
  const isConcurrentTransactionForOldClient =
    errorName === 'CONCURRENT_TRANSACTIONS' && version < FIRST_VERSION_THAT_ADDS_PARTITIONS
  if (!isConcurrentTransactionForOldClient && !RETRIABLE_ERRORS.has(errorName)) return error
  // NOT_ENOUGH_REPLICAS is the only retriable error that all clients support.
  return new KafkaError('NOT_ENOUGH_REPLICAS', `The transaction could not be verified: ${errorName}`)
}

function isSameProducer(a: BatchHeader, b: BatchHeader): boolean {
  return a.producerId === b.producerId && a.producerEpoch === b.producerEpoch
}
