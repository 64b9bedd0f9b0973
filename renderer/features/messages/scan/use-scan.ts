import { useEffect, useMemo } from 'react'
import { useClient } from '../../../bridge/client-context.tsx'
import { useConnection } from '../../../domain/connection/connection-context.tsx'
import { useMaskingKey } from '../../../domain/records/use-masking.ts'
import { useStore } from '../../../lib/create-store.ts'
import { useCurrentPage } from '../../../navigation/navigation.tsx'
import type { ScanRequest, ScanSnapshot } from './scan-session.ts'
import { getOrCreateSession } from './sessions.ts'

export interface Scan extends ScanSnapshot {
  readonly pause: () => void
  readonly continue: () => void
  readonly stop: () => void
  /** Continues a scan that has reached its limit or was stopped. */
  readonly readMore: () => void
  /** Makes the next scan read from the cluster. */
  readonly noteRefresh: () => void
}

/**
 * Runs the scan for the current tab, and returns its state and controls.
 * @param request The scan to run. The scan restarts when `request.key` changes. Pass null to keep the current records.
 */
export function useScan(request: ScanRequest | null): Scan {
  const client = useClient()
  const { path } = useCurrentPage()
  const maskingKey = useMaskingKey()
  const session = useMemo(() => getOrCreateSession(path, maskingKey), [path, maskingKey])
  const snapshot = useStore(session.store)
  useEffect(() => {
    if (request !== null) session.ensureStarted(client, request)
  }, [session, client, request])
  const { state } = useConnection()
  useEffect(() => session.noteConnection(client, state), [session, client, state])
  return useMemo(
    () => ({
      ...snapshot,
      pause: () => session.pause(),
      continue: () => session.continue(),
      stop: () => session.stop(),
      readMore: () => session.readMore(client),
      noteRefresh: () => session.noteRefresh(),
    }),
    [snapshot, session, client],
  )
}
