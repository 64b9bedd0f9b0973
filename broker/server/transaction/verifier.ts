/**
 * Before the leader appends the first batch of a transaction, verifies with the coordinator that the partition belongs
 * to the transaction (KIP-890). Without this check, a late batch of a completed transaction would start a transaction
 * that never ends. For clients that use transaction version 2, the request also adds the partition to the transaction.
 *
 * At most one AddPartitionsToTxn request is in flight to each coordinator. New verifications are queued for the next
 * request. Source: Kafka's AddPartitionsToTxnManager, and ReplicaManager for the retries.
 */

import { type Clock, delay, groupBy } from '../../base/index.ts'
import { addPartitionsToTxn } from '../../protocol/generated/add-partitions-to-txn.ts'
import { type ErrorName, errorNameOf, KafkaError } from '../../protocol/index.ts'
import type { VerificationGuard } from '../log/producers/verification-states.ts'
import { Timer } from '../metrics/histogram.ts'
import { Meter } from '../metrics/meter.ts'
import type { BrokerChannels } from '../net/broker-channels.ts'
import { RequestSequencer } from './request-sequencer.ts'
import type { ProducerIdentity } from './transaction.ts'

const RESPONSE_TIMEOUT_MS = 10_000

/** First AddPartitionsToTxn version that supports several transactions per request and the `verifyOnly` field. */
const VERIFY_VERSION = 5

/**
 * Maximum number of verifications that are queued for one coordinator. If the queue is full, a verification fails with
 * COORDINATOR_NOT_AVAILABLE, and the client retries.
 */
const MAX_QUEUED_VERIFICATIONS = 10_000

/** Maximum number of transactions in one request. */
const MAX_TRANSACTIONS_PER_REQUEST = 500

/** Backoff before the first retry. The backoff doubles up to `retryBackoffMs`. */
const INITIAL_BACKOFF_MS = 2

/**
 * Errors that usually disappear within milliseconds: the previous transaction is still ending, or a new topic is not in
 * the coordinator's metadata yet.
 */
const RETRIABLE_ERRORS: ReadonlySet<ErrorName> = new Set([
  'CONCURRENT_TRANSACTIONS',
  'UNKNOWN_TOPIC_OR_PARTITION',
])

const IDENTITY_ERRORS: ReadonlySet<ErrorName> = new Set([
  'PRODUCER_FENCED',
  'INVALID_PRODUCER_ID_MAPPING',
  'INVALID_REQUEST',
])

/** A partition that a transaction writes to. */
export interface PartitionToVerify {
  readonly topic: string
  readonly partition: number
  /**
   * Starts the verification in the partition's log, and returns a guard that the caller must pass to the append.
   * Returns null if the log already contains batches of the transaction, so that no verification is needed.
   * @throws KafkaError.
   */
  readonly beginVerification: () => VerificationGuard | null
}

/** A transaction with the partitions that it writes to. */
export interface VerificationRequest {
  readonly transactionalId: string
  readonly producer: ProducerIdentity
  /** True if the client adds partitions itself with AddPartitionsToTxn. The coordinator then only checks them. */
  readonly isVerifyOnly: boolean
  readonly partitionsToVerify: readonly PartitionToVerify[]
}

/**
 * The result for a partition: the verification guard for the append, null if no verification is needed, or the error
 * for the client.
 */
export type VerificationResult = VerificationGuard | null | KafkaError

interface QueuedVerification {
  readonly request: VerificationRequest
  readonly resolve: (outcomes: readonly ErrorName[]) => void
}

/** Retry settings. */
export interface VerifierSettings {
  /** add.partitions.to.txn.retry.backoff.ms */
  readonly retryBackoffMs: number
  /**
   * add.partitions.to.txn.retry.backoff.max.ms: the maximum total time for retries. After this time, the client
   * receives the error.
   */
  readonly retryBackoffMaxMs: number
}

/** Dependencies of the verifier. */
export interface TransactionVerifierOptions {
  readonly clock: Clock
  readonly channels: Pick<BrokerChannels, 'send'>
  /** Returns the broker id of the coordinator of a transactional id, or null if there is none. */
  readonly findCoordinator: (transactionalId: string) => number | null
  readonly settings: () => VerifierSettings
  /** Called with an unexpected error. */
  readonly onFatal: (error: unknown) => void
}

/** Verifies partitions of transactions with their coordinators. */
export class TransactionVerifier {
  readonly timer: Timer
  readonly failures: Meter
  /** Keeps the requests of each connection in order while some of them wait for verification. */
  readonly requestSequencer = new RequestSequencer()
  readonly #options: TransactionVerifierOptions
  readonly #queues = new Map<number, QueuedVerification[]>()
  readonly #busyCoordinators = new Set<number>()

  constructor(options: TransactionVerifierOptions) {
    this.#options = options
    this.timer = new Timer(options.clock)
    this.failures = new Meter(options.clock)
  }

  /**
   * Verifies the partitions in `request.partitionsToVerify`, and returns one result for each. Returns synchronously if
   * none of them needs verification.
   */
  verify(
    request: VerificationRequest,
  ): readonly VerificationResult[] | Promise<readonly VerificationResult[]> {
    const results = request.partitionsToVerify.map(beginVerification)
    return results.every((verification) => verification === null)
      ? results
      : this.#verifyWithRetries(request, results)
  }

