import { expect, it } from 'vitest'
import { describeMoves, listOffsetLines } from './describe-moves.ts'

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

it('names each topic once, and counts the partitions that it does not list', () => {
  const rows = (topic: string, length: number, offset: number | null) =>
    Array.from({ length }, (_, partition) => ({ topic, partition, offset }))
  const lines = listOffsetLines(
    [...rows('b', 200, 1), ...rows('a', 2, null)],
    [...rows('a', 2, 5), ...rows('b', 200, 7)],
  )
  expect(lines).toEqual([
    { property: 'offsets of a', before: '0=none, 1=none', after: '0=5, 1=5' },
    {
      property: 'offsets of b',
      before: expect.stringMatching(/^0=1, .+, 11=1 and 188 more$/),
      after: expect.stringMatching(/^0=7, .+, 11=7 and 188 more$/),
    },
  ])
})
