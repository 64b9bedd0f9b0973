/**
 * Takes a consumer through the rebalances of its group. Requests run in background tasks, which only store their
 * results. The assignment changes and the listener runs only in `applyChanges` and `leave`, which the consumer awaits
 * in `poll`, `unsubscribe` and `close`. So the application never loses a partition while it processes its records.
 */
import { describeError, partitionKey } from '../../base/index.ts'
import { KafkaError } from '../../protocol/index.ts'
import type { CallScope } from '../call-scope.ts'
import type { TopicPartition } from '../client-types.ts'
import { GroupMembership } from '../group/group-membership.ts'
import type { GroupGeneration } from '../group/group-types.ts'
import { METADATA_MAX_AGE_MS } from '../metadata-cache.ts'
import type { AssignedPartitions } from './assigned-partitions.ts'
import { BackgroundTask, type TaskContext } from './background-task.ts'
import { ConsumerGroupProtocol } from './consumer-group-protocol.ts'
import type { CommittedPosition, ConsumerOptions, RebalanceListener } from './consumer-types.ts'
import { fetchCommittedOffsets } from './find-positions.ts'

/** Default interval at which a subscription by pattern looks for matching topics. */
const PATTERN_REFRESH_INTERVAL_MS = 5_000

/** The parts of the consumer that a subscription uses. */
export interface SubscriptionContext extends TaskContext {
  readonly partitions: AssignedPartitions
  /** Returns true if the application has not polled for too long. */
  readonly isStalled: () => boolean
  /** Commits the positions if automatic commits are enabled. It never rejects. */
  readonly autoCommit: () => Promise<void>
}

/** Partitions that the member owns but does not read, because `onAssigned` has not been called for them. */
interface IncomingPartitions {
  readonly partitions: readonly TopicPartition[]
  /** Null while the committed offsets are being fetched. */
  committedByKey: ReadonlyMap<string, CommittedPosition> | null
}

/** The subscription of one consumer, from `subscribe` until it leaves the group. */
export class GroupSubscription {
  readonly membership: GroupMembership
  readonly #context: SubscriptionContext
  readonly #options: ConsumerOptions & { readonly groupId: string }
  readonly #protocol: ConsumerGroupProtocol
  readonly #joinTask: BackgroundTask
  readonly #offsetsTask: BackgroundTask
  readonly #topicsTask: BackgroundTask
  #listener: RebalanceListener = {}
  /** The result of a join that `applyChanges` has not applied yet. */
  #generation: GroupGeneration | null = null
  #incoming: IncomingPartitions | null = null
  #isReadyToJoin = false
  #topicsCheckedAtMs = 0
  #pendingChanges: Promise<void> | null = null
  #leaving: Promise<void> | null = null

