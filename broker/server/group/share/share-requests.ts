/**
 * Handles ShareGroupHeartbeat and ShareGroupDescribe requests, and the requests that read or change start offsets. A
 * method that changes a group resolves when the change is committed.
 */

import type { ShareGroupDescribeResponseDescribedGroupInput } from '../../../protocol/generated/share-group-describe.ts'
import type {
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponseInput,
} from '../../../protocol/generated/share-group-heartbeat.ts'
import { KafkaError, type Uuid, ZERO_UUID } from '../../../protocol/index.ts'
import {
  assignmentFromList,
  difference,
  NO_PARTITIONS,
  toTopicPartitions,
  union,
} from '../modern/assignment.ts'
import { AssignmentInterval } from '../modern/assignment-interval.ts'
import {
  checkGroupSize,
  type GroupClient,
  JOIN_EPOCH,
  LEAVE_EPOCH,
  unknownMemberError,
} from '../modern/membership.ts'
import { withTopicNames } from '../modern/topics.ts'
import { decideShareHeartbeat, decideShareMemberRemoval, groupEpochRecord } from './heartbeat.ts'
import { ShareGroup } from './share-group.ts'
import type { ShareGroups } from './share-groups.ts'
import { buildStatePartitionMetadataRecord } from './state-partition-metadata-record.ts'

/** The name of the only assignor for share groups. */
const ASSIGNOR = 'simple'

/** The new start offset of one partition. */
export interface StartOffset {
  readonly topicName: string
  readonly partition: number
  readonly startOffset: number
}

/** The result for one partition or one topic. */
export interface ShareOffsetOutcome {
  readonly topicName: string
  readonly topicId: Uuid
  /** The partition index, or -1 if the result applies to the whole topic. */
  readonly partition: number
  readonly error: KafkaError | null
}

/** A partition in a request for start offsets. */
export interface NamedTopicPartition {
  readonly topicName: string
  readonly topicId: Uuid
  readonly partition: number
}

const WHOLE_TOPIC = -1

/** Handles the requests to the share groups of one shard. */
export class ShareRequestHandler {
  readonly #groups: ShareGroups
  readonly #interval: AssignmentInterval

  constructor(groups: ShareGroups) {
    this.#groups = groups
    this.#interval = new AssignmentInterval(groups.context, 'share')
  }

  /**
   * Handles a heartbeat: a client joins the group, leaves it or remains a member. The caller must validate the request
   * first. On failure, rejects with a KafkaError.
   */
  async heartbeat(
    request: ShareGroupHeartbeatRequest,
    client: GroupClient,
  ): Promise<ShareGroupHeartbeatResponseInput> {
    const { groupId, memberId, memberEpoch } = request
    const { context } = this.#groups
    if (memberEpoch === LEAVE_EPOCH) return this.#leave(request)
    const existingGroup = this.#groups.find(groupId)
    if (existingGroup === undefined) this.#checkCanCreateGroup(request)
    const group = existingGroup ?? new ShareGroup(groupId)
    checkGroupSize(group.members, memberId, { kind: 'share', maxSize: context.settings().share.maxSize })
    const decision = decideShareHeartbeat(group, request, {
      client,
      image: context.image,
      delaysAssignment: this.#interval.isRunning(group),
    })
    const pendingCommit = context.write(decision.records)
    this.#interval.noteRecords(this.#groups.find(groupId), decision.records)
    if (this.#groups.find(groupId)?.members.has(memberId) === true) {
      this.#groups.renewSession(groupId, memberId)
      this.#groups.initializeShareStates(groupId)
    }
    await pendingCommit
    const { assignment } = decision
    return {
      errorCode: 0,
      memberId,
      memberEpoch: decision.memberEpoch,
      heartbeatIntervalMs: context.groupSettings(groupId).shareHeartbeatIntervalMs,
      assignment: assignment === null ? null : { topicPartitions: toTopicPartitions(assignment) },
    }
  }

