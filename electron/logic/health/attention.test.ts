import { describe, expect, it } from 'vitest'
import { exactFigure, withDoubt } from '#contract/figure'
import type { Broker, ClusterSummary } from '#contract/kafka/brokers'
import type { GroupStats } from '#contract/kafka/history'
import type { ClusterMap } from '#contract/types/cluster-map'
import { fakeLocalNode } from '../../../renderer/testing/fake-local-node.ts'
import {
  type ClusterFacts,
  describePartitionHealth,
  findAttentionItems,
  findUnknownDelays,
  toSilentItemId,
} from './attention.ts'

const delayOf = (seconds: number, kind: 'estimate' | 'atLeast' = 'estimate') =>
  withDoubt(exactFigure(seconds, 0), kind, '')

const broker = (id: number, overrides: Partial<Broker> = {}): Broker => ({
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
  ...overrides,
})

const summary = (overrides: Partial<ClusterSummary> = {}): ClusterSummary => ({
  clusterId: null,
  caveats: [],
  controllerId: 1,
  brokers: [broker(1), broker(2)],
  topicCount: 1,
  partitionCount: 12,
  leaderlessCount: 0,
  underReplicatedCount: 0,
  ...overrides,
})

const group = (overrides: Partial<GroupStats> = {}): GroupStats => ({
  groupId: 'billing',
  memberCount: 3,
  topics: ['orders'],
  lag: exactFigure(371_152, 0),
  delay: delayOf(150),
  readPerSecond: 3_500,
  writtenPerSecond: 2_480,
  forecast: { trend: 'falling', changePerSecond: -1_020, secondsUntilCaughtUp: 364 },
  verdict: { kind: 'slow', cause: 'backlog', reason: 'catches up in about 6 min', needsAttention: true },
  sampledAtMs: 0,
  ...overrides,
})

