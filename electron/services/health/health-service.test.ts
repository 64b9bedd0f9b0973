import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { incomplete } from '#contract/caveat'
import { ConnectionId } from '#contract/values'
import { createHealthService } from './health-service.ts'

it.each([
  ['has failed', [], [2]],
  ['has come back', [2], []],
])('names the gaps of its own sample if a broker %s since the previous one', async (_name, before, after) => {
  const { signal } = new AbortController()
  let failedIds: readonly number[] = before
  // The checks whose sources are missing here fail, and give caveats of their own.
  const health = createHealthService({
    signal,
    clock: new ManualClock(),
    services: () => ({ brokers: { summary: () => Promise.reject(new Error('Not needed.')) } }),
    zooKeeper: { protect: (_: unknown, run: () => unknown) => run() },
    listSamples: () => [],
    listUnsampledGroups: () =>
      failedIds.map((id) => incomplete('unreadable', 'No answer.', { brokerIds: [id] })),
    readLag: async () => {
      await nextTurn()
      failedIds = after
      return { groups: [], caveats: [] }
    },
  } as unknown as Parameters<typeof createHealthService>[0])
  const { caveats } = await health.check({ connectionId: ConnectionId.parse('shop') }, { signal })
  expect(caveats.filter(({ brokerIds }) => brokerIds !== undefined)).toMatchObject(
    after.map((id) => ({ code: 'unreadable', brokerIds: [id] })),
  )
})
