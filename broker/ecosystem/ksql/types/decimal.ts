/** Exact arithmetic on unscaled decimals. */
import { Decimal } from '../../../serde/model/decimal.ts'
import { KsqlError } from './ksql-error.ts'
import { decimalOf, type SqlType } from './sql-type.ts'

/** The parameters of a DECIMAL type. */
export interface Digits {
  readonly precision: number
  readonly scale: number
}

/** `half-up` rounds a tie away from zero, and `half-ceiling` towards positive infinity. `exact` refuses to round. */
export type Rounding = 'exact' | 'half-up' | 'half-ceiling' | 'down' | 'floor' | 'ceiling'

const POWERS = Array.from({ length: 80 }, (_, exponent) => 10n ** BigInt(exponent))

/** Returns 10 to the power of a whole number that is not negative. */
export function powerOfTen(exponent: number): bigint {
  return POWERS[exponent] ?? 10n ** BigInt(exponent)
}

/** Returns the digits that hold every value of a DECIMAL, INTEGER or BIGINT. */
export function digitsOf(type: SqlType | undefined): Digits {
  return type?.kind === 'DECIMAL' ? type : { precision: type?.kind === 'INTEGER' ? 10 : 19, scale: 0 }
}

/** Returns the smallest DECIMAL that holds the values of both. */
export function widenDigits(left: Digits, right: Digits): SqlType {
  const scale = Math.max(left.scale, right.scale)
  return decimalOf(Math.max(left.precision - left.scale, right.precision - right.scale) + scale, scale)
}

/** Multiplies by 10 to the power of `places`, which can be negative. @throws KsqlError. */
export function shiftDecimal(value: bigint, places: number, rounding: Rounding): bigint {
  if (places >= 0) return places === 0 ? value : value * powerOfTen(places)
  const divisor = powerOfTen(-places)
  const [quotient, twice] = [value / divisor, (value % divisor) * 2n]
  if (twice === 0n) return quotient
  switch (rounding) {
    case 'exact':
      throw new KsqlError('The number has more digits after the point than its type. Use CAST to round it.')
    case 'down':
      return quotient
    case 'floor':
      return twice < 0n ? quotient - 1n : quotient
    case 'ceiling':
      return twice > 0n ? quotient + 1n : quotient
    default:
      if (twice >= divisor) return quotient + 1n
      return -twice > divisor || (-twice === divisor && rounding === 'half-up') ? quotient - 1n : quotient
  }
}

/** Returns the value. @throws KsqlError if it has too many digits. */
export function checkPrecision(value: bigint, { precision, scale }: Digits): bigint {
  if ((value < 0n ? -value : value) < powerOfTen(precision)) return value
  throw new KsqlError(
    `${formatDecimal(value, scale).slice(0, 60)} is too large for DECIMAL(${precision}, ${scale}).`,
  )
}

/** Parses a number with the scale that it is written with, which is at least 0. @throws KsqlError. */
export function parseDecimal(text: string): Decimal {
  try {
    const decimal = Decimal.parse(text.trim())
    return decimal.withScale(Math.max(0, decimal.scale))
  } catch (cause) {
    throw new KsqlError(`"${text.slice(0, 40)}" is not a number.`, undefined, { cause })
  }
}

/** Returns the unscaled value of a decimal in a type. @throws KsqlError. */
export function fitDecimal({ unscaled, scale }: Decimal, digits: Digits, rounding: Rounding): bigint {
  return checkPrecision(shiftDecimal(unscaled, digits.scale - scale, rounding), digits)
}

/** Returns the type of a literal. */
export function typeOfDecimal({ unscaled, scale }: Decimal): SqlType {
  return decimalOf(Math.max(String(unscaled < 0n ? -unscaled : unscaled).length, scale + 1), scale)
}

/** Writes all digits, without an exponent. */
export function formatDecimal(unscaled: bigint, scale: number): string {
  return new Decimal(unscaled, scale).toString()
}

/** Returns the nearest DOUBLE. */
export function decimalToDouble(unscaled: bigint, scale: number): number {
  const value = Number(unscaled)
  // The quotient of two exact doubles is rounded correctly.
  return Number.isSafeInteger(value) && scale <= 15 ? value / 10 ** scale : Number(`${unscaled}e-${scale}`)
}
