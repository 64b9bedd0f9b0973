import { useState } from 'react'
import { formatInteger } from '#contract/logic/text/format-number'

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
  const [pendingText, setPendingText] = useState<string | null>(null)
  const displayText = value === null ? '' : formatInteger(value)
  const applyText = () => {
    if (pendingText === null) return
    const digits = pendingText.replaceAll(/\s|[,._'](?=\d{3}(?!\d))/g, '')
    setPendingText(null)
    // Only group separators are dropped. After text such as -2 or 1.5, the field shows the planned offset again.
    if (/\D/.test(digits)) return
    if (digits === '') onApply(null)
    else if (Number.isSafeInteger(Number(digits)) && Number(digits) !== value) onApply(Number(digits))
  }
  return (
    <input
      className="offset-input"
      aria-label={label}
      inputMode="numeric"
      autoComplete="off"
      tabIndex={tabIndex}
      value={pendingText ?? displayText}
      placeholder={pendingText === null ? '–' : ''}
      onFocus={(event) => event.currentTarget.select()}
      onChange={(event) => setPendingText(event.currentTarget.value)}
      onBlur={applyText}
      onKeyDown={(event) => {
        if (event.key === 'Enter') applyText()
        if (event.key !== 'Escape') return
        event.stopPropagation() // Otherwise Escape would also close the page.
        setPendingText(null)
        event.currentTarget.closest('[role="row"]')?.querySelector<HTMLElement>('[role="slider"]')?.focus()
      }}
    />
  )
}
