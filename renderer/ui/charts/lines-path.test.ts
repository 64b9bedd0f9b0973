import { expect, it } from 'vitest'
import { gapsPath, linesPath } from './lines-path.ts'
import { findLineGaps } from './time-series.ts'

it('draws a line for each series, interrupts a line at missing values, and clamps the points to the plot area', () => {
  const series = [
    { name: 'a', values: [0, 5, null, 10] },
    { name: 'b', values: [null, null, 10, 0] },
  ]
  const area = { x: 10, y: 0, width: 100, height: 50 }
  expect(
    linesPath(
      { timesMs: [-5, 10, 15, 20], series },
      { range: { fromMs: 0, toMs: 20 }, bottom: 0, top: 10, area },
    ),
  ).toBe('M10 50.0L60 25.0M110 0.0M85 0.0L110 50.0')
})

it('joins a line across missing values and long pauses, but not before its first or after its last sample', () => {
  const gaps = findLineGaps([0, 10, 20, 30, 40, 90, 100], [null, 2, null, 4, 6, 8, null], 25)
  const area = { x: 0, y: 0, width: 100, height: 10 }
  expect(gapsPath(gaps, { range: { fromMs: 0, toMs: 100 }, bottom: 0, top: 10, area })).toBe(
    'M10 8.0L30 6.0M40 4.0L90 2.0',
  )
})
