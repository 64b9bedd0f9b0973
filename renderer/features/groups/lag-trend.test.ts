import { describe, expect, it } from 'vitest'
import type { GroupDetail } from '#contract/groups'
import { largestAge, trendText } from './lag-trend.ts'

const MEMBER: GroupDetail['members'][number] = {
  memberId: 'm',
  instanceId: null,
  clientId: 'app',
  host: '/127.0.0.1',
  assignments: [],
  modern: null,
}
const describeTrend = (lagRecords: number, readPerSecond: number | null, writtenPerSecond = 100) =>
  trendText({ kind: 'classic', lagRecords, members: [MEMBER] }, { readPerSecond, writtenPerSecond })

describe('trendText', () => {
  it.each([
    [0, 100, 'All records are read'],
    [900, 100, 'Keeps up'],
    [5_000, 102, 'The lag is steady'],
    [5_000, 40, 'The lag grows by 60 rec/s'],
    [5_000, 150, 'Caught up in about 1 m 40 s'],
    [90_000_000, 110, 'Catches up slowly'],
    [5_000, null, 'Rates appear after two samples'],
  ])('describes a lag of %d with %s records read per second as %j', (lag, readPerSecond, text) => {
    expect(describeTrend(lag, readPerSecond)).toBe(text)
  })

  it('reports that the lag grows at the write rate if the group has no members', () => {
    const rates = { readPerSecond: 0, writtenPerSecond: 46 }
    expect(trendText({ kind: 'classic', lagRecords: 9, members: [] }, rates)).toBe(
      'No members, the lag grows by 46 rec/s',
    )
  })
})

describe('largestAge', () => {
  it('returns the largest age, or null for an empty list', () => {
    const ages = [5, 80, 7].map((seconds) => ({ seconds, isLowerBound: false }))
    expect(largestAge(ages)?.seconds).toBe(80)
    expect(largestAge([])).toBeNull()
  })
})
