/**
 * Processes a ConsumerGroupHeartbeat request: returns the records and the response, without side effects. Source:
 * KIP-848, Kafka's GroupMetadataManager.
 */
import type { ConsumerGroupHeartbeatRequest } from '../../wire/generated/consumer-group-heartbeat.ts'
import { KafkaError } from '../../wire/kafka-error.ts'
import { MAX_GROUP_METADATA_BYTES, MAX_MEMBER_METADATA_BYTES, MAX_NAME_LENGTH } from '../limits.ts'
import { type Assignment, assignmentOf, isSameAssignment, isSubset } from '../modern/assignment.ts'
import { type GroupClient, JOIN_EPOCH, LEAVE_EPOCH, unknownMemberError } from '../modern/membership.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { type ChangeContext, decideChange, replacementRecords } from './group-change.ts'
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

/** The result of a heartbeat. */
export interface HeartbeatDecision {
  readonly records: readonly ConsumerRecord[]
  readonly member: ConsumerMember
  /** The assignment for the response, or null if the member already knows it. */
  readonly assignment: Assignment | null
  /**
   * True if the member subscribes with a new regular expression. The matching topics must then be determined.
   */
  readonly mustResolve: boolean
}

/** First version in which the client generates the member id (KIP-1082). */
const FIRST_VERSION_WITH_CLIENT_IDS = 1

/** The rebalance timeout in a request that does not change it. */
const UNCHANGED = -1

/**
 * Validates the fields of a request. Does not need the group. @throws KafkaError INVALID_REQUEST,
 * UNSUPPORTED_ASSIGNOR.
 */
export function checkHeartbeat(
  request: ConsumerGroupHeartbeatRequest,
  context: { readonly version: number; readonly assignors: readonly string[] },
): void {
  const { memberEpoch, memberId } = request
  const needsMemberId =
    context.version >= FIRST_VERSION_WITH_CLIENT_IDS ||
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
  checkSizes(request)
  const { serverAssignor } = request
  if (serverAssignor !== null && !context.assignors.includes(serverAssignor)) {
    throw new KafkaError(
      'UNSUPPORTED_ASSIGNOR',
      `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${context.assignors.join(', ')}.`,
    )
  }
}

/** Limits the length of the ids and topic names in the request, because they are persisted. */
function checkSizes(request: ConsumerGroupHeartbeatRequest): void {
  const names = request.subscribedTopicNames ?? []
  for (const name of [request.memberId, request.instanceId ?? '', request.rackId ?? '', ...names]) {
    if (name.length > MAX_NAME_LENGTH)
      throw invalidRequestError(`A name exceeds ${MAX_NAME_LENGTH} characters`)
  }
  const sum = names.reduce((bytes, name) => bytes + name.length, 0)
  if (sum > MAX_MEMBER_METADATA_BYTES)
    throw invalidRequestError(`The topic names exceed ${MAX_MEMBER_METADATA_BYTES} bytes`)
}

