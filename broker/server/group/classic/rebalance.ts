/**
 * Runs the rebalances and all timers of classic groups. Only `prepare` starts a rebalance, and only
 * `#completeJoinPhase` ends the join phase. Source: the classic group code in Kafka's GroupMetadataManager.
 */
import { assert, describeError } from '../../../base/index.ts'
import { type ErrorName, KafkaError } from '../../../protocol/index.ts'
import { NEW_MEMBER_JOIN_TIMEOUT_MS } from '../limits.ts'
import type { ClassicContext } from './context.ts'
import { type ClassicMember, type JoinResponse, syncError } from './member.ts'
import type { ClassicGroup } from './state-machine.ts'

const NO_ASSIGNMENTS: ReadonlyMap<string, Buffer> = new Map()

/** Starts and completes rebalances. */
export class Rebalancer {
  readonly #context: ClassicContext

  constructor(context: ClassicContext) {
    this.#context = context
  }

  /**
   * Starts a rebalance after a member has joined. If the group is already in the join phase and all members have
   * joined, ends that phase instead.
   */
  onMemberJoined(group: ClassicGroup, reason: string): void {
    if (group.canStartRebalance) this.prepare(group, reason)
    else this.completeIfAllJoined(group)
  }

  /** Starts a rebalance. The join phase lasts until all members have joined or the rebalance timeout expires. */
  prepare(group: ClassicGroup, reason: string): void {
    const { clock, logger, settings } = this.#context
    if (group.state === 'CompletingRebalance') this.failSyncs(group, 'REBALANCE_IN_PROGRESS')
    group.cancelSyncTimer()
    const isInitialRebalance = group.state === 'Empty'
    group.transitionTo('PreparingRebalance', clock.nowMs())
    logger.info('preparing to rebalance group', {
      group: group.groupId,
      generation: group.generation,
      members: group.members.size,
      reason,
    })
    if (isInitialRebalance) {
      const delayMs = settings().initialRebalanceDelayMs
      group.hasNewMemberJoined = false
      this.#delayInitialRebalance(group, delayMs, Math.max(0, group.rebalanceTimeoutMs - delayMs))
      return
    }
    if (group.hasAllMembersJoined) this.#completeJoinPhase(group)
    else this.#scheduleJoinTimeout(group, group.rebalanceTimeoutMs)
  }

  /**
   * Ends the join phase if all members have joined. Does nothing during the first rebalance of an empty group, which
   * always waits for the initial rebalance delay.
   */
  completeIfAllJoined(group: ClassicGroup): void {
    if (group.state !== 'PreparingRebalance' || group.previousState === 'Empty') return
    if (group.hasAllMembersJoined) this.#completeJoinPhase(group)
  }

  /** Restarts the session timeout of a member. */
  renewSession(
    group: ClassicGroup,
    member: ClassicMember,
    timeoutMs: number = member.isNew && member.waitingJoin?.isDisconnected === false
      ? NEW_MEMBER_JOIN_TIMEOUT_MS
      : member.config.sessionTimeoutMs,
  ): void {
    member.cancelSessionTimer()
    member.cancelSessionTimer = this.#context.clock.after(timeoutMs, () => this.#expireSession(group, member))
  }

