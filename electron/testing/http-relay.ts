/** Stands between Loupe and an HTTP service without TLS, and tells the test of each request. */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { nodeHttp } from '#broker/system/http/node-http'

/**
 * `onRequest` gets the method and the path. The request waits for its result before it goes to `url`. If `answer` returns
 * a status and a body, the relay responds with them instead.
 */
export async function startHttpRelay(
  url: string | null | undefined,
  onRequest: (request: string) => unknown,
  answer?: (target: URL) => Promise<readonly [status: number, body: unknown] | undefined>,
): Promise<{ readonly url: string; readonly close: () => void }> {
  const server = nodeHttp.createServer(async (request, response) => {
    const { method, headers } = request
    await onRequest(`${method} ${request.url}`)
    const reply = await answer?.(new URL(`${url}${request.url}`))
    if (reply !== undefined) return void response.writeHead(reply[0]).end(JSON.stringify(reply[1]))
    const forwarded = nodeHttp.request(`${url}${request.url}`, { method, headers }, (incoming) =>
      incoming.pipe(response.writeHead(incoming.statusCode ?? 502, incoming.headers)),
    )
    request.pipe(forwarded.on('error', () => response.destroy()))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  // The cast is safe, because the server listens on a port.
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() }
}
