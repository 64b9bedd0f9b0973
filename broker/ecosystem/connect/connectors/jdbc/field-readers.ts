/** Converts the values of a database to Connect's data, for the JDBC source. */

import {
  DataError,
  Decimal,
  formatTime,
  LOGICAL_NAMES,
  parseInteger,
  parseLogicalTime,
  type Schema,
  shiftDecimal,
  type TimeZone,
  type Value,
} from '../../../../data/serde/index.ts'
import { toInt64 } from '../../../../protocol/index.ts'
import type { Column, ColumnKind } from './database.ts'
import { DAY_NANOS, findJumpNanos, parseNanos, toInstantNanos, toLocalNanos } from './sql-times.ts'

/** The settings that decide the types of fields. */
export interface ReadOptions {
  readonly numericMapping: string
  readonly granularity: string
  readonly zone: TimeZone
  /** As the URL parameter of MySQL's driver, in lower case and without underscores. */
  readonly zeroDateBehavior: string
  /** Receives the name of a column with a local time that is not exactly one instant. */
  readonly onUnclearTime: (name: string) => void
}

/** The field for a column of a result, and the function that reads its values. */
export interface FieldReader {
  readonly schema: Schema
  readonly read: (value: string | Buffer) => Value
}

/** `read` throws DataError for a value that Connect's type cannot hold. */
export function toFieldReader(column: Column, options: ReadOptions): FieldReader {
  const { name, size } = column
  const kind = column.kind === 'decimal' ? mapDecimal(size, options.numericMapping) : column.kind
  const refuse = (value: string | Buffer) => {
    const hint = String(value).startsWith('0000-')
      ? ' To read it as null, add zeroDateTimeBehavior=convertToNull to the URL.'
      : ''
    const special = /^(NaN$|-?infinity$|0000-00-00)/i.exec(String(value))?.[0]
    throw new DataError(
      `The column ${name} has ${special ?? 'a value'}, which is no ${kind} in Connect.${hint}`,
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
        read: (value) =>
          /\d/.test(String(value)) ? Decimal.parse(String(value)).withScale(scale) : refuse(value),
      }
    }
    case 'date':
    case 'time':
    case 'timestamp': {
      const { schema, read } = kind === 'timestamp' ? toTimestampReader(column, options) : toDayReader(kind)
      const { zeroDateBehavior } = options
      return {
        schema: zeroDateBehavior === 'converttonull' ? { ...schema, optional: true } : schema,
        read: (value) => {
          const text =
            zeroDateBehavior === 'round' ? String(value).replace('0000-00-00', '0001-01-01') : String(value)
          return zeroDateBehavior === 'converttonull' && text.startsWith('0000-00-00')
            ? null
            : (read(text) ?? refuse(text))
        },
      }
    }
    default:
      return { schema: { type: kind }, read: (value) => parseInteger(String(value), kind) ?? refuse(value) }
  }
}

function toDayReader(kind: 'date' | 'time'): FieldReader {
  return {
    schema: { type: 'int32', name: LOGICAL_NAMES[kind], version: 1 },
    read: (value) => {
      // Connect's times have milliseconds.
      if (kind === 'time')
        return parseLogicalTime(String(value).replace(/(\.\d{3})\d+/, '$1'), { kind, fractionDigits: 3 })
      const nanos = parseNanos(String(value))
      return nanos === null || nanos % DAY_NANOS !== 0n ? null : Number(nanos / DAY_NANOS)
    },
  }
}

/** Applies `timestamp.granularity`. */
function toTimestampReader(
  { name, isInstant }: Column,
  { granularity, zone, onUnclearTime }: ReadOptions,
): FieldReader {
  const isLogical = granularity === 'connect_logical'
  const isText = granularity.endsWith('string')
  const fractionDigits = isLogical ? 3 : granularity.startsWith('micros') ? 6 : 9
  const toUnits = (nanos: bigint) => shiftDecimal(nanos, fractionDigits - 9, 'floor')
  return {
    schema: isLogical
      ? { type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 }
      : { type: isText ? 'string' : 'int64' },
    read: (value) => {
      const nanos = parseNanos(String(value))
      if (nanos === null) return null
      if (granularity.includes('iso'))
        return formatTime(toUnits(isInstant ? toLocalNanos(nanos, zone) : nanos), {
          kind: 'local',
          fractionDigits,
        })
      if (!isInstant && findJumpNanos(nanos, zone) !== 0n) onUnclearTime(name)
      const units = toUnits(isInstant ? nanos : toInstantNanos(nanos, zone))
      if (isText) return String(units)
      return BigInt.asIntN(64, units) === units ? toInt64(units) : null
    },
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
