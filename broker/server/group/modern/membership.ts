/** Rules that apply to members of consumer groups and of share groups. */
import { KafkaError } from '../../../protocol/index.ts'
import { MAX_GROUP_MEMBERS } from '../limits.ts'

/** The member epoch that a client sends in a heartbeat to join a group. */
export const JOIN_EPOCH = 0

/** The member epoch that a client sends in a heartbeat to leave a group. */
export const LEAVE_EPOCH = -1

/** The group epoch and the assignment epoch of a group that no member has changed. It differs from `JOIN_EPOCH`. */
export const INITIAL_GROUP_EPOCH = 1

/** The client that sends a request. */
export interface GroupClient {
  readonly clientId: string
  readonly clientHost: string
}

/** @throws KafkaError GROUP_MAX_SIZE_REACHED if the group has reached its maximum size and the member is new. */
export function checkGroupSize(
  members: ReadonlyMap<string, unknown>,
  memberId: string,
  group: { readonly kind: 'consumer' | 'share' | 'streams'; readonly maxSize: number },
): void {
  const maxMemberCount = Math.min(group.maxSize, MAX_GROUP_MEMBERS)
  if (members.size < maxMemberCount || members.has(memberId)) return
  throw new KafkaError(
    'GROUP_MAX_SIZE_REACHED',
    `The ${group.kind} group has reached its maximum capacity of ${maxMemberCount} members.`,
  )
}

/** The error for an unknown member. */
export function unknownMemberError(groupId: string, memberId: string): KafkaError {
  return new KafkaError('UNKNOWN_MEMBER_ID', `Member ${memberId} is not a member of group ${groupId}.`)
}
