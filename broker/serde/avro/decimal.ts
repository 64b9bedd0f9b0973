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

/** Formats a decimal as a JSON number, without rounding. */
export function formatDecimal(bytes: Buffer, { scale }: DecimalType): string {
  if (bytes.length === 0) return '0'
  const value = BigInt.asIntN(bytes.length * 8, BigInt(`0x${bytes.toString('hex')}`))
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0')
  const sign = value < 0n ? '-' : ''
  return scale === 0 ? sign + digits : `${sign}${digits.slice(0, -scale)}.${digits.slice(-scale)}`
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

function toBytes(value: bigint): Buffer {
  let sizeBytes = 1
  while (BigInt.asIntN(sizeBytes * 8, value) !== value) sizeBytes += 1
  const hex = BigInt.asUintN(sizeBytes * 8, value).toString(16)
  return Buffer.from(hex.padStart(sizeBytes * 2, '0'), 'hex')
}
