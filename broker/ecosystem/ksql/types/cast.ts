/** Conversions between types. */
import { DAY_MS } from '../../../base/index.ts'
import { decimalToDouble, shiftDecimal, toTimeOfDay } from '../../../data/serde/index.ts'
import type { Int64 } from '../../../protocol/index.ts'
import { checkPrecision, digitsOf, fitDecimal, parseDecimal, widenDigits } from './decimal.ts'
import { checkBigint, checkInteger } from './overflow.ts'
import { BIGINT, DOUBLE, isNumeric, isSameType, type SqlType, type SqlValue } from './sql-type.ts'
import { isTimeKind, parseTimeText } from './time-text.ts'
import { type Entries, type List, unlessNull } from './value-parts.ts'
import { createTextWriter, parseBoolean, parseDouble, parseInteger } from './value-text.ts'

/** Converts a value. Null stays null. @throws KsqlError. */
export type Cast = (value: SqlValue) => SqlValue
type TypedCast = (value: never) => SqlValue

/** The cast that changes nothing. */
export const keepValue: Cast = (value) => value

/** Returns the conversion of CAST, or undefined if there is none. */
export function findCast(from: SqlType, to: SqlType): Cast | undefined {
  if (
    from.kind === 'NULL' ||
    isSameType(from, to) ||
    (from.kind === 'INTEGER' && (to.kind === 'BIGINT' || to.kind === 'DOUBLE'))
  )
    return keepValue
  const cast = findTypedCast(from, to)
  return cast && unlessNull(cast)
}

/** Returns ksqlDB's cast from a map of BIGINT to a map of INTEGER, whose values wrap around. Returns undefined for other types. */
export function findWrappingMapCast(from: SqlType, to: SqlType): Cast | undefined {
  if (from.kind !== 'MAP' || to.kind !== 'MAP' || !isSameType(from.key, to.key)) return undefined
  if (from.value.kind !== 'BIGINT' || to.value.kind !== 'INTEGER') return undefined
  const wrap = unlessNull((value: Int64) => Number(BigInt.asIntN(32, BigInt(value))))
  return unlessNull((map: Entries) => new Map([...map].map(([key, value]) => [key, wrap(value)])))
}

/** Returns the type that holds the values of two numeric types. */
export function widenNumbers(left: SqlType, right: SqlType): SqlType {
  const has = (kind: SqlType['kind']) => left.kind === kind || right.kind === kind
  if (has('DOUBLE')) return DOUBLE
  if (has('DECIMAL')) return widenDigits(digitsOf(left), digitsOf(right))
  return has('BIGINT') ? BIGINT : left
}

function findTypedCast(from: SqlType, to: SqlType): TypedCast | undefined {
  if (to.kind === 'STRING') return from.kind === 'BYTES' ? undefined : createTextWriter(from)
  if (from.kind === 'STRING') return findParser(to)
  if (isNumeric(from) && isNumeric(to)) return findNumberCast(from, to)
  if (from.kind === 'TIMESTAMP' && to.kind === 'TIME') return toTimeOfDay
  if (from.kind === 'TIMESTAMP' && to.kind === 'DATE') return (timeMs: number) => Math.floor(timeMs / DAY_MS)
  if (from.kind === 'DATE' && to.kind === 'TIMESTAMP') return (days: number) => days * DAY_MS
  if (from.kind === 'ARRAY' && to.kind === 'ARRAY') {
    const castItem = findCast(from.item, to.item)
    return castItem && ((items: List) => items.map(castItem))
  }
  if (from.kind === 'MAP' && to.kind === 'MAP') {
    const [castKey, castValue] = [findCast(from.key, to.key), findCast(from.value, to.value)]
    return (
      castKey &&
      castValue &&
      ((map: Entries) => new Map([...map].map(([key, value]) => [castKey(key), castValue(value)])))
    )
  }
  if (from.kind !== 'STRUCT' || to.kind !== 'STRUCT') return undefined
  const fields = to.fields.map(({ name, type }) => {
    const index = from.fields.findIndex((field) => field.name === name)
    return { index, cast: findCast(from.fields[index]?.type ?? type, type) }
  })
  if (fields.some(({ cast }) => cast === undefined)) return undefined
  return (values: List) => fields.map(({ index, cast = keepValue }) => cast(values[index] ?? null))
}

function findParser(to: SqlType): ((text: string) => SqlValue) | undefined {
  const { kind } = to
  if (kind === 'BOOLEAN') return (text) => parseBoolean(text) ?? false
  if (kind === 'INTEGER' || kind === 'BIGINT') return (text) => parseInteger(text, kind)
  if (kind === 'DOUBLE') return parseDouble
  if (kind === 'DECIMAL') return (text) => fitDecimal(parseDecimal(text), to, 'half-up')
  return isTimeKind(kind) ? (text) => parseTimeText(kind, text) : undefined
}

function findNumberCast(from: SqlType, to: SqlType): TypedCast {
  if (from.kind === 'DOUBLE') {
    if (to.kind === 'DECIMAL')
      return (value: number) => fitDecimal(parseDecimal(String(value)), to, 'half-up')
    return to.kind === 'INTEGER' ? (value: number) => checkInteger(Math.trunc(value) || 0) : doubleToBigint
  }
  const { scale } = digitsOf(from)
  if (to.kind === 'DECIMAL')
    return (value: Int64) => checkPrecision(shiftDecimal(BigInt(value), to.scale - scale, 'half-up'), to)
  if (to.kind === 'DOUBLE') return scale === 0 ? Number : (value: bigint) => decimalToDouble(value, scale)
  if (to.kind === 'BIGINT') return (value: bigint) => checkBigint(shiftDecimal(value, -scale, 'down'))
  return (value: Int64) =>
    checkInteger(typeof value === 'number' ? value : shiftDecimal(value, -scale, 'down'))
}

/** Cuts off the fraction. As in Java, NaN becomes 0. @throws KsqlError `overflow` */
export function doubleToBigint(value: number): Int64 {
  return checkBigint(Math.trunc(value) || 0)
}
