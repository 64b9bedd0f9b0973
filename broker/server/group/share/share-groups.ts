/**
 * The share groups (KIP-932) of one shard. This class initializes the share state of a partition before members read
 * from the partition. `share-requests.ts` handles requests.
 *
 * Invariants: the stored state changes only by replay; every member has a session timer; only partitions with share
 * state are assigned.
 */
import { describeError } from '../../../base/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { ShareStateStore } from '../../share/state-store.ts'
import type { GroupsContext, GroupsOfType } from '../groups-of-type.ts'
import { FENCE_RETRY_BACKOFF_MS } from '../limits.ts'
import {
  type Assignment,
  assignmentFromList,
  difference,
  toTopicPartitions,
  union,
} from '../modern/assignment.ts'
import { ModernGroups } from '../modern/modern-groups.ts'
import type { CoordinatorRecord, ModernGroupRecord } from '../records.ts'
import { decideShareMemberRemoval, shareGroupRemovalRecords, subscribedPartitions } from './heartbeat.ts'
import { ShareGroup } from './share-group.ts'
import { isShareRecord } from './share-records.ts'
import { buildStatePartitionMetadataRecord } from './state-partition-metadata-record.ts'

/**
 * The placeholder start offset of a newly initialized share partition. `share.auto.offset.reset` determines the real
 * start offset later.
 */
const OFFSET_FROM_RESET_POLICY = -1

/** The transient, in-memory state of a group. */
interface TransientGroupState {
  /**
   * True while share states are being initialized. During this time, heartbeats do not start another initialization.
   */
  isInitializing: boolean
  /** Time of the last failed initialization, on the monotonic clock. */
  lastFailureMs: number
}

/** The share groups of one shard. */
export class ShareGroups extends ModernGroups<ShareGroup> implements GroupsOfType {
  readonly type = 'share'
  readonly stateStore: ShareStateStore
  readonly #transientStates = new Map<string, TransientGroupState>()

  constructor(context: GroupsContext, stateStore: ShareStateStore) {
    super(context)
    this.stateStore = stateStore
  }

  replay(record: ModernGroupRecord): boolean {
    if (!isShareRecord(record)) return false
    const { groupId } = record.key
    const existingGroup = this.groups.get(groupId)
    if (record.type === 'shareGroup' && record.value === null) {
      this.#remove(groupId)
      return true
    }
    // A tombstone does not create a group.
    if (existingGroup === undefined && record.value === null) return true
    const group = existingGroup ?? new ShareGroup(groupId)
    if (existingGroup === undefined) this.groups.set(groupId, group)
    group.replay(record)
    if (record.type === 'shareMember' && record.value === null) this.timers.cancelMember(record.key)
    return true
  }

  onLoaded(): void {
    for (const { groupId, members } of this.groups.values()) {
      for (const memberId of members.keys()) this.renewSession(groupId, memberId)
    }
  }

  /** Always false, because a share group never expires. It exists until a client deletes it. */
  isUnused(): boolean {
    return false
  }

  checkOffsetDelete(groupId: string): void {
    throw notConsumerGroupError(groupId)
  }

  isSubscribedTo(groupId: string, topic: string): boolean {
    return this.requireGroup(groupId).subscribedTopicNames.has(topic)
  }

  checkCommit(groupId: string): void {
    throw notConsumerGroupError(groupId)
  }

  /** Does nothing: OffsetFetch finds no offsets for a share group. */
  checkOffsetFetch(): void {}

  expiryRule(): null {
    return null
  }

  removeMembers(groupId: string): void {
    for (const memberId of this.requireGroup(groupId).members.keys())
      this.#fenceWithRetry({ groupId, memberId })
  }

  decideRemoval(groupId: string): readonly CoordinatorRecord[] {
    return shareGroupRemovalRecords(this.requireGroup(groupId))
  }

  onRemoved(): void {}

  close(): void {
    this.timers.cancelAll()
    this.#transientStates.clear()
    this.groups.clear()
  }

  /** Restarts the session timeout of a member. */
  renewSession(groupId: string, memberId: string): void {
    const delayMs = this.context.groupSettings(groupId).shareSessionTimeoutMs
    const task = () => this.#fenceWithRetry({ groupId, memberId })
    this.timers.set({ groupId, memberId }, 'session', { delayMs, task })
  }

