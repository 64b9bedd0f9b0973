import { expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import { MemoryNetwork } from '../../../testing/memory-network.ts'
import { DelayedNetwork, WINDOW_BYTES } from './delayed-network.ts'

const PORT = 9_000
const nextTurn = () => new Promise<void>((resolve) => setImmediate(resolve))

/** Connects to an echo server that is 50 ms away. */
async function connect() {
  const clock = new ManualClock()
  const network = new DelayedNetwork(new MemoryNetwork(), clock)
  await network.listen({
    host: 'h',
    port: PORT,
    onConnection: (peer) =>
      peer.setHandler({
        onData: (chunk) => peer.write([Buffer.from(chunk)]),
        onDrain: () => {},
        onClose: () => {},
      }),
  })
  const connection = await network.connect({ host: 'h', port: PORT, timeoutMs: 1_000 })
  let text = ''
  connection.setHandler({
    onData: (chunk) => (text += String(chunk)),
    onDrain: () => {},
    onClose: () => (text += '.'),
  })
  network.setDelay([PORT], 50)
  const readAfter = async (durationMs: number) => {
    for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += 1) {
      clock.advance(1)
      await nextTurn()
    }
    return text
  }
  return { network, connection, readAfter, write: (data: string) => connection.write([Buffer.from(data)]) }
}

it('delays each direction, and only for the given ports', async () => {
  const { network, write, readAfter } = await connect()
  write('a')
  expect(await readAfter(99)).toBe('')
  expect(await readAfter(1)).toBe('a')
  network.setDelay([PORT + 1], 50)
  write('b')
  expect(await readAfter(1)).toBe('ab')
})

it('keeps the order of the bytes and the close when the delay ends', async () => {
  const { network, connection, write, readAfter } = await connect()
  write('a')
  await readAfter(60)
  network.setDelay([], 0)
  write('b')
  expect(await readAfter(1)).toBe('')
  connection.close()
  expect(await readAfter(50)).toBe('ab.')
})

it('holds bytes in flight while the connection is paused, and drops them when it is destroyed', async () => {
  const { connection, write, readAfter } = await connect()
  write('a')
  await readAfter(60)
  connection.pause()
  expect(await readAfter(100)).toBe('')
  connection.resume()
  write('b')
  expect(await readAfter(60)).toBe('a')
  connection.destroy()
  expect(await readAfter(100)).toBe('a.')
})

it('asks the writer to wait when the window is full', async () => {
  const { connection, write } = await connect()
  expect(write('a')).toBe(true)
  expect(connection.write([Buffer.alloc(WINDOW_BYTES)])).toBe(false)
})
