import { describe, expect, it } from 'vitest'
import { SLICE_MS } from '../../base/background-work.ts'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import type { ConnectionHandler, NetworkConnection } from '../../base/runtime/network.ts'
import { withLengthPrefix } from '../../protocol/frame.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { BufferPool } from '../../protocol/values/buffer-pool.ts'
import { type Response, ServerConnection } from './server-connection.ts'

/** A connection whose client reads bytes only when the test calls `flush`. */
class ManualConnection implements NetworkConnection {
  readonly remoteHost = '10.0.0.1'
  readonly remotePort = 4242
  readonly peerName = null
  readonly localPort = 9092
  queuedBytes = 0
  isPaused = false
  readonly writtenChunks: string[] = []
  handler: ConnectionHandler | null = null
  #flushCallbacks: (() => void)[] = []

  setHandler(handler: ConnectionHandler): void {
    this.handler = handler
  }

  write(chunks: readonly Uint8Array[], onFlushed?: () => void): boolean {
    this.writtenChunks.push(Buffer.concat(chunks).toString())
    if (onFlushed !== undefined) this.#flushCallbacks.push(onFlushed)
    return true
  }

  /** Simulates the operating system accepting all written bytes. */
  flush(): void {
    const callbacks = this.#flushCallbacks
    this.#flushCallbacks = []
    for (const flush of callbacks) flush()
  }

  cork(): void {}
  uncork(): void {}
  pause(): void {
    this.isPaused = true
  }
  resume(): void {
    this.isPaused = false
  }
  close(): void {
    this.destroy()
  }
  destroy(): void {
    this.flush()
    this.handler?.onClose(null)
  }
}

/**
 * Opens a connection. The test sends the responses with `respond`. Requests that start with `p` can be
 * pipelined.
 */
function openConnection(msPerRequest = 0) {
  const peer = new ManualConnection()
  const pendingResponses = new Map<string, ReturnType<typeof Promise.withResolvers<Response>>>()
  const sentResponses: string[] = []
  const buffers = new BufferPool()
  const clock = new ManualClock()
  const connection = new ServerConnection({
    id: 1,
    connection: peer,
    clock,
    logger: silentLogger,
    maxRequestBytes: 100_000,
    buffers,
    counters: { bytesIn: 0, bytesOut: 0, requests: 0 },
    onClose: () => {},
    processor: {
      isPipelined: (frame) => frame.toString().startsWith('p'),
      process: (frame) => {
        if (msPerRequest > 0) clock.advance(msPerRequest)
        const respond = Promise.withResolvers<Response>()
        pendingResponses.set(frame.toString(), respond)
        return respond.promise
      },
    },
  })
  return {
    peer,
    connection,
    clock,
    buffers,
    sentResponses,
    startedRequests: () => [...pendingResponses.keys()],
    sendRequests: (...names: string[]) =>
      peer.handler?.onData(Buffer.concat(names.flatMap((name) => withLengthPrefix([Buffer.from(name)])))),
    /** Sends a request in several chunks. */
    sendInChunks: (name: string) => {
      const bytes = Buffer.concat(withLengthPrefix([Buffer.from(name)]))
      peer.handler?.onData(bytes.subarray(0, 10_000))
      peer.handler?.onData(bytes.subarray(10_000))
    },
    respond: async (name: string, chunks: readonly Uint8Array[] | null = [Buffer.from(name)]) => {
      pendingResponses.get(name)?.resolve({ chunks, onSent: () => sentResponses.push(name) })
      await Promise.resolve()
      await Promise.resolve()
    },
    fail: async (name: string) => {
      pendingResponses.get(name)?.reject(new KafkaError('INVALID_REQUEST'))
      await Promise.resolve()
      await Promise.resolve()
    },
  }
}

