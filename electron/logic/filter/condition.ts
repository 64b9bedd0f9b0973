/**
 * Parses and formats the conditions of the filter field, and converts them to record filters for the back end.
 * Examples:
 *
 * `totalCents >= 100`, `header source != test`, `key = c-1`, `voucher exists`, `note ~ ^A`. The left-hand side is
 * called the target. A condition without a target searches the text of key, value and headers: `staff-40`, `!=
 * staff-40`, `~ staff-\d+`.
 */

import { ANY_CHILD } from '#broker/data'
import { type Comparison, type Condition, MAX_VALUE_LENGTH } from '#contract/types/condition'
import { createSearchFilter, type FilterTarget, type RecordFilter } from '#contract/types/record-filter'
import { JSON_NUMBER_PATTERN, listNumbers } from './compare-values.ts'
import { type ComparedTimeContext, findStartText, isWholeDay, parseComparedTime } from './compared-time.ts'
import { ORDERING_OPERATORS } from './field-path.ts'
import { parseTime } from './parse-time.ts'
import { parseDay, parseTimeValue } from './time-value.ts'

type Operation = Pick<Condition, 'operator' | 'isNegated'>

/**
 * The comparisons that are written as symbols. The user can type any symbol in `forms`; the UI displays the first one.
 * Longer symbols come first, so that `!=` is not parsed as `=`.
 */
const SYMBOL_COMPARISONS: readonly { readonly forms: readonly string[]; readonly comparison: Operation }[] = [
  { forms: ['≠', '!=', '!==', '<>'], comparison: { operator: 'equals', isNegated: true } },
  { forms: ['≥', '>='], comparison: { operator: 'atLeast', isNegated: false } },
  { forms: ['≤', '<='], comparison: { operator: 'atMost', isNegated: false } },
  { forms: ['!~'], comparison: { operator: 'matches', isNegated: true } },
  { forms: ['~'], comparison: { operator: 'matches', isNegated: false } },
  { forms: ['=', '==', '==='], comparison: { operator: 'equals', isNegated: false } },
  { forms: ['>'], comparison: { operator: 'greater', isNegated: false } },
  { forms: ['<'], comparison: { operator: 'less', isNegated: false } },
]

/** The comparisons that are written as words. Only `contains` is followed by a value. */
const COMPARISONS_BY_WORD: Readonly<Record<string, Operation>> = {
  exists: { operator: 'exists', isNegated: false },
  missing: { operator: 'exists', isNegated: true },
  contains: { operator: 'contains', isNegated: false },
}

/**
 * Names that refer to parts of the record. To refer to a JSON field with such a name, add the prefix `value.`, as in
 * `value.key`.
 */
const RESERVED_NAMES = new Set([
  'key',
  'value',
  'partition',
  'offset',
  'time',
  'header',
  'headers',
  '_partition',
  '_offset',
  '_timestamp',
])

/** SQL's names for the parts of a record. */
export const EXPLICIT_NAMES = { partition: '_partition', offset: '_offset', time: '_timestamp' } as const

/** A repetition takes one quoted name or one character, so a target can be split in only one way. */
const TARGET_PATTERN = String.raw`(?:header\s+)?(?:"(?:[^"\\]|\\.)*"|[^\s"=!<>~\u2260\u2265\u2264:{}])+`
const SYMBOL_COMPARISON_PATTERN = new RegExp(
  String.raw`^(${TARGET_PATTERN})\s*(!==?|<>|\u2260|>=|\u2265|<=|\u2264|!~|~|={1,3}|>|<)\s*(?!\s)([^]*)$`,
)
const WORD_COMPARISON_PATTERN = new RegExp(
  String.raw`^(${TARGET_PATTERN})\s+(exists|missing|contains)(?:\s+(?!\s)([^]*))?$`,
  'i',
)
/** `key:c-1`, as in other tools. Any other text with a colon is more likely a URN or a time than a field. */
const COLON_PATTERN =
  /^(key|value|partition|offset|headers?[\s.]+(?:[^\s.:=!<>~][^\s:=!<>~]*|\.)):(?![=/])\s*(?!\s)([^]*)$/i
