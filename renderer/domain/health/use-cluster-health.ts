/** Loads the facts from which every page derives the health of the cluster. */

import { useQuery } from '@tanstack/react-query'
import { incomplete } from '#contract/caveat'
import type { AlertListing } from '#contract/kafka/metrics'
import { isLocalId } from '#contract/values'
import { findUnknownDelays, type HealthFacts } from '#logic/health/attention'
import { useClient } from '../../bridge/client-context.tsx'
import { contractQuery } from '../../bridge/contract-requests.ts'
import { useClusterSummary } from '../cluster/use-cluster-summary.ts'
import { useConnectionId } from '../connection/connection-context.tsx'
import { useLocalNodes } from '../local-cluster/use-local-nodes.ts'
import { errorMessage } from '../requests/describe-error.tsx'

const REFRESH_INTERVAL_MS = 5_000
const FAST_REFRESH_INTERVAL_MS = 2_000

/** `facts` is undefined or has a caveat until everything is loaded, so that no page calls a cluster healthy too early. */
export function useClusterHealth() {
  const { summaryQuery, summary, lostControllers } = useClusterSummary()
  const nodes = useLocalNodes()
  const groupStats = useGroupStats()
  const alerts = useAlerts()
  const services = useServiceHealth({ isComplete: true })
  const facts: HealthFacts | undefined =
    summary === undefined || alerts.isPending || services.isPending
      ? undefined
      : {
          summary,
          nodes,
          lostControllers,
          groups: groupStats.data ?? [],
          rules: alerts.data?.rules ?? [],
          services: { items: services.data?.items ?? [] },
          caveats: [
            ...(services.data?.caveats ?? []),
            ...findUnknownDelays(groupStats.data ?? []),
            ...[
              (services.isError || services.data?.isLoading) &&
                'Connectors and queries have not been checked yet.',
              groupStats.isPending && 'Lag has not been checked yet.',
              groupStats.isError && `Lag was not checked. ${errorMessage(groupStats.error)}`,
              alerts.isError && 'Alerts were not checked.',
            ].flatMap((message) => (message ? incomplete('unknown', message) : [])),
          ],
        }
  return { summaryQuery, summary, facts }
}

/**
 * The connectors, mirrors and queries of the current connection, and the problems outside its brokers and groups. The
 * brokers of a remote cluster are asked only with `isComplete`, because the side bar uses this on every page.
 */
export function useServiceHealth({ isEnabled = true, isComplete = false } = {}) {
  const connectionId = useConnectionId()
  const isBrief = !isComplete && !isLocalId(connectionId)
  return useQuery({
    ...contractQuery(useClient(), 'health.services', { connectionId, ...(isBrief && { isBrief }) }),
    enabled: isEnabled,
    refetchInterval: REFRESH_INTERVAL_MS,
    retry: false,
  })
}

/** The current statistics of all groups, largest lag first. */
export function useGroupStats() {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery({
    ...contractQuery(client, 'history.groups', { connectionId }),
    refetchInterval: REFRESH_INTERVAL_MS,
    retry: false,
  })
}

/** The alert rules of the current connection with their states, and its alerts. */
export function useAlerts() {
  const client = useClient()
  const connectionId = useConnectionId()
  return useQuery<AlertListing>({
    queryKey: ['metrics', 'alerts', connectionId],
    queryFn: ({ signal }) => client.metrics.listAlerts({ connectionId }, { signal }),
    refetchInterval: FAST_REFRESH_INTERVAL_MS,
  })
}
