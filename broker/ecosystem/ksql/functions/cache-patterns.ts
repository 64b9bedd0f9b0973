import { BoundedCache } from '../../../base/index.ts'

const MAX_CACHED_PATTERNS = 100

/** Returns a function that compiles each pattern once. */
export function cachePatterns<Compiled>(
  compile: (pattern: string) => Compiled,
): (pattern: string) => Compiled {
  const cache = new BoundedCache<string, Compiled>(MAX_CACHED_PATTERNS)
  return (pattern) => cache.getOrCreate(pattern, compile)
}
