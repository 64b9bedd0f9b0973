import { useRef } from 'react'
import { formatInteger } from '#broker/data'
import { useBlockActions } from '../../ui/fields/field-problems.ts'
import { readNumberEntry } from '../../ui/fields/number-field.tsx'
import { useEntry } from '../../ui/fields/use-entry.ts'
import { PLAN_IS_LOADING } from './plan-text.ts'

export interface OffsetInputProps {
  readonly label: string
  readonly value: number | null
  readonly tabIndex: number
  /**
   * Called with the entered offset. If the user clears the field, it is called with null, and the reset strategy
   * determines the offset again.
   */
  readonly onApply: (offset: number | null) => void
}

/** Input field for the new offset of a partition. Pressing Enter applies the offset that the user entered. */
export function OffsetInput({ label, value, tabIndex, onApply }: OffsetInputProps) {
  const { reading, isPending, ...entry } = useEntry({
    text: value === null ? '' : formatInteger(value),
    read: (text) => readNumberEntry(text, { min: 0 }),
    waitsForEnter: true,
    takesPause: true,
    onChange: (offset) => {
      if (offset === null || offset !== value) onApply(offset)
    },
  })
  const input = useRef<HTMLInputElement>(null)
  useBlockActions(input, isPending ? PLAN_IS_LOADING : reading?.problem)
  return (
    <input
      ref={input}
      aria-invalid={reading?.problem !== undefined}
      title={reading?.problem}
      className="offset-input"
      aria-label={label}
      inputMode="numeric"
      autoComplete="off"
      tabIndex={tabIndex}
      value={entry.value}
      placeholder={reading === null ? '–' : ''}
      onFocus={(event) => event.currentTarget.select()}
      onChange={(event) => entry.onChange(event.currentTarget.value)}
      onBlur={entry.onBlur}
      onKeyDown={(event) => {
        entry.onKeyDown(event)
        if (event.key !== 'Escape') return
        event.stopPropagation() // Otherwise Escape would also close the page.
        event.currentTarget.closest('[role="row"]')?.querySelector<HTMLElement>('[role="slider"]')?.focus()
      }}
    />
  )
}
