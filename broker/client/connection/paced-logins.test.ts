import { expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { type Network, type NetworkConnection, NetworkError } from '../../base/runtime/network.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { paceLogins } from './paced-logins.ts'

/** Opens `count` connections at once to a broker that refuses a login whenever `refuse` returns a message. */
async function logIn(count: number, isLimited: boolean, refuse: (recentCount: number) => string | null) {
  const clock = new ManualClock()
  const timesMs: number[] = []
  const broker: Network = {
    listen: () => expect.fail(),
    async connect() {
      timesMs.push(clock.monotonicMs())
      const message = refuse(timesMs.filter((atMs) => atMs > clock.monotonicMs() - 1_000).length)
      if (message === null) return {} as NetworkConnection
      throw new NetworkError('SASL', 'refused', {
        cause: new KafkaError('SASL_AUTHENTICATION_FAILED', message),
      })
    },
  }
  const network = paceLogins(broker, clock, isLimited)
  const results = Promise.allSettled(
    Array.from({ length: count }, () => network.connect({ host: 'broker', port: 9098, timeoutMs: 10_000 })),
  )
  for (let step = 0; step < 200; step += 1) {
    await new Promise(setImmediate)
    clock.advance(50)
  }
  const errors = (await results).flatMap((each) => (each.status === 'rejected' ? each.reason : []))
  return { errors, attemptCount: timesMs.length }
}

const likeMsk = (recentCount: number) => (recentCount > 4 ? '[c4c1210b]: Too many connects' : null)

it('stays under the limit of a broker that is known to have one', async () => {
  expect(await logIn(12, true, likeMsk)).toEqual({ errors: [], attemptCount: 12 })
})

it('slows down after a refusal, and then logs in', async () => {
  expect((await logIn(12, false, likeMsk)).errors).toEqual([])
})

it('does not blame the credentials for a lasting limit', async () => {
  const { errors } = await logIn(1, false, () => likeMsk(5))
  expect(errors).toMatchObject([{ code: 'REFUSED', message: expect.stringContaining('Too many connects') }])
  expect(errors[0].cause).toBeUndefined()
})

it('never tries a wrong password again', async () => {
  expect(await logIn(1, true, () => 'Invalid username or password')).toMatchObject({
    errors: [{ code: 'SASL' }],
    attemptCount: 1,
  })
})
