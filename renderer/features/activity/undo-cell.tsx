import type { ActivityEntry } from '#contract/app/activity'
import type { ClusterChange } from '#contract/kafka/changes'
import { useUndo } from '../../domain/changes/use-undo.ts'
import { useConnections } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { Button } from '../../ui/button.tsx'

/**
 * The Undo button in a row of the activity log. The Tab key skips this button, because keyboard users can reach the
 * same button in the inspector.
 */
export function UndoCell({ entry: { undo, undoneBy, connectionId } }: { readonly entry: ActivityEntry }) {
  const { profiles } = useConnections()
  return (
    undo !== null &&
    undoneBy === null &&
    profiles.some(({ id }) => id === connectionId) && <UndoButton change={undo} connectionId={connectionId} />
  )
}

function UndoButton({
  change,
  connectionId,
}: { readonly change: ClusterChange } & Pick<ActivityEntry, 'connectionId'>) {
  const undo = useUndo(connectionId)
  return (
    <Button
      isSmall
      variant="quiet"
      tabIndex={-1}
      isBusy={undo.isPending}
      title={undo.isError ? errorMessage(undo.error) : undefined}
      onClick={() => undo.mutate([change])}
    >
      {undo.isError ? <span className="activity-problem">Failed</span> : 'Undo'}
    </Button>
  )
}
