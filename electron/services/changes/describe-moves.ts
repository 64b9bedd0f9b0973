/** Says how many records a change of a group's offsets skips or repeats. It counts offsets, some of which can have no record. */
import { countOf } from '#broker/base/count-of'
import type { Int64 } from '#broker/base/int64'
import { partitionKey } from '#broker/base/partition-key'
import type { GroupPosition, TopicPartition } from '../shared/offsets/group-positions.ts'

export function describeMoves(
  positions: readonly Omit<GroupPosition, 'metadata' | 'error'>[],
  targets: readonly (TopicPartition & { readonly offset: Int64 | null })[],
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
    skippedCount + repeatedCount + unknownCount === 0 && 'Skips no record, and repeats none.',
    unknownCount > 0 &&
      `Loupe cannot count the skipped or repeated records of ${countOf(unknownCount, 'partition')} without a commit or without readable offsets.`,
    'The consumers continue at the new offsets.',
  ]
    .filter(Boolean)
    .join(' ')
}
