/** Converts between Connect's data and the values of a database. */
import { formatTime, parseTime } from '../../../../serde/avro/logical-time.ts'
import {
  CONNECT_TIME_TYPES,
  readDecimalParameters,
  VARIABLE_DECIMAL_NAME,
} from '../../../../serde/model/connect-types.ts'
import { DataError } from '../../../../serde/model/data-error.ts'
import { parseInteger } from '../../../../serde/model/read-json.ts'
import { isArray, LOGICAL_NAMES, type Schema, Struct, type Value } from '../../../../serde/model/schema.ts'
import { writeReadableJson } from '../../../../serde/model/write-json.ts'
import { shortestFloat } from '../../../../serde/shortest-float.ts'
import { Decimal } from '../../../../serde/values/decimal.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'

/** Debezium writes an infinite timestamp as a number near the limits of int64. */
const MIN_INFINITE_TIME = 9e18
const ZONED_TIMESTAMP = 'io.debezium.time.ZonedTimestamp'

/** Returns the column that a field needs. Structs, arrays and maps are stored as JSON text. */
export function toColumn(name: string, schema: Schema): Column {
  const time = CONNECT_TIME_TYPES.get(schema.name)
  if (time !== undefined) return { name, kind: time.kind === 'local' ? 'timestamp' : time.kind }
  if (schema.name === ZONED_TIMESTAMP) return { name, kind: 'timestamp' }
  if (schema.name === LOGICAL_NAMES.decimal || schema.name === VARIABLE_DECIMAL_NAME) {
    const size = readDecimalParameters(schema.parameters)
    return {
      name,
      kind: 'decimal',
      size: size ? { scale: size.scale, precision: size.precision ?? 0 } : undefined,
    }
  }
  const { type } = schema
  return { name, kind: type === 'struct' || type === 'array' || type === 'map' ? 'string' : type }
}

/** A time stays an integer if its column is a number, as in a table that Java's sink has created. @throws DataError. */
export function toSqlValue(
  schema: Schema,
  value: Value,
  kind: ColumnKind,
  dialect: Database['dialect'],
): SqlValue {
  if (value === null || Buffer.isBuffer(value)) return value
  if (typeof value === 'string')
    return schema.name === ZONED_TIMESTAMP && kind === 'timestamp'
      ? value.replace('T', ' ').replace(/Z$/, '')
      : value
  if (typeof value === 'boolean') return kind === 'string' ? String(value) : String(Number(value))
  if (value instanceof Decimal) return value.toString()
  if (value instanceof Struct && schema.name === VARIABLE_DECIMAL_NAME) {
    const [scale, bytes] = [value.get('scale'), value.get('value')]
    if (Buffer.isBuffer(bytes)) return Decimal.fromBytes(bytes, Number(scale)).toString()
  }
  if (typeof value === 'object') return writeReadableJson(schema, value)
  const time = CONNECT_TIME_TYPES.get(schema.name)
  if (time === undefined || /^(int|float|decimal)/.test(kind))
    return schema.type === 'float32' && Number.isFinite(value)
      ? shortestFloat(Math.fround(Number(value)))
      : String(value)
  if (dialect === 'postgres' && Math.abs(Number(value)) > MIN_INFINITE_TIME)
    return value < 0 ? '-infinity' : 'infinity'
  const text = formatTime(value, time)
  if (text === null)
    throw new DataError(`The ${time.kind === 'time' ? 'time' : 'date'} ${value} is out of range.`)
  return text.replace('T', ' ').replace(/Z$/, '')
}

/** Returns the literal for a column of PostgreSQL that is an array. */
export function toPostgresArray(schema: Schema, value: Value): SqlValue {
  if (schema.type !== 'array' || !isArray(value)) return toSqlValue(schema, value, 'string', 'postgres')
  const items = value.map((item) => {
    const text = toSqlValue(schema.items, item, 'string', 'postgres')
    if (text === null) return 'NULL'
    return `"${(Buffer.isBuffer(text) ? `\\x${text.toString('hex')}` : text).replace(/["\\]/g, '\\$&')}"`
  })
  return `{${items.join(',')}}`
}

/** The field for a column of a result, and the function that reads its values. */
export interface FieldReader {
  readonly schema: Schema
  readonly read: (value: string | Buffer) => Value
}

/** Applies `numeric.mapping`. `read` throws DataError for a value that Connect's type cannot hold. */
export function toFieldReader({ name, kind: columnKind, size }: Column, numericMapping: string): FieldReader {
  const kind = columnKind === 'decimal' ? mapDecimal(size, numericMapping) : columnKind
  const refuse = (value: string | Buffer) => {
    throw new DataError(
      `The column ${name} has the value ${String(value).slice(0, 40)}, which is no ${kind}.`,
    )
  }
  switch (kind) {
    case 'string':
      return { schema: { type: kind }, read: String }
    case 'bytes':
      return { schema: { type: kind }, read: (value) => Buffer.from(value) }
    case 'boolean':
      return { schema: { type: kind }, read: (value) => !/^(f|0|false)$/i.test(String(value)) }
    case 'float32':
    case 'float64':
      return {
        schema: { type: kind },
        read: (value) => (Number.isNaN(Number(value)) && value !== 'NaN' ? refuse(value) : Number(value)),
      }
    case 'decimal': {
      const { scale = 0, precision = 0 } = size ?? {}
      const parameters = { scale: String(scale), 'connect.decimal.precision': String(precision) }
      return {
        schema: { type: 'bytes', name: LOGICAL_NAMES.decimal, version: 1, parameters },
        read: (value) => Decimal.parse(String(value)).withScale(scale),
      }
    }
    case 'date':
    case 'time':
    case 'timestamp':
      return {
        schema: { type: kind === 'timestamp' ? 'int64' : 'int32', name: LOGICAL_NAMES[kind], version: 1 },
        // Connect's times have milliseconds.
        read: (value) =>
          parseTime(String(value).replace(/(\.\d{3})\d+/, '$1'), { kind, fractionDigits: 3 }) ??
          refuse(value),
      }
    default:
      return { schema: { type: kind }, read: (value) => parseInteger(String(value), kind) ?? refuse(value) }
  }
}

/** A number without a declared scale becomes a string, because no fixed scale holds all of its values. */
function mapDecimal(size: Column['size'], mapping: string): ColumnKind {
  if (size === undefined) return mapping === 'best_fit_eager_double' ? 'float64' : 'string'
  const { precision, scale } = size
  if (mapping !== 'none' && scale === 0 && precision < 19)
    return precision > 9 ? 'int64' : precision > 4 ? 'int32' : precision > 2 ? 'int16' : 'int8'
  const isDouble = mapping === 'best_fit_eager_double' || (mapping === 'best_fit' && precision < 19)
  return isDouble && scale > 0 ? 'float64' : 'decimal'
}
