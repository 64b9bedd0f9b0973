/** Maps between SQL and Connect's data model, in which `broker/data/serde` reads the registry's formats. */

import { quoteValue } from '../../../data/index.ts'
import {
  CONNECT_TIME_TYPES,
  Decimal,
  formatJavaText,
  formatTime,
  isArray,
  isMap,
  isUint64,
  LOGICAL_NAMES,
  type Rounding,
  type Schema,
  Struct,
  TIME_TYPES,
  type TimeType,
  toUnsigned,
  VARIABLE_DECIMAL_NAME,
  type Value,
} from '../../../data/serde/index.ts'
import type { Int64 } from '../../../protocol/index.ts'
import { findCast } from '../types/cast.ts'
import { fitDecimal } from '../types/decimal.ts'
import { KsqlError } from '../types/ksql-error.ts'
import {
  arrayOf,
  decimalOf,
  formatType,
  mapOf,
  type PrimitiveKind,
  type SqlType,
  type SqlValue,
  structOf,
} from '../types/sql-type.ts'
import { isTimeKind, parseTimeText, type TimeKind } from '../types/time-text.ts'
import { createTimeReader, createTimeWriter, timeKindOf } from '../types/time-units.ts'
import { type Entries, type List, unlessNull, untyped } from '../types/value-parts.ts'

const DEFAULT_PRECISION = 64
const VARIABLE_INTEGER_DIGITS = 38
const KINDS = {
  int8: 'INTEGER',
  int16: 'INTEGER',
  int32: 'INTEGER',
  int64: 'BIGINT',
  float32: 'DOUBLE',
  float64: 'DOUBLE',
  boolean: 'BOOLEAN',
  string: 'STRING',
  bytes: 'BYTES',
} as const
const TIME_KINDS: Readonly<Record<string, PrimitiveKind>> = {
  [LOGICAL_NAMES.date]: 'DATE',
  [LOGICAL_NAMES.time]: 'TIME',
  [LOGICAL_NAMES.timestamp]: 'TIMESTAMP',
}
const TEXT_TIME_KINDS: Readonly<Record<string, TimeKind>> = {
  'io.debezium.time.ZonedTimestamp': 'TIMESTAMP',
  'io.debezium.time.IsoTimestamp': 'TIMESTAMP',
  'io.debezium.time.IsoDate': 'DATE',
  'io.debezium.time.IsoTime': 'TIME',
}
const SCHEMAS: Readonly<Record<PrimitiveKind | 'NULL', Schema>> = {
  NULL: { type: 'string' },
  STRING: { type: 'string' },
  BOOLEAN: { type: 'boolean' },
  INTEGER: { type: 'int32' },
  BIGINT: { type: 'int64' },
  DOUBLE: { type: 'float64' },
  BYTES: { type: 'bytes' },
  DATE: { type: 'int32', name: LOGICAL_NAMES.date, version: 1 },
  TIME: { type: 'int32', name: LOGICAL_NAMES.time, version: 1 },
  TIMESTAMP: { type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 },
}

/** Returns the SQL type of a schema. */
export function toSqlType(schema: Schema, keepsCase: boolean): SqlType {
  if (schema.type === 'array') return arrayOf(toSqlType(schema.items, keepsCase))
  if (schema.type === 'map')
    return mapOf(toSqlType(schema.keys, keepsCase), toSqlType(schema.values, keepsCase))
  if (schema.type === 'struct')
    return structOf(
      schema.fields.map((field) => ({
        name: keepsCase ? field.name : field.name.toUpperCase(),
        type: toSqlType(field.schema, keepsCase),
      })),
    )
  if (schema.name !== LOGICAL_NAMES.decimal)
    return { kind: TIME_KINDS[schema.name ?? ''] ?? KINDS[schema.type] }
  return decimalOf(
    Number(schema.parameters?.['connect.decimal.precision']) || DEFAULT_PRECISION,
    Number(schema.parameters?.['scale'] ?? 0),
  )
}

/** Returns the type that a captured column has in its database. The schema of a decimal without a fixed scale does not give `variableScale`. */
export function toDatabaseType(schema: Schema, variableScale: number): SqlType {
  if (schema.type === 'array') return arrayOf(toDatabaseType(schema.items, variableScale))
  if (schema.name === VARIABLE_DECIMAL_NAME)
    return decimalOf(VARIABLE_INTEGER_DIGITS + variableScale, variableScale)
  const timeType = findTimeType(schema)
  const kind = timeType === undefined ? TEXT_TIME_KINDS[schema.name ?? ''] : timeKindOf(timeType)
  return kind === undefined ? toSqlType(schema, false) : { kind }
}

