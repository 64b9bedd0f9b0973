/** Finds out where the order of records matters in a topology. */
import type { StoreSpec } from '../state/state-store.ts'
import type { StepNode } from '../task/step-node.ts'
import { topicKey } from '../task/task.ts'
import type { TopicRef } from '../task/task-context.ts'
import { findSourceTopics, type Subtopology, type TopologyLayout } from '../topology.ts'

const KINDS_THAT_USE_TIME = ['table-lookup', 'suppress', 'process']
/** These treat each record alone, and cause nothing outside the topology. */
const PLAIN_KINDS = [
  'source',
  'filter',
  'map',
  'map-values',
  'flat-map',
  'flat-map-values',
  'select-key',
  'group',
]

/**
 * What a record waits for. `known`: the older records that exist. `history`: also a partition that is caught up, unless
 * the record is new. `all`: such a partition in any case.
 */
export type Waiting = 'none' | 'known' | 'history' | 'all'

/** Answers questions about one topology. */
export class OrderPlan {
  readonly #layout: TopologyLayout
  readonly #sortedTopics = new Set<TopicRef>()
  /** The left tables of joins on a foreign key, which must not wait for the answers that they cause. */
  readonly #leadingTopics = new Set<string>()

  constructor(layout: TopologyLayout) {
    this.#layout = layout
    const cycles = layout.subtopologies.map((reader) =>
      reader.sourceTopics.filter((topic) => topic.isInternal && this.#feedersOf(topic).has(reader)),
    )
    // With one message topic for each task, every cycle is one join whose tables are in different tasks.
    const isSortable = cycles.every(
      (topics) => topics.length <= 1 && topics.every(({ name }) => name.endsWith('-topic')),
    )
    for (const topic of layout.subtopologies.flatMap(({ sourceTopics }) => sourceTopics))
      if (topic.isInternal && (isSortable || !cycles.flat().includes(topic))) this.#sortedTopics.add(topic)
    for (const node of layout.nodes.filter(({ kind }) => isSortable && kind === 'subscribe'))
      for (const topic of findSourceTopics(node)) this.#leadingTopics.add(topicKey(topic))
  }

  /** True if the result depends on the order of the source topics' records in time. */
  get usesTime(): boolean {
    return this.#layout.nodes.some(usesTime)
  }

  /** True if any topic cannot be sorted. */
  get hasCycle(): boolean {
    return this.#layout.subtopologies.some(({ sourceTopics }) =>
      sourceTopics.some((topic) => this.isCyclic(topic)),
    )
  }

