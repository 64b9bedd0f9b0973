import { Modal } from '@mantine/core'
import { createContext, type ReactNode, useContext, useId, useState } from 'react'
import type { FormName } from './actions/form-names.ts'
import { type DialogActions, useDialogActions } from './actions/use-dialog-actions.ts'
import { Button, DisabledReason } from './button.tsx'
import { Notice } from './notice.tsx'
import './dialog.css'

const ActionsContext = createContext<DialogActions | null>(null)

export interface DialogProps {
  readonly name: FormName
  readonly isOpen: boolean
  readonly title: string
  readonly onClose: () => void
  readonly children: ReactNode
  readonly width?: number
  /** A message between the body and the buttons, for example a `DialogProblem`. */
  readonly result?: ReactNode
  /** The buttons. Use `DialogFooter`. */
  readonly footer?: ReactNode
  /**
   * True for dialogs without input fields. The body then receives the focus, so that the user can scroll with the
   * keyboard.
   */
  readonly isTextOnly?: boolean
  /** If set, the body is a form, and pressing Enter submits it. */
  readonly onSubmit?: () => void
}

/** Closing the dialog cancels the actions that were started in it. */
export function Dialog(props: DialogProps) {
  const { name, isOpen, onClose, width = 480, result, footer, isTextOnly, onSubmit } = props
  const actions = useDialogActions(isOpen)
  const { notice, dismissNotice } = actions
  // A poll can already show the effect of the request, but the notice is about what the user has confirmed.
  const [confirmedProps, setConfirmedProps] = useState<DialogProps | null>(null)
  if (actions.isRunning !== (confirmedProps !== null)) setConfirmedProps(actions.isRunning ? props : null)
  const { title, children } = ((actions.isCancelling || notice !== null) && confirmedProps) || props

  const content = (
    <ActionsContext value={actions}>
      <div
        className="dialog-body"
        data-form={name}
        inert={notice !== null}
        {...(isTextOnly === true ? { tabIndex: 0, role: 'group', 'aria-label': title } : {})}
      >
        {children}
      </div>
      {/* This element is always rendered, because screen readers announce changes only in elements that already exist. */}
      <div className="dialog-result" aria-live="polite">
        {notice === null ? result : <Notice role="alert">{notice}</Notice>}
      </div>
      {notice === null ? (
        footer !== undefined && <div className="dialog-footer">{footer}</div>
      ) : (
        <div key="notice" className="dialog-footer">
          <div className="fill" />
          <Button variant="primary" autoFocus onClick={dismissNotice}>
            OK
          </Button>
        </div>
      )}
    </ActionsContext>
  )
  return (
    <Modal
      opened={isOpen}
      onClose={() => actions.cancel(onClose)}
      title={title}
      size={width}
      closeButtonProps={{ 'aria-label': 'Close' }}
      transitionProps={{ duration: 100, transition: 'fade' }}
      yOffset="8vh"
      classNames={{ content: 'dialog', header: 'dialog-header', title: 'dialog-title', body: 'dialog-frame' }}
    >
      {onSubmit === undefined ? (
        content
      ) : (
        <form
          className="dialog-form"
          noValidate
          onSubmit={(event) => {
            event.preventDefault()
            onSubmit()
          }}
        >
          {content}
        </form>
      )}
    </Modal>
  )
}

export interface DialogFooterProps {
  readonly confirmLabel: string
  readonly isDanger?: boolean
  readonly isBusy?: boolean
  /** If set, the confirm button is disabled and the footer shows this reason. */
  readonly disabledReason?: string | null
  readonly cancelLabel?: string
  readonly onCancel: () => void
  /** Omit this handler if the dialog has `onSubmit`. The confirm button then submits the form. */
  readonly onConfirm?: () => void
  /** Content to the left of the buttons. */
  readonly aside?: ReactNode
}

export function DialogFooter(props: DialogFooterProps) {
  const { confirmLabel, isDanger, isBusy, disabledReason, cancelLabel = 'Cancel', onCancel } = props
  const { onConfirm, aside } = props
  return (
    <>
      <div className="fill">{aside}</div>
      <DisabledReason reason={disabledReason} />
      <DialogCancel onCancel={onCancel}>{cancelLabel}</DialogCancel>
      <Button
        variant={isDanger === true ? 'danger' : 'primary'}
        isBusy={isBusy === true}
        disabledReason={disabledReason}
        type={onConfirm === undefined ? 'submit' : 'button'}
        {...(onConfirm === undefined ? {} : { onClick: onConfirm })}
      >
        {confirmLabel}
      </Button>
    </>
  )
}

/** The button that leaves a dialog. It first cancels the actions that are running in it. */
export function DialogCancel({
  onCancel,
  children,
}: {
  readonly onCancel: () => void
  readonly children: string
}) {
  const actions = useContext(ActionsContext)
  return (
    <Button onClick={() => (actions ? actions.cancel(onCancel) : onCancel())}>
      {actions?.isCancelling ? 'Cancelling…' : children}
    </Button>
  )
}

/** An error message in a dialog. */
export function DialogProblem({ children }: { readonly children: ReactNode }) {
  const id = useId()
  return (
    <p className="dialog-problem" role="alert" id={id}>
      {children}
    </p>
  )
}
