/** Parses JSON without rounding large integers, such as the default of a `long` field. */

import { fieldsOf, isObject } from '../../../base/index.ts'
import { type JsonNode, parseJsonNode } from '../../json/json-node.ts'
import { jsonStringsOr } from '../../paths/json-tokens.ts'
import { InvalidSchemaError } from '../schema-source.ts'
import { fitsDouble } from '../values/decimal.ts'

/** A value from `parseExactJson`. */
export type JsonValue =
  string | number | bigint | boolean | null | readonly JsonValue[] | { readonly [key: string]: JsonValue }

/** An object from `parseExactJson`. */
export type JsonObject = { readonly [key: string]: JsonValue }

/** Matches JSON strings, numbers and white space. */
const TOKENS = jsonStringsOr(/-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|\s+/)

/** Every number that JavaScript rounds has this many digits, or an extreme exponent. */
const LONG_NUMBER = /[\d.]{16}|[eE][+-]?\d{3,}\s*[,\]}]/

/** The texts of the numbers that `parseExactly` has rounded, by their object or array and their key. Null until there is one. */
let roundedTexts: WeakMap<object, ReadonlyMap<string, string>> | null = null

/**
 * Like `JSON.parse`, but an unsafe integer becomes a bigint. With `keepsDecimals`, a decimal that would be rounded becomes a string.
 * Any other rounded number gets its digits back from `stringifyExactly`, if it stays unchanged in its object or array.
 * @throws SyntaxError, or PayloadError if the text is nested too deeply.
 */
export function parseExactly(text: string, keepsDecimals = false): JsonValue {
  const value: JsonValue = JSON.parse(text)
  const isInexact = (token: string) =>
    /^-?\d+$/.test(token) ? !Number.isSafeInteger(Number(token)) : /^[-\d]/.test(token) && !fitsDouble(token)
  if (!LONG_NUMBER.test(text) || !text.match(TOKENS)?.some(isInexact)) return value
  const root = parseJsonNode(text, { allowsDuplicateKeys: true })
  const exact = toJsonValue(root, (number) => toNumber(number, keepsDecimals))
  rememberRoundedTexts(root, exact)
  return exact
}

/** Returns the plain value of a node. `readNumber` gets the text of each number. */
export function toJsonValue(node: JsonNode, readNumber: (text: string) => JsonValue): JsonValue {
  if (node.kind === 'number') return readNumber(node.text)
  if (node.kind === 'array') return node.items.map((item) => toJsonValue(item, readNumber))
  if (node.kind !== 'object') return node.kind === 'null' ? null : node.value
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, toJsonValue(value, readNumber)]))
}

/** Like `JSON.stringify`, but writes a bigint as a number. `keepsFloats` keeps -0, and writes NaN and the infinities as strings. */
export function stringifyExactly(value: unknown, keepsFloats = false): string {
  try {
    const text = JSON.stringify(value)
    if (!(keepsFloats || roundedTexts !== null) || !hasSpecialNumber(value)) return text
  } catch {
    // A bigint is the usual cause. Any other error occurs again.
  }
  // Each number leaves a 0 in the text, and these are filled in their order. So no string can be mistaken for a number.
  const numbers: string[] = []
  const text = JSON.stringify(value, function (this: object, key, given: unknown) {
    const item = given instanceof Number ? given.valueOf() : given
    if (typeof item !== 'number' && typeof item !== 'bigint') return item
    const original = roundedTexts?.get(this)?.get(key)
    numbers.push(
      original !== undefined && Number(original) === item ? original : writeNumber(item, keepsFloats),
    )
    return 0
  })
  numbers.reverse()
  return text.replace(TOKENS, (token) => (token === '0' ? (numbers.pop() ?? token) : token))
}

/** Parses a schema, which may contain comments, like `parseExactly`. @throws InvalidSchemaError. */
export function parseExactJson(source: string): JsonValue {
  try {
    return parseExactly(blankComments(source))
  } catch (error) {
    throw new InvalidSchemaError(
      `The schema is not valid JSON: ${error instanceof Error ? error.message : String(error)}`,
    )
  }
}

/** Matches JSON strings, comments, and a byte order mark at the start. An open comment extends to the end. */
const STRINGS_AND_COMMENTS = jsonStringsOr(/\/\/[^\r\n]*|\/\*[\s\S]*?(?:\*\/|$)|^\ufeff/)

/**
 * Replaces comments and a byte order mark with spaces, so that all positions stay the same. Avro's Java parser accepts
 * comments, and Windows editors write the mark.
 */
export function blankComments(text: string): string {
  if (!/\/[/*]|^\ufeff/.test(text)) return text
  return text.replace(STRINGS_AND_COMMENTS, (token) => {
    const isOpenComment = token.startsWith('/*') && (token.length < 4 || !token.endsWith('*/'))
    return token.startsWith('"') || isOpenComment ? token : token.replace(/[^\r\n]/g, ' ')
  })
}

/** Removes comments and the white space between tokens. */
export function compactJson(text: string): string {
  return blankComments(text).replace(TOKENS, (token) => (/^\s/.test(token) ? '' : token))
}

/** Serializes a value to JSON, and sorts the keys of all objects. */
export function sortedJson(value: JsonValue): string {
  if (Array.isArray(value)) return `[${value.map(sortedJson).join(',')}]`
  if (typeof value !== 'object' || value === null) return stringifyExactly(value)
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${sortedJson(item)}`).join(',')}}`
}

/** Returns the part of a document at a JSON pointer such as `#/definitions/Address`, or undefined. */
export function followPointer(root: unknown, pointer: string): unknown {
  return pointer
    .split('/')
    .slice(1)
    .reduce(
      (part: unknown, step): unknown =>
        Array.isArray(part)
          ? part[Number(step)]
          : fieldsOf(part)[step.replaceAll('~1', '/').replaceAll('~0', '~')],
      root,
    )
}

/** Narrows a value to an object. */
export function isJsonObject(value: JsonValue | undefined): value is JsonObject {
  return isObject(value)
}

function toNumber(text: string, keepsDecimals: boolean): number | bigint | string {
  const value = Number(text)
  if (/^-?\d+$/.test(text)) return Number.isSafeInteger(value) ? value : BigInt(text)
  return keepsDecimals && !/e/i.test(text) && !fitsDouble(text) ? text : value
}

function rememberRoundedTexts(node: JsonNode, value: unknown): void {
  if (typeof value !== 'object' || value === null) return
  const parts =
    node.kind === 'object'
      ? node.entries
      : node.kind === 'array'
        ? node.items.map((item, index) => ({ key: String(index), value: item }))
        : []
  const texts = new Map<string, string>()
  for (const { key, value: part } of parts) {
    const item: unknown = Reflect.get(value, key)
    if (part.kind === 'number' && typeof item === 'number' && !fitsDouble(part.text))
      texts.set(key, part.text)
    else rememberRoundedTexts(part, item)
  }
  if (texts.size === 0) return
  roundedTexts ??= new WeakMap()
  roundedTexts.set(value, texts)
}

function hasSpecialNumber(value: unknown): boolean {
  if (typeof value === 'number') return Object.is(value, -0) || !Number.isFinite(value)
  if (typeof value !== 'object' || value === null) return false
  return roundedTexts?.has(value) === true || Object.values(value).some(hasSpecialNumber)
}

function writeNumber(value: number | bigint, keepsFloats: boolean): string {
  if (typeof value === 'bigint') return String(value)
  if (!Number.isFinite(value)) return keepsFloats ? `"${value}"` : 'null'
  return keepsFloats && Object.is(value, -0) ? '-0.0' : String(value)
}
