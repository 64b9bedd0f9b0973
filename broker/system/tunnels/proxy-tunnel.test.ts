import http from 'node:http'
import net, { type AddressInfo } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ProxyServer } from '../../base/runtime/network.ts'
import { tcpNetwork } from '../runtime/node-network.ts'

const echoServer = net.createServer((socket) => void socket.pipe(socket))

/**
 * A SOCKS5 server (RFC 1928, RFC 1929) that accepts only the user `anna`. `handshakeSteps` contains one handler for
 * each handshake message.
 */
const socksProxy = net.createServer((client) => {
  const handshakeSteps = [
    () => client.write(Buffer.from([5, 2])),
    (message: Buffer) => {
      const hasValidCredentials = message.includes('anna') && message.includes('secret')
      client.write(Buffer.from([1, hasValidCredentials ? 0 : 1]))
    },
    (message: Buffer) => {
      client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]))
      const target = net.connect(message.readUInt16BE(message.length - 2), '127.0.0.1')
      client.pipe(target).pipe(client)
    },
  ]
  client.on('data', (message: Buffer) => handshakeSteps.shift()?.(message))
  client.on('error', () => {}) // ignore the errors that occur when a test destroys its connection
})

const httpProxy = http.createServer().on('connect', (request, client) => {
  if (request.headers['proxy-authorization'] !== `Basic ${btoa('anna:secret')}`) {
    client.end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
    return
  }
  const target = net.connect(Number(request.url?.split(':')[1]), '127.0.0.1', () => {
    client.write('HTTP/1.1 200 Connection Established\r\n\r\n')
    client.pipe(target).pipe(client)
  })
  target.on('error', () => client.end('HTTP/1.1 502 Bad Gateway\r\n\r\n'))
})

const servers = [echoServer, socksProxy, httpProxy]
beforeAll(() =>
  Promise.all(
    servers.map((server) => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))),
  ),
)
afterAll(() => {
  for (const server of servers) server.close()
})

// The cast is safe, because all servers listen on TCP ports.
const portOf = (server: net.Server) => (server.address() as AddressInfo).port

const connectThrough = (type: ProxyServer['type'], password: string, port = portOf(echoServer)) =>
  tcpNetwork.connect({
    host: '127.0.0.1',
    port,
    timeoutMs: 5_000,
    proxy: {
      type,
      host: '127.0.0.1',
      port: portOf(type === 'http' ? httpProxy : socksProxy),
      login: { username: 'anna', password },
    },
  })

describe.each(['socks5', 'http'] as const)('a %s proxy', (type) => {
  it('forwards all bytes in both directions', async () => {
    const connection = await connectThrough(type, 'secret')
    const receivedText = new Promise<string>((resolve) =>
      connection.setHandler({
        onData: (chunk) => resolve(String(chunk)),
        onDrain: () => {},
        onClose: () => {},
      }),
    )
    connection.write([Buffer.from('hello')])
    await expect(receivedText).resolves.toBe('hello')
    connection.destroy()
  })

  it('rejects a wrong password, and the error contains the proxy address', async () => {
    await expect(connectThrough(type, 'wrong')).rejects.toMatchObject({
      code: 'PROXY',
      message: expect.stringMatching(/^The proxy 127\.0\.0\.1:\d+ could not connect to 127\.0\.0\.1:\d+: /),
    })
  })
})

it('reports the HTTP status if an HTTP proxy cannot reach the target', async () => {
  await expect(connectThrough('http', 'secret', 1)).rejects.toThrow(/HTTP status 502 Bad Gateway/)
})
