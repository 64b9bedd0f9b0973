/** Reads groups with their committed offsets, or with the start offsets of share groups. */

import type { CommittedOffset, GroupDescription, KafkaClient, KafkaError, ShareOffset } from '#broker'
import { clampInt64, type Int64 } from '#broker/base/int64'

/** Timeout of requests to a group coordinator. It is long, because no other broker can answer. */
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

type ReadLimits = { readonly signal: AbortSignal; readonly timeoutMs?: number }

/** Returns one entry per group, in the requested order. Offsets are read only for groups that can be described. */
export async function readGroupsWithOffsets(
  client: KafkaClient,
  groupIds: readonly string[],
  limits: ReadLimits,
): Promise<GroupWithOffsets[]> {
  const groups = await client.admin.describeGroups(groupIds, limits)
  const readable = groups.filter(({ error }) => error === null)
  const idsOf = (isShare: boolean) =>
    readable.filter(({ kind }) => (kind === 'share') === isShare).map(({ groupId }) => groupId)
  const groupsWithOffsets = await readOffsetsOfGroups(
    client,
    { committed: idsOf(false), shared: idsOf(true) },
    limits,
  )
  return groups.map((group) => {
    const { error = null, offsets = [] } = groupsWithOffsets.get(group.groupId) ?? {}
    return { group, error: group.error ?? error, offsets }
  })
}

/** Returns the offsets by group id. Share groups use a different API from groups with committed offsets. */
export async function readOffsetsOfGroups(
  client: KafkaClient,
  groupIds: { readonly committed: readonly string[]; readonly shared: readonly string[] },
  limits: ReadLimits,
): Promise<ReadonlyMap<string, Pick<GroupWithOffsets, 'error' | 'offsets'>>> {
  const [committed, shared] = await Promise.all([
    client.admin.listGroupOffsets(groupIds.committed, limits),
    client.admin.listShareGroupOffsets(groupIds.shared, limits),
  ])
  return new Map<string, Pick<GroupWithOffsets, 'error' | 'offsets'>>([
    ...committed.map((one) => [one.groupId, { ...one, offsets: one.partitions.map(fromCommitted) }] as const),
    ...shared.map((one) => [one.groupId, { ...one, offsets: one.partitions.map(fromShare) }] as const),
  ])
}

function fromCommitted({ topic, partition, offset, metadata, error }: CommittedOffset): GroupOffset {
  return { topic, partition, offset: offset < 0 ? null : offset, reportedLag: null, metadata, error }
}

function fromShare({ topic, partition, startOffset, lagRecords, error }: ShareOffset): GroupOffset {
  return { topic, partition, offset: startOffset, reportedLag: lagRecords, metadata: '', error }
}

/** Returns the number of records that the group has not read or acknowledged, or null if it is unknown. */
export function lagAt(
  group: Pick<GroupDescription, 'kind'>,
  { offset, reportedLag }: Pick<GroupOffset, 'offset' | 'reportedLag'>,
  endOffset: number | null,
): number | null {
  if (group.kind === 'share') return reportedLag
  return offset === null || endOffset === null ? null : Math.max(0, endOffset - clampInt64(offset))
}

/** Returns the sum of the known lags (null if none is known), and whether some lags are unknown. */
export function sumOfLags(lags: readonly (number | null)[]): {
  readonly lagRecords: number | null
  readonly isLagPartial: boolean
} {
  const knownLags = lags.filter((lag) => lag !== null)
  return {
    lagRecords: knownLags.length === 0 ? null : knownLags.reduce((sum, lag) => sum + lag, 0),
    isLagPartial: knownLags.length < lags.length,
  }
}
