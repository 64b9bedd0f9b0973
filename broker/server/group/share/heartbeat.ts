/**
 * Processes a ShareGroupHeartbeat request: returns the records and the response, without side effects. Source: KIP-932.
 */

import { isSameList } from '../../../base/index.ts'
import type { ShareGroupHeartbeatRequest } from '../../../protocol/generated/share-group-heartbeat.ts'
import { KafkaError, type Uuid } from '../../../protocol/index.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import {
  type Assignment,
  filterPartitions,
  isSameAssignment,
  isSubset,
  toTopicPartitions,
} from '../modern/assignment.ts'
import { type GroupClient, JOIN_EPOCH, LEAVE_EPOCH, unknownMemberError } from '../modern/membership.ts'
import { hashOfTopics, topicIdsOf } from '../modern/topics.ts'
import { emptyMember, type ShareGroup, type ShareMember } from './share-group.ts'
import type { ShareRecord } from './share-records.ts'
import { assignSharePartitions } from './simple-assignor.ts'

/** The result of a heartbeat. */
export interface ShareHeartbeatDecision {
  readonly records: readonly ShareRecord[]
  readonly memberEpoch: number
  /** The assignment for the response, or null if the assignment has not changed and does not need to be sent. */
  readonly assignment: Assignment | null
}

/** The id of Kafka's MemberState.STABLE. Share group members have no other state. */
const STABLE = 0

/**
 * Validates the fields of a heartbeat that can be checked without looking up the group. @throws KafkaError
 * INVALID_REQUEST.
 */
export function checkShareHeartbeat(request: ShareGroupHeartbeatRequest): void {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request
  if (memberId.trim() === '') throw new KafkaError('INVALID_REQUEST', "MemberId can't be empty.")
  if (groupId.trim() === '') throw new KafkaError('INVALID_REQUEST', "GroupId can't be empty.")
  if (rackId?.trim() === '') throw new KafkaError('INVALID_REQUEST', "RackId can't be empty.")
  if (memberEpoch === JOIN_EPOCH) {
    if (subscribedTopicNames === null || subscribedTopicNames.length === 0) {
      throw new KafkaError('INVALID_REQUEST', 'SubscribedTopicNames must be set in first request.')
    }
  } else if (memberEpoch < LEAVE_EPOCH) throw new KafkaError('INVALID_REQUEST', 'MemberEpoch is invalid.')
}

/**
 * Computes the records and the response for the heartbeat of a new or existing member. @throws KafkaError
 * UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH.
 */
export function decideShareHeartbeat(
  group: ShareGroup,
  request: ShareGroupHeartbeatRequest,
  {
    client,
    image,
    delaysAssignment,
  }: { readonly client: GroupClient; readonly image: ClusterImage; readonly delaysAssignment: boolean },
): ShareHeartbeatDecision {
  const member = findMemberAndCheckEpoch(group, request)
  const updatedMember = applyHeartbeat(member ?? emptyMember(request.memberId), request, client)
  const records: ShareRecord[] = []
  // Copy the group on the first change. Most heartbeats change nothing.
  let draftGroup = group
  const addRecord = (record: ShareRecord) => {
    if (draftGroup === group) draftGroup = group.copy()
    records.push(record)
    draftGroup.replay(record)
  }
  if (member === undefined || !hasSameMetadata(member, updatedMember))
    addRecord(memberRecord(group.groupId, updatedMember))
  const metadataHash = hashOfTopics(draftGroup.subscribedTopicNames, image)
  const increasesEpoch =
    member === undefined ||
    !isSameList(member.subscribedTopicNames, updatedMember.subscribedTopicNames) ||
    metadataHash !== group.metadataHash ||
    (group.assignmentEpoch >= group.groupEpoch && hasUnassignedPartitions(draftGroup, image))
  if (increasesEpoch)
    addRecord(groupEpochRecord(group.groupId, { epoch: group.groupEpoch + 1, metadataHash }))
  if (draftGroup.groupEpoch > draftGroup.assignmentEpoch && !delaysAssignment)
    for (const record of decideTargets(draftGroup, image)) addRecord(record)
  const { memberEpoch, assignedPartitions } = updatedMember
  const topicIds = topicIdsOf(updatedMember.subscribedTopicNames, image)
  const target = filterPartitions(draftGroup.targetAssignmentOf(updatedMember.memberId), (topicId) =>
    topicIds.has(topicId),
  )
  const hasNewAssignment =
    memberEpoch !== draftGroup.assignmentEpoch || !isSameAssignment(assignedPartitions, target)
  if (hasNewAssignment) {
    addRecord(
      currentAssignmentRecord(group.groupId, {
        ...updatedMember,
        memberEpoch: draftGroup.assignmentEpoch,
        previousMemberEpoch: memberEpoch,
        assignedPartitions: target,
      }),
    )
  }
  const mustSendAssignment =
    request.memberEpoch === JOIN_EPOCH ||
    request.subscribedTopicNames !== null ||
    !isSameAssignment(assignedPartitions, target)
  return { records, memberEpoch: draftGroup.assignmentEpoch, assignment: mustSendAssignment ? target : null }
}

