/** Converts the state of the supervisor for the UI. */
import path from 'node:path'
import type { DeploymentAccess } from '#broker/launch'
import type { LocalCluster } from '#broker/server'
import type { LocalClusterStatus, LocalNode } from '#contract/kafka/local-cluster'
import type { ClusterSettingsStore } from './cluster-settings.ts'

/** The part of a status that a `ClusterHost` knows. */
export type HostStatus = Omit<
  LocalClusterStatus,
  'connectionId' | 'settings' | 'snapshotJobId' | 'rollingRestart'
>

const NO_DEMO = { isEnabled: false, isRunning: false, recordsPerSec: 0, error: null }

/** The status before the data directory is opened. */
export function createEmptyStatus(options: {
  readonly dataDirectory: string
  readonly isEphemeral: boolean
  readonly settings: ClusterSettingsStore
}): HostStatus {
  return {
    state: 'stopped',
    clusterId: null,
    bootstrapServers: '',
    securityFolder: null,
    schemaRegistry: null,
    connect: null,
    ksql: null,
    restProxy: null,
    containers: null,
    dataDirectory: options.dataDirectory,
    isEphemeral: options.isEphemeral,
    brokerCount: options.settings.read().brokerCount,
    nodes: [],
    quorumLeaderId: null,
    readyMs: null,
    processMemoryBytes: process.memoryUsage().rss,
    diskFreeBytes: -1,
    error: null,
    demo: NO_DEMO,
    removal: null,
    isolatedNodeGroups: [],
    rackDelayMs: 0,
    shortageAtMs: null,
  }
}

export function toClusterStatus(cluster: LocalCluster, deployment?: DeploymentAccess): HostStatus {
  const { client } = cluster.options
  return {
    state: cluster.state,
    clusterId: cluster.clusterId,
    bootstrapServers: cluster.bootstrapServers,
    securityFolder: client === null ? null : path.dirname(client.propertiesFile),
    schemaRegistry: null,
    connect: null,
    ksql: null,
    restProxy: null,
    containers: null,
    dataDirectory: cluster.directory.path,
    isEphemeral: cluster.options.isEphemeral,
    brokerCount: cluster.brokers.length,
    nodes: cluster.nodes.map((node) => toLocalNode(cluster, node, deployment)),
    quorumLeaderId: cluster.quorumLeader?.nodeId ?? null,
    readyMs: cluster.readyMs,
    processMemoryBytes: process.memoryUsage().rss,
    diskFreeBytes: cluster.directory.freeBytes(),
    error: null,
    demo: NO_DEMO,
    removal: cluster.removal,
    isolatedNodeGroups: cluster.faults.groups.map((group) => [...group]),
    rackDelayMs: cluster.faults.rackDelayMs,
    shortageAtMs: cluster.stalls.latestShortage?.atMs ?? null,
  }
}

function toLocalNode(
  cluster: LocalCluster,
  node: LocalCluster['nodes'][number],
  deployment?: DeploymentAccess,
): LocalNode {
  const { metrics } = node
  // Applications use the listener that a Compose file publishes, as in `bootstrapOf`.
  const listener = node.role === 'controller' ? undefined : deployment?.listeners[0]
  return {
    id: node.nodeId,
    role: node.role,
    rack: node.rack,
    state: node.state,
    isKilled: node.isKilled,
    isFenced: cluster.isFenced(node.nodeId),
    host: (listener?.brokers?.[node.nodeId - 1] ?? listener)?.advertisedHost ?? cluster.options.host,
    port: listener === undefined ? node.port : (node.listenerPorts[listener.name] ?? 0),
    dataDirectory: cluster.directory.nodeDirectory(node.nodeId),
    sinceMs: node.stateChangedAtMs,
    error: node.error,
    startDurationMs: node.startDurationMs,
    diskBytes: metrics?.diskBytes ?? -1,
    heapBytes: metrics?.heapBytes ?? -1,
    partitionCount: metrics?.partitionCount ?? 0,
    leaderCount: metrics?.leaderCount ?? 0,
    connectionCount: metrics?.connectionCount ?? 0,
    bytesInPerSec: metrics?.bytesInPerSec ?? 0,
    bytesOutPerSec: metrics?.bytesOutPerSec ?? 0,
    recordsInPerSec: metrics?.recordsInPerSec ?? 0,
    busyRatio: metrics?.busyRatio ?? 0,
    cutFrom: [...cluster.faults.getUnreachableNodeIds(node.nodeId)],
    diskLatencyMs: cluster.faults.getDiskLatencyMs(node.nodeId),
  }
}
