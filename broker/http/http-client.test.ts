import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import type { Network } from '../base/network.ts'
import { tcpNetwork } from '../node/node-network.ts'
import { systemClock } from '../node/system-clock.ts'
import { HttpClient } from './http-client.ts'

async function serve(listener: http.RequestListener): Promise<string> {
  const server = http.createServer(listener)
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}` // the server uses TCP
}

const clientOf = (url: string) =>
  new HttpClient({ network: tcpNetwork, clock: systemClock }, { url, authorization: 'Bearer secret' })
const GET = { method: 'GET', signal: new AbortController().signal }

it('reuses connections', async () => {
  const client = clientOf(await serve(({ socket }, response) => response.end(String(socket.remotePort))))
  const ports = new Set<string>()
  for (let count = 0; count < 12; count += 1) ports.add((await client.send(GET)).text)
  expect(ports.size).toBeLessThan(4)
})

it('follows a limited number of redirects, and sends credentials only to its own server', async () => {
  const other = await serve(({ headers }, response) => response.end(headers.authorization ?? 'anonymous'))
  const client = clientOf(
    await serve(({ url }, response) =>
      response.writeHead(302, { location: url === '/loop' ? url : other }).end(),
    ),
  )
  expect((await clientOf(other).send(GET)).text).toBe('Bearer secret')
  expect((await client.send(GET)).text).toBe('anonymous')
  expect(await client.send({ ...GET, path: 'loop' })).toMatchObject({ status: 302, isOk: false })
})

it('offers the client certificate only to its own server', async () => {
  const other = (await serve((_, response) => response.end())).replace('http', 'https')
  const own = await serve((_, response) => response.writeHead(302, { location: other }).end())
  const offered: unknown[] = []
  const network: Network = {
    listen: (options) => tcpNetwork.listen(options),
    connect: ({ tls, ...options }) => {
      offered.push([tls?.pem, tls?.trusted])
      return tcpNetwork.connect(options)
    },
  }
  const endpoint = {
    url: own.replace('http', 'https'),
    authorization: null,
    tls: { pem: 'key', trusted: 'CA' },
  }
  await new HttpClient({ network, clock: systemClock }, endpoint).send(GET)
  expect(offered).toEqual([
    ['key', 'CA'],
    [undefined, 'CA'],
  ])
})

it('reads a large response that ends with the connection', async () => {
  const url = await serve(({ socket }) => socket.end(`HTTP/1.0 200 OK\r\n\r\n${'x'.repeat(500_000)}`))
  expect((await clientOf(url).send(GET)).text).toHaveLength(500_000)
})

it('rejects an incomplete response, a closed port and a cancelled request', async () => {
  const truncatingUrl = await serve(({ socket }) =>
    socket.end('HTTP/1.1 200 OK\r\ncontent-length: 9\r\n\r\nx'),
  )
  await expect(clientOf(truncatingUrl).send(GET)).rejects.toThrow('aborted')
  await expect(clientOf('http://127.0.0.1:1').send(GET)).rejects.toThrow('refused the connection')
  const cancel = new AbortController()
  const silent = clientOf(await serve(() => cancel.abort()))
  await expect(silent.send({ ...GET, signal: cancel.signal })).rejects.toThrow('aborted')
})
