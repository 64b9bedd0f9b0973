/** The `localCluster` service: lets the UI control the built-in cluster. */

import type { LocalCluster } from '#broker'
import type { AppServices } from '#contract'
import { AppError } from '#contract/errors'
import { type LogLine, MAX_TRAFFIC_RANGE_MS } from '#contract/local-cluster'
import { watchEvents, watchValue } from '../shared/runtime/watch.ts'
import type { ClusterHost } from './cluster-host.ts'
import type { RollingRestartManager } from './rolling-restart.ts'
import { TRAFFIC_STEP_MS } from './traffic.ts'

/** How many past log lines a new subscriber receives. */
const RECENT_LOG_LINES = 500

type RecentLogLine = ReturnType<LocalCluster['recentLogs']>[number]

export function createLocalClusterService(
  host: ClusterHost,
  rollingRestarts: RollingRestartManager,
): AppServices['localCluster'] {
  const status = () => ({ ...host.status(), rollingRestart: rollingRestarts.latestRestart })
  return {
    status: async () => status(),
    watch: (_input, { signal }) =>
      watchValue(
        () => status(),
        (listener) => {
          const unsubscribers = [host.onChange(listener), rollingRestarts.onChange(listener)]
          return () => {
            for (const unsubscribe of unsubscribers) unsubscribe()
          }
        },
        signal,
      ),
    start: async ({ brokerCount }) => {
      await host.start(brokerCount)
      return status()
    },
    stop: async () => {
      await host.stop()
      return status()
    },
    node: async ({ nodeId, action }) => {
      await host.act(nodeId, action)
      return status()
    },
    freeze: async ({ nodeId, seconds }) => {
      host.freeze(nodeId, seconds)
      return status()
    },
    rollingRestart: async () => {
      rollingRestarts.start()
      return status()
    },
    cancelRollingRestart: async () => {
      rollingRestarts.cancel()
      return status()
    },
    addBroker: async () => {
      await host.addBroker()
      return status()
    },
    removeBroker: async ({ nodeId }) => {
      await host.removeBroker(nodeId)
      return status()
    },
    cancelBrokerRemoval: async () => {
      host.cluster?.cancelRemoval()
      return status()
    },
    cutOff: async ({ groups: nodeGroups }) => {
      await host.cutOff(nodeGroups)
      return status()
    },
    slowDisk: async ({ nodeId, latencyMs }) => {
      await host.slowDisk(nodeId, latencyMs)
      return status()
    },
    reset: async ({ confirmation }) => {
      const clusterId = host.cluster?.clusterId
      if (clusterId === undefined || confirmation !== clusterId) {
        throw new AppError(
          'confirmation-required',
          'This deletes all data. Type the cluster id to confirm.',
          {
            detail: { objectName: clusterId ?? '' },
          },
        )
      }
      await host.reset()
      return status()
    },
    secure: async ({ isSecured }) => {
      await host.setSecured(isSecured)
      return status()
    },
    allowContainers: async ({ bindHost }) => {
      await host.setContainerAccess(bindHost)
      return status()
    },
    adminPassword: async () => {
      const password = host.cluster?.options.client?.password
      if (password === undefined) throw new AppError('cluster-error', 'The local cluster is not secured.')
      return { password }
    },
    demo: async ({ isEnabled }) => {
      await host.setDemo(isEnabled)
      return status()
    },
    traffic: async ({ fromMs, toMs }) => {
      const { recordCounts, demo } = host.traffic.trafficBetween(
        fromMs,
        Math.min(toMs, fromMs + MAX_TRAFFIC_RANGE_MS),
      )
      return { stepMs: TRAFFIC_STEP_MS, recordCounts: [...recordCounts], demo }
    },
    logs: ({ nodeId }, { signal }) => readLogs(host, nodeId, signal),
  }
}

/**
 * Streams log lines. The stream ends when the host opens a new `LocalCluster` instance, because the new instance
 * numbers its log lines from the beginning again.
 */
async function* readLogs(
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
