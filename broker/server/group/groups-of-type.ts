/**
 * The interface between a shard and the groups of each type: classic, consumer, share and streams. Each type has
 * different state, records and requests. A group id belongs to one type at a time.
 */
import type { Clock, Logger } from '../../base/index.ts'
import type { BrokerGroupSettings } from '../config/broker-settings.ts'
import type { GroupSettings } from '../config/group-settings.ts'
import type { ClusterImage } from '../metadata/cluster-image.ts'
import type { ExpiryRule, OffsetToCommit } from './offsets.ts'
import type { CoordinatorRecord, ModernGroupRecord } from './records.ts'

/** The group types, as in ListGroups responses. */
export type GroupType = 'classic' | 'consumer' | 'share' | 'streams'

/** A group in a ListGroups response. */
export interface ListedGroup {
  readonly groupId: string
  readonly groupType: GroupType
  /** Empty if the group has only committed offsets. */
  readonly protocolType: string
  /** The state of the group. The possible states depend on the group type. */
  readonly groupState: string
}

/** The functions and settings that groups need from their coordinator shard. */
export interface GroupsContext {
  readonly clock: Clock
  readonly logger: Logger
  /** Called when a member is removed because it has missed a deadline. */
  readonly onMemberTimeout?:
    | ((member: { group: string; memberId: string; reason: string }) => void)
    | undefined
  readonly settings: () => BrokerGroupSettings
  /** Settings of one group: group configs override broker configs. */
  readonly groupSettings: (groupId: string) => GroupSettings
  readonly image: ClusterImage
  /** Returns a new member id, which consists of the prefix, if any, and a random UUID. */
  readonly newMemberId: (prefix: string | null) => string
  /**
   * Appends and replays the records synchronously. The promise resolves when they are committed. Rejects with
   * KafkaError if the append fails or the commit times out.
   */
  readonly write: (records: readonly CoordinatorRecord[]) => Promise<void>
  /**
   * Returns the `GroupsOfType` that contains this group. Returns undefined if
   * the group does not exist.
   */
  readonly groupsContaining: (groupId: string) => GroupsOfType | undefined
  /** Lets a task run in the background. If the task rejects with a KafkaError, the error is logged. */
  readonly runInBackground: (task: Promise<void>) => void
}

/** The sender of an OffsetCommit request. */
export interface Committer {
  readonly memberId: string
  readonly groupInstanceId: string | null
  /** The generation or member epoch. Negative if the client is not a member. */
  readonly generationId: number
  /** True for a TxnOffsetCommit request, in which the member id is optional. */
  readonly isTransactional: boolean
  /** True if the request version supports the error codes GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH (v9 and later). */
  readonly supportsGroupErrorCodes: boolean
}

/** The sender of an OffsetFetch request. */
export interface OffsetFetcher {
  /** Null if the client is not a member. The member epoch is then negative. */
  readonly memberId: string | null
  readonly memberEpoch: number
}

/**
 * The groups of one type in one shard. Except for `has`, every method that has a `groupId` parameter assumes that a
 * group of this type with this id exists.
 */
export interface GroupsOfType {
  readonly type: GroupType
  /** The number of groups in memory, including empty groups. */
  readonly count: number
  groupIds(): Iterable<string>
  /** True if a group of this type with this id exists. */
  has(groupId: string): boolean
  /**
   * Replays a record. Returns false if the record belongs to another group type. Only this function changes the
   * stored state.
   */
  replay(record: ModernGroupRecord): boolean
  /** Called after all records were replayed, to start timers. */
  onLoaded(): void
  list(groupId: string): ListedGroup
  /** True when the group has no members. */
  isEmpty(groupId: string): boolean
  /** Returns the client id of each member. */
  listClientIds(groupId: string): string[]
  /**
   * True if the group has no members and no pending members. Such a group is deleted when its last committed offset
   * expires.
   */
  isUnused(groupId: string): boolean
  /**
   * Validates an OffsetDelete request. @throws KafkaError NON_EMPTY_GROUP if the subscriptions of the members are
   * unknown.
   */
  checkOffsetDelete(groupId: string): void
  /**
   * True if the group subscribes to the topic. The committed offsets of this topic must then not be deleted.
   */
  isSubscribedTo(groupId: string, topic: string): boolean
  /** @throws KafkaError if the client is not allowed to commit offsets now. */
  checkCommit(groupId: string, committer: Committer, offsets: readonly OffsetToCommit[]): void
  /** Validates an OffsetFetch request. @throws KafkaError if the member is unknown or its epoch is stale. */
  checkOffsetFetch(groupId: string, fetcher: OffsetFetcher): void
  /** The rule for the expiry of committed offsets, or null if they do not expire. */
  expiryRule(groupId: string): ExpiryRule | null
  /** Removes all members, and stores that in the background. They can remain if the append fails. */
  removeMembers(groupId: string): void
  /** Returns the tombstones that delete the group, but not its committed offsets. */
  decideRemoval(groupId: string): readonly CoordinatorRecord[]
  /** Removes a group from memory. Called after its records were deleted. */
  onRemoved(groupId: string): void
  /** Cancels all timers and rejects waiting requests with NOT_COORDINATOR. */
  close(): void
}
