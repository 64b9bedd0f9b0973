/** Reads JSON as SQL values. A field matches its column exactly, or else in upper case. */
import { CODES, compactJson, shiftDecimal } from '../../../data/serde/index.ts'
import { parseDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import type { Row, SqlField, SqlType, SqlValue } from '../types/sql-type.ts'
import { createFieldParser } from './delimited.ts'
import type { FormatSpec, RowReader } from './format.ts'
import { JsonCursor } from './json-cursor.ts'

/** How many keys of an object are remembered by their position. */
const MAX_REMEMBERED_KEYS = 1_000
const NULL_BYTES = Buffer.from('null')

type Read = (cursor: JsonCursor) => SqlValue

/** Columns that are not needed are skipped, and read as null. */
export function createJsonReader(
  { columns, isUnwrapped }: FormatSpec,
  neededColumns?: readonly boolean[],
): RowReader {
  const only = isUnwrapped ? columns[0] : undefined
  const readOnly = only && compile(only.type)
  const readFields = compileFields(columns, neededColumns)
  return (bytes) => {
    const cursor = new JsonCursor(bytes)
    if (cursor.peek() < 0 || cursor.accept(NULL_BYTES)) return null
    const row = readOnly ? [readOnly(cursor)] : readFields(cursor)
    return cursor.peek() < 0 ? row : cursor.fail('the end')
  }
}

function compile(type: SqlType): Read {
  const read = compileType(type)
  return (cursor) => (cursor.peek() === CODES.n && cursor.accept(NULL_BYTES) ? null : read(cursor))
}

function compileType(type: SqlType): Read {
  switch (type.kind) {
    case 'STRING':
      return (cursor) =>
        cursor.peek() === CODES.quote ? cursor.readString() : compactJson(cursor.readText())
    case 'BOOLEAN':
      return (cursor) => {
        const text = cursor.readText()
        return text === 'true' || (text === 'false' ? false : cursor.fail('a boolean'))
      }
    case 'STRUCT':
      return compileFields(type.fields)
    case 'ARRAY': {
      const readItem = compile(type.item)
      return (cursor) => {
        const items: SqlValue[] = []
        for (let hasMore = cursor.open(CODES.openArray); hasMore; hasMore = cursor.next(CODES.closeArray))
          items.push(readItem(cursor))
        return items
      }
    }
    case 'MAP': {
      const readValue = compile(type.value)
      return (cursor) => {
        const map = new Map<SqlValue, SqlValue>()
        for (let hasMore = cursor.open(CODES.openObject); hasMore; hasMore = cursor.next(CODES.closeObject)) {
          const key = cursor.readString()
          cursor.expect(CODES.colon)
          map.set(key, readValue(cursor))
        }
        return map
      }
    }
    default:
      return compileScalar(type)
  }
}

function compileScalar(type: SqlType): Read {
  const parse = createFieldParser(type)
  if (type.kind === 'BYTES' || type.kind === 'DECIMAL' || type.kind === 'TIME')
    return (cursor) => parse(cursor.readText())
  const isInteger = type.kind === 'INTEGER'
  return (cursor) => {
    const value = cursor.readShortInteger()
    if (value !== undefined) return isInteger && (value | 0) !== value ? parse(String(value)) : value
    if (type.kind === 'DOUBLE' || cursor.peek() === CODES.quote) return parse(cursor.readText())
    const { unscaled, scale } = parseDecimal(cursor.readText())
    return parse(String(shiftDecimal(unscaled, -scale, 'down')))
  }
}

function compileFields(
  fields: readonly SqlField[],
  isNeeded?: readonly boolean[],
): (cursor: JsonCursor) => Row {
  const indexes = new Map(fields.map(({ name }, index) => [name, index]))
  const readers = fields.map(({ type }, index) => (isNeeded?.[index] === false ? undefined : compile(type)))
  const empty: SqlValue[] = fields.map(() => null)
  // The records of a topic mostly have the same keys in the same order, so the keys are compared as bytes.
  const lastKeys: { bytes: Uint8Array; index: number; isExact: boolean; read: Read | undefined }[] = []
  const readKey = (cursor: JsonCursor, place: number) => {
    const start = cursor.position
    const name = cursor.readString()
    const index = indexes.get(name) ?? indexes.get(name.toUpperCase()) ?? -1
    const key = {
      bytes: new Uint8Array(cursor.bytes.subarray(start, cursor.position)),
      index,
      isExact: indexes.has(name),
      read: readers[index],
    }
    if (place < MAX_REMEMBERED_KEYS) lastKeys[place] = key
    return key
  }
  return (cursor) => {
    const values = empty.slice()
    for (
      let place = 0, hasMore = cursor.open(CODES.openObject);
      hasMore;
      place += 1, hasMore = cursor.next(CODES.closeObject)
    ) {
      cursor.peek()
      const last = lastKeys[place]
      const { index, isExact, read } =
        last !== undefined && cursor.accept(last.bytes) ? last : readKey(cursor, place)
      cursor.expect(CODES.colon)
      try {
        if (read === undefined || (!isExact && values[index] !== null)) cursor.skipValue()
        else values[index] = read(cursor)
      } catch (error) {
        throw error instanceof KsqlError && read !== undefined
          ? new KsqlError(`${fields[index]?.name}: ${error.message}`)
          : error
      }
    }
    return values
  }
}