/** @throws KafkaError GROUP_MAX_SIZE_REACHED when the metadata of all members would exceed the limit. */
export function checkMetadataRoom(group: ConsumerGroup, changedMember: ConsumerMember): void {
  let sum = metadataBytesOf(changedMember)
  for (const member of group.members.values()) {
    if (member.memberId !== changedMember.memberId) sum += metadataBytesOf(member)
  }
  if (sum <= MAX_GROUP_METADATA_BYTES) return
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
  const ownedPartitions = request.topicPartitions === null ? null : assignmentOf(request.topicPartitions)
  const previousMember =
    request.instanceId === null
      ? findOrCreateDynamicMember(group, request, ownedPartitions)
      : findOrCreateStaticMember(
          group,
          { request, instanceId: request.instanceId, owned: ownedPartitions },
          records,
        )
  const updatedMember = applyHeartbeat(previousMember, request, context.client)
  if (!hasSameMetadata(previousMember, updatedMember)) {
    checkMetadataRoom(group, updatedMember)
    records.push(metadataRecord(group.groupId, updatedMember))
  }
  const regex = decideRegexChange(group, previousMember, updatedMember)
  records.push(...regex.records)
  const haveTopicNamesChanged = !hasSameTopicNames(previousMember, updatedMember)
  const change = decideChange(
    group,
    {
      changedMember: updatedMember,
      // The epoch always increases for the first member, even if no topics exist.
      increasesEpoch: group.groupEpoch === 0 || haveTopicNamesChanged || regex.increasesEpoch,
      hasSubscriptionChanged: haveTopicNamesChanged || regex.hasChanged,
      ownedPartitions,
    },
    context,
  )
  records.push(...change.records)
  const { member } = change
  const mustSendAssignment =
    request.memberEpoch === JOIN_EPOCH ||
    isFullRequest(request) ||
    !isSameAssignment(previousMember.assignedPartitions, member.assignedPartitions)
  return {
    records,
    member,
    assignment: mustSendAssignment ? member.assignedPartitions : null,
    mustResolve: regex.mustResolve,
  }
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
    owned,
  }: {
    readonly request: ConsumerGroupHeartbeatRequest
    readonly instanceId: string
    readonly owned: Assignment | null
  },
  records: ConsumerRecord[],
): ConsumerMember {
  const { memberId, memberEpoch } = request
  const staticMember = group.staticMember(instanceId)
  if (memberEpoch !== JOIN_EPOCH) {
    if (staticMember === undefined) throw unknownInstanceError(instanceId)
    checkInstance(staticMember, memberId, instanceId)
    checkEpoch(staticMember, memberEpoch, owned)
    return staticMember
  }
  if (staticMember === undefined) return group.members.get(memberId) ?? emptyMember(memberId)
  if (staticMember.classic === null && staticMember.memberEpoch !== STATIC_LEAVE_EPOCH) {
    throw new KafkaError(
      'UNRELEASED_INSTANCE_ID',
      `Static member ${memberId} with instance id ${instanceId} cannot join the group because the instance id is owned by ${staticMember.memberId} member.`,
    )
  }
  return replaceStatic(group, { staticMember, memberId }, records)
}

/** Gives a static member a new member id, and adds the records for this change. */
export function replaceStatic(
  group: ConsumerGroup,
  { staticMember, memberId }: { readonly staticMember: ConsumerMember; readonly memberId: string },
  records: ConsumerRecord[],
): ConsumerMember {
  const replacement = { ...staticMember, memberId, memberEpoch: JOIN_EPOCH, previousMemberEpoch: JOIN_EPOCH }
  records.push(...replacementRecords(group, staticMember, replacement))
  return replacement
}

/**
 * The previous epoch is also valid, because the client might have missed the response with the new epoch.
 * Source: KIP-848.
 */
function checkEpoch(member: ConsumerMember, receivedEpoch: number, ownedPartitions: Assignment | null): void {
  const { memberEpoch, previousMemberEpoch, assignedPartitions: assigned } = member
  if (receivedEpoch === JOIN_EPOCH || receivedEpoch === memberEpoch) return
  const isStale = receivedEpoch < memberEpoch
  if (
    isStale &&
    receivedEpoch === previousMemberEpoch &&
    ownedPartitions !== null &&
    isSubset(ownedPartitions, assigned)
  )
    return
  throw new KafkaError(
    'FENCED_MEMBER_EPOCH',
    `The consumer group member has a ${isStale ? 'smaller' : 'greater'} member epoch (${receivedEpoch}) than the one known by the group coordinator (${memberEpoch}). The member must abandon all its partitions and rejoin.`,
  )
}

/** @throws KafkaError FENCED_INSTANCE_ID when another member has the instance id. */
export function checkInstance(staticMember: ConsumerMember, memberId: string, instanceId: string): void {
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

/** Applies the request. Omitted fields keep their values. */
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
    subscribedTopicNames: request.subscribedTopicNames ?? member.subscribedTopicNames,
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

function requireNotEmpty(value: string | null, name: string): void {
  if (value !== null && value.trim() === '') throw invalidRequestError(`${name} can't be empty.`)
}

function invalidRequestError(message: string): KafkaError {
  return new KafkaError('INVALID_REQUEST', message)
}
