/** Sets of partitions by topic id, for the members of consumer and share groups. */
import type { Uuid } from '../../../protocol/index.ts'

/** Partitions by topic id. Every topic has at least one partition. Immutable. */
export type Assignment = ReadonlyMap<Uuid, ReadonlySet<number>>

/** The partitions of one topic, in the form that stored records and requests use. */
export interface TopicPartitionList {
  readonly topicId: Uuid
  readonly partitions: readonly number[]
}

/** An empty assignment. */
export const NO_PARTITIONS: Assignment = new Map()

const NO_PARTITION_IDS: ReadonlySet<number> = new Set()

/** Creates an assignment from a list; merges duplicate topics. */
export function assignmentFromList(topics: readonly TopicPartitionList[]): Assignment {
  const assignment = new Map<Uuid, Set<number>>()
  for (const { topicId, partitions } of topics) {
    if (partitions.length === 0) continue
    const topicPartitions = assignment.get(topicId) ?? new Set<number>()
    for (const partition of partitions) topicPartitions.add(partition)
    assignment.set(topicId, topicPartitions)
  }
  return assignment
}

/** Converts an assignment to a list, with the partitions in ascending order. */
export function toTopicPartitions(
  assignment: Assignment,
): { readonly topicId: Uuid; readonly partitions: number[] }[] {
  return [...assignment].map(([topicId, partitions]) => ({
    topicId,
    partitions: [...partitions].sort((left, right) => left - right),
  }))
}

/** True when the assignment contains the partition. */
export function hasPartition(assignment: Assignment, topicId: Uuid, partition: number): boolean {
  return assignment.get(topicId)?.has(partition) ?? false
}

/** Number of partitions in all topics. */
export function partitionCount(assignment: Assignment): number {
  let count = 0
  for (const partitions of assignment.values()) count += partitions.size
  return count
}

/** Returns the partitions for which `predicate` returns true. */
export function filterPartitions(
  assignment: Assignment,
  predicate: (topicId: Uuid, partition: number) => boolean,
): Assignment {
  const filteredAssignment = new Map<Uuid, Set<number>>()
  for (const [topicId, partitions] of assignment) {
    const matchingPartitions = [...partitions].filter((partition) => predicate(topicId, partition))
    if (matchingPartitions.length > 0) filteredAssignment.set(topicId, new Set(matchingPartitions))
  }
  return filteredAssignment
}

/** The partitions of `left` that are not in `right`. */
export function difference(left: Assignment, right: Assignment): Assignment {
  return filterPartitions(left, (topicId, partition) => !hasPartition(right, topicId, partition))
}

/** The partitions that are in both assignments. */
export function intersection(left: Assignment, right: Assignment): Assignment {
  return filterPartitions(left, (topicId, partition) => hasPartition(right, topicId, partition))
}

/** The partitions that are in at least one of the assignments. */
export function union(left: Assignment, right: Assignment): Assignment {
  if (right.size === 0) return left
  const mergedAssignment = new Map<Uuid, ReadonlySet<number>>(left)
  for (const [topicId, partitions] of right) {
    mergedAssignment.set(topicId, new Set([...(left.get(topicId) ?? NO_PARTITION_IDS), ...partitions]))
  }
  return mergedAssignment
}

/** True when `right` contains all partitions of `left`. */
export function isSubset(left: Assignment, right: Assignment): boolean {
  for (const [topicId, partitions] of left) {
    for (const partition of partitions) if (!hasPartition(right, topicId, partition)) return false
  }
  return true
}

/** True when both assignments contain the same partitions. */
export function isSameAssignment(left: Assignment, right: Assignment): boolean {
  return partitionCount(left) === partitionCount(right) && isSubset(left, right)
}
