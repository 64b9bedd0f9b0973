import { expect, it, onTestFinished, vi } from 'vitest'
import { stayAwakeForWork } from './stay-awake.ts'

const state = vi.hoisted(() => ({ windows: [{}], blockerCount: 0, onClosed: () => {} }))
vi.mock('electron', () => ({
  app: { on: (_: string, listener: () => void) => (state.onClosed = listener) },
  BrowserWindow: { getAllWindows: () => state.windows },
  powerSaveBlocker: { start: () => (state.blockerCount += 1), stop: () => (state.blockerCount -= 1) },
}))

it('prevents the nap only while there is work and no window', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  let work = ['A mirror']
  stayAwakeForWork(async () => work)
  const countAfter = async (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => state.blockerCount)
  expect(await countAfter(60_000)).toBe(0)
  state.windows = []
  state.onClosed()
  expect([await countAfter(0), await countAfter(60_000)]).toEqual([1, 1])
  work = []
  expect(await countAfter(60_000)).toBe(0)
})
