import { afterAll, beforeAll, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startPlanChecks } from '../../electron/testing/plans/check-plans.ts'

let checks: Awaited<ReturnType<typeof startPlanChecks>>

beforeAll(async () => {
  checks = await startPlanChecks()
})
afterAll(() => checks.stop())

it.each(listSeeds(IS_FULL_RUN ? 4 : 2))(
  'applies, promotes and undoes exactly what it plans, with seed %i',
  (seed) => checks.checkSeed(seed),
  120_000,
)
