/** Reads types, literals and durations. */
import { int64FromJson } from '../../../protocol/index.ts'
import {
  type Literal,
  PRIMITIVE_TYPE_NAMES,
  type PrimitiveTypeName,
  type TimeUnit,
  type TypeNode,
} from './ast.ts'
import { isName, type TokenReader } from './token-reader.ts'

/** The deepest nesting of ARRAY, MAP and STRUCT in a type. */
const MAX_TYPE_DEPTH = 100

const PRIMITIVE_TYPES = new Map<string, PrimitiveTypeName>([
  ['INT', 'INTEGER'],
  ['VARCHAR', 'STRING'],
  ...PRIMITIVE_TYPE_NAMES.map((name) => [name, name] as const),
])

const UNIT_MS: Readonly<Record<TimeUnit, number>> = {
  MILLISECONDS: 1,
  SECONDS: 1000,
  MINUTES: 60_000,
  HOURS: 3_600_000,
  DAYS: 86_400_000,
}

const TIME_UNITS: readonly TimeUnit[] = ['MILLISECONDS', 'SECONDS', 'MINUTES', 'HOURS', 'DAYS']

/** Returns true for a name that CREATE TYPE cannot use. */
export function isBuiltInType(name: string): boolean {
  return PRIMITIVE_TYPES.has(name) || ['DECIMAL', 'ARRAY', 'MAP', 'STRUCT'].includes(name)
}

/** Returns the unit of time that an upper-case word names, in the singular or the plural. */
export function timeUnitOf(word: string): TimeUnit | undefined {
  return TIME_UNITS.find((unit) => unit === word || unit === `${word}S`)
}

/** Returns the milliseconds of a text such as `30 seconds`, or null if it is no duration. */
export function durationOfText(text: string): number | null {
  const [, count, word = ''] = /^\s*(\d{1,15})\s+(\w+)\s*$/.exec(text) ?? []
  const unit = timeUnitOf(word.toUpperCase())
  return unit === undefined ? null : Number(count) * UNIT_MS[unit]
}

/** Reads a duration such as `30 SECONDS`, and returns its milliseconds. */
export function readDuration(reader: TokenReader): number {
  const { start } = reader
  const count = reader.wholeNumber()
  const unit = reader.peek().kind === 'word' ? timeUnitOf(reader.peek().text) : undefined
  if (unit !== undefined) reader.next()
  const durationMs = count * UNIT_MS[unit ?? reader.expectOneOf(TIME_UNITS)]
  if (!Number.isSafeInteger(durationMs))
    throw reader.error('The duration is too long.', reader.spanFrom(start))
  return durationMs
}

/** Reads a type. */
export function readType(reader: TokenReader, depth = 0): TypeNode {
  const { start } = reader
  if (depth > MAX_TYPE_DEPTH)
    throw reader.error(`The type is nested more than ${MAX_TYPE_DEPTH} levels deep.`, reader.peek().span)
  if (!isName(reader.peek())) throw reader.unexpected('a type')
  const inner = () => readType(reader, depth + 1)
  const { text: name, kind } = reader.next()
  const keyword = kind === 'word' ? name : ''
  if (keyword === 'ARRAY') {
    reader.expect('<')
    const element = inner()
    reader.expect('>')
    return { kind: 'array', element, span: reader.spanFrom(start) }
  }
  if (keyword === 'MAP') {
    reader.expect('<')
    const key = inner()
    reader.expect(',')
    const value = inner()
    reader.expect('>')
    return { kind: 'map', key, value, span: reader.spanFrom(start) }
  }
  if (keyword === 'STRUCT') {
    const isEmpty = reader.isAt('<>') && reader.accept('<>')
    if (!isEmpty) reader.expect('<')
    const fields = isEmpty ? [] : reader.listUntil('>', () => ({ name: reader.name().text, type: inner() }))
    return { kind: 'struct', fields, span: reader.spanFrom(start) }
  }
  if (keyword === 'DECIMAL') {
    reader.expect('(')
    const precision = reader.wholeNumber()
    reader.expect(',')
    const scale = reader.wholeNumber()
    reader.expect(')')
    const span = reader.spanFrom(start)
    if (precision < 1 || scale > precision)
      throw reader.error('A DECIMAL needs a precision of at least 1, and a scale that is not larger.', span)
    return { kind: 'decimal', precision, scale, span }
  }
  const primitive = PRIMITIVE_TYPES.get(name)
  if (primitive === undefined) return { kind: 'custom', name, span: reader.spanFrom(start) }
  // ksqlDB prints the type STRING as VARCHAR(STRING).
  if (primitive === 'STRING' && reader.isAt('(')) {
    reader.next()
    if (!reader.accept('STRING')) reader.wholeNumber()
    reader.expect(')')
  }
  return { kind: 'primitive', name: primitive, span: reader.spanFrom(start) }
}

/** Reads a literal, if one comes next. */
export function acceptLiteral(reader: TokenReader): Literal | null {
  const { kind, text, span } = reader.peek()
  if (kind === 'number' || (reader.isAt('-') && reader.peek(1).kind === 'number')) return readNumber(reader)
  let literal: Literal | null = null
  if (kind === 'string') literal = { kind: 'string', value: text, span }
  else if (reader.isAt('NULL')) literal = { kind: 'null', span }
  else if (reader.isAt('TRUE') || reader.isAt('FALSE'))
    literal = { kind: 'boolean', value: text === 'TRUE', span }
  if (literal !== null) reader.next()
  return literal
}

/** Returns a decimal number in the form of a `decimal` literal's text. */
export function normalizeDecimal(text: string): string {
  const [whole = '', fraction = ''] = text.replace(/^[-+]/, '').split('.')
  const digits = (whole.replace(/^0+/, '') || '0') + (fraction === '' ? '' : `.${fraction}`)
  return text.startsWith('-') && /[1-9]/.test(digits) ? `-${digits}` : digits
}

function readNumber(reader: TokenReader): Literal {
  const { start } = reader
  const text = (reader.isAt('-') ? reader.next().text : '') + reader.next().text
  const span = reader.spanFrom(start)
  if (/e/i.test(text)) {
    if (!Number.isFinite(Number(text)))
      throw reader.error(`The number ${text} does not fit into a DOUBLE.`, span)
    return { kind: 'double', value: Number(text), span }
  }
  if (text.includes('.')) return { kind: 'decimal', text: normalizeDecimal(text), span }
  const value = int64FromJson(text)
  // The conversion wraps at 64 bits, which changes the digits.
  if (String(value) === normalizeDecimal(text)) {
    const isInteger = value >= -(2 ** 31) && value < 2 ** 31
    return isInteger
      ? { kind: 'integer', value: Number(value), span }
      : { kind: 'bigint', text: String(value), span }
  }
  throw reader.error(
    `The number ${text} does not fit into a BIGINT. Add a decimal point to make it a DECIMAL.`,
    span,
  )
}
