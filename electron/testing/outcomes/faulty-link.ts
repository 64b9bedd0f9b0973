/** Stands between Loupe and the brokers and HTTP services of a test. It can hold each request, and lose it or its answer. */
import { once } from 'node:events'
import type { IncomingMessage, ServerResponse } from 'node:http'
import net from 'node:net'
import { buffer } from 'node:stream/consumers'
import { apiByKey } from '#broker/protocol/generated/table'
import { nodeHttp } from '#broker/system/http/node-http'

/** `forbid` answers an HTTP request with 403. `cut` loses the answer, and takes the whole link down. */
export type Fate = 'pass' | 'lose-request' | 'lose-answer' | 'cut' | 'forbid'

const LENGTH_BYTES = 4
const HANDSHAKE_APIS = new Set(['ApiVersions', 'SaslHandshake', 'SaslAuthenticate'])

export class FaultyLink {
  /** Gets the name of an API, or the method of an HTTP request. The request waits for the result. */
  decide: (name: string) => Promise<Fate> = async () => 'pass'
  isDown = false
  /** Resolves when the latest answer that is to be lost has arrived, so that its request has had its effect. */
  whenLost: Promise<unknown> = Promise.resolve()
  readonly #servers: net.Server[] = []
  readonly #sockets = new Set<net.Socket>()

  /** Returns the address that stands for a broker. */
  addBroker(address: string): Promise<string> {
    return this.#listen(net.createServer({ noDelay: true }, (client) => this.#relay(client, address)))
  }

  /** Returns the URL that stands for a service. */
  async addService(url: string): Promise<string> {
    const server = nodeHttp.createServer((request, response) => {
      this.#forward(url, request, response).catch(() => request.socket.destroy())
    })
    return `http://${await this.#listen(server)}`
  }

  close(): void {
    for (const server of this.#servers) server.close()
    this.#cut()
  }

  async #listen(server: net.Server): Promise<string> {
    server.on('connection', (socket) => {
      if (this.isDown) return void socket.destroy()
      this.#sockets.add(socket)
      socket.on('close', () => this.#sockets.delete(socket))
    })
    this.#servers.push(server)
    await once(server.listen(0, '127.0.0.1'), 'listening')
    // The cast is safe, because the server listens on a port.
    return `127.0.0.1:${(server.address() as net.AddressInfo).port}`
  }

  #cut(): void {
    this.isDown = true
    for (const socket of this.#sockets) socket.destroy()
  }

  #relay(client: net.Socket, address: string): void {
    const { hostname, port } = new URL(`tcp://${address}`)
    const broker = net.connect({ host: hostname, port: Number(port), noDelay: true })
    const fates = new Map<number, Fate>()
    let queue = Promise.resolve()
    readFrames(client, (request) => {
      const name = apiByKey.get(request.readInt16BE(4))?.name ?? 'unknown'
      queue = queue.then(async () => {
        if (client.destroyed) return
        const fate = HANDSHAKE_APIS.has(name) ? 'pass' : await this.decide(name)
        fates.set(request.readInt32BE(8), fate)
        if (fate === 'lose-answer') this.whenLost = new Promise((resolve) => client.once('close', resolve))
        if (fate === 'lose-request') client.destroy()
        else broker.write(request)
      })
    })
    readFrames(broker, (response) => {
      const correlationId = response.readInt32BE(LENGTH_BYTES)
      const fate = fates.get(correlationId)
      fates.delete(correlationId)
      if (fate === 'cut') this.#cut()
      else if (fate === 'lose-answer') client.destroy()
      else client.write(response)
    })
    client.on('close', () => broker.destroy())
    broker.on('close', () => client.destroy())
    for (const socket of [client, broker]) socket.on('error', () => {}) // `close` follows
  }

  async #forward(url: string, request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = 'GET' } = request
    const body = await buffer(request)
    const fate = await this.decide(method)
    if (fate === 'lose-request') return void request.socket.destroy()
    if (fate === 'lose-answer')
      this.whenLost = new Promise((resolve) => request.socket.once('close', resolve))
    const headers = { 'content-type': 'application/json', connection: 'close' }
    if (fate === 'forbid') return void response.writeHead(403, headers).end('{"message":"Forbidden"}')
    const reply = await fetch(url + request.url, { method, headers, ...(body.length > 0 && { body }) })
    const text = await reply.text()
    if (fate === 'cut') this.#cut()
    else if (fate === 'lose-answer') request.socket.destroy()
    else response.writeHead(reply.status, headers).end(text)
  }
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
