/** Reads the text of a number without rounding it, so that numbers of any length can be compared. */

/** The value is `sign` × 0.`digits` × 10^`exponent`. The digits have no zero at either end, so zero has none. */
export interface SplitNumber {
  readonly sign: -1 | 0 | 1
  readonly digits: string
  readonly exponent: bigint
}

/** `text` is a JSON number. */
export function splitNumber(text: string): SplitNumber {
  const [mantissa = '', exponent = '0'] = text.toLowerCase().split('e')
  const [whole = '', fraction = ''] = mantissa.replace('-', '').split('.')
  const digits = (whole + fraction).replace(/^0+/, '')
  return {
    sign: digits === '' ? 0 : text.startsWith('-') ? -1 : 1,
    digits: digits.replace(/(?<!0)0+$/, ''),
    exponent: BigInt(exponent) + BigInt(digits.length - fraction.length),
  }
}
