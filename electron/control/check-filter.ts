/**
 * Refuses a filter that is almost a condition. The message browser takes such text as a value or as a search, and shows
 * what it has understood. A test sees only an empty result, and could pass wrongly.
 */
import { AppError } from '#contract/errors'
import type { Comparison } from '#contract/types/condition'
import { alternativesOf } from '#logic/filter/condition'
import { parseExpression } from '#logic/filter/parse-expression'

const OPERATORS = '=, !=, >, >=, <, <=, ~, contains, exists, missing and in (…)'
const LOOKS_LIKE_CONDITION =
  /[=<>~≠≥≤]|&&|\|\||^\s*$|\scontains\s*$|^\S+\s+(is|eq|ne|gte?|lte?|like|equals|not|between|in|has|matches|starts_?with|ends_?with)\b|\s(exists|missing)\b/i
/** Another operator, or the rest of a condition that could not be parsed. */
const SWALLOWED =
  /^[=<>!~]+(\s|[\d"'-]|$)|\s[=<>!~≠≥≤]+(\s|$)|\s\w+[=<>!]+\S|\s(and|or)$|^(and|or)\s|&&|\|\|/i

/** @throws AppError with code `invalid-input`. */
export function checkFilter(filter: string): void {
  const conditions = parseExpression(filter)
  if (typeof conditions === 'string') throw new AppError('invalid-input', conditions)
  const isSuspect =
    conditions === null
      ? LOOKS_LIKE_CONDITION.test(filter)
      : conditions.flatMap(alternativesOf).some((comparison) => isMistyped(comparison, filter))
  if (isSuspect)
    throw new AppError(
      'invalid-input',
      `The filter "${filter}" is not a valid condition. The operators are ${OPERATORS}, joined with and or or. Put quotes around text that contains these symbols, as in: value contains "a => b".`,
    )
}

function isMistyped({ target, operator, value }: Comparison, filter: string): boolean {
  const isQuoted = (text: string) => [JSON.stringify(text), `'${text}'`].some((each) => filter.includes(each))
  if (
    target.type === 'field' &&
    target.path.some((name) => /[()]/.test(String(name)) && !isQuoted(String(name)))
  )
    return true
  if (operator === 'exists')
    return /\s(exists|missing)\s+(?!and\s|or\s|&&|\|\||\))\S/i.test(
      filter.replaceAll(/"[^"]*"|'[^']*'/g, '""'),
    )
  if (operator === 'matches' || isQuoted(value)) return false
  const count = (text: string) => value.split(text).length - 1
  const isGlued = /^[<>!~]/.test(value) && filter.includes(`=${value}`)
  const hasOpenPair = count('(') !== count(')') || count('"') % 2 === 1 || value.startsWith("'")
  return SWALLOWED.test(value) || isGlued || hasOpenPair
}
