/** Handles JoinGroup requests for classic groups. Source: Kafka's classicGroupJoin. */
import { assertNever } from '../../../base/index.ts'
import type { JoinGroupRequest } from '../../../protocol/generated/join-group.ts'
import { KafkaError } from '../../../protocol/index.ts'
import {
  MAX_GROUP_MEMBERS,
  MAX_GROUP_METADATA_BYTES,
  MAX_MEMBER_METADATA_BYTES,
  MAX_MEMBER_PROTOCOLS,
  MAX_NAME_LENGTH,
  MAX_PENDING_MEMBERS,
} from '../limits.ts'
import type { ClassicContext } from './context.ts'
import {
  ClassicMember,
  type JoinResponse,
  joinError,
  type MemberConfig,
  totalMetadataBytes,
  UNKNOWN_MEMBER_ID,
} from './member.ts'
import { PendingResponse } from './pending-response.ts'
import { joinResponse, type Rebalancer } from './rebalance.ts'
import type { ClassicGroup } from './state-machine.ts'

/** The client that sends a JoinGroup request. */
export interface JoiningClient {
  readonly clientId: string
  readonly clientHost: string
  /** Aborts when the client disconnects. */
  readonly connectionClosed: AbortSignal
  /**
   * True if a new dynamic member gets MEMBER_ID_REQUIRED and must rejoin with the id from that response (v4 and later).
   */
  readonly requiresKnownMemberId: boolean
  /** True if the response can ask the leader to keep the current assignment (v9 and later). */
  readonly canSkipAssignment: boolean
}

/** One JoinGroup request in progress. */
interface JoinInProgress {
  readonly group: ClassicGroup
  readonly request: JoinGroupRequest
  readonly client: JoiningClient
  readonly config: MemberConfig
}

/**
 * Validates the fields of a JoinGroup request that can be checked without looking up the group. @throws KafkaError
 * INVALID_SESSION_TIMEOUT or INVALID_REQUEST if a field is invalid.
 */
export function checkJoin(request: JoinGroupRequest, context: ClassicContext): void {
  const { minSessionTimeoutMs, maxSessionTimeoutMs } = context.settings()
  if (request.sessionTimeoutMs < minSessionTimeoutMs || request.sessionTimeoutMs > maxSessionTimeoutMs) {
    throw new KafkaError('INVALID_SESSION_TIMEOUT')
  }
  const names = [
    request.groupInstanceId ?? '',
    request.protocolType,
    ...request.protocols.map(({ name }) => name),
  ]
  if (names.some((name) => name.length > MAX_NAME_LENGTH)) {
    throw new KafkaError(
      'INVALID_REQUEST',
      `The group instance id, the protocol type or a protocol name exceeds ${MAX_NAME_LENGTH} characters`,
    )
  }
  if (request.protocols.length > MAX_MEMBER_PROTOCOLS) {
    throw new KafkaError('INVALID_REQUEST', `The request has more than ${MAX_MEMBER_PROTOCOLS} protocols`)
  }
  if (totalMetadataBytes(request.protocols) > MAX_MEMBER_METADATA_BYTES) {
    throw new KafkaError('INVALID_REQUEST', `The member metadata exceeds ${MAX_MEMBER_METADATA_BYTES} bytes`)
  }
}

/** Handles the JoinGroup requests for the classic groups of one shard. */
export class JoinGroupHandler {
  readonly #context: ClassicContext
  readonly #rebalancer: Rebalancer

  constructor(context: ClassicContext, rebalancer: Rebalancer) {
    this.#context = context
    this.#rebalancer = rebalancer
  }

  /**
   * Handles a JoinGroup request. If the member has to wait for a rebalance, resolves when the rebalance is complete.
   * Otherwise resolves immediately.
   * Rejects with UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID if the member id is not valid. Other errors, such as
   * GROUP_MAX_SIZE_REACHED and INCONSISTENT_GROUP_PROTOCOL, are returned in the response.
   */
  async join(group: ClassicGroup, request: JoinGroupRequest, client: JoiningClient): Promise<JoinResponse> {
    const join: JoinInProgress = { group, request, client, config: memberConfigFrom(request) }
    if (!this.#hasCapacityFor(join)) {
      const member = group.members.get(request.memberId)
      if (member !== undefined) group.remove(member)
      group.removePendingMember(request.memberId)
      this.#rebalancer.completeIfAllJoined(group)
      return joinError('GROUP_MAX_SIZE_REACHED')
    }
    if (!group.supportsProtocols(request.protocolType, request.protocols)) {
      return joinError('INCONSISTENT_GROUP_PROTOCOL', request.memberId)
    }
    return request.memberId === UNKNOWN_MEMBER_ID
      ? this.#joinWithoutMemberId(join)
      : this.#joinWithMemberId(join)
  }

