/** Reads the committed offset and the log bounds of every partition that a group can read. */
import { type GroupDescription, type KafkaClient, KafkaError } from '#broker'
import type { Int64 } from '#broker/base/int64'
import { COORDINATOR_TIMEOUT_MS, readGroupsWithOffsets } from '../group-offsets.ts'
import { partitionKey, readBounds } from '../read-offsets.ts'

export interface TopicPartition {
  readonly topic: string
  readonly partition: number
}

/** A partition with the offset of the group. */
export interface GroupPosition extends TopicPartition {
  /** The committed offset, or the start offset of a share group; null without one. */
  readonly committedOffset: Int64 | null
  readonly metadata: string
  /** Null when the partition cannot be read; `error` has the reason. */
  readonly startOffset: number | null
  readonly endOffset: number | null
  readonly error: KafkaError | null
}

export interface GroupPositions {
  readonly isShareGroup: boolean
  /** Empty for a group that does not exist. */
  readonly members: GroupDescription['members']
  /** Sorted by topic, then partition. */
  readonly positions: readonly GroupPosition[]
}

/** Kafka reports an unknown group with this error, or with the state Dead. */
const MISSING_GROUP = 'GROUP_ID_NOT_FOUND'

/**
 * Returns the group's position in every partition of these topics: those with committed offsets or assignments, those
 * in `topics`, and those in `additionalPartitions`. An unknown group has no members and no offsets.
 * @throws KafkaError.
 */
export async function readPositions(
  client: KafkaClient,
  {
    groupId,
    topics = [],
    additionalPartitions,
  }: {
    readonly groupId: string
    readonly topics?: readonly string[]
    readonly additionalPartitions: readonly TopicPartition[]
  },
  signal: AbortSignal,
): Promise<GroupPositions> {
  const [found] = await readGroupsWithOffsets(client, [groupId], {
    signal,
    timeoutMs: COORDINATOR_TIMEOUT_MS,
  })
  if (found === undefined) throw new KafkaError('UNKNOWN_SERVER_ERROR')
  if (found.error !== null && found.error.errorName !== MISSING_GROUP) throw found.error
  const { members, kind } = found.group
  const offsetByKey = new Map(found.offsets.map((offset) => [partitionKey(offset), offset]))
  const allTopics = new Set([
    ...topics,
    ...found.offsets.map(({ topic }) => topic),
    ...members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)),
    ...additionalPartitions.map(({ topic }) => topic),
  ])
  const partitions = await partitionsOf(client, [...allTopics], {
    known: [...found.offsets, ...additionalPartitions],
    signal,
  })
  const bounds = await readBounds(client, partitions, signal)
  const positions = partitions.map(({ topic, partition }, index): GroupPosition => {
    const committed = offsetByKey.get(partitionKey({ topic, partition }))
    const { start, end } = bounds[index] ?? {}
    const error = committed?.error ?? start?.error ?? end?.error ?? null
    return {
      topic,
      partition,
      committedOffset: committed?.offset ?? null,
      metadata: committed?.metadata ?? '',
      startOffset: start?.error === null ? start.offset : null,
      endOffset: end?.error === null ? end.offset : null,
      error,
    }
  })
  return { isShareGroup: kind === 'share', members, positions }
}

/** All partitions of the topics. For a deleted topic, returns only the partitions that are already known. */
async function partitionsOf(
  client: KafkaClient,
  topics: readonly string[],
  { known, signal }: { readonly known: readonly TopicPartition[]; readonly signal: AbortSignal },
): Promise<readonly TopicPartition[]> {
  if (topics.length === 0) return []
  const metadata = await client.metadata({ topics, fresh: true, signal })
  const existing = topics.flatMap((topic) =>
    (metadata.topics.get(topic)?.partitions ?? []).map(({ partition }) => ({ topic, partition })),
  )
  const byKey = new Map(
    [...known, ...existing].map(({ topic, partition }) => [
      partitionKey({ topic, partition }),
      { topic, partition },
    ]),
  )
  return [...byKey.values()].sort(
    (a, b) => (a.topic < b.topic ? -1 : a.topic > b.topic ? 1 : 0) || a.partition - b.partition,
  )
}
