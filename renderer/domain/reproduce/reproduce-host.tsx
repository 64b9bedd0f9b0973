import { createStore, useStore } from '../../lib/create-store.ts'
import { useConnectionId } from '../connection/connection-context.tsx'
import { ReproduceDialog } from './reproduce-dialog.tsx'
import type { ReproduceRequest } from './reproduce-draft.ts'

const requestStore = createStore<ReproduceRequest | null>(null)

/** Opens "Reproduce locally" for the current connection. */
export function openReproduce(request: ReproduceRequest): void {
  requestStore.set(request)
}

/** The shell renders it, because the record that has opened the dialog can scroll away. */
export function ReproduceDialogHost() {
  const request = useStore(requestStore)
  const connectionId = useConnectionId()
  return (
    request && <ReproduceDialog key={connectionId} request={request} onClose={() => requestStore.set(null)} />
  )
}
