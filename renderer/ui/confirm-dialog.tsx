import { type ReactNode, useState } from 'react'
import { Dialog, DialogFooter, DialogProblem } from './dialog.tsx'
import { TextField } from './text-field.tsx'

export interface ConfirmDialogProps {
  readonly title: string
  /** The consequences of the action. */
  readonly children: ReactNode
  readonly confirmLabel: string
  readonly isDanger?: boolean
  /** The name of the object, which the user must type to confirm. */
  readonly nameToType?: string
  readonly onCancel: () => void
  /** Receives the typed name, or an empty string if no name is required. */
  readonly onConfirm: (typed: string) => void
  readonly isBusy?: boolean
  readonly problem?: string | null
  /** An alternative action, at the left of the buttons. */
  readonly aside?: ReactNode
}

/** A dialog that asks the user to confirm an action. The dialog is open while the component is mounted. */
export function ConfirmDialog(props: ConfirmDialogProps) {
  const { title, children, confirmLabel, isDanger, nameToType, onCancel, onConfirm, isBusy, problem } = props
  const [typed, setTyped] = useState('')
  const [mismatch, setMismatch] = useState<string | null>(null)
  const submit = () => {
    if (nameToType !== undefined && typed !== nameToType) {
      setMismatch(typed === '' ? `Type ${nameToType} to continue.` : `This is not ${nameToType}.`)
      return
    }
    onConfirm(typed)
  }
  return (
    <Dialog
      isOpen
      title={title}
      onClose={onCancel}
      onSubmit={submit}
      result={problem !== null && problem !== undefined && <DialogProblem>{problem}</DialogProblem>}
      footer={
        <DialogFooter
          confirmLabel={confirmLabel}
          isDanger={isDanger === true}
          isBusy={isBusy === true}
          onCancel={onCancel}
          aside={props.aside}
        />
      }
    >
      {children}
      {nameToType !== undefined && (
        <TextField
          label={
            <>
              Type <span className="mono">{nameToType}</span> to confirm
            </>
          }
          value={typed}
          onChange={(value) => {
            setTyped(value)
            setMismatch(null)
          }}
          error={mismatch}
          isData
          autoFocus
        />
      )}
    </Dialog>
  )
}
