import { describe, expect, it } from 'vitest'
import type { z } from 'zod'
import { SeededRandom } from '#broker/base/random'
import { listSeeds } from '#broker/testing/case-counts'
import { type BalancePlan, BalanceRequest } from '#contract/kafka/balancer'
import {
  addedBy,
  bytesToCopy,
  readReassignmentFile,
  writeReassignmentFile,
} from '#logic/changes/reassignment'
import { createCluster } from '../../../testing/random-cluster.ts'
import { listWriteRisks } from './list-write-risks.ts'
import { BEING_REASSIGNED, type ClusterFacts, nameOf } from './placement.ts'
import { planMoves } from './plan-moves.ts'

const BALANCE = { task: { type: 'balance' } } as const
const plan = (facts: ClusterFacts, request: z.input<typeof BalanceRequest>) =>
  planMoves(facts, BalanceRequest.parse(request))
const cluster = (shape: Partial<Parameters<typeof createCluster>[1]> = {}, seed = 1) =>
  createCluster(new SeededRandom(seed), {
    brokerCount: 3,
    newBrokerCount: 0,
    rackCount: 0,
    partitionCount: 240,
    replicaCount: 2,
    ...shape,
  })

function apply(facts: ClusterFacts, { moves }: BalancePlan): ClusterFacts {
  const targets = new Map(moves.map((move) => [nameOf(move), move.to]))
  return {
    ...facts,
    partitions: facts.partitions.map((partition) => ({
      ...partition,
      replicas: targets.get(nameOf(partition)) ?? partition.replicas,
    })),
  }
}

it('breaks no hard goal and loses no replica in 600 random clusters', () => {
  let plannedCount = 0
  for (const seed of listSeeds(600)) {
    const random = new SeededRandom(seed)
    const brokerCount = 2 + random.below(7)
    const even = createCluster(random, {
      brokerCount,
      newBrokerCount: random.below(3),
      rackCount: random.below(4),
      partitionCount: 1 + random.below(90),
      replicaCount: 1 + random.below(Math.min(4, brokerCount)),
    })
    const totalBytes = even.partitions.reduce((total, { sizeBytes }) => total + 3 * sizeBytes, 0)
    const facts = {
      brokers: even.brokers.map((broker) => ({
        ...broker,
        isUp: random.below(12) > 0,
        disk: seed % 2 === 0 ? null : { totalBytes, usedBytes: totalBytes * random.next() },
      })),
      partitions: even.partitions.map((partition) => ({
        ...partition,
        obstacle: random.below(200) === 0 ? 'is busy' : null,
      })),
    }
    const [drainedId, count] = [1 + random.below(brokerCount), 1 + random.below(4)]
    const task =
      (
        [
          BALANCE.task,
          { type: 'drain', brokerIds: [drainedId] as number[] },
          { type: 'replicationFactor', count },
        ] as const
      )[seed % 3] ?? BALANCE.task
    const result = plan(facts, { task, topics: task.type === 'replicationFactor' ? ['topic-0'] : [] })
    const faults: string[] = []
    const check = (isTrue: boolean, name: string) => isTrue || faults.push(`seed ${seed}: ${name}`)
    const racksOf = (ids: readonly number[]) => new Set(ids.map((id) => facts.brokers[id - 1]?.rack)).size
    for (const [index, { replicas, topic }] of (result.problems.length > 0
      ? []
      : apply(facts, result).partitions
    ).entries()) {
      const { replicas: before = [], obstacle = null } = facts.partitions[index] ?? {}
      check(
        new Set(replicas).size ===
          (task.type === 'replicationFactor' && topic === 'topic-0' ? count : before.length),
        'replica count',
      )
      check(racksOf(replicas) >= Math.min(replicas.length, racksOf(before)), 'racks')
      check(task.type !== 'drain' || !replicas.includes(drainedId), 'drained')
      check(obstacle === null || replicas === before, 'obstacle')
    }
    for (const { id, isUp, disk } of facts.brokers) {
      const incoming = result.moves.filter((move) => addedBy(move).includes(id))
      const incomingBytes = incoming.reduce((total, { sizeBytes }) => total + sizeBytes, 0)
      check(
        incoming.length === 0 ||
          (isUp && (disk === null || disk.usedBytes + incomingBytes <= 0.85 * disk.totalBytes)),
        'disk',
      )
    }
    check(task.type !== 'balance' || result.problems.length === 0, 'a soft goal blocks')
    expect(faults).toEqual([])
    plannedCount += Number(result.moves.length > 0)
  }
  expect(plannedCount).toBeGreaterThan(300)
})

