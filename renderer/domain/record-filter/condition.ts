/**
 * Parses and formats the conditions of the filter field, and converts them to record filters for the back end.
 * Examples:
 *
 * `totalCents >= 100`, `header source != test`, `key = c-1`, `voucher exists`, `note ~ ^A`. The left-hand side is
 * called the target. A condition without a target searches the text of key, value and headers: `staff-40`, `!=
 * staff-40`, `~ staff-\d+`.
 */
import { z } from 'zod'
import { FilterOperator, FilterTarget, type RecordFilter } from '#contract/messages'
import type { TimeZone } from '../../lib/format-time.ts'
import { parseTime } from '../parse-time.ts'

export const Condition = z.object({
  target: FilterTarget,
  operator: FilterOperator,
  /** The value as the user entered it. A time such as `2 h ago` is converted when the scan starts. */
  value: z.string().max(10_000),
  isNegated: z.boolean(),
})
export type Condition = z.infer<typeof Condition>

type Comparison = Pick<Condition, 'operator' | 'isNegated'>

/**
 * The comparisons that are written as symbols. The user can type any symbol in `forms`; the UI displays the first one.
 * Longer symbols come first, so that `!=` is not parsed as `=`.
 */
const SYMBOL_COMPARISONS: readonly { readonly forms: readonly string[]; readonly comparison: Comparison }[] =
  [
    { forms: ['≠', '!='], comparison: { operator: 'equals', isNegated: true } },
    { forms: ['≥', '>='], comparison: { operator: 'atLeast', isNegated: false } },
    { forms: ['≤', '<='], comparison: { operator: 'atMost', isNegated: false } },
    { forms: ['!~'], comparison: { operator: 'matches', isNegated: true } },
    { forms: ['~'], comparison: { operator: 'matches', isNegated: false } },
    { forms: ['='], comparison: { operator: 'equals', isNegated: false } },
    { forms: ['>'], comparison: { operator: 'greater', isNegated: false } },
    { forms: ['<'], comparison: { operator: 'less', isNegated: false } },
  ]

/** The comparisons that are written as words. Only `contains` is followed by a value. */
const COMPARISONS_BY_WORD: Readonly<Record<string, Comparison>> = {
  exists: { operator: 'exists', isNegated: false },
  missing: { operator: 'exists', isNegated: true },
  contains: { operator: 'contains', isNegated: false },
}

/**
 * Names that refer to parts of the record. To refer to a JSON field with such a name, add the prefix `value.`, as in
 * `value.key`.
 */
const RESERVED_NAMES = new Set(['key', 'value', 'partition', 'offset', 'time', 'header'])

const TARGET_PATTERN = String.raw`(?:header\s+)?(?:"(?:[^"\\]|\\.)*"|[^\s"=!<>~≠≥≤:{}]+)+`
const SYMBOL_COMPARISON_PATTERN = new RegExp(
  String.raw`^(${TARGET_PATTERN})\s*(!=|≠|>=|≥|<=|≤|!~|~|=|>|<)\s*([^]*)$`,
)
const WORD_COMPARISON_PATTERN = new RegExp(
  String.raw`^(${TARGET_PATTERN})\s+(exists|missing|contains)(?:\s+([^]*))?$`,
)
const TEXT_SEARCH_PATTERN = /^(!=|≠|!~|~)\s*([^]+)$/

/** A condition that the user is still typing. Its value may be empty. */
export interface ConditionDraft extends Comparison {
  readonly target: FilterTarget
  readonly value: string
}

/** Parses text that contains a comparison operator, with or without a target. Returns null for any other text. */
export function parseCondition(text: string): ConditionDraft | null {
  const trimmedText = text.trim()
  const [, wordTargetText, operatorWord, rest = ''] = WORD_COMPARISON_PATTERN.exec(trimmedText) ?? []
  if (wordTargetText !== undefined && operatorWord !== undefined) {
    const target = parseTarget(wordTargetText)
    const comparison = COMPARISONS_BY_WORD[operatorWord]
    if (target === null || comparison === undefined) return null
    return { target, ...comparison, value: comparison.operator === 'exists' ? '' : unquote(rest) }
  }
  const [, symbolTargetText, symbol = '', value = ''] = SYMBOL_COMPARISON_PATTERN.exec(trimmedText) ?? []
  if (symbolTargetText !== undefined) {
    const target = parseTarget(symbolTargetText)
    return target === null ? null : { target, ...comparisonForSymbol(symbol), value: unquote(value) }
  }
  const [, textSymbol, searchTerm = ''] = TEXT_SEARCH_PATTERN.exec(trimmedText) ?? []
  if (textSymbol === undefined) return null
  const comparison = comparisonForSymbol(textSymbol)
  const operator = comparison.operator === 'equals' ? 'contains' : comparison.operator
  return { target: { type: 'any' }, operator, isNegated: comparison.isNegated, value: unquote(searchTerm) }
}

