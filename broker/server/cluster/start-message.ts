import type { StartMessage } from './control-messages.ts'
import type { DataDirectory } from './data-directory.ts'
import type { LocalClusterOptions } from './local-cluster-options.ts'
import type { NodeHandle } from './node-handle.ts'
import { withListenerPorts } from './node-security.ts'

interface Cluster {
  readonly options: LocalClusterOptions
  readonly directory: DataDirectory
  readonly controllers: readonly NodeHandle[]
}

/** Creates the start message for a node. A node keeps its port after a restart, so that clients can reconnect. */
export function createStartMessage(
  node: NodeHandle,
  { options, directory, controllers }: Cluster,
  firstBrokerPort: number,
): Omit<StartMessage, 'sharedMemory'> {
  const { security, unsecuredListeners = [] } = options
  const defaultPort =
    node.role === 'controller' || firstBrokerPort === 0 ? 0 : firstBrokerPort + node.nodeId - 1
  return {
    type: 'start',
    nodeId: node.nodeId,
    role: node.role,
    clusterId: directory.description.clusterId,
    restoreCount: directory.description.restoreCount,
    discardedPositions: node.isController ? directory.discardedPositions() : undefined,
    host: options.host,
    port: node.port > 0 ? node.port : defaultPort,
    metricsPort: node.metricsPort,
    otlp: options.otlp,
    controllers: controllers.map(({ nodeId, quorumPort }) => ({
      nodeId,
      host: options.host,
      port: quorumPort,
    })),
    dataDirectory: directory.nodeDirectory(node.nodeId),
    logDirectories: directory.logDirectories(node.nodeId, options.logDirectoryCount),
    rack: node.rack,
    release: options.release,
    configs: options.configs,
    security: security && { ...security, listeners: withListenerPorts(security.listeners, node) },
    unsecuredListeners: withListenerPorts(unsecuredListeners, node),
    logLevel: options.logLevel,
  }
}
