/** Without `parser-gate.ts`, this test ends its own process: with HTTP/2 on any Node, and with HTTP/1.1 on Node 20. */
import { once } from 'node:events'
import http2 from 'node:http2'
import net from 'node:net'
import { expect, it } from 'vitest'
import { caseCount } from '../../testing/case-counts.ts'
import { startWorker } from './start-worker.ts'

const CLIENT_COUNT = 4
/** Node passes more than 31 headers to JavaScript in parts. */
const REQUEST = `POST / HTTP/1.1\r\nHost: localhost\r\n${'a: b\r\n'.repeat(70)}Content-Length: 2\r\n\r\n{}`

/** Each sends requests until it is destroyed, and resolves at its first answer. */
const CLIENTS = [
  async (port: number) => {
    const socket = net.connect(port, '127.0.0.1').on('error', () => {}) // the server goes away
    socket.on('data', () => socket.write(REQUEST)).write(REQUEST)
    await once(socket, 'data')
    return socket
  },
  async (port: number) => {
    const session = http2.connect(`http://127.0.0.1:${port}`).on('error', () => {}) // the server goes away
    const send = (): http2.ClientHttp2Stream =>
      session
        .request({ ':method': 'POST' })
        .on('error', () => {}) // the server goes away
        .on('end', () => session.destroyed || session.closed || send())
        .resume()
        .end('{}')
    await once(send(), 'response')
    return session
  },
]

it('survives the termination of a thread that is answering requests', async () => {
  for (let round = 0; round < caseCount(100); round += 1) {
    const url = new URL('../../testing/busy-server-fixture.ts', import.meta.url)
    const worker = await startWorker(url, { name: 'fixture', data: null })
    const [port] = await once(worker.port, 'message')
    const clients = await Promise.all(
      CLIENTS.flatMap((connect) => Array.from({ length: CLIENT_COUNT }, () => connect(port))),
    )
    await worker.stop(round % 20)
    for (const client of clients) client.destroy()
    expect(await worker.whenEnded).toBeNull()
  }
})