const TEXT_SEARCH_PATTERN = /^(!=|≠|!~|~)\s*(\S[^]*)$/

/** A condition that the user is still typing. Its value may be empty. */
export interface ConditionDraft extends Operation {
  readonly target: FilterTarget
  readonly value: string
  readonly isText?: boolean | undefined
}

/** Parses text that contains a comparison operator, with or without a target. Returns null for any other text. */
export function parseCondition(text: string): ConditionDraft | null {
  const trimmedText = text.trim()
  const [, colonTargetText, colonValue = ''] = COLON_PATTERN.exec(trimmedText) ?? []
  const colonTarget =
    colonTargetText === undefined
      ? null
      : parseTarget(colonTargetText.replace(/^\w+/, (word) => word.toLowerCase()))
  if (colonTarget !== null) {
    const operator = colonTarget.type === 'value' ? 'contains' : 'equals'
    return { target: colonTarget, operator, isNegated: false, ...parseValue(colonValue) }
  }
  const [, wordTargetText, operatorWord, rest = ''] = WORD_COMPARISON_PATTERN.exec(trimmedText) ?? []
  if (wordTargetText !== undefined && operatorWord !== undefined) {
    const target = parseTarget(wordTargetText)
    const comparison = COMPARISONS_BY_WORD[operatorWord.toLowerCase()]
    if (target === null || comparison === undefined) return null
    return { target, ...comparison, value: comparison.operator === 'exists' ? '' : unquote(rest) }
  }
  const [, symbolTargetText, symbol = '', value = ''] = SYMBOL_COMPARISON_PATTERN.exec(trimmedText) ?? []
  if (symbolTargetText !== undefined) {
    const target = parseTarget(symbolTargetText)
    return target === null ? null : { target, ...comparisonForSymbol(symbol), ...parseValue(value) }
  }
  const [, textSymbol, searchTerm = ''] = TEXT_SEARCH_PATTERN.exec(trimmedText) ?? []
  if (textSymbol === undefined) return null
  const comparison = comparisonForSymbol(textSymbol)
  const operator = comparison.operator === 'equals' ? 'contains' : comparison.operator
  return { target: { type: 'any' }, operator, isNegated: comparison.isNegated, value: unquote(searchTerm) }
}

/** Returns the comparison of a condition, followed by its alternatives. */
export function alternativesOf({ or = [], ...comparison }: Condition): readonly Comparison[] {
  return [comparison, ...or]
}

/** False while the comparison lacks its value. `""` is a value. */
export function isComplete({ operator, value, isText }: ConditionDraft): boolean {
  return operator === 'exists' || value !== '' || isText === true
}

/** Returns a condition that searches the key, value and headers for `text`, or for the start of a very long one. */
export function textCondition(text: string): Condition {
  const value = text.slice(0, MAX_VALUE_LENGTH)
  return { target: { type: 'any' }, operator: 'contains', value, isNegated: false }
}

/** Returns a condition that compares a field of the value with `value`. `isString` is true if the field is a JSON string. */
export function fieldCondition(path: readonly string[], value: string, isString = false): Condition {
  const target = { type: 'field', path: [...path] } satisfies FilterTarget
  return { target, operator: 'equals', isNegated: false, ...toValue(value, isString) }
}

/** Reads the value of a comparison, which can be in quotation marks. */
export function parseValue(text: string): Pick<Comparison, 'value' | 'isText'> {
  const value = unquote(text)
  return toValue(value, value !== text)
}

