import { describe, expect, it } from 'vitest'
import { ManualClock } from '../../../base/clock.ts'
import type { NetworkConnection, NetworkError } from '../../../base/runtime/network.ts'
import { MemoryNetwork } from '../../../testing/memory-network.ts'
import { BlockableNetwork } from './blockable-network.ts'

const PORT = 9_000
const TIMEOUT_MS = 1_000

async function openNetwork() {
  const clock = new ManualClock()
  const underlyingNetwork = new MemoryNetwork()
  const acceptedConnections: NetworkConnection[] = []
  const serverEvents: string[] = []
  await underlyingNetwork.listen({
    host: 'h',
    port: PORT,
    onConnection: (connection) => {
      acceptedConnections.push(connection)
      connection.setHandler({
        onData: (chunk) => {
          serverEvents.push(String(chunk))
          connection.write([Buffer.from(`re ${String(chunk)}`)])
        },
        onDrain: () => {},
        onClose: () => serverEvents.push('closed'),
      })
    },
  })
  const network = new BlockableNetwork(underlyingNetwork, clock)
  const connect = () => network.connect({ host: 'h', port: PORT, timeoutMs: TIMEOUT_MS })
  const openConnection = async () => {
    const connection = await connect()
    const clientEvents: string[] = []
    connection.setHandler({
      onData: (chunk) => clientEvents.push(String(chunk)),
      onDrain: () => {},
      onClose: () => clientEvents.push('closed'),
    })
    return { connection, clientEvents }
  }
  return { clock, network, connect, openConnection, serverEvents, acceptedConnections }
}

const nextTurn = () => new Promise<void>((resolve) => setImmediate(resolve))

describe('BlockableNetwork', () => {
  it('silently drops data to and from a blocked port', async () => {
    const { network, openConnection, serverEvents, acceptedConnections } = await openNetwork()
    const { connection, clientEvents } = await openConnection()
    connection.write([Buffer.from('one')])
    await nextTurn()
    network.setBlockedPorts(new Set([PORT]))
    connection.write([Buffer.from('two')])
    acceptedConnections[0]?.write([Buffer.from('news')])
    await nextTurn()
    expect(serverEvents).toEqual(['one'])
    expect(clientEvents).toEqual(['re one'])
  })

  it('after the network partition ends, closes only the connections that lost data', async () => {
    const { network, openConnection, serverEvents } = await openNetwork()
    const [idleClient, activeClient] = [await openConnection(), await openConnection()]
    network.setBlockedPorts(new Set([PORT]))
    activeClient.connection.write([Buffer.from('lost')])
    await nextTurn()
    network.setBlockedPorts(new Set())
    await nextTurn()
    expect(activeClient.clientEvents).toEqual(['closed'])
    idleClient.connection.write([Buffer.from('still there')])
    await nextTurn()
    expect(idleClient.clientEvents).toEqual(['re still there'])
    expect(serverEvents).not.toContain('lost')
  })

  it('reports a closed connection to the peer only after the network partition ends', async () => {
    const { network, openConnection, serverEvents } = await openNetwork()
    const { connection, clientEvents } = await openConnection()
    network.setBlockedPorts(new Set([PORT]))
    connection.destroy()
    await nextTurn()
    expect(clientEvents).toEqual(['closed'])
    expect(serverEvents).toEqual([])
    network.setBlockedPorts(new Set())
    await nextTurn()
    expect(serverEvents).toEqual(['closed'])
    expect(clientEvents).toEqual(['closed'])
  })

  it('delays new connections until the network partition ends or the connections time out', async () => {
    const { network, connect, clock } = await openNetwork()
    network.setBlockedPorts(new Set([PORT]))
    const timeoutErrorCode = connect().catch((error: NetworkError) => error.code)
    clock.advance(TIMEOUT_MS)
    expect(await timeoutErrorCode).toBe('TIMED_OUT')
    const connectionPromise = connect()
    network.setBlockedPorts(new Set([PORT + 1]))
    expect((await connectionPromise).remotePort).toBe(PORT)
  })

  it('does not affect ports that are not blocked', async () => {
    const { network, openConnection } = await openNetwork()
    network.setBlockedPorts(new Set([PORT + 1]))
    const { connection, clientEvents } = await openConnection()
    connection.write([Buffer.from('hello')])
    await nextTurn()
    expect(clientEvents).toEqual(['re hello'])
  })
})