export function isComplete({ operator, value }: ConditionDraft): boolean {
  return operator === 'exists' || value !== ''
}

/** Returns a condition that searches the key, value and headers for `text`. */
export function textCondition(text: string): Condition {
  return { target: { type: 'any' }, operator: 'contains', value: text, isNegated: false }
}

export function fieldCondition(path: readonly string[], value: string, isNegated = false): Condition {
  return { target: { type: 'field', path: [...path] }, operator: 'equals', value, isNegated }
}

/** Whether the condition is a text search. The UI highlights the matches of a text search in the rows. */
export function isTextSearch({ target, isNegated }: Condition): boolean {
  return target.type === 'any' && !isNegated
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
    default:
      return target.type
  }
}

/** Returns the path as text, such as `lines.0.sku`. Names with special characters are in quotation marks. */
export function pathText(path: readonly string[]): string {
  const text = path.map(quoteIfNeeded).join('.')
  return RESERVED_NAMES.has(path[0] ?? '') ? `value.${text}` : text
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

/** Formats a condition as text that `parseCondition` can parse. */
export function conditionText(condition: Condition): string {
  const parts = [targetText(condition.target), comparisonText(condition), condition.value]
  const text = parts.filter((part) => part !== '').join(' ')
  const isPlainTextSearch = isTextSearch(condition) && condition.operator === 'contains'
  return isPlainTextSearch && parseCondition(text) !== null ? `"${text}"` : text
}

/** Converts a condition to a record filter. Returns an error message if the condition is invalid. */
export function toRecordFilter(
  { target, operator, value, isNegated }: Condition,
  context: { readonly isCaseSensitive: boolean; readonly timeZone: TimeZone; readonly nowMs: number },
): RecordFilter | string {
  // Key equality is always case-sensitive: `a` and `A` are different keys, and can be in different partitions.
  const isKeyEquality = target.type === 'key' && operator === 'equals'
  const filter = {
    target,
    operator,
    value,
    isNegated,
    isCaseSensitive: isKeyEquality || context.isCaseSensitive,
  }
  if (target.type === 'time' && operator !== 'exists') {
    const timestampMs = parseTime(value, context)
    return timestampMs === null
      ? `“${value}” is not a time. Enter 14:30, yesterday, 2 h ago, or 2026-03-01 09:15.`
      : { ...filter, value: String(timestampMs) }
  }
  if ((target.type === 'partition' || target.type === 'offset') && !/^\d{1,19}$/.test(value)) {
    return `“${value}” is not a number. Example: ${target.type} ${comparisonText({ target, operator, isNegated })} 12.`
  }
  return operator === 'matches' ? (validateRegex(value) ?? filter) : filter
}

function validateRegex(source: string): string | null {
  try {
    RegExp(source, 'u')
    return null
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Invalid regular expression: /, '') : ''
    return `The regular expression is invalid: ${reason}`
  }
}

function parseTarget(text: string): FilterTarget | null {
  const [, header] = /^headers?[\s.]+([^]+)$/.exec(text) ?? []
  if (header !== undefined) return { type: 'header', name: unquote(header) }
  switch (text) {
    case 'key':
    case 'value':
    case 'partition':
    case 'offset':
    case 'time':
      return { type: text }
    default: {
      const path = parsePath(text)
      const names = path[0] === 'value' && path.length > 1 ? path.slice(1) : path
      return names.length === 0 || names.includes('') ? null : { type: 'field', path: names }
    }
  }
}

function parsePath(text: string): string[] {
  const segments = text
    .replaceAll(/\[(\d+)\]/g, '.$1')
    .match(/(?:"(?:[^"\\]|\\.)*"|[^."])+|(?<=[.])(?=[.]|$)|^(?=[.])/g)
  return (segments ?? []).map(unquote)
}

function quoteIfNeeded(name: string): string {
  return /^[\w$@/-]+$/.test(name) ? name : JSON.stringify(name)
}

function unquote(text: string): string {
  if (!/^".*"$/s.test(text) || text.length < 2) return text
  try {
    return String(JSON.parse(text))
  } catch {
    return text.slice(1, -1) // a regular expression can have a single backslash, which is not valid JSON
  }
}

function comparisonForSymbol(symbol: string): Comparison {
  return (
    SYMBOL_COMPARISONS.find(({ forms }) => forms.includes(symbol))?.comparison ?? {
      operator: 'equals',
      isNegated: false,
    }
  )
}

function isSameComparison(left: Comparison, right: Comparison): boolean {
  return left.operator === right.operator && left.isNegated === right.isNegated
}
