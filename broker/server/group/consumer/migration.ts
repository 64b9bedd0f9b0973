/**
 * Converts a non-empty classic group to a consumer group, and back. The functions are pure. Source:
 * KIP-848, Kafka's ConsumerGroup.fromClassicGroup, ClassicGroup.fromConsumerGroup.
 */

import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
  KafkaError,
  type Uuid,
} from '../../../protocol/index.ts'
import type { BrokerGroupSettings } from '../../config/broker-settings.ts'
import type { ClusterImage } from '../../metadata/cluster-image.ts'
import { ClassicMember } from '../classic/member.ts'
import { ClassicGroup, CONSUMER_PROTOCOL_TYPE } from '../classic/state-machine.ts'
import type { Assignment } from '../modern/assignment.ts'
import { hashOfTopics, withTopicNames } from '../modern/topics.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import { countSubscribersByTopic } from './consumer-group.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { type ConsumerMember, currentAssignmentRecord, emptyMember, metadataRecord } from './member.ts'
import { targetRecord } from './target.ts'

/**
 * The highest ConsumerProtocolAssignment version that the coordinator writes. Clients that support a newer version can
 * also read this version.
 */
const MAX_ASSIGNMENT_VERSION = 3

/** @throws KafkaError GROUP_ID_NOT_FOUND if the group cannot be converted to a consumer group. */
export function checkUpgrade(group: ClassicGroup, settings: BrokerGroupSettings): void {
  const { migrationPolicy, maxSize } = settings.consumer
  if (migrationPolicy !== 'bidirectional' && migrationPolicy !== 'upgrade') {
    throw upgradeError(group.groupId, 'online upgrade is disabled')
  }
  if (group.protocolType !== CONSUMER_PROTOCOL_TYPE) {
    throw upgradeError(group.groupId, 'the group does not use the consumer embedded protocol')
  }
  if (group.members.size > maxSize) {
    throw upgradeError(group.groupId, 'the group size exceeds the consumer group maximum size')
  }
}

/** The records of the consumer group that replaces a classic group. @throws KafkaError GROUP_ID_NOT_FOUND. */
export function upgradeRecords(group: ClassicGroup, image: ClusterImage): ConsumerRecord[] {
  const { groupId, generation } = group
  const members = [...group.members.values()].map((member) => toConsumerMember(group, member, image))
  const subscriberCounts = countSubscribersByTopic(members, new Map())
  const metadataHash = hashOfTopics(subscriberCounts.keys(), image)
  return [
    ...members.map((member) => metadataRecord(groupId, member)),
    { type: 'consumerGroup', key: { groupId }, value: { epoch: generation, metadataHash } },
    ...members.map(({ memberId, assignedPartitions }) => targetRecord(groupId, memberId, assignedPartitions)),
    { type: 'consumerTarget', key: { groupId }, value: { assignmentEpoch: generation } },
    ...members.map((member) => currentAssignmentRecord(groupId, member)),
  ]
}

/**
 * Converts a classic member to a consumer group member. The member keeps its assignment from the last generation. If a
 * rebalance is in progress, the member must join again.
 */
function toConsumerMember(group: ClassicGroup, member: ClassicMember, image: ClusterImage): ConsumerMember {
  const { groupId, generation, protocolName } = group
  const metadata =
    protocolName === null ? member.config.protocols[0]?.metadata : member.metadataFor(protocolName)
  const subscription = readSubscription(groupId, metadata)
  return {
    ...emptyMember(member.memberId),
    instanceId: member.groupInstanceId,
    rackId: subscription.rackId,
    clientId: member.clientId,
    clientHost: member.clientHost,
    subscribedTopicNames: subscription.topics,
    rebalanceTimeoutMs: member.config.rebalanceTimeoutMs,
    classic: {
      sessionTimeoutMs: member.config.sessionTimeoutMs,
      supportedProtocols: member.config.protocols,
    },
    memberEpoch: generation,
    previousMemberEpoch: generation,
    assignedPartitions: readAssignment(groupId, member.assignment, image),
  }
}

function readSubscription(groupId: string, metadata: Buffer | undefined) {
  try {
    const { topics, rackId } = decodeConsumerSubscription(metadata ?? Buffer.alloc(0))
    return { topics, rackId: rackId === '' ? null : rackId }
  } catch (error) {
    throw malformedProtocolError(groupId, error)
  }
}

