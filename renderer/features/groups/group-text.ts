/** UI text for consumer groups and share groups. */

import { comparePrimitives } from '#broker/base'
import { plural } from '#broker/data'
import type { GroupDetail, GroupListing, GroupMember } from '#contract/kafka/groups'
import { groupStateIndicator } from '../../domain/groups/group-state.ts'

const KIND_LABELS: Readonly<Record<GroupListing['kind'], string>> = {
  classic: 'Classic',
  consumer: 'Consumer',
  share: 'Share',
  streams: 'Streams',
  unknown: 'Unknown',
}

export function kindText(kind: GroupListing['kind']): string {
  return KIND_LABELS[kind]
}

/** Returns the tooltip that explains a kind of group. */
export function kindHint(kind: GroupListing['kind']): string {
  switch (kind) {
    case 'classic':
      return 'Classic protocol: one member computes the assignment'
    case 'consumer':
      return 'Consumer protocol (KIP-848): the coordinator computes the assignment, and members rebalance incrementally'
    case 'share':
      return 'Share group (KIP-932): members share partitions and receive records as from a queue'
    case 'streams':
      return 'Streams group (KIP-1071): the coordinator knows the topology and assigns the tasks'
    case 'unknown':
      return 'The brokers do not report the kind of the group'
  }
}

/** Returns text such as `Stable, 2 members, range`. */
export function stateSummary({
  state,
  members,
  protocolName,
}: Pick<GroupDetail, 'state' | 'members' | 'protocolName'>): string {
  const parts = [groupStateIndicator(state).label]
  if (members.length > 0 || state === 'Stable') parts.push(plural(members.length, 'member'))
  if (protocolName !== '') parts.push(protocolName)
  return parts.join(', ')
}

/** Returns `Epoch 7`, or `Epoch 8, assignment for epoch 7` while the coordinator computes the next assignment. */
export function epochText({ groupEpoch, assignmentEpoch }: NonNullable<GroupDetail['epochs']>): string {
  return groupEpoch === assignmentEpoch
    ? `Epoch ${groupEpoch}`
    : `Epoch ${groupEpoch}, assignment for epoch ${assignmentEpoch}`
}

/** Kafka reports this epoch for a static member that has left temporarily. */
const LEFT_TEMPORARILY_EPOCH = -2

/** Returns `epoch 7`, or `left temporarily` for a static member that will return. */
export function memberEpochText(memberEpoch: number): string {
  return memberEpoch === LEFT_TEMPORARILY_EPOCH ? 'left temporarily' : `epoch ${memberEpoch}`
}

/**
 * Texts for the position and the lag of a group. The position is the committed offset for a consumer group, and the
 * start offset for a share group.
 */
export interface GroupOffsetText {
  /** Column header. */
  readonly header: string
  readonly hint: string
  /** The name of the offset in a sentence, for example `committed offset`. */
  readonly name: string
  /** The text for a partition without an offset. */
  readonly missingOffset: string
  /** Explains where the group starts reading if the offset is missing. */
  readonly missingOffsetExplanation: string
  readonly lagHint: string
}

const CONSUMER_GROUP_TEXT: GroupOffsetText = {
  header: 'Committed',
  hint: 'The offset that the group reads next',
  name: 'committed offset',
  missingOffset: 'no commit',
  missingOffsetExplanation: 'No offset is committed: a consumer starts according to its auto.offset.reset.',
  lagHint: 'End offset minus committed offset',
}

/**
 * A share group has a start offset in place of a committed offset. Some records after the start offset may already be
 * processed.
 */
const SHARE_GROUP_TEXT: GroupOffsetText = {
  header: 'Start offset',
  hint: 'All records before this offset are processed; members receive later records in any order',
  name: 'start offset',
  missingOffset: 'not started',
  missingOffsetExplanation:
    'The group has not started on this partition: it starts according to the group config share.auto.offset.reset.',
  lagHint: 'Unprocessed records, as reported by the brokers',
}

export function groupOffsetText(kind: GroupListing['kind']): GroupOffsetText {
  return kind === 'share' ? SHARE_GROUP_TEXT : CONSUMER_GROUP_TEXT
}

/** Returns the consequences of deleting a group. */
export function deletionConsequence(kind: GroupListing['kind']): string {
  return kind === 'share'
    ? 'The state of the share group is deleted permanently. A new group with this id starts according to its config share.auto.offset.reset: it may receive records again or miss unprocessed records. Topics and records are not deleted.'
    : 'The committed offsets are deleted; Undo on the Activity page restores them. A new consumer with this group id starts according to its auto.offset.reset: it may read records again or skip records. Topics and records are not deleted.'
}

