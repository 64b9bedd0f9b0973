import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import {
  exactFigure,
  type Figure,
  formatFigure,
  maxFigures,
  reaches,
  sumFigures,
  sumKnown,
  unknownFigure,
  withDoubt,
} from './figure.ts'

it('gives a sum, a maximum and a comparison that are true, whatever the parts are', () => {
  const random = new SeededRandom(1)
  for (let round = 0; round < 500; round += 1) {
    const truths = Array.from({ length: random.below(5) }, () => random.below(4))
    const parts = truths.map((truth, readAtMs): Figure => {
      const choices = [
        exactFigure(truth, readAtMs),
        withDoubt(exactFigure(Math.max(0, truth - 1), readAtMs), 'atLeast', 'Low.'),
        withDoubt(exactFigure(truth + 1, readAtMs), 'atMost', 'High.'),
        unknownFigure('Unread.', readAtMs),
      ]
      return choices[random.below(4)] as Figure
    })
    const sum = sumFigures(parts, 99)
    const threshold = random.below(5)
    for (const [figure, truth] of [
      [sum, truths.reduce((a, b) => a + b, 0)],
      [maxFigures(parts, 99, threshold), Math.max(0, ...truths)],
    ] as const) {
      if (figure.kind === 'exact') expect(figure.value).toBe(truth)
      if (figure.kind === 'atLeast') expect(figure.roughValue).toBeLessThanOrEqual(truth)
      if (figure.kind === 'atMost') expect(figure.roughValue).toBeGreaterThanOrEqual(truth)
      if (figure.kind !== 'estimate') expect([null, truth >= threshold]).toContain(reaches(figure, threshold))
    }
    if (threshold > 0 && parts.some((part) => reaches(part, threshold)))
      expect(reaches(maxFigures(parts, 99, threshold), threshold)).toBe(true)
    expect(sum.kind === 'exact').toBe(parts.every(({ kind }) => kind === 'exact'))
    expect(sum.readAtMs).toBe(parts.length === 0 ? 99 : 0)
  }
})

it('never takes an unknown part for zero', () => {
  expect(formatFigure(sumKnown([3, null], 'Unread.', 0))).toBe('at least 3')
  expect(formatFigure(sumKnown([null], 'Unread.', 0))).toBe('unknown')
  expect(formatFigure(withDoubt(sumKnown([3, null], 'Unread.', 0), 'atMost', 'Compacted.'))).toBe('about 3')
})
