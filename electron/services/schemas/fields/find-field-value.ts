import type { JsonValue } from '#broker/data/serde'

/**
 * Returns the value of a field path such as `items.sku`. In an array, uses the first item that has the field. Returns
 * undefined if the field is missing.
 */
export function findFieldValue(value: JsonValue, path: string): JsonValue | undefined {
  const [firstSegment = '', ...rest] = path.split('.')
  return typeof value === 'object' && value !== null && Object.hasOwn(value, firstSegment)
    ? findAtPath((value as { readonly [key: string]: JsonValue })[firstSegment], rest) // `hasOwn` has checked the key
    : undefined
}

function findAtPath(value: JsonValue | undefined, segments: readonly string[]): JsonValue | undefined {
  const [segment, ...rest] = segments
  if (segment === undefined || value === undefined) return value
  if (Array.isArray(value)) return findInAnyValue(value, segments)
  if (typeof value !== 'object' || value === null) return undefined
  const members = value as { readonly [key: string]: JsonValue } // arrays are handled above
  if (Object.hasOwn(members, segment)) return findAtPath(members[segment], rest)
  // Search the nested objects. The field can be inside a union wrapper such as `{"TypeName": ...}`, or inside a map
  // value.
  return findInAnyValue(
    Object.values(members).filter((memberValue) => typeof memberValue === 'object' && memberValue !== null),
    segments,
  )
}

function findInAnyValue(values: readonly JsonValue[], segments: readonly string[]): JsonValue | undefined {
  for (const value of values) {
    const fieldValue = findAtPath(value, segments)
    if (fieldValue !== undefined) return fieldValue
  }
  return undefined
}
