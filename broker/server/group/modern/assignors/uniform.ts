/**
 * The uniform assignor balances the number of partitions per member and moves as few partitions as possible. If all
 * members subscribe to the same topics, their partition counts differ by at most one. Otherwise, the assignor keeps
 * moving partitions to subscribers that have at least two partitions fewer than the current owner. Racks have no
 * effect, as in Kafka 4. Source: KIP-848, Kafka's UniformAssignor.
 *
 * If several members are equally suitable for a partition, Kafka may select a different member.
 */
import type { Uuid } from '../../../../protocol/index.ts'
import type { Assignment } from '../assignment.ts'
import {
  AssignmentDraft,
  type AssignorInput,
  isHomogeneous,
  sortedMemberIds,
  subscribersByTopic,
  type TopicPartition,
} from './assignor.ts'

/** Balances the number of partitions per member. */
export function assignUniformly(input: AssignorInput): Map<string, Assignment> {
  if (input.members.size === 0) return new Map()
  return isHomogeneous(input.members) ? assignHomogeneous(input) : assignHeterogeneous(input)
}

function assignHomogeneous(input: AssignorInput): Map<string, Assignment> {
  const memberIds = sortedMemberIds(input.members)
  const draft = new AssignmentDraft(memberIds)
  const topicIds = [...subscribersByTopic(input, memberIds).keys()]
  const allPartitions = topicIds.flatMap((topicId) => listTopicPartitions(input, topicId))
  const minPartitionsPerMember = Math.floor(allPartitions.length / memberIds.length)
  let extraPartitionCount = allPartitions.length % memberIds.length
  const assignedKeys = new Set<string>()
  for (const memberId of memberIds) {
    const keptPartitions = partitionsToKeep(input, memberId, assignedKeys)
    const keepsExtraPartition = extraPartitionCount > 0 && keptPartitions.length > minPartitionsPerMember
    if (keepsExtraPartition) extraPartitionCount -= 1
    for (const partition of keptPartitions.slice(0, minPartitionsPerMember + (keepsExtraPartition ? 1 : 0))) {
      draft.add(memberId, partition)
      assignedKeys.add(partitionKey(partition))
    }
  }
  const unassignedPartitions = allPartitions.filter((partition) => !assignedKeys.has(partitionKey(partition)))
  let nextUnassignedIndex = 0
  for (const memberId of memberIds) {
    const assignedCount = draft.assignedCount(memberId)
    const getsExtraPartition = assignedCount <= minPartitionsPerMember && extraPartitionCount > 0
    if (getsExtraPartition) extraPartitionCount -= 1
    const end =
      nextUnassignedIndex + Math.max(0, minPartitionsPerMember + (getsExtraPartition ? 1 : 0) - assignedCount)
    for (const partition of unassignedPartitions.slice(nextUnassignedIndex, end))
      draft.add(memberId, partition)
    nextUnassignedIndex = end
  }
  return draft.toAssignments()
}

function assignHeterogeneous(input: AssignorInput): Map<string, Assignment> {
  const memberIds = sortedMemberIds(input.members)
  const draft = new AssignmentDraft(memberIds)
  // Assign topics with few subscribers first. Topics with many subscribers can then even out the counts.
  const topics = [...subscribersByTopic(input, memberIds)].sort(
    ([, left], [, right]) => left.length - right.length,
  )
  const assignedKeys = new Set<string>()
  for (const memberId of memberIds) {
    for (const partition of partitionsToKeep(input, memberId, assignedKeys)) {
      draft.add(memberId, partition)
      assignedKeys.add(partitionKey(partition))
    }
  }
  for (const [topicId, subscribers] of topics) {
    for (const partition of listTopicPartitions(input, topicId)) {
      if (!assignedKeys.has(partitionKey(partition)))
        draft.add(findLeastLoaded(draft, subscribers), partition)
    }
  }
  // The loop terminates, because each move reduces the sum of the members' squared partition counts.
  let hasMoved = true
  while (hasMoved) {
    hasMoved = false
    for (const [topicId, subscribers] of topics) {
      while (movePartition(draft, topicId, subscribers)) hasMoved = true
    }
  }
  return draft.toAssignments()
}

/**
 * Moves one partition of a topic from its most loaded owner to its least loaded subscriber, if that improves the
 * balance. Returns true if a partition was moved.
 */
function movePartition(draft: AssignmentDraft, topicId: Uuid, subscribers: readonly string[]): boolean {
  const toMemberId = findLeastLoaded(draft, subscribers)
  let fromMemberId: string | null = null
  for (const memberId of subscribers) {
    if (draft.partitionsOf(memberId, topicId) === undefined) continue
    if (fromMemberId === null || draft.assignedCount(memberId) > draft.assignedCount(fromMemberId))
      fromMemberId = memberId
  }
  if (fromMemberId === null || draft.assignedCount(fromMemberId) - draft.assignedCount(toMemberId) < 2)
    return false
  const partition = Math.max(...(draft.partitionsOf(fromMemberId, topicId) ?? []))
  draft.remove(fromMemberId, { topicId, partition })
  draft.add(toMemberId, { topicId, partition })
  return true
}

function findLeastLoaded(draft: AssignmentDraft, memberIds: readonly string[]): string {
  let leastLoadedId = memberIds[0] ?? ''
  for (const memberId of memberIds)
    if (draft.assignedCount(memberId) < draft.assignedCount(leastLoadedId)) leastLoadedId = memberId
  return leastLoadedId
}

/** The partitions of the previous assignment that a member can keep, sorted by topic id and partition. */
function partitionsToKeep(
  input: AssignorInput,
  memberId: string,
  assignedKeys: ReadonlySet<string>,
): TopicPartition[] {
  const member = input.members.get(memberId)
  if (member === undefined) return []
  const keptPartitions: TopicPartition[] = []
  for (const topicId of [...member.previousAssignment.keys()].sort()) {
    if (!member.topicIds.has(topicId)) continue
    const count = input.partitionCount(topicId)
    const partitions = [...(member.previousAssignment.get(topicId) ?? [])].sort((left, right) => left - right)
    for (const partition of partitions) {
      const topicPartition = { topicId, partition }
      if (partition < count && !assignedKeys.has(partitionKey(topicPartition)))
        keptPartitions.push(topicPartition)
    }
  }
  return keptPartitions
}

function listTopicPartitions(input: AssignorInput, topicId: Uuid): TopicPartition[] {
  return Array.from({ length: input.partitionCount(topicId) }, (_, partition) => ({ topicId, partition }))
}

function partitionKey({ topicId, partition }: TopicPartition): string {
  return `${topicId}:${partition}`
}
