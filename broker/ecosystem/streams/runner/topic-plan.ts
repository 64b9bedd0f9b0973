/** Finds the partition counts of all topics of an application, and creates its internal topics. */
import { DAY_MS, delay, MIB } from '../../../base/index.ts'
import type { TopicMetadata, TopicPartition } from '../../../client/index.ts'
import type { StoreSpec } from '../state/state-store.ts'
import { StreamsError } from '../streams-error.ts'
import { topicKey } from '../task/task.ts'
import type { TopicRef } from '../task/task-context.ts'
import type { Subtopology, TopologyLayout } from '../topology.ts'
import type { RunContext } from './runner-types.ts'
import { readDefaultTimeLimits, readWriteLimits, type TimeLimits, type WriteLimits } from './write-limits.ts'

/** A broker can take a moment to learn of a new topic. */
const MAX_LOOKUP_ATTEMPTS = 10
const LOOKUP_RETRY_DELAY_MS = 200
const REPARTITION_CONFIGS = {
  'cleanup.policy': 'delete',
  'retention.ms': '-1',
  'retention.bytes': '-1',
  'segment.bytes': String(50 * MIB),
}

/** A topic on the cluster. */
export interface PlannedTopic {
  readonly name: string
  readonly partitionCount: number
  readonly topicId: string | null
}

/** The topics of an application. */
export class TopicPlan {
  /** Only for a transient run with state. */
  defaultLimits: TimeLimits | undefined
  readonly #topics: ReadonlyMap<string, PlannedTopic>
  readonly #limits: ReadonlyMap<string, WriteLimits>

  constructor(topics: ReadonlyMap<string, PlannedTopic>, limits: ReadonlyMap<string, WriteLimits>) {
    this.#topics = topics
    this.#limits = limits
  }

  limitsOf(topic: TopicRef): WriteLimits | undefined {
    return this.#limits.get(this.get(topic).name)
  }

