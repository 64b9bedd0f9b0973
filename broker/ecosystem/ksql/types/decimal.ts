/** The rules of the type DECIMAL, whose values are unscaled. */

import { quoteValue } from '../../../data/index.ts'
import {
  Decimal,
  type DecimalType,
  formatDecimal,
  powerOfTen,
  type Rounding,
  shiftDecimal,
} from '../../../data/serde/index.ts'
import { KsqlError } from './ksql-error.ts'
import { overflowError } from './overflow.ts'
import { decimalOf, type SqlType } from './sql-type.ts'

/** Returns the digits that hold every value of a DECIMAL, INTEGER or BIGINT. */
export function digitsOf(type: SqlType | undefined): DecimalType {
  return type?.kind === 'DECIMAL' ? type : { precision: type?.kind === 'INTEGER' ? 10 : 19, scale: 0 }
}

/** Returns the smallest DECIMAL that holds the values of both. */
export function widenDigits(left: DecimalType, right: DecimalType): SqlType {
  const scale = Math.max(left.scale, right.scale)
  return decimalOf(Math.max(left.precision - left.scale, right.precision - right.scale) + scale, scale)
}

/** Returns the value. @throws KsqlError `overflow` if it has too many digits. */
export function checkPrecision(value: bigint, { precision, scale }: DecimalType): bigint {
  if ((value < 0n ? -value : value) < powerOfTen(precision)) return value
  throw overflowError(
    `${quoteValue(formatDecimal(value, scale))} is too large for DECIMAL(${precision}, ${scale}).`,
  )
}

/** Parses a number with the scale that it is written with, which is at least 0. @throws KsqlError. */
export function parseDecimal(text: string): Decimal {
  try {
    const decimal = Decimal.parse(text.trim())
    return decimal.withScale(Math.max(0, decimal.scale))
  } catch (cause) {
    throw new KsqlError(`${quoteValue(text)} is not a number.`, undefined, { cause })
  }
}

/** Returns the unscaled value of a decimal in a type. @throws KsqlError. */
export function fitDecimal(
  { unscaled, scale }: Decimal,
  digits: DecimalType,
  rounding: Rounding | 'exact',
): bigint {
  if (rounding === 'exact') checkScale(unscaled, scale - digits.scale)
  return checkPrecision(
    shiftDecimal(unscaled, digits.scale - scale, rounding === 'exact' ? 'down' : rounding),
    digits,
  )
}

/** Returns the type of a literal. */
export function typeOfDecimal({ unscaled, scale }: Decimal): SqlType {
  return decimalOf(Math.max(String(unscaled < 0n ? -unscaled : unscaled).length, scale + 1), scale)
}

/** @throws KsqlError unless the last `excessCount` digits are zeros. */
export function checkScale(unscaled: bigint, excessCount: number): void {
  if (excessCount > 0 && unscaled % powerOfTen(excessCount) !== 0n)
    throw new KsqlError(
      'The number has more digits after the point than its type. Use CAST to round it.',
      undefined,
      { code: 'inexact' },
    )
}
