import { describe, expect, it } from 'vitest'
import type { ClusterEvent, ClusterEventDetail, ClusterMap } from '#contract/types/cluster-map'
import { describeFaultTolerance } from '../fault-tolerance.ts'
import { buildChartRows, SEVERAL_LEADERS } from './chart-rows.ts'
import {
  failureSentence,
  findAwaitedBrokerIds,
  findNewLeaderIds,
  latestFailure,
  leaderCounts,
  leaderCountsBeforeFailure,
} from './failure.ts'
import { buildTimeline } from './timeline.ts'

const START_MS = 1_700_000_000_000

const createEvents = (changes: readonly (readonly [number, ClusterEventDetail])[]): ClusterEvent[] =>
  changes.map(([atMs, what], index) => ({ sequence: index + 1, timeMs: START_MS + atMs, what }))

const nodeKilled = (nodeId = 3): ClusterEventDetail => ({ kind: 'node', nodeId, change: 'killed' })
const nodeStarted = (nodeId = 3): ClusterEventDetail => ({ kind: 'node', nodeId, change: 'started' })
const brokerFenced = (brokerId = 3): ClusterEventDetail => ({ kind: 'broker', brokerId, change: 'fenced' })
const leaderElected = (
  topic: string,
  partition: number,
  to: number,
  afterMs: number | null,
): ClusterEventDetail => ({
  kind: 'leader',
  topic,
  partition,
  from: 3,
  to,
  leaderEpoch: 2,
  afterMs,
})
const isrShrunk = (topic: string, partition: number): ClusterEventDetail => ({
  kind: 'inSync',
  topic,
  partition,
  from: [1, 2, 3],
  to: [1, 2],
})

const KILL_EVENTS = createEvents([
  [0, nodeKilled()],
  [1_800, brokerFenced()],
  [1_800, leaderElected('orders', 1, 1, 1_800)],
  [1_800, leaderElected('orders', 4, 2, 1_800)],
  [1_800, isrShrunk('orders', 1)],
  [2_300, leaderElected('clicks', 0, 1, 2_300)],
  [2_300, isrShrunk('orders', 4)],
])

interface FakePartition {
  readonly leaderId: number
  readonly inSync: number[]
  readonly replicas?: number[]
}

const createClusterMap = (
  partitions: readonly FakePartition[],
  downBrokerIds: readonly number[] = [],
): ClusterMap => ({
  atMs: START_MS,
  brokers: [1, 2, 3].map((id) => ({ id, rack: null, isDown: downBrokerIds.includes(id) })),
  topics: [
    {
      name: 'orders',
      isInternal: false,
      partitions: partitions.map((partition, index) => ({
        partition: index,
        leaderEpoch: 1,
        replicas: [1, 2, 3],
        ...partition,
      })),
    },
  ],
  unavailability: null,
  error: null,
})

const brokerName = (id: number) => `Broker ${id}`

