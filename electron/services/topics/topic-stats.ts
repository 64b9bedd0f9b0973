/** Reads the statistics of many topics with few requests. */

import type { ConfigDescription, KafkaClient, TopicMetadata } from '#broker'
import type { Clock } from '#broker/base/clock'
import { int64ToJson, maxInt64 } from '#broker/base/int64'
import type { TopicStats } from '#contract/topics'
import type { ConnectionId } from '#contract/values'
import { rowError } from '../cluster-access.ts'
import { EARLIEST, LATEST, STATS_TIMEOUT_MS } from '../read-offsets.ts'

const NEWEST_TIMESTAMP = -3

const WANTED_CONFIGS = ['cleanup.policy', 'retention.ms', 'min.insync.replicas'] as const

/** Maximum number of topics in the LRU cache of end offset samples. */
const MAX_SAMPLES = 20_000

/** Minimum time between two samples. */
const MIN_SAMPLE_AGE_MS = 400

/** The end offsets of a topic. Partitions that could not be read are left out. */
export interface EndOffsets {
  readonly sum: number
  readonly partitions: readonly number[]
}

interface OffsetSample {
  readonly atMs: number
  readonly endOffsets: number
  /** The partitions that `endOffsets` includes. A rate needs two samples of the same partitions. */
  readonly partitions: string
  readonly recordsPerSec: number | null
}

