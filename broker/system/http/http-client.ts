/**
 * The HTTP client for schema registries, token endpoints, metrics and webhooks. Unlike `fetch`, it can use the proxy, the SSH tunnel and
 * the certificates that are configured for a Kafka connection.
 * It builds on `node:http`, because `undici` adds at least 24 ms and 14 MB to the first request of a process (ADR 40).
 */
import type http from 'node:http'
import { unescape } from 'node:querystring'
import { Duplex } from 'node:stream'
import { type Clock, MIB, raceAbort, SECOND_MS } from '../../base/index.ts'
import {
  type Network,
  type NetworkConnection,
  NetworkError,
  type ProxyServer,
  type TlsClientOptions,
} from '../../base/runtime/index.ts'
import { parseKubernetesHost } from '../../model/index.ts'
import { feedParser } from '../ports/parser-gate.ts'
import { getAccessToken } from './access-token.ts'
import { nodeHttp } from './node-http.ts'
import { readLines } from './read-lines.ts'
import { type AccessToken, type TokenSource } from './token-source.ts'

/** OpenSSL's errors for a server that answers the handshake in plain text. */
const PLAIN_SERVER_CODES = /WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/

const CONNECT_TIMEOUT_MS = 15 * SECOND_MS
/** Shorter than typical server idle timeouts, so that the client closes an idle connection first. */
const IDLE_TIMEOUT_MS = 3 * SECOND_MS
/**
 * The maximum number of connections of one pool through a proxy. The limit is low because the proxy can be an SSH server, which by
 * default rejects more than 10 parallel logins.
 */
const MAX_PROXY_CONNECTIONS = 4
const MAX_CONNECTIONS = 64
const MAX_RESPONSE_BYTES = 64 * MIB
const MAX_REDIRECTS = 5
const TOKEN_TIMEOUT_MS = 10 * SECOND_MS

/** The connection settings for an HTTP service. They are plain data, so they can be sent to a worker thread. */
export interface HttpEndpoint {
  readonly url: string
  /** The value of the `Authorization` header; null without authentication. */
  readonly authorization: string | null
  /** Gives a bearer token, unless `authorization` is set. */
  readonly oauth?: TokenSource | undefined
  /** Further headers that go with the `Authorization` header. */
  readonly loginHeaders?: Readonly<Record<string, string>>
  /** The client certificate, and certificates to trust in addition to the public CAs and those of the system. */
  readonly tls?: TlsClientOptions | undefined
  readonly proxy?: ProxyServer | undefined
}

interface HttpRuntime {
  readonly network: Network
  readonly clock: Pick<Clock, 'after' | 'nowMs'>
}

/** A request of `HttpClient`. */
export interface OutgoingRequest {
  readonly method: string
  /** Relative to the URL of the endpoint. By default, the request goes to the endpoint URL itself. */
  readonly path?: string
  readonly headers?: Readonly<Record<string, string>>
  readonly body?: string | Uint8Array | undefined
  /** True if applying the request twice does no harm. Default: true for GET. */
  readonly isRepeatable?: boolean
  /** Default: 64 MiB. */
  readonly maxResponseBytes?: number
  /** Default: true. */
  readonly followsRedirects?: boolean
  /** Receives the body of a successful response in chunks. `HttpResponse.text` is then empty. */
  readonly onText?: (text: string) => void
  readonly signal: AbortSignal
}

/** The status and the whole body of a response. */
export interface HttpResponse {
  readonly status: number
  readonly isOk: boolean
  readonly headers: http.IncomingHttpHeaders
  readonly text: string
}

