/** Compares the values at the path of a filter condition. The back end and the UI use the same rules. */

import { isTimeArray, MAX_UNNAMED_STEPS, type PathOptions, ValueView } from '#broker/data'
import type { FilterOperator, RecordFilter } from '#contract/types/record-filter'
import { JSON_NUMBER_PATTERN } from './compare-values.ts'
import { compileTextPredicate, type TextComparison } from './text-predicate.ts'

/** The operators that compare sizes. */
export const ORDERING_OPERATORS: ReadonlySet<FilterOperator> = new Set([
  'less',
  'atMost',
  'greater',
  'atLeast',
])

/** Returns true if a comparison of the whole value also applies to a field named `value`. */
export function mayMeanValueField({ target, operator }: Pick<RecordFilter, 'target' | 'operator'>): boolean {
  return target.type === 'value' && (operator === 'equals' || ORDERING_OPERATORS.has(operator))
}

/** Tests whether any value of a field satisfies a comparison. */
export interface FieldPredicate {
  /** Takes the JSON text of a whole record value. Returns null if it lacks the field. */
  readonly inDocument: (text: string, otherNames?: PathOptions['otherNames']) => boolean | null
  /** Takes the JSON text of the field alone. */
  readonly inField: (text: string) => boolean
}

/** @throws AppError with code `invalid-input` for an invalid regular expression. */
export function compileFieldPredicate(
  path: readonly string[],
  filter: TextComparison,
  onUnreadableTime?: () => void,
): FieldPredicate {
  const predicate = compileTextPredicate(filter, onUnreadableTime)
  // Quotation marks make a text of a string, but a number stays a number.
  const numberPredicate = compileTextPredicate({ ...filter, isText: false }, onUnreadableTime)
  // As text, `null` and `[1]` would be greater than every number, and every number less than `abc`.
  const fitsNumbers = JSON_NUMBER_PATTERN.test(filter.value) || filter.time !== undefined
  const comparesTime = filter.time !== undefined && !JSON_NUMBER_PATTERN.test(filter.value)
  // A null is no text, so `name contains l` does not find it.
  const fitsNull =
    filter.operator === 'exists' ? filter.skipsNull !== true : !filter.isText && /null/i.test(filter.value)
  const isComparable = ({ type }: ValueView) =>
    (!ORDERING_OPERATORS.has(filter.operator) && !(type === 'array' && comparesTime)) ||
    (type === 'number' && fitsNumbers) ||
    type === 'string' ||
    // The predicate reports an object that may hold a time, such as `{"$date": 1772440200000}`.
    (type === 'object' && comparesTime)
  const testValue = (value: ValueView, depth: number): boolean => {
    const { type } = value
    if (comparesTime && type === 'array' && isTimeArray(value.text)) return predicate(value.text)
    const canEnter = depth < MAX_UNNAMED_STEPS
    const unionValue = canEnter ? value.unionValue : undefined
    if (unionValue !== undefined && testValue(unionValue, depth + 1)) return true
    if (type === 'array' && canEnter && value.children.some((item) => testValue(item, depth + 1))) return true
    if (!isComparable(value) || (type === 'null' && !fitsNull) || (unionValue && comparesTime)) return false
    return (type === 'number' ? numberPredicate : predicate)(value.text)
  }
  const { isCaseSensitive } = filter
  return {
    inDocument: (text, otherNames) => {
      const values = ValueView.open(text).find(path, { isCaseSensitive, otherNames })
      return values.length === 0 ? null : values.some((value) => testValue(value, 0))
    },
    inField: (text) => testValue(ValueView.open(text), 0),
  }
}