/**
 * Returns the records that remove a member that leaves or is fenced. New target assignments are computed on the next
 * heartbeat of another member.
 */
export function decideShareMemberRemoval(
  group: ShareGroup,
  memberId: string,
  image: ClusterImage,
): ShareRecord[] {
  const { groupId } = group
  const draftGroup = group.copy()
  const tombstones: ShareRecord[] = [
    { type: 'shareMemberCurrent', key: { groupId, memberId }, value: null },
    { type: 'shareMemberTarget', key: { groupId, memberId }, value: null },
    { type: 'shareMember', key: { groupId, memberId }, value: null },
  ]
  for (const record of tombstones) draftGroup.replay(record)
  const metadataHash = hashOfTopics(draftGroup.subscribedTopicNames, image)
  const epoch = group.groupEpoch + 1
  const records = [...tombstones, groupEpochRecord(groupId, { epoch, metadataHash })]
  if (draftGroup.members.size === 0)
    records.push({ type: 'shareTarget', key: { groupId }, value: { assignmentEpoch: epoch } })
  return records
}

/** Returns the record that stores the group epoch and the metadata hash. */
export function groupEpochRecord(
  groupId: string,
  value: { readonly epoch: number; readonly metadataHash: number },
): ShareRecord {
  return { type: 'shareGroup', key: { groupId }, value }
}

/** The tombstones that delete a share group and all its members. */
export function shareGroupRemovalRecords(group: ShareGroup): ShareRecord[] {
  const { groupId } = group
  const memberTombstones = [...new Set([...group.members.keys(), ...group.targetAssignments.keys()])].flatMap(
    (memberId): ShareRecord[] => [
      { type: 'shareMemberCurrent', key: { groupId, memberId }, value: null },
      { type: 'shareMemberTarget', key: { groupId, memberId }, value: null },
      { type: 'shareMember', key: { groupId, memberId }, value: null },
    ],
  )
  return [
    ...memberTombstones,
    { type: 'shareTarget', key: { groupId }, value: null },
    { type: 'shareStates', key: { groupId }, value: null },
    { type: 'shareGroup', key: { groupId }, value: null },
  ]
}

/** The existing partitions of all subscribed topics. */
export function subscribedPartitions(group: ShareGroup, image: ClusterImage): Assignment {
  const partitions = new Map<Uuid, ReadonlySet<number>>()
  for (const topicId of topicIdsOf(group.subscribedTopicNames, image)) {
    const partitionCount = image.topics.getById(topicId)?.partitions.length ?? 0
    partitions.set(topicId, new Set(Array.from({ length: partitionCount }, (_, index) => index)))
  }
  return partitions
}

