import { Search, X } from 'lucide-react'
import { type ComponentProps, type ReactNode, type RefObject, useRef } from 'react'
import { cx } from '../../lib/cx.ts'
import { IconButton } from '../button.tsx'
import './filter-field.css'

/** A file that is pasted by mistake would freeze the list, because each word becomes a condition. */
const MAX_FILTER_LENGTH = 10_000

export interface FilterBoxProps {
  readonly value: string
  readonly onChange: (value: string) => void
  /** The accessible name, for example `Filter topics`. */
  readonly label: string
  readonly placeholder?: string
  /** Default: the free width of its row. */
  readonly width?: number | string
  /** Called when the user presses the down arrow or Enter. The caller moves the focus to the rows. */
  readonly onFocusRows?: () => void
  /** The reason why the filter is invalid. The tooltip shows it, and screen readers announce it. */
  readonly problem?: string | null
  /** For a filter with conditions: their chips, and the input of the next one. Its page must show the problem. */
  readonly conditions?: {
    readonly chips: ReactNode
    readonly input: ComponentProps<'input'> & { readonly ref: RefObject<HTMLInputElement | null> }
  }
}

/**
 * The filter input of a table. Pressing `/` focuses the input, `Escape` clears it, and the down arrow key moves the
 * focus to the table rows.
 */
export function FilterBox(props: FilterBoxProps) {
  const { value, onChange, label, placeholder = 'Filter', width, onFocusRows, problem, conditions } = props
  const ownInput = useRef<HTMLInputElement>(null)
  const input = conditions?.input.ref ?? ownInput
  return (
    <div
      className={cx('filter-field', Boolean(problem) && 'filter-field--problem')}
      data-filter-box=""
      style={width === undefined ? undefined : { flex: '0 1 auto', width, minWidth: 0 }}
      title={problem ?? undefined}
    >
      <Search size={14} aria-hidden="true" />
      <div className="filter-conditions">
        {conditions?.chips}
        <input
          ref={input}
          className="filter-input"
          aria-label={label}
          autoComplete="off"
          spellCheck={false}
          maxLength={MAX_FILTER_LENGTH}
          placeholder={placeholder}
          value={value}
          onChange={(event) => onChange(event.currentTarget.value)}
          onKeyDown={(event) => {
            if (event.key === 'Escape' && value !== '') {
              event.stopPropagation()
              onChange('')
            } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
              event.preventDefault()
              onFocusRows?.()
            }
          }}
          {...conditions?.input}
        />
      </div>
      {value !== '' && (
        <IconButton
          isSmall
          label="Clear filter"
          icon={<X size={13} />}
          onClick={() => {
            onChange('')
            input.current?.focus()
          }}
        />
      )}
      {problem && !conditions && (
        <span className="visually-hidden" role="status">
          {problem}
        </span>
      )}
    </div>
  )
}