/** Only a text that looks like another type, or like no value, needs the mark. */
function toValue(value: string, isText: boolean): Pick<Comparison, 'value' | 'isText'> {
  return isText &&
    (JSON_NUMBER_PATTERN.test(value) || listNumbers(value).length > 1 || value === 'null' || value === '')
    ? { value, isText }
    : { value }
}

/** Whether the condition is a text search. The UI highlights the matches of a text search in the rows. */
export function isTextSearch({ target, isNegated, or }: Condition): boolean {
  return target.type === 'any' && !isNegated && or === undefined
}

/** Returns the left-hand side of a condition in the form that the user types; empty for a text search. */
export function targetText(target: FilterTarget): string {
  switch (target.type) {
    case 'any':
      return ''
    case 'header':
      return `header ${quoteIfNeeded(target.name)}`
    case 'field':
      return pathText(target.path)
    case 'keyField':
      return `key.${target.path.map(quoteIfNeeded).join('.')}`
    case 'partition':
    case 'offset':
    case 'time':
      return target.isExplicit ? EXPLICIT_NAMES[target.type] : target.type
    default:
      return target.type
  }
}

/** Returns the path as text, such as `lines.0.sku`. Names with special characters are in quotation marks. */
export function pathText(path: readonly string[]): string {
  const text = path.map(quoteIfNeeded).join('.')
  return RESERVED_NAMES.has(path[0] ?? '') || path[0] === '$' ? `value.${text}` : text
}

/** Returns the symbol or word of the comparison; empty for a plain text search. */
export function comparisonText({ target, operator, isNegated }: Omit<ConditionDraft, 'value'>): string {
  if (operator === 'contains' && target.type === 'any') return isNegated ? '≠' : ''
  const word = Object.entries(COMPARISONS_BY_WORD).find(([, comparison]) =>
    isSameComparison(comparison, { operator, isNegated }),
  )?.[0]
  return (
    word ??
    SYMBOL_COMPARISONS.find(({ comparison }) => isSameComparison(comparison, { operator, isNegated }))
      ?.forms[0] ??
    '='
  )
}

