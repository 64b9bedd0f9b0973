/** The `transactions` service: lists and aborts open and hanging transactions. */

import { type Clock, SECOND_MS } from '#broker/base'
import type { ClusterMetadata, KafkaClient } from '#broker/client'
import { plural } from '#broker/data'
import { int64FromJson, int64ToJson, type KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import { incomplete, toFailureCaveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { MAX_PRODUCER_PARTITIONS, type Producer } from '#contract/kafka/transactions'
import {
  APPLIED,
  readIdentities,
  requireApplied,
  runCheckedRequest,
  sentOnce,
} from '../../engines/change/index.ts'
import {
  addOfflineCoordinators,
  type ClusterAccess,
  isRefusal,
  TRANSACTIONS_TOPIC,
  withAppErrors,
} from '../../engines/cluster/index.ts'

/**
 * How long a transaction can stay open after its timeout before it counts as overdue. The grace period is needed
 * because coordinators abort expired transactions only periodically.
 */
const OVERDUE_GRACE_MS = 15 * SECOND_MS

const SUBJECT = { subject: 'transactions' } as const

const OPEN_STATES: ReadonlySet<string> = new Set(['Ongoing', 'PrepareCommit', 'PrepareAbort'])

type TransactionListing = Awaited<ReturnType<KafkaClient['admin']['listTransactions']>>
type DescribedTransaction = TransactionListing['transactions'][number]

export function createTransactionsService(access: ClusterAccess, clock: Clock): AppServices['transactions'] {
  return {
    overview: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the transactions', async () => {
        const client = access.client(connectionId)
        const metadata = await client.metadata({ fresh: true, signal })
        const { producers, unreadCount, refusedCount, missingApi } = await readProducers(
          client,
          metadata,
          signal,
        )
        const { transactions, failedBrokers } = addOfflineCoordinators(
          await client.admin.listTransactions({ signal }),
          metadata,
          TRANSACTIONS_TOPIC,
        )
        const caveats = await client.findHidden(['topics', 'transactions'], signal)
        const mayHideTransactions = caveats.some(({ subject }) => subject === 'transactions')
        if (refusedCount > 0)
          caveats.push(
            incomplete(
              'hidden',
              `The producers of ${plural(refusedCount, 'partition')} are unknown, because your user is not authorized to read their topics.`,
              SUBJECT,
            ),
          )
        if (unreadCount > 0)
          caveats.push(
            incomplete(
              'unreadable',
              `The producers of ${plural(unreadCount, 'partition')} were not read.`,
              SUBJECT,
            ),
          )
        for (const [items, error] of [
          ['transactions', failedBrokers.map(({ error }) => error).find(isMissingApi)],
          ['producers', missingApi],
        ] as const)
          if (error)
            caveats.push(toFailureCaveat(error, `The ${items} are unknown. ${error.message}.`, SUBJECT))
        const brokerIds = failedBrokers.flatMap(({ brokerId, error }) =>
          isMissingApi(error) ? [] : brokerId,
        )
        if (brokerIds.length > 0)
          caveats.push(
            incomplete(
              'unreadable',
              `No response from broker ${brokerIds.join(', ')}. The transactions coordinated there are missing, and hanging transactions cannot be detected.`,
              { ...SUBJECT, brokerIds },
            ),
          )
        const producersWithTransactions = joinTransactions(producers, transactions)
        const knowsCoordinators = failedBrokers.length === 0 && !mayHideTransactions
        const candidates = producersWithTransactions.filter(hasTransactionUnknownToCoordinator)
        const hangingKeys = await findHangingTransactionKeys(
          client,
          knowsCoordinators ? candidates : [],
          signal,
        )
        const knowsProducers =
          !missingApi &&
          unreadCount + refusedCount === 0 &&
          !caveats.some(({ subject }) => subject === 'topics')
        const isComplete = knowsProducers && (knowsCoordinators || candidates.length === 0)
        const nowMs = clock.nowMs()
        return {
          transactions: transactions
            .map((entry) => toTransaction(entry, nowMs))
            .sort((a, b) => (a.transactionalId < b.transactionalId ? -1 : 1)),
          producers: producersWithTransactions.map((producer) => ({
            ...producer,
            isHanging:
              !knowsCoordinators && hasTransactionUnknownToCoordinator(producer)
                ? null
                : hangingKeys.has(transactionKey(producer)),
          })),
          hangingCount: isComplete || hangingKeys.size > 0 ? hangingKeys.size : null,
          caveats,
        }
      }),
    abort: (input, { signal }) =>
      withAppErrors('Aborting the transaction', async () => {
        const { connectionId, topic, partition, producerId } = input
        const client = access.client(connectionId)
        const identityOf = await readIdentities(client, [topic], signal)
        const [partitionResult] = await client.admin.describeProducers([{ topic, partition }], { signal })
        if (partitionResult?.error) throw partitionResult.error
        const producer = partitionResult?.producers.find(
          (entry) => entry.producerId === int64FromJson(producerId),
        )
        if (producer === undefined || producer.transactionStartOffset < 0) {
          throw new AppError(
            'not-found',
            `Producer ${producerId} no longer has an open transaction in ${topic}-${partition}.`,
          )
        }
        const startOffset = producer.transactionStartOffset
        const objectName = `${topic}-${partition}`
        const outcome = await runCheckedRequest(access, {
          clock,
          signal,
          entry: {
            connectionId,
            action: 'Abort transaction',
            objectName,
            before: null,
            after: `producer ${producerId}`,
            command: null,
          },
          request: {
            kind: 'abortTransaction',
            identity: identityOf(),
            topic,
            partition,
            producerId,
            startOffset,
          },
          send: () =>
            client.admin
              .abortTransaction({ topic, partition, ...producer }, sentOnce(signal))
              .then(() => APPLIED),
        })
        requireApplied(outcome)
        return {}
      }),
  }
}

