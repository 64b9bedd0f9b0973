import { useState } from 'react'
import { useGuardedAction } from '../../../domain/changes/guarded-action.tsx'
import { useStagedChanges } from '../../../domain/changes/staged-changes-context.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Badge } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { RegisterDialog } from './register-dialog.tsx'
import type { DraftState } from './use-draft-state.ts'

/** Page header buttons that discard the edited schema (the draft), or register it as a new version. */
export function EvolveActions(props: { readonly subject: string; readonly draftState: DraftState }) {
  const { subject, draftState } = props
  const [dialog, setDialog] = useState<'register' | 'discard' | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const { changes, setOpen } = useStagedChanges()
  const isStaged = changes.some((change) => change.type === 'registerSchema' && change.subject === subject)
  const hasNoActiveVersion = draftState.latestVersion === undefined
  const discard = () => {
    setDialog(null)
    draftState.discard()
    if (hasNoActiveVersion && draftState.nextVersion === 1)
      openPage(routes.schemas(connectionId), { replaces: true })
  }
  return (
    <>
      {isStaged && (
        <Button variant="quiet" onClick={() => setOpen(true)}>
          <Badge tone="accent">staged</Badge>
        </Button>
      )}
      {draftState.hasSavedDraft && (
        <Button variant="quiet" onClick={() => setDialog('discard')}>
          Discard draft
        </Button>
      )}
      <Button
        variant="primary"
        disabledReason={readOnlyReason ?? registerDisabledReason(draftState)}
        onClick={() => setDialog('register')}
      >
        Register version {draftState.nextVersion}
      </Button>
      {dialog === 'discard' && (
        <ConfirmDialog
          name="schemas/discard-draft"
          title="Discard draft"
          confirmLabel="Discard"
          onCancel={() => setDialog(null)}
          onConfirm={discard}
        >
          <p className="secondary">
            Deletes the draft of <span className="mono">{subject}</span> on this machine. Registered versions
            do not change.
          </p>
        </ConfirmDialog>
      )}
      {dialog === 'register' && (
        <RegisterDialog subject={subject} draftState={draftState} onClose={() => setDialog(null)} />
      )}
    </>
  )
}

/**
 * Returns why the draft cannot be registered, or null. Compatibility problems are not reported here; the Register
 * dialog explains them.
 */
function registerDisabledReason({ hasSavedDraft, check }: DraftState): string | null {
  if (!hasSavedDraft) return 'Change the schema first'
  return check?.result.type === 'invalid' ? 'The draft is not a valid schema' : null
}
