/** Values as text, as CAST writes and reads them. */

import { quoteValue } from '../../../data/index.ts'
import { formatDecimal, formatJavaFloat } from '../../../data/serde/index.ts'
import { type Int64, toInt64 } from '../../../protocol/index.ts'
import { KsqlError } from './ksql-error.ts'
import type { SqlType, SqlValue } from './sql-type.ts'
import { formatTimeText } from './time-text.ts'
import { type Entries, type List, untyped } from './value-parts.ts'

/** Returns a function that writes a value of the type. Null is `null`, and bytes are base64. */
export function createTextWriter(type: SqlType): (value: SqlValue) => string {
  const write = untyped(createWriter(type))
  return (value) => (value === null ? 'null' : write(value))
}

/** @throws KsqlError. */
export function parseInteger(text: string, kind: 'INTEGER' | 'BIGINT'): Int64 {
  const digits = text.trim()
  if (/^[+-]?\d{1,40}$/.test(digits)) {
    if (digits.length < 10) return Number(digits) + 0 // turns -0 into 0
    const value = BigInt(digits)
    if (BigInt.asIntN(kind === 'INTEGER' ? 32 : 64, value) === value) return toInt64(value)
  }
  throw new KsqlError(`${quoteValue(text)} is not a whole number in the range of ${kind}.`)
}

/** @throws KsqlError. */
export function parseDouble(text: string): number {
  const [, number] =
    /^([+-]?(?:NaN|Infinity|(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?))[dDfF]?$/.exec(text.trim()) ?? []
  if (number === undefined) throw new KsqlError(`${quoteValue(text)} is not a number.`)
  return Number(number)
}

/** Accepts any start of true, yes, false and no. Returns undefined for other text. */
export function parseBoolean(text: string): boolean | undefined {
  const start = text.trim().toLowerCase()
  const index = start === '' ? -1 : ['true', 'yes', 'false', 'no'].findIndex((word) => word.startsWith(start))
  return index < 0 ? undefined : index < 2
}

/** @throws KsqlError. */
export function parseBase64(text: string): Buffer {
  if (!/^[\w+/\r\n-]*={0,2}$/.test(text.trimEnd())) throw new KsqlError(`${quoteValue(text)} is not base64.`)
  return Buffer.from(text, 'base64')
}

function createWriter(type: SqlType): (value: never) => string {
  const { kind } = type
  switch (kind) {
    case 'DOUBLE':
      return (value: number) => formatJavaFloat(value)
    case 'DECIMAL':
      return (value: bigint) => formatDecimal(value, type.scale)
    case 'BYTES':
      return (value: Buffer) => value.toString('base64')
    case 'DATE':
    case 'TIME':
    case 'TIMESTAMP':
      return (value: number) => formatTimeText(kind, value)
    case 'ARRAY': {
      const writeItem = createTextWriter(type.item)
      return (items: List) => `[${items.map(writeItem).join(', ')}]`
    }
    case 'MAP': {
      const [writeKey, writeValue] = [createTextWriter(type.key), createTextWriter(type.value)]
      return (map: Entries) =>
        `{${[...map].map(([key, value]) => `${writeKey(key)}=${writeValue(value)}`).join(', ')}}`
    }
    case 'STRUCT': {
      const fields = type.fields.map((field) => ({ name: field.name, write: createTextWriter(field.type) }))
      return (values: List) =>
        `Struct{${fields.flatMap(({ name, write }, index) => ((values[index] ?? null) === null ? [] : `${name}=${write(values[index] ?? null)}`)).join(',')}}`
    }
    default:
      return String
  }
}
