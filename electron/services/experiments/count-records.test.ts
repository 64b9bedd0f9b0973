import { expect, it } from 'vitest'
import { countRecords, findOutages } from './count-records.ts'

it('counts a missing record as lost only if it was acknowledged, and every further copy as repeated', () => {
  const records = [
    { sentAtMs: 0, acknowledgedAtMs: 7, copyCount: 1 },
    { sentAtMs: 100, acknowledgedAtMs: 260, copyCount: 0 },
    { sentAtMs: 110, acknowledgedAtMs: 270, copyCount: 3 },
    { sentAtMs: 120, acknowledgedAtMs: null, copyCount: 0 },
    { sentAtMs: 130, acknowledgedAtMs: null, copyCount: 2 },
  ]
  expect(countRecords(records, { faultAtMs: 100, endMs: 300 })).toEqual({
    sentCount: 5,
    acknowledgedCount: 3,
    lostCount: 1,
    repeatedCount: 3,
    latencyMs: 7,
    steps: [
      { acknowledgedCount: 1, lostCount: 0, repeatedCount: 1 },
      { acknowledgedCount: 2, lostCount: 1, repeatedCount: 2 },
    ],
  })
})

it('finds the long gaps after the fault, also one that never ends', () => {
  expect(findOutages([900, 3_000, 3_400], { faultAtMs: 1_000, endMs: 5_000, minGapMs: 500 })).toEqual([
    { fromMs: 1_000, toMs: 3_000 },
    { fromMs: 3_400, toMs: 5_000 },
  ])
})
