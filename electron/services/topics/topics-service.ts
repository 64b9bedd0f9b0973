/**
 * The `topics` service: lists, describes and modifies topics. Every change must pass the connection's read-only and
 * confirmation checks.
 */

import type { Clock } from '#broker/base'
import type { KafkaClient, TopicMetadata } from '#broker/client'
import { EARLIEST_TIMESTAMP, LATEST_TIMESTAMP } from '#broker/protocol'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import type { PartitionDetail, TopicDetail, TopicSummary } from '#contract/kafka/topics'
import {
  type ClusterAccess,
  describeHiddenSizes,
  describeUnreadPartitions,
  formatItemError,
  STATS_TIMEOUT_MS,
  toConfigEntries,
  withAppErrors,
  withFollowers,
} from '../../engines/cluster/index.ts'
import { deleteRecords } from './delete-records.ts'
import { readTopicConsumers } from './topic-consumers.ts'
import { readTopicLags } from './topic-lags.ts'
import { readTopicRates } from './topic-rates.ts'
import { readTopicStats, TopicTracker } from './topic-stats.ts'
import { readPartitionTiers } from './topic-tiers.ts'

/** The configs that are requested for a `TopicDetail`. */
const DETAIL_CONFIGS = ['cleanup.policy', 'remote.storage.enable', 'remote.log.copy.disable'] as const
type DetailConfig = (typeof DETAIL_CONFIGS)[number]

type TopicsService = AppServices['topics']

export function createTopicsService(access: ClusterAccess, clock: Clock): TopicsService {
  const tracker = new TopicTracker(clock)
  return {
    list: ({ connectionId, isPoll = false }, { signal }) =>
      withAppErrors('Listing topics', async () => {
        const client = access.client(connectionId)
        const metadata = await client.metadata({ fresh: !isPoll || client.roundMs === 0, signal })
        return [...metadata.topics.values()].sort((a, b) => (a.name < b.name ? -1 : 1)).map(toTopicSummary)
      }),
    stats: ({ connectionId, names }, { signal }) =>
      withAppErrors('Reading topic statistics', () =>
        readTopicStats(access.client(connectionId), { connectionId, names, tracker, clock, signal }),
      ),
    lags: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the lag of topics', () =>
        readTopicLags(access.client(connectionId), { clock, signal }),
      ),
    rates: ({ connectionId, names }, { signal }) =>
      withAppErrors('Reading the rates of topics', () =>
        readTopicRates(access.client(connectionId), names, { nowMs: clock.nowMs(), signal }),
      ),
    get: ({ connectionId, name }, { signal }) =>
      withAppErrors(`Reading topic ${name}`, async () => ({
        ...(await readTopic(access.client(connectionId), name, signal)),
        readAtMs: clock.nowMs(),
      })),
    configs: ({ connectionId, name }, { signal }) =>
      withAppErrors(`Reading the configuration of ${name}`, async () => {
        const [result] = await access
          .client(connectionId)
          .admin.describeConfigs([{ type: 'topic', name }], { signal })
        if (result === undefined) throw new AppError('not-found', `Topic ${name} does not exist.`)
        if (result.error !== null) throw result.error
        return toConfigEntries(result.configs)
      }),
    consumers: ({ connectionId, name, groupIds }, { signal }) =>
      withAppErrors(`Reading the consumers of ${name}`, () =>
        readTopicConsumers(access.client(connectionId), { name, groupIds }, { clock, signal }),
      ),
    deleteRecords: (input, { signal }) =>
      withAppErrors(`Deleting records of ${input.name}`, () =>
        deleteRecords(access, input, { clock, signal }),
      ),
  }
}

function toTopicSummary(topic: TopicMetadata): TopicSummary {
  const replicationFactor = replicationFactorOf(topic)
  const minReplicationFactor = topic.partitions.reduce(
    (min, { replicas }) => Math.min(min, replicas.length),
    replicationFactor,
  )
  return {
    name: topic.name,
    topicId: topic.topicId,
    isInternal: topic.isInternal,
    partitionCount: topic.partitions.length,
    replicationFactor,
    ...(minReplicationFactor < replicationFactor ? { minReplicationFactor } : {}),
    leaderlessCount: topic.partitions.filter(({ leaderId }) => leaderId < 0).length,
    underReplicatedCount: topic.partitions.filter(
      ({ inSyncReplicas, replicas }) => inSyncReplicas.length < replicas.length,
    ).length,
  }
}

