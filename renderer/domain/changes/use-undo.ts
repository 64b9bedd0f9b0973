import type { ClusterChange } from '#contract/kafka/changes'
import type { ConnectionId } from '#contract/values'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useConnection, useConnectionId } from '../connection/connection-context.tsx'
import { useReviewedChanges } from './use-reviewed-changes.tsx'

/** Returns a mutation that applies the undos of changes, newest first. It resolves to false if the user cancels. */
export function useUndo(connectionId?: ConnectionId) {
  const { id, name } = useConnection(connectionId)
  const isElsewhere = useConnectionId() !== id
  const apply = useReviewedChanges(id)
  return useAction({
    run: ({ client }, changes: readonly ClusterChange[]) =>
      apply(client, changes, {
        title: `Undo ${changes.length === 1 ? 'change' : `${changes.length} changes`}${isElsewhere ? ` on ${name}` : ''}`,
        confirmLabel: 'Undo',
        alwaysNeedsConfirmation: isElsewhere,
        isUndo: true,
      }),
  })
}
