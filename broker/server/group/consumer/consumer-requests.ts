/** Handles ConsumerGroupHeartbeat and ConsumerGroupDescribe requests. */

import type { ConsumerGroupDescribeResponseGroupInput } from '../../../protocol/generated/consumer-group-describe.ts'
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInput,
} from '../../../protocol/generated/consumer-group-heartbeat.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { ClassicGroups } from '../classic/classic-groups.ts'
import type { ClassicGroup } from '../classic/state-machine.ts'
import { toTopicPartitions } from '../modern/assignment.ts'
import { AssignmentInterval } from '../modern/assignment-interval.ts'
import { checkGroupSize, type GroupClient, JOIN_EPOCH, LEAVE_EPOCH } from '../modern/membership.ts'
import type { CoordinatorRecord } from '../records.ts'
import { ConsumerGroup } from './consumer-group.ts'
import type { ConsumerGroups } from './consumer-groups.ts'
import { describeConsumerGroup } from './describe.ts'
import { decideHeartbeat } from './heartbeat.ts'
import { decideStaticLeave, requireLeavingMember } from './leave.ts'
import { STATIC_LEAVE_EPOCH } from './member.ts'
import { checkUpgrade, upgradeRecords } from './migration.ts'

/**
 * The group that a heartbeat is for. If the group is new or is being converted, it is not stored yet. `records` then
 * contains the records for the conversion, if any.
 */
interface GroupToJoin {
  readonly group: ConsumerGroup
  readonly records: readonly CoordinatorRecord[]
  /** The classic group that is converted, or null. */
  readonly convertedGroup: ClassicGroup | null
}

/** The sender of a heartbeat. Its regular expression matches only topics that it may describe; by default, all. */
export interface ConsumerClient extends GroupClient {
  readonly canDescribeTopic?: (topic: string) => boolean
}

/** Handles the requests to the consumer groups of one shard. */
export class ConsumerRequestHandler {
  readonly #groups: ConsumerGroups
  readonly #interval: AssignmentInterval
  readonly #classicGroups: ClassicGroups

  constructor(groups: ConsumerGroups, classicGroups: ClassicGroups) {
    this.#groups = groups
    this.#interval = new AssignmentInterval(groups.context, 'consumer')
    this.#classicGroups = classicGroups
  }

  /**
   * Handles a heartbeat: a client joins the group, leaves it or remains a member. The caller must first validate the
   * request with `checkHeartbeat`. On failure, rejects with a KafkaError, whose error code the caller puts in the
   * response.
   */
  heartbeat(
    request: ConsumerGroupHeartbeatRequest,
    client: ConsumerClient,
  ): Promise<ConsumerGroupHeartbeatResponseInput> {
    const { memberEpoch } = request
    return memberEpoch === LEAVE_EPOCH || memberEpoch === STATIC_LEAVE_EPOCH
      ? this.#leave(request)
      : this.#joinOrHeartbeat(request, client)
  }

