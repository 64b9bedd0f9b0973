/**
 * The assignor of share groups. Every partition gets at least one member. When there are more members than
 * partitions, members share partitions. Members keep their partitions if the assignment stays balanced.
 *
 * Source: KIP-932, SimpleAssignor. Unlike Kafka, Loupe balances each topic separately if members subscribe to
 * different topics.
 */
import type { Uuid } from '../../wire/reader.ts'
import { type Assignment, assignmentOf, hasPartition, NO_PARTITIONS } from '../modern/assignment.ts'

/** A member with the previous assignment. `topicIds` contains only subscribed topics that exist. */
export interface AssignedMember {
  readonly memberId: string
  readonly topicIds: ReadonlySet<Uuid>
  readonly previous: Assignment
}

interface TopicPartition {
  readonly topicId: Uuid
  readonly partition: number
}

/** Assigns `partitions` to the members. */
export function assignSharePartitions(
  members: readonly AssignedMember[],
  partitions: Assignment,
): ReadonlyMap<string, Assignment> {
  const sortedMembers = members.toSorted((a, b) => (a.memberId < b.memberId ? -1 : 1))
  const assignments = new Map<string, TopicPartition[]>(sortedMembers.map(({ memberId }) => [memberId, []]))
  const isUniform = sortedMembers.every(({ topicIds }) => isSameSet(topicIds, sortedMembers[0]?.topicIds))
  const scopes = isUniform ? [[...partitions.keys()]] : [...partitions.keys()].map((topicId) => [topicId])
  for (const topicIds of scopes) {
    const readers = sortedMembers.filter((member) => topicIds.some((topicId) => member.topicIds.has(topicId)))
    const partitionList = topicIds
      .filter((topicId) => readers[0]?.topicIds.has(topicId) === true)
      .flatMap((topicId) => listPartitions(topicId, partitions))
    if (readers.length === 0 || partitionList.length === 0) continue
    const distribute =
      partitionList.length >= readers.length ? assignOneMemberPerPartition : assignOnePartitionPerMember
    for (const [memberId, memberPartitions] of distribute(readers, partitionList))
      assignments.get(memberId)?.push(...memberPartitions)
  }
  return new Map(
    [...assignments].map(([memberId, partitionList]) => [
      memberId,
      partitionList.length === 0
        ? NO_PARTITIONS
        : assignmentOf(partitionList.map(({ topicId, partition }) => ({ topicId, partitions: [partition] }))),
    ]),
  )
}

/**
 * Assigns each partition to one member. The number of partitions per member differs by at most one. Used if there are
 * at least as many partitions as members.
 */
function assignOneMemberPerPartition(
  members: readonly AssignedMember[],
  partitionList: readonly TopicPartition[],
): ReadonlyMap<string, TopicPartition[]> {
  const minCount = Math.floor(partitionList.length / members.length)
  let extras = partitionList.length % members.length
  const freePartitions = new Set(partitionList)
  const assignments = new Map<string, TopicPartition[]>()
  for (const { memberId, previous } of members) {
    const keptPartitions: TopicPartition[] = []
    for (const partition of freePartitions) {
      if (!hasPartition(previous, partition.topicId, partition.partition)) continue
      if (keptPartitions.length >= minCount + (extras > 0 ? 1 : 0)) break
      keptPartitions.push(partition)
    }
    if (keptPartitions.length > minCount) extras -= 1
    for (const partition of keptPartitions) freePartitions.delete(partition)
    assignments.set(memberId, keptPartitions)
  }
  const remainingPartitions = [...freePartitions]
  for (const limit of [minCount, minCount + 1]) {
    for (const memberPartitions of assignments.values())
      while (memberPartitions.length < limit && remainingPartitions.length > 0)
        memberPartitions.push(...remainingPartitions.splice(0, 1))
  }
  return assignments
}

/**
 * Assigns one partition to each member. The number of members per partition differs by at most one. Used if there are
 * more members than partitions.
 */
function assignOnePartitionPerMember(
  members: readonly AssignedMember[],
  partitionList: readonly TopicPartition[],
): ReadonlyMap<string, TopicPartition[]> {
  const minReaders = Math.floor(members.length / partitionList.length)
  let extras = members.length % partitionList.length
  const readers = new Map<TopicPartition, number>(partitionList.map((partition) => [partition, 0]))
  const assignments = new Map<string, TopicPartition[]>()
  for (const { memberId, previous } of members) {
    const keptPartition = partitionList.find((partition) => {
      const count = readers.get(partition) ?? 0
      return (
        hasPartition(previous, partition.topicId, partition.partition) &&
        count < minReaders + (extras > 0 ? 1 : 0)
      )
    })
    if (keptPartition === undefined) continue
    const count = (readers.get(keptPartition) ?? 0) + 1
    if (count > minReaders) extras -= 1
    readers.set(keptPartition, count)
    assignments.set(memberId, [keptPartition])
  }
  for (const { memberId } of members) {
    if (assignments.has(memberId)) continue
    let partitionWithFewestMembers = partitionList[0]
    for (const partition of partitionList) {
      if (
        partitionWithFewestMembers === undefined ||
        (readers.get(partition) ?? 0) < (readers.get(partitionWithFewestMembers) ?? 0)
      )
        partitionWithFewestMembers = partition
    }
    if (partitionWithFewestMembers === undefined) break
    readers.set(partitionWithFewestMembers, (readers.get(partitionWithFewestMembers) ?? 0) + 1)
    assignments.set(memberId, [partitionWithFewestMembers])
  }
  return assignments
}

function listPartitions(topicId: Uuid, partitions: Assignment): TopicPartition[] {
  return [...(partitions.get(topicId) ?? [])]
    .toSorted((a, b) => a - b)
    .map((partition) => ({ topicId, partition }))
}

function isSameSet(a: ReadonlySet<Uuid>, b: ReadonlySet<Uuid> | undefined): boolean {
  return b !== undefined && a.size === b.size && [...a].every((item) => b.has(item))
}
