/**
 * Finds the start positions of a consumer: the committed offset or, if the group has no committed offset, the
 * start or end of the partition, or the first record at or after a time.
 */

import { partitionKey } from '../../base/index.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { clampInt64, EARLIEST_TIMESTAMP, KafkaError, LATEST_TIMESTAMP } from '../../protocol/index.ts'
import type { OffsetResult } from '../admin/admin.ts'
import { listOffsets } from '../admin/offsets-admin.ts'
import type { CallScope } from '../call-scope.ts'
import type { ClientCore } from '../client-core.ts'
import type { Isolation, TopicPartition } from '../client-types.ts'
import { errorFromCode, throwIfError } from '../failures.ts'
import { groupByTopic } from '../send-items.ts'
import type { AssignedPartition, AssignedPartitions } from './assigned-partitions.ts'
import type { CommittedPosition } from './consumer-types.ts'

/** First OffsetFetch version with a list of groups. */
const FIRST_VERSION_FOR_SEVERAL_GROUPS = 8
/** Last OffsetFetch version that identifies topics by name. */
const LAST_VERSION_BY_NAME = 9
/**
 * First OffsetFetch version with `requireStable`, which makes the request fail with a retriable error while a
 * transactional offset commit is pending.
 */
const FIRST_VERSION_WITH_REQUIRE_STABLE = 7

/** The consumer settings that determine start positions. */
export interface PositionOptions {
  readonly groupId: string | null
  readonly isolation: Isolation
  readonly autoOffsetReset: 'earliest' | 'latest' | 'none'
}

/**
 * Sets the position of every partition that has no position. Skips a partition if a revocation or a `seek` changes it
 * during the lookup. If a lookup fails, rejects with the first error, but keeps the positions that it has set.
 */
export async function findPositions(
  core: ClientCore,
  partitions: AssignedPartitions,
  options: PositionOptions & { readonly scope: CallScope },
): Promise<void> {
  const { scope } = options
  const partitionsWithoutPosition = partitions.assignedPartitions.filter(({ reader }) => reader === null)
  if (partitionsWithoutPosition.length === 0) return
  await core.metadata({ topics: [...new Set(partitionsWithoutPosition.map(({ topic }) => topic))] }, scope)
  const partitionsStartingAtCommit = partitionsWithoutPosition.filter(({ start }) => start === 'committed')
  if (partitionsStartingAtCommit.length > 0)
    await seekToCommittedOffsets(core, { partitions, partitionsToSeek: partitionsStartingAtCommit }, options)
  const partitionsToReset = partitionsWithoutPosition.filter(
    (partition) =>
      partition.reader === null && partitions.isAssigned(partition) && partition.start !== 'committed',
  )
  const seekCountsBefore = new Map(partitionsToReset.map((partition) => [partition, partition.seekCount]))
  const starts = partitionsToReset.map(({ topic, partition, start }) => ({ topic, partition, start }))
  const results = await findOffsets(core, starts, options)
  const refusedTopics = partitionsToReset.flatMap(({ topic, refusal }) => (refusal === null ? [] : topic))
  const cluster =
    refusedTopics.length === 0 ? null : await core.metadata({ topics: [...new Set(refusedTopics)] }, scope)
  let firstError: KafkaError | null = null
  for (const [index, { offset, error }] of results.entries()) {
    const partition = partitionsToReset[index]
    if (partition === undefined || seekCountsBefore.get(partition) !== partition.seekCount) continue
    if (!partitions.isAssigned(partition)) continue
    // Each replica applies retention by itself, so a later leader can still have the refused offset, and earlier ones.
    // A reset would return those records again, and an exactly-once copy would write them twice. So only the current
    // leader's refusal counts.
    const { refusal } = partition
    const leaderId = cluster?.topics.get(partition.topic)?.partitions[partition.partition]?.leaderId
    if (refusal !== null && leaderId !== undefined && leaderId !== refusal.leaderId)
      partitions.seek(partition, refusal.offset)
    else if (error === null) partitions.seek(partition, offset)
    else firstError ??= error
  }
  if (firstError !== null) throw firstError
}

