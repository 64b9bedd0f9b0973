import { describe, expect, it } from 'vitest'
import { MINUTE_MS } from '#broker/base/units'
import { absenceText, findAbsence, findLagStart } from './lag-history.ts'

const RANGE = { fromMs: 0, toMs: 60 * MINUTE_MS }

const toPoints = (lags: readonly (number | null)[]) =>
  lags.map((lagRecords, index) => ({
    timeMs: index * MINUTE_MS,
    lagRecords,
    producedPerSecond: null,
    consumedPerSecond: null,
  }))

const span = (fromMinute: number, toMinute: number, memberCount: number) => ({
  fromMs: fromMinute * MINUTE_MS,
  toMs: toMinute * MINUTE_MS,
  members: Array.from({ length: memberCount }, (_, index) => ({
    clientId: `client-${index}`,
    host: '/127.0.0.1',
  })),
})

describe('findLagStart', () => {
  it('returns the time of the first sample after the lag was last close to zero', () => {
    expect(findLagStart(toPoints([0, 900, 3, null, 500, 1_000]))).toEqual({
      timeMs: 4 * MINUTE_MS,
      isBeforeHistory: false,
    })
  })

  it('sets `isBeforeHistory` if the group already lagged at the first sample', () => {
    expect(findLagStart(toPoints([null, 500, 1_000]))).toEqual({ timeMs: MINUTE_MS, isBeforeHistory: true })
  })

  it('returns null if the group has no lag', () => {
    expect(findLagStart(toPoints([900, 0]))).toBeNull()
    expect(findLagStart([])).toBeNull()
  })
})

describe('findAbsence', () => {
  it('returns the period in which a member was missing', () => {
    const absence = findAbsence([span(0, 28, 3), span(28, 50, 2), span(50, 60, 3)], RANGE)
    expect(absence).toEqual({
      fromMs: 28 * MINUTE_MS,
      toMs: 50 * MINUTE_MS,
      memberCount: 2,
      usualMemberCount: 3,
      isOver: true,
    })
    expect(absence && absenceText('billing', absence)).toBe('billing had 2 of 3 members')
  })

  it('ignores the time between two spans, in which Loupe took no samples', () => {
    expect(findAbsence([span(0, 20, 2), span(30, 60, 1)], RANGE)).toBeNull()
  })

  it('returns an ongoing period if the members have not returned', () => {
    const absence = findAbsence([span(0, 20, 2), span(20, 60, 0)], RANGE)
    expect(absence).toMatchObject({ toMs: RANGE.toMs, isOver: false })
    expect(absence && absenceText('billing', absence)).toBe('billing has no members')
  })

  it('ignores the extra member of a rolling deployment, also of a second one', () => {
    const deployment = [span(0, 20, 2), span(20, 21, 3), span(21, 27, 2)]
    expect(findAbsence(deployment, RANGE)).toBeNull()
    expect(findAbsence([...deployment, span(27, 28, 3), span(28, 60, 2)], RANGE)).toBeNull()
  })

  it('counts from the members before a deployment if it loses one', () => {
    expect(findAbsence([span(0, 20, 2), span(20, 21, 3), span(21, 60, 1)], RANGE)).toMatchObject({
      memberCount: 1,
      usualMemberCount: 2,
    })
  })

  it('ignores added members and short rebalances', () => {
    expect(findAbsence([span(0, 20, 1), span(20, 60, 3)], RANGE)).toBeNull()
    expect(findAbsence([span(0, 20, 2), span(20, 20.2, 1), span(20.2, 60, 2)], RANGE)).toBeNull()
  })
})
