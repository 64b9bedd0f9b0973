/** Finds the partitions that belong to a group, but in which it has no offset. Kafka's lag leaves them out. */
import type { ClusterMetadata, GroupDescription, KafkaClient, TopicPartition } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import { countLogOffsets } from '#contract/logic/health/lag'
import type { GroupOffset } from './group-offsets.ts'
import { readEndOffsetsWith, readStartOffsetsWith } from './read-offsets.ts'

/** The offsets are null if they could not be read. */
export interface UncommittedPartition extends TopicPartition {
  readonly startOffset: number | null
  readonly endOffset: number | null
}

interface GroupOffsets {
  readonly group: Pick<GroupDescription, 'members'>
  readonly offsets: readonly GroupOffset[]
}

/** Returns the metadata that `listUncommitted` needs. */
export function readTopicsOf(client: KafkaClient, groups: readonly GroupOffsets[], signal: AbortSignal) {
  const topics = new Set(groups.flatMap(({ offsets }) => offsets.map(({ topic }) => topic)))
  return client.metadata({ topics: [...topics], signal })
}

/** Returns the partitions without an offset that are assigned to a member, or belong to a topic with an offset. */
export function listUncommitted(
  { group, offsets }: GroupOffsets,
  { topics }: ClusterMetadata,
): TopicPartition[] {
  const committed = offsets.filter(({ offset }) => offset !== null)
  const candidates = [
    ...group.members
      .flatMap(({ assignment }) => assignment)
      .flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition }))),
    ...[...new Set(committed.map(({ topic }) => topic))].flatMap((topic) =>
      (topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
    ),
  ]
  const byKey = new Map(candidates.map((row) => [partitionKey(row), row]))
  for (const row of committed) byKey.delete(partitionKey(row))
  return [...byKey.values()]
}

/** Reads the end offsets of all partitions of the groups, and what `readUncommitted` returns. */
export async function readLogEnds(client: KafkaClient, groups: readonly GroupOffsets[], signal: AbortSignal) {
  const topics = new Set(
    groups.flatMap(({ group, offsets }) =>
      [...offsets, ...group.members.flatMap(({ assignment }) => assignment)].map(({ topic }) => topic),
    ),
  )
  if (topics.size === 0) return { endOffsets: new Map<string, number>(), uncommitted: groups.map(() => []) }
  const metadata = await client.metadata({ topics: [...topics], fresh: true, signal })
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

function unique(partitions: readonly TopicPartition[]): TopicPartition[] {
  return [...new Map(partitions.map((row) => [partitionKey(row), row])).values()]
}
