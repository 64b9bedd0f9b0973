import { ChangeDialog } from '../../../domain/changes/change-dialog.tsx'
import { useConnectionId } from '../../../domain/connection/connection-context.tsx'
import { useOpenPage } from '../../../navigation/navigation.tsx'
import { routes } from '../../../navigation/routes.ts'
import { StateDot } from '../../../ui/badge.tsx'
import { Dialog, DialogFooter } from '../../../ui/dialog.tsx'
import { levelLabel, summarizeChanges } from '../schema-text.ts'
import { type DraftState, getValidCheckResult } from './use-draft-state.ts'
import { getVerdict, listWarnings } from './verdict-text.ts'

export interface RegisterDialogProps {
  readonly subject: string
  readonly draftState: DraftState
  readonly onClose: () => void
}

/**
 * Registers the edited schema as a new version, or stages the registration for later. If the registry would reject the
 * schema, explains why instead.
 */
export function RegisterDialog({ subject, draftState, onClose }: RegisterDialogProps) {
  const connectionId = useConnectionId()
  const openPage = useOpenPage()
  const { nextVersion, latestVersion, draft, level, discard } = draftState
  const check = getValidCheckResult(draftState)
  const verdict = getVerdict(draftState)
  const isRejected = verdict.tone === 'bad'
  if (isRejected) {
    return (
      <Dialog
        name="schemas/register-verdict"
        isOpen
        title={verdict.title}
        onClose={onClose}
        footer={<DialogFooter confirmLabel="Back to the draft" onCancel={onClose} onConfirm={onClose} />}
      >
        <p className="secondary">{verdict.text}</p>
        <p className="secondary">
          Correct the draft, or change the compatibility level of the subject. Your draft is saved locally.
        </p>
      </Dialog>
    )
  }
  return (
    <ChangeDialog
      name="schemas/register"
      title={`Register version ${nextVersion}`}
      confirmLabel="Register"
      changes={[{ type: 'registerSchema', subject, schema: draft }]}
      expectedBefore={latestVersion === undefined ? null : `version ${latestVersion.version}`}
      onClose={onClose}
      onDone={(result) => {
        if (result === 'staged') return
        discard()
        openPage(routes.schema(connectionId, subject, { tab: 'versions' }), { replaces: true })
      }}
    >
      <p className="secondary">
        Adds a version to <span className="mono">{subject}</span>. Producers and consumers can use it
        immediately.
      </p>
      {check !== null && (
        <StateDot
          tone={verdict.tone === 'notice' ? 'notice' : 'good'}
          label={`${summarizeChanges(check.changes)}. Compatibility: ${levelLabel(level)}.`}
        />
      )}
      {listWarnings(draftState).map((warning) => (
        <p key={warning} className="draft-warning">
          {warning}
        </p>
      ))}
    </ChangeDialog>
  )
}
