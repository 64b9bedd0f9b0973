/** JSON whose numbers keep all their digits, for example the default of a `long` field. */
import { InvalidSchemaError } from './schema-source.ts'

export type JsonValue =
  | string
  | number
  | boolean
  | null
  | readonly JsonValue[]
  | { readonly [key: string]: JsonValue }

/** Matches JSON strings, numbers and white space. */
const TOKENS = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?|\s+/g

/** Marks a number that JavaScript cannot represent. No schema contains this character. */
const EXACT_NUMBER_PREFIX = '\u0000'

/**
 * Parses JSON. A number that JavaScript would round becomes a string that starts with `\u0000`, so that
 * different numbers stay different. @throws InvalidSchemaError.
 */
export function parseExactJson(text: string): JsonValue {
  try {
    JSON.parse(text) // checks the syntax before the tokens are replaced
    const markedText = text.replace(TOKENS, (token) =>
      /^[-\d]/.test(token) && String(Number(token)) !== token && isInteger(token)
        ? JSON.stringify(EXACT_NUMBER_PREFIX + token)
        : token,
    )
    return JSON.parse(markedText) as JsonValue // JSON.parse returns nothing else
  } catch (error) {
    throw new InvalidSchemaError(
      `The schema is not valid JSON: ${error instanceof Error ? error.message : String(error)}`,
    )
  }
}

/** Removes the white space between tokens. */
export function compactJson(text: string): string {
  return text.replace(TOKENS, (token) => (/^\s/.test(token) ? '' : token))
}

/** The JSON text of a value with sorted keys. */
export function sortedJson(value: JsonValue): string {
  if (Array.isArray(value)) return `[${value.map(sortedJson).join(',')}]`
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  const entries = Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${sortedJson(item)}`).join(',')}}`
}

/** True for a string that `parseExactJson` created from a number that JavaScript would round. */
export function isExactNumber(value: JsonValue): boolean {
  return typeof value === 'string' && value.startsWith(EXACT_NUMBER_PREFIX)
}

function isInteger(token: string): boolean {
  return /^-?\d+$/.test(token)
}
