/** Finds the partitions that belong to a group, but in which it has no offset. Kafka's lag leaves them out. */
import type { ClusterMetadata, GroupDescription, KafkaClient, TopicPartition } from '#broker'
import { partitionKey } from '#broker/base/partition-key'
import { countLogOffsets } from '#contract/logic/lag'
import type { GroupOffset } from './group-offsets.ts'
import { readStartAndEndOffsets } from './read-offsets.ts'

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

/**
 * Returns for each group those of `listUncommitted` that can hold records. With `known`, the end offsets and metadata of
 * the caller save requests.
 */
export async function readUncommitted(
  client: KafkaClient,
  groups: readonly GroupOffsets[],
  {
    known,
    signal,
  }: {
    readonly known?: { readonly metadata: ClusterMetadata; readonly endOffsets: ReadonlyMap<string, number> }
    readonly signal: AbortSignal
  },
): Promise<UncommittedPartition[][]> {
  const metadata = known?.metadata ?? (await readTopicsOf(client, groups, signal))
  const lists = groups.map((group) =>
    listUncommitted(group, metadata).filter((row) => known?.endOffsets.get(partitionKey(row)) !== 0),
  )
  const partitions = [...new Map(lists.flat().map((row) => [partitionKey(row), row])).values()]
  const bounds = await readStartAndEndOffsets(client, partitions, signal)
  const boundsByKey = new Map(partitions.map((row, index) => [partitionKey(row), bounds[index]]))
  return lists.map((list) =>
    list
      .map((row) => {
        const { start, end } = boundsByKey.get(partitionKey(row)) ?? {}
        return {
          ...row,
          startOffset: start?.error === null ? start.offset : null,
          endOffset: end?.error === null ? end.offset : null,
        }
      })
      .filter((row) => countLogOffsets(row) !== 0),
  )
}
