import { useIsMutating } from '@tanstack/react-query'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { usePlan } from '../../domain/plan-context.tsx'
import { useStore } from '../../lib/create-store.ts'
import { APPLY_KEY, type AppliedLine, applyResultsStore } from './queries.ts'

/** Returns the results of the most recently applied changes on the current connection, or null. */
export function useApplyResults(): readonly AppliedLine[] | null {
  const connectionId = useConnectionId()
  const applyResults = useStore(applyResultsStore)
  return applyResults?.connectionId === connectionId ? applyResults.lines : null
}

/** Returns whether the panel of staged changes is open and has something to show. */
export function useIsChangesPanelVisible(): boolean {
  const { changes, isOpen } = usePlan()
  const applyResults = useApplyResults()
  const isApplying = useIsMutating({ mutationKey: APPLY_KEY }) > 0
  return isOpen && (changes.length > 0 || applyResults !== null || isApplying)
}