/** Matches a value that would be parsed differently without quotation marks. */
const AMBIGUOUS_VALUE = /\s(?:or|and)\s|\|\||&&|^[\s"'=]|\s$|[\r\n]/i

/** Formats a condition as text that `parseExpression` can parse. */
export function conditionText(condition: Condition): string {
  if (isTextSearch(condition) && condition.operator === 'contains')
    return parseCondition(condition.value) === null ? condition.value : `"${condition.value}"`
  return alternativesOf(condition)
    .map((comparison) => {
      const { target, value, isText } = comparison
      const valueText = isText || AMBIGUOUS_VALUE.test(value) ? JSON.stringify(value) : value
      return [targetText(target), comparisonText(comparison), valueText]
        .filter((part) => part !== '')
        .join(' ')
    })
    .join(' or ')
}

const NUMBER_WITH_COMMA = /^-?\d[\d.]*,[\d.,]*\d$/

/** What is meant as a time. As a text, it would have an order without any sense. */
const LIKE_A_TIME =
  /\sago$|^(?:today|yesterday|tomorrow)\b|^\d{4}-\d\d?-\d\d?(?:$|[ TZ]|[+-]\d\d:)|^\d\d?[./]\d\d?[./]\d{4}(?:$|\s)/i

interface FilterContext extends ComparedTimeContext {
  readonly isCaseSensitive: boolean
}

/** Converts conditions that a record must all satisfy. An invalid one gives an error message in its place. */
export function toRecordFilters(
  conditions: readonly Condition[],
  context: FilterContext,
): (RecordFilter | string)[] {
  const startText = findStartText(conditions)
  return conditions.map((condition) => toRecordFilter(condition, { ...context, startText }))
}

/** Converts a condition to a record filter. Returns an error message if the condition is invalid. */
export function toRecordFilter(condition: Condition, context: FilterContext): RecordFilter | string {
  const filter = toComparisonFilter(condition, context)
  const { target, typedText = '' } = condition
  // A line of a log can start with `time=` or `offset=`, and an id with `partition:7:`.
  if (
    typeof filter === 'string' &&
    !('path' in target) &&
    /^(?:\w+=\S+\s+\w+=|(?:partition|offset)[:=]\w+[:/|#-]\S*[a-z:/])/i.test(typedText)
  )
    return createSearchFilter(typedText, context.isCaseSensitive)
  if (typeof filter === 'string') return filter
  if (condition.or === undefined) return withShownForms(filter, context)
  const alternatives = condition.or.map((comparison) => toComparisonFilter(comparison, context))
  const problem = alternatives.find((alternative) => typeof alternative === 'string')
  return problem ?? { ...filter, or: alternatives.filter((alternative) => typeof alternative !== 'string') }
}

/** Lets a text search find what the table and the inspector show in another form than the record has. */
function withShownForms(filter: RecordFilter, context: FilterContext): RecordFilter {
  const { target, operator, isNegated, value } = filter
  if (target.type !== 'any' || operator !== 'contains' || isNegated) return filter
  // A header, or a field in the tree.
  const [, name, rest = ''] = /^([\w.@-]{1,100}):(?: |(?="))(\S[^]*)$/.exec(value) ?? []
  if (name !== undefined) {
    const field = { ...filter, value: `"${name}":${rest}`.slice(0, MAX_VALUE_LENGTH) }
    const header = { ...filter, target: { type: 'header', name } as const, value: rest }
    return { ...filter, or: /^["\d-]|^(?:true|false|null)$/.test(rest) ? [header, field] : [header] }
  }
  // The table shows `2026-03-02T09:00:00.5Z` as `2026-03-02 10:00:00.5`.
  const [, second, fraction = ''] = /^(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)(\.\d+)?$/.exec(value) ?? []
  const timeMs = second === undefined ? null : parseTime(second, context)
  if (timeMs === null) return filter
  const utcText = new Date(Number(timeMs)).toISOString().slice(0, -'.000Z'.length) + fraction
  return { ...filter, or: [value.replace(' ', 'T'), utcText].map((text) => ({ ...filter, value: text })) }
}

function toComparisonFilter(
  { target, operator, value, isNegated, isText, typedText }: Comparison,
  context: FilterContext,
): RecordFilter | string {
  // Key equality is always case-sensitive: `a` and `A` are different keys, and can be in different partitions.
  const isKeyEquality = target.type === 'key' && operator === 'equals'
  const isPosition = target.type === 'partition' || target.type === 'offset'
  const filter = {
    target,
    operator,
    value,
    isNegated,
    isCaseSensitive: isKeyEquality || context.isCaseSensitive,
    ...(isText && !isPosition && target.type !== 'time' && { isText }),
    ...(typedText !== undefined && !isNegated && { typedText }),
    ...(operator === 'exists' && 'path' in target && { skipsNull: true }),
  }
  const day = isWholeDay(filter) ? parseDay(value, context) : null
  if (target.type === 'time' && operator !== 'exists') {
    const timestampMs = parseComparedTime(filter, context)
    if (timestampMs === null) return describeInvalidTime(value)
    return { ...filter, value: String(timestampMs), ...(day && { time: day }) }
  }
  const time = comparesTimes({ target, operator }) && !isText ? (day ?? parseTimeValue(value, context)) : null
  if (time !== null) return { ...filter, time }
  if (ORDERING_OPERATORS.has(operator) && LIKE_A_TIME.test(value)) return describeInvalidTime(value)
  const [number, otherNumber] = listNumbers(value)
  const ambiguity = `“${value}” is an ambiguous number. Omit thousands separators, and use a point for decimals.`
  if (isPosition || ORDERING_OPERATORS.has(operator)) {
    if (number !== undefined && otherNumber === undefined && !value.includes(','))
      return { ...filter, value: number }
    if (NUMBER_WITH_COMMA.test(value)) return ambiguity
  } else if (operator === 'equals' && target.type !== 'key' && !isText && number !== undefined)
    return otherNumber === undefined
      ? { ...filter, number }
      : `${ambiguity} For this text, use quotation marks.`

  if (isPosition && !/^\d{1,19}$/.test(value)) {
    return `“${value}” is not a number. Example: ${target.type} ${comparisonText({ target, operator, isNegated })} 12.`
  }
  return operator === 'matches' ? (validateRegex(value) ?? filter) : filter
}

/** Returns true if a value that is a time means an instant in this comparison. An equal key must have equal text. */
export function comparesTimes({
  target: { type },
  operator,
}: Pick<Comparison, 'target' | 'operator'>): boolean {
  if (type === 'partition' || type === 'offset' || type === 'any') return false
  return ORDERING_OPERATORS.has(operator) || (operator === 'equals' && type !== 'key' && type !== 'value')
}

function describeInvalidTime(value: string): string {
  return `“${value}” is not a time. Enter 14:30, yesterday, 2 h ago, or 2026-03-01 09:15.`
}

function validateRegex(source: string): string | null {
  try {
    // Pattern cost: the pattern is only compiled.
    RegExp(source, 'u')
    return null
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Invalid regular expression: /, '') : ''
    return `The regular expression is invalid: ${reason}`
  }
}

/** The start of `/orders?limit=5`, which is a text. A field with such a name needs quotation marks. */
const URL_PATH = /^[^"?/]*\/[^"?]*\?/

function parseTarget(text: string): FilterTarget | null {
  const [, header] = /^headers?[\s.]+([^\s.][^]*|[\s.])$/.exec(text) ?? []
  if (header !== undefined) return { type: 'header', name: unquote(header) }
  switch (text) {
    case 'key':
    case 'value':
    case 'partition':
    case 'offset':
    case 'time':
      return { type: text }
    case '_partition':
      return { type: 'partition', isExplicit: true }
    case '_offset':
      return { type: 'offset', isExplicit: true }
    case '_timestamp':
      return { type: 'time', isExplicit: true }
    default: {
      if (URL_PATH.test(text)) return null
      const path = parsePath(text)
      if (text.startsWith('key.')) return path.includes('') ? null : { type: 'keyField', path: path.slice(1) }
      const names = ['value', '$', ''].includes(path[0] ?? '') && path.length > 1 ? path.slice(1) : path
      return names.length === 0 || names.includes('') ? null : { type: 'field', path: names }
    }
  }
}

function parsePath(text: string): string[] {
  const segments = text
    .replaceAll(/\[(\d+|\*?)\]/g, (_, index: string) => `.${index || ANY_CHILD}`)
    .match(/(?:(?<!\\)"(?:[^"\\]|\\.)*"|[^."])+|(?<=[.])(?=[.]|$)|^(?=[.])/g)
  return (segments ?? []).map(unquote)
}

function quoteIfNeeded(name: string): string {
  return name === ANY_CHILD || /^[\w$@/-]+$/.test(name) ? name : JSON.stringify(name)
}

/** Removes the quotation marks around a value. */
function unquote(text: string): string {
  if (/^'[^']*'$/.test(text)) return text.slice(1, -1)
  if (!/^".*"$/s.test(text) || text.length < 2) return text
  try {
    return String(JSON.parse(text))
  } catch {
    return text.slice(1, -1) // a regular expression can have a single backslash, which is not valid JSON
  }
}

function comparisonForSymbol(symbol: string): Operation {
  return (
    SYMBOL_COMPARISONS.find(({ forms }) => forms.includes(symbol))?.comparison ?? {
      operator: 'equals',
      isNegated: false,
    }
  )
}

function isSameComparison(left: Operation, right: Operation): boolean {
  return left.operator === right.operator && left.isNegated === right.isNegated
}
