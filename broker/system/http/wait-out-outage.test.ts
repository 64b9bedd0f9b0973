import { expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { SeededRandom } from '../../base/random.ts'
import { MINUTE_MS } from '../../base/units.ts'
import { ServiceError } from './service-error.ts'
import { waitOutOutage } from './wait-out-outage.ts'

it.each([
  [503, 6, 'done', 2],
  [429, 6, 'done', 2],
  [503, 16, 'RangeError: wrapped', 2],
  [401, 6, 'RangeError: wrapped', 0],
])('meets the status %i for %i minutes, and has then %s', async (status, minutes, outcome, reportCount) => {
  const clock = new ManualClock(0)
  const reasons: (string | null)[] = []
  const attempt = () => {
    if (clock.nowMs() > minutes * MINUTE_MS) return 'done'
    throw new RangeError('wrapped', { cause: new ServiceError('refused', 'It is away.', { status }) })
  }
  const options = {
    clock,
    random: new SeededRandom(1),
    signal: new AbortController().signal,
    onWait: (reason: string | null) => reasons.push(reason),
  }
  const result = waitOutOutage(attempt, options).catch(String)
  do {
    clock.advance(10_000)
    await new Promise(setImmediate)
  } while (clock.pendingCount > 0)
  expect(await result).toBe(outcome)
  expect(reasons).toEqual(['It is away. Waiting for it for up to 15 minutes.', null].slice(0, reportCount))
})
