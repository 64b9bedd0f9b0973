import { describe, expect, it } from 'vitest'
import { highestLagPerTopic } from './topic-lags.ts'

describe('highestLagPerTopic', () => {
  it('returns the group with the highest lag and the number of groups for each topic', () => {
    expect(
      highestLagPerTopic([
        { topic: 'orders', groupId: 'billing', lagRecords: 3 },
        { topic: 'orders', groupId: 'search', lagRecords: 40 },
        { topic: 'orders', groupId: 'mails', lagRecords: null },
        { topic: 'clicks', groupId: 'search', lagRecords: 0 },
      ]),
    ).toEqual([
      { topic: 'orders', groupCount: 3, groupId: 'search', lagRecords: 40 },
      { topic: 'clicks', groupCount: 1, groupId: 'search', lagRecords: 0 },
    ])
  })

  it('returns a lag of null when no group has a known lag', () => {
    expect(highestLagPerTopic([{ topic: 'orders', groupId: 'billing', lagRecords: null }])).toEqual([
      { topic: 'orders', groupCount: 1, groupId: 'billing', lagRecords: null },
    ])
  })
})
