/**
 * Handles members that use the classic protocol in a consumer group (KIP-848). Such members exist while a group
 * migrates between the two protocols. A member sends its subscription in JoinGroup, and receives its assignment in the
 * SyncGroup response. Heartbeat returns REBALANCE_IN_PROGRESS when the member must join again. The group has no leader,
 * and no request waits for other members. Source: KIP-848, Kafka's classicGroupJoinToConsumerGroup and similar methods.
 */

import type { HeartbeatRequest } from '../../../protocol/generated/heartbeat.ts'
import type { JoinGroupRequest } from '../../../protocol/generated/join-group.ts'
import type { SyncGroupRequest } from '../../../protocol/generated/sync-group.ts'
import { decodeConsumerSubscription, type ErrorName, KafkaError } from '../../../protocol/index.ts'
import type { JoiningClient } from '../classic/join.ts'
import { type JoinResponse, joinError, type SyncResponse, UNKNOWN_MEMBER_ID } from '../classic/member.ts'
import type { LeavingMember } from '../classic/member-request-handler.ts'
import { CONSUMER_PROTOCOL_TYPE } from '../classic/state-machine.ts'
import { type Assignment, hasPartition } from '../modern/assignment.ts'
import { checkGroupSize, unknownMemberError } from '../modern/membership.ts'
import type { ConsumerGroup } from './consumer-group.ts'
import type { ConsumerGroups } from './consumer-groups.ts'
import type { ConsumerRecord } from './consumer-records.ts'
import { decideChange, type MemberChange } from './group-change.ts'
import {
  checkGroupMetadataSize,
  checkInstanceOwner,
  replaceStaticMember,
  unknownInstanceError,
} from './heartbeat.ts'
import { requireLeavingMember } from './leave.ts'
import {
  type ConsumerMember,
  emptyMember,
  hasSameMetadata,
  hasSameTopicNames,
  metadataRecord,
} from './member.ts'
import { canDowngrade, encodeClassicAssignment, toAssignment } from './migration.ts'
import { decideRegexChange } from './regex-change.ts'

/** A JoinGroup request with its client and member id. The coordinator generates a member id if the request has none. */
interface JoinInProgress {
  readonly request: JoinGroupRequest
  readonly client: JoiningClient
  readonly memberId: string
}

/** Handles classic protocol requests for the consumer groups of one shard. */
export class ClassicMembers {
  readonly #groups: ConsumerGroups

  constructor(groups: ConsumerGroups) {
    this.#groups = groups
  }

  /** Handles JoinGroup: adds or updates a member. Converts a KafkaError to an error response. */
  async join(group: ConsumerGroup, request: JoinGroupRequest, client: JoiningClient): Promise<JoinResponse> {
    try {
      return await this.#join(group, request, client)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return joinError(error.errorName)
    }
  }