describe('latestFailure', () => {
  it('returns the partitions that lost their leader, and the longest time without a leader', () => {
    const failure = latestFailure(KILL_EVENTS, undefined)
    expect(failure).toMatchObject({ leaderlessCount: 0, longestLeaderlessMs: 2_300, hasRecovered: false })
    expect(failure?.cause).toEqual({ nodeId: 3, kind: 'killed', timeMs: START_MS })
    expect(failure?.lanes.map(({ topic, partition }) => `${topic}-${partition}`)).toEqual([
      'clicks-0',
      'orders-1',
      'orders-4',
    ])
    expect(failure?.lanes[0]?.spans).toEqual([
      { untilMs: START_MS, leaderId: 3 },
      { untilMs: START_MS + 2_300, leaderId: null },
      { untilMs: null, leaderId: 1 },
    ])
    expect(failure && failureSentence(failure)).toBe(
      '3 partitions lost their leader; the longest gap was 2.3 s',
    )
  })

  it('gives no count while the map is ahead of the events', () => {
    const map = { ...createClusterMap([{ leaderId: 1, inSync: [1, 2] }], [3]), lastEventSequence: 1_000 }
    const failure = latestFailure(KILL_EVENTS, map)
    expect(failure && failureSentence(failure)).toBe('Counting the partitions that lost their leader…')
  })

  it('counts the partitions that still have no leader', () => {
    const clusterMap = createClusterMap(
      [
        { leaderId: 3, inSync: [1, 2, 3] },
        { leaderId: 1, inSync: [1, 2, 3] },
      ],
      [3],
    )
    const failure = latestFailure(KILL_EVENTS.slice(0, 1), clusterMap)
    expect(failure?.lanes[0]?.spans.at(-1)).toEqual({ untilMs: null, leaderId: null })
    expect(failure && failureSentence(failure)).toBe('1 partition has no leader')
  })

  it('reports partitions that still have no leader after the election', () => {
    const failure = latestFailure(KILL_EVENTS, createClusterMap([{ leaderId: -1, inSync: [] }], [3]))
    expect(failure && failureSentence(failure)).toBe('4 partitions lost their leader; 1 still has no leader')
  })

  it('reports a failure that does not affect any leader', () => {
    const failure = latestFailure(
      createEvents([[0, nodeKilled()]]),
      createClusterMap([{ leaderId: 1, inSync: [1, 2] }], [3]),
    )
    expect(failure && failureSentence(failure)).toBe('No partition lost its leader')
  })

  it('returns the latest of several failures', () => {
    const events = [...KILL_EVENTS, ...createEvents([[90_000, nodeKilled(2)]])]
    expect(latestFailure(events, undefined)?.cause.nodeId).toBe(2)
  })

  it('excludes events that occur long after the node has started again', () => {
    const restartEvents = createEvents([
      [10_000, nodeStarted()],
      [12_000, leaderElected('orders', 1, 3, null)],
      [90_000, leaderElected('orders', 4, 3, null)],
    ])
    const failure = latestFailure([...KILL_EVENTS, ...restartEvents], undefined)
    expect(failure?.hasRecovered).toBe(true)
    expect(failure?.events.at(-1)?.timeMs).toBe(START_MS + 12_000)
  })

  it('excludes the elections after a restart of the app', () => {
    const events = createEvents([
      [0, nodeStarted(101)],
      [1_000, nodeKilled()],
      [3_000, leaderElected('orders', 1, 1, 2_000)],
      [5_000, nodeStarted()],
      [9_000, nodeStarted(101)],
      [9_500, leaderElected('clicks', 0, 1, 4_000)],
    ])
    expect(latestFailure(events, undefined)?.events).toEqual(events.slice(1, 4))
  })

  it('reports fencing as the cause if the broker process is still running', () => {
    expect(latestFailure(createEvents([[0, brokerFenced(2)]]), undefined)?.cause.kind).toBe('fenced')
  })

  it('does not treat a shutdown of the whole cluster as a failure', () => {
    const nodeStopped = (nodeId: number): ClusterEventDetail => ({ kind: 'node', nodeId, change: 'stopped' })
    const stopEvents = createEvents([
      [20_000, nodeStopped(1)],
      [20_050, nodeStopped(2)],
    ]).map((event) => ({ ...event, sequence: event.sequence + KILL_EVENTS.length }))
    expect(latestFailure(stopEvents, undefined)).toBeNull()
    expect(latestFailure([...KILL_EVENTS, ...stopEvents], undefined)?.events).toEqual(KILL_EVENTS)
  })
})

describe('after a kill of all brokers', () => {
  const changes = [
    [0, nodeKilled(1)],
    [3_000, nodeKilled(2)],
    [6_000, nodeKilled(3)],
    [9_000, nodeStarted(3)],
  ] as const

  it('reports the partitions that wait for the others when the last one is back', () => {
    const map = createClusterMap([{ leaderId: -1, inSync: [] }], [1, 2])
    const failure = latestFailure(createEvents(changes), map)
    expect(failure && failureSentence(failure)).toBe('1 partition has no leader')
    expect(findAwaitedBrokerIds(map)).toEqual([1, 2])
  })

  it('does not blame the running replicas of a partition that has none, or whose election is still to come', () => {
    const partitions = [
      { leaderId: -1, inSync: [], replicas: [1] },
      { leaderId: 2, inSync: [2, 3] },
    ]
    expect(findAwaitedBrokerIds(createClusterMap(partitions, [1, 2]))).toEqual([])
  })

  it('includes the election when the others start minutes later', () => {
    const events = createEvents([
      ...changes,
      [305_000, nodeStarted(2)],
      [306_000, leaderElected('orders', 0, 2, 300_000)],
    ])
    expect(latestFailure(events, undefined)?.longestLeaderlessMs).toBe(300_000)
  })
})

