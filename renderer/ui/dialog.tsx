import { Modal } from '@mantine/core'
import { type ReactNode, useId } from 'react'
import { Button } from './button.tsx'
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
  readonly isText?: boolean
  /** Makes the body a form. Enter submits the form. */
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
  isText,
  onSubmit,
}: DialogProps) {
  const content = (
    <>
      <div
        className="dialog-body"
        {...(isText === true ? { tabIndex: 0, role: 'group', 'aria-label': title } : {})}
      >
        {children}
      </div>
      {/* This element always exists, because screen readers announce only changes of existing elements. */}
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
  /** Disables the confirm button. The tooltip shows this reason. */
  readonly disabledReason?: string | null
  readonly cancelLabel?: string
  readonly onCancel: () => void
  /** Omit it inside a form; the button then submits the form. */
  readonly onConfirm?: () => void
  /** Content at the left of the buttons. */
  readonly aside?: ReactNode
}

export function DialogFooter(props: DialogFooterProps) {
  const { confirmLabel, isDanger, isBusy, disabledReason, cancelLabel = 'Cancel', onCancel } = props
  const { onConfirm, aside } = props
  return (
    <>
      <div className="fill">{aside}</div>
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