  async #join(group: ConsumerGroup, request: JoinGroupRequest, client: JoiningClient): Promise<JoinResponse> {
    const { context } = this.#groups
    const isNewMember = request.memberId === UNKNOWN_MEMBER_ID
    const memberId = isNewMember ? context.newMemberId(null) : request.memberId
    const { maxSize } = context.settings().consumer
    checkGroupSize(group.members, memberId, { kind: 'consumer', maxSize })
    if (!supportsProtocols(group, request)) {
      throw new KafkaError('INCONSISTENT_GROUP_PROTOCOL', `Member ${memberId}'s protocols are not supported.`)
    }
    if (isNewMember && request.groupInstanceId === null && client.requiresKnownMemberId) {
      return joinError('MEMBER_ID_REQUIRED', memberId)
    }
    return this.#addOrUpdate(group, { request, client, memberId })
  }

  /** Handles SyncGroup: returns the member's assignment. @throws KafkaError if the request is rejected. */
  sync(group: ConsumerGroup, request: SyncGroupRequest): SyncResponse {
    const { groupId } = group
    const member = this.#requireMember(group, request)
    const { protocolType, protocolName } = request
    const protocol = member.classic?.supportedProtocols[0]
    const isProtocolTypeMismatch = protocolType !== null && protocolType !== CONSUMER_PROTOCOL_TYPE
    if (isProtocolTypeMismatch || (protocolName !== null && protocolName !== protocol?.name)) {
      throw new KafkaError('INCONSISTENT_GROUP_PROTOCOL')
    }
    if (epochToReach(group) > member.memberEpoch && member.state !== 'unrevoked') {
      this.#startJoinTimeout(groupId, member)
      throw new KafkaError('REBALANCE_IN_PROGRESS')
    }
    this.#groups.timers.cancel({ groupId, memberId: member.memberId }, 'sync')
    this.#renewSession(groupId, member)
    const assignment = encodeClassicAssignment(
      member.assignedPartitions,
      protocol?.metadata,
      this.#groups.context.image,
    )
    return { errorCode: 0, protocolType, protocolName, assignment }
  }

  /**
   * Handles Heartbeat. @throws KafkaError REBALANCE_IN_PROGRESS if the member must join again, or another error such as
   * UNKNOWN_MEMBER_ID if the request is invalid.
   */
  heartbeat(group: ConsumerGroup, request: HeartbeatRequest): void {
    const member = this.#requireMember(group, request)
    this.#renewSession(group.groupId, member)
    const mustRejoin =
      member.memberEpoch < epochToReach(group) ||
      member.state === 'unrevoked' ||
      (member.state === 'unreleased' && !hasUnreleasedPartitions(group, member))
    if (!mustRejoin) return
    this.#startJoinTimeout(group.groupId, member)
    throw new KafkaError('REBALANCE_IN_PROGRESS')
  }

  /**
   * Removes members, regardless of the protocol that they use. Returns one error name for each member in the request
   * (`NONE` if the member was removed). Rejects with KafkaError.
   */
  async leave(group: ConsumerGroup, leavingMembers: readonly LeavingMember[]): Promise<ErrorName[]> {
    const membersToRemove = new Map<string, ConsumerMember>()
    const errorNames = leavingMembers.map((leavingMember): ErrorName => {
      try {
        const member = requireRequestedMember(group, leavingMember)
        membersToRemove.set(member.memberId, member)
        return 'NONE'
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        return error.errorName
      }
    })
    await this.#groups.fence(group, [...membersToRemove.values()])
    return errorNames
  }

  async #addOrUpdate(group: ConsumerGroup, join: JoinInProgress): Promise<JoinResponse> {
    const { request, memberId } = join
    const { groupId } = group
    const { context, timers } = this.#groups
    const records: ConsumerRecord[] = []
    const previousMember = findOrCreateMember(group, join, records)
    const updatedMember = applyJoinRequest(previousMember, join)
    if (!hasSameMetadata(previousMember, updatedMember)) {
      checkGroupMetadataSize(group, updatedMember)
      records.push(metadataRecord(groupId, updatedMember))
    }
    const regexChange = decideRegexChange(group, previousMember, updatedMember)
    records.push(...regexChange.records)
    const hasSubscriptionChanged = !hasSameTopicNames(previousMember, updatedMember) || regexChange.hasChanged
    const ownedPartitions = this.#decodeOwnedPartitions(request)
    const change: MemberChange = {
      changedMember: updatedMember,
      increasesEpoch: hasSubscriptionChanged,
      hasSubscriptionChanged,
      ownedPartitions,
    }
    const staticMember =
      request.groupInstanceId === null ? undefined : group.findStaticMember(request.groupInstanceId)
    if (staticMember !== undefined && this.#canDowngrade(group, staticMember)) {
      return this.#downgrade(group, { staticMember, updatedMember, hasSubscriptionChanged })
    }
    const decision = decideChange(group, change, this.#groups.createChangeContext(groupId))
    const metadataOffset = context.image.lastOffset
    const pendingCommit = context.write([...records, ...decision.records])
    if (this.#groups.find(groupId)?.members.has(memberId) === true) {
      const timerOwner = { groupId, memberId }
      timers.cancel(timerOwner, 'join')
      this.#renewSession(groupId, updatedMember)
      const fenceMember = () =>
        this.#groups.fenceWithRetry(timerOwner, 'the member did not send SyncGroup in time')
      timers.set(timerOwner, 'sync', { delayMs: updatedMember.rebalanceTimeoutMs, task: fenceMember })
    }
    await pendingCommit
    this.#groups.markTopicsChecked(groupId, metadataOffset)
    return joinResponse(decision.member, decision.member.memberEpoch)
  }

  #canDowngrade(group: ConsumerGroup, staticMember: ConsumerMember): boolean {
    if (staticMember.classic !== null) return false
    const settings = this.#groups.context.settings()
    return canDowngrade(group, new Set([staticMember.memberId]), { settings, joiningCount: 1 })
  }

  /**
   * Converts the group to a classic group when the last member that uses the consumer protocol rejoins with the classic
   * protocol.
   */
  async #downgrade(
    group: ConsumerGroup,
    {
      staticMember,
      updatedMember,
      hasSubscriptionChanged,
    }: {
      readonly staticMember: ConsumerMember
      readonly updatedMember: ConsumerMember
      readonly hasSubscriptionChanged: boolean
    },
  ): Promise<JoinResponse> {
    const remainingMembers = [...group.members.values()].filter(
      ({ memberId }) => memberId !== staticMember.memberId,
    )
    const generation = group.groupEpoch + (hasSubscriptionChanged ? 1 : 0)
    const replacedIds = new Map([[updatedMember.memberId, staticMember.memberId]])
    const classicGroup = this.#groups.toClassic(group, [...remainingMembers, updatedMember], {
      generation,
      replacedIds,
    })
    await this.#groups.downgrade(
      group,
      classicGroup,
      hasSubscriptionChanged ? 'a static member was replaced' : null,
    )
    return joinResponse(updatedMember, generation)
  }

  #decodeOwnedPartitions(request: JoinGroupRequest): Assignment {
    return toAssignment(decodeSubscription(request).ownedPartitions, this.#groups.context.image)
  }

  /**
   * Returns the member that sent a classic protocol request. @throws KafkaError if the member is unknown or fenced, or
   * if its generation is wrong.
   */
  #requireMember(group: ConsumerGroup, request: SyncGroupRequest | HeartbeatRequest): ConsumerMember {
    const member = requireLeavingMember(group, {
      memberId: request.memberId,
      instanceId: request.groupInstanceId,
    })
    if (member.classic === null) throw unknownMemberError(group.groupId, request.memberId)
    if (request.generationId !== member.memberEpoch) throw new KafkaError('ILLEGAL_GENERATION')
    return member
  }

  #renewSession(groupId: string, { memberId, classic }: ConsumerMember): void {
    this.#groups.renewSession(groupId, memberId, classic?.sessionTimeoutMs)
  }

  /** Starts the timer that fences a member if it does not rejoin within its rebalance timeout. */
  #startJoinTimeout(groupId: string, { memberId, rebalanceTimeoutMs }: ConsumerMember): void {
    const timerOwner = { groupId, memberId }
    if (this.#groups.timers.has(timerOwner, 'join')) return
    const fenceMember = () => this.#groups.fenceWithRetry(timerOwner, 'the member did not join in time')
    this.#groups.timers.set(timerOwner, 'join', { delayMs: rebalanceTimeoutMs, task: fenceMember })
  }
}

