/**
 * The `localCluster` service: lets the UI control the built-in clusters.
 *
 * Each cluster has one `ClusterHost`. Use `isLocalId` to recognise their connections, because `local` is only the
 * first one.
 */

import path from 'node:path'
import type { LocalCluster } from '#broker/server'
import type { AppServices } from '#contract'
import type { CallContext } from '#contract/define'
import { AppError } from '#contract/errors'
import { type LogLine, MAX_TRAFFIC_RANGE_MS } from '#contract/kafka/local-cluster'
import type { ConnectionId } from '#contract/values'
import { isDemoClient } from '#logic/demo-shop'
import { resolvePath } from '../../engines/project/index.ts'
import { watchEvents, watchValue } from '../../runtime/watch.ts'
import type { ClusterHost } from './cluster-host.ts'
import type { LocalClusters, ManagedCluster } from './local-clusters.ts'
import { openProject } from './open-project.ts'
import { requireOwnSetting } from './project-files.ts'
import { createSetRemoteTier, type RemoteTierDependencies } from './remote-tier.ts'
import { createSnapshotMethods, type SnapshotDependencies } from './snapshot-methods.ts'
import { forwardToTerminal } from './terminal/forward-to-terminal.ts'
import { TRAFFIC_STEP_MS } from './traffic.ts'

/** How many past log lines a new subscriber receives. */
const RECENT_LOG_LINES = 500

type RecentLogLine = ReturnType<LocalCluster['recentLogs']>[number]

export function createLocalClusterService(
  clusters: LocalClusters,
  dependencies: SnapshotDependencies &
    RemoteTierDependencies & { readonly stopUses: (id: ConnectionId) => Promise<void> },
): AppServices['localCluster'] {
  /** Creates a method that acts on the cluster of its input, and returns the status. */
  const onCluster =
    <Input extends { readonly connectionId?: ConnectionId | undefined }>(
      act: (cluster: ManagedCluster, input: Input) => unknown,
    ) =>
    async (input: Input) => {
      const cluster = clusters.get(input.connectionId)
      await act(cluster, input)
      return clusters.statusOf(cluster)
    }
  /** For an operation that the host queues. It can be cancelled while it waits, and finishes once it has started. */
  const inTurn =
    <Input extends { readonly connectionId?: ConnectionId | undefined }, Result>(
      method: (input: Input) => Promise<Result>,
    ) =>
    async (input: Input, { signal }: CallContext) => {
      await clusters.get(input.connectionId).host.waitForTurn(signal)
      return method(input)
    }
  const service: AppServices['localCluster'] = {
    ...createSnapshotMethods(clusters, dependencies),
    status: onCluster(() => {}),
    checkPorts: onCluster((cluster) => clusters.checkPorts(cluster)),
    watch: (_input, { signal }) =>
      watchValue(
        () => clusters.list().map((cluster) => clusters.statusOf(cluster)),
        (listener) => clusters.onChange(listener),
        signal,
      ),
    create: async (input) => clusters.statusOf(await clusters.create(input)),
    openProject: async ({ path: file, name }) => {
      if (!path.isAbsolute(file) && !file.startsWith('~'))
        throw new AppError(
          'invalid-input',
          `Enter the full path of ${file}, starting from the root or from ~.`,
        )
      const { cluster, isNew } = await openProject(clusters, {
        kind: 'compose',
        paths: [resolvePath('/', file)],
        name,
      })
      await clusters.checkPorts(cluster)
      return { ...clusters.statusOf(cluster), isNew }
    },
    configure: onCluster((cluster, { connectionId: _id, ...change }) => clusters.configure(cluster, change)),
    remove: async ({ connectionId, confirmation }) => {
      const cluster = clusters.get(connectionId)
      requireConfirmation(confirmation, cluster.settings.read().name)
      if (cluster.file !== null) await dependencies.stopUses(connectionId)
      await clusters.remove(cluster)
      return {}
    },
    start: inTurn(onCluster((cluster, input) => clusters.start(cluster, input))),
    stop: inTurn(onCluster((cluster) => clusters.stop(cluster))),
    node: onCluster(({ host }, { nodeId, action }) => host.actions.act(nodeId, action)),
    freeze: onCluster(({ host }, { nodeId, seconds }) => host.actions.freeze(nodeId, seconds)),
    rollingRestart: onCluster(({ rollingRestarts }) => rollingRestarts.start()),
    cancelRollingRestart: onCluster(({ rollingRestarts }) => rollingRestarts.cancel()),
    addBroker: onCluster(({ host }) => host.actions.addBroker()),
    removeBroker: onCluster(({ host }, { nodeId }) => host.actions.removeBroker(nodeId)),
    cancelBrokerRemoval: onCluster(({ host }) => host.cluster?.cancelRemoval()),
    cutOff: onCluster(({ host }, { groups }) => host.actions.cutOff(groups)),
    slowDisk: onCluster(({ host }, { nodeId, latencyMs }) => host.actions.slowDisk(nodeId, latencyMs)),
    setRacks: inTurn(onCluster(({ host }, { racks }) => host.setRacks(racks))),
    setRemoteTier: createSetRemoteTier(clusters, dependencies),
    delayRacks: onCluster(({ host }, { delayMs }) => host.actions.delayRacks(delayMs)),
    rack: onCluster(({ host }, { rack, action }) => host.actions.actOnRack(rack, action)),
    reset: inTurn(
      onCluster(({ host, settings }, { confirmation }) => {
        requireConfirmation(confirmation, settings.read().name)
        return host.reset()
      }),
    ),
    secure: inTurn(
      onCluster(({ host, settings }, { isSecured }) => {
        requireOwnSetting(settings.read(), 'the security')
        return host.setSecured(isSecured)
      }),
    ),
    allowContainers: inTurn(onCluster(({ host }, { bindHost }) => host.setContainerAccess(bindHost))),
    adminPassword: async ({ connectionId }) => {
      const password = clusters.get(connectionId).host.cluster?.options.client?.password
      if (password === undefined) throw new AppError('cluster-error', 'The local cluster is not secured.')
      return { password }
    },
    demo: onCluster(({ host }, { isEnabled }) => host.setDemo(isEnabled)),
    startDemoServices: onCluster(({ host }, { services }) => host.demo.startServices(services)),
    demoPreview: async ({ connectionId }) => clusters.get(connectionId).host.demo.preview(),
    removeDemo: inTurn(async ({ connectionId }) => {
      const { id, host } = clusters.get(connectionId)
      const applications = (await clusters.findLab(id)?.clients.list())?.clients ?? []
      const usedTopics = applications
        .filter(({ name, isOwn }) => !isOwn && !isDemoClient(name))
        .flatMap(({ writes }) => writes.map(({ topic }) => topic))
      return { kept: await host.removeDemo(usedTopics) }
    }),
    traffic: async ({ connectionId, fromMs, toMs }) => {
      const { recordCounts, demo } = clusters
        .get(connectionId)
        .host.traffic.trafficBetween(fromMs, Math.min(toMs, fromMs + MAX_TRAFFIC_RANGE_MS))
      return { stepMs: TRAFFIC_STEP_MS, recordCounts: [...recordCounts], demo }
    },
    logs: async function* ({ connectionId, nodeId }, { signal }) {
      yield* readLogs(clusters.get(connectionId).host, nodeId, signal)
    },
  }
  const forwarding = forwardToTerminal(service, clusters)
  return {
    ...forwarding,
    reset: async (input, context) => {
      await forwarding.reset(input, context)
      const cluster = clusters.get(input.connectionId)
      clusters.setSnapshotJob(cluster, null) // its result describes the deleted data
      return clusters.statusOf(cluster)
    },
  }
}

