/**
 * Handles keyboard input in the record filter field and manages its state: the input text, the condition that is being
 * edited, and the selected suggestion.
 */
import { type KeyboardEvent, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { z } from 'zod'
import type { Condition } from '#contract/types/condition'
import { conditionText, parseCondition } from '#logic/filter/condition'
import type { TimeContext } from '#logic/filter/parse-time'
import { type FieldSamples, NO_SAMPLES } from '#logic/records/field-samples'
import { usePageState } from '../../navigation/page-state.ts'
import {
  createSuggestionGroups,
  type SearchScope,
  type Suggestion,
  type SuggestionGroup,
} from './suggestions.ts'

export interface FilterInputOptions {
  readonly conditions: readonly Condition[]
  /** Returns sample fields and values for suggestions. If it returns no samples, the hook calls it again later. */
  readonly getSamples: () => FieldSamples
  /**
   * If true, the suggestions offer to search only the newest records, as an alternative to searching the whole offset
   * range.
   */
  readonly offersNewestSearch: boolean
  readonly isCaseSensitive: boolean
  readonly timeZone: TimeContext['timeZone']
  readonly predicate: string
  readonly onChange: (change: {
    readonly conditions?: readonly Condition[]
    readonly predicate?: string
    readonly scope?: SearchScope
  }) => void
  /** Moves the focus to the list of records. */
  readonly onFocusRows: () => void
}

export interface FilterInput {
  readonly text: string
  readonly setText: (text: string) => void
  /** Index of the condition that is being edited, or null. */
  readonly editingIndex: number | null
  readonly editCondition: (index: number) => void
  readonly removeCondition: (index: number) => void
  readonly groups: readonly SuggestionGroup[]
  readonly suggestions: readonly Suggestion[]
  readonly activeIndex: number
  readonly accept: (suggestion: Suggestion) => void
  readonly onKeyDown: (event: KeyboardEvent<HTMLInputElement>) => void
  readonly inputRef: React.RefObject<HTMLInputElement | null>
}

/**
 * The text in the input, and the index of the condition that is being edited. Both are restored after a page reload.
 */
const InputState = z.object({ text: z.string(), editingIndex: z.number().nullable() })
type InputState = z.infer<typeof InputState>

const EMPTY_INPUT_STATE: InputState = { text: '', editingIndex: null }

const parseInputState = (stored: unknown) => InputState.safeParse(stored).data ?? null

export function useFilterInput({
  conditions,
  predicate,
  getSamples,
  offersNewestSearch,
  isCaseSensitive,
  timeZone,
  onChange,
  onFocusRows,
}: FilterInputOptions): FilterInput {
  const inputRef = useRef<HTMLInputElement>(null)
  const [{ text, editingIndex }, setInputState] = usePageState(
    'filter.typed',
    EMPTY_INPUT_STATE,
    parseInputState,
  )
  const [activeIndex, setActiveIndex] = useState(0)
  const [samples, setSamples] = useState(NO_SAMPLES)
  const groups = useMemo(
    () => createSuggestionGroups(text, samples, { offersNewestSearch, isCaseSensitive, timeZone }),
    [text, samples, offersNewestSearch, isCaseSensitive, timeZone],
  )
  const suggestions = groups.flatMap((group) => group.suggestions)

  const isTyping = text !== ''
  // Enter can come right after a paste, and must find the samples.
  useLayoutEffect(() => {
    if (isTyping) setSamples((current) => (current.texts.length === 0 ? getSamples() : current))
    else setSamples(NO_SAMPLES)
  }, [isTyping, getSamples])

  const setText = (newText: string) => {
    setInputState({ text: newText, editingIndex: newText === '' ? null : editingIndex })
    setActiveIndex(0)
  }
  const saveConditions = (addedConditions: readonly Condition[], scope?: SearchScope) => {
    const otherConditions = conditions.filter((_, index) => index !== editingIndex)
    const conditionsByText = new Map(
      addedConditions.map((condition) => [conditionText(condition), condition]),
    )
    for (const condition of otherConditions) conditionsByText.delete(conditionText(condition))
    const newConditions = otherConditions.toSpliced(
      editingIndex ?? otherConditions.length,
      0,
      ...conditionsByText.values(),
    )
    onChange({ conditions: newConditions, ...(scope === undefined ? {} : { scope }) })
    setText('')
  }
  const accept = (suggestion: Suggestion) => {
    if (suggestion.type === 'search') saveConditions(suggestion.conditions, suggestion.scope)
    else if (suggestion.type === 'value') saveConditions([suggestion.condition])
    else {
      const draft = parseCondition(suggestion.text)
      if (draft?.operator === 'exists') saveConditions([draft])
      else setText(suggestion.text)
    }
    inputRef.current?.focus()
  }
  const removeCondition = (index: number) => {
    onChange({ conditions: conditions.toSpliced(index, 1) })
    inputRef.current?.focus()
  }
  const editCondition = (index: number) => {
    const condition = conditions[index]
    if (condition === undefined) return
    setInputState({ text: conditionText(condition), editingIndex: index })
    setActiveIndex(0)
    inputRef.current?.focus()
  }
  const onKeyDown = createKeyHandler({
    text,
    suggestions,
    activeIndex,
    setActiveIndex,
    accept,
    clear: () => setText(''),
    removeLastCondition: () => {
      if (predicate !== '') onChange({ predicate: '' })
      else if (conditions.length > 0) removeCondition(conditions.length - 1)
    },
    onFocusRows,
  })
  return {
    text,
    setText,
    editingIndex,
    editCondition,
    removeCondition,
    groups,
    suggestions,
    activeIndex,
    accept,
    onKeyDown,
    inputRef,
  }
}

interface KeyActions {
  readonly text: string
  readonly suggestions: readonly Suggestion[]
  readonly activeIndex: number
  readonly setActiveIndex: (index: number) => void
  readonly accept: (suggestion: Suggestion) => void
  readonly clear: () => void
  readonly removeLastCondition: () => void
  readonly onFocusRows: () => void
}

/**
 * Creates the keyboard handler of the filter field: the arrow keys select a suggestion, Enter accepts it, Ctrl+Enter
 * searches the whole range, Tab accepts the first suggested value or completion, and Escape clears the text.
 */
function createKeyHandler(actions: KeyActions): (event: KeyboardEvent<HTMLInputElement>) => void {
  const { text, suggestions, activeIndex } = actions
  const moveSelection = (step: number) =>
    actions.setActiveIndex((activeIndex + step + suggestions.length) % suggestions.length)
  return (event) => {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'Backspace' && text === '') actions.removeLastCondition()
    else if (event.key === 'Escape' && text !== '') {
      event.stopPropagation()
      actions.clear()
    } else if (suggestions.length === 0) {
      if (event.key !== 'ArrowDown' && event.key !== 'Enter') return
      event.preventDefault()
      if (text.trim() === '') actions.onFocusRows()
    } else {
      const acceptedSuggestion = suggestionForKeyPress(event, suggestions, activeIndex)
      if (acceptedSuggestion !== undefined) actions.accept(acceptedSuggestion)
      else if (event.key === 'ArrowDown') moveSelection(1)
      else if (event.key === 'ArrowUp') moveSelection(-1)
      else return
      event.preventDefault()
    }
  }
}

function suggestionForKeyPress(
  { key, ctrlKey, metaKey, shiftKey }: KeyboardEvent,
  suggestions: readonly Suggestion[],
  activeIndex: number,
): Suggestion | undefined {
  if (key === 'Tab' && !shiftKey) return suggestions.find(({ type }) => type !== 'search')
  if (key !== 'Enter') return undefined
  if (!ctrlKey && !metaKey) return suggestions[activeIndex]
  return (
    suggestions.find((candidate) => candidate.type === 'search' && candidate.scope === 'all') ??
    suggestions[activeIndex]
  )
}
