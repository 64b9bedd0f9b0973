/** The `brokers` service: the brokers of a cluster, their replicas and their configs. */

import type { Clock } from '#broker/base'
import type { ClusterMetadata } from '#broker/client'
import type { AppServices } from '#contract'
import { incomplete, toFailureCaveat } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { Broker, ClusterSummary } from '#contract/kafka/brokers'
import {
  type ClusterAccess,
  describeHiddenSizes,
  findFullestDisk,
  formatItemError,
  isRefusal,
  readController,
  toConfigEntries,
  withAppErrors,
} from '../../engines/cluster/index.ts'
import type { ClusterWatches } from './cluster-watches.ts'
import { electLeaders } from './elect-leaders.ts'
import { toQuorum, toQuorumError } from './quorum.ts'
import { readPlacement } from './read-placement.ts'

export function createBrokersService(
  access: ClusterAccess,
  watches: ClusterWatches,
  clock: Clock,
): AppServices['brokers'] {
  return {
    map: ({ connectionId }, { signal }) => watches.watchClusterMap(connectionId, signal),
    events: ({ connectionId }, { signal }) => watches.watchClusterEvents(connectionId, signal),
    electPreferred: ({ connectionId }, { signal }) =>
      withAppErrors('Electing the preferred leaders', () =>
        electLeaders(access, connectionId, { clock, signal }),
      ),
    summary: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the cluster', async () => {
        const client = access.client(connectionId)
        const { admin } = client
        const nodes = watches.getNodes(connectionId)
        const cluster = await readPlacement(admin, { nodes, signal })
        const whenController = readController(client, { clock, signal })
        const frozenIds = new Set(nodes.filter(({ state }) => state === 'frozen').map(({ id }) => id))
        const [caveats, logDirs] = await Promise.all([
          client.findHidden(['topics'], signal),
          admin.describeLogDirs(
            cluster.brokers
              .filter(
                ({ brokerId, host, isFenced }) => host !== null && !isFenced && !frozenIds.has(brokerId),
              )
              .map(({ brokerId }) => brokerId),
            { timeoutMs: LOG_DIRS_TIMEOUT_MS, signal },
          ),
        ])
        // Without the permission, no request has gone to the brokers. After a failure, the check of the broker may be running.
        if (logDirs.some(({ error }) => error !== null)) await client.greetBrokers(signal)
        const dirsByBroker = new Map(logDirs.map((dirs) => [dirs.brokerId, dirs]))
        const counts = countReplicas(
          cluster,
          new Set(cluster.brokers.filter(({ isFenced }) => isFenced).map(({ brokerId }) => brokerId)),
        )
        const { controllerId, refusal } = await whenController
        if (refusal)
          caveats.push(
            incomplete('hidden', `The controller is unknown. ${refusal.message}`, { subject: 'controller' }),
          )
        caveats.push(...describeHiddenSizes(logDirs))
        const describeDirError = (brokerId: number) =>
          frozenIds.has(brokerId)
            ? 'The broker is frozen and does not respond.'
            : formatItemError(dirsByBroker.get(brokerId)?.error ?? null)
        for (const { brokerId } of cluster.brokers) {
          const [error, reason] = [dirsByBroker.get(brokerId)?.error, describeDirError(brokerId)]
          const message = `The sizes on broker ${brokerId} are unknown: ${reason}`
          if (reason !== null && !isRefusal(error))
            caveats.push(toFailureCaveat(error, message, { subject: 'sizes', brokerIds: [brokerId] }))
        }
        const { silentBrokers } = client
        return {
          clusterId: cluster.clusterId,
          controllerId,
          brokers: cluster.brokers.map((broker): Broker => {
            const dirs = dirsByBroker.get(broker.brokerId)
            const hasLogDirs = dirs !== undefined && dirs.error === null
            const fullestDisk = dirs && dirs.directories.length > 1 && findFullestDisk(dirs.directories)
            const failedLogDirs = (dirs?.directories ?? [])
              .filter(({ error }) => error !== null)
              .map(({ path }) => path)
            const silence = silentBrokers.find(({ brokerId }) => brokerId === broker.brokerId)
            return {
              id: broker.brokerId,
              host: broker.host,
              port: broker.port,
              rack: broker.rack,
              isController: broker.brokerId === controllerId,
              isFenced: broker.isFenced,
              ...(counts.byBroker.get(broker.brokerId) ?? NO_REPLICAS),
              sizeBytes: hasLogDirs
                ? dirs.replicas.reduce((sum, replica) => sum + replica.sizeBytes, 0)
                : null,
              diskTotalBytes: hasLogDirs && dirs.totalBytes >= 0 ? dirs.totalBytes : null,
              diskUsableBytes: hasLogDirs && dirs.usableBytes >= 0 ? dirs.usableBytes : null,
              ...(fullestDisk && { fullestDisk }),
              ...(failedLogDirs.length > 0 && { failedLogDirs }),
              ...(silence && { silence }),
              logDirError: describeDirError(broker.brokerId),
            }
          }),
          ...counts.totals,
          ...(counts.leaderlessNames.length > 0 && { leaderlessNames: counts.leaderlessNames }),
          caveats,
        }
      }),
    quorum: ({ connectionId }, { signal }) =>
      withAppErrors('Reading the metadata quorum', async () => {
        try {
          const { admin } = access.client(connectionId)
          return toQuorum(await admin.describeQuorum({ timeoutMs: QUORUM_TIMEOUT_MS, signal }))
        } catch (error) {
          throw toQuorumError(error)
        }
      }),
    configs: ({ connectionId, brokerId }, { signal }) =>
      withAppErrors(`Reading the configuration of broker ${brokerId}`, async () => {
        const [configResult] = await access
          .client(connectionId)
          .admin.describeConfigs([{ type: 'broker', name: String(brokerId) }], { signal })
        if (configResult === undefined) throw new AppError('not-found', `Broker ${brokerId} does not exist.`)
        if (configResult.error !== null) throw configResult.error
        return toConfigEntries(configResult.configs)
      }),
  }
}

