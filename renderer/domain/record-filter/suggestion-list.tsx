import { useEffect, useRef } from 'react'
import { cx } from '../../lib/cx.ts'
import { formatPercent } from '../../lib/format-number.ts'
import { KeyHint } from '../../ui/key-hint.tsx'
import { ShareBar } from '../../ui/progress.tsx'
import { comparisonText, subjectText } from './condition.ts'
import type { Suggestion } from './suggestions.ts'
import type { FilterInput } from './use-filter-input.ts'

/** Labels of the search options that the filter field offers. */
export interface SearchTexts {
  /** Label of the option that searches only the newest records. Null if that option is not offered. */
  readonly newest: string | null
  /** Label of the option that searches the whole range, and its estimated cost. */
  readonly all: string
  readonly allCost: string
}

export interface SuggestionListProps {
  readonly id: string
  readonly input: FilterInput
  readonly texts: SearchTexts
}

/** The suggestions below the filter field. The field keeps the focus. */
export function SuggestionList({ id, input, texts }: SuggestionListProps) {
  const { groups, suggestions, activeIndex, accept } = input
  const list = useRef<HTMLDivElement>(null)
  useEffect(() => {
    list.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [activeIndex])
  const firstField = suggestions.findIndex(({ type }) => type !== 'search')
  let index = -1
  return (
    <div
      ref={list}
      id={id}
      role="listbox"
      aria-label="Suggestions"
      className="suggestions"
      // Keep the focus in the field, because losing it would close the list.
      onMouseDown={(event) => event.preventDefault()}
    >
      {groups.map(({ title, suggestions: members }) => (
        <div key={title} role="group" aria-label={title} className="suggestion-group">
          <div className="suggestion-title" aria-hidden="true">
            {title}
          </div>
          {members.map((suggestion) => {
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
                {optionIndex === firstField && <KeyHint keys="Tab" />}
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
    const isWhole = suggestion.scope === 'all'
    return (
      <>
        <span className="fill truncate">{isWhole ? texts.all : texts.newest}</span>
        <span className="muted nowrap">{isWhole ? texts.allCost : ''}</span>
        <KeyHint keys={isWhole && texts.newest !== null ? 'mod+Enter' : 'Enter'} />
      </>
    )
  }
  const { condition, share } = suggestion
  return (
    <>
      <span className="fill truncate mono">
        <b>{subjectText(condition.target)}</b> {comparisonText(condition)} {condition.value}
      </span>
      <ShareBar ratio={share} />
      <span className="suggestion-share muted">{formatPercent(share)}</span>
    </>
  )
}