  #joinWithoutMemberId(join: JoinInProgress): JoinResponse | Promise<JoinResponse> {
    const { group, request, client } = join
    const { groupInstanceId } = request
    const memberId = this.#context.newMemberId(groupInstanceId ?? client.clientId)
    if (groupInstanceId === null) {
      if (!client.requiresKnownMemberId) return this.#addMember(join, memberId)
      if (group.pendingMembers.size >= MAX_PENDING_MEMBERS) return joinError('GROUP_MAX_SIZE_REACHED')
      this.#rebalancer.addPendingMember(group, memberId, request.sessionTimeoutMs)
      return joinError('MEMBER_ID_REQUIRED', memberId)
    }
    const oldMemberId = group.staticMembers.get(groupInstanceId)
    const oldMember = oldMemberId === undefined ? undefined : group.members.get(oldMemberId)
    return oldMember === undefined
      ? this.#addMember(join, memberId)
      : this.#replaceStaticMember(join, oldMember, memberId)
  }

  #joinWithMemberId(join: JoinInProgress): JoinResponse | Promise<JoinResponse> {
    const { group, request, config } = join
    if (group.pendingMembers.has(request.memberId) && request.groupInstanceId === null) {
      return this.#addMember(join, request.memberId)
    }
    const member = group.requireMember(request.memberId, request.groupInstanceId)
    const { state } = group
    switch (state) {
      case 'PreparingRebalance':
        return this.#rejoin(join, member, 'a member rejoins')
      case 'CompletingRebalance':
        // If the metadata is unchanged, the client probably missed its JoinGroup response, so send the response again.
        if (member.hasSameProtocols(config.protocols)) return joinResponse(group, member)
        return this.#rejoin(join, member, 'a member rejoins with new metadata')
      case 'Stable':
        // The group leader rejoins to trigger a new assignment, for example after the metadata of the subscribed topics
        // has changed.
        if (group.isLeader(member.memberId)) return this.#rejoin(join, member, 'the leader rejoins')
        if (member.hasSameProtocols(config.protocols)) return joinResponse(group, member)
        return this.#rejoin(join, member, 'a member rejoins with new metadata')
      case 'Empty':
      case 'Dead':
        return joinError('UNKNOWN_MEMBER_ID', request.memberId)
      default:
        return assertNever(state)
    }
  }

  /** Adds a new member. */
  #addMember({ group, request, client, config }: JoinInProgress, memberId: string): Promise<JoinResponse> {
    const member = new ClassicMember({
      memberId,
      groupInstanceId: request.groupInstanceId,
      clientId: client.clientId,
      clientHost: client.clientHost,
      config,
    })
    member.isNew = true
    if (group.state === 'PreparingRebalance' && group.previousState === 'Empty')
      group.hasNewMemberJoined = true
    group.add(member, request.protocolType)
    const response = this.#awaitRebalance(group, member, client)
    this.#rebalancer.renewSession(group, member)
    this.#rebalancer.onMemberJoined(group, 'a member joins')
    return response
  }

  #rejoin(
    { group, client, config }: JoinInProgress,
    member: ClassicMember,
    reason: string,
  ): Promise<JoinResponse> {
    group.updateConfig(member, config)
    const response = this.#awaitRebalance(group, member, client)
    this.#rebalancer.onMemberJoined(group, reason)
    return response
  }

  /**
   * Replaces a static member whose client has restarted and joins without a member id. The member receives a new
   * member id, and the old member id is fenced.
   */
  #replaceStaticMember(
    join: JoinInProgress,
    oldMember: ClassicMember,
    memberId: string,
  ): JoinResponse | Promise<JoinResponse> {
    const { group, client, config } = join
    const formerLeaderId = group.leaderId ?? UNKNOWN_MEMBER_ID
    const member = new ClassicMember({
      memberId,
      groupInstanceId: oldMember.groupInstanceId,
      clientId: client.clientId,
      clientHost: client.clientHost,
      config: oldMember.config,
    })
    member.assignment = oldMember.assignment
    group.replaceStaticMember(oldMember, member)
    group.updateConfig(member, config)
    this.#rebalancer.renewSession(group, member, config.sessionTimeoutMs)
    if (group.state === 'Stable' && group.selectProtocol() === group.protocolName) {
      return this.#resumeGeneration(join, member, formerLeaderId)
    }
    const response = this.#awaitRebalance(group, member, client)
    this.#rebalancer.onMemberJoined(group, 'a static member was replaced')
    return response
  }

  /**
   * Keeps the current generation after a static member has received a new member id, so that no rebalance is needed
   * (KIP-345, KIP-814).
   */
  async #resumeGeneration(
    join: JoinInProgress,
    member: ClassicMember,
    formerLeaderId: string,
  ): Promise<JoinResponse> {
    const { group, client } = join
    const { generation } = group
    try {
      await this.#context.persistGroup(group, group.currentAssignments())
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      // The group could not be persisted. Even so, the new member id remains in the group until the member rejoins or
      // the session expires.
      return joinError(error.errorName, UNKNOWN_MEMBER_ID)
    }
    if (group.state === 'Dead') return joinError('NOT_COORDINATOR')
    if (group.members.get(member.memberId) !== member) return joinError('UNKNOWN_MEMBER_ID')
    if (group.state !== 'Stable' || group.generation !== generation) {
      return this.#rejoin(join, member, 'a static member was replaced')
    }
    const response = joinResponse(group, member)
    if (!group.isLeader(member.memberId)) return response
    // Old request versions do not support `skipAssignment`. For these clients, the response reports the old member id
    // as the leader, so that this member does not compute a new assignment.
    if (!client.canSkipAssignment) return { ...response, leader: formerLeaderId, members: [] }
    return { ...response, skipAssignment: true }
  }

  #awaitRebalance(group: ClassicGroup, member: ClassicMember, client: JoiningClient): Promise<JoinResponse> {
    // If the client has retried JoinGroup, complete the earlier request, so that only the retry waits.
    member.completeJoin(joinError('REBALANCE_IN_PROGRESS', member.memberId))
    const pendingResponse = new PendingResponse<JoinResponse>({
      connectionClosed: client.connectionClosed,
      responseIfDisconnected: joinError('UNKNOWN_MEMBER_ID', member.memberId),
      onDisconnected: () => {
        if (member.waitingJoin === pendingResponse) this.#rebalancer.renewSession(group, member)
      },
    })
    member.waitingJoin = pendingResponse
    return pendingResponse.promise
  }

  #hasCapacityFor({ group, request, config }: JoinInProgress): boolean {
    const maxSize = Math.min(this.#context.settings().maxSize, MAX_GROUP_MEMBERS)
    const member = group.members.get(request.memberId)
    if (!fitsMetadataLimit(group, member, config)) return false
    const { state } = group
    switch (state) {
      case 'Empty':
      case 'Dead':
        return true
      case 'PreparingRebalance':
        // Counts only members that have rejoined. The other members might have crashed, and must not prevent new
        // members from joining.
        return member?.isAwaitingJoin === true || group.awaitingJoinCount < maxSize
      case 'CompletingRebalance':
      case 'Stable':
        return member !== undefined || group.members.size < maxSize
      default:
        return assertNever(state)
    }
  }
}

function fitsMetadataLimit(
  group: ClassicGroup,
  member: ClassicMember | undefined,
  config: MemberConfig,
): boolean {
  const otherMembersBytes = group.metadataBytes - (member?.metadataBytes ?? 0)
  return otherMembersBytes + totalMetadataBytes(config.protocols) <= MAX_GROUP_METADATA_BYTES
}

/**
 * Returns the member's config from a request. Copies the protocol metadata, because the connection reuses the request
 * buffer.
 */
function memberConfigFrom(request: JoinGroupRequest): MemberConfig {
  return {
    sessionTimeoutMs: request.sessionTimeoutMs,
    rebalanceTimeoutMs:
      request.rebalanceTimeoutMs >= 0 ? request.rebalanceTimeoutMs : request.sessionTimeoutMs,
    protocols: request.protocols.map(({ name, metadata }) => ({ name, metadata: Buffer.from(metadata) })),
  }
}
