import { useEffect, useRef } from 'react'
import { formatPercent } from '#broker/data'
import { comparisonText, targetText } from '#logic/filter/condition'
import { cx } from '../../lib/cx.ts'
import { KeyHint } from '../../ui/key-hint.tsx'
import { RatioBar } from '../../ui/progress.tsx'
import { type Suggestion, showValue } from './suggestions.ts'
import type { FilterInput } from './use-filter-input.ts'

/** Labels of the search options that the filter field offers. */
export interface SearchTexts {
  /** Label of the option that searches only the newest records. Null if that option is not offered. */
  readonly newest: string | null
  /**
   * Label of the option that searches the whole selected offset range. `wholeRangeCost` describes the estimated cost of
   * that search.
   */
  readonly wholeRange: string
  readonly wholeRangeCost: string
}

export interface SuggestionListProps {
  readonly id: string
  readonly input: FilterInput
  readonly texts: SearchTexts
}

/** The dropdown list of suggestions below the filter field. The keyboard focus stays in the field. */
export function SuggestionList({ id, input, texts }: SuggestionListProps) {
  const { groups, suggestions, activeIndex, accept } = input
  const listRef = useRef<HTMLDivElement>(null)
  useEffect(() => {
    listRef.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [activeIndex])
  const tabSuggestionIndex = suggestions.findIndex(({ type }) => type !== 'search')
  let index = -1
  return (
    <div
      ref={listRef}
      id={id}
      role="listbox"
      aria-label="Suggestions"
      className="suggestions"
      // Keep the focus in the field, because the list closes when the field loses focus.
      onMouseDown={(event) => event.preventDefault()}
    >
      {groups.map(({ title, suggestions: groupSuggestions }) => (
        <div key={title} role="group" aria-label={title} className="suggestion-group">
          <div className="suggestion-title" aria-hidden="true">
            {title}
          </div>
          {groupSuggestions.map((suggestion) => {
            index += 1
            const optionIndex = index
            return (
              <div
                key={optionIndex}
                id={`${id}-${optionIndex}`}
                role="option"
                aria-selected={optionIndex === activeIndex}
                className={cx('suggestion', suggestion.type === 'complete' && 'suggestion--inline')}
                onClick={() => accept(suggestion)}
              >
                <SuggestionText suggestion={suggestion} texts={texts} />
                {optionIndex === tabSuggestionIndex && <KeyHint keys="Tab" />}
              </div>
            )
          })}
        </div>
      ))}
    </div>
  )
}

function SuggestionText({
  suggestion,
  texts,
}: {
  readonly suggestion: Suggestion
  readonly texts: SearchTexts
}) {
  if (suggestion.type === 'complete') return <span className="mono">{suggestion.label}</span>
  if (suggestion.type === 'search') {
    const isWholeRange = suggestion.scope === 'all'
    return (
      <>
        <span className="fill truncate">{isWholeRange ? texts.wholeRange : texts.newest}</span>
        <span className="muted nowrap">{isWholeRange ? texts.wholeRangeCost : ''}</span>
        <KeyHint keys={isWholeRange && texts.newest !== null ? 'mod+Enter' : 'Enter'} />
      </>
    )
  }
  const { condition, frequency } = suggestion
  return (
    <>
      <span className="fill truncate mono">
        <b>{targetText(condition.target)}</b> {comparisonText(condition)} {showValue(condition)}
      </span>
      <RatioBar ratio={frequency} />
      <span className="suggestion-share muted">{formatPercent(frequency)}</span>
    </>
  )
}
