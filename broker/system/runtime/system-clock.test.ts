import net from 'node:net'
import { Worker } from 'node:worker_threads'
import { describe, expect, it } from 'vitest'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { systemClock } from './system-clock.ts'

/** Blocks the event loop, like a long computation or an overloaded machine. */
function blockThread(ms: number): void {
  const endMs = performance.now() + ms
  while (performance.now() < endMs);
}

/**
 * Source code of a worker thread with a TCP server. When the server receives data, it replies with one byte and then
 * sets `flag`.
 */
const PEER_WORKER_SOURCE = `
const net = require('node:net')
const { parentPort, workerData: flag } = require('node:worker_threads')
const answer = (socket) => socket.write('b', () => {
  Atomics.store(flag, 0, 1)
  Atomics.notify(flag, 0)
})
const server = net.createServer((socket) => socket.on('data', () => answer(socket)))
server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port))
`

describe('systemClock after the thread was blocked', () => {
  it.each(['after', 'every'] as const)(
    'processes received data before overdue timers (%s)',
    async (timerMethod) => {
      const flag = new Int32Array(new SharedArrayBuffer(4))
      const peer = new Worker(PEER_WORKER_SOURCE, { eval: true, workerData: flag })
      const port = await new Promise<number>((resolve) => peer.once('message', resolve))
      const socket = net.connect(port, '127.0.0.1')
      await new Promise<void>((resolve) => socket.once('connect', () => resolve()))
      const eventOrder: string[] = []
      socket.on('data', () => eventOrder.push('byte'))
      await new Promise<void>((resolve) => void socket.write('a', () => resolve()))
      const cancel = systemClock[timerMethod](20, () => eventOrder.push('timer'))
      Atomics.wait(flag, 0, 0, WAIT_TIMEOUT_MS)
      blockThread(100)
      await expect.poll(() => eventOrder.length).toBeGreaterThan(1)
      cancel()
      expect(eventOrder.slice(0, 2)).toEqual(['byte', 'timer'])
      socket.destroy()
      await peer.terminate()
    },
  )

  it('does not run an overdue task that is cancelled just before it would run', async () => {
    let runCount = 0
    const cancelFunctions: (() => void)[] = []
    // The first task cancels the second task, which is also overdue.
    cancelFunctions.push(systemClock.after(5, () => cancelFunctions[1]?.()))
    cancelFunctions.push(systemClock.after(6, () => (runCount += 1)))
    blockThread(80)
    await new Promise((resolve) => setTimeout(resolve, 40))
    expect(runCount).toBe(0)
  })

  it('runs timers with the same due time in the order of their creation', async () => {
    const eventOrder: number[] = []
    for (const index of [1, 2, 3]) systemClock.after(5, () => eventOrder.push(index))
    blockThread(80)
    await expect.poll(() => eventOrder).toEqual([1, 2, 3])
  })
})

describe('systemClock.after without a delay', () => {
  it('runs a task in the next turn of the event loop, unless the task is cancelled', async () => {
    const eventOrder: string[] = []
    systemClock.after(1, () => eventOrder.push('timer'))
    systemClock.after(0, () => eventOrder.push('task'))
    systemClock.after(0, () => eventOrder.push('cancelled'))()
    eventOrder.push('now')
    await expect.poll(() => eventOrder.length).toBe(3)
    expect(eventOrder[0]).toBe('now')
    expect(eventOrder).not.toContain('cancelled')
  })
})
