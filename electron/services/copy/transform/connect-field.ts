/** Finds the schema of a value in an envelope of Connect's JsonConverter, and says which values the schema allows. */

import type { ValueView } from '#broker/base/paths/value-view'
import { DECIMAL_NAME, readDecimalParameters } from '#broker/serde/model/connect-types'
import { isJson } from '#broker/serde/text-decoder'

const DAY_MS = 86_400_000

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
  'io.debezium.data.Uuid': /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i,
  'io.debezium.time.ZonedTimestamp': /^[+-]?\d{4,6}-\d\d-\d\dT\d\d:\d\d[\d:.]*(Z|[+-][\d:]+)$|^-?infinity$/,
  'io.debezium.time.ZonedTime': /^\d\d:\d\d[\d:.]*(Z|[+-][\d:]+)$/,
  'io.debezium.time.IsoDate': /^\d{4}-\d\d-\d\dZ$/,
  'io.debezium.time.IsoTime': /^\d\d:\d\d[\d:.]*Z$/,
  'io.debezium.time.IsoTimestamp': /^\d{4}-\d\d-\d\dT\d\d:\d\d[\d:.]*Z$/,
  'io.debezium.time.Interval': /^P[\d.YMDTHS-]+$/,
}

export class ConnectField {
  readonly type: string
  /** The name of a logical type, or empty. */
  readonly name: string
  readonly #schema: ValueView

  private constructor(schema: ValueView) {
    this.#schema = schema
    this.type = childOf(schema, 'type')?.text ?? ''
    this.name = childOf(schema, 'name')?.text ?? ''
  }

  /** Returns null for a value that the schema does not describe, such as one in JSON inside a string. */
  static of(value: ValueView): ConnectField | null {
    const schema = findSchema(value)
    return schema?.type === 'object' ? new ConnectField(schema) : null
  }

  /** True if JsonConverter refuses a struct that lacks this field. */
  get isRequired(): boolean {
    const has = (name: string) => childOf(this.#schema, name) !== undefined
    return has('field') && !has('default') && childOf(this.#schema, 'optional')?.text !== 'true'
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
    const parameters = this.name === DECIMAL_NAME ? childOf(this.#schema, 'parameters') : undefined
    return parameters === undefined ? null : readDecimalParameters(JSON.parse(parameters.source))
  }

  /** The symbols of an enum or of a set. Empty for other types. */
  get symbols(): string[] {
    const allowed = /^io\.debezium\.data\.Enum(Set)?$/.test(this.name)
      ? childOf(childOf(this.#schema, 'parameters'), 'allowed')
      : undefined
    return allowed?.text.split(',') ?? []
  }

  /** True if JsonConverter reads the value as it is written, and a sink can parse it. It does not look into lists and structs. */
  allows({ type, text }: ValueView): boolean {
    if (type === 'null') return !this.isRequired
    if (this.type === 'string') return type === 'string' && this.#allowsText(text)
    if (this.type === 'bytes') return this.#allowsBytes({ type, text })
    if (this.type === 'boolean' || this.type === 'array') return type === this.type
    if (this.type === 'struct') return type === 'object'
    if (this.type === 'map') return type === 'object' || type === 'array'
    if (!this.type.startsWith('int')) return type === 'number' || /^(NaN|-?Infinity)$/.test(text)
    const limit = this.integerLimit ?? Number.POSITIVE_INFINITY
    const isInRange =
      this.name in DAY_LENGTHS
        ? Number(text) >= 0 && Number(text) <= limit
        : Number(text) >= -limit && Number(text) < limit
    return type === 'number' && /^-?\d+$/.test(text) && isInRange
  }

  #allowsText(text: string): boolean {
    if (this.name === 'io.debezium.data.Json') return isJson(text)
    const { symbols } = this
    if (symbols.length > 0) return text === '' || text.split(',').every((each) => symbols.includes(each))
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

function childOf(parent: ValueView | undefined, name: string): ValueView | undefined {
  return parent?.type === 'object' ? parent.children.find((each) => each.name === name) : undefined
}

const schemas = new WeakMap<ValueView, ValueView | undefined>()

function findSchema(value: ValueView): ValueView | undefined {
  if (!schemas.has(value)) schemas.set(value, readSchema(value))
  return schemas.get(value)
}

function readSchema({ parent, name }: ValueView): ValueView | undefined {
  if (parent === null || parent.type === 'string') return undefined
  if (parent.parent === null) return name === 'payload' ? childOf(parent, 'schema') : undefined
  const schema = findSchema(parent)
  if (parent.type === 'object') {
    const fields = childOf(schema, 'fields')?.children
    return fields?.find((each) => childOf(each, 'field')?.text === name) ?? childOf(schema, 'values')
  }
  // A map whose keys are not strings is a list of pairs. Such a pair gets the schema of its map.
  if (childOf(schema, 'type')?.text !== 'map') return childOf(schema, 'items')
  const isPair = parent.parent.type === 'array' && findSchema(parent.parent) === schema
  return isPair ? childOf(schema, name === '0' ? 'keys' : 'values') : schema
}