function isMissingApi(error: KafkaError | null): boolean {
  return error?.errorName === 'UNSUPPORTED_VERSION'
}

type ProducerState = Omit<Producer, 'transactionalId' | 'isHanging'>

async function readProducers(
  client: KafkaClient,
  { topics }: ClusterMetadata,
  signal: AbortSignal,
): Promise<{
  readonly producers: readonly ProducerState[]
  readonly unreadCount: number
  readonly refusedCount: number
  readonly missingApi: KafkaError | null | undefined
}> {
  const sortedTopics = [...topics.values()].sort((a, b) => (a.name < b.name ? -1 : 1))
  const allPartitions = sortedTopics.flatMap(({ name, partitions }) =>
    partitions.filter(({ leaderId }) => leaderId >= 0).map(({ partition }) => ({ topic: name, partition })),
  )
  const partitionProducers = await client.admin.describeProducers(
    allPartitions.slice(0, MAX_PRODUCER_PARTITIONS),
    { signal },
  )
  const leaderlessCount = sortedTopics.flatMap(({ partitions }) => partitions).length - allPartitions.length
  const failedCount = partitionProducers.filter(({ error }) => error !== null && !isMissingApi(error)).length
  const refusedCount = partitionProducers.filter(({ error }) => isRefusal(error)).length
  return {
    refusedCount,
    missingApi: partitionProducers.map(({ error }) => error).find(isMissingApi),
    unreadCount:
      leaderlessCount +
      failedCount -
      refusedCount +
      Math.max(0, allPartitions.length - MAX_PRODUCER_PARTITIONS),
    producers: partitionProducers.flatMap(({ topic, partition, producers }) =>
      producers.map(
        (producer): ProducerState => ({
          topic,
          partition,
          producerId: int64ToJson(producer.producerId),
          producerEpoch: producer.producerEpoch,
          coordinatorEpoch: producer.coordinatorEpoch,
          lastSequence: producer.lastSequence,
          lastWriteMs: producer.lastTimestampMs < 0 ? null : int64ToJson(producer.lastTimestampMs),
          openSinceOffset: producer.transactionStartOffset < 0 ? null : producer.transactionStartOffset,
        }),
      ),
    ),
  }
}

interface ProducerWithTransaction extends ProducerState {
  readonly transactionalId: string | null
  readonly isPartitionInTransaction: boolean
}

function joinTransactions(
  producers: readonly ProducerState[],
  transactions: readonly DescribedTransaction[],
): readonly ProducerWithTransaction[] {
  const transactionsByProducerId = new Map(
    transactions.map((transaction) => [int64ToJson(transaction.producerId), transaction]),
  )
  return producers.map((producer) => {
    const transaction = transactionsByProducerId.get(producer.producerId)
    const isPartitionInTransaction =
      transaction?.partitions.some(
        ({ topic, partition }) => topic === producer.topic && partition === producer.partition,
      ) ?? false
    return { ...producer, transactionalId: transaction?.transactionalId ?? null, isPartitionInTransaction }
  })
}

function hasTransactionUnknownToCoordinator({
  openSinceOffset,
  isPartitionInTransaction,
}: ProducerWithTransaction): boolean {
  return openSinceOffset !== null && !isPartitionInTransaction
}

/**
 * Returns the keys of the candidate transactions that are really hanging. A transaction can end between the
 * DescribeProducers and ListTransactions requests, and then only appears to hang. A second DescribeProducers request
 * checks that the transaction is still open.
 */
async function findHangingTransactionKeys(
  client: KafkaClient,
  hangingCandidates: readonly ProducerWithTransaction[],
  signal: AbortSignal,
): Promise<ReadonlySet<string>> {
  if (hangingCandidates.length === 0) return new Set()
  const currentProducers = await client.admin.describeProducers(
    hangingCandidates.map(({ topic, partition }) => ({ topic, partition })),
    { signal },
  )
  const openTransactionKeys = new Set(
    currentProducers.flatMap(({ topic, partition, producers }) =>
      producers.map(({ producerId, transactionStartOffset }) =>
        transactionKey({
          topic,
          partition,
          producerId: int64ToJson(producerId),
          openSinceOffset: transactionStartOffset,
        }),
      ),
    ),
  )
  return new Set(hangingCandidates.map(transactionKey).filter((key) => openTransactionKeys.has(key)))
}

function transactionKey(
  producer: Pick<ProducerState, 'topic' | 'partition' | 'producerId' | 'openSinceOffset'>,
): string {
  return `${producer.topic}/${producer.partition}/${producer.producerId}/${producer.openSinceOffset}`
}

function toTransaction(transaction: DescribedTransaction, nowMs: number) {
  const { startedAtMs, timeoutMs, partitions } = transaction
  const isOpen = OPEN_STATES.has(transaction.state) // Kafka still returns the start time after a transaction has ended
  return {
    ...transaction,
    producerId: int64ToJson(transaction.producerId),
    partitions: [...partitions],
    startedAtMs: isOpen ? startedAtMs : null,
    isOverdue:
      isOpen && transaction.state === 'Ongoing' && nowMs - startedAtMs > timeoutMs + OVERDUE_GRACE_MS,
  }
}
