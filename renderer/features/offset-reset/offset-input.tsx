import { useState } from 'react'
import { formatInteger } from '../../lib/format-number.ts'

export interface OffsetInputProps {
  readonly label: string
  readonly value: number | null
  readonly tabIndex: number
  /** Null removes the offset, so that the strategy applies again. */
  readonly onCommit: (offset: number | null) => void
}

/** The new offset of a partition. Pressing Enter applies the offset that the user entered. */
export function OffsetInput({ label, value, tabIndex, onCommit }: OffsetInputProps) {
  const [typed, setTyped] = useState<string | null>(null)
  const displayText = value === null ? '' : formatInteger(value)
  const commit = () => {
    if (typed === null) return
    const digits = typed.replaceAll(/\D/g, '')
    setTyped(null)
    if (digits === '') onCommit(null)
    else if (Number.isSafeInteger(Number(digits)) && Number(digits) !== value) onCommit(Number(digits))
  }
  return (
    <input
      className="offset-input"
      aria-label={label}
      inputMode="numeric"
      autoComplete="off"
      tabIndex={tabIndex}
      value={typed ?? displayText}
      placeholder={typed === null ? '–' : ''}
      onFocus={(event) => event.currentTarget.select()}
      onChange={(event) => setTyped(event.currentTarget.value)}
      onBlur={commit}
      onKeyDown={(event) => {
        if (event.key === 'Enter') commit()
        if (event.key !== 'Escape') return
        event.stopPropagation() // Otherwise Escape would also close the page.
        setTyped(null)
        event.currentTarget.closest('[role="row"]')?.querySelector<HTMLElement>('[role="slider"]')?.focus()
      }}
    />
  )
}
