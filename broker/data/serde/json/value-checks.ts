/**
 * The keywords of JSON Schema that compare values. Ajv would compare rounded numbers, so that 19.99 is no multiple of
 * 0.01, and match patterns in exponential time. These checks use the digits of the JSON text, as Java's validators do.
 */

import type { JsonNode } from '../../json/json-node.ts'
import { splitNumber } from '../../text/split-number.ts'
import { type JsonObject, type JsonValue, stringifyExactly } from '../json-text/exact-json.ts'
import { parseBigInteger, powerOfTen } from '../values/decimal.ts'
import { compilePattern } from './property-pattern.ts'
import { isModernDraft, type SchemaDraft } from './schema-draft.ts'

/** Returns what is wrong with a value, such as `must be <= 5`, or null. */
export type ValueCheck = (node: JsonNode) => string | null

/** Returns the checks for the keywords of one schema, without its subschemas. */
export function compileValueChecks(schema: JsonObject, draft: SchemaDraft): readonly ValueCheck[] {
  const checks = [...numberChecks(schema), ...stringChecks(schema, draft)]
  const { enum: values, const: constant } = schema
  if (Array.isArray(values)) checks.push(oneOfCheck(values, 'must be one of'))
  if (constant !== undefined && draft !== 'draft-04') checks.push(oneOfCheck([constant], 'must be'))
  if (schema['uniqueItems'] === true)
    checks.push((node) =>
      node.kind === 'array' && new Set(node.items.map(nodeIdentity)).size < node.items.length
        ? 'must not have duplicate items'
        : null,
    )
  return checks
}

/** The number `digits * 10 ** exponent`. `digits` has no trailing zeros, and zero has the exponent 0. */
interface Decimal {
  readonly digits: bigint
  readonly exponent: number
}

function toDecimal(text: string): Decimal {
  const { sign, digits, exponent } = splitNumber(text)
  if (sign === 0) return { digits: 0n, exponent: 0 }
  return {
    digits: parseBigInteger(sign < 0 ? `-${digits}` : digits),
    exponent: Number(exponent) - digits.length,
  }
}

/** A larger power of ten changes no result, because the numbers of a schema have fewer digits. */
const MAX_SHIFT = 2_000

function shift(digits: bigint, places: number): bigint {
  return digits * powerOfTen(Math.max(0, Math.min(places, MAX_SHIFT)))
}

/** Returns a number with the sign of `a - b`. */
function subtract(a: Decimal, b: Decimal): bigint {
  return shift(a.digits, a.exponent - b.exponent) - shift(b.digits, b.exponent - a.exponent)
}

function numberText(value: JsonValue | undefined): string | null {
  if (typeof value === 'number') return Number.isFinite(value) ? String(value) : null
  return typeof value === 'bigint' ? String(value) : null
}

function numberChecks(schema: JsonObject): ValueCheck[] {
  const rules: readonly (readonly [
    keyword: string,
    phrase: string,
    isValid: (a: Decimal, b: Decimal) => boolean,
  ])[] = [
    // In draft 4, `exclusiveMinimum` and `exclusiveMaximum` are flags for `minimum` and `maximum`.
    ['minimum', '>=', (a, b) => subtract(a, b) >= 0n],
    [
      schema['exclusiveMinimum'] === true ? 'minimum' : 'exclusiveMinimum',
      '>',
      (a, b) => subtract(a, b) > 0n,
    ],
    ['maximum', '<=', (a, b) => subtract(a, b) <= 0n],
    [
      schema['exclusiveMaximum'] === true ? 'maximum' : 'exclusiveMaximum',
      '<',
      (a, b) => subtract(a, b) < 0n,
    ],
    ['multipleOf', 'a multiple of', isMultipleOf],
  ]
  const checks = rules.flatMap(([keyword, phrase, isValid]): ValueCheck[] => {
    const text = numberText(schema[keyword])
    if (text === null) return []
    const limit = toDecimal(text)
    const problem = `must be ${phrase} ${text}`
    return [(node) => (node.kind !== 'number' || isValid(toDecimal(node.text), limit) ? null : problem)]
  })
  const types = [schema['type']].flat()
  if (types.includes('integer') && !types.includes('number'))
    checks.push((node) =>
      node.kind === 'number' && toDecimal(node.text).exponent < 0 ? 'must be integer' : null,
    )
  return checks
}

