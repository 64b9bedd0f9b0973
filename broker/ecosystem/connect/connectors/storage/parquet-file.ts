/** Writes structs as a Parquet file, with DuckDB. Rows wait as JSON lines, in which every exact value is text. */
import fs from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { describeError } from '../../../../base/index.ts'
import {
  CONNECT_TIME_TYPES,
  ConnectError,
  cacheBySchema,
  DataError,
  isArray,
  isMap,
  LOGICAL_NAMES,
  readDecimalParameters,
  type Schema,
  Struct,
  type StructSchema,
  UTC,
  type Value,
} from '../../../../data/serde/index.ts'
import { openDuckDb, readJsonLinesSql, writeParquetSql } from '../../../../system/index.ts'
import { type SqlValue } from '../jdbc/database.ts'
import { toColumn, toSqlValue } from '../jdbc/sql-values.ts'
import { quoteIdentifier } from '../postgres/postgres-client.ts'

const MAX_DECIMAL_DIGITS = 38
const MAX_LINE_BYTES = 256_000_000

const TYPE_NAMES = {
  int8: 'TINYINT',
  int16: 'SMALLINT',
  int32: 'INTEGER',
  int64: 'BIGINT',
  float32: 'FLOAT',
  float64: 'DOUBLE',
  boolean: 'BOOLEAN',
  string: 'VARCHAR',
}

/** DuckDB takes names that differ only in the case of ASCII letters as the same. */
const checkNames: (schema: Schema) => true = cacheBySchema((schema: Schema): true => {
  if (schema.type === 'array') return checkNames(schema.items)
  if (schema.type === 'map') return checkNames(schema.values)
  const names = new Map<string, string>()
  for (const field of schema.type === 'struct' ? schema.fields : []) {
    const key = field.name.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
    if (names.has(key))
      throw new DataError(
        `The fields "${names.get(key)}" and "${field.name}" differ only in case, so Loupe cannot write them as Parquet. Rename one with ReplaceField, or use JSON.`,
      )
    names.set(key, field.name)
    checkNames(field.schema)
  }
  return true
})

/** Returns the line of one row. @throws DataError. */
export function toParquetLine(row: Struct): string {
  checkNames(row.schema)
  return `${JSON.stringify(toJson(row.schema, row, ''))}\n`
}

/** Returns the file for the lines of `toParquetLine`. */
export async function createParquet(schema: StructSchema, lines: Buffer, codec: string): Promise<Buffer> {
  const columns = schema.fields.map((field) => [field.name, toType(field.schema, 'VARCHAR')] as const)
  // read_json would take the escapes of bytes literally, and a cast does not.
  const casts = schema.fields.map(
    ({ name, schema: part }) =>
      `${quoteIdentifier(name)}::${toType(part, 'BLOB')} AS ${quoteIdentifier(name)}`,
  )
  const folder = await fs.mkdtemp(path.join(os.tmpdir(), 'loupe-parquet-'))
  const input = path.join(folder, 'rows.json')
  const file = path.join(folder, 'rows.parquet')
  try {
    await fs.writeFile(input, lines)
    const rows = readJsonLinesSql({
      file: input,
      columns,
      maxLineBytes: Math.min(lines.length + 1_000, MAX_LINE_BYTES),
    })
    const { connection, close } = await openDuckDb().catch((cause: unknown) => {
      throw new ConnectError(`Parquet needs DuckDB, which cannot be loaded: ${describeError(cause)}`, {
        cause,
      })
    })
    await connection
      .run(writeParquetSql(`SELECT ${casts.join(', ')} FROM ${rows}`, { file, codec }))
      .finally(close)
    return await fs.readFile(file)
  } finally {
    await fs.rm(folder, { recursive: true, force: true })
  }
}

/** A decimal that DuckDB cannot hold is text. */
function toType(schema: Schema, bytesType: string): string {
  const time = CONNECT_TIME_TYPES.get(schema.name)
  if (time?.kind === 'date' || time?.kind === 'time') return time.kind.toUpperCase()
  if (time !== undefined) return time.fractionDigits > 6 ? 'TIMESTAMP_NS' : 'TIMESTAMP'
  if (toColumn('', schema).kind === 'decimal') {
    const { scale = -1, precision = null } =
      (schema.name === LOGICAL_NAMES.decimal && readDecimalParameters(schema.parameters)) || {}
    const digits = precision ?? MAX_DECIMAL_DIGITS
    return scale >= 0 && scale <= digits && digits <= MAX_DECIMAL_DIGITS
      ? `DECIMAL(${digits}, ${scale})`
      : 'VARCHAR'
  }
  if (schema.type === 'array') return `${toType(schema.items, bytesType)}[]`
  if (schema.type === 'map') return `MAP(VARCHAR, ${toType(schema.values, bytesType)})`
  if (schema.type !== 'struct') return schema.type === 'bytes' ? bytesType : TYPE_NAMES[schema.type]
  return `STRUCT(${schema.fields.map((field) => `${quoteIdentifier(field.name)} ${toType(field.schema, bytesType)}`).join(', ')})`
}

function toJson(schema: Schema, value: Value, columnName: string): unknown {
  if (Buffer.isBuffer(value)) return value.toString('hex').replace(/../g, '\\x$&')
  if (schema.type === 'array' && isArray(value))
    return value.map((item) => toJson(schema.items, item, columnName))
  if (schema.type === 'map' && isMap(value))
    return Object.fromEntries(
      [...value].map(([key, item]) => [
        Buffer.isBuffer(key) ? key : toText(schema.keys, key, columnName),
        toJson(schema.values, item, columnName),
      ]),
    )
  if (value instanceof Struct && toColumn('', schema).kind !== 'decimal')
    return Object.fromEntries(
      value.schema.fields.map((field, index) => [
        field.name,
        toJson(field.schema, value.values[index] ?? null, field.name),
      ]),
    )
  return toText(schema, value, columnName)
}

/** DuckDB reads PostgreSQL's literals, except for its way to write a year before Christ. */
function toText(schema: Schema, value: Value, name: string): SqlValue {
  const text = toSqlValue({ schema, value }, { name, kind: 'string' }, { dialect: 'postgres', zone: UTC })
  return typeof text === 'string' && CONNECT_TIME_TYPES.has(schema.name)
    ? text.replace(/^(\S+)(?!\S)(.*) BC$/, '$1 (BC)$2')
    : text
}
