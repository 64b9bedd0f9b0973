/**
 * Serves the UI and the services on 127.0.0.1, without Electron. A WebSocket request must have this server as its
 * `Origin` and must include the token that is generated at startup. The static files need no token, because they
 * contain no user data.
 */

import { randomBytes } from 'node:crypto'
import fs from 'node:fs'
import type http from 'node:http'
import path from 'node:path'
import { WebSocketServer } from 'ws'
import { HttpError, type HttpReply, isSameSecret, openHttpServer, parsePathAndQuery } from '#broker/system'
import type { Contract } from '#contract/define'
import { CONTENT_SECURITY_POLICY } from './content-security-policy.ts'
import { contentTypeOf } from './content-types.ts'
import { RequestLog } from './request-log.ts'
import { type ServeOptions, serveTransport } from './rpc-server.ts'
import {
  createWebSocketTransport,
  MAX_MESSAGE_BYTES,
  RPC_PATH,
  TOKEN_PROTOCOL_PREFIX,
} from './web-socket-transport.ts'

/** Maximum number of connected browser tabs or commands. */
const MAX_TABS = 32
/** A change continues for this time after its window has lost the connection. */
const RECONNECT_MS = 15_000

/** Maximum number of connections. Each tab can open six connections for static files, and one for the WebSocket. */
const MAX_CONNECTIONS = MAX_TABS * 7

const SECURITY_HEADERS = {
  'content-security-policy': CONTENT_SECURITY_POLICY,
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
  'cross-origin-resource-policy': 'same-origin',
} as const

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
  /** Folder of the built UI, or null to serve no files. */
  readonly staticDirectory: string | null
}

/**
 * Starts the HTTP host. If the port cannot be opened, rejects with the operating system's error, which contains the
 * port number.
 */
export async function openHttpHost<C extends Contract>(options: HttpHostOptions<C>): Promise<HttpHost> {
  const token = randomBytes(24).toString('base64url')
  const webSocketServer = new WebSocketServer({
    noServer: true,
    maxPayload: MAX_MESSAGE_BYTES,
    handleProtocols: (protocols) => [...protocols][0] ?? false,
  })
  const requests = new RequestLog(RECONNECT_MS)
  const server = await openHttpServer({
    port: options.port,
    routes: [
      {
        method: 'GET',
        path: '/health',
        handle: () => ({ headers: { 'content-type': 'text/plain' }, body: 'ok' }),
      },
      {
        method: 'GET',
        path: '/*',
        handle: (request) => serveStaticFile(options.staticDirectory, request.param('*')),
      },
    ],
    originPolicy: 'same-origin',
    logger: options.logger,
    headers: SECURITY_HEADERS,
    maxConnections: MAX_CONNECTIONS,
    upgrade: (message, socket, head) => {
      checkUpgradeRequest(message, { token, openTabCount: webSocketServer.clients.size })
      webSocketServer.handleUpgrade(message, socket, head, (webSocket) =>
        serveTransport(createWebSocketTransport(webSocket), { ...options, requests }),
      )
    },
  })
  return {
    port: server.port,
    token,
    url: `http://127.0.0.1:${server.port}/#token=${token}`,
    close: async () => {
      requests.close()
      webSocketServer.close()
      await server.close()
    },
  }
}

/** @throws HttpError for a wrong path or token, or if too many tabs are connected. */
function checkUpgradeRequest(
  message: http.IncomingMessage,
  { token, openTabCount }: { readonly token: string; readonly openTabCount: number },
): void {
  if (parsePathAndQuery(message).path !== RPC_PATH)
    throw new HttpError(404, `WebSockets are served at ${RPC_PATH}.`)
  const offeredProtocols = (message.headers['sec-websocket-protocol'] ?? '')
    .split(',')
    .map((text) => text.trim())
  if (!offeredProtocols.some((protocol) => isSameSecret(protocol, TOKEN_PROTOCOL_PREFIX + token))) {
    throw new HttpError(401, 'The token is wrong.')
  }
  if (openTabCount >= MAX_TABS)
    throw new HttpError(503, `At most ${MAX_TABS} browser tabs or commands can be connected.`)
}

async function serveStaticFile(staticDirectory: string | null, name: string): Promise<HttpReply> {
  if (staticDirectory === null) throw new HttpError(404, 'This page does not exist.')
  const file = path.join(staticDirectory, name === '' ? 'index.html' : name)
  const isInStaticDirectory = file.startsWith(staticDirectory + path.sep)
  const content = isInStaticDirectory ? await readFileOrNull(file) : null
  if (content === null) throw new HttpError(404, 'This page does not exist.')
  const hasHashInName = name.startsWith('assets/')
  return {
    headers: {
      'content-type': contentTypeOf(file),
      'cache-control': hasHashInName ? 'public, max-age=31536000, immutable' : 'no-store',
    },
    body: content,
  }
}

async function readFileOrNull(file: string): Promise<Buffer | null> {
  try {
    return await fs.promises.readFile(file)
  } catch {
    return null // the path does not exist or is a folder
  }
}
