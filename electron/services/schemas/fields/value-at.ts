import type { JsonValue } from '#broker/serde/exact-json'

/**
 * Returns the value of a field path such as `items.sku`. In lists, uses the first item that has the field. Undefined if
 * the value does not have the field.
 */
export function valueAt(value: JsonValue, path: string): JsonValue | undefined {
  const [first = '', ...rest] = path.split('.')
  return typeof value === 'object' && value !== null && Object.hasOwn(value, first)
    ? find((value as { readonly [key: string]: JsonValue })[first], rest) // `hasOwn` has checked the key
    : undefined
}

function find(value: JsonValue | undefined, steps: readonly string[]): JsonValue | undefined {
  const [step, ...rest] = steps
  if (step === undefined || value === undefined) return value
  if (Array.isArray(value)) return firstFound(value, steps)
  if (typeof value !== 'object' || value === null) return undefined
  const members = value as { readonly [key: string]: JsonValue } // arrays are handled above
  if (Object.hasOwn(members, step)) return find(members[step], rest)
  // Search one level deeper: a union value can be wrapped in its type name, and a map holds the fields in its values.
  return firstFound(
    Object.values(members).filter((inner) => typeof inner === 'object' && inner !== null),
    steps,
  )
}

function firstFound(values: readonly JsonValue[], steps: readonly string[]): JsonValue | undefined {
  for (const value of values) {
    const found = find(value, steps)
    if (found !== undefined) return found
  }
  return undefined
}
