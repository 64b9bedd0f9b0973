/** The lag of a group, from that of its partitions. The back end and the UI share these sums. */

import { plural } from '#broker/data'
import { type Figure, maxFigures, sumKnown, unknownFigure, withDoubt } from '#contract/figure'
import type { GroupPartition } from '#contract/kafka/groups'

/** Why the lag of a partition is missing from a sum. */
export const UNKNOWN_LAG_REASON = 'The lag of some partitions could not be read.'

/** A group is behind if its oldest unread record has waited this long. */
export const BEHIND_SECONDS = 60

/** The offsets of a partition's log. They are null if they could not be read. */
type LogRange = Pick<GroupPartition, 'startOffset' | 'endOffset'>

/**
 * Adds the lags of the partitions in which a group has an offset, as Kafka does. Null stands for a lag that could not be
 * read. The sum is a lower bound if the group also has `uncommitted` partitions.
 */
export function sumLags(
  lags: readonly (number | null)[],
  readAtMs: number,
  uncommitted: readonly LogRange[] = [],
): Figure {
  const reason = describeUncommitted(uncommitted)
  return lags.length === 0
    ? unknownFigure(reason ?? 'No committed offset was found.', readAtMs)
    : withDoubt(sumKnown(lags, UNKNOWN_LAG_REASON, readAtMs), 'atLeast', reason)
}

/** Like `sumLags`. */
export function sumPartitionLags(partitions: readonly GroupPartition[], readAtMs: number): Figure {
  const committed = partitions.filter(({ committedOffset }) => committedOffset !== null)
  return sumLags(
    committed.map(({ lagRecords }) => lagRecords),
    readAtMs,
    partitions.filter(isUncommitted),
  )
}

/** Returns the number of offsets in a log, or null if it is unknown. */
export function countLogOffsets({ startOffset, endOffset }: LogRange): number | null {
  return endOffset === null ? null : Math.max(0, endOffset - (startOffset ?? 0))
}

/**
 * True if the group has no offset in a partition that can hold records. Kafka counts no lag there. The consumer may be
 * stuck at the first record, or may have started at the end of the log.
 */
export function isUncommitted(row: GroupPartition): boolean {
  return row.committedOffset === null && countLogOffsets(row) !== 0
}

/** Says what the lag leaves out in partitions without a commit. Null if there is no such partition. */
export function describeUncommitted(partitions: readonly LogRange[]): string | null {
  if (partitions.length === 0) return null
  const counts = partitions.map(countLogOffsets)
  const total = counts.reduce((sum: number, count) => sum + (count ?? 0), 0)
  const records = counts.includes(null) ? 'the records there' : `up to ${plural(total, 'record')}`
  return `The group has no committed offset in ${plural(partitions.length, 'partition')}, so the lag excludes ${records}.`
}

/** Returns the delay of a group or a topic from those of its partitions. */
export function maxDelay(delays: readonly Figure[], nowMs: number): Figure {
  return maxFigures(delays, nowMs, BEHIND_SECONDS)
}

/** Returns the part of the lag that can still hold records, or null if the lag is unknown. */
export function countWaitingOffsets({
  lagRecords,
  deletedCount = 0,
  emptyCount = 0,
}: GroupPartition): number | null {
  return lagRecords === null ? null : lagRecords - deletedCount - emptyCount
}

/** Returns true if the group has committed an offset that the log does not have yet. Its lag then counts as 0. */
export function isBeyondLogEnd({
  committedOffset,
  endOffset,
}: Pick<GroupPartition, 'committedOffset' | 'endOffset'>): boolean {
  return committedOffset !== null && endOffset !== null && Number(committedOffset) > endOffset
}

/** Returns what the lag includes that is no record, and what it leaves out. Null if there is nothing to say. */
export function describeLagParts(partitions: readonly GroupPartition[]): string | null {
  const sumOf = (field: 'deletedCount' | 'emptyCount') =>
    partitions.reduce((sum, row) => sum + (row[field] ?? 0), 0)
  const [deletedCount, emptyCount] = [sumOf('deletedCount'), sumOf('emptyCount')]
  const parts = [
    ...(deletedCount > 0
      ? [`${plural(deletedCount, 'record')} that ${deletedCount === 1 ? 'was' : 'were'} deleted unread`]
      : []),
    ...(emptyCount > 0
      ? [`${plural(emptyCount, 'offset')} without a committed record, such as transaction markers`]
      : []),
  ]
  const beyondCount = partitions.filter(isBeyondLogEnd).length
  const sentences = [
    ...(parts.length > 0 ? [`The lag includes ${parts.join(', and ')}.`] : []),
    ...(beyondCount > 0
      ? [
          `In ${plural(beyondCount, 'partition')}, the committed offset is beyond the end of the log, so the group may miss records.`,
        ]
      : []),
  ]
  return sentences.length === 0 ? null : sentences.join(' ')
}
