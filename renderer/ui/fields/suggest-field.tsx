import { Autocomplete } from '@mantine/core'
import { type ReactNode, useContext, useRef } from 'react'
import { PopoverContext } from '../popover-context.ts'
import { useBlockActions } from './field-problems.ts'
import './field.css'

/**
 * Maximum number of suggestions in the dropdown. Rendering thousands of suggestions would
 * block the UI.
 */
const MAX_SHOWN_SUGGESTIONS = 50

export interface SuggestFieldProps {
  readonly value: string
  readonly onChange: (value: string) => void
  /** The values to suggest. The user can also type any other value. */
  readonly suggestions: readonly string[]
  readonly label?: ReactNode
  readonly ariaLabel?: string
  readonly help?: ReactNode
  /** As in `TextField`. */
  readonly problem?: string | undefined
  readonly placeholder?: string
  readonly width?: number
  readonly autoFocus?: boolean
}

/** A monospaced text field that shows suggestions, such as topic names, while the user types. */
export function SuggestField(props: SuggestFieldProps) {
  const { value, onChange, suggestions, label, ariaLabel, help, placeholder, width, autoFocus } = props
  const isInPopover = useContext(PopoverContext)
  const input = useRef<HTMLInputElement>(null)
  const message = useBlockActions(input, props.problem)
  return (
    <Autocomplete
      ref={input}
      error={message}
      value={value}
      onChange={onChange}
      data={[...new Set(suggestions)]}
      limit={MAX_SHOWN_SUGGESTIONS}
      label={label}
      aria-label={ariaLabel}
      description={help}
      inputWrapperOrder={['label', 'input', 'description', 'error']}
      placeholder={placeholder ?? ''}
      spellCheck={false}
      maxDropdownHeight={320}
      classNames={{ input: 'field-data' }}
      // Long names differ at their end, and a browser does not break them at dots.
      styles={{ option: { overflowWrap: 'anywhere' } }}
      {...(width === undefined ? {} : { w: width })}
      {...(autoFocus === true ? { 'data-autofocus': true } : {})}
      comboboxProps={{ shadow: 'none', transitionProps: { duration: 80 }, withinPortal: !isInPopover }}
    />
  )
}
