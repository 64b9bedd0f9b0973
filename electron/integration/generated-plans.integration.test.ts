import { afterAll, beforeAll, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { startPlanChecks } from '../testing/plans/check-plans.ts'

let checks: Awaited<ReturnType<typeof startPlanChecks>>

beforeAll(async () => {
  checks = await startPlanChecks()
}, 120_000)
afterAll(() => checks.stop())

it.each(listSeeds(12))(
  'applies, promotes and undoes exactly what it plans, with seed %i',
  (seed) => checks.checkSeed(seed),
  120_000,
)
