/**
 * Returns a function that caches one object per key. If a new object is shallowly equal to the cached one, the function
 * returns the cached object. Tables use it to keep the identity of their rows, so that a refresh re-renders only the
 * rows that changed.
 */
export function createObjectCache<T extends object>(): (key: object, next: T) => T {
  const objects = new WeakMap<object, T>()
  return (key, next) => {
    const cachedObject = objects.get(key)
    if (cachedObject !== undefined && hasSameProperties(cachedObject, next)) return cachedObject
    objects.set(key, next)
    return next
  }
}

function hasSameProperties<T extends object>(left: T, right: T): boolean {
  for (const name in right) if (!Object.is(left[name], right[name])) return false
  return true
}
