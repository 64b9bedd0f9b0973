/**
 * Sends the batches of a producer: up to five requests in flight per broker, and the batches of a partition
 * in sequence. `wake` starts a pass, which sends all due batches and sets the timer for the next pass. A
 * response completes, retries or fails a batch.
 *
 * After a sequence gap (a batch failed after it had a sequence number, or a broker forgot the producer id),
 * the sender waits for all batches in flight and requests another producer id.
 */
import type { CancelTimer } from '../../base/clock.ts'
import { describeError } from '../../base/logger.ts'
import { MIB } from '../../base/units.ts'
import type { CompressionName } from '../../wire/compression/codec.ts'
import { produce } from '../../wire/generated/produce.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { ClientCore } from '../client-core.ts'
import { isKafkaError, LEADERSHIP_ERRORS } from '../failures.ts'
import { METADATA_MAX_AGE_MS } from '../metadata-cache.ts'
import { backoffMs, MAX_BACKOFF_MS } from '../retry.ts'
import { groupByTopic } from '../send-items.ts'
import type { PartitionQueue } from './partition-queue.ts'
import { decideNextStep } from './produce-outcome.ts'
import { outcomesOf, type ProduceOutcome } from './produce-response.ts'
import type { ProducerBatch } from './producer-batch.ts'
import type { ProducerIdSource } from './producer-id.ts'

/**
 * Maximum pause before the next attempt if a partition has no leader or the leader does not respond. The pause is
 * short, because a new leader can be elected at any time.
 */
const MAX_LEADER_PAUSE_MS = 250
/**
 * Maximum number of Produce requests in flight per broker. Brokers remember the same number of batches per
 * producer to detect duplicates (KIP-98).
 */
const MAX_IN_FLIGHT_PER_BROKER = 5
/** Maximum size of the batches in one request. A larger batch is sent in a separate request. */
const MAX_REQUEST_BYTES = MIB
/** Last Produce version with topic names. */
const LAST_VERSION_BY_NAME = 12

/** The settings and callbacks of a sender. */
export interface SenderOptions {
  readonly acks: -1 | 0 | 1
  readonly compression: CompressionName
  readonly lingerMs: number
  readonly deliveryTimeoutMs: number
  readonly queues: ReadonlyMap<string, PartitionQueue>
  /** Null for a producer that is not idempotent. */
  readonly identity: ProducerIdSource | null
  /** Returns true if batches do not wait for more records. */
  readonly isFlushing: () => boolean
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
  readonly #inFlight = new Map<number, number>()
  #isWoken = false
  #isStopped = false
  #hasCancelled = false
  #cancelTimer: CancelTimer = () => {}
  #isRefreshing = false
  #refreshAttempt = 0
  #nextRefreshMs: number
  /** Earliest time of the next metadata request for partitions without a leader. */
  #refreshNotBeforeMs = 0
  readonly #onPartitionReady = () => this.wake()

  constructor(core: ClientCore, options: SenderOptions) {
    this.#core = core
    this.#options = options
    this.#connectionName = core.newConnectionName('produce')
    this.#nextRefreshMs = core.runtime.clock.monotonicMs() + METADATA_MAX_AGE_MS
  }

