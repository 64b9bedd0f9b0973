import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import type { PartitionReader } from '#broker/client'
import type { OffsetSource } from '../../cluster/view/outage.ts'
import { EndOffsetPoller } from './end-offset-poller.ts'

it('keeps the polled end offset after a late fetch response, but not after a seek', async () => {
  const clock = new ManualClock()
  const reader = { seekCount: 0, notBeforeMs: 0, failingSinceMs: null, readableEndOffset: 0 }
  const client = {
    admin: { listOffsets: async () => [{ error: null, offset: 900 }] },
  } as unknown as OffsetSource
  const { signal } = new AbortController()
  const poller = new EndOffsetPoller({ client, clock, isolation: 'readCommitted', signal })
  clock.advance(1_000)
  poller.pollIfDue([reader as unknown as PartitionReader])
  await nextTurn()

  reader.readableEndOffset = 300
  poller.reapply()
  expect(reader.readableEndOffset).toBe(900)

  Object.assign(reader, { seekCount: 1, readableEndOffset: 300 })
  poller.reapply()
  expect(reader.readableEndOffset).toBe(300)
})
