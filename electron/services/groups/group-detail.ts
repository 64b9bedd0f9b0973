/** Reads one group with its members, assignments, committed offsets and lag. */

import { type Clock, partitionKey } from '#broker/base'
import type { GroupDescription } from '#broker/client'
import { int64ToJson } from '#broker/protocol'
import { explainCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { withDoubt } from '#contract/figure'
import type { GroupDetail, GroupListing, GroupMember, GroupPartition } from '#contract/kafka/groups'
import { sumPartitionLags } from '#logic/health/lag'
import {
  type ClusterView,
  COORDINATOR_TIMEOUT_MS,
  computeLag,
  describeLoggedGroups,
  describeUnreadPartitions,
  explainLoggedLag,
  findLagParts,
  findSubscribedTopics,
  formatItemError,
  isLogged,
  listUncommitted,
  readGroupsWithOffsets,
  readRangesWith,
  readTopicsOf,
  withFollowers,
  withLoggedGroups,
} from '../../engines/cluster/index.ts'

/** The state that Kafka reports for a group that does not exist. */
const UNKNOWN_GROUP_STATE = 'Dead'

const KINDS_BY_GROUP_TYPE: Readonly<Record<string, GroupListing['kind']>> = {
  classic: 'classic',
  consumer: 'consumer',
  share: 'share',
  streams: 'streams',
}

/** Normalizes Kafka's group type. Old brokers return no type, because they have only classic groups. */
export function toGroupKind(groupType: string): GroupListing['kind'] {
  return groupType === '' ? 'classic' : (KINDS_BY_GROUP_TYPE[groupType.toLowerCase()] ?? 'unknown')
}

/** @throws AppError with code `not-found` if the group does not exist, or KafkaError if a request fails. */
export async function readGroup(
  client: ClusterView,
  groupId: string,
  context: { readonly clock: Clock; readonly signal: AbortSignal; readonly acceptsLog?: boolean },
): Promise<GroupDetail> {
  const { signal } = context
  const answers = await readGroupsWithOffsets(client, [groupId], {
    signal,
    timeoutMs: COORDINATOR_TIMEOUT_MS,
  })
  const [groupWithOffsets] = context.acceptsLog ? await withLoggedGroups(client, answers, context) : answers
  const whenChecked = client.findHidden(['topics'], signal)
  whenChecked.catch(() => {}) // it fails only after a cancellation, as the other reads do
  if (groupWithOffsets === undefined) throw new AppError('not-found', `Group ${groupId} does not exist.`)
  const { group, error, offsets } = groupWithOffsets
  if (error !== null) throw error
  if (group.state === UNKNOWN_GROUP_STATE && offsets.length === 0) {
    throw new AppError(
      'not-found',
      `Group ${groupId} does not exist. It may have been deleted, or its offsets may have expired.`,
    )
  }
  const ownersByPartition = groupMembersByPartition(group.members)
  const offsetsByKey = new Map(offsets.map((groupOffset) => [partitionKey(groupOffset), groupOffset]))
  const metadata = await readTopicsOf(client, [groupWithOffsets], signal)
  const uncommitted = listUncommitted(groupWithOffsets, metadata)
  const groupPartitions = [
    ...new Map([...offsets, ...uncommitted].map((row) => [partitionKey(row), row])),
  ].map(([key, { topic, partition }]) => ({ key, topic, partition }))
  const offsetRanges = await readRangesWith(withFollowers(client), groupPartitions, { metadata, signal })
  const subscribedTopics = findSubscribedTopics(group)
  const errors = groupPartitions.map(({ key, topic, partition }, index) => ({
    topic,
    partition,
    error: offsetsByKey.get(key)?.error ?? offsetRanges[index]?.end?.error ?? null,
  }))
  const partitions = groupPartitions
    .map(({ key, topic, partition }, index): GroupPartition => {
      const groupOffset = offsetsByKey.get(key)
      const { start, end } = offsetRanges[index] ?? {}
      const endOffset = end?.error === null ? end.offset : null
      return {
        topic,
        partition,
        committedOffset:
          groupOffset === undefined || groupOffset.offset === null ? null : int64ToJson(groupOffset.offset),
        startOffset: start?.error === null ? start.offset : null,
        endOffset,
        lagRecords: groupOffset === undefined ? null : computeLag(group, groupOffset, endOffset),
        metadata: groupOffset?.metadata ?? '',
        memberIds: ownersByPartition.get(key)?.memberIds ?? [],
        ...(subscribedTopics?.has(topic) === false && { isLeftOver: true }),
        error: formatItemError(errors[index]?.error ?? null),
      }
    })
    .sort((a, b) => (a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1))
  const nowMs = context.clock.nowMs()
  const caveats = await whenChecked
  return {
    groupId,
    state: group.state,
    ...(isLogged(groupWithOffsets) ? { kind: 'unknown', areMembersUnknown: true } : { kind: group.kind }),
    protocolType: group.protocolType,
    protocolName: group.protocolName,
    coordinatorId: group.coordinatorId,
    epochs: group.epochs,
    ...(group.topology && { topology: group.topology }),
    members: group.members.map((member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      clientId: member.clientId,
      host: member.clientHost.replace(/^\//, ''),
      assignments: copyAssignment(member.assignment),
      ...(member.tasks && { tasks: member.tasks }),
      modern:
        member.modern === null
          ? null
          : {
              ...member.modern,
              target: copyAssignment(member.modern.targetAssignment),
              subscribedTopics: [...member.modern.subscribedTopics],
            },
    })),
    partitions:
      group.kind === 'share'
        ? partitions
        : await withLagParts(client, partitions, {
            isStanding: group.members.length === 0 && !isLogged(groupWithOffsets),
            nowMs,
            signal,
          }),
    lag: withDoubt(
      sumPartitionLags(partitions, nowMs),
      'atLeast',
      explainLoggedLag(groupWithOffsets) ?? explainCaveats(caveats, 'topics'),
    ),
    caveats: [
      ...caveats,
      ...describeLoggedGroups([groupWithOffsets]),
      ...describeUnreadPartitions('offsets', errors),
    ],
    sampledAtMs: nowMs,
  }
}

/** Adds what the lag of each partition consists of. */
async function withLagParts(
  client: ClusterView,
  partitions: readonly GroupPartition[],
  options: { readonly isStanding: boolean; readonly nowMs: number; readonly signal: AbortSignal },
): Promise<GroupPartition[]> {
  const positions = partitions.flatMap(({ topic, partition, startOffset, endOffset, lagRecords }) =>
    startOffset === null || endOffset === null || lagRecords === null || lagRecords === 0
      ? []
      : {
          topic,
          partition,
          startOffset,
          endOffset,
          committedOffset: endOffset - lagRecords,
          isStanding: options.isStanding,
        },
  )
  const parts = await findLagParts(client, positions, options)
  const partsByKey = new Map(positions.map((position, index) => [partitionKey(position), parts[index]]))
  return partitions.map((row) => {
    const { deletedCount = 0, emptyCount = 0 } = partsByKey.get(partitionKey(row)) ?? {}
    return { ...row, ...(deletedCount > 0 && { deletedCount }), ...(emptyCount > 0 && { emptyCount }) }
  })
}

/** Returns the members that are assigned to each partition. A partition has several members only in a share group. */
function groupMembersByPartition(members: GroupDescription['members']) {
  const ownersByPartition = new Map<string, { topic: string; partition: number; memberIds: string[] }>()
  for (const { memberId, assignment } of members) {
    for (const { topic, partitions } of assignment) {
      for (const partition of partitions) {
        const key = partitionKey({ topic, partition })
        const partitionOwners = ownersByPartition.get(key) ?? { topic, partition, memberIds: [] }
        partitionOwners.memberIds.push(memberId)
        ownersByPartition.set(key, partitionOwners)
      }
    }
  }
  return ownersByPartition
}

function copyAssignment(
  assignment: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): GroupMember['assignments'] {
  return assignment.map(({ topic, partitions }) => ({ topic, partitions: [...partitions] }))
}
