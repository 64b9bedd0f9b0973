import { type KeyboardEvent, type ReactNode, useRef } from 'react'
import { revealField } from './reveal-field.ts'
import './segmented.css'

export interface SegmentedOption<T extends string> {
  readonly value: T
  readonly label: ReactNode
  /** The accessible name; required if the label is not text. */
  readonly name?: string
}

export interface SegmentedProps<T extends string> {
  readonly label: string
  readonly value: T
  readonly options: readonly SegmentedOption<T>[]
  readonly onChange: (value: T) => void
}

/** Buttons to select one of a few options. The arrow keys select the next or previous option. */
export function Segmented<T extends string>({ label, value, options, onChange }: SegmentedProps<T>) {
  const group = useRef<HTMLDivElement>(null)
  const index = Math.max(
    0,
    options.findIndex((option) => option.value === value),
  )
  const onKeyDown = (event: KeyboardEvent) => {
    const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
    if (step === 0) return
    event.preventDefault()
    const nextIndex = (index + step + options.length) % options.length
    const nextOption = options[nextIndex]
    if (nextOption === undefined) return
    onChange(nextOption.value)
    const button = group.current?.children[nextIndex]
    if (button instanceof HTMLElement) button.focus()
  }
  return (
    <div className="segmented" role="radiogroup" aria-label={label} ref={group} onKeyDown={onKeyDown}>
      {options.map((option, position) => (
        <button
          key={option.value}
          type="button"
          role="radio"
          aria-checked={option.value === value}
          aria-label={option.name}
          tabIndex={position === index ? 0 : -1}
          onClick={() => revealField(group.current, () => onChange(option.value))}
        >
          {option.label}
        </button>
      ))}
    </div>
  )
}
