import type { AppClient } from '#contract'
import { AppError } from '#contract/errors'
import { RATE_POINTS } from '#contract/topics'
import { plural } from '../lib/format-number.ts'
import { nowMs } from '../lib/now.ts'
import { getInSyncReplicas, getLeaderId, isUp } from './fake-brokers.ts'
import { addTopic, type FakeCluster, type FakeTopic } from './fake-cluster.ts'
import { fakeTopicConfigs } from './fake-configs.ts'
import type { FakeContext } from './fake-context.ts'
import { getTopicLag, hasLeaderlessPartition } from './fake-groups.ts'

export function fakeTopics(context: FakeContext): AppClient['topics'] {
  return { ...topicReadMethods(context), ...topicWriteMethods(context) }
}

type TopicsApi = AppClient['topics']

function topicReadMethods({
  cluster,
  simulateRequest,
}: FakeContext): Pick<TopicsApi, 'list' | 'stats' | 'lags' | 'rates' | 'get' | 'configs' | 'consumers'> {
  return {
    list: async (_, options) => {
      await simulateRequest(options?.signal)
      return [...cluster.topics.values()]
        .sort((left, right) => (left.name < right.name ? -1 : 1))
        .map((topic) => ({
          name: topic.name,
          topicId: topic.topicId,
          isInternal: topic.isInternal,
          partitionCount: topic.partitions.length,
          replicationFactor: topic.replicationFactor,
          leaderlessCount: topic.partitions.filter((partition) => getLeaderId(cluster, partition) === -1)
            .length,
          underReplicatedCount: topic.partitions.filter(
            (partition) => getInSyncReplicas(cluster, partition).length < partition.replicas.length,
          ).length,
        }))
    },
    stats: async ({ names }, options) => {
      await simulateRequest(options?.signal)
      return names.map((name) => createTopicStats(cluster, name))
    },
    lags: async (_, options) => {
      await simulateRequest(options?.signal)
      const lags = cluster.groups.flatMap((group) =>
        group.topics.map((topic) => ({
          topic,
          groupId: group.groupId,
          lagRecords: getTopicLag(cluster, group, topic),
        })),
      )
      const highestLags = [...Map.groupBy(lags, ({ topic }) => topic).values()].flatMap((topicLags) => {
        const [highestLag] = topicLags.toSorted(
          (left, right) => (right.lagRecords ?? 0) - (left.lagRecords ?? 0),
        )
        return highestLag === undefined ? [] : [{ ...highestLag, groupCount: topicLags.length }]
      })
      return { lags: highestLags, isPartial: false }
    },
    rates: async ({ names }, options) => {
      await simulateRequest(options?.signal)
      return names.map((name) => {
        const { recordsPerSec } = requireTopic(cluster, name)
        const wave = (point: number) => 1 + 0.2 * Math.sin(point * 1.7 + name.length)
        return {
          name,
          recordsPerSec: Array.from({ length: RATE_POINTS }, (_, point) => recordsPerSec * wave(point)),
        }
      })
    },
    get: async ({ name }, options) => {
      await simulateRequest(options?.signal)
      const topic = requireTopic(cluster, name)
      return {
        name,
        topicId: topic.topicId,
        isInternal: topic.isInternal,
        replicationFactor: topic.replicationFactor,
        cleanupPolicy: topic.overrides.get('cleanup.policy') ?? 'delete',
        partitions: topic.partitions.map((partition) => describePartition(cluster, partition)),
      }
    },
    configs: async ({ name }, options) => {
      await simulateRequest(options?.signal)
      return fakeTopicConfigs(requireTopic(cluster, name).overrides)
    },
    consumers: async ({ name }, options) => {
      await simulateRequest(options?.signal)
      return cluster.groups
        .filter(({ topics }) => topics.includes(name))
        .map((group) => ({
          groupId: group.groupId,
          state: group.state,
          lagRecords: getTopicLag(cluster, group, name),
          isLagPartial: hasLeaderlessPartition(cluster, name),
          memberCount: group.memberCount,
        }))
        .sort((left, right) => (right.lagRecords ?? 0) - (left.lagRecords ?? 0))
    },
  }
}