  /** Describes a share group and its members. @throws KafkaError GROUP_ID_NOT_FOUND. */
  describe(groupId: string): ShareGroupDescribeResponseDescribedGroupInput {
    const group = this.#requireGroup(groupId)
    const { image } = this.#groups.context
    return {
      errorCode: 0,
      groupId,
      groupState: group.state,
      groupEpoch: group.groupEpoch,
      assignmentEpoch: group.assignmentEpoch,
      assignorName: ASSIGNOR,
      members: [...group.members.values()].map((member) => ({
        memberId: member.memberId,
        rackId: member.rackId,
        memberEpoch: member.memberEpoch,
        clientId: member.clientId,
        clientHost: member.clientHost,
        subscribedTopicNames: [...member.subscribedTopicNames],
        assignment: { topicPartitions: withTopicNames(member.assignedPartitions, image) },
      })),
    }
  }

  /**
   * Sets start offsets of an empty group. Creates the group if it does not exist. Rejects with KafkaError
   * NON_EMPTY_GROUP, or with GROUP_ID_NOT_FOUND if the id belongs to a group of another type.
   */
  async setStartOffsets(groupId: string, offsets: readonly StartOffset[]): Promise<ShareOffsetOutcome[]> {
    const { context, stateStore } = this.#groups
    const group = this.#groups.find(groupId) ?? this.#newGroup(groupId)
    if (group.members.size > 0) throw new KafkaError('NON_EMPTY_GROUP')
    const stateEpoch = group.groupEpoch
    const outcomes = await Promise.all(
      offsets.map(async ({ topicName, partition, startOffset }): Promise<ShareOffsetOutcome> => {
        const topic = context.image.topics.get(topicName)
        const namedPartition = { topicName, topicId: topic?.topicId ?? ZERO_UUID, partition }
        if (topic?.partitions[partition] === undefined) {
          return { ...namedPartition, error: new KafkaError('UNKNOWN_TOPIC_OR_PARTITION') }
        }
        try {
          const key = { groupId, topicId: topic.topicId, partition }
          await stateStore.initialize(key, { stateEpoch, startOffset })
          return { ...namedPartition, error: null }
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          return { ...namedPartition, error }
        }
      }),
    ) // Concurrency is bounded by the size of the request.
    const newlyInitialized = assignmentFromList(
      outcomes
        .filter(({ error }) => error === null)
        .map(({ topicId, partition }) => ({ topicId, partitions: [partition] })),
    )
    const existingGroup = this.#groups.find(groupId)
    if (outcomes.every(({ topicId }) => topicId === ZERO_UUID)) return outcomes
    const currentGroup = existingGroup ?? group
    const stillInitializing = difference(
      assignmentFromList(currentGroup.statePartitions.initializing),
      newlyInitialized,
    )
    const allInitialized = union(currentGroup.initialized, newlyInitialized)
    await context.write([
      ...(existingGroup === undefined
        ? [groupEpochRecord(groupId, { epoch: group.groupEpoch, metadataHash: 0 })]
        : []),
      buildStatePartitionMetadataRecord(currentGroup, context.image, {
        initializing: stillInitializing,
        initialized: allInitialized,
      }),
    ])
    return outcomes
  }

