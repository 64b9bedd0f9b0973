/**
 * Accessors that tolerate keyword values of the wrong type. Referenced schemas can contain such values, because only
 * the main schema is validated against its meta-schema.
 */
import type { JsonValue } from '../json-text/exact-json.ts'
import { isJsonObject } from '../json-text/exact-json.ts'

/** Returns the properties of an object, or an empty list for other values. */
export function entriesOf(value: JsonValue | undefined): [string, JsonValue][] {
  return isJsonObject(value) ? Object.entries(value) : []
}

/** Returns the items of an array, or an empty list for other values. */
export function itemsOf(value: JsonValue | undefined): readonly JsonValue[] {
  return Array.isArray(value) ? value : []
}

/** Returns the strings in a JSON array. Ignores items of other types. */
export function stringsOf(value: JsonValue | undefined): Set<string> {
  return new Set(itemsOf(value).filter((item) => typeof item === 'string'))
}

/** Appends keys to a JSON pointer (RFC 6901). */
export function pointerTo(parent: string, ...keys: readonly (string | number)[]): string {
  return keys.reduce<string>(
    (pointer, key) => `${pointer}/${String(key).replaceAll('~', '~0').replaceAll('/', '~1')}`,
    parent,
  )
}
