/**
 * A consumer group (KIP-848). Several members use the range assignor, because the uniform assignor follows the order
 * of random topic ids. Kafka resolves a pattern in the background, so its member has a group of its own.
 */
import { encodeConsumerAssignment, encodeConsumerSubscription } from '#broker/protocol/consumer-protocol'
import { consumerGroupDescribe } from '#broker/protocol/generated/consumer-group-describe'
import { consumerGroupHeartbeat } from '#broker/protocol/generated/consumer-group-heartbeat'
import { heartbeat } from '#broker/protocol/generated/heartbeat'
import { joinGroup } from '#broker/protocol/generated/join-group'
import { leaveGroup } from '#broker/protocol/generated/leave-group'
import { syncGroup } from '#broker/protocol/generated/sync-group'
import { createTopic, waitForGroupLog } from '../fixtures.ts'
import { waitUntil } from '../peer.ts'
import type { Action, Sequence, Theme, Topic } from '../sequence.ts'
import { createGroupActions } from './group-actions.ts'

interface Member {
  epoch: number
  previousEpoch: number
  assignment: unknown
}

const REBALANCE_TIMEOUT_MS = 300_000

export const consumerGroups: Theme = async (s) => {
  const topics = [await createTopic(s, 'a'), await createTopic(s, 'b')] as const
  const groupId = s.name('group')
  const memberIds = s.mostly(['m1', 'm2', 'm3'], ['m1'])
  const hasStaticMembers = s.chance(0.4)
  const members = new Map<string, Member>()
  const pickSubscription = () =>
    s.mostly(
      [topics[0].name],
      topics.map(({ name }) => name),
      [topics[1].name],
      [s.name('unknown')],
      // Kafka can give all members the empty subscription of one.
      memberIds.length > 1 ? [s.name('unknown')] : [],
    )
  // The third member is the first after a restart.
  const instanceOf = (memberId: string) => (hasStaticMembers && memberId !== 'm2' ? 'instance' : null)

  const beat = async () => {
    const memberId = s.pick(memberIds)
    const member = members.get(memberId)
    const common = { groupId, memberId, instanceId: instanceOf(memberId) }
    const full = {
      rebalanceTimeoutMs: s.chance(0.95) ? REBALANCE_TIMEOUT_MS : -1,
      subscribedTopicNames: pickSubscription(),
      subscribedTopicRegex: s.chance(0.95) ? null : s.pick(['(', '']),
      serverAssignor:
        memberIds.length > 1
          ? s.pick([...Array<string>(15).fill('range'), 'none'])
          : s.pick([null, 'uniform', 'range']),
    }
    const createDraft = () => {
      if (member === undefined || s.chance(0.08))
        return { ...common, ...full, memberEpoch: 0, topicPartitions: [] }
      if (s.chance(0.15))
        return { ...common, memberEpoch: hasStaticMembers ? s.pick([-1, -2, -2]) : s.mostly(-1, -2) }
      const memberEpoch = s.mostly(member.epoch, member.previousEpoch, member.epoch + 1)
      return {
        ...common,
        ...(s.chance(0.25) && full),
        memberEpoch,
        topicPartitions: s.mostly(member.assignment, null, []),
      }
    }
    const keep = [
      ...(memberIds.length > 1 ? ['subscribedTopicNames[]'] : []),
      'memberId',
      'serverAssignor',
      'subscribedTopicRegex',
      'instanceId',
    ]
    const { request, response } = await s.ask(consumerGroupHeartbeat, createDraft(), { keep })
    if (response?.errorCode !== 0 || request.groupId !== groupId) return
    if (response.memberEpoch < 0) return void members.delete(memberId)
    const assignment = response.assignment?.topicPartitions
      .toSorted((left, right) =>
        String(s.aliases.get(left.topicId)).localeCompare(String(s.aliases.get(right.topicId))),
      )
      .map(({ topicId, partitions }) => ({
        topicId,
        partitions: partitions.toSorted((left, right) => left - right),
      }))
    members.set(memberId, {
      epoch: response.memberEpoch,
      previousEpoch: member?.epoch === response.memberEpoch ? member.previousEpoch : (member?.epoch ?? 1),
      assignment: assignment ?? member?.assignment ?? [],
    })
  }
  const pickMember = () => {
    const memberId = s.pick(memberIds)
    return { memberId, epoch: members.get(memberId)?.epoch ?? 1, instanceId: instanceOf(memberId) }
  }
  return [
    { api: consumerGroupHeartbeat, weight: 18, run: beat },
    { api: consumerGroupHeartbeat, run: () => subscribeToPattern(s) },
    ...(memberIds.length > 1 ? createClassicMemberActions(s, topics[0]) : []),
    ...createGroupActions(s, topics, pickMember),
    {
      api: heartbeat,
      run: () => {
        const { memberId, epoch } = pickMember()
        return s.ask(heartbeat, { groupId, memberId, generationId: epoch })
      },
    },
    {
      api: leaveGroup,
      run: () => {
        const { memberId, instanceId } = pickMember()
        return s.ask(leaveGroup, {
          groupId,
          memberId,
          members: [{ memberId: s.mostly(memberId, ''), groupInstanceId: instanceId }],
        })
      },
    },
  ]
}

