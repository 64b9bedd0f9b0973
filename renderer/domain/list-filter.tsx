import { Search, X } from 'lucide-react'
import { type KeyboardEvent, useRef, useState } from 'react'
import { cx } from '../lib/cx.ts'
import { formatInteger, plural } from '../lib/format-number.ts'
import { Button, IconButton } from '../ui/button.tsx'
import { type FilterPreset, filterWords } from './filter-text.ts'
import '../ui/filter-field.css'
import './list-filter.css'

export interface ListFilterProps {
  /** The accessible name, for example `Filter topics`. */
  readonly label: string
  readonly placeholder: string
  readonly value: string
  readonly onChange: (value: string) => void
  /** Called to move the focus to the list. */
  readonly onFocusRows: () => void
  /** The problem with the filter, or null. */
  readonly problem: string | null
}

/** The filter of a list. Each condition is a chip. The text in the input applies while the user types. */
export function ListFilter(props: ListFilterProps) {
  const { label, placeholder, value, onChange, onFocusRows, problem } = props
  const input = useRef<HTMLInputElement>(null)
  const [typed, setTyped] = useState('')
  // `value` is the chips followed by the draft in the input. If the parent replaces `value`, all of it becomes chips.
  const draft = value.endsWith(typed) ? typed : ''
  const chips = filterWords(value.slice(0, value.length - draft.length))
  const change = (words: readonly string[], text: string) => {
    setTyped(text)
    onChange([...words, text].filter((word) => word !== '').join(' '))
  }
  const commitDraft = () => {
    if (draft !== '') change([...chips, ...filterWords(draft)], '')
  }
  const removeAt = (index: number, text: string) => {
    change(chips.toSpliced(index, 1), text)
    input.current?.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Escape' && draft !== '') {
      event.stopPropagation()
      change(chips, '')
    } else if (event.key === 'Backspace' && draft === '' && chips.length > 0) {
      change(chips.slice(0, -1), '')
    } else if (event.key === 'ArrowDown' || event.key === 'Enter') {
      event.preventDefault()
      commitDraft()
      onFocusRows()
    }
  }
  return (
    <div
      className={cx('filter-field', problem !== null && 'filter-field--problem')}
      data-filter-box=""
      title={problem ?? undefined}
    >
      <Search size={14} aria-hidden="true" />
      <div className="filter-conditions">
        {chips.map((word, index) => (
          <Chip
            // The React key includes the index, because a word can occur twice.
            key={`${index} ${word}`}
            word={word}
            onEdit={() => removeAt(index, word)}
            onRemove={() => removeAt(index, draft)}
          />
        ))}
        <input
          ref={input}
          className="filter-input"
          aria-label={label}
          autoComplete="off"
          spellCheck={false}
          placeholder={chips.length === 0 ? placeholder : 'Add a word or filter'}
          value={draft}
          onChange={({ currentTarget: { value: text } }) => {
            const isComplete = /\S\s$/.test(text) && (text.match(/"/g) ?? []).length % 2 === 0
            change(isComplete ? [...chips, ...filterWords(text)] : chips, isComplete ? '' : text.trimStart())
          }}
          onBlur={commitDraft}
          onKeyDown={onKeyDown}
        />
      </div>
      {value !== '' && (
        <IconButton
          isSmall
          label="Clear filter"
          icon={<X size={13} />}
          onClick={() => {
            change([], '')
            input.current?.focus()
          }}
        />
      )}
    </div>
  )
}

interface ChipProps {
  readonly word: string
  readonly onEdit: () => void
  readonly onRemove: () => void
}

function Chip({ word, onEdit, onRemove }: ChipProps) {
  const [, operator = '', text = word] = /^([a-z-]+:)(.*)$/i.exec(word) ?? []
  return (
    <span className="chip">
      <button type="button" className="chip-text" title={`${word}. Click to change it.`} onClick={onEdit}>
        <span className="truncate">
          {operator !== '' && <b>{operator}</b>}
          {text}
        </span>
      </button>
      <button
        type="button"
        className="chip-remove"
        aria-label={`Remove ${word}`}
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
  /** The problem with the filter, or null. */
  readonly problem: string | null
}

/** The number of rows that match, or the problem with the filter. Empty without a filter. */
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

/** Common filters. Each button adds its conditions to the filter, or removes them. */
export function QuickFilters({ presets, value, onChange }: QuickFiltersProps) {
  const words = filterWords(value)
  return (
    <div className="quick-filters" role="group" aria-label="Quick filters">
      {presets.map(({ label, filter }) => {
        const presetWords = filterWords(filter)
        const isOn = presetWords.every((word) => words.includes(word))
        const otherWords = words.filter((word) => !presetWords.includes(word))
        return (
          <button
            key={label}
            type="button"
            aria-pressed={isOn}
            title={filter}
            onClick={() => onChange([...otherWords, ...(isOn ? [] : presetWords)].join(' '))}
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
  /** The number of rows that match a condition. */
  readonly countOf: (condition: string) => number
}

/**
 * Shown when no row matches all conditions. Shows how many rows match each condition, with a button to remove the
 * condition.
 */
export function ConditionCounts({ value, onChange, countOf }: ConditionCountsProps) {
  const words = filterWords(value)
  if (words.length < 2) return null
  return (
    <ul className="condition-counts" aria-label="Matches of each condition">
      {words.map((word, index) => (
        // The React key includes the index, because a word can occur twice.
        <li key={`${index} ${word}`}>
          <span className="mono truncate">{word}</span>
          <span>{formatInteger(countOf(word))}</span>
          <Button
            isSmall
            variant="quiet"
            aria-label={`Remove condition ${word}`}
            onClick={() => onChange(words.toSpliced(index, 1).join(' '))}
          >
            Remove
          </Button>
        </li>
      ))}
    </ul>
  )
}
