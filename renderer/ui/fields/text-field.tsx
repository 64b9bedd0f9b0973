import { Checkbox as MantineCheckbox, Switch as MantineSwitch, Textarea, TextInput } from '@mantine/core'
import { useMergedRef } from '@mantine/hooks'
import { type ReactNode, type Ref, useRef } from 'react'
import { cx } from '../../lib/cx.ts'
import { useBlockActions } from './field-problems.ts'
import './field.css'

export interface FieldProps {
  /** The label above the field. Use `ariaLabel` if there is no space for a label. */
  readonly label?: ReactNode
  readonly ariaLabel?: string
  /** Help text below the field. */
  readonly help?: ReactNode
  readonly error?: ReactNode
  readonly autoFocus?: boolean
  readonly className?: string
}

export interface TextFieldProps extends FieldProps {
  readonly value: string
  readonly onChange: (value: string) => void
  readonly placeholder?: string
  /** If true, the field is monospaced and has no spell checking. Set it for names, ids and addresses. */
  readonly isData?: boolean
  readonly isReadOnly?: boolean
  /** Hides the characters, for passwords. */
  readonly isSecret?: boolean
  readonly maxLength?: number
  /** Why the text is invalid. It is shown unless there is an `error`, and it makes the form's action unavailable. */
  readonly problem?: string | undefined
  /** The width of the input. The label and the messages can be wider. */
  readonly width?: number | undefined
  readonly leftSection?: ReactNode
  readonly rightSection?: ReactNode
  readonly onBlur?: () => void
  readonly onKeyDown?: React.KeyboardEventHandler<HTMLInputElement>
  readonly inputRef?: Ref<HTMLInputElement>
}

export function TextField(props: TextFieldProps) {
  const { onChange, isData, isReadOnly, inputRef, ...rest } = props
  const input = useRef<HTMLInputElement>(null)
  const message = useBlockActions(input, props.problem)
  return (
    <TextInput
      {...toMantineProps({ ...props, error: props.error || message })}
      ref={useMergedRef(input, inputRef)}
      styles={{ wrapper: { width: rest.width } }}
      value={rest.value}
      placeholder={rest.placeholder ?? ''}
      readOnly={isReadOnly === true}
      {...(rest.maxLength === undefined ? {} : { maxLength: rest.maxLength })}
      leftSection={rest.leftSection}
      rightSection={rest.rightSection}
      rightSectionPointerEvents="auto"
      {...(rest.onBlur === undefined ? {} : { onBlur: rest.onBlur })}
      {...(rest.onKeyDown === undefined ? {} : { onKeyDown: rest.onKeyDown })}
      spellCheck={isData !== true}
      type={rest.isSecret === true ? 'password' : 'text'}
      autoComplete={rest.isSecret === true ? 'new-password' : 'off'}
      classNames={{
        root: cx(rest.width !== undefined && 'field-fixed'),
        input: cx(isData === true && 'field-data'),
      }}
      onChange={(event) => onChange(event.currentTarget.value)}
    />
  )
}

export interface TextAreaProps extends FieldProps {
  readonly value: string
  readonly onChange: (value: string) => void
  readonly placeholder?: string
  readonly rows?: number
  readonly isData?: boolean
  /** If true, a long line scrolls instead of wrapping, because each line is one entry. */
  readonly keepsLines?: boolean
}

export function TextArea(props: TextAreaProps) {
  return (
    <Textarea
      {...toMantineProps(props)}
      value={props.value}
      placeholder={props.placeholder ?? ''}
      rows={props.rows ?? 3}
      wrap={props.keepsLines ? 'off' : 'soft'}
      spellCheck={props.isData !== true}
      classNames={{ input: cx(props.isData === true && 'field-data') }}
      onChange={(event) => props.onChange(event.currentTarget.value)}
    />
  )
}

export interface CheckboxProps {
  readonly isChecked: boolean
  readonly onChange: (isChecked: boolean) => void
  readonly label?: ReactNode
  readonly ariaLabel?: string
  readonly help?: ReactNode
  readonly tabIndex?: number
}

export function Checkbox(props: CheckboxProps) {
  return (
    <MantineCheckbox
      checked={props.isChecked}
      label={props.label}
      description={props.help}
      aria-label={props.ariaLabel}
      {...(props.tabIndex === undefined ? {} : { tabIndex: props.tabIndex })}
      onChange={(event) => props.onChange(event.currentTarget.checked)}
    />
  )
}

export function Switch(props: CheckboxProps) {
  return (
    <MantineSwitch
      checked={props.isChecked}
      label={props.label}
      description={props.help}
      aria-label={props.ariaLabel}
      onChange={(event) => props.onChange(event.currentTarget.checked)}
    />
  )
}

function toMantineProps({ label, ariaLabel, help, error, autoFocus, className }: FieldProps) {
  return {
    label,
    'aria-label': ariaLabel,
    description: help,
    error: error ?? null,
    inputWrapperOrder: ['label', 'input', 'description', 'error'] as (
      | 'label'
      | 'input'
      | 'description'
      | 'error'
    )[],
    ...(autoFocus === true ? { 'data-autofocus': true } : {}),
    ...(className === undefined ? {} : { className }),
  }
}
