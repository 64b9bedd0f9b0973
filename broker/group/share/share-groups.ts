/**
 * The share groups (KIP-932) of one shard. It initializes the share state of partitions before members read them.
 * `share-requests.ts` handles requests.
 *
 * Invariants: the stored state changes only by replay; every member has a session timer; only partitions with share
 * state are assigned.
 */
import { assert } from '../../base/assert.ts'
import { describeError } from '../../base/logger.ts'
import type { ShareStateStore } from '../../share/state-store.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { GroupsContext, GroupsOfType, ListedGroup } from '../groups-of-type.ts'
import { FENCE_RETRY_MS } from '../limits.ts'
import { type Assignment, assignmentOf, difference, toTopicPartitions, union } from '../modern/assignment.ts'
import { MemberTimers } from '../modern/member-timers.ts'
import type { ConsumerOrShareRecord, CoordinatorRecord } from '../records.ts'
import { decideShareLeave, shareRemovalRecords, subscribedPartitions } from './heartbeat.ts'
import { ShareGroup } from './share-group.ts'
import { isShareRecord } from './share-records.ts'
import { statesRecord } from './states-record.ts'

/** The protocol type in a ListGroups response. */
const PROTOCOL_TYPE = 'share'

/**
 * The start offset of a newly initialized share partition. `share.auto.offset.reset` then determines the first record.
 */
const OFFSET_FROM_RESET_POLICY = -1

/** The transient, in-memory state of a group. */
interface LiveState {
  /** True while share states are being initialized. Heartbeats do not start another initialization. */
  isInitializing: boolean
  /** Time of the last failed initialization, on the monotonic clock. */
  failedMs: number
}

/** The share groups of one shard. */
export class ShareGroups implements GroupsOfType {
  readonly type = 'share'
  readonly context: GroupsContext
  readonly store: ShareStateStore
  readonly #timers: MemberTimers
  readonly #groups = new Map<string, ShareGroup>()
  readonly #liveStates = new Map<string, LiveState>()

  constructor(context: GroupsContext, store: ShareStateStore) {
    this.context = context
    this.store = store
    this.#timers = new MemberTimers(context.clock)
  }

  get count(): number {
    return this.#groups.size
  }

  groupIds(): Iterable<string> {
    return this.#groups.keys()
  }

  has(groupId: string): boolean {
    return this.#groups.has(groupId)
  }

  find(groupId: string): ShareGroup | undefined {
    return this.#groups.get(groupId)
  }

  replay(record: ConsumerOrShareRecord): boolean {
    if (!isShareRecord(record)) return false
    const { groupId } = record.key
    const existing = this.#groups.get(groupId)
    if (record.type === 'shareGroup' && record.value === null) {
      this.#remove(groupId)
      return true
    }
    // A tombstone does not create a group.
    if (existing === undefined && record.value === null) return true
    const group = existing ?? new ShareGroup(groupId)
    if (existing === undefined) this.#groups.set(groupId, group)
    group.replay(record)
    if (record.type === 'shareMember' && record.value === null) this.#timers.cancelMember(record.key)
    return true
  }

  onLoaded(): void {
    for (const { groupId, members } of this.#groups.values()) {
      for (const memberId of members.keys()) this.renewSession(groupId, memberId)
    }
  }

  list(groupId: string): ListedGroup {
    const groupState = this.#requireGroup(groupId).state
    return { groupId, groupType: this.type, protocolType: PROTOCOL_TYPE, groupState }
  }

  isEmpty(groupId: string): boolean {
    return this.#requireGroup(groupId).members.size === 0
  }

  /** A share group exists until a client deletes it. */
  isUnused(): boolean {
    return false
  }

  checkOffsetDelete(groupId: string): void {
    throw notConsumerGroupError(groupId)
  }

  isSubscribedTo(groupId: string, topic: string): boolean {
    return this.#requireGroup(groupId).subscribedTopicNames.has(topic)
  }

  checkCommit(groupId: string): void {
    throw notConsumerGroupError(groupId)
  }

  checkFetch(groupId: string): void {
    throw notConsumerGroupError(groupId)
  }

  expiryRule(): null {
    return null
  }