  /** Describes a consumer group. @throws KafkaError GROUP_ID_NOT_FOUND. */
  describe(groupId: string): ConsumerGroupDescribeResponseGroupInput {
    const group = this.#requireGroup(groupId, `Group ${groupId} not found.`)
    return describeConsumerGroup(group, this.#groups.context.image, this.#groups.defaultAssignor)
  }

  async #joinOrHeartbeat(
    request: ConsumerGroupHeartbeatRequest,
    client: ConsumerClient,
  ): Promise<ConsumerGroupHeartbeatResponseInput> {
    const { groupId } = request
    const { context, timers } = this.#groups
    const { group, records, convertedGroup } = this.#findOrCreateGroup(request)
    const { maxSize } = context.settings().consumer
    const staticMember = request.instanceId === null ? undefined : group.findStaticMember(request.instanceId)
    checkGroupSize(group.members, staticMember?.memberId ?? request.memberId, { kind: 'consumer', maxSize })
    // In version 0, the coordinator generates the member id.
    const memberId = request.memberId === '' ? context.newMemberId(null) : request.memberId
    const decision = decideHeartbeat(
      group,
      { ...request, memberId },
      {
        ...this.#groups.createChangeContext(groupId),
        client,
        delaysAssignment: this.#interval.isRunning(group),
      },
    )
    const { member } = decision
    const metadataOffset = context.image.lastOffset
    const pendingCommit = context.write([...records, ...decision.records])
    const storedGroup = this.#groups.find(groupId)
    this.#interval.noteRecords(storedGroup, decision.records)
    if (storedGroup?.members.get(memberId) !== undefined) {
      if (convertedGroup !== null) this.#finishUpgrade(convertedGroup)
      this.#groups.renewSession(groupId, memberId)
      timers.cancel({ groupId, memberId }, 'join')
      timers.cancel({ groupId, memberId }, 'sync')
      const hasAssignmentChanged = decision.records.some(({ type }) => type === 'consumerMemberCurrent')
      if (hasAssignmentChanged) this.#groups.updateRebalanceTimer(groupId, member)
      this.#groups.refreshRegexes(
        storedGroup,
        decision.mustResolveRegex,
        client.canDescribeTopic ?? (() => true),
      )
    }
    await pendingCommit
    this.#groups.markTopicsChecked(groupId, metadataOffset)
    return {
      errorCode: 0,
      memberId,
      memberEpoch: member.memberEpoch,
      heartbeatIntervalMs: context.groupSettings(groupId).consumerHeartbeatIntervalMs,
      assignment:
        decision.assignment === null ? null : { topicPartitions: toTopicPartitions(decision.assignment) },
    }
  }

  async #leave(request: ConsumerGroupHeartbeatRequest): Promise<ConsumerGroupHeartbeatResponseInput> {
    const { groupId, memberEpoch } = request
    const group = this.#requireGroup(groupId, `Group ${groupId} not found.`)
    const member = requireLeavingMember(group, request)
    if (memberEpoch === STATIC_LEAVE_EPOCH) await this.#groups.context.write(decideStaticLeave(group, member))
    else await this.#groups.fence(group, [member])
    return { errorCode: 0, memberId: member.memberId, memberEpoch, heartbeatIntervalMs: 0 }
  }

  /**
   * Returns the consumer group that a heartbeat is for. If the group does not exist and the member is joining, creates
   * it or converts the classic group with the same id.
   * @throws KafkaError GROUP_ID_NOT_FOUND.
   */
  #findOrCreateGroup({ groupId, memberEpoch }: ConsumerGroupHeartbeatRequest): GroupToJoin {
    const existingGroup = this.#groups.find(groupId)
    if (existingGroup !== undefined) return { group: existingGroup, records: [], convertedGroup: null }
    const owningGroups = this.#groups.context.groupsContaining(groupId)
    const canCreate =
      memberEpoch === JOIN_EPOCH && (owningGroups === undefined || owningGroups === this.#classicGroups)
    if (!canCreate) this.#requireGroup(groupId, `Consumer group ${groupId} not found.`)
    const newGroup = new ConsumerGroup(groupId)
    const classicGroup = this.#classicGroups.find(groupId)
    if (classicGroup === undefined) return { group: newGroup, records: [], convertedGroup: null }
    const tombstones = this.#classicGroups.decideRemoval(groupId)
    if (classicGroup.state === 'Empty')
      return { group: newGroup, records: tombstones, convertedGroup: classicGroup }
    const { settings, image } = this.#groups.context
    checkUpgrade(classicGroup, settings())
    const records = upgradeRecords(classicGroup, image)
    for (const record of records) newGroup.replay(record)
    return { group: newGroup, records: [...tombstones, ...records], convertedGroup: classicGroup }
  }

  /** Removes the converted classic group from memory. Its members keep their sessions in the consumer group. */
  #finishUpgrade(classicGroup: ClassicGroup): void {
    const { groupId, members } = classicGroup
    for (const { memberId, config } of members.values()) {
      const isStillMember = this.#groups.find(groupId)?.members.has(memberId) === true
      if (isStillMember) this.#groups.renewSession(groupId, memberId, config.sessionTimeoutMs)
    }
    this.#classicGroups.removeConverted(groupId)
    this.#groups.context.logger.info('converted classic group to consumer group', { group: groupId })
  }

  #requireGroup(groupId: string, notFoundMessage: string): ConsumerGroup {
    const group = this.#groups.find(groupId)
    if (group !== undefined) return group
    const isOtherType = this.#groups.context.groupsContaining(groupId) !== undefined
    throw new KafkaError(
      'GROUP_ID_NOT_FOUND',
      isOtherType ? `Group ${groupId} is not a consumer group.` : notFoundMessage,
    )
  }
}
