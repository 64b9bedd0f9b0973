import type { LocalNode } from '#contract/kafka/local-cluster'
import { useConnectionId } from '../connection/connection-context.tsx'
import { useLocalCluster } from './local-cluster-context.tsx'

const NO_NODES: readonly LocalNode[] = []

/** Returns the nodes of the local cluster. Returns an empty list if the current connection is to another cluster. */
export function useLocalNodes(): readonly LocalNode[] {
  const localCluster = useLocalCluster()
  return useConnectionId() === localCluster?.connectionId ? localCluster.nodes : NO_NODES
}
