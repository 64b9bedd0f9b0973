/** Finds the groups that read a topic: groups with committed offsets or with assigned partitions. */
import type { KafkaClient } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import type { TopicConsumer } from '#contract/topics'
import { computeLag, readGroupsWithOffsets, sumLags } from '../shared/cluster/group-offsets.ts'
import { readEndOffsets } from '../shared/cluster/read-offsets.ts'

/** Maximum number of groups to check. */
const MAX_GROUPS = 1_000

/** Returns the groups that consume a topic, sorted by lag in descending order. */
export async function readTopicConsumers(
  client: KafkaClient,
  topic: string,
  signal: AbortSignal,
): Promise<TopicConsumer[]> {
  const { groups } = await client.admin.listGroups({ signal })
  const groupIds = groups.slice(0, MAX_GROUPS).map(({ groupId }) => groupId)
  if (groupIds.length === 0) return []
  const groupsWithOffsets = await readGroupsWithOffsets(client, groupIds, { signal })
  const candidates = groupsWithOffsets.map(({ group, offsets }) => ({
    group,
    topicOffsets: offsets.filter(
      (topicPartition) => topicPartition.topic === topic && topicPartition.offset !== null,
    ),
  }))
  const committedOffsets = candidates
    .filter(({ group }) => group.kind !== 'share')
    .flatMap(({ topicOffsets }) => topicOffsets)
  const endOffsets = await readEndOffsets(client, committedOffsets, signal)
  return candidates
    .flatMap(({ group, topicOffsets }): TopicConsumer[] => {
      const isAssigned = group.members.some(({ assignment }) =>
        assignment.some((topicPartition) => topicPartition.topic === topic),
      )
      if (topicOffsets.length === 0 && !isAssigned) return []
      return [
        {
          groupId: group.groupId,
          state: group.state,
          ...sumLags(
            topicOffsets.map((groupOffset) =>
              computeLag(group, groupOffset, endOffsets.get(partitionKey(groupOffset)) ?? null),
            ),
          ),
          memberCount: group.members.length,
        },
      ]
    })
    .sort((a, b) => (b.lagRecords ?? -1) - (a.lagRecords ?? -1))
}
