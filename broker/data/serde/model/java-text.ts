/** Formats values as Java's `toString` does. StringConverter, the file sink and several transforms produce this text. */

import { DAY_MS } from '../../../base/index.ts'
import { shortestFloat } from '../shortest-float.ts'
import { isArray, isMap, LOGICAL_NAMES, type Schema, Struct, type Value } from './schema.ts'

/** Formats like `Double.toString` or `Float.toString`: `1.0`, `1.0E21`, `NaN`. */
export function formatJavaFloat(value: number, isFloat32 = false): string {
  if (!Number.isFinite(value)) return String(value)
  if (value === 0) return Object.is(value, -0) ? '-0.0' : '0.0'
  const shortest = isFloat32 ? Number(shortestFloat(Math.fround(value))) : value
  const withFraction = (digits = '') => (digits.includes('.') ? digits : `${digits}.0`)
  if (Math.abs(shortest) >= 1e-3 && Math.abs(shortest) < 1e7) return withFraction(String(shortest))
  const [digits, exponent] = shortest
    .toExponential(Math.abs(value) === Number.MIN_VALUE ? 1 : undefined)
    .split('e')
  return `${withFraction(digits)}E${Number(exponent)}`
}

/** Returns the milliseconds of a date, time or timestamp, or null for another type. */
export function toTimeMs(schema: Schema | null, value: Value): number | null {
  if (typeof value !== 'number') return null
  if (schema?.name === LOGICAL_NAMES.date) return value * DAY_MS
  return schema?.name === LOGICAL_NAMES.time || schema?.name === LOGICAL_NAMES.timestamp ? value : null
}

/** Formats a date, time or timestamp in ISO 8601, as Connect's `Values` does. Returns null for another type. */
export function formatIsoTime(schema: Schema | null, value: Value): string | null {
  const timeMs = toTimeMs(schema, value)
  const text = timeMs === null ? null : new Date(timeMs).toJSON()
  if (timeMs === null || text === null) return null
  if (timeMs >= 0 && timeMs < DAY_MS) return text.slice(11)
  return timeMs % DAY_MS === 0 ? text.slice(0, 10) : text
}

/**
 * Java prints the address of a byte array, and times in the zone of the worker. Loupe prints base64 and ISO 8601,
 * because they keep the value.
 */
export function formatJavaText(schema: Schema | null, value: Value): string {
  if (value instanceof Struct) {
    const fields = value.schema.fields.flatMap((field, index) => {
      const fieldValue = value.values[index] ?? null
      return fieldValue === null ? [] : `${field.name}=${formatJavaText(field.schema, fieldValue)}`
    })
    return `Struct{${fields.join(',')}}`
  }
  if (isArray(value))
    return `[${value.map((item) => formatJavaText(schema?.type === 'array' ? schema.items : null, item)).join(', ')}]`
  if (isMap(value)) {
    const [keys, values] = schema?.type === 'map' ? [schema.keys, schema.values] : [null, null]
    return `{${[...value].map(([key, item]) => `${formatJavaText(keys, key)}=${formatJavaText(values, item)}`).join(', ')}}`
  }
  if (Buffer.isBuffer(value)) return value.toString('base64')
  if (typeof value !== 'number') return String(value)
  const isFloat = schema === null ? !Number.isSafeInteger(value) : schema.type.startsWith('float')
  return isFloat
    ? formatJavaFloat(value, schema?.type === 'float32')
    : (formatIsoTime(schema, value) ?? String(value))
}
