/**
 * Processes a ConsumerGroupHeartbeat request: returns the records and the response, without side effects. Source:
 * KIP-848, Kafka's GroupMetadataManager.
 */

import type { ConsumerGroupHeartbeatRequest } from '../../../protocol/generated/consumer-group-heartbeat.ts'
import { KafkaError } from '../../../protocol/index.ts'
import { MAX_GROUP_METADATA_BYTES, MAX_MEMBER_METADATA_BYTES, MAX_NAME_LENGTH } from '../limits.ts'
import { type Assignment, assignmentFromList, isSameAssignment, isSubset } from '../modern/assignment.ts'
import { type GroupClient, JOIN_EPOCH, LEAVE_EPOCH, unknownMemberError } from '../modern/membership.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { type ChangeContext, decideChange, membersAfterChange, replacementRecords } from './group-change.ts'
import {
  type ConsumerMember,
  emptyMember,
  hasSameMetadata,
  hasSameTopicNames,
  metadataBytesOf,
  metadataRecord,
  STATIC_LEAVE_EPOCH,
} from './member.ts'
import { decideRegexChange } from './regex-change.ts'
import { preferredAssignor } from './target.ts'

/** The result of a heartbeat. */
export interface HeartbeatDecision {
  readonly records: readonly ConsumerRecord[]
  readonly member: ConsumerMember
  /** The assignment for the response, or null if the assignment has not changed and does not need to be sent. */
  readonly assignment: Assignment | null
  /**
   * True if the member subscribes with a new regular expression. The matching topics must then be determined.
   */
  readonly mustResolveRegex: boolean
}

/** First version in which the client generates the member id (KIP-1082). */
const FIRST_VERSION_WITH_CLIENT_GENERATED_ID = 1

/** The value of `rebalanceTimeoutMs` that means "unchanged since the last heartbeat". */
const UNCHANGED = -1

/**
 * Validates the fields of a heartbeat that can be checked without looking up the group. @throws KafkaError
 * INVALID_REQUEST, UNSUPPORTED_ASSIGNOR.
 */
export function checkHeartbeat(
  request: ConsumerGroupHeartbeatRequest,
  context: { readonly version: number; readonly assignors: readonly string[] },
): void {
  const { memberEpoch, memberId } = request
  const needsMemberId =
    context.version >= FIRST_VERSION_WITH_CLIENT_GENERATED_ID ||
    memberEpoch > JOIN_EPOCH ||
    memberEpoch === LEAVE_EPOCH
  if (needsMemberId) requireNotEmpty(memberId, 'MemberId')
  requireNotEmpty(request.groupId, 'GroupId')
  requireNotEmpty(request.instanceId, 'InstanceId')
  requireNotEmpty(request.rackId, 'RackId')
  if (memberEpoch === JOIN_EPOCH) checkJoin(request)
  else if (memberEpoch === STATIC_LEAVE_EPOCH) {
    if (request.instanceId === null) throw invalidRequestError("InstanceId can't be null.")
  } else if (memberEpoch < LEAVE_EPOCH) throw invalidRequestError('MemberEpoch is invalid.')
  checkNameLengths(request)
  const { serverAssignor } = request
  if (serverAssignor !== null && !context.assignors.includes(serverAssignor)) {
    throw new KafkaError(
      'UNSUPPORTED_ASSIGNOR',
      `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${context.assignors.join(', ')}.`,
    )
  }
}

/** Checks the length of the request's ids and topic names, because the coordinator persists them. */
function checkNameLengths(request: ConsumerGroupHeartbeatRequest): void {
  const topicNames = request.subscribedTopicNames ?? []
  for (const name of [request.memberId, request.instanceId ?? '', request.rackId ?? '', ...topicNames]) {
    if (name.length > MAX_NAME_LENGTH)
      throw invalidRequestError(`An id or topic name exceeds ${MAX_NAME_LENGTH} characters`)
  }
  const totalBytes = topicNames.reduce((bytes, name) => bytes + name.length, 0)
  if (totalBytes > MAX_MEMBER_METADATA_BYTES)
    throw invalidRequestError(`The topic names exceed ${MAX_MEMBER_METADATA_BYTES} bytes`)
}

/** @throws KafkaError GROUP_MAX_SIZE_REACHED when the metadata of all members would exceed the limit. */
export function checkGroupMetadataSize(group: ConsumerGroup, changedMember: ConsumerMember): void {
  let totalBytes = metadataBytesOf(changedMember)
  for (const member of group.members.values()) {
    if (member.memberId !== changedMember.memberId) totalBytes += metadataBytesOf(member)
  }
  if (totalBytes <= MAX_GROUP_METADATA_BYTES) return
  throw new KafkaError(
    'GROUP_MAX_SIZE_REACHED',
    `The subscriptions of the group exceed ${MAX_GROUP_METADATA_BYTES} bytes.`,
  )
}

