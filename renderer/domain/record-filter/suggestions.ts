/** Creates the suggestions for a text in the filter field. */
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

/** The part of the range that a search reads. `newest` reads only the newest records. */
export type SearchScope = 'newest' | 'all'

export type Suggestion =
  /** Adds a condition and starts the search. */
  | { readonly type: 'search'; readonly condition: Condition; readonly scope: SearchScope }
  /** Suggests a field value. `share` is the fraction of the sampled records that have it. */
  | { readonly type: 'value'; readonly condition: Condition; readonly share: number }
  /** Completes the text. The user then enters a value. */
  | { readonly type: 'complete'; readonly label: string; readonly text: string }

export interface SuggestionGroup {
  readonly title: string
  readonly suggestions: readonly Suggestion[]
}

const MAX_FIELDS = 5
const MAX_VALUES = 3

/** The comparisons that are suggested for a field. */
const COMPARISONS = ['≠', '≥', '≤', '~', 'exists', 'missing'] as const

/** Subjects that are not JSON fields. */
const RECORD_SUBJECTS = ['key', 'value', 'header', 'partition', 'offset', 'time'] as const

export function suggest(
  text: string,
  samples: Samples,
  { offersNewestSearch = true }: { readonly offersNewestSearch?: boolean } = {},
): readonly SuggestionGroup[] {
  const typed = text.trim()
  if (typed === '') return []
  const draft = parseCondition(typed)
  const scopes: readonly SearchScope[] = offersNewestSearch ? ['newest', 'all'] : ['all']
  const groups = [...searchGroups(typed, draft, scopes), ...fieldGroups(typed, draft, samples)]
  return groups.filter(({ suggestions }) => suggestions.length > 0)
}

/** Returns the search text. Removes quotation marks that only prevent the text from being parsed as a condition. */
function searchedText(typed: string): string {
  const inner = /^"(.+)"$/s.exec(typed)?.[1]
  return inner !== undefined && parseCondition(inner) !== null ? inner : typed
}

function searchGroups(
  typed: string,
  draft: ConditionDraft | null,
  scopes: readonly SearchScope[],
): readonly SuggestionGroup[] {
  const searchesOf = (condition: Condition) =>
    scopes.map((scope): Suggestion => ({ type: 'search', condition, scope }))
  const text = searchedText(typed)
  const asText = {
    title: `Text “${shorten(text)}” in key, value and headers`,
    suggestions: searchesOf(textCondition(text)),
  }
  if (draft === null) return [asText]
  if (!isComplete(draft)) return []
  const condition = { title: `Records with ${shorten(typed)}`, suggestions: searchesOf(draft) }
  return draft.target.type === 'any'
    ? [condition]
    : [condition, { ...asText, suggestions: asText.suggestions.slice(0, 1) }]
}

function fieldGroups(
  typed: string,
  draft: ConditionDraft | null,
  samples: Samples,
): readonly SuggestionGroup[] {
  const title = `Field, shares from ${samples.recordCount} samples`
  if (draft !== null) {
    const subject = subjectText(draft.target)
    const field = samples.fields.find(({ path }) => pathText(path) === subject)
    const isValue = draft.operator === 'equals' && field !== undefined
    return isValue ? [{ title, suggestions: valuesOf(field, samples, draft) }] : []
  }
  const subject = typed.toLowerCase()
  const names = RECORD_SUBJECTS.filter((name) => name.startsWith(subject))
  const fields = matchingFields(subject, samples)
  const [best, ...others] = fields
  return [
    {
      title,
      suggestions:
        best === undefined
          ? []
          : [
              ...valuesOf(best, samples),
              ...comparisons(pathText(best.path)),
              ...others.map(({ path }) => completion(pathText(path))),
            ],
    },
    { title: 'Record', suggestions: names.map(completion) },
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

function valuesOf(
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
      share: count / Math.max(1, samples.recordCount),
    }))
}

function comparisons(subject: string): readonly Suggestion[] {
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
