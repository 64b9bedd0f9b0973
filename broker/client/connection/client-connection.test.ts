import { setImmediate as nextTurn } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../base/clock.ts'
import type { NetworkConnection } from '../../base/runtime/network.ts'
import { decodeRequestHeader } from '../../protocol/decode-request-header.ts'
import { withLengthPrefix } from '../../protocol/frame.ts'
import { syncGroup } from '../../protocol/generated/sync-group.ts'
import { encodeResponseHeader } from '../../protocol/header.ts'
import type { KafkaError } from '../../protocol/kafka-error.ts'
import { Reader } from '../../protocol/reader.ts'
import { BufferPool } from '../../protocol/values/buffer-pool.ts'
import { Writer } from '../../protocol/writer.ts'
import { MemoryNetwork } from '../../testing/memory-network.ts'
import { ClientConnection } from './client-connection.ts'

const VERSION = 3

/**
 * Returns a connection handler for a fake server. Its n-th SyncGroup response contains `sizes[n]` bytes, each with the
 * value n + 1.
 */
function respondWithSizes(sizes: readonly number[]): (connection: NetworkConnection) => void {
  return (connection) => {
    let responseCount = 0
    connection.setHandler({
      onData: (chunk) => {
        const { correlationId } = decodeRequestHeader(new Reader(chunk.subarray(4)))
        const assignment = Buffer.alloc(sizes[responseCount] ?? 0, responseCount + 1)
        const writer = new Writer()
        encodeResponseHeader(writer, syncGroup, { apiVersion: VERSION, correlationId })
        syncGroup.response.encode(writer, { errorCode: 0, assignment }, VERSION)
        responseCount += 1
        connection.write(withLengthPrefix(writer.finish()))
      },
      onDrain: () => {},
      onClose: () => {},
    })
  }
}

async function openConnection(sizes: readonly number[], bufferPool?: BufferPool) {
  const network = new MemoryNetwork()
  const listener = await network.listen({ host: 'here', port: 0, onConnection: respondWithSizes(sizes) })
  const runtime = { network, clock: new ManualClock() }
  const connection = await ClientConnection.open(runtime, {
    host: 'here',
    port: listener.port,
    clientId: 'test',
    connectTimeoutMs: 1_000,
    ...(bufferPool === undefined ? {} : { buffers: bufferPool }),
  })
  const sendRequest = async () => {
    const response = await connection.send(
      syncGroup,
      { groupId: 'g', generationId: 1, memberId: 'm', assignments: [] },
      { version: VERSION, timeoutMs: 1_000 },
    )
    return response.assignment
  }
  return { connection, sendRequest }
}

/**
 * Sends a request to a server that responds only when the test allows it. Returns a promise of the outcome, and a
 * function that delivers a byte range of the response.
 */
async function sendToSlowServer() {
  const network = new MemoryNetwork()
  const clock = new ManualClock()
  let sendResponseRange = (_from: number, _to: number) => {}
  const listener = await network.listen({
    host: 'here',
    port: 0,
    onConnection: (connection) =>
      connection.setHandler({
        onData: (chunk) => {
          const { correlationId } = decodeRequestHeader(new Reader(chunk.subarray(4)))
          const writer = new Writer()
          encodeResponseHeader(writer, syncGroup, { apiVersion: VERSION, correlationId })
          syncGroup.response.encode(writer, { errorCode: 0, assignment: Buffer.alloc(1_000) }, VERSION)
          const response = Buffer.concat(withLengthPrefix(writer.finish()))
          sendResponseRange = (from, to) => void connection.write([response.subarray(from, to)])
        },
        onDrain: () => {},
        onClose: () => {},
      }),
  })
  const options = { host: 'here', port: listener.port, clientId: 'test', connectTimeoutMs: 1_000 }
  const connection = await ClientConnection.open({ network, clock }, options)
  const request = { groupId: 'g', generationId: 1, memberId: 'm', assignments: [] }
  const outcome = connection.send(syncGroup, request, { version: VERSION, timeoutMs: 1_000 }).then(
    ({ assignment }) => assignment.length,
    (error: KafkaError) => error.errorName,
  )
  await nextTurn()
  return { clock, outcome, send: (from: number, to: number) => sendResponseRange(from, to) }
}

describe('ClientConnection', () => {
  it('extends the timeout while the response is still arriving', async () => {
    const { clock, outcome, send } = await sendToSlowServer()
    for (let from = 0; from < 1_100; from += 100) {
      send(from, from + 100)
      await nextTurn()
      clock.advance(1_500)
    }
    expect(await outcome).toBe(1_000)
  })

  it('fails if the rest of a response does not arrive', async () => {
    const { clock, outcome, send } = await sendToSlowServer()
    send(0, 500)
    await nextTurn()
    clock.advance(1_000)
    clock.advance(2_000)
    expect(await outcome).toBe('REQUEST_TIMED_OUT')
  })

  it('does not overwrite earlier responses if there is no buffer pool', async () => {
    const { sendRequest } = await openConnection([100, 100_000, 100])
    const responses = [await sendRequest(), await sendRequest(), await sendRequest()]
    expect(
      responses.map((bytes) => [bytes.length, bytes.every((byte) => byte === bytes[0]), bytes[0]]),
    ).toEqual([
      [100, true, 1],
      [100_000, true, 2],
      [100, true, 3],
    ])
  })

  it('returns the buffer of a response to the pool when the next request is sent', async () => {
    const bufferPool = new BufferPool()
    const { connection, sendRequest } = await openConnection([100, 100_000, 100_000, 100], bufferPool)
    for (const [index, size] of [100, 100_000, 100_000, 100].entries()) {
      const bytes = await sendRequest()
      expect(bytes.length).toBe(size)
      expect(bytes.every((byte) => byte === index + 1)).toBe(true)
    }
    expect(bufferPool.leasedBytes).toBe(0)
    connection.close()
    expect(bufferPool.openLeaseCount).toBe(0)
  })
})
