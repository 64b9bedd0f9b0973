/** Says which values a field of Connect's model allows, by its type and its logical name. */

import { DAY_MS, fieldsOf } from '#broker/base'
import { isUnavailableJson, UNAVAILABLE_PARAMETER, type ValueView } from '#broker/data'
import {
  CONNECT_TIME_TYPES,
  DECIMAL_NAME,
  isJson,
  readDecimalParameters,
  VARIABLE_DECIMAL_NAME,
} from '#broker/data/serde'

export const UUID_NAME = 'io.debezium.data.Uuid'

/** The first integer that a type cannot hold. JsonConverter would silently cut such a number. */
const INTEGER_LIMITS: Readonly<Record<string, number>> = { int8: 2 ** 7, int16: 2 ** 15, int32: 2 ** 31 }

/** The length of a day, for the times of day. */
const DAY_LENGTHS: Readonly<Record<string, number>> = {
  'org.apache.kafka.connect.data.Time': DAY_MS,
  'io.debezium.time.Time': DAY_MS,
  'io.debezium.time.MicroTime': DAY_MS * 1_000,
  'io.debezium.time.NanoTime': DAY_MS * 1_000_000,
}

/** The units in a day, for the dates and times whose hash can be far from today. */
const DAY_UNITS: Readonly<Record<string, number>> = {
  'org.apache.kafka.connect.data.Date': 1,
  'io.debezium.time.Date': 1,
  'org.apache.kafka.connect.data.Timestamp': DAY_MS,
  'io.debezium.time.Timestamp': DAY_MS,
}

/** The days from 1970 to the ends of PostgreSQL's calendar, which is the widest among the sinks: 4713 BC and 5874897. */
const FIRST_DAY = -2_440_550
const LAST_DAY = 2_145_042_905
/** A substitute stays within this many days of 1970, so its year has at most four digits and is not BC. */
const SUBSTITUTE_DAYS = 719_000

/** The strings that a sink parses. */
const TEXT_SHAPES: Readonly<Record<string, RegExp>> = {
  [UUID_NAME]: /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i,
  'io.debezium.time.ZonedTimestamp': /^[+-]?\d{4,6}-\d\d-\d\dT\d\d:\d\d[\d:.]*(Z|[+-][\d:]+)$|^-?infinity$/,
  'io.debezium.time.ZonedTime': /^\d\d:\d\d[\d:.]*(Z|[+-][\d:]+)$/,
  'io.debezium.time.IsoDate': /^\d{4}-\d\d-\d\dZ$/,
  'io.debezium.time.IsoTime': /^\d\d:\d\d[\d:.]*Z$/,
  'io.debezium.time.IsoTimestamp': /^\d{4}-\d\d-\d\dT\d\d:\d\d[\d:.]*Z$/,
  'io.debezium.time.Interval': /^P[\d.YMDTHS-]+$/,
  'io.debezium.data.Ltree': /^[\w.-]*$/,
}

/** The other types whose rules are below, or that take any value of their kind. */
const KNOWN_NAME = /^io\.debezium\.(?:data\.(?:Json|Enum|EnumSet|Xml|Tsvector)|time\.(?:Micro|Nano)Duration)$/

interface FieldFacts {
  readonly type: string
  readonly name: unknown
  readonly parameters: unknown
  /** True if JsonConverter refuses a struct that lacks this field. */
  readonly isRequired: boolean
  /** True in Avro, Protobuf and JSON Schema, whose codecs check the kind of a value. */
  readonly isEncoded: boolean
}

export class ConnectField {
  readonly type: string
  /** The name of a logical type, or empty. */
  readonly name: string
  readonly isRequired: boolean
  readonly #isEncoded: boolean
  readonly #parameters: Readonly<Record<string, unknown>>

  constructor({ type, name, parameters, isRequired, isEncoded }: FieldFacts) {
    this.type = type
    this.name = typeof name === 'string' ? name : ''
    this.isRequired = isRequired
    this.#isEncoded = isEncoded
    this.#parameters = fieldsOf(parameters)
  }

