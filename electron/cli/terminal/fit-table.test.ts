import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { fitTable } from './fit-table.ts'

it.for(listSeeds(20))('keeps each cell in its column, and loses no character, seed %i', (seed) => {
  const random = new SeededRandom(seed)
  const name = (length: number) => Array.from({ length }, () => 'abcdefg.-'[random.below(9)]).join('')
  const cells = [
    `g${name(random.below(80))}`,
    String(random.below(1e9)),
    `t${name(random.below(80))}`,
    name(random.below(400)),
  ]
  const [heading = '', ...lines] = fitTable(
    [['GROUP', 'LAG', 'TOPIC', 'REASON'], cells],
    [false, true, false, false],
    { width: 120 },
  )
    .trimEnd()
    .split('\n')
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120)
  const lagEnd = heading.indexOf('LAG') + 'LAG'.length
  const starts = [
    0,
    lagEnd - Math.max('LAG'.length, cells[1]?.length ?? 0),
    heading.indexOf('TOPIC'),
    heading.indexOf('REASON'),
  ]
  expect(
    starts.map((start, index) => lines.map((line) => line.slice(start, starts[index + 1]).trim()).join('')),
  ).toEqual(cells)
})

it('marks a cell that it cuts, and keeps its end', () => {
  const offsets = Array.from({ length: 500 }, (_, partition) => `orders-${partition}=1200`).join(', ')
  const lines = fitTable(
    [
      ['BEFORE', 'RESULT'],
      [offsets, 'done'],
    ],
    [false, false],
    { width: 120 },
  )
    .trimEnd()
    .split('\n')
  expect(lines).toHaveLength(5)
  expect(lines.at(-1)).toMatch(/^….*orders-499=1200$/)
})

it('keeps a time whole, and keeps an empty column', () => {
  const cells = [
    '2027-01-01T08:17:49.440Z',
    't'.repeat(60),
    '',
    'k'.repeat(36),
    'p'.repeat(40),
    'v'.repeat(900),
  ]
  const rows = [['TIME', 'TOPIC', 'PASSED-BY', 'KEY', 'PLACE', 'VALUE'], cells]
  const lines = fitTable(rows, Array(6).fill(false), { width: 120 }).trimEnd().split('\n')
  expect(lines[0]).toContain('PASSED-BY')
  expect(lines[1]).toMatch(/^2027-01-01T08:17:49.440Z {2}t/)
  expect(lines).toHaveLength(5)
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(120)
})

it('aligns the columns after names in scripts whose characters are two columns wide', () => {
  const rows = [
    ['NAME', 'LAG'],
    ['注文', '1'],
    ['café', '20'],
  ]
  expect(fitTable(rows, [false, true], { width: 80 })).toBe('NAME  LAG\n注文    1\ncafé   20\n')
})