  /**
   * Deletes the group's share state, including the start offsets, for these topics. Rejects with KafkaError
   * GROUP_ID_NOT_FOUND, NON_EMPTY_GROUP.
   */
  async deleteStartOffsets(groupId: string, topicNames: readonly string[]): Promise<ShareOffsetOutcome[]> {
    const { context, stateStore } = this.#groups
    const group = this.#requireGroup(groupId)
    if (group.members.size > 0) throw new KafkaError('NON_EMPTY_GROUP')
    const repeatedOutcomes = await Promise.all(
      topicNames.map(async (topicName): Promise<ShareOffsetOutcome> => {
        const topicId = context.image.topics.get(topicName)?.topicId
        const unknownTopicFields = { topicName, topicId: ZERO_UUID, partition: WHOLE_TOPIC }
        if (topicId === undefined) {
          return { ...unknownTopicFields, error: new KafkaError('UNKNOWN_TOPIC_OR_PARTITION') }
        }
        const partitions = [...(group.initialized.get(topicId) ?? [])]
        if (partitions.length === 0) {
          const message = 'There is no offset information to delete.'
          return { ...unknownTopicFields, error: new KafkaError('UNKNOWN_TOPIC_OR_PARTITION', message) }
        }
        const outcomeFields = { topicName, topicId, partition: WHOLE_TOPIC }
        try {
          await Promise.all(partitions.map((partition) => stateStore.remove({ groupId, topicId, partition })))
          return { ...outcomeFields, error: null }
        } catch (error) {
          if (!(error instanceof KafkaError)) throw error
          return { ...outcomeFields, error }
        }
      }),
    ) // Concurrency is bounded by the size of the request.
    // As in Kafka, a repeated topic has one result if it was deleted.
    const outcomes = repeatedOutcomes.filter(
      ({ topicName, error }, index) => error !== null || topicNames.indexOf(topicName) === index,
    )
    const currentGroup = this.#groups.find(groupId)
    const removedTopicIds = new Set(
      outcomes.filter(({ error }) => error === null).map(({ topicId }) => topicId),
    )
    if (currentGroup === undefined || removedTopicIds.size === 0) return outcomes
    const remainingPartitions = assignmentFromList(
      currentGroup.statePartitions.initialized.filter(({ topicId }) => !removedTopicIds.has(topicId)),
    )
    const stillInitializing = assignmentFromList(
      currentGroup.statePartitions.initializing.filter(({ topicId }) => !removedTopicIds.has(topicId)),
    )
    await context.write([
      buildStatePartitionMetadataRecord(currentGroup, context.image, {
        initializing: stillInitializing,
        initialized: remainingPartitions,
      }),
    ])
    return outcomes
  }

  /**
   * Returns the requested partitions. If `topics` is null, returns all partitions of the group that have share state.
   */
  partitionsToDescribe(
    groupId: string,
    topics: readonly { readonly topicName: string; readonly partitions: readonly number[] }[] | null,
  ): NamedTopicPartition[] {
    const { image } = this.#groups.context
    if (topics !== null) {
      return topics.flatMap(({ topicName, partitions }) =>
        partitions.map((partition) => ({
          topicName,
          topicId: image.topics.get(topicName)?.topicId ?? ZERO_UUID,
          partition,
        })),
      )
    }
    const partitionsWithState = this.#groups.find(groupId)?.initialized ?? NO_PARTITIONS
    return withTopicNames(partitionsWithState, image).flatMap(({ topicName, topicId, partitions }) =>
      partitions.map((partition) => ({ topicName, topicId, partition })),
    )
  }

  async #leave({ groupId, memberId }: ShareGroupHeartbeatRequest): Promise<ShareGroupHeartbeatResponseInput> {
    const group = this.#requireGroup(groupId)
    const { context } = this.#groups
    if (!group.members.has(memberId)) throw unknownMemberError(groupId, memberId)
    await context.write(decideShareMemberRemoval(group, memberId, context.image))
    return { errorCode: 0, memberId, memberEpoch: LEAVE_EPOCH, heartbeatIntervalMs: 0 }
  }

  #checkCanCreateGroup({ groupId, memberEpoch }: ShareGroupHeartbeatRequest): void {
    this.#newGroup(groupId)
    if (memberEpoch !== JOIN_EPOCH) {
      throw new KafkaError('GROUP_ID_NOT_FOUND', `Share group ${groupId} not found.`)
    }
  }

  /**
   * Returns a new group, but does not store it. @throws KafkaError GROUP_ID_NOT_FOUND if the id belongs to a group of
   * another type.
   */
  #newGroup(groupId: string): ShareGroup {
    if (this.#groups.context.groupsContaining(groupId) !== undefined) throw notShareGroupError(groupId)
    return new ShareGroup(groupId)
  }

  #requireGroup(groupId: string): ShareGroup {
    const group = this.#groups.find(groupId)
    if (group !== undefined) return group
    if (this.#groups.context.groupsContaining(groupId) !== undefined) throw notShareGroupError(groupId)
    throw new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} not found.`)
  }
}

function notShareGroupError(groupId: string): KafkaError {
  return new KafkaError('GROUP_ID_NOT_FOUND', `Group ${groupId} is not a share group.`)
}
