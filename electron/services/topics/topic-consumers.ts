/** Finds the groups that read a topic: groups with committed offsets or with assigned partitions. */

import type { Clock } from '#broker/base/clock'
import { partitionKey } from '#broker/base/partition-key'
import { numberOf } from '#contract/figure'
import type { Gap } from '#contract/gaps'
import { sumLags } from '#contract/logic/lag'
import { MAX_CONSUMER_GROUPS, type TopicConsumer } from '#contract/topics'
import type { ClusterView } from '../shared/cluster/cluster-view.ts'
import { listUnreadGroups } from '../shared/cluster/result-gaps.ts'
import { computeLag, readGroupsWithOffsets } from '../shared/offsets/group-offsets.ts'
import { readEndOffsets } from '../shared/offsets/read-offsets.ts'
import { readUncommitted } from '../shared/offsets/uncommitted.ts'
import { isRefusal } from '../shared/rights/refusals.ts'

/** Returns the groups that consume a topic, sorted by lag in descending order. */
export async function readTopicConsumers(
  client: ClusterView,
  { name: topic, groupIds }: { readonly name: string; readonly groupIds?: readonly string[] | undefined },
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<{ groups: TopicConsumer[]; gaps: Gap[] }> {
  const [listing, { topics }] = await Promise.all([
    groupIds === undefined
      ? client.admin.listGroups({ signal })
      : { groups: groupIds.map((groupId) => ({ groupId })), failedBrokers: [] },
    client.metadata({ topics: [topic], signal }),
  ])
  // Kafka would omit this topic from the offsets of every group.
  const topicError = topics.get(topic)?.error
  if (isRefusal(topicError)) throw topicError
  const checkedIds = listing.groups.slice(0, MAX_CONSUMER_GROUPS).map(({ groupId }) => groupId)
  const groupsWithOffsets = await readGroupsWithOffsets(client, checkedIds, { signal })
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
  const uncommitted = await readUncommitted(
    client,
    candidates.map(({ group, topicOffsets }) => {
      const members = group.members.map((member) => ({
        ...member,
        assignment: member.assignment.filter((row) => row.topic === topic),
      }))
      return { group: { ...group, members }, offsets: topicOffsets }
    }),
    { signal },
  )
  const groups = candidates
    .flatMap(({ group, topicOffsets }, index): TopicConsumer[] => {
      const isAssigned = group.members.some(({ assignment }) =>
        assignment.some((topicPartition) => topicPartition.topic === topic),
      )
      if (topicOffsets.length === 0 && !isAssigned) return []
      return [
        {
          groupId: group.groupId,
          state: group.state,
          lag: sumLags(
            topicOffsets.map((groupOffset) =>
              computeLag(group, groupOffset, endOffsets.get(partitionKey(groupOffset)) ?? null),
            ),
            clock.nowMs(),
            uncommitted[index],
          ),
          memberCount: group.members.length,
        },
      ]
    })
    .sort((a, b) => (numberOf(b.lag) ?? -1) - (numberOf(a.lag) ?? -1))
  const hidden = await client.findGaps(['groups'], signal)
  return { groups, gaps: [...hidden, ...listUnreadGroups(listing, groupsWithOffsets)] }
}
