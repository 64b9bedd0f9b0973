/**
 * The input field in which the user filters records. Each condition is shown as a chip. A record must match all
 * conditions.
 */

import { Search, X } from 'lucide-react'
import { useId, useState } from 'react'
import { flushSync } from 'react-dom'
import type { Comparison, Condition } from '#contract/types/condition'
import {
  alternativesOf,
  comparisonText,
  conditionText,
  isTextSearch,
  targetText,
} from '#logic/filter/condition'
import { convertCondition, pinTime, type TimeConversion, unpinTime } from '#logic/filter/pinned-time'
import type { FieldSamples } from '#logic/records/field-samples'
import { cx } from '../../lib/cx.ts'
import { usePageState } from '../../navigation/page-state.ts'
import { Tooltip } from '../../ui/tooltip.tsx'
import { useSettings } from '../app-state/settings-context.tsx'
import { PredicateInput } from './predicate-input.tsx'
import { type SearchTexts, SuggestionList } from './suggestion-list.tsx'
import { type SearchScope, showValue } from './suggestions.ts'
import { type FilterInput, useFilterInput } from './use-filter-input.ts'
import '../../ui/fields/filter-field.css'
import './filter.css'

export interface FilterFieldProps {
  readonly conditions: readonly Condition[]
  readonly isCaseSensitive: boolean
  readonly predicate: string
  readonly getSamples: () => FieldSamples
  readonly texts: SearchTexts
  /** The reason why the conditions are not valid, or null. */
  readonly problem: string | null
  readonly onChange: (change: {
    readonly conditions?: readonly Condition[]
    readonly isCaseSensitive?: boolean
    readonly predicate?: string
    readonly scope?: SearchScope
  }) => void
  readonly onFocusRows: () => void
}

const parseCode = (stored: unknown) => (typeof stored === 'string' ? stored : null)

export function FilterField(props: FilterFieldProps) {
  const { isCaseSensitive, predicate, problem, onFocusRows } = props
  const { conditions, onChange } = usePinnedTimes(props)
  /**
   * The JavaScript condition that the user is editing. The text survives a page reload. Null while the editor is
   * closed.
   */
  const [code, setCode] = usePageState<string | null>('filter.code', null, parseCode)
  const isEditingCode = code !== null
  const [isFocused, setFocused] = useState(false)
  const suggestionListId = useId()
  const input = useFilterInput({
    conditions,
    predicate,
    getSamples: props.getSamples,
    offersNewestSearch: props.texts.newest !== null,
    isCaseSensitive,
    timeZone: useSettings().settings.timeZone,
    onChange,
    onFocusRows,
  })
  const closeCodeEditor = () => {
    flushSync(() => setCode(null))
    input.inputRef.current?.focus()
  }
  const showsSuggestions = isFocused && !isEditingCode && input.suggestions.length > 0
  return (
    <div
      className={cx('filter-field', problem !== null && 'filter-field--problem')}
      data-filter-box=""
      onFocus={() => setFocused(true)}
      onBlur={(event) => {
        if (!event.currentTarget.contains(event.relatedTarget)) setFocused(false)
      }}
    >
      <Search size={14} aria-hidden="true" />
      {isEditingCode ? (
        <PredicateInput
          value={code}
          onChange={setCode}
          onSubmit={(scope) => {
            onChange({ predicate: code.trim(), scope })
            closeCodeEditor()
          }}
          onCancel={closeCodeEditor}
        />
      ) : (
        <div className="filter-conditions">
          {conditions.map((condition, index) => (
            <Chip
              key={conditionText(condition)}
              condition={condition}
              isBeingEdited={index === input.editingIndex}
              onEdit={() => input.editCondition(index)}
              onRemove={() => input.removeCondition(index)}
            />
          ))}
          {predicate !== '' && (
            <PredicateChip
              predicate={predicate}
              onEdit={() => setCode(predicate)}
              onRemove={() => onChange({ predicate: '' })}
            />
          )}
          <ConditionInput
            listId={showsSuggestions ? suggestionListId : null}
            input={input}
            placeholder={
              conditions.length === 0 && predicate === '' ? 'Search, or add a filter' : 'Add a filter'
            }
          />
        </div>
      )}
      <Toggle
        label="Match case"
        isPressed={isCaseSensitive}
        onClick={() => onChange({ isCaseSensitive: !isCaseSensitive })}
      >
        Aa
      </Toggle>
      <Toggle
        label="JavaScript condition"
        isPressed={isEditingCode}
        onClick={() => setCode(isEditingCode ? null : predicate)}
      >
        {'{ }'}
      </Toggle>
      {showsSuggestions && <SuggestionList id={suggestionListId} input={input} texts={props.texts} />}
    </div>
  )
}

