/** Maps the column types of MySQL and MariaDB to Debezium's. Values come from a query or from the binary log. */

import { assert } from '../../../../base/index.ts'
import {
  DataError,
  LOGICAL_NAMES,
  type PrimitiveType,
  parseInteger,
  parseLogicalTime,
  type Schema,
  Struct,
  type Value,
} from '../../../../data/serde/index.ts'
import { formatGuid } from '../../../../protocol/index.ts'
import type { Settings } from '../../settings.ts'
import { binaryType, type ColumnType, decimalType, semanticSchema } from '../debezium/column-types.ts'
import { GEOMETRY, POINT, toPoint, vectorSchema } from '../debezium/spatial-types.ts'

/** The schema of a column, and the function that reads a value other than null. */
export interface MysqlType {
  readonly schema: Schema
  readonly read: (value: unknown) => Value
}

/** The types of a signed and of an unsigned column. */
const INTEGERS: Readonly<Record<string, readonly PrimitiveType[]>> = {
  tinyint: ['int8', 'int16'],
  smallint: ['int16', 'int32'],
  mediumint: ['int32'],
  int: ['int32', 'int64'],
  bigint: ['int64'],
}

/** `definition` is like `decimal(10,2) unsigned`. Returns null for a type that Loupe cannot read. */
export function toMysqlType(definition: string, settings: Settings): MysqlType | null {
  const [, name = '', list = ''] = /^(\w+)(?:\((.*)\))?/s.exec(definition) ?? []
  const [size = 0, scale = 0] = list.split(',').map(Number)
  const isUnsigned = /^\w+(\(\d+\))? unsigned/.test(definition)
  const fromText = ({ schema, parse }: ColumnType): MysqlType => ({
    schema,
    read: (value) => parse(String(value).replace(/^0+(?=\d)/, '')), // ZEROFILL pads only the results of queries
  })
  if (name === 'bigint' && isUnsigned && settings.text('bigint.unsigned.handling.mode') === 'precise')
    return fromText(decimalType(settings, { scale: 0, precision: null }))
  const integerType = INTEGERS[name]?.at(isUnsigned ? -1 : 0)
  if (integerType !== undefined)
    return { schema: { type: integerType }, read: (value) => readInteger(value, integerType) }
  if (/^(var)?char$|text$/.test(name)) return { schema: { type: 'string' }, read: String }
  if (/binary$|blob$/.test(name)) {
    const { schema, parse } = binaryType(settings, (text) => Buffer.from(text, 'latin1'))
    return { schema, read: (value) => parse(copyBytes(value).toString('latin1')) }
  }
  if (name === 'point') return { schema: POINT, read: (value) => toPoint(...splitGeometry(value)) }
  if (/^geom|(point|linestring|polygon)$/.test(name))
    return { schema: GEOMETRY, read: (value) => new Struct(GEOMETRY, splitGeometry(value)) }
  switch (name) {
    case 'vector':
      return {
        schema: vectorSchema('float32'),
        read: (value) => [...new Float32Array(Uint8Array.from(copyBytes(value)).buffer)],
      }
    case 'inet4':
    case 'inet6':
      return {
        schema: { type: 'string' },
        read: (value) => (Buffer.isBuffer(value) ? formatAddress(value) : String(value)),
      }
    case 'float':
      return { schema: { type: 'float32' }, read: (value) => Math.fround(Number(value)) }
    case 'double':
      return { schema: { type: 'float64' }, read: Number }
    case 'decimal':
      return fromText(decimalType(settings, { precision: size, scale }))
    case 'bit':
      if (size === 1) return { schema: { type: 'boolean' }, read: (value) => copyBytes(value)[0] === 1 }
      return {
        schema: semanticSchema('bytes', 'data.Bits', { length: list }),
        read: (value) => copyBytes(value).reverse(),
      }
    case 'json':
      return { schema: semanticSchema('string', 'data.Json'), read: String }
    case 'uuid':
      return {
        schema: semanticSchema('string', 'data.Uuid'),
        read: (value) => (Buffer.isBuffer(value) ? formatGuid(value) : String(value)),
      }
    case 'enum':
    case 'set': {
      const allowed = [...list.matchAll(/'((?:[^']|'')*)'/g)]
        .map(([, text = '']) => text.replaceAll("''", "'").replaceAll(',', '\\,'))
        .join(',')
      return {
        schema: semanticSchema('string', name === 'set' ? 'data.EnumSet' : 'data.Enum', { allowed }),
        read: String,
      }
    }
    default:
      return (
        (settings.text('time.precision.mode') === 'connect' ? toConnectTimeType(name) : null) ??
        toTimeType(name, size)
      )
  }
}