/**
 * Finds the member by its member id or, if that is empty, by its instance id. @throws KafkaError
 * UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID.
 */
function requireRequestedMember(group: ConsumerGroup, memberIdentity: LeavingMember): ConsumerMember {
  const { memberId, groupInstanceId: instanceId } = memberIdentity
  const hasOnlyInstanceId = memberId === UNKNOWN_MEMBER_ID && instanceId !== null
  const staticMember = hasOnlyInstanceId ? group.findStaticMember(instanceId) : undefined
  return staticMember ?? requireLeavingMember(group, { memberId, instanceId })
}

function findOrCreateMember(
  group: ConsumerGroup,
  join: JoinInProgress,
  records: ConsumerRecord[],
): ConsumerMember {
  const { request, memberId } = join
  const { groupInstanceId } = request
  if (groupInstanceId === null) return group.members.get(memberId) ?? emptyMember(memberId)
  const staticMember = group.findStaticMember(groupInstanceId)
  if (request.memberId === UNKNOWN_MEMBER_ID) {
    return staticMember === undefined
      ? emptyMember(memberId)
      : replaceStaticMember(group, { staticMember, memberId }, records)
  }
  if (staticMember === undefined) throw unknownInstanceError(groupInstanceId)
  checkInstanceOwner(staticMember, memberId, groupInstanceId)
  return staticMember
}

