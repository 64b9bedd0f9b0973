/** Stands between Loupe and brokers without TLS. It delays the traffic, and notes each request with its cost. */

import { once } from 'node:events'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { apiByKey } from '#broker/protocol/generated/table'
import { decodeResponseHeader } from '#broker/protocol/header'
import { errorNameOf } from '#broker/protocol/kafka-error'
import { Reader } from '#broker/protocol/reader'

const LENGTH_BYTES = 4

export interface Exchange {
  readonly api: string
  /** The request and, once it has arrived, the response. */
  sizeBytes: number
  /** One more than the highest depth that was answered before this request. It counts sequential round trips. */
  readonly depth: number
  isAnswered: boolean
  /** True if the response has an authorization error. Needs `findsRefusals`. */
  isRefused: boolean
}

interface ProxyOptions {
  readonly delayMs?: number
  readonly findsRefusals?: boolean
  /** A request waits for the result before it goes to the broker. */
  readonly hold?: (api: string, request: Buffer) => Promise<unknown> | undefined
  /** Returns the frame that the client gets instead of `response`, or null to close all sockets. */
  readonly intercept?: (exchange: { api: string; request: Buffer; response: Buffer }) => Buffer | null
}

export type CountingProxy = Awaited<ReturnType<typeof startCountingProxy>>

/** `bootstrap` must name each broker as it advertises itself. `delayMs` applies to each direction. */
export async function startCountingProxy(bootstrap: string, options: ProxyOptions = {}) {
  const { delayMs = 0, findsRefusals = false, intercept = ({ response }) => response } = options
  const sockets = new Set<net.Socket>()
  let exchanges: Exchange[] = []
  let answeredDepth = 0
  const settings = { delayMs }
  /** Tasks keep their order, also when the delay changes. */
  const createQueue = () => {
    let tail: Promise<unknown> = Promise.resolve()
    return (task: () => unknown) => {
      const whenDue = settings.delayMs === 0 ? null : sleep(settings.delayMs)
      tail = tail.then(() => whenDue).then(task)
    }
  }

  const relay = (client: net.Socket, address: string) => {
    const { hostname, port } = new URL(`tcp://${address}`)
    const broker = net.connect({ host: hostname, port: Number(port), noDelay: true })
    const unanswered = new Map<number, { request: Buffer; exchange: Exchange; period: Exchange[] }>()
    const [toBroker, toClient] = [createQueue(), createQueue()]
    sockets.add(client)
    readFrames(client, (request) => {
      const api = apiByKey.get(request.readInt16BE(4))?.name ?? 'unknown'
      const depth = answeredDepth + 1
      const exchange = { api, sizeBytes: request.length, depth, isAnswered: false, isRefused: false }
      exchanges.push(exchange)
      unanswered.set(request.readInt32BE(8), { request, exchange, period: exchanges })
      if (options.hold !== undefined) toBroker(() => options.hold?.(api, request))
      toBroker(() => broker.write(request))
    })
    readFrames(broker, (response) => {
      const asked = unanswered.get(response.readInt32BE(LENGTH_BYTES))
      unanswered.delete(response.readInt32BE(LENGTH_BYTES))
      toClient(() => {
        if (asked === undefined) return void client.write(response)
        const { request, exchange, period } = asked
        const frame = intercept({ api: exchange.api, request, response })
        if (frame === null) for (const socket of sockets) socket.destroy()
        else client.write(frame)
        exchange.sizeBytes += response.length
        exchange.isAnswered = true
        exchange.isRefused = findsRefusals && hasRefusal(decodeResponse(request, response))
        if (period === exchanges) answeredDepth = Math.max(answeredDepth, exchange.depth)
      })
    })
    client.on('close', () => {
      sockets.delete(client)
      broker.destroy()
    })
    broker.on('close', () => toClient(() => client.end()))
    for (const socket of [client, broker]) socket.on('error', () => {}) // `close` follows
  }

  const addresses: Record<string, string> = {}
  const servers: net.Server[] = []
  for (const address of bootstrap.split(',')) {
    const server = net.createServer({ noDelay: true }, (client) => relay(client, address))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    // The cast is safe, because the server listens on a port.
    addresses[address] = `127.0.0.1:${(server.address() as net.AddressInfo).port}`
    servers.push(server)
  }
  return {
    bootstrap: Object.values(addresses).join(','),
    /** For `ConnectionSecurity.addresses`. */
    addresses,
    settings,
    countSockets: () => sockets.size,
    /** Returns the exchanges since the last call, and starts counting the depth anew. */
    take: (): readonly Exchange[] => {
      const taken = exchanges
      exchanges = []
      answeredDepth = 0
      return taken
    },
    close: () => {
      for (const server of servers) server.close()
      for (const socket of sockets) socket.destroy()
    },
  }
}

export function sumBytes(exchanges: readonly Exchange[]): number {
  return exchanges.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
}

function readFrames(socket: net.Socket, onFrame: (frame: Buffer) => void): void {
  let rest: Buffer = Buffer.alloc(0)
  socket.on('data', (chunk: Buffer) => {
    rest = Buffer.concat([rest, chunk])
    while (rest.length >= LENGTH_BYTES && rest.length >= LENGTH_BYTES + rest.readInt32BE(0)) {
      const end = LENGTH_BYTES + rest.readInt32BE(0)
      onFrame(rest.subarray(0, end))
      rest = rest.subarray(end)
    }
  })
}

function decodeResponse(request: Buffer, response: Buffer): unknown {
  const api = apiByKey.get(request.readInt16BE(4))
  const version = request.readInt16BE(6)
  if (api === undefined || api.name === 'ApiVersions') return null
  const reader = new Reader(response, LENGTH_BYTES)
  decodeResponseHeader(reader, api, version)
  return api.response.decode(reader, version)
}

function hasRefusal(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return false
  return Object.entries(value).some(([key, field]) =>
    key === 'errorCode' ? errorNameOf(Number(field)).endsWith('_AUTHORIZATION_FAILED') : hasRefusal(field),
  )
}

export const countRoundTrips = (exchanges: readonly Exchange[]) =>
  Math.max(0, ...exchanges.filter(({ isAnswered }) => isAnswered).map(({ depth }) => depth))