function checkJoin(request: ConsumerGroupHeartbeatRequest): void {
  if (request.rebalanceTimeoutMs === UNCHANGED) {
    throw invalidRequestError('RebalanceTimeoutMs must be provided in first request.')
  }
  if (request.topicPartitions === null || request.topicPartitions.length > 0) {
    throw invalidRequestError('TopicPartitions must be empty when (re-)joining.')
  }
  if (request.subscribedTopicNames === null && request.subscribedTopicRegex === null) {
    throw invalidRequestError(
      'Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.',
    )
  }
}

/**
 * Computes the records and the response for the heartbeat of a new or existing member. @throws KafkaError
 * UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, UNRELEASED_INSTANCE_ID, FENCED_INSTANCE_ID, INVALID_REGULAR_EXPRESSION.
 */
export function decideHeartbeat(
  group: ConsumerGroup,
  request: ConsumerGroupHeartbeatRequest,
  context: ChangeContext & { readonly client: GroupClient },
): HeartbeatDecision {
  const records: ConsumerRecord[] = []
  const ownedPartitions =
    request.topicPartitions === null ? null : assignmentFromList(request.topicPartitions)
  const previousMember =
    request.instanceId === null
      ? findOrCreateDynamicMember(group, request, ownedPartitions)
      : findOrCreateStaticMember(group, { request, instanceId: request.instanceId, ownedPartitions }, records)
  const updatedMember = applyHeartbeat(previousMember, request, context.client)
  if (!hasSameMetadata(previousMember, updatedMember)) {
    checkGroupMetadataSize(group, updatedMember)
    records.push(metadataRecord(group.groupId, updatedMember))
  }
  const regexChange = decideRegexChange(group, previousMember, updatedMember)
  records.push(...regexChange.records)
  const haveTopicNamesChanged = !hasSameTopicNames(previousMember, updatedMember)
  const changeDecision = decideChange(
    group,
    {
      changedMember: updatedMember,
      increasesEpoch:
        haveTopicNamesChanged ||
        regexChange.increasesEpoch ||
        changesAssignor(group, { previousMember, updatedMember }, context.defaultAssignor),
      hasSubscriptionChanged: haveTopicNamesChanged || regexChange.hasChanged,
      ownedPartitions,
    },
    context,
  )
  records.push(...changeDecision.records)
  const { member } = changeDecision
  const mustSendAssignment =
    request.memberEpoch === JOIN_EPOCH ||
    isFullRequest(request) ||
    !isSameAssignment(previousMember.assignedPartitions, member.assignedPartitions)
  return {
    records,
    member,
    assignment: mustSendAssignment ? member.assignedPartitions : null,
    mustResolveRegex: regexChange.mustResolveRegex,
  }
}

/** True if the member's vote makes the group use another assignor. */
function changesAssignor(
  group: ConsumerGroup,
  { previousMember, updatedMember }: Readonly<Record<'previousMember' | 'updatedMember', ConsumerMember>>,
  defaultAssignor: string,
): boolean {
  if (previousMember.serverAssignor === updatedMember.serverAssignor) return false
  const assignorOf = ({ members }: Pick<ConsumerGroup, 'members'>) =>
    preferredAssignor(members.values()) ?? defaultAssignor
  return assignorOf(group) !== assignorOf({ members: membersAfterChange(group, updatedMember) })
}

function findOrCreateDynamicMember(
  group: ConsumerGroup,
  { memberId, memberEpoch }: ConsumerGroupHeartbeatRequest,
  ownedPartitions: Assignment | null,
): ConsumerMember {
  const member = group.members.get(memberId)
  if (member === undefined) {
    if (memberEpoch === JOIN_EPOCH) return emptyMember(memberId)
    throw unknownMemberError(group.groupId, memberId)
  }
  checkEpoch(member, memberEpoch, ownedPartitions)
  return member
}