function describePartition(
  cluster: FakeCluster,
  partition: FakeTopic['partitions'][number],
): Awaited<ReturnType<TopicsApi['get']>>['partitions'][number] {
  const leaderId = getLeaderId(cluster, partition)
  const hasLeader = leaderId !== -1
  return {
    partition: partition.partition,
    leaderId,
    leaderEpoch: 4,
    replicas: [...partition.replicas],
    inSyncReplicas: getInSyncReplicas(cluster, partition),
    offlineReplicas: partition.replicas.filter((id) => !isUp(cluster, id)),
    startOffset: hasLeader ? partition.startOffset : null,
    endOffset: hasLeader ? partition.endOffset : null,
    sizeBytes: hasLeader ? partition.sizeBytes : null,
    error: hasLeader ? null : 'The partition has no leader, because all its replicas are offline.',
  }
}

function topicWriteMethods({
  cluster,
  simulateRequest,
}: FakeContext): Pick<TopicsApi, 'create' | 'deleteRecords'> {
  return {
    create: async ({ name, partitionCount, replicationFactor, configs }) => {
      await simulateRequest()
      if (cluster.topics.has(name))
        throw new AppError('already-exists', `The topic ${name} already exists. Choose another name.`)
      if (replicationFactor > cluster.nodes.length) {
        throw new AppError(
          'invalid-input',
          `The replication factor is ${replicationFactor}, but the cluster has only ${plural(cluster.nodes.length, 'broker')}.`,
        )
      }
      const topic = addTopic(
        cluster,
        { name, partitions: partitionCount, replicationFactor, overrides: configs },
        nowMs(),
      )
      return { name, topicId: topic.topicId }
    },
    deleteRecords: async ({ name, partitions }) => {
      await simulateRequest()
      const topic = requireTopic(cluster, name)
      return partitions.map(({ partition }) => {
        const targetPartition = topic.partitions[partition]
        if (targetPartition === undefined)
          return { partition, startOffset: null, error: 'The partition does not exist.' }
        targetPartition.startOffset = targetPartition.endOffset
        targetPartition.sizeBytes = 0
        return { partition, startOffset: targetPartition.startOffset, error: null }
      })
    },
  }
}

export function requireTopic(cluster: FakeCluster, name: string): FakeTopic {
  const topic = cluster.topics.get(name)
  if (topic === undefined)
    throw new AppError('not-found', `The topic ${name} does not exist. It may have been deleted.`)
  return topic
}

function createTopicStats(
  cluster: FakeCluster,
  name: string,
): Awaited<ReturnType<TopicsApi['stats']>>[number] {
  const topic = requireTopic(cluster, name)
  const partitionsWithLeader = topic.partitions.filter((partition) => getLeaderId(cluster, partition) !== -1)
  const sum = (valueOf: (partition: FakeTopic['partitions'][number]) => number) =>
    partitionsWithLeader.reduce((total, partition) => total + valueOf(partition), 0)
  const cleanupPolicy = topic.overrides.get('cleanup.policy') ?? 'delete'
  return {
    name,
    isPartial: partitionsWithLeader.length < topic.partitions.length,
    recordCount: sum(({ startOffset, endOffset }) => endOffset - startOffset),
    isRecordCountExact: !cleanupPolicy.includes('compact'),
    sizeBytes: sum(({ sizeBytes }) => sizeBytes),
    cleanupPolicy,
    retentionMs: Number(topic.overrides.get('retention.ms') ?? 604_800_000),
    minInSyncReplicas: Number(topic.overrides.get('min.insync.replicas') ?? 1),
    recordsPerSec: topic.recordsPerSec,
    lastWriteMs: topic.lastWriteMs,
    error: null,
  }
}
