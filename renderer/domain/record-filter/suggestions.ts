/** Creates suggestions for the text that the user has typed into the filter field. */

import { type Comparison, type Condition, MAX_VALUE_LENGTH } from '#contract/types/condition'
import {
  type ConditionDraft,
  conditionText,
  fieldCondition,
  isComplete,
  parseCondition,
  pathText,
  targetText,
  toRecordFilter,
} from '#logic/filter/condition'
import { compileFieldPredicate } from '#logic/filter/field-path'
import { parseExpression, toTextSearch, withTypedText } from '#logic/filter/parse-expression'
import type { TimeContext } from '#logic/filter/parse-time'
import type { FieldSample, FieldSamples } from '#logic/records/field-samples'

/** Whether a search reads only the newest records or the whole selected offset range. */
export type SearchScope = 'newest' | 'all'

export type Suggestion =
  /** Adds conditions and starts the search. */
  | { readonly type: 'search'; readonly conditions: readonly Condition[]; readonly scope: SearchScope }
  /** Suggests a field value. `frequency` is the fraction of the sampled records that the condition finds. */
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
const RECORD_ATTRIBUTES = ['key', 'value', 'header', 'partition', 'offset', 'time'] as const

export interface SuggestionOptions {
  readonly offersNewestSearch?: boolean
  readonly isCaseSensitive?: boolean
  readonly timeZone?: TimeContext['timeZone']
}

/** The first suggestion is what Enter does, so it is always the typed text, and never a value that the records suggest. */
export function createSuggestionGroups(
  text: string,
  samples: FieldSamples,
  { offersNewestSearch = true, isCaseSensitive = false, timeZone = 'UTC' }: SuggestionOptions = {},
): readonly SuggestionGroup[] {
  const inputText = text.trim()
  if (inputText === '') return []
  const conditionsText = replaceFieldColon(inputText, samples)
  const typedDraft = parseCondition(conditionsText)
  const draft = typedDraft && withFullPath(typedDraft, samples)
  const scopes: readonly SearchScope[] = offersNewestSearch ? ['newest', 'all'] : ['all']
  const isText = inputText.length > MAX_VALUE_LENGTH || isBase64(inputText, samples)
  const searches = searchGroups(inputText, isText ? null : conditionsText, { scopes, samples })
  const groups = [
    ...(draft !== null && isShownText(inputText, draft, samples)
      ? [...searchGroups(inputText, null, { scopes, samples }), ...(isText ? [] : searches.slice(0, 1))]
      : searches),
    ...fieldGroups(inputText, draft, {
      ...samples,
      context: { isCaseSensitive, timeZone, nowMs: Date.now() },
    }),
  ]
  return groups.filter(({ suggestions }) => suggestions.length > 0)
}

/** Quotation marks tell `""` from no value, and `"null"` from null. */
export function showValue({ value, isText }: Pick<Condition, 'value' | 'isText'>): string {
  return isText ? `"${value}"` : value
}

/** True if a loaded record contains the text, such as `id=7` in a URL, and none satisfies it as a condition on a field. */
function isShownText(text: string, draft: ConditionDraft, { texts }: FieldSamples): boolean {
  const { target, operator, value } = draft
  if (target.type === 'any' || (value === '' && operator !== 'exists')) return false
  const jsonText = JSON.stringify(text).slice(1, -1)
  if (!texts.some((sample) => sample.includes(text) || sample.includes(jsonText))) return false
  if (target.type === 'key') return !texts.includes(value)
  if (target.type !== 'field' || operator === 'matches') return true
  const { inDocument } = compileFieldPredicate(target.path, { ...draft, isCaseSensitive: false })
  return !texts.some((sample) => inDocument(sample))
}

/** The padding of Base64 looks like a condition without its value, but no record has such a field. */
function isBase64(text: string, { fields }: FieldSamples): boolean {
  const [, name] = /^([\w+/-]+)={1,2}$/.exec(text) ?? []
  const names: readonly string[] = [
    ...RECORD_ATTRIBUTES,
    ...fields.flatMap(({ path }) => [pathText(path), ...path.slice(-1)]),
  ]
  return name !== undefined && !names.includes(name)
}

/** Turns `status:paid` into `status = paid` if the records have such a field, unless they have texts such as `status:7`. */
function replaceFieldColon(text: string, samples: FieldSamples): string {
  const { fields, texts } = samples
  const [, name = '', value] = /^([^\s:]+):(?!\/)([^]*)$/.exec(text) ?? []
  const isField =
    fields.some(({ path }) => pathText(path).toLowerCase() === name.toLowerCase()) ||
    findColumnPath([name], samples) !== null
  return isField && !texts.some((sample) => sample.includes(`${name}:`)) ? `${name} = ${value}` : text
}

/** The column of a nested field shows only its last name, so a condition may do the same. */
function withFullPath<Part extends Pick<Comparison, 'target' | 'operator'>>(
  part: Part,
  samples: FieldSamples,
): Part {
  const path = part.target.type === 'field' ? findColumnPath(part.target.path, samples) : null
  if (path === null) return part
  // An XML element with attributes has its text in `value`.
  const hasField = (each: string[]) => samples.fields.some((field) => pathText(field.path) === pathText(each))
  const meansText = part.operator !== 'exists' && !hasField(path) && hasField([...path, 'value'])
  return { ...part, target: { type: 'field', path: meansText ? [...path, 'value'] : path } }
}

