import type { JsonValue } from '#broker/serde/json-text/exact-json'

/**
 * Serializes a result of `parseExactJson` to JSON. That parser represents large integers as strings that start with
 * `\u0000`. This function writes them as numbers.
 */
export function toJsonText(value: JsonValue): string {
  return JSON.stringify(value).replaceAll(/"\\u0000(-?\d+)"/g, '$1')
}

/** Like `toJsonText`, but returns a string value without quotes. */
export function toPlainText(value: JsonValue | undefined): string {
  return typeof value === 'string' && !value.startsWith('\u0000') ? value : toJsonText(value ?? null)
}