  decideRemoval(groupId: string): readonly CoordinatorRecord[] {
    return shareRemovalRecords(this.#requireGroup(groupId))
  }

  onRemoved(): void {}

  close(): void {
    this.#timers.cancelAll()
    this.#liveStates.clear()
    this.#groups.clear()
  }

  /** Restarts the session timeout of a member. */
  renewSession(groupId: string, memberId: string): void {
    const delayMs = this.context.groupSettings(groupId).shareSessionTimeoutMs
    const task = () => this.#fenceWithRetry({ groupId, memberId })
    this.#timers.set({ groupId, memberId }, 'session', { delayMs, task })
  }

  /** Initializes the share state of newly subscribed partitions in the background. */
  initializeStates(groupId: string): void {
    const group = this.find(groupId)
    if (group === undefined) return
    const { clock, image, settings } = this.context
    const uninitialized = difference(subscribedPartitions(group, image), group.initialized)
    if (uninitialized.size === 0) return
    const liveState = this.#liveState(groupId)
    const isTooSoon = clock.monotonicMs() - liveState.failedMs < settings().share.initializeRetryMs
    if (liveState.isInitializing || isTooSoon) return
    liveState.isInitializing = true
    this.context.inBackground(
      this.#initialize(groupId, uninitialized).finally(() => {
        liveState.isInitializing = false
      }),
    )
  }

  /** Deletes the share states of an empty group, before the group itself is deleted. Rejects with KafkaError. */
  async removeStates(groupId: string): Promise<void> {
    const { initialized, initializing } = this.#requireGroup(groupId).states
    const all = union(assignmentOf(initialized), assignmentOf(initializing))
    await Promise.all(
      toTopicPartitions(all).flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => this.store.remove({ groupId, topicId, partition })),
      ),
    ) // the number of promises is limited by the number of partitions with share state
  }

  async #initialize(groupId: string, uninitialized: Assignment): Promise<void> {
    const { context } = this
    const previousGroup = this.#requireGroup(groupId)
    const allInitializing = union(assignmentOf(previousGroup.states.initializing), uninitialized)
    await context.write([statesRecord(previousGroup, context.image, { initializing: allInitializing })])
    const stateEpoch = previousGroup.groupEpoch
    const initializedTopics: { topicId: string; partitions: number[] }[] = []
    const failures: KafkaError[] = []
    await Promise.all(
      toTopicPartitions(uninitialized).flatMap(({ topicId, partitions }) =>
        partitions.map(async (partition) => {
          try {
            await this.store.initialize(
              { groupId, topicId, partition },
              { stateEpoch, startOffset: OFFSET_FROM_RESET_POLICY },
            )
            initializedTopics.push({ topicId, partitions: [partition] })
          } catch (error) {
            if (!(error instanceof KafkaError)) throw error
            failures.push(error)
          }
        }),
      ),
    ) // the number of promises is limited by the subscribed partitions
    if (failures[0] !== undefined) {
      this.#liveState(groupId).failedMs = context.clock.monotonicMs()
      context.logger.warn('cannot initialize share partitions', {
        group: groupId,
        count: failures.length,
        error: describeError(failures[0]),
      })
    }
    const group = this.find(groupId)
    if (group === undefined || initializedTopics.length === 0) return
    const newlyInitialized = assignmentOf(initializedTopics)
    const initializing = difference(assignmentOf(group.states.initializing), newlyInitialized)
    const allInitialized = union(group.initialized, newlyInitialized)
    await context.write([statesRecord(group, context.image, { initializing, initialized: allInitialized })])
  }

  /** Fences a member whose session has expired. Retries when the append fails. */
  #fenceWithRetry(owner: { readonly groupId: string; readonly memberId: string }): void {
    const group = this.find(owner.groupId)
    if (group?.members.has(owner.memberId) !== true) return
    this.context.logger.info('fencing member', { group: owner.groupId, member: owner.memberId })
    this.context.inBackground(this.context.write(decideShareLeave(group, owner.memberId, this.context.image)))
    if (this.find(owner.groupId)?.members.has(owner.memberId) !== true) return
    this.#timers.set(owner, 'session', { delayMs: FENCE_RETRY_MS, task: () => this.#fenceWithRetry(owner) })
  }

  #liveState(groupId: string): LiveState {
    const liveState = this.#liveStates.get(groupId)
    if (liveState !== undefined) return liveState
    const state: LiveState = { isInitializing: false, failedMs: Number.NEGATIVE_INFINITY }
    this.#liveStates.set(groupId, state)
    return state
  }

  #remove(groupId: string): void {
    this.#groups.delete(groupId)
    this.#liveStates.delete(groupId)
    this.#timers.cancelGroup(groupId)
  }

  #requireGroup(groupId: string): ShareGroup {
    const group = this.#groups.get(groupId)
    assert(group !== undefined, 'the group exists')
    return group
  }
}

function notConsumerGroupError(groupId: string): KafkaError {
  return new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} is not a consumer group.`)
}
