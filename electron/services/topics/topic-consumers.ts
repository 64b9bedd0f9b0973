/** Finds the groups that read a topic: groups with committed offsets or with assigned partitions. */
import type { KafkaClient } from '#broker'
import type { TopicConsumer } from '#contract/topics'
import { lagAt, readGroupsWithOffsets, sumOfLags } from '../group-offsets.ts'
import { partitionKey, readEndOffsets } from '../read-offsets.ts'

/** Maximum number of groups to check. */
const MAX_GROUPS = 1_000

/** Returns the groups of a topic. The group with the highest lag is first. */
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
    mine: offsets.filter((one) => one.topic === topic && one.offset !== null),
  }))
  const committedOffsets = candidates
    .filter(({ group }) => group.kind !== 'share')
    .flatMap(({ mine: topicOffsets }) => topicOffsets)
  const endOf = await readEndOffsets(client, committedOffsets, signal)
  return candidates
    .flatMap(({ group, mine: topicOffsets }): TopicConsumer[] => {
      const isAssigned = group.members.some(({ assignment }) => assignment.some((one) => one.topic === topic))
      if (topicOffsets.length === 0 && !isAssigned) return []
      return [
        {
          groupId: group.groupId,
          state: group.state,
          ...sumOfLags(
            topicOffsets.map((groupOffset) =>
              lagAt(group, groupOffset, endOf.get(partitionKey(groupOffset)) ?? null),
            ),
          ),
          memberCount: group.members.length,
        },
      ]
    })
    .sort((a, b) => (b.lagRecords ?? -1) - (a.lagRecords ?? -1))
}
