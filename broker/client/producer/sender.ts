/**
 * Sends the batches of a producer, with up to five requests in flight per broker. The batches of a partition are sent
 * in order. `wake` schedules `#runOnce`, which sends all batches that are ready and sets a timer for its next run.
 * Depending on the response, each batch succeeds, is retried or fails.
 *
 * The sequence numbers must restart if a batch with a sequence number fails, or if a broker loses the producer state.
 * The sender then waits for all batches in flight and requests a new producer id.
 */
import { type CancelTimer, describeError } from '../../base/index.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { type CompressionName, KafkaError } from '../../protocol/index.ts'
import type { ClientCore } from '../client-core.ts'
import type { ClientConnection } from '../connection/client-connection.ts'
import { isKafkaError, STALE_METADATA_ERRORS, UnreachableError } from '../failures.ts'
import { METADATA_MAX_AGE_MS } from '../metadata-cache.ts'
import { backoffMs, MAX_BACKOFF_MS } from '../retry.ts'
import { groupByTopic } from '../send-items.ts'
import type { PartitionQueue } from './partition-queue.ts'
import { decideNextStep, NO_IDEMPOTENCE_ERRORS } from './produce-outcome.ts'
import { outcomesByBatch, type ProduceOutcome } from './produce-response.ts'
import type { ProducerBatch } from './producer-batch.ts'
import type { ProducerIdSource } from './producer-id.ts'

/**
 * Maximum backoff before the next attempt if a partition has no leader or the leader does not respond. The backoff is
 * short, because a new leader can be elected at any time.
 */
const MAX_LEADER_BACKOFF_MS = 250
/**
 * Maximum number of Produce requests in flight per broker. To detect duplicates, a broker remembers only the last five
 * batches per producer and partition (KIP-98).
 */
const MAX_IN_FLIGHT_PER_BROKER = 5
/**
 * Maximum size of the batches in one request. A batch that exceeds this size is sent alone. Azure Event Hubs closes the
 * connection after a request of more than 1,046,528 bytes, which is less than Java's limit of 1 MiB.
 */
const MAX_REQUEST_BYTES = 1_000_000
/** Last Produce version that identifies topics by name. */
const LAST_VERSION_BY_NAME = 12

/** The settings and callbacks of a sender. */
export interface SenderOptions {
  readonly acks: -1 | 0 | 1
  readonly compression: CompressionName
  readonly lingerMs: number
  readonly deliveryTimeoutMs: number
  readonly queues: readonly PartitionQueue[]
  /** Null for a producer that is not idempotent. */
  readonly producerIdSource: ProducerIdSource | null
  /** If true, the sender continues without a producer id where idempotence is not available. */
  readonly isIdempotenceOptional: boolean
  /** Returns true during a `flush`. Batches are then sent without waiting for `lingerMs`. */
  readonly isFlushing: () => boolean
  /** See `ProducerOptions`. */
  readonly onProducerId?: ((producerId: number) => void) | undefined
}

interface BatchToSend {
  readonly queue: PartitionQueue
  readonly batch: ProducerBatch
}

/** Sends the batches of one producer. */
export class Sender {
  readonly #core: ClientCore
  readonly #options: SenderOptions
  readonly #connectionName: string
  readonly #watchedConnections = new WeakSet<ClientConnection>()
  readonly #inFlightCountByBroker = new Map<number, number>()
  /** Becomes null if idempotence is optional and the cluster issues no producer id. */
  #producerIdSource: ProducerIdSource | null
  #isRunScheduled = false
  #isStopped = false
  #hasCancelledRecords = false
  #withdrawalErrorOf: ((batch: ProducerBatch) => Error) | null = null
  #cancelTimer: CancelTimer = () => {}
  #isRefreshingMetadata = false
  #leaderlessRefreshCount = 0
  #nextMetadataRefreshAtMs: number
  /** Earliest time of the next metadata request for partitions without a leader. */
  #refreshNotBeforeMs = 0
  readonly #onPartitionReady = () => this.wake()

  constructor(core: ClientCore, options: SenderOptions) {
    this.#core = core
    this.#options = options
    this.#producerIdSource = options.producerIdSource
    this.#connectionName = core.newConnectionName('produce')
    this.#nextMetadataRefreshAtMs = core.runtime.clock.monotonicMs() + METADATA_MAX_AGE_MS
  }

