import { useIsMutating } from '@tanstack/react-query'
import { useStagedChanges } from '../../domain/changes/staged-changes-context.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { useStore } from '../../lib/create-store.ts'
import { APPLY_MUTATION_KEY, type AppliedLine, applyResultsStore } from './queries.ts'

/** Returns the results of the most recently applied changes on the current connection, or null. */
export function useApplyResults(): readonly AppliedLine[] | null {
  const connectionId = useConnectionId()
  const applyResults = useStore(applyResultsStore)
  return applyResults?.connectionId === connectionId ? applyResults.lines : null
}

/** Returns whether the panel of staged changes is open and has something to show. */
export function useIsChangesPanelVisible(): boolean {
  const { changes, isOpen } = useStagedChanges()
  const applyResults = useApplyResults()
  const isApplying = useIsMutating({ mutationKey: APPLY_MUTATION_KEY }) > 0
  return isOpen && (changes.length > 0 || applyResults !== null || isApplying)
}
