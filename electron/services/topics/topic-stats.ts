/** Reads the statistics of many topics with few requests. */

import { BoundedCache, type Clock, DAY_MS, partitionKey } from '#broker/base'
import type { ConfigDescription, KafkaClient, TopicMetadata } from '#broker/client'
import { EARLIEST_TIMESTAMP, int64ToJson, LATEST_TIMESTAMP, MAX_TIMESTAMP, maxInt64 } from '#broker/protocol'
import { exactFigure, unknownFigure, withDoubt } from '#contract/figure'
import type { TopicStats } from '#contract/kafka/topics'
import type { ConnectionId } from '#contract/values'
import { formatItemError, STATS_TIMEOUT_MS, withFollowers } from '../../engines/cluster/index.ts'

const REQUESTED_CONFIGS = ['cleanup.policy', 'retention.ms', 'min.insync.replicas'] as const

/** Maximum number of topics in the LRU cache of end offset samples. */
const MAX_TRACKED_TOPICS = 20_000

/** The default of `producer.id.expiration.ms`. A leader does not report the transactions that are older. */
const PRODUCER_EXPIRATION_MS = DAY_MS

/** Minimum time between two samples. */
const MIN_SAMPLE_INTERVAL_MS = 400

/**
 * The sum of a topic's end offsets, and the partitions included in the sum. Partitions that could not be read are
 * excluded.
 */
export interface EndOffsetSum {
  readonly sum: number
  readonly partitions: readonly number[]
}

interface OffsetSample {
  readonly atMs: number
  readonly offsetSum: number
  /**
   * The comma-separated ids of the partitions that `offsetSum` includes. A rate can be computed only from two samples
   * of the same partitions.
   */
  readonly partitions: string
  readonly recordsPerSec: number | null
}

/** Stores what one call has learned about each topic, such as the end offsets from which the next call computes the produce rate. */
export class TopicTracker {
  /** The topics in which a search by time has found old records. That search can read a remote tier, so it is not repeated. */
  readonly oldTopics = new BoundedCache<string, true>(MAX_TRACKED_TOPICS)
  readonly #clock: Clock
  readonly #samples = new BoundedCache<string, OffsetSample>(MAX_TRACKED_TOPICS)

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Stores a sample and returns the records per second since the previous sample. Returns null if `endOffsetSum` has no
   * partitions, or if there is no previous sample of the same partitions.
   */
  updateRate(connectionId: ConnectionId, topic: string, endOffsetSum: EndOffsetSum): number | null {
    if (endOffsetSum.partitions.length === 0) return null
    const key = `${connectionId}/${topic}`
    const offsetSum = endOffsetSum.sum
    const partitions = endOffsetSum.partitions.join()
    const nowMs = this.#clock.monotonicMs()
    const previousSample = this.#samples.get(key)
    if (previousSample !== undefined && nowMs - previousSample.atMs < MIN_SAMPLE_INTERVAL_MS)
      return previousSample.recordsPerSec
    const isComparable =
      previousSample !== undefined &&
      previousSample.partitions === partitions &&
      offsetSum >= previousSample.offsetSum
    const recordsPerSec = isComparable
      ? ((offsetSum - previousSample.offsetSum) * 1_000) / (nowMs - previousSample.atMs)
      : null
    this.#samples.set(key, { atMs: nowMs, offsetSum, partitions, recordsPerSec })
    return recordsPerSec
  }
}

/**
 * Returns one entry per topic name, in the requested order. If a topic cannot be read, its entry contains the error.
 */
