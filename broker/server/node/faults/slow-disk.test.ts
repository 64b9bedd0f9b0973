import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { MemoryDisk } from '../../../testing/memory-disk.ts'
import { createSlowDisk } from './slow-disk.ts'

function setUpSlowDisk() {
  const clock = new ManualClock()
  const blockingDelaysMs: number[] = []
  let latencyMs = 0
  const disk = createSlowDisk({
    disk: new MemoryDisk(),
    clock,
    latencyMs: () => latencyMs,
    blockThread: (ms) => void blockingDelaysMs.push(ms),
  })
  const setLatency = (ms: number) => {
    latencyMs = ms
  }
  return { clock, blockingDelaysMs, disk, setLatency }
}

describe('createSlowDisk', () => {
  it('delays writes and flushes, but no other operations', () => {
    const { disk, setLatency, blockingDelaysMs } = setUpSlowDisk()
    setLatency(50)
    const file = disk.open('/log', { create: true })
    file.write([Buffer.from('abc')], 0)
    file.syncNow()
    disk.replaceFile('/state', Buffer.from('x'))
    const bytes = Buffer.alloc(3)
    file.read(bytes, 0)
    expect(blockingDelaysMs).toEqual([50, 50, 50])
    expect(String(bytes)).toBe('abc')
    expect([disk.exists('/log'), file.sizeBytes(), disk.list('/').length]).toEqual([true, 3, 2])
  })

  it('does not block the thread during an asynchronous flush', async () => {
    const { disk, setLatency, blockingDelaysMs, clock } = setUpSlowDisk()
    setLatency(50)
    const file = disk.open('/log', { create: true })
    let isSynced = false
    const syncPromise = file.sync().then(() => (isSynced = true))
    await Promise.resolve()
    expect(isSynced).toBe(false)
    clock.advance(50)
    await syncPromise
    expect(blockingDelaysMs).toEqual([])
  })

  it('stops the delays when the latency is set to 0', () => {
    const { disk, setLatency, blockingDelaysMs } = setUpSlowDisk()
    const file = disk.open('/log', { create: true })
    setLatency(50)
    setLatency(0)
    file.write([Buffer.from('abc')], 0)
    expect(blockingDelaysMs).toEqual([])
  })
})
