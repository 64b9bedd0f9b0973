/**
 * Processes a ShareGroupHeartbeat request: returns the records and the response, without side effects. Source: KIP-932.
 */
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import type { ShareGroupHeartbeatRequest } from '../../wire/generated/share-group-heartbeat.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import type { Uuid } from '../../wire/reader.ts'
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
  /** The assignment for the response, or null if the member already knows it. */
  readonly assignment: Assignment | null
}

/** The only state of share group members: MemberState.STABLE. */
const STABLE = 0

/** Validates the fields of a request. Does not need the group. @throws KafkaError INVALID_REQUEST. */
export function checkShareHeartbeat(request: ShareGroupHeartbeatRequest): void {
  const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request
  if (memberId === '') throw new KafkaError('INVALID_REQUEST', "MemberId can't be empty.")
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
  { client, image }: { readonly client: GroupClient; readonly image: ClusterImage },
): ShareHeartbeatDecision {
  const member = findMember(group, request)
  const updatedMember = withRequest(member ?? emptyMember(request.memberId), request, client)
  const records: ShareRecord[] = []
  // Most heartbeats do not change the group. Copy it only if there is a change.
  let draft = group
  const addRecord = (record: ShareRecord) => {
    if (draft === group) draft = group.copy()
    records.push(record)
    draft.replay(record)
  }
  if (member === undefined || !hasSameMetadata(member, updatedMember))
    addRecord(memberRecord(group.groupId, updatedMember))
  const hash = hashOfTopics(draft.subscribedTopicNames, image)
  const isChanged =
    member === undefined ||
    !isSameList(member.subscribedTopicNames, updatedMember.subscribedTopicNames) ||
    hash !== group.metadataHash ||
    hasUnassigned(draft, image)
  if (isChanged) addRecord(groupRecord(group.groupId, { epoch: group.groupEpoch + 1, metadataHash: hash }))
  if (draft.groupEpoch > draft.assignmentEpoch)
    for (const record of decideTargets(draft, image)) addRecord(record)
  const { memberEpoch, assignedPartitions: assigned } = updatedMember
  const target = draft.target(updatedMember.memberId)
  const hasNewAssignment = memberEpoch !== draft.assignmentEpoch || !isSameAssignment(assigned, target)
  if (hasNewAssignment) {
    addRecord(
      currentRecord(group.groupId, {
        ...updatedMember,
        memberEpoch: draft.assignmentEpoch,
        previousMemberEpoch: memberEpoch,
        assignedPartitions: target,
      }),
    )
  }
  const mustSendAssignment =
    request.memberEpoch === JOIN_EPOCH ||
    request.subscribedTopicNames !== null ||
    !isSameAssignment(assigned, target)
  return { records, memberEpoch: draft.assignmentEpoch, assignment: mustSendAssignment ? target : null }
}

/**
 * Removes a member that leaves or is fenced. The next heartbeat of another member triggers new target
 * assignments.
 */
export function decideShareLeave(group: ShareGroup, memberId: string, image: ClusterImage): ShareRecord[] {
  const { groupId } = group
  const draft = group.copy()
  const tombstones: ShareRecord[] = [
    { type: 'shareMemberCurrent', key: { groupId, memberId }, value: null },
    { type: 'shareMemberTarget', key: { groupId, memberId }, value: null },
    { type: 'shareMember', key: { groupId, memberId }, value: null },
  ]
  for (const record of tombstones) draft.replay(record)
  const metadataHash = hashOfTopics(draft.subscribedTopicNames, image)
  return [...tombstones, groupRecord(groupId, { epoch: group.groupEpoch + 1, metadataHash })]
}

/** The record of the group epoch. */
export function groupRecord(
  groupId: string,
  value: { readonly epoch: number; readonly metadataHash: number },
): ShareRecord {
  return { type: 'shareGroup', key: { groupId }, value }
}

/** The tombstones of a group. */
export function shareRemovalRecords(group: ShareGroup): ShareRecord[] {
  const { groupId } = group
  const memberTombstones = [...new Set([...group.members.keys(), ...group.targets.keys()])].flatMap(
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
    const count = image.topics.getById(topicId)?.partitions.length ?? 0
    partitions.set(topicId, new Set(Array.from({ length: count }, (_, index) => index)))
  }
  return partitions
}

function findMember(group: ShareGroup, request: ShareGroupHeartbeatRequest): ShareMember | undefined {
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

function withRequest(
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

/** Compares two sorted lists. */
function isSameList(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((name, index) => name === b[index])
}

/** True if a partition whose share state is initialized is not assigned yet. */
function hasUnassigned(group: ShareGroup, image: ClusterImage): boolean {
  return !isSubset(assignablePartitions(group, image), group.targetPartitions)
}

/** The subscribed partitions whose share state is initialized. */
function assignablePartitions(group: ShareGroup, image: ClusterImage): Assignment {
  const subscribedTopics = subscribedPartitions(group, image)
  return filterPartitions(
    group.initialized,
    (topicId, partition) => subscribedTopics.get(topicId)?.has(partition) ?? false,
  )
}

/** Calculates new target assignments for all members. */
function decideTargets(group: ShareGroup, image: ClusterImage): ShareRecord[] {
  const { groupId } = group
  const targets = assignSharePartitions(
    [...group.members.values()].map(({ memberId, subscribedTopicNames }) => ({
      memberId,
      topicIds: topicIdsOf(subscribedTopicNames, image),
      previous: group.target(memberId),
    })),
    assignablePartitions(group, image),
  )
  const records: ShareRecord[] = []
  for (const [memberId, target] of targets) {
    if (group.targets.has(memberId) && isSameAssignment(group.target(memberId), target)) continue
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

function currentRecord(groupId: string, member: ShareMember): ShareRecord {
  const { memberId, memberEpoch, previousMemberEpoch, assignedPartitions: assigned } = member
  return {
    type: 'shareMemberCurrent',
    key: { groupId, memberId },
    value: {
      memberEpoch,
      previousMemberEpoch,
      state: STABLE,
      assignedPartitions: toTopicPartitions(assigned),
    },
  }
}
