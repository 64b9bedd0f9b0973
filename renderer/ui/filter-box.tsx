import { Search, X } from 'lucide-react'
import { useRef } from 'react'
import { IconButton } from './button.tsx'
import { TextField } from './text-field.tsx'

export interface FilterBoxProps {
  readonly value: string
  readonly onChange: (value: string) => void
  /** The accessible name, for example `Filter topics`. */
  readonly label: string
  readonly placeholder?: string
  readonly width?: number | string
  /** Called when the user presses the down arrow or Enter. The caller moves the focus to the rows. */
  readonly onFocusRows?: () => void
  /** The reason why the filter is invalid. The tooltip shows it, and screen readers announce it. */
  readonly problem?: string | null
}

/**
 * The filter input of a table. Pressing `/` focuses the input, `Escape` clears it, and the down arrow key moves the
 * focus to the table rows.
 */
export function FilterBox(props: FilterBoxProps) {
  const { value, onChange, label, placeholder, width = 320, onFocusRows, problem } = props
  const input = useRef<HTMLInputElement>(null)
  return (
    <div
      className="filter-box"
      data-filter-box=""
      data-problem={problem ? '' : undefined}
      style={{ width }}
      title={problem ?? undefined}
    >
      <TextField
        inputRef={input}
        ariaLabel={label}
        value={value}
        onChange={onChange}
        placeholder={placeholder ?? 'Filter'}
        isData
        leftSection={<Search size={13} aria-hidden="true" />}
        rightSection={
          value === '' ? undefined : (
            <IconButton
              isSmall
              label="Clear filter"
              icon={<X size={13} />}
              onClick={() => {
                onChange('')
                input.current?.focus()
              }}
            />
          )
        }
        onKeyDown={(event) => {
          if (event.key === 'Escape' && value !== '') {
            event.stopPropagation()
            onChange('')
          } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
            event.preventDefault()
            onFocusRows?.()
          }
        }}
      />
      {problem ? (
        <span className="visually-hidden" role="status">
          {problem}
        </span>
      ) : null}
    </div>
  )
}
