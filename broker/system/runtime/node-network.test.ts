import { createHash, randomBytes } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import type { NetworkConnection } from '../../base/runtime/network.ts'
import { MIB } from '../../base/units.ts'
import { FrameAssembler, withLengthPrefix } from '../../protocol/frame.ts'
import { BufferPool } from '../../protocol/values/buffer-pool.ts'
import { REQUIRES_SOCKET_DESCRIPTORS } from '../../testing/requirements.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'
import { MIN_DIRECT_WRITE_BYTES } from './direct-write.ts'
import { tcpNetwork } from './node-network.ts'

/** More bytes than the operating system can buffer for a client that is not reading. */
const LARGER_THAN_SYSTEM_BUFFERS = 64 * MIB

const nextEventLoopTurn = () => new Promise<void>((resolve) => void setImmediate(resolve))

const waitUntil = (condition: () => boolean) => expect.poll(condition).toBe(true)

/** Opens a TCP connection and returns both ends. The client is paused, so it reads nothing until `resume` is called. */
async function openConnectionPair() {
  const acceptedConnection = Promise.withResolvers<NetworkConnection>()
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
  const receivedHash = createHash('sha256')
  client.setHandler({
    onData: (chunk) => {
      receivedBytes += chunk.length
      receivedHash.update(chunk)
    },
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
    /** Resumes the client, and checks that it receives exactly these chunks. */
    async expectReceived(chunks: readonly Buffer[]) {
      const bytes = Buffer.concat(chunks)
      client.resume()
      await waitUntil(() => receivedBytes >= bytes.length)
      expect(receivedHash.digest('hex')).toBe(createHash('sha256').update(bytes).digest('hex'))
    },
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

  it.each([4, MIN_DIRECT_WRITE_BYTES])(
    'calls onFlushed for a write of %i bytes to a closed connection, but only after write has returned',
    async (sizeBytes) => {
      await using pair = await openConnectionPair()
      pair.server.destroy()
      await waitUntil(pair.isClosed)
      let flushCount = 0
      pair.server.write([Buffer.alloc(sizeBytes)], () => void (flushCount += 1))
      expect(flushCount).toBe(0)
      await waitUntil(() => flushCount > 0)
      expect(flushCount).toBe(1)
    },
  )
})

describe('TCP connection: direct writes', () => {
  it('sends a large message before write returns', REQUIRES_SOCKET_DESCRIPTORS, async () => {
    await using pair = await openConnectionPair()
    const chunks = [randomBytes(4), randomBytes(MIN_DIRECT_WRITE_BYTES)]
    let flushCount = 0
    pair.server.cork()
    expect(pair.server.write(chunks, () => void (flushCount += 1))).toBe(true)
    expect([flushCount, pair.server.queuedBytes]).toEqual([1, 0])
    pair.server.uncork()
    await pair.expectReceived(chunks)
    expect(flushCount).toBe(1)
  })

  it('sends a large message after an earlier message that is still corked', async () => {
    await using pair = await openConnectionPair()
    const messages = [randomBytes(4), randomBytes(MIN_DIRECT_WRITE_BYTES), randomBytes(4)]
    pair.server.cork()
    for (const message of messages) pair.server.write([message])
    pair.server.uncork()
    await pair.expectReceived(messages)
  })

  it.each([1, 3, 2_000])(
    'sends every byte once and in order if the send buffer fills up, with %i chunks per message',
    async (chunkCount) => {
      await using pair = await openConnectionPair()
      const sentChunks: Buffer[] = []
      let pendingCount = 0
      const writeMessage = () => {
        const chunks = Array.from({ length: chunkCount }, (_, index) =>
          randomBytes(Math.ceil(MIB / chunkCount) + index),
        )
        sentChunks.push(...chunks)
        pendingCount += 1
        pair.server.write(chunks, () => void (pendingCount -= 1))
      }
      for (
        let count = 0;
        count < LARGER_THAN_SYSTEM_BUFFERS / MIB && pair.server.queuedBytes === 0;
        count += 1
      )
        writeMessage()
      expect(pair.server.queuedBytes).toBeGreaterThan(0)
      writeMessage()
      await pair.expectReceived(sentChunks)
      await waitUntil(() => pendingCount === 0)
    },
  )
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
    const acceptedConnection = Promise.withResolvers<NetworkConnection>()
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
