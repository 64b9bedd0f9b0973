import { useQuery, useQueryClient } from '@tanstack/react-query'
import type { AppClient, AppReader } from '#contract'
import { METRICS_INTERVAL_MS } from '#contract/kafka/metrics'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useClient } from '../../bridge/client-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'

/** How often the metrics status is polled to detect new samples. Charts reload only after a new sample. */
const STATUS_POLL_INTERVAL_MS = 2_000

interface CallContext<Client = AppReader> {
  readonly client: Client
  readonly connectionId: ConnectionId
}

/**
 * Runs a query on the current connection. When `version` changes, the query runs again. The previous result stays
 * visible until the new one arrives.
 */
export function useMetricsQuery<T>(
  key: readonly unknown[],
  fetchData: (call: CallContext, options: { readonly signal: AbortSignal }) => Promise<T>,
  options: { readonly version?: unknown; readonly intervalMs?: number } = {},
) {
  const client = useClient()
  const connectionId = useConnectionId()
  const serializedKey = JSON.stringify([connectionId, ...key])
  return useQuery<T>({
    queryKey: ['metrics', key[0], serializedKey, options.version],
    queryFn: ({ signal }) => fetchData({ client, connectionId }, { signal }),
    placeholderData: (previous, query) => (query?.queryKey[2] === serializedKey ? previous : undefined),
    refetchInterval: options.intervalMs ?? false,
    gcTime: METRICS_INTERVAL_MS,
  })
}

export function useMetricsStatus() {
  return useMetricsQuery(
    ['status'],
    ({ client, connectionId }, options) => client.metrics.status({ connectionId }, options),
    { intervalMs: STATUS_POLL_INTERVAL_MS },
  )
}

export function useSeriesNames(metric: string, by: 'node' | 'item'): readonly string[] {
  return (
    useMetricsQuery(
      ['names', metric, by],
      ({ client, connectionId }, options) => client.metrics.names({ connectionId, metric, by }, options),
      { intervalMs: METRICS_INTERVAL_MS },
    ).data ?? []
  )
}

/** Returns a mutation that runs a user action, and then reloads the status and the alerts. */
export function useMetricsAction(onSuccess?: () => void) {
  const connectionId = useConnectionId()
  const queryClient = useQueryClient()
  return useAction({
    run: ({ client }, action: (call: CallContext<AppClient>) => Promise<unknown>) =>
      action({ client, connectionId }),
    onSuccess: async () => {
      await Promise.all(
        ['status', 'alerts'].map((name) => queryClient.invalidateQueries({ queryKey: ['metrics', name] })),
      )
      onSuccess?.()
    },
  })
}

export type RunAction = ReturnType<typeof useMetricsAction>['mutate']
