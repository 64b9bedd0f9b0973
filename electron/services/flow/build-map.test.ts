import { expect, it } from 'vitest'
import type { Application } from '#broker/model/applications/application'
import type { GroupTraffic } from '../../engines/cluster/view/traffic.ts'
import { buildMap, type FlowFacts } from './build-map.ts'

const group = (groupId: string, topics: string[], clientIds = ['client']): GroupTraffic => ({
  groupId,
  delay: null,
  trend: 'unclear',
  clientIds,
  topics: topics.map((topic) => ({ topic, recordsPerSec: 1, lag: null })),
})

function build(topics: string[], groups: GroupTraffic[], facts: Partial<FlowFacts> = {}) {
  const { nodes, edges } = buildMap({
    topics: topics.map((name) => ({ name, partitionCount: 1, offlineCount: 0, underReplicatedCount: 0 })),
    traffic: { topics: new Map(), groups },
    connectors: [],
    catalog: { sources: [], queries: [] },
    producers: [],
    ...facts,
  })
  return { nodes, edges: edges.map(({ from, to }) => `${from} > ${to}`).sort() }
}

it('gives a Kafka Streams application its internal topics, and the output of its transactions', () => {
  const repartition = 'word-count-KSTREAM-AGGREGATE-0000000003-repartition'
  const { nodes, edges } = build(
    ['lines', 'counts', repartition],
    [group('word-count', ['lines', repartition]), group('word', ['lines'])],
    {
      producers: [
        {
          transactionalId: 'word-count-0b7c1c0e-6f0a-4a57-9d53-0d3c1f2a9e11-1',
          topics: ['counts', '__consumer_offsets'],
        },
      ],
    },
  )
  expect(edges).toEqual([
    'application:word-count > topic:counts',
    `application:word-count > topic:${repartition}`,
    'topic:lines > application:word-count',
    'topic:lines > group:word',
    `topic:${repartition} > application:word-count`,
  ])
  expect(nodes.filter(({ isInternal }) => isInternal).map(({ name }) => name)).toEqual([repartition])
})

it.each([
  ['its group', ['billing'], 'group:billing'],
  ['its main group, beside the retry groups of Spring', ['billing-retry-0', 'billing'], 'group:billing'],
  ['a node of its own if it reads with two groups', ['billing', 'audit'], 'producer:app'],
])('starts what an application writes at %s', (_name, groups, nodeId) => {
  const writes = [{ topic: 'invoices' }] as unknown as Application['writes'] // the map reads only the topic
  const { edges } = build(
    ['orders', 'invoices'],
    groups.map((groupId) => group(groupId, ['orders'])),
    { applications: [{ name: 'app', isOwn: false, software: [], transactionalIds: [], groups, writes }] },
  )
  expect(edges.filter((edge) => edge.endsWith('topic:invoices'))).toEqual([`${nodeId} > topic:invoices`])
})

it('recognises a Kafka Streams application without state by its threads', () => {
  const { edges } = build(['lines'], [group('filter', ['lines'], ['filter-1f-StreamThread-1-consumer'])])
  expect(edges).toEqual(['topic:lines > application:filter'])
})

it('marks a topic that a connector names, but that the cluster does not list', () => {
  const sink = { name: 'archive', connectUrl: undefined, isSink: true, state: 'RUNNING', problem: null }
  const connectors = [{ ...sink, topics: ['secret'], deadLetterTopic: 'unused', groupId: null }]
  expect(build([], [], { connectors }).nodes).toMatchObject([
    { id: 'sink:archive' },
    { id: 'topic:secret', isMissing: true, problem: { label: 'Missing or hidden' } },
  ])
})

it('draws the topology of a Streams group that has no offsets and no transactions', () => {
  const part = {
    id: '0',
    sourceTopics: ['lines'],
    repartitionSourceTopics: [],
    repartitionSinkTopics: [],
    changelogTopics: ['state'],
    sinkTopics: ['counts'],
  }
  const topology = { subtopologies: [part], globalTopics: ['names'], missingTopics: ['lines'] }
  const { nodes, edges } = build(['counts', 'state', 'names'], [], {
    streamsGroups: [{ groupId: 'app', state: 'NotReady', topology }],
  })
  expect(edges).toEqual([
    'application:app > topic:counts',
    'application:app > topic:state',
    'topic:lines > application:app',
    'topic:names > application:app',
  ])
  expect(nodes[0]?.problem?.tone).toBe('bad')
  expect(nodes.filter(({ isInternal }) => isInternal).map(({ name }) => name)).toEqual(['state'])
})
