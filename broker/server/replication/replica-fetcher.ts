/**
 * Replicates partitions from one leader: fetches over one connection, truncates diverging logs and appends
 * the records. It does not decide which broker is the leader.
 *
 * Invariants: a fetch starts at the log end offset of the local replica and uses the leader epoch from the metadata
 * image; a response for an older epoch, or for a removed partition, is ignored.
 */

import { type CancelTimer, describeError, type Logger, MIB, SECOND_MS } from '../../base/index.ts'
import { NetworkError, type Runtime } from '../../base/runtime/index.ts'
import { ClientConnection } from '../../client/index.ts'
import { type FetchResponse, type FetchResponsePartition, fetch } from '../../protocol/generated/fetch.ts'
import { listOffsets } from '../../protocol/generated/list-offsets.ts'
import {
  BufferPool,
  EARLIEST_LOCAL_TIMESTAMP,
  EARLIEST_TIMESTAMP,
  type ErrorName,
  errorNameOf,
  KafkaError,
  LATEST_TIERED_TIMESTAMP,
  LATEST_TIMESTAMP,
} from '../../protocol/index.ts'
import type { LeaderTiers } from '../log/remote/rebuild-checkpoint.ts'
import { Meter } from '../metrics/meter.ts'
import { type FetchPosition, FollowerFetchSession, partitionKey } from './fetch-session.ts'
import { IDLE_RECHECK_MS } from './followers.ts'
import type { Partition } from './partition.ts'
import type { ReplicationQuota } from './replication-quota.ts'

const CONNECT_TIMEOUT_MS = 2 * SECOND_MS

/** The size of the buffer pool for the fetch responses from one leader. */
const RESPONSE_POOL_BYTES = 8 * MIB

/**
 * The response timeout. The timeout of a Fetch request is this value plus `replica.fetch.wait.max.ms`. Source:
 * replica.socket.timeout.ms.
 */
const RESPONSE_TIMEOUT_MS = 30 * SECOND_MS

/** Fetch session errors. After these errors, the fetcher starts a new session without a backoff. */
const SESSION_ERRORS: ReadonlySet<ErrorName> = new Set([
  'FETCH_SESSION_ID_NOT_FOUND',
  'INVALID_FETCH_SESSION_EPOCH',
  'FETCH_SESSION_TOPIC_ID_ERROR',
])

/** Errors that occur until the leader and this broker have the same metadata. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorName> = new Set([
  'UNKNOWN_LEADER_EPOCH',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_ID',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'FENCED_LEADER_EPOCH',
])

/** Backoff before the next fetch of a throttled replica. */
const THROTTLED_BACKOFF_MS = 200

/** Backoff before the next fetch of a partition after a transient error. */
const TRANSIENT_ERROR_BACKOFF_MS = 50

/** Limits and wait times of replica fetches, named after Kafka's configs. */
export interface FetcherSettings {
  readonly replicaFetchMaxBytes: number
  readonly replicaFetchMinBytes: number
  readonly replicaFetchWaitMaxMs: number
  readonly replicaFetchResponseMaxBytes: number
  readonly replicaFetchBackoffMs: number
}

/** The options of a `ReplicaFetcher`: the leader to fetch from, the fetch settings and the callbacks. */
export interface ReplicaFetcherOptions {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly brokerId: number
  readonly brokerEpoch: () => number
  readonly leaderId: number
  /** Address of the leader, or null while it is unknown. */
  readonly address: () => { readonly host: string; readonly port: number } | null
  readonly settings: () => FetcherSettings
  /**
   * The follower replication quota, which counts the bytes fetched for throttled replicas. All fetchers of the broker
   * share it.
   */
  readonly quota: ReplicationQuota
  readonly logger: Logger
  /** Called when consumers of a partition may be able to read more records. */
  readonly onRecordsAvailable: (partition: Partition) => void
  /** Called after each fetch that starts below the local part of the leader, until the log has been rebuilt. */
  readonly onMovedToRemote: (partition: Partition, leader: LeaderTiers) => void
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

interface FollowedPartition {
  readonly partition: Partition
  /** The partition is not fetched before this time. */
  notBeforeMs: number
  /** True if the last fetch brought the replica up to the leader's high watermark. Source: KIP-73. */
  hasCaughtUp: boolean
  /** The leader epoch in the fetch session; null before the first request. */
  requestedEpoch: number | null
}

/** Fetches partitions from one leader. */
export class ReplicaFetcher {
  readonly fetchMeter: Meter
  readonly #options: ReplicaFetcherOptions
  readonly #followedPartitions = new Map<string, FollowedPartition>()
  /** The partitions that are new, paused, throttled or in the last response. The session has the position of all others. */
  readonly #duePartitions = new Set<FollowedPartition>()
  #recheckedAtMs = 0
  readonly #session = new FollowerFetchSession()
  readonly #buffers = new BufferPool(RESPONSE_POOL_BYTES)
  readonly #stopController = new AbortController()
  #connection: ClientConnection | null = null
  #wake: () => void = () => {}
  /** True if `follow` was called after the last `refresh`, and the current fetch may lack that partition. */
  #needsRefresh = false
  /** True if `refresh` or `stop` closed the connection on purpose. */
  #isInterrupted = false