/** Returns a text that explains how long Kafka retains the offsets of a group without members. */
export function noMembersText(kind: GroupListing['kind']): string {
  return kind === 'share'
    ? 'The group has no members. Its state is stored until the group is deleted; new members resume from that state.'
    : 'The group has no members. Its committed offsets are stored until they expire; new members resume from these offsets.'
}

/** Returns the explanation of a group state, or null if the state needs no explanation. */
export function stateExplanation(state: string, kind: GroupListing['kind']): string | null {
  switch (state) {
    case 'Empty':
      return kind === 'share'
        ? 'No members. The state of the group is stored until the group is deleted.'
        : 'No members. The committed offsets are stored until they expire.'
    case 'PreparingRebalance':
      return 'The coordinator is waiting for all members to rejoin. Consumption is paused.'
    case 'CompletingRebalance':
      return 'The members have joined and are waiting for their assignment.'
    case 'Assigning':
      return 'The coordinator is computing the assignment.'
    case 'Reconciling':
      return 'Members are revoking and receiving partitions.'
    case 'Dead':
      return 'The group has no members and no offsets, and is about to be removed.'
    default:
      return null
  }
}

/**
 * Returns the reason why a group cannot be deleted, or null if it can. Also returns null if both the state and the
 * member count are unknown, so that the broker decides.
 */
export function deletionProblem(state: string, memberCount: number | null): string | null {
  if (memberCount === 0) return null
  if (memberCount === null && (state === 'Empty' || state === 'Dead' || state === 'Unknown')) return null
  const membersText = memberCount === null ? 'members' : plural(memberCount, 'member')
  return `The group has ${membersText}. Stop its consumers first.`
}

export interface NamedMember {
  readonly member: GroupMember
  /**
   * The display name: the instance id or the client id. If all members have the same client id and different hosts, the
   * host replaces the client id. If several members would have the same name, a number is appended.
   */
  readonly name: string
  /** Index in the sorted list of members. */
  readonly index: number
}

/**
 * Assigns a display name to each member, and returns a map keyed by member id. The result does not depend on the order
 * of `members`.
 */
export function assignMemberNames(members: readonly GroupMember[]): ReadonlyMap<string, NamedMember> {
  const countByClientId = new Map<string, number>()
  for (const { clientId } of members) countByClientId.set(clientId, (countByClientId.get(clientId) ?? 0) + 1)
  const lastNumberByClientId = new Map<string, number>()
  const isNamedByHost = commonClientId(members) !== null && hasUniqueHosts(members)
  return new Map(
    sortedMembers(members).map((member, index) => {
      const number = (lastNumberByClientId.get(member.clientId) ?? 0) + 1
      lastNumberByClientId.set(member.clientId, number)
      const isClientIdDuplicated = (countByClientId.get(member.clientId) ?? 0) > 1
      const name =
        isNamedByHost && member.instanceId === null
          ? memberHost(member)
          : memberDisplayName(member, isClientIdDuplicated ? number : null)
      return [member.memberId, { member, index, name }]
    }),
  )
}

/** Returns the client id that is common to all members. Null if the ids differ, or if there is only one member. */
export function commonClientId(members: readonly Pick<GroupMember, 'clientId'>[]): string | null {
  const [firstMember] = members
  if (firstMember === undefined || firstMember.clientId === '' || members.length === 1) return null
  return members.every(({ clientId }) => clientId === firstMember.clientId) ? firstMember.clientId : null
}

/** Returns the host without the leading slash that Kafka adds. */
export function memberHost({ host }: Pick<GroupMember, 'host'>): string {
  return host.replace(/^\//, '')
}

function hasUniqueHosts(members: readonly GroupMember[]): boolean {
  return new Set(members.map(({ host }) => host)).size === members.length
}

function memberDisplayName({ instanceId, clientId, memberId }: GroupMember, number: number | null): string {
  if (instanceId !== null) return instanceId
  const name = clientId === '' ? memberId : clientId
  return number === null ? name : `${name} ${number}`
}

function sortedMembers(members: readonly GroupMember[]): readonly GroupMember[] {
  return [...members].sort(
    (left, right) =>
      comparePrimitives(left.clientId, right.clientId) || comparePrimitives(left.memberId, right.memberId),
  )
}
