/** Finds out where the order of records matters in a topology. */
import type { StepNode } from '../task/step-node.ts'
import { topicKey } from '../task/task.ts'
import type { TopicRef } from '../task/task-context.ts'
import { findSourceTopics, type Subtopology, type TopologyLayout } from '../topology.ts'

const KINDS_THAT_USE_TIME = ['table-lookup', 'suppress', 'process']

/** Answers questions about one topology. */
export class OrderPlan {
  readonly #layout: TopologyLayout
  readonly #sortedTopics = new Set<TopicRef>()

  constructor(layout: TopologyLayout) {
    this.#layout = layout
    for (const reader of layout.subtopologies)
      for (const topic of reader.sourceTopics)
        if (topic.isInternal && !this.#feedersOf(topic).has(reader)) this.#sortedTopics.add(topic)
  }

  /** The unsorted repartition topics in front of a step that needs order. */
  get unsortedTopics(): TopicRef[] {
    const topics = new Set(this.#layout.nodes.filter(usesTime).flatMap(findSourceTopics))
    return [...topics].filter((topic) => this.isCyclic(topic))
  }

  /** A task cannot wait for a topic that it feeds itself, as in a join on a foreign key. */
  isCyclic(topic: TopicRef): boolean {
    return topic.isInternal && !this.#sortedTopics.has(topic)
  }

  /** Returns the topics whose progress is that of an internal topic. */
  inputsBefore(topic: TopicRef): TopicRef[] {
    return this.writerOf(topic)?.sourceTopics.filter((input) => !this.isCyclic(input)) ?? []
  }

  writerOf(topic: TopicRef): Subtopology | undefined {
    return topic.isInternal
      ? this.#layout.subtopologies.find(({ nodes }) => nodes.some(({ sink }) => sink?.topic === topic))
      : undefined
  }

  writesSortedTopic({ nodes }: Subtopology): boolean {
    return nodes.some(({ sink }) => sink !== null && this.#sortedTopics.has(sink.topic))
  }

  /** Output can change its partition without a new key, and asynchronous calls of all tasks should overlap. */
  sharesLane({ nodes }: Subtopology): boolean {
    return nodes.some(({ sink, isAsync }) => sink !== null || isAsync)
  }

  /** True if even the newest records must wait for partitions that are caught up. */
  isStrict(subtopology: Subtopology): boolean {
    const { nodes, sourceTopics } = subtopology
    return (
      nodes.some(({ sink }) => sink?.isKeyChanged) ||
      (sourceTopics.length > 1 && nodes.some(usesTime)) ||
      (this.writesSortedTopic(subtopology) && this.#layout.nodes.some(usesTime))
    )
  }

  /** True for the topic of a table in which a stream looks up rows. */
  isLookedUp(topic: TopicRef): boolean {
    const tables = this.#layout.nodes
      .filter(({ kind }) => kind === 'table-lookup')
      .flatMap(({ reads }) => reads)
    return tables.flatMap(findSourceTopics).some((other) => topicKey(other) === topicKey(topic))
  }

  #feedersOf(topic: TopicRef): Set<Subtopology | undefined> {
    const feeders = new Set([this.writerOf(topic)])
    for (const feeder of feeders)
      for (const input of feeder?.sourceTopics ?? []) feeders.add(this.writerOf(input))
    return feeders
  }
}

function usesTime({ kind, stores }: StepNode): boolean {
  return KINDS_THAT_USE_TIME.includes(kind) || stores.some((store) => store.kind !== 'key-value')
}
