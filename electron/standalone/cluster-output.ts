/** What `loupe cluster` prints. */

import { describeError } from '#broker/base'
import { type ClusterServices, containerAddressesOf } from '#broker/launch'
import { NAMED_LIKE_CA } from '#broker/model'
import { type LocalCluster, STALL_MESSAGES } from '#broker/server'
import type { ControlServer } from '../control/control-port.ts'

export function printProblems(error: unknown): void {
  process.stderr.write(`${describeError(error).replaceAll(/^/gm, 'loupe: ')}\n`)
}

/**
 * Failures of the remote tier are always printed, because no producer notices them while the disk fills. So is a
 * shortage of processor time, which would look like a fault of the clients.
 */
export function printLogs(cluster: LocalCluster, isVerbose: boolean): void {
  cluster.onLog(({ record: { timeMs, level, source, message, fields } }) => {
    const isAlwaysPrinted =
      message === STALL_MESSAGES.shortage ||
      // Apache Kafka can accept such a certificate, and the client is told no cause.
      String(fields['error']).includes(NAMED_LIKE_CA) ||
      (level === 'error' && source.endsWith('remote'))
    if (!isVerbose && !isAlwaysPrinted) return
    const time = new Date(timeMs).toISOString()
    process.stderr.write(`${time} ${level} ${source}: ${message} ${JSON.stringify(fields)}\n`)
  })
}

/** Returns the content of the JSON line that the command prints when the cluster is ready. */
export function describeCluster(
  cluster: LocalCluster,
  clusterServices: ClusterServices,
  controlServer: ControlServer | null,
) {
  const { client } = cluster.options
  const { bootstrapServers: bootstrap, clusterId, readyMs, listenerServers: listeners } = cluster
  const brokers = cluster.brokers.map(({ nodeId, port, pid, metricsUrl }) => ({
    id: nodeId,
    host: cluster.options.host,
    port,
    pid,
    dataDir: cluster.directory.nodeDirectory(nodeId),
    metrics: metricsUrl,
  }))
  const services = {
    controllers: cluster.controllers.map(({ nodeId, metricsUrl }) => ({ id: nodeId, metrics: metricsUrl })),
    clientProperties: client?.propertiesFile,
    listeners: client === null && Object.keys(listeners).length === 0 ? undefined : listeners,
    containers: containerAddressesOf(cluster, clusterServices),
    ...clusterServices.urls,
    ...(controlServer === null
      ? {}
      : { controlPort: controlServer.port, controlToken: controlServer.generatedToken }),
  }
  return { bootstrap, clusterId, readyMs, brokers, ...services }
}

export function describeControlPortError(port: number, error: unknown): string {
  return `The control port ${port} cannot be opened: ${describeError(error)}. Choose another port with --control-port; 0 selects a free port.`
}
