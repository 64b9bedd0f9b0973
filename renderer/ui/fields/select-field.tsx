import { Select } from '@mantine/core'
import { type ReactNode, useContext, useRef, useState } from 'react'
import { PopoverContext } from '../popover-context.ts'
import { revealField } from './reveal-field.ts'

/** Maximum number of matches that a searchable field shows. Rendering thousands of options would block the UI. */
const MAX_SHOWN_OPTIONS = 200

export interface SelectOption<T extends string> {
  readonly value: T
  readonly label: string
}

export interface SelectFieldProps<T extends string> {
  readonly value: T
  readonly options: readonly SelectOption<T>[]
  readonly onChange: (value: T) => void
  readonly label?: ReactNode
  readonly ariaLabel?: string
  readonly help?: ReactNode
  readonly error?: string | undefined
  readonly width?: number
  readonly isSearchable?: boolean
}

export function SelectField<T extends string>(props: SelectFieldProps<T>) {
  const { value, options, onChange, label, ariaLabel, help, error, width, isSearchable = false } = props
  const isInPopover = useContext(PopoverContext)
  const input = useRef<HTMLInputElement>(null)
  const [isTyping, setTyping] = useState(false)
  return (
    <Select
      ref={input}
      value={value}
      data={[...options]}
      label={label}
      aria-label={ariaLabel}
      description={help}
      error={error}
      inputWrapperOrder={['label', 'input', 'description', 'error']}
      allowDeselect={false}
      searchable={isSearchable}
      {...(isSearchable ? { limit: MAX_SHOWN_OPTIONS } : {})}
      // Typing replaces the label of the current option.
      onFocus={(event) => isSearchable && event.currentTarget.select()}
      // While the user types, Enter chooses the first match.
      selectFirstOptionOnChange={isTyping}
      selectFirstOptionOnDropdownOpen={isTyping}
      onBeforeInput={() => setTyping(true)}
      onInput={() => setTyping(true)}
      onDropdownClose={() => setTyping(false)}
      maxDropdownHeight={320}
      {...(width === undefined ? {} : { w: width })}
      comboboxProps={{ shadow: 'none', transitionProps: { duration: 80 }, withinPortal: !isInPopover }}
      onChange={(next) => {
        const selectedOption = options.find((option) => option.value === next)
        if (selectedOption !== undefined) revealField(input.current, () => onChange(selectedOption.value))
      }}
    />
  )
}
