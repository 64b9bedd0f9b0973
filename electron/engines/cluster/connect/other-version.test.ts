import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { ConnectClient } from './connect-client.ts'

it('blames the version only if a route of Loupe answers in another form', async () => {
  const server = http.createServer((_, response) => response.end('{}')).listen(0, '127.0.0.1')
  onTestFinished(() => server.close().closeAllConnections())
  await once(server, 'listening')
  // The cast is safe, because the server listens on TCP.
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const client = new ConnectClient({ url, authorization: null }, new AbortController().signal)
  const Reply = z.object({ converters: z.object({}) })
  await expect(client.request(Reply, { path: 'loupe/worker' })).rejects.toMatchObject({
    code: 'unsupported',
    message: expect.stringMatching(`${url} .*version`),
  })
  await expect(client.request(Reply, { path: 'connectors' })).rejects.toThrow('Check the URL')
})
