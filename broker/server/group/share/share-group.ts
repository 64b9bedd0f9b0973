/**
 * The stored state of one share group: members, target and current assignments, and the partitions whose share state is
 * initialized. Only `replay` changes this state.
 */
import type { Uuid } from '../../../protocol/index.ts'
import { type Assignment, assignmentFromList, NO_PARTITIONS } from '../modern/assignment.ts'
import { INITIAL_GROUP_EPOCH, JOIN_EPOCH } from '../modern/membership.ts'
import type { ShareRecord } from './share-records.ts'

/** A member of a share group. Immutable. */
export interface ShareMember {
  readonly memberId: string
  readonly rackId: string | null
  readonly clientId: string
  readonly clientHost: string
  readonly subscribedTopicNames: readonly string[]
  readonly memberEpoch: number
  /**
   * A heartbeat with this epoch is also accepted, because the client might have missed the response with the current
   * epoch.
   */
  readonly previousMemberEpoch: number
  readonly assignedPartitions: Assignment
}

/** The partitions of one topic whose share state is initialized or is being initialized. */
export interface TopicWithShareState {
  readonly topicId: Uuid
  readonly topicName: string
  readonly partitions: readonly number[]
}

/** The partitions for which the share coordinator stores state, grouped by the lifecycle phase of that state. */
export interface ShareStatePartitions {
  readonly initializing: readonly TopicWithShareState[]
  readonly initialized: readonly TopicWithShareState[]
  readonly deleting: readonly { readonly topicId: Uuid; readonly topicName: string }[]
}

const NO_STATE_PARTITIONS: ShareStatePartitions = { initializing: [], initialized: [], deleting: [] }

/** One share group. */
export class ShareGroup {
  readonly groupId: string
  readonly #members = new Map<string, ShareMember>()
  readonly #targetAssignments = new Map<string, Assignment>()
  #groupEpoch = INITIAL_GROUP_EPOCH
  #metadataHash = 0
  #assignmentEpoch = INITIAL_GROUP_EPOCH
  #statePartitions = NO_STATE_PARTITIONS
  /** The following three fields cache derived values. Each is reset to null when its source changes. */
  #subscribedTopicNames: ReadonlySet<string> | null = null
  #targetPartitions: Assignment | null = null
  #initializedPartitions: Assignment | null = null

  constructor(groupId: string) {
    this.groupId = groupId
  }

  get members(): ReadonlyMap<string, ShareMember> {
    return this.#members
  }

  get groupEpoch(): number {
    return this.#groupEpoch
  }

  get metadataHash(): number {
    return this.#metadataHash
  }

  /** The group epoch for which the target assignment was computed. */
  get assignmentEpoch(): number {
    return this.#assignmentEpoch
  }

  /** The group state, as it appears in a ShareGroupDescribe response. */
  get state(): 'Empty' | 'Stable' {
    return this.#members.size === 0 ? 'Empty' : 'Stable'
  }

  get statePartitions(): ShareStatePartitions {
    return this.#statePartitions
  }

  /** The partitions whose share state is initialized. Only these partitions can be assigned. */
  get initialized(): Assignment {
    this.#initializedPartitions ??= assignmentFromList(this.#statePartitions.initialized)
    return this.#initializedPartitions
  }

  /** The union of the target assignments of all members. */
  get targetPartitions(): Assignment {
    this.#targetPartitions ??= unionOf(this.#targetAssignments.values())
    return this.#targetPartitions
  }

  /** The target assignment of a member. */
  targetAssignmentOf(memberId: string): Assignment {
    return this.#targetAssignments.get(memberId) ?? NO_PARTITIONS
  }

  get targetAssignments(): ReadonlyMap<string, Assignment> {
    return this.#targetAssignments
  }

  /** The topics that members subscribe to. */
  get subscribedTopicNames(): ReadonlySet<string> {
    this.#subscribedTopicNames ??= subscribedTopicNamesOf(this.#members.values())
    return this.#subscribedTopicNames
  }

