import type { LocalNode } from '#contract/local-cluster'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { useConnectionId } from '../connection/connection-context.tsx'
import { useLocalCluster } from './local-cluster-context.tsx'

const NO_NODES: readonly LocalNode[] = []

/** Returns the nodes of the local cluster. Returns an empty list if the current connection is to another cluster. */
export function useLocalNodes(): readonly LocalNode[] {
  const localCluster = useLocalCluster()
  return useConnectionId() === LOCAL_CONNECTION_ID ? (localCluster?.nodes ?? NO_NODES) : NO_NODES
}
