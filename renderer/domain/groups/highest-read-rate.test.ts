import { describe, expect, it } from 'vitest'
import { highestReadRate } from './highest-read-rate.ts'

const point = (lagRecords: number | null, readPerSecond: number | null) => ({
  timeMs: 0,
  lagRecords,
  readPerSecond,
  writtenPerSecond: 10,
})

describe('highestReadRate', () => {
  it('ignores intervals without a backlog', () => {
    expect(highestReadRate([point(5, 900), point(1_000, 40), point(2_000, 25), point(null, null)])).toBe(40)
  })

  it('includes the interval that clears a backlog', () => {
    expect(highestReadRate([point(2_000, 8), point(5, 110), point(5, 900)])).toBe(110)
  })

  it('returns null if the group never had a backlog, or consumed no records during its backlog', () => {
    expect(highestReadRate([point(5, 10), point(9_000, 0)])).toBeNull()
  })
})
