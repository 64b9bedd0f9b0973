/** One slow link in front of several servers on this machine. All connections share its bandwidth in turns, as TCP's do. */
import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'

/** The link listens here, at the same ports as the servers on 127.0.0.1. */
export const FAR_HOST = '127.0.0.2'
/** A sender may be this far ahead of the link. It bridges the jitter of timers. */
const QUEUE_MS = 15

export const VPN = { roundTripMs: 80, bitsPerSecond: 50_000_000 }

export type FarLink = Awaited<ReturnType<typeof startFarLink>>

/** With `keepsHost`, the link listens on 127.0.0.1 at free ports, because Loupe's HTTP servers check the Host header. */
export async function startFarLink(
  ports: readonly number[],
  { roundTripMs, bitsPerSecond }: { readonly roundTripMs: number; readonly bitsPerSecond: number },
  { keepsHost = false } = {},
) {
  const host = keepsHost ? '127.0.0.1' : FAR_HOST
  const sockets = new Set<net.Socket>()
  const [up, down] = [{ freeAtMs: 0 }, { freeAtMs: 0 }]
  let sizeBytes = 0
  const silentPorts = new Set<number>()
  const relay = (
    from: net.Socket,
    to: net.Socket,
    { direction, port }: { direction: typeof up; port: number },
  ) => {
    let tail: Promise<unknown> = Promise.resolve()
    sockets.add(from)
    from.on('data', (chunk: Buffer) => {
      if (silentPorts.has(port)) return
      const nowMs = performance.now()
      direction.freeAtMs = Math.max(nowMs, direction.freeAtMs) + (8_000 * chunk.length) / bitsPerSecond
      const busyMs = direction.freeAtMs - nowMs
      sizeBytes += chunk.length
      const whenDue = sleep(busyMs + roundTripMs / 2)
      tail = tail.then(() => whenDue).then(() => to.write(chunk))
      if (busyMs < QUEUE_MS) return
      from.pause()
      setTimeout(() => from.resume(), busyMs - QUEUE_MS)
    })
    from.on('error', () => {}) // `close` follows
    from.on('close', () => {
      sockets.delete(from)
      void tail.then(() => to.destroy())
    })
  }
  const servers = ports.map((port) =>
    net
      .createServer({ noDelay: true, pauseOnConnect: true }, (client) => {
        const server = net.connect({ host: '127.0.0.1', port, noDelay: true })
        relay(client, server, { direction: up, port })
        relay(server, client, { direction: down, port })
        setTimeout(() => client.resume(), roundTripMs) // TCP's handshake
      })
      .listen(keepsHost ? 0 : port, host),
  )
  await Promise.all(servers.map((server) => once(server, 'listening')))
  // A server that listens on TCP has an `AddressInfo`.
  const addresses = servers.map((server) => `${host}:${(server.address() as net.AddressInfo).port}`)
  return {
    addresses,
    bootstrap: addresses.join(','),
    /** In both directions, since the start. */
    countBytes: () => sizeBytes,
    /** The server at these ports accepts connections and answers nothing, as a frozen process does. */
    silentPorts,
    close: () => {
      for (const server of servers) server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}
