import type { SqlType, SqlValue } from '../types/sql-type.ts'
import { createTextWriter } from '../types/value-text.ts'
import { createJsonWriter } from './json-writer.ts'

/** Returns a function that writes a value as the UI shows it. Nested values are JSON, and no number is rounded. */
export function createCellWriter(type: SqlType): (value: SqlValue) => string {
  if (['ARRAY', 'MAP', 'STRUCT'].includes(type.kind)) return createJsonWriter(type, 'text')
  const write = type.kind === 'DOUBLE' ? String : createTextWriter(type)
  return type.kind === 'TIMESTAMP' ? (value) => write(value).replace('T', ' ') : write
}
