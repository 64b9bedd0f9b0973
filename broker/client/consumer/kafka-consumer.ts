/**
 * Implements the consumer. `poll` starts background work to join the group, find positions and fetch records. When a
 * background task or a fetch completes, it wakes the waiting `poll` call. Apart from fetches, at most one background
 * task runs at a time.
 */
import { ChangeNotifier } from '../../base/change-notifier.ts'
import { describeError } from '../../base/logger.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions, TopicPartition } from '../client-types.ts'
import { METADATA_MAX_AGE_MS } from '../metadata-cache.ts'
import type { RecordSource } from '../records/record-reader.ts'
import { backoffMs } from '../retry.ts'
import type { AssignedPartitions } from './assigned-partitions.ts'
import { type CommittingMember, commitOffsets } from './commit-offsets.ts'
import { ConsumerReader } from './consumer-reader.ts'
import type { Consumer, ConsumerOptions, ConsumerRecord } from './consumer-types.ts'
import { findPositions, type PositionOptions } from './find-positions.ts'
import { GroupMembership } from './group-membership.ts'

const DEFAULT_SESSION_TIMEOUT_MS = 45_000
const DEFAULT_REBALANCE_TIMEOUT_MS = 60_000
const DEFAULT_HEARTBEAT_INTERVAL_MS = 3_000
const DEFAULT_MAX_POLL_RECORDS = 500
const DEFAULT_MAX_WAIT_MS = 500
/** Timeout for the final commit, which runs before the consumer revokes its partitions or leaves the group. */
const FINAL_COMMIT_TIMEOUT_MS = 5_000

/** The implementation of `Consumer`. */
export class KafkaConsumer implements Consumer {
  readonly #core: ClientCore
  readonly #options: ConsumerOptions
  readonly #positionOptions: PositionOptions
  readonly #reader: ConsumerReader
  readonly #onClose: () => void
  readonly #stopController = new AbortController()
  #membership: GroupMembership | null = null
  /** The background task that joins the group or finds positions. Null if no task is running. */
  #backgroundTask: Promise<void> | null = null
  #taskBackoffEndMs = 0
  #failedTaskCount = 0
  #pendingError: Error | null = null
  #pendingAutoCommit: Promise<void> | null = null
  #nextAutoCommitAtMs: number
  #nextPartitionCountCheckAtMs: number
  #isPolling = false
  /** Wakes the waiting `poll` call. */
  readonly #changeNotifier = new ChangeNotifier()

