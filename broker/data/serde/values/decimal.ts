import { quoteValue } from '../../text/quoted-text.ts'
import { DataError } from '../model/data-error.ts'

/** Limits the zeros that an exponent adds. PostgreSQL's largest number has 131,072 digits before the point. */
const MAX_SCALE = 200_000

/** An exact decimal number: `unscaled` × 10^-`scale`. */
export class Decimal {
  readonly unscaled: bigint
  readonly scale: number

  constructor(unscaled: bigint, scale: number) {
    this.unscaled = unscaled
    this.scale = scale
  }

  /** Keeps the number of fraction digits. @throws DataError. */
  static parse(text: string): Decimal {
    const [, whole, fraction = '', exponent = '0'] =
      /^([+-]?\d+|[+-]?(?=\.\d))(?:\.(\d*))?(?:e([+-]?\d+))?$/i.exec(text) ?? []
    const scale = fraction.length - Number(exponent)
    if (whole === undefined || Math.abs(scale) > MAX_SCALE)
      throw new DataError(`${quoteValue(text)} is not a decimal number.`)
    return new Decimal(BigInt(whole + fraction), scale)
  }

  /** Reads big-endian two's complement. */
  static fromBytes(bytes: Buffer, scale: number): Decimal {
    return new Decimal(BigInt.asIntN(bytes.length * 8, BigInt(`0x0${bytes.toString('hex')}`)), scale)
  }

  /** Returns the shortest big-endian two's complement of `unscaled`. */
  toBytes(): Buffer {
    const magnitude = this.unscaled < 0n ? ~this.unscaled : this.unscaled
    const size = (magnitude.toString(2).length >> 3) + 1
    return Buffer.from(
      BigInt.asUintN(size * 8, this.unscaled)
        .toString(16)
        .padStart(size * 2, '0'),
      'hex',
    )
  }

  /** @throws DataError if digits would be lost. */
  withScale(scale: number): Decimal {
    if (scale === this.scale) return this
    if (Math.abs(scale - this.scale) > 2 * MAX_SCALE)
      throw new DataError(`A decimal cannot have the scale ${this.scale} here.`)
    const factor = powerOfTen(Math.abs(scale - this.scale))
    if (scale > this.scale) return new Decimal(this.unscaled * factor, scale)
    if (this.unscaled % factor !== 0n)
      throw new DataError(`${quoteValue(this.toString())} has more than ${scale} fraction digits.`)
    return new Decimal(this.unscaled / factor, scale)
  }

  /** Returns a JSON number. It has an exponent only if a scale from a payload would add too many zeros. */
  toJsonText(): string {
    return Math.abs(this.scale) > MAX_DECIMAL_DIGITS ? `${this.unscaled}e${-this.scale}` : this.toString()
  }

  hasAtMostDigits(precision: number): boolean {
    return (this.unscaled < 0n ? -this.unscaled : this.unscaled) < powerOfTen(precision)
  }

  /** Returns all digits, without an exponent. */
  toString(): string {
    if (this.scale <= 0) return String(this.withScale(0).unscaled)
    const digits = String(this.unscaled < 0n ? -this.unscaled : this.unscaled).padStart(this.scale + 1, '0')
    return `${this.unscaled < 0n ? '-' : ''}${digits.slice(0, -this.scale)}.${digits.slice(-this.scale)}`
  }
}

/** `half-up` rounds a tie away from zero, and `half-ceiling` towards positive infinity. */
export type Rounding = 'half-up' | 'half-ceiling' | 'down' | 'floor' | 'ceiling'

const POWERS = Array.from({ length: 80 }, (_, exponent) => 10n ** BigInt(exponent))

/** Returns 10 to the power of a whole number that is not negative. */
export function powerOfTen(exponent: number): bigint {
  return POWERS[exponent] ?? 10n ** BigInt(exponent)
}

/** Multiplies by 10 to the power of `places`, which can be negative. */
export function shiftDecimal(value: bigint, places: number, rounding: Rounding): bigint {
  if (places >= 0) return places === 0 ? value : value * powerOfTen(places)
  const divisor = powerOfTen(-places)
  const quotient = value / divisor
  const twice = (value % divisor) * 2n
  if (twice === 0n) return quotient
  switch (rounding) {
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

/** Parses the digits of an integer of any size. `text` must be valid. */
export function parseBigInteger(text: string): bigint {
  return BigInt(text)
}

/** The parameters of a decimal type. */
export interface DecimalType {
  /** Maximum number of digits. */
  readonly precision: number
  /** Number of digits after the decimal point. */
  readonly scale: number
}

/** Maximum number of digits of a decimal, and maximum size of its scale. */
export const MAX_DECIMAL_DIGITS = 1_000

/** True if the nearest double prints with the digits of this JSON number. */
export function fitsDouble(text: string): boolean {
  return significantDigits(String(Number(text))) === significantDigits(text)
}

function significantDigits(number: string): string {
  const digits = number.replace(/[eE].*|[-.]/g, '')
  let end = digits.length
  while (digits[end - 1] === '0') end--
  return digits.slice(0, end).replace(/^0+/, '')
}
