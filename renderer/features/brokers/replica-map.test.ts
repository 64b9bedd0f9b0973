import { describe, expect, it } from 'vitest'
import type { ClusterMap } from '#contract/types/cluster-map'
import { getReplicaCell, replicaMapRows, replicaMapTotals } from './replica-map.ts'

const ALL_PARTITIONS = { text: '', showsOnlyProblems: false, includesInternal: true }

const createClusterMap = (downBrokerId: number | null): ClusterMap => ({
  atMs: 0,
  brokers: [1, 2, 3].map((id) => ({ id, rack: null, isDown: id === downBrokerId })),
  topics: [
    {
      name: 'orders',
      isInternal: false,
      partitions: [
        { partition: 0, leaderId: 1, leaderEpoch: 1, replicas: [1, 2], inSync: [1, 2] },
        { partition: 1, leaderId: 3, leaderEpoch: 1, replicas: [2, 3], inSync: [3] },
      ],
    },
    {
      name: '__consumer_offsets',
      isInternal: true,
      partitions: [{ partition: 0, leaderId: -1, leaderEpoch: 7, replicas: [3], inSync: [] }],
    },
  ],
  unavailability: null,
  error: null,
})

describe('replica map', () => {
  it('returns the role of each broker for a partition, or `none` if the broker has no replica', () => {
    const [firstRow, secondRow] = replicaMapRows(createClusterMap(null), ALL_PARTITIONS)
    if (firstRow === undefined || secondRow === undefined) return expect.unreachable()
    expect([1, 2, 3].map((id) => getReplicaCell(firstRow, id).role)).toEqual(['leader', 'inSync', 'none'])
    expect([1, 2, 3].map((id) => getReplicaCell(secondRow, id).role)).toEqual(['none', 'outOfSync', 'leader'])
    expect(getReplicaCell(secondRow, 2).isPreferred).toBe(true)
    expect(secondRow).toMatchObject({ isLedByOtherReplica: true, problem: '1 of 2 out of sync' })
  })

  it('reports a partition as leaderless when its leader is down and not fenced yet', () => {
    const [firstRow] = replicaMapRows(createClusterMap(1), ALL_PARTITIONS)
    if (firstRow === undefined) return expect.unreachable()
    expect(getReplicaCell(firstRow, 1)).toEqual({ role: 'offline', isPreferred: true, isDownLeader: true })
    expect(firstRow).toMatchObject({
      problem: 'No leader',
      isLeaderless: true,
      inSyncCount: 1,
      isLedByOtherReplica: false,
    })
  })

  it('can filter by topic name, hide healthy partitions, and hide internal topics', () => {
    const filteredRowKeys = (filter: Partial<typeof ALL_PARTITIONS>) =>
      replicaMapRows(createClusterMap(null), { ...ALL_PARTITIONS, ...filter }).map(({ key }) => key)
    expect(filteredRowKeys({ showsOnlyProblems: true })).toEqual(['orders/1', '__consumer_offsets/0'])
    expect(filteredRowKeys({ text: 'ORD' })).toEqual(['orders/0', 'orders/1'])
    expect(filteredRowKeys({ includesInternal: false })).toEqual(['orders/0', 'orders/1'])
  })

  it('counts all partitions, and the partitions that have each kind of problem', () => {
    expect(replicaMapTotals(replicaMapRows(createClusterMap(null), ALL_PARTITIONS))).toEqual({
      partitionCount: 3,
      leaderlessCount: 1,
      outOfSyncCount: 1,
      ledByOtherReplicaCount: 1,
    })
  })
})
