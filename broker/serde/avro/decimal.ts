/**
 * Formats and encodes Avro decimals. A decimal is a big-endian two's complement integer, multiplied by `10 ** -scale`.
 */

/** The parameters of the logical type `decimal`. */
export interface DecimalType {
  /** Maximum number of digits. */
  readonly precision: number
  /** Number of digits after the decimal point. */
  readonly scale: number
}

/** Maximum number of digits of a decimal, and maximum size of its scale. */
export const MAX_DECIMAL_DIGITS = 1_000

/** Parses the digits of an integer of any size. `text` must be valid. */
export function parseBigInteger(text: string): bigint {
  return BigInt(text)
}

/** Formats a decimal as a JSON number, without rounding. */
export function formatDecimal(bytes: Buffer, { scale }: Pick<DecimalType, 'scale'>): string {
  if (bytes.length === 0) return '0'
  return formatScaled(BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString('hex')}`)), scale)
}

/** Formats `value * 10 ** -scale` as a JSON number. The scale can be negative, as in Java's BigDecimal. */
export function formatScaled(value: bigint, scale: number): string {
  if (Math.abs(scale) > MAX_DECIMAL_DIGITS) return `${value}e${-scale}`
  if (scale <= 0) return String(value * 10n ** BigInt(-scale))
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0')
  return `${value < 0n ? '-' : ''}${digits.slice(0, -scale)}.${digits.slice(-scale)}`
}

const JSON_NUMBER_PATTERN = /^(-?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/

/** Limits the exponent, so that a short input such as `1e999999999` cannot expand to a huge number of digits. */
const MAX_EXPONENT = 1_000

/**
 * Encodes the text of a JSON number with as few bytes as possible. Returns an error message if the number does not fit
 * the decimal type.
 */
export function encodeDecimal(text: string, { precision, scale }: DecimalType): Buffer | string {
  const [, sign = '', whole = '', fraction = '', exponentText = '0'] = JSON_NUMBER_PATTERN.exec(text) ?? []
  const exponent = Number(exponentText)
  if (whole === '' || Math.abs(exponent) > MAX_EXPONENT) return 'A decimal number is expected here.'
  const shift = scale - fraction.length + exponent
  const digits = whole + fraction
  const unscaledDigits = shift >= 0 ? digits + '0'.repeat(shift) : digits.slice(0, shift)
  if (shift < 0 && /[1-9]/.test(digits.slice(shift)))
    return `The number must have at most ${scale} digits after the decimal point.`
  const value = BigInt(`${unscaledDigits || '0'}`)
  if (String(value).length > precision) return `The number must have at most ${precision} digits.`
  return toBytes(sign === '-' ? -value : value)
}

/** Returns the number of digits after the decimal point of a JSON number. */
export function scaleOf(text: string): number {
  const [, , , fraction = '', exponent = '0'] = JSON_NUMBER_PATTERN.exec(text) ?? []
  return Math.min(MAX_DECIMAL_DIGITS, Math.max(0, fraction.length - Number(exponent)))
}

function toBytes(value: bigint): Buffer {
  let sizeBytes = 1
  while (BigInt.asIntN(sizeBytes * 8, value) !== value) sizeBytes += 1
  const hex = BigInt.asUintN(sizeBytes * 8, value).toString(16)
  return Buffer.from(hex.padStart(sizeBytes * 2, '0'), 'hex')
}
