import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import type { Network } from '../../base/runtime/network.ts'
import { tcpNetwork } from '../runtime/node-network.ts'
import { systemClock } from '../runtime/system-clock.ts'
import { HttpClient } from './http-client.ts'

async function startServer(listener: http.RequestListener): Promise<string> {
  const server = http.createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}` // A TCP server always returns an `AddressInfo`.
}

const createClient = (url: string) =>
  new HttpClient({ network: tcpNetwork, clock: systemClock }, { url, authorization: 'Bearer secret' })
const GET_REQUEST = { method: 'GET', signal: new AbortController().signal }

it('reuses connections', async () => {
  const client = createClient(
    await startServer(({ socket }, response) => response.end(String(socket.remotePort))),
  )
  const ports = new Set<string>()
  for (let count = 0; count < 12; count += 1) ports.add((await client.send(GET_REQUEST)).text)
  expect(ports.size).toBeLessThan(4)
})

it('repeats a repeatable request that meets a closed connection, and gives any other a new connection', async () => {
  const usedSockets = new WeakSet()
  const received: string[] = []
  const client = createClient(
    await startServer(({ socket, method }, response) => {
      received.push(`${method} ${usedSockets.has(socket) ? 'dropped' : 'answered'}`)
      if (usedSockets.has(socket)) return void socket.destroy()
      usedSockets.add(socket)
      response.end()
    }),
  )
  for (const request of [
    {},
    { method: 'POST' },
    { method: 'DELETE' },
    {},
    {},
    { method: 'PUT', isRepeatable: true },
  ]) {
    expect(await client.send({ ...GET_REQUEST, ...request })).toMatchObject({ status: 200 })
    await new Promise(setImmediate)
  }
  expect(received.join()).toBe(
    'GET answered,POST answered,DELETE answered,GET dropped,GET answered,GET answered,PUT dropped,PUT answered',
  )
})

it('never repeats a write whose answer is lost', async () => {
  let count = 0
  const client = createClient(
    await startServer(({ socket, method }, response) => {
      if (method === 'GET') return void response.end()
      count += 1
      socket.destroy()
    }),
  )
  await client.send(GET_REQUEST)
  await expect(client.send({ ...GET_REQUEST, method: 'POST' })).rejects.toThrow('socket hang up')
  expect(count).toBe(1)
})

it('follows a limited number of redirects, and sends credentials only to the origin of its endpoint', async () => {
  const otherUrl = await startServer(({ headers }, response) =>
    response.end(headers.authorization ?? 'anonymous'),
  )
  const client = createClient(
    await startServer(({ url }, response) =>
      response.writeHead(302, { location: url === '/loop' ? url : otherUrl }).end(),
    ),
  )
  expect((await createClient(otherUrl).send(GET_REQUEST)).text).toBe('Bearer secret')
  expect((await client.send(GET_REQUEST)).text).toBe('anonymous')
  expect(await client.send({ ...GET_REQUEST, path: 'loop' })).toMatchObject({ status: 302, isOk: false })
})

it('presents the client certificate only to the origin of its endpoint', async () => {
  const otherUrl = (await startServer((_, response) => response.end())).replace('http', 'https')
  const endpointUrl = await startServer((_, response) =>
    response.writeHead(302, { location: otherUrl }).end(),
  )
  const presentedCertificates: unknown[] = []
  const network: Network = {
    listen: (options) => tcpNetwork.listen(options),
    connect: ({ tls, ...options }) => {
      presentedCertificates.push([tls?.pem, tls?.trustedCertificates])
      return tcpNetwork.connect(options)
    },
  }
  const endpoint = {
    url: endpointUrl.replace('http', 'https'),
    authorization: null,
    tls: { pem: 'key', trustedCertificates: 'CA' },
  }
  await new HttpClient({ network, clock: systemClock }, endpoint).send(GET_REQUEST)
  expect(presentedCertificates).toEqual([
    ['key', 'CA'],
    [undefined, 'CA'],
  ])
})

it('suggests http:// if the server does not use TLS', async () => {
  const url = (await startServer((_, response) => response.end())).replace('http', 'https')
  await expect(createClient(url).send(GET_REQUEST)).rejects.toThrow('Try http:// instead of https://')
})

it('reads a large response without a content length until the connection closes', async () => {
  const url = await startServer(({ socket }) => socket.end(`HTTP/1.0 200 OK\r\n\r\n${'x'.repeat(500_000)}`))
  expect((await createClient(url).send(GET_REQUEST)).text).toHaveLength(500_000)
})

it('rejects if the response is incomplete, the port is closed, or the caller aborts', async () => {
  const truncatingUrl = await startServer(({ socket }) =>
    socket.end('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nx'),
  )
  await expect(createClient(truncatingUrl).send(GET_REQUEST)).rejects.toThrow('aborted')
  await expect(createClient('http://127.0.0.1:1').send(GET_REQUEST)).rejects.toThrow('refused the connection')
  const abortController = new AbortController()
  const clientOfSilentServer = createClient(await startServer(() => abortController.abort()))
  await expect(clientOfSilentServer.send({ ...GET_REQUEST, signal: abortController.signal })).rejects.toThrow(
    'aborted',
  )
})

it('keeps no idle connection after a stream of lines', async () => {
  const client = createClient(
    await startServer(({ headers }, response) => response.end(`${headers.connection}\n`)),
  )
  const lines = []
  for await (const line of (await client.openLines(GET_REQUEST)).lines) lines.push(line)
  expect(lines).toEqual(['close'])
})
