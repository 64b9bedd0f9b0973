/**
 * Parses and formats the conditions of the filter field, and converts them to record filters for the back end.
 * Examples:
 *
 * `totalCents >= 100`, `header source != test`, `key = c-1`, `voucher exists`, `note ~ ^A`. The left-hand side is
 * called the subject. A condition without a subject searches the text of key, value and headers: `staff-40`, `!=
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
 * The symbols of each comparison. The user can type any of the forms; the UI displays the first. Longer symbols come
 * first, so that `!=` is not parsed as `=`.
 */
const SYMBOLS: readonly { readonly forms: readonly string[]; readonly test: Comparison }[] = [
  { forms: ['≠', '!='], test: { operator: 'equals', isNegated: true } },
  { forms: ['≥', '>='], test: { operator: 'atLeast', isNegated: false } },
  { forms: ['≤', '<='], test: { operator: 'atMost', isNegated: false } },
  { forms: ['!~'], test: { operator: 'matches', isNegated: true } },
  { forms: ['~'], test: { operator: 'matches', isNegated: false } },
  { forms: ['='], test: { operator: 'equals', isNegated: false } },
  { forms: ['>'], test: { operator: 'greater', isNegated: false } },
  { forms: ['<'], test: { operator: 'less', isNegated: false } },
]

/** The comparisons that are written as words. Only `contains` has a value. */
const WORDS: Readonly<Record<string, Comparison>> = {
  exists: { operator: 'exists', isNegated: false },
  missing: { operator: 'exists', isNegated: true },
  contains: { operator: 'contains', isNegated: false },
}

/** Names that refer to parts of the record. To address a JSON field with such a name, write `value.key`. */
const RESERVED = new Set(['key', 'value', 'partition', 'offset', 'time', 'header'])

const SUBJECT = String.raw`(?:header\s+)?(?:"(?:[^"\\]|\\.)*"|[^\s"=!<>~≠≥≤:{}]+)+`
const COMPARISON = new RegExp(String.raw`^(${SUBJECT})\s*(!=|≠|>=|≥|<=|≤|!~|~|=|>|<)\s*([^]*)$`)
const WORD_COMPARISON = new RegExp(String.raw`^(${SUBJECT})\s+(exists|missing|contains)(?:\s+([^]*))?$`)
const TEXT_COMPARISON = /^(!=|≠|!~|~)\s*([^]+)$/

/** A condition that the user is still typing. Its value may be empty. */
export interface ConditionDraft extends Comparison {
  readonly target: FilterTarget
  readonly value: string
}

/** Parses a condition with a subject or a comparison. Returns null for other text. */
export function parseCondition(text: string): ConditionDraft | null {
  const trimmed = text.trim()
  const [, word, name, rest = ''] = WORD_COMPARISON.exec(trimmed) ?? []
  if (word !== undefined && name !== undefined) {
    const target = parseSubject(word)
    const test = WORDS[name]
    if (target === null || test === undefined) return null
    return { target, ...test, value: test.operator === 'exists' ? '' : unquote(rest) }
  }
  const [, subject, symbol = '', value = ''] = COMPARISON.exec(trimmed) ?? []
  if (subject !== undefined) {
    const target = parseSubject(subject)
    return target === null ? null : { target, ...testOf(symbol), value: unquote(value) }
  }
  const [, textSymbol, searchTerm = ''] = TEXT_COMPARISON.exec(trimmed) ?? []
  if (textSymbol === undefined) return null
  const test = testOf(textSymbol)
  const operator = test.operator === 'equals' ? 'contains' : test.operator
  return { target: { type: 'any' }, operator, isNegated: test.isNegated, value: unquote(searchTerm) }
}

export function isComplete({ operator, value }: ConditionDraft): boolean {
  return operator === 'exists' || value !== ''
}

/** The condition that searches a text in the key, value and headers. */
export function textCondition(text: string): Condition {
  return { target: { type: 'any' }, operator: 'contains', value: text, isNegated: false }
}

export function fieldCondition(path: readonly string[], value: string, isNegated = false): Condition {
  return { target: { type: 'field', path: [...path] }, operator: 'equals', value, isNegated }
}

/** Whether the condition is a text search. Its matches are highlighted in the rows. */
export function isTextSearch({ target, isNegated }: Condition): boolean {
  return target.type === 'any' && !isNegated
}

/** Returns the subject as the user types it; empty for a text search. */
export function subjectText(target: FilterTarget): string {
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
  return RESERVED.has(path[0] ?? '') ? `value.${text}` : text
}

/** Returns the symbol or word of the comparison; empty for a text search. */
export function comparisonText({ target, operator, isNegated }: Omit<ConditionDraft, 'value'>): string {
  if (operator === 'contains' && target.type === 'any') return isNegated ? '≠' : ''
  const word = Object.entries(WORDS).find(([, test]) => isSame(test, { operator, isNegated }))?.[0]
  return word ?? SYMBOLS.find(({ test }) => isSame(test, { operator, isNegated }))?.forms[0] ?? '='
}

/** Formats a condition as text that `parseCondition` can parse. */
export function conditionText(condition: Condition): string {
  const parts = [subjectText(condition.target), comparisonText(condition), condition.value]
  const text = parts.filter((part) => part !== '').join(' ')
  const isText = isTextSearch(condition) && condition.operator === 'contains'
  return isText && parseCondition(text) !== null ? `"${text}"` : text
}

/** Converts a condition to a record filter. Returns an error message if the condition is invalid. */
export function filterOf(
  { target, operator, value, isNegated }: Condition,
  context: { readonly isCaseSensitive: boolean; readonly timeZone: TimeZone; readonly nowMs: number },
): RecordFilter | string {
  // Key equality is always case-sensitive: `a` and `A` are different keys, and can be in different partitions.
  const isKey = target.type === 'key' && operator === 'equals'
  const filter = { target, operator, value, isNegated, isCaseSensitive: isKey || context.isCaseSensitive }
  if (target.type === 'time' && operator !== 'exists') {
    const timestampMs = parseTime(value, context)
    return timestampMs === null
      ? `“${value}” is not a time. Enter 14:30, yesterday, 2 h ago, or 2026-03-01 09:15.`
      : { ...filter, value: String(timestampMs) }
  }
  if ((target.type === 'partition' || target.type === 'offset') && !/^\d{1,19}$/.test(value)) {
    return `“${value}” is not a number. Enter ${target.type} ${comparisonText({ target, operator, isNegated })} 12.`
  }
  return operator === 'matches' ? (patternProblem(value) ?? filter) : filter
}

function patternProblem(source: string): string | null {
  try {
    RegExp(source, 'u')
    return null
  } catch (error) {
    const reason = error instanceof Error ? error.message.replace(/^Invalid regular expression: /, '') : ''
    return `The regular expression cannot be read: ${reason}`
  }
}

function parseSubject(text: string): FilterTarget | null {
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
  const parts = text
    .replaceAll(/\[(\d+)\]/g, '.$1')
    .match(/(?:"(?:[^"\\]|\\.)*"|[^."])+|(?<=[.])(?=[.]|$)|^(?=[.])/g)
  return (parts ?? []).map(unquote)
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

function testOf(symbol: string): Comparison {
  return SYMBOLS.find(({ forms }) => forms.includes(symbol))?.test ?? { operator: 'equals', isNegated: false }
}

function isSame(left: Comparison, right: Comparison): boolean {
  return left.operator === right.operator && left.isNegated === right.isNegated
}
