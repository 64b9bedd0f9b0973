import http from 'node:http'
import net from 'node:net'
import { afterEach, describe, expect, it } from 'vitest'
import { createLogger, type LogRecord, silentLogger } from '../../base/logger.ts'
import { HttpError } from './http-error.ts'
import { jsonReply } from './http-reply.ts'
import type { HttpRoute } from './http-routes.ts'
import { type HttpServer, type HttpServerOptions, openHttpServer } from './http-server.ts'

const MAX_BODY_BYTES = 1_000

let server: HttpServer
let logRecords: LogRecord[] = []
afterEach(() => server.close())

async function startServer(
  routes: readonly HttpRoute[],
  options: Partial<HttpServerOptions> = {},
): Promise<void> {
  logRecords = []
  const logger = createLogger({
    source: 'http',
    level: 'warn',
    nowMs: () => 0,
    sink: (record) => logRecords.push(record),
  })
  server = await openHttpServer({
    port: 0,
    routes,
    originPolicy: 'deny-all',
    logger,
    maxBodyBytes: MAX_BODY_BYTES,
    ...options,
  })
}

interface Response {
  readonly status: number | undefined
  readonly headers: http.IncomingHttpHeaders
  readonly text: string
}

function send(
  method: string,
  path: string,
  { headers = {}, body = '' }: { readonly headers?: http.OutgoingHttpHeaders; readonly body?: string } = {},
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const request = http.request(
      { port: server.port, host: '127.0.0.1', method, path, headers },
      (response) => {
        let text = ''
        response.on('data', (chunk) => (text += String(chunk)))
        response.on('end', () => resolve({ status: response.statusCode, headers: response.headers, text }))
        response.on('error', reject)
      },
    )
    request.on('error', reject)
    request.end(body)
  })
}

const subjectRoute: HttpRoute = {
  method: 'GET',
  path: '/subjects/{name}/versions',
  query: ['deleted'],
  handle: (request) => jsonReply([request.param('name'), request.query.get('deleted')]),
}
const echoRoute: HttpRoute = {
  method: 'POST',
  path: '/echo',
  handle: async (request) => jsonReply({ received: await request.json() }, { status: 201 }),
}

describe('openHttpServer: routes', () => {
  it('decodes path parameters and query parameters', async () => {
    await startServer([subjectRoute])
    const response = await send('GET', '/subjects/a%2Fb%20c/versions?deleted=a?b')
    expect([response.status, response.text]).toEqual([200, '["a/b c","a?b"]\n'])
    expect(response.headers).toMatchObject({
      'content-type': 'application/json; charset=utf-8',
      'cache-control': 'no-store',
    })
  })

  it.each([
    [
      'GET',
      '/nothing',
      404,
      '/nothing does not exist. Available: GET /subjects/{name}/versions, POST /echo.',
    ],
    ['GET', '/subjects/%zz/versions', 404, 'does not exist'],
    ['DELETE', '/echo', 405, 'Use POST.'],
    ['GET', '/subjects/a/versions?delete=1', 400, 'Unknown query parameter \\"delete\\".'],
  ])('rejects %s %s with status %i', async (method, path, status, message) => {
    await startServer([subjectRoute, echoRoute])
    const response = await send(method, path)
    expect(response.status).toBe(status)
    expect(response.text).toContain(message)
    expect(JSON.parse(response.text)).toEqual({ error: expect.stringMatching(/\.$/) })
  })

  it('sends no body in response to HEAD, even if the GET route returns a stream', async () => {
    async function* endlessStream() {
      while (true) yield 'x'
    }
    await startServer([{ method: 'GET', path: '/*', handle: () => ({ body: endlessStream() }) }])
    expect(await send('HEAD', '/any/path')).toMatchObject({ status: 200, text: '' })
  })
})

describe('openHttpServer: request bodies', () => {
  it('parses a JSON body', async () => {
    await startServer([echoRoute])
    const response = await send('POST', '/echo', { body: '{"a":1}' })
    expect([response.status, response.text]).toEqual([201, '{"received":{"a":1}}\n'])
    expect((await send('POST', '/echo', { body: '{' })).status).toBe(400)
  })

  it('rejects a body above the limit and closes the connection', async () => {
    await startServer([echoRoute])
    const bodyAtLimit = JSON.stringify('x'.repeat(MAX_BODY_BYTES - 2))
    expect((await send('POST', '/echo', { body: bodyAtLimit })).status).toBe(201)
    const rejection = await send('POST', '/echo', { body: `${bodyAtLimit} ` })
    expect(rejection.status).toBe(413)
    expect(rejection.headers.connection).toBe('close')
  })

  it.each([
    ['/echo', 413],
    ['/unknown', 404],
  ])('lets a client that reads only after its whole body see the refusal of %s', async (path, status) => {
    await startServer([echoRoute])
    const body = Buffer.alloc(32_000_000)
    const socket = net.connect(server.port, '127.0.0.1').pause()
    socket.write(
      `POST ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: ${body.length}\r\n\r\n`,
    )
    await new Promise((resolve, reject) => socket.on('error', reject).write(body, resolve))
    expect(Buffer.concat(await socket.toArray()).toString()).toMatch(`HTTP/1.1 ${status}`)
  })
})

