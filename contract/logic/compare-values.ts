/**
 * Compares values for filters. Two numbers are compared numerically, without rounding. All other values are compared as
 * text.
 */

/** Matches a whole text that is a JSON number. */
export const JSON_NUMBER_PATTERN = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$/

/** Maximum number of digits that a JavaScript number always stores without rounding. */
const SAFE_DIGITS = 15

/** Numbers with a larger exponent are compared as JavaScript numbers, with rounding. */
const MAX_EXPONENT = 400

/** Returns a negative number, 0 or a positive number, as `Array.sort` expects. */
export function compareValues(left: string, right: string): number {
  if (!JSON_NUMBER_PATTERN.test(left) || !JSON_NUMBER_PATTERN.test(right))
    return comparePrimitives(left, right)
  if (left.length <= SAFE_DIGITS && right.length <= SAFE_DIGITS)
    return comparePrimitives(Number(left), Number(right))
  const [a, b] = [parseDecimal(left), parseDecimal(right)]
  if (Math.abs(a.exponent) > MAX_EXPONENT || Math.abs(b.exponent) > MAX_EXPONENT) {
    return comparePrimitives(Number(left), Number(right))
  }
  const minExponent = Math.min(a.exponent, b.exponent)
  const scaleDigits = (value: Decimal) => value.digits * 10n ** BigInt(value.exponent - minExponent)
  return comparePrimitives(scaleDigits(a), scaleDigits(b))
}

function comparePrimitives<T extends string | number | bigint>(left: T, right: T): number {
  return left < right ? -1 : left > right ? 1 : 0
}

/** The value is `digits` × 10^`exponent`. */
interface Decimal {
  readonly digits: bigint
  readonly exponent: number
}

function parseDecimal(text: string): Decimal {
  const [mantissa = '', exponent = '0'] = text.toLowerCase().split('e')
  const [whole = '', fraction = ''] = mantissa.split('.')
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length }
}
