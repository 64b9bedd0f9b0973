/** Converts between JSON text and the JavaScript values of binary formats, without rounding numbers. */

import type { JsonNode } from '../../json/json-node.ts'
import { PayloadError } from '../../payload-error.ts'
import { parseBigInteger } from '../values/decimal.ts'

/** Maximum nesting depth of arrays and maps in a binary payload. */
export const MAX_VALUE_DEPTH = 200

type NumberNode = Extract<JsonNode, { kind: 'number' }>

/** Formats a value as JSON. Bytes become base64 text. NaN and the infinities become strings. */
export function toJsonText(value: unknown): string {
  if (value === undefined) return 'null'
  if (typeof value === 'bigint') return String(value)
  if (typeof value === 'number' && !Number.isFinite(value)) return `"${value}"`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (value instanceof Uint8Array) return `"${Buffer.from(value).toString('base64')}"`
  if (Array.isArray(value)) return `[${value.map(toJsonText).join(',')}]`
  const members = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${toJsonText(item)}`)
  return `{${members.join(',')}}`
}

/** Formats a float as JSON that is encoded as a float again: `1.0`. NaN and the infinities become strings. */
export function formatFloat(value: number): string {
  if (!Number.isFinite(value)) return `"${value}"`
  return Object.is(value, -0) ? '-0.0' : String(value).replace(/^-?\d+$/, '$&.0')
}

/** True if the number has a point or an exponent, even if its value is whole. */
export function isFloat({ text }: NumberNode): boolean {
  return !/^-?\d+$/.test(text)
}

/** The shortest text of a double has at most this many significant digits. */
const MAX_DOUBLE_DIGITS = 17

/**
 * An integer beyond 32 bits becomes a `bigint`.
 * @throws PayloadError for a number that neither a 64-bit integer nor a double can hold.
 */
export function parseNumber(node: NumberNode): number | bigint {
  const { text } = node
  const number = Number(text)
  if (isFloat(node)) {
    const digits = text.replace(/e.*|[-.]/gi, '').replace(/^0+|(?<!0)0+$/g, '')
    if (Number.isFinite(number) && digits.length <= MAX_DOUBLE_DIGITS) return number
    throw new PayloadError('The format stores this number as a double, which would round it.', node)
  }
  if (number >= -(2 ** 31) && number < 2 ** 32) return number
  const value = parseBigInteger(text)
  if (value >= -(2n ** 63n) && value < 2n ** 64n) return value
  throw new PayloadError('The format has no integers of more than 64 bits.', node)
}
