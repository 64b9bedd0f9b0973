import { expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { createSharedTickClock } from './shared-tick-clock.ts'

it('runs intervals of whole seconds on common ticks until they are cancelled, and others on time', () => {
  const manualClock = new ManualClock(0)
  const clock = createSharedTickClock(manualClock)
  const runs: string[] = []
  const cancels = [1_000, 2_000, 1_500].map((intervalMs) => {
    manualClock.advance(100)
    return clock.every(intervalMs, () => runs.push(`${intervalMs} at ${clock.monotonicMs()}`))
  })
  manualClock.advance(2_000)
  for (const cancel of cancels) cancel()
  manualClock.advance(5_000)
  expect(runs).toEqual(['1000 at 1000', '1500 at 1800', '1000 at 2000', '2000 at 2000'])
})
