import { DataError } from './data-error.ts'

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
      throw new DataError(`${text.slice(0, 40)} is not a decimal number.`)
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
    const factor = 10n ** BigInt(Math.abs(scale - this.scale))
    if (scale > this.scale) return new Decimal(this.unscaled * factor, scale)
    if (this.unscaled % factor !== 0n)
      throw new DataError(`${this.toString()} has more than ${scale} fraction digits.`)
    return new Decimal(this.unscaled / factor, scale)
  }

  /** Returns all digits, without an exponent. */
  toString(): string {
    if (this.scale <= 0) return String(this.withScale(0).unscaled)
    const digits = String(this.unscaled < 0n ? -this.unscaled : this.unscaled).padStart(this.scale + 1, '0')
    return `${this.unscaled < 0n ? '-' : ''}${digits.slice(0, -this.scale)}.${digits.slice(-this.scale)}`
  }
}
