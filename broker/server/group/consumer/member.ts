/** The stored state of a consumer group member: metadata and current assignment. */
import type { ConsumerGroupCurrentMemberAssignmentValue } from '../../../protocol/generated/consumer-group-current-member-assignment-value.ts'
import type { ConsumerGroupMemberMetadataValue } from '../../../protocol/generated/consumer-group-member-metadata-value.ts'
import {
  type Assignment,
  assignmentFromList,
  isSameAssignment,
  NO_PARTITIONS,
  toTopicPartitions,
  union,
} from '../modern/assignment.ts'
import { JOIN_EPOCH, LEAVE_EPOCH } from '../modern/membership.ts'
import type { ConsumerRecord } from './consumer-records.ts'

/** The member epoch that a static member sends to leave the group temporarily. */
export const STATIC_LEAVE_EPOCH = -2

/**
 * The state of a member: it has reached the target assignment (`stable`), must revoke partitions
 * (`unrevoked`), or waits for partitions that other members must revoke (`unreleased`).
 */
export type MemberState = 'stable' | 'unrevoked' | 'unreleased'

const STATE_IDS: Readonly<Record<MemberState, number>> = { stable: 0, unrevoked: 1, unreleased: 2 }

/** Metadata of a member that uses the classic protocol. */
export interface ClassicMemberMetadata {
  readonly sessionTimeoutMs: number
  readonly supportedProtocols: readonly { readonly name: string; readonly metadata: Buffer }[]
}

/** A member of a consumer group. Immutable. */
export interface ConsumerMember {
  readonly memberId: string
  readonly instanceId: string | null
  readonly rackId: string | null
  readonly clientId: string
  readonly clientHost: string
  readonly subscribedTopicNames: readonly string[]
  /** Null if the member does not subscribe with a regular expression. */
  readonly subscribedTopicRegex: string | null
  readonly rebalanceTimeoutMs: number
  readonly serverAssignor: string | null
  /** Null if the member uses the consumer protocol. */
  readonly classic: ClassicMemberMetadata | null
  readonly memberEpoch: number
  readonly previousMemberEpoch: number
  readonly state: MemberState
  readonly assignedPartitions: Assignment
  /** Partitions that the member must revoke before it can advance to the next epoch. */
  readonly pendingRevocation: Assignment
  /** The member epoch in which the member received each partition that it owns (KIP-1251). See `assignmentEpochOf`. */
  readonly assignmentEpochs: ReadonlyMap<string, number>
}

/** A new member without metadata. */
export function emptyMember(memberId: string): ConsumerMember {
  return {
    memberId,
    instanceId: null,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    subscribedTopicRegex: null,
    rebalanceTimeoutMs: -1,
    serverAssignor: null,
    classic: null,
    memberEpoch: JOIN_EPOCH,
    previousMemberEpoch: JOIN_EPOCH,
    state: 'stable',
    assignedPartitions: NO_PARTITIONS,
    pendingRevocation: NO_PARTITIONS,
    assignmentEpochs: new Map(),
  }
}

/** Returns a copy of the member with the values of a metadata record. */
export function withMetadata(
  member: ConsumerMember,
  value: ConsumerGroupMemberMetadataValue,
): ConsumerMember {
  return {
    ...member,
    instanceId: value.instanceId,
    rackId: value.rackId,
    clientId: value.clientId,
    clientHost: value.clientHost,
    subscribedTopicNames: value.subscribedTopicNames,
    // Kafka stores an empty string if there is no regular expression.
    subscribedTopicRegex: value.subscribedTopicRegex === '' ? null : value.subscribedTopicRegex,
    rebalanceTimeoutMs: value.rebalanceTimeoutMs,
    serverAssignor: value.serverAssignor,
    classic: value.classicMemberMetadata,
  }
}

/**
 * Returns a copy of the member with the values of a current assignment record. If the record is a tombstone, the member
 * has left and owns no partitions.
 */
export function withCurrentAssignment(
  member: ConsumerMember,
  value: ConsumerGroupCurrentMemberAssignmentValue | null,
): ConsumerMember {
  if (value === null) {
    return {
      ...member,
      memberEpoch: LEAVE_EPOCH,
      previousMemberEpoch: LEAVE_EPOCH,
      state: 'stable',
      assignedPartitions: NO_PARTITIONS,
      pendingRevocation: NO_PARTITIONS,
    }
  }
  return {
    ...member,
    memberEpoch: value.memberEpoch,
    previousMemberEpoch: value.previousMemberEpoch,
    state: memberStateFromId(value.state),
    assignedPartitions: assignmentFromList(value.assignedPartitions),
    pendingRevocation: assignmentFromList(value.partitionsPendingRevocation),
    assignmentEpochs: new Map(
      [...value.assignedPartitions, ...value.partitionsPendingRevocation].flatMap(
        ({ topicId, partitions, assignmentEpochs }) =>
          partitions.map(
            (partition, index) =>
              [
                `${topicId}/${partition}`,
                assignmentEpochs?.[index] ?? Math.max(JOIN_EPOCH, value.memberEpoch),
              ] as const,
          ),
      ),
    ),
  }
}

