import { expect, it } from 'vitest'
import { describeMoves } from './describe-moves.ts'

const describeOffsets = (moves: [number | null, number][]) =>
  describeMoves(
    moves.map(([committedOffset], partition) => ({
      topic: 't',
      partition,
      committedOffset,
      startOffset: 100,
      endOffset: 2_000,
    })),
    moves.map(([, offset], partition) => ({ topic: 't', partition, offset })),
  )

it('counts only the offsets that the log has, in each direction', () => {
  expect(
    describeOffsets([
      [0, 5_000],
      [500, 400],
    ]),
  ).toMatch(/^Skips up to 1,900 records\. Reads up to 100 records again\. The/)
})

it('does not count a partition without a commit as zero', () => {
  expect(describeOffsets([[null, 500]])).toMatch(/^Loupe cannot count .* of 1 partition/)
  expect(
    describeOffsets([
      [500, 600],
      [null, 500],
    ]),
  ).toMatch(/^Skips up to 100 records\. Loupe cannot count/)
})