describe('leaderCountsBeforeFailure', () => {
  it('returns how many partitions each broker led before the failure', () => {
    const failure = latestFailure(KILL_EVENTS, undefined)
    const currentLeaderCounts = new Map([
      [1, 36],
      [2, 33],
      [3, 0],
    ])
    expect([...(failure === null ? [] : leaderCountsBeforeFailure(failure, currentLeaderCounts))]).toEqual([
      [1, 34],
      [2, 32],
      [3, 3],
    ])
  })

  it('attributes partitions that have no new leader yet to the failed broker', () => {
    const clusterMap = createClusterMap(
      [
        { leaderId: 3, inSync: [1, 3] },
        { leaderId: 1, inSync: [1, 3] },
      ],
      [3],
    )
    const failure = latestFailure(KILL_EVENTS.slice(0, 1), clusterMap)
    expect(leaderCounts(clusterMap).get(3)).toBe(0)
    expect(failure && leaderCountsBeforeFailure(failure, leaderCounts(clusterMap)).get(3)).toBe(1)
  })
})

describe('buildTimeline', () => {
  it('groups the changes that were detected at the same time, and counts the new leaders by broker', () => {
    const timeline = buildTimeline(KILL_EVENTS, brokerName)
    expect(timeline.map(({ title }) => title)).toEqual([
      'Broker 3 killed',
      '2 leaders elected',
      '1 leader elected',
    ])
    expect(timeline[1]?.detail.join('')).toBe(
      '1 on 1 and 1 on 2; the controller fenced 3; the ISR of 1 partition shrank',
    )
  })

  it('groups the partitions that have the same change', () => {
    const changes = [
      leaderElected('orders', 1, 1, 5),
      leaderElected('orders', 4, 1, 5),
      leaderElected('clicks', 0, 1, 5),
    ]
    const [entry] = buildTimeline(createEvents(changes.map((change) => [0, change])), brokerName)
    expect(entry?.partitionChanges).toEqual([
      { kind: 'leader', from: [3], to: [1], partitions: 'orders-1, 4; clicks-0' },
    ])
  })

  it('combines successive ISR changes in the same direction', () => {
    const timeline = buildTimeline(
      createEvents([
        [0, isrShrunk('orders', 1)],
        [900, isrShrunk('orders', 2)],
      ]),
      brokerName,
    )
    expect(timeline.map(({ title }) => title)).toEqual(['ISR of 2 partitions shrank'])
  })
})

it('sees no failure in the fencing of a broker while the cluster shuts down', () => {
  const stops = [3, 2, 1].map((nodeId) => [100, { kind: 'node', nodeId, change: 'stopped' }] as const)
  expect(latestFailure(createEvents([[0, brokerFenced()], ...stops]), undefined)).toBeNull()
})

describe('describeFaultTolerance', () => {
  const partition = (inSync: number[]) => ({ leaderId: inSync[0] ?? -1, inSync })

  it('warns that writes would fail if one more broker failure shrank the ISR below `min.insync.replicas`', () => {
    const clusterMap = createClusterMap([partition([1, 2]), partition([2, 1])], [3])
    expect(describeFaultTolerance(clusterMap, () => 2)).toEqual({
      tone: 'notice',
      title: 'All 2 partitions are under-replicated',
      text: 'If another broker stops, writes with acks=all fail on 2 partitions: min.insync.replicas is 2',
    })
  })

  it.each([
    [[1, 2], 3, 'Writes with acks=all fail on 1 partition below'],
    [[1, 2, 3], 4, 'stops, writes with acks=all fail on 1 partition'],
    [[1, 2], null, 'Not checked: min.insync.replicas of 1 topic'],
  ])('does not call the ISR %j safe with a minimum of %s', (inSync, minimum, text) => {
    expect(describeFaultTolerance(createClusterMap([partition(inSync)]), () => minimum).text).toContain(text)
  })

  it('does not call a partition with a single replica safe', () => {
    const partitions = [partition([1, 2, 3]), { ...partition([2]), replicas: [2] }]
    expect(describeFaultTolerance(createClusterMap(partitions), () => 1).text).toContain(
      'except 1 with a single replica',
    )
    expect(describeFaultTolerance(createClusterMap(partitions, [2]), () => 1)).toMatchObject({
      tone: 'bad',
      title: '1 partition is offline',
    })
  })

  it('names the broker that holds the last in-sync replica of a partition', () => {
    const clusterMap = createClusterMap([partition([1, 2]), partition([2])], [3])
    expect(describeFaultTolerance(clusterMap, () => 1).text).toBe(
      'If broker 2 stops, 1 partition has no leader',
    )
  })

  it('reports a partition as under-replicated as soon as one of its brokers is down, even before the ISR shrinks', () => {
    const clusterMap = createClusterMap([partition([1, 2, 3])], [3])
    expect(describeFaultTolerance(clusterMap, () => 1).title).toBe('The partition is under-replicated')
  })

  it('reports that all partitions survive one broker failure if all replicas are in sync', () => {
    expect(describeFaultTolerance(createClusterMap([partition([1, 2, 3])]), () => 2)).toEqual({
      tone: 'good',
      title: 'All replicas are in sync',
      text: 'If another broker stops, all partitions stay available',
    })
  })
})

