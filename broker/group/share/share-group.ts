/**
 * The stored state of one share group: members, target and current assignments, and the partitions whose share state is
 * initialized. Only `replay` changes it.
 */
import type { Uuid } from '../../wire/reader.ts'
import { type Assignment, assignmentOf, NO_PARTITIONS } from '../modern/assignment.ts'
import { JOIN_EPOCH } from '../modern/membership.ts'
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
   * The previous epoch is also valid, because the client might have missed the response with the current
   * epoch.
   */
  readonly previousMemberEpoch: number
  readonly assignedPartitions: Assignment
}

/** Partitions of one topic that have share state or are being initialized. */
export interface StateTopic {
  readonly topicId: Uuid
  readonly topicName: string
  readonly partitions: readonly number[]
}

/** The partitions with state at the share coordinator. */
export interface StatePartitions {
  readonly initializing: readonly StateTopic[]
  readonly initialized: readonly StateTopic[]
  readonly deleting: readonly { readonly topicId: Uuid; readonly topicName: string }[]
}

const NO_STATES: StatePartitions = { initializing: [], initialized: [], deleting: [] }

/** One share group. */
export class ShareGroup {
  readonly groupId: string
  readonly #members = new Map<string, ShareMember>()
  readonly #targets = new Map<string, Assignment>()
  #groupEpoch = 0
  #metadataHash = 0
  #assignmentEpoch = 0
  #states = NO_STATES
  /** Cached values; null after a change. */
  #subscribedTopicNames: ReadonlySet<string> | null = null
  #targetPartitions: Assignment | null = null
  #initialized: Assignment | null = null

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

  /** The group epoch of the target assignment. */
  get assignmentEpoch(): number {
    return this.#assignmentEpoch
  }

  /** The state, as ShareGroupDescribe spells it. */
  get state(): 'Empty' | 'Stable' {
    return this.#members.size === 0 ? 'Empty' : 'Stable'
  }

  get states(): StatePartitions {
    return this.#states
  }

  /** The partitions with share state, which can be assigned. */
  get initialized(): Assignment {
    this.#initialized ??= assignmentOf(this.#states.initialized)
    return this.#initialized
  }

  /** The union of the target assignments of all members. */
  get targetPartitions(): Assignment {
    this.#targetPartitions ??= unionOf(this.#targets.values())
    return this.#targetPartitions
  }

  /** The target assignment of a member. */
  target(memberId: string): Assignment {
    return this.#targets.get(memberId) ?? NO_PARTITIONS
  }

  get targets(): ReadonlyMap<string, Assignment> {
    return this.#targets
  }

  /** The topics that members subscribe to. */
  get subscribedTopicNames(): ReadonlySet<string> {
    this.#subscribedTopicNames ??= namesOf(this.#members.values())
    return this.#subscribedTopicNames
  }

  /** Returns a copy of the group, so that records can be applied tentatively before they are appended. */
  copy(): ShareGroup {
    const copy = new ShareGroup(this.groupId)
    for (const [memberId, member] of this.#members) copy.#members.set(memberId, member)
    for (const [memberId, target] of this.#targets) copy.#targets.set(memberId, target)
    copy.#groupEpoch = this.#groupEpoch
    copy.#metadataHash = this.#metadataHash
    copy.#assignmentEpoch = this.#assignmentEpoch
    copy.#states = this.#states
    copy.#subscribedTopicNames = this.#subscribedTopicNames
    copy.#targetPartitions = this.#targetPartitions
    copy.#initialized = this.#initialized
    return copy
  }

  /** Applies one record. `ShareGroups` handles the tombstone of the group. */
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
        if (record.value === null) this.#targets.delete(memberId)
        else this.#targets.set(memberId, assignmentOf(record.value.topicPartitions))
        this.#targetPartitions = null
        return
      }
      case 'shareMemberCurrent':
        this.#replayCurrent(record)
        return
      case 'shareStates':
        this.#states =
          record.value === null
            ? NO_STATES
            : {
                initializing: record.value.initializingTopics,
                initialized: record.value.initializedTopics,
                deleting: record.value.deletingTopics,
              }
        this.#initialized = null
    }
  }

  #replayMember({ key, value }: Extract<ShareRecord, { type: 'shareMember' }>): void {
    this.#subscribedTopicNames = null
    if (value === null) {
      this.#members.delete(key.memberId)
      return
    }
    const {
      memberEpoch,
      previousMemberEpoch,
      assignedPartitions: assigned,
    } = this.#members.get(key.memberId) ?? emptyMember(key.memberId)
    const { rackId, clientId, clientHost, subscribedTopicNames } = value
    this.#members.set(key.memberId, {
      memberId: key.memberId,
      rackId,
      clientId,
      clientHost,
      subscribedTopicNames,
      memberEpoch,
      previousMemberEpoch,
      assignedPartitions: assigned,
    })
  }

  #replayCurrent({ key, value }: Extract<ShareRecord, { type: 'shareMemberCurrent' }>): void {
    const existing = this.#members.get(key.memberId)
    // The tombstone of the member's metadata has already removed the member.
    if (value === null && existing === undefined) return
    const member = existing ?? emptyMember(key.memberId)
    this.#members.set(key.memberId, {
      ...member,
      memberEpoch: value?.memberEpoch ?? JOIN_EPOCH,
      previousMemberEpoch: value?.previousMemberEpoch ?? JOIN_EPOCH,
      assignedPartitions: value === null ? NO_PARTITIONS : assignmentOf(value.assignedPartitions),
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

function namesOf(members: Iterable<ShareMember>): Set<string> {
  const names = new Set<string>()
  for (const { subscribedTopicNames } of members) for (const name of subscribedTopicNames) names.add(name)
  return names
}

function unionOf(assignments: Iterable<Assignment>): Assignment {
  const all = new Map<Uuid, Set<number>>()
  for (const assignment of assignments) {
    for (const [topicId, partitions] of assignment) {
      const knownPartitions = all.get(topicId) ?? new Set<number>()
      for (const partition of partitions) knownPartitions.add(partition)
      all.set(topicId, knownPartitions)
    }
  }
  return all
}
