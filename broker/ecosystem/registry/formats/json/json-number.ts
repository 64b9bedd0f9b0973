/** Compares numbers from `parseExactJson`, including numbers that JavaScript cannot represent. */
import { isExactNumber, type JsonValue } from '../../../../serde/json-text/exact-json.ts'

/** The tolerated relative error of a division: in JavaScript, `0.3 / 0.1` is slightly less than 3. */
const DIVISION_TOLERANCE = 1e-9

/** Returns true for a JavaScript number, or for a large number that `parseExactJson` stored as a string. */
export function isJsonNumber(value: JsonValue | undefined): value is string | number {
  return typeof value === 'number' || (value !== undefined && isExactNumber(value))
}

/** Returns a number as text, without rounding. */
export function numberText(value: string | number): string {
  return typeof value === 'number' ? String(value) : value.slice(1)
}

/** Returns -1 if `a` is less than `b`, 1 if it is greater, and 0 if they are equal. */
export function compareNumbers(a: string | number, b: string | number): number {
  const [textA, textB] = [numberText(a), numberText(b)]
  const [numberA, numberB] = [Number(textA), Number(textB)]
  if (numberA !== numberB) return numberA < numberB ? -1 : 1
  if (textA === textB || (typeof a === 'number' && typeof b === 'number')) return 0
  // Both are large integers that JavaScript rounds to the same number.
  const isLess = textA.length === textB.length ? textA < textB : textA.length < textB.length
  return isLess === numberA > 0 ? -1 : 1
}

/** Returns true if `value` is a non-zero multiple of `divisor`. Tolerates floating-point rounding errors. */
export function isMultipleOf(value: string | number, divisor: string | number): boolean {
  const ratio = Number(numberText(value)) / Number(numberText(divisor))
  const nearestInteger = Math.round(ratio)
  return nearestInteger !== 0 && Math.abs(ratio - nearestInteger) <= DIVISION_TOLERANCE * Math.abs(ratio)
}
