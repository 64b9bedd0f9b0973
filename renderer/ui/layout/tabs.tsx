import { type KeyboardEvent, type ReactNode, useRef } from 'react'
import { formatInteger } from '#broker/data'
import './tabs.css'

export interface TabOption<T extends string> {
  readonly value: T
  readonly label: string
  /** A number after the label. Undefined while it is unknown. */
  readonly count?: number | undefined
}

export interface TabsProps<T extends string> {
  readonly label: string
  readonly value: T
  readonly options: readonly TabOption<T>[]
  readonly onChange: (value: T) => void
  /** Must equal the `id` of the corresponding `TabPanel`. */
  readonly id: string
}

/** Tabs within a page. The arrow keys, Home and End select another tab. */
export function Tabs<T extends string>({ label, value, options, onChange, id }: TabsProps<T>) {
  const list = useRef<HTMLDivElement>(null)
  const selectedIndex = options.findIndex((option) => option.value === value)
  const onKeyDown = (event: KeyboardEvent) => {
    const nextIndex = getNextTabPosition(event.key, Math.max(0, selectedIndex), options.length)
    const nextOption = nextIndex === null ? undefined : options[nextIndex]
    if (nextIndex === null || nextOption === undefined) return
    event.preventDefault()
    onChange(nextOption.value)
    const button = list.current?.children[nextIndex]
    if (button instanceof HTMLElement) button.focus()
  }
  return (
    <div className="tabs" role="tablist" aria-label={label} ref={list} onKeyDown={onKeyDown}>
      {options.map((option, index) => (
        <button
          key={option.value}
          id={`${id}-tab-${option.value}`}
          type="button"
          role="tab"
          aria-selected={option.value === value}
          aria-controls={option.value === value ? `${id}-panel` : undefined}
          tabIndex={index === Math.max(0, selectedIndex) ? 0 : -1}
          onClick={() => onChange(option.value)}
        >
          {option.label}
          {option.count !== undefined && <span className="tabs-count">{formatInteger(option.count)}</span>}
        </button>
      ))}
    </div>
  )
}

export function TabPanel(props: {
  readonly id: string
  readonly value: string
  readonly children: ReactNode
}) {
  return (
    <div
      className="fill-column"
      role="tabpanel"
      id={`${props.id}-panel`}
      aria-labelledby={`${props.id}-tab-${props.value}`}
    >
      {props.children}
    </div>
  )
}

/** Returns the index of the tab that a key press selects, or null for other keys. */
function getNextTabPosition(key: string, index: number, count: number): number | null {
  if (key === 'ArrowRight') return (index + 1) % count
  if (key === 'ArrowLeft') return (index - 1 + count) % count
  if (key === 'Home') return 0
  if (key === 'End') return count - 1
  return null
}
