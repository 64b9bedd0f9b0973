/**
 * Reads groups and their offsets: start offsets for share groups, and committed offsets for all other groups.
 */

import type { CommittedOffset, GroupDescription, KafkaClient, ShareOffset } from '#broker/client'
import { clampInt64, type Int64, type KafkaError } from '#broker/protocol'

/** Timeout of requests to a group coordinator. It is long, because the request cannot be retried on another broker. */
export const COORDINATOR_TIMEOUT_MS = 10_000

export interface GroupOffset {
  readonly topic: string
  readonly partition: number
  /** The committed offset, or the start offset of a share group. Null if there is none. */
  readonly offset: Int64 | null
  /** The lag of a share group as the broker reports it; null for other groups. */
  readonly reportedLag: number | null
  readonly metadata: string
  readonly error: KafkaError | null
}

export interface GroupWithOffsets {
  readonly group: GroupDescription
  /** The error from describing the group or from fetching its offsets. */
  readonly error: KafkaError | null
  readonly offsets: readonly GroupOffset[]
}

type RequestOptions = { readonly signal: AbortSignal; readonly timeoutMs?: number }

/** Returns one entry per group, in the requested order. A group that cannot be described has no offsets. */
export async function readGroupsWithOffsets(
  client: KafkaClient,
  groupIds: readonly string[],
  requestOptions: RequestOptions,
): Promise<GroupWithOffsets[]> {
  // Few groups are share groups, so asking all for committed offsets at once saves a round trip.
  const [groups, committedOffsets] = await Promise.all([
    client.admin.describeGroups(groupIds, requestOptions),
    readOffsetsOfGroups(client, { consumerGroups: groupIds, shareGroups: [] }, requestOptions),
  ])
  const shareGroups = groups
    .filter(({ error, kind }) => error === null && kind === 'share')
    .map(({ groupId }) => groupId)
  const startOffsets = await readOffsetsOfGroups(client, { consumerGroups: [], shareGroups }, requestOptions)
  return groups.map((group) => {
    if (group.error !== null) return { group, error: group.error, offsets: [] }
    const { error = null, offsets = [] } =
      (group.kind === 'share' ? startOffsets : committedOffsets).get(group.groupId) ?? {}
    // Azure Event Hubs forgets a group with its last member, but keeps its offsets.
    const isStopped = group.state === 'Dead' && offsets.length > 0
    return { group: isStopped ? { ...group, state: 'Empty' } : group, error, offsets }
  })
}

/**
 * Returns the offsets by group id. Share groups need the DescribeShareGroupOffsets API. All other groups use
 * OffsetFetch.
 */
export async function readOffsetsOfGroups(
  client: KafkaClient,
  groupIds: { readonly consumerGroups: readonly string[]; readonly shareGroups: readonly string[] },
  requestOptions: RequestOptions,
): Promise<ReadonlyMap<string, Pick<GroupWithOffsets, 'error' | 'offsets'>>> {
  const [consumerGroups, shareGroups] = await Promise.all([
    client.admin.listGroupOffsets(groupIds.consumerGroups, requestOptions),
    client.admin.listShareGroupOffsets(groupIds.shareGroups, requestOptions),
  ])
  return new Map<string, Pick<GroupWithOffsets, 'error' | 'offsets'>>([
    ...consumerGroups.map(
      (result) =>
        [result.groupId, { ...result, offsets: result.partitions.map(fromCommittedOffset) }] as const,
    ),
    ...shareGroups.map(
      (result) => [result.groupId, { ...result, offsets: result.partitions.map(fromShareOffset) }] as const,
    ),
  ])
}

function fromCommittedOffset({ topic, partition, offset, metadata, error }: CommittedOffset): GroupOffset {
  return { topic, partition, offset: offset < 0 ? null : offset, reportedLag: null, metadata, error }
}

function fromShareOffset({ topic, partition, startOffset, lagRecords, error }: ShareOffset): GroupOffset {
  return { topic, partition, offset: startOffset, reportedLag: lagRecords, metadata: '', error }
}

/** Returns the number of records that the group has not read or acknowledged, or null if it is unknown. */
export function computeLag(
  group: Pick<GroupDescription, 'kind'>,
  { offset, reportedLag }: Pick<GroupOffset, 'offset' | 'reportedLag'>,
  endOffset: number | null,
): number | null {
  if (group.kind === 'share') return reportedLag
  return offset === null || endOffset === null ? null : Math.max(0, endOffset - clampInt64(offset))
}

/** Returns the topic whose partitions have the highest lag together, as a field for a group's summary. */
export function findWorstTopic(
  partitions: readonly { readonly topic: string; readonly lagRecords: number | null }[],
): { readonly worstTopic?: string } {
  const lagByTopic = new Map<string, number>()
  for (const { topic, lagRecords } of partitions)
    lagByTopic.set(topic, (lagByTopic.get(topic) ?? 0) + (lagRecords ?? 0))
  const [worst] = [...lagByTopic].filter(([, lag]) => lag > 0).sort(([, left], [, right]) => right - left)
  return worst === undefined ? {} : { worstTopic: worst[0] }
}
