/**
 * Writes transaction markers to all partitions of a transaction. Markers for the same broker are sent in one request.
 * Failed writes are retried until every partition has a marker. Deleted partitions are skipped.
 */
import { assert, type Clock, delay, describeError, type Logger, SECOND_MS } from '../../base/index.ts'
import { writeTxnMarkers } from '../../protocol/generated/write-txn-markers.ts'
import { type ErrorName, errorNameOf, KafkaError } from '../../protocol/index.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import { NO_LEADER } from '../metadata/topics.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import type { TransactionPartitions } from './transaction.ts'

/** Backoff before failed markers are sent again. */
const RETRY_DELAY_MS = 100

/** Timeout of a WriteTxnMarkers request, which includes replication. */
const RESPONSE_TIMEOUT_MS = 30 * SECOND_MS

/** The first WriteTxnMarkers version that carries the transaction version (KIP-1228). */
const MARKERS_VERSION = 2

/** Maximum number of markers per request. */
const MAX_MARKERS_PER_REQUEST = 500

/** A transaction whose markers must be written. */
export interface EndedTransaction {
  readonly producerId: number
  readonly producerEpoch: number
  readonly coordinatorEpoch: number
  readonly isCommit: boolean
  /**
   * The transaction version. With version 2, the marker has a higher producer epoch than the transaction's batches, so
   * the partition leader can detect a marker that arrives late.
   */
  readonly transactionVersion: number
  readonly partitions: TransactionPartitions
  /** This signal is aborted when this broker stops coordinating the transaction. */
  readonly signal: AbortSignal
}

interface QueuedMarker {
  readonly transaction: EndedTransaction
  readonly topic: string
  readonly partition: number
  readonly resolve: (outcome: ErrorName) => void
}

/** The error codes after which a marker is not sent again. */
const FINAL_OUTCOMES: ReadonlySet<ErrorName> = new Set([
  'NONE',
  'INVALID_PRODUCER_EPOCH',
  'TRANSACTION_COORDINATOR_FENCED',
])

/** Dependencies of `TransactionMarkerSender`. */
export interface TransactionMarkerSenderOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly image: ClusterImage
  readonly channels: Pick<BrokerChannels, 'send'>
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** Sends transaction markers to partition leaders. */
export class TransactionMarkerSender {
  readonly #options: TransactionMarkerSenderOptions
  readonly #queueByLeader = new Map<number, QueuedMarker[]>()
  readonly #busyBrokers = new Set<number>()

  constructor(options: TransactionMarkerSenderOptions) {
    this.#options = options
  }

  /**
   * Resolves when every partition has a marker. Rejects with KafkaError TRANSACTION_COORDINATOR_FENCED when
   * another broker has become the coordinator, or with the signal's reason when `transaction.signal` is aborted.
   */
  async write(transaction: EndedTransaction): Promise<void> {
    const { producerId, coordinatorEpoch } = transaction
    assert(producerId >= 0, 'a marker has a producer id', { producerId })
    assert(coordinatorEpoch >= 0, 'a marker has a coordinator epoch', { coordinatorEpoch })
    const writes = [...transaction.partitions].flatMap(([topic, indexes]) =>
      Array.from(indexes, (partition) => this.#writeMarker(transaction, topic, partition)),
    )
    await Promise.all(writes) // bounded: there is one promise for each partition of the transaction
  }

  async #writeMarker(transaction: EndedTransaction, topic: string, partition: number): Promise<void> {
    for (;;) {
      transaction.signal.throwIfAborted()
      const image = this.#options.image.topics.get(topic)?.partitions[partition]
      if (image === undefined) return
      const outcome =
        image.leaderId === NO_LEADER
          ? 'LEADER_NOT_AVAILABLE'
          : await this.#enqueue(transaction, { topic, partition, leaderId: image.leaderId })
      if (outcome === 'TRANSACTION_COORDINATOR_FENCED') throw new KafkaError(outcome)
      if (FINAL_OUTCOMES.has(outcome)) return
      await delay(this.#options.clock, RETRY_DELAY_MS, transaction.signal)
    }
  }

  #enqueue(
    transaction: EndedTransaction,
    destination: { readonly topic: string; readonly partition: number; readonly leaderId: number },
  ): Promise<ErrorName> {
    const { leaderId, topic, partition } = destination
    return new Promise((resolve) => {
      this.#queueByLeader.getOrInsert(leaderId, []).push({ transaction, topic, partition, resolve })
      if (this.#busyBrokers.has(leaderId)) return
      this.#busyBrokers.add(leaderId)
      // Send in a microtask, so that one request contains all partitions of a transaction.
      Promise.resolve()
        .then(() => this.#sendQueued(leaderId))
        .catch(this.#options.onFatal)
    })
  }

  async #sendQueued(leaderId: number): Promise<void> {
    for (;;) {
      const queue = this.#queueByLeader.get(leaderId) ?? []
      const batch = queue.splice(0, MAX_MARKERS_PER_REQUEST)
      if (queue.length === 0) this.#queueByLeader.delete(leaderId)
      if (batch.length === 0) {
        this.#busyBrokers.delete(leaderId) // This runs in the same tick as the check for an empty queue, so no marker is missed.
        return
      }
      await this.#send(leaderId, batch)
    }
  }

  async #send(leaderId: number, batch: readonly QueuedMarker[]): Promise<void> {
    const markersByTransaction = Map.groupBy(batch, ({ transaction }) => transaction)
    const markerLists = [...markersByTransaction]
    try {
      const response = await this.#options.channels.send(leaderId, writeTxnMarkers, {
        version: MARKERS_VERSION,
        timeoutMs: RESPONSE_TIMEOUT_MS,
        body: {
          markers: markerLists.map(([transaction, queuedMarkers]) => ({
            producerId: transaction.producerId,
            producerEpoch: transaction.producerEpoch,
            transactionResult: transaction.isCommit,
            coordinatorEpoch: transaction.coordinatorEpoch,
            transactionVersion: transaction.transactionVersion,
            topics: groupByTopic(queuedMarkers),
          })),
        },
      })
      markerLists.forEach(([, queuedMarkers], index) => {
        const topics = response.markers[index]?.topics ?? []
        for (const { topic, partition, resolve } of queuedMarkers) {
          const partitionResult = topics
            .find(({ name }) => name === topic)
            ?.partitions.find(({ partitionIndex }) => partitionIndex === partition)
          resolve(
            partitionResult === undefined ? 'UNKNOWN_SERVER_ERROR' : errorNameOf(partitionResult.errorCode),
          )
        }
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#options.logger.debug('cannot send transaction markers, retrying', {
        leaderId,
        error: describeError(error),
      })
      for (const { resolve } of batch) resolve(error.errorName)
    }
  }
}

function groupByTopic(
  queuedMarkers: readonly QueuedMarker[],
): { name: string; partitionIndexes: number[] }[] {
  const topics = new Map<string, number[]>()
  for (const { topic, partition } of queuedMarkers) {
    topics.set(topic, [...(topics.get(topic) ?? []), partition])
  }
  return [...topics].map(([name, partitionIndexes]) => ({ name, partitionIndexes }))
}
