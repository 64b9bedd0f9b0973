import type { ConnectionId } from '#contract/values'
import { useContractStream } from '../../bridge/contract-requests.ts'
import { useLatest } from '../../bridge/use-stream.ts'

/** Subscribes to the cluster map, which contains the placement and state of all replicas in a cluster. */
export function useClusterMap(connectionId: ConnectionId, isEnabled = true) {
  const openStream = useContractStream('brokers.map', { connectionId })
  return useLatest(openStream, isEnabled)
}
