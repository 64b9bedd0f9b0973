/** The compatibility levels of a schema registry, for its server, its client and the contract. */
export const COMPATIBILITY_LEVELS = [
  'NONE',
  'BACKWARD',
  'BACKWARD_TRANSITIVE',
  'FORWARD',
  'FORWARD_TRANSITIVE',
  'FULL',
  'FULL_TRANSITIVE',
] as const

/** A compatibility level. The levels without the suffix `_TRANSITIVE` check only the latest version. */
export type CompatibilityLevel = (typeof COMPATIBILITY_LEVELS)[number]