/** True for a time whose digits below a millisecond are lost in SQL's types. */
export function hasFineTime(schema: Schema): boolean {
  return (findTimeType(schema)?.fractionDigits ?? 0) > 3
}

/** Returns the optional schema of a type. If there is a name, each struct is named after its path. */
export function toConnectSchema(type: SqlType, name?: string): Schema {
  const part = (partType: SqlType, suffix: string) => toConnectSchema(partType, name && `${name}${suffix}`)
  switch (type.kind) {
    case 'ARRAY':
      return { type: 'array', optional: true, items: part(type.item, '') }
    case 'MAP':
      return { type: 'map', optional: true, keys: { type: 'string' }, values: part(type.value, '_MapValue') }
    case 'STRUCT':
      return {
        type: 'struct',
        optional: true,
        name,
        fields: type.fields.map((field) => ({
          name: field.name,
          schema: part(field.type, `_${field.name}`),
        })),
      }
    case 'DECIMAL':
      return {
        type: 'bytes',
        optional: true,
        name: LOGICAL_NAMES.decimal,
        version: 1,
        parameters: { scale: String(type.scale), 'connect.decimal.precision': String(type.precision) },
      }
    default:
      return { ...SCHEMAS[type.kind], optional: true }
  }
}

/** Returns the position of a name: exactly, or else in any case. */
export function findName(fields: readonly { readonly name: string }[], name: string): number {
  const index = fields.findIndex((field) => field.name === name)
  return index >= 0 ? index : fields.findIndex((field) => field.name.toUpperCase() === name.toUpperCase())
}

/** Returns a function that converts the values of a schema. It throws KsqlError for a value that does not fit the type. */
export function createValueReader(
  schema: Schema,
  type: SqlType,
  rounding: Rounding | 'exact' = 'exact',
): (value: Value) => SqlValue {
  const read = untyped(compile(schema, type, rounding))
  return (value) => (value === null ? null : read(value))
}

/** Returns a function that converts an SQL value for a schema. Fields that the type lacks are null. */
export function createValueWriter(type: SqlType, schema: Schema): (value: SqlValue | undefined) => Value {
  if (type.kind === 'ARRAY' && schema.type === 'array') {
    const write = createValueWriter(type.item, schema.items)
    return unlessNull((items: List) => items.map(write))
  }
  if (type.kind === 'MAP' && schema.type === 'map') {
    const write = createValueWriter(type.value, schema.values)
    return unlessNull((map: Entries) => new Map([...map].map(([key, value]) => [key, write(value)])))
  }
  const timeType = findTimeType(schema)
  if (timeType !== undefined && isTimeKind(type.kind))
    return unlessNull(
      createTimeWriter(type.kind, timeType) ??
        (() => {
          throw new KsqlError(`The schema has another kind of time where the column has ${type.kind}.`)
        }),
    )
  if (type.kind !== 'STRUCT' || schema.type !== 'struct')
    return unlessNull((value: bigint) => (type.kind === 'DECIMAL' ? new Decimal(value, type.scale) : value))
  const fields = schema.fields.map((field) => {
    const index = findName(type.fields, field.name)
    return { index, write: createValueWriter(type.fields[index]?.type ?? { kind: 'NULL' }, field.schema) }
  })
  return unlessNull(
    (values: List) =>
      new Struct(
        schema,
        fields.map(({ index, write }) => write(values[index])),
      ),
  )
}

/** True if the schema counts a date or time in another unit than the SQL type that reads it. */
export function hasOtherTimeUnit(schema: Schema, type: SqlType): boolean {
  if (type.kind === 'ARRAY' && schema.type === 'array') return hasOtherTimeUnit(schema.items, type.item)
  if (type.kind === 'MAP' && schema.type === 'map') return hasOtherTimeUnit(schema.values, type.value)
  if (type.kind === 'STRUCT' && schema.type === 'struct')
    return type.fields.some((field) =>
      hasOtherTimeUnit(
        schema.fields[findName(schema.fields, field.name)]?.schema ?? SCHEMAS.NULL,
        field.type,
      ),
    )
  const timeType = findTimeType(schema)
  if (timeType === undefined || !isTimeKind(type.kind)) return false
  return timeType.fractionDigits > 3 || createTimeWriter(type.kind, timeType) === null
}