  /** False if Loupe cannot tell which values are valid. The name of a struct is that of a table or a class, unless it is Debezium's or Google's. */
  get isKnown(): boolean {
    const { name } = this
    if (name === '' || name === DECIMAL_NAME || name === VARIABLE_DECIMAL_NAME) return true
    if (/^(?:struct|object|map|array|)$/.test(this.type))
      return !/^(?:io\.debezium\.data|google\.type)\./.test(name)
    return CONNECT_TIME_TYPES.has(name) || Object.hasOwn(TEXT_SHAPES, name) || KNOWN_NAME.test(name)
  }

  /** True for the text that the connector has instead of Debezium's marker for an unavailable value. */
  isOwnMarker({ source }: ValueView): boolean {
    const text = this.#parameters[UNAVAILABLE_PARAMETER]
    return typeof text === 'string' && isUnavailableJson(source, text)
  }

  /** The first integer that is too large, if that is less than the limit of an `int64`. */
  get integerLimit(): number | undefined {
    return DAY_LENGTHS[this.name] ?? INTEGER_LIMITS[this.type]
  }

  /** A substitute for an integer is below this. */
  get substituteLimit(): number | undefined {
    const units = DAY_UNITS[this.name]
    return units === undefined ? this.integerLimit : units * SUBSTITUTE_DAYS
  }

  /** True for a date or a time that JsonConverter reads, but that no database stores. */
  isBeyondCalendar({ text }: ValueView): boolean {
    const day = Number(text) / (DAY_UNITS[this.name] ?? Number.NaN)
    return day < FIRST_DAY || day > LAST_DAY
  }

  get decimal(): ReturnType<typeof readDecimalParameters> {
    return this.name === DECIMAL_NAME ? readDecimalParameters(this.#parameters) : null
  }

  /** The symbols of an enum or of a set. Empty for other types. */
  get symbols(): string[] {
    const allowed = /^io\.debezium\.data\.Enum(Set)?$/.test(this.name)
      ? this.#parameters['allowed']
      : undefined
    return typeof allowed === 'string' ? allowed.split(',') : []
  }

  /** True if a converter reads the value as it is written, and a sink can parse it. It does not look into lists and structs. */
  allows({ type, text }: ValueView): boolean {
    if (type === 'null') return !this.isRequired
    if (this.type === 'string') return type === 'string' && this.#allowsText(text)
    if (this.type === 'bytes') return this.#allowsBytes({ type, text })
    if (this.#isEncoded && !this.type.startsWith('int')) return true
    if (this.type === 'boolean' || this.type === 'array') return type === this.type
    if (this.type === 'struct') return type === 'object'
    if (this.type === 'map') return type === 'object' || type === 'array'
    if (!this.type.startsWith('int')) return type === 'number' || /^(NaN|-?Infinity)$/.test(text)
    const limit = this.integerLimit ?? Number.POSITIVE_INFINITY
    const isInRange =
      this.name in DAY_LENGTHS
        ? Number(text) >= 0 && Number(text) <= limit
        : Number(text) >= -limit && Number(text) < limit
    // Protobuf's JSON writes 64-bit integers as strings.
    return (type === 'number' || this.#isEncoded) && /^-?\d+$/.test(text) && isInRange
  }

  #allowsText(text: string): boolean {
    if (this.name === 'io.debezium.data.Json') return isJson(text)
    const { symbols } = this
    const isEmptySet = text === '' && this.name.endsWith('Set')
    if (symbols.length > 0) return isEmptySet || text.split(',').every((each) => symbols.includes(each))
    return TEXT_SHAPES[this.name]?.test(text) ?? true
  }

  #allowsBytes({ type, text }: Pick<ValueView, 'type' | 'text'>): boolean {
    const { decimal } = this
    const precision = decimal?.precision ?? Number.POSITIVE_INFINITY
    if (type === 'number')
      return decimal !== null && Math.abs(Number(text)) < 10 ** (precision - decimal.scale)
    const bytes = Buffer.from(text, 'base64')
    if (type !== 'string' || bytes.toString('base64') !== text) return false
    if (decimal === null) return true
    const unscaled = bytes.reduce(
      (sum, byte, index) => sum * 256 + (index === 0 ? (byte << 24) >> 24 : byte),
      0,
    )
    return bytes.length > 0 && Math.abs(unscaled) < 10 ** precision
  }
}