/** Applies a JoinGroup request to a member. */
function applyJoinRequest(member: ConsumerMember, { request, client }: JoinInProgress): ConsumerMember {
  const { topics, rackId } = decodeSubscription(request)
  return {
    ...member,
    instanceId: request.groupInstanceId ?? member.instanceId,
    rackId: rackId === null || rackId === '' ? member.rackId : rackId,
    rebalanceTimeoutMs:
      request.rebalanceTimeoutMs >= 0 ? request.rebalanceTimeoutMs : request.sessionTimeoutMs,
    subscribedTopicNames: topics,
    subscribedTopicRegex: null,
    clientId: client.clientId,
    clientHost: client.clientHost,
    classic: {
      sessionTimeoutMs: request.sessionTimeoutMs,
      // Copies the metadata, because the connection reuses the request buffer.
      supportedProtocols: request.protocols.map(({ name, metadata }) => ({
        name,
        metadata: Buffer.from(metadata),
      })),
    },
  }
}

/**
 * Decodes the subscription from the first protocol of the request. All protocols contain the same subscription. @throws
 * KafkaError INVALID_REQUEST.
 */
function decodeSubscription({ protocols }: JoinGroupRequest) {
  return decodeConsumerSubscription(protocols[0]?.metadata ?? Buffer.alloc(0))
}

/** True if the protocol type is `consumer` and all classic members support one of the request's protocols. */
function supportsProtocols(group: ConsumerGroup, { protocolType, protocols }: JoinGroupRequest): boolean {
  if (protocolType !== CONSUMER_PROTOCOL_TYPE) return false
  return protocols.some(({ name }) =>
    [...group.members.values()].every(
      ({ classic }) =>
        classic === null || classic.supportedProtocols.some((protocol) => protocol.name === name),
    ),
  )
}

/** True if another member still owns a partition from the member's target assignment. */
function hasUnreleasedPartitions(group: ConsumerGroup, member: ConsumerMember): boolean {
  for (const [topicId, partitions] of group.targetAssignmentOf(member.memberId)) {
    for (const partition of partitions) {
      if (hasPartition(member.assignedPartitions, topicId, partition)) continue
      if (group.ownerOf(topicId, partition) !== undefined) return true
    }
  }
  return false
}

/** Returns a JoinGroup response. It names no leader, because the coordinator assigns the partitions. */
function joinResponse(member: ConsumerMember, generationId: number): JoinResponse {
  return {
    errorCode: 0,
    generationId,
    protocolType: CONSUMER_PROTOCOL_TYPE,
    protocolName: member.classic?.supportedProtocols[0]?.name ?? '',
    leader: UNKNOWN_MEMBER_ID,
    memberId: member.memberId,
    members: [],
  }
}

/** A member of the consumer protocol causes the next target assignment. Without one, a classic member must rejoin for it. */
function epochToReach(group: ConsumerGroup): number {
  for (const { classic } of group.members.values()) if (classic === null) return group.targetEpoch
  return group.groupEpoch
}
