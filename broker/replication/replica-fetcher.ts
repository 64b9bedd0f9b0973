/**
 * Replicates partitions from one leader: fetches over one connection, truncates diverging logs and appends
 * the records. It does not decide which broker is the leader.
 *
 * Invariants: a partition is fetched from its log end offset, in the leader epoch of the metadata image; a
 * response for an older epoch, or for a removed partition, is ignored.
 */

import { BufferPool } from '../base/buffer-pool.ts'
import type { CancelTimer } from '../base/clock.ts'
import { describeError, type Logger } from '../base/logger.ts'
import { NetworkError } from '../base/network.ts'
import type { Runtime } from '../base/runtime.ts'
import { MIB, SECOND_MS } from '../base/units.ts'
import { Meter } from '../metrics/meter.ts'
import { ClientConnection } from '../net/client-connection.ts'
import { type FetchResponse, type FetchResponsePartition, fetch } from '../wire/generated/fetch.ts'
import { listOffsets } from '../wire/generated/list-offsets.ts'
import { errorNameOf, KafkaError } from '../wire/kafka-error.ts'
import type { ErrorName } from '../wire/schema/errors.ts'
import { type FetchPosition, FollowerFetchSession } from './fetch-session.ts'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP, type Partition } from './partition.ts'
import type { ReplicationQuota } from './replication-quota.ts'

const CONNECT_TIMEOUT_MS = 2 * SECOND_MS

/** Memory for the responses of one leader. */
const RESPONSE_POOL_BYTES = 8 * MIB

/**
 * Timeout for a response, in addition to the maximum wait of the fetch. Source: replica.socket.timeout.ms.
 */
const RESPONSE_TIMEOUT_MS = 30 * SECOND_MS

/** Errors after which the next fetch immediately starts a new session. */
const SESSION_ERRORS: ReadonlySet<ErrorName> = new Set([
  'FETCH_SESSION_ID_NOT_FOUND',
  'INVALID_FETCH_SESSION_EPOCH',
  'FETCH_SESSION_TOPIC_ID_ERROR',
])

/** Errors that occur while the leader and this broker see different metadata. */
const TRANSIENT_ERRORS: ReadonlySet<ErrorName> = new Set([
  'UNKNOWN_LEADER_EPOCH',
  'NOT_LEADER_OR_FOLLOWER',
  'UNKNOWN_TOPIC_ID',
  'UNKNOWN_TOPIC_OR_PARTITION',
  'FENCED_LEADER_EPOCH',
])

/** Pause before the next fetch of a throttled replica. */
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

/** The leader to follow, the settings and the callbacks. */
export interface ReplicaFetcherOptions {
  readonly runtime: Pick<Runtime, 'clock' | 'network'>
  readonly brokerId: number
  readonly brokerEpoch: () => number
  readonly leaderId: number
  /** Address of the leader, or null while it is unknown. */
  readonly address: () => { readonly host: string; readonly port: number } | null
  readonly settings: () => FetcherSettings
  /** Counts the bytes of throttled replicas. All fetchers share it. */
  readonly quota: ReplicationQuota
  readonly logger: Logger
  /** Called when consumers of a partition may be able to read more records. */
  readonly onRecordsAvailable: (partition: Partition) => void
  /** Called after an unexpected error, which is a bug. */
  readonly onFatal: (error: unknown) => void
}

interface FollowedPartition {
  readonly partition: Partition
  /** The partition is not fetched before this time. */
  notBeforeMs: number
  /** True if the replica had all committed records at the last response. Source: KIP-73. */
  hasCaughtUp: boolean
}

/** Fetches partitions from one leader. */
export class ReplicaFetcher {
  readonly fetches: Meter
  readonly #options: ReplicaFetcherOptions
  readonly #followedPartitions = new Map<string, FollowedPartition>()
  readonly #session = new FollowerFetchSession()
  readonly #buffers = new BufferPool(RESPONSE_POOL_BYTES)
  readonly #stopped = new AbortController()
  #connection: ClientConnection | null = null
  #wake: () => void = () => {}
  /** True if `follow` was called after the last `refresh`. */
  #isStale = false
  /** True when `refresh` closed the connection. */
  #isInterrupted = false

  constructor(options: ReplicaFetcherOptions) {
    this.#options = options
    this.fetches = new Meter(options.runtime.clock)
    this.#run().catch(options.onFatal)
  }

  get isIdle(): boolean {
    return this.#followedPartitions.size === 0
  }

