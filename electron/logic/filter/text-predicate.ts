import { parseDurationValue, parseRecordDuration, SECONDS_PATTERN } from '#broker/data'
import { AppError } from '#contract/errors'
import type { RecordFilter } from '#contract/types/record-filter'
import { listByteTexts, listEqualByteTexts } from '../records/hex-text.ts'
import { compareValues, JSON_NUMBER_PATTERN, LOOSE_NUMBER_PATTERN, toJsonNumber } from './compare-values.ts'
import { compileSpellingSearch } from './escaped-text.ts'
import { foldCase, isMixedCaseId } from './letter-case.ts'
import { compileTimeComparison } from './time-value.ts'

/** The texts that can be compared with a number. */
export const NUMBER_START = /^([-+.]?\d|NaN$|Infinity$)/

/** The parts of a filter that decide whether a text matches. */
export type TextComparison = Pick<
  RecordFilter,
  'operator' | 'value' | 'isCaseSensitive' | 'time' | 'isText' | 'number' | 'skipsNull'
>

/**
 * Compiles the operator and value of a filter into a predicate on text. The services apply the predicate to complete
 * records, and the UI applies it to the rows that it has loaded.
 * `onUnreadableTime` is called for a text that may be a time, but has no known form. Such a text does not match.
 * @throws AppError with code `invalid-input` if the regular expression is invalid.
 */
export function compileTextPredicate(
  { operator, value, isCaseSensitive, time, number, isText = false }: TextComparison,
  onUnreadableTime?: () => void,
): (text: string) => boolean {
  const compareTime = time && compileTimeComparison(time, value)
  const isNumber = JSON_NUMBER_PATTERN.test(value)
  const isEquality = operator === 'equals'
  // `timeout = 5m` is a test of text, although `5m` can be a time.
  const isMeantAsTime = !isEquality || /^\d{4}-/.test(value)
  // Durations in different units have an order, but an equal one has the same unit, as `1.5s` and `1.500s` do.
  const duration = isEquality && !SECONDS_PATTERN.test(value) ? null : parseDurationValue(value)
  // A word such as `n/a` is neither less nor greater than a number. A date or a version that starts with digits is.
  const compareAsIs = (text: string) =>
    isNumber && !isEquality && !NUMBER_START.test(text) ? Number.NaN : compareValues(text, value)
  const compare = (text: string) => {
    // `"1.10"` and `"1.1"` are two texts, but `"99.50"` is not above `"100"`.
    if (isText) return isEquality ? Number(text !== value) : compareValues(text, value)
    if (duration !== null && (!isEquality || SECONDS_PATTERN.test(text))) {
      const nanos = parseRecordDuration(text)
      if (nanos !== null) return Number(nanos - duration)
    }
    if (isNumber && !isEquality) {
      // JSON has no such number, so a double is shown as this text. `Infinity` and `NaN` follow all numbers, as in SQL.
      if (text === '-Infinity') return -1
      if (!JSON_NUMBER_PATTERN.test(text) && LOOSE_NUMBER_PATTERN.test(text))
        return compareValues(toJsonNumber(text), value)
      if (text.endsWith('s') && SECONDS_PATTERN.test(text)) return compareValues(text.slice(0, -1), value)
    }
    if (number !== undefined && JSON_NUMBER_PATTERN.test(text)) return compareValues(text, number)
    if (time?.end !== undefined && isNumber) return compareTime?.(text) ?? Number.NaN
    // Two numbers are compared as they are, even if they look like times.
    if (compareTime === undefined || (isNumber && JSON_NUMBER_PATTERN.test(text))) return compareAsIs(text)
    const order = compareTime(text)
    if (order !== null || isNumber) return order ?? compareAsIs(text)
    if (isMeantAsTime && /\d/.test(text)) onUnreadableTime?.()
    return Number.NaN
  }
  const heedsCase = isCaseSensitive || (isEquality && isMixedCaseId(value))
  const normalizeCase = (text: string) => (heedsCase ? text : foldCase(text))
  const searchText = normalizeCase(value)
  const byteTexts = operator === 'equals' ? listEqualByteTexts(value) : listByteTexts(value)
  switch (operator) {
    case 'exists':
      return () => true
    case 'contains': {
      const searchSpellings = compileSpellingSearch(value, isCaseSensitive)
      const otherTexts = [...byteTexts, ...byteTexts.map((bytes) => JSON.stringify(bytes).slice(1, -1))]
      return (text) =>
        normalizeCase(text).includes(searchText) ||
        (searchSpellings !== null && searchSpellings(text) >= 0) ||
        otherTexts.some((otherText) => text.includes(otherText))
    }
    case 'equals':
      return (text) => normalizeCase(text) === searchText || compare(text) === 0 || byteTexts.includes(text)
    case 'less':
      return (text) => compare(text) < 0
    case 'atMost':
      return (text) => compare(text) <= 0
    case 'greater':
      return (text) => compare(text) > 0
    case 'atLeast':
      return (text) => compare(text) >= 0
    case 'matches': {
      const pattern = parsePattern(value, isCaseSensitive)
      return (text) => pattern.test(text)
    }
  }
}

function parsePattern(source: string, isCaseSensitive: boolean): RegExp {
  try {
    // Pattern cost: only the services run it, under a time limit. The UI leaves `matches` to them.
    return new RegExp(source, isCaseSensitive ? 'u' : 'iu')
  } catch (cause) {
    const reason = cause instanceof Error ? cause.message.replace(/^Invalid regular expression: /, '') : ''
    throw new AppError('invalid-input', `The regular expression is invalid: ${reason}`, { cause })
  }
}
