import { describe, expect, it } from 'vitest'
import { countOfList } from '#contract/figure'
import { sumLags, UNKNOWN_LAG_REASON } from '#logic/health/lag'
import { highestLagPerTopic } from './topic-lags.ts'

describe('highestLagPerTopic', () => {
  it('returns the group with the highest lag and the number of groups for each topic', () => {
    expect(
      highestLagPerTopic([
        { topic: 'orders', groupId: 'billing', lag: sumLags([3], 0) },
        { topic: 'orders', groupId: 'search', lag: sumLags([40], 0) },
        { topic: 'orders', groupId: 'mails', lag: sumLags([null], 0) },
        { topic: 'clicks', groupId: 'search', lag: sumLags([0], 0) },
      ]),
    ).toEqual([
      { topic: 'orders', groupCount: 3, groupId: 'search', lag: countOfList(40, UNKNOWN_LAG_REASON, 0) },
      { topic: 'clicks', groupCount: 1, groupId: 'search', lag: sumLags([0], 0) },
    ])
  })

  it('returns an unknown lag when no group has a known lag', () => {
    expect(highestLagPerTopic([{ topic: 'orders', groupId: 'billing', lag: sumLags([null], 0) }])).toEqual([
      { topic: 'orders', groupCount: 1, groupId: 'billing', lag: sumLags([null], 0) },
    ])
  })
})