describe('ServerConnection', () => {
  it('sends responses in the order of the requests, even if a later request completes first', async () => {
    const { peer, sendRequests, respond } = openConnection()
    sendRequests('p1', 'p2', 'p3')
    await respond('p3')
    await respond('p2')
    expect(peer.writtenChunks).toEqual([])
    await respond('p1')
    expect(peer.writtenChunks).toEqual(['p1', 'p2', 'p3'])
  })

  it('starts a request that cannot be pipelined only after all earlier requests have responses', async () => {
    const { startedRequests, sendRequests, respond } = openConnection()
    sendRequests('p1', 'fetch', 'p2')
    expect(startedRequests()).toEqual(['p1'])
    await respond('p1')
    expect(startedRequests()).toEqual(['p1', 'fetch'])
    await respond('fetch')
    expect(startedRequests()).toEqual(['p1', 'fetch', 'p2'])
  })

  it('calls onSent only after the operating system has accepted the response', async () => {
    const { peer, sentResponses, sendRequests, respond } = openConnection()
    sendRequests('fetch')
    await respond('fetch')
    expect(sentResponses).toEqual([])
    peer.flush()
    expect(sentResponses).toEqual(['fetch'])
  })

  it('calls onSent immediately for a request without a response', async () => {
    const { peer, sentResponses, sendRequests, respond } = openConnection()
    sendRequests('p1')
    await respond('p1', null)
    expect(sentResponses).toEqual(['p1'])
    expect(peer.writtenChunks).toEqual([])
  })

  it('calls onSent once for a response that is still queued when the connection closes', async () => {
    const { peer, sentResponses, sendRequests, respond } = openConnection()
    sendRequests('p1', 'p2', 'p3')
    await respond('p2')
    peer.destroy()
    expect(sentResponses).toEqual(['p2'])
    await respond('p1')
    await respond('p3')
    expect(sentResponses).toEqual(['p2', 'p1', 'p3'])
    expect(peer.writtenChunks).toEqual([])
  })

  it('calls onSent for responses that are queued behind a rejected request', async () => {
    const { sentResponses, sendRequests, respond, fail } = openConnection()
    sendRequests('p1', 'p2')
    await respond('p2')
    await fail('p1')
    expect(sentResponses).toEqual(['p2'])
  })

  it('starts no requests while the client is not reading responses, and resumes when the client reads again', () => {
    const { peer, startedRequests, sendRequests } = openConnection()
    peer.queuedBytes = 65 * 1024 * 1024
    sendRequests('fetch')
    expect(startedRequests()).toEqual([])
    expect(peer.isPaused).toBe(true)
    peer.queuedBytes = 0
    peer.handler?.onDrain()
    expect(startedRequests()).toEqual(['fetch'])
    expect(peer.isPaused).toBe(false)
  })

  it('sends the response to a throttled client immediately, and starts its next request after the throttle time', async () => {
    const { peer, connection, clock, startedRequests, sendRequests, respond } = openConnection()
    sendRequests('fetch', 'p1')
    connection.mute(500)
    await respond('fetch')
    expect(peer.writtenChunks).toEqual(['fetch'])
    sendRequests('p2')
    clock.advance(499)
    expect(startedRequests()).toEqual(['fetch'])
    clock.advance(1)
    expect(startedRequests()).toEqual(['fetch', 'p1', 'p2'])
  })

  it('releases the buffer of a large request after the response if the request is pipelined, and immediately otherwise', async () => {
    const { buffers, sendInChunks, respond, startedRequests } = openConnection()
    const pipelinedRequest = 'p'.repeat(50_000)
    const otherRequest = 'o'.repeat(50_000)
    sendInChunks(pipelinedRequest)
    expect(buffers.openLeaseCount).toBe(1)
    await respond(pipelinedRequest)
    expect(buffers.openLeaseCount).toBe(0)
    sendInChunks(otherRequest)
    expect(startedRequests()).toEqual([pipelinedRequest, otherRequest])
    expect(buffers).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
  })

  it('releases the buffers of waiting, rejected and incomplete requests when the connection closes', async () => {
    const { peer, buffers, sendInChunks, fail } = openConnection()
    sendInChunks('x'.repeat(40_000))
    sendInChunks('p'.repeat(40_000))
    sendInChunks('p'.repeat(30_000))
    peer.handler?.onData(Buffer.concat(withLengthPrefix([Buffer.alloc(60_000)])).subarray(0, 50_000))
    expect(buffers.openLeaseCount).toBe(3)
    peer.destroy()
    expect(buffers).toMatchObject({ openLeaseCount: 0, leasedBytes: 0 })
    const failingConnection = openConnection()
    failingConnection.sendInChunks('p'.repeat(20_000))
    await failingConnection.fail('p'.repeat(20_000))
    expect(failingConnection.buffers.openLeaseCount).toBe(0)
    await fail('x'.repeat(40_000))
  })
})

it('resumes processing requests after the throttle time, even if the timer fires early', () => {
  const { connection, clock, sendRequests, startedRequests } = openConnection()
  const after = clock.after.bind(clock)
  clock.after = (delayMs, task) => after(delayMs - 1, task)
  connection.mute(100)
  sendRequests('a')
  expect(startedRequests()).toEqual([])
  clock.advance(100)
  expect(startedRequests()).toEqual(['a'])
})

it('gives way to other connections when its requests have used a time slice', async () => {
  const { sendRequests, respond, startedRequests, clock } = openConnection(SLICE_MS / 2)
  sendRequests('a', 'b', 'c')
  await respond('a')
  await respond('b')
  expect(startedRequests()).toEqual(['a', 'b'])
  clock.advance(0)
  expect(startedRequests()).toEqual(['a', 'b', 'c'])
})
