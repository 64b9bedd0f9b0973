/**
 * Computes the table rows for the partitions of a group. Each topic has a row, followed by the rows of its
 * partitions.
 */

import { isObject, partitionKey } from '#broker/base'
import type { Figure } from '#contract/figure'
import type { GroupDetail, GroupPartition } from '#contract/kafka/groups'
import { sumPartitionLags } from '#logic/health/lag'
import { assignMemberNames, type NamedMember } from './group-text.ts'
import { findDelay, findLargestDelay } from './lag-trend.ts'

export interface TopicRow {
  readonly kind: 'topic'
  readonly topic: string
  readonly partitionCount: number
  readonly lag: Figure
  /** The age of the oldest unread record in any partition; undefined if no age is known. */
  readonly delay: Figure | undefined
  readonly unassignedCount: number
  /** True if the group runs, and no member subscribes to the topic. */
  readonly isLeftOver: boolean
  readonly isCollapsed: boolean
}

export interface PartitionRow {
  readonly kind: 'partition'
  readonly partition: GroupPartition
  /** The age of the oldest unread record; undefined if it is unknown. */
  readonly delay: Figure | undefined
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

export type GroupTableRow = TopicRow | PartitionRow

export const rowKey = (row: GroupTableRow): string =>
  row.kind === 'topic' ? `t/${row.topic}` : `p/${partitionKey(row.partition)}`

export interface RowsInput {
  readonly detail: GroupDetail
  /** The age of the oldest unread record in each partition, keyed by `partitionKey`. */
  readonly delays: ReadonlyMap<string, Figure>
  readonly collapsedTopics: ReadonlySet<string>
  /** The previous rows. Unchanged rows are reused, so that they do not re-render. */
  readonly previousRows: readonly GroupTableRow[]
}

export function partitionRows({
  detail,
  delays,
  collapsedTopics,
  previousRows,
}: RowsInput): readonly GroupTableRow[] {
  const highestLag = Math.max(1, ...detail.partitions.map(({ lagRecords }) => lagRecords ?? 0))
  const hasMembers = detail.members.length > 0
  const previousByKey = new Map(previousRows.map((row) => [rowKey(row), row]))
  const members = assignMemberNames(detail.members)
  const rows: GroupTableRow[] = []
  for (const [topic, partitions] of groupByTopic(detail.partitions)) {
    rows.push({
      kind: 'topic',
      topic,
      partitionCount: partitions.length,
      lag: sumPartitionLags(partitions, detail.sampledAtMs),
      delay: findLargestDelay(partitions, delays),
      unassignedCount: hasMembers ? partitions.filter(lacksMember).length : 0,
      isLeftOver: partitions.some(({ isLeftOver }) => isLeftOver),
      isCollapsed: collapsedTopics.has(topic),
    })
    if (collapsedTopics.has(topic)) continue
    for (const partition of partitions)
      rows.push(toPartitionRow(partition, { delays, highestLag, hasMembers, members }))
  }
  return rows.map((row) => {
    const previousRow = previousByKey.get(rowKey(row))
    return previousRow !== undefined && isDeepEqual(previousRow, row) ? previousRow : row
  })
}

function toPartitionRow(
  partition: GroupPartition,
  group: {
    readonly delays: ReadonlyMap<string, Figure>
    readonly highestLag: number
    readonly hasMembers: boolean
    readonly members: ReadonlyMap<string, NamedMember>
  },
): PartitionRow {
  return {
    kind: 'partition',
    partition,
    delay: findDelay(partition, group.delays),
    ratio: (partition.lagRecords ?? 0) / group.highestLag,
    isUnassigned: group.hasMembers && lacksMember(partition),
    owners: ownersOf(partition, group.members),
  }
}

/** A left-over offset needs no member. */
export function lacksMember({ memberIds, isLeftOver }: GroupPartition): boolean {
  return memberIds.length === 0 && !isLeftOver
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

/** Returns the partitions by topic, sorted by topic name and partition number. */
function groupByTopic(partitions: readonly GroupPartition[]): Map<string, GroupPartition[]> {
  const sortedPartitions = [...partitions].sort(
    (left, right) =>
      (left.topic < right.topic ? -1 : left.topic > right.topic ? 1 : 0) || left.partition - right.partition,
  )
  return Map.groupBy(sortedPartitions, ({ topic }) => topic)
}

/** Returns whether two values are equal, including their nested arrays and objects. */
function isDeepEqual(left: unknown, right: unknown): boolean {
  if (Object.is(left, right)) return true
  if (Array.isArray(left) && Array.isArray(right))
    return left.length === right.length && left.every((item, index) => isDeepEqual(item, right[index]))
  if (!isObject(left) || !isObject(right)) return false
  const keys = Object.keys(left)
  return keys.length === Object.keys(right).length && keys.every((key) => isDeepEqual(left[key], right[key]))
}
