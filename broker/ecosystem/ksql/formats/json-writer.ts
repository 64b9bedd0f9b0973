import { quote, writeFloat } from '../../../data/serde/index.ts'
import type { SqlType, SqlValue } from '../types/sql-type.ts'
import { isTimeKind } from '../types/time-text.ts'
import { type Entries, type List, untyped } from '../types/value-parts.ts'
import { createTextWriter } from '../types/value-text.ts'

/** Returns a function that writes a value as exact JSON. Times are numbers in topics, and ISO 8601 text for people. */
export function createJsonWriter(
  type: SqlType,
  times: 'number' | 'text' = 'number',
): (value: SqlValue) => string {
  const write = untyped(compile(type, times))
  return (value) => (value === null ? 'null' : write(value))
}

function compile(type: SqlType, times: 'number' | 'text'): (value: never) => string {
  const writeText = createTextWriter(type)
  switch (type.kind) {
    case 'STRING':
      return quote
    case 'DOUBLE':
      return (value: number) => writeFloat(value, false)
    case 'DECIMAL':
      return writeText
    case 'ARRAY': {
      const writeItem = createJsonWriter(type.item, times)
      return (items: List) => `[${items.map(writeItem).join(',')}]`
    }
    case 'MAP': {
      const [writeKey, writeValue] = [createTextWriter(type.key), createJsonWriter(type.value, times)]
      return (map: Entries) =>
        `{${[...map].map(([key, value]) => `${quote(writeKey(key))}:${writeValue(value)}`).join(',')}}`
    }
    case 'STRUCT': {
      const fields = type.fields.map((field, index) => ({
        index,
        prefix: `${index === 0 ? '' : ','}${quote(field.name)}:`,
        write: createJsonWriter(field.type, times),
      }))
      return (values: List) => {
        let text = '{'
        for (const { index, prefix, write } of fields) text += prefix + write(values[index] ?? null)
        return `${text}}`
      }
    }
    default:
      return type.kind === 'BYTES' || (times === 'text' && isTimeKind(type.kind))
        ? (value: SqlValue) => `"${writeText(value)}"`
        : String
  }
}