it.each([1, 2, 3, 4, 5])(
  'fills a new broker with at most 1.1 × its share, and then moves nothing (seed %i)',
  (seed) => {
    const facts = cluster({ brokerCount: 6, newBrokerCount: 1, partitionCount: 600, replicaCount: 3 }, seed)
    const result = plan(facts, BALANCE)
    const shareBytes = result.brokers.reduce((total, { before }) => total + before.sizeBytes, 0) / 7
    expect(result.goals.filter(({ isMet }) => !isMet)).toEqual([])
    expect(bytesToCopy(result.moves) / shareBytes).toBeLessThan(1.1)
    expect(plan(apply(facts, result), BALANCE).moves).toEqual([])
  },
)

it.each([
  ['different', (sizeBytes: number) => sizeBytes],
  ['equal', () => 0],
])('gives a new broker no whole topic, with %s sizes', (_, resize) => {
  const facts = cluster({ brokerCount: 6, newBrokerCount: 1, partitionCount: 600, replicaCount: 3 })
  const partitions = facts.partitions.map((each) => ({ ...each, sizeBytes: resize(each.sizeBytes) }))
  const { moves } = plan({ ...facts, partitions }, { ...BALANCE, ontoBrokerIds: [7] })
  const topics = moves.filter(({ to }) => to.includes(7)).map(({ topic }) => topic)
  // Each old broker has 6 of the 12 partitions of a topic.
  expect(Math.max(...topics.map((topic) => topics.filter((other) => other === topic).length))).toBe(6)
})

it('evens out leaders without a copy', () => {
  const facts = cluster({ replicaCount: 3 })
  const { moves, brokers } = plan(
    { ...facts, partitions: facts.partitions.map((partition) => ({ ...partition, replicas: [1, 2, 3] })) },
    BALANCE,
  )
  expect(bytesToCopy(moves)).toBe(0)
  for (const { after } of brokers) expect(Math.abs(after.leaderCount - 80)).toBeLessThanOrEqual(4)
})

it('spreads replicas that share a rack', () => {
  const facts = cluster({ brokerCount: 4, rackCount: 2 })
  const { goals } = plan(
    { ...facts, partitions: facts.partitions.map((partition) => ({ ...partition, replicas: [1, 3] })) },
    BALANCE,
  )
  expect(goals[0]).toMatchObject({ isMet: true, text: '240 of 240' })
})

it('replaces a broker, and touches no other', () => {
  const { brokers } = plan(cluster({ newBrokerCount: 1 }), {
    task: { type: 'drain', brokerIds: [2] },
    ontoBrokerIds: [4],
  })
  expect(brokers.map(({ after }) => after)).toEqual([0, 3, 2, 1].map((index) => brokers[index]?.before))
})