  /** Returns a copy of the group, so that records can be applied tentatively before they are appended. */
  copy(): ShareGroup {
    const copy = new ShareGroup(this.groupId)
    for (const [memberId, member] of this.#members) copy.#members.set(memberId, member)
    for (const [memberId, assignment] of this.#targetAssignments)
      copy.#targetAssignments.set(memberId, assignment)
    copy.#groupEpoch = this.#groupEpoch
    copy.#metadataHash = this.#metadataHash
    copy.#assignmentEpoch = this.#assignmentEpoch
    copy.#statePartitions = this.#statePartitions
    copy.#subscribedTopicNames = this.#subscribedTopicNames
    copy.#targetPartitions = this.#targetPartitions
    copy.#initializedPartitions = this.#initializedPartitions
    return copy
  }

  /** Applies one record. On a `shareGroup` tombstone, the caller (`ShareGroupComponents`) removes the group. */
  replay(record: ShareRecord): void {
    switch (record.type) {
      case 'shareGroup':
        this.#groupEpoch = record.value?.epoch ?? 0
        this.#metadataHash = record.value?.metadataHash ?? 0
        return
      case 'shareMember':
        this.#replayMember(record)
        return
      case 'shareTarget':
        this.#assignmentEpoch = record.value?.assignmentEpoch ?? 0
        return
      case 'shareMemberTarget': {
        const { memberId } = record.key
        if (record.value === null) this.#targetAssignments.delete(memberId)
        else this.#targetAssignments.set(memberId, assignmentFromList(record.value.topicPartitions))
        this.#targetPartitions = null
        return
      }
      case 'shareMemberCurrent':
        this.#replayCurrentAssignment(record)
        return
      case 'shareStates':
        this.#statePartitions =
          record.value === null
            ? NO_STATE_PARTITIONS
            : {
                initializing: record.value.initializingTopics,
                initialized: record.value.initializedTopics,
                deleting: record.value.deletingTopics,
              }
        this.#initializedPartitions = null
    }
  }

  #replayMember({ key, value }: Extract<ShareRecord, { type: 'shareMember' }>): void {
    this.#subscribedTopicNames = null
    if (value === null) {
      this.#members.delete(key.memberId)
      return
    }
    const { memberEpoch, previousMemberEpoch, assignedPartitions } =
      this.#members.get(key.memberId) ?? emptyMember(key.memberId)
    const { rackId, clientId, clientHost, subscribedTopicNames } = value
    this.#members.set(key.memberId, {
      memberId: key.memberId,
      rackId,
      clientId,
      clientHost,
      subscribedTopicNames,
      memberEpoch,
      previousMemberEpoch,
      assignedPartitions,
    })
  }

  #replayCurrentAssignment({ key, value }: Extract<ShareRecord, { type: 'shareMemberCurrent' }>): void {
    const existingMember = this.#members.get(key.memberId)
    // Ignore a tombstone for an unknown member. Replaying it would create the member again.
    if (value === null && existingMember === undefined) return
    const member = existingMember ?? emptyMember(key.memberId)
    this.#members.set(key.memberId, {
      ...member,
      memberEpoch: value?.memberEpoch ?? JOIN_EPOCH,
      previousMemberEpoch: value?.previousMemberEpoch ?? JOIN_EPOCH,
      assignedPartitions: value === null ? NO_PARTITIONS : assignmentFromList(value.assignedPartitions),
    })
  }
}

/** A new member without metadata. */
export function emptyMember(memberId: string): ShareMember {
  return {
    memberId,
    rackId: null,
    clientId: '',
    clientHost: '',
    subscribedTopicNames: [],
    memberEpoch: JOIN_EPOCH,
    previousMemberEpoch: JOIN_EPOCH,
    assignedPartitions: NO_PARTITIONS,
  }
}

function subscribedTopicNamesOf(members: Iterable<ShareMember>): Set<string> {
  const names = new Set<string>()
  for (const { subscribedTopicNames } of members) for (const name of subscribedTopicNames) names.add(name)
  return names
}

function unionOf(assignments: Iterable<Assignment>): Assignment {
  const mergedAssignment = new Map<Uuid, Set<number>>()
  for (const assignment of assignments) {
    for (const [topicId, partitions] of assignment) {
      const mergedPartitions = mergedAssignment.get(topicId) ?? new Set<number>()
      for (const partition of partitions) mergedPartitions.add(partition)
      mergedAssignment.set(topicId, mergedPartitions)
    }
  }
  return mergedAssignment
}
