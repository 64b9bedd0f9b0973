import { expect, it } from 'vitest'
import { ManualClock } from '#broker/base/clock'
import { SharedRead } from './shared-read.ts'

it('serves the other callers when one gives up', async () => {
  const shared = new SharedRead<number>(new ManualClock())
  const { promise, resolve } = Promise.withResolvers<number>()
  const first = new AbortController()
  const abandoned = shared.get({ sinceMs: Number.POSITIVE_INFINITY, signal: first.signal }, () => promise)
  const joined = shared.get({ sinceMs: Number.POSITIVE_INFINITY }, async () => 2)
  first.abort(new Error('gone'))
  resolve(1)
  await expect(abandoned).rejects.toThrow('gone')
  expect(await joined).toBe(1)
})

it('keeps no failure, and no read that was under way during a change', async () => {
  const shared = new SharedRead<number>(new ManualClock())
  await expect(shared.get({ sinceMs: 0 }, () => Promise.reject(new Error('down')))).rejects.toThrow('down')
  const stale = shared.get({ sinceMs: 0 }, async () => 1)
  shared.forget()
  expect(await stale).toBe(1)
  expect(await shared.get({ sinceMs: 0 }, async () => 2)).toBe(2)
  expect(await shared.get({ sinceMs: 0 }, async () => 3)).toBe(2)
})
