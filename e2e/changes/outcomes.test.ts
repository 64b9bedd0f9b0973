import { afterAll, beforeAll, expect, it } from 'vitest'
import { listSeeds } from '#broker/testing/case-counts'
import { IS_FULL_RUN } from '#broker/testing/full-run'
import { startOutcomeChecks } from '../../electron/testing/outcomes/check-outcomes.ts'
import { findUncovered } from '../../electron/testing/outcomes/scenarios.ts'
import { type Listeners, startLoupeListeners } from '../../electron/testing/rights/shared-cluster.ts'

let listeners: Listeners
let checks: Awaited<ReturnType<typeof startOutcomeChecks>>

beforeAll(async () => {
  listeners = await startLoupeListeners()
  checks = await startOutcomeChecks(listeners)
})
afterAll(async () => {
  await checks.stop()
  await listeners.stop()
})

it('has a scenario or a reason for every mutation that reaches a cluster', () => {
  expect(findUncovered()).toEqual([])
})

it('applies and undoes every mutation without a fault', () => checks.checkWithoutFaults())

it.each(listSeeds(IS_FULL_RUN ? 3 : 1))(
  'reports the true outcome of every mutation and its undo, with seed %i',
  (seed) => checks.checkSeed(seed),
)
