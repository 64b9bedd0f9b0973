import type { JsonValue } from '#broker/data/serde/json-text/exact-json'
import { stringifyExactly } from '#broker/data/serde/json-text/exact-json'

/** Like `stringifyExactly`, but returns a string value without quotes. */
export function toPlainText(value: JsonValue | undefined): string {
  return typeof value === 'string' ? value : stringifyExactly(value ?? null)
}
