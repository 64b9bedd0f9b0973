import { expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import { FakeBroker, FakeNetwork } from '../testing/fake-broker.ts'
import { CallScope } from './call-scope.ts'
import { ConnectionPool, SHARED_CONNECTION } from './connection-pool.ts'

async function openShared(connectMs: number) {
  const broker = new FakeBroker({ brokerId: 1 })
  const clock = new ManualClock()
  const network = new FakeNetwork([broker])
  const pool = new ConnectionPool({
    clientId: 'test',
    runtime: { clock, network },
    connectTimeoutMs: 10_000,
    requestTimeoutMs: 10_000,
    linkPace: { adaptLimitMs: (timeoutMs) => timeoutMs, transferMs: 0, silenceMs: 0 },
  })
  const { signal } = new AbortController()
  const acquire = (name: string) =>
    pool.acquire(broker, name, new CallScope({ clock, timeoutMs: 10_000, signal }))
  const whenOpen = acquire(SHARED_CONNECTION)
  clock.advance(connectMs)
  return { broker, clock, acquire, shared: await whenOpen }
}

it('gives an idle shared connection to a fetch on a slow link, and opens another', async () => {
  const { clock, acquire, shared } = await openShared(160)
  clock.advance(100)
  expect(await acquire('fetch')).toBe(shared)
  expect(await acquire(SHARED_CONNECTION)).not.toBe(shared)
  expect(await acquire('fetch')).toBe(shared)
})

it.each([
  ['on a fast link', 1, 100],
  ['while a caller may be about to use it', 160, 0],
])('keeps the shared connection %s', async (_, connectMs, idleMs) => {
  const { clock, acquire, shared } = await openShared(connectMs)
  clock.advance(idleMs)
  expect(await acquire('fetch')).not.toBe(shared)
  expect(await acquire(SHARED_CONNECTION)).toBe(shared)
})

it('takes the shared connection back if the broker refuses another', async () => {
  const { broker, clock, acquire, shared } = await openShared(160)
  clock.advance(100)
  broker.isDown = true
  const whenHandedOver = acquire('fetch')
  await expect(acquire(SHARED_CONNECTION)).rejects.toThrow('refused')
  expect(await whenHandedOver).toBe(shared)
  clock.advance(100)
  await expect(acquire('fetch')).rejects.toThrow('refused')
  expect(await acquire(SHARED_CONNECTION)).toBe(shared)
})
