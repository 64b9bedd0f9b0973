/**
 * Serves the UI and the services on 127.0.0.1, without Electron. A WebSocket must have this server as its origin and
 * send the token generated at startup. All programs on this machine can read the static files, because the files
 * contain no data.
 */
import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import type http from 'node:http'
import path from 'node:path'
import { type RawData, type WebSocket, WebSocketServer } from 'ws'
import { MIB } from '#broker/base/units'
import { HttpError } from '#broker/http/http-error'
import type { HttpReply } from '#broker/http/http-reply'
import { isSameSecret, openHttpServer, targetOf } from '#broker/http/http-server'
import type { Contract } from '#contract/define'
import type { Transport } from '#contract/envelope'
import { CONTENT_SECURITY_POLICY } from './content-security-policy.ts'
import { type ServeOptions, serveTransport } from './rpc-server.ts'

/** Path of the WebSocket. */
const RPC_PATH = '/rpc'

/** Largest message from the UI: a produced value as base64 and its envelope. */
const MAX_MESSAGE_BYTES = 96 * MIB

/** Maximum number of connected browser tabs. */
const MAX_TABS = 32

/** Maximum number of connections. A browser opens six connections for files, and one for the WebSocket. */
const MAX_CONNECTIONS = MAX_TABS * 7

/** Prefix of the subprotocol that contains the token. Browsers cannot set other headers of a WebSocket. */
const TOKEN_PROTOCOL_PREFIX = 'loupe.'

const SECURITY_HEADERS = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
} as const

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.ttf': 'font/ttf',
}

export interface HttpHost {
  readonly port: number
  readonly token: string
  /** The address to open. The token is in the fragment, because browsers do not send the fragment to servers. */
  readonly url: string
  close(): Promise<void>
}

export interface HttpHostOptions<C extends Contract> extends ServeOptions<C> {
  /** 0 selects a free port. */
  readonly port: number
  /** Folder of the built UI. */
  readonly pageDirectory: string
}

/** Rejects with the error of the system if the port cannot be opened. The error contains the port. */
export async function openHttpHost<C extends Contract>(options: HttpHostOptions<C>): Promise<HttpHost> {
  const token = randomBytes(24).toString('base64url')
  const sockets = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_BYTES,
    handleProtocols: (protocols) => [...protocols][0] ?? false,
  })
  const server = await openHttpServer({
    port: options.port,
    routes: [
      {
        method: 'GET',
        path: '/health',
        handle: () => ({ headers: { 'content-type': 'text/plain' }, body: 'ok' }),
      },
      { method: 'GET', path: '/*', handle: (request) => pageFile(options.pageDirectory, request.param('*')) },
    ],
    origins: 'own',
    logger: options.logger,
    headers: SECURITY_HEADERS,
    maxConnections: MAX_CONNECTIONS,
    upgrade: (message, socket, head) => {
      checkUpgradeRequest(message, { token, openPages: sockets.clients.size })
      sockets.handleUpgrade(message, socket, head, (webSocket) =>
        serveTransport(webSocketTransport(webSocket), options),
      )
    },
  })
  return {
    port: server.port,
    token,
    url: `http://127.0.0.1:${server.port}/#token=${token}`,
    close: async () => {
      sockets.close()
      await server.close()
    },
  }
}

/** @throws HttpError for a wrong path or token, or if too many tabs are connected. */
function checkUpgradeRequest(
  message: http.IncomingMessage,
  { token, openPages }: { readonly token: string; readonly openPages: number },
): void {
  if (targetOf(message).path !== RPC_PATH) throw new HttpError(404, `WebSockets are served at ${RPC_PATH}.`)
  const offeredProtocols = (message.headers['sec-websocket-protocol'] ?? '')
    .split(',')
    .map((text) => text.trim())
  if (!offeredProtocols.some((protocol) => isSameSecret(protocol, TOKEN_PROTOCOL_PREFIX + token))) {
    throw new HttpError(401, 'The token is wrong.')
  }
  if (openPages >= MAX_TABS) throw new HttpError(503, `At most ${MAX_TABS} pages can be open.`)
}

async function pageFile(pageDirectory: string, name: string): Promise<HttpReply> {
  const file = path.join(pageDirectory, name === '' ? 'index.html' : name)
  const isInside = file.startsWith(pageDirectory + path.sep)
  const content = isInside ? await readFile(file) : null
  if (content === null) throw new HttpError(404, 'This page does not exist.')
  const hasHashInName = name.startsWith('assets/')
  return {
    headers: {
      'content-type': CONTENT_TYPES[path.extname(file)] ?? 'application/octet-stream',
      'cache-control': hasHashInName ? 'public, max-age=31536000, immutable' : 'no-store',
    },
    body: content,
  }
}

async function readFile(file: string): Promise<Buffer | null> {
  try {
    return await fs.promises.readFile(file)
  } catch {
    return null // the path does not exist or is a folder
  }
}

/**
 * Maximum number of queued bytes for a client that does not read. Above this limit, the connection is closed. The
 * client can then reconnect.
 */
const MAX_BUFFERED_BYTES = 256 * MIB

function webSocketTransport(socket: WebSocket): Transport {
  return {
    send: (message) => {
      if (socket.readyState !== socket.OPEN) return
      if (socket.bufferedAmount > MAX_BUFFERED_BYTES) socket.terminate()
      else socket.send(JSON.stringify(message))
    },
    onMessage: (listener) =>
      socket.on('message', (data, isBinary) => listener(isBinary ? null : parse(data))),
    onClose: (listener) => {
      socket.on('close', listener)
      socket.on('error', () => socket.terminate())
    },
    close: () => socket.close(),
  }
}

function parse(data: RawData): unknown {
  try {
    // The cast is safe, because a text frame is one buffer.
    const bytes = Array.isArray(data) ? Buffer.concat(data) : Buffer.from(data as ArrayBuffer)
    return JSON.parse(bytes.toString('utf8'))
  } catch {
    return null // the text is not an envelope, so the server rejects it
  }
}
