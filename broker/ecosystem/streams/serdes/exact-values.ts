/** JSON text to values and back, without rounding 64-bit integers. */

const LONG_NUMBER = /[\d.]{16}/
const STRINGS_AND_NUMBERS = /"(?:[^"\\]|\\.)*"|-?\d+(\.\d+)?([eE][+-]?\d+)?/g
/** Marks a string as the digits of a bigint. It is a lone surrogate, which UTF-8 text cannot contain. */
const BIGINT_MARK = '\udbff'
const MARKED_BIGINT = /"\\udbff(-?\d+)"/g
const MARKED_DIGITS = /^\udbff-?\d+$/

/** Like `JSON.parse`, but an unsafe integer becomes a bigint. With `keepsDecimals`, a decimal that would be rounded becomes a string. */
export function parseExactly(text: string, keepsDecimals = false): unknown {
  const value: unknown = JSON.parse(text)
  if (!LONG_NUMBER.test(text)) return value
  const markedText = text.replace(STRINGS_AND_NUMBERS, (token, fraction?: string, exponent?: string) => {
    if (token.length < 16 || token.startsWith('"') || exponent !== undefined) return token
    if (fraction === undefined)
      return Number.isSafeInteger(Number(token)) ? token : `"${BIGINT_MARK}${token}"`
    const digitsOf = (number: string) => number.replace(/e.*|[-.]/g, '').replace(/^0+|0+$/g, '')
    return keepsDecimals && digitsOf(String(Number(token))) !== digitsOf(token) ? `"${token}"` : token
  })
  if (markedText.length === text.length) return value
  return JSON.parse(markedText, (_name, item: unknown) =>
    typeof item === 'string' && MARKED_DIGITS.test(item) ? BigInt(item.slice(1)) : item,
  )
}

/** Like `JSON.stringify`, but writes a bigint as a number. */
export function stringifyExactly(value: unknown): string {
  try {
    return JSON.stringify(value)
  } catch {
    // A bigint is the usual cause. Any other error occurs again.
    const mark = (_name: string, item: unknown) => (typeof item === 'bigint' ? `${BIGINT_MARK}${item}` : item)
    return JSON.stringify(value, mark).replace(MARKED_BIGINT, '$1')
  }
}
