/** Reads what the waits need to know of a group. */

import {
  type ClusterMetadata,
  type GroupDescription,
  type KafkaClient,
  type TopicPartition,
  throwFirstError,
} from '#broker/client'
import { formatNames, plural } from '#broker/data'
import { decodeSubscribedTopics } from '#broker/protocol'
import { describeGroups } from '#broker/protocol/generated/describe-groups'
import { compileTopicRegex } from '#broker/server'
import { AppError } from '#contract/errors'
import { runOnBrokers, type TestCluster } from './test-cluster.ts'

export const MAX_NAMED_ITEMS = 10

export type Place = TopicPartition & { readonly clientId: string; readonly memberId: string }

/** @throws AppError with code `not-found`. */
export async function describeGroup(
  { admin }: KafkaClient,
  groupId: string,
  signal: AbortSignal,
): Promise<GroupDescription> {
  const ids = (await admin.listGroups({ signal })).groups.map((group) => group.groupId)
  const [group] = ids.includes(groupId)
    ? throwFirstError(await admin.describeGroups([groupId], { signal }))
    : []
  if (group !== undefined) return group
  throw new AppError('not-found', `It does not exist. The groups are: ${formatNames(ids)}.`)
}

/**
 * Returns the existing topics that the members have or subscribe to. A member of a classic group resolves its pattern
 * itself, so a new topic appears only after that member has noticed it.
 */
export async function listTopicsOf(
  kafka: KafkaClient,
  group: GroupDescription,
  { metadata, signal }: { readonly metadata: ClusterMetadata; readonly signal: AbortSignal },
): Promise<string[]> {
  const names = new Set([
    ...listAssigned(group).map(({ topic }) => topic),
    ...group.members.flatMap(({ modern }) => modern?.subscribedTopics ?? []),
  ])
  if (group.kind === 'classic' && group.protocolType === 'consumer' && group.members.length > 0) {
    const { groups } = await kafka.send(
      describeGroups,
      { groups: [group.groupId] },
      { broker: group.coordinatorId, signal },
    )
    for (const { memberMetadata } of groups.flatMap(({ members }) => members))
      if (memberMetadata.length > 0)
        for (const name of decodeSubscribedTopics(memberMetadata)) names.add(name)
  }
  const patterns = group.members.flatMap(({ modern }) => modern?.subscribedRegex ?? []).map(compileTopicRegex)
  return [...metadata.topics.values()]
    .filter(
      ({ name, isInternal }) =>
        names.has(name) || (!isInternal && patterns.some((each) => each.matches(name))),
    )
    .map(({ name }) => name)
}

/** Returns the committed offsets, or the start offsets of a share group. The first entry of a partition counts. */
export async function listCommits(
  { cluster, kafka: { admin } }: TestCluster,
  { groupId, kind }: GroupDescription,
  signal: AbortSignal,
) {
  if (kind !== 'share')
    return throwFirstError(await admin.listGroupOffsets([groupId], { signal })).flatMap(
      ({ partitions }) => partitions,
    )
  const { sharePartitions = [] } = await runOnBrokers(cluster, { name: 'list-readers', groupId })
  const stored = throwFirstError(await admin.listShareGroupOffsets([groupId], { signal }))
    .flatMap(({ partitions }) => partitions)
    .map(({ topic, partition, startOffset }) => ({ topic, partition, offset: startOffset }))
  return [...sharePartitions, ...stored]
}

export function listAssigned({ members }: GroupDescription): Place[] {
  return members.flatMap(({ clientId, memberId, assignment }) =>
    assignment.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition, clientId, memberId })),
    ),
  )
}

export function describeState({ state, members }: GroupDescription): string {
  return `It is ${state}, with ${plural(members.length, 'member')}.`
}

export function joinSentences(sentences: readonly string[]): string | null {
  return sentences.slice(0, MAX_NAMED_ITEMS).join(' ') || null
}
