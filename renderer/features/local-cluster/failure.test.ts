import { describe, expect, it } from 'vitest'
import type { ClusterChange, ClusterEvent, ClusterMap } from '#contract/cluster-map'
import { failureSentence, latestFailure, leaderCounts, leadersBefore } from './failure.ts'
import { nextFailure } from './next-failure.ts'
import { pictureRows, SEVERAL_LEADERS } from './picture-rows.ts'
import { buildTimeline } from './timeline.ts'

const START_MS = 1_700_000_000_000

const eventsOf = (changes: readonly (readonly [number, ClusterChange])[]): ClusterEvent[] =>
  changes.map(([atMs, what], index) => ({ sequence: index + 1, timeMs: START_MS + atMs, what }))

const killed = (nodeId = 3): ClusterChange => ({ kind: 'node', nodeId, change: 'killed' })
const started = (nodeId = 3): ClusterChange => ({ kind: 'node', nodeId, change: 'started' })
const fenced = (brokerId = 3): ClusterChange => ({ kind: 'broker', brokerId, change: 'fenced' })
const elected = (topic: string, partition: number, to: number, afterMs: number | null): ClusterChange => ({
  kind: 'leader',
  topic,
  partition,
  from: 3,
  to,
  leaderEpoch: 2,
  afterMs,
})
const shrunk = (topic: string, partition: number): ClusterChange => ({
  kind: 'inSync',
  topic,
  partition,
  from: [1, 2, 3],
  to: [1, 2],
})

const KILL = eventsOf([
  [0, killed()],
  [1_800, fenced()],
  [1_800, elected('orders', 1, 1, 1_800)],
  [1_800, elected('orders', 4, 2, 1_800)],
  [1_800, shrunk('orders', 1)],
  [2_300, elected('clicks', 0, 1, 2_300)],
  [2_300, shrunk('orders', 4)],
])

interface FakePartition {
  readonly leaderId: number
  readonly inSync: number[]
}

