import type { AppClient } from '#contract'
import type { ClusterEventDetail, ClusterMap } from '#contract/cluster-map'
import { AppError } from '#contract/errors'
import type { Quorum, QuorumReplica } from '#contract/quorum'
import { nowMs } from '../lib/now.ts'
import type { FakeCluster, FakePartition } from './fake-cluster.ts'
import { fakeBrokerConfigs } from './fake-configs.ts'
import type { FakeContext } from './fake-context.ts'
import { sleep } from './fake-stream.ts'

export function fakeBrokers({ cluster, simulateRequest, notifier }: FakeContext): AppClient['brokers'] {
  return {
    summary: async (_, options) => {
      await simulateRequest(options?.signal)
      const partitions = [...cluster.topics.values()].flatMap((topic) => topic.partitions)
      const controllerId = cluster.nodes.find(({ state }) => state === 'running')?.id ?? null
      return {
        clusterId: cluster.clusterId,
        controllerId,
        topicCount: cluster.topics.size,
        partitionCount: partitions.length,
        leaderlessCount: partitions.filter((partition) => getLeaderId(cluster, partition) === -1).length,
        underReplicatedCount: partitions.filter(
          (partition) => getInSyncReplicas(cluster, partition).length < partition.replicas.length,
        ).length,
        brokers: cluster.nodes.map((node) => {
          const hostedPartitions = partitions.filter(({ replicas }) => replicas.includes(node.id))
          const isUp = node.state === 'running'
          return {
            id: node.id,
            host: '127.0.0.1',
            port: node.port,
            rack: null,
            isController: node.id === controllerId,
            isFenced: !isUp,
            partitionCount: hostedPartitions.length,
            leaderCount: hostedPartitions.filter((partition) => getLeaderId(cluster, partition) === node.id)
              .length,
            outOfSyncCount: isUp ? 0 : hostedPartitions.length,
            sizeBytes: isUp ? hostedPartitions.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) : null,
            diskTotalBytes: isUp ? 512_110_190_592 : null,
            diskUsableBytes: isUp ? 218_402_181_120 : null,
            logDirError: isUp ? null : `Broker ${node.id} does not respond.`,
          }
        }),
      }
    },
    map: async function* (_, options) {
      await simulateRequest(options?.signal)
      yield* notifier.watch(() => createClusterMap(cluster), 60_000, options?.signal)
    },
    events: async function* (_, options) {
      await simulateRequest(options?.signal)
      yield* EVENTS.map((what, index) => ({
        sequence: index + 1,
        timeMs: nowMs() - (EVENTS.length - index) * EVENT_SPACING_MS,
        what,
      }))
      await sleep(2_000_000_000, options?.signal)
    },
    quorum: async (_, options) => {
      await simulateRequest(options?.signal)
      return createQuorum(cluster)
    },
    electPreferred: async (_, options) => {
      await simulateRequest(options?.signal)
      return { electedCount: 4, failed: [] }
    },
    configs: async ({ brokerId }, options) => {
      await simulateRequest(options?.signal)
      const node = cluster.nodes.find(({ id }) => id === brokerId)
      if (node === undefined) throw new AppError('not-found', `Broker ${brokerId} does not exist.`)
      return fakeBrokerConfigs(node)
    },
  }
}

export function isUp(cluster: FakeCluster, id: number): boolean {
  return cluster.nodes.find((node) => node.id === id)?.state === 'running'
}

export function getInSyncReplicas(cluster: FakeCluster, partition: FakePartition): number[] {
  return partition.replicas.filter((id) => isUp(cluster, id))
}

/**
 * Returns the id of the partition leader, which is the first replica whose broker is running, or -1 if there is none.
 */
export function getLeaderId(cluster: FakeCluster, partition: FakePartition): number {
  return partition.replicas.find((id) => isUp(cluster, id)) ?? -1
}

function createQuorum(cluster: FakeCluster): Quorum {
  const leaderId = cluster.controller.id
  const createReplica = (nodeId: number, role: QuorumReplica['role'], lagRecords: number): QuorumReplica => ({
    nodeId,
    role,
    logEndOffset: METADATA_END_OFFSET - lagRecords,
    lagRecords,
    lastFetchMs: nowMs() - (lagRecords === 0 ? 180 : 21_000),
    lastCaughtUpMs: nowMs() - (lagRecords === 0 ? 180 : 64_000),
  })
  return {
    leaderId,
    leaderEpoch: 7,
    highWatermark: METADATA_END_OFFSET,
    replicas: [
      createReplica(leaderId, 'leader', 0),
      ...cluster.nodes.map(({ id, state }) => createReplica(id, 'observer', state === 'running' ? 0 : 12)),
    ],
    features: [
      { name: 'eligible.leader.replicas.version', level: 1, minLevel: 0, maxLevel: 1 },
      { name: 'group.version', level: 1, minLevel: 0, maxLevel: 1 },
      { name: 'kraft.version', level: 0, minLevel: 0, maxLevel: 0 },
      { name: 'metadata.version', level: 29, minLevel: 7, maxLevel: 29 },
      { name: 'share.version', level: 0, minLevel: 0, maxLevel: 1 },
      { name: 'transaction.version', level: 2, minLevel: 0, maxLevel: 2 },
    ],
  }
}

const METADATA_END_OFFSET = 1_482

const EVENT_SPACING_MS = 700

const EVENTS: readonly ClusterEventDetail[] = [
  { kind: 'node', nodeId: 2, change: 'killed' },
  { kind: 'broker', brokerId: 2, change: 'fenced' },
  { kind: 'leader', topic: 'shop.orders', partition: 1, from: 2, to: 3, leaderEpoch: 5, afterMs: 1_742 },
  { kind: 'inSync', topic: 'shop.orders', partition: 1, from: [1, 2, 3], to: [1, 3] },
  { kind: 'node', nodeId: 2, change: 'started' },
  { kind: 'broker', brokerId: 2, change: 'unfenced' },
  { kind: 'inSync', topic: 'shop.orders', partition: 1, from: [1, 3], to: [1, 2, 3] },
]

function createClusterMap(cluster: FakeCluster): ClusterMap {
  return {
    atMs: nowMs(),
    brokers: cluster.nodes.map(({ id, state }) => ({ id, rack: null, isDown: state !== 'running' })),
    topics: [...cluster.topics.values()].map((topic) => ({
      name: topic.name,
      isInternal: topic.isInternal,
      partitions: topic.partitions.map((partition) => ({
        partition: partition.partition,
        leaderId: getLeaderId(cluster, partition),
        leaderEpoch: 4,
        replicas: [...partition.replicas],
        inSync: getInSyncReplicas(cluster, partition),
      })),
    })),
    unavailability: null,
    error: null,
  }
}