async function subscribeToPattern(s: Sequence): Promise<void> {
  const member = { groupId: s.name(`other-group-${s.transcript.length}`), memberId: 'm1' }
  const subscribedTopicRegex = s.name(s.pick(['placed-.*', 'placed-[b-z]', '(?i)PLACED-A']))
  const options = { version: 1, keep: 'all', user: 'root' } as const
  const join = {
    ...member,
    rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS,
    subscribedTopicRegex,
    topicPartitions: [],
  }
  const { response } = await s.ask(consumerGroupHeartbeat, join, options)
  if (response?.errorCode !== 0) return
  await waitUntil('the pattern is resolved', async () => {
    const { groups } = await s.call(consumerGroupDescribe, { groupIds: [member.groupId] })
    return groups[0]?.groupEpoch !== response.memberEpoch
  })
  await s.ask(consumerGroupHeartbeat, { ...member, memberEpoch: response.memberEpoch }, options)
}

/** A member with the classic protocol. It is static, so that the range assignor sorts it by a known name. */
function createClassicMemberActions(s: Sequence, topic: Topic): Action[] {
  const member = { groupId: s.name('group'), memberId: '', groupInstanceId: 'classic' }
  const protocol = { protocolType: 'consumer', protocolName: 'range' }
  let [generationId, joinCount] = [0, 0]
  const join = async () => {
    const ownedPartitions = s.pick([[], [{ topic: topic.name, partitions: [0] }]])
    const metadata = encodeConsumerSubscription({ topics: [topic.name], ownedPartitions }, s.pick([1, 3]))
    const timeouts = { sessionTimeoutMs: REBALANCE_TIMEOUT_MS, rebalanceTimeoutMs: REBALANCE_TIMEOUT_MS }
    const request = {
      ...member,
      memberId: s.mostly(member.memberId, ''),
      ...timeouts,
      protocolType: s.mostly('consumer', 'connect'),
      protocols: [{ name: 'range', metadata }],
    }
    const { response } = await s.ask(joinGroup, request, { version: s.pick([5, 9]), keep: 'all' })
    await waitForGroupLog(s)
    if (response?.errorCode !== 0) return
    if (!s.aliases.has(response.memberId)) s.aliases.set(response.memberId, `classic member ${joinCount++}`)
    member.memberId = response.memberId
    generationId = response.generationId
  }
  const sync = () => {
    const assignment = encodeConsumerAssignment({
      assignedPartitions: [{ topic: topic.name, partitions: [0, 1] }],
    })
    return s.ask(
      syncGroup,
      { ...member, ...protocol, generationId, assignments: [{ memberId: member.memberId, assignment }] },
      { keep: ['assignments'] },
    )
  }
  if (s.isSweep || s.chance(0.6)) return []
  return [
    { api: joinGroup, weight: 4, run: join },
    { api: syncGroup, weight: 3, run: sync },
    { api: heartbeat, weight: 2, run: () => s.ask(heartbeat, { ...member, generationId }) },
  ]
}
