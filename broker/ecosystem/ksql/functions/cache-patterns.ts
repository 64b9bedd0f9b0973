const MAX_CACHED_PATTERNS = 100

/** Returns a function that compiles each pattern once. */
export function cachePatterns<Compiled>(
  compile: (pattern: string) => Compiled,
): (pattern: string) => Compiled {
  const cache = new Map<string, Compiled>()
  return (pattern) => {
    const known = cache.get(pattern)
    if (known !== undefined) return known
    if (cache.size >= MAX_CACHED_PATTERNS) cache.clear()
    const compiled = compile(pattern)
    cache.set(pattern, compiled)
    return compiled
  }
}
