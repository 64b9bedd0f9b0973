/**
 * Compares values for filters. Two numbers are compared numerically, without rounding. All other values are compared as
 * text.
 */

import { comparePrimitives } from '#broker/base/compare'
import { splitNumber } from '#broker/base/split-number'

/** Matches a whole text that is a JSON number. */
export const JSON_NUMBER_PATTERN = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/

/** Maximum number of digits that a JavaScript number always stores without rounding. */
const SAFE_DIGITS = 15

/** Closer to zero, a JavaScript number has fewer digits. */
const MIN_PRECISE_NUMBER = 1e-300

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