/** A date with a zero in it, such as 0000-00-00, becomes null. */
function toTimeType(name: string, fractionDigits: number): MysqlType | null {
  switch (name) {
    case 'year':
      return { schema: semanticSchema('int32', 'time.Year'), read: Number }
    case 'date':
      return {
        schema: semanticSchema('int32', 'time.Date'),
        read: (value) => parseLogicalTime(String(value), { kind: 'date', fractionDigits: 0 }),
      }
    case 'time':
      return {
        schema: semanticSchema('int64', 'time.MicroTime'),
        read: (value) => readDurationMicros(String(value)),
      }
    case 'datetime': {
      const type = { kind: 'local', fractionDigits: fractionDigits > 3 ? 6 : 3 } as const
      return {
        schema: semanticSchema('int64', fractionDigits > 3 ? 'time.MicroTimestamp' : 'time.Timestamp'),
        read: (value) => parseLogicalTime(String(value), type),
      }
    }
    case 'timestamp':
      return {
        schema: semanticSchema('string', 'time.ZonedTimestamp'),
        read: (value) => {
          const [date = '', time, fraction = ''] = String(value).split(/[ .]/)
          return date.startsWith('0000')
            ? null
            : `${date}T${time}${fractionDigits === 0 ? '' : `.${fraction.padEnd(fractionDigits, '0').slice(0, fractionDigits)}`}Z`
        },
      }
    default:
      return null
  }
}

/** Connect's own types have milliseconds, and no time outside a day. */
function toConnectTimeType(name: string): MysqlType | null {
  if (name !== 'date' && name !== 'time' && name !== 'datetime') return null
  const kind = name === 'datetime' ? 'timestamp' : name
  return {
    schema: { type: kind === 'timestamp' ? 'int64' : 'int32', name: LOGICAL_NAMES[kind], version: 1 },
    read: (value) =>
      parseLogicalTime(String(value).replace(/(\.\d{3})\d+/, '$1'), { kind, fractionDigits: 3 }),
  }
}

function splitGeometry(value: unknown): [wkb: Buffer, srid: number | null] {
  const bytes = copyBytes(value)
  return [bytes.subarray(4), bytes.readInt32LE() || null]
}

/** As MariaDB does it: the first longest run of zeros is left out, even if it is one group. */
function formatAddress(bytes: Buffer): string {
  if (bytes.length === 4) return bytes.join('.')
  const text = Array.from({ length: 8 }, (_, index) => bytes.readUInt16BE(index * 2).toString(16)).join(':')
  if (/^(0:){5}(ffff|0:[^0])/.test(text))
    return `::${bytes[10] === 0 ? '' : 'ffff:'}${bytes.subarray(12).join('.')}`
  const [zeros] = (text.match(/\b0(:0)*\b/g) ?? []).sort((a, b) => b.length - a.length)
  // Pattern cost: `zeros` has only zeros and colons, which match themselves.
  return zeros === undefined ? text : text.replace(new RegExp(`(^|:)${zeros}(:|$)`), '::')
}

function readDurationMicros(text: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = text.replace('-', '').split(':').map(Number)
  return (text.startsWith('-') ? -1 : 1) * Math.round(((hours * 60 + minutes) * 60 + seconds) * 1_000_000)
}

function readInteger(value: unknown, type: PrimitiveType): Value {
  const integer = typeof value === 'number' ? value : parseInteger(String(value), type)
  if (integer !== undefined) return integer
  throw new DataError(
    `A value does not fit into a signed 64-bit integer. Set bigint.unsigned.handling.mode=precise.`,
  )
}

function copyBytes(value: unknown): Buffer {
  if (typeof value === 'string') return Buffer.from(value)
  assert(value instanceof Uint8Array, 'the driver returns a binary column as bytes')
  return Buffer.from(value)
}
