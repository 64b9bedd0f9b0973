/**
 * The seeds and the size of generated tests. The gate (`npm test`, CI) repeats no search: it runs a few fixed seeds, and
 * a tenth of the cases of a long loop. `npm run test:search` sets LOUPE_FIRST_SEED, which moves every seed and runs all
 * cases. It finds the generated tests by their import of this file.
 */

/** True in `npm run test:search`. */
export const IS_SEARCH = process.env['LOUPE_FIRST_SEED'] !== undefined
const FIRST_SEED = Number(process.env['LOUPE_FIRST_SEED'] ?? 1)

/** The step size for loops over cases, such as crash points. The gate tests only every tenth case. */
export const CASE_STEP = IS_SEARCH ? 1 : 10

/** Returns `fullCount` in a search, and a tenth of it in the gate. */
export function caseCount(fullCount: number): number {
  return Math.ceil(fullCount / CASE_STEP)
}

/** Returns the seed for a generator that draws all its cases from one seed: `gateSeed`, or in a search a fresh one. */
export function pickSeed(gateSeed = 1): number {
  return gateSeed + FIRST_SEED - 1
}

/**
 * Returns the seeds of a generated test. The gate runs 1 to `count`, and `keptSeeds`, which have found a fault or reach
 * a rare branch. A search runs `count` seeds from LOUPE_FIRST_SEED. LOUPE_SEEDS replaces `count`, for a long run.
 */
export function listSeeds(count: number, keptSeeds: readonly number[] = []): number[] {
  const length = Number(process.env['LOUPE_SEEDS'] ?? count)
  const seeds = Array.from({ length }, (_, index) => FIRST_SEED + index)
  return IS_SEARCH ? seeds : [...new Set([...seeds, ...keptSeeds])]
}
