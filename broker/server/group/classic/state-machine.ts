/**
 * The state machine of one classic group: members, state and allowed transitions. It has no timers;
 * `rebalance.ts` decides when the state changes.
 *
 * Invariants: the generation never decreases; `leaderId` and each member id in `staticMembers` refer to current
 * members; JoinGroup requests are pending only in the join phase of a rebalance, and SyncGroup requests only in the
 * sync phase. Source: Kafka's ClassicGroup.
 */
import { assert, type CancelTimer } from '../../../base/index.ts'
import { decodeSubscribedTopics, KafkaError } from '../../../protocol/index.ts'
import type { StoredGroup } from '../records.ts'
import { ClassicMember, joinError, type MemberConfig, type MemberProtocol, syncError } from './member.ts'

/** The states of a classic group, with the same names as in Kafka. */
export type GroupState = 'Empty' | 'PreparingRebalance' | 'CompletingRebalance' | 'Stable' | 'Dead'

/** The protocol type of consumers. For this type, the coordinator can decode the members' subscriptions. */
export const CONSUMER_PROTOCOL_TYPE = 'consumer'

const VALID_PREVIOUS_STATES: Readonly<Record<GroupState, readonly GroupState[]>> = {
  Empty: ['PreparingRebalance'],
  PreparingRebalance: ['Empty', 'CompletingRebalance', 'Stable'],
  CompletingRebalance: ['PreparingRebalance'],
  Stable: ['CompletingRebalance'],
  Dead: ['Empty', 'PreparingRebalance', 'CompletingRebalance', 'Stable'],
}

/** One classic group. */
export class ClassicGroup {
  readonly groupId: string
  readonly members = new Map<string, ClassicMember>()
  /** Member ids by instance id. */
  readonly staticMembers = new Map<string, string>()
  /**
   * Member ids that were returned with MEMBER_ID_REQUIRED and that no client has joined with yet. Each value cancels
   * the timer that expires the id.
   */
  readonly pendingMembers = new Map<string, CancelTimer>()
  /** Members of this generation that have not sent a SyncGroup request. */
  readonly memberIdsPendingSync = new Set<string>()
  readonly #memberCountByProtocol = new Map<string, number>()
  #state: GroupState = 'Empty'
  #previousState: GroupState = 'Empty'
  #stateTimestampMs: number
  generation = 0
  protocolType: string | null = null
  protocolName: string | null = null
  leaderId: string | null = null
  subscribedTopics: ReadonlySet<string> | null = null
  /** True if a member has joined during the initial rebalance delay. The delay is then extended. */
  hasNewMemberJoined = false
  cancelJoinTimer: CancelTimer = () => {}
  cancelSyncTimer: CancelTimer = () => {}

  constructor(groupId: string, nowMs: number) {
    this.groupId = groupId
    this.#stateTimestampMs = nowMs
  }

  /** Restores a stored group. Its state is `Stable` if it has members, and `Empty` otherwise. */
  static fromStored(groupId: string, value: StoredGroup, nowMs: number): ClassicGroup {
    const { currentStateTimestamp } = value
    const group = new ClassicGroup(groupId, currentStateTimestamp >= 0 ? currentStateTimestamp : nowMs)
    group.generation = value.generation
    group.protocolType = value.protocolType === '' ? null : value.protocolType
    group.protocolName = value.protocol
    for (const storedMember of value.members) {
      const member = new ClassicMember({
        memberId: storedMember.memberId,
        groupInstanceId: storedMember.groupInstanceId,
        clientId: storedMember.clientId,
        clientHost: storedMember.clientHost,
        config: {
          sessionTimeoutMs: storedMember.sessionTimeout,
          rebalanceTimeoutMs:
            storedMember.rebalanceTimeout > 0 ? storedMember.rebalanceTimeout : storedMember.sessionTimeout,
          protocols: [{ name: value.protocol ?? '', metadata: storedMember.subscription }],
        },
      })
      member.assignment = storedMember.assignment
      group.add(member)
    }
    if (value.leader !== null && group.members.has(value.leader)) group.leaderId = value.leader
    group.#state = value.members.length === 0 ? 'Empty' : 'Stable'
    group.#updateSubscribedTopics()
    return group
  }

  /**
   * Creates a stable group with the given members, to replace a group of another type. The first member is the leader.
   */
  static createStable(options: {
    readonly groupId: string
    readonly nowMs: number
    readonly generation: number
    readonly protocolType: string
    readonly members: readonly ClassicMember[]
  }): ClassicGroup {
    const group = new ClassicGroup(options.groupId, options.nowMs)
    group.generation = options.generation
    group.protocolType = options.protocolType
    for (const member of options.members) group.add(member)
    assert(group.members.size > 0, 'a stable group has members')
    group.protocolName = group.selectProtocol()
    group.#state = 'Stable'
    group.#updateSubscribedTopics()
    return group
  }