const mapOf = (partitions: readonly FakePartition[], down: readonly number[] = []): ClusterMap => ({
  atMs: START_MS,
  brokers: [1, 2, 3].map((id) => ({ id, rack: null, isDown: down.includes(id) })),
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

const nameOf = (id: number) => `Broker ${id}`

describe('latestFailure', () => {
  it('returns the partitions that lost their leader, and the longest gap', () => {
    const failure = latestFailure(KILL, undefined)
    expect(failure).toMatchObject({ openCount: 0, longestMs: 2_300, isOver: false })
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

  it('counts the partitions that still have no leader', () => {
    const map = mapOf(
      [
        { leaderId: 3, inSync: [1, 2, 3] },
        { leaderId: 1, inSync: [1, 2, 3] },
      ],
      [3],
    )
    const failure = latestFailure(KILL.slice(0, 1), map)
    expect(failure?.lanes[0]?.spans.at(-1)).toEqual({ untilMs: null, leaderId: null })
    expect(failure && failureSentence(failure)).toBe('1 partition has no leader')
  })

  it('reports partitions that still have no leader after the election', () => {
    const failure = latestFailure(KILL, mapOf([{ leaderId: -1, inSync: [] }], [3]))
    expect(failure && failureSentence(failure)).toBe('4 partitions lost their leader; 1 still has no leader')
  })

  it('reports a failure without effect on leaders', () => {
    const failure = latestFailure(eventsOf([[0, killed()]]), mapOf([{ leaderId: 1, inSync: [1, 2] }], [3]))
    expect(failure && failureSentence(failure)).toBe('No partition lost its leader')
  })

  it('returns the latest of several failures', () => {
    const events = [...KILL, ...eventsOf([[90_000, killed(2)]])]
    expect(latestFailure(events, undefined)?.cause.nodeId).toBe(2)
  })

  it('excludes events long after the node has started again', () => {
    const restart = eventsOf([
      [10_000, started()],
      [12_000, elected('orders', 1, 3, null)],
      [90_000, elected('orders', 4, 3, null)],
    ])
    const failure = latestFailure([...KILL, ...restart], undefined)
    expect(failure?.isOver).toBe(true)
    expect(failure?.events.at(-1)?.timeMs).toBe(START_MS + 12_000)
  })

  it('uses a fenced broker as the cause if its node runs', () => {
    expect(latestFailure(eventsOf([[0, fenced(2)]]), undefined)?.cause.kind).toBe('fenced')
  })

  it('ignores the stop of the whole cluster', () => {
    const stopped = (nodeId: number): ClusterChange => ({ kind: 'node', nodeId, change: 'stopped' })
    const stops = eventsOf([
      [20_000, stopped(1)],
      [20_050, stopped(2)],
    ]).map((event) => ({ ...event, sequence: event.sequence + KILL.length }))
    expect(latestFailure(stops, undefined)).toBeNull()
    expect(latestFailure([...KILL, ...stops], undefined)?.events).toEqual(KILL)
  })
})

describe('leadersBefore', () => {
  it('returns the number of leaders of each broker before the failure', () => {
    const failure = latestFailure(KILL, undefined)
    const now = new Map([
      [1, 36],
      [2, 33],
      [3, 0],
    ])
    expect([...(failure === null ? [] : leadersBefore(failure, now))]).toEqual([
      [1, 34],
      [2, 32],
      [3, 3],
    ])
  })

  it('counts partitions without a new leader for the broker that is down', () => {
    const map = mapOf(
      [
        { leaderId: 3, inSync: [1, 3] },
        { leaderId: 1, inSync: [1, 3] },
      ],
      [3],
    )
    const failure = latestFailure(KILL.slice(0, 1), map)
    expect(leaderCounts(map).get(3)).toBe(0)
    expect(failure && leadersBefore(failure, leaderCounts(map)).get(3)).toBe(1)
  })
})

describe('buildTimeline', () => {
  it('groups the changes of one check, and counts the new leaders by broker', () => {
    const timeline = buildTimeline(KILL, nameOf)
    expect(timeline.map(({ title }) => title)).toEqual([
      'Broker 3 killed',
      '2 leaders elected',
      '1 leader elected',
    ])
    expect(timeline[1]?.detail.join('')).toBe(
      '1 on 1 and 1 on 2; the controller fenced 3; the ISR of 1 partition shrank',
    )
  })

  it('lists the partitions with the same change together', () => {
    const changes = [elected('orders', 1, 1, 5), elected('orders', 4, 1, 5), elected('clicks', 0, 1, 5)]
    const [entry] = buildTimeline(eventsOf(changes.map((change) => [0, change])), nameOf)
    expect(entry?.partitionChanges).toEqual([
      { kind: 'leader', from: [3], to: [1], partitions: 'orders-1, 4; clicks-0' },
    ])
  })

  it('combines successive ISR changes in the same direction', () => {
    const timeline = buildTimeline(
      eventsOf([
        [0, shrunk('orders', 1)],
        [900, shrunk('orders', 2)],
      ]),
      nameOf,
    )
    expect(timeline.map(({ title }) => title)).toEqual(['ISR of 2 partitions shrank'])
  })
})

describe('nextFailure', () => {
  const partition = (inSync: number[]) => ({ leaderId: inSync[0] ?? -1, inSync })

  it('reports that writes fail if min.insync.replicas would not be reached', () => {
    const map = mapOf([partition([1, 2]), partition([2, 1])], [3])
    expect(nextFailure(map, () => 2)).toEqual({
      tone: 'notice',
      title: 'All 2 partitions miss a replica',
      text: 'If another broker stops, writes with acks=all fail on 2 partitions: min.insync.replicas is 2',
    })
  })

  it('reports the broker with the last replica of a partition', () => {
    const map = mapOf([partition([1, 2]), partition([2])], [3])
    expect(nextFailure(map, () => 1).text).toBe('If broker 2 stops, 1 partition has no leader')
  })

  it('counts replicas on a broker that is down as missing, before the ISR shrinks', () => {
    const map = mapOf([partition([1, 2, 3])], [3])
    expect(nextFailure(map, () => 1).title).toBe('The partition misses a replica')
  })

  it('reports that all partitions stay available', () => {
    expect(nextFailure(mapOf([partition([1, 2, 3])]), () => 2)).toEqual({
      tone: 'good',
      title: 'All replicas are in sync',
      text: 'If another broker stops, all partitions stay available',
    })
  })
})

describe('pictureRows', () => {
  const lanesOf = (topic: string, count: number, leaderId = 1) =>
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
    const { rows } = pictureRows([...lanesOf('orders', 2), ...lanesOf('__consumer_offsets', 16)])
    expect(rows.map(({ partitions, lanes }) => [partitions, lanes.length])).toEqual([
      ['0, 1', 2],
      ['16 partitions', 16],
    ])
  })

  it('combines the internal topics if there are more than 40 lanes', () => {
    const internal = [...lanesOf('__consumer_offsets', 25), ...lanesOf('__transaction_state', 25, 2)]
    const { rows, hiddenCount } = pictureRows([...lanesOf('orders', 2), ...internal])
    expect(hiddenCount).toBe(0)
    expect(rows.at(-1)).toEqual({
      label: 'internal topics',
      partitions: '50 partitions',
      heightLanes: 3,
      lanes: [
        [
          { untilMs: 10, leaderId: 3 },
          { untilMs: 44, leaderId: null },
          { untilMs: null, leaderId: SEVERAL_LEADERS },
        ],
      ],
    })
  })

  it('counts the partitions that do not fit', () => {
    expect(pictureRows(lanesOf('orders', 45)).hiddenCount).toBe(5)
  })
})
