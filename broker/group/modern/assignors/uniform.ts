/**
 * The uniform assignor balances the number of partitions per member and moves as few partitions as possible. If all
 * members subscribe to the same topics, their counts differ by at most one. Otherwise, the assignor moves partitions
 * to members that have at least two partitions fewer, until no such move is possible. Racks have no effect, as in
 * Kafka 4. Source: KIP-848, Kafka's UniformAssignor.
 *
 * If several members are equally suitable for a partition, Kafka may select a different member.
 */
import type { Uuid } from '../../../wire/reader.ts'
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
  const all = topicIds.flatMap((topicId) => partitionsOf(input, topicId))
  const quota = Math.floor(all.length / memberIds.length)
  let extraCount = all.length % memberIds.length
  const assignedKeys = new Set<string>()
  for (const memberId of memberIds) {
    const keptPartitions = partitionsToKeep(input, memberId, assignedKeys)
    const mayHaveExtra = extraCount > 0 && keptPartitions.length > quota
    if (mayHaveExtra) extraCount -= 1
    for (const partition of keptPartitions.slice(0, quota + (mayHaveExtra ? 1 : 0))) {
      draft.add(memberId, partition)
      assignedKeys.add(keyOf(partition))
    }
  }
  const freePartitions = all.filter((partition) => !assignedKeys.has(keyOf(partition)))
  let next = 0
  for (const memberId of memberIds) {
    const load = draft.load(memberId)
    const hasExtra = load <= quota && extraCount > 0
    if (hasExtra) extraCount -= 1
    const end = next + Math.max(0, quota + (hasExtra ? 1 : 0) - load)
    for (const partition of freePartitions.slice(next, end)) draft.add(memberId, partition)
    next = end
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
      assignedKeys.add(keyOf(partition))
    }
  }
  for (const [topicId, subscribers] of topics) {
    for (const partition of partitionsOf(input, topicId)) {
      if (!assignedKeys.has(keyOf(partition))) draft.add(findLeastLoaded(draft, subscribers), partition)
    }
  }
  // Each move reduces the sum of the squared counts, so the loop ends.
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
 * Moves a partition of a topic from the member with the most partitions to the member with the fewest, if
 * that improves the balance.
 */
function movePartition(draft: AssignmentDraft, topicId: Uuid, subscribers: readonly string[]): boolean {
  const target = findLeastLoaded(draft, subscribers)
  let source: string | null = null
  for (const memberId of subscribers) {
    if (draft.of(memberId, topicId) === undefined) continue
    if (source === null || draft.load(memberId) > draft.load(source)) source = memberId
  }
  if (source === null || draft.load(source) - draft.load(target) < 2) return false
  const partition = Math.max(...(draft.of(source, topicId) ?? []))
  draft.remove(source, { topicId, partition })
  draft.add(target, { topicId, partition })
  return true
}

function findLeastLoaded(draft: AssignmentDraft, memberIds: readonly string[]): string {
  let result = memberIds[0] ?? ''
  for (const memberId of memberIds) if (draft.load(memberId) < draft.load(result)) result = memberId
  return result
}

/** The partitions of the previous assignment that a member can keep, in order. */
function partitionsToKeep(
  input: AssignorInput,
  memberId: string,
  assignedKeys: ReadonlySet<string>,
): TopicPartition[] {
  const member = input.members.get(memberId)
  if (member === undefined) return []
  const keptPartitions: TopicPartition[] = []
  for (const topicId of [...member.last.keys()].sort()) {
    if (!member.topicIds.has(topicId)) continue
    const count = input.partitionCount(topicId)
    const partitions = [...(member.last.get(topicId) ?? [])].sort((left, right) => left - right)
    for (const partition of partitions) {
      const topicPartition = { topicId, partition }
      if (partition < count && !assignedKeys.has(keyOf(topicPartition))) keptPartitions.push(topicPartition)
    }
  }
  return keptPartitions
}

function partitionsOf(input: AssignorInput, topicId: Uuid): TopicPartition[] {
  return Array.from({ length: input.partitionCount(topicId) }, (_, partition) => ({ topicId, partition }))
}

function keyOf({ topicId, partition }: TopicPartition): string {
  return `${topicId}:${partition}`
}
