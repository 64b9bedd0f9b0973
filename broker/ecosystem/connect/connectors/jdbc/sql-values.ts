/** Converts Connect's data to the values of a database, for the JDBC sink. The type of the column decides their form. */

import { parseJsonNode } from '../../../../data/index.ts'
import {
  CONNECT_TIME_TYPES,
  DataError,
  Decimal,
  isArray,
  isMap,
  LOGICAL_NAMES,
  powerOfTen,
  readDecimalParameters,
  readSchemalessJson,
  type Schema,
  Struct,
  shortestFloat,
  type TimeType,
  type TimeZone,
  VARIABLE_DECIMAL_NAME,
  type Value,
  writeReadableJson,
} from '../../../../data/serde/index.ts'
import { describeCause } from '../../errors.ts'
import { formatShape, withSrid } from '../postgres/postgres-shapes.ts'
import type { Column, Database, SqlValue } from './database.ts'
import { DAY_NANOS, formatDuration, formatNanos, parseNanos, toLocalNanos } from './sql-times.ts'

/** Debezium writes an infinite timestamp as a number near the limits of int64. */
const MIN_INFINITE_TIME = 9_223_372_036_825_200_000n
/** An infinite date is a number near the limits of int32, after PostgreSQL's last day. */
const MIN_INFINITE_DAYS = 2_146_000_000n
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

/** `zone` is that of the timestamp columns without one. */
export interface Target {
  readonly dialect: Database['dialect']
  readonly zone: TimeZone
}

interface TypedValue<Type = Value> {
  readonly schema: Schema
  readonly value: Type
}

/** @throws DataError. */
export function toSqlValue(data: TypedValue, column: Column, target: Target): SqlValue {
  try {
    return convert(data, column, target)
  } catch (cause) {
    throw new DataError(`A value does not fit the column ${column.name}. ${describeCause(cause)}`, { cause })
  }
}

function convert({ schema, value }: TypedValue, column: Column, target: Target): SqlValue {
  const { kind, type, items } = column
  if (value === null) return null
  if (Buffer.isBuffer(value)) return fromBytes({ schema, value }, column, target)
  if (typeof value === 'string') return fromText({ schema, value }, column, target)
  if (typeof value === 'boolean')
    return kind === 'string' && !isBitString(column) ? String(value) : String(Number(value))
  if (typeof value !== 'object') return fromNumber({ schema, value }, column, target)
  if (value instanceof Decimal) return value.toString()
  if (value instanceof Struct) return fromStruct(value, column, target) ?? writeReadableJson(schema, value)
  if (isMap(value) && type === 'hstore') return formatHstore(value)
  if (isArray(value) && schema.type === 'array' && items !== undefined) {
    const isNested = schema.items.type === 'array' && schema.items.name === undefined
    const texts = value.map((item) =>
      convert({ schema: schema.items, value: item }, isNested ? column : items, target),
    )
    return `{${texts.map(isNested ? String : quoteItem).join(items.type === 'box' ? ';' : ',')}}`
  }
  if (isArray(value) && type === 'vector' && target.dialect === 'mysql')
    return Buffer.from(Float32Array.from(value, Number).buffer)
  return writeReadableJson(schema, value)
}

function fromBytes({ schema, value }: TypedValue<Buffer>, column: Column, { dialect }: Target): SqlValue {
  if (isBitString(column)) {
    const bytes = schema.name === 'io.debezium.data.Bits' ? Buffer.from(value).reverse() : value
    const bits = BigInt(`0x0${bytes.toString('hex')}`)
    if (dialect === 'mysql') return String(bits)
    return (bytes.length === 0 ? '' : bits.toString(2)).padStart(column.bitCount ?? 0, '0')
  }
  // Change capture writes the text of an unknown type as bytes. PostgreSQL would take them for its binary form.
  return dialect === 'postgres' && column.kind !== 'bytes'
    ? new TextDecoder('utf-8', { fatal: true }).decode(value)
    : value
}

