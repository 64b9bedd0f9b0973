import { expect, it } from 'vitest'
import { internalTopic, STREAMS_JOIN, topologyOf } from '../../../testing/streams-topology.ts'
import { planTopology, STATUS, type Topology } from './topology.ts'

const plan = (topology: Topology, counts: Record<string, number>) =>
  planTopology(topology, (topic) => counts[topic])
const sizesOf = (...args: Parameters<typeof plan>) =>
  plan(...args).topicsToCreate.map(({ name, numPartitions }) => `${name}:${numPartitions}`)
const joinWith = (partitions: number) =>
  topologyOf(
    { sourceTopics: ['a'], repartitionSinkTopics: ['r'] },
    {
      sourceTopics: ['b'],
      repartitionSourceTopics: [internalTopic('r', partitions)],
      stateChangelogTopics: [internalTopic('log'), internalTopic('b')],
      copartitionGroups: [{ sourceTopics: [0], sourceTopicRegex: [], repartitionSourceTopics: [0] }],
    },
  )

it('carries the largest input through a chain in any order', () => {
  const chain = topologyOf(
    { repartitionSourceTopics: [internalTopic('s')] },
    { repartitionSourceTopics: [internalTopic('r')], repartitionSinkTopics: ['s'] },
    { sourceTopics: ['a', 'b'], repartitionSinkTopics: ['r'] },
  )
  expect(sizesOf(chain, { a: 2, b: 5 })).toEqual(['s:5', 'r:5'])
})

it('gives a repartition topic the size of the topic that it joins, unless its size is fixed', () => {
  expect(sizesOf(joinWith(0), { a: 7, b: 2 })).toEqual(['r:2', 'log:2'])
  expect(plan(joinWith(3), { a: 7, b: 2 }).problem?.statusDetail).toContain('b has 2, r has 3')
})

it('names a missing source, and an internal topic of the wrong size', () => {
  expect(plan(STREAMS_JOIN.topology, { orders: 1 })).toMatchObject({
    problem: { statusCode: STATUS.missingSourceTopics },
    topicsToCreate: [],
  })
  expect(plan(joinWith(0), { a: 7, b: 2, log: 1 }).problem?.statusCode).toBe(STATUS.incorrectlyPartitioned)
})