  /** Schedules a check for batches that are ready to send. */
  wake(): void {
    if (this.#isRunScheduled || this.#isStopped) return
    this.#isRunScheduled = true
    queueMicrotask(() => {
      this.#isRunScheduled = false
      if (!this.#isStopped) this.#runOnce()
    })
  }

  /** Drops cancelled records, including records that are waiting for a retry. */
  dropCancelledRecords(): void {
    this.#hasCancelledRecords = true
    this.wake()
  }

  /** Starts no further request. `errorOf` gives the error of each batch that would need one. */
  withdraw(errorOf: (batch: ProducerBatch) => Error): void {
    this.#withdrawalErrorOf = errorOf
    this.wake()
  }

  /** Stops the sender. The producer is responsible for failing the remaining records. */
  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
    this.#core.pool.closeByName(this.#connectionName)
  }

  #runOnce(): void {
    this.#cancelTimer()
    const nowMs = this.#core.runtime.clock.monotonicMs()
    if (this.#withdrawalErrorOf !== null) {
      for (const queue of this.#options.queues)
        for (const batch of queue.waitingBatches.slice()) {
          queue.remove(batch)
          batch.fail(this.#withdrawalErrorOf(batch))
        }
      return
    }
    if (this.#hasCancelledRecords) this.#removeCancelledRecords()
    this.#failExpiredBatches(nowMs)
    let wakeAtMs =
      this.#producerIdSource === null ? Number.POSITIVE_INFINITY : this.#requestProducerIdIfNeeded()
    const hasProducerId = this.#producerIdSource === null || this.#producerIdSource.current !== null
    while (hasProducerId) {
      const plan = this.#selectBatches(nowMs)
      wakeAtMs = Math.min(wakeAtMs, plan.wakeAtMs)
      for (const [leader, batches] of plan.batchesByLeader) this.#sendBatches(leader, batches)
      if (plan.batchesByLeader.size === 0) break
    }
    wakeAtMs = Math.min(wakeAtMs, this.#nextExpiryMs())
    if (wakeAtMs === Number.POSITIVE_INFINITY) return
    this.#cancelTimer = this.#core.runtime.clock.after(Math.max(1, wakeAtMs - nowMs), () => this.wake())
  }

  /** Selects the batches to send, and calculates when the sender must run again. */
  #selectBatches(nowMs: number): { batchesByLeader: Map<number, BatchToSend[]>; wakeAtMs: number } {
    const queuesByLeader = new Map<number, PartitionQueue[]>()
    let wakeAtMs = Number.POSITIVE_INFINITY
    let needsMetadata = false
    for (const queue of this.#options.queues) {
      if (!this.#canSend(queue)) continue
      const sendTimeMs = this.#nextSendTimeMs(queue)
      if (sendTimeMs > nowMs) {
        wakeAtMs = Math.min(wakeAtMs, sendTimeMs)
        continue
      }
      const leader = this.#core.peekTopic(queue.topic)?.partitions[queue.partition]?.leaderId ?? -1
      const leaderQueues = queuesByLeader.get(leader)
      if (leader < 0) needsMetadata = true
      else if (leaderQueues === undefined) queuesByLeader.set(leader, [queue])
      else leaderQueues.push(queue)
    }
    if (needsMetadata)
      this.#nextMetadataRefreshAtMs = Math.min(this.#nextMetadataRefreshAtMs, this.#refreshNotBeforeMs)
    wakeAtMs = Math.min(wakeAtMs, this.#refreshMetadataIfDue(nowMs))
    const batchesByLeader = new Map<number, BatchToSend[]>()
    for (const [leader, queues] of queuesByLeader) {
      if ((this.#inFlightCountByBroker.get(leader) ?? 0) < MAX_IN_FLIGHT_PER_BROKER)
        batchesByLeader.set(leader, this.#takeBatches(queues))
    }
    return { batchesByLeader, wakeAtMs }
  }

  #canSend(queue: PartitionQueue): boolean {
    if (queue.waitingBatches.length === 0 || queue.hasPendingRetries) return false
    const producerIdSource = this.#producerIdSource
    const allowsPipelining =
      producerIdSource !== null && queue.acceptsProducerId && queue.hasAcknowledgedBatch
    if (queue.batchesInFlight.length >= (allowsPipelining ? MAX_IN_FLIGHT_PER_BROKER : 1)) return false
    return producerIdSource === null || producerIdSource.canSendTo(queue, this.#onPartitionReady)
  }

  #nextSendTimeMs(queue: PartitionQueue): number {
    const [firstBatch] = queue.waitingBatches
    if (firstBatch === undefined) return Number.POSITIVE_INFINITY
    const skipsLinger = firstBatch.isSealed || queue.waitingBatches.length > 1 || this.#options.isFlushing()
    return Math.max(queue.notBeforeMs, skipsLinger ? 0 : firstBatch.createdAtMs + this.#options.lingerMs)
  }

  /** Takes one batch from each queue until the request would exceed `MAX_REQUEST_BYTES`. */
  #takeBatches(queues: readonly PartitionQueue[]): BatchToSend[] {
    const producerIdentity = this.#producerIdSource?.current ?? null
    const batches: BatchToSend[] = []
    let sizeBytes = 0
    for (const queue of queues) {
      sizeBytes += queue.waitingBatches[0]?.sizeBytes ?? 0
      if (batches.length > 0 && sizeBytes > MAX_REQUEST_BYTES) break
      batches.push({ queue, batch: queue.takeNextBatch(producerIdentity) })
    }
    return batches
  }

  #sendBatches(leader: number, batches: readonly BatchToSend[]): void {
    this.#inFlightCountByBroker.set(leader, (this.#inFlightCountByBroker.get(leader) ?? 0) + 1)
    void this.#send(leader, batches)
      .catch((error: unknown) => {
        const failure = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
        return new Map(batches.map(({ batch }) => [batch, failure]))
      })
      .then((outcomes: ReadonlyMap<ProducerBatch, ProduceOutcome | Error>) => {
        this.#inFlightCountByBroker.set(leader, (this.#inFlightCountByBroker.get(leader) ?? 1) - 1)
        if (this.#isStopped) return
        for (const { queue, batch } of batches) {
          const missingResultError = new KafkaError(
            'UNKNOWN_SERVER_ERROR',
            "The broker's response has no result for a partition",
          )
          this.#handleOutcome(queue, batch, outcomes.get(batch) ?? missingResultError)
        }
        this.wake()
      })
  }

  async #send(
    leader: number,
    batches: readonly BatchToSend[],
  ): Promise<ReadonlyMap<ProducerBatch, ProduceOutcome | Error>> {
    const { acks, compression, onProducerId } = this.#options
    for (const { batch } of batches) onProducerId?.(batch.sequence?.producerId ?? -1)
    const scope = this.#core.scope({}, this.#core.requestTimeoutMs * 2)
    const topicIdByName = new Map(
      batches.map(({ queue }) => [queue.topic, this.#core.peekTopic(queue.topic)?.topicId ?? null]),
    )
    const hasAllIds = [...topicIdByName.values()].every((id) => id !== null)
    const maxVersion = Math.min(
      hasAllIds ? produce.maxVersion : LAST_VERSION_BY_NAME,
      this.#producerIdSource?.maxProduceVersion ?? produce.maxVersion,
    )
    const options = { broker: leader, scope, connectionName: this.#connectionName, maxVersion }
    const transactionalId = this.#producerIdSource?.transactionalId ?? null
    const items = batches.map(({ batch }) => ({ topic: batch.topic, batch }))
    const toRequest = (version: number) => ({
      transactionalId,
      acks,
      timeoutMs: Math.floor(this.#core.requestTimeoutMs * 0.9),
      topicData: groupByTopic(items).map(([name, topicBatches]) => ({
        ...(version <= LAST_VERSION_BY_NAME ? { name } : { topicId: topicIdByName.get(name) ?? undefined }),
        partitionData: topicBatches.map(({ batch }) => ({
          index: batch.partition,
          records: batch.encode(compression),
        })),
      })),
    })
    // Runs when the connection is open, immediately before the request is written.
    const createRequest = (version: number) => {
      if (this.#withdrawalErrorOf !== null || batches.some(({ batch }) => batch.hasWithdrawnRecords))
        throw new UnreachableError('A record was cancelled while its request waited for the connection')
      for (const { batch } of batches) batch.notifyWriteState(true)
      return toRequest(version)
    }
    if (acks === 0) {
      const { connection, versions } = await this.#core.open(leader, this.#connectionName, scope)
      const version = versions.selectVersion(produce, maxVersion)
      this.#refreshMetadataOnClose(connection)
      connection.sendOneWay(produce, createRequest(version), version)
      return new Map(batches.map(({ batch }) => [batch, { baseOffset: -1, logAppendTimeMs: -1 }]))
    }
    const response = await this.#core.request(produce, createRequest, options)
    return outcomesByBatch(
      response,
      batches.map(({ batch }) => batch),
      topicIdByName,
    )
  }

  /** With acks=0, closing the connection is the only way in which a broker can say that it no longer leads. */
  #refreshMetadataOnClose(connection: ClientConnection): void {
    if (this.#watchedConnections.has(connection)) return
    this.#watchedConnections.add(connection)
    connection.onClose(() => {
      this.#nextMetadataRefreshAtMs = this.#core.runtime.clock.monotonicMs()
    })
  }

  #handleOutcome(queue: PartitionQueue, batch: ProducerBatch, outcome: ProduceOutcome | Error): void {
    if (!(outcome instanceof Error)) {
      queue.hasAcknowledgedBatch = true
      queue.finishBatch(batch)
      batch.succeed(outcome.baseOffset, outcome.logAppendTimeMs)
      return
    }
    const { clock, random } = this.#core.runtime
    if (isKafkaError(outcome, STALE_METADATA_ERRORS)) {
      this.#core.invalidateMetadata()
      this.#nextMetadataRefreshAtMs = clock.monotonicMs()
    }
    const decision = decideNextStep(batch, outcome, {
      hasEarlierBatches: queue.hasEarlierBatches(batch),
      isIdempotent: batch.sequence !== null,
      isIdempotenceOptional: this.#options.isIdempotenceOptional,
      isExpired: clock.monotonicMs() - batch.createdAtMs >= this.#options.deliveryTimeoutMs,
    })
    batch.lastError = outcome
    if (decision.isOutcomeUnknown) batch.isOutcomeUnknown = true
    if (decision.needsNewProducerId) this.#producerIdSource?.reset(outcome)
    if (!batch.isOutcomeUnknown) batch.notifyWriteState(false)
    if (decision.action === 'resend' && batch.isAbandoned) {
      queue.finishBatch(batch)
      if (batch.sequence !== null) this.#producerIdSource?.reset(batch.lastError)
      return
    }
    this.#hasCancelledRecords ||= batch.hasWithdrawnRecords
    switch (decision.action) {
      case 'resend':
        queue.notBeforeMs =
          clock.monotonicMs() +
          Math.min(
            backoffMs(batch.attemptCount, random),
            isKafkaError(outcome, STALE_METADATA_ERRORS) ? MAX_LEADER_BACKOFF_MS : Number.POSITIVE_INFINITY,
          )
        batch.attemptCount += 1
        queue.requeueForRetry(batch)
        break
      case 'resendWithoutProducerId':
        queue.acceptsProducerId = false
        queue.requeueForRetry(batch)
        break
      case 'split':
        queue.requeueForRetry(batch, batch.split())
        break
      case 'fail':
        queue.finishBatch(batch)
        batch.fail(decision.error, decision.errorByIndex)
        break
      case 'succeed':
        queue.hasAcknowledgedBatch = true
        queue.finishBatch(batch)
        batch.succeed(-1, -1)
        break
    }
  }

  /**
   * Removes batches whose records were all cancelled. If no broker can have a batch, also removes its individual cancelled
   * records, which requires new sequence numbers. In-flight batches are checked when their response arrives.
   */
  #removeCancelledRecords(): void {
    this.#hasCancelledRecords = false
    for (const queue of this.#options.queues) {
      if (queue.hasPendingRetries) {
        this.#hasCancelledRecords = true
        continue
      }
      for (const batch of queue.waitingBatches.slice()) {
        if (batch.isAbandoned) {
          queue.remove(batch)
          if (batch.sequence !== null) this.#producerIdSource?.reset(batch.lastError)
        } else if (batch.sequence === null) batch.removeSettledRecords()
        else if (batch.hasWithdrawnRecords) {
          this.#producerIdSource?.reset(batch.lastError)
          this.#hasCancelledRecords = true
        }
      }
    }
  }

  /** Fails the waiting batches whose delivery timeout has expired. */
  #failExpiredBatches(nowMs: number): void {
    const createdBeforeMs = nowMs - this.#options.deliveryTimeoutMs
    for (const queue of this.#options.queues) {
      if (queue.hasPendingRetries) continue
      for (const batch of queue.waitingBatches.filter(({ createdAtMs }) => createdAtMs <= createdBeforeMs)) {
        queue.remove(batch)
        if (batch.sequence !== null) this.#producerIdSource?.reset(batch.lastError)
        batch.fail(
          batch.lastError ??
            new KafkaError(
              'REQUEST_TIMED_OUT',
              `No broker accepted the records within ${this.#options.deliveryTimeoutMs} ms`,
            ),
        )
      }
    }
  }

  #nextExpiryMs(): number {
    let earliestExpiryMs = Number.POSITIVE_INFINITY
    for (const { waitingBatches } of this.#options.queues) {
      if (waitingBatches[0] !== undefined)
        earliestExpiryMs = Math.min(
          earliestExpiryMs,
          waitingBatches[0].createdAtMs + this.#options.deliveryTimeoutMs,
        )
    }
    return earliestExpiryMs
  }

  /**
   * Requests a producer id if the producer has none, batches are waiting, and no batch is in flight. Returns the time
   * of the next attempt, or `Infinity` if no timer is needed.
   */
  #requestProducerIdIfNeeded(): number {
    const producerIdSource = this.#producerIdSource
    const { queues, isIdempotenceOptional } = this.#options
    if (producerIdSource === null || producerIdSource.current !== null) return Number.POSITIVE_INFINITY
    if (
      queues.every(({ isEmpty }) => isEmpty) ||
      queues.some(({ batchesInFlight }) => batchesInFlight.length > 0)
    ) {
      return Number.POSITIVE_INFINITY
    }
    for (const queue of queues) {
      for (const batch of queue.restartSequence()) {
        batch.fail(
          new KafkaError(
            'OUT_OF_ORDER_SEQUENCE_NUMBER',
            'The producer id had to be reset; it is unknown whether these records were written',
            { cause: batch.lastError ?? undefined },
          ),
        )
      }
    }
    return producerIdSource.requestProducerId({
      onRequestFinished: () => this.wake(),
      onFatal: (error) => {
        if (isIdempotenceOptional && isKafkaError(error, NO_IDEMPOTENCE_ERRORS)) {
          this.#producerIdSource = null
          return
        }
        for (const queue of queues) {
          for (const batch of queue.waitingBatches.slice()) {
            queue.remove(batch)
            batch.fail(error)
          }
        }
      },
    })
  }

  /**
   * Requests metadata if a refresh is due. Returns the time of the next refresh, or `Infinity` if no timer is needed.
   */
  #refreshMetadataIfDue(nowMs: number): number {
    const topics = this.#options.queues.filter(({ isEmpty }) => !isEmpty).map(({ topic }) => topic)
    if (topics.length === 0) return Number.POSITIVE_INFINITY
    if (this.#isRefreshingMetadata) return Number.POSITIVE_INFINITY
    if (this.#nextMetadataRefreshAtMs > nowMs) return this.#nextMetadataRefreshAtMs
    this.#isRefreshingMetadata = true
    const scope = this.#core.scope({}, this.#core.requestTimeoutMs)
    const { clock, random } = this.#core.runtime
    this.#core
      .metadata({ topics: [...new Set(topics)], fresh: true }, scope)
      .then(
        (metadata) => {
          const allPartitionsHaveLeaders = [...metadata.topics.values()].every(
            ({ error, partitions }) => error === null && partitions.every(({ leaderId }) => leaderId >= 0),
          )
          this.#leaderlessRefreshCount = allPartitionsHaveLeaders ? 0 : this.#leaderlessRefreshCount + 1
          const retryDelayMs = Math.min(
            MAX_LEADER_BACKOFF_MS,
            backoffMs(this.#leaderlessRefreshCount, random),
          )
          const nextRefreshDelayMs = allPartitionsHaveLeaders ? METADATA_MAX_AGE_MS : retryDelayMs
          this.#nextMetadataRefreshAtMs = clock.monotonicMs() + nextRefreshDelayMs
          this.#refreshNotBeforeMs = allPartitionsHaveLeaders ? 0 : this.#nextMetadataRefreshAtMs
        },
        (error: unknown) => {
          this.#core.logger.warn('metadata is not available', { reason: describeError(error) })
          this.#nextMetadataRefreshAtMs = clock.monotonicMs() + MAX_BACKOFF_MS
          this.#refreshNotBeforeMs = this.#nextMetadataRefreshAtMs
        },
      )
      .finally(() => {
        this.#isRefreshingMetadata = false
        this.wake()
      })
    return Number.POSITIVE_INFINITY
  }
}
