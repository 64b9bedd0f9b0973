/**
 * Every TCP port of Loupe opens through `claimPort`, so that all systems follow the same rules:
 * - A port on which another program answers is in use. macOS and Windows would let Loupe bind 127.0.0.1 beside Docker's
 *   listener on 0.0.0.0, and give Loupe its traffic.
 * - A port that Windows has reserved, for Hyper-V or WSL, is in use.
 * - A port on 127.0.0.1 also answers on ::1, because some clients try only that address for `localhost`.
 */
import { once } from 'node:events'
import net from 'node:net'

const IPV4_LOOPBACK = '127.0.0.1'
const IPV6_LOOPBACK = '::1'
/** A listener on this machine accepts at once. A firewall may not answer at all. */
const PROBE_TIMEOUT_MS = 1_000
/** Below it, a refusal means that the user lacks privileges. */
const FIRST_UNPRIVILEGED_PORT = 1_024
/** The server behind the relay has its own limit. */
const MAX_RELAYED_CONNECTIONS = 1_024

/** Port 0 selects a free port. */
export interface PortAddress {
  readonly host: string
  readonly port: number
}

/** A port that accepts connections. */
export interface OpenPort {
  readonly port: number
  close(): Promise<void>
}

/** `listen` opens the address. Rejects with the system's error, which has the code EADDRINUSE if another port would do. */
export async function claimPort(address: PortAddress, listen: () => Promise<OpenPort>): Promise<OpenPort> {
  const { host, port } = address
  const hosts = host === IPV4_LOOPBACK || host === '0.0.0.0' ? [IPV4_LOOPBACK, IPV6_LOOPBACK] : []
  if (port !== 0 && (await Promise.all(hosts.map((each) => isAnswered(each, port)))).includes(true))
    throw inUseError(address, 'address already in use')
  const opened = await listen().catch((error: unknown) => {
    const isReserved = codeOf(error) === 'EACCES' && port >= FIRST_UNPRIVILEGED_PORT
    throw isReserved ? inUseError(address, 'the system has reserved') : error
  })
  if (host !== IPV4_LOOPBACK) return opened
  // A relay keeps the address that ACLs and quotas see. Without IPv6, only 127.0.0.1 answers.
  const twin = await openRelay({ host: IPV6_LOOPBACK, port: opened.port }, async () => opened.port).catch(
    () => null,
  )
  return {
    port: opened.port,
    close: async () => {
      await Promise.all([opened.close(), twin?.close()])
    },
  }
}

/** True for the error of a port that is in use or reserved. */
export function isPortInUse(error: unknown): boolean {
  return codeOf(error) === 'EADDRINUSE'
}

/** The `listen` of `claimPort` for one server. Closing the port also closes its connections. */
export async function listenWith(server: net.Server, { host, port }: PortAddress): Promise<OpenPort> {
  const sockets = new Set<net.Socket>()
  server.on('connection', (socket) => {
    // Node removes its own error listener before an HTTP upgrade. An error without a listener would crash the process.
    sockets.add(socket.on('error', () => socket.destroy()).once('close', () => sockets.delete(socket)))
  })
  await once(server.listen({ host, port }), 'listening')
  server.on('error', () => {}) // a failed accept affects only that client
  return {
    port: (server.address() as net.AddressInfo).port, // The cast is safe, because the server listens on TCP.
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve())
        for (const socket of sockets) socket.destroy()
      }),
  }
}

/** Relays each connection to the port on 127.0.0.1 that `findTargetPort` returns, or refuses it for null. */
export function openRelay(
  address: PortAddress,
  findTargetPort: () => Promise<number | null>,
): Promise<OpenPort> {
  // With `allowHalfOpen`, a client that closes its sending side still receives the response.
  const socketOptions = { allowHalfOpen: true, noDelay: true }
  const relay = async (client: net.Socket) => {
    // The probe of another Loupe sends nothing, and must not start a service.
    await new Promise((resolve) => client.once('readable', resolve).once('close', resolve))
    const targetPort = client.readableLength === 0 ? null : await findTargetPort()
    if (targetPort === null || client.destroyed) return void client.destroy()
    const target = net.connect({ ...socketOptions, host: IPV4_LOOPBACK, port: targetPort })
    // Flush what the server has sent before it closed, such as a 413 response to a request that is still arriving.
    target.on('error', () => target.destroy()).once('close', () => client.destroySoon())
    client.once('close', () => target.destroy())
    client.pipe(target).pipe(client)
  }
  const server = net.createServer(socketOptions, (client) => void relay(client))
  server.maxConnections = MAX_RELAYED_CONNECTIONS
  return listenWith(server, address)
}

/** A test bind to 0.0.0.0 would tell too, but makes the firewall ask the user. */
function isAnswered(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    let hasAnswered = false
    const socket = net.connect({ host, port, timeout: PROBE_TIMEOUT_MS }, () => {
      // The system can give the probe this very port, and then connects it to itself.
      hasAnswered = socket.localPort !== port
      if (hasAnswered) socket.destroy()
      else socket.resetAndDestroy()
    })
    socket.on('error', () => {}) // nobody listens
    socket.on('timeout', () => socket.destroy()).on('close', () => resolve(hasAnswered))
  })
}

function inUseError({ host, port }: PortAddress, reason: string): Error {
  return Object.assign(new RangeError(`listen EADDRINUSE: ${reason} ${host}:${port}`), {
    code: 'EADDRINUSE',
    address: host,
    port,
  })
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : null
}
