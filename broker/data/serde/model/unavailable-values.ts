/** The placeholders for a large value that PostgreSQL has not sent, because it did not change. */
import {
  listMarkerTexts,
  UNAVAILABLE_PARAMETER,
  UNAVAILABLE_UUID,
  UNAVAILABLE_VALUE,
} from '../../text/unavailable-value.ts'
import { isArray, isMap, type Schema, type Value } from './schema.ts'

const DEFAULT_TEXTS = listMarkerTexts(UNAVAILABLE_VALUE)

/** Returns null for a type that has no placeholder. */
export function toPlaceholder(schema: Schema | null, text: string): Value {
  if (schema?.type === 'array' && schema.items.type === 'string')
    return [schema.items.name === 'io.debezium.data.Uuid' ? UNAVAILABLE_UUID : text]
  if (schema?.type === 'array') return schema.items.type.startsWith('int') ? [...Buffer.from(text)] : null
  if (schema?.type === 'map') return new Map([[text, text]])
  if (schema?.type === 'bytes' && schema.parameters?.['scale'] === undefined) return Buffer.from(text)
  return schema?.type === 'string' ? text : null
}

/** Names a placeholder other than the default in the schema, so that a sink can recognise it. */
export function withPlaceholder(schema: Schema, text: string): Schema {
  if (text === UNAVAILABLE_VALUE || toPlaceholder(schema, text) === null) return schema
  return { ...schema, parameters: { ...schema.parameters, [UNAVAILABLE_PARAMETER]: text } }
}

/** True for the placeholders of Loupe and of Debezium. */
export function isPlaceholder(schema: Schema, value: Value): boolean {
  const text = schema.parameters?.[UNAVAILABLE_PARAMETER] ?? UNAVAILABLE_VALUE
  if (typeof value === 'string') return value === text || DEFAULT_TEXTS.includes(value)
  if (Buffer.isBuffer(value)) return value.equals(Buffer.from(text))
  if (isMap(value)) return value.size === 1 && value.get(text) === text
  if (!isArray(value)) return false
  const [first = null] = value
  if (value.length === 1 && (first === UNAVAILABLE_UUID || isPlaceholder(schema, first))) return true
  return (
    value.length === Buffer.byteLength(text) &&
    Buffer.from(text).every((byte, index) => value[index] === byte)
  )
}