  /** Initializes the share state of newly subscribed partitions in the background. */
  initializeShareStates(groupId: string): void {
    const group = this.find(groupId)
    if (group === undefined) return
    const { clock, image, settings } = this.context
    const uninitializedPartitions = difference(subscribedPartitions(group, image), group.initialized)
    if (uninitializedPartitions.size === 0) return
    const transientState = this.#transientStateOf(groupId)
    const isBackingOff =
      clock.monotonicMs() - transientState.lastFailureMs < settings().share.initializeRetryMs
    if (transientState.isInitializing || isBackingOff) return
    transientState.isInitializing = true
    this.context.runInBackground(
      this.#initialize(groupId, uninitializedPartitions).finally(() => {
        transientState.isInitializing = false
      }),
    )
  }

  /**
   * Deletes the share states of an empty group, before the group itself is deleted. On failure, rejects with a
   * KafkaError.
   */
  async removeShareStates(groupId: string): Promise<void> {
    const { initialized, initializing } = this.requireGroup(groupId).statePartitions
    const partitionsWithState = union(assignmentFromList(initialized), assignmentFromList(initializing))
    await Promise.all(
      toTopicPartitions(partitionsWithState).flatMap(({ topicId, partitions }) =>
        partitions.map((partition) => this.stateStore.remove({ groupId, topicId, partition })),
      ),
    ) // Concurrency is bounded by the number of partitions with share state.
  }

  async #initialize(groupId: string, uninitializedPartitions: Assignment): Promise<void> {
    const { context } = this
    const groupAtStart = this.requireGroup(groupId)
    const allInitializing = union(
      assignmentFromList(groupAtStart.statePartitions.initializing),
      uninitializedPartitions,
    )
    await context.write([
      buildStatePartitionMetadataRecord(groupAtStart, context.image, { initializing: allInitializing }),
    ])
    const stateEpoch = groupAtStart.groupEpoch
    const initializedTopics: { topicId: string; partitions: number[] }[] = []
    const failures: KafkaError[] = []
    await Promise.all(
      toTopicPartitions(uninitializedPartitions).flatMap(({ topicId, partitions }) =>
        partitions.map(async (partition) => {
          try {
            await this.stateStore.initialize(
              { groupId, topicId, partition },
              // A partition that was added to a known topic is read from its start, so that no record is skipped.
              {
                stateEpoch,
                startOffset: groupAtStart.initialized.has(topicId) ? 0 : OFFSET_FROM_RESET_POLICY,
              },
            )
            initializedTopics.push({ topicId, partitions: [partition] })
          } catch (error) {
            if (!(error instanceof KafkaError)) throw error
            failures.push(error)
          }
        }),
      ),
    ) // Concurrency is bounded by the number of subscribed partitions.
    if (failures[0] !== undefined) {
      this.#transientStateOf(groupId).lastFailureMs = context.clock.monotonicMs()
      context.logger.warn('cannot initialize share partitions', {
        group: groupId,
        count: failures.length,
        error: describeError(failures[0]),
      })
    }
    const group = this.find(groupId)
    if (group === undefined || initializedTopics.length === 0) return
    const newlyInitialized = assignmentFromList(initializedTopics)
    const stillInitializing = difference(
      assignmentFromList(group.statePartitions.initializing),
      newlyInitialized,
    )
    const allInitialized = union(group.initialized, newlyInitialized)
    await context.write([
      buildStatePartitionMetadataRecord(group, context.image, {
        initializing: stillInitializing,
        initialized: allInitialized,
      }),
    ])
  }

  /** Fences a member whose session has expired. Retries when the append fails. */
  #fenceWithRetry(owner: { readonly groupId: string; readonly memberId: string }): void {
    const group = this.find(owner.groupId)
    if (group?.members.has(owner.memberId) !== true) return
    this.context.logger.info('fencing member', { group: owner.groupId, member: owner.memberId })
    this.context.runInBackground(
      this.context.write(decideShareMemberRemoval(group, owner.memberId, this.context.image)),
    )
    if (this.find(owner.groupId)?.members.has(owner.memberId) !== true) return
    this.timers.set(owner, 'session', {
      delayMs: FENCE_RETRY_BACKOFF_MS,
      task: () => this.#fenceWithRetry(owner),
    })
  }

  #transientStateOf(groupId: string): TransientGroupState {
    const transientState = this.#transientStates.get(groupId)
    if (transientState !== undefined) return transientState
    const state: TransientGroupState = { isInitializing: false, lastFailureMs: Number.NEGATIVE_INFINITY }
    this.#transientStates.set(groupId, state)
    return state
  }

  #remove(groupId: string): void {
    this.groups.delete(groupId)
    this.#transientStates.delete(groupId)
    this.timers.cancelGroup(groupId)
  }
}

function notConsumerGroupError(groupId: string): KafkaError {
  return new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} is not a consumer group.`)
}
