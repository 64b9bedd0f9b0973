/** Checks a pair of schemas from a compatibility table against all seven levels. */
import { expect } from 'vitest'
import { checkCompatibility } from '../check-compatibility.ts'
import type { ParsedSchema, SchemaFormat } from '../formats/schema-format.ts'
import { type CompatibilityLevel, LEVELS } from '../registry-types.ts'

/** Minimum number of pairs in the tables of a schema type. */
export const MIN_PAIR_COUNT = 300

export interface CheckedPair<Schema> {
  readonly previous: Schema
  readonly next: Schema
  /** The expected verdicts: `next` reads data of `previous`, and `previous` reads data of `next`. */
  readonly isBackward: boolean
  readonly isForward: boolean
}

/**
 * Checks `next` against two version histories. In the first, `previous` is the latest version. In the second,
 * `previous` is an older version, which only the transitive levels check.
 */
export function expectLevels<Schema extends ParsedSchema>(
  format: SchemaFormat<Schema>,
  pair: CheckedPair<Schema>,
): void {
  const { previous, next, isBackward, isForward } = pair
  const verdictsAfter = (...schemas: readonly Schema[]) => {
    const versions = schemas.map((schema, index) => ({ schema, version: index + 1 }))
    const accepts = (level: CompatibilityLevel) =>
      checkCompatibility<{ readonly schema: Schema }>(
        (from, to) => format.findIncompatibilities(from.schema, to.schema),
        { schema: next },
        { level, versions },
      ).length === 0
    return Object.fromEntries(LEVELS.map((level) => [level, accepts(level)]))
  }
  const isFull = isBackward && isForward
  const sameForBothHistories = {
    NONE: true,
    BACKWARD_TRANSITIVE: isBackward,
    FORWARD_TRANSITIVE: isForward,
    FULL_TRANSITIVE: isFull,
  }
  expect(verdictsAfter(previous)).toEqual({
    ...sameForBothHistories,
    BACKWARD: isBackward,
    FORWARD: isForward,
    FULL: isFull,
  })
  expect(verdictsAfter(previous, next)).toEqual({
    ...sameForBothHistories,
    BACKWARD: true,
    FORWARD: true,
    FULL: true,
  })
}