/** The field shows and takes the times of the user's zone. Its owner stores them with their offset. */
function usePinnedTimes({
  conditions,
  onChange,
}: FilterFieldProps): Pick<FilterFieldProps, 'conditions' | 'onChange'> {
  const { timeZone } = useSettings().settings
  const convert = (list: readonly Condition[], conversion: TimeConversion) =>
    list.map((condition) => convertCondition(condition, conversion, timeZone))
  return {
    conditions: convert(conditions, unpinTime),
    onChange: (change) =>
      onChange(
        change.conditions === undefined
          ? change
          : { ...change, conditions: convert(change.conditions, pinTime) },
      ),
  }
}

interface ConditionInputProps {
  readonly input: FilterInput
  /** The id of the list of suggestions, or null while it is closed. */
  readonly listId: string | null
  readonly placeholder: string
}

function ConditionInput({ input, listId, placeholder }: ConditionInputProps) {
  return (
    <input
      ref={input.inputRef}
      className="filter-input"
      role="combobox"
      aria-label="Filter records"
      aria-autocomplete="list"
      aria-expanded={listId !== null}
      aria-controls={listId ?? undefined}
      aria-activedescendant={listId === null ? undefined : `${listId}-${input.activeIndex}`}
      autoComplete="off"
      spellCheck={false}
      placeholder={placeholder}
      value={input.text}
      onChange={(event) => input.setText(event.currentTarget.value)}
      onKeyDown={input.onKeyDown}
    />
  )
}

interface ChipProps {
  readonly condition: Condition
  readonly isBeingEdited: boolean
  readonly onEdit: () => void
  readonly onRemove: () => void
}

function Chip({ condition, isBeingEdited, onEdit, onRemove }: ChipProps) {
  const text = conditionText(condition)
  return (
    <span className={cx('chip', isTextSearch(condition) && 'chip--text', isBeingEdited && 'chip--edited')}>
      <button
        type="button"
        className="chip-text"
        title={`${text}. Click to edit this condition.`}
        onClick={onEdit}
      >
        {alternativesOf(condition).map((comparison, index) => (
          <ComparisonParts
            key={conditionText(comparison)}
            comparison={comparison}
            isAlternative={index > 0}
          />
        ))}
      </button>
      <RemoveButton label={`Remove ${text}`} onClick={onRemove} />
    </span>
  )
}

function ComparisonParts(props: { readonly comparison: Comparison; readonly isAlternative: boolean }) {
  const { comparison, isAlternative } = props
  const symbol = comparisonText(comparison)
  const value = showValue(comparison)
  return (
    <>
      {isAlternative && <span className="muted">or</span>}
      <ConditionTarget condition={comparison} />
      {symbol !== '' && <b>{symbol}</b>}
      {value !== '' && <span className="truncate">{value}</span>}
    </>
  )
}

function ConditionTarget({ condition: { target } }: { readonly condition: Condition }) {
  if (target.type === 'any') return null
  if (target.type !== 'header')
    return (
      <span className="chip-path truncate">
        <bdi>{targetText(target)}</bdi>
      </span>
    )
  return (
    <span>
      <span className="muted">header </span>
      {target.name}
    </span>
  )
}

interface PredicateChipProps {
  readonly predicate: string
  readonly onEdit: () => void
  readonly onRemove: () => void
}

function PredicateChip({ predicate, onEdit, onRemove }: PredicateChipProps) {
  return (
    <span className="chip">
      <button type="button" className="chip-text" title={predicate} onClick={onEdit}>
        <b>{'{ }'}</b>
        <span className="truncate">{predicate}</span>
      </button>
      <RemoveButton label="Remove the JavaScript condition" onClick={onRemove} />
    </span>
  )
}

function RemoveButton({ label, onClick }: { readonly label: string; readonly onClick: () => void }) {
  return (
    <button type="button" className="chip-remove" aria-label={label} tabIndex={-1} onClick={onClick}>
      <X size={11} aria-hidden="true" />
    </button>
  )
}

interface ToggleProps {
  readonly label: string
  readonly isPressed: boolean
  readonly onClick: () => void
  readonly children: string
}

function Toggle({ label, isPressed, onClick, children }: ToggleProps) {
  return (
    <Tooltip label={label}>
      <button
        type="button"
        className="filter-toggle"
        aria-label={label}
        aria-pressed={isPressed}
        onClick={onClick}
      >
        {children}
      </button>
    </Tooltip>
  )
}
