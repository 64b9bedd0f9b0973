/** Converts scalar Avro values to JSON text without losing precision. */

import type { Int64 } from '../../../protocol/index.ts'
import { formatUuid, showBytes } from '../inner-bytes.ts'
import { shortestFloat } from '../shortest-float.ts'
import { Decimal } from '../values/decimal.ts'
import { findBytesField } from './avro-bytes.ts'
import type { FixedType, PrimitiveType } from './avro-type.ts'
import { formatTime } from './logical-time.ts'

/** Formats a float or double. NaN and the infinities are written as strings, as in Avro's JSON encoding. */
export function floatJson(value: number, isDouble: boolean): string {
  if (!Number.isFinite(value)) return `"${value}"`
  if (Object.is(value, -0)) return '-0.0'
  return isDouble || Number.isInteger(value) ? String(value) : shortestFloat(value)
}

/** Returns the JSON text of an `int` or `long`. Dates and times become strings if they can be formatted. */
export function integerJson(value: Int64, { logical }: PrimitiveType): string {
  const time = logical?.name === 'time' ? formatTime(value, logical) : null
  return time === null ? String(value) : `"${time}"`
}

/**
 * Formats bytes according to their logical type. Plain bytes are written as a string with one character per byte, as in
 * Avro's JSON encoding, unless `lookInsideBytes` applies.
 */
export function bytesJson(bytes: Buffer, type: PrimitiveType | FixedType): string {
  const { logical } = type
  switch (logical?.name) {
    case 'decimal':
      return Decimal.fromBytes(bytes, logical.scale).toJsonText()
    case 'uuid':
      return `"${formatUuid(bytes)}"`
    case 'duration':
      return `"${formatDuration(bytes)}"`
    default: {
      const field = findBytesField(type)
      return JSON.stringify(field === undefined ? bytes.toString('latin1') : showBytes(bytes, field))
    }
  }
}

/** An ISO 8601 duration, for example `P1M2DT3.004S`. */
function formatDuration(bytes: Buffer): string {
  const [months, days, milliseconds] = [0, 4, 8].map((position) => bytes.readUInt32LE(position))
  return `P${months}M${days}DT${Number(milliseconds) / 1_000}S`
}
