/**
 * Computes the table rows for the partitions of a group. Each topic has a row, followed by the rows of its
 * partitions.
 */
import type { GroupDetail, GroupPartition } from '#contract/groups'
import type { LagAge } from '#contract/history'
import { type NamedMember, namedMembers } from './group-text.ts'
import { largestAge, unknownLagCount } from './lag-trend.ts'

export interface TopicRow {
  readonly kind: 'topic'
  readonly topic: string
  readonly partitionCount: number
  readonly lagRecords: number | null
  /** True if the lag of a partition is unknown. The sum is then a lower bound. */
  readonly isPartial: boolean
  /** The age of the oldest unread record in any partition; null if no age is known. */
  readonly age: LagAge | null
  readonly unassignedCount: number
  readonly isCollapsed: boolean
}

export interface PartitionRow {
  readonly kind: 'partition'
  readonly partition: GroupPartition
  /** The age of the oldest unread record; null if it is unknown. */
  readonly age: LagAge | null
  /** Lag divided by the highest lag of all partitions, 0 to 1. */
  readonly ratio: number
  /** True if the group has members, but no member reads this partition. */
  readonly isUnassigned: boolean
  /** The members that read this partition. Only a share group can have several. */
  readonly owners: readonly Owner[]
}

export interface Owner {
  readonly name: string
  readonly memberId: string
  /** Position in the sorted list of members. */
  readonly index: number
}

export type Row = TopicRow | PartitionRow

export const rowKey = (row: Row): string =>
  row.kind === 'topic' ? `t/${row.topic}` : `p/${partitionKey(row.partition)}`

export interface RowsInput {
  readonly detail: GroupDetail
  /** Keyed by `partitionKey`. */
  readonly ages: ReadonlyMap<string, LagAge>
  readonly collapsedTopics: ReadonlySet<string>
  /** The previous rows. Unchanged rows are reused, so that they do not re-render. */
  readonly previous: readonly Row[]
}

export function partitionRows({ detail, ages, collapsedTopics, previous }: RowsInput): readonly Row[] {
  const highestLag = Math.max(1, ...detail.partitions.map(({ lagRecords }) => lagRecords ?? 0))
  const hasMembers = detail.members.length > 0
  const previousByKey = new Map(previous.map((row) => [rowKey(row), row]))
  const members = namedMembers(detail.members)
  const rows: Row[] = []
  for (const [topic, partitions] of byTopic(detail.partitions)) {
    const lag = lagOf(partitions)
    rows.push({
      kind: 'topic',
      topic,
      partitionCount: partitions.length,
      lagRecords: lag,
      isPartial: unknownLagCount(partitions) > 0,
      age: largestAge(partitions.flatMap((partition) => ageOf(partition, ages) ?? [])),
      unassignedCount: hasMembers ? partitions.filter(({ memberIds }) => memberIds.length === 0).length : 0,
      isCollapsed: collapsedTopics.has(topic),
    })
    if (collapsedTopics.has(topic)) continue
    for (const partition of partitions)
      rows.push(partitionRow(partition, { ages, highestLag, hasMembers, members }))
  }
  return rows.map((row) => {
    const previousRow = previousByKey.get(rowKey(row))
    return previousRow !== undefined && isDeepEqual(previousRow, row) ? previousRow : row
  })
}

function partitionRow(
  partition: GroupPartition,
  group: {
    readonly ages: ReadonlyMap<string, LagAge>
    readonly highestLag: number
    readonly hasMembers: boolean
    readonly members: ReadonlyMap<string, NamedMember>
  },
): PartitionRow {
  return {
    kind: 'partition',
    partition,
    age: ageOf(partition, group.ages),
    ratio: (partition.lagRecords ?? 0) / group.highestLag,
    isUnassigned: group.hasMembers && partition.memberIds.length === 0,
    owners: ownersOf(partition, group.members),
  }
}

export function partitionKey({ topic, partition }: Pick<GroupPartition, 'topic' | 'partition'>): string {
  return `${topic}/${partition}`
}

/** The age of the oldest unread record at the last sample. It is outdated if the group has caught up since then. */
function ageOf(partition: GroupPartition, ages: ReadonlyMap<string, LagAge>): LagAge | null {
  if (partition.lagRecords === 0) return { seconds: 0, isMinimum: false }
  return partition.lagRecords === null ? null : (ages.get(partitionKey(partition)) ?? null)
}

/** Returns the members that read a partition, in the order of `members`. */
export function ownersOf(
  { memberIds }: Pick<GroupPartition, 'memberIds'>,
  members: ReadonlyMap<string, NamedMember>,
): Owner[] {
  return memberIds
    .map((memberId) => {
      const member = members.get(memberId)
      return { memberId, name: member?.name ?? memberId, index: member?.index ?? 0 }
    })
    .sort((left, right) => left.index - right.index)
}

/** Returns the sum of the known lags, or null if no lag is known. */
export function lagOf(partitions: readonly GroupPartition[]): number | null {
  const lags = partitions.flatMap(({ lagRecords }) => lagRecords ?? [])
  return lags.length === 0 ? null : lags.reduce((sum, lag) => sum + lag, 0)
}

/** Returns the partitions by topic, sorted by topic name and partition number. */
function byTopic(partitions: readonly GroupPartition[]): Map<string, GroupPartition[]> {
  const sorted = [...partitions].sort(
    (left, right) =>
      (left.topic < right.topic ? -1 : left.topic > right.topic ? 1 : 0) || left.partition - right.partition,
  )
  const topics = new Map<string, GroupPartition[]>()
  for (const partition of sorted) {
    const list = topics.get(partition.topic)
    if (list === undefined) topics.set(partition.topic, [partition])
    else list.push(partition)
  }
  return topics
}

/** Returns whether two rows are equal. Compares nested lists and objects too. */
function isDeepEqual(left: unknown, right: unknown): boolean {
  if (Object.is(left, right)) return true
  if (!isRecord(left) || !isRecord(right)) return false
  const keys = Object.keys(left)
  return keys.length === Object.keys(right).length && keys.every((key) => isDeepEqual(left[key], right[key]))
}

function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null
}