  get all(): PlannedTopic[] {
    return [...this.#topics.values()]
  }

  get(topic: TopicRef): PlannedTopic {
    return this.#topics.get(topicKey(topic)) ?? { name: topic.name, partitionCount: 0, topicId: null }
  }

  partitionsOf(topic: TopicRef): TopicPartition[] {
    const { name, partitionCount } = this.get(topic)
    return Array.from({ length: partitionCount }, (_, partition) => ({ topic: name, partition }))
  }

  taskCount({ sourceTopics }: Subtopology): number {
    return Math.max(...sourceTopics.map((topic) => this.get(topic).partitionCount))
  }
}

/** Returns the changelog topic of a store. */
export function changelogOf(store: StoreSpec): TopicRef {
  return { name: `${store.name}-changelog`, isInternal: true }
}

/**
 * Looks up the topics and creates the missing internal ones. A transient run creates none.
 * @throws StreamsError `missing-topic` or `not-co-partitioned`; also if a topic of `previous` was replaced.
 */
export async function planTopics(run: RunContext, previous: TopicPlan | null): Promise<TopicPlan> {
  const { layout, options } = run
  const externalNames = (topics: readonly TopicRef[]) =>
    topics.filter((topic) => !topic.isInternal).map(({ name }) => name)
  const sources = externalNames(layout.nodes.flatMap(({ source }) => source?.topics ?? []))
  const sinks = externalNames(layout.nodes.flatMap(({ sink }) => sink?.topic ?? []))
  // Like Java's producer, the first start lets the broker create a missing sink topic.
  if (previous === null && sinks.length > 0)
    await options.client.metadata({
      topics: sinks,
      fresh: true,
      allowAutoTopicCreation: true,
      signal: run.signal,
    })
  const topics = await lookUpTopics(
    run,
    [...sources, ...sinks],
    previous === null ? 'does not exist. Create it first' : 'was deleted',
  )
  for (const name of sources) {
    const topicId = previous?.get({ name, isInternal: false }).topicId ?? null
    if (topicId !== null && topicId !== topics.get(name)?.topicId)
      throw new StreamsError(
        'missing-topic',
        `The topic ${name} was deleted and created again, so the application's offsets no longer apply`,
      )
  }
  const counts = countPartitions(
    layout,
    new Map([...topics].map(([name, { partitionCount }]) => [name, partitionCount])),
  )
  const internalTopics = layout.subtopologies.flatMap(({ sourceTopics, stores }) => {
    const countOf = (topic: TopicRef) => counts.get(topicKey(topic)) ?? 1
    const taskCount = Math.max(...sourceTopics.map(countOf))
    return [
      ...sourceTopics
        .filter((topic) => topic.isInternal)
        .map((ref) => ({ ref, partitionCount: countOf(ref), configs: REPARTITION_CONFIGS })),
      ...stores.map((store) => ({
        ref: changelogOf(store),
        partitionCount: taskCount,
        configs: changelogConfigs(store),
      })),
    ].map((topic) => ({ ...topic, name: `${options.applicationId}-${topic.ref.name}` }))
  })
  const existing =
    options.transient === undefined ? await createTopics(run, internalTopics, previous !== null) : null
  for (const { ref, name, partitionCount } of internalTopics) {
    const topic = existing?.get(name) ?? { name, partitionCount, topicId: null }
    if (topic.partitionCount !== partitionCount)
      throw new StreamsError(
        'not-co-partitioned',
        `The internal topic ${name} has ${topic.partitionCount} partitions, but the source topics need ${partitionCount}. Keys would meet the wrong state. Clean up the application, or use another application id`,
      )
    topics.set(topicKey(ref), topic)
  }
  const plan = new TopicPlan(topics, await readWriteLimits(run, [...sinks, ...(existing?.keys() ?? [])]))
  if (existing === null && run.layout.nodes.some(({ stores }) => stores.length > 0))
    plan.defaultLimits = await readDefaultTimeLimits(options.client, run.signal)
  return plan
}

/** Returns true if a topic was deleted, replaced or extended. */
export async function haveTopicsChanged(run: RunContext, topics: readonly PlannedTopic[]): Promise<boolean> {
  const metadata = await run.options.client.metadata({
    topics: topics.map(({ name }) => name),
    fresh: true,
    signal: run.signal,
  })
  return topics.some(({ name, topicId, partitionCount }) => {
    const topic = metadata.topics.get(name)
    if (topic?.error !== null) return isMissing(topic)
    return topic.topicId !== topicId || topic.partitions.length !== partitionCount
  })
}

/** Looks up the start or the end of partitions. Returns the offsets in the same order. */
export async function listOffsets(
  run: RunContext,
  partitions: readonly TopicPartition[],
  position: 'start' | 'stable-end' | 'end',
): Promise<number[]> {
  if (partitions.length === 0) return []
  const results = await run.options.client.admin.listOffsets(
    partitions.map(({ topic, partition }) => ({
      topic,
      partition,
      timestampMs: position === 'start' ? -2 : -1,
    })),
    { isolation: position === 'stable-end' ? 'readCommitted' : 'readUncommitted', signal: run.signal },
  )
  for (const { error } of results) if (error !== null) throw error
  return results.map(({ offset }) => offset)
}

/** Adds the counts of the repartition topics to those of the external topics. @throws StreamsError `not-co-partitioned`. */
export function countPartitions(layout: TopologyLayout, counts: Map<string, number>): Map<string, number> {
  const repartitionTopics = layout.subtopologies.flatMap(({ sourceTopics }) =>
    sourceTopics.filter((topic) => topic.isInternal),
  )
  for (const topic of repartitionTopics)
    if (topic.partitionCount !== undefined) counts.set(topicKey(topic), topic.partitionCount)
  const knownCounts = (topics: readonly TopicRef[]) =>
    topics.flatMap((topic) => counts.get(topicKey(topic)) ?? [])
  // Each round settles at least one topic, because a topic is always written by a step that exists before it.
  for (let round = 0; round < repartitionTopics.length; round += 1)
    for (const topic of repartitionTopics.filter((candidate) => !counts.has(topicKey(candidate)))) {
      const partners = layout.coPartitionedTopics.find((topics) => topics.includes(topic)) ?? []
      const writer = layout.subtopologies.find(({ nodes }) => nodes.some(({ sink }) => sink?.topic === topic))
      const candidates = [knownCounts(partners), knownCounts(writer?.sourceTopics ?? [])].find(
        (found) => found.length > 0,
      )
      if (candidates !== undefined) counts.set(topicKey(topic), Math.max(...candidates))
    }
  for (const topics of layout.coPartitionedTopics) {
    if (new Set(knownCounts(topics)).size <= 1) continue
    const list = topics.map((topic) => `${topic.name} has ${counts.get(topicKey(topic))}`).join(', ')
    throw new StreamsError(
      'not-co-partitioned',
      `A join needs topics with the same number of partitions, but ${list}. Repartition one side first`,
    )
  }
  return counts
}

function changelogConfigs({ kind, retentionMs, expiresByTimestamp }: StoreSpec): Record<string, string> {
  if (retentionMs === null) return { 'cleanup.policy': 'compact' }
  const policy = kind === 'join' ? 'delete' : 'compact,delete'
  return {
    'cleanup.policy': policy,
    'retention.bytes': '-1',
    // The broker would expire the state of old records by its clock, so the runner purges these topics.
    'retention.ms': expiresByTimestamp
      ? '-1'
      : String(Math.min(retentionMs + DAY_MS, Number.MAX_SAFE_INTEGER)),
  }
}

async function createTopics(
  run: RunContext,
  topics: readonly {
    readonly name: string
    readonly partitionCount: number
    readonly configs: Record<string, string>
  }[],
  mustExist: boolean,
): Promise<Map<string, PlannedTopic>> {
  if (topics.length === 0) return new Map()
  const { client, replicationFactor = -1 } = run.options
  const names = topics.map(({ name }) => name)
  const metadata = await client.metadata({ topics: names, fresh: true, signal: run.signal })
  const missingTopics = topics.filter(({ name }) => isMissing(metadata.topics.get(name)))
  if (!mustExist && missingTopics.length > 0) {
    const requests = missingTopics.map(({ name, partitionCount, configs }) => ({
      name,
      partitionCount,
      replicationFactor,
      // The timestamp of a changelog record is part of the state.
      configs: new Map(Object.entries({ ...configs, 'message.timestamp.type': 'CreateTime' })),
    }))
    for (const { error } of await client.admin.createTopics(requests, { signal: run.signal }))
      if (error !== null && error.errorName !== 'TOPIC_ALREADY_EXISTS') throw error
  }
  return lookUpTopics(run, names, 'was deleted')
}

async function lookUpTopics(
  run: RunContext,
  names: readonly string[],
  problem: string,
): Promise<Map<string, PlannedTopic>> {
  const { client, runtime } = run.options
  for (let attempt = 1; ; attempt += 1) {
    const metadata = await client.metadata({ topics: [...new Set(names)], fresh: true, signal: run.signal })
    const topics = new Map<string, PlannedTopic>()
    for (const { name, topicId, partitions, error } of metadata.topics.values())
      if (error === null && names.includes(name))
        topics.set(name, { name, topicId, partitionCount: partitions.length })
    const failedName = names.find((name) => !topics.has(name))
    if (failedName === undefined) return topics
    const failed = metadata.topics.get(failedName)
    const isLastAttempt = attempt === MAX_LOOKUP_ATTEMPTS
    if (failed?.error && !isMissing(failed) && (isLastAttempt || !failed.error.isRetriable))
      throw new StreamsError(
        'cluster-failed',
        `The topic ${failedName} is not available: ${failed.error.message}`,
        { cause: failed.error },
      )
    if (isLastAttempt) throw new StreamsError('missing-topic', `The topic ${failedName} ${problem}`)
    await delay(runtime.clock, LOOKUP_RETRY_DELAY_MS, run.signal)
  }
}

function isMissing(topic: TopicMetadata | undefined): boolean {
  return topic === undefined || topic.error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION'
}