function findTimeType({ type, name, avroLogicalType = '' }: Schema): TimeType | undefined {
  return type.startsWith('int') ? (TIME_TYPES[avroLogicalType] ?? CONNECT_TIME_TYPES.get(name)) : undefined
}

/** Connect's own text has only the time for 1970-01-01, and only the date for midnight. */
function compileText(schema: Schema): (value: never) => string {
  if (schema.avroLogicalType === 'uuid')
    return (bytes: Buffer) => bytes.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')
  const timeType = findTimeType(schema)
  return timeType !== undefined &&
    (schema.name === LOGICAL_NAMES.date || schema.name === LOGICAL_NAMES.timestamp)
    ? (value: Int64) => formatTime(value, timeType) ?? formatJavaText(schema, value)
    : (value: Value) => formatJavaText(schema, value)
}

function compile(schema: Schema, type: SqlType, rounding: Rounding | 'exact'): (value: never) => SqlValue {
  if (type.kind === 'ARRAY' && schema.type === 'array') {
    const read = createValueReader(schema.items, type.item, rounding)
    return (items: Value) => (isArray(items) ? items.map(read) : null)
  }
  if (type.kind === 'MAP' && schema.type === 'map') {
    const [readKey, readValue] = [
      createValueReader(schema.keys, type.key),
      createValueReader(schema.values, type.value),
    ]
    return (map: Value) =>
      isMap(map) ? new Map([...map].map(([key, value]) => [readKey(key), readValue(value)])) : null
  }
  if (type.kind === 'STRUCT' && schema.type === 'struct') {
    const fields = type.fields.map((field) => {
      const index = findName(schema.fields, field.name)
      return { index, read: createValueReader(schema.fields[index]?.schema ?? SCHEMAS.NULL, field.type) }
    })
    return ({ values }: Struct) => fields.map(({ index, read }) => read(values[index] ?? null))
  }
  if (type.kind === 'DECIMAL' && schema.name === VARIABLE_DECIMAL_NAME)
    return ({ values: [scale, bytes] }: Struct) =>
      Buffer.isBuffer(bytes) ? fitDecimal(Decimal.fromBytes(bytes, Number(scale)), type, rounding) : null
  const textKind = TEXT_TIME_KINDS[schema.name ?? '']
  if (textKind === type.kind) return (text: string) => parseTimeText(textKind, text.replace(/Z$/, ''))
  if (isUint64(schema)) return compileUnsigned(type)
  const from = toSqlType(schema, true)
  if (type.kind === 'STRING' && from.kind !== 'STRING') return compileText(schema)
  if (type.kind === 'DECIMAL' && from.kind === 'DECIMAL')
    return (value: Decimal) => fitDecimal(value, type, rounding)
  const timeType = findTimeType(schema)
  const readTime = timeType && createTimeReader(timeType, type.kind)
  if (readTime) return readTime
  const isWhole = (kind: string) => isTimeKind(kind) || kind === 'BIGINT' || kind === 'INTEGER'
  if (
    from.kind === type.kind ||
    (isWhole(from.kind) && isWhole(type.kind) && (type.kind !== 'INTEGER' || schema.type !== 'int64'))
  )
    return (value: SqlValue) => value
  const cast = type.kind === 'DOUBLE' && isWhole(from.kind) ? findCast(from, type) : undefined
  return (
    cast ??
    (() => {
      throw new KsqlError(`The record has ${formatType(from)} where the column needs ${formatType(type)}.`)
    })
  )
}

function compileUnsigned(type: SqlType): (value: Int64) => SqlValue {
  if (type.kind === 'DECIMAL') return (value) => fitDecimal(new Decimal(toUnsigned(value), 0), type, 'exact')
  if (type.kind === 'STRING') return (value) => String(toUnsigned(value))
  const read = createValueReader(SCHEMAS.BIGINT, type)
  return (value) => {
    if (value >= 0) return read(value)
    throw new KsqlError(
      `${quoteValue(toUnsigned(value))} is too large for BIGINT. Declare the column as DECIMAL(20, 0).`,
    )
  }
}
