import type { ClusterChange } from '#contract/kafka/changes'
import { useAction } from '../../bridge/actions/use-action.ts'
import { Button } from '../../ui/button.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { useStagedChanges } from './staged-changes-context.tsx'

export interface StageButtonProps {
  readonly changes: readonly ClusterChange[]
  readonly disabledReason?: string | null
  readonly onStaged: () => void
}

/** Adds the changes of a dialog to the staged changes. The cluster does not change yet. */
export function StageButton({ changes, disabledReason, onStaged }: StageButtonProps) {
  const { stage } = useStagedChanges()
  const stageMutation = useAction({ run: ({ client }) => stage(client, changes), onSuccess: onStaged })
  return (
    <span className="row">
      <Button
        variant="quiet"
        usesFields
        isBusy={stageMutation.isPending}
        disabledReason={disabledReason}
        onClick={() => stageMutation.mutate()}
      >
        Stage for later
      </Button>
      {stageMutation.isError && <span role="alert">{errorMessage(stageMutation.error)}</span>}
    </span>
  )
}