/** Returns the value of the `Authorization` header for HTTP Basic authentication (RFC 7617). */
export function basicAuthorization(username: string, password: string): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`
}

/** Moves the username and password of a URL into the `Authorization` header. A stray `%` stays as it is. */
export function splitLogin(address: string): HttpEndpoint {
  const url = new URL(address)
  const authorization = url.username
    ? basicAuthorization(unescape(url.username), unescape(url.password))
    : null
  return { url: Object.assign(url, { username: '', password: '' }).href, authorization }
}

/** Returns a valid token. Rejects with TokenError, or with NetworkError if the token endpoint is away. */
export function requestAccessToken(
  source: TokenSource,
  route: HttpRuntime & Pick<HttpEndpoint, 'tls' | 'proxy'>,
): Promise<AccessToken> {
  const { clock, proxy } = route
  return getAccessToken(source, {
    clock,
    proxy,
    post: ({ tokenUrl: url, trustedCertificates, pinnedCertificates }, { form, login }) =>
      new HttpClient(route, {
        url,
        proxy,
        tls: {
          ...route.tls,
          ...(trustedCertificates && { trustedCertificates }),
          ...(pinnedCertificates && { pinnedCertificates }),
        },
        authorization: login && basicAuthorization(...login),
      }).send({
        method: 'POST',
        headers: {
          accept: 'application/json',
          connection: 'close',
          'content-type': 'application/x-www-form-urlencoded',
        },
        body: String(form),
        // A redirect would pass a secret in the form on.
        followsRedirects: [...form.keys()].every((name) => /^(grant_type|scope|audience)$/.test(name)),
        signal: AbortSignal.timeout(TOKEN_TIMEOUT_MS),
      }),
  })
}

/**
 * Sends requests to one endpoint. Idle connections close after a few seconds, so the client needs no `close`.
 *
 * A server may close an idle connection just when the next request is on its way (RFC 9112, section 9.5), and the client
 * cannot tell whether that request was applied. So only a repeatable request uses an idle connection, and it is sent again
 * on a new one if the old one ends without a response. Any other request gets a new connection from the start.
 */
export class HttpClient {
  readonly #runtime: HttpRuntime
  readonly #endpoint: HttpEndpoint
  readonly #reusingAgent: http.Agent
  readonly #singleUseAgent: http.Agent

  constructor(runtime: HttpRuntime, endpoint: HttpEndpoint) {
    this.#runtime = runtime
    this.#endpoint = endpoint
    this.#reusingAgent = new EndpointAgent(runtime, endpoint, { keepAlive: true })
    this.#singleUseAgent = new EndpointAgent(runtime, endpoint)
  }

  /**
   * Sends the request and follows redirects that do not change the HTTP method. Rejects if the connection fails or the
   * response is too large.
   */
  async send(request: OutgoingRequest): Promise<HttpResponse> {
    let url = this.#urlOf(request)
    for (let redirectCount = 0; ; redirectCount += 1) {
      const response = await this.#open(url, request)
      const { statusCode: status = 0, headers } = response
      const isOk = status >= 200 && status < 300
      const { maxResponseBytes = MAX_RESPONSE_BYTES, followsRedirects = true } = request
      let text = ''
      const onText = (isOk ? request.onText : undefined) ?? ((chunk: string) => void (text += chunk))
      const decoder = new TextDecoder()
      await readBody(response, maxResponseBytes, (chunk) => onText(decoder.decode(chunk, { stream: true })))
      const isRedirect =
        request.method === 'GET' ? status >= 300 && status < 400 : status === 307 || status === 308
      if (
        !isRedirect ||
        !followsRedirects ||
        headers.location === undefined ||
        redirectCount === MAX_REDIRECTS
      )
        return { status, isOk, headers, text }
      url = new URL(headers.location, url)
    }
  }

  /** Sends the request, and returns a binary response. Follows no redirect. */
  async sendForBytes(request: OutgoingRequest): Promise<{ readonly status: number; readonly bytes: Buffer }> {
    const response = await this.#open(this.#urlOf(request), request)
    const chunks: Buffer[] = []
    await readBody(response, request.maxResponseBytes ?? MAX_RESPONSE_BYTES, (chunk) => chunks.push(chunk))
    return { status: response.statusCode ?? 0, bytes: Buffer.concat(chunks) }
  }

  /**
   * Sends the request, and returns the lines of a response that may never end. The server waits while the caller does
   * not read. `maxResponseBytes` limits each line. Follows no redirect.
   */
  async openLines(
    request: OutgoingRequest,
  ): Promise<{ readonly status: number; readonly lines: AsyncIterable<string> }> {
    // Callers use one client for each stream. Their idle connections would fill the server's limit.
    const headers = { ...request.headers, connection: 'close' }
    const response = await this.#open(this.#urlOf(request), { ...request, headers })
    return {
      status: response.statusCode ?? 0,
      lines: readLines(response, request.maxResponseBytes ?? MAX_RESPONSE_BYTES),
    }
  }

  #urlOf({ path }: OutgoingRequest): URL {
    const baseUrl = this.#endpoint.url
    return new URL(path === undefined ? baseUrl : `${baseUrl.replace(/(?<!\/)\/+$/, '')}/${path}`)
  }

  async #getLoginHeaders(signal: AbortSignal): Promise<Record<string, string>> {
    const { authorization, oauth, loginHeaders } = this.#endpoint
    if (authorization !== null) return { ...loginHeaders, authorization }
    if (oauth === undefined) return {}
    const { token } = await raceAbort(
      requestAccessToken(oauth, { ...this.#runtime, ...this.#endpoint }),
      signal,
    )
    return { ...loginHeaders, authorization: `Bearer ${token}` }
  }

  async #open(url: URL, request: OutgoingRequest): Promise<http.IncomingMessage> {
    const { method, body, signal, isRepeatable = method === 'GET' } = request
    const isSameOrigin = url.origin === new URL(this.#endpoint.url).origin
    const loginHeaders = isSameOrigin ? await this.#getLoginHeaders(signal) : {}
    const headers = { ...request.headers, host: url.host, 'user-agent': 'loupe', ...loginHeaders }
    const sendWith = (agent: http.Agent) =>
      new Promise<http.IncomingMessage>((resolve, reject) => {
        signal.throwIfAborted()
        // Listen for the abort here, because Node reports an abort only after the request has a connection.
        const onAbort = () => reject(signal.reason)
        signal.addEventListener('abort', onAbort, { once: true })
        let hasResponse = false
        const outgoing = nodeHttp.request({ agent, method, path: url.pathname + url.search, headers, signal })
        outgoing
          .on('response', (response) => {
            hasResponse = true
            resolve(response)
          })
          .on('error', (error) =>
            outgoing.reusedSocket && !hasResponse && !signal.aborted
              ? resolve(sendWith(this.#singleUseAgent))
              : reject(error),
          )
          .on('close', () => signal.removeEventListener('abort', onAbort))
          .end(body)
      })
    if (!isSameOrigin)
      return sendWith(new EndpointAgent(this.#runtime, withoutCredentials(this.#endpoint, url)))
    return sendWith(isRepeatable ? this.#reusingAgent : this.#singleUseAgent)
  }
}

/**
 * Returns the endpoint for a cross-origin redirect. Drops the `Authorization` header and the client certificate.
 */
function withoutCredentials(
  { proxy, tls: { trustedCertificates, pinnedCertificates = [] } = {} }: HttpEndpoint,
  url: URL,
): HttpEndpoint {
  return {
    url: url.href,
    authorization: null,
    proxy,
    tls: { pinnedCertificates, ...(trustedCertificates && { trustedCertificates }) },
  }
}

async function readBody(
  response: AsyncIterable<Buffer>,
  maxBytes: number,
  onChunk: (chunk: Buffer) => void,
): Promise<void> {
  let sizeBytes = 0
  for await (const chunk of response) {
    sizeBytes += chunk.length
    if (sizeBytes > maxBytes)
      throw new NetworkError('OTHER', `The response has more than ${maxBytes / MIB} MiB`)
    onChunk(chunk)
  }
}

/** The pool of connections to one server. */
class EndpointAgent extends nodeHttp.Agent {
  readonly #connect: () => Promise<NetworkConnection>
  readonly #clock: HttpRuntime['clock']

  constructor({ network, clock }: HttpRuntime, endpoint: HttpEndpoint, { keepAlive = false } = {}) {
    super({
      keepAlive,
      maxSockets: endpoint.proxy === undefined ? MAX_CONNECTIONS : MAX_PROXY_CONNECTIONS,
    })
    this.#clock = clock
    this.#connect = () => connect(network, endpoint)
  }

  override createConnection(): Duplex {
    return new ConnectionStream(this.#connect())
  }

  override keepSocketAlive(stream: ConnectionStream): boolean {
    stream.cancelIdleTimer = this.#clock.after(IDLE_TIMEOUT_MS, () => stream.destroy())
    return true
  }

  override reuseSocket(stream: ConnectionStream, request: http.ClientRequest): void {
    stream.cancelIdleTimer()
    super.reuseSocket(stream, request)
  }
}

async function connect(network: Network, { url, proxy, tls: identity = {} }: HttpEndpoint) {
  const { protocol, hostname, port } = new URL(url)
  const hasTls = protocol === 'https:'
  // Also trust the public CAs, because an HTTP service often uses one even if the brokers use a private CA.
  const trustsSystem = identity.trustedCertificates === undefined || hostname !== '127.0.0.1'
  const isOutside =
    proxy?.type === 'kubernetes' && parseKubernetesHost(hostname, proxy.namespace ?? '') === null
  return network.connect({
    host: hostname.replace(/^\[|\]$/g, ''),
    port: Number(port) || (hasTls ? 443 : 80),
    timeoutMs: CONNECT_TIMEOUT_MS,
    tls: hasTls ? { ...identity, trustsSystem, checksHostName: true } : undefined,
    proxy: isOutside ? undefined : proxy,
  })
}

/** Adapts a connection to the stream that `node:http` expects. A write is delayed until the connection is open. */
class ConnectionStream extends Duplex {
  cancelIdleTimer = () => {}
  readonly #pendingConnection: Promise<NetworkConnection | null>

  constructor(pendingConnection: Promise<NetworkConnection>) {
    super({ allowHalfOpen: false })
    this.#pendingConnection = pendingConnection.then(
      (connection) => {
        connection.setHandler({
          onData: (chunk) => feedParser(() => this.push(chunk)),
          onDrain: () => {},
          onClose: (error) => (error === null ? this.push(null) : this.#fail(error)),
        })
        return connection
      },
      (error: Error) => this.#fail(error),
    )
  }

  /** The HTTP agent expects every socket to have this method. */
  ref(): void {}

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, onFlushed: () => void): void {
    void this.#pendingConnection.then((connection) => connection?.write([chunk], () => onFlushed()))
  }

  override _final(): void {
    this.destroy()
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    void this.#pendingConnection.then((connection) => connection?.destroy())
    this.cancelIdleTimer()
    done(error)
  }

  #fail(error: Error): null {
    // For a TLS error, report the cause. The NetworkError's own message is about broker settings, which do not apply
    // here.
    const isTlsError = error instanceof NetworkError && error.code === 'TLS'
    const cause = isTlsError && error.cause instanceof Error ? error.cause : error
    const isPlainServer = 'code' in cause && PLAIN_SERVER_CODES.test(String(cause.code))
    this.destroy(
      isPlainServer
        ? new NetworkError(
            'TLS',
            'The server does not use TLS on this port. Try http:// instead of https://',
            { cause },
          )
        : cause,
    )
    return null
  }
}