function findOrCreateStaticMember(
  group: ConsumerGroup,
  {
    request,
    instanceId,
    ownedPartitions,
  }: {
    readonly request: ConsumerGroupHeartbeatRequest
    readonly instanceId: string
    readonly ownedPartitions: Assignment | null
  },
  records: ConsumerRecord[],
): ConsumerMember {
  const { memberId, memberEpoch } = request
  const staticMember = group.findStaticMember(instanceId)
  if (memberEpoch !== JOIN_EPOCH) {
    if (staticMember === undefined) throw unknownInstanceError(instanceId)
    checkInstanceOwner(staticMember, memberId, instanceId)
    checkEpoch(staticMember, memberEpoch, ownedPartitions)
    return staticMember
  }
  if (staticMember === undefined) return group.members.get(memberId) ?? emptyMember(memberId)
  if (staticMember.classic === null && staticMember.memberEpoch !== STATIC_LEAVE_EPOCH) {
    throw new KafkaError(
      'UNRELEASED_INSTANCE_ID',
      `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is owned by ${staticMember.memberId} member.`,
    )
  }
  return replaceStaticMember(group, { staticMember, memberId }, records)
}

/** Returns the static member with its new member id, and appends the records for this change to `records`. */
export function replaceStaticMember(
  group: ConsumerGroup,
  { staticMember, memberId }: { readonly staticMember: ConsumerMember; readonly memberId: string },
  records: ConsumerRecord[],
): ConsumerMember {
  const replacement = { ...staticMember, memberId, memberEpoch: JOIN_EPOCH, previousMemberEpoch: JOIN_EPOCH }
  records.push(...replacementRecords(group, staticMember, replacement))
  return replacement
}

/**
 * Checks the member epoch in a heartbeat. The previous epoch is also accepted if the member owns only partitions that
 * are assigned to it, because the client might have missed the response with the new epoch. Source: KIP-848.
 */
function checkEpoch(member: ConsumerMember, receivedEpoch: number, ownedPartitions: Assignment | null): void {
  const { memberEpoch, previousMemberEpoch, assignedPartitions } = member
  if (receivedEpoch === JOIN_EPOCH || receivedEpoch === memberEpoch) return
  const isStale = receivedEpoch < memberEpoch
  if (
    isStale &&
    receivedEpoch === previousMemberEpoch &&
    ownedPartitions !== null &&
    isSubset(ownedPartitions, assignedPartitions)
  )
    return
  throw new KafkaError(
    'FENCED_MEMBER_EPOCH',
    `The consumer group member has a ${isStale ? 'smaller' : 'greater'} member epoch (${receivedEpoch}) than the one known by the group coordinator (${memberEpoch}). The member must abandon all its partitions and rejoin.`,
  )
}

/** @throws KafkaError FENCED_INSTANCE_ID if the instance id belongs to a member other than `memberId`. */
export function checkInstanceOwner(staticMember: ConsumerMember, memberId: string, instanceId: string): void {
  if (staticMember.memberId === memberId) return
  throw new KafkaError(
    'FENCED_INSTANCE_ID',
    `Static member ${memberId} with instance id ${instanceId} was fenced by member ${staticMember.memberId}.`,
  )
}

/** The error for an unknown instance id. */
export function unknownInstanceError(instanceId: string): KafkaError {
  return new KafkaError('UNKNOWN_MEMBER_ID', `Instance id ${instanceId} is unknown.`)
}

/**
 * Returns a copy of the member, updated with the fields from the request. Fields that the request omits keep their
 * values.
 */
function applyHeartbeat(
  member: ConsumerMember,
  request: ConsumerGroupHeartbeatRequest,
  { clientId, clientHost }: GroupClient,
): ConsumerMember {
  const regex = request.subscribedTopicRegex ?? member.subscribedTopicRegex
  return {
    ...member,
    instanceId: request.instanceId ?? member.instanceId,
    rackId: request.rackId ?? member.rackId,
    rebalanceTimeoutMs:
      request.rebalanceTimeoutMs === UNCHANGED ? member.rebalanceTimeoutMs : request.rebalanceTimeoutMs,
    serverAssignor: request.serverAssignor ?? member.serverAssignor,
    subscribedTopicNames:
      request.subscribedTopicNames === null
        ? member.subscribedTopicNames
        : [...new Set(request.subscribedTopicNames)],
    // An empty string removes the regex subscription.
    subscribedTopicRegex: regex === '' ? null : regex,
    clientId,
    clientHost,
    classic: null,
  }
}

/** True if the request contains all fields. The response must then include the assignment. */
function isFullRequest(request: ConsumerGroupHeartbeatRequest): boolean {
  return (
    request.rebalanceTimeoutMs !== UNCHANGED &&
    (request.subscribedTopicNames !== null || request.subscribedTopicRegex !== null) &&
    request.topicPartitions !== null
  )
}

function requireNotEmpty(value: string | null, fieldName: string): void {
  if (value !== null && value.trim() === '') throw invalidRequestError(`${fieldName} can't be empty.`)
}

function invalidRequestError(message: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', message)
}