function readAssignment(groupId: string, bytes: Buffer, image: ClusterImage): Assignment {
  if (bytes.length === 0) return new Map()
  const { assignedPartitions, userData } = decodeAssignmentOrThrow(groupId, bytes)
  if (userData !== null && userData.length > 0) {
    throw upgradeError(
      groupId,
      'an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor before re-attempting the upgrade',
    )
  }
  return toAssignment(assignedPartitions, image)
}

function decodeAssignmentOrThrow(groupId: string, bytes: Buffer) {
  try {
    return decodeConsumerAssignment(bytes)
  } catch (error) {
    throw malformedProtocolError(groupId, error)
  }
}

/** Converts partitions that are listed by topic name to an assignment by topic id. Omits deleted topics. */
export function toAssignment(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
  image: ClusterImage,
): Assignment {
  const assignment = new Map<Uuid, ReadonlySet<number>>()
  for (const { topic, partitions } of topics) {
    const topicId = image.topics.get(topic)?.topicId
    if (topicId !== undefined && partitions.length > 0) assignment.set(topicId, new Set(partitions))
  }
  return assignment
}

/**
 * Encodes an assignment for a classic member. Uses the version of the member's encoded subscription (`metadata`), up to
 * `MAX_ASSIGNMENT_VERSION`.
 */
export function encodeClassicAssignment(
  assignment: Assignment,
  metadata: Buffer | undefined,
  image: ClusterImage,
): Buffer {
  const version = metadata !== undefined && metadata.length >= 2 ? metadata.readInt16BE(0) : 0
  const assignedPartitions = withTopicNames(assignment, image).map(({ topicName, partitions }) => ({
    topic: topicName,
    partitions,
  }))
  return encodeConsumerAssignment(
    { assignedPartitions, userData: null },
    Math.max(0, Math.min(version, MAX_ASSIGNMENT_VERSION)),
  )
}

/**
 * True if the group can become a classic group after the members in `leavingIds` leave. The migration policy must allow
 * a downgrade, and all remaining members must use the classic protocol. The new group must not be empty or exceed the
 * maximum size.
 */
export function canDowngrade(
  group: ConsumerGroup,
  leavingIds: ReadonlySet<string>,
  change: { readonly settings: BrokerGroupSettings; readonly joiningCount: number },
): boolean {
  const { migrationPolicy } = change.settings.consumer
  if (migrationPolicy !== 'bidirectional' && migrationPolicy !== 'downgrade') return false
  let newMemberCount = change.joiningCount
  for (const { memberId, classic } of group.members.values()) {
    if (leavingIds.has(memberId)) continue
    if (classic === null) return false
    newMemberCount += 1
  }
  return newMemberCount > 0 && newMemberCount <= change.settings.maxSize
}

/**
 * Converts a consumer group that has only classic members to a stable classic group. Each member's target assignment
 * becomes its classic assignment.
 */
export function toClassicGroup(
  group: ConsumerGroup,
  members: readonly ConsumerMember[],
  context: {
    readonly image: ClusterImage
    readonly nowMs: number
    readonly generation: number
    /** Old member ids by new member id, for static members that were replaced. */
    readonly replacedIds: ReadonlyMap<string, string>
  },
): ClassicGroup {
  return ClassicGroup.createStable({
    groupId: group.groupId,
    nowMs: context.nowMs,
    generation: context.generation,
    protocolType: CONSUMER_PROTOCOL_TYPE,
    members: members.map((member) => {
      const protocols = member.classic?.supportedProtocols ?? []
      const classicMember = new ClassicMember({
        memberId: member.memberId,
        groupInstanceId: member.instanceId,
        clientId: member.clientId,
        clientHost: member.clientHost,
        config: {
          rebalanceTimeoutMs: member.rebalanceTimeoutMs,
          sessionTimeoutMs: member.classic?.sessionTimeoutMs ?? 0,
          protocols,
        },
      })
      const target = group.targetAssignmentOf(context.replacedIds.get(member.memberId) ?? member.memberId)
      classicMember.assignment = encodeClassicAssignment(target, protocols[0]?.metadata, context.image)
      return classicMember
    }),
  })
}

function upgradeError(groupId: string, reason: string): KafkaError {
  return new KafkaError(
    'GROUP_ID_NOT_FOUND',
    `Cannot upgrade classic group ${groupId} to consumer group because ${reason}.`,
  )
}

function malformedProtocolError(groupId: string, error: unknown): KafkaError {
  if (!(error instanceof KafkaError)) throw error
  return upgradeError(groupId, 'the embedded consumer protocol is malformed')
}