  constructor(options: ReplicaFetcherOptions) {
    this.#options = options
    this.fetchMeter = new Meter(options.runtime.clock)
    this.#run().catch(options.onFatal)
  }

  get isIdle(): boolean {
    return this.#followedPartitions.size === 0
  }

  /** Starts to replicate a partition. Call this method again when the leader epoch of the partition changes. */
  follow(partition: Partition): void {
    this.remove(partition)
    const followedPartition = {
      partition,
      notBeforeMs: Number.NEGATIVE_INFINITY,
      hasCaughtUp: false,
      requestedEpoch: null,
    }
    this.#followedPartitions.set(partitionKey(partition), followedPartition)
    this.#duePartitions.add(followedPartition)
    this.#needsRefresh = true
    // Start fetching as soon as there is one partition. Opening the logs of the other partitions can take a long time.
    // Later fetches include those partitions.
    if (this.#followedPartitions.size === 1) this.#wake()
  }

  remove(partition: Partition): void {
    const followedPartition = this.#followedPartitions.get(partitionKey(partition))
    if (followedPartition === undefined) return
    this.#followedPartitions.delete(partitionKey(partition))
    this.#duePartitions.delete(followedPartition)
    this.#session.remove(partition)
  }

  /** Cancels the current long poll if `follow` was called after the last `refresh`. The next fetch starts immediately. */
  refresh(): void {
    if (!this.#needsRefresh) return
    this.#needsRefresh = false
    this.#disconnect()
    this.#wake()
  }

  stop(): void {
    this.#stopController.abort()
    this.#followedPartitions.clear()
    this.#duePartitions.clear()
    this.#disconnect()
    this.#wake()
  }

  async #run(): Promise<void> {
    while (!this.#stopController.signal.aborted) {
      const pauseMs = this.#msUntilReady()
      if (pauseMs === null || pauseMs > 0) {
        await this.#sleep(pauseMs)
        continue
      }
      try {
        await this.#fetchOnce()
      } catch (error) {
        if (this.#stopController.signal.aborted) return
        if (!(error instanceof KafkaError) && !(error instanceof NetworkError)) throw error
        await this.#handleFetchFailure(error)
      }
    }
  }

  /**
   * Closes the connection after a failed fetch, and backs off. Skips the backoff if `refresh` interrupted the fetch on
   * purpose.
   */
  async #handleFetchFailure(error: KafkaError | NetworkError): Promise<void> {
    const wasInterrupted = this.#isInterrupted
    this.#isInterrupted = false
    this.#connection?.close()
    this.#connection = null
    if (wasInterrupted) return
    this.#options.logger.debug('connection to the leader failed', {
      leaderId: this.#options.leaderId,
      error: describeError(error),
    })
    await this.#sleep(this.#options.settings().replicaFetchBackoffMs)
  }

  /**
   * Returns the partitions whose position is due. While the replication quota is exceeded, pauses the throttled replicas
   * that have not caught up.
   */
  #partitionsToFetch(): FollowedPartition[] {
    const nowMs = this.#options.runtime.clock.monotonicMs()
    const { isExceeded } = this.#options.quota
    const fetchablePartitions: FollowedPartition[] = []
    if (
      !this.#session.isOpen ||
      nowMs >= this.#recheckedAtMs + this.#followedPartitions.size * IDLE_RECHECK_MS
    ) {
      this.#recheckedAtMs = nowMs
      for (const followedPartition of this.#followedPartitions.values())
        this.#duePartitions.add(followedPartition)
    }
    for (const followedPartition of this.#duePartitions) {
      if (followedPartition.notBeforeMs > nowMs) continue
      if (isExceeded && followedPartition.partition.isThrottledAsFollower && !followedPartition.hasCaughtUp) {
        this.#pause(followedPartition, THROTTLED_BACKOFF_MS)
      } else fetchablePartitions.push(followedPartition)
    }
    return fetchablePartitions
  }

