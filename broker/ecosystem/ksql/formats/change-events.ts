/** Reads the rows of a database table from Debezium's change events, with or without ExtractNewRecordState. */
import {
  cacheBySchema,
  type Data,
  findField,
  isMap,
  NULL_DATA,
  Struct,
  type StructSchema,
} from '../../../data/serde/index.ts'
import { KsqlError } from '../types/ksql-error.ts'
import { withKsqlErrors } from '../types/with-ksql-errors.ts'
import { type ColumnRules, compileColumns } from './captured-columns.ts'
import { createConnectDecoder } from './connect-decoder.ts'
import type { FormatSpec, ReaderOptions, RowReader } from './format.ts'
import { createDataReader } from './formats.ts'

/** The field in which ExtractNewRecordState marks a delete that it rewrites. */
export const DELETED_FIELD = '__deleted'
/** The field in which ExtractNewRecordState repeats the operation. */
export const OPERATION_FIELD = '__op'

/** Returns a field of a struct or of a JSON object, or undefined if there is no such field. */
export function readMember({ value }: Data, name: string): Data | undefined {
  if (isMap(value)) return value.has(name) ? { schema: null, value: value.get(name) ?? null } : undefined
  if (!(value instanceof Struct)) return undefined
  const index = findField(value.schema, name)
  const field = value.schema.fields[index]
  return field && { schema: field.schema, value: value.values[index] ?? null }
}

/** True for an event that has not been replaced with its row. */
export function isChangeEvent(data: Data): boolean {
  return ['op', 'before', 'after', 'source'].every((name) => readMember(data, name) !== undefined)
}

/** Returns the reader of the keys or the rows. A delete is null. A row is followed by one more value, which is true for a known update. */
export function createChangeReader(
  spec: FormatSpec,
  { findSchema, rules }: ReaderOptions & { readonly rules: ColumnRules },
): RowReader {
  const decode = createConnectDecoder(findSchema)
  const readData = createDataReader(spec)
  const readerOf = cacheBySchema((schema: StructSchema) => compileColumns(schema, spec.columns, rules))
  const toRow = (data: Data) =>
    data.value instanceof Struct ? readerOf(data.value.schema)(data.value.values) : readData(data)
  if (spec.isKey) return withKsqlErrors((bytes) => toRow(decode(bytes)))
  return withKsqlErrors((bytes) => {
    const data = decode(bytes)
    const isEvent = isChangeEvent(data)
    const operation = readMember(data, isEvent ? 'op' : OPERATION_FIELD)?.value
    if (operation === 't')
      throw new KsqlError(
        'The table was truncated, and a query cannot remove all of its rows. Delete the records of the topic up to and including this one, and ' +
          `run SET 'loupe.allow.deleted.records' = 'true'; and REPROCESS with DELETE TOPIC.`,
        undefined,
        { code: 'advised' },
      )
    if (operation === 'd' || (!isEvent && readMember(data, DELETED_FIELD)?.value === 'true')) return null
    const row = toRow(isEvent ? (readMember(data, 'after') ?? NULL_DATA) : data)
    return row && operation === 'u' ? [...row, true] : row
  })
}
