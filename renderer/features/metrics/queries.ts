import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import type { AppClient } from '#contract'
import { METRICS_INTERVAL_MS } from '#contract/metrics'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection-context.tsx'

/** Polling the status detects new samples. Charts reload only after a new sample. */
const STATUS_INTERVAL_MS = 2_000

interface Call {
  readonly client: AppClient
  readonly connectionId: ConnectionId
}

/**
 * Runs a query on the current connection. A change of `version` refetches it, and the previous result stays visible
 * meanwhile.
 */
export function useMetricsQuery<T>(
  key: readonly unknown[],
  read: (call: Call, options: { readonly signal: AbortSignal }) => Promise<T>,
  options: { readonly version?: unknown; readonly intervalMs?: number } = {},
) {
  const client = useClient()
  const connectionId = useConnectionId()
  const name = JSON.stringify([connectionId, ...key])
  return useQuery<T>({
    queryKey: ['metrics', key[0], name, options.version],
    queryFn: ({ signal }) => read({ client, connectionId }, { signal }),
    placeholderData: (previous, query) => (query?.queryKey[2] === name ? previous : undefined),
    refetchInterval: options.intervalMs ?? false,
    gcTime: METRICS_INTERVAL_MS,
  })
}

export function useStatus() {
  return useMetricsQuery(
    ['status'],
    ({ client, connectionId }, options) => client.metrics.status({ connectionId }, options),
    { intervalMs: STATUS_INTERVAL_MS },
  )
}

export function useAlerts() {
  return useMetricsQuery(
    ['alerts'],
    ({ client, connectionId }, options) => client.metrics.listAlerts({ connectionId }, options),
    { intervalMs: STATUS_INTERVAL_MS },
  )
}

export function useNames(metric: string, by: 'node' | 'item'): readonly string[] {
  return (
    useMetricsQuery(
      ['names', metric, by],
      ({ client, connectionId }, options) => client.metrics.names({ connectionId, metric, by }, options),
      { intervalMs: METRICS_INTERVAL_MS },
    ).data ?? []
  )
}

/** Runs an action of the user, and then reloads the status and the alerts. */
export function useAction(onDone?: () => void) {
  const client = useClient()
  const connectionId = useConnectionId()
  const queries = useQueryClient()
  return useMutation({
    mutationFn: (action: (call: Call) => Promise<unknown>) => action({ client, connectionId }),
    gcTime: 0, // do not cache the action, because it can contain a password
    onSuccess: async () => {
      for (const name of ['status', 'alerts'])
        await queries.invalidateQueries({ queryKey: ['metrics', name] })
      onDone?.()
    },
  })
}

export type RunAction = ReturnType<typeof useAction>['mutate']
