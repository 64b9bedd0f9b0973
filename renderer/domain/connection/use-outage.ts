import { useLocalOutlines } from '../local-cluster/local-cluster-context.tsx'
import { useConnection } from './connection-context.tsx'

/** A period in which the current cluster is unreachable. */
export interface Outage {
  /** True if this is the local cluster and no broker is running. The user can then start the cluster. */
  readonly isStopped: boolean
  /** Set if the user has disconnected. */
  readonly isDisconnected?: true
  /** True if Loupe does not try again, because the connection's settings are the cause, as with a refused login. */
  readonly needsChange?: boolean
  /** Start of the outage in Unix ms; null if the cluster never responded. */
  readonly sinceMs: number | null
  readonly reason: string | null
  /** The time of the next connection attempt; null if the cluster is stopped. */
  readonly nextRetryAtMs: number | null
}

/**
 * Returns the outage of the current cluster. Returns null while the cluster responds, or while Loupe is still
 * connecting.
 */
export function useOutage(): Outage | null {
  const { id, state } = useConnection()
  const stop = useLocalOutlines().find(({ connectionId }) => connectionId === id)?.stop
  if (stop) return { isStopped: true, ...stop, nextRetryAtMs: null }

  if (state?.state === 'disconnected')
    return { isStopped: false, isDisconnected: true, sinceMs: null, reason: null, nextRetryAtMs: null }
  if (state?.state !== 'failed') return null
  return {
    isStopped: false,
    needsChange: state.nextCheckMs === null,
    sinceMs: state.failingSinceMs,
    reason: state.error,
    nextRetryAtMs: state.nextCheckMs,
  }
}
