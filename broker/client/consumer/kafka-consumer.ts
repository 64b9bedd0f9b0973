/**
 * Implements the consumer. `poll` starts background work to join the group, find positions and fetch records. When a
 * background task or a fetch completes, it wakes the waiting `poll` call.
 */
import { ChangeNotifier, delay, describeError } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import { checkChoice } from '../check-arguments.ts'
import type { ClientCore } from '../client-core.ts'
import type { CallOptions, TopicPartition } from '../client-types.ts'
import type { TransactionalGroup } from '../producer/producer-types.ts'
import type { RecordSource } from '../records/reader-options.ts'
import type { AssignedPartitions } from './assigned-partitions.ts'
import { BackgroundTask, type TaskContext } from './background-task.ts'
import { type CommittingMember, commitOffsets } from './commit-offsets.ts'
import { ConsumerReader } from './consumer-reader.ts'
import type {
  Consumer,
  ConsumerBatch,
  ConsumerOptions,
  ConsumerRecord,
  PollOptions,
  RebalanceListener,
  StartPosition,
} from './consumer-types.ts'
import { findPositions, type PositionOptions } from './find-positions.ts'
import { GroupSubscription } from './group-subscription.ts'

const DEFAULT_MAX_POLL_RECORDS = 500
const DEFAULT_MAX_WAIT_MS = 500
/** Timeout for the final commit, which runs before the consumer revokes its partitions or leaves the group. */
const FINAL_COMMIT_TIMEOUT_MS = 5_000
/**
 * While polls return buffered records, the application's loop never waits for I/O. After this time, `poll` yields to
 * the event loop, so that heartbeats are sent.
 */
const MAX_BUSY_MS = 50

type Offsets = readonly (TopicPartition & { readonly offset: number; readonly metadata?: string })[]

/** The implementation of `Consumer`. */
export class KafkaConsumer implements Consumer {
  readonly #core: ClientCore
  readonly #options: ConsumerOptions
  readonly #positionOptions: PositionOptions
  readonly #reader: ConsumerReader
  readonly #onClose: () => void
  readonly #taskContext: TaskContext
  readonly #positionsTask: BackgroundTask
  /** Aborted when `close` is called. Rebalance callbacks can still commit until `#stopController` is aborted. */
  readonly #closeController = new AbortController()
  readonly #stopController = new AbortController()
  #subscription: GroupSubscription | null = null
  #pendingError: Error | null = null
  #pendingAutoCommit: Promise<void> | null = null
  #nextAutoCommitAtMs: number
  #isPolling = false
  #lastPollEndMs = 0
  /** The time since which polls have returned records without a pause. Null after an empty poll. */
  #busySinceMs: number | null = null
  /** Wakes the waiting `poll` call. */
  readonly #changeNotifier = new ChangeNotifier()

