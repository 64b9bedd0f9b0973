/** Finds the values that a database would round, cut or reinterpret without an error, and the columns that hold them. */
import { Decimal, isArray, shiftDecimal, shortestFloat } from '../../../../data/serde/index.ts'
import type { Column, ColumnKind, Database, SqlValue } from './database.ts'
import type { Cell } from './sink-rows.ts'
import { type Target, toColumn, toSqlValue } from './sql-values.ts'

const INTEGER_BITS: Partial<Record<ColumnKind, number>> = { int8: 8, int16: 16, int32: 32, int64: 64 }
const NUMBER = /^\s*([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,4}))?\s*$/i
const SHORT_DECIMAL = /^-?\d{1,100}\.\d{1,100}$/
/** A new decimal column of MySQL has no more digits after the point. */
const MAX_WIDENED_SCALE = 30
const MAX_POSTGRES_NAME_BYTES = 63

/** A number as its digits without zeros at either end, and the count of places after the point, which can be negative. */
interface Digits {
  readonly digits: string
  readonly scale: number
}

/** Returns what the column would lose of `text`, which is the value of `cell`, or null. It never quotes the value. */
export function findLoss(
  { text, ...cell }: Cell & { readonly text: SqlValue },
  column: Column,
  target: Target,
): string | null {
  const { schema, value } = cell
  const { kind, items, declaredType = '' } = column
  if (text === null && target.dialect === 'mysql' && column.type === 'timestamp' && column.isRequired)
    return 'null, in place of which it can store the current time'
  if (typeof text !== 'string') return null
  if (items !== undefined && schema.type === 'array' && isArray(value)) {
    for (const item of value) {
      const part = { ...cell, schema: schema.items, value: item }
      const itemColumn = isArray(item) ? column : items
      const loss = findLoss({ ...part, text: toSqlValue(part, itemColumn, target) }, itemColumn, target)
      if (loss !== null) return loss
    }
    return null
  }
  const isSqlite = target.dialect === 'sqlite'
  // SQLite stores what looks like a number as one, unless the type is for text or bytes.
  if (isSqlite ? !/^$|CHAR|CLOB|TEXT|BLOB/i.test(declaredType) : /^(int|float|decimal)/.test(kind))
    return findNumberLoss({ ...cell, text }, column, isSqlite)
  if (isSqlite) return null
  return /^(date|time)/.test(kind) || column.type === 'timetz'
    ? findTimeLoss(text, column)
    : findTextLoss(text, column, target)
}

/** Rounds a decimal for an integer column, as a cast does. PostgreSQL refuses even `12.00` as a parameter. SQLite keeps it. */
export function roundForColumn(text: SqlValue, { kind }: Column, { dialect }: Target): SqlValue {
  if (INTEGER_BITS[kind] === undefined || dialect === 'sqlite') return text
  if (typeof text !== 'string' || !SHORT_DECIMAL.test(text)) return text
  const { unscaled, scale } = Decimal.parse(text)
  return String(shiftDecimal(unscaled, -scale, 'half-up'))
}

/** True if a number or a text is too large for its column. The database would refuse it. */
export function isOutOfRange(text: SqlValue, { kind, size, maxCharacters }: Column): boolean {
  if (typeof text !== 'string') return false
  if (maxCharacters !== undefined)
    return text.length > maxCharacters && Array.from(text).length > maxCharacters
  if (kind === 'decimal' && size !== undefined) {
    const { digits = '', scale = 0 } = readDigits(text) ?? {}
    return digits !== '' && digits.length - scale > size.precision - size.scale
  }
  const bits = INTEGER_BITS[kind]
  if (bits === undefined || !/^-?\d{3,}$/.test(text)) return false
  if (bits < 64) return Number(text) >= 2 ** (bits - 1) || Number(text) < -(2 ** (bits - 1))
  const digits = text.replace('-', '')
  const limit = text === digits ? '9223372036854775807' : '9223372036854775808'
  return digits.length > limit.length || (digits.length === limit.length && digits > limit)
}

