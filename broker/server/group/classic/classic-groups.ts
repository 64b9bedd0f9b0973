/**
 * The classic groups of one shard. As in Kafka, a group id that has only committed offsets counts as an empty classic
 * group (a simple group).
 *
 * Invariants: every group that is stored in the log is also in memory; a removed group is in the state `Dead`.
 */
import { assert } from '../../../base/index.ts'
import { type ErrorName, KafkaError } from '../../../protocol/index.ts'
import type { Committer, GroupsContext, GroupsOfType, ListedGroup } from '../groups-of-type.ts'
import { MAX_GROUP_ASSIGNMENT_BYTES, MAX_GROUP_MEMBERS } from '../limits.ts'
import type { ExpiryRule } from '../offsets.ts'
import type { CoordinatorRecord } from '../records.ts'
import type { ShardState } from '../replay.ts'
import type { ClassicContext } from './context.ts'
import { JoinGroupHandler } from './join.ts'
import { joinError, syncError } from './member.ts'
import { MemberRequestHandler } from './member-request-handler.ts'
import { Rebalancer } from './rebalance.ts'
import { ClassicGroup, CONSUMER_PROTOCOL_TYPE } from './state-machine.ts'

/** The classic groups of one shard. */
export class ClassicGroups implements GroupsOfType {
  readonly type = 'classic'
  readonly context: ClassicContext
  readonly joins: JoinGroupHandler
  readonly membership: MemberRequestHandler
  readonly #rebalancer: Rebalancer
  readonly #groupsContext: GroupsContext
  readonly #state: ShardState
  readonly #groupsInMemory = new Map<string, ClassicGroup>()

