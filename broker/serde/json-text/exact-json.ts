/** Parses JSON without rounding large integers, such as the default of a `long` field. */
import { InvalidSchemaError } from '../schema-source.ts'

/** A value from `parseExactJson`. */
export type JsonValue =
  | string
  | number
  | boolean
  | null
  | readonly JsonValue[]
  | { readonly [key: string]: JsonValue }

/** Matches JSON strings, numbers and white space. */
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|\s+/g

/**
 * A prefix that marks a string as the text of an integer that JavaScript would round. Real schemas do not contain this
 * character.
 */
const EXACT_NUMBER_PREFIX = '\u0000'

/**
 * Parses JSON that may contain comments. An integer that JavaScript would round becomes a string: `\u0000` followed by the original digits.
 * @throws InvalidSchemaError.
 */
export function parseExactJson(source: string): JsonValue {
  const text = blankComments(source)
  try {
    JSON.parse(text) // validate the original text first, so that syntax errors have the correct positions
    const markedText = text.replace(TOKENS, (token) =>
      /^[-\d]/.test(token) && String(Number(token)) !== token && isInteger(token)
        ? JSON.stringify(EXACT_NUMBER_PREFIX + token)
        : token,
    )
    return JSON.parse(markedText) as JsonValue // JSON.parse always returns a JsonValue
  } catch (error) {
    throw new InvalidSchemaError(
      `The schema is not valid JSON: ${error instanceof Error ? error.message : String(error)}`,
    )
  }
}

/** Matches JSON strings, comments, and a byte order mark at the start. An open comment extends to the end. */
const STRINGS_AND_COMMENTS = /"(?:[^"\\]|\\.)*"|\/\/[^\r\n]*|\/\*[\s\S]*?(?:\*\/|$)|^\ufeff/g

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
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${sortedJson(item)}`).join(',')}}`
}

/** True if the value is a large integer that `parseExactJson` has stored as a string. */
export function isExactNumber(value: JsonValue): boolean {
  return typeof value === 'string' && value.startsWith(EXACT_NUMBER_PREFIX)
}

function isInteger(token: string): boolean {
  return /^-?\d+$/.test(token)
}