function findMemberAndCheckEpoch(
  group: ShareGroup,
  request: ShareGroupHeartbeatRequest,
): ShareMember | undefined {
  const { memberId, memberEpoch } = request
  const member = group.members.get(memberId)
  if (memberEpoch === JOIN_EPOCH) return member
  if (member === undefined) throw unknownMemberError(group.groupId, memberId)
  if (memberEpoch > member.memberEpoch) {
    throw new KafkaError(
      'FENCED_MEMBER_EPOCH',
      `The share group member has a greater member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch}). The member must abandon all its partitions and rejoin.`,
    )
  }
  if (memberEpoch < member.memberEpoch && memberEpoch !== member.previousMemberEpoch) {
    throw new KafkaError(
      'FENCED_MEMBER_EPOCH',
      `The share group member has a smaller member epoch (${memberEpoch}) than the one known by the group coordinator (${member.memberEpoch}), and it does not match the previous member epoch (${member.previousMemberEpoch}). The member must abandon all its partitions and rejoin.`,
    )
  }
  return member
}

function applyHeartbeat(
  member: ShareMember,
  request: ShareGroupHeartbeatRequest,
  client: GroupClient,
): ShareMember {
  const names = request.subscribedTopicNames
  return {
    ...member,
    ...client,
    rackId: request.rackId ?? member.rackId,
    subscribedTopicNames: names === null ? member.subscribedTopicNames : [...new Set(names)].sort(),
  }
}

function hasSameMetadata(a: ShareMember, b: ShareMember): boolean {
  return (
    a.rackId === b.rackId &&
    a.clientId === b.clientId &&
    a.clientHost === b.clientHost &&
    isSameList(a.subscribedTopicNames, b.subscribedTopicNames)
  )
}

/** True if the group has a subscribed partition that is initialized but is not in any target assignment. */
function hasUnassignedPartitions(group: ShareGroup, image: ClusterImage): boolean {
  return !isSubset(assignablePartitions(group, image), group.targetPartitions)
}

/** The subscribed partitions whose share state is initialized. */
function assignablePartitions(group: ShareGroup, image: ClusterImage): Assignment {
  const partitionsByTopicId = subscribedPartitions(group, image)
  return filterPartitions(
    group.initialized,
    (topicId, partition) => partitionsByTopicId.get(topicId)?.has(partition) ?? false,
  )
}

/** Calculates new target assignments for all members. */
function decideTargets(group: ShareGroup, image: ClusterImage): ShareRecord[] {
  const { groupId } = group
  const targets = assignSharePartitions(
    [...group.members.values()].map(({ memberId, subscribedTopicNames }) => ({
      memberId,
      topicIds: topicIdsOf(subscribedTopicNames, image),
      previousAssignment: group.targetAssignmentOf(memberId),
    })),
    assignablePartitions(group, image),
  )
  const records: ShareRecord[] = []
  for (const [memberId, target] of targets) {
    if (group.targetAssignments.has(memberId) && isSameAssignment(group.targetAssignmentOf(memberId), target))
      continue
    records.push({
      type: 'shareMemberTarget',
      key: { groupId, memberId },
      value: { topicPartitions: toTopicPartitions(target) },
    })
  }
  records.push({ type: 'shareTarget', key: { groupId }, value: { assignmentEpoch: group.groupEpoch } })
  return records
}

function memberRecord(groupId: string, member: ShareMember): ShareRecord {
  const { memberId, rackId, clientId, clientHost, subscribedTopicNames } = member
  return {
    type: 'shareMember',
    key: { groupId, memberId },
    value: { rackId, clientId, clientHost, subscribedTopicNames: [...subscribedTopicNames] },
  }
}

function currentAssignmentRecord(groupId: string, member: ShareMember): ShareRecord {
  const { memberId, memberEpoch, previousMemberEpoch, assignedPartitions } = member
  return {
    type: 'shareMemberCurrent',
    key: { groupId, memberId },
    value: {
      memberEpoch,
      previousMemberEpoch,
      state: STABLE,
      assignedPartitions: toTopicPartitions(assignedPartitions),
    },
  }
}
