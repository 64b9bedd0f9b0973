import { plural } from '#broker/data'
import type { Acl } from '#contract/kafka/acls'
import { MAX_CHANGES } from '#contract/kafka/changes'
import { useAction } from '../../bridge/actions/use-action.ts'
import { useGuardedAction } from '../../domain/changes/guarded-action.tsx'
import { useConnectionId } from '../../domain/connection/connection-context.tsx'
import { errorMessage } from '../../domain/requests/describe-error.tsx'
import { forOwnShell } from '../../domain/values/shell-text.ts'
import { copyText } from '../../lib/clipboard.ts'
import { Button } from '../../ui/button.tsx'
import { KeyHint } from '../../ui/key-hint.tsx'

export interface SelectionActionsProps {
  readonly acls: readonly Acl[]
  readonly onDelete: () => void
  readonly onClear: () => void
}

/** The toolbar buttons that act on the selected ACLs. */
export function SelectionActions({ acls, onDelete, onClear }: SelectionActionsProps) {
  const { readOnlyReason } = useGuardedAction()
  const copyMutation = useCopyCommands()
  return (
    <>
      <span className="list-count">{plural(acls.length, 'ACL')} selected</span>
      <Button
        variant="quiet"
        isSmall
        title="Copy the kafka-acls.sh commands that create these ACLs"
        isBusy={copyMutation.isPending}
        onClick={() => copyMutation.mutate(acls)}
      >
        {copyMutation.isSuccess ? 'Copied' : 'Copy commands'}
      </Button>
      <Button variant="quiet" isSmall disabledReason={readOnlyReason} onClick={onDelete}>
        Delete…
      </Button>
      <span className="fill truncate" role="status">
        {copyMutation.isError && errorMessage(copyMutation.error)}
      </span>
      <Button variant="quiet" isSmall onClick={onClear}>
        Clear selection <KeyHint keys="Esc" />
      </Button>
    </>
  )
}

/**
 * Copies `kafka-acls.sh` commands to the clipboard. The user can run them to create the same ACLs in another cluster.
 */
function useCopyCommands() {
  const connectionId = useConnectionId()
  return useAction({
    run: async ({ client }, acls: readonly Acl[]) => {
      const commands: string[] = []
      for (let start = 0; start < acls.length; start += MAX_CHANGES) {
        const changes = acls
          .slice(start, start + MAX_CHANGES)
          .map((acl) => ({ type: 'createAcl', acl }) as const)
        const previews = await client.changes.preview({ connectionId, changes })
        commands.push(...previews.map(({ command }) => command))
      }
      await copyText(forOwnShell(commands.join('\n')))
    },
  })
}
