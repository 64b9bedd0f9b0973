/**
 * A classic group with at most two members; with more, Kafka would choose the next leader by chance. Every action
 * completes the joins that it has caused, so no response depends on a timeout.
 */

import { encodeConsumerAssignment, encodeConsumerSubscription } from '#broker/protocol/consumer-protocol'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { heartbeat } from '#broker/protocol/generated/heartbeat'
import { joinGroup } from '#broker/protocol/generated/join-group'
import { leaveGroup } from '#broker/protocol/generated/leave-group'
import { syncGroup } from '#broker/protocol/generated/sync-group'
import { errorCode } from '#broker/protocol/kafka-error'
import { createTopic, waitForGroupLog } from '../fixtures.ts'
import { waitUntil } from '../peer.ts'
import type { Message } from '../request-shapes.ts'
import type { Theme } from '../sequence.ts'
import { createGroupActions } from './group-actions.ts'

interface Member {
  readonly memberId: string
  readonly instanceId: string | null
  readonly join: Message
  readonly version: number
}

const SESSION_TIMEOUT_MS = 300_000

export const classicGroups: Theme = async (s) => {
  const topics = [await createTopic(s, 'a'), await createTopic(s, 'b')] as const
  const groupId = s.name('group')
  const members = new Map<string, Member>()
  let [generationId, leaderId, joinCount] = [0, '', 0]
  const readGroup = async () => (await s.call(describeGroups, { groups: [groupId] })).groups[0]
  const pickMember = () => members.get(s.pick(['a', 'b'])) ?? [...members.values()][0]
  const identify = (member = pickMember()) => ({
    groupId,
    generationId,
    memberId: member?.memberId ?? '',
    groupInstanceId: member?.instanceId ?? null,
  })

  const sendJoin = async (
    slot: string,
    draft: Message,
    options: { version: number; keep: string[] | 'all' },
  ): Promise<void> => {
    const { request, response } = await s.ask(joinGroup, draft, { ...options, channel: slot })
    if (response === null) return
    const { memberId } = response
    if (memberId !== '' && !s.aliases.has(memberId))
      s.aliases.set(memberId, `member ${slot} of join ${joinCount}`)
    if (response.errorCode === errorCode('MEMBER_ID_REQUIRED'))
      return sendJoin(slot, { ...request, memberId }, { ...options, keep: 'all' })
    if (response.errorCode !== 0) return
    members.set(slot, {
      memberId,
      instanceId: request.groupInstanceId,
      join: { ...request, memberId },
      version: options.version,
    })
    ;[generationId, leaderId] = [response.generationId, response.leader]
  }
  /** Looks at the group during a rebalance, and then lets the member in `slot` join again. */
  const rejoin = async (slot: string, member: Member) => {
    await s.ask(heartbeat, identify(member), { keep: 'all' })
    await s.ask(describeGroups, { groups: [groupId] }, { keep: 'all' })
    s.user = 'root'
    await sendJoin(slot, member.join, { version: member.version, keep: 'all' })
  }

  const join = async () => {
    joinCount += 1
    const [slot, otherSlot] = s.pick([
      ['a', 'b'],
      ['b', 'a'],
    ] as const)
    const [member, other] = [members.get(slot), members.get(otherSlot)]
    const isStatic = member === undefined ? s.chance(0.4) : member.instanceId !== null
    const version = s.versionOf(joinGroup)
    const isRestart = isStatic && version >= 5 && s.chance(0.5)
    const metadata = encodeConsumerSubscription({ topics: [s.mostly(...topics).name] }, 0)
    const draft = {
      groupId,
      sessionTimeoutMs: s.chance(0.9) ? SESSION_TIMEOUT_MS : s.pick([5_999, 1_800_001]),
      rebalanceTimeoutMs: SESSION_TIMEOUT_MS,
      memberId: s.chance(0.9) ? (isRestart ? '' : (member?.memberId ?? '')) : 'stranger',
      groupInstanceId: isStatic ? `instance-${slot}` : null,
      protocolType: 'consumer',
      protocols: s.mostly(['range'], ['range', 'sticky'], ['sticky'], []).map((name) => ({ name, metadata })),
    }
    let isDone = false
    // Kafka may never respond if a member repeats a protocol.
    const joined = sendJoin(slot, draft, {
      version,
      keep: ['groupId', 'memberId', 'groupInstanceId', 'protocols[]'],
    }).finally(() => (isDone = true))
    if (other !== undefined) {
      await waitUntil(
        'the join ends or waits',
        async () => isDone || (await readGroup())?.groupState === 'PreparingRebalance',
      )
      if (!isDone) await rejoin(otherSlot, other)
    }
    await joined
    await waitForGroupLog(s)
    // A static member that joined with an old version is still static.
    const joinedMember = members.get(slot)
    if (member !== undefined && joinedMember !== undefined)
      members.set(slot, { ...joinedMember, instanceId: member.instanceId })
  }
  const sync = async () => {
    // A follower would wait for the leader.
    const isAwaited = (await readGroup())?.groupState === 'CompletingRebalance'
    const member = isAwaited
      ? [...members.values()].find(({ memberId }) => memberId === leaderId)
      : pickMember()
    const assignments = [...members]
      .sort(([left], [right]) => left.localeCompare(right))
      .map(([slot, { memberId }]) => ({
        memberId,
        assignment: encodeConsumerAssignment(
          { assignedPartitions: [{ topic: topics[0].name, partitions: [slot === 'a' ? 0 : 1] }] },
          0,
        ),
      }))
    await s.ask(syncGroup, {
      ...identify(member),
      protocolType: 'consumer',
      protocolName: 'range',
      assignments,
    })
  }
  const leave = async () => {
    const { memberId, groupInstanceId } = identify()
    await s.ask(leaveGroup, { groupId, memberId, members: [{ memberId, groupInstanceId }] })
    const group = await readGroup()
    for (const [slot, member] of members)
      if (!group?.members.some((each) => each.memberId === member.memberId)) members.delete(slot)
    if (group?.groupState === 'PreparingRebalance')
      for (const [slot, member] of members) await rejoin(slot, member)
  }
  return [
    { api: joinGroup, weight: 7, run: join },
    { api: syncGroup, weight: 5, run: sync },
    { api: heartbeat, weight: 2, run: () => s.ask(heartbeat, identify()) },
    ...createGroupActions(s, topics, () => {
      const member = pickMember()
      return member && { ...member, epoch: generationId }
    }),
    { api: leaveGroup, weight: 2, run: leave },
  ]
}
