import { describe, expect, it } from 'vitest'
import { catchUpMs } from './catch-up.ts'

describe('catchUpMs', () => {
  const point = (readPerSecond: number | null, writtenPerSecond: number | null) => ({
    timeMs: 0,
    lagRecords: 1_000,
    readPerSecond,
    writtenPerSecond,
  })

  it('uses the highest read rate and the average write rate', () => {
    expect(catchUpMs(600, [point(10, 10), point(30, 10), point(null, null)])).toBe(30_000)
  })

  it('returns null for a group that never had a backlog, because its speed is unknown', () => {
    const points = [point(10.1, 10), point(9.9, 10)].map((one) => ({ ...one, lagRecords: 3 }))
    expect(catchUpMs(600, points)).toBeNull()
  })

  it('returns null without samples, and for a group that never reads faster than producers write', () => {
    expect(catchUpMs(600, [])).toBeNull()
    expect(catchUpMs(600, [point(10, 10)])).toBeNull()
  })
})
