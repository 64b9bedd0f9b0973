import { describe, expect, it } from 'vitest'
import type { ClusterEvent, ClusterMap } from '#contract/types/cluster-map'
import { findOutOfSyncStartMs } from './out-of-sync-since.ts'

const createClusterMap = (inSync: number[], downBrokerIds: readonly number[] = []): ClusterMap => ({
  atMs: 0,
  brokers: [1, 2, 3].map((id) => ({ id, rack: null, isDown: downBrokerIds.includes(id) })),
  topics: [
    {
      name: 'orders',
      isInternal: false,
      partitions: [{ partition: 0, leaderId: 1, leaderEpoch: 1, replicas: [1, 2, 3], inSync }],
    },
  ],
  unavailability: null,
  error: null,
})

const isrChange = (timeMs: number, from: number[], to: number[]): ClusterEvent => ({
  sequence: timeMs,
  timeMs,
  what: { kind: 'inSync', topic: 'orders', partition: 0, from, to },
})

describe('findOutOfSyncStartMs', () => {
  const events = [
    isrChange(1, [1, 2, 3], [1, 2]),
    isrChange(2, [1, 2], [1, 2, 3]),
    isrChange(5, [1, 2, 3], [1, 2]),
  ]

  it('returns the time of the latest event that removed the replica from the ISR', () => {
    expect(findOutOfSyncStartMs(createClusterMap([1, 2]), events)).toBe(5)
  })

  it('ignores replicas on a broker that is down', () => {
    expect(findOutOfSyncStartMs(createClusterMap([1, 2], [3]), events)).toBeNull()
  })

  it('returns null if no recorded event removed the replica from the ISR', () => {
    expect(findOutOfSyncStartMs(createClusterMap([1, 3]), events)).toBeNull()
  })
})
