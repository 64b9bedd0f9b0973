import { describe, expect, it } from 'vitest'
import type { MapPartition } from '#contract/types/cluster-map'
import { type ClusterSnapshot, compareSnapshots } from './compare-snapshots.ts'
import { OutageTracker } from './outages.ts'

const broker = (id: number, isDown = false) => ({ id, rack: null, isDown })
const partitionLedBy = (leaderId: number, inSyncReplicas: number[], leaderEpoch = 4): MapPartition => ({
  partition: 0,
  leaderId,
  leaderEpoch,
  replicas: [1, 2, 3],
  inSync: inSyncReplicas,
})
const snapshot = (
  partition: MapPartition,
  options: { atMs?: number; downBrokerId?: number } = {},
): ClusterSnapshot => ({
  atMs: options.atMs ?? 0,
  brokers: [1, 2, 3].map((id) => broker(id, id === options.downBrokerId)),
  topics: [{ name: 'orders', isInternal: false, partitions: [partition] }],
})

describe('compareSnapshots', () => {
  it('finds no change between equal snapshots', () => {
    expect(
      compareSnapshots(snapshot(partitionLedBy(1, [1, 2, 3])), snapshot(partitionLedBy(1, [3, 2, 1]))),
    ).toEqual([])
  })

  it('returns broker changes before partition changes', () => {
    const changes = compareSnapshots(
      snapshot(partitionLedBy(1, [1, 2, 3])),
      snapshot(partitionLedBy(2, [2, 3], 5), { downBrokerId: 1 }),
    )
    expect(changes).toEqual([
      { kind: 'broker', brokerId: 1, change: 'fenced' },
      { kind: 'leader', topic: 'orders', partition: 0, from: 1, to: 2, leaderEpoch: 5, afterMs: null },
      { kind: 'inSync', topic: 'orders', partition: 0, from: [1, 2, 3], to: [2, 3] },
    ])
  })

  it('reports a leader change if the epoch increases, even if the same broker remains the leader', () => {
    expect(
      compareSnapshots(snapshot(partitionLedBy(1, [1, 2])), snapshot(partitionLedBy(1, [1, 2], 6))),
    ).toMatchObject([{ kind: 'leader', from: 1, to: 1, leaderEpoch: 6 }])
  })

  it('reports no leader change if the leader epoch increased together with an ISR change', () => {
    expect(
      compareSnapshots(snapshot(partitionLedBy(1, [1, 2, 3])), snapshot(partitionLedBy(1, [1], 5))),
    ).toMatchObject([{ kind: 'inSync' }])
  })

  it('ignores created and deleted topics', () => {
    const emptySnapshot: ClusterSnapshot = { ...snapshot(partitionLedBy(1, [1])), topics: [] }
    expect(compareSnapshots(emptySnapshot, snapshot(partitionLedBy(1, [1])))).toEqual([])
    expect(compareSnapshots(snapshot(partitionLedBy(1, [1])), emptySnapshot)).toEqual([])
  })
})

describe('a partition outage', () => {
  it('starts when the leader goes down, and ends when a new leader is elected', () => {
    const outageTracker = new OutageTracker()
    expect(outageTracker.update(snapshot(partitionLedBy(1, [1, 2]), { atMs: 100 }))).toEqual([])
    expect(outageTracker.latestOutage).toBeNull()
    outageTracker.update(snapshot(partitionLedBy(1, [1, 2]), { atMs: 500, downBrokerId: 1 }))
    expect(outageTracker.latestOutage).toMatchObject({ sinceMs: 500, untilMs: null, openCount: 1 })
    outageTracker.update(snapshot(partitionLedBy(-1, [1, 2]), { atMs: 900, downBrokerId: 1 }))
    expect(outageTracker.update(snapshot(partitionLedBy(2, [2]), { atMs: 2_100, downBrokerId: 1 }))).toEqual([
      { kind: 'available', topic: 'orders', partition: 0, afterMs: 1_600 },
    ])
    expect(outageTracker.latestOutage).toEqual({
      sinceMs: 500,
      untilMs: 2_100,
      partitionCount: 1,
      openCount: 0,
      longestMs: 1_600,
    })
  })

  it('ends when the topic is deleted', () => {
    const outageTracker = new OutageTracker()
    outageTracker.update(snapshot(partitionLedBy(-1, []), { atMs: 1 }))
    outageTracker.update({ ...snapshot(partitionLedBy(1, [1]), { atMs: 9 }), topics: [] })
    expect(outageTracker.latestOutage).toMatchObject({ openCount: 0, untilMs: 9 })
  })
})
