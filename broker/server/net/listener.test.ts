import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import { silentLogger } from '../../base/logger.ts'
import type { NetworkConnection } from '../../base/runtime/network.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { MemoryNetwork } from '../../testing/memory-network.ts'
import { type ConnectionLimits, Listener } from './listener.ts'
import type { FrameProcessor, Response } from './server-connection.ts'

/**
 * A request processor for tests. A test completes a request by calling `respond`. Requests that start with `p` can be
 * pipelined.
 */
class ManualProcessor implements FrameProcessor {
  readonly startedRequests: string[] = []
  readonly #responders = new Map<string, (response: Response | Error) => void>()

  isPipelined(frame: Buffer): boolean {
    return frame.toString('latin1', 0, 1) === 'p'
  }

  process(frame: Buffer): Response | Promise<Response> {
    const name = frame.toString('latin1')
    this.startedRequests.push(name)
    if (name === 'bad' || name === 'pbad') throw new KafkaError('INVALID_REQUEST')
    if (name.startsWith('now')) return createResponse(name)
    return new Promise((resolve, reject) => {
      this.#responders.set(name, (response) =>
        response instanceof Error ? reject(response) : resolve(response),
      )
    })
  }

  respond(name: string, response: Response | Error = createResponse(name)): void {
    this.#responders.get(name)?.(response)
  }
}

function createResponse(name: string): Response {
  return { chunks: [Buffer.from(`<${name}>`)], onSent: null }
}

const flushMicrotasks = async () => {
  for (let index = 0; index < 20; index += 1) await Promise.resolve()
}

async function startListenerWithClient(options: Partial<ConnectionLimits> = {}) {
  const limits = {
    maxConnections: 10,
    maxConnectionsPerIp: 10,
    ...options,
    maxConnectionsPerIpOverrides: new Map<string, number>(),
  }
  const network = new MemoryNetwork()
  const clock = new ManualClock()
  const processor = new ManualProcessor()
  const listener = new Listener({ network, clock }, silentLogger, {
    host: 'here',
    port: 0,
    maxRequestBytes: 1_000,
    maxIdleMs: 60_000,
    limits: () => limits,
    processor,
  })
  const port = await listener.open()
  const connectClient = async () => {
    const client: NetworkConnection = await network.connect({ host: 'here', port })
    const state = { received: '', isClosed: false }
    client.setHandler({
      onData: (chunk) => (state.received += chunk.toString('latin1')),
      onDrain: () => {},
      onClose: () => (state.isClosed = true),
    })
    const send = async (...frames: string[]) => {
      client.write([Buffer.concat(frames.flatMap((body) => [lengthPrefixOf(body), Buffer.from(body)]))])
      await flushMicrotasks()
    }
    return { client, state, send }
  }
  return { listener, limits, clock, processor, connectClient, ...(await connectClient()) }
}

function lengthPrefixOf(body: string): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(body.length)
  return length
}

describe('Listener with one client', () => {
  it('waits for the responses to all earlier requests before it starts a request that cannot be pipelined', async () => {
    const { processor, state, send } = await startListenerWithClient()
    await send('p1', 'other', 'p2')
    expect(processor.startedRequests).toEqual(['p1'])
    processor.respond('p1')
    await flushMicrotasks()
    expect(processor.startedRequests).toEqual(['p1', 'other'])
    processor.respond('other')
    await flushMicrotasks()
    processor.respond('p2', { chunks: null, onSent: null })
    await flushMicrotasks()
    expect(state.received).toBe('<p1><other>')
  })

  it('closes the connection after an oversized frame or a rejected request', async () => {
    const client = await startListenerWithClient()
    await client.send('x'.repeat(1_001))
    expect([client.state.isClosed, client.processor.startedRequests]).toEqual([true, []])
    const rejectedClient = await startListenerWithClient()
    await rejectedClient.send('bad')
    expect(rejectedClient.state.isClosed).toBe(true)
    const failedClient = await startListenerWithClient()
    await failedClient.send('p1')
    failedClient.processor.respond('p1', new KafkaError('INVALID_REQUEST'))
    await flushMicrotasks()
    expect(failedClient.state.isClosed).toBe(true)
    expect(failedClient.listener.connectionCount).toBe(0)
  })

  it('starts no further requests after a rejected request', async () => {
    const { processor, state, send } = await startListenerWithClient()
    await send('bad', 'now1', 'now2')
    expect([processor.startedRequests, state]).toEqual([['bad'], { received: '', isClosed: true }])
  })

  it('starts no pipelined requests after a rejected request', async () => {
    const { state, processor, send } = await startListenerWithClient()
    await send('pbad', 'p1', 'p2')
    expect([processor.startedRequests, state.isClosed]).toEqual([['pbad'], true])
  })

  it('accepts any number of small frames in one packet', async () => {
    const { state, send } = await startListenerWithClient()
    const names = Array.from({ length: 1_000 }, (_, index) => `now${index}`)
    await send(...names)
    expect(state.received).toBe(names.map((name) => `<${name}>`).join(''))
  })

  it('removes the connection of a client that has disconnected', async () => {
    const { listener, client, send } = await startListenerWithClient()
    await send('p1')
    expect(listener.connectionCount).toBe(1)
    client.destroy()
    await flushMicrotasks()
    expect(listener.connectionCount).toBe(0)
  })
})

describe('Listener', () => {
  it('closes idle connections, but not a connection that is waiting for a response', async () => {
    const { listener, clock, processor, state, send, connectClient } = await startListenerWithClient()
    const client = await connectClient()
    await send('p1')
    clock.advance(80_000)
    await flushMicrotasks()
    expect([state.isClosed, client.state.isClosed, listener.connectionCount]).toEqual([false, true, 1])
    processor.respond('p1')
    await flushMicrotasks()
    expect(state.received).toBe('<p1>')
  })

  it('rejects connections above max.connections', async () => {
    const { listener, connectClient } = await startListenerWithClient({ maxConnections: 2 })
    const secondClient = await connectClient()
    const thirdClient = await connectClient()
    await flushMicrotasks()
    expect([secondClient.state.isClosed, thirdClient.state.isClosed, listener.connectionCount]).toEqual([
      false,
      true,
      2,
    ])
  })

  it('rejects connections above max.connections.per.ip, and applies a changed limit', async () => {
    const { listener, limits, state, client, connectClient } = await startListenerWithClient({
      maxConnectionsPerIp: 1,
    })
    const rejectedClient = await connectClient()
    await flushMicrotasks()
    expect([state.isClosed, rejectedClient.state.isClosed, listener.connectionCount]).toEqual([
      false,
      true,
      1,
    ])
    client.destroy()
    await flushMicrotasks()
    const replacementClient = await connectClient()
    limits.maxConnectionsPerIpOverrides.set('127.0.0.1', 2)
    const secondClient = await connectClient()
    const thirdClient = await connectClient()
    await flushMicrotasks()
    expect([replacementClient, secondClient, thirdClient].map((client) => client.state.isClosed)).toEqual([
      false,
      false,
      true,
    ])
  })

  it('closes all connections when the listener is closed', async () => {
    const { listener, state, connectClient } = await startListenerWithClient()
    const client = await connectClient()
    await listener.close()
    await flushMicrotasks()
    expect([state.isClosed, client.state.isClosed]).toEqual([true, true])
  })
})
