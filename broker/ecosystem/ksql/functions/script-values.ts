/** Values as user functions see them. They get copies, so they cannot change a row or a state. */

import { fieldsOf } from '../../../base/index.ts'
import { formatDecimal } from '../../../data/serde/index.ts'
import { fitDecimal, parseDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { formatType, type SqlType, type SqlValue } from '../types/sql-type.ts'
import { parseInteger } from '../types/value-text.ts'

/** A DECIMAL is its text, and a STRUCT an object. */
export function toScript(value: SqlValue, type: SqlType): unknown {
  if (type.kind === 'DECIMAL' && typeof value === 'bigint') return formatDecimal(value, type.scale)
  if (Buffer.isBuffer(value)) return Buffer.from(value)
  if (type.kind === 'MAP' && value instanceof Map)
    return new Map([...value].map(([key, item]) => [toScript(key, type.key), toScript(item, type.value)]))
  if (!Array.isArray(value)) return value
  if (type.kind === 'ARRAY') return value.map((item) => toScript(item, type.item))
  return type.kind === 'STRUCT'
    ? Object.fromEntries(type.fields.map((field, index) => [field.name, toScript(value[index], field.type)]))
    : value
}

/** @throws KsqlError if the value does not have the type. */
export function fromScript(value: unknown, type: SqlType): SqlValue {
  if (value === null || value === undefined) return null
  const converted = convert(value, type)
  if (converted === undefined)
    throw new KsqlError(`It gave a value of the type ${typeof value} where ${formatType(type)} is declared.`)
  return converted
}

function convert(value: unknown, type: SqlType): SqlValue | undefined {
  const isNumber = typeof value === 'number' || typeof value === 'bigint'
  switch (type.kind) {
    case 'STRING':
      return typeof value === 'string' ? value : undefined
    case 'BOOLEAN':
      return typeof value === 'boolean' ? value : undefined
    case 'DOUBLE':
      return isNumber ? Number(value) : undefined
    case 'DECIMAL':
      return isNumber || typeof value === 'string'
        ? fitDecimal(parseDecimal(String(value)), type, 'half-up')
        : undefined
    case 'BYTES':
      return ArrayBuffer.isView(value)
        ? Buffer.from(new Uint8Array(value.buffer, value.byteOffset, value.byteLength))
        : undefined
    case 'ARRAY':
      return Array.isArray(value) ? Array.from(value, (item) => fromScript(item, type.item)) : undefined
    case 'MAP': {
      if (typeof value !== 'object') return undefined
      const entries = isIterable(value) ? listItems(value).map(listItems) : Object.entries(fieldsOf(value))
      return new Map(entries.map(([key, item]) => [fromScript(key, type.key), fromScript(item, type.value)]))
    }
    case 'STRUCT': {
      if (typeof value !== 'object') return undefined
      const fields = new Map(
        Object.entries(fieldsOf(value)).map(([name, item]) => [name.toUpperCase(), item]),
      )
      return type.fields.map((field) => fromScript(fields.get(field.name.toUpperCase()), field.type))
    }
    default:
      return isNumber
        ? parseInteger(
            String(value),
            type.kind === 'BIGINT' || type.kind === 'TIMESTAMP' ? 'BIGINT' : 'INTEGER',
          )
        : undefined
  }
}

/** Returns the items of a script's array or generator, and none for another value. */
export function listItems(value: unknown): unknown[] {
  return isIterable(value) ? [...value] : []
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return (
    typeof value === 'string' || (typeof value === 'object' && value !== null && Symbol.iterator in value)
  )
}