  constructor(
    core: ClientCore,
    options: ConsumerOptions,
    dependencies: { readonly source: RecordSource; readonly onClose: () => void },
  ) {
    this.#core = core
    this.#options = options
    this.#onClose = dependencies.onClose
    this.#positionOptions = {
      groupId: options.groupId ?? null,
      isolation: options.isolation ?? 'readUncommitted',
      autoOffsetReset: options.autoOffsetReset ?? 'latest',
    }
    this.#reader = new ConsumerReader(core, dependencies.source, {
      ...this.#positionOptions,
      onChange: () => this.#changeNotifier.notify(),
    })
    const nowMs = core.runtime.clock.monotonicMs()
    this.#nextAutoCommitAtMs = nowMs + (options.autoCommitIntervalMs ?? 0)
    this.#nextPartitionCountCheckAtMs = nowMs + METADATA_MAX_AGE_MS
  }

  async subscribe(topics: readonly string[]): Promise<void> {
    this.#throwIfClosed()
    const { groupId } = this.#options
    if (groupId === undefined || groupId === '') {
      throw new KafkaError(
        'INVALID_GROUP_ID',
        'Subscribing requires a group id. Without a group id, call assign instead',
      )
    }
    if (this.#membership === null) this.#partitions.clear()
    this.#membership ??= new GroupMembership(this.#core, {
      groupId,
      groupInstanceId: this.#options.groupInstanceId ?? null,
      sessionTimeoutMs: this.#options.sessionTimeoutMs ?? DEFAULT_SESSION_TIMEOUT_MS,
      rebalanceTimeoutMs: this.#options.rebalanceTimeoutMs ?? DEFAULT_REBALANCE_TIMEOUT_MS,
      heartbeatIntervalMs: this.#options.heartbeatIntervalMs ?? DEFAULT_HEARTBEAT_INTERVAL_MS,
      assignors: this.#options.assignors ?? ['range', 'roundrobin'],
      onChange: () => this.#changeNotifier.notify(),
    })
    this.#membership.setTopics(topics)
    this.#changeNotifier.notify()
  }

  assign(
    partitions: readonly (TopicPartition & { readonly offset: number | 'earliest' | 'latest' })[],
  ): void {
    this.#throwIfClosed()
    if (this.#membership !== null) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'Cannot call assign after subscribe: the group assigns the partitions of this consumer',
      )
    }
    this.#partitions.replace(
      partitions.map(({ topic, partition, offset }) => ({ topic, partition, start: offset })),
    )
    this.#changeNotifier.notify()
  }

  async poll(
    options: CallOptions & { readonly maxWaitMs?: number } = {},
  ): Promise<readonly ConsumerRecord[]> {
    this.#throwIfClosed()
    options.signal?.throwIfAborted()
    if (this.#isPolling)
      throw new KafkaError('INVALID_REQUEST', 'Another poll call of this consumer is still in progress')
    this.#isPolling = true
    try {
      const { clock } = this.#core.runtime
      const waitMs = Math.min(
        options.maxWaitMs ?? DEFAULT_MAX_WAIT_MS,
        options.timeoutMs ?? Number.POSITIVE_INFINITY,
      )
      const deadlineMs = clock.monotonicMs() + waitMs
      this.#autoCommitIfDue()
      this.#checkPartitionCountsIfDue()
      for (;;) {
        const backoffEndMs = this.#startDueWork()
        const records = this.#reader.takeRecords(this.#options.maxPollRecords ?? DEFAULT_MAX_POLL_RECORDS)
        if (records.length > 0) {
          this.#reader.sendFetches()
          return records
        }
        this.#throwIfFailed()
        const remainingMs =
          Math.min(deadlineMs, Math.max(backoffEndMs, clock.monotonicMs() + 1)) - clock.monotonicMs()
        if (deadlineMs <= clock.monotonicMs()) return []
        await this.#changeNotifier.wait(clock, remainingMs, options.signal)
        this.#throwIfClosed()
      }
    } finally {
      this.#isPolling = false
    }
  }

  async commit(
    offsets?: readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[],
    options: CallOptions = {},
  ): Promise<void> {
    this.#throwIfClosed()
    await this.#commit(offsets ?? this.#positions(), this.#core.scope(options))
  }

  position(topic: string, partition: number): number | null {
    return this.#partitions.get({ topic, partition })?.reader?.offset ?? null
  }

  seek(topic: string, partition: number, offset: number): void {
    const assignedPartition = this.#partitions.get({ topic, partition })
    if (assignedPartition === undefined) {
      throw new KafkaError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `${topic}-${partition} is not assigned to this consumer`,
      )
    }
    this.#partitions.seek(assignedPartition, offset)
    this.#changeNotifier.notify()
  }

  pause(partitions: readonly TopicPartition[]): void {
    this.#setPaused(partitions, true)
  }

  resume(partitions: readonly TopicPartition[]): void {
    this.#setPaused(partitions, false)
  }

  assignment(): readonly TopicPartition[] {
    return this.#partitions.assignedPartitions.map(({ topic, partition }) => ({ topic, partition }))
  }

  member(): CommittingMember | null {
    return this.#membership?.member ?? null
  }

  async close(): Promise<void> {
    if (this.#stopController.signal.aborted) return
    const membership = this.#membership
    this.#stopController.abort(new KafkaError('NETWORK_EXCEPTION', 'The consumer was closed'))
    this.#changeNotifier.notify()
    this.#reader.close()
    if (this.#isAutoCommitEnabled) await this.#commitIgnoringErrors()
    membership?.stop()
    await this.#backgroundTask
    await membership?.leave()
    this.#onClose()
  }

  /** Closes the consumer immediately, without notifying the group. */
  abort(reason: KafkaError): void {
    this.#stopController.abort(reason)
    this.#reader.close()
    this.#membership?.stop()
    this.#changeNotifier.notify()
    this.#onClose()
  }

  get #partitions(): AssignedPartitions {
    return this.#reader.partitions
  }

  get #isAutoCommitEnabled(): boolean {
    return (this.#options.autoCommitIntervalMs ?? null) !== null
  }

  /**
   * Starts a rejoin, a position lookup and fetches, as needed. Returns the time at which the backoff of a failed
   * background task ends, or `Infinity` if there is no backoff.
   */
  #startDueWork(): number {
    const nowMs = this.#core.runtime.clock.monotonicMs()
    const membershipFailure = this.#membership?.takeFatalError() ?? null
    if (membershipFailure !== null) this.#pendingError = membershipFailure
    if (this.#backgroundTask === null && nowMs >= this.#taskBackoffEndMs) {
      if (this.#membership?.needsRejoin) this.#runBackgroundTask(() => this.#rejoin())
      else if (this.#partitions.assignedPartitions.some(({ reader }) => reader === null))
        this.#runBackgroundTask(() => this.#findPositions())
    }
    const backoffEndMs =
      this.#backgroundTask === null && this.#taskBackoffEndMs > nowMs
        ? this.#taskBackoffEndMs
        : Number.POSITIVE_INFINITY
    this.#reader.sendFetches()
    return backoffEndMs
  }

  /**
   * Runs the background task. After a temporary error, `poll` restarts the task when the backoff ends. Any other error
   * makes the next `poll` reject.
   */
  #runBackgroundTask(task: () => Promise<void>): void {
    const { clock, random } = this.#core.runtime
    this.#backgroundTask = task()
      .then(() => {
        this.#failedTaskCount = 0
      })
      .catch((error: unknown) => {
        if (this.#stopController.signal.aborted) return
        const isTemporary =
          error instanceof KafkaError && (error.isRetriable || error.errorName === 'BROKER_NOT_AVAILABLE')
        if (isTemporary) this.#core.logger.warn('retrying after a temporary error', { reason: error.message })
        else this.#pendingError = error instanceof Error ? error : new KafkaError('UNKNOWN_SERVER_ERROR')
        this.#taskBackoffEndMs = clock.monotonicMs() + backoffMs(this.#failedTaskCount, random)
        this.#failedTaskCount += 1
      })
      .finally(() => {
        this.#backgroundTask = null
        this.#changeNotifier.notify()
      })
  }

  /** Revokes all partitions, joins the group, and finds the start positions of the newly assigned partitions. */
  async #rejoin(): Promise<void> {
    const membership = this.#membership
    if (membership === null) return
    if (this.#isAutoCommitEnabled) await this.#commitIgnoringErrors()
    this.#partitions.clear()
    const assignment = await membership.join()
    this.#partitions.replace(
      [...assignment].flatMap(([topic, partitions]) =>
        partitions.map((partition) => ({ topic, partition, start: 'committed' as const })),
      ),
    )
    await this.#findPositions()
  }

  #findPositions(): Promise<void> {
    const scope = this.#core.scope({ signal: this.#stopController.signal })
    return findPositions(this.#core, this.#partitions, { ...this.#positionOptions, scope })
  }

  #positions(): (TopicPartition & { readonly offset: number; readonly leaderEpoch: number })[] {
    return this.#partitions.assignedPartitions.flatMap(({ topic, partition, reader, lastLeaderEpoch }) =>
      reader === null ? [] : [{ topic, partition, offset: reader.offset, leaderEpoch: lastLeaderEpoch }],
    )
  }

  async #commit(
    offsets: readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[],
    scope: ReturnType<ClientCore['scope']>,
  ): Promise<void> {
    const { groupId } = this.#options
    if (groupId === undefined) throw new KafkaError('INVALID_GROUP_ID', 'Committing requires a group id')
    if (offsets.length === 0) return
    const member = this.#membership?.member ?? null
    if (this.#membership !== null && member === null) {
      throw new KafkaError(
        'REBALANCE_IN_PROGRESS',
        'The consumer is joining its group; call poll before commit',
      )
    }
    const outcomes = await commitOffsets(this.#core, { groupId, member, offsets }, scope)
    const firstError = outcomes.find(({ error }) => error !== null)?.error ?? null
    if (firstError === null) return
    this.#membership?.handleCommitError(firstError)
    throw firstError
  }

  async #commitIgnoringErrors(): Promise<void> {
    const offsets = this.#positions()
    try {
      await this.#pendingAutoCommit
      await this.#commit(offsets, this.#core.scope({}, FINAL_COMMIT_TIMEOUT_MS))
    } catch (error) {
      this.#core.logger.warn('could not commit offsets', { reason: describeError(error) })
    }
  }

  #autoCommitIfDue(): void {
    const { autoCommitIntervalMs = null } = this.#options
    const nowMs = this.#core.runtime.clock.monotonicMs()
    if (autoCommitIntervalMs === null || this.#pendingAutoCommit !== null || nowMs < this.#nextAutoCommitAtMs)
      return
    if (this.#backgroundTask !== null || this.#positions().length === 0) return
    this.#nextAutoCommitAtMs = nowMs + autoCommitIntervalMs
    const scope = this.#core.scope({ signal: this.#stopController.signal })
    this.#pendingAutoCommit = this.#commit(this.#positions(), scope)
      .catch((error: unknown) => {
        if (this.#stopController.signal.aborted) return
        this.#core.logger.warn('could not commit offsets', { reason: describeError(error) })
      })
      .finally(() => {
        this.#pendingAutoCommit = null
      })
  }

  #checkPartitionCountsIfDue(): void {
    const nowMs = this.#core.runtime.clock.monotonicMs()
    if (this.#membership === null || nowMs < this.#nextPartitionCountCheckAtMs) return
    this.#nextPartitionCountCheckAtMs = nowMs + METADATA_MAX_AGE_MS
    this.#membership.checkPartitionCounts().catch((error: unknown) => {
      if (this.#stopController.signal.aborted) return
      this.#core.logger.debug('could not check partition counts', { reason: describeError(error) })
    })
  }

  #setPaused(partitions: readonly TopicPartition[], isPaused: boolean): void {
    for (const partition of partitions) {
      const assignedPartition = this.#partitions.get(partition)
      if (assignedPartition !== undefined) this.#partitions.setPaused(assignedPartition, isPaused)
    }
    this.#changeNotifier.notify()
  }

  #throwIfFailed(): void {
    const failure = this.#pendingError
    this.#pendingError = null
    if (failure !== null) throw failure
  }

  #throwIfClosed(): void {
    this.#stopController.signal.throwIfAborted()
  }
}
