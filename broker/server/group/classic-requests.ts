/**
 * Handles classic protocol requests, both for classic groups and for consumer groups that still have classic members.
 */
import type { HeartbeatRequest } from '../../protocol/generated/heartbeat.ts'
import type { JoinGroupRequest } from '../../protocol/generated/join-group.ts'
import type { SyncGroupRequest } from '../../protocol/generated/sync-group.ts'
import { type ErrorName, errorCode, KafkaError } from '../../protocol/index.ts'
import { checkJoin, type JoiningClient } from './classic/join.ts'
import { type JoinResponse, joinError, type SyncResponse } from './classic/member.ts'
import type { LeavingMember } from './classic/member-request-handler.ts'
import type { ClassicGroup } from './classic/state-machine.ts'
import type { GroupShard } from './shard.ts'

/** The result for one member of a LeaveGroup request. */
export interface LeaveOutcome extends LeavingMember {
  readonly errorCode: number
}

/** Handles a JoinGroup request. On failure, returns an error response or rejects with KafkaError. */
export async function join(
  shard: GroupShard,
  request: JoinGroupRequest,
  // `checkGroupLimit` throws KafkaError if a new group would exceed the maximum number of groups.
  { client, checkGroupLimit }: { readonly client: JoiningClient; readonly checkGroupLimit: () => void },
): Promise<JoinResponse> {
  const { groupId, memberId } = request
  const { classic, consumer } = shard
  checkJoin(request, classic.context)
  const consumerGroup = consumer.find(groupId)
  if (consumerGroup !== undefined && consumerGroup.members.size > 0) {
    return shard.classicMembers.join(consumerGroup, request, client)
  }
  const replacedGroups = [consumer, shard.streams].find(
    (groups) => groups.has(groupId) && groups.isEmpty(groupId),
  )
  if (replacedGroups !== undefined) {
    if (memberId !== '') return joinError('UNKNOWN_MEMBER_ID', memberId)
    shard.removeEmptyGroup(replacedGroups, groupId)
    if (replacedGroups.has(groupId)) throw new KafkaError('COORDINATOR_NOT_AVAILABLE')
  }
  const groupsOfExistingType = shard.groupsContaining(groupId)
  if (groupsOfExistingType !== undefined && groupsOfExistingType !== classic)
    return joinError('INCONSISTENT_GROUP_PROTOCOL')
  if (classic.find(groupId) === undefined && memberId !== '') return joinError('UNKNOWN_MEMBER_ID', memberId)
  checkGroupLimit()
  // As in Kafka, a new group remains even if its first member is rejected. It expires like any unused group.
  return classic.joins.join(classic.findOrCreate(groupId), request, client)
}

/** Handles a SyncGroup request. On failure, either throws a KafkaError synchronously or returns a rejected promise. */
export function sync(
  shard: GroupShard,
  request: SyncGroupRequest,
  connectionClosed: AbortSignal,
): SyncResponse | Promise<SyncResponse> {
  const consumerGroup = shard.consumer.find(request.groupId)
  if (consumerGroup !== undefined) return shard.classicMembers.sync(consumerGroup, request)
  return shard.classic.membership.sync(
    requireGroupOfMember(shard, request.groupId),
    request,
    connectionClosed,
  )
}

/** Handles a Heartbeat request. @throws KafkaError if the heartbeat is rejected. */
export function heartbeat(shard: GroupShard, request: HeartbeatRequest): void {
  const consumerGroup = shard.consumer.find(request.groupId)
  if (consumerGroup !== undefined) shard.classicMembers.heartbeat(consumerGroup, request)
  else shard.classic.membership.heartbeat(requireGroupOfMember(shard, request.groupId), request)
}

/**
 * Handles a LeaveGroup request. Returns immediately for a classic group. For a consumer group, resolves when
 * the change is committed.
 */
export function leave(
  shard: GroupShard,
  groupId: string,
  members: readonly LeavingMember[],
): LeaveOutcome[] | Promise<LeaveOutcome[]> {
  const consumerGroup = shard.consumer.find(groupId)
  if (consumerGroup !== undefined) {
    const pendingErrorNames = shard.classicMembers.leave(consumerGroup, members)
    return pendingErrorNames.then((errorNames) => buildLeaveOutcomes(members, errorNames))
  }
  const group = shard.groupsContaining(groupId) === shard.classic ? shard.classic.find(groupId) : undefined
  return buildLeaveOutcomes(
    members,
    group === undefined ? [] : shard.classic.membership.leave(group, members),
  )
}

function buildLeaveOutcomes(
  members: readonly LeavingMember[],
  errorNames: readonly ErrorName[],
): LeaveOutcome[] {
  return members.map(({ memberId, groupInstanceId }, index) => ({
    memberId,
    groupInstanceId,
    errorCode: errorCode(errorNames[index] ?? 'UNKNOWN_MEMBER_ID'),
  }))
}

/** Returns the classic group for a member's request. @throws KafkaError UNKNOWN_MEMBER_ID if there is no such group. */
function requireGroupOfMember(shard: GroupShard, groupId: string): ClassicGroup {
  const group = shard.groupsContaining(groupId) === shard.classic ? shard.classic.find(groupId) : undefined
  if (group === undefined) throw new KafkaError('UNKNOWN_MEMBER_ID')
  return group
}
