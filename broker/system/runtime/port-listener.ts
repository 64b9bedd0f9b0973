/**
 * Listens on a port. Node.js accepts one connection per listening socket in each turn of the event loop. With a single
 * socket, new connections wait a long time under load. If the system supports SO_REUSEPORT, this module therefore opens
 * several listening sockets on the same port.
 *
 * With SO_REUSEPORT, two programs could listen on the same port by mistake. To prevent this, the process acquires a
 * lock (an abstract Unix socket named after the port), then checks that the port is free.
 */
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '../../base/index.ts'
import { claimPort, isPortInUse } from '../ports/claim-port.ts'
import { reservePort } from '../ports/free-ports.ts'

/** Number of sockets per port. The process accepts up to this many connections in one turn of the event loop. */
const SOCKETS_PER_PORT = 16

/** Number of connections that the operating system queues for each socket. */
const LISTEN_BACKLOG = 511

/** Maximum attempts to open a port. */
const MAX_PORT_ATTEMPTS = 10

/**
 * Pause before a requested port is tried again. A closed port stays in use for a moment if another thread is starting a
 * program, because the new process holds a copy of each socket until its `exec`.
 */
const PORT_RETRY_MS = 25

/** The first Node version with the option `reusePort`. */
const FIRST_NODE_VERSION_WITH_REUSE_PORT = [23, 1] as const

/** An open port. */
export interface PortListener {
  readonly port: number
  /** Stops accepting connections. */
  close(): Promise<void>
}

interface PortRequest {
  readonly host: string
  /** 0 selects a free port. */
  readonly port: number
  /** Called with the socket of each new connection. The socket is initially paused. */
  readonly onSocket: (socket: net.Socket) => void
}

/** Opens a port. Rejects with the error of the operating system, for example EADDRINUSE. */
export async function listenOnPort(request: PortRequest): Promise<PortListener> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await claimPort(request, () => openSockets(request))
    } catch (error) {
      if (!isPortInUse(error) || attempt === MAX_PORT_ATTEMPTS) throw error
      await sleep(PORT_RETRY_MS)
    }
  }
}

async function openSockets(request: PortRequest): Promise<PortListener> {
  const sharedListener = canSharePorts() ? await openSharedPort(request) : null
  if (sharedListener !== null) return sharedListener
  const server = await openServer(request, { reusePort: false })
  return { port: portOf(server), close: () => closeServers([server]) }
}

/** Returns true if several sockets can listen on the same port on this system. */
export function canSharePorts(): boolean {
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
  const [firstMajor, firstMinor] = FIRST_NODE_VERSION_WITH_REUSE_PORT
  return process.platform === 'linux' && (major > firstMajor || (major === firstMajor && minor >= firstMinor))
}

/**
 * Opens the port with several sockets. Resolves with null if the operating system does not support SO_REUSEPORT.
 * Rejects with EADDRINUSE if the port is in use.
 */
async function openSharedPort(request: PortRequest): Promise<PortListener | null> {
  const firstSocket = request.port === 0 ? await openFreePort(request) : await lockAndOpenPort(request)
  if (firstSocket === null) return null
  const { portLock, server } = firstSocket
  const port = portOf(server)
  void reservePort(server) // never rejects; waiting would let clients in before the caller has the listener
  const servers = [server]
  while (servers.length < SOCKETS_PER_PORT) {
    const additionalServer = await openServer({ ...request, port }, { reusePort: true }).catch(() => null)
    if (additionalServer === null) break // continue with the sockets that are already open
    servers.push(additionalServer)
  }
  return { port, close: () => closeServers([...servers, portLock]) }
}

interface LockedSocket {
  readonly portLock: net.Server
  readonly server: net.Server
}

async function lockAndOpenPort(request: PortRequest): Promise<LockedSocket | null> {
  const portLock = await lockPort(request)
  try {
    // Open a test socket without SO_REUSEPORT. This fails if any other process listens on the port.
    await closeServers([await openServer(request, { reusePort: false })])
    return { portLock, server: await openServer(request, { reusePort: true }) }
  } catch (error) {
    await closeServers([portLock])
    if (isPortInUse(error)) throw error
    return null
  }
}

async function openFreePort(request: PortRequest): Promise<LockedSocket | null> {
  for (let attempt = 1; ; attempt += 1) {
    // Without SO_REUSEPORT, the caller opens a plain port.
    const server = await openServer(request, { reusePort: true }).catch(() => null)
    if (server === null) return null
    try {
      return { portLock: await lockPort({ ...request, port: portOf(server) }), server }
    } catch (error) {
      await closeServers([server])
      if (attempt === MAX_PORT_ATTEMPTS) throw error
    }
  }
}

/**
 * Locks the port by opening an abstract Unix socket whose name contains the port. The operating system releases the
 * lock when the process exits. Rejects with EADDRINUSE if the port is already locked.
 */
function lockPort({ host, port }: PortRequest): Promise<net.Server> {
  return listen(net.createServer(), { path: `\0loupe-port-${host}:${port}` })
}

function openServer(
  request: PortRequest,
  { reusePort }: { readonly reusePort: boolean },
): Promise<net.Server> {
  const { host, port, onSocket } = request
  const server = net.createServer({ noDelay: true, pauseOnConnect: true }, onSocket)
  return listen(server, { host, port, backlog: LISTEN_BACKLOG, exclusive: true, reusePort })
}

function listen(server: net.Server, options: net.ListenOptions): Promise<net.Server> {
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(options, () => {
      // Ignore later errors. They come from failed accepts, which the affected clients detect themselves.
      server.off('error', reject).on('error', () => {})
      resolve(server)
    })
  })
}

function portOf(server: net.Server): number {
  const address = server.address()
  assert(address !== null, 'a listening server must have an address')
  assert(typeof address === 'object', 'a TCP server must have a port')
  return address.port
}

async function closeServers(servers: readonly net.Server[]): Promise<void> {
  await Promise.all(servers.map((server) => new Promise<void>((done) => server.close(() => done())))) // `SOCKETS_PER_PORT` limits the number of servers
}
