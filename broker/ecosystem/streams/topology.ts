import { invalidTopology } from './dsl/graph.ts'
import type { StoreSpec } from './state/state-store.ts'
import type { StepNode } from './task/step-node.ts'
import { topicKey } from './task/task.ts'
import type { TopicRef } from './task/task-context.ts'
import type { TopologyDescription } from './topology-description.ts'

/** Steps that are connected without a topic between them. One task runs them for each partition. */
export interface Subtopology {
  readonly nodes: readonly StepNode[]
  readonly sourceTopics: readonly TopicRef[]
  readonly stores: readonly StoreSpec[]
}

/** How the steps of a topology are divided into tasks. */
export interface TopologyLayout {
  readonly nodes: readonly StepNode[]
  readonly subtopologies: readonly Subtopology[]
  /** The steps of the global tables. */
  readonly global: Subtopology
  /** Sets of topics that are joined, and so need the same number of partitions. */
  readonly coPartitionedTopics: readonly (readonly TopicRef[])[]
}

/** The steps of an application. It holds no state, so it can run many times. */
export class Topology {
  /** For the runner and the test driver. It is not part of the released API. */
  readonly layout: TopologyLayout

  constructor(nodes: readonly StepNode[]) {
    const isGlobal = (node: StepNode) => [node, ...node.inputs].some(({ source }) => source?.isGlobal)
    const localNodes = nodes.filter((node) => !isGlobal(node))
    const groups = connect(localNodes, (node) => [
      node,
      ...node.inputs,
      ...node.reads,
      ...node.stores,
      ...(node.source?.topics.map(topicKey) ?? []),
    ])
    const joins = localNodes.filter((node) => node.isJoin).map(findSourceTopics)
    this.layout = {
      nodes,
      subtopologies: groups.map(toSubtopology),
      global: toSubtopology(nodes.filter(isGlobal)),
      coPartitionedTopics: connect(joins, (topics) => topics.map(topicKey)).map((sets) =>
        uniqueTopics(sets.flat()),
      ),
    }
    if (nodes.length === 0) throw invalidTopology('The topology reads no topic')
  }

  describe(): TopologyDescription {
    const { nodes, subtopologies, coPartitionedTopics } = this.layout
    const { sourceTopics, stores } = toSubtopology(nodes)
    const externalNames = (topics: readonly TopicRef[]) =>
      topics.filter((topic) => !topic.isInternal).map(({ name }) => name)
    return {
      steps: nodes.map((node) => ({
        name: node.name,
        kind: node.kind,
        span: node.span,
        inputs: [...node.inputs, ...node.reads].map(({ name }) => name),
        stores: node.stores.map(({ name }) => name),
        topics: (node.sink === null ? (node.source?.topics ?? []) : [node.sink.topic]).map(
          ({ name }) => name,
        ),
        subtopology: subtopologies.findIndex((subtopology) => subtopology.nodes.includes(node)),
      })),
      stores: stores.map(({ name, kind, retentionMs, isGlobal }) => ({ name, kind, retentionMs, isGlobal })),
      sourceTopics: externalNames(sourceTopics),
      sinkTopics: externalNames(
        uniqueTopics(nodes.flatMap(({ sink }) => (sink === null ? [] : [sink.topic]))),
      ),
      internalTopics: [
        ...sourceTopics
          .filter((topic) => topic.isInternal)
          .map(({ name }) => ({ name, kind: 'repartition' as const })),
        ...stores
          .filter((store) => !store.isGlobal)
          .map(({ name }) => ({ name: `${name}-changelog`, kind: 'changelog' as const })),
      ],
      coPartitionedTopics: coPartitionedTopics.map(externalNames).filter((names) => names.length > 1),
    }
  }
}

function toSubtopology(nodes: readonly StepNode[]): Subtopology {
  return {
    nodes,
    sourceTopics: uniqueTopics(nodes.flatMap(({ source }) => source?.topics ?? [])),
    stores: [...new Set(nodes.flatMap(({ stores }) => stores))],
  }
}

/** Returns the topics whose records reach a step without another topic in between. */
export function findSourceTopics(step: StepNode): TopicRef[] {
  const ancestors = new Set([step])
  for (const node of ancestors) for (const parent of [...node.inputs, ...node.reads]) ancestors.add(parent)
  return [...ancestors].flatMap(({ source }) => source?.topics ?? [])
}

function uniqueTopics(topics: readonly TopicRef[]): TopicRef[] {
  return [...new Map(topics.map((topic) => [topicKey(topic), topic])).values()]
}

/** Groups the items that share a link, directly or through other items. The items keep their order. */
function connect<T>(items: readonly T[], linksOf: (item: T) => readonly unknown[]): T[][] {
  let groups: { readonly items: ReadonlySet<T>; readonly links: ReadonlySet<unknown> }[] = []
  for (const item of items) {
    const links = linksOf(item)
    const linked = groups.filter((group) => links.some((link) => group.links.has(link)))
    const merged = {
      items: new Set([item, ...linked.flatMap((group) => [...group.items])]),
      links: new Set([...links, ...linked.flatMap((group) => [...group.links])]),
    }
    groups =
      linked.length === 0
        ? [...groups, merged]
        : groups.flatMap((group) => (group === linked[0] ? [merged] : linked.includes(group) ? [] : [group]))
  }
  return groups.map((group) => items.filter((item) => group.items.has(item)))
}
