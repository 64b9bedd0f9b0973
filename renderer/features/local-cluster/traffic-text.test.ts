import { describe, expect, it } from 'vitest'
import { averageRate, delayedRecordsText } from './traffic-text.ts'

describe('delayedRecordsText', () => {
  it('reports whether delayed records were written, are still waiting, or were not acknowledged', () => {
    const text = (delayedCount: number, waitingCount = 0, lostCount = 0) =>
      delayedRecordsText({ delayedCount, waitingCount, lostCount })
    expect(text(0)).toBeNull()
    expect(text(158)).toBe('158 records of the demo data waited, then all of them were written.')
    expect(text(2, 30)).toBe('32 records of the demo data are waiting for a leader.')
    expect(text(9, 0, 1)).toBe('10 records of the demo data waited; 1 of them were not acknowledged.')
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