  get state(): GroupState {
    return this.#state
  }

  get previousState(): GroupState {
    return this.#previousState
  }

  /** Time of the last state change. */
  get stateTimestampMs(): number {
    return this.#stateTimestampMs
  }

  get canStartRebalance(): boolean {
    return VALID_PREVIOUS_STATES.PreparingRebalance.includes(this.#state)
  }

  get awaitingJoinCount(): number {
    let count = 0
    for (const member of this.members.values()) if (member.isAwaitingJoin) count += 1
    return count
  }

  get hasAllMembersJoined(): boolean {
    return this.pendingMembers.size === 0 && this.awaitingJoinCount === this.members.size
  }

  /** The longest rebalance timeout of all members. */
  get rebalanceTimeoutMs(): number {
    let maxTimeoutMs = 0
    for (const { config } of this.members.values())
      maxTimeoutMs = Math.max(maxTimeoutMs, config.rebalanceTimeoutMs)
    return maxTimeoutMs
  }

  get metadataBytes(): number {
    let sum = 0
    for (const member of this.members.values()) sum += member.metadataBytes
    return sum
  }

  isLeader(memberId: string): boolean {
    return this.leaderId === memberId
  }

  isSubscribedTo(topic: string): boolean {
    return this.subscribedTopics?.has(topic) ?? this.protocolType === CONSUMER_PROTOCOL_TYPE
  }

  transitionTo(state: GroupState, nowMs: number): void {
    assert(VALID_PREVIOUS_STATES[state].includes(this.#state), 'the state transition is allowed', {
      from: this.#state,
      to: state,
    })
    this.#previousState = this.#state
    this.#state = state
    this.#stateTimestampMs = nowMs
  }

  /** Returns the member that sent a request. @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID. */
  requireMember(memberId: string, groupInstanceId: string | null): ClassicMember {
    if (groupInstanceId !== null) {
      const currentMemberId = this.staticMembers.get(groupInstanceId)
      if (currentMemberId === undefined) throw new KafkaError('UNKNOWN_MEMBER_ID')
      if (currentMemberId !== memberId) throw new KafkaError('FENCED_INSTANCE_ID')
    }
    const member = this.members.get(memberId)
    if (member === undefined) throw new KafkaError('UNKNOWN_MEMBER_ID')
    return member
  }

  /** True if the protocol type matches, and at least one of the protocols is supported by all members. */
  supportsProtocols(protocolType: string, protocols: readonly MemberProtocol[]): boolean {
    if (this.members.size === 0) return protocolType !== '' && protocols.length > 0
    return (
      protocolType === this.protocolType &&
      protocols.some(({ name }) => this.#memberCountByProtocol.get(name) === this.members.size)
    )
  }

  /** Adds a member. It becomes the leader if the group has none. */
  add(member: ClassicMember, protocolType: string | null = this.protocolType): void {
    assert(!this.members.has(member.memberId), 'a member is added once')
    if (this.members.size === 0) this.protocolType = protocolType
    assert(this.protocolType === protocolType, 'members have one protocol type')
    this.members.set(member.memberId, member)
    if (member.groupInstanceId !== null) this.staticMembers.set(member.groupInstanceId, member.memberId)
    this.#adjustProtocolCounts(member, 1)
    this.leaderId ??= member.memberId
    this.removePendingMember(member.memberId)
  }

  /** Removes a member. The waiting requests of the member receive UNKNOWN_MEMBER_ID. */
  remove(member: ClassicMember): void {
    assert(this.members.get(member.memberId) === member, 'the removed member is in the group')
    this.members.delete(member.memberId)
    this.memberIdsPendingSync.delete(member.memberId)
    if (member.groupInstanceId !== null) this.staticMembers.delete(member.groupInstanceId)
    this.#adjustProtocolCounts(member, -1)
    if (this.leaderId === member.memberId) this.leaderId = this.members.keys().next().value ?? null
    member.cancelSessionTimer()
    member.completeJoin(joinError('UNKNOWN_MEMBER_ID'))
    member.completeSync(syncError('UNKNOWN_MEMBER_ID'))
  }

  /** Removes a pending member id. */
  removePendingMember(memberId: string): void {
    this.pendingMembers.get(memberId)?.()
    this.pendingMembers.delete(memberId)
  }

  /** Replaces a static member. The old member is fenced. */
  replaceStaticMember(oldMember: ClassicMember, replacement: ClassicMember): void {
    assert(oldMember.groupInstanceId !== null, 'a replaced member is static')
    assert(
      oldMember.groupInstanceId === replacement.groupInstanceId,
      'a replacement has the same instance id',
    )
    assert(this.members.get(oldMember.memberId) === oldMember, 'a replaced member is in the group')
    this.members.delete(oldMember.memberId)
    oldMember.cancelSessionTimer()
    oldMember.completeJoin(joinError('FENCED_INSTANCE_ID', oldMember.memberId))
    oldMember.completeSync(syncError('FENCED_INSTANCE_ID'))
    this.memberIdsPendingSync.delete(oldMember.memberId)
    this.#adjustProtocolCounts(oldMember, -1)
    this.members.set(replacement.memberId, replacement)
    this.#adjustProtocolCounts(replacement, 1)
    this.staticMembers.set(oldMember.groupInstanceId, replacement.memberId)
    if (this.leaderId === oldMember.memberId) this.leaderId = replacement.memberId
  }

  updateConfig(member: ClassicMember, config: MemberConfig): void {
    this.#adjustProtocolCounts(member, -1)
    member.config = config
    this.#adjustProtocolCounts(member, 1)
  }

  /** Selects a leader from the members that have rejoined. @returns false if no member has rejoined. */
  electJoinedLeader(): boolean {
    if (this.leaderId !== null && this.members.get(this.leaderId)?.isAwaitingJoin === true) return true
    for (const member of this.members.values()) {
      if (!member.isAwaitingJoin) continue
      this.leaderId = member.memberId
      return true
    }
    return false
  }

  /**
   * Ends the join phase and starts the next generation. The state becomes `CompletingRebalance`, or `Empty` if the
   * group has no members.
   */
  startGeneration(nowMs: number): void {
    this.generation += 1
    this.memberIdsPendingSync.clear()
    if (this.members.size === 0) {
      this.protocolName = null
      this.transitionTo('Empty', nowMs)
    } else {
      this.protocolName = this.selectProtocol()
      this.transitionTo('CompletingRebalance', nowMs)
    }
    this.#updateSubscribedTopics()
  }

  /**
   * Selects a protocol that all members support. Each member votes for the common protocol that it prefers most. The
   * protocol with the most votes is selected.
   */
  selectProtocol(): string {
    const votes = new Map<string, number>()
    for (const { config } of this.members.values()) {
      const choice = config.protocols.find(
        ({ name }) => this.#memberCountByProtocol.get(name) === this.members.size,
      )
      assert(choice !== undefined, 'members of a group share a protocol')
      votes.set(choice.name, (votes.get(choice.name) ?? 0) + 1)
    }
    const [winner] = [...votes].sort(([, left], [, right]) => right - left)
    assert(winner !== undefined, 'a group that selects a protocol has members')
    return winner[0]
  }

  /** Returns the value of the GroupMetadata record for this group in `__consumer_offsets`. */
  toStored(assignments: ReadonlyMap<string, Buffer>): StoredGroup {
    const protocol = this.protocolName
    return {
      protocolType: this.protocolType ?? '',
      generation: this.generation,
      protocol,
      leader: this.members.size === 0 ? null : this.leaderId,
      currentStateTimestamp: this.#stateTimestampMs,
      members: [...this.members.values()].map((member) => ({
        memberId: member.memberId,
        groupInstanceId: member.groupInstanceId,
        clientId: member.clientId,
        clientHost: member.clientHost,
        rebalanceTimeout: member.config.rebalanceTimeoutMs,
        sessionTimeout: member.config.sessionTimeoutMs,
        subscription: member.metadataFor(protocol ?? ''),
        assignment: assignments.get(member.memberId) ?? Buffer.alloc(0),
      })),
    }
  }

  /** The assignment of each member. */
  currentAssignments(): Map<string, Buffer> {
    return new Map([...this.members.values()].map(({ memberId, assignment }) => [memberId, assignment]))
  }

  #adjustProtocolCounts(member: ClassicMember, delta: 1 | -1): void {
    for (const name of new Set(member.config.protocols.map((protocol) => protocol.name))) {
      const count = (this.#memberCountByProtocol.get(name) ?? 0) + delta
      assert(count >= 0, 'each protocol is counted once per member')
      if (count === 0) this.#memberCountByProtocol.delete(name)
      else this.#memberCountByProtocol.set(name, count)
    }
  }

  /**
   * Updates `subscribedTopics`. If the metadata of a member is malformed, the field is null, and the group counts as
   * subscribed to all topics.
   */
  #updateSubscribedTopics(): void {
    this.subscribedTopics = null
    if (this.protocolType !== CONSUMER_PROTOCOL_TYPE || this.protocolName === null) return
    try {
      const topics = new Set<string>()
      for (const member of this.members.values()) {
        for (const topic of decodeSubscribedTopics(member.metadataFor(this.protocolName))) topics.add(topic)
      }
      this.subscribedTopics = topics
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
    }
  }
}
