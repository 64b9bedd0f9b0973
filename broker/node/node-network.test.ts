import { describe, expect, it } from 'vitest'
import { BufferPool } from '../base/buffer-pool.ts'
import { deferred } from '../base/deferred.ts'
import type { NetworkConnection } from '../base/network.ts'
import { MIB } from '../base/units.ts'
import { PATIENCE_MS } from '../testing/time-limits.ts'
import { FrameAssembler, frameOf } from '../wire/frame.ts'
import { tcpNetwork } from './node-network.ts'

/** The operating system cannot buffer this number of bytes for a client that does not read. */
const LARGER_THAN_SYSTEM_BUFFERS = 64 * MIB

const turn = () => new Promise<void>((resolve) => void setImmediate(resolve))

const until = (condition: () => boolean) => expect.poll(condition).toBe(true)

/** Opens a server connection and its client. The client does not read yet. */
async function openPair() {
  const accepted = deferred<NetworkConnection>()
  const listener = await tcpNetwork.listen({ host: '127.0.0.1', port: 0, onConnection: accepted.resolve })
  const client = await tcpNetwork.connect({ host: '127.0.0.1', port: listener.port, timeoutMs: PATIENCE_MS })
  let receivedBytes = 0
  client.handle({
    onData: (chunk) => void (receivedBytes += chunk.length),
    onDrain: () => {},
    onClose: () => {},
  })
  client.pause()
  const server = await accepted.promise
  let isClosed = false
  server.handle({ onData: () => {}, onDrain: () => {}, onClose: () => void (isClosed = true) })
  return {
    client,
    server,
    received: () => receivedBytes,
    isClosed: () => isClosed,
    async [Symbol.asyncDispose]() {
      server.destroy()
      client.destroy()
      await listener.close()
    },
  }
}

describe('TCP connection: write', () => {
  it('calls onFlushed once, when the operating system has accepted the last chunk', async () => {
    await using pair = await openPair()
    let flushes = 0
    pair.server.write([Buffer.alloc(4), Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS)], () => void (flushes += 1))
    for (let count = 0; count < 50; count += 1) await turn()
    expect(flushes).toBe(0)
    expect(pair.server.queuedBytes).toBeGreaterThan(0)
    pair.client.resume()
    await until(() => flushes > 0 && pair.received() === LARGER_THAN_SYSTEM_BUFFERS + 4)
    expect([flushes, pair.server.queuedBytes]).toEqual([1, 0])
  })

  it('calls onFlushed once for each write, including queued writes, when the connection is destroyed', async () => {
    await using pair = await openPair()
    const flushed: number[] = []
    for (const index of [0, 1, 2]) {
      pair.server.write(
        [Buffer.alloc(4), Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS / 2)],
        () => void flushed.push(index),
      )
    }
    await turn()
    pair.server.destroy()
    await until(() => pair.isClosed() && flushed.length === 3)
    expect(flushed.toSorted((a, b) => a - b)).toEqual([0, 1, 2])
  })

  it('calls onFlushed for a write to a disconnected client', async () => {
    await using pair = await openPair()
    let flushes = 0
    pair.client.destroy()
    pair.server.write([Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS)], () => void (flushes += 1))
    await until(() => flushes > 0 && pair.isClosed())
    expect(flushes).toBe(1)
  })

  it('calls onFlushed for a write to a closed connection, but only after write has returned', async () => {
    await using pair = await openPair()
    pair.server.destroy()
    await until(pair.isClosed)
    let flushes = 0
    pair.server.write([Buffer.alloc(4)], () => void (flushes += 1))
    expect(flushes).toBe(0)
    await until(() => flushes > 0)
    expect(flushes).toBe(1)
  })
})

describe('TCP connection: reused read memory', () => {
  it('reads all accepted connections into the same memory', async () => {
    const memory = new Set<unknown>()
    let receivedBytes = 0
    const listener = await tcpNetwork.listen({
      host: '127.0.0.1',
      port: 0,
      onConnection: (connection) =>
        connection.handle({
          onData: (chunk) => {
            memory.add(chunk.buffer)
            receivedBytes += chunk.length
          },
          onDrain: () => {},
          onClose: () => {},
        }),
    })
    for (let count = 1; count <= 3; count += 1) {
      const client = await tcpNetwork.connect({
        host: '127.0.0.1',
        port: listener.port,
        timeoutMs: PATIENCE_MS,
      })
      client.write([Buffer.alloc(100)])
      await until(() => receivedBytes === 100 * count)
      client.close()
    }
    expect(memory.size).toBe(1)
    await listener.close()
  })

  it('receives every frame, even after pauses, and the end of the connection', async () => {
    const accepted = deferred<NetworkConnection>()
    const listener = await tcpNetwork.listen({ host: '127.0.0.1', port: 0, onConnection: accepted.resolve })
    const client = await tcpNetwork.connect({
      host: '127.0.0.1',
      port: listener.port,
      timeoutMs: PATIENCE_MS,
      reusesMemory: true,
    })
    const pool = new BufferPool()
    const assembler = new FrameAssembler({ maxFrameBytes: 8 * MIB, pool })
    const bodies = [3, 200_000, 0, 5 * MIB, 70_000, 1].map((size, index) => Buffer.alloc(size, index + 1))
    let count = 0
    let isClosed = false
    client.handle({
      onSpace: () => assembler.space,
      onData: (chunk) => {
        assembler.push(chunk, (frame, release) => {
          expect(frame.equals(bodies[count] ?? Buffer.alloc(0))).toBe(true)
          count += 1
          release?.()
        })
        client.pause()
        setImmediate(() => client.resume())
      },
      onDrain: () => {},
      onClose: () => void (isClosed = true),
    })
    const server = await accepted.promise
    server.handle({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
    for (const body of bodies) server.write(frameOf([body]))
    await until(() => count === bodies.length)
    expect(count).toBe(bodies.length)
    expect(pool).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
    server.close()
    await until(() => isClosed)
    expect(isClosed).toBe(true)
    await listener.close()
  })
})
