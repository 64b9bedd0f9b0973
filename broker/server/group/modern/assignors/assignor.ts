/** The interface of assignors, which calculate the target assignment of a group without side effects. */

import { comparePrimitives } from '../../../../base/index.ts'
import type { Uuid } from '../../../../protocol/index.ts'
import type { Assignment } from '../assignment.ts'

/** What an assignor needs to know about a group member. */
export interface AssignorMember {
  readonly instanceId: string | null
  /** The ids of the topics that the member subscribes to. Topics that do not exist are not included. */
  readonly topicIds: ReadonlySet<Uuid>
  /** The previous target assignment of the member. It may contain deleted topics and partitions. */
  readonly previousAssignment: Assignment
}

/** The input of an assignor. */
export interface AssignorInput {
  readonly members: ReadonlyMap<string, AssignorMember>
  /** Returns the number of partitions of a topic. The topic must exist. */
  readonly partitionCount: (topicId: Uuid) => number
}

/** Assigns every partition of the subscribed topics to one subscriber. The result has an entry for each member. */
export type Assignor = (input: AssignorInput) => Map<string, Assignment>

/** One partition of one topic. */
export interface TopicPartition {
  readonly topicId: Uuid
  readonly partition: number
}

/** A target assignment that is being calculated, with the number of partitions per member. */
export class AssignmentDraft {
  readonly #partitionsByMember = new Map<string, Map<Uuid, Set<number>>>()
  readonly #partitionCountsByMember = new Map<string, number>()

  constructor(memberIds: Iterable<string>) {
    for (const memberId of memberIds) {
      this.#partitionsByMember.set(memberId, new Map())
      this.#partitionCountsByMember.set(memberId, 0)
    }
  }

  /** Returns the number of partitions that are assigned to a member. */
  assignedCount(memberId: string): number {
    return this.#partitionCountsByMember.get(memberId) ?? 0
  }

  /** The partitions of one topic that are assigned to a member. */
  partitionsOf(memberId: string, topicId: Uuid): ReadonlySet<number> | undefined {
    return this.#partitionsByMember.get(memberId)?.get(topicId)
  }

  add(memberId: string, { topicId, partition }: TopicPartition): void {
    const topics = this.#partitionsByMember.get(memberId)
    if (topics === undefined) return
    const partitions = topics.get(topicId) ?? new Set<number>()
    if (partitions.has(partition)) return
    topics.set(topicId, partitions.add(partition))
    this.#partitionCountsByMember.set(memberId, this.assignedCount(memberId) + 1)
  }

  remove(memberId: string, { topicId, partition }: TopicPartition): void {
    const topics = this.#partitionsByMember.get(memberId)
    const partitions = topics?.get(topicId)
    if (topics === undefined || partitions === undefined || !partitions.delete(partition)) return
    if (partitions.size === 0) topics.delete(topicId)
    this.#partitionCountsByMember.set(memberId, this.assignedCount(memberId) - 1)
  }

  toAssignments(): Map<string, Assignment> {
    return this.#partitionsByMember
  }
}

/** Member ids in a stable order: static members by instance id, then dynamic members by member id. */
export function sortedMemberIds(members: ReadonlyMap<string, AssignorMember>): string[] {
  return [...members]
    .sort(([leftId, left], [rightId, right]) => {
      if (left.instanceId !== null && right.instanceId !== null)
        return comparePrimitives(left.instanceId, right.instanceId)
      if (left.instanceId !== null) return -1
      if (right.instanceId !== null) return 1
      return comparePrimitives(leftId, rightId)
    })
    .map(([memberId]) => memberId)
}

/** True when all members subscribe to the same topics. */
export function isHomogeneous(members: ReadonlyMap<string, AssignorMember>): boolean {
  const [firstMember] = members.values()
  if (firstMember === undefined) return true
  for (const { topicIds } of members.values()) {
    if (topicIds.size !== firstMember.topicIds.size) return false
    for (const topicId of topicIds) if (!firstMember.topicIds.has(topicId)) return false
  }
  return true
}

/** Returns the subscribers of each topic, in the order of `memberIds`. The topics are sorted by id. */
export function subscribersByTopic(input: AssignorInput, memberIds: readonly string[]): Map<Uuid, string[]> {
  const subscriberIdsByTopic = new Map<Uuid, string[]>()
  for (const memberId of memberIds) {
    for (const topicId of input.members.get(memberId)?.topicIds ?? []) {
      subscriberIdsByTopic.getOrInsert(topicId, []).push(memberId)
    }
  }
  return new Map([...subscriberIdsByTopic].sort(([left], [right]) => comparePrimitives(left, right)))
}
