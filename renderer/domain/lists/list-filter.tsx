import { X } from 'lucide-react'
import { type ChangeEvent, type KeyboardEvent, useRef, useState } from 'react'
import { formatInteger, plural } from '#broker/data'
import { Button } from '../../ui/button.tsx'
import { type FilterPreset, tokenizeFilter } from './filter-text.ts'

import './list-filter.css'
import { FilterBox } from '../../ui/fields/filter-box.tsx'

export interface ListFilterProps {
  /** The accessible name, for example `Filter topics`. */
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly onChange: (value: string) => void
  /** Called to move the focus to the list. */
  readonly onFocusRows: () => void /** The error message if the filter is invalid, otherwise null. */
  readonly problem: string | null
}

/**
 * The filter box above a list. Each completed condition is shown as a chip. The list is filtered while the user types.
 */
export function ListFilter(props: ListFilterProps) {
  const { label, placeholder, value, onChange, onFocusRows, problem } = props
  const inputRef = useRef<HTMLInputElement>(null)
  const [inputText, setInputText] = useState('')
  // `value` consists of the completed conditions (the chips), followed by the text that is still in the input (the
  // draft). If the parent component replaces `value`, the whole new value is shown as chips.
  const draft = value.endsWith(inputText) ? inputText : ''
  const chips = tokenizeFilter(value.slice(0, value.length - draft.length))
  const updateFilter = (tokens: readonly string[], text: string) => {
    setInputText(text)
    onChange([...tokens, text].filter((token) => token !== '').join(' '))
  }
  const commitDraft = () => {
    if (draft !== '') updateFilter([...chips, ...tokenizeFilter(draft)], '')
  }
  const removeChip = (index: number, text: string) => {
    updateFilter(chips.toSpliced(index, 1), text)
    inputRef.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Escape' && draft !== '') {
      event.stopPropagation()
      updateFilter(chips, '')
    } else if (event.key === 'Backspace' && draft === '' && chips.length > 0) {
      updateFilter(chips.slice(0, -1), '')
    } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
      event.preventDefault()
      commitDraft()
      onFocusRows()
    }
  }
  const onType = ({ currentTarget: { value: text } }: ChangeEvent<HTMLInputElement>) => {
    const isComplete = /\S\s$/.test(text) && (text.match(/"/g) ?? []).length % 2 === 0
    updateFilter(isComplete ? [...chips, ...tokenizeFilter(text)] : chips, isComplete ? '' : text.trimStart())
  }
  return (
    <FilterBox
      label={label}
      placeholder={chips.length === 0 ? placeholder : 'Add a word or filter'}
      problem={problem}
      value={value}
      onChange={(text) => updateFilter([], text)}
      conditions={{
        input: { ref: inputRef, value: draft, onChange: onType, onBlur: commitDraft, onKeyDown },
        // The React key includes the index, because a token can occur twice.
        chips: chips.map((token, index) => (
          <Chip
            key={`${index} ${token}`}
            token={token}
            onEdit={() => removeChip(index, token)}
            onRemove={() => removeChip(index, draft)}
          />
        )),
      }}
    />
  )
}

interface ChipProps {
  readonly token: string
  readonly onEdit: () => void
  readonly onRemove: () => void
}

function Chip({ token, onEdit, onRemove }: ChipProps) {
  const [, operator = '', text = token] = /^([a-z-]+:)(.*)$/i.exec(token) ?? []
  return (
    <span className="chip">
      <button
        type="button"
        className="chip-text"
        title={`${token}. Click to edit this condition.`}
        onClick={onEdit}
      >
        <span className="truncate">
          {operator !== '' && <b>{operator}</b>}
          {text}
        </span>
      </button>
      <button
        type="button"
        className="chip-remove"
        aria-label={`Remove ${token}`}
        tabIndex={-1}
        onClick={onRemove}
      >
        <X size={11} aria-hidden="true" />
      </button>
    </span>
  )
}

export interface ListCountProps {
  readonly count: number
  readonly totalCount: number
  readonly noun: string
  /** The error message if the filter is invalid, otherwise null. */
  readonly problem: string | null
}

/** Shows the number of matching rows, or the error message of an invalid filter. Shows nothing if all rows match. */
export function ListCount({ count, totalCount, noun, problem }: ListCountProps) {
  const text = count === totalCount ? '' : `${formatInteger(count)} of ${plural(totalCount, noun)}`
  return (
    <span className={problem === null ? 'list-count' : 'list-count list-count--problem'} role="status">
      {problem ?? text}
    </span>
  )
}

export interface QuickFiltersProps {
  readonly presets: readonly FilterPreset[]
  readonly value: string
  readonly onChange: (value: string) => void
}

/** Toggle buttons for predefined filters. Each button adds its conditions to the current filter, or removes them. */
export function QuickFilters({ presets, value, onChange }: QuickFiltersProps) {
  const tokens = tokenizeFilter(value)
  return (
    <div className="quick-filters" role="group" aria-label="Quick filters">
      {presets.map(({ label, filter }) => {
        const presetTokens = tokenizeFilter(filter)
        const isActive = presetTokens.every((token) => tokens.includes(token))
        const otherTokens = tokens.filter((token) => !presetTokens.includes(token))
        return (
          <button
            key={label}
            type="button"
            aria-pressed={isActive}
            title={filter}
            onClick={() => onChange([...otherTokens, ...(isActive ? [] : presetTokens)].join(' '))}
          >
            {label}
          </button>
        )
      })}
    </div>
  )
}

export interface ConditionCountsProps {
  readonly value: string
  readonly onChange: (value: string) => void
  /** Returns the number of rows that match a single condition. */
  readonly countMatchingRows: (condition: string) => number
}

/**
 * Shown when no row matches all conditions. Lists each condition with its number of matching rows and a Remove button.
 */
export function ConditionCounts({ value, onChange, countMatchingRows }: ConditionCountsProps) {
  const tokens = tokenizeFilter(value)
  if (tokens.length < 2) return null
  return (
    <ul className="condition-counts" aria-label="Matches of each condition">
      {tokens.map((token, index) => (
        // The React key includes the index, because a token can occur twice.
        <li key={`${index} ${token}`}>
          <span className="mono truncate">{token}</span>
          <span>{formatInteger(countMatchingRows(token))}</span>
          <Button
            isSmall
            variant="quiet"
            aria-label={`Remove condition ${token}`}
            onClick={() => onChange(tokens.toSpliced(index, 1).join(' '))}
          >
            Remove
          </Button>
        </li>
      ))}
    </ul>
  )
}