  /** Reserves the id of a new member until a client joins with this id or the timeout expires. */
  addPendingMember(group: ClassicGroup, memberId: string, timeoutMs: number): void {
    assert(!group.pendingMembers.has(memberId), 'a member id is assigned once')
    const cancel = this.#context.clock.after(timeoutMs, () => {
      group.removePendingMember(memberId)
      this.completeIfAllJoined(group)
      this.#notifyIfEmpty(group)
    })
    group.pendingMembers.set(memberId, cancel)
  }

  /** Records that a member has sent its SyncGroup request for the current generation. */
  markSyncReceived(group: ClassicGroup, member: ClassicMember): void {
    group.memberIdsPendingSync.delete(member.memberId)
    if (group.memberIdsPendingSync.size === 0) group.cancelSyncTimer()
  }

  /** Sets the assignment of each member and completes the waiting SyncGroup requests. */
  distributeAssignments(group: ClassicGroup, assignments: ReadonlyMap<string, Buffer>): void {
    for (const member of group.members.values()) {
      member.assignment = assignments.get(member.memberId) ?? Buffer.alloc(0)
    }
    group.transitionTo('Stable', this.#context.clock.nowMs())
    for (const member of group.members.values()) {
      const { assignment } = member
      const { protocolType, protocolName } = group
      if (member.completeSync({ errorCode: 0, protocolType, protocolName, assignment }))
        this.renewSession(group, member)
    }
  }

  /** Clears all assignments and completes the waiting SyncGroup requests with an error. */
  failSyncs(group: ClassicGroup, error: ErrorName): void {
    for (const member of group.members.values()) {
      member.assignment = Buffer.alloc(0)
      if (member.completeSync(syncError(error))) this.renewSession(group, member)
    }
  }

  /**
   * Starts a rebalance after members were removed. If the group is already in the join phase and all remaining members
   * have joined, ends that phase instead.
   */
  onMembersRemoved(group: ClassicGroup, reason: string): void {
    if (group.state === 'Stable' || group.state === 'CompletingRebalance') this.prepare(group, reason)
    else this.completeIfAllJoined(group)
    this.#notifyIfEmpty(group)
  }

  #delayInitialRebalance(group: ClassicGroup, delayMs: number, remainingMs: number): void {
    group.cancelJoinTimer()
    group.cancelJoinTimer = this.#context.clock.after(delayMs, () => {
      if (!group.hasNewMemberJoined || remainingMs === 0) {
        this.#completeJoinPhase(group)
        return
      }
      group.hasNewMemberJoined = false
      const nextDelayMs = Math.min(this.#context.settings().initialRebalanceDelayMs, remainingMs)
      this.#delayInitialRebalance(group, nextDelayMs, Math.max(0, remainingMs - nextDelayMs))
    })
  }

  #scheduleJoinTimeout(group: ClassicGroup, timeoutMs: number): void {
    group.cancelJoinTimer()
    group.cancelJoinTimer = this.#context.clock.after(timeoutMs, () => this.#completeJoinPhase(group))
  }

  #completeJoinPhase(group: ClassicGroup): void {
    assert(group.state === 'PreparingRebalance', 'the join phase ends once')
    group.cancelJoinTimer()
    for (const member of group.members.values()) {
      if (!member.isAwaitingJoin && !member.isStatic)
        this.#removeLateMember(group, member, 'the member did not join in time')
    }
    if (group.members.size > 0 && !group.electJoinedLeader()) {
      // The group has only static members, and no member has rejoined. Wait until their sessions expire.
      this.#scheduleJoinTimeout(group, group.rebalanceTimeoutMs)
      return
    }
    group.startGeneration(this.#context.clock.nowMs())
    if (group.members.size === 0) {
      this.#persistInBackground(group)
      this.#notifyIfEmpty(group)
      return
    }
    this.#sendJoinResponses(group)
    this.#scheduleSyncTimeout(group)
  }

  #sendJoinResponses(group: ClassicGroup): void {
    const { generation } = group
    this.#context.logger.info('starting a new generation of the group', {
      group: group.groupId,
      generation,
      members: group.members.size,
      protocol: group.protocolName,
    })
    for (const member of group.members.values()) {
      group.memberIdsPendingSync.add(member.memberId)
      member.completeJoin(joinResponse(group, member))
      member.isNew = false
      this.renewSession(group, member)
    }
  }

  #scheduleSyncTimeout(group: ClassicGroup): void {
    const { generation } = group
    group.cancelSyncTimer()
    group.cancelSyncTimer = this.#context.clock.after(group.rebalanceTimeoutMs, () => {
      if (group.generation !== generation || group.memberIdsPendingSync.size === 0) return
      if (group.state !== 'CompletingRebalance' && group.state !== 'Stable') return
      for (const memberId of group.memberIdsPendingSync) {
        const member = group.members.get(memberId)
        assert(member !== undefined, 'every id in memberIdsPendingSync belongs to a member')
        this.#removeLateMember(group, member, 'the member did not send SyncGroup in time')
      }
      this.onMembersRemoved(group, 'members did not send SyncGroup in time')
    })
  }

  #removeLateMember(group: ClassicGroup, member: ClassicMember, reason: string): void {
    group.remove(member)
    this.#context.onMemberTimeout?.({ group: group.groupId, memberId: member.memberId, reason })
  }

  #expireSession(group: ClassicGroup, member: ClassicMember): void {
    if (group.members.get(member.memberId) !== member || member.isExemptFromSessionTimeout) return
    this.#removeLateMember(group, member, 'the session of the member expired')
    this.#context.logger.info('the session of a member expired', {
      group: group.groupId,
      member: member.memberId,
    })
    this.onMembersRemoved(group, 'the session of a member expired')
  }

  /**
   * Persists a group that has become empty, without waiting for the result. If the append fails, the log still contains
   * the old members. After a restart, the old members are loaded and their sessions expire again.
   */
  #persistInBackground(group: ClassicGroup): void {
    this.#context.persistGroup(group, NO_ASSIGNMENTS).catch((error: unknown) => {
      if (!(error instanceof KafkaError)) throw error
      this.#context.logger.warn('an empty group could not be stored', {
        group: group.groupId,
        error: describeError(error),
      })
    })
  }

  #notifyIfEmpty(group: ClassicGroup): void {
    const isUnused = group.members.size === 0 && group.pendingMembers.size === 0
    if (isUnused && group.state === 'Empty') this.#context.onGroupEmpty(group)
  }
}

/** The JoinGroup response for the current generation. Only the leader receives the list of members. */
export function joinResponse(group: ClassicGroup, member: ClassicMember): JoinResponse {
  const { protocolName } = group
  assert(protocolName !== null, 'a generation with members has a protocol')
  return {
    errorCode: 0,
    generationId: group.generation,
    protocolType: group.protocolType,
    protocolName,
    leader: group.leaderId ?? '',
    memberId: member.memberId,
    members: group.isLeader(member.memberId) ? membersWithMetadata(group, protocolName) : [],
  }
}

function membersWithMetadata(group: ClassicGroup, protocolName: string) {
  return [...group.members.values()].map((member) => ({
    memberId: member.memberId,
    groupInstanceId: member.groupInstanceId,
    metadata: member.metadataFor(protocolName),
  }))
}
