/** Describes a change of a group's offsets for people. */
import { countOf, partitionKey } from '#broker/base'
import type { Int64 } from '#broker/protocol'
import type { ChangeDescription } from '../../engines/change/index.ts'
import type { GroupPosition, TopicPartition } from '../../engines/cluster/index.ts'

type Offsets = readonly (TopicPartition & { readonly offset: Int64 | null })[]

/** In a topic. A line for each of 200 partitions would push the effect of the change out of view. */
const MAX_LISTED_PARTITIONS = 12

/** Returns a line for each topic, so that its name stands once and not before every offset. */
export function listOffsetLines(before: Offsets, after: Offsets): NonNullable<ChangeDescription['lines']> {
  const oldOffsets = new Map(before.map((row) => [partitionKey(row), row.offset]))
  return [...Map.groupBy(after, ({ topic }) => topic)].map(([topic, rows]) => {
    const listed = rows.slice(0, MAX_LISTED_PARTITIONS)
    const rest = rows.length > listed.length ? ` and ${rows.length - listed.length} more` : ''
    const format = (offsetOf: (row: Offsets[number]) => Int64 | null | undefined) =>
      listed.map((row) => `${row.partition}=${offsetOf(row) ?? 'none'}`).join(', ') + rest
    return {
      property: `offsets of ${topic}`,
      before: format((row) => oldOffsets.get(partitionKey(row))),
      after: format(({ offset }) => offset),
    }
  })
}

/** Says how many records the change skips or repeats. It counts offsets, some of which can have no record. */
export function describeMoves(
  positions: readonly Omit<GroupPosition, 'metadata' | 'error'>[],
  targets: Offsets,
): string {
  const positionsByKey = new Map(positions.map((position) => [partitionKey(position), position]))
  const distances = targets.map(({ offset, ...partition }) => {
    const {
      committedOffset = null,
      startOffset = null,
      endOffset = null,
    } = positionsByKey.get(partitionKey(partition)) ?? {}
    if (offset === committedOffset) return 0
    // Without a commit, the consumer's auto.offset.reset decides.
    if (offset === null || committedOffset === null || startOffset === null || endOffset === null) return null
    const clamp = (value: Int64) => Math.min(endOffset, Math.max(startOffset, Number(value)))
    return clamp(offset) - clamp(committedOffset)
  })
  const sum = (sign: number) =>
    distances.reduce<number>((total, each) => total + Math.max(0, sign * (each ?? 0)), 0)
  const [skippedCount, repeatedCount] = [sum(1), sum(-1)]
  const unknownCount = distances.filter((distance) => distance === null).length
  return [
    skippedCount > 0 && `Skips up to ${countOf(skippedCount, 'record')}.`,
    repeatedCount > 0 && `Reads up to ${countOf(repeatedCount, 'record')} again.`,
    skippedCount + repeatedCount + unknownCount === 0 && 'No records are skipped or repeated.',
    unknownCount > 0 &&
      `Loupe cannot count the skipped or repeated records of ${countOf(unknownCount, 'partition')} without a commit or without readable offsets.`,
    'The consumers resume from the new offsets.',
  ]
    .filter(Boolean)
    .join(' ')
}
