/** Provides the staged changes of the current connection. All components share one subscription to the back end. */

import { createContext, type ReactNode, useCallback, useContext } from 'react'
import type { AppClient } from '#contract'
import type { ClusterChange } from '#contract/kafka/changes'
import { useClient } from '../../bridge/client-context.tsx'
import { useLatest } from '../../bridge/use-stream.ts'
import { createStore, useStore } from '../../lib/create-store.ts'
import { useConnectionId } from '../connection/connection-context.tsx'

const NO_CHANGES: readonly ClusterChange[] = []
const StagedChangesContext = createContext<readonly ClusterChange[]>(NO_CHANGES)

/** Whether the panel of staged changes is open. */
const isPanelOpenStore = createStore(false)

export function StagedChangesProvider({ children }: { readonly children: ReactNode }) {
  const client = useClient()
  const connectionId = useConnectionId()
  const openStream = useCallback(
    async function* (signal: AbortSignal) {
      yield { connectionId, changes: NO_CHANGES }
      for await (const changes of client.changes.plan({ connectionId }, { signal })) {
        yield { connectionId, changes }
      }
    },
    [client, connectionId],
  )
  const { latest } = useLatest(openStream)
  // Right after the user switches connections, `latest` still belongs to the previous connection and must be ignored.
  const changes = latest?.connectionId === connectionId ? latest.changes : NO_CHANGES
  return <StagedChangesContext value={changes}>{children}</StagedChangesContext>
}

export interface StagedChangesState {
  readonly changes: readonly ClusterChange[]
  readonly isOpen: boolean
  readonly setOpen: (isOpen: boolean) => void
  /** Stages the changes and opens the panel of staged changes. */
  readonly stage: (client: AppClient, changes: readonly ClusterChange[]) => Promise<void>
}

export function useStagedChanges(): StagedChangesState {
  const connectionId = useConnectionId()
  const stage = useCallback(
    async (client: AppClient, changes: readonly ClusterChange[]) => {
      await client.changes.stage({ connectionId, changes: [...changes] })
      isPanelOpenStore.set(true)
    },
    [connectionId],
  )
  return {
    changes: useContext(StagedChangesContext),
    isOpen: useStore(isPanelOpenStore),
    setOpen: isPanelOpenStore.set,
    stage,
  }
}
