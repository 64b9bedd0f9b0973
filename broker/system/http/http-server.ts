/**
 * A small HTTP server on 127.0.0.1. It serves the cluster control API, the UI, and services such as the schema
 * registry. Two checks reject requests from other web sites. The `Host` header must be a loopback name, which prevents
 * DNS rebinding. The `Origin` header, if present, must satisfy the `originPolicy` option. Error responses have a JSON
 * body.
 */
import { timingSafeEqual } from 'node:crypto'
import type http from 'node:http'
import https from 'node:https'
import type { Socket } from 'node:net'
import type { SecureContextOptions } from 'node:tls'
import { describeError, type Logger, MIB } from '../../base/index.ts'
import { claimPort, listenWith } from '../ports/claim-port.ts'
import { guardParser } from '../ports/parser-gate.ts'
import { acceptHttp2 } from './accept-http2.ts'
import { HttpError } from './http-error.ts'
import { jsonReply, sendReply } from './http-reply.ts'
import { HttpRequest } from './http-request.ts'
import { type HttpRoute, matchRoute } from './http-routes.ts'
import { nodeHttp } from './node-http.ts'
import { parseAuthorization } from './parse-authorization.ts'

const LOOPBACK_HOST = '127.0.0.1'
const LOOPBACK_NAMES: ReadonlySet<string> = new Set([LOOPBACK_HOST, 'localhost', '[::1]'])

const HANDSHAKE_TIMEOUT_MS = 30_000
const DEFAULT_MAX_CONNECTIONS = 64
const DEFAULT_MAX_BODY_BYTES = MIB

/** Options for `openHttpServer`. */
export interface HttpServerOptions {
  /** 0 selects a free port. */
  readonly port: number
  readonly routes: readonly HttpRoute[]
  /** `deny-all` rejects all requests from web pages. `same-origin` accepts requests from pages of this server. */
  readonly originPolicy: 'deny-all' | 'same-origin'
  /** A name that the `Host` header may contain besides the loopback names, such as `host.docker.internal`. */
  readonly additionalHost?: string | undefined
  readonly logger: Logger
  /** The token that clients send as `Authorization: Bearer …`, or as the password of any user. If undefined, no token is required. */
  readonly token?: string | undefined
  /**
   * If set, the server uses HTTPS and requests an optional client certificate. This function is called for each
   * connection, and must return the same object until the certificates change.
   */
  readonly certificates?: (() => SecureContextOptions) | undefined
  /** If true, clients can also use HTTP/2. */
  readonly acceptsHttp2?: boolean
  /** Headers added to every response. */
  readonly headers?: Readonly<Record<string, string>>
  /** Maximum number of open connections. Default: 64. Further connections are closed. */
  readonly maxConnections?: number
  /** Maximum size of a request body in bytes. Default: 1 MiB. */
  readonly maxBodyBytes?: number
  /** If true, a request may send its body for as long as it likes. Default: for five minutes. */
  readonly acceptsEndlessBodies?: boolean
  /** Ends the message for an unknown path. Default: the list of all routes. */
  readonly routeHint?: string
  /** Creates the JSON body of an error response. Default: `{"error":"…"}`. */
  readonly errorBody?: (error: HttpError) => object
  /** Handles an upgraded connection, for example a WebSocket. May throw an `HttpError`. */
  readonly upgrade?: (message: http.IncomingMessage, socket: Socket, head: Buffer) => void
}

/** An HTTP server that accepts requests. */
export interface HttpServer {
  readonly port: number
  /** Stops listening and closes all connections. */
  close(): Promise<void>
}

/** Starts the server on `options.port`. On failure, rejects with the operating system's error. */
export async function openHttpServer(options: HttpServerOptions): Promise<HttpServer> {
  const { logger, upgrade } = options
  const server =
    options.certificates === undefined
      ? nodeHttp.createServer()
      : createHttpsServer(options.certificates, options)
  server.on(options.certificates === undefined ? 'connection' : 'secureConnection', guardParser)
  if (options.acceptsHttp2 === true) await acceptHttp2(server)
  server.on('request', (message, response) => void respond(message, response, options))
  if (options.acceptsEndlessBodies === true) server.requestTimeout = 0
  server.maxConnections = options.maxConnections ?? DEFAULT_MAX_CONNECTIONS

  if (upgrade !== undefined) {
    server.on('upgrade', (message, socket: Socket, head) => {
      try {
        checkHost(message, options)
        if (!isSameOrigin(message)) throw new HttpError(403, 'The Origin header does not match this server.')
        upgrade(message, socket, head)
      } catch (error) {
        const { status, message: reason } = errorForClient(error, logger)
        logger.warn('connection upgrade rejected', { status, reason })
        const statusLine = `HTTP/1.1 ${status} ${nodeHttp.STATUS_CODES[status]}`
        socket.end(`${statusLine}\r\nConnection: close\r\n\r\n`, () => socket.destroy())
      }
    })
  }
  const address = { host: LOOPBACK_HOST, port: options.port }
  const opened = await claimPort(address, () => listenWith(server, address))
  server.on('error', (error) => logger.error('HTTP server failed', { error: describeError(error) }))
  return opened
}

