/** Lists transactions, describes and fences producers, and aborts hanging transactions. */

import { partitionKey } from '../../base/index.ts'
import { describeProducers as describeProducersApi } from '../../protocol/generated/describe-producers.ts'
import { describeTransactions as describeTransactionsApi } from '../../protocol/generated/describe-transactions.ts'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { listTransactions as listTransactionsApi } from '../../protocol/generated/list-transactions.ts'
import { writeTxnMarkers as writeTxnMarkersApi } from '../../protocol/generated/write-txn-markers.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { TopicPartition } from '../client-types.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import {
  groupByTopic,
  indexByPartition,
  leaderHandlers,
  missingResultError,
  sendItems,
} from '../send-items.ts'
import type { NamedOutcome, PartitionOutcome } from './admin.ts'
import type {
  HangingTransaction,
  PartitionProducers,
  TransactionDescription,
  TransactionListing,
} from './transaction-types.ts'

/** Returns the transactions of all coordinators, and an error for each broker that failed. No `producerIds` means all. */
export async function listTransactions(
  core: ClientCore,
  producerIds: readonly number[],
  scope: CallScope,
): Promise<TransactionListing> {
  const { brokers } = await core.metadata({ topics: [], fresh: true }, scope)
  const listings = await Promise.all(
    brokers.map(async ({ brokerId }) => {
      try {
        return {
          brokerId,
          transactions: await fetchTransactions(core, producerIds, { broker: brokerId, scope }),
        }
      } catch (error) {
        scope.signal.throwIfAborted()
        if (!(error instanceof KafkaError)) throw error
        return { brokerId, error }
      }
    }),
  )
  const failedBrokers = listings.flatMap(({ brokerId, error }) =>
    error === undefined ? [] : [{ brokerId, error }],
  )
  return {
    transactions: listings.flatMap(({ transactions = [] }) => transactions),
    failedBrokers,
  }
}

async function fetchTransactions(
  core: ClientCore,
  producerIds: readonly number[],
  options: { readonly broker: number; readonly scope: CallScope },
): Promise<TransactionDescription[]> {
  const listing = await core.request(
    listTransactionsApi,
    () => ({ stateFilters: [], producerIdFilters: producerIds }),
    options,
  )
  throwIfError(listing.errorCode)
  const transactionalIds = listing.transactionStates.map(({ transactionalId }) => transactionalId)
  if (transactionalIds.length === 0) return []
  const descriptions = await core.request(describeTransactionsApi, () => ({ transactionalIds }), options)
  return descriptions.transactionStates
    .filter(({ errorCode }) => errorCode === 0) // skips transactions that expired between the two requests
    .map((state) => ({
      transactionalId: state.transactionalId,
      state: state.transactionState,
      coordinatorId: options.broker,
      producerId: state.producerId,
      producerEpoch: state.producerEpoch,
      timeoutMs: state.transactionTimeoutMs,
      startedAtMs: state.transactionStartTimeMs,
      partitions: state.topics.flatMap(({ topic, partitions }) =>
        partitions.map((partition) => ({ topic, partition })),
      ),
    }))
}

/** Bumps the producer epoch of each transactional id with InitProducerId, as Java's `Admin.fenceProducers` does. */
export async function fenceProducers(
  core: ClientCore,
  transactionalIds: readonly string[],
  scope: CallScope,
): Promise<NamedOutcome[]> {
  const outcomes: NamedOutcome[] = []
  for (const transactionalId of transactionalIds) {
    try {
      await core.transactionCoordinators.withCoordinator(transactionalId, scope, async (broker) => {
        const request = { transactionalId, transactionTimeoutMs: core.requestTimeoutMs }
        throwIfError(
          (await core.request(initProducerId, () => request, { broker, scope })).errorCode,
          null,
          'Write',
        )
      })
      outcomes.push({ name: transactionalId, error: null })
    } catch (error) {
      scope.signal.throwIfAborted()
      if (!(error instanceof KafkaError)) throw error
      outcomes.push({ name: transactionalId, error })
    }
  }
  return outcomes
}

/** Describes the active producers of partitions. Returns one result per partition, in the requested order. */
export async function describeProducers(
  core: ClientCore,
  partitions: readonly TopicPartition[],
  scope: CallScope,
): Promise<PartitionProducers[]> {
  const handlers = leaderHandlers<TopicPartition, PartitionProducers>(core, scope, async (broker, items) => {
    const response = await core.request(
      describeProducersApi,
      () => ({
        topics: groupByTopic(items).map(([name, topicPartitions]) => ({
          name,
          partitionIndexes: topicPartitions.map(({ partition }) => partition),
        })),
      }),
      { broker, scope },
    )
    const responseByPartition = indexByPartition(response.topics)
    return new Map<TopicPartition, PartitionProducers | KafkaError>(
      items.map((item) => {
        const partitionResponse = responseByPartition.get(partitionKey(item))
        if (partitionResponse === undefined) return [item, missingResultError()]
        const error = errorFromCode(partitionResponse.errorCode, partitionResponse.errorMessage, 'Read')
        if (error !== null) return [item, error]
        const producers = partitionResponse.activeProducers.map((producer) => ({
          producerId: producer.producerId,
          producerEpoch: producer.producerEpoch,
          lastSequence: producer.lastSequence,
          lastTimestampMs: producer.lastTimestamp,
          coordinatorEpoch: producer.coordinatorEpoch,
          transactionStartOffset: producer.currentTxnStartOffset,
        }))
        return [item, { ...item, error: null, producers }]
      }),
    )
  })
  const outcomes = await sendItems(core, scope, { items: partitions, handlers })
  return [...outcomes].map(([{ topic, partition }, outcome]) =>
    outcome instanceof KafkaError ? { topic, partition, error: outcome, producers: [] } : outcome,
  )
}

/**
 * Sends an abort marker directly to the partition leader, bypassing the transaction coordinator. On failure, rejects
 * with KafkaError.
 */
export async function abortTransaction(
  core: ClientCore,
  transaction: HangingTransaction,
  scope: CallScope,
): Promise<void> {
  const { topic, partition, producerId, producerEpoch, coordinatorEpoch } = transaction
  const handlers = leaderHandlers<HangingTransaction, PartitionOutcome>(
    core,
    scope,
    async (broker, items) => {
      const response = await core.request(
        writeTxnMarkersApi,
        () => ({
          markers: [
            {
              producerId,
              producerEpoch,
              transactionResult: false,
              coordinatorEpoch: Math.max(0, coordinatorEpoch),
              topics: [{ name: topic, partitionIndexes: [partition] }],
            },
          ],
        }),
        { broker, scope },
      )
      const errorCode = response.markers[0]?.topics[0]?.partitions[0]?.errorCode
      const error =
        errorCode === undefined
          ? new KafkaError('UNKNOWN_SERVER_ERROR', "The broker's response has no result for this item")
          : errorFromCode(errorCode, null, 'Alter')
      return new Map(items.map((item) => [item, error ?? { topic, partition, error: null }]))
    },
  )
  const [outcome] = (await sendItems(core, scope, { items: [transaction], handlers })).values()
  if (outcome instanceof KafkaError) throw outcome
}
