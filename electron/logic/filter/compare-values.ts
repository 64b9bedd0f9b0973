/**
 * Compares values for filters. Two numbers are compared numerically, without rounding. All other values are compared as
 * text.
 */

import { comparePrimitives } from '#broker/base'
import { splitNumber } from '#broker/data'

/** Matches a whole text that is a JSON number. */
export const JSON_NUMBER_PATTERN = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/

/** Maximum number of digits that a JavaScript number always stores without rounding. */
const SAFE_DIGITS = 15

/** Closer to zero, a JavaScript number has fewer digits. */
const MIN_PRECISE_NUMBER = 1e-300

/** `10 000`, or a number with another separator that cannot be a decimal mark. */
const NUMBER_WITH_SPACES = /^-?[1-9]\d{0,2}(?:[\s_'’]\d{3})+(?:[.]\d+)?$/
/** `.5`, `5.` and `+5.5`. Not `+5`, which starts a phone number. */
const NUMBER_WITHOUT_JSON_FORM = /^(?:[+-]?(?:\.\d+|\d+\.)|\+\d+\.\d+)$/
const NUMBER_WITH_THOUSANDS_COMMA = /^-?[1-9]\d{0,2}(?:,\d{3})+(?:\.\d+)?$/
const NUMBER_WITH_DECIMAL_COMMA = /^-?(?:0|[1-9]\d*|[1-9]\d{0,2}(?:[.\s]\d{3})+),\d+$/

/** Matches a number in a record that JSON would spell in another way, such as `.097`, `+5` or `0100.50`. */
export const LOOSE_NUMBER_PATTERN = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)$/

/** Returns a text that matches `LOOSE_NUMBER_PATTERN` as a JSON number. */
export function toJsonNumber(text: string): string {
  return text
    .replaceAll(/^\+|\.$/g, '')
    .replace(/^(-?)0*/, '$1')
    .replace(/^-?(?=\.|$)/, '$&0')
}

/** Returns what a typed number can mean if it is no JSON number. `1,250` has two meanings. */
export function listNumbers(text: string): string[] {
  if (NUMBER_WITH_SPACES.test(text)) return [text.replaceAll(/[^-.\d]/g, '')]
  if (NUMBER_WITHOUT_JSON_FORM.test(text)) return [toJsonNumber(text)]
  return [
    ...(NUMBER_WITH_THOUSANDS_COMMA.test(text) ? [text.replaceAll(',', '')] : []),
    ...(NUMBER_WITH_DECIMAL_COMMA.test(text) ? [text.replaceAll(/[.\s]/g, '').replace(',', '.')] : []),
  ]
}

/** Returns a negative number, 0 or a positive number, as `Array.sort` expects. */
export function compareValues(left: string, right: string): number {
  if (!JSON_NUMBER_PATTERN.test(left) || !JSON_NUMBER_PATTERN.test(right)) return compareTexts(left, right)
  const [leftNumber, rightNumber] = [Number(left), Number(right)]
  if (leftNumber !== rightNumber) return comparePrimitives(leftNumber, rightNumber)
  // A hex id such as `12e4567` has the form of a number, and rounds to infinity like many others.
  const isInRange = Number.isFinite(leftNumber) && Math.abs(leftNumber) > MIN_PRECISE_NUMBER
  if (isInRange && left.length <= SAFE_DIGITS && right.length <= SAFE_DIGITS) return 0
  const [a, b] = [splitNumber(left), splitNumber(right)]
  if (a.sign !== b.sign || a.sign === 0) return comparePrimitives(a.sign, b.sign)
  const order = comparePrimitives(a.exponent, b.exponent) || comparePrimitives(a.digits, b.digits)
  return order === 0 ? 0 : a.sign * order
}

/** Compares by code points, as SQL does. JavaScript alone puts an emoji before the letters from U+E000 on. */
function compareTexts(left: string, right: string): number {
  let index = 0
  while (index < left.length && left.charCodeAt(index) === right.charCodeAt(index)) index += 1
  return comparePrimitives(left.codePointAt(index) ?? -1, right.codePointAt(index) ?? -1)
}