describe('buildChartRows', () => {
  const createLanes = (topic: string, count: number, leaderId = 1) =>
    Array.from({ length: count }, (_, partition) => ({
      topic,
      partition,
      spans: [
        { untilMs: 10, leaderId: 3 },
        { untilMs: 20 + partition, leaderId: null },
        { untilMs: null, leaderId },
      ],
    }))

  it('shows one lane for each partition', () => {
    const { rows } = buildChartRows([...createLanes('orders', 2), ...createLanes('__consumer_offsets', 16)])
    expect(rows.map(({ partitionsLabel, lanes }) => [partitionsLabel, lanes.length])).toEqual([
      ['0, 1', 2],
      ['16 partitions', 16],
    ])
  })

  it('combines the internal topics if there are more than 40 lanes', () => {
    const internalLanes = [
      ...createLanes('__consumer_offsets', 25),
      ...createLanes('__transaction_state', 25, 2),
    ]
    const { rows, hiddenCount } = buildChartRows([...createLanes('orders', 2), ...internalLanes])
    expect(hiddenCount).toBe(0)
    expect(rows.at(-1)).toEqual({
      label: 'internal topics',
      partitionsLabel: '50 partitions',
      heightInLanes: 3,
      lanes: [
        [
          { untilMs: 10, leaderId: 3 },
          { untilMs: 44, leaderId: null },
          { untilMs: null, leaderId: SEVERAL_LEADERS },
        ],
      ],
    })
  })

  it('counts the partitions that do not fit into the chart', () => {
    expect(buildChartRows(createLanes('orders', 45)).hiddenCount).toBe(5)
  })
})

it('treats the brokers of a lost rack as one failure', () => {
  const events = createEvents([
    [0, nodeKilled(1)],
    [5, nodeKilled(3)],
  ])
  const map = createClusterMap(
    [1, 3].map((leaderId) => ({ leaderId, inSync: [1, 2, 3] })),
    [1, 3],
  )
  const failure = latestFailure(events, map)
  expect(failure?.events).toEqual(events)
  expect(failure && [...leaderCountsBeforeFailure(failure, leaderCounts(map)).values()]).toEqual([1, 0, 1])
})

it('does not count a partition for a killed broker if it had no leader before', () => {
  const events = createEvents([
    [0, nodeKilled(3)],
    [1_800, leaderElected('orders', 0, -1, null)],
    [9_000, nodeKilled(1)],
  ])
  const map = createClusterMap(
    [
      { leaderId: -1, inSync: [], replicas: [3] },
      { leaderId: 1, inSync: [1, 2] },
    ],
    [1, 3],
  )
  const failure = latestFailure(events, map)
  expect(failure?.leaderlessCount).toBe(2)
  expect(failure && leaderCountsBeforeFailure(failure, leaderCounts(map)).get(1)).toBe(1)
})

it('does not name a frozen broker as the new leader of the partitions that it gets back', () => {
  const events = createEvents([
    [0, { kind: 'node', nodeId: 3, change: 'frozen' }],
    [1_800, leaderElected('orders', 1, 1, 1_800)],
    [1_800, leaderElected('single', 0, -1, null)],
    [5_000, { kind: 'node', nodeId: 3, change: 'unfrozen' }],
    [
      5_100,
      { kind: 'leader', topic: 'single', partition: 0, from: -1, to: 3, leaderEpoch: 3, afterMs: 5_100 },
    ],
    [9_000, { kind: 'leader', topic: 'orders', partition: 1, from: 1, to: 3, leaderEpoch: 3, afterMs: null }],
  ])
  const failure = latestFailure(events, undefined)
  expect(failure?.lanes.map(({ spans }) => spans.at(-1)?.leaderId)).toEqual([3, 3])
  expect(failure && findNewLeaderIds(failure)).toEqual([1])
})
