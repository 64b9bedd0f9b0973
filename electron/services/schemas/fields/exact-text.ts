import { type JsonValue, stringifyExactly } from '#broker/data/serde'

/** Like `stringifyExactly`, but returns a string value without quotes. */
export function toPlainText(value: JsonValue | undefined): string {
  return typeof value === 'string' ? value : stringifyExactly(value ?? null)
}
