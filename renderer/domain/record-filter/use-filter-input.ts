/**
 * The state and the key handling of the filter field: the typed text, the chip that is being edited, and the chosen
 * suggestion.
 */
import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import { usePageState } from '../../navigation/page-state.ts'
import { type Condition, conditionText, isComplete, parseCondition } from './condition.ts'
import { NO_SAMPLES, type Samples } from './field-samples.ts'
import { type SearchScope, type Suggestion, type SuggestionGroup, suggest } from './suggestions.ts'

export interface FilterInputOptions {
  readonly conditions: readonly Condition[]
  /** Returns sample fields and values for suggestions. Called again while the result is empty. */
  readonly getSamples: () => Samples
  /** Offers a search of the newest records, besides the search of the whole range. */
  readonly offersNewestSearch: boolean
  readonly predicate: string
  readonly onChange: (change: {
    readonly conditions?: readonly Condition[]
    readonly predicate?: string
    readonly scope?: SearchScope
  }) => void
  /** Moves the focus to the rows. */
  readonly onFocusRows: () => void
}

export interface FilterInput {
  readonly text: string
  readonly setText: (text: string) => void
  /** Index of the condition that is being edited, or null. */
  readonly editingIndex: number | null
  readonly edit: (index: number) => void
  readonly remove: (index: number) => void
  readonly groups: readonly SuggestionGroup[]
  readonly suggestions: readonly Suggestion[]
  readonly activeIndex: number
  readonly accept: (suggestion: Suggestion) => void
  readonly onKeyDown: (event: KeyboardEvent<HTMLInputElement>) => void
  readonly input: React.RefObject<HTMLInputElement | null>
}

/** The text in the input, and the index of the condition that it replaces. Both survive a reload. */
const InputState = z.object({ text: z.string(), editingIndex: z.number().nullable() })
type InputState = z.infer<typeof InputState>

const NOTHING_TYPED: InputState = { text: '', editingIndex: null }

const parseInputState = (stored: unknown) => InputState.safeParse(stored).data ?? null

export function useFilterInput({
  conditions,
  predicate,
  getSamples,
  offersNewestSearch,
  onChange,
  onFocusRows,
}: FilterInputOptions): FilterInput {
  const input = useRef<HTMLInputElement>(null)
  const [{ text, editingIndex }, setTyped] = usePageState('filter.typed', NOTHING_TYPED, parseInputState)
  const [activeIndex, setActiveIndex] = useState(0)
  const [samples, setSamples] = useState(NO_SAMPLES)
  const groups = useMemo(
    () => suggest(text, samples, { offersNewestSearch }),
    [text, samples, offersNewestSearch],
  )
  const suggestions = groups.flatMap((group) => group.suggestions)

  const isTyping = text !== ''
  useEffect(() => {
    if (isTyping) setSamples((current) => (current.recordCount === 0 ? getSamples() : current))
    else setSamples(NO_SAMPLES)
  }, [isTyping, getSamples])

  const setText = (next: string) => {
    setTyped({ text: next, editingIndex: next === '' ? null : editingIndex })
    setActiveIndex(0)
  }
  const saveCondition = (condition: Condition, scope?: SearchScope) => {
    const otherConditions = conditions.filter((_, index) => index !== editingIndex)
    const insertIndex = editingIndex ?? otherConditions.length
    const isDuplicate = otherConditions.some((one) => conditionText(one) === conditionText(condition))
    const next = isDuplicate ? otherConditions : otherConditions.toSpliced(insertIndex, 0, condition)
    onChange({ conditions: next, ...(scope === undefined ? {} : { scope }) })
    setText('')
  }
  const accept = (suggestion: Suggestion) => {
    if (suggestion.type === 'search') saveCondition(suggestion.condition, suggestion.scope)
    else if (suggestion.type === 'value') saveCondition(suggestion.condition)
    else {
      const draft = parseCondition(suggestion.text)
      if (draft !== null && isComplete(draft)) saveCondition(draft)
      else setText(suggestion.text)
    }
    input.current?.focus()
  }
  const remove = (index: number) => {
    onChange({ conditions: conditions.toSpliced(index, 1) })
    input.current?.focus()
  }
  const edit = (index: number) => {
    const condition = conditions[index]
    if (condition === undefined) return
    setTyped({ text: conditionText(condition), editingIndex: index })
    setActiveIndex(0)
    input.current?.focus()
  }
  const onKeyDown = keyHandler({
    text,
    suggestions,
    activeIndex,
    setActiveIndex,
    accept,
    clear: () => setText(''),
    removeLast: () => {
      if (predicate !== '') onChange({ predicate: '' })
      else if (conditions.length > 0) remove(conditions.length - 1)
    },
    onFocusRows,
  })
  return {
    text,
    setText,
    editingIndex,
    edit,
    remove,
    groups,
    suggestions,
    activeIndex,
    accept,
    onKeyDown,
    input,
  }
}

interface KeyActions {
  readonly text: string
  readonly suggestions: readonly Suggestion[]
  readonly activeIndex: number
  readonly setActiveIndex: (index: number) => void
  readonly accept: (suggestion: Suggestion) => void
  readonly clear: () => void
  readonly removeLast: () => void
  readonly onFocusRows: () => void
}

/**
 * Handles the keys of the field: the arrow keys select a suggestion, Enter accepts it, Ctrl+Enter searches the whole
 * range, Tab accepts the first value, and Escape clears the text.
 */
function keyHandler(actions: KeyActions): (event: KeyboardEvent<HTMLInputElement>) => void {
  const { text, suggestions, activeIndex } = actions
  const move = (step: number) =>
    actions.setActiveIndex((activeIndex + step + suggestions.length) % suggestions.length)
  return (event) => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Backspace' && text === '') actions.removeLast()
    else if (event.key === 'Escape' && text !== '') {
      event.stopPropagation()
      actions.clear()
    } else if (suggestions.length === 0) {
      if (event.key !== 'ArrowDown' && event.key !== 'Enter') return
      event.preventDefault()
      if (text.trim() === '') actions.onFocusRows()
    } else {
      const chosen = chosenSuggestion(event, suggestions, activeIndex)
      if (chosen !== undefined) actions.accept(chosen)
      else if (event.key === 'ArrowDown') move(1)
      else if (event.key === 'ArrowUp') move(-1)
      else return
      event.preventDefault()
    }
  }
}

function chosenSuggestion(
  { key, ctrlKey, metaKey, shiftKey }: KeyboardEvent,
  suggestions: readonly Suggestion[],
  activeIndex: number,
): Suggestion | undefined {
  if (key === 'Tab' && !shiftKey) return suggestions.find(({ type }) => type !== 'search')
  if (key !== 'Enter') return undefined
  if (!ctrlKey && !metaKey) return suggestions[activeIndex]
  return suggestions.find((one) => one.type === 'search' && one.scope === 'all') ?? suggestions[activeIndex]
}