/** Returns the epoch in which a member received a partition that it owns. Without an entry, it has just received it. */
export function assignmentEpochOf(member: ConsumerMember, topicId: string, partition: number): number {
  return member.assignmentEpochs.get(`${topicId}/${partition}`) ?? Math.max(JOIN_EPOCH, member.memberEpoch)
}

/** Returns the member's assignment epochs for only the partitions in `assignment`. */
export function retainAssignmentEpochs(member: ConsumerMember, assignment: Assignment): Map<string, number> {
  return new Map(
    [...assignment].flatMap(([topicId, partitions]) =>
      [...partitions].map(
        (partition) => [`${topicId}/${partition}`, assignmentEpochOf(member, topicId, partition)] as const,
      ),
    ),
  )
}

/** The metadata record of a member. */
export function metadataRecord(groupId: string, member: ConsumerMember): ConsumerRecord {
  return {
    type: 'consumerMember',
    key: { groupId, memberId: member.memberId },
    value: {
      instanceId: member.instanceId,
      rackId: member.rackId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: [...member.subscribedTopicNames].sort(),
      subscribedTopicRegex: member.subscribedTopicRegex ?? '',
      rebalanceTimeoutMs: member.rebalanceTimeoutMs,
      serverAssignor: member.serverAssignor,
      classicMemberMetadata: member.classic,
    },
  }
}

/** The current assignment record of a member. */
export function currentAssignmentRecord(groupId: string, member: ConsumerMember): ConsumerRecord {
  const withEpochs = (assignment: Assignment) =>
    toTopicPartitions(assignment).map(({ topicId, partitions }) => ({
      topicId,
      partitions,
      assignmentEpochs: partitions.map((partition) => assignmentEpochOf(member, topicId, partition)),
    }))
  return {
    type: 'consumerMemberCurrent',
    key: { groupId, memberId: member.memberId },
    value: {
      memberEpoch: member.memberEpoch,
      previousMemberEpoch: member.previousMemberEpoch,
      state: STATE_IDS[member.state],
      assignedPartitions: withEpochs(member.assignedPartitions),
      partitionsPendingRevocation: withEpochs(member.pendingRevocation),
    },
  }
}

/**
 * The partitions that cannot be assigned to another member: the assigned partitions, and the partitions that the
 * member has not revoked yet.
 */
export function ownedPartitions(member: ConsumerMember): Assignment {
  return union(member.assignedPartitions, member.pendingRevocation)
}

function memberStateFromId(id: number): MemberState {
  if (id === STATE_IDS.unrevoked) return 'unrevoked'
  return id === STATE_IDS.unreleased ? 'unreleased' : 'stable'
}

/** Approximate size of the member's metadata, in bytes. */
export function metadataBytesOf(member: ConsumerMember): number {
  let totalBytes = member.subscribedTopicRegex?.length ?? 0
  for (const name of member.subscribedTopicNames) totalBytes += name.length
  for (const { name, metadata } of member.classic?.supportedProtocols ?? [])
    totalBytes += name.length + metadata.length
  return totalBytes
}

/** True if two members have the same current assignment: the same epochs, state and partitions. */
export function hasSameCurrentAssignment(left: ConsumerMember, right: ConsumerMember): boolean {
  return (
    left === right ||
    (left.memberEpoch === right.memberEpoch &&
      left.previousMemberEpoch === right.previousMemberEpoch &&
      left.state === right.state &&
      isSameAssignment(left.assignedPartitions, right.assignedPartitions) &&
      isSameAssignment(left.pendingRevocation, right.pendingRevocation))
  )
}

/** True when the members have the same metadata. */
export function hasSameMetadata(left: ConsumerMember, right: ConsumerMember): boolean {
  return (
    left.instanceId === right.instanceId &&
    left.rackId === right.rackId &&
    left.clientId === right.clientId &&
    left.clientHost === right.clientHost &&
    left.subscribedTopicRegex === right.subscribedTopicRegex &&
    left.rebalanceTimeoutMs === right.rebalanceTimeoutMs &&
    left.serverAssignor === right.serverAssignor &&
    hasSameTopicNames(left, right) &&
    isSameClassicMetadata(left.classic, right.classic)
  )
}

/** True when the members subscribe to the same topic names, in any order. */
export function hasSameTopicNames(left: ConsumerMember, right: ConsumerMember): boolean {
  if (left.subscribedTopicNames === right.subscribedTopicNames) return true
  const leftNames = new Set(left.subscribedTopicNames)
  const rightNames = new Set(right.subscribedTopicNames)
  return leftNames.size === rightNames.size && [...leftNames].every((name) => rightNames.has(name))
}

function isSameClassicMetadata(
  left: ClassicMemberMetadata | null,
  right: ClassicMemberMetadata | null,
): boolean {
  if (left === null || right === null) return left === right
  return (
    left.sessionTimeoutMs === right.sessionTimeoutMs &&
    left.supportedProtocols.length === right.supportedProtocols.length &&
    left.supportedProtocols.every(({ name, metadata }, index) => {
      const rightProtocol = right.supportedProtocols[index]
      return (
        rightProtocol !== undefined && rightProtocol.name === name && rightProtocol.metadata.equals(metadata)
      )
    })
  )
}
