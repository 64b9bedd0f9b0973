import { useQueryClient } from '@tanstack/react-query'
import { createContext, type ReactNode, useContext, useEffect } from 'react'
import type { LocalClusterStatus } from '#contract/local-cluster'
import { type ConnectionId, isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { connectionQueries, useConnectionId } from '../connection/connection-context.tsx'

const NO_CLUSTERS: readonly LocalClusterStatus[] = []
const LocalClustersContext = createContext(NO_CLUSTERS)

/** Subscribes to the status of the local clusters once and shares it with all components. */
export function LocalClusterProvider({ children }: { readonly children: ReactNode }) {
  const openStream = useContractStream('localCluster.watch', {})
  const { latest = NO_CLUSTERS } = useLatest(openStream)
  const queryClient = useQueryClient()
  const names = latest.map(({ connectionId, settings }) => `${connectionId} ${settings.name}`).join('\n')
  // Each cluster has a connection with its name.
  useEffect(() => {
    if (names !== '') void queryClient.invalidateQueries({ queryKey: connectionQueries.all })
  }, [queryClient, names])
  return <LocalClustersContext value={latest}>{children}</LocalClustersContext>
}

/** Returns all local clusters, `local` first; empty while they load. */
export function useLocalClusters(): readonly LocalClusterStatus[] {
  return useContext(LocalClustersContext)
}

/** Returns the id of the current connection if that is a local cluster, and otherwise `local`. */
export function useLocalClusterId(): ConnectionId {
  const id = useConnectionId()
  const clusters = useLocalClusters()
  const isLocal =
    clusters.length === 0 ? isLocalId(id) : clusters.some(({ connectionId }) => connectionId === id)
  return isLocal ? id : LOCAL_CONNECTION_ID
}

/** Returns the status of the cluster that `useLocalClusterId` names; undefined while it loads. */
export function useLocalCluster(): LocalClusterStatus | undefined {
  const id = useLocalClusterId()
  return useLocalClusters().find(({ connectionId }) => connectionId === id)
}

/** Returns a number that grows when a restore or a reset has replaced the records of the current connection. */
export function useDataVersion(): number {
  const id = useConnectionId()
  return useLocalClusters().find(({ connectionId }) => connectionId === id)?.dataVersion ?? 0
}
