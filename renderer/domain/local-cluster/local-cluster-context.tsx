import { replaceEqualDeep, useQueryClient } from '@tanstack/react-query'
import { createContext, type ReactNode, useContext, useEffect, useState } from 'react'
import type { LocalClusterStatus } from '#contract/kafka/local-cluster'
import { type ConnectionId, isLocalId, LOCAL_CONNECTION_ID } from '#contract/values'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'
import { connectionQueries, useConnectionId } from '../connection/connection-context.tsx'
import { isStopped } from './is-stopped.ts'

const NO_CLUSTERS: readonly LocalClusterStatus[] = []
const LocalClustersContext = createContext(NO_CLUSTERS)
/** Most pages need only these facts, which rarely change. The whole status would draw them again at each update. */
const OutlinesContext = createContext<readonly ReturnType<typeof toOutline>[]>([])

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
  const [knownOutlines, setKnownOutlines] = useState(() => latest.map(toOutline))
  const outlines = replaceEqualDeep(knownOutlines, latest.map(toOutline))
  if (outlines !== knownOutlines) setKnownOutlines(outlines)
  return (
    <LocalClustersContext value={latest}>
      <OutlinesContext value={outlines}>{children}</OutlinesContext>
    </LocalClustersContext>
  )
}

function toOutline(status: LocalClusterStatus) {
  const { connectionId, clusterId, dataVersion, nodes, error } = status
  const sinceMs = nodes.length === 0 ? null : Math.max(...nodes.map((node) => node.sinceMs))
  return { connectionId, clusterId, dataVersion, stop: isStopped(status) ? { sinceMs, reason: error } : null }
}

/** Returns the facts of each local cluster that rarely change. `stop` is null while a broker runs. */
export function useLocalOutlines(): readonly ReturnType<typeof toOutline>[] {
  return useContext(OutlinesContext)
}

/** Returns all local clusters, `local` first; empty while they load. */
export function useLocalClusters(): readonly LocalClusterStatus[] {
  return useContext(LocalClustersContext)
}

/** Returns the id of the current connection if that is a local cluster, and otherwise `local`. */
export function useLocalClusterId(): ConnectionId {
  const id = useConnectionId()
  const clusters = useLocalOutlines()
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
  return useLocalOutlines().find(({ connectionId }) => connectionId === id)?.dataVersion ?? 0
}
