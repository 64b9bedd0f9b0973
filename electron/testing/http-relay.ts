/** Stands between Loupe and an HTTP service without TLS, and tells the test of each request. */
import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'

/** `onRequest` gets the method and the path. The request waits for its result before it goes to `url`. */
export async function startHttpRelay(
  url: string | null | undefined,
  onRequest: (request: string) => unknown,
): Promise<{ readonly url: string; readonly close: () => void }> {
  const server = http.createServer(async (request, response) => {
    const { method, headers } = request
    await onRequest(`${method} ${request.url}`)
    const forwarded = http.request(`${url}${request.url}`, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    )
    request.pipe(forwarded.on('error', () => response.destroy()))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  // The cast is safe, because the server listens on a port.
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, close: () => server.close() }
}