function fromText({ schema, value }: TypedValue<string>, column: Column, { zone }: Target): string {
  if (column.type === 'hstore' && schema.name === 'io.debezium.data.Json') {
    const pairs = readSchemalessJson(parseJsonNode(value))
    return isMap(pairs) ? formatHstore(pairs) : value
  }
  if (column.kind === 'decimal') return value.replace(/^POSITIVE_/, '').replace(/^NEGATIVE_/, '-')
  const nanos = schema.name === ZONED_TIMESTAMP && column.kind === 'timestamp' ? parseNanos(value) : null
  if (nanos === null) return value
  const fractionDigits = /\.(\d+)/.exec(value)?.[1]?.length ?? 0
  return formatNanos(column.isInstant ? nanos : toLocalNanos(nanos, zone), fractionDigits).replace(
    /\.(?!\d)/,
    '',
  )
}

/** A time stays an integer if its column is a number, as in a table that Java's sink has created. */
function fromNumber({ schema, value }: TypedValue<number | bigint>, column: Column, target: Target): string {
  const time = CONNECT_TIME_TYPES.get(schema.name)
  if (time !== undefined && !/^(int|float|decimal)/.test(column.kind))
    return fromTime({ time, units: BigInt(value) }, column, target)
  if (
    schema.name === 'io.debezium.time.MicroDuration' &&
    (column.type === 'interval' || column.kind === 'time')
  ) {
    const nanos = BigInt(value) * 1_000n
    return column.kind === 'time'
      ? formatDuration(nanos, 6)
      : `${nanos / DAY_NANOS} days ${formatDuration(nanos % DAY_NANOS, 6)}`
  }
  if (column.type === 'year' && value === 0) return '0000' // '0' is the year 2000
  if (schema.type.startsWith('float') && Object.is(value, -0)) return '-0'
  if (schema.type !== 'float32' || !Number.isFinite(value)) return String(value)
  // MySQL compares a float as a double, and finds the shortest text of the largest float too large.
  return (target.dialect === 'mysql' && column.kind === 'float32' ? String : shortestFloat)(
    Math.fround(Number(value)),
  )
}

function fromTime(
  { time: { kind, fractionDigits }, units }: { time: TimeType; units: bigint },
  column: Column,
  { dialect, zone }: Target,
): string {
  const nanos = units * (kind === 'date' ? DAY_NANOS : powerOfTen(9 - fractionDigits))
  if (kind === 'time') return formatDuration(nanos, fractionDigits)
  if ((units < 0n ? -units : units) >= (kind === 'date' ? MIN_INFINITE_DAYS : MIN_INFINITE_TIME)) {
    if (dialect !== 'postgres') throw new DataError('The database has no infinite dates.')
    return units < 0n ? '-infinity' : 'infinity'
  }
  const isShifted = kind === 'timestamp' && column.isInstant !== true
  const text = formatNanos(
    isShifted ? toLocalNanos(nanos, zone) : nanos,
    kind === 'date' ? null : fractionDigits,
  )
  return dialect === 'postgres' ? text : text.replace(/^0001(.*) BC$/, '0000$1')
}

/** Returns null for a struct that is stored as JSON. */
function fromStruct(struct: Struct, { type = '' }: Column, { dialect }: Target): SqlValue {
  if (struct.schema.name === VARIABLE_DECIMAL_NAME) {
    const bytes = struct.get('value')
    return Buffer.isBuffer(bytes) ? Decimal.fromBytes(bytes, Number(struct.get('scale'))).toString() : null
  }
  if (dialect === 'postgres') return formatShape(type, struct)
  const wkb = /^geom|(point|linestring|polygon)$/.test(type) ? struct.get('wkb') : null
  if (!Buffer.isBuffer(wkb)) return null
  const srid = Buffer.alloc(4)
  srid.writeInt32LE(Number(struct.get('srid')))
  return Buffer.concat([srid, withSrid(wkb, 0)])
}

function isBitString({ type }: Column): boolean {
  return type === 'bit' || type === 'varbit'
}

function formatHstore(pairs: ReadonlyMap<Value, Value>): string {
  const format = (part: Value) =>
    quoteItem(part === null || typeof part === 'string' ? part : writeReadableJson(null, part))
  return [...pairs].map((pair) => pair.map(format).join('=>')).join(',')
}

function quoteItem(item: SqlValue): string {
  if (item === null) return 'NULL'
  return `"${(Buffer.isBuffer(item) ? `\\x${item.toString('hex')}` : item).replace(/["\\]/g, '\\$&')}"`
}
