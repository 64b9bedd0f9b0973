/** Lets one port serve HTTP/1.1 and HTTP/2, also without TLS. */
import type http from 'node:http'
import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { Server as TlsServer } from 'node:tls'
import { guardParser } from '../ports/parser-gate.ts'

/** A client that knows that the server has HTTP/2 starts with these bytes. No method of HTTP/1.1 starts like them. */
const PREFACE_START = 'PRI'
const MAX_STREAMS_PER_CONNECTION = 100

/** Passes the requests of HTTP/2 connections to the `request` listeners of `server`. */
export async function acceptHttp2(server: http.Server): Promise<void> {
  const { createServer } = await import('node:http2') // few servers need it
  const serveHttp2 = (socket: Socket) => {
    const settings = { maxConcurrentStreams: MAX_STREAMS_PER_CONNECTION }
    const http2Server = createServer({ settings }, (message, response) => {
      message.headers.host ??= message.authority
      server.emit('request', Object.assign(message, { clientSocket: socket }), response)
    })
    // Node would read the socket itself, where `guardParser` has no effect.
    // @ts-expect-error Node accepts a pair of its own streams, but its types list only web streams.
    const stream = Duplex.from({ readable: socket, writable: socket }).on('error', () => socket.destroy())
    http2Server.emit('connection', stream)
    guardParser(stream)
  }
  const event = server instanceof TlsServer ? 'secureConnection' : 'connection'
  const http1Listeners = server.listeners(event)
  server.removeAllListeners(event).on(event, (socket: Socket) => {
    socket.on('error', () => socket.destroy())
    socket.once('end', () => socket.bytesRead === 0 && socket.destroy())
    socket.once('data', (bytes: Buffer) => {
      socket.pause().unshift(bytes)
      if (bytes.toString('latin1', 0, PREFACE_START.length) === PREFACE_START) return serveHttp2(socket)
      for (const listener of http1Listeners) listener.call(server, socket)
      socket.resume()
    })
  })
}
