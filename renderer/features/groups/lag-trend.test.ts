import { describe, expect, it } from 'vitest'
import { countOfList, exactFigure } from '#contract/figure'
import type { GroupDetail } from '#contract/kafka/groups'
import type { LagForecast } from '#contract/kafka/history'
import { trendText } from './lag-trend.ts'

const MEMBER: GroupDetail['members'][number] = {
  memberId: 'm',
  instanceId: null,
  clientId: 'app',
  host: '/127.0.0.1',
  assignments: [],
  modern: null,
}
const statsWith = (
  trend: LagForecast['trend'],
  changePerSecond = 0,
  secondsUntilCaughtUp: number | null = null,
) => ({
  readPerSecond: 100,
  forecast: { trend, changePerSecond, secondsUntilCaughtUp },
  verdict: {
    kind: trend === 'keepsUp' ? trend : 'unknown',
    cause: 'none',
    reason: '',
    needsAttention: false,
  } as const,
})

describe('trendText', () => {
  it.each([
    ['All records are read', 0, statsWith('falling', -50, 3)],
    ['Keeps up', 900, statsWith('keepsUp')],
    ['The lag is steady', 5_000, statsWith('steady')],
    ['The lag grows by 60 rec/s', 5_000, statsWith('rising', 60)],
    ['Catches up in about 2 min', 5_000, statsWith('falling', -50, 100)],
    ['Catches up slowly', 90_000_000, statsWith('falling', -10)],
    ['', 5_000, statsWith('unclear')],
    ['Rates appear after a few samples', 5_000, null],
  ])('says %j', (text, lagRecords, stats) => {
    expect(
      trendText(
        { kind: 'classic', lag: exactFigure(lagRecords, 0), members: [MEMBER], partitions: [] },
        stats,
      ),
    ).toBe(text)
  })

  it('does not say that all records are read if topics can be hidden', () => {
    expect(
      trendText({ kind: 'classic', lag: countOfList(0, 'Hidden.', 0), members: [], partitions: [] }, null),
    ).toBe('No lag in the topics that you see')
  })

  it('reports how the lag grows if the group has no members', () => {
    expect(
      trendText(
        { kind: 'classic', lag: exactFigure(9, 0), members: [], partitions: [] },
        { ...statsWith('rising', 46), readPerSecond: 0 },
      ),
    ).toBe('No members, the lag grows by 46 rec/s')
  })
})