  /** Adds a partition, or applies a new leader epoch. */
  follow(partition: Partition): void {
    this.#followedPartitions.set(keyOf(partition), {
      partition,
      notBeforeMs: Number.NEGATIVE_INFINITY,
      hasCaughtUp: false,
    })
    this.#isStale = true
    // Fetch the first partition immediately. Opening the other logs can be slow, so those partitions join later
    // fetches.
    if (this.#followedPartitions.size === 1) this.#wake()
  }

  remove(partition: Partition): void {
    this.#followedPartitions.delete(keyOf(partition))
  }

  /** Cancels the current long poll if `follow` was called after the last `refresh`. The next fetch starts immediately. */
  refresh(): void {
    if (!this.#isStale) return
    this.#isStale = false
    this.#disconnect()
    this.#wake()
  }

  stop(): void {
    this.#stopped.abort()
    this.#followedPartitions.clear()
    this.#disconnect()
    this.#wake()
  }

  async #run(): Promise<void> {
    while (!this.#stopped.signal.aborted) {
      const pauseMs = this.#msUntilReady()
      if (pauseMs === null || pauseMs > 0) {
        await this.#sleep(pauseMs)
        continue
      }
      try {
        await this.#fetchOnce()
      } catch (error) {
        if (this.#stopped.signal.aborted) return
        if (!(error instanceof KafkaError) && !(error instanceof NetworkError)) throw error
        await this.#afterFailure(error)
      }
    }
  }

  /** If `refresh` has closed the connection, the next fetch starts immediately. */
  async #afterFailure(error: KafkaError | NetworkError): Promise<void> {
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

  /** The partitions to fetch now. Throttled replicas wait while the rate limit is exceeded. */
  #partitionsToFetch(): FollowedPartition[] {
    const nowMs = this.#options.runtime.clock.monotonicMs()
    const { isExceeded } = this.#options.quota
    const result: FollowedPartition[] = []
    for (const followed of this.#followedPartitions.values()) {
      if (followed.notBeforeMs > nowMs) continue
      if (isExceeded && followed.partition.isThrottledAsFollower && !followed.hasCaughtUp) {
        this.#pause(followed, THROTTLED_BACKOFF_MS)
      } else result.push(followed)
    }
    return result
  }

  /** The time until the next partition can be fetched, or null if there is no partition. */
  #msUntilReady(): number | null {
    let earliestMs = Number.POSITIVE_INFINITY
    for (const { notBeforeMs } of this.#followedPartitions.values())
      earliestMs = Math.min(earliestMs, notBeforeMs)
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
    const followedPartitions = await this.#flushFetchablePartitions()
    if (followedPartitions.length === 0) return
    const requestedPartitions = new Map(
      followedPartitions.map((followed) => [
        keyOf(followed.partition),
        { followed, epoch: followed.partition.leaderEpoch },
      ]),
    )
    const response = await connection.send(
      fetch,
      {
        ...this.#session.next(
          followedPartitions.map(({ partition }) => fetchPositionOf(partition, settings)),
        ),
        replicaState: { replicaId: brokerId, replicaEpoch: brokerEpoch() },
        maxWaitMs: Math.min(settings.replicaFetchWaitMaxMs, this.#shortestPauseMs()),
        minBytes: settings.replicaFetchMinBytes,
        maxBytes: settings.replicaFetchResponseMaxBytes,
      },
      {
        version: fetch.maxVersion,
        timeoutMs: settings.replicaFetchWaitMaxMs + RESPONSE_TIMEOUT_MS,
        signal: this.#stopped.signal,
      },
    )
    this.fetches.mark()
    this.#session.recordResponse(response.sessionId)
    if (response.errorCode !== 0) {
      this.#session.reset()
      const name = errorNameOf(response.errorCode)
      if (!SESSION_ERRORS.has(name)) await this.#sleep(settings.replicaFetchBackoffMs)
      return
    }
    await this.#apply(response, requestedPartitions)
  }

  /** Caps the long poll, so that it does not outlast another partition's backoff. */
  #shortestPauseMs(): number {
    const nowMs = this.#options.runtime.clock.monotonicMs()
    let ms = Number.POSITIVE_INFINITY
    for (const { notBeforeMs } of this.#followedPartitions.values()) {
      if (notBeforeMs > nowMs) ms = Math.min(ms, Math.ceil(notBeforeMs - nowMs))
    }
    return ms
  }

  async #apply(
    response: FetchResponse,
    requestedPartitions: ReadonlyMap<
      string,
      { readonly followed: FollowedPartition; readonly epoch: number }
    >,
  ): Promise<void> {
    const errors: {
      readonly followed: FollowedPartition
      readonly epoch: number
      readonly errorCode: number
    }[] = []
    // Append the records first. Error handling can send other requests, and their responses reuse the buffer
    // with the records.
    for (const topic of response.responses) {
      for (const data of topic.partitions) {
        const requestedPartition = requestedPartitions.get(`${topic.topicId}/${data.partitionIndex}`)
        if (
          requestedPartition === undefined ||
          !this.#isCurrent(requestedPartition.followed, requestedPartition.epoch)
        )
          continue
        try {
          if (data.errorCode === 0) this.#append(requestedPartition.followed, data)
          else errors.push({ ...requestedPartition, errorCode: data.errorCode })
        } catch (error) {
          this.#backOffAfterError(error, requestedPartition.followed)
        }
      }
    }
    for (const { followed, epoch, errorCode } of errors) {
      if (!this.#isCurrent(followed, epoch)) continue
      await this.#handleError(followed, errorNameOf(errorCode)).catch((error: unknown) =>
        this.#backOffAfterError(error, followed),
      )
    }
  }

  /**
   * The fetch offset tells the leader which records the follower has. If a flush is due, flush the log before the next
   * fetch.
   */
  async #flushFetchablePartitions(): Promise<FollowedPartition[]> {
    const followedPartitions = this.#partitionsToFetch()
    const unsyncedPartitions = followedPartitions.filter(({ partition }) => partition.log.isSyncDue)
    if (unsyncedPartitions.length === 0) return followedPartitions
    await Promise.all(
      unsyncedPartitions.map(async (followed) => {
        try {
          while (followed.partition.log.isSyncDue) await followed.partition.log.flush()
        } catch (error) {
          this.#backOffAfterError(error, followed)
        }
      }),
    ) // bounded by the leader's partition count
    return this.#partitionsToFetch()
  }

  /** Pauses a partition after an error. Any error other than KafkaError is a bug and is rethrown. */
  #backOffAfterError(error: unknown, followed: FollowedPartition): void {
    if (!(error instanceof KafkaError)) throw error
    this.#pause(followed, this.#options.settings().replicaFetchBackoffMs)
    this.#options.logger.warn('replicating a partition failed', {
      topic: followed.partition.topic,
      partition: followed.partition.partition,
      leaderId: this.#options.leaderId,
      error: describeError(error),
    })
  }

  #isCurrent(followed: FollowedPartition, epoch: number): boolean {
    const { partition } = followed
    const currentPartition = this.#followedPartitions.get(keyOf(partition))
    return currentPartition?.partition === partition && !partition.isLeader && partition.leaderEpoch === epoch
  }

  #append(followed: FollowedPartition, data: FetchResponsePartition): void {
    const { partition } = followed
    const { divergingEpoch } = data
    if (divergingEpoch.epoch >= 0 || divergingEpoch.endOffset >= 0) {
      truncate(partition, divergingEpoch)
      return
    }
    const records = data.records ?? NO_RECORDS
    if (partition.isThrottledAsFollower) this.#options.quota.record(records.length)
    const previousEnd = partition.log.logEndOffset
    if (partition.appendFromLeader(records, data) || partition.log.logEndOffset !== previousEnd) {
      this.#options.onRecordsAvailable(partition)
    }
    followed.hasCaughtUp = partition.log.logEndOffset >= data.highWatermark
  }

  async #handleError(followed: FollowedPartition, error: ErrorName): Promise<void> {
    if (error === 'OFFSET_OUT_OF_RANGE') {
      await this.#resetOffset(followed)
      return
    }
    const isTransient = TRANSIENT_ERRORS.has(error)
    this.#pause(
      followed,
      isTransient ? TRANSIENT_ERROR_BACKOFF_MS : this.#options.settings().replicaFetchBackoffMs,
    )
    if (!isTransient) throw new KafkaError(error, 'The leader rejected the fetch')
  }

  /**
   * Handles OFFSET_OUT_OF_RANGE. A follower that is ahead truncates to the leader's log end offset. A follower that is
   * behind the leader's log start offset discards its log and restarts there.
   */
  async #resetOffset(followed: FollowedPartition): Promise<void> {
    const { partition } = followed
    const epoch = partition.leaderEpoch
    const [start, end] = await Promise.all([
      this.#offsetAtLeader(partition, EARLIEST_TIMESTAMP),
      this.#offsetAtLeader(partition, LATEST_TIMESTAMP),
    ])
    if (!this.#isCurrent(followed, epoch)) return
    const { log } = partition
    if (end < log.logEndOffset) log.truncateTo(Math.max(end, log.logStartOffset))
    else if (start > log.logEndOffset) log.truncateFullyAndStartAt(start)
    this.#options.logger.info('replica continues at another offset', {
      topic: partition.topic,
      partition: partition.partition,
      logEndOffset: log.logEndOffset,
    })
  }

  async #offsetAtLeader(partition: Partition, timestamp: number): Promise<number> {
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
      { version: listOffsets.maxVersion, timeoutMs: RESPONSE_TIMEOUT_MS, signal: this.#stopped.signal },
    )
    const data = response.topics[0]?.partitions[0]
    if (data === undefined || data.errorCode !== 0) {
      throw new KafkaError(errorNameOf(data?.errorCode ?? -1), 'The leader returned no offset')
    }
    return data.offset
  }

  #pause(followed: FollowedPartition, ms: number): void {
    followed.notBeforeMs = this.#options.runtime.clock.monotonicMs() + ms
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
      signal: this.#stopped.signal,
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

function keyOf(partition: Partition): string {
  return `${partition.topicId}/${partition.partition}`
}

function fetchPositionOf(partition: Partition, settings: FetcherSettings): FetchPosition {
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
 * Truncates the log to the end of the last epoch that it shares with the leader. If the logs still diverge, the next
 * fetch reports it. Source: KIP-101, KIP-595.
 */
export function truncate(
  partition: Partition,
  leader: { readonly epoch: number; readonly endOffset: number },
): void {
  const { log } = partition
  const localEnd = log.endOffsetForEpoch(leader.epoch)
  const commonEnd =
    localEnd.leaderEpoch < 0 ? leader.endOffset : Math.min(localEnd.endOffset, leader.endOffset)
  log.truncateTo(Math.max(0, commonEnd))
}
