import {
  Checkbox as MantineCheckbox,
  Switch as MantineSwitch,
  NumberInput,
  Textarea,
  TextInput,
} from '@mantine/core'
import { type ReactNode, type Ref, useState } from 'react'
import { cx } from '../lib/cx.ts'
import './field.css'

interface FieldProps {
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
  readonly leftSection?: ReactNode
  readonly rightSection?: ReactNode
  readonly onBlur?: () => void
  readonly onKeyDown?: React.KeyboardEventHandler<HTMLInputElement>
  readonly inputRef?: Ref<HTMLInputElement>
}

export function TextField(props: TextFieldProps) {
  const { onChange, isData, isReadOnly, inputRef, ...rest } = props
  return (
    <TextInput
      {...toMantineProps(props)}
      {...(inputRef === undefined ? {} : { ref: inputRef })}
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
      classNames={{ input: cx(isData === true && 'field-data') }}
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

export interface NumberFieldProps extends FieldProps {
  /** Null if the field is empty, or contains no whole number. */
  readonly value: number | null
  readonly onChange: (value: number | null) => void
  readonly min?: number
  readonly max?: number
  readonly width?: number
  readonly placeholder?: string
}

/** A field for a whole number. It accepts a decimal point and shows an error, because dropping it turns 1.5 into 15. */
export function NumberField(props: NumberFieldProps) {
  const { value } = props
  const [typedText, setTypedText] = useState<string | null>(null)
  const [previousValue, setPreviousValue] = useState(value)
  if (!Object.is(value, previousValue)) {
    setPreviousValue(value)
    // A caller that saves the value can report 1 after the user has gone on to type the point.
    if (
      typedText !== null &&
      value !== parseWholeNumber(typedText) &&
      value !== Number.parseInt(typedText, 10)
    )
      setTypedText(null)
  }
  const isInvalid = typedText !== null && /\d/.test(typedText) && parseWholeNumber(typedText) === null
  return (
    <NumberInput
      {...toMantineProps(props)}
      {...(isInvalid && {
        error: `Enter a whole number.${value === null ? '' : ` The value is still ${value}.`}`,
      })}
      value={typedText === null || typedText === String(value) ? (value ?? '') : typedText}
      placeholder={props.placeholder ?? ''}
      {...(props.min === undefined ? {} : { min: props.min })}
      {...(props.max === undefined ? {} : { max: props.max })}
      {...(props.width === undefined ? {} : { w: props.width })}
      // A dropped exponent would turn 1e3 into 13, so it gets the same error.
      allowedDecimalSeparators={['.', ',', 'e', 'E']}
      clampBehavior="none"
      classNames={{ input: 'field-data' }}
      onValueChange={({ value: text }, { source }) => {
        if (source === 'prop') return
        setTypedText(text)
        props.onChange(parseWholeNumber(text))
      }}
      // The caller can have ignored the number, so the field goes back to the value in use.
      onBlur={() => isInvalid || setTypedText(null)}
    />
  )
}

function parseWholeNumber(text: string): number | null {
  return /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text)) ? Number(text) : null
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
