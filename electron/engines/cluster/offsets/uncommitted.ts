/** Finds the partitions that belong to a group, but in which it has no offset. Kafka's lag leaves them out. */

import { partitionKey } from '#broker/base'
import type { ClusterMetadata, KafkaClient, TopicPartition } from '#broker/client'
import { countLogOffsets } from '#logic/health/lag'
import type { GroupOffset } from './group-offsets.ts'
import { readEndOffsetsWith, readStartOffsetsWith } from './read-offsets.ts'
import { findSubscribedTopics, listMemberTopics, type Subscriber } from './subscriptions.ts'

/** The offsets are null if they could not be read. */
export interface UncommittedPartition extends TopicPartition {
  readonly startOffset: number | null
  readonly endOffset: number | null
}

export interface GroupOffsets {
  readonly group: Subscriber
  readonly offsets: readonly GroupOffset[]
  /** The topics that the group reads according to a source other than its members, such as the config of a sink. */
  readonly configuredTopics?: readonly string[]
  /** Limits the result to one topic. */
  readonly topic?: string
}

/** Returns the metadata that `listUncommitted` needs. */
export function readTopicsOf(client: KafkaClient, groups: readonly GroupOffsets[], signal: AbortSignal) {
  return client.metadata({ topics: listTopics(groups), fresh: true, signal })
}

/** Returns the partitions without an offset of the topics that the group reads, or may read. */
export function listUncommitted(entry: GroupOffsets, { topics }: ClusterMetadata): TopicPartition[] {
  const { group, offsets } = entry
  const committed = offsets.filter(({ offset }) => offset !== null)
  const names = listTopics([{ ...entry, offsets: findSubscribedTopics(group) === null ? committed : [] }])
  const candidates = [
    ...group.members
      .flatMap(({ assignment }) => assignment)
      .flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition }))),
    ...names.flatMap((topic) =>
      (topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
    ),
  ]
  const byKey = new Map(candidates.map((row) => [partitionKey(row), row]))
  for (const row of committed) byKey.delete(partitionKey(row))
  return [...byKey.values()]
}

/** Reads the end offsets of all partitions of the groups, and what `readUncommitted` returns. */
export async function readLogEnds(client: KafkaClient, groups: readonly GroupOffsets[], signal: AbortSignal) {
  const topics = listTopics(groups)
  if (topics.length === 0) return { endOffsets: new Map<string, number>(), uncommitted: groups.map(() => []) }
  const metadata = await client.metadata({ topics, fresh: true, signal })
  const partitions = unique(
    groups.flatMap((group) => [...group.offsets, ...listUncommitted(group, metadata)]),
  )
  const endOffsets = await readEndOffsetsWith(client, partitions, { metadata, signal })
  return { endOffsets, uncommitted: await readUncommitted(client, groups, { metadata, endOffsets, signal }) }
}

/** Returns for each group those of `listUncommitted` that can hold records. It asks only for their log starts. */
export async function readUncommitted(
  client: KafkaClient,
  groups: readonly GroupOffsets[],
  {
    metadata,
    endOffsets,
    signal,
  }: {
    readonly metadata: ClusterMetadata
    readonly endOffsets: ReadonlyMap<string, number>
    readonly signal: AbortSignal
  },
): Promise<UncommittedPartition[][]> {
  const lists = groups.map((group) =>
    listUncommitted(group, metadata).filter((row) => endOffsets.get(partitionKey(row)) !== 0),
  )
  const startOffsets = await readStartOffsetsWith(client, unique(lists.flat()), { metadata, signal })
  return lists.map((list) =>
    list
      .map((row) => ({
        ...row,
        startOffset: startOffsets.get(partitionKey(row)) ?? null,
        endOffset: endOffsets.get(partitionKey(row)) ?? null,
      }))
      .filter((row) => countLogOffsets(row) !== 0),
  )
}

function listTopics(groups: readonly GroupOffsets[]): string[] {
  const names = groups.flatMap(({ group, offsets, configuredTopics = [], topic: only }) =>
    [
      ...offsets.map(({ topic }) => topic),
      ...group.members.flatMap(listMemberTopics),
      ...configuredTopics,
    ].filter((topic) => only === undefined || topic === only),
  )
  return [...new Set(names)]
}

function unique(partitions: readonly TopicPartition[]): TopicPartition[] {
  return [...new Map(partitions.map((row) => [partitionKey(row), row])).values()]
}
