import { type NodeHandle, NodeStartError } from './node-handle.ts'
import { isCutOffFromQuorum } from './quorum.ts'

type Cluster = Parameters<typeof isCutOffFromQuorum>[0] & { readonly brokers: readonly NodeHandle[] }

/** Checks that the broker can be removed. @throws NodeStartError IS_VOTER, BUSY or NOT_ENOUGH_BROKERS. */
export function checkRemovable(node: NodeHandle, cluster: Cluster, leavingId: number | null): void {
  const { nodeId } = node
  if (node.isController) {
    throw new NodeStartError(
      'IS_VOTER',
      `Node ${nodeId} is a voter of the metadata quorum and cannot be removed`,
    )
  }
  if (leavingId !== null) {
    throw new NodeStartError(
      'BUSY',
      `Broker ${leavingId} is being removed. Wait until the removal has finished, or cancel it`,
    )
  }
  const others = cluster.brokers.filter((broker) => broker !== node && broker.state === 'running')
  const cutOffBroker = others.find((broker) => isCutOffFromQuorum(cluster, broker.nodeId))
  if (cutOffBroker !== undefined)
    throw new NodeStartError(
      'BUSY',
      `Broker ${cutOffBroker.nodeId} is cut off from the controller, so it may not know all replicas. Reconnect the network first`,
    )
  if (others.length === 0) {
    throw new NodeStartError(
      'NOT_ENOUGH_BROKERS',
      `Broker ${nodeId} cannot be removed: no other broker is running`,
    )
  }
}