function createHttpsServer(
  certificates: () => SecureContextOptions,
  { acceptsHttp2 }: HttpServerOptions,
): http.Server {
  let currentCertificates = certificates()
  const server = https.createServer({
    ...currentCertificates,
    ALPNProtocols: acceptsHttp2 === true ? ['h2', 'http/1.1'] : ['http/1.1'],
    requestCert: true,
    rejectUnauthorized: false,
    handshakeTimeout: HANDSHAKE_TIMEOUT_MS,
  })
  return server.prependListener('connection', () => {
    const latestCertificates = certificates()
    if (latestCertificates !== currentCertificates) server.setSecureContext(latestCertificates)
    currentCertificates = latestCertificates
  })
}

async function respond(
  message: http.IncomingMessage,
  response: http.ServerResponse,
  options: HttpServerOptions,
): Promise<void> {
  const connectionClosed = new AbortController()
  response.once('close', () => connectionClosed.abort())
  for (const [name, value] of Object.entries(options.headers ?? {})) response.setHeader(name, value)
  try {
    checkHost(message, options)
    checkOrigin(message, options.originPolicy)
    checkToken(message, options.token)
    const { path, query } = parsePathAndQuery(message)
    const { route, params } = matchRoute(
      options.routes,
      { method: message.method ?? 'GET', path, query },
      options.routeHint,
    )
    const { maxBodyBytes = DEFAULT_MAX_BODY_BYTES } = options
    const request = new HttpRequest(message, { params, query, signal: connectionClosed.signal, maxBodyBytes })
    await sendReply(response, await route.handle(request))
  } catch (error) {
    if (message.socket.destroyed && isDisconnect(error)) return
    const httpError = errorForClient(error, options.logger)
    const { errorBody = ({ message }) => ({ error: message }) } = options
    if (response.headersSent) response.destroy()
    else await sendReply(response, jsonReply(errorBody(httpError), httpError))
  }
}

/** Returns the path, still encoded, and the query parameters of a request. */
export function parsePathAndQuery(message: http.IncomingMessage): {
  readonly path: string
  readonly query: URLSearchParams
} {
  // The query can contain further question marks.
  const [path = '/', ...queryParts] = (message.url ?? '/').split('?')
  return { path, query: new URLSearchParams(queryParts.join('?')) }
}

/** Compares two secrets in constant time, so that response times reveal nothing about the secret. */
export function isSameSecret(actual: string, expected: string): boolean {
  const actualBytes = Buffer.from(actual)
  const expectedBytes = Buffer.from(expected)
  return actualBytes.length === expectedBytes.length && timingSafeEqual(actualBytes, expectedBytes)
}

function checkHost({ headers }: http.IncomingMessage, { additionalHost }: HttpServerOptions): void {
  const hostName = headers.host?.replace(/:\d+$/, '')
  if (additionalHost !== undefined && hostName?.toLowerCase() === additionalHost.toLowerCase()) return
  if (hostName === undefined || !LOOPBACK_NAMES.has(hostName)) {
    const names = additionalHost === undefined ? '127.0.0.1' : `${additionalHost}, 127.0.0.1`
    throw new HttpError(403, `The Host header must be ${names} or localhost.`)
  }
}

function checkOrigin(message: http.IncomingMessage, originPolicy: HttpServerOptions['originPolicy']): void {
  if (message.headers.origin === undefined || (originPolicy === 'same-origin' && isSameOrigin(message)))
    return
  throw new HttpError(403, 'Requests from web pages are not allowed.')
}

function isSameOrigin({ headers }: http.IncomingMessage): boolean {
  return headers.origin === `http://${headers.host}`
}

/** @throws HttpError with status 401. */
export function checkToken(
  { headers }: Pick<http.IncomingMessage, 'headers'>,
  token: string | undefined,
): void {
  if (token === undefined) return
  // The clients of ksqlDB and of Connect often support only Basic authentication.
  const caller = parseAuthorization(headers.authorization ?? '')
  if (caller !== null && isSameSecret('token' in caller ? caller.token : caller.password, token)) return
  throw new HttpError(401, 'The token is missing or wrong.', { 'www-authenticate': 'Bearer' })
}

/** Returns the error for the client. Logs an unexpected error, and does not include its details in the response. */
function errorForClient(error: unknown, logger: Logger): HttpError {
  if (error instanceof HttpError) return error
  logger.error('HTTP request failed', { error: describeError(error) })
  return new HttpError(500, 'The request failed unexpectedly. See the log for details.')
}

/** Returns true if the error means that the client has disconnected. */
function isDisconnect(error: unknown): boolean {
  if (!(error instanceof Error)) return false
  const code = 'code' in error ? error.code : null
  return error.name === 'AbortError' || code === 'ECONNRESET' || code === 'ERR_STREAM_PREMATURE_CLOSE'
}
