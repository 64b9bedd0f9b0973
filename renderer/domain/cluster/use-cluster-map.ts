import { useCallback } from 'react'
import type { ConnectionId } from '#contract/values'
import { useClient } from '../../bridge/client-context.tsx'
import { useLatest } from '../../bridge/use-stream.ts'

/** Subscribes to the cluster map, which contains the placement and state of all replicas in a cluster. */
export function useClusterMap(connectionId: ConnectionId, isEnabled = true) {
  const client = useClient()
  const openStream = useCallback(
    (signal: AbortSignal) => client.brokers.map({ connectionId }, { signal }),
    [client, connectionId],
  )
  return useLatest(openStream, isEnabled)
}