  async #verifyWithRetries(
    request: VerificationRequest,
    initialResults: readonly VerificationResult[],
  ): Promise<readonly VerificationResult[]> {
    const { retryBackoffMs, retryBackoffMaxMs } = this.#options.settings()
    const stopTimer = this.timer.start()
    let results = await this.#verifyWithCoordinator(request, initialResults)
    let backoffMs = Math.min(INITIAL_BACKOFF_MS, retryBackoffMs)
    for (let waitedMs = 0; waitedMs < retryBackoffMaxMs && results.some(mustRetry);) {
      await delay(this.#options.clock, backoffMs)
      waitedMs += backoffMs
      backoffMs = Math.min(2 * backoffMs, retryBackoffMs)
      results = await this.#verifyWithCoordinator(request, request.partitionsToVerify.map(beginVerification))
    }
    results = await this.#reportFencing(request, results)
    stopTimer()
    this.failures.mark(results.filter((result) => result instanceof KafkaError).length)
    return results
  }

  /** A partition with an open transaction refuses a higher epoch for now. If that epoch is invalid, no retry can help. */
  async #reportFencing(
    request: VerificationRequest,
    results: readonly VerificationResult[],
  ): Promise<readonly VerificationResult[]> {
    if (!results.some(mustRetry)) return results
    const outcomes = await this.#enqueue({ ...request, isVerifyOnly: true })
    return results.map((result, index) => {
      const outcome = outcomes[index] ?? 'NONE'
      return mustRetry(result) && IDENTITY_ERRORS.has(outcome) ? new KafkaError(outcome) : result
    })
  }

  /** Sends the partitions that need verification to the coordinator. */
  async #verifyWithCoordinator(
    request: VerificationRequest,
    results: readonly VerificationResult[],
  ): Promise<readonly VerificationResult[]> {
    const partitionsToVerify = request.partitionsToVerify.filter((_, index) => isGuard(results[index]))
    if (partitionsToVerify.length === 0) return results
    const outcomes = await this.#enqueue({ ...request, partitionsToVerify })
    let outcomeIndex = 0
    return results.map((verification) => {
      if (!isGuard(verification)) return verification
      const outcome = outcomes[outcomeIndex++] ?? 'UNKNOWN_SERVER_ERROR'
      return outcome === 'NONE'
        ? verification
        : new KafkaError(outcome, `The coordinator returned ${outcome}`)
    })
  }

  #enqueue(request: VerificationRequest): Promise<readonly ErrorName[]> {
    const coordinatorId = this.#options.findCoordinator(request.transactionalId)
    const sameErrorForAll = (name: ErrorName) => request.partitionsToVerify.map(() => name)
    if (coordinatorId === null) return Promise.resolve(sameErrorForAll('COORDINATOR_NOT_AVAILABLE'))
    const queue = this.#queues.get(coordinatorId) ?? []
    if (queue.length >= MAX_QUEUED_VERIFICATIONS)
      return Promise.resolve(sameErrorForAll('COORDINATOR_NOT_AVAILABLE'))
    this.#queues.set(coordinatorId, queue)
    return new Promise((resolve) => {
      queue.push({ request, resolve })
      if (this.#busyCoordinators.has(coordinatorId)) return
      this.#busyCoordinators.add(coordinatorId)
      this.#sendQueued(coordinatorId).catch(this.#options.onFatal)
    })
  }

  async #sendQueued(coordinatorId: number): Promise<void> {
    for (;;) {
      const batch = this.#queues.get(coordinatorId)?.splice(0, MAX_TRANSACTIONS_PER_REQUEST) ?? []
      if (batch.length === 0) {
        this.#busyCoordinators.delete(coordinatorId) // This runs in the same tick as the check for an empty queue, so no verification is missed.
        return
      }
      await this.#send(coordinatorId, batch)
    }
  }

  async #send(coordinatorId: number, batch: readonly QueuedVerification[]): Promise<void> {
    try {
      const { errorCode, resultsByTransaction } = await this.#options.channels.send(
        coordinatorId,
        addPartitionsToTxn,
        {
          version: VERIFY_VERSION,
          timeoutMs: RESPONSE_TIMEOUT_MS,
          body: { transactions: batch.map(({ request }) => toRequestTransaction(request)) },
        },
      )
      batch.forEach(({ request, resolve }, index) => {
        const topics = resultsByTransaction[index]?.topicResults ?? []
        const outcomes = request.partitionsToVerify.map(({ topic, partition }) => {
          const partitionResult = topics
            .find(({ name }) => name === topic)
            ?.resultsByPartition.find(({ partitionIndex }) => partitionIndex === partition)
          return errorNameOf(errorCode !== 0 ? errorCode : (partitionResult?.partitionErrorCode ?? -1))
        })
        resolve(outcomes)
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      for (const { request, resolve } of batch) resolve(request.partitionsToVerify.map(() => error.errorName))
    }
  }
}

function beginVerification(partitionToVerify: PartitionToVerify): VerificationResult {
  try {
    return partitionToVerify.beginVerification()
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return error
  }
}

function isGuard(verification: VerificationResult | undefined): verification is VerificationGuard {
  return verification !== undefined && verification !== null && !(verification instanceof KafkaError)
}

function mustRetry(verification: VerificationResult): boolean {
  return verification instanceof KafkaError && RETRIABLE_ERRORS.has(verification.errorName)
}

function toRequestTransaction({
  transactionalId,
  producer,
  isVerifyOnly,
  partitionsToVerify,
}: VerificationRequest) {
  const topics = groupBy(
    partitionsToVerify,
    ({ topic }) => topic,
    ({ partition }) => partition,
  )
  return {
    transactionalId,
    producerId: producer.producerId,
    producerEpoch: producer.producerEpoch,
    verifyOnly: isVerifyOnly,
    topics: [...topics].map(([name, partitions]) => ({ name, partitions })),
  }
}
