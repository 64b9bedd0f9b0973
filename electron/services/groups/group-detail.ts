/** One group with its members, assignments, committed offsets and lag. */

import type { GroupDescription, KafkaClient } from '#broker'
import type { Clock } from '#broker/base/clock'
import { int64ToJson } from '#broker/base/int64'
import { AppError } from '#contract/errors'
import type { GroupDetail, GroupListing, GroupMember, GroupPartition } from '#contract/groups'
import { rowError } from '../cluster-access.ts'
import { COORDINATOR_TIMEOUT_MS, lagAt, readGroupsWithOffsets, sumOfLags } from '../group-offsets.ts'
import { partitionKey, readBounds } from '../read-offsets.ts'

/** Kafka returns `Dead` for an unknown group. */
const UNKNOWN_GROUP_STATE = 'Dead'

const KINDS: Readonly<Record<string, GroupListing['kind']>> = {
  classic: 'classic',
  consumer: 'consumer',
  share: 'share',
  streams: 'streams',
}

/** Normalizes Kafka's group type. Old brokers return no type, because they have only classic groups. */
export function kindOf(groupType: string): GroupListing['kind'] {
  return groupType === '' ? 'classic' : (KINDS[groupType.toLowerCase()] ?? 'unknown')
}

/** @throws AppError not-found; KafkaError. */
export async function readGroup(
  client: KafkaClient,
  groupId: string,
  context: { readonly clock: Clock; readonly signal: AbortSignal },
): Promise<GroupDetail> {
  const { signal } = context
  const [groupsWithOffsets] = await readGroupsWithOffsets(client, [groupId], {
    signal,
    timeoutMs: COORDINATOR_TIMEOUT_MS,
  })
  if (groupsWithOffsets === undefined) throw new AppError('not-found', `Group ${groupId} does not exist.`)
  const { group, error, offsets } = groupsWithOffsets
  if (error !== null) throw error
  if (group.state === UNKNOWN_GROUP_STATE && offsets.length === 0) {
    throw new AppError(
      'not-found',
      `Group ${groupId} does not exist. It may have been deleted, or its offsets may have expired.`,
    )
  }
  const owners = ownersOf(group.members)
  const offsetsByKey = new Map(offsets.map((one) => [partitionKey(one), one]))
  const requested = [...new Set([...owners.keys(), ...offsetsByKey.keys()])].map((key) => {
    const { topic, partition } = owners.get(key) ?? offsetsByKey.get(key) ?? { topic: '', partition: 0 }
    return { key, topic, partition }
  })
  const bounds = await readBounds(client, requested, signal)
  const partitions = requested
    .map(({ key, topic, partition }, index): GroupPartition => {
      const groupOffset = offsetsByKey.get(key)
      const { start, end } = bounds[index] ?? {}
      const endOffset = end?.error === null ? end.offset : null
      return {
        topic,
        partition,
        committedOffset:
          groupOffset === undefined || groupOffset.offset === null ? null : int64ToJson(groupOffset.offset),
        startOffset: start?.error === null ? start.offset : null,
        endOffset,
        lagRecords: groupOffset === undefined ? null : lagAt(group, groupOffset, endOffset),
        metadata: groupOffset?.metadata ?? '',
        memberIds: owners.get(key)?.memberIds ?? [],
        error: rowError(groupOffset?.error ?? end?.error ?? null),
      }
    })
    .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1))
  return {
    groupId,
    state: group.state,
    kind: group.kind,
    protocolType: group.protocolType,
    protocolName: group.protocolName,
    coordinatorId: group.coordinatorId,
    epochs: group.epochs,
    members: group.members.map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      clientId: member.clientId,
      host: member.clientHost.replace(/^\//, ''),
      assignments: assignmentsOf(member.assignment),
      modern:
        member.modern === null
          ? null
          : {
              ...member.modern,
              target: assignmentsOf(member.modern.target),
              subscribedTopics: [...member.modern.subscribedTopics],
            },
    })),
    partitions,
    lagRecords: sumOfLags(partitions.map(({ lagRecords }) => lagRecords)).lagRecords,
    sampledAtMs: context.clock.nowMs(),
  }
}

/** Returns the members by partition. A partition has several members only in a share group. */
function ownersOf(members: GroupDescription['members']) {
  const owners = new Map<string, { topic: string; partition: number; memberIds: string[] }>()
  for (const { memberId, assignment } of members) {
    for (const { topic, partitions } of assignment) {
      for (const partition of partitions) {
        const key = partitionKey({ topic, partition })
        const owner = owners.get(key) ?? { topic, partition, memberIds: [] }
        owner.memberIds.push(memberId)
        owners.set(key, owner)
      }
    }
  }
  return owners
}

function assignmentsOf(
  assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): GroupMember['assignments'] {
  return assignment.map(({ topic, partitions }) => ({ topic, partitions: [...partitions] }))
}
