/**
 * Controls how many cases the randomized tests and crash tests run. `npm run check` sets LOUPE_QUICK_TESTS, and runs a
 * tenth of the cases. `npm test` runs all cases.
 */

/** The step size for loops over test cases, such as crash points. A quick run tests only every tenth case. */
export const CASE_STEP = process.env['LOUPE_QUICK_TESTS'] === '1' ? 10 : 1

/** Returns `fullCount`, or a tenth of it in a quick run. */
export function caseCount(fullCount: number): number {
  return Math.ceil(fullCount / CASE_STEP)
}

/** Returns the seeds from 1 to `caseCount(fullCount)`. */
export function testSeeds(fullCount: number): number[] {
  return Array.from({ length: caseCount(fullCount) }, (_, index) => index + 1)
}

/** Returns the seeds of a generated test: 1 to `count`, or for a long run, `LOUPE_SEEDS` seeds from `LOUPE_FIRST_SEED`. */
export function listSeeds(count: number): number[] {
  const firstSeed = Number(process.env['LOUPE_FIRST_SEED'] ?? 1)
  return Array.from({ length: Number(process.env['LOUPE_SEEDS'] ?? count) }, (_, index) => firstSeed + index)
}
