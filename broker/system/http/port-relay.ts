/** Holds a port, and relays its connections to a server on 127.0.0.1 that starts on demand. */
import { claimPort, openRelay } from '../ports/claim-port.ts'

const LOOPBACK_HOST = '127.0.0.1'

/** By default, a port for containers is this much higher than the port for this machine: 9092 becomes 19092. */
export const CONTAINER_PORT_OFFSET = 10_000

/**
 * Listens on `port`; 0 selects a free port. `findTargetPort` runs for each connection, and returns null to refuse it.
 * Rejects with the operating system's error.
 */
export async function openPortRelay(
  port: number,
  findTargetPort: () => Promise<number | null>,
  bindHost = LOOPBACK_HOST,
): Promise<{ readonly port: number; stop(): Promise<void> }> {
  const address = { host: bindHost, port }
  const relay = await claimPort(address, () => openRelay(address, findTargetPort))
  return { port: relay.port, stop: () => relay.close() }
}