describe('refuses', () => {
  it('to drain a broker onto itself', () => {
    const { problems } = plan(cluster(), { task: { type: 'drain', brokerIds: [3] }, ontoBrokerIds: [3] })
    expect(problems[0]).toContain('Broker 3 is being drained')
  })

  const drain = { task: { type: 'drain', brokerIds: [3] as number[] } } as const
  const assign = (...replicas: number[]) => ({
    task: { type: 'assign' as const, assignments: [{ topic: 'topic-0', partition: 0, replicas }] },
  })
  const facts = cluster({ brokerCount: 4, rackCount: 3, replicaCount: 3 })
  const full = {
    ...cluster(),
    brokers: cluster().brokers.map((broker) => ({ ...broker, disk: { totalBytes: 100, usedBytes: 80 } })),
  }
  it.each([
    [
      'too few brokers',
      cluster({ replicaCount: 3 }),
      drain,
      /^Each of 240 partitions \(topic-0-0, .*needs 3 brokers, and only 2 can/,
    ],
    ['too few racks', facts, drain, /fewer racks/],
    ['a full disk', full, drain, /fill a disk/],
    [
      'a pinned partition',
      cluster(),
      { ...drain, pinned: [{ topic: 'topic-0', partition: 1 }] },
      /topic-0-1 is kept in place/,
    ],
    ['an unknown topic', facts, { ...BALANCE, topics: ['topik-0'] }, /Did you mean topic-0/],
    ['an unknown broker', facts, assign(1, 2, 9), /broker 9/],
    ['a broker twice', facts, assign(1, 1), /twice/],
  ])('%s', (_, input, request, message) => {
    expect(plan(input, request)).toMatchObject({ moves: [], problems: [expect.stringMatching(message)] })
  })

  it('fewer racks only until they are ignored', () => {
    expect(plan(facts, { ...drain, ignoresRacks: true }).brokers[2]?.after.replicaCount).toBe(0)
  })
})

it('writes and reads the JSON of kafka-reassign-partitions, and the output of --generate', () => {
  const { moves } = plan(cluster({ newBrokerCount: 1 }), BALANCE)
  const [before, after] = [writeReassignmentFile(moves, 'from'), writeReassignmentFile(moves, 'to')]
  const expected = moves.map(({ topic, partition, to }) => ({ topic, partition, replicas: to }))
  expect(readReassignmentFile(`\uFEFF${after}`)).toEqual(expected)
  expect(
    readReassignmentFile(
      `Current partition replica assignment\r\n${before}\r\nProposed partition reassignment configuration\r\n${after}`,
    ),
  ).toEqual(expected)
  expect(() => readReassignmentFile('{"topics":[]}')).toThrow('At partitions')
  expect(() => readReassignmentFile(after.replace(']}', '],"log_dirs":["/a"]}'))).toThrow('log directory')
})

it('does not take the replicas of a running reassignment for its result', () => {
  const { brokers, partitions } = cluster()
  const moving = partitions
    .slice(0, 1)
    .map((each) => ({ ...each, replicas: [2, 1], obstacle: BEING_REASSIGNED }))
  const topics = moving.map(({ topic }) => topic)
  for (const task of [
    { type: 'replicationFactor', count: 2 },
    { type: 'assign', assignments: moving },
  ] as const)
    expect(plan({ brokers, partitions: moving }, { task, topics }).problems).toEqual([
      expect.stringContaining(BEING_REASSIGNED),
    ])
})

it('warns first about the partition with the fewest replicas, and counts the topics that it leaves out', () => {
  const moves = [
    ...Array.from({ length: 11 }, (_, index) => ({ topic: `t${index}`, to: [1, 2] })),
    { topic: 'mixed', to: [1] },
    { topic: 'mixed', to: [1, 2, 3] },
  ]
  const notes = listWriteRisks(moves, new Map(moves.map(({ topic }) => [topic, 2])))
  expect(notes[0]).toContain('mixed will have a replication factor of 1')
  expect(notes.at(-1)).toContain('2 other topics')
})

it('does not call the bytes even if a running broker has a partition of unknown size', () => {
  const { brokers, partitions } = cluster()
  const facts = {
    brokers,
    partitions: partitions.map((partition, index) =>
      index === 0 ? { ...partition, isSizePartial: true, obstacle: 'has no leader to copy from' } : partition,
    ),
  }
  const result = plan(facts, BALANCE)
  expect(result.goals).toContainEqual({ name: 'Even bytes', isMet: false, text: 'Size unknown' })
  expect(result.brokers.filter(({ isSizePartial }) => isSizePartial).map(({ id }) => id)).toEqual(
    partitions[0]?.replicas.toSorted(),
  )
})