/** Returns the path of the only field whose path ends like the typed one, unless the typed path already leads to a field. */
function findColumnPath(typedPath: readonly string[], { fields, documents }: FieldSamples): string[] | null {
  const name = typedPath.join('.').toLowerCase()
  const paths = fields.flatMap(({ path }) =>
    path
      .map((_, index) => path.slice(0, index + 1))
      .filter((start) => start.some((_, index) => start.slice(index).join('.').toLowerCase() === name)),
  )
  const [path] = paths
  if (path === undefined || new Set(paths.map(pathText)).size > 1) return null
  const exists = { operator: 'exists', value: '', isCaseSensitive: false } as const
  const { inDocument } = compileFieldPredicate(typedPath, exists)
  return documents.some((text) => inDocument(text)) ? null : path
}

function searchGroups(
  inputText: string,
  conditionsText: string | null,
  { scopes, samples }: { readonly scopes: readonly SearchScope[]; readonly samples: FieldSamples },
): readonly SuggestionGroup[] {
  const searchSuggestions = (conditions: readonly Condition[]) =>
    scopes.map((scope): Suggestion => ({ type: 'search', conditions, scope }))
  const textSearch = toTextSearch(inputText)
  const textSearchGroup = {
    title: `Text “${shorten(textSearch.value)}” in key, value and headers`,
    suggestions: searchSuggestions([textSearch]),
  }
  if (conditionsText === null) return [textSearchGroup]
  const parsed = parseExpression(conditionsText)
  if (parsed === null) return [textSearchGroup]
  if (typeof parsed === 'string')
    return [
      {
        title: parsed,
        suggestions: [{ type: 'complete', label: 'Edit the condition', text: inputText }],
      },
    ]
  const conditions = parsed.map((condition) => ({
    ...withFullPath(condition, samples),
    ...(condition.or && { or: condition.or.map((part) => withFullPath(part, samples)) }),
  }))
  const conditionGroup = {
    title: `Records with ${shorten(conditions.length === 1 ? conditions.map(conditionText).join('') : conditionsText)}`,
    suggestions: searchSuggestions(withTypedText(conditions, inputText)),
  }
  return conditions[0]?.target.type === 'any'
    ? [conditionGroup]
    : [conditionGroup, { ...textSearchGroup, suggestions: textSearchGroup.suggestions.slice(0, 1) }]
}

/** The samples, and how a search compares them. */
interface Searchable extends FieldSamples {
  readonly context: Parameters<typeof toRecordFilter>[1]
}

function fieldGroups(
  inputText: string,
  draft: ConditionDraft | null,
  samples: Searchable,
): readonly SuggestionGroup[] {
  const title = `Field values in ${samples.documents.length} sampled records`
  if (draft !== null) {
    const targetName = targetText(draft.target)
    const field = samples.fields.find(({ path }) => pathText(path) === targetName)
    const canSuggestValues = draft.operator === 'equals' && field !== undefined
    return canSuggestValues ? [{ title, suggestions: valueSuggestions(field, samples, draft) }] : []
  }
  const targetName = inputText.toLowerCase()
  const recordAttributes = RECORD_ATTRIBUTES.filter((name) => name.startsWith(targetName))
  const fields = matchingFields(targetName, samples)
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
              ...otherFields.map(({ path }) => createCompletion(pathText(path))),
            ],
    },
    { title: 'Record', suggestions: recordAttributes.map(createCompletion) },
  ]
}

/** Returns the fields whose names start with `targetName`, followed by the fields whose names contain it. */
function matchingFields(targetName: string, { fields }: FieldSamples): readonly FieldSample[] {
  const rank = ({ path }: FieldSample) => {
    const text = pathText(path).toLowerCase()
    if (text.startsWith(targetName) || path.at(-1)?.toLowerCase().startsWith(targetName)) return 0
    return text.includes(targetName) ? 1 : 2
  }
  return fields
    .filter((field) => rank(field) < 2)
    .sort((left, right) => rank(left) - rank(right))
    .slice(0, MAX_FIELDS)
}

function valueSuggestions(
  { path, values }: FieldSample,
  samples: Searchable,
  draft?: ConditionDraft,
): readonly Suggestion[] {
  const prefix = draft?.value.toLowerCase() ?? ''
  const typedValue = draft !== undefined && isComplete(draft) ? draft.value : null
  return values
    .filter(({ text }) => text.toLowerCase().startsWith(prefix) && text !== typedValue)
    .slice(0, MAX_VALUES)
    .map(({ text, isString }) => {
      const condition = { ...fieldCondition(path, text, isString), isNegated: draft?.isNegated ?? false }
      return { type: 'value', condition, frequency: measureFrequency(path, condition, samples) }
    })
}

/** Counts as the search will: it also finds other letter cases, equal numbers and times, and each item of a list. */
function measureFrequency(
  path: readonly string[],
  condition: Condition,
  { documents, context }: Searchable,
): number {
  const filter = toRecordFilter(condition, context)
  if (typeof filter === 'string') return 0
  const { inDocument } = compileFieldPredicate(path, filter)
  const matches = documents.filter((text) => (inDocument(text) === true) !== filter.isNegated)
  return matches.length / Math.max(1, documents.length)
}

function comparisonSuggestions(targetName: string): readonly Suggestion[] {
  return COMPARISONS.map((comparison, index) => ({
    type: 'complete',
    label: index === 0 ? `${targetName} ${comparison}` : comparison,
    text: `${targetName} ${comparison}${comparison === 'exists' || comparison === 'missing' ? '' : ' '}`,
  }))
}

function createCompletion(targetName: string): Suggestion {
  return {
    type: 'complete',
    label: targetName,
    text: targetName === 'header' ? 'header ' : `${targetName} = `,
  }
}

function shorten(text: string): string {
  return text.length > 40 ? `${text.slice(0, 39)}…` : text
}
