import { describe, expect, it } from 'vitest'
import { estimateCatchUpMs } from './catch-up.ts'

describe('estimateCatchUpMs', () => {
  const point = (readPerSecond: number | null, writtenPerSecond: number | null) => ({
    timeMs: 0,
    lagRecords: 1_000,
    readPerSecond,
    writtenPerSecond,
  })

  it('uses the highest read rate and the average write rate', () => {
    expect(estimateCatchUpMs(600, [point(10, 10), point(30, 10), point(null, null)])).toBe(30_000)
  })

  it('returns null for a group that never had a significant lag, because its maximum read rate is unknown', () => {
    const points = [point(10.1, 10), point(9.9, 10)].map((sample) => ({ ...sample, lagRecords: 3 }))
    expect(estimateCatchUpMs(600, points)).toBeNull()
  })

  it('returns null without samples, and for a group that never reads faster than producers write', () => {
    expect(estimateCatchUpMs(600, [])).toBeNull()
    expect(estimateCatchUpMs(600, [point(10, 10)])).toBeNull()
  })
})
