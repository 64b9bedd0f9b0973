/** Finds free ports in advance, because some nodes must know the ports of the other nodes before they start. */
import net from 'node:net'

/** Maximum number of port ranges that the cluster tries if ports are in use. */
const MAX_PORT_ATTEMPTS = 20

const MAX_PORT = 65_535

/**
 * Returns the candidate ports for broker 1: the port that was used in the previous run, then the configured port, then
 * higher ports.
 */
export function portsToTry(
  lastUsedPort: number,
  { port, brokerCount }: { readonly port: number; readonly brokerCount: number },
): readonly number[] {
  const rangeStarts = Array.from({ length: MAX_PORT_ATTEMPTS }, (_, index) => port + index * brokerCount)
  return [...new Set([lastUsedPort, ...rangeStarts])].filter(
    (firstPort) => firstPort + brokerCount - 1 <= MAX_PORT,
  )
}

/**
 * Returns `count` different free ports. The ports are not reserved, so another program might bind one of them before
 * the node starts.
 */
export async function findFreePorts(host: string, count: number): Promise<readonly number[]> {
  const servers = await Promise.all(Array.from({ length: count }, () => listen(host))) // `count` is small, so all servers can listen at once
  const ports = servers.map((server) => {
    const address = server.address()
    return typeof address === 'object' && address !== null ? address.port : 0
  })
  await closeAll(servers)
  return ports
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
    const results = await Promise.allSettled(
      Array.from({ length: count }, (_, index) => listen(host, port + index)),
    ) // at most 9 brokers
    const servers = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []))
    await closeAll(servers)
    if (servers.length === count) return port
  }
  return 0
}

async function closeAll(servers: readonly net.Server[]): Promise<void> {
  await Promise.all(servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve()))))
}

function listen(host: string, port = 0): Promise<net.Server> {
  return new Promise((resolve, reject) => {
    const server = net.createServer()
    server.once('error', reject)
    server.listen(port, host, () => resolve(server))
  })
}
