/**
 * Handles SyncGroup, Heartbeat and LeaveGroup requests, and checks that the sender of an OffsetCommit is a member.
 * Source: Kafka's GroupMetadataManager.
 */
import { assertNever } from '../../../base/index.ts'
import type { HeartbeatRequest } from '../../../protocol/generated/heartbeat.ts'
import type { SyncGroupRequest } from '../../../protocol/generated/sync-group.ts'
import { type ErrorName, KafkaError } from '../../../protocol/index.ts'
import type { Committer } from '../groups-of-type.ts'
import type { ClassicContext } from './context.ts'
import { type ClassicMember, type SyncResponse, syncError, UNKNOWN_MEMBER_ID } from './member.ts'
import { PendingResponse } from './pending-response.ts'
import type { Rebalancer } from './rebalance.ts'
import type { ClassicGroup } from './state-machine.ts'

/** One member of a LeaveGroup request. */
export interface LeavingMember {
  /** Empty if the request contains only the instance id. */
  readonly memberId: string
  readonly groupInstanceId: string | null
}

/** Handles requests from members of classic groups. */
export class MemberRequestHandler {
  readonly #context: ClassicContext
  readonly #rebalancer: Rebalancer

  constructor(context: ClassicContext, rebalancer: Rebalancer) {
    this.#context = context
    this.#rebalancer = rebalancer
  }

  /**
   * Handles a SyncGroup request. Returns the member's assignment immediately if the group is stable. Otherwise waits
   * until the group leader has sent the assignments.
   * @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION,
   * INCONSISTENT_GROUP_PROTOCOL, REBALANCE_IN_PROGRESS.
   */
  sync(
    group: ClassicGroup,
    request: SyncGroupRequest,
    connectionClosed: AbortSignal,
  ): SyncResponse | Promise<SyncResponse> {
    const member = group.requireMember(request.memberId, request.groupInstanceId)
    if (request.generationId !== group.generation) throw new KafkaError('ILLEGAL_GENERATION')
    if (
      isProtocolMismatch(request.protocolType, group.protocolType) ||
      isProtocolMismatch(request.protocolName, group.protocolName)
    ) {
      throw new KafkaError('INCONSISTENT_GROUP_PROTOCOL')
    }
    const { state } = group
    switch (state) {
      case 'Empty':
      case 'Dead':
        throw new KafkaError('UNKNOWN_MEMBER_ID')
      case 'PreparingRebalance':
        throw new KafkaError('REBALANCE_IN_PROGRESS')
      case 'CompletingRebalance': {
        const response = this.#awaitAssignment(group, member, connectionClosed)
        this.#rebalancer.markSyncReceived(group, member)
        if (group.isLeader(member.memberId)) this.#persistAssignments(group, request)
        return response
      }
      case 'Stable': {
        this.#rebalancer.markSyncReceived(group, member)
        this.#rebalancer.renewSession(group, member)
        const { protocolType, protocolName } = group
        return { errorCode: 0, protocolType, protocolName, assignment: member.assignment }
      }
      default:
        return assertNever(state)
    }
  }

  /** @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS. */
  heartbeat(group: ClassicGroup, request: HeartbeatRequest): void {
    const member = group.requireMember(request.memberId, request.groupInstanceId)
    if (request.generationId !== group.generation) throw new KafkaError('ILLEGAL_GENERATION')
    if (group.state === 'Empty' || group.state === 'Dead') throw new KafkaError('UNKNOWN_MEMBER_ID')
    this.#rebalancer.renewSession(group, member)
    if (group.state === 'PreparingRebalance') throw new KafkaError('REBALANCE_IN_PROGRESS')
  }

  /**
   * Removes members. Returns one error name for each member in the request (`NONE` if the member was removed). The
   * remaining members rebalance.
   */
  leave(group: ClassicGroup, leavingMembers: readonly LeavingMember[]): ErrorName[] {
    const errorNames = leavingMembers.map((member) => this.#removeLeavingMember(group, member))
    if (errorNames.includes('NONE')) this.#rebalancer.onMembersRemoved(group, 'members left the group')
    return errorNames
  }

  /**
   * Checks that the client is allowed to commit offsets now, and renews the member's session.
   * @throws KafkaError UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, ILLEGAL_GENERATION, REBALANCE_IN_PROGRESS.
   */
  checkCommit(group: ClassicGroup, committer: Committer): void {
    const { memberId, groupInstanceId, generationId, isTransactional } = committer
    if (generationId < 0 && group.state === 'Empty') return
    if (generationId < 0 && memberId === UNKNOWN_MEMBER_ID && groupInstanceId === null) {
      if (isTransactional) return
      throw new KafkaError(
        'UNKNOWN_MEMBER_ID',
        'Only members can commit offsets while the group is not empty',
      )
    }
    const member = group.requireMember(memberId, groupInstanceId)
    if (generationId !== group.generation) throw new KafkaError('ILLEGAL_GENERATION')
    if (isTransactional) return
    if (group.state === 'CompletingRebalance') throw new KafkaError('REBALANCE_IN_PROGRESS')
    this.#rebalancer.renewSession(group, member)
  }

  #persistAssignments(group: ClassicGroup, request: SyncGroupRequest): void {
    const { generation } = group
    // Copies the assignments, because the connection reuses the request buffer.
    const assignments = new Map(
      request.assignments.map(({ memberId, assignment }) => [memberId, Buffer.from(assignment)]),
    )
    const isStillCurrent = () => group.state === 'CompletingRebalance' && group.generation === generation
    this.#context.persistGroup(group, assignments).then(
      () => {
        if (isStillCurrent()) this.#rebalancer.distributeAssignments(group, assignments)
      },
      (error: unknown) => {
        if (!(error instanceof KafkaError)) throw error
        if (!isStillCurrent()) return
        this.#rebalancer.failSyncs(group, error.errorName)
        this.#rebalancer.prepare(group, 'the assignment was not stored')
      },
    )
  }

  #removeLeavingMember(group: ClassicGroup, { memberId, groupInstanceId }: LeavingMember): ErrorName {
    if (memberId !== UNKNOWN_MEMBER_ID && group.pendingMembers.has(memberId)) {
      group.removePendingMember(memberId)
      return 'NONE'
    }
    try {
      // Admin clients can remove a static member by its instance id, without a member id.
      const staticMemberId = groupInstanceId === null ? undefined : group.staticMembers.get(groupInstanceId)
      group.remove(
        group.requireMember(
          memberId === UNKNOWN_MEMBER_ID ? (staticMemberId ?? memberId) : memberId,
          groupInstanceId,
        ),
      )
      return 'NONE'
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return error.errorName
    }
  }

  #awaitAssignment(
    group: ClassicGroup,
    member: ClassicMember,
    connectionClosed: AbortSignal,
  ): Promise<SyncResponse> {
    // If the client has retried SyncGroup, complete the earlier request, so that only the retry waits.
    member.completeSync(syncError('REBALANCE_IN_PROGRESS'))
    const pendingResponse = new PendingResponse<SyncResponse>({
      connectionClosed,
      responseIfDisconnected: syncError('REBALANCE_IN_PROGRESS'),
      onDisconnected: () => {
        if (member.waitingSync === pendingResponse) this.#rebalancer.renewSession(group, member)
      },
    })
    member.waitingSync = pendingResponse
    return pendingResponse.promise
  }
}

/** True if the request specifies a protocol type or name, and it differs from the group's value. */
function isProtocolMismatch(requestValue: string | null, groupValue: string | null): boolean {
  return requestValue !== null && requestValue !== groupValue
}