  /** The unsorted repartition topics in front of a step that needs order. */
  get unsortedTopics(): TopicRef[] {
    const topics = new Set(this.#layout.nodes.filter(usesTime).flatMap(findSourceTopics))
    return [...topics].filter((topic) => this.isCyclic(topic))
  }

  /** A task cannot wait for a topic that it feeds itself. */
  isCyclic(topic: TopicRef): boolean {
    return topic.isInternal && !this.#sortedTopics.has(topic)
  }

  /** Such a topic has a lane of its own. */
  isLeading(topic: TopicRef): boolean {
    return this.#leadingTopics.has(topicKey(topic))
  }

  /** Returns the topics whose progress is that of an internal topic. */
  inputsBefore(topic: TopicRef): TopicRef[] {
    const { nodes = [], sourceTopics = [] } = this.writerOf(topic) ?? {}
    const origins = nodes.filter(({ sink }) => sink?.topic === topic).flatMap(findSourceTopics)
    const isLeading = origins.every((origin) => this.isLeading(origin))
    return sourceTopics.filter((input) => !this.isCyclic(input) && this.isLeading(input) === isLeading)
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

  /** `isOutputTimed` says that a reader of the output uses time. Without the cache, the output has every update. */
  waitingOf(
    subtopology: Subtopology,
    { isOutputTimed, isCacheEnabled }: { readonly isOutputTimed: boolean; readonly isCacheEnabled: boolean },
  ): Waiting {
    const { nodes, sourceTopics } = subtopology
    const hasSeveralTopics = sourceTopics.length > 1
    if (hasSeveralTopics && nodes.some(usesTime)) return 'all'
    if (this.writesSortedTopic(subtopology) && this.usesTime) return 'all'
    if (isCacheEnabled && this.#isCommutative()) return 'none'
    const mixesPartitions =
      hasSeveralTopics || nodes.some(({ sink }) => sink?.isKeyChanged || sink?.topic.isInternal)
    if (mixesPartitions) return isOutputTimed ? 'all' : 'history'
    return isOutputTimed ? 'history' : 'known'
  }

  /** True if a record that is behind the task's time may still enter its window. */
  keepsSpareRows(subtopology: Subtopology): boolean {
    const { sourceTopics, stores } = subtopology
    return (
      stores.some(({ retentionMs }) => retentionMs !== null) &&
      (sourceTopics.some(({ isInternal }) => isInternal) ||
        sourceTopics.filter((topic) => !this.isLookedUp(topic)).length > 1) &&
      // A processor's store expires as in Kafka Streams, and a window that has been emitted must not change.
      !subtopology.nodes.some(({ kind, emitsAtClose }) => kind === 'process' || emitsAtClose) &&
      !this.#layout.nodes.some(({ kind }) => kind === 'suppress')
    )
  }

  /** True for the topic of a table in which a stream looks up rows. */
  isLookedUp(topic: TopicRef): boolean {
    const tables = this.#layout.nodes
      .filter(({ kind }) => kind === 'table-lookup')
      .flatMap(({ reads }) => reads)
    return tables.flatMap(findSourceTopics).some((other) => topicKey(other) === topicKey(topic))
  }

  /** True for a user's topic that fills a table which is joined with another one. */
  isJoinedTable(topic: TopicRef): boolean {
    const joins = this.#layout.nodes.filter(({ kind }) =>
      ['table-join', 'subscribe', 'answer'].includes(kind),
    )
    return (
      !topic.isInternal &&
      joins.flatMap(findSourceTopics).some((other) => topicKey(other) === topicKey(topic))
    )
  }

  /** Returns the tables that a topic fills, if each has a history and the topic feeds nothing else. It can be read ahead then. */
  tablesToReadAhead(topic: TopicRef): StoreSpec[] {
    const reached = this.#follow(({ source }) =>
      source?.topics.some((each) => topicKey(each) === topicKey(topic)),
    )
    const hasHistory = ({ kind, stores }: StepNode) => kind === 'table' && stores.length === 2
    return reached.every((node) => hasHistory(node) || isPlain(node))
      ? reached.filter(hasHistory).flatMap(({ stores }) => stores.slice(0, 1))
      : []
  }

  /** Returns the topics whose records set the time of these inputs. Tables that are looked up set none. */
  timeSourcesOf(topics: readonly TopicRef[]): TopicRef[] {
    return topics.filter((topic) => !this.isLookedUp(topic) && !this.isCyclic(topic))
  }

  /** True if all records end in aggregations that give the same result in any order. */
  #isCommutative(): boolean {
    const reached = this.#follow(
      ({ source }) => source !== null,
      ({ isCommutative }) => isCommutative === true,
    )
    const isSourceTable = (node: StepNode) =>
      node.kind === 'table' && findSourceTopics(node).every(({ isInternal }) => !isInternal)
    return (
      !this.usesTime &&
      this.#layout.nodes.every(({ kind, isCommutative }) => kind !== 'aggregate' || isCommutative) &&
      reached.every(
        (node) => node.isCommutative || isPlain(node) || isSourceTable(node) || node.sink?.topic.isInternal,
      )
    )
  }

  /** Returns the steps that the records of some steps reach in their task. */
  #follow(isStart: (node: StepNode) => boolean | undefined, isEnd?: (node: StepNode) => boolean): StepNode[] {
    const reached: StepNode[] = []
    for (const node of this.#layout.nodes)
      if (isStart(node) || node.inputs.some((input) => reached.includes(input) && !isEnd?.(input)))
        reached.push(node)
    return reached
  }

  #feedersOf(topic: TopicRef): Set<Subtopology | undefined> {
    const feeders = new Set([this.writerOf(topic)])
    for (const feeder of feeders)
      for (const input of feeder?.sourceTopics ?? []) feeders.add(this.writerOf(input))
    return feeders
  }
}

function isPlain({ kind, stores }: StepNode): boolean {
  return PLAIN_KINDS.includes(kind) && stores.length === 0
}

function usesTime({ kind, stores }: StepNode): boolean {
  return KINDS_THAT_USE_TIME.includes(kind) || stores.some(({ retentionMs }) => retentionMs !== null)
}
