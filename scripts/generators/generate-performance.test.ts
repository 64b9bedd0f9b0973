import { expect, it } from 'vitest'
import { compareRounds, findMedianRange, runInTurns } from '../../bench/in-turns.ts'
import { formatTable } from './generate-performance.ts'

// The ranks of the sign test at 95 %, as tables of the binomial distribution give them.
it.each([
  [3, 1],
  [8, 1],
  [9, 2],
  [12, 3],
  [15, 4],
  [20, 6],
])('starts the range of %i ratios at rank %i', (count, rank) => {
  const values = Array.from({ length: count }, (_, index) => count - index)
  expect(findMedianRange(values)).toEqual([rank, count + 1 - rank])
})

it('prints the ratio of runs in turns, although the machine gets slower', async () => {
  const order: number[] = []
  const rounds = await runInTurns([115, 100], { roundCount: 3 }, async (work, round) => {
    order.push(work)
    return work * 2 ** round
  })
  expect(order).toEqual([115, 100, 100, 115, 115, 100, 100, 115])
  const row = compareRounds(rounds, (timeMs) => timeMs, { metric: 'a | b', unit: 'ms', budget: 1 })
  expect(
    formatTable([row, { metric: 'c', unit: 'MB', value: Number.NaN }])
      .split('\n')
      .slice(2),
  ).toEqual([
    String.raw`| a \| b | 460 ms | 400 ms | 1.15 × | 1.15 to 1.15 | 1 × |`,
    '| c | unknown MB |  |  |  |  |',
  ])
})
