/**
 * Reads the position of a group in every partition of its topics. Here, a position consists of the committed offset,
 * the log start offset and the log end offset.
 */

import { partitionKey } from '#broker/base'
import type { ClusterMetadata, GroupDescription, KafkaClient } from '#broker/client'
import { type Int64, KafkaError } from '#broker/protocol'
import { COORDINATOR_TIMEOUT_MS, readGroupsWithOffsets } from './group-offsets.ts'
import { readRangesWith, toLeaderErrors } from './read-offsets.ts'

export interface TopicPartition {
  readonly topic: string
  readonly partition: number
}

/** The offset of a group in one partition, and the log start and end offsets of that partition. */
export interface GroupPosition extends TopicPartition {
  /** The committed offset, or the start offset of a share group. Null if the group has no offset for the partition. */
  readonly committedOffset: Int64 | null
  readonly metadata: string
  /** Null when the partition cannot be read; `error` has the reason. */
  readonly startOffset: number | null
  readonly endOffset: number | null
  readonly error: KafkaError | null
}

export interface GroupState {
  readonly isShareGroup: boolean
  readonly isStreamsGroup?: boolean
  /** False if only tools, or consumers that assign partitions themselves, have committed. */
  readonly hasHadMembers?: boolean
  /** Empty for a group that does not exist. */
  readonly members: GroupDescription['members']
  /** Sorted by topic, then partition. */
  readonly positions: readonly GroupPosition[]
}

/** Kafka reports an unknown group with this error, or with the state `Dead`. */
const MISSING_GROUP_ERROR = 'GROUP_ID_NOT_FOUND'

/**
 * Returns the group's position in every partition of its topics. A topic is included if the group has committed offsets
 * or assignments for the topic, or if the topic is listed in `topics` or `additionalPartitions`. An unknown group has
 * no members and no offsets.
 * @throws KafkaError.
 */
export async function readPositions(
  client: KafkaClient,
  {
    groupId,
    topics = [],
    additionalPartitions,
    omitsRanges = false,
    onOffsetsRead,
  }: {
    readonly groupId: string
    readonly topics?: readonly string[]
    readonly additionalPartitions: readonly TopicPartition[]
    /** True to leave the log start and end offsets null, which saves a round trip. */
    readonly omitsRanges?: boolean
    /** Called when the group's offsets have arrived, before its partitions are read. */
    readonly onOffsetsRead?: (() => void) | undefined
  },
  signal: AbortSignal,
): Promise<GroupState> {
  const readTopics = (names: ReadonlySet<string>) =>
    client.metadata({ topics: [...names], fresh: true, signal })
  // A change usually names all topics of its group, and reading them at once saves a round trip.
  const namedTopics = new Set([...topics, ...additionalPartitions.map(({ topic }) => topic)])
  const [[groupResult], namedMetadata] = await Promise.all([
    readGroupsWithOffsets(client, [groupId], { signal, timeoutMs: COORDINATOR_TIMEOUT_MS }),
    readTopics(namedTopics),
  ])
  if (groupResult === undefined) throw new KafkaError('UNKNOWN_SERVER_ERROR')
  if (groupResult.error !== null && groupResult.error.errorName !== MISSING_GROUP_ERROR)
    throw groupResult.error
  onOffsetsRead?.()
  const { members, kind, topology, protocolType } = groupResult.group
  const offsetByKey = new Map(groupResult.offsets.map((offset) => [partitionKey(offset), offset]))
  const allTopics = new Set([
    ...namedTopics,
    ...(topology?.subtopologies.flatMap(({ sourceTopics }) => sourceTopics) ?? []),
    ...groupResult.offsets.map(({ topic }) => topic),
    ...members.flatMap(({ assignment }) => assignment.map(({ topic }) => topic)),
  ])
  const metadata = allTopics.size === namedTopics.size ? namedMetadata : await readTopics(allTopics)
  const partitions = listPartitions(metadata, [...groupResult.offsets, ...additionalPartitions])
  const bounds = omitsRanges ? [] : await readRangesWith(client, partitions, { metadata, signal })
  const leaderErrors = omitsRanges ? toLeaderErrors(metadata, partitions) : []
  const positions = partitions.map(({ topic, partition }, index): GroupPosition => {
    const offsetEntry = offsetByKey.get(partitionKey({ topic, partition }))
    const { start, end } = bounds[index] ?? {}
    const error = offsetEntry?.error ?? start?.error ?? end?.error ?? leaderErrors[index] ?? null
    return {
      topic,
      partition,
      committedOffset: offsetEntry?.offset ?? null,
      metadata: offsetEntry?.metadata ?? '',
      startOffset: start?.error === null ? start.offset : null,
      endOffset: end?.error === null ? end.offset : null,
      error,
    }
  })
  return {
    isShareGroup: kind === 'share',
    isStreamsGroup: kind === 'streams',
    hasHadMembers: kind !== 'classic' || protocolType !== '',
    members,
    positions,
  }
}

/** Returns all partitions of the topics, plus `knownPartitions`, which can belong to deleted topics. */
function listPartitions(
  metadata: ClusterMetadata,
  knownPartitions: readonly TopicPartition[],
): readonly TopicPartition[] {
  const existingPartitions = [...metadata.topics].flatMap(([topic, { partitions }]) =>
    partitions.map(({ partition }) => ({ topic, partition })),
  )
  const partitionByKey = new Map(
    [...knownPartitions, ...existingPartitions].map(({ topic, partition }) => [
      partitionKey({ topic, partition }),
      { topic, partition },
    ]),
  )
  return [...partitionByKey.values()].sort(
    (a, b) => (a.topic < b.topic ? -1 : a.topic > b.topic ? 1 : 0) || a.partition - b.partition,
  )
}