  /** The time until the next partition can be fetched, or null if there is no partition. */
  #msUntilReady(): number | null {
    if (this.#duePartitions.size < this.#followedPartitions.size) return 0
    let earliestMs = Number.POSITIVE_INFINITY
    for (const { notBeforeMs } of this.#duePartitions) earliestMs = Math.min(earliestMs, notBeforeMs)
    if (earliestMs === Number.POSITIVE_INFINITY) return null
    return Math.max(0, earliestMs - this.#options.runtime.clock.monotonicMs())
  }

  #sleep(ms: number | null): Promise<void> {
    return new Promise((resolve) => {
      let cancel: CancelTimer = () => {}
      this.#wake = () => {
        cancel()
        this.#wake = () => {}
        resolve()
      }
      if (ms !== null) cancel = this.#options.runtime.clock.after(ms, () => this.#wake())
    })
  }

  async #fetchOnce(): Promise<void> {
    const { brokerId, brokerEpoch } = this.#options
    const settings = this.#options.settings()
    const connection = await this.#connect()
    const followedPartitions = await this.#flushAndSelectPartitions()
    if (this.#msUntilReady() !== 0 || (followedPartitions.length === 0 && !this.#session.isOpen)) return
    for (const followedPartition of followedPartitions) {
      const { partition, hasCaughtUp } = followedPartition
      followedPartition.requestedEpoch = partition.leaderEpoch
      if (hasCaughtUp || !partition.isThrottledAsFollower) this.#duePartitions.delete(followedPartition)
    }
    if (this.#duePartitions.size === 0) this.#needsRefresh = false
    const response = await connection.send(
      fetch,
      {
        ...this.#session.nextRequestFields(
          followedPartitions.map(({ partition }) => currentFetchPosition(partition, settings)),
        ),
        replicaState: { replicaId: brokerId, replicaEpoch: brokerEpoch() },
        maxWaitMs: Math.min(settings.replicaFetchWaitMaxMs, this.#msUntilFirstPauseEnds()),
        minBytes: settings.replicaFetchMinBytes,
        maxBytes: settings.replicaFetchResponseMaxBytes,
      },
      {
        version: fetch.maxVersion,
        timeoutMs: settings.replicaFetchWaitMaxMs + RESPONSE_TIMEOUT_MS,
        signal: this.#stopController.signal,
      },
    )
    this.fetchMeter.mark()
    this.#session.handleResponse(response.sessionId)
    if (response.errorCode !== 0) {
      this.#session.reset()
      const errorName = errorNameOf(response.errorCode)
      if (!SESSION_ERRORS.has(errorName)) await this.#sleep(settings.replicaFetchBackoffMs)
      return
    }
    await this.#applyResponse(response)
  }

  /**
   * Returns the time until the first paused partition can be fetched again. This limits `maxWaitMs`, so that a long
   * poll does not delay that partition.
   */
  #msUntilFirstPauseEnds(): number {
    const nowMs = this.#options.runtime.clock.monotonicMs()
    let ms = Number.POSITIVE_INFINITY
    for (const { notBeforeMs } of this.#duePartitions) {
      if (notBeforeMs > nowMs) ms = Math.min(ms, Math.ceil(notBeforeMs - nowMs))
    }
    return ms
  }

  async #applyResponse(response: FetchResponse): Promise<void> {
    const errors: {
      readonly followedPartition: FollowedPartition
      readonly epoch: number
      readonly errorCode: number
    }[] = []
    // Append the records first. Error handling can send more requests, and their responses would overwrite the buffer
    // that holds the records.
    for (const topic of response.responses) {
      for (const partitionResponse of topic.partitions) {
        const { partitionIndex, errorCode } = partitionResponse
        const id = { topicId: topic.topicId, partition: partitionIndex }
        const followedPartition = this.#followedPartitions.get(partitionKey(id))
        if (followedPartition === undefined) {
          this.#session.remove(id)
          continue
        }
        this.#duePartitions.add(followedPartition)
        const epoch = followedPartition.requestedEpoch
        if (epoch === null || !this.#isFollowingInEpoch(followedPartition, epoch)) continue
        try {
          if (errorCode === 0) this.#append(followedPartition, partitionResponse)
          else errors.push({ followedPartition, epoch, errorCode })
        } catch (error) {
          this.#backOffAfterError(error, followedPartition)
        }
      }
    }
    for (const { followedPartition, epoch, errorCode } of errors) {
      if (!this.#isFollowingInEpoch(followedPartition, epoch)) continue
      await this.#handlePartitionError(followedPartition, errorNameOf(errorCode)).catch((error: unknown) =>
        this.#backOffAfterError(error, followedPartition),
      )
    }
  }

