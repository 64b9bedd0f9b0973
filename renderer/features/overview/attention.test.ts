import { describe, expect, it } from 'vitest'
import type { Broker, ClusterSummary } from '#contract/brokers'
import type { ClusterMap } from '#contract/cluster-map'
import type { GroupStats } from '#contract/history'
import { fakeLocalNode } from '../../testing/fake-local-node.ts'
import { attentionItems, type ClusterFacts, joinNames, partitionsText } from './attention.ts'

const broker = (id: number, part: Partial<Broker> = {}): Broker => ({
  id,
  host: `kafka-${id}`,
  port: 9092,
  rack: null,
  isController: false,
  isFenced: false,
  partitionCount: 12,
  leaderCount: 4,
  outOfSyncCount: 0,
  sizeBytes: 0,
  diskTotalBytes: null,
  diskUsableBytes: null,
  logDirError: null,
  ...part,
})

const summary = (part: Partial<ClusterSummary> = {}): ClusterSummary => ({
  clusterId: null,
  controllerId: 1,
  brokers: [broker(1), broker(2)],
  topicCount: 1,
  partitionCount: 12,
  leaderlessCount: 0,
  underReplicatedCount: 0,
  ...part,
})

const group = (part: Partial<GroupStats> = {}): GroupStats => ({
  groupId: 'billing',
  memberCount: 3,
  topics: ['orders'],
  lagRecords: 371_152,
  behind: { seconds: 150, isMinimum: false },
  readPerSecond: 3_500,
  writtenPerSecond: 2_480,
  zeroInSeconds: 364,
  sampledAtMs: 0,
  ...part,
})

const mapOf = (inSync: number[], leaderId = 1): ClusterMap => ({
  atMs: 0,
  brokers: [1, 2].map((id) => ({ id, rack: null, isDown: false })),
  topics: [
    {
      name: 'orders',
      isInternal: false,
      partitions: [{ partition: 3, leaderId, leaderEpoch: 1, replicas: [1, 2], inSync }],
    },
  ],
  unavailability: null,
  error: null,
})

const itemsOf = (part: Partial<ClusterFacts>) =>
  attentionItems({
    summary: summary(),
    map: undefined,
    nodes: [],
    lostControllers: [],
    groups: [],
    lagHistories: new Map(),
    outOfSyncSinceMs: null,
    ...part,
  })

describe('attentionItems', () => {
  it('returns nothing for a healthy cluster', () => {
    expect(
      itemsOf({ groups: [group({ lagRecords: 12, behind: { seconds: 3, isMinimum: false } })] }),
    ).toEqual([])
  })

  it('returns serious problems first', () => {
    const items = itemsOf({
      summary: summary({ brokers: [broker(1, { outOfSyncCount: 1 }), broker(2, { isFenced: true })] }),
      groups: [group()],
      lostControllers: [fakeLocalNode(101, { role: 'controller' })],
    })
    expect(items.map(({ title }) => title)).toEqual([
      'Controller 101 is down',
      'Broker 2 is down',
      '1 replica is out of sync',
      'billing is 371\u202f152 behind',
    ])
  })

  it('names the partitions that have no leader', () => {
    const [item] = itemsOf({ summary: summary({ leaderlessCount: 1 }), map: mapOf([], -1) })
    expect(item).toMatchObject({
      tone: 'bad',
      title: '1 partition has no leader',
      reason: 'Reads and writes fail: orders-3',
    })
  })

  it('names the partitions and brokers of replicas that are out of sync', () => {
    const brokers = [broker(1), broker(2, { outOfSyncCount: 1 })]
    const [item] = itemsOf({ summary: summary({ brokers }), map: mapOf([1]), outOfSyncSinceMs: 7 })
    expect(item).toMatchObject({
      title: '1 partition has a replica out of sync',
      reason: 'orders-3, on broker 2',
      since: { timeMs: 7 },
    })
  })

  it('explains the lag of a group that temporarily lost members', () => {
    const absence = { fromMs: 0, toMs: 22 * 60_000, memberCount: 2, usualCount: 3, isOver: true }
    const since = { timeMs: 5, isOlder: false }
    const [item] = itemsOf({ groups: [group()], lagHistories: new Map([['billing', { since, absence }]]) })
    expect(item).toMatchObject({
      reason: '1 of 3 members was away for 22 m, catches up in about 6 m',
      since,
    })
  })

  it.each([
    [{ memberCount: 0, zeroInSeconds: null }, 'No member reads'],
    [{ zeroInSeconds: null, readPerSecond: 20 }, 'Reads 20 rec/s, 2\u202f480 rec/s are written'],
  ])('explains the lag of a group with %j', (part, reason) => {
    expect(itemsOf({ groups: [group(part)] })[0]?.reason).toBe(reason)
  })

  it('ignores a small lag if the samples are too sparse to measure the delay', () => {
    expect(
      itemsOf({
        groups: [group({ lagRecords: 5, writtenPerSecond: 3, behind: { seconds: 90, isMinimum: false } })],
      }),
    ).toEqual([])
  })

  it('ignores a group until the history covers a minute', () => {
    expect(itemsOf({ groups: [group({ behind: { seconds: 10, isMinimum: true } })] })).toEqual([])
    expect(itemsOf({ groups: [group({ behind: { seconds: 60, isMinimum: true } })] })).toHaveLength(1)
  })

  it('ignores old lag of a group without members and without new records', () => {
    const unused = group({ behind: null, memberCount: 0, writtenPerSecond: 0 })
    expect(itemsOf({ groups: [unused] })).toEqual([])
  })

  it('reports a full disk once for brokers on the same host', () => {
    const disk = { host: 'localhost', diskTotalBytes: 1_000 * 2 ** 30, diskUsableBytes: 110 * 2 ** 30 }
    const brokers = [broker(1, disk), broker(2, disk), broker(3, { ...disk, host: 'other' })]
    expect(itemsOf({ summary: summary({ brokers }) }).map(({ title }) => title)).toEqual([
      'Disk of brokers 1 and 2 is 89\u202f% full',
      'Disk of broker 3 is 89\u202f% full',
    ])
  })
})

describe('partitionsText', () => {
  it.each<[Partial<ClusterSummary>, string]>([
    [{}, 'All 12 partitions have a leader, all replicas in sync'],
    [{ underReplicatedCount: 2 }, 'All 12 partitions have a leader'],
    [{ leaderlessCount: 2, underReplicatedCount: 2 }, '10 of 12 partitions have a leader'],
    [{ partitionCount: 0 }, '2 brokers up, no partitions yet'],
  ])('describes a cluster with %j', (part, text) => {
    expect(partitionsText(summary(part))).toBe(text)
  })
})

describe('joinNames', () => {
  it.each([
    [['a'], 'a'],
    [['a', 'b'], 'a and b'],
    [['a', 'b', 'c'], 'a, b and c'],
    [['a', 'b', 'c', 'd'], 'a, b and 2 more'],
  ])('joins %j', (names, text) => {
    expect(joinNames(names)).toBe(text)
  })
})
