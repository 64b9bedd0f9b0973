/** Holds a port, and relays its connections to a server on 127.0.0.1 that starts on demand. */
import { once } from 'node:events'
import net from 'node:net'

const LOOPBACK_HOST = '127.0.0.1'

/** By default, a port for containers is this much higher than the port for this machine: 9092 becomes 19092. */
export const CONTAINER_PORT_OFFSET = 10_000

/** Maximum number of open connections. The server behind the relay has its own limit. */
const MAX_CONNECTIONS = 1_024

/** Number of ports that are tried, from the default port upward. */
const MAX_PORT_ATTEMPTS = 100

/**
 * Listens on `port`; 0 selects a free port. `findTargetPort` runs for each connection, and returns null to refuse it.
 * Rejects with the operating system's error.
 */
export async function openPortRelay(
  port: number,
  findTargetPort: () => Promise<number | null>,
  bindHost = LOOPBACK_HOST,
): Promise<{ readonly port: number; stop(): Promise<void> }> {
  const sockets = new Set<net.Socket>()
  // With `allowHalfOpen`, a client that closes its sending side still receives the response.
  const socketOptions = { allowHalfOpen: true, noDelay: true }
  const relay = async (client: net.Socket) => {
    sockets.add(client)
    client.on('error', () => client.destroy()).once('close', () => sockets.delete(client))
    const targetPort = await findTargetPort()
    if (targetPort === null || client.destroyed) return void client.destroy()
    const target = net.connect({ ...socketOptions, host: LOOPBACK_HOST, port: targetPort })
    // Flush what the server has sent before it closed, such as a 413 response to a request that is still arriving.
    target.on('error', () => target.destroy()).once('close', () => client.destroySoon())
    client.once('close', () => target.destroy())
    client.pipe(target).pipe(client)
  }
  const server = net.createServer({ ...socketOptions, pauseOnConnect: true }, (client) => void relay(client))
  server.maxConnections = MAX_CONNECTIONS
  await once(server.listen({ host: bindHost, port }), 'listening')
  server.on('error', () => {}) // a failed accept affects only that client
  return {
    port: (server.address() as net.AddressInfo).port, // The cast is safe, because the server listens on TCP.
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

/** Calls `listenOn` with `firstPort` and the next ports, until one is not in use. */
export async function listenOnFirstFreePort<Server>(
  firstPort: number,
  listenOn: (port: number) => Promise<Server>,
): Promise<Server> {
  for (let port = firstPort; ; port += 1) {
    try {
      return await listenOn(port)
    } catch (error) {
      const isInUse = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE'
      if (!isInUse || port === firstPort + MAX_PORT_ATTEMPTS - 1) throw error
    }
  }
}
