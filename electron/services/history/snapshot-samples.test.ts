import { describe, expect, it } from 'vitest'
import { incomplete } from '#contract/caveat'
import type { OffsetsSnapshot } from './read-snapshot.ts'
import { computeSamples } from './snapshot-samples.ts'

/** The group `busy` lags by 930 records in `orders`, and the group `idle` has no lag in `audit`. */
function snapshot(ordersEndOffset: number | null): OffsetsSnapshot {
  const group = (groupId: string, topic: string, lagRecords: number | null) => ({
    groupId,
    members: [],
    partitions: [{ topic, partition: 0, lagRecords }],
  })
  return {
    timeMs: 0,
    endOffsets: new Map([
      ['orders/0', ordersEndOffset],
      ['audit/0', 5],
    ]),
    groups: [group('idle', 'audit', 0), group('busy', 'orders', ordersEndOffset === null ? null : 930)],
  }
}

describe('the sample of the cluster', () => {
  const complete = snapshot(1_000)

  it('sums a complete snapshot', () => {
    expect(computeSamples(complete, complete)[0]).toMatchObject({ lagRecords: 930, producedCount: 0 })
  })

  it('is unknown, not 0, if the busy partition could not be read', () => {
    expect(computeSamples(complete, snapshot(null))[0]).toMatchObject({
      lagRecords: null,
      producedCount: null,
    })
  })

  it('has no lag if the lagging group could not be read, but has one if that group was deleted', () => {
    const withoutGroup = { ...complete, groups: complete.groups.slice(0, 1) }
    expect(
      computeSamples(complete, { ...withoutGroup, caveats: [incomplete('unreadable', 'Timeout')] })[0]
        ?.lagRecords,
    ).toBeNull()
    expect(computeSamples(complete, withoutGroup)[0]?.lagRecords).toBe(0)
  })
})
