import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { downControllersIfQuorumLost, markDownBrokers } from '#logic/health/down-nodes'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnection, useConnectionId } from '../connection/connection-context.tsx'
import { useLocalCluster } from '../local-cluster/local-cluster-context.tsx'
import { isServing, nodesByRole } from '../local-cluster/node-name.ts'
import { useLocalNodes } from '../local-cluster/use-local-nodes.ts'
import { brokerQueries, DETAIL_REFRESH_INTERVAL_MS } from '../requests/queries.ts'

/** Refresh interval while a broker is down and the controller has not fenced it yet. */
const FAST_REFRESH_INTERVAL_MS = 300

/**
 * Returns the cluster summary of the current connection and refreshes it periodically. In the local cluster, the
 * process supervisor detects immediately that a broker is down, but the controller fences the broker only after the
 * session timeout. This hook reports such a broker as fenced immediately.
 */
export function useClusterSummary() {
  const client = useClient()
  const connectionId = useConnectionId()
  const nodes = useLocalNodes()
  const options = brokerQueries.summary(client, connectionId)
  const summaryQuery = useQuery({
    ...options,
    // Refresh more often until the controller has fenced the broker.
    refetchInterval: ({ state: { data } }) =>
      data !== undefined && markDownBrokers(data, nodes).unfencedDownBrokerIds.length > 0
        ? FAST_REFRESH_INTERVAL_MS
        : DETAIL_REFRESH_INTERVAL_MS,
  })
  const summaryWithDownBrokers = useMemo(
    () => (summaryQuery.data === undefined ? undefined : markDownBrokers(summaryQuery.data, nodes)),
    [summaryQuery.data, nodes],
  )
  return {
    summaryQuery,
    summary: summaryWithDownBrokers?.summary,
    unfencedDownBrokers: summaryWithDownBrokers?.unfencedDownBrokerIds ?? [],
    lostControllers: downControllersIfQuorumLost(nodes),
  }
}

/** Returns the number of brokers of the current connection, and the number of running brokers. */
export function useBrokerCount(): { readonly upCount: number; readonly count: number } {
  const { id, state } = useConnection()
  const localCluster = useLocalCluster()
  if (localCluster?.connectionId === id) {
    const { brokers } = nodesByRole(localCluster.nodes)
    return { upCount: brokers.filter(isServing).length, count: brokers.length }
  }
  return { upCount: state?.upBrokerCount ?? 0, count: state?.brokerCount ?? 0 }
}
