/** Finds the groups that read a topic: groups with committed offsets or with a member that subscribes to it. */

import type { Clock } from '#broker/base'
import { type Caveat } from '#contract/caveat'
import { numberOf } from '#contract/figure'
import { MAX_CONSUMER_GROUPS, type TopicConsumer } from '#contract/kafka/topics'
import {
  type ClusterView,
  findSubscribedTopics,
  isRefusal,
  listGroupsOfAllCoordinators,
  listMemberTopics,
  listUnreadGroups,
  readGroupsWithOffsets,
  readLags,
} from '../../engines/cluster/index.ts'

/** Returns the groups that consume a topic, sorted by lag in descending order. */
export async function readTopicConsumers(
  client: ClusterView,
  { name: topic, groupIds }: { readonly name: string; readonly groupIds?: readonly string[] | undefined },
  { clock, signal }: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<{ groups: TopicConsumer[]; caveats: Caveat[] }> {
  const [listing, { topics }] = await Promise.all([
    groupIds === undefined
      ? listGroupsOfAllCoordinators(client, { signal })
      : { groups: groupIds.map((groupId) => ({ groupId })), failedBrokers: [] },
    client.metadata({ topics: [topic], signal }),
  ])
  // Kafka would omit this topic from the offsets of every group.
  const topicError = topics.get(topic)?.error
  if (isRefusal(topicError)) throw topicError
  const checkedIds = listing.groups.slice(0, MAX_CONSUMER_GROUPS).map(({ groupId }) => groupId)
  const groupsWithOffsets = await readGroupsWithOffsets(client, checkedIds, { signal })
  const readers = groupsWithOffsets.flatMap(({ group, offsets: allOffsets }) => {
    const offsets = allOffsets.filter((row) => row.topic === topic && row.offset !== null)
    const members = group.members.map((member) => ({
      ...member,
      assignment: member.assignment.filter((row) => row.topic === topic),
    }))
    const isSubscribed = members.some((member) => listMemberTopics(member).includes(topic))
    return offsets.length > 0 || isSubscribed ? [{ group: { ...group, members }, offsets, topic }] : []
  })
  const leftOverIds = new Set(
    groupsWithOffsets
      .filter(({ group }) => findSubscribedTopics(group)?.has(topic) === false)
      .map(({ group }) => group.groupId),
  )
  const groups = (await readLags(client, readers, { nowMs: () => clock.nowMs(), signal }))
    .map(({ group: { groupId, state, members }, lag }) => ({
      groupId,
      state,
      lag,
      memberCount: members.length,
      ...(leftOverIds.has(groupId) && { isLeftOver: true }),
    }))
    .sort((a, b) => (numberOf(b.lag) ?? -1) - (numberOf(a.lag) ?? -1))
  const hidden = await client.findHidden(['groups'], signal)
  return { groups, caveats: [...hidden, ...listUnreadGroups(listing, groupsWithOffsets)] }
}