  constructor(
    core: ClientCore,
    options: ConsumerOptions,
    dependencies: { readonly source: RecordSource; readonly onClose: () => void },
  ) {
    checkChoice('isolation', options.isolation, ['readCommitted', 'readUncommitted'])
    checkChoice('autoOffsetReset', options.autoOffsetReset, ['earliest', 'latest', 'none'])
    const onChange = () => this.#changeNotifier.notify()
    this.#core = core
    this.#options = options
    this.#onClose = dependencies.onClose
    this.#positionOptions = {
      groupId: options.groupId ?? null,
      isolation: options.isolation ?? 'readUncommitted',
      autoOffsetReset: options.autoOffsetReset ?? 'latest',
    }
    const { isolation, autoOffsetReset } = this.#positionOptions
    this.#reader = new ConsumerReader(core, dependencies.source, {
      ...options,
      isolation,
      autoOffsetReset,
      onChange,
    })
    this.#taskContext = {
      core,
      onChange,
      onError: (error) => {
        this.#pendingError = error
      },
    }
    this.#positionsTask = new BackgroundTask(this.#taskContext)
    this.#nextAutoCommitAtMs = core.runtime.clock.monotonicMs() + (options.autoCommitIntervalMs ?? 0)
  }

  async subscribe(topics: readonly string[] | RegExp, listener: RebalanceListener = {}): Promise<void> {
    if (typeof topics === 'string')
      throw new KafkaError('INVALID_REQUEST', 'subscribe takes a list of topics or a RegExp')
    // The caller of `unsubscribe` receives its error.
    if (this.#subscription?.leaving) await this.unsubscribe().catch(() => {})
    this.#closeController.signal.throwIfAborted()
    const { groupId } = this.#options
    if (groupId === undefined || groupId === '') {
      throw new KafkaError(
        'INVALID_GROUP_ID',
        'Subscribing requires a group id. Without a group id, call assign instead',
      )
    }
    if (this.#subscription === null) {
      const context = {
        ...this.#taskContext,
        partitions: this.#partitions,
        isStalled: () => this.#isStalled(),
        autoCommit: () => this.#commitFinalPositions(),
      }
      this.#subscription = new GroupSubscription(context, { ...this.#options, groupId })
      this.#partitions.clear()
    }
    this.#subscription.subscribe(topics, listener)
  }

  async unsubscribe(): Promise<void> {
    this.#closeController.signal.throwIfAborted()
    await this.#releasePartitions()
  }

  assign(partitions: readonly (TopicPartition & { readonly offset: StartPosition })[]): void {
    this.#closeController.signal.throwIfAborted()
    if (this.#subscription !== null) {
      throw new KafkaError(
        'INVALID_REQUEST',
        'Cannot call assign after subscribe: the group assigns the partitions of this consumer',
      )
    }
    for (const { offset } of partitions) this.#checkPosition(offset)
    this.#partitions.clear()
    this.#partitions.add(
      partitions.map(({ topic, partition, offset }) => ({ topic, partition, start: offset })),
    )
    this.#changeNotifier.notify()
  }

  poll(options: PollOptions = {}): Promise<readonly ConsumerRecord[]> {
    return this.#poll(options, () =>
      this.#reader.takeRecords(this.#options.maxPollRecords ?? DEFAULT_MAX_POLL_RECORDS),
    )
  }

  pollBatches(options: PollOptions = {}): Promise<readonly ConsumerBatch[]> {
    return this.#poll(options, () => this.#reader.takeBatches())
  }

  async commit(offsets?: Offsets, options: CallOptions = {}): Promise<void> {
    this.#stopController.signal.throwIfAborted()
    await this.#commit(offsets ?? this.positions(), this.#core.scope(options))
  }

  position(topic: string, partition: number): number | null {
    return this.#partitions.get({ topic, partition })?.reader?.offset ?? null
  }

  positions(): (TopicPartition & { readonly offset: number; readonly leaderEpoch: number })[] {
    return this.#partitions.assignedPartitions.flatMap(({ topic, partition, reader, lastLeaderEpoch }) =>
      reader === null ? [] : [{ topic, partition, offset: reader.offset, leaderEpoch: lastLeaderEpoch }],
    )
  }

  lag(topic: string, partition: number): number | null {
    const reader = this.#partitions.get({ topic, partition })?.reader ?? null
    if (reader === null || reader.readableEndOffset === null) return null
    return Math.max(0, reader.readableEndOffset - reader.offset)
  }

  seek(topic: string, partition: number, offset: StartPosition): void {
    const assignedPartition = this.#partitions.get({ topic, partition })
    if (assignedPartition === undefined) {
      throw new KafkaError(
        'UNKNOWN_TOPIC_OR_PARTITION',
        `${topic}-${partition} is not assigned to this consumer`,
      )
    }
    this.#checkPosition(offset)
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
    return this.#partitions.topicPartitions
  }

  member(): CommittingMember | null {
    return this.#subscription?.membership.member ?? null
  }

  async groupMetadata(options: CallOptions = {}): Promise<TransactionalGroup> {
    this.#stopController.signal.throwIfAborted()
    const groupId = this.#requireGroupId()
    const subscription = this.#subscription
    if (subscription === null) return { groupId, member: null }
    await subscription.waitForJoin(this.#core.scope(options))
    const member = subscription.membership.lastMember
    if (member === null) throw notJoinedError()
    return { groupId, member }
  }

  isRebalancing(): boolean {
    return this.#subscription?.isRebalancing ?? false
  }

  async close(): Promise<void> {
    if (this.#closeController.signal.aborted) return
    const reason = new KafkaError('NETWORK_EXCEPTION', 'The consumer was closed')
    this.#closeController.abort(reason)
    this.#changeNotifier.notify()
    this.#reader.close()
    try {
      await this.#releasePartitions()
    } finally {
      this.abort(reason)
    }
  }

  /** Closes the consumer immediately, without notifying the group. */
  abort(reason: KafkaError): void {
    this.#closeController.abort(reason)
    this.#stopController.abort(reason)
    this.#reader.close()
    this.#positionsTask.cancel()
    this.#subscription?.stop()
    this.#changeNotifier.notify()
    this.#onClose()
  }

  get #partitions(): AssignedPartitions {
    return this.#reader.partitions
  }

  async #poll<Item>(options: PollOptions, take: () => readonly Item[]): Promise<readonly Item[]> {
    this.#closeController.signal.throwIfAborted()
    options.signal?.throwIfAborted()
    if (this.#isPolling)
      throw new KafkaError('INVALID_REQUEST', 'Another poll call of this consumer is still in progress')
    const { clock } = this.#core.runtime
    const { maxWaitMs = DEFAULT_MAX_WAIT_MS, timeoutMs = Number.POSITIVE_INFINITY } = options
    const deadlineMs = clock.monotonicMs() + Math.min(maxWaitMs, timeoutMs)
    this.#isPolling = true
    try {
      if (this.#busySinceMs !== null && clock.monotonicMs() - this.#busySinceMs >= MAX_BUSY_MS) {
        this.#busySinceMs = null
        await delay(clock, 0, options.signal)
      }
      this.#autoCommitIfDue()
      for (;;) {
        this.#closeController.signal.throwIfAborted()
        if (this.#subscription?.hasChanges) {
          await this.#applyChanges(this.#subscription)
          continue
        }
        const dueAtMs = this.#startDueWork()
        const items = take()
        if (items.length > 0) {
          this.#reader.sendFetches()
          this.#busySinceMs ??= clock.monotonicMs()
          return items
        }
        this.#busySinceMs = null
        this.#throwIfFailed()
        const nowMs = clock.monotonicMs()
        if (deadlineMs <= nowMs) return []
        // Reading can discard batches without records, which makes room for another fetch.
        this.#reader.sendFetches()
        await this.#changeNotifier.wait(
          clock,
          Math.min(deadlineMs, Math.max(dueAtMs, nowMs + 1)) - nowMs,
          options.signal,
        )
      }
    } finally {
      this.#isPolling = false
      this.#lastPollEndMs = clock.monotonicMs()
    }
  }

  async #applyChanges(subscription: GroupSubscription): Promise<void> {
    // A lookup for a revoked partition could otherwise delay the lookups for the next assignment.
    this.#positionsTask.cancel()
    await subscription.applyChanges()
  }

  /** Starts a rejoin, a position lookup and fetches, as needed. Returns the time of the next work, or `Infinity`. */
  #startDueWork(): number {
    let dueAtMs = this.#subscription?.startDueWork() ?? Number.POSITIVE_INFINITY
    if (this.#partitions.assignedPartitions.some(({ reader }) => reader === null)) {
      const lookUp = (signal: AbortSignal) =>
        findPositions(this.#core, this.#partitions, {
          ...this.#positionOptions,
          scope: this.#core.scope({ signal }),
        })
      dueAtMs = Math.min(dueAtMs, this.#positionsTask.start(lookUp))
    }
    this.#reader.sendFetches()
    return dueAtMs
  }

  async #releasePartitions(): Promise<void> {
    const subscription = this.#subscription
    try {
      await (subscription === null ? this.#commitFinalPositions() : subscription.leave())
    } finally {
      if (this.#subscription === subscription) {
        this.#subscription = null
        this.#partitions.clear()
      }
    }
  }

  #isStalled(): boolean {
    const { maxPollIntervalMs = Number.POSITIVE_INFINITY } = this.#options
    if (this.#isPolling || this.#subscription?.leaving) return false
    return this.#core.runtime.clock.monotonicMs() - this.#lastPollEndMs > maxPollIntervalMs
  }

  #checkPosition(position: StartPosition): void {
    if (position === 'committed') this.#requireGroupId()
    // ListOffsets gives negative timestamps another meaning.
    if (
      typeof position === 'object' &&
      !(Number.isSafeInteger(position.timestampMs) && position.timestampMs >= 0)
    )
      throw new KafkaError(
        'INVALID_TIMESTAMP',
        `${position.timestampMs} is not a time in milliseconds since 1970`,
      )
  }

  #requireGroupId(): string {
    const { groupId } = this.#options
    if (groupId === undefined)
      throw new KafkaError('INVALID_GROUP_ID', 'Committed offsets require a group id')
    return groupId
  }

  async #commit(offsets: Offsets, scope: CallScope): Promise<void> {
    const groupId = this.#requireGroupId()
    if (offsets.length === 0) return
    const subscription = this.#subscription
    if (subscription?.membership.isJoining) await subscription.waitForJoin(scope)
    const member = subscription?.membership.member ?? null
    if (subscription !== null && member === null) throw notJoinedError()
    const outcomes = await commitOffsets(this.#core, { groupId, member, offsets }, scope)
    const firstError = outcomes.find(({ error }) => error !== null)?.error ?? null
    if (firstError === null) return
    subscription?.membership.handleCommitError(firstError, member)
    throw firstError
  }

  async #commitFinalPositions(): Promise<void> {
    if ((this.#options.autoCommitIntervalMs ?? null) === null) return
    const offsets = this.positions()
    const scope = this.#core.scope({}, FINAL_COMMIT_TIMEOUT_MS)
    try {
      if (this.#pendingAutoCommit !== null) await scope.race(this.#pendingAutoCommit, 'The previous commit')
      await this.#commit(offsets, scope)
    } catch (error) {
      this.#core.logger.warn('could not commit offsets', { reason: describeError(error) })
    }
  }

  #autoCommitIfDue(): void {
    const { autoCommitIntervalMs = null } = this.#options
    const nowMs = this.#core.runtime.clock.monotonicMs()
    if (autoCommitIntervalMs === null || this.#pendingAutoCommit !== null || nowMs < this.#nextAutoCommitAtMs)
      return
    if (this.isRebalancing() || this.positions().length === 0) return
    this.#nextAutoCommitAtMs = nowMs + autoCommitIntervalMs
    const scope = this.#core.scope({ signal: this.#stopController.signal })
    this.#pendingAutoCommit = this.#commit(this.positions(), scope)
      .catch((error: unknown) => {
        if (this.#stopController.signal.aborted) return
        this.#core.logger.warn('could not commit offsets', { reason: describeError(error) })
      })
      .finally(() => {
        this.#pendingAutoCommit = null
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
}

function notJoinedError(): KafkaError {
  return new KafkaError('REBALANCE_IN_PROGRESS', 'The consumer is joining its group; call poll before commit')
}
