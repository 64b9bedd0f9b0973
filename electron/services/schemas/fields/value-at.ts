import type { JsonValue } from '#broker/serde/exact-json'

/**
 * Returns the value of a field path such as `items.sku`. In an array, uses the first item that has the field. Returns
 * undefined if the field is missing.
 */
export function valueAt(value: JsonValue, path: string): JsonValue | undefined {
  const [first = '', ...rest] = path.split('.')
  return typeof value === 'object' && value !== null && Object.hasOwn(value, first)
    ? findAtSteps((value as { readonly [key: string]: JsonValue })[first], rest) // `hasOwn` has checked the key
    : undefined
}

function findAtSteps(value: JsonValue | undefined, steps: readonly string[]): JsonValue | undefined {
  const [step, ...rest] = steps
  if (step === undefined || value === undefined) return value
  if (Array.isArray(value)) return findInFirstMatch(value, steps)
  if (typeof value !== 'object' || value === null) return undefined
  const members = value as { readonly [key: string]: JsonValue } // arrays are handled above
  if (Object.hasOwn(members, step)) return findAtSteps(members[step], rest)
  // Search the nested objects. The field can be inside a union wrapper such as `{"TypeName": ...}`, or inside a map
  // value.
  return findInFirstMatch(
    Object.values(members).filter((inner) => typeof inner === 'object' && inner !== null),
    steps,
  )
}

function findInFirstMatch(values: readonly JsonValue[], steps: readonly string[]): JsonValue | undefined {
  for (const value of values) {
    const fieldValue = findAtSteps(value, steps)
    if (fieldValue !== undefined) return fieldValue
  }
  return undefined
}