function isMultipleOf(value: Decimal, divisor: Decimal): boolean {
  if (value.digits === 0n || divisor.digits === 0n) return true
  const places = value.exponent - divisor.exponent
  return places >= 0 && shift(value.digits, places) % divisor.digits === 0n
}

const DATE = String.raw`[+-]?\d{4,}-(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])`
const TIME = String.raw`(?:[01]\d|2[0-4]):[0-5]\d:(?:[0-5]\d|60)(?:\.\d*)?(?:Z|[+-]\d\d:\d\d)`

/** The formats that are checked. In doubt, a pattern accepts the text. */
const FORMATS = new Map<unknown, { readonly needsDraft7: boolean; readonly pattern: RegExp }>([
  ['date-time', { needsDraft7: false, pattern: new RegExp(`^${DATE}T${TIME}$`, 'i') }],
  ['date', { needsDraft7: true, pattern: new RegExp(`^${DATE}$`) }],
  ['time', { needsDraft7: true, pattern: new RegExp(`^${TIME}$`, 'i') }],
  ['email', { needsDraft7: false, pattern: /.@./s }],
  ['ipv4', { needsDraft7: false, pattern: /^(?:(?:25[0-5]|2[0-4]\d|[01]?\d?\d)(?:\.(?!$)|$)){4}$/ }],
])

function stringChecks({ pattern, format }: JsonObject, draft: SchemaDraft): ValueCheck[] {
  const check =
    (test: (text: string) => boolean, problem: string): ValueCheck =>
    (node) =>
      node.kind !== 'string' || test(node.value) ? null : problem
  const formatRule = FORMATS.get(format)
  // From draft 2019-09 on, `format` is only an annotation.
  const checksFormat =
    formatRule !== undefined && !isModernDraft(draft) && (!formatRule.needsDraft7 || draft === 'draft-07')
  return [
    ...(typeof pattern === 'string'
      ? [check(compilePattern(pattern, true), `must match pattern "${pattern}"`)]
      : []),
    ...(checksFormat
      ? [check((text) => formatRule.pattern.test(text), `must have the format ${JSON.stringify(format)}`)]
      : []),
  ]
}

function oneOfCheck(values: readonly JsonValue[], phrase: string): ValueCheck {
  const identities = new Set(values.map(valueIdentity))
  const texts = values.map(
    (value) => numberText(value) ?? (typeof value === 'string' ? value : stringifyExactly(value)),
  )
  return (node) => (identities.has(nodeIdentity(node)) ? null : `${phrase} ${texts.join(', ')}`)
}

/** Equal values have the same identity, whatever the order of their keys and the notation of their numbers. */
function nodeIdentity(node: JsonNode): string {
  if (node.kind === 'number') return numberIdentity(node.text)
  if (node.kind === 'array') return `[${node.items.map(nodeIdentity).join()}]`
  if (node.kind !== 'object') return node.kind === 'null' ? 'null' : JSON.stringify(node.value)
  return objectIdentity(node.entries.map(({ key, value }) => [key, nodeIdentity(value)]))
}

function valueIdentity(value: JsonValue): string {
  const text = numberText(value)
  if (text !== null) return numberIdentity(text)
  if (Array.isArray(value)) return `[${value.map(valueIdentity).join()}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  return objectIdentity(Object.entries(value).map(([key, item]) => [key, valueIdentity(item)]))
}

function numberIdentity(text: string): string {
  const { digits, exponent } = toDecimal(text)
  return `${digits}e${exponent}`
}

function objectIdentity(members: readonly (readonly [key: string, identity: string])[]): string {
  return `{${members
    .map(([key, identity]) => `${JSON.stringify(key)}:${identity}`)
    .sort()
    .join()}}`
}
