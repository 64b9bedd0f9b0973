import { type ReactNode, useState } from 'react'
import type { FormName } from './actions/form-names.ts'
import { Dialog, DialogFooter, DialogProblem } from './dialog.tsx'
import { TextField } from './fields/text-field.tsx'
import { WholeText } from './name/whole-text.tsx'

export interface ConfirmDialogProps {
  readonly name: FormName
  readonly title: string
  /** The body of the dialog, which describes the consequences of the action. */
  readonly children: ReactNode
  readonly confirmLabel: string
  readonly isDanger?: boolean
  /** If set, the user must type this name (for example the topic name) to confirm. */
  readonly nameToType?: string
  readonly onCancel: () => void
  /** Receives the typed name, or an empty string if no name is required. */
  readonly onConfirm: (typedName: string) => void
  readonly width?: number | undefined
  readonly isBusy?: boolean
  readonly problem?: string | null
  /** A refusal with its choices. It takes the place of `problem`, which stays visible while the body scrolls. */
  readonly failure?: ReactNode
  /** An alternative action, which is shown to the left of the buttons. */
  readonly aside?: ReactNode
}

/** A dialog that asks the user to confirm an action. The dialog is open while the component is mounted. */
export function ConfirmDialog(props: ConfirmDialogProps) {
  const { title, children, confirmLabel, isDanger, nameToType, onCancel, onConfirm, isBusy, problem } = props
  const [typedName, setTypedName] = useState('')
  const [mismatchMessage, setMismatchMessage] = useState<string | null>(null)
  const submit = () => {
    if (nameToType !== undefined && typedName !== nameToType) {
      setMismatchMessage(
        typedName === '' ? `Type ${nameToType} to continue.` : `The text does not match “${nameToType}”.`,
      )
      return
    }
    onConfirm(typedName)
  }
  return (
    <Dialog
      name={props.name}
      isOpen
      title={title}
      {...(props.width === undefined ? {} : { width: props.width })}
      onClose={onCancel}
      onSubmit={submit}
      result={
        props.failure ||
        (problem !== null && problem !== undefined && <DialogProblem>{problem}</DialogProblem>)
      }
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
      <WholeText>{children}</WholeText>
      {nameToType !== undefined && (
        <TextField
          label={
            <>
              Type <span className="mono">{nameToType}</span> to confirm
            </>
          }
          value={typedName}
          onChange={(value) => {
            setTypedName(value)
            setMismatchMessage(null)
          }}
          error={mismatchMessage}
          isData
          autoFocus
        />
      )}
    </Dialog>
  )
}
