import { useMergedRef } from '@mantine/hooks'
import { Plus } from 'lucide-react'
import { type ComponentPropsWithRef, type ReactNode, useRef, useState } from 'react'
import { cx } from '../lib/cx.ts'
import { findStartedAction, waitForAction } from './actions/running-actions.ts'
import { useFieldProblem } from './fields/field-problems.ts'
import { useDelayedFlag } from './skeleton.tsx'
import { Tooltip } from './tooltip.tsx'
import './button.css'

export interface ButtonProps extends Omit<ComponentPropsWithRef<'button'>, 'disabled'> {
  /** A page has at most one `primary` button. Use `danger` only in dialogs. */
  readonly variant?: 'primary' | 'default' | 'quiet' | 'danger'
  readonly isSmall?: boolean
  readonly icon?: ReactNode
  /** True while the action runs. The button then ignores clicks. */
  readonly isBusy?: boolean
  /** If set, the button is disabled and its tooltip shows this reason. */
  readonly disabledReason?: string | null | undefined
  /** If true, an invalid field disables the button. The default is true for a main button and a submit button. */
  readonly usesFields?: boolean
}

/** Shows a spinner while the action that its click has started is running. */
export function Button(props: ButtonProps) {
  const { variant = 'default', isSmall, icon, isBusy, children, className, ...otherProps } = props
  const isMain = variant === 'primary' || variant === 'danger' || props.type === 'submit'
  const { usesFields = isMain, disabledReason: ownReason, ...rest } = otherProps
  const element = useRef<HTMLButtonElement>(null)
  const fieldProblem = useFieldProblem(element)
  const disabledReason = ownReason ?? (usesFields ? fieldProblem : null)
  const ref = useMergedRef(element, props.ref)
  // The press can complete a field, and so enable the button for a preview that the user has not seen.
  const wasDisabledAtPress = useRef(false)
  const [isRunning, setIsRunning] = useState(false)
  const showsSpinner = useDelayedFlag(isRunning) || isBusy === true
  const isDisabled = isBusy === true || (disabledReason !== null && disabledReason !== undefined)
  const button = (
    <button
      type="button"
      {...rest}
      ref={ref}
      className={cx('button', `button--${variant}`, isSmall && 'button--small', className)}
      aria-disabled={isDisabled}
      aria-description={disabledReason ?? undefined}
      aria-busy={isBusy}
      onPointerDownCapture={() => {
        wasDisabledAtPress.current = isDisabled
      }}
      onClick={(event) => {
        if (isDisabled || (event.detail > 0 && wasDisabledAtPress.current)) return event.preventDefault()
        const actionId = findStartedAction(() => rest.onClick?.(event))
        if (actionId === null) return
        setIsRunning(true)
        void waitForAction(actionId, ({ notice }) => notice !== null).then(() => setIsRunning(false))
      }}
    >
      {showsSpinner ? <span className="button-spinner" aria-hidden="true" /> : icon}
      {children}
    </button>
  )
  // The tooltip stays while there is no reason. Adding or removing it would replace the button, which loses the focus.
  if (!usesFields && !('disabledReason' in props)) return button
  return (
    <Tooltip label={disabledReason} isUrgent>
      {button}
    </Tooltip>
  )
}

/** Shows beside a main button why it is disabled. Screen readers get the reason from the button. */
export function DisabledReason({ reason }: { readonly reason: string | null | undefined }) {
  return reason ? <span className="disabled-reason" data-reason={reason} aria-hidden="true" /> : null
}

/** The main button of a list. "New topic" opens a form, and the form's "Create topic" makes the change. */
export function NewButton({
  noun,
  ...rest
}: Omit<ButtonProps, 'variant' | 'icon' | 'children'> & { readonly noun: string }) {
  return (
    <Button icon={<Plus size={14} aria-hidden="true" />} {...rest}>
      New {noun}
    </Button>
  )
}

/** An action inside a text. It looks like a link. */
export function LinkButton({ className, ...rest }: ComponentPropsWithRef<'button'>) {
  return <button type="button" className={cx('link-button', className)} {...rest} />
}

export interface IconButtonProps extends Omit<ComponentPropsWithRef<'button'>, 'disabled' | 'children'> {
  /** The accessible name and the tooltip. */
  readonly label: string
  readonly icon: ReactNode
  /** The keyboard shortcut, shown in the tooltip. */
  readonly shortcut?: string
  readonly isSmall?: boolean
  readonly disabledReason?: string | null | undefined
}

export function IconButton(props: IconButtonProps) {
  const { label, icon, shortcut, isSmall, disabledReason, className, ...rest } = props
  const isDisabled = disabledReason !== null && disabledReason !== undefined
  return (
    <Tooltip
      label={disabledReason ?? label}
      isUrgent={isDisabled}
      {...(shortcut === undefined ? {} : { shortcut })}
    >
      <button
        type="button"
        aria-label={label}
        aria-disabled={isDisabled}
        aria-description={disabledReason ?? undefined}
        {...rest}
        className={cx('icon-button', isSmall && 'icon-button--small', className)}
        onClick={(event) => {
          if (!isDisabled) rest.onClick?.(event)
        }}
      >
        {icon}
      </button>
    </Tooltip>
  )
}
