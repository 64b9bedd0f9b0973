/** Maps PostgreSQL's types to the schemas and values of Debezium. */
import { DAY_MS } from '../../../../base/index.ts'
import { LOGICAL_NAMES, type Schema, type Value, writeReadableJson } from '../../../../data/serde/index.ts'
import { toInt64 } from '../../../../protocol/index.ts'
import type { Settings } from '../../settings.ts'
import { binaryType, type ColumnType, decimalType, semanticSchema } from '../debezium/column-types.ts'
import { mapShapeType } from './postgres-shapes.ts'
import {
  checkMicros,
  parseArray,
  parseBytea,
  parseDateTime,
  parseHstore,
  parseInterval,
  parseTimeMicros,
  parseTimestampMicros,
  splitDate,
} from './postgres-text.ts'

/** A row of `pg_type`, with its domains resolved. */
export interface PostgresType {
  readonly name: string
  /** The length or precision, as PostgreSQL encodes it; -1 for none. */
  readonly modifier: number
  readonly element: PostgresType | null
  readonly enumLabels: string | null
}

const DAYS_PER_MONTH = 365.25 / 12
const MAX_INT32 = 2_147_483_647
/** The values of Java's driver for an infinite timestamp, in milliseconds. */
const INFINITE_MS = { infinity: 9_223_372_036_825_200_000n, '-infinity': -9_223_372_036_832_400_000n }
const INFINITE_MICROS = { infinity: 2n ** 63n - 1n, '-infinity': -(2n ** 63n) }

const TEXT_TYPES = new Set(
  'text varchar bpchar char name citext inet cidr macaddr macaddr8 int4range int8range numrange tsrange tstzrange daterange'.split(
    ' ',
  ),
)
const SEMANTIC_TEXT_TYPES = new Map([
  ['uuid', 'Uuid'],
  ['json', 'Json'],
  ['jsonb', 'Json'],
  ['xml', 'Xml'],
  ['ltree', 'Ltree'],
  ['tsvector', 'Tsvector'],
])

const asText = (text: string) => text
const isInfinite = (text: string): text is 'infinity' | '-infinity' => text.endsWith('infinity')