/** If a broker does not respond within this time, its disk usage is shown as unknown. */
const LOG_DIRS_TIMEOUT_MS = 4_000

/** Timeout of DescribeQuorum. It is short, because the UI polls the quorum state. */
const QUORUM_TIMEOUT_MS = 3_000

/** The Overview names this many partitions without a leader. */
const MAX_LEADERLESS_NAMES = 3

const NO_REPLICAS = { partitionCount: 0, leaderCount: 0, outOfSyncCount: 0 }

/**
 * Counts the replicas and leaders of each broker. A replica on a fenced broker counts as out of sync, even if it is
 * still in the ISR. Kafka can keep the last ISR member in the ISR after its broker is fenced.
 */
export function countReplicas(
  metadata: Pick<ClusterMetadata, 'topics'>,
  fencedBrokerIds: ReadonlySet<number>,
) {
  const byBroker = new Map<number, { partitionCount: number; leaderCount: number; outOfSyncCount: number }>()
  const totals: Pick<
    ClusterSummary,
    'topicCount' | 'partitionCount' | 'leaderlessCount' | 'underReplicatedCount'
  > = { topicCount: metadata.topics.size, partitionCount: 0, leaderlessCount: 0, underReplicatedCount: 0 }
  const leaderlessNames: string[] = []
  for (const topic of metadata.topics.values()) {
    for (const partition of topic.partitions) {
      totals.partitionCount += 1
      if (partition.leaderId < 0) totals.leaderlessCount += 1
      if (partition.leaderId < 0 && leaderlessNames.length < MAX_LEADERLESS_NAMES)
        leaderlessNames.push(`${topic.name}-${partition.partition}`)
      if (partition.inSyncReplicas.length < partition.replicas.length) totals.underReplicatedCount += 1
      for (const brokerId of partition.replicas) {
        const counts = byBroker.get(brokerId) ?? { ...NO_REPLICAS }
        counts.partitionCount += 1
        if (partition.leaderId === brokerId) counts.leaderCount += 1
        if (fencedBrokerIds.has(brokerId) || !partition.inSyncReplicas.includes(brokerId))
          counts.outOfSyncCount += 1
        byBroker.set(brokerId, counts)
      }
    }
  }
  return { byBroker, totals, leaderlessNames }
}
