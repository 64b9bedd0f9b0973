/** Finds free ports in advance, because some nodes must know the ports of the other nodes before they start. */
import net from 'node:net'
import { claimPort, isPortInUse, listenWith, type PortAddress } from './claim-port.ts'

/** Maximum number of port ranges that the cluster tries if ports are in use. */
const MAX_PORT_ATTEMPTS = 40

const MAX_PORT = 65_535
/** Windows reserves ports in blocks of 100, often several in a row. So the later attempts leap. */
const NEAR_ATTEMPTS = 20
const LEAP_PORTS = 1_000

/** Timeout for the connection that reserves a port. A firewall might drop it. */
const RESERVATION_TIMEOUT_MS = 1_000

/**
 * Returns the candidate ports for broker 1: the port that was used in the previous run, then the configured port, then
 * higher ports.
 */
export function portsToTry(
  lastUsedPort: number,
  { port, brokerCount }: { readonly port: number; readonly brokerCount: number },
): readonly number[] {
  const rangeStarts = Array.from(
    { length: MAX_PORT_ATTEMPTS },
    (_, index) => port + index * brokerCount + Math.max(0, index + 1 - NEAR_ATTEMPTS) * LEAP_PORTS,
  )
  return [...new Set([lastUsedPort, ...rangeStarts])].filter(
    (firstPort) => firstPort + brokerCount - 1 <= MAX_PORT,
  )
}

/** Returns `count` different free ports, reserved by `reservePort`. */
export async function findFreePorts(host: string, count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, () => listen(host))) // `count` is small, so all servers can listen at once
  const ports = servers.map((server) => addressOf(server).port)
  await Promise.all(servers.map(reservePort)) // `count` is small
  await closeAll(servers)
  return ports
}

/**
 * Leaves a connection in TIME_WAIT on the port of `server`. For that minute, Linux gives the port only to a program that
 * asks for it by number, so a node that starts or restarts finds it free. The server's listeners do not see the connection.
 */
export async function reservePort(server: net.Server): Promise<void> {
  if (process.platform !== 'linux') return // other systems have other rules for TIME_WAIT
  const { address: host, port } = addressOf(server)
  const listeners = server.listeners('connection')
  const client = net.connect({ host, port, timeout: RESERVATION_TIMEOUT_MS })
  server.removeAllListeners('connection').on('connection', (socket) => {
    // The side that closes first enters TIME_WAIT.
    if (!client.destroyed && socket.remotePort === client.localPort) socket.destroy()
    else if (listeners.length === 0) socket.destroy()
    else for (const listener of listeners) listener(socket)
  })
  client.on('error', () => {}) // the port then works, but is not reserved
  client.on('timeout', () => client.destroy())
  await new Promise((resolve) => client.on('close', resolve).resume())
}

/**
 * Returns the first of `count` consecutive free ports on `host`, at or above `firstPort`. Returns 0, which selects any
 * free ports, if `firstPort` is 0 or no range is free. Rejects with the system's error if `host` cannot be bound.
 */
export async function findPortRange(
  host: string,
  { firstPort, count }: { readonly firstPort: number; readonly count: number },
): Promise<number> {
  await findFreePorts(host, 1)
  if (firstPort === 0) return 0
  for (const port of portsToTry(firstPort, { port: firstPort, brokerCount: count })) {
    const results = await Promise.all(
      Array.from({ length: count }, (_, index) => isPortFree({ host, port: port + index })),
    ) // at most 9 brokers
    if (!results.includes(false)) return port
  }
  return 0
}

/** Calls `listenOn` with `firstPort` and higher ports, until one is not in use. The last resort is any free port. */
export async function listenOnFirstFreePort<Server>(
  firstPort: number,
  listenOn: (port: number) => Promise<Server>,
  reservedPorts: readonly number[] = [],
): Promise<Server> {
  for (const port of portsToTry(firstPort, { port: firstPort, brokerCount: 1 })) {
    if (reservedPorts.includes(port)) continue
    try {
      return await listenOn(port)
    } catch (error) {
      if (!isPortInUse(error)) throw error
    }
  }
  return listenOn(0)
}

/** True if Loupe could open the port now. */
export async function isPortFree(address: PortAddress): Promise<boolean> {
  const opened = await claimPort(address, () => listenWith(net.createServer(), address)).catch(() => null) // a port that fails to open is not free
  await opened?.close()
  return opened !== null
}

function addressOf(server: net.Server): net.AddressInfo {
  return server.address() as net.AddressInfo // a listening TCP server always has one
}

async function closeAll(servers: readonly net.Server[]): Promise<void> {
  await Promise.all(servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve()))))
}

function listen(host: string): Promise<net.Server> {
  return new Promise((resolve, reject) => {
    const server = net.createServer()
    server.once('error', reject)
    server.listen(0, host, () => resolve(server))
  })
}