/** Returns the statement that gives a column the wider type of a field, or null if no such type keeps all old values. */
export function toWidening(database: Database, column: Column, cell: Cell): string | null {
  const wanted = toColumn(cell.name, cell.schema)
  const { kind, size, declaredType = '' } = column
  const bits = INTEGER_BITS[kind]
  const isWider =
    (bits !== undefined && (INTEGER_BITS[wanted.kind] ?? 0) > bits) ||
    (bits !== undefined && wanted.kind === 'decimal') ||
    (bits !== undefined && bits < 64 && wanted.kind === 'float64') ||
    (kind === 'float32' && wanted.kind === 'float64') ||
    (kind === 'date' && wanted.kind === 'timestamp') ||
    (kind === 'decimal' &&
      wanted.kind === kind &&
      (size?.scale ?? 0) <= Math.min(wanted.size?.scale ?? MAX_WIDENED_SCALE, MAX_WIDENED_SCALE)) ||
    (kind === wanted.kind && !column.isInstant && (column.fractionDigits ?? 6) < 6)
  if (!isWider || column.isCustomized || database.dialect === 'sqlite') return null
  const [name, type] = [database.quote(column.name), database.typeName(wanted, false)]
  if (type.replaceAll(' ', '').toLowerCase() === declaredType) return null
  return database.dialect === 'postgres'
    ? `ALTER COLUMN ${name} TYPE ${type}`
    : `MODIFY ${name} ${type}${column.isRequired ? ' NOT NULL' : ''}`
}

function findNumberLoss(
  { schema, text }: Cell & { readonly text: string },
  { kind, size, type, declaredType = '' }: Column,
  isSqlite: boolean,
): string | null {
  const isInteger = INTEGER_BITS[kind] !== undefined
  if (isInteger && schema.type.startsWith('int') && type !== 'year') return null
  const number = readDigits(text)
  if (number === null) return null
  if (schema.type === 'string' && /^[+\s]|^-?0\d|\s$/.test(text))
    return 'the zeros, sign or spaces around a number'
  if (type === 'year') return /^\d{4}$/.test(text) ? null : 'the century of a year'
  const scale = isSqlite ? undefined : isInteger ? 0 : size?.scale
  if (scale !== undefined && number.digits !== '' && number.scale > scale) return 'digits after the point'
  const isSqliteInteger =
    !/REAL|FLOA|DOUB/i.test(declaredType) &&
    /^-?\d+$/.test(text) &&
    !isOutOfRange(text, { name: '', kind: 'int64' })
  if (isSqlite ? isSqliteInteger : !kind.startsWith('float')) return null
  const float = Number(text)
  if (schema.type === 'float32' || (schema.type === 'float64' && kind !== 'float32')) return null
  if (schema.type === 'float64' && Math.fround(float) === float) return null
  const stored = readDigits(kind === 'float32' ? shortestFloat(Math.fround(float)) : String(float))
  return stored?.digits === number.digits && stored.scale === number.scale ? null : 'digits of a number'
}

function readDigits(text: string): Digits | null {
  const [, , whole, fraction = '', exponent = 0] = NUMBER.exec(text) ?? []
  if (whole === undefined) return null
  const all = (whole + fraction).replace(/^0+/, '')
  let length = all.length
  while (all[length - 1] === '0') length -= 1
  return {
    digits: all.slice(0, length),
    scale: length === 0 ? 0 : fraction.length - Number(exponent) - (all.length - length),
  }
}

function findTimeLoss(text: string, { kind, type, isInstant, fractionDigits = 6 }: Column): string | null {
  const [, clock = '', fraction = ''] = /(?<!\d)(\d+:\d\d(?::\d\d)?)(?:\.(\d+))?/.exec(text) ?? []
  if (kind === 'date') return /[1-9]/.test(clock + fraction) ? 'the time of day' : null
  if (kind !== 'timestamp' && /^\d{4,}-\d\d-/.test(text)) return 'the date'
  if (
    (type === 'time' || type === 'timestamp') &&
    !isInstant &&
    /:\d\d(\.\d+)?[+-](?!00(:?00)?$)\d\d/.test(text)
  )
    return 'the time zone'
  return /[1-9]/.test(fraction.slice(fractionDigits)) ? 'fractions of a second' : null
}

function findTextLoss(text: string, { type, declaredType = '' }: Column, { dialect }: Target): string | null {
  if (type === 'name' && Buffer.byteLength(text) > MAX_POSTGRES_NAME_BYTES) return 'the end of a text'
  // MySQL takes a number for a position in the list, and ignores letter case.
  if (dialect === 'mysql' && type === 'enum' && /^[\w ]+$/.test(text) && !declaredType.includes(`'${text}'`))
    return 'a label that it does not list'
  if (!text.endsWith(' ')) return null
  // Words of SQL.
  const maxLength = /^(?:varchar|character varying)\((\d+)\)/.exec(declaredType)?.[1]
  const isCut = (dialect === 'mysql' && type === 'char') || Array.from(text).length > Number(maxLength)
  return isCut ? 'spaces at the end' : null
}
