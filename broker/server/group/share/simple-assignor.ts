/**
 * The assignor of share groups. Every partition is assigned to at least one member. When there are more members than
 * partitions, several members read the same partition. Members keep their previous partitions as long as the assignment
 * stays balanced.
 *
 * Source: KIP-932, SimpleAssignor. Unlike Kafka, Loupe balances each topic separately if members subscribe to
 * different topics.
 */

import { isSameSet } from '../../../base/index.ts'
import type { Uuid } from '../../../protocol/index.ts'
import { type Assignment, assignmentFromList, hasPartition, NO_PARTITIONS } from '../modern/assignment.ts'
import type { TopicPartition } from '../modern/assignors/assignor.ts'

/** A member and its previous assignment. `topicIds` contains only subscribed topics that exist. */
export interface AssignorMember {
  readonly memberId: string
  readonly topicIds: ReadonlySet<Uuid>
  readonly previousAssignment: Assignment
}

/** Assigns `partitions` to the members. */
export function assignSharePartitions(
  members: readonly AssignorMember[],
  partitions: Assignment,
): ReadonlyMap<string, Assignment> {
  const sortedMembers = members.toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1))
  const assignments = new Map<string, TopicPartition[]>(sortedMembers.map(({ memberId }) => [memberId, []]))
  const hasSameSubscriptions = sortedMembers.every(({ topicIds }) =>
    isSameSet(topicIds, sortedMembers[0]?.topicIds),
  )
  const topicSetsToBalance = hasSameSubscriptions
    ? [[...partitions.keys()]]
    : [...partitions.keys()].map((topicId) => [topicId])
  for (const topicIds of topicSetsToBalance) {
    const subscribers = sortedMembers.filter((member) =>
      topicIds.some((topicId) => member.topicIds.has(topicId)),
    )
    const partitionList = topicIds
      .filter((topicId) => subscribers[0]?.topicIds.has(topicId) === true)
      .flatMap((topicId) => listPartitions(topicId, partitions))
    if (subscribers.length === 0 || partitionList.length === 0) continue
    const distribute =
      partitionList.length >= subscribers.length ? assignOneMemberPerPartition : assignOnePartitionPerMember
    for (const [memberId, memberPartitions] of distribute(subscribers, partitionList))
      assignments.get(memberId)?.push(...memberPartitions)
  }
  return new Map(
    [...assignments].map(([memberId, partitionList]) => [
      memberId,
      partitionList.length === 0
        ? NO_PARTITIONS
        : assignmentFromList(
            partitionList.map(({ topicId, partition }) => ({ topicId, partitions: [partition] })),
          ),
    ]),
  )
}

/**
 * Assigns each partition to one member. The members' partition counts differ by at most one. Used if there are
 * at least as many partitions as members.
 */
function assignOneMemberPerPartition(
  members: readonly AssignorMember[],
  partitionList: readonly TopicPartition[],
): ReadonlyMap<string, TopicPartition[]> {
  const minPartitionsPerMember = Math.floor(partitionList.length / members.length)
  let remainingExtraCount = partitionList.length % members.length
  const unassignedPartitions = new Set(partitionList)
  const assignments = new Map<string, TopicPartition[]>()
  for (const { memberId, previousAssignment } of members) {
    const keptPartitions: TopicPartition[] = []
    for (const partition of unassignedPartitions) {
      if (!hasPartition(previousAssignment, partition.topicId, partition.partition)) continue
      if (keptPartitions.length >= minPartitionsPerMember + (remainingExtraCount > 0 ? 1 : 0)) break
      keptPartitions.push(partition)
    }
    if (keptPartitions.length > minPartitionsPerMember) remainingExtraCount -= 1
    for (const partition of keptPartitions) unassignedPartitions.delete(partition)
    assignments.set(memberId, keptPartitions)
  }
  const remainingPartitions = [...unassignedPartitions]
  for (const targetCount of [minPartitionsPerMember, minPartitionsPerMember + 1]) {
    for (const memberPartitions of assignments.values())
      while (memberPartitions.length < targetCount && remainingPartitions.length > 0)
        memberPartitions.push(...remainingPartitions.splice(0, 1))
  }
  return assignments
}

/**
 * Assigns one partition to each member. The partitions' member counts differ by at most one. Used if there are
 * more members than partitions.
 */
function assignOnePartitionPerMember(
  members: readonly AssignorMember[],
  partitionList: readonly TopicPartition[],
): ReadonlyMap<string, TopicPartition[]> {
  const minMembersPerPartition = Math.floor(members.length / partitionList.length)
  let remainingExtraCount = members.length % partitionList.length
  const memberCountByPartition = new Map<TopicPartition, number>(
    partitionList.map((partition) => [partition, 0]),
  )
  const assignments = new Map<string, TopicPartition[]>()
  for (const { memberId, previousAssignment } of members) {
    const keptPartition = partitionList.find((partition) => {
      const count = memberCountByPartition.get(partition) ?? 0
      return (
        hasPartition(previousAssignment, partition.topicId, partition.partition) &&
        count < minMembersPerPartition + (remainingExtraCount > 0 ? 1 : 0)
      )
    })
    if (keptPartition === undefined) continue
    const count = (memberCountByPartition.get(keptPartition) ?? 0) + 1
    if (count > minMembersPerPartition) remainingExtraCount -= 1
    memberCountByPartition.set(keptPartition, count)
    assignments.set(memberId, [keptPartition])
  }
  for (const { memberId } of members) {
    if (assignments.has(memberId)) continue
    let partitionWithFewestMembers = partitionList[0]
    for (const partition of partitionList) {
      if (
        partitionWithFewestMembers === undefined ||
        (memberCountByPartition.get(partition) ?? 0) <
          (memberCountByPartition.get(partitionWithFewestMembers) ?? 0)
      )
        partitionWithFewestMembers = partition
    }
    if (partitionWithFewestMembers === undefined) break
    memberCountByPartition.set(
      partitionWithFewestMembers,
      (memberCountByPartition.get(partitionWithFewestMembers) ?? 0) + 1,
    )
    assignments.set(memberId, [partitionWithFewestMembers])
  }
  return assignments
}

function listPartitions(topicId: Uuid, partitions: Assignment): TopicPartition[] {
  return [...(partitions.get(topicId) ?? [])]
    .toSorted((a, b) => a - b)
    .map((partition) => ({ topicId, partition }))
}
