import { describe, expect, it } from 'vitest'
import { averageRate, delayedRecordsText } from './traffic-text.ts'

describe('delayedRecordsText', () => {
  it('reports whether delayed records were written, are still waiting, or were not acknowledged', () => {
    const textForCounts = (delayedCount: number, waitingCount = 0, lostCount = 0) =>
      delayedRecordsText({ delayedCount, waitingCount, lostCount })
    expect(textForCounts(0)).toBeNull()
    expect(textForCounts(158)).toBe(
      '158 records of the demo data were delayed, but all of them were then written.',
    )
    expect(textForCounts(2, 30)).toBe('32 records of the demo data are waiting for a leader.')
    expect(textForCounts(9, 0, 1)).toBe(
      '10 records of the demo data had to wait for a leader; 1 of them were not acknowledged.',
    )
    expect(delayedRecordsText(null)).toBeNull()
  })
})

describe('averageRate', () => {
  it('ignores intervals whose record count is null', () => {
    const traffic = { stepMs: 500, recordCounts: [null, 100, 150, 0], demo: null }
    expect(averageRate(traffic, 3)).toBe(250)
    expect(averageRate(traffic, 1)).toBeNull()
  })
})
