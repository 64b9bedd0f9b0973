/**
 * Returns a function that stores one object per key. If a new object has the same properties as the stored object,
 * the function returns the stored object. Lists use this function for their rows, so that a refresh renders only
 * changed rows.
 */
export function createObjectCache<T extends object>(): (key: object, next: T) => T {
  const objects = new WeakMap<object, T>()
  return (key, next) => {
    const cached = objects.get(key)
    if (cached !== undefined && hasSameProperties(cached, next)) return cached
    objects.set(key, next)
    return next
  }
}

function hasSameProperties<T extends object>(left: T, right: T): boolean {
  for (const name in right) if (!Object.is(left[name], right[name])) return false
  return true
}
