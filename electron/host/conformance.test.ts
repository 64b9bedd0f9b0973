/** Tests that RPC calls and streams behave the same over the in-memory, MessagePort and WebSocket transports. */
import { MessageChannel } from 'node:worker_threads'
import { afterEach, describe, expect, it } from 'vitest'
import WebSocket from 'ws'
import { z } from 'zod'
import { silentLogger } from '#broker/base/logger'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { type ClientHandle, createClient } from '#contract/client'
import { type Implements, mutation, query, stream } from '#contract/define'
import { STREAM_CREDIT, type Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'
import { openHttpHost } from './http-host.ts'
import { createMemoryTransportPair } from './memory-transport.ts'
import { createMessagePortTransport, type PortLike } from './message-port-transport.ts'
import { serveTransport } from './rpc-server.ts'

const contract = {
  numbers: {
    double: query({
      doc: 'Doubles.',
      input: z.object({ value: z.number() }),
      output: z.number(),
    }),
    fail: mutation({
      doc: 'Fails.',
      effect: 'local-setting',
      input: z.object({}),
      output: z.object({}),
    }),
    crash: query({ doc: 'Crashes.', input: z.object({}), output: z.object({}) }),
    wrongShape: query({
      doc: 'Returns a result of the wrong type.',
      input: z.object({}),
      output: z.number(),
    }),
    wait: query({ doc: 'Waits until cancelled.', input: z.object({}), output: z.object({}) }),
    count: stream({ doc: 'Counts.', input: z.object({ to: z.number() }), item: z.number() }),
    countThenFail: stream({
      doc: 'Sends one item and then fails.',
      input: z.object({}),
      item: z.number(),
    }),
  },
} as const

class ServiceCounters {
  producedCount = 0
  cancelledCount = 0
  finishedCount = 0
}

function createServices(counters: ServiceCounters): Implements<typeof contract> {
  return {
    numbers: {
      double: async ({ value }) => value * 2,
      fail: async () => {
        throw new AppError('not-found', 'It does not exist.', { isRetriable: true, detail: { name: 'x' } })
      },
      crash: async () => {
        throw new TypeError('secret detail')
      },
      // This result is invalid on purpose, because the declared output is a number.
      wrongShape: (async () => 'no number') as unknown as () => Promise<number>,
      wait: (_input, { signal }) =>
        new Promise((_resolve, reject) => {
          signal.addEventListener('abort', () => {
            counters.cancelledCount += 1
            reject(signal.reason)
          })
        }),
      async *count({ to }, { signal }) {
        try {
          for (let value = 1; value <= to && !signal.aborted; value += 1) {
            counters.producedCount += 1
            yield value
          }
        } finally {
          counters.finishedCount += 1
        }
      },
      async *countThenFail() {
        yield 1
        throw new AppError('timeout', 'Too late.')
      },
    },
  }
}

interface TestHost {
  readonly handle: ClientHandle<typeof contract>
  readonly counters: ServiceCounters
  readonly close: () => Promise<void>
}

const logger = silentLogger

async function connectInMemory(): Promise<TestHost> {
  const counters = new ServiceCounters()
  const [clientTransport, hostTransport] = createMemoryTransportPair()
  serveTransport(hostTransport, { contract, services: createServices(counters), logger })
  return {
    handle: createClient(contract, clientTransport),
    counters,
    close: async () => clientTransport.close(),
  }
}

async function connectOverMessagePort(): Promise<TestHost> {
  const counters = new ServiceCounters()
  const { port1, port2 } = new MessageChannel()
  const identity = (value: unknown) => value
  serveTransport(createMessagePortTransport(port1 satisfies PortLike, identity), {
    contract,
    services: createServices(counters),
    logger,
  })
  const handle = createClient(contract, createMessagePortTransport(port2 satisfies PortLike, identity))
  return { handle, counters, close: async () => port2.close() }
}

async function connectOverWebSocket(): Promise<TestHost> {
  const counters = new ServiceCounters()
  const staticDirectory = createTemporaryFolder()
  const host = await openHttpHost({
    port: 0,
    staticDirectory,
    contract,
    services: createServices(counters),
    logger,
  })
  const socket = new WebSocket(`ws://127.0.0.1:${host.port}/rpc`, [`loupe.${host.token}`], {
    origin: `http://127.0.0.1:${host.port}`,
  })
  await new Promise((resolve, reject) => {
    socket.once('open', resolve)
    socket.once('error', reject)
  })
  const transport: Transport = {
    send: (message) => socket.send(JSON.stringify(message)),
    // The cast is safe, because each text frame arrives as a single Buffer.
    onMessage: (listener) =>
      socket.on('message', (data) => listener(JSON.parse((data as Buffer).toString()))),
    onClose: (listener) => socket.on('close', listener),
    close: () => socket.close(),
  }
  return { handle: createClient(contract, transport), counters, close: () => host.close() }
}

describe.each([
  ['memory', connectInMemory],
  ['MessagePort', connectOverMessagePort],
  ['WebSocket', connectOverWebSocket],
])('the contract over %s', (_name, openTransport) => {
  let testHost: TestHost | null = null
  const connect = async () => {
    testHost = await openTransport()
    return testHost
  }
  afterEach(async () => {
    await testHost?.close()
    testHost = null
  })

  it('returns the result of a call', async () => {
    const { handle } = await connect()
    await expect(handle.client.numbers.double({ value: 21 })).resolves.toBe(42)
  })

  it('returns the correct result for each of many parallel calls', async () => {
    const { handle } = await connect()
    const values = Array.from({ length: 50 }, (_, index) => index)
    const results = await Promise.all(values.map((value) => handle.client.numbers.double({ value })))
    expect(results).toEqual(values.map((value) => value * 2))
  })

  it('sends an error with the code, the message and the detail', async () => {
    const { handle } = await connect()
    const error = await handle.client.numbers.fail({}).catch((reason: unknown) => reason)
    expect(error).toBeInstanceOf(AppError)
    expect(error).toMatchObject({ code: 'not-found', message: 'It does not exist.', isRetriable: true })
    expect(error).toMatchObject({ detail: { name: 'x' } })
  })

  it('reports an unexpected error as `internal`, without its message', async () => {
    const { handle } = await connect()
    const error = await handle.client.numbers.crash({}).catch((reason: unknown) => reason)
    expect(error).toMatchObject({ code: 'internal' })
    expect(String(error)).not.toContain('secret detail')
  })

  it('rejects input that does not match the schema', async () => {
    const { handle } = await connect()
    // A different version of the UI might send this input.
    const call = handle.client.numbers.double({ value: 'two' as unknown as number })
    await expect(call).rejects.toMatchObject({ code: 'invalid-input', detail: { path: 'value' } })
  })

  it('fails with `internal` if a result does not match the schema', async () => {
    const { handle } = await connect()
    await expect(handle.client.numbers.wrongShape({})).rejects.toMatchObject({ code: 'internal' })
  })

  it('aborts the signal of the service method when the client cancels a call', async () => {
    const { handle, counters } = await connect()
    const abortController = new AbortController()
    const call = handle.client.numbers.wait({}, abortController)
    await handle.client.numbers.double({ value: 1 }) // ensures that the `wait` call has reached the host
    abortController.abort()
    await expect(call).rejects.toMatchObject({ code: 'cancelled' })
    await expect.poll(() => counters.cancelledCount).toBe(1)
  })

  it('streams all items in order, even if there are more items than the initial credit allows', async () => {
    const { handle } = await connect()
    const items: number[] = []
    for await (const item of handle.client.numbers.count({ to: STREAM_CREDIT * 5 })) items.push(item)
    expect(items).toEqual(Array.from({ length: STREAM_CREDIT * 5 }, (_, index) => index + 1))
  })

  it('pauses a stream while the client does not read its items', async () => {
    const { handle, counters } = await connect()
    const stream = handle.client.numbers.count({ to: 1_000_000 })[Symbol.asyncIterator]()
    await stream.next()
    await handle.client.numbers.double({ value: 1 })
    expect(counters.producedCount).toBeLessThanOrEqual(STREAM_CREDIT + 2)
    await stream.return?.(undefined)
    await expect.poll(() => counters.finishedCount).toBe(1)
  })

  it('delivers the items that a stream produced before it failed, and then throws the error', async () => {
    const { handle } = await connect()
    const items: number[] = []
    const consume = async () => {
      for await (const item of handle.client.numbers.countThenFail({})) items.push(item)
    }
    await expect(consume()).rejects.toMatchObject({ code: 'timeout' })
    expect(items).toEqual([1])
  })

  it('rejects pending calls when the transport closes', async () => {
    const { handle, counters } = await connect()
    const call = handle.client.numbers.wait({})
    const expectedRejection = expect(call).rejects.toMatchObject({ code: 'disconnected' })
    await handle.client.numbers.double({ value: 1 })
    handle.close()
    await expectedRejection
    await expect.poll(() => counters.cancelledCount).toBe(1)
    await expect(handle.client.numbers.double({ value: 1 })).rejects.toMatchObject({ code: 'disconnected' })
  })
})
