/** Compares the parts of a registry's objects that can have any fields: rules, metadata and settings. */
import { fieldsOf } from '../../base/index.ts'

/** Fields by the registry's names. */
export type OpenFields = Readonly<Record<string, unknown>>

/**
 * Returns a value whose JSON is equal for equal fields, and null for an empty one. Clients differ in the order of
 * properties and of sets, and in whether they write what is empty, null or false.
 */
export function toComparable(value: unknown): unknown {
  if (Array.isArray(value)) {
    if (value.length === 0) return null
    // Tags and sensitive names are sets. Rules run in their order.
    return value.every((item) => typeof item === 'string')
      ? [...new Set(value)].sort()
      : value.map(toComparable)
  }
  if (typeof value !== 'object' || value === null) return value ?? null
  const entries = Object.keys(value)
    .sort()
    .map((name) => [name, toComparable(fieldsOf(value)[name])] as const)
    .filter(([name, item]) => item !== null && !(name === 'disabled' && item === false))
  return entries.length === 0 ? null : Object.fromEntries(entries)
}

/** An empty field equals a missing one. */
export function haveSameFields(a: OpenFields, b: OpenFields): boolean {
  return JSON.stringify(toComparable(a)) === JSON.stringify(toComparable(b))
}

/** Returns the fields that have a value, except for those with these names. */
export function withoutFields(fields: OpenFields, names: readonly string[] = []): OpenFields {
  return Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !names.includes(name) && toComparable(value) !== null),
  )
}

/** Returns the names of the fields of which `actual` lacks a part. A registry may add parts, such as its default rules. */
export function listLostFields(wanted: OpenFields, actual: OpenFields): string[] {
  return Object.keys(wanted).filter(
    (name) => !contains(toComparable(actual[name]), toComparable(wanted[name])),
  )
}

function contains(whole: unknown, part: unknown): boolean {
  if (part === null) return true
  if (typeof part !== 'object') return whole === part
  if (!Array.isArray(part))
    return Object.entries(part).every(([name, value]) => contains(fieldsOf(whole)[name], value))
  const items: readonly unknown[] = Array.isArray(whole) ? whole : []
  let index = -1
  // The order counts, because rules run in it.
  return part.every((wanted) => {
    index = items.findIndex((item, position) => position > index && contains(item, wanted))
    return index >= 0
  })
}