/** Stores end offsets between calls to compute rates. */
export class RateSamples {
  readonly #clock: Clock
  readonly #samples = new Map<string, OffsetSample>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Returns the records per second since the last sample of the same partitions. Returns null for the first sample or
   * if there are no partitions.
   */
  rate(connectionId: ConnectionId, topic: string, ends: EndOffsets): number | null {
    if (ends.partitions.length === 0) return null
    const key = `${connectionId}/${topic}`
    const endOffsets = ends.sum
    const partitions = ends.partitions.join()
    const nowMs = this.#clock.monotonicMs()
    const before = this.#samples.get(key)
    if (before !== undefined && nowMs - before.atMs < MIN_SAMPLE_AGE_MS) return before.recordsPerSec
    const isComparable =
      before !== undefined && before.partitions === partitions && endOffsets >= before.endOffsets
    const recordsPerSec = isComparable
      ? ((endOffsets - before.endOffsets) * 1_000) / (nowMs - before.atMs)
      : null
    this.#samples.delete(key)
    this.#samples.set(key, { atMs: nowMs, endOffsets, partitions, recordsPerSec })
    const oldest = this.#samples.keys().next().value
    if (this.#samples.size > MAX_SAMPLES && oldest !== undefined) this.#samples.delete(oldest)
    return recordsPerSec
  }
}

/** Returns one row per name, in the requested order. A topic that could not be read has an error in its row. */
export async function readTopicStats(
  client: KafkaClient,
  options: {
    readonly connectionId: ConnectionId
    readonly names: readonly string[]
    readonly samples: RateSamples
    readonly signal: AbortSignal
  },
): Promise<TopicStats[]> {
  const { names, signal } = options
  if (names.length === 0) return []
  const metadata = await client.metadata({ topics: names, signal })
  const existingTopics = names.flatMap((name) => metadata.topics.get(name) ?? [])
  const partitionsWithLeader = existingTopics.flatMap((topic) =>
    topic.partitions
      .filter(({ leaderId }) => leaderId >= 0)
      .map(({ partition }) => ({ topic: topic.name, partition })),
  )
  const brokerIds = metadata.brokers.map(({ brokerId }) => brokerId)
  const at = (timestampMs: number) => partitionsWithLeader.map((one) => ({ ...one, timestampMs }))
  const limits = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const [starts, ends, newest, configs, logDirs, producers] = await Promise.all([
    client.admin.listOffsets(at(EARLIEST), limits),
    client.admin.listOffsets(at(LATEST), limits),
    client.admin.listOffsets(at(NEWEST_TIMESTAMP), limits),
    client.admin.describeConfigs(
      existingTopics.map(({ name }) => ({ type: 'topic' as const, name, keys: WANTED_CONFIGS })),
      { signal },
    ),
    client.admin.describeLogDirs(brokerIds, { ...limits, partitions: partitionsWithLeader }),
    client.admin.describeProducers(partitionsWithLeader, limits),
  ])
  const transactional = topicsWithTransactions(producers)
  const sizes = leaderSizes(existingTopics, logDirs)
  const configsByName = new Map(configs.map((config) => [config.name, config]))
  return names.map((name): TopicStats => {
    const topic = metadata.topics.get(name)
    if (topic === undefined || topic.error !== null) {
      return { ...NOTHING_KNOWN, name, error: rowError(topic?.error ?? null) ?? 'The topic does not exist.' }
    }
    const configResult = configsByName.get(name)
    const records = countRecords(name, starts, ends)
    const cleanupPolicy = valueOf(configResult?.configs, 'cleanup.policy')
    const newestTimes = newest.filter((one) => one.topic === name).map((one) => one.timestampMs)
    const lastWriteMs = newestTimes.reduce(maxInt64, -1)
    return {
      name,
      recordCount: records.ends.partitions.length === 0 ? null : records.count,
      isRecordCountExact:
        cleanupPolicy !== null && !cleanupPolicy.includes('compact') && !transactional.has(name),
      isPartial: records.ends.partitions.length < topic.partitions.length,
      sizeBytes: sizes.get(name) ?? null,
      cleanupPolicy,
      retentionMs: numberOf(configResult?.configs, 'retention.ms'),
      minInSyncReplicas: numberOf(configResult?.configs, 'min.insync.replicas'),
      recordsPerSec: options.samples.rate(options.connectionId, name, records.ends),
      lastWriteMs: lastWriteMs >= 0 ? int64ToJson(lastWriteMs) : null,
      error: rowError(configResult?.error ?? null),
    }
  })
}

const NOTHING_KNOWN: Omit<TopicStats, 'name' | 'error'> = {
  recordCount: null,
  isRecordCountExact: false,
  isPartial: true,
  sizeBytes: null,
  cleanupPolicy: null,
  retentionMs: null,
  minInSyncReplicas: null,
  recordsPerSec: null,
  lastWriteMs: null,
}

interface OffsetResult {
  readonly topic: string
  readonly partition: number
  readonly offset: number
  readonly error: unknown
}

/** Counts the records of partitions with known start and end offsets. */
function countRecords(
  topic: string,
  starts: readonly OffsetResult[],
  ends: readonly OffsetResult[],
): { readonly count: number; readonly ends: EndOffsets } {
  const isKnown = (one: OffsetResult) => one.topic === topic && one.error === null && one.offset >= 0
  const startOf = new Map(starts.filter(isKnown).map(({ partition, offset }) => [partition, offset]))
  let count = 0
  let sum = 0
  const partitions: number[] = []
  for (const { partition, offset } of ends.filter(isKnown)) {
    const start = startOf.get(partition)
    if (start === undefined) continue
    count += Math.max(0, offset - start)
    sum += offset
    partitions.push(partition)
  }
  return { count, ends: { sum, partitions } }
}

/**
 * Returns the topics with transactions. In these topics, some offsets are transaction markers instead of records.
 * Leaders keep producer state for a day (`producer.id.expiration.ms`). To be safe, the result also includes topics for
 * which DescribeProducers fails, as it does before Kafka 2.8.
 */
function topicsWithTransactions(
  partitions: Awaited<ReturnType<KafkaClient['admin']['describeProducers']>>,
): ReadonlySet<string> {
  return new Set(
    partitions
      .filter(
        ({ error, producers }) =>
          error !== null ||
          producers.some(
            ({ coordinatorEpoch, openSinceOffset }) => coordinatorEpoch >= 0 || openSinceOffset >= 0,
          ),
      )
      .map(({ topic }) => topic),
  )
}

/** Returns the size of the leader replicas of each topic. */
function leaderSizes(
  topics: readonly TopicMetadata[],
  logDirs: Awaited<ReturnType<KafkaClient['admin']['describeLogDirs']>>,
): Map<string, number> {
  const leaders = new Map(
    topics.flatMap((topic) =>
      topic.partitions.map(({ partition, leaderId }) => [`${topic.name}/${partition}`, leaderId] as const),
    ),
  )
  const sizes = new Map<string, number>()
  for (const { brokerId, replicas } of logDirs) {
    for (const { topic, partition, sizeBytes } of replicas) {
      if (leaders.get(`${topic}/${partition}`) === brokerId)
        sizes.set(topic, (sizes.get(topic) ?? 0) + sizeBytes)
    }
  }
  return sizes
}

function valueOf(configs: readonly ConfigDescription[] | undefined, name: string): string | null {
  return configs?.find((config) => config.name === name)?.value ?? null
}

function numberOf(configs: readonly ConfigDescription[] | undefined, name: string): number | null {
  const value = valueOf(configs, name)
  return value === null || !Number.isFinite(Number(value)) ? null : Number(value)
}
