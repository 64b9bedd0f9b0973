/**
 * The range assignor divides the partitions of each topic into contiguous ranges, one per subscriber. Topics
 * with the same subscribers and partition counts are divided in the same way, so that a member receives the
 * same partition numbers of each topic. Source: KIP-848, Kafka's RangeAssignor.
 */
import { type Assignment } from '../assignment.ts'
import { AssignmentDraft, type AssignorInput, sortedMemberIds, subscribersByTopic } from './assignor.ts'

/** Assigns contiguous ranges of partitions. */
export function assignRanges(input: AssignorInput): Map<string, Assignment> {
  const memberIds = sortedMemberIds(input.members)
  const draft = new AssignmentDraft(memberIds)
  for (const [topicId, subscribers] of subscribersByTopic(input, memberIds)) {
    const partitionCount = input.partitionCount(topicId)
    const minPartitionsPerMember = Math.floor(partitionCount / subscribers.length)
    const extraPartitionCount = partitionCount % subscribers.length
    let nextPartition = 0
    for (const [index, memberId] of subscribers.entries()) {
      const end = nextPartition + minPartitionsPerMember + (index < extraPartitionCount ? 1 : 0)
      for (; nextPartition < end; nextPartition += 1)
        draft.add(memberId, { topicId, partition: nextPartition })
    }
  }
  return draft.toAssignments()
}
