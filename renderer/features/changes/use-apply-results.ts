import { useIsMutating } from '@tanstack/react-query'
import { useConnectionId } from '../../domain/connection-context.tsx'
import { usePlan } from '../../domain/plan-context.tsx'
import { useStore } from '../../lib/create-store.ts'
import { APPLY_KEY, type AppliedLine, appliedStore } from './queries.ts'

/** The results of the last Apply on this connection, or null. */
export function useApplyResults(): readonly AppliedLine[] | null {
  const connectionId = useConnectionId()
  const applied = useStore(appliedStore)
  return applied?.connectionId === connectionId ? applied.lines : null
}

/** Whether the panel is open and has content. */
export function useIsChangesPanelVisible(): boolean {
  const { changes, isOpen } = usePlan()
  const applied = useApplyResults()
  const isApplying = useIsMutating({ mutationKey: APPLY_KEY }) > 0
  return isOpen && (changes.length > 0 || applied !== null || isApplying)
}
