import { describe, expect, it } from 'vitest'
import { ManualClock } from '../base/clock.ts'
import type { NetworkConnection, NetworkError } from '../base/network.ts'
import { MemoryNetwork } from '../testing/memory-network.ts'
import { CuttableNetwork } from './cuttable-network.ts'

const PORT = 9_000
const TIMEOUT_MS = 1_000

async function openNetwork() {
  const clock = new ManualClock()
  const inner = new MemoryNetwork()
  const accepted: NetworkConnection[] = []
  const serverEvents: string[] = []
  await inner.listen({
    host: 'h',
    port: PORT,
    onConnection: (connection) => {
      accepted.push(connection)
      connection.handle({
        onData: (chunk) => {
          serverEvents.push(String(chunk))
          connection.write([Buffer.from(`re ${String(chunk)}`)])
        },
        onDrain: () => {},
        onClose: () => serverEvents.push('closed'),
      })
    },
  })
  const network = new CuttableNetwork(inner, clock)
  const connect = () => network.connect({ host: 'h', port: PORT, timeoutMs: TIMEOUT_MS })
  const open = async () => {
    const connection = await connect()
    const received: string[] = []
    connection.handle({
      onData: (chunk) => received.push(String(chunk)),
      onDrain: () => {},
      onClose: () => received.push('closed'),
    })
    return { connection, received }
  }
  return { clock, network, connect, open, serverEvents, accepted }
}

const turns = () => new Promise<void>((resolve) => setImmediate(resolve))

describe('CuttableNetwork', () => {
  it('drops data to and from a blocked port without an error', async () => {
    const { network, open, serverEvents, accepted } = await openNetwork()
    const { connection, received } = await open()
    connection.write([Buffer.from('one')])
    await turns()
    network.cut(new Set([PORT]))
    connection.write([Buffer.from('two')])
    accepted[0]?.write([Buffer.from('news')])
    await turns()
    expect(serverEvents).toEqual(['one'])
    expect(received).toEqual(['re one'])
  })

  it('closes only the connections that lost data when the network partition heals', async () => {
    const { network, open, serverEvents } = await openNetwork()
    const [quiet, busy] = [await open(), await open()]
    network.cut(new Set([PORT]))
    busy.connection.write([Buffer.from('lost')])
    await turns()
    network.cut(new Set())
    await turns()
    expect(busy.received).toEqual(['closed'])
    quiet.connection.write([Buffer.from('still there')])
    await turns()
    expect(quiet.received).toEqual(['re still there'])
    expect(serverEvents).not.toContain('lost')
  })

  it('reports a closed connection to the other node only after the network partition ends', async () => {
    const { network, open, serverEvents } = await openNetwork()
    const { connection, received } = await open()
    network.cut(new Set([PORT]))
    connection.destroy()
    await turns()
    expect(received).toEqual(['closed'])
    expect(serverEvents).toEqual([])
    network.cut(new Set())
    await turns()
    expect(serverEvents).toEqual(['closed'])
    expect(received).toEqual(['closed'])
  })

  it('delays new connections until the network partition ends or the connections time out', async () => {
    const { network, connect, clock } = await openNetwork()
    network.cut(new Set([PORT]))
    const late = connect().catch((error: NetworkError) => error.code)
    clock.advance(TIMEOUT_MS)
    expect(await late).toBe('TIMED_OUT')
    const connecting = connect()
    network.cut(new Set([PORT + 1]))
    expect((await connecting).remotePort).toBe(PORT)
  })

  it('does not affect ports that are not blocked', async () => {
    const { network, open } = await openNetwork()
    network.cut(new Set([PORT + 1]))
    const { connection, received } = await open()
    connection.write([Buffer.from('hello')])
    await turns()
    expect(received).toEqual(['re hello'])
  })
})