const createClusterMap = (inSync: number[], leaderId = 1): ClusterMap => ({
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

const attentionItemsWith = (overrides: Partial<ClusterFacts>) =>
  findAttentionItems({
    summary: summary(),
    map: undefined,
    nodes: [],
    lostControllers: [],
    groups: [],
    rules: [],
    lagHistories: new Map(),
    outOfSyncSinceMs: null,
    ...overrides,
  })

describe('findAttentionItems', () => {
  it('returns nothing for a healthy cluster', () => {
    expect(
      attentionItemsWith({
        groups: [
          group({
            lag: exactFigure(12, 0),
            verdict: { ...group().verdict, kind: 'keepsUp', needsAttention: false },
          }),
        ],
      }),
    ).toEqual([])
  })

  it('lists a group once while its coordinator is silent', () => {
    const [own] = attentionItemsWith({ groups: [group()] })
    const items = own === undefined ? [] : [{ ...own, id: toSilentItemId(own.id), title: 'silent' }]
    expect(attentionItemsWith({ groups: [group()], services: { items } })).toMatchObject([
      { title: 'silent' },
    ])
  })

  it('returns serious problems first', () => {
    const items = attentionItemsWith({
      summary: summary({ brokers: [broker(1, { outOfSyncCount: 1 }), broker(2, { isFenced: true })] }),
      groups: [group()],
      lostControllers: [fakeLocalNode(101, { role: 'controller' })],
    })
    expect(items.map(({ title }) => title)).toEqual([
      'Controller 101 is down',
      'Broker 2 is down',
      '1 replica is out of sync',
      'billing is 371,152 records behind',
    ])
  })

  it('names the partitions that have no leader', () => {
    const [item] = attentionItemsWith({
      summary: summary({ leaderlessCount: 1 }),
      map: createClusterMap([], -1),
    })
    expect(item).toMatchObject({
      tone: 'bad',
      title: '1 partition has no leader',
      reason: 'Reads and writes fail: orders-3',
    })
  })

  it('names the partitions and brokers of replicas that are out of sync', () => {
    const brokers = [broker(1), broker(2, { outOfSyncCount: 1 })]
    const [item] = attentionItemsWith({
      summary: summary({ brokers }),
      map: createClusterMap([1]),
      outOfSyncSinceMs: 7,
    })
    expect(item).toMatchObject({
      title: '1 partition has a replica out of sync',
      reason: 'orders-3, on broker 2',
      since: { timeMs: 7 },
    })
  })

  it('explains the lag of a group that temporarily lost members', () => {
    const absence = { fromMs: 0, toMs: 22 * 60_000, memberCount: 2, usualMemberCount: 3, isOver: true }
    const since = { timeMs: 5, isBeforeHistory: false }
    const [item] = attentionItemsWith({
      groups: [group()],
      lagHistories: new Map([['billing', { since, absence }]]),
    })
    expect(item).toMatchObject({
      reason: 'About 3 min delay, 1 of 3 members was absent for 22 min, catches up in about 6 min',
      since,
    })
  })

  it('names the record of a stuck group, before a group that is further behind', () => {
    const stuckAt = { topic: 'orders', partition: 2, offset: 7 }
    const stuck = group({ delay: delayOf(20), verdict: { ...group().verdict, kind: 'stuck', stuckAt } })
    expect(attentionItemsWith({ groups: [group(), stuck] })[0]).toMatchObject({
      title: 'billing is stuck: it has not advanced past offset 7 in partition 2',
      destination: { tab: 'stuck' },
    })
  })

  it('names a subscribed partition that no member has, and does not call it stuck', () => {
    const reason = 'no member is assigned to refunds-0'
    const unread = group({
      delay: withDoubt(exactFigure(240, 0), 'atMost', ''),
      uncommittedText: 'A partition has no commit.',
      verdict: { kind: 'stopped', cause: 'unassigned', reason, needsAttention: true },
    })
    expect(attentionItemsWith({ groups: [unread] })[0]).toMatchObject({
      title: 'billing does not read all its partitions',
      reason: 'A partition has no commit. No member is assigned to refunds-0',
    })
  })

  it.each([
    ['atLeast', 95, /at least 1\sh/i],
    ['atMost', 85, /at most 2\sh/i],
  ] as const)('keeps the bound %s true when it rounds %d minutes', (kind, minutes, text) => {
    const delay = withDoubt(exactFigure(minutes * 60, 0), kind, '')
    expect(attentionItemsWith({ groups: [group({ delay })] })[0]?.reason).toMatch(text)
  })

  it('does not date the delay of a partition without a commit by the lag of the others', () => {
    const [item] = attentionItemsWith({
      groups: [group({ delay: withDoubt(exactFigure(18_000, 0), 'atMost', '') })],
      lagHistories: new Map([['billing', { since: { timeMs: 5, isBeforeHistory: false }, absence: null }]]),
    })
    expect(item?.since).toBeNull()
  })

  it('takes no unknown delay for fine', () => {
    const groups = [
      group({
        delay: delayOf(10, 'atLeast'),
        verdict: { ...group().verdict, kind: 'unknown', needsAttention: null },
      }),
    ]
    expect(attentionItemsWith({ groups })).toEqual([])
    expect(findUnknownDelays(groups)).toHaveLength(1)
  })

  it('reports a full disk beside emptier ones of the same broker or host', () => {
    const fullestDisk = { path: '/b', totalBytes: 100, usableBytes: 1 }
    const brokers = [
      broker(1, { host: 'a', diskTotalBytes: 100, diskUsableBytes: 14 }),
      broker(2, { host: 'a', diskTotalBytes: 200, diskUsableBytes: 101, fullestDisk }),
    ]
    expect(attentionItemsWith({ summary: summary({ brokers }) })).toMatchObject([
      { id: 'disk-2', tone: 'bad', reason: expect.stringContaining('free in /b') },
      { id: 'disk-1', tone: 'notice' },
    ])
  })

  it('reports a full disk once for brokers on the same host', () => {
    const disk = { host: 'localhost', diskTotalBytes: 1_000 * 2 ** 30, diskUsableBytes: 110 * 2 ** 30 }
    const brokers = [broker(1, disk), broker(2, disk), broker(3, { ...disk, host: 'other' })]
    expect(attentionItemsWith({ summary: summary({ brokers }) }).map(({ title }) => title)).toEqual([
      'Disk of brokers 1 and 2 is 89\u202f% full',
      'Disk of broker 3 is 89\u202f% full',
    ])
  })
})

describe('describePartitionHealth', () => {
  it.each<[Partial<ClusterSummary>, string]>([
    [{}, 'All 12 partitions have a leader, all replicas in sync'],
    [{ underReplicatedCount: 2 }, 'All 12 partitions have a leader'],
    [{ leaderlessCount: 2, underReplicatedCount: 2 }, '10 of 12 partitions have a leader'],
    [{ partitionCount: 0 }, '2 brokers up, no partitions yet'],
  ])('describes a cluster with %j', (overrides, text) => {
    expect(describePartitionHealth(summary(overrides))).toBe(text)
  })
})

it('does not call the partitions of the only broker under-replicated', () => {
  const { brokers, ...rest } = summary({})
  const stopped = { ...rest, brokers: brokers.slice(0, 1).map((each) => ({ ...each, isFenced: true })) }
  expect(attentionItemsWith({ summary: stopped })[0]?.reason).toMatch(/^\d+ replicas are offline$/)
})

describe('alert rules', () => {
  const rule = (overrides: Partial<ClusterFacts['rules'][number]>): ClusterFacts['rules'][number] => ({
    id: 'idle',
    name: 'Busy request handlers',
    metric: 'handler_idle',
    item: '',
    comparison: 'below',
    threshold: 30,
    forMs: 300_000,
    severity: 'critical',
    isEnabled: true,
    silencedUntilMs: 0,
    state: 'pending',
    breach: { subject: 'broker 2', value: 0, sinceMs: 5 },
    ...overrides,
  })

  it('reports a broker that is 0 % idle before the alert fires', () => {
    expect(attentionItemsWith({ rules: [rule({}), rule({ state: 'ok', breach: null })] })).toMatchObject([
      {
        tone: 'notice',
        reason:
          'Broker 2: “Request handler idle” is 0\u00a0%, below the limit of 30\u00a0%. The alert fires if this continues',
      },
    ])
  })

  it('reports a firing alert with its severity', () => {
    expect(attentionItemsWith({ rules: [rule({ state: 'firing' })] })).toMatchObject([
      { tone: 'bad', title: 'Busy request handlers', destination: { page: 'alerts' } },
    ])
  })

  it('does not hide a critical alert behind a notice', () => {
    const rules = [rule({ metric: 'under_replicated_partitions', state: 'firing' })]
    const items = attentionItemsWith({
      rules,
      summary: summary({ brokers: [broker(1, { outOfSyncCount: 1 })] }),
    })
    expect(items.map(({ tone }) => tone)).toEqual(['bad', 'notice'])
  })

  it('does not list the same problem twice', () => {
    const rules = [rule({ metric: 'offline_partitions' })]
    expect(attentionItemsWith({ rules, summary: summary({ leaderlessCount: 1 }) })).toMatchObject([
      { id: 'leaders' },
    ])
  })
})