  /**
   * Flushes the logs that are due for a flush, and returns the partitions to fetch. The flush must come first, because
   * the leader treats all records below the fetch offset as stored by this follower.
   */
  async #flushAndSelectPartitions(): Promise<FollowedPartition[]> {
    const followedPartitions = this.#partitionsToFetch()
    const unsyncedPartitions = followedPartitions.filter(
      ({ partition }) => partition.log.isFlushDueByMessageCount,
    )
    if (unsyncedPartitions.length === 0) return followedPartitions
    await Promise.all(
      unsyncedPartitions.map(async (followedPartition) => {
        try {
          while (followedPartition.partition.log.isFlushDueByMessageCount)
            await followedPartition.partition.log.flush()
        } catch (error) {
          this.#backOffAfterError(error, followedPartition)
        }
      }),
    ) // at most one concurrent flush per followed partition
    return this.#partitionsToFetch()
  }

  /** Pauses a partition after an error. Any error other than KafkaError is a bug and is rethrown. */
  #backOffAfterError(error: unknown, followedPartition: FollowedPartition): void {
    if (!(error instanceof KafkaError)) throw error
    this.#pause(followedPartition, this.#options.settings().replicaFetchBackoffMs)
    this.#options.logger.warn('replicating a partition failed', {
      topic: followedPartition.partition.topic,
      partition: followedPartition.partition.partition,
      leaderId: this.#options.leaderId,
      error: describeError(error),
    })
  }

  #isFollowingInEpoch(followedPartition: FollowedPartition, epoch: number): boolean {
    const { partition } = followedPartition
    const currentPartition = this.#followedPartitions.get(partitionKey(partition))
    return currentPartition?.partition === partition && !partition.isLeader && partition.leaderEpoch === epoch
  }

  #append(followedPartition: FollowedPartition, partitionResponse: FetchResponsePartition): void {
    const { partition } = followedPartition
    const { divergingEpoch } = partitionResponse
    if (divergingEpoch.epoch >= 0 || divergingEpoch.endOffset >= 0) {
      truncateDivergingLog(partition, divergingEpoch)
      return
    }
    const records = partitionResponse.records ?? NO_RECORDS
    if (partition.isThrottledAsFollower) this.#options.quota.record(records.length)
    const previousEndOffset = partition.log.logEndOffset
    if (
      partition.appendFromLeader(records, partitionResponse) ||
      partition.log.logEndOffset !== previousEndOffset
    ) {
      this.#options.onRecordsAvailable(partition)
    }
    followedPartition.hasCaughtUp = partition.log.logEndOffset >= partitionResponse.highWatermark
  }

  async #handlePartitionError(followedPartition: FollowedPartition, errorName: ErrorName): Promise<void> {
    if (errorName === 'OFFSET_OUT_OF_RANGE') {
      await this.#resetOffset(followedPartition)
      return
    }
    if (errorName === 'OFFSET_MOVED_TO_TIERED_STORAGE') return this.#skipRemotePart(followedPartition)
    const isTransient = TRANSIENT_ERRORS.has(errorName)
    this.#pause(
      followedPartition,
      isTransient ? TRANSIENT_ERROR_BACKOFF_MS : this.#options.settings().replicaFetchBackoffMs,
    )
    if (!isTransient) throw new KafkaError(errorName, 'The leader rejected the fetch')
  }

  /**
   * Handles OFFSET_OUT_OF_RANGE. A follower that is ahead truncates to the leader's log end offset. A follower that is
   * behind the leader's log start offset discards its log and continues from that offset.
   */
  async #resetOffset(followedPartition: FollowedPartition): Promise<void> {
    const { partition } = followedPartition
    const leaderEpoch = partition.leaderEpoch
    const [{ offset: leaderStartOffset }, { offset: leaderEndOffset }] = await Promise.all([
      this.#fetchLeaderOffset(partition, EARLIEST_TIMESTAMP),
      this.#fetchLeaderOffset(partition, LATEST_TIMESTAMP),
    ])
    if (!this.#isFollowingInEpoch(followedPartition, leaderEpoch)) return
    const { log } = partition
    if (leaderEndOffset < log.logEndOffset) log.truncateTo(Math.max(leaderEndOffset, log.logStartOffset))
    else if (leaderStartOffset > log.logEndOffset) log.truncateFullyAndStartAt(leaderStartOffset)
    this.#options.logger.info('reset the fetch offset of a replica after OFFSET_OUT_OF_RANGE', {
      topic: partition.topic,
      partition: partition.partition,
      logEndOffset: log.logEndOffset,
    })
  }

  /** Does not wait for the remote tier, which would delay the other partitions. */
  async #skipRemotePart(followedPartition: FollowedPartition): Promise<void> {
    const { partition } = followedPartition
    const { leaderEpoch } = partition
    const { offset: logStartOffset } = await this.#fetchLeaderOffset(partition, EARLIEST_TIMESTAMP)
    const { offset: localStartOffset } = await this.#fetchLeaderOffset(partition, EARLIEST_LOCAL_TIMESTAMP)
    const lastTiered = await this.#fetchLeaderOffset(partition, LATEST_TIERED_TIMESTAMP)
    if (!this.#isFollowingInEpoch(followedPartition, leaderEpoch)) return
    this.#pause(followedPartition, this.#options.settings().replicaFetchBackoffMs)
    this.#options.onMovedToRemote(partition, { logStartOffset, localStartOffset, lastTiered })
  }

  async #fetchLeaderOffset(
    partition: Partition,
    timestamp: number,
  ): Promise<{ offset: number; leaderEpoch: number }> {
    const connection = await this.#connect()
    const response = await connection.send(
      listOffsets,
      {
        replicaId: this.#options.brokerId,
        isolationLevel: 0,
        topics: [
          {
            name: partition.topic,
            partitions: [
              { partitionIndex: partition.partition, currentLeaderEpoch: partition.leaderEpoch, timestamp },
            ],
          },
        ],
      },
      {
        version: listOffsets.maxVersion,
        timeoutMs: RESPONSE_TIMEOUT_MS,
        signal: this.#stopController.signal,
      },
    )
    const partitionResponse = response.topics[0]?.partitions[0]
    if (partitionResponse === undefined || partitionResponse.errorCode !== 0) {
      throw new KafkaError(errorNameOf(partitionResponse?.errorCode ?? -1), 'The leader returned no offset')
    }
    return partitionResponse
  }

  #pause(followedPartition: FollowedPartition, ms: number): void {
    followedPartition.notBeforeMs = this.#options.runtime.clock.monotonicMs() + ms
    if (this.#duePartitions.has(followedPartition)) this.#session.remove(followedPartition.partition)
  }

  async #connect(): Promise<ClientConnection> {
    if (this.#connection !== null && !this.#connection.isClosed) return this.#connection
    this.#connection = null
    this.#session.reset()
    const address = this.#options.address()
    if (address === null) throw new KafkaError('BROKER_NOT_AVAILABLE', 'The leader is not registered')
    const connection = await ClientConnection.open(this.#options.runtime, {
      ...address,
      clientId: `broker-${this.#options.brokerId}-fetcher-${this.#options.leaderId}`,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      signal: this.#stopController.signal,
      buffers: this.#buffers,
    })
    connection.onClose(() => {
      if (this.#connection === connection) this.#connection = null
    })
    this.#connection = connection
    return connection
  }

  #disconnect(): void {
    if (this.#connection === null) return
    this.#isInterrupted = true
    this.#connection.close()
    this.#connection = null
  }
}

const NO_RECORDS = Buffer.alloc(0)

function currentFetchPosition(partition: Partition, settings: FetcherSettings): FetchPosition {
  const { log } = partition
  return {
    topicId: partition.topicId,
    partition: partition.partition,
    currentLeaderEpoch: partition.leaderEpoch,
    fetchOffset: log.logEndOffset,
    lastFetchedEpoch: log.latestLeaderEpoch,
    logStartOffset: log.logStartOffset,
    partitionMaxBytes: settings.replicaFetchMaxBytes,
  }
}

/**
 * Truncates the log to the end of the last leader epoch that this replica and the leader have in common. If the logs
 * still diverge, the next fetch response contains a diverging epoch again. Source: KIP-101, KIP-595.
 */
export function truncateDivergingLog(
  partition: Partition,
  divergingEpoch: { readonly epoch: number; readonly endOffset: number },
): void {
  const { log } = partition
  const localEpochEnd = log.endOffsetForEpoch(divergingEpoch.epoch)
  const commonEndOffset =
    localEpochEnd.leaderEpoch < 0
      ? divergingEpoch.endOffset
      : Math.min(localEpochEnd.endOffset, divergingEpoch.endOffset)
  log.truncateTo(Math.max(0, commonEndOffset))
}