describe('openHttpServer: access control', () => {
  it.each([
    ['a Host that is not a loopback address', { host: 'rebound.example.org' }],
    ['a Host that only starts with a loopback address', { host: '127.0.0.1.example.org:80' }],
    ['an Origin header', { origin: 'http://example.org' }],
    ['the header `Origin: null`', { origin: 'null' }],
  ])('rejects a request with %s', async (_what, headers) => {
    await startServer([echoRoute])
    expect((await send('POST', '/echo', { headers, body: '{}' })).status).toBe(403)
  })

  it('accepts same-origin requests if `originPolicy` is `same-origin`', async () => {
    await startServer([echoRoute], { originPolicy: 'same-origin' })
    const sendFrom = (origin: string) => send('POST', '/echo', { headers: { origin }, body: '{}' })
    expect((await sendFrom(`http://127.0.0.1:${server.port}`)).status).toBe(201)
    expect((await sendFrom('http://127.0.0.1:1')).status).toBe(403)
  })

  it('rejects requests that do not have the configured bearer token', async () => {
    await startServer([echoRoute], { token: 'secret' })
    const sendWithAuthorization = (authorization: string) =>
      send('POST', '/echo', { headers: { authorization }, body: '{}' })
    expect((await send('POST', '/echo', { body: '{}' })).status).toBe(401)
    expect((await sendWithAuthorization('Bearer guess!')).status).toBe(401)
    expect((await sendWithAuthorization('Bearer secret')).status).toBe(201)
  })
})

describe('openHttpServer: errors', () => {
  it('returns the message of an HttpError, and logs other errors without returning their details', async () => {
    const failingRoute = (path: string, error: Error): HttpRoute => ({
      method: 'GET',
      path,
      handle: () => Promise.reject(error),
    })
    await startServer([
      failingRoute('/refused', new HttpError(409, 'Not now.')),
      failingRoute('/broken', new TypeError('secret path')),
    ])
    expect(await send('GET', '/refused')).toMatchObject({ status: 409, text: '{"error":"Not now."}\n' })
    expect(logRecords).toEqual([])
    const response = await send('GET', '/broken')
    expect(response.status).toBe(500)
    expect(response.text).not.toContain('secret path')
    expect(logRecords).toMatchObject([{ level: 'error', fields: { error: 'secret path' } }])
  })

  it('closes the connection when a stream fails after its first bytes', async () => {
    async function* failingStream() {
      yield 'first'
      throw new TypeError('the source failed')
    }
    await startServer([{ method: 'GET', path: '/', handle: () => ({ body: failingStream() }) }])
    await expect(send('GET', '/')).rejects.toThrow('aborted')
    expect(logRecords).toMatchObject([{ fields: { error: 'the source failed' } }])
  })

  it('stops a stream when the client disconnects', async () => {
    const streamStopped = Promise.withResolvers<void>()
    await startServer([
      {
        method: 'GET',
        path: '/',
        handle: ({ signal }) => {
          signal.addEventListener('abort', () => streamStopped.resolve())
          return { body: untilAborted(signal) }
        },
      },
    ])
    const request = http.get({ host: '127.0.0.1', port: server.port }, (response) =>
      response.once('data', () => request.destroy()),
    )
    request.on('error', () => {})
    await streamStopped.promise
    expect(logRecords).toEqual([])
  })
})

async function* untilAborted(signal: AbortSignal) {
  yield 'first'
  await new Promise((resolve) => signal.addEventListener('abort', resolve))
}

describe('openHttpServer: ports and connections', () => {
  it('closes idle connections, upgraded connections and connections with an incomplete request on shutdown', async () => {
    const connectionUpgraded = Promise.withResolvers<void>()
    await startServer([], { upgrade: () => connectionUpgraded.resolve() })
    const address = `127.0.0.1:${server.port}`
    const upgrade = `GET / HTTP/1.1\r\nHost: ${address}\r\nOrigin: http://${address}\r\nConnection: Upgrade\r\nUpgrade: x\r\n\r\n`
    const socketClosePromises = ['', 'GET / HTTP/1.1\r\n', upgrade].map(
      (text) =>
        new Promise<void>((resolve) => {
          const socket = net.connect({ port: server.port, host: '127.0.0.1', allowHalfOpen: true })
          socket.on('connect', () => socket.write(text))
          socket.on('error', () => {})
          socket.on('close', () => resolve())
          socket.on('end', () => socket.end())
        }),
    )
    await connectionUpgraded.promise
    await server.close()
    await Promise.all(socketClosePromises)
  })

  it('fails with EADDRINUSE if the port is in use', async () => {
    await startServer([])
    const secondServer = openHttpServer({
      port: server.port,
      routes: [],
      originPolicy: 'deny-all',
      logger: silentLogger,
    })
    await expect(secondServer).rejects.toMatchObject({ code: 'EADDRINUSE' })
  })
})
