/** Checks the old and the new schema of a test case against all seven compatibility levels. */
import { expect } from 'vitest'
import type { CompatibilityLevel } from '../../../model/compatibility-levels.ts'
import { COMPATIBILITY_LEVELS } from '../../../model/compatibility-levels.ts'
import { checkCompatibility } from '../check-compatibility.ts'
import type { ParsedSchema, SchemaFormat } from '../formats/schema-format.ts'

/** The minimum number of compatibility test cases for each schema type. */
export const MIN_PAIR_COUNT = 300

/** An old and a new schema, and the directions in which they are expected to be compatible. */
export interface SchemaPair<Schema> {
  readonly previous: Schema
  readonly next: Schema
  /**
   * `isBackward` is true if `next` can read data that was written with `previous`. `isForward` is
   * true if `previous` can read data that was written with `next`.
   */
  readonly isBackward: boolean
  readonly isForward: boolean
}

/**
 * Checks `next` against two version histories. In the first, `previous` is the latest version. In the second,
 * `previous` is an older version, which only the transitive levels check.
 */
export function expectCompatibilityLevels<Schema extends ParsedSchema>(
  format: SchemaFormat<Schema>,
  pair: SchemaPair<Schema>,
): void {
  const { previous, next, isBackward, isForward } = pair
  const compatibilityByLevel = (...schemas: readonly Schema[]) => {
    const versions = schemas.map((schema, index) => ({ schema, version: index + 1 }))
    const accepts = (level: CompatibilityLevel) =>
      checkCompatibility<{ readonly schema: Schema }>(
        (from, to) => format.findIncompatibilities(from.schema, to.schema),
        { schema: next },
        { level, versions },
      ).length === 0
    return Object.fromEntries(COMPATIBILITY_LEVELS.map((level) => [level, accepts(level)]))
  }
  const isFull = isBackward && isForward
  const expectedForBothHistories = {
    NONE: true,
    BACKWARD_TRANSITIVE: isBackward,
    FORWARD_TRANSITIVE: isForward,
    FULL_TRANSITIVE: isFull,
  }
  expect(compatibilityByLevel(previous)).toEqual({
    ...expectedForBothHistories,
    BACKWARD: isBackward,
    FORWARD: isForward,
    FULL: isFull,
  })
  expect(compatibilityByLevel(previous, next)).toEqual({
    ...expectedForBothHistories,
    BACKWARD: true,
    FORWARD: true,
    FULL: true,
  })
}