export async function readTopicStats(
  client: KafkaClient,
  options: {
    readonly connectionId: ConnectionId
    readonly names: readonly string[]
    readonly tracker: TopicTracker
    readonly clock: Clock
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
  const leaderIds = new Set(
    existingTopics.flatMap(({ partitions }) => partitions.map(({ leaderId }) => leaderId)),
  )
  const brokerIds = metadata.brokers.map(({ brokerId }) => brokerId).filter((id) => leaderIds.has(id))
  const offsetQueries = (timestampMs: number) =>
    partitionsWithLeader.map((entry) => ({ ...entry, timestampMs }))
  const requestOptions = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const { oldTopics } = options.tracker
  const toTopicKey = (name: string) => `${options.connectionId}/${name}/${metadata.topics.get(name)?.topicId}`
  const recentQueries = offsetQueries(Math.max(0, options.clock.nowMs() - PRODUCER_EXPIRATION_MS)).filter(
    ({ topic }) => oldTopics.get(toTopicKey(topic)) === undefined,
  )
  const [
    startOffsetResults,
    endOffsetResults,
    maxTimestampOffsets,
    recentOffsets,
    configs,
    logDirs,
    producers,
  ] = await Promise.all([
    withFollowers(client).admin.listOffsets(offsetQueries(EARLIEST_TIMESTAMP), requestOptions),
    withFollowers(client).admin.listOffsets(offsetQueries(LATEST_TIMESTAMP), requestOptions),
    withFollowers(client).admin.listOffsets(offsetQueries(MAX_TIMESTAMP), requestOptions),
    withFollowers(client).admin.listOffsets(recentQueries, requestOptions),
    client.admin.describeConfigs(
      existingTopics.map(({ name }) => ({
        type: 'topic' as const,
        name,
        keys: REQUESTED_CONFIGS,
        omitsDetails: true,
      })),
      { signal },
    ),
    client.admin.describeLogDirs(brokerIds, { ...requestOptions, partitions: partitionsWithLeader }),
    client.admin.describeProducers(partitionsWithLeader, requestOptions),
  ])
  const transactionalTopics = topicsWithTransactions(producers)
  const firstRecentOffsets = new Map(
    recentOffsets.filter(({ error }) => error === null).map((entry) => [partitionKey(entry), entry.offset]),
  )
  const sizes = sumLeaderSizesByTopic(existingTopics, logDirs)
  const configsByName = new Map(configs.map((config) => [config.name, config]))
  const readAtMs = options.clock.nowMs()
  return names.map((name): TopicStats => {
    const topic = metadata.topics.get(name)
    if (topic === undefined || topic.error !== null) {
      const error = formatItemError(topic?.error ?? null) ?? 'The topic does not exist.'
      const unknown = unknownFigure(error, readAtMs)
      return { ...UNKNOWN_STATS, name, records: unknown, size: unknown, error }
    }
    const configResult = configsByName.get(name)
    const recordTotals = countRecords(name, startOffsetResults, endOffsetResults)
    const cleanupPolicy = configValue(configResult?.configs, 'cleanup.policy')
    const maxTimestampsMs = maxTimestampOffsets
      .filter((entry) => entry.topic === name)
      .map((entry) => entry.timestampMs)
    const lastWriteMs = maxTimestampsMs.reduce(maxInt64, -1)
    const readCount = recordTotals.ends.partitions.length
    const unreadReason = readCount < topic.partitions.length ? 'Some partitions could not be read.' : null
    const offsets =
      readCount === 0
        ? unknownFigure('No partition could be read.', readAtMs)
        : exactFigure(recordTotals.count, readAtMs)
    const sizeBytes = sizes.get(name)
    const size =
      sizeBytes === undefined
        ? unknownFigure('The size could not be read.', readAtMs)
        : exactFigure(sizeBytes, readAtMs)
    const oldCounts = recordTotals.starts.map(
      (start) => (firstRecentOffsets.get(partitionKey(start)) ?? -1) - start.offset,
    )
    if (oldCounts.some((count) => count > 0)) oldTopics.set(toTopicKey(name), true)
    const gapReason = explainOffsetGaps(cleanupPolicy, {
      hasTransactions: transactionalTopics.has(name),
      isRecent: oldCounts.every((count) => count === 0),
    })
    return {
      name,
      // A count that lacks partitions and includes gaps is no estimate, because it can be wrong by any factor.
      records:
        unreadReason !== null && gapReason !== null && readCount > 0
          ? unknownFigure(`${unreadReason} ${gapReason}`, readAtMs)
          : withDoubt(withDoubt(offsets, 'atMost', gapReason), 'atLeast', unreadReason),
      size: withDoubt(size, 'atLeast', unreadReason),
      cleanupPolicy,
      retentionMs: numericConfigValue(configResult?.configs, 'retention.ms'),
      minInSyncReplicas: numericConfigValue(configResult?.configs, 'min.insync.replicas'),
      recordsPerSec:
        unreadReason === null
          ? options.tracker.updateRate(options.connectionId, name, recordTotals.ends)
          : null,
      lastWriteMs: lastWriteMs >= 0 && unreadReason === null ? int64ToJson(lastWriteMs) : null,
      error: formatItemError(configResult?.error ?? null),
    }
  })
}

/** Returns why the topic can have fewer records than offsets, or null. */
function explainOffsetGaps(
  cleanupPolicy: string | null,
  { hasTransactions, isRecent }: Readonly<Record<'hasTransactions' | 'isRecent', boolean>>,
): string | null {
  if (cleanupPolicy?.includes('compact'))
    return 'These numbers count offsets. Compaction removes records, so there may be fewer records.'
  if (cleanupPolicy === null)
    return 'These are offsets, and Loupe could not read whether the topic is compacted.'
  if (hasTransactions)
    return 'These are offsets, which transaction markers and aborted records can also occupy.'
  return isRecent
    ? null
    : 'These are offsets. Kafka does not report whether transactions or compaction left gaps in them more than a day ago.'
}

const UNKNOWN_STATS: Omit<TopicStats, 'name' | 'records' | 'size' | 'error'> = {
  cleanupPolicy: null,
  retentionMs: null,
  minInSyncReplicas: null,
  recordsPerSec: null,
  lastWriteMs: null,
}

interface PartitionOffset {
  readonly topic: string
  readonly partition: number
  readonly offset: number
}

interface OffsetResult extends PartitionOffset {
  readonly error: unknown
}

/** Counts the records of a topic. Partitions whose start or end offset is unknown are skipped. `starts` omits empty partitions. */
function countRecords(
  topic: string,
  startOffsetResults: readonly OffsetResult[],
  ends: readonly OffsetResult[],
): { readonly count: number; readonly starts: readonly PartitionOffset[]; readonly ends: EndOffsetSum } {
  const isReadableOffset = (entry: OffsetResult) =>
    entry.topic === topic && entry.error === null && entry.offset >= 0
  const startOffsets = new Map(
    startOffsetResults.filter(isReadableOffset).map(({ partition, offset }) => [partition, offset]),
  )
  let count = 0
  let sum = 0
  const partitions: number[] = []
  const starts: PartitionOffset[] = []
  for (const { partition, offset } of ends.filter(isReadableOffset)) {
    const start = startOffsets.get(partition)
    if (start === undefined) continue
    count += Math.max(0, offset - start)
    sum += offset
    partitions.push(partition)
    if (start < offset) starts.push({ topic, partition, offset: start })
  }
  return { count, starts, ends: { sum, partitions } }
}

/**
 * Returns the topics with transactions. In these topics, some offsets are transaction markers instead of records.
 * Only recent transactions are detected, because leaders keep producer state for one day by default
 * (`producer.id.expiration.ms`). To be safe, the result also includes topics for which DescribeProducers fails, for
 * example on brokers older than Kafka 2.8. If a leader cannot be reached, the other partitions of its topic decide.
 */
function topicsWithTransactions(
  partitions: Awaited<ReturnType<KafkaClient['admin']['describeProducers']>>,
): ReadonlySet<string> {
  const answeredTopics = new Set(partitions.filter(({ error }) => error === null).map(({ topic }) => topic))
  return new Set(
    partitions
      .filter(
        ({ topic, error, producers }) =>
          (error !== null && !(error.isRetriable && answeredTopics.has(topic))) ||
          producers.some(
            ({ coordinatorEpoch, transactionStartOffset }) =>
              coordinatorEpoch >= 0 || transactionStartOffset >= 0,
          ),
      )
      .map(({ topic }) => topic),
  )
}

/** For each topic, returns the total size of its leader replicas. */
function sumLeaderSizesByTopic(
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
  // A sum without the partitions of one broker would pass for the size of the topic.
  const failedIds = new Set(logDirs.filter(({ error }) => error !== null).map(({ brokerId }) => brokerId))
  for (const { name, partitions } of topics)
    if (partitions.some(({ leaderId }) => failedIds.has(leaderId))) sizes.delete(name)
  return sizes
}

function configValue(configs: readonly ConfigDescription[] | undefined, name: string): string | null {
  return configs?.find((config) => config.name === name)?.value ?? null
}

function numericConfigValue(configs: readonly ConfigDescription[] | undefined, name: string): number | null {
  const value = configValue(configs, name)
  return value === null || !Number.isFinite(Number(value)) ? null : Number(value)
}
