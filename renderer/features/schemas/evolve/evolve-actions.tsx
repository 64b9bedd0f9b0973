import { useState } from 'react'
import { useConnectionId } from '../../../domain/connection-context.tsx'
import { useGuardedAction } from '../../../domain/guarded-action.tsx'
import { usePlan } from '../../../domain/plan-context.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { Badge } from '../../../ui/badge.tsx'
import { Button } from '../../../ui/button.tsx'
import { ConfirmDialog } from '../../../ui/confirm-dialog.tsx'
import { RegisterDialog } from './register-dialog.tsx'
import type { Evolution } from './use-evolution.ts'

/** Buttons in the header: discard the draft, or register it as a new version. */
export function EvolveActions(props: { readonly subject: string; readonly evolution: Evolution }) {
  const { subject, evolution } = props
  const [dialog, setDialog] = useState<'register' | 'discard' | null>(null)
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { readOnlyReason } = useGuardedAction()
  const { changes, setOpen } = usePlan()
  const isStaged = changes.some((change) => change.type === 'registerSchema' && change.subject === subject)
  const isNew = evolution.latest === undefined
  const discard = () => {
    setDialog(null)
    evolution.discard()
    if (isNew && evolution.nextVersion === 1) openPage(routes.schemas(connectionId), { replaces: true })
  }
  return (
    <>
      {isStaged && (
        <Button variant="quiet" onClick={() => setOpen(true)}>
          <Badge tone="accent">staged</Badge>
        </Button>
      )}
      {evolution.isStored && (
        <Button variant="quiet" onClick={() => setDialog('discard')}>
          Discard draft
        </Button>
      )}
      <Button
        variant="primary"
        disabledReason={readOnlyReason ?? draftProblemOf(evolution)}
        onClick={() => setDialog('register')}
      >
        Register version {evolution.nextVersion}
      </Button>
      {dialog === 'discard' && (
        <ConfirmDialog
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
        <RegisterDialog subject={subject} evolution={evolution} onClose={() => setDialog(null)} />
      )}
    </>
  )
}

/** Returns why the draft cannot be registered, or null. The dialog explains compatibility problems. */
function draftProblemOf({ isStored, check }: Evolution): string | null {
  if (!isStored) return 'Change the schema first'
  return check?.result.type === 'invalid' ? 'The draft is not a valid schema' : null
}
