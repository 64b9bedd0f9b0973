import { Modal } from '@mantine/core'
import { type ReactNode, useId } from 'react'
import { Button, DisabledReason } from './button.tsx'
import './dialog.css'

export interface DialogProps {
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

export function Dialog({
  isOpen,
  title,
  onClose,
  children,
  width = 480,
  result,
  footer,
  isTextOnly,
  onSubmit,
}: DialogProps) {
  const content = (
    <>
      <div
        className="dialog-body"
        {...(isTextOnly === true ? { tabIndex: 0, role: 'group', 'aria-label': title } : {})}
      >
        {children}
      </div>
      {/* This element is always rendered, because screen readers announce changes only in elements that already exist. */}
      <div className="dialog-result" aria-live="polite">
        {result}
      </div>
      {footer !== undefined && <div className="dialog-footer">{footer}</div>}
    </>
  )
  return (
    <Modal
      opened={isOpen}
      onClose={onClose}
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
      <Button onClick={onCancel}>{cancelLabel}</Button>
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

/** An error message in a dialog. */
export function DialogProblem({ children }: { readonly children: ReactNode }) {
  const id = useId()
  return (
    <p className="dialog-problem" role="alert" id={id}>
      {children}
    </p>
  )
}
