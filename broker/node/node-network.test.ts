import { describe, expect, it } from 'vitest'
import { BufferPool } from '../base/buffer-pool.ts'
import { deferred } from '../base/deferred.ts'
import type { NetworkConnection } from '../base/network.ts'
import { MIB } from '../base/units.ts'
import { WAIT_TIMEOUT_MS } from '../testing/time-limits.ts'
import { FrameAssembler, withLengthPrefix } from '../wire/frame.ts'
import { tcpNetwork } from './node-network.ts'

/** More bytes than the operating system can buffer for a client that is not reading. */
const LARGER_THAN_SYSTEM_BUFFERS = 64 * MIB

const nextEventLoopTurn = () => new Promise<void>((resolve) => void setImmediate(resolve))

const waitUntil = (condition: () => boolean) => expect.poll(condition).toBe(true)

/** Opens a TCP connection and returns both ends. The client is paused, so it reads nothing until `resume` is called. */
async function openConnectionPair() {
  const acceptedConnection = deferred<NetworkConnection>()
  const listener = await tcpNetwork.listen({
    host: '127.0.0.1',
    port: 0,
    onConnection: acceptedConnection.resolve,
  })
  const client = await tcpNetwork.connect({
    host: '127.0.0.1',
    port: listener.port,
    timeoutMs: WAIT_TIMEOUT_MS,
  })
  let receivedBytes = 0
  client.setHandler({
    onData: (chunk) => void (receivedBytes += chunk.length),
    onDrain: () => {},
    onClose: () => {},
  })
  client.pause()
  const server = await acceptedConnection.promise
  let isClosed = false
  server.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => void (isClosed = true) })
  return {
    client,
    server,
    receivedByteCount: () => receivedBytes,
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
    await using pair = await openConnectionPair()
    let flushCount = 0
    pair.server.write(
      [Buffer.alloc(4), Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS)],
      () => void (flushCount += 1),
    )
    for (let count = 0; count < 50; count += 1) await nextEventLoopTurn()
    expect(flushCount).toBe(0)
    expect(pair.server.queuedBytes).toBeGreaterThan(0)
    pair.client.resume()
    await waitUntil(() => flushCount > 0 && pair.receivedByteCount() === LARGER_THAN_SYSTEM_BUFFERS + 4)
    expect([flushCount, pair.server.queuedBytes]).toEqual([1, 0])
  })

  it('calls onFlushed once for each write, including queued writes, when the connection is destroyed', async () => {
    await using pair = await openConnectionPair()
    const flushedIndexes: number[] = []
    for (const index of [0, 1, 2]) {
      pair.server.write(
        [Buffer.alloc(4), Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS / 2)],
        () => void flushedIndexes.push(index),
      )
    }
    await nextEventLoopTurn()
    pair.server.destroy()
    await waitUntil(() => pair.isClosed() && flushedIndexes.length === 3)
    expect(flushedIndexes.toSorted((a, b) => a - b)).toEqual([0, 1, 2])
  })

  it('calls onFlushed for a write to a disconnected client', async () => {
    await using pair = await openConnectionPair()
    let flushCount = 0
    pair.client.destroy()
    pair.server.write([Buffer.alloc(LARGER_THAN_SYSTEM_BUFFERS)], () => void (flushCount += 1))
    await waitUntil(() => flushCount > 0 && pair.isClosed())
    expect(flushCount).toBe(1)
  })

  it('calls onFlushed for a write to a closed connection, but only after write has returned', async () => {
    await using pair = await openConnectionPair()
    pair.server.destroy()
    await waitUntil(pair.isClosed)
    let flushCount = 0
    pair.server.write([Buffer.alloc(4)], () => void (flushCount += 1))
    expect(flushCount).toBe(0)
    await waitUntil(() => flushCount > 0)
    expect(flushCount).toBe(1)
  })
})

describe('TCP connection: reuse of read buffers', () => {
  it('uses one read buffer for all accepted connections', async () => {
    const readBuffers = new Set<unknown>()
    let receivedBytes = 0
    const listener = await tcpNetwork.listen({
      host: '127.0.0.1',
      port: 0,
      onConnection: (connection) =>
        connection.setHandler({
          onData: (chunk) => {
            readBuffers.add(chunk.buffer)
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
        timeoutMs: WAIT_TIMEOUT_MS,
      })
      client.write([Buffer.alloc(100)])
      await waitUntil(() => receivedBytes === 100 * count)
      client.close()
    }
    expect(readBuffers.size).toBe(1)
    await listener.close()
  })

  it('receives every frame and the close event, even if reading is paused after each chunk', async () => {
    const acceptedConnection = deferred<NetworkConnection>()
    const listener = await tcpNetwork.listen({
      host: '127.0.0.1',
      port: 0,
      onConnection: acceptedConnection.resolve,
    })
    const client = await tcpNetwork.connect({
      host: '127.0.0.1',
      port: listener.port,
      timeoutMs: WAIT_TIMEOUT_MS,
      reusesMemory: true,
    })
    const pool = new BufferPool()
    const assembler = new FrameAssembler({ maxFrameBytes: 8 * MIB, pool })
    const bodies = [3, 200_000, 0, 5 * MIB, 70_000, 1].map((size, index) => Buffer.alloc(size, index + 1))
    let count = 0
    let isClosed = false
    client.setHandler({
      getReadBuffer: () => assembler.freeSpace,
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
    const server = await acceptedConnection.promise
    server.setHandler({ onData: () => {}, onDrain: () => {}, onClose: () => {} })
    for (const body of bodies) server.write(withLengthPrefix([body]))
    await waitUntil(() => count === bodies.length)
    expect(count).toBe(bodies.length)
    expect(pool).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
    server.close()
    await waitUntil(() => isClosed)
    expect(isClosed).toBe(true)
    await listener.close()
  })
})
