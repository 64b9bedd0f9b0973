/** The WebSocket of the HTTP host: the transport of both ends, and the client that commands use. */
import { type RawData, WebSocket } from 'ws'
import { MIB } from '#broker/base'
import type { Transport } from '#contract/envelope'
import { AppError } from '#contract/errors'

/** Path of the WebSocket. */
export const RPC_PATH = '/rpc'

/**
 * Maximum size of a message from the UI. The limit is large enough for the largest allowed record value, encoded as
 * base64.
 */
export const MAX_MESSAGE_BYTES = 96 * MIB

/**
 * The token is sent as a WebSocket subprotocol with this prefix, because browsers cannot set other headers on a
 * WebSocket request.
 */
export const TOKEN_PROTOCOL_PREFIX = 'loupe.'

const HANDSHAKE_TIMEOUT_MS = 10_000

/** Returns null if nothing listens on the port. @throws AppError with code `not-connected`. */
export function connectToHost({ port, token }: { readonly port: number; readonly token: string }) {
  const socket = new WebSocket(`ws://127.0.0.1:${port}${RPC_PATH}`, TOKEN_PROTOCOL_PREFIX + token, {
    origin: `http://127.0.0.1:${port}`,
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
    maxPayload: MAX_BUFFERED_BYTES,
  })
  return new Promise<Transport | null>((resolve, reject) => {
    socket.once('open', () => resolve(createWebSocketTransport(socket)))
    socket.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code === 'ECONNREFUSED') resolve(null)
      else
        reject(
          new AppError('not-connected', `The running app does not accept the command: ${error.message}.`),
        )
    })
  })
}

/**
 * Maximum number of bytes that are buffered for a client that has stopped reading from its socket. Above this limit,
 * the connection is closed. The client can then reconnect.
 */
const MAX_BUFFERED_BYTES = 256 * MIB

export function createWebSocketTransport(socket: WebSocket): Transport {
  return {
    send: (message) => {
      if (socket.readyState !== socket.OPEN) return
      if (socket.bufferedAmount > MAX_BUFFERED_BYTES) socket.terminate()
      else socket.send(JSON.stringify(message))
    },
    onMessage: (listener) =>
      socket.on('message', (data, isBinary) => listener(isBinary ? null : parseFrame(data))),
    onClose: (listener) => {
      socket.on('close', listener)
      socket.on('error', () => socket.terminate())
    },
    close: () => socket.close(),
  }
}

function parseFrame(data: RawData): unknown {
  try {
    // The cast is safe, because `ws` delivers a text frame as one buffer.
    const bytes = Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data as ArrayBuffer)
    return JSON.parse(bytes.toString('utf8'))
  } catch {
    return null // invalid JSON; the RPC server rejects null as an invalid message
  }
}
