/** The offsets of a running group in topics that no member subscribes to. The window and the command share this. */
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import type { GroupStats } from '#contract/kafka/history'

/** Returns the topics in which the offsets are left over. */
export function listLeftOverTopics(
  partitions: readonly Pick<GroupPartition, 'topic' | 'isLeftOver'>[],
): string[] {
  return [...new Set(partitions.filter(({ isLeftOver }) => isLeftOver).map(({ topic }) => topic))]
}

/** Returns the topics of a group without those in which its offsets are left over. */
export function listReadTopics({
  topics,
  leftOverTopics = [],
}: Pick<GroupStats, 'topics' | 'leftOverTopics'>): string[] {
  return topics.filter((topic) => !leftOverTopics.includes(topic))
}

/** Says why Kafka would refuse to delete the offsets of a topic (KIP-496), or returns null. */
export function findDeletionProblem(
  group: Pick<GroupDetail, 'kind'> & {
    readonly members: readonly unknown[]
    readonly partitions: Parameters<typeof listLeftOverTopics>[0]
  },
  topic: string,
): string | null {
  if (group.members.length === 0) return null
  if (group.kind === 'share') return 'Stop the members of a share group before you delete its offsets.'
  return listLeftOverTopics(group.partitions).includes(topic)
    ? null
    : 'A member may still read this topic. Stop the members before you delete its offsets.'
}
