import type { JsonValue } from '#broker/serde/exact-json'

/** Returns a value of `parseExactJson` as JSON. The parser marks exact numbers with the character `\u0000`. */
export function jsonText(value: JsonValue): string {
  return JSON.stringify(value).replaceAll(/"\\u0000(-?\d+)"/g, '$1')
}

/** Like `jsonText`, but without the quotes of a string. */
export function plainText(value: JsonValue | undefined): string {
  return typeof value === 'string' && !value.startsWith('\u0000') ? value : jsonText(value ?? null)
}
