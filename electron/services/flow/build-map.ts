/** Joins what the cluster, Connect and streaming SQL report into one graph. It does no I/O. */

import type { Application } from '#broker/model'
import { COPY_ID_PREFIX } from '#contract/kafka/copy'
import { type FlowEdge, type FlowNode, type FlowProblem, toNodeId } from '#contract/kafka/flow'
import type { GroupDetail } from '#contract/kafka/groups'
import type { KsqlQuery, KsqlSource } from '#contract/kafka/ksql'
import { queryNameOf } from '#contract/kafka/ksql'
import { VERDICT_LABELS } from '#contract/types/verdict'
import { capitalize } from '#logic/health/forecast-text'
import { findQueryProblem, findStreamsProblem, type QueryHealth } from '#logic/health/workload-problems'
import {
  findOwnerByName,
  type GroupTraffic,
  listPrefixes,
  STREAMS_TOPIC,
  type Traffic,
} from '../../engines/cluster/index.ts'
import type { FlowConnector, FlowProducer } from './read-sources.ts'

export interface FlowFacts {
  readonly topics: readonly FlowTopic[]
  readonly traffic: Omit<Traffic, 'caveats'>
  readonly connectors: readonly FlowConnector[]
  readonly catalog: {
    readonly sources: readonly Pick<KsqlSource, 'name' | 'topic'>[]
    readonly queries: readonly (QueryHealth & Pick<KsqlQuery, 'id' | 'sources' | 'sink' | 'recordsPerSec'>)[]
  }
  readonly producers: readonly FlowProducer[]
  readonly streamsGroups?: readonly StreamsGroup[]
  /** Only Loupe's own brokers know them. */
  readonly applications?: readonly FlowApplication[] | undefined
}

type StreamsGroup = Pick<GroupDetail, 'groupId' | 'state' | 'topology'>

type FlowApplication = Pick<Application, 'name' | 'isOwn' | 'software' | 'writes' | 'transactionalIds'> &
  Partial<Pick<Application, 'framework' | 'groups'>>

interface FlowTopic {
  readonly isInternal?: boolean
  readonly name: string
  readonly partitionCount: number
  readonly offlineCount: number
  readonly underReplicatedCount: number
}

/** The group of a persistent query of Loupe or of ksqlDB. */
const QUERY_GROUP = /^_loupe-ksql-\w+-(.+)$|^_confluent-ksql-.*?query_(.+)$/
/** The writes of these clients belong to connectors and queries. */
const SERVICE_WITH_NODES = /^(connector-|ksql-server$)/
/** Instances of one producer differ in a number or a UUID at the end of their transactional ids. */
const INSTANCE_SUFFIX = /$(?<=((?:[._-](?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{16,}|\d{1,15}))*))/

export function buildMap(facts: FlowFacts): { nodes: FlowNode[]; edges: FlowEdge[] } {
  const graph = new Graph(facts)
  for (const connector of facts.connectors) addConnector(graph, connector)
  addQueries(graph, facts.catalog)
  for (const group of facts.streamsGroups ?? []) addTopology(graph, group)
  addGroups(graph, facts.topics)
  const { applications = [] } = facts
  const observedIds = new Set(
    applications.flatMap(({ isOwn, transactionalIds }) => (isOwn ? [] : transactionalIds)),
  )
  for (const producer of facts.producers)
    if (!observedIds.has(producer.transactionalId)) addProducer(graph, producer, facts.connectors)
  const servedTopicIds = graph.listTargetIds()
  for (const application of applications) addApplication(graph, application, servedTopicIds)
  return graph.finish(facts.applications ? 'Not seen since the start' : 'Kafka does not name them')
}

class Graph {
  readonly nodes = new Map<string, FlowNode>()
  /** The groups that no node reads with yet. */
  readonly freeGroups: Map<string, GroupTraffic>
  readonly nodeByGroupId = new Map<string, FlowNode>()
  readonly #edges = new Map<string, FlowEdge>()
  readonly #traffic: FlowFacts['traffic']

