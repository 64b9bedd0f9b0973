/** Avro logical types, which determine how values are displayed and entered. */

import { type JsonObject, stringifyExactly } from '../json-text/exact-json.ts'
import {
  CONNECT_TIME_TYPES,
  DECIMAL_NAME,
  readDecimalParameters,
  VARIABLE_DECIMAL_NAME,
} from '../model/connect-types.ts'
import { MAX_DECIMAL_DIGITS } from '../values/decimal.ts'
import {
  type AvroType,
  type FixedType,
  type LogicalType,
  PRIMITIVES,
  type PrimitiveType,
} from './avro-type.ts'
import type { TimeType } from './logical-time.ts'

/** The logical types for dates and times, with their underlying types. */
export const TIME_TYPES: Readonly<Record<string, TimeType & { readonly base: 'int' | 'long' }>> = {
  date: { base: 'int', kind: 'date', fractionDigits: 0 },
  'time-millis': { base: 'int', kind: 'time', fractionDigits: 3 },
  'time-micros': { base: 'long', kind: 'time', fractionDigits: 6 },
  'timestamp-millis': { base: 'long', kind: 'timestamp', fractionDigits: 3 },
  'timestamp-micros': { base: 'long', kind: 'timestamp', fractionDigits: 6 },
  'timestamp-nanos': { base: 'long', kind: 'timestamp', fractionDigits: 9 },
  'local-timestamp-millis': { base: 'long', kind: 'local', fractionDigits: 3 },
  'local-timestamp-micros': { base: 'long', kind: 'local', fractionDigits: 6 },
  'local-timestamp-nanos': { base: 'long', kind: 'local', fractionDigits: 9 },
}

const UUID_BYTES = 16
const DURATION_BYTES = 12

/**
 * Returns `type` with the logical type that `schema` declares. As the Avro specification requires, a logical type is
 * ignored if it is unknown or invalid for the underlying type.
 */
export function withLogicalType(type: AvroType, schema: JsonObject): AvroType {
  if (!isScalar(type)) return type
  const logical = readLogicalType(type, schema) ?? readConnectType(type, schema)
  if (logical === undefined && type.kind === 'fixed') return type // a named type keeps its identity
  return { ...type, ...(logical && { logical }), properties: { ...type.properties, ...schema } }
}

function readLogicalType(type: PrimitiveType | FixedType, schema: JsonObject): LogicalType | undefined {
  const { logicalType: name } = schema
  if (typeof name !== 'string') return undefined
  const timeType = Object.hasOwn(TIME_TYPES, name) ? TIME_TYPES[name] : undefined
  if (timeType !== undefined) {
    return type.kind === timeType.base
      ? { name: 'time', kind: timeType.kind, fractionDigits: timeType.fractionDigits }
      : undefined
  }
  const sizeBytes = type.kind === 'fixed' ? type.sizeBytes : null
  if (name === 'uuid') return type.kind === 'string' || sizeBytes === UUID_BYTES ? { name } : undefined
  if (name === 'duration') return sizeBytes === DURATION_BYTES ? { name } : undefined
  const isBinary = type.kind === 'bytes' || type.kind === 'fixed'
  return name === 'decimal' && isBinary ? readDecimalType(schema) : undefined
}

/** Connect's Avro converter writes the name of a logical type to `connect.name`, even if Avro has no such type. */
function readConnectType({ kind }: PrimitiveType | FixedType, schema: JsonObject): LogicalType | undefined {
  const name = schema['connect.name']
  const time = CONNECT_TIME_TYPES.get(name)
  if (time !== undefined) return kind === 'int' || kind === 'long' ? { name: 'time', ...time } : undefined
  const decimal =
    name === DECIMAL_NAME && kind === 'bytes' ? readDecimalParameters(schema['connect.parameters']) : null
  if (decimal === null) return undefined
  // Unlike Avro, Connect allows a scale that is negative or above the precision, as Oracle and PostgreSQL do.
  const precision = decimal.precision ?? MAX_DECIMAL_DIGITS
  return precision > 0 ? { name: 'decimal', precision, scale: decimal.scale } : undefined
}

/** Returns true if a record schema is Debezium's VariableScaleDecimal. */
export function isVariableDecimal(schema: JsonObject, fullName: string): boolean {
  const { fields } = schema
  if ((schema['connect.name'] ?? fullName) !== VARIABLE_DECIMAL_NAME || !Array.isArray(fields)) return false
  return (
    stringifyExactly(fields.map((field: JsonObject | null) => [field?.['name'], field?.['type']])) ===
    VARIABLE_DECIMAL_FIELDS
  )
}

const VARIABLE_DECIMAL_FIELDS = '[["scale","int"],["value","bytes"]]'

function readDecimalType({ precision, scale = 0 }: JsonObject): LogicalType | undefined {
  const isValid =
    Number.isInteger(precision) &&
    Number.isInteger(scale) &&
    Number(scale) >= 0 &&
    Number(precision) >= Math.max(1, Number(scale)) &&
    Number(precision) <= MAX_DECIMAL_DIGITS
  return isValid ? { name: 'decimal', precision: Number(precision), scale: Number(scale) } : undefined
}

function isScalar(type: AvroType): type is PrimitiveType | FixedType {
  return type.kind === 'fixed' || PRIMITIVES.some((kind) => kind === type.kind)
}