  /** Schedules a check for batches that are ready to send. */
  wake(): void {
    if (this.#isWoken || this.#isStopped) return
    this.#isWoken = true
    queueMicrotask(() => {
      this.#isWoken = false
      if (!this.#isStopped) this.#pass()
    })
  }

  /** Drops cancelled records, including records that wait for a retry. */
  dropAbandoned(): void {
    this.#hasCancelled = true
    this.wake()
  }

  /** Stops the sender. The producer must complete or fail the remaining batches. */
  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
    this.#core.pool.closeNamed(this.#connectionName)
  }

  #pass(): void {
    this.#cancelTimer()
    const nowMs = this.#core.runtime.clock.monotonicMs()
    if (this.#hasCancelled) this.#removeAbandoned()
    this.#expire(nowMs)
    let wakeAtMs = this.#options.identity === null ? Number.POSITIVE_INFINITY : this.#renewProducerId()
    const canSend = this.#options.identity === null || this.#options.identity.current !== null
    while (canSend) {
      const plan = this.#plan(nowMs)
      wakeAtMs = Math.min(wakeAtMs, plan.wakeAtMs)
      for (const [leader, batchesByLeader] of plan.byLeader) this.#sendBatches(leader, batchesByLeader)
      if (plan.byLeader.size === 0) break
    }
    wakeAtMs = Math.min(wakeAtMs, this.#nextExpiryMs())
    if (wakeAtMs === Number.POSITIVE_INFINITY) return
    this.#cancelTimer = this.#core.runtime.clock.after(Math.max(1, wakeAtMs - nowMs), () => this.wake())
  }

  /** Selects the batches to send, and calculates the time of the next pass. */
  #plan(nowMs: number): { byLeader: Map<number, BatchToSend[]>; wakeAtMs: number } {
    const byLeader = new Map<number, PartitionQueue[]>()
    let wakeAtMs = Number.POSITIVE_INFINITY
    let needsMetadata = false
    for (const queue of this.#options.queues.values()) {
      if (!this.#canSend(queue)) continue
      const dueMs = this.#dueMs(queue)
      if (dueMs > nowMs) {
        wakeAtMs = Math.min(wakeAtMs, dueMs)
        continue
      }
      const leader = this.#core.peekTopic(queue.topic)?.partitions[queue.partition]?.leaderId ?? -1
      const leaderQueues = byLeader.get(leader)
      if (leader < 0) needsMetadata = true
      else if (leaderQueues === undefined) byLeader.set(leader, [queue])
      else leaderQueues.push(queue)
    }
    if (needsMetadata) this.#nextRefreshMs = Math.min(this.#nextRefreshMs, this.#refreshNotBeforeMs)
    wakeAtMs = Math.min(wakeAtMs, this.#refreshMetadata(nowMs))
    const batchesByLeader = new Map<number, BatchToSend[]>()
    for (const [leader, queues] of byLeader) {
      if ((this.#inFlight.get(leader) ?? 0) < MAX_IN_FLIGHT_PER_BROKER)
        batchesByLeader.set(leader, this.#takeBatches(queues))
    }
    return { byLeader: batchesByLeader, wakeAtMs }
  }

  #canSend(queue: PartitionQueue): boolean {
    if (queue.waitingBatches.length === 0 || queue.isDraining) return false
    const { identity } = this.#options
    const isOrdered = identity !== null && queue.hasAcknowledged
    if (queue.batchesInFlight.length >= (isOrdered ? MAX_IN_FLIGHT_PER_BROKER : 1)) return false
    return identity === null || identity.canSendTo(queue, this.#onPartitionReady)
  }

  #dueMs(queue: PartitionQueue): number {
    const [first] = queue.waitingBatches
    if (first === undefined) return Number.POSITIVE_INFINITY
    const isFull = first.isSealed || queue.waitingBatches.length > 1 || this.#options.isFlushing()
    return Math.max(queue.notBeforeMs, isFull ? 0 : first.createdAtMs + this.#options.lingerMs)
  }

  /** Takes one batch from each queue, up to the size of a request. */
  #takeBatches(queues: readonly PartitionQueue[]): BatchToSend[] {
    const identity = this.#options.identity?.current ?? null
    const batchesByLeader: BatchToSend[] = []
    let sizeBytes = 0
    for (const queue of queues) {
      sizeBytes += queue.waitingBatches[0]?.sizeBytes ?? 0
      if (batchesByLeader.length > 0 && sizeBytes > MAX_REQUEST_BYTES) break
      const batch = queue.take(identity)
      batch.notifyWriteState(true)
      batchesByLeader.push({ queue, batch })
    }
    return batchesByLeader
  }

  #sendBatches(leader: number, batchesByLeader: readonly BatchToSend[]): void {
    this.#inFlight.set(leader, (this.#inFlight.get(leader) ?? 0) + 1)
    void this.#send(leader, batchesByLeader)
      .catch((error: unknown) => {
        const failure = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
        return new Map(batchesByLeader.map(({ batch }) => [batch, failure]))
      })
      .then((outcomes: ReadonlyMap<ProducerBatch, ProduceOutcome | Error>) => {
        this.#inFlight.set(leader, (this.#inFlight.get(leader) ?? 1) - 1)
        if (this.#isStopped) return
        for (const { queue, batch } of batchesByLeader) {
          const missingResult = new KafkaError(
            'UNKNOWN_SERVER_ERROR',
            "The broker's response has no result for a partition",
          )
          this.#settle(queue, batch, outcomes.get(batch) ?? missingResult)
        }
        this.wake()
      })
  }

  async #send(
    leader: number,
    batchesByLeader: readonly BatchToSend[],
  ): Promise<ReadonlyMap<ProducerBatch, ProduceOutcome | Error>> {
    const { acks, compression } = this.#options
    const scope = this.#core.scope({}, this.#core.requestTimeoutMs * 2)
    const ids = new Map(
      batchesByLeader.map(({ queue }) => [queue.topic, this.#core.peekTopic(queue.topic)?.topicId ?? null]),
    )
    const hasAllIds = [...ids.values()].every((id) => id !== null)
    const maxVersion = Math.min(
      hasAllIds ? produce.maxVersion : LAST_VERSION_BY_NAME,
      this.#options.identity?.maxProduceVersion ?? produce.maxVersion,
    )
    const options = { broker: leader, scope, connectionName: this.#connectionName, maxVersion }
    const transactionalId = this.#options.identity?.transactionalId ?? null
    const items = batchesByLeader.map(({ batch }) => ({ topic: batch.topic, batch }))
    const createRequest = (version: number) => ({
      transactionalId,
      acks,
      timeoutMs: Math.floor(this.#core.requestTimeoutMs * 0.9),
      topicData: groupByTopic(items).map(([name, group]) => ({
        ...(version <= LAST_VERSION_BY_NAME ? { name } : { topicId: ids.get(name) ?? undefined }),
        partitionData: group.map(({ batch }) => ({
          index: batch.partition,
          records: batch.encode(compression),
        })),
      })),
    })
    if (acks === 0) {
      const { connection, versions } = await this.#core.open(leader, this.#connectionName, scope)
      const version = versions.pick(produce, maxVersion)
      connection.sendOneWay(produce, createRequest(version), version)
      return new Map(batchesByLeader.map(({ batch }) => [batch, { baseOffset: -1, logAppendTimeMs: -1 }]))
    }
    const response = await this.#core.request(produce, createRequest, options)
    return outcomesOf(
      response,
      batchesByLeader.map(({ batch }) => batch),
      ids,
    )
  }

  #settle(queue: PartitionQueue, batch: ProducerBatch, outcome: ProduceOutcome | Error): void {
    if (!(outcome instanceof Error)) {
      queue.hasAcknowledged = true
      queue.finish(batch)
      batch.succeed(outcome.baseOffset, outcome.logAppendTimeMs)
      return
    }
    const { clock, random } = this.#core.runtime
    if (isKafkaError(outcome, LEADERSHIP_ERRORS)) {
      this.#core.invalidateMetadata()
      this.#nextRefreshMs = clock.monotonicMs()
    }
    const decision = decideNextStep(batch, outcome, {
      hasEarlierBatches: queue.hasEarlierBatches(batch),
      isIdempotent: this.#options.identity !== null,
      isExpired: clock.monotonicMs() - batch.createdAtMs >= this.#options.deliveryTimeoutMs,
    })
    batch.lastError = outcome
    if (decision.isOutcomeUnknown) batch.isOutcomeUnknown = true
    if (decision.needsProducerId) this.#options.identity?.reset()
    if (!batch.isOutcomeUnknown) batch.notifyWriteState(false)
    if (decision.action === 'resend' && batch.isAbandoned) {
      queue.finish(batch)
      if (batch.sequence !== null) this.#options.identity?.reset()
      return
    }
    switch (decision.action) {
      case 'resend':
        queue.notBeforeMs =
          clock.monotonicMs() +
          Math.min(
            backoffMs(batch.attempts, random),
            isKafkaError(outcome, LEADERSHIP_ERRORS) ? MAX_LEADER_PAUSE_MS : Number.POSITIVE_INFINITY,
          )
        batch.attempts += 1
        queue.requeueForRetry(batch)
        break
      case 'split':
        queue.requeueForRetry(batch, batch.split())
        break
      case 'fail':
        queue.finish(batch)
        batch.fail(decision.error, decision.errorByIndex)
        break
      case 'succeed':
        queue.hasAcknowledged = true
        queue.finish(batch)
        batch.succeed(-1, -1)
        break
    }
  }

  /**
   * Removes batches whose records were all cancelled. If a batch has no sequence number yet, also removes its
   * individual cancelled records. In-flight batches are checked when their response arrives.
   */
  #removeAbandoned(): void {
    this.#hasCancelled = false
    for (const queue of this.#options.queues.values()) {
      if (queue.isDraining) {
        this.#hasCancelled = true
        continue
      }
      for (const batch of queue.waitingBatches.slice()) {
        if (batch.isAbandoned) {
          queue.remove(batch)
          if (batch.sequence !== null) this.#options.identity?.reset()
        } else if (batch.sequence === null) batch.dropSettled()
      }
    }
  }

  /** Fails batches after the delivery timeout. */
  #expire(nowMs: number): void {
    const createdBeforeMs = nowMs - this.#options.deliveryTimeoutMs
    for (const queue of this.#options.queues.values()) {
      if (queue.isDraining) continue
      for (const batch of queue.waitingBatches.filter(({ createdAtMs }) => createdAtMs <= createdBeforeMs)) {
        queue.remove(batch)
        if (batch.sequence !== null) this.#options.identity?.reset()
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
    let nextMs = Number.POSITIVE_INFINITY
    for (const { waitingBatches: queued } of this.#options.queues.values()) {
      if (queued[0] !== undefined)
        nextMs = Math.min(nextMs, queued[0].createdAtMs + this.#options.deliveryTimeoutMs)
    }
    return nextMs
  }

  /** Requests a producer id if necessary and no batch is in flight. Returns the time of the next attempt. */
  #renewProducerId(): number {
    const { identity, queues } = this.#options
    if (identity === null || identity.current !== null) return Number.POSITIVE_INFINITY
    const hasBatchesInFlight = [...queues.values()]
    if (
      hasBatchesInFlight.every(({ isEmpty }) => isEmpty) ||
      hasBatchesInFlight.some(({ batchesInFlight: inFlight }) => inFlight.length > 0)
    ) {
      return Number.POSITIVE_INFINITY
    }
    for (const queue of hasBatchesInFlight) {
      for (const batch of queue.restartSequence()) {
        batch.fail(
          new KafkaError(
            'OUT_OF_ORDER_SEQUENCE_NUMBER',
            'The producer lost its producer id; it is unknown whether these records were written',
            { cause: batch.lastError ?? undefined },
          ),
        )
      }
    }
    return identity.requestProducerId({
      onReady: () => this.wake(),
      onFatal: (error) => {
        for (const queue of hasBatchesInFlight) {
          for (const batch of queue.waitingBatches.slice()) {
            queue.remove(batch)
            batch.fail(error)
          }
        }
      },
    })
  }

  /** Requests metadata if due. Returns the time of the next request. */
  #refreshMetadata(nowMs: number): number {
    const topics = [...this.#options.queues.values()]
      .filter(({ isEmpty }) => !isEmpty)
      .map(({ topic }) => topic)
    if (topics.length === 0) return Number.POSITIVE_INFINITY
    if (this.#isRefreshing) return Number.POSITIVE_INFINITY
    if (this.#nextRefreshMs > nowMs) return this.#nextRefreshMs
    this.#isRefreshing = true
    const scope = this.#core.scope({}, this.#core.requestTimeoutMs)
    const { clock, random } = this.#core.runtime
    this.#core
      .metadata({ topics: [...new Set(topics)], fresh: true }, scope)
      .then(
        (metadata) => {
          const isComplete = [...metadata.topics.values()].every(
            ({ error, partitions }) => error === null && partitions.every(({ leaderId }) => leaderId >= 0),
          )
          this.#refreshAttempt = isComplete ? 0 : this.#refreshAttempt + 1
          const retryMs = Math.min(MAX_LEADER_PAUSE_MS, backoffMs(this.#refreshAttempt, random))
          const pauseMs = isComplete ? METADATA_MAX_AGE_MS : retryMs
          this.#nextRefreshMs = clock.monotonicMs() + pauseMs
          this.#refreshNotBeforeMs = isComplete ? 0 : this.#nextRefreshMs
        },
        (error: unknown) => {
          this.#core.logger.warn('metadata is not available', { reason: describeError(error) })
          this.#nextRefreshMs = clock.monotonicMs() + MAX_BACKOFF_MS
          this.#refreshNotBeforeMs = this.#nextRefreshMs
        },
      )
      .finally(() => {
        this.#isRefreshing = false
        this.wake()
      })
    return Number.POSITIVE_INFINITY
  }
}
