import { type ReactNode, useState } from 'react'
import { type ClusterChange, getConfirmationText, isPermanentDeletion } from '#contract/kafka/changes'
import { toStagedChange } from '#logic/changes/change-batches'
import type { FormName } from '../../ui/actions/form-names.ts'
import { ConfirmDialog } from '../../ui/confirm-dialog.tsx'
import { useConnection } from '../connection/connection-context.tsx'
import { errorMessage } from '../requests/describe-error.tsx'
import { ChangeRisks } from './change-risks.tsx'
import { useGuardedAction } from './guarded-action.tsx'
import { StageButton } from './stage-button.tsx'
import { useApplyChanges } from './use-apply-changes.ts'
import { useSeenIdentity } from './use-seen-identity.ts'

export interface ChangeDialogProps {
  readonly name: FormName
  readonly title: string
  readonly confirmLabel: string
  /** The changes to apply. Empty while the user has not changed anything. */
  readonly changes: readonly ClusterChange[]
  /** The changes whose risks the dialog shows, if they are known before the form is complete. Default: `changes`. */
  readonly draftChanges?: readonly ClusterChange[]
  /**
   * A validation error. While it is set, the user cannot apply the changes. The dialog shows the error only after the
   * user first tries to confirm.
   */
  readonly problem?: string | null
  /** The `before` of a single change, as the dialog shows it. If the cluster has another value, the change is refused. */
  readonly expectedBefore?: string | null | undefined
  /** True while the dialog loads what it shows. */
  readonly isLoading?: boolean
  readonly width?: number
  readonly children: ReactNode
  readonly onClose: () => void
  /** Called after the changes are applied or staged. */
  readonly onDone?: (result: 'applied' | 'staged') => void
}

/**
 * Asks for confirmation, then applies or stages the changes. For a deletion, the user must type the resource's name.
 */
export function ChangeDialog(props: ChangeDialogProps) {
  const { title, confirmLabel, changes, problem = null, children, onClose, onDone } = props
  const { name, guard } = useConnection()
  const { readOnlyReason } = useGuardedAction()
  const apply = useApplyChanges()
  const identity = useSeenIdentity(changes)
  const [isSubmitted, setIsSubmitted] = useState(false)
  const finish = (result: 'applied' | 'staged') => {
    onClose()
    onDone?.(result)
  }
  const hasDeletion = changes.some(isPermanentDeletion)
  const confirmationName = getConfirmationText(changes, name)
  const submit = () => {
    setIsSubmitted(true)
    if (readOnlyReason !== null || problem !== null || props.isLoading) return
    if (changes.length === 0) onClose()
    else
      apply.mutate(
        {
          changes,
          identity: identity.data,
          expectedBefore: props.expectedBefore,
          confirmation: confirmationName,
        },
        { onSuccess: () => finish('applied'), onError: () => identity.isEnabled && void identity.refetch() },
      )
  }
  return (
    <ConfirmDialog
      name={props.name}
      title={title}
      width={props.width}
      confirmLabel={confirmLabel}
      isDanger={hasDeletion}
      {...(problem === null && (hasDeletion || guard === 'typed') ? { nameToType: confirmationName } : {})}
      isBusy={apply.isPending || props.isLoading === true}
      problem={
        readOnlyReason ?? (isSubmitted ? problem : null) ?? (apply.isError ? errorMessage(apply.error) : null)
      }
      onCancel={onClose}
      aside={
        changes.length > 0 && (
          <StageButton
            changes={changes.map((change) => toStagedChange(change, identity.data))}
            disabledReason={readOnlyReason}
            onStaged={() => finish('staged')}
          />
        )
      }
      onConfirm={submit}
    >
      {children}
      <ChangeRisks changes={props.draftChanges ?? changes} />
    </ConfirmDialog>
  )
}
