/** Compares numbers from `parseExactJson`, including numbers that JavaScript cannot represent. */
import type { JsonValue } from '../../../../data/serde/index.ts'

/** The tolerated relative error of a division: in JavaScript, `0.3 / 0.1` is slightly less than 3. */
const DIVISION_TOLERANCE = 1e-9

/** Returns true for a JavaScript number, or for a large number that `parseExactJson` stored as a bigint. */
export function isJsonNumber(value: JsonValue | undefined): value is bigint | number {
  return typeof value === 'number' || typeof value === 'bigint'
}

/** Returns -1 if `a` is less than `b`, 1 if it is greater, and 0 if they are equal. */
export function compareNumbers(a: bigint | number, b: bigint | number): number {
  return a < b ? -1 : Number(a > b)
}

/** Returns true if `value` is a non-zero multiple of `divisor`. Tolerates floating-point rounding errors. */
export function isMultipleOf(value: bigint | number, divisor: bigint | number): boolean {
  const ratio = Number(value) / Number(divisor)
  const nearestInteger = Math.round(ratio)
  return nearestInteger !== 0 && Math.abs(ratio - nearestInteger) <= DIVISION_TOLERANCE * Math.abs(ratio)
}