/** Returns one result per partition. A partition without a record at or after the requested time starts at its end. */
async function findOffsets(
  core: ClientCore,
  starts: readonly Pick<AssignedPartition, 'topic' | 'partition' | 'start'>[],
  options: PositionOptions & { readonly scope: CallScope },
): Promise<OffsetResult[]> {
  // The ends are read before the times, so that a record that arrives between the two requests is not skipped.
  const bounds = await listOffsets(
    core,
    starts.map(({ start, ...partition }) => ({
      ...partition,
      timestampMs: start === 'earliest' ? EARLIEST_TIMESTAMP : LATEST_TIMESTAMP,
    })),
    options,
  )
  const timeQueries = starts.flatMap(({ start, ...partition }) =>
    typeof start === 'object' ? [{ ...partition, ...start }] : [],
  )
  const resultByKey = new Map(
    (await listOffsets(core, timeQueries, options)).map((result) => [partitionKey(result), result]),
  )
  return bounds.map((bound) => {
    const result = resultByKey.get(partitionKey(bound))
    return result !== undefined && (result.error !== null || result.offset >= 0) ? result : bound
  })
}

/** Seeks to the committed offsets. Uses `autoOffsetReset` for partitions that have no committed offset. */
async function seekToCommittedOffsets(
  core: ClientCore,
  selection: {
    readonly partitions: AssignedPartitions
    readonly partitionsToSeek: readonly AssignedPartition[]
  },
  options: PositionOptions & { readonly scope: CallScope },
): Promise<void> {
  const { groupId, autoOffsetReset, scope } = options
  const { partitions, partitionsToSeek } = selection
  const seekCountsBefore = new Map(partitionsToSeek.map((partition) => [partition, partition.seekCount]))
  const offsets =
    groupId === null
      ? new Map<string, CommittedPosition>()
      : await fetchCommittedOffsets(core, { groupId, partitions: partitionsToSeek }, scope)
  for (const partition of partitionsToSeek) {
    if (seekCountsBefore.get(partition) !== partition.seekCount || !partitions.isAssigned(partition)) continue
    const offset = offsets.get(partitionKey(partition))?.offset ?? -1
    if (offset >= 0) partitions.seek(partition, offset)
    else if (autoOffsetReset !== 'none') partitions.seek(partition, autoOffsetReset)
    else {
      throw new KafkaError(
        'OFFSET_OUT_OF_RANGE',
        `${partition.topic}-${partition.partition} has no committed offset, and autoOffsetReset is "none"`,
      )
    }
  }
}

/** Returns the committed offsets by partition key. Waits while a transaction that commits one of them is open. */
export function fetchCommittedOffsets(
  core: ClientCore,
  query: { readonly groupId: string; readonly partitions: readonly TopicPartition[] },
  scope: CallScope,
): Promise<Map<string, CommittedPosition>> {
  const { groupId, partitions } = query
  return core.coordinators.withCoordinator(groupId, scope, async (broker) => {
    const topics = groupByTopic(partitions).map(([name, items]) => ({
      name,
      partitionIndexes: items.map(({ partition }) => partition),
    }))
    const response = await core.request(
      offsetFetch,
      (version) => ({
        ...(version >= FIRST_VERSION_FOR_SEVERAL_GROUPS
          ? { groups: [{ groupId, topics }] }
          : { groupId, topics }),
        ...(version >= FIRST_VERSION_WITH_REQUIRE_STABLE ? { requireStable: true } : {}),
      }),
      { broker, scope, maxVersion: LAST_VERSION_BY_NAME },
    )
    const group = response.groups[0] ?? response
    throwIfError(group.errorCode)
    const offsets = new Map<string, CommittedPosition>()
    for (const { name, partitions: partitionResults } of group.topics) {
      for (const partitionResult of partitionResults) {
        const error = errorFromCode(partitionResult.errorCode)
        if (error !== null) throw error
        if (partitionResult.committedOffset < 0) continue
        offsets.set(partitionKey({ topic: name, partition: partitionResult.partitionIndex }), {
          offset: clampInt64(partitionResult.committedOffset),
          metadata: partitionResult.metadata ?? '',
        })
      }
    }
    return offsets
  })
}
