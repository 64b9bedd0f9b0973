/** Creates suggestions for the text that the user has typed into the filter field. */
import {
  type Condition,
  type ConditionDraft,
  isComplete,
  parseCondition,
  pathText,
  subjectText,
  textCondition,
} from './condition.ts'
import type { FieldSample, Samples } from './field-samples.ts'

/** Whether a search reads only the newest records or the whole selected offset range. */
export type SearchScope = 'newest' | 'all'

export type Suggestion =
  /** Adds a condition and starts the search. */
  | { readonly type: 'search'; readonly condition: Condition; readonly scope: SearchScope }
  /** Suggests a field value. `frequency` is the fraction of the sampled records that have this value. */
  | { readonly type: 'value'; readonly condition: Condition; readonly frequency: number }
  /** Replaces the input with `text`, such as a field name and an operator. The user then enters a value. */
  | { readonly type: 'complete'; readonly label: string; readonly text: string }

export interface SuggestionGroup {
  readonly title: string
  readonly suggestions: readonly Suggestion[]
}

const MAX_FIELDS = 5
const MAX_VALUES = 3

/** The comparisons that are suggested for a field. */
const COMPARISONS = ['≠', '≥', '≤', '~', 'exists', 'missing'] as const

/** The record attributes that can be the left-hand side of a condition, in addition to JSON fields. */
const RECORD_SUBJECTS = ['key', 'value', 'header', 'partition', 'offset', 'time'] as const

export function suggest(
  text: string,
  samples: Samples,
  { offersNewestSearch = true }: { readonly offersNewestSearch?: boolean } = {},
): readonly SuggestionGroup[] {
  const inputText = text.trim()
  if (inputText === '') return []
  const draft = parseCondition(inputText)
  const scopes: readonly SearchScope[] = offersNewestSearch ? ['newest', 'all'] : ['all']
  const groups = [...searchGroups(inputText, draft, scopes), ...fieldGroups(inputText, draft, samples)]
  return groups.filter(({ suggestions }) => suggestions.length > 0)
}

/**
 * Returns the search text. The user can quote text that looks like a condition, such as `"a = b"`. Only in that case
 * are the quotation marks removed.
 */
function extractSearchText(inputText: string): string {
  const unquotedText = /^"(.+)"$/s.exec(inputText)?.[1]
  return unquotedText !== undefined && parseCondition(unquotedText) !== null ? unquotedText : inputText
}

function searchGroups(
  inputText: string,
  draft: ConditionDraft | null,
  scopes: readonly SearchScope[],
): readonly SuggestionGroup[] {
  const searchSuggestions = (condition: Condition) =>
    scopes.map((scope): Suggestion => ({ type: 'search', condition, scope }))
  const text = extractSearchText(inputText)
  const textSearchGroup = {
    title: `Text “${shorten(text)}” in key, value and headers`,
    suggestions: searchSuggestions(textCondition(text)),
  }
  if (draft === null) return [textSearchGroup]
  if (!isComplete(draft)) return []
  const conditionGroup = {
    title: `Records with ${shorten(inputText)}`,
    suggestions: searchSuggestions(draft),
  }
  return draft.target.type === 'any'
    ? [conditionGroup]
    : [conditionGroup, { ...textSearchGroup, suggestions: textSearchGroup.suggestions.slice(0, 1) }]
}

function fieldGroups(
  inputText: string,
  draft: ConditionDraft | null,
  samples: Samples,
): readonly SuggestionGroup[] {
  const title = `Field values in ${samples.recordCount} sampled records`
  if (draft !== null) {
    const subject = subjectText(draft.target)
    const field = samples.fields.find(({ path }) => pathText(path) === subject)
    const canSuggestValues = draft.operator === 'equals' && field !== undefined
    return canSuggestValues ? [{ title, suggestions: valueSuggestions(field, samples, draft) }] : []
  }
  const subject = inputText.toLowerCase()
  const recordAttributes = RECORD_SUBJECTS.filter((name) => name.startsWith(subject))
  const fields = matchingFields(subject, samples)
  const [bestField, ...otherFields] = fields
  return [
    {
      title,
      suggestions:
        bestField === undefined
          ? []
          : [
              ...valueSuggestions(bestField, samples),
              ...comparisonSuggestions(pathText(bestField.path)),
              ...otherFields.map(({ path }) => completion(pathText(path))),
            ],
    },
    { title: 'Record', suggestions: recordAttributes.map(completion) },
  ]
}

/** Returns the fields whose names start with the text, and then the fields whose names contain it. */
function matchingFields(subject: string, { fields }: Samples): readonly FieldSample[] {
  const rank = ({ path }: FieldSample) => {
    const text = pathText(path).toLowerCase()
    if (text.startsWith(subject) || path.at(-1)?.toLowerCase().startsWith(subject)) return 0
    return text.includes(subject) ? 1 : 2
  }
  return fields
    .filter((field) => rank(field) < 2)
    .sort((left, right) => rank(left) - rank(right))
    .slice(0, MAX_FIELDS)
}

function valueSuggestions(
  { path, values }: FieldSample,
  samples: Samples,
  draft?: ConditionDraft,
): readonly Suggestion[] {
  const prefix = draft?.value.toLowerCase() ?? ''
  return values
    .filter(({ text }) => text.toLowerCase().startsWith(prefix) && text !== draft?.value)
    .slice(0, MAX_VALUES)
    .map(({ text, count }) => ({
      type: 'value',
      condition: {
        target: { type: 'field', path: [...path] },
        operator: 'equals',
        value: text,
        isNegated: draft?.isNegated ?? false,
      },
      frequency: count / Math.max(1, samples.recordCount),
    }))
}

function comparisonSuggestions(subject: string): readonly Suggestion[] {
  return COMPARISONS.map((comparison, index) => ({
    type: 'complete',
    label: index === 0 ? `${subject} ${comparison}` : comparison,
    text: `${subject} ${comparison}${comparison === 'exists' || comparison === 'missing' ? '' : ' '}`,
  }))
}

function completion(subject: string): Suggestion {
  return { type: 'complete', label: subject, text: subject === 'header' ? 'header ' : `${subject} = ` }
}

function shorten(text: string): string {
  return text.length > 40 ? `${text.slice(0, 39)}…` : text
}