function replicationFactorOf(topic: TopicMetadata): number {
  return topic.partitions.reduce((max, { replicas }) => Math.max(max, replicas.length), 0)
}

async function readTopic(
  client: KafkaClient,
  name: string,
  signal: AbortSignal,
): Promise<Omit<TopicDetail, 'readAtMs'>> {
  const metadata = await client.metadata({ topics: [name], fresh: true, signal })
  const topic = metadata.topics.get(name)
  if (topic === undefined) throw new AppError('not-found', `Topic ${name} does not exist.`)
  if (topic.error !== null) throw topic.error
  const partitionsWithLeader = topic.partitions.filter(({ leaderId }) => leaderId >= 0)
  const offsetQueries = (timestampMs: number) =>
    partitionsWithLeader.map(({ partition }) => ({ topic: name, partition, timestampMs }))
  // Only the metadata is required. Offsets, sizes and the cleanup policy are null if their requests time out.
  const options = { signal, timeoutMs: STATS_TIMEOUT_MS }
  const [startOffsets, endOffsets, logDirs, configs] = await Promise.all([
    withFollowers(client).admin.listOffsets(offsetQueries(EARLIEST_TIMESTAMP), options),
    withFollowers(client).admin.listOffsets(offsetQueries(LATEST_TIMESTAMP), options),
    client.admin.describeLogDirs([...new Set(partitionsWithLeader.map(({ leaderId }) => leaderId))], {
      ...options,
      partitions: topic.partitions.map(({ partition }) => ({ topic: name, partition })),
    }),
    client.admin.describeConfigs(
      [
        {
          type: 'topic',
          name,
          keys: DETAIL_CONFIGS,
          omitsDetails: true,
        },
      ],
      options,
    ),
  ])
  const configValue = (key: DetailConfig) =>
    configs[0]?.configs.find((config) => config.name === key)?.value ?? null
  const isOn = (key: DetailConfig) => configValue(key)?.trim().toLowerCase() === 'true'
  const tiers = isOn('remote.storage.enable')
    ? await readPartitionTiers(client, offsetQueries(EARLIEST_TIMESTAMP), signal)
    : null
  const sizeByReplica = new Map(
    logDirs.flatMap(({ brokerId, replicas }) =>
      replicas
        .filter((replica) => replica.topic === name)
        .map((replica) => [`${brokerId}/${replica.partition}`, replica.sizeBytes] as const),
    ),
  )
  const rows = topic.partitions
    .toSorted((a, b) => a.partition - b.partition)
    .map((partition) => {
      const start = startOffsets.find((listedOffset) => listedOffset.partition === partition.partition)
      const end = endOffsets.find((listedOffset) => listedOffset.partition === partition.partition)
      return {
        ...partition,
        topic: name,
        start,
        end,
        error: partition.error ?? start?.error ?? end?.error ?? null,
      }
    })
  return {
    name,
    topicId: topic.topicId,
    isInternal: topic.isInternal,
    replicationFactor: replicationFactorOf(topic),
    cleanupPolicy: configValue('cleanup.policy'),
    caveats: [
      ...describeHiddenSizes(logDirs),
      ...describeUnreadPartitions('offsets', rows),
      ...(tiers?.caveats ?? []),
    ],
    ...(tiers && { tiering: isOn('remote.log.copy.disable') ? 'read-only' : 'copying' }),
    partitions: rows.map(
      ({ start, end, error, ...partition }): PartitionDetail => ({
        partition: partition.partition,
        leaderId: partition.leaderId,
        leaderEpoch: partition.leaderEpoch,
        replicas: [...partition.replicas],
        inSyncReplicas: [...partition.inSyncReplicas],
        offlineReplicas: [...partition.offlineReplicas],
        startOffset: start?.error === null ? start.offset : null,
        endOffset: end?.error === null ? end.offset : null,
        sizeBytes: sizeByReplica.get(`${partition.leaderId}/${partition.partition}`) ?? null,
        ...(tiers?.byPartition.has(partition.partition) && {
          tiers: tiers.byPartition.get(partition.partition),
        }),
        error: formatItemError(error),
      }),
    ),
  }
}
