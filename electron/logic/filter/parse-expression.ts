/**
 * Parses conditions that are joined with `and`, `or` and parentheses. The filter field shows one chip per condition and
 * requires all of them, so the result is a list of conditions, each with its alternatives (conjunctive normal form).
 */

import { type Comparison, type Condition, MAX_VALUE_LENGTH } from '#contract/types/condition'
import { MAX_FILTER_ALTERNATIVES } from '#contract/types/record-filter'
import { isComplete, parseCondition, parseValue, textCondition } from './condition.ts'

/** Maximum number of conditions that one expression may expand to. */
const MAX_CLAUSES = 16
const MAX_PARENTHESES_DEPTH = 8

const OR = /\s+or\s+|\s*\|\|\s*/iy
const AND = /\s+and\s+|\s*&&\s*/iy
const COMMA = /,/y
const LIST_START = /(?<!\s)\s+(not\s+)?in\s*[([](?=..)/is
const SPACES = /\s+/y
const LONG_ID = /^(?=.*[a-f])[\da-f-]{16,}$/i

/** A record must satisfy one comparison of each clause. */
type Clauses = readonly (readonly Comparison[])[]

/** Reads what a user has typed or pasted into a filter: conditions, or else a text to search for. A string is an error. */
export function parseFilterText(text: string): readonly Condition[] | string {
  const trimmedText = text.trim() || text
  // Spaces keep ` 500 ` apart from `1500ms`, as with grep. Around a long id or a whole line, they were only copied with it.
  const isPasted = LONG_ID.test(trimmedText) || /[\r\n]/.test(text.replace(trimmedText, ''))
  const searchText = isPasted ? trimmedText : text
  const conditions = trimmedText.length > MAX_VALUE_LENGTH ? null : parseExpression(trimmedText)
  if (conditions === null) return [toTextSearch(searchText)]
  return typeof conditions === 'string' ? conditions : withTypedText(conditions, trimmedText)
}

/** Quotation marks are part of the text, unless they keep it from being a condition, as in `"a = b"`. */
export function toTextSearch(text: string): Condition {
  const unquotedText = /^"(.+)"$/s.exec(text)?.[1]
  return textCondition(unquotedText !== undefined && parseCondition(unquotedText) ? unquotedText : text)
}

/** Lets a single comparison remember its text, because much that is pasted from a log has this form by chance. */
export function withTypedText(conditions: readonly Condition[], typedText: string): readonly Condition[] {
  const [first, second] = conditions
  const isSingle = first !== undefined && second === undefined && first.or === undefined
  return isSingle && first.target.type !== 'any' ? [{ ...first, typedText }] : conditions
}

/** Returns null if the text is no complete condition, or an error message if it has too many parts. */
export function parseExpression(text: string): readonly Condition[] | string | null {
  const clauses = parseOr(text.trim(), 0)
  if (clauses === null) return null
  if (isTooLarge(clauses))
    return `Too many parts: at most ${MAX_CLAUSES} conditions with ${MAX_FILTER_ALTERNATIVES} alternatives each. Use a JavaScript condition.`
  return clauses.flatMap(([first, ...or]) =>
    first === undefined ? [] : [or.length === 0 ? first : { ...first, or }],
  )
}

function isTooLarge(clauses: Clauses): boolean {
  return clauses.length > MAX_CLAUSES || clauses.some(({ length }) => length > MAX_FILTER_ALTERNATIVES + 1)
}

function parseOr(text: string, depth: number): Clauses | null {
  let clauses: Clauses = [[]]
  for (const part of split(text, OR)) {
    const partClauses = parseAnd(part, depth) ?? repeatComparison(clauses, part)
    // The word is part of a value, as in `note contains salt or pepper`.
    if (partClauses === null) return part === text ? null : parseAnd(text, depth)
    // (a and b) or c = (a or c) and (b or c)
    clauses = clauses.flatMap((clause) => partClauses.map((partClause) => [...clause, ...partClause]))
    if (isTooLarge(clauses)) break
  }
  return clauses
}

/** Reads `shipped` in `status = paid or shipped` as `status = shipped`. */
function repeatComparison(clauses: Clauses, valueText: string): Clauses | null {
  const previous = clauses.length === 1 ? clauses[0]?.at(-1) : undefined
  const isOneValue = /^(?:[^\s"'=<>~]+|".*"|'.*')$/.test(valueText)
  if (previous?.operator !== 'equals' || previous.isNegated || !isOneValue) return null
  return [[{ target: previous.target, operator: 'equals', isNegated: false, ...parseValue(valueText) }]]
}

function parseAnd(text: string, depth: number): Clauses | null {
  const clauses: Clauses[number][] = []
  for (const part of split(text, AND)) {
    // In `status = paid or shipped and id < 10`, the list of values binds more tightly than `and`.
    const hasValueList = part !== text && split(part, OR).length > 1
    const partClauses = hasValueList ? parseOr(part, depth) : parseOperand(part, depth)
    if (partClauses === null) return part === text ? null : parseComparison(text)
    for (const clause of partClauses) clauses.push(clause)
  }
  return clauses
}

function parseOperand(text: string, depth: number): Clauses | null {
  if (text.startsWith('(') && text.endsWith(')'))
    return depth === MAX_PARENTHESES_DEPTH ? null : parseOr(text.slice(1, -1).trim(), depth + 1)
  const listStart = /[)\]]$/.test(text) ? LIST_START.exec(text) : null
  const draft = listStart && parseCondition(`${text.slice(0, listStart.index)} =`)
  if (listStart === null || draft?.value !== '') return parseComparison(text)
  const isNegated = listStart[1] !== undefined
  const listText = text.slice(listStart.index + listStart[0].length, -1)
  const comparisons = split(listText, COMMA).map((value) => ({ ...draft, isNegated, ...parseValue(value) }))
  return isNegated ? comparisons.map((comparison) => [comparison]) : [comparisons]
}

function parseComparison(text: string): Clauses | null {
  const draft = parseCondition(text) ?? parseNegation(text)
  return draft !== null && isComplete(draft) ? [[draft]] : null
}

/** Reads `not status = paid`, for the operators that a chip can show negated. */
function parseNegation(text: string): Comparison | null {
  const draft = /^not\s/i.test(text) ? parseCondition(text.slice('not'.length)) : null
  if (draft === null || !['equals', 'exists', 'matches'].includes(draft.operator)) return null
  return { ...draft, isNegated: !draft.isNegated }
}

/** Splits at each `separator` that is outside quotation marks, parentheses and brackets. */
function split(text: string, separator: RegExp): string[] {
  const parts: string[] = []
  const quotedText = /"(?:[^"\\]|\\.)*"|(?<![\p{L}\d])'[^']*'|\\./suy
  let start = 0
  let depth = 0
  for (let position = 0; position < text.length;) {
    quotedText.lastIndex = position
    separator.lastIndex = position
    SPACES.lastIndex = position
    if (quotedText.test(text)) position = quotedText.lastIndex
    else if (depth === 0 && separator.test(text)) {
      parts.push(text.slice(start, position).trim())
      position = separator.lastIndex
      start = position
    } else if (SPACES.test(text)) position = SPACES.lastIndex
    else {
      const character = text.charAt(position)
      depth = Math.max(0, depth + Number('(['.includes(character)) - Number(')]'.includes(character)))
      position += 1
    }
  }
  return [...parts, text.slice(start).trim()]
}