/** Returns null for a type that Debezium does not know, unless `include.unknown.datatypes` is set. */
export function mapPostgresType(type: PostgresType, settings: Settings): ColumnType | null {
  const { name, element, enumLabels } = type
  if (enumLabels !== null)
    return { schema: semanticSchema('string', 'data.Enum', { allowed: enumLabels }), parse: asText }
  const item = element && mapPostgresType(element, settings)
  if (item !== null)
    return {
      schema: { type: 'array', items: { ...item.schema, optional: true } },
      parse: (text) =>
        parseArray(text, element?.name === 'box' ? ';' : ',').map((part) =>
          part === null ? null : item.parse(part),
        ),
      loss:
        element?.name === 'numeric' && settings.text('decimal.handling.mode') === 'precise'
          ? { pattern: /^\[|NaN|Infinity/, text: 'NaN, infinity and a first index other than 1' }
          : (item.loss ?? { pattern: /^\[/, text: 'a first index other than 1' }),
    }
  if (TEXT_TYPES.has(name)) return { schema: { type: 'string' }, parse: asText }
  const semanticName = SEMANTIC_TEXT_TYPES.get(name)
  if (semanticName !== undefined)
    return { schema: semanticSchema('string', `data.${semanticName}`), parse: asText }
  const unknownType = settings.flag('include.unknown.datatypes')
    ? binaryType(settings, (text) => Buffer.from(text))
    : null
  return (
    mapNumberType(type, settings) ??
    mapTimeType(type, settings) ??
    mapOtherType(type, settings) ??
    unknownType
  )
}

function mapNumberType({ name, modifier }: PostgresType, settings: Settings): ColumnType | null {
  switch (name) {
    case 'bool':
      return { schema: { type: 'boolean' }, parse: (text) => text.startsWith('t') }
    case 'int2':
    case 'int4':
      return { schema: { type: name === 'int2' ? 'int16' : 'int32' }, parse: Number }
    case 'int8':
    case 'oid':
      return {
        schema: { type: 'int64' },
        parse: (text) => (text.length < 16 ? Number(text) : toInt64(BigInt(text))),
      }
    case 'float4':
      return { schema: { type: 'float32' }, parse: (text) => Math.fround(Number(text)) }
    case 'float8':
      return { schema: { type: 'float64' }, parse: Number }
    case 'numeric':
      // The scale is a signed number of 11 bits.
      return decimalType(
        settings,
        modifier < 4
          ? null
          : { precision: (modifier - 4) >> 16, scale: (((modifier - 4) & 0x7ff) ^ 1024) - 1024 },
      )
    case 'money': {
      const scale = settings.number('money.fraction.digits')
      const { schema, parse } = decimalType(settings, { scale, precision: null })
      const toNumberText = (digits: string) =>
        scale === 0 ? digits : `${digits.slice(0, -scale)}.${digits.slice(-scale)}`
      return {
        schema,
        parse: (text) => parse(`${/[-(]/.test(text) ? '-' : ''}${toNumberText(text.replace(/\D/g, ''))}`),
      }
    }
    default:
      return null
  }
}

function mapTimeType({ name, modifier }: PostgresType, settings: Settings): ColumnType | null {
  const mode = settings.text('time.precision.mode')
  const hasMillis = mode === 'connect' || (modifier >= 0 && modifier <= 3)
  const schemaFor = (
    type: 'int32' | 'int64',
    kind: 'date' | 'time' | 'timestamp',
    semanticName: string,
  ): Schema =>
    mode === 'connect'
      ? { type, name: LOGICAL_NAMES[kind], version: 1 }
      : semanticSchema(type, `time.${semanticName}`)
  switch (name) {
    case 'date':
      return {
        schema: schemaFor('int32', 'date', 'Date'),
        parse: (text) =>
          isInfinite(text) ? (text === 'infinity' ? MAX_INT32 : -MAX_INT32 - 1) : parseDateTime(text).days,
      }
    case 'time':
      if (!hasMillis || mode === 'adaptive_time_microseconds')
        return { schema: semanticSchema('int64', 'time.MicroTime'), parse: parseTimeMicros }
      return {
        schema: schemaFor('int32', 'time', 'Time'),
        parse: (text) => Math.floor(parseTimeMicros(text) / 1_000),
      }
    case 'timestamp':
      if (!hasMillis)
        return {
          schema: semanticSchema('int64', 'time.MicroTimestamp'),
          parse: (text) => (isInfinite(text) ? INFINITE_MICROS[text] : parseTimestampMicros(text)),
        }
      return {
        schema: schemaFor('int64', 'timestamp', 'Timestamp'),
        parse: (text) => {
          if (isInfinite(text)) return INFINITE_MS[text]
          const { days, micros } = parseDateTime(text)
          return toInt64(BigInt(days) * BigInt(DAY_MS) + BigInt(Math.floor(micros / 1_000)))
        },
      }
    case 'timetz':
      return {
        schema: semanticSchema('string', 'time.ZonedTime'),
        parse: (text) => formatUtc({ days: 0, micros: parseTimeMicros(text) }, 0).slice(11),
      }
    case 'timestamptz':
      return {
        schema: semanticSchema('string', 'time.ZonedTimestamp'),
        parse: (text) =>
          isInfinite(text) ? text : formatUtc(parseDateTime(text), modifier < 0 ? 6 : modifier),
      }
    case 'interval':
      return settings.text('interval.handling.mode') === 'string'
        ? { schema: semanticSchema('string', 'time.Interval'), parse: formatInterval }
        : {
            schema: semanticSchema('int64', 'time.MicroDuration'),
            parse: toIntervalMicros,
            loss: {
              pattern: /P-?\d+[YM]/,
              text: 'the difference between a month and 30.4375 days; interval.handling.mode=string keeps it',
            },
          }
    default:
      return null
  }
}

function mapOtherType({ name, modifier }: PostgresType, settings: Settings): ColumnType | null {
  switch (name) {
    case 'bytea':
      return binaryType(settings, parseBytea)
    case 'bit':
    case 'varbit':
      if (name === 'bit' && modifier === 1)
        return { schema: { type: 'boolean' }, parse: (text) => text === '1' }
      return {
        schema: semanticSchema('bytes', 'data.Bits', { length: String(modifier < 0 ? MAX_INT32 : modifier) }),
        parse: toLittleEndianBytes,
        ...(name === 'varbit'
          ? { loss: { pattern: /\b0/, text: 'the zeros at the start of a bit string' } }
          : {}),
      }
    case 'hstore':
      return settings.text('hstore.handling.mode') === 'map'
        ? {
            schema: { type: 'map', keys: { type: 'string' }, values: { type: 'string', optional: true } },
            parse: parseHstore,
          }
        : {
            schema: semanticSchema('string', 'data.Json'),
            parse: (text) => writeReadableJson(null, parseHstore(text)),
          }
    default:
      return mapShapeType(name)
  }
}

function formatUtc(
  { days, micros }: { readonly days: number; readonly micros: number },
  minFractionDigits: number,
): string {
  const fraction = String(micros % 1_000_000)
    .padStart(6, '0')
    .replace(/(?<!0)0+$/, '')
    .padEnd(minFractionDigits, '0')
  const { year, monthAndDay } = splitDate(days)
  const sign = year < 0 ? '-' : year > 9_999 ? '+' : ''
  const time = new Date(Math.floor(micros / 1_000)).toISOString().slice(10, 19)
  return `${sign}${String(Math.abs(year)).padStart(4, '0')}${monthAndDay}${time}${fraction && `.${fraction}`}Z`
}

function formatInterval(text: string): string {
  const {
    parts: [years, months, days, hours, minutes],
    seconds,
  } = parseInterval(text)
  return `P${years}Y${months}M${days}DT${hours}H${minutes}M${seconds}S`
}

function toIntervalMicros(text: string): Value {
  const {
    parts: [years = 0, months = 0, days = 0, hours = 0, minutes = 0],
    seconds,
  } = parseInterval(text)
  const wholeSeconds = ((((years * 12 + months) * DAYS_PER_MONTH + days) * 24 + hours) * 60 + minutes) * 60
  return checkMicros(
    BigInt(Math.round(wholeSeconds)) * 1_000_000n + BigInt(Math.round(Number(seconds) * 1e6)),
  )
}

function toLittleEndianBytes(text: string): Buffer {
  const bits = text.replace(/^0+/, '')
  const paddedBits = bits.padStart(Math.ceil(bits.length / 8) * 8, '0')
  return Buffer.from((paddedBits.match(/.{8}/g) ?? []).map((byte) => Number.parseInt(byte, 2)).reverse())
}