  constructor(groupsContext: GroupsContext, state: ShardState) {
    this.#groupsContext = groupsContext
    this.#state = state
    this.context = {
      clock: groupsContext.clock,
      logger: groupsContext.logger,
      onMemberTimeout: groupsContext.onMemberTimeout,
      settings: groupsContext.settings,
      newMemberId: groupsContext.newMemberId,
      persistGroup: (group, assignments) => this.#persistGroup(group, assignments),
      onGroupEmpty: (group) => this.removeIfUnused(group),
    }
    this.#rebalancer = new Rebalancer(this.context)
    this.joins = new JoinGroupHandler(this.context, this.#rebalancer)
    this.membership = new MemberRequestHandler(this.context, this.#rebalancer)
  }

  get count(): number {
    return this.#groupsInMemory.size
  }

  /** Ids of the groups in memory. `GroupShard` adds the groups that have only committed offsets. */
  groupIds(): Iterable<string> {
    return this.#groupsInMemory.keys()
  }

  has(groupId: string): boolean {
    return this.#groupsInMemory.has(groupId) || this.#state.offsets.has(groupId)
  }

  /** Returns a group, or undefined. For a group that has only committed offsets, returns an empty group. */
  find(groupId: string): ClassicGroup | undefined {
    const group = this.#groupsInMemory.get(groupId)
    if (group !== undefined) return group
    return this.#state.offsets.has(groupId) ? new ClassicGroup(groupId, this.#nowMs) : undefined
  }

  /** True if the group is in memory. False for groups that have only committed offsets. */
  isInMemory(groupId: string): boolean {
    return this.#groupsInMemory.has(groupId)
  }

  /** Returns the group, and creates it if it does not exist. */
  findOrCreate(groupId: string): ClassicGroup {
    const existingGroup = this.#groupsInMemory.get(groupId)
    if (existingGroup !== undefined) return existingGroup
    const group = new ClassicGroup(groupId, this.#nowMs)
    this.#groupsInMemory.set(groupId, group)
    return group
  }

  /** Removes the group if it is empty, has no pending members and is not stored in the log. */
  removeIfUnused(group: ClassicGroup): void {
    if (this.#groupsInMemory.get(group.groupId) !== group || group.state !== 'Empty') return
    if (group.pendingMembers.size > 0 || this.#state.groups.has(group.groupId)) return
    group.transitionTo('Dead', this.#nowMs)
    this.#groupsInMemory.delete(group.groupId)
  }

  /**
   * Removes a group that was converted to another group type. Waiting requests receive REBALANCE_IN_PROGRESS.
   */
  removeConverted(groupId: string): void {
    const group = this.#groupsInMemory.get(groupId)
    if (group === undefined) return
    this.#groupsInMemory.delete(groupId)
    closeGroup(group, 'REBALANCE_IN_PROGRESS')
    group.transitionTo('Dead', this.#nowMs)
  }

  /**
   * Adds a group that was converted from another group type. Call this method after the conversion is persisted. If
   * `rebalanceReason` is not null, the group rebalances.
   */
  addConverted(group: ClassicGroup, rebalanceReason: string | null): void {
    assert(!this.#groupsInMemory.has(group.groupId), 'a group has one type at a time')
    this.#groupsInMemory.set(group.groupId, group)
    for (const member of group.members.values()) this.#rebalancer.renewSession(group, member)
    if (rebalanceReason !== null) this.#rebalancer.prepare(group, rebalanceReason)
  }

  /** Does nothing, because the shard itself replays the records of classic groups and committed offsets. */
  replay(): boolean {
    return false
  }

  onLoaded(): void {
    for (const [groupId, value] of this.#state.groups) {
      const group = ClassicGroup.fromStored(groupId, value, this.#nowMs)
      this.#groupsInMemory.set(groupId, group)
      for (const member of group.members.values()) this.#rebalancer.renewSession(group, member)
      const maxSize = Math.min(this.#groupsContext.settings().maxSize, MAX_GROUP_MEMBERS)
      if (group.members.size > maxSize) this.#rebalancer.prepare(group, 'the group exceeds its maximum size')
    }
  }

  list(groupId: string): ListedGroup {
    const group = this.#requireGroup(groupId)
    return {
      groupId,
      groupType: this.type,
      protocolType: group.protocolType ?? '',
      groupState: group.state,
    }
  }

  isEmpty(groupId: string): boolean {
    return this.#requireGroup(groupId).state === 'Empty'
  }

  listClientIds(groupId: string): string[] {
    return [...this.#requireGroup(groupId).members.values()].map(({ clientId }) => clientId)
  }

  isUnused(groupId: string): boolean {
    return this.isEmpty(groupId) && this.#requireGroup(groupId).pendingMembers.size === 0
  }

  checkOffsetDelete(groupId: string): void {
    const { state, protocolType } = this.#requireGroup(groupId)
    if (state !== 'Empty' && protocolType !== CONSUMER_PROTOCOL_TYPE) throw new KafkaError('NON_EMPTY_GROUP')
  }

  isSubscribedTo(groupId: string, topic: string): boolean {
    const group = this.#requireGroup(groupId)
    return group.state !== 'Empty' && group.isSubscribedTo(topic)
  }

  checkCommit(groupId: string, committer: Committer): void {
    this.membership.checkCommit(this.#requireGroup(groupId), committer)
  }

  /** Does nothing, because a client can fetch the offsets of a classic group without being a member. */
  checkOffsetFetch(): void {}

  /**
   * Returns the rule for when the group's committed offsets expire, or null if they cannot expire in the current state.
   * Source: KIP-211, ClassicGroup.offsetExpirationCondition.
   */
  expiryRule(groupId: string): ExpiryRule | null {
    const group = this.#requireGroup(groupId)
    const isSubscribed = (topic: string) => group.isSubscribedTo(topic)
    if (group.protocolType === null && group.state === 'Empty')
      return { emptySinceMs: null, isSubscribed: () => false }
    if (group.state === 'Empty') return { emptySinceMs: group.stateTimestampMs, isSubscribed: () => false }
    if (group.state === 'Stable' && group.subscribedTopics !== null)
      return { emptySinceMs: null, isSubscribed }
    return null
  }

  removeMembers(groupId: string): void {
    const group = this.#requireGroup(groupId)
    const value = {
      ...group.toStored(new Map()),
      generation: group.generation + 1,
      protocol: null,
      leader: null,
      currentStateTimestamp: this.#nowMs,
      members: [],
    }
    this.#groupsContext.runInBackground(this.#groupsContext.write([{ type: 'group', group: groupId, value }]))
    if (this.#state.groups.get(groupId) !== value) return
    closeGroup(group, 'UNKNOWN_MEMBER_ID')
    this.#groupsInMemory.set(groupId, ClassicGroup.fromStored(groupId, value, this.#nowMs))
  }

  decideRemoval(groupId: string): readonly CoordinatorRecord[] {
    return [{ type: 'group', group: groupId, value: null }]
  }

  onRemoved(groupId: string): void {
    // If the tombstones could not be appended, the group still exists.
    const group = this.#groupsInMemory.get(groupId)
    if (group === undefined || this.#state.offsets.has(groupId) || this.#state.groups.has(groupId)) return
    for (const memberId of group.pendingMembers.keys()) group.removePendingMember(memberId)
    this.removeIfUnused(group)
  }

  /** Cancels all timers and rejects waiting requests with NOT_COORDINATOR. */
  close(): void {
    for (const group of this.#groupsInMemory.values()) {
      closeGroup(group, 'NOT_COORDINATOR')
      group.transitionTo('Dead', this.#nowMs)
    }
    this.#groupsInMemory.clear()
  }

  get #nowMs(): number {
    return this.#groupsContext.clock.nowMs()
  }

  #requireGroup(groupId: string): ClassicGroup {
    const group = this.find(groupId)
    assert(group !== undefined, 'the group exists')
    return group
  }

  async #persistGroup(group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>): Promise<void> {
    let assignmentBytes = 0
    for (const assignment of assignments.values()) assignmentBytes += assignment.length
    if (assignmentBytes > MAX_GROUP_ASSIGNMENT_BYTES) {
      throw new KafkaError(
        'UNKNOWN_SERVER_ERROR',
        `The assignments exceed ${MAX_GROUP_ASSIGNMENT_BYTES} bytes`,
      )
    }
    await this.#groupsContext.write([
      { type: 'group', group: group.groupId, value: group.toStored(assignments) },
    ])
  }
}

/** Cancels all timers of a group and completes its waiting requests with an error. */
function closeGroup(group: ClassicGroup, error: ErrorName): void {
  for (const cancel of group.pendingMembers.values()) cancel()
  group.pendingMembers.clear()
  group.cancelJoinTimer()
  group.cancelSyncTimer()
  for (const member of group.members.values()) {
    member.cancelSessionTimer()
    member.completeJoin(joinError(error, member.memberId))
    member.completeSync(syncError(error))
  }
}
