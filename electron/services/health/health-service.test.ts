import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { incomplete } from '#contract/caveat'
import { ConnectionId } from '#contract/values'
import { createHealthService } from './health-service.ts'

it.each([
  ['has failed', [], ['The groups of broker 2 could not be listed.']],
  ['has come back', ['The groups of broker 2 could not be listed.'], []],
])('names the gaps of its own sample if a broker %s since the previous one', async (_name, before, after) => {
  const { signal } = new AbortController()
  let reasons: readonly string[] = before
  // The checks whose sources are missing here fail, and give caveats of their own.
  const health = createHealthService({
    signal,
    clock: new ManualClock(),
    services: () => ({ brokers: { summary: () => Promise.reject(new Error('Not needed.')) } }),
    zooKeeper: { protect: (_: unknown, run: () => unknown) => run() },
    listSamples: () => [],
    listUnsampledGroups: () => reasons.map((reason) => incomplete('unreadable', reason)),
    readLag: async () => {
      await nextTurn()
      reasons = after
      return { groups: [], caveats: [] }
    },
  } as unknown as Parameters<typeof createHealthService>[0])
  const { caveats } = await health.check({ connectionId: ConnectionId.parse('shop') }, { signal })
  expect(caveats.map(({ message }) => message).filter((message) => message.startsWith('Lag '))).toEqual(
    after.map((reason) => `Lag was not checked for all groups: ${reason}`),
  )
})