function requireConfirmation(confirmation: string, expected: string): void {
  if (confirmation !== expected)
    throw new AppError(
      'confirmation-required',
      'This deletes all data. Type the name of the cluster to confirm.',
      {
        detail: { objectName: expected ?? '' },
      },
    )
}

/**
 * Streams log lines. The stream ends when the host opens a new `LocalCluster` instance, because the new instance
 * numbers its log lines from the beginning again.
 */
export async function* readLogs(
  host: ClusterHost,
  nodeId: number | undefined,
  signal: AbortSignal,
): AsyncGenerator<LogLine> {
  const { cluster } = host
  if (cluster === null) return
  let lastSequence = 0
  for (const line of cluster.recentLogs(RECENT_LOG_LINES, nodeId)) {
    lastSequence = line.sequence
    yield toLogLine(line)
  }
  const clusterReplacedAbort = new AbortController()
  const unsubscribe = host.onChange(() => {
    if (host.cluster !== cluster) clusterReplacedAbort.abort()
  })
  try {
    const stopSignal = AbortSignal.any([signal, clusterReplacedAbort.signal])
    for await (const line of watchEvents<RecentLogLine>((listener) => cluster.onLog(listener), stopSignal)) {
      if (line.sequence <= lastSequence || (nodeId !== undefined && line.nodeId !== nodeId)) continue
      yield toLogLine(line)
    }
  } finally {
    unsubscribe()
  }
}

function toLogLine({ sequence, nodeId, record }: RecentLogLine): LogLine {
  const fields = Object.entries(record.fields)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${String(value)}`)
  return {
    sequence,
    timeMs: record.timeMs,
    level: record.level,
    nodeId,
    source: record.source,
    message: [record.message, ...fields].join(' '),
  }
}