  constructor({ topics, traffic }: FlowFacts) {
    this.#traffic = traffic
    // A copy keeps its progress in a group that reads nothing, and a stopped copy needs that group to continue.
    const readingGroups = traffic.groups.filter(({ groupId }) => !groupId.startsWith(COPY_ID_PREFIX))
    this.freeGroups = new Map(readingGroups.map((group) => [group.groupId, group]))
    for (const topic of topics)
      this.add({
        kind: 'topic',
        name: topic.name,
        detail: count(topic.partitionCount, 'partition'),
        recordsPerSec: traffic.topics.get(topic.name)?.recordsPerSec ?? null,
        ...((topic.isInternal || findOwnerByName(topic.name) !== null) && { isInternal: true }),
        ...withProblem(findTopicProblem(topic)),
      })
  }

  add(fields: Omit<FlowNode, 'id'>): FlowNode {
    const id = toNodeId(fields.kind, fields.name, fields.connectUrl)
    const node = this.nodes.get(id) ?? { id, ...fields }
    this.nodes.set(id, node)
    return node
  }

  write(node: FlowNode, topic: string, recordsPerSec: number | null = null): void {
    const to = this.#topicId(topic)
    const key = `${node.id}\n${to}`
    if (!this.#edges.has(key)) this.#edges.set(key, { from: node.id, to, recordsPerSec, lag: null })
  }

  read(
    node: FlowNode,
    { topic, recordsPerSec = null, lag = null }: Partial<GroupTraffic['topics'][number]> & { topic: string },
  ): void {
    const from = this.#topicId(topic)
    this.#edges.set(`${from}\n${node.id}`, { from, to: node.id, recordsPerSec, lag })
  }

  listTargetIds(): Set<string> {
    return new Set([...this.#edges.values()].map(({ to }) => to))
  }

  /** Gives a node the edges, lag and rates of its consumer group. */
  readAsGroup(node: FlowNode, groupId: string): void {
    const group = this.freeGroups.get(groupId)
    if (group === undefined) return
    this.freeGroups.delete(groupId)
    this.nodeByGroupId.set(groupId, node)
    node.group = { groupId, delay: group.delay, trend: group.trend }
    for (const topic of group.topics) this.read(node, topic)
    if (group.verdict?.needsAttention !== true) return
    const { kind, reason } = group.verdict
    const label = kind === 'unknown' ? 'Behind' : VERDICT_LABELS[kind]
    node.problem ??= { tone: 'notice', label, text: `${capitalize(reason || 'the group is behind')}.` }
  }

  finish(unknownDetail: string): { nodes: FlowNode[]; edges: FlowEdge[] } {
    const edgesByTarget = Map.groupBy(this.#edges.values(), ({ to }) => to)
    for (const topic of [...this.nodes.values()].filter(({ kind }) => kind === 'topic')) {
      const [edge, otherEdge] = edgesByTarget.get(topic.id) ?? []
      const rate = topic.recordsPerSec ?? null
      if (edge !== undefined && otherEdge === undefined) edge.recordsPerSec ??= rate
      if (edge === undefined && this.#traffic.topics.get(topic.name)?.hasRecords === true) {
        const node = this.add({
          kind: 'unknown',
          name: 'Unknown producers',
          detail: unknownDetail,
          isInternal: true,
        })
        if (!topic.isInternal) node.isInternal = false
        this.write(node, topic.name, rate)
      }
    }
    return {
      nodes: [...this.nodes.values()].sort((a, b) => (a.id < b.id ? -1 : 1)),
      edges: [...this.#edges.values()],
    }
  }

  #topicId(name: string): string {
    const text =
      'The cluster does not list this topic. It does not exist, or you are not authorized to describe it.'
    const problem = { tone: 'notice', label: 'Missing or hidden', text } as const
    return this.add({ kind: 'topic', name, detail: 'Topic', isMissing: true, problem }).id
  }
}

function addConnector(graph: Graph, connector: FlowConnector): void {
  const { name, isSink, connectUrl, state, problem, topics, deadLetterTopic, groupId } = connector
  const type = connector.role ?? (isSink ? 'Sink' : 'Source')
  const node = graph.add({
    kind: isSink ? 'sink' : 'source',
    name,
    detail: state === 'RUNNING' ? type : `${type}, ${state.toLowerCase()}`,
    ...(connectUrl !== undefined && { connectUrl }),
    ...withProblem(problem && { ...problem }),
  })
  if (connector.mirrorName !== undefined) {
    node.name = connector.mirrorName
    node.workload = { page: 'mirror', id: name, name: node.name, connectUrl }
  }
  for (const topic of topics) {
    if (isSink) graph.read(node, { topic })
    else graph.write(node, topic)
  }
  // Connect creates a dead letter topic only when it needs one.
  if (deadLetterTopic !== null && graph.nodes.has(toNodeId('topic', deadLetterTopic)))
    graph.write(node, deadLetterTopic)
  if (groupId !== null) graph.readAsGroup(node, groupId)
}

function addQueries(graph: Graph, { sources, queries }: FlowFacts['catalog']): void {
  const topicBySource = new Map(sources.map(({ name, topic }) => [name, topic]))
  const groupsByQuery = Map.groupBy(graph.freeGroups.keys(), queryIdOf)
  for (const query of queries) {
    const node = graph.add({
      kind: 'query',
      name: query.id,
      detail: query.state === 'running' ? 'Query' : `Query, ${query.state}`,
      ...withProblem(findQueryProblem(query)),
    })
    node.name = queryNameOf(query)
    node.workload = { page: 'query', id: query.id, name: node.name }
    for (const topic of query.sources.flatMap((source) => topicBySource.get(source) ?? []))
      graph.read(node, { topic })
    const sinkTopic = topicBySource.get(query.sink ?? '')
    if (sinkTopic !== undefined) graph.write(node, sinkTopic, query.recordsPerSec)
    // Two servers can run a query with the same id. Their groups then stay apart from it.
    const [groupId, otherGroupId] = groupsByQuery.get(query.id) ?? []
    if (groupId !== undefined && otherGroupId === undefined) graph.readAsGroup(node, groupId)
  }
}

/** A Streams group (KIP-1071) reports its topics, also before it has committed an offset. */
function addTopology(graph: Graph, group: StreamsGroup): void {
  const { groupId, state, topology } = group
  if (topology === undefined) return
  const node = graph.add({
    kind: 'application',
    name: groupId,
    detail: state === 'Empty' ? 'Kafka Streams, no members' : 'Kafka Streams',
    ...withProblem(findStreamsProblem(group)),
  })
  for (const topic of topology.globalTopics) graph.read(node, { topic })
  for (const part of topology.subtopologies) {
    for (const topic of [...part.sourceTopics, ...part.repartitionSourceTopics]) graph.read(node, { topic })
    for (const topic of part.sinkTopics ?? []) graph.write(node, topic)
    for (const name of [...part.repartitionSinkTopics, ...part.changelogTopics]) {
      graph.write(node, name)
      graph.add({ kind: 'topic', name, detail: '' }).isInternal = true
    }
  }
  graph.readAsGroup(node, groupId)
}

/** Adds the groups that no connector or query has claimed, and gives the topics of Kafka Streams to their owners. */
function addGroups(graph: Graph, topics: readonly FlowTopic[]): void {
  const isGroup = (id: string) => graph.freeGroups.has(id) || graph.nodeByGroupId.has(id)
  const ownedTopics = Map.groupBy(
    topics.filter(({ name }) => STREAMS_TOPIC.test(name)),
    ({ name }) => listPrefixes(name).find(isGroup),
  )
  for (const { groupId, clientIds, topics: readTopics } of graph.freeGroups.values()) {
    const isApplication =
      ownedTopics.has(groupId) ||
      queryIdOf(groupId) !== undefined ||
      clientIds.some((id) => /-StreamThread-\d+/.test(id))
    const type = isApplication ? 'Kafka Streams' : 'Group'
    const node = graph.add({
      kind: isApplication ? 'application' : 'group',
      name: groupId,
      detail: clientIds.length === 0 ? `${type}, no members` : type,
      ...(readTopics.length === 0 && { isInternal: true }),
    })
    graph.readAsGroup(node, groupId)
  }
  for (const [groupId, owned] of ownedTopics) {
    const owner = groupId === undefined ? undefined : graph.nodeByGroupId.get(groupId)
    if (owner === undefined) continue
    for (const { name } of owned) {
      graph.add({ kind: 'topic', name, detail: '' }).isInternal = true
      graph.write(owner, name)
    }
  }
}

/** Kafka Streams starts its transactional ids with the application id, and Connect ends them with `-CONNECTOR-TASK`. */
function addProducer(
  graph: Graph,
  { transactionalId, topics }: FlowProducer,
  connectors: readonly FlowConnector[],
): void {
  const [, suffix = ''] = INSTANCE_SUFFIX.exec(transactionalId) ?? []
  const name = transactionalId.slice(0, transactionalId.length - suffix.length) || transactionalId
  const withoutTask = transactionalId.replace(/-\d+$/, '')
  const isOfSource = (connector: FlowConnector) =>
    !connector.isSink &&
    withoutTask.endsWith(`-${connector.name}`) &&
    topics.some((topic) => connector.topics.includes(topic))
  if (connectors.some(isOfSource)) return
  const owner = listPrefixes(transactionalId)
    .map((prefix) => graph.nodeByGroupId.get(prefix))
    .find((node) => node?.kind === 'application' || node?.kind === 'query')
  // Every transaction that commits offsets writes to `__consumer_offsets`.
  const writtenTopics = topics.filter(
    (topic) => !topic.startsWith('__') && graph.nodes.has(toNodeId('topic', topic)),
  )
  for (const topic of writtenTopics) {
    const node = owner ?? graph.add({ kind: 'producer', name, detail: 'Producer', isInternal: true })
    if (owner === undefined && !graph.nodes.get(toNodeId('topic', topic))?.isInternal) node.isInternal = false
    graph.write(node, topic)
  }
}

function addApplication(
  graph: Graph,
  { name, isOwn, software, framework, writes, groups = [] }: FlowApplication,
  servedTopicIds: ReadonlySet<string>,
): void {
  if (isOwn && SERVICE_WITH_NODES.test(name)) return
  // What an application writes leaves the node with which it reads. Spring's retry groups extend the name of the main one.
  const [mainGroup = '', ...otherGroups] = groups.toSorted()
  const reader = otherGroups.every((each) => each.startsWith(`${mainGroup}-`))
    ? graph.nodes.get(toNodeId('group', mainGroup))
    : undefined
  const owner = graph.nodes.get(toNodeId('application', name)) ?? (isOwn ? undefined : reader)
  for (const { topic } of writes) {
    const topicNode = graph.nodes.get(toNodeId('topic', topic))
    if (topicNode === undefined) continue
    // A mirror or a Java connector already has its node.
    if (
      (isOwn || framework === 'Kafka Connect' || SERVICE_WITH_NODES.test(name)) &&
      servedTopicIds.has(topicNode.id)
    )
      continue
    const node =
      owner ??
      graph.add({
        kind: 'producer',
        name,
        detail: isOwn ? 'Part of Loupe' : (software[0] ?? 'Producer'),
        isInternal: true,
      })
    node.client = name
    if (node === reader && name !== mainGroup) node.detail = `Group of ${name}`
    if (!topicNode.isInternal) node.isInternal = false
    graph.write(node, topic)
  }
}

function queryIdOf(groupId: string): string | undefined {
  const match = QUERY_GROUP.exec(groupId)
  return match?.[1] ?? match?.[2]
}

function findTopicProblem({ offlineCount, underReplicatedCount }: FlowTopic): FlowProblem | null {
  if (offlineCount > 0)
    return { tone: 'bad', label: 'Offline', text: `No leader for ${count(offlineCount, 'partition')}.` }
  const text = `Replicas are out of sync in ${count(underReplicatedCount, 'partition')}.`
  return underReplicatedCount > 0 ? { tone: 'notice', label: 'Under-replicated', text } : null
}

function withProblem(problem: FlowProblem | null): { problem?: FlowProblem } {
  return problem === null ? {} : { problem }
}

function count(value: number, noun: string): string {
  return `${value} ${noun}${value === 1 ? '' : 's'}`
}