  /** @throws KafkaError INVALID_CONFIG for invalid assignors. */
  constructor(context: SubscriptionContext, options: ConsumerOptions & { readonly groupId: string }) {
    const { core, onChange, isStalled } = context
    this.#context = context
    this.#options = options
    this.#protocol = new ConsumerGroupProtocol(core, options.assignors ?? ['range', 'roundrobin'], () => ({
      ownedPartitions: this.#ownedPartitions,
      generationId: this.membership.generationId,
    }))
    this.membership = new GroupMembership(core, { ...options, onChange, isStalled })
    this.#joinTask = new BackgroundTask(context)
    this.#offsetsTask = new BackgroundTask(context)
    this.#topicsTask = new BackgroundTask(context)
  }

  /** Null unless `leave` has been called. */
  get leaving(): Promise<void> | null {
    return this.#leaving
  }

  get isRebalancing(): boolean {
    return this.#joinTask.run !== null || this.membership.needsRejoin || this.#generation !== null
  }

  /** True if `applyChanges` must run before the consumer returns more records. */
  get hasChanges(): boolean {
    return this.#leaving !== null || this.#findNextChange() !== null
  }

  /** Replaces the topics and the listener. The topics take effect at the next join. */
  subscribe(topics: readonly string[] | RegExp, listener: RebalanceListener): void {
    this.#protocol.subscription = topics instanceof RegExp ? topics : [...topics]
    this.#listener = listener
    this.#isReadyToJoin = false
    this.membership.requestRejoin()
  }

  /** Makes the next change of the assignment. If a callback fails, the change is still made, and the call rejects. */
  async applyChanges(): Promise<void> {
    // The caller of `leave` receives its error.
    if (this.#leaving !== null) return this.#leaving.catch(() => {})
    this.#pendingChanges = this.#findNextChange()?.() ?? null
    await this.#pendingChanges
  }

  /** Starts the requests that are due. Returns the time at which it must be called again, or `Infinity`. */
  startDueWork(): number {
    const { core, onError } = this.#context
    const fatalError = this.membership.takeFatalError()
    if (fatalError !== null) onError(fatalError)
    const incoming = this.#incoming
    const offsetsDueAtMs =
      incoming?.committedByKey === null
        ? this.#offsetsTask.start(async (signal) => {
            const query = { groupId: this.#options.groupId, partitions: incoming.partitions }
            incoming.committedByKey = await fetchCommittedOffsets(core, query, core.scope({ signal }))
          })
        : Number.POSITIVE_INFINITY
    const dueAtMs = this.#isReadyToJoin ? this.#joinTask.start(() => this.#join()) : this.#checkTopicsIfDue()
    return Math.min(offsetsDueAtMs, dueAtMs)
  }

  /**
   * Waits until a cooperative member has joined. The generation changes during a join, so the coordinator could reject
   * a commit at that time. A member that owns no partitions has nothing to commit, and does not wait.
   */
  async waitForJoin(scope: CallScope): Promise<void> {
    const { run } = this.#joinTask
    if (run !== null && this.#context.partitions.assignedPartitions.length > 0)
      await scope.race(run, 'Waiting for the rebalance of the group')
  }

  /** Revokes all partitions and leaves the group. */
  leave(): Promise<void> {
    this.#leaving ??= this.#leave()
    return this.#leaving
  }

  /** Stops all requests, without notifying the group or the listener. */
  stop(): void {
    for (const task of [this.#joinTask, this.#offsetsTask, this.#topicsTask]) task.cancel()
    this.membership.stop()
  }

  get #ownedPartitions(): TopicPartition[] {
    return [...this.#context.partitions.topicPartitions, ...(this.#incoming?.partitions ?? [])]
  }

  #findNextChange(): (() => Promise<void>) | null {
    const generation = this.#generation
    const incoming = this.#incoming
    if (this.membership.isLost) return () => this.#loseAll()
    if (generation !== null) return () => this.#applyAssignment(generation)
    if (incoming !== null && incoming.committedByKey !== null) return () => this.#announce(incoming)
    if (this.membership.needsRejoin && !this.#isReadyToJoin && this.#joinTask.run === null)
      return () => this.#prepareJoin()
    return null
  }

  async #prepareJoin(): Promise<void> {
    const protocol = this.#protocol
    this.#isReadyToJoin = true
    await this.#revoke(({ topic }) => !protocol.isCooperative || !protocol.isSubscribed(topic))
  }

  async #join(): Promise<void> {
    this.#isReadyToJoin = false
    this.#topicsTask.cancel()
    this.#generation = await this.membership.join(this.#protocol)
    this.#topicsCheckedAtMs = this.#context.core.runtime.clock.monotonicMs()
  }

  async #applyAssignment(generation: GroupGeneration): Promise<void> {
    this.#generation = null
    let partitions: readonly TopicPartition[]
    try {
      partitions = this.#protocol.receiveAssignment(generation)
    } catch (error) {
      this.membership.requestRejoin()
      throw error
    }
    const assignedKeys = new Set(partitions.map(partitionKey))
    const isRevoked = (partition: TopicPartition) => !assignedKeys.has(partitionKey(partition))
    // The next owner receives a revoked partition in a second rebalance, after this member has stopped claiming it.
    if (this.#ownedPartitions.some(isRevoked)) this.membership.requestRejoin()
    try {
      await this.#revoke(isRevoked)
    } finally {
      this.#setIncoming(
        partitions.filter((partition) => this.#context.partitions.get(partition) === undefined),
      )
    }
  }

  #setIncoming(partitions: readonly TopicPartition[] | null): void {
    this.#offsetsTask.cancel()
    const needsOffsets = partitions?.length !== 0 && this.#listener.onAssigned !== undefined
    this.#incoming =
      partitions === null ? null : { partitions, committedByKey: needsOffsets ? null : new Map() }
  }

  async #announce({ partitions, committedByKey }: IncomingPartitions): Promise<void> {
    this.#incoming = null
    const assigned = partitions.map((partition) => ({
      ...partition,
      committed: committedByKey?.get(partitionKey(partition)) ?? null,
    }))
    this.#context.partitions.add(
      assigned.map(({ committed, ...partition }) => ({
        ...partition,
        start: committed?.offset ?? 'committed',
      })),
    )
    await this.#listener.onAssigned?.(assigned)
  }

  /** Calls the listener while the partitions are still assigned, so that it can read their positions and commit. */
  async #revoke(isRevoked: (partition: TopicPartition) => boolean): Promise<void> {
    const { partitions, autoCommit } = this.#context
    const incomingPartitions = this.#incoming?.partitions ?? []
    if (incomingPartitions.some(isRevoked)) {
      const remainingPartitions = incomingPartitions.filter((partition) => !isRevoked(partition))
      this.#setIncoming(remainingPartitions.length === 0 ? null : remainingPartitions)
    }
    const revokedPartitions = partitions.topicPartitions.filter(isRevoked)
    if (revokedPartitions.length === 0) return
    try {
      await this.#listener.onRevoked?.(revokedPartitions)
      await autoCommit()
    } finally {
      partitions.remove(revokedPartitions)
    }
  }

  async #loseAll(): Promise<void> {
    const { partitions } = this.#context
    const lostPartitions = partitions.topicPartitions
    this.#generation = null
    this.#setIncoming(null)
    partitions.clear()
    this.membership.acknowledgeLoss()
    if (lostPartitions.length === 0) return
    if (this.#listener.onLost === undefined) await this.#listener.onRevoked?.(lostPartitions)
    else await this.#listener.onLost(lostPartitions)
  }

  async #leave(): Promise<void> {
    await Promise.resolve() // a callback can call `leave` before `#pendingChanges` is set
    await this.#pendingChanges?.catch(() => {}) // `poll` reports this error
    try {
      await (this.membership.isLost ? this.#loseAll() : this.#revoke(() => true))
    } finally {
      this.stop()
      await this.#joinTask.run
      await this.membership.leave()
    }
  }

  #checkTopicsIfDue(): number {
    if (this.isRebalancing) return Number.POSITIVE_INFINITY
    const { core } = this.#context
    const nowMs = core.runtime.clock.monotonicMs()
    const intervalMs =
      this.#options.metadataRefreshIntervalMs ??
      (this.#protocol.subscription instanceof RegExp ? PATTERN_REFRESH_INTERVAL_MS : METADATA_MAX_AGE_MS)
    if (nowMs >= this.#topicsCheckedAtMs + intervalMs) {
      this.#topicsCheckedAtMs = nowMs
      this.#topicsTask.start(async (signal) => {
        try {
          if ((await this.#protocol.haveTopicsChanged(signal)) && !signal.aborted)
            this.membership.requestRejoin()
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          core.logger.debug('could not check the subscribed topics', { reason: describeError(error) })
        }
      })
    }
    return this.#topicsCheckedAtMs + intervalMs
  }
}
