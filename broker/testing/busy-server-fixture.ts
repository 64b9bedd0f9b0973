/** A worker for `terminate-worker.integration.test.ts`. It serves HTTP, is nearly always busy with a message, and never stops by itself. */
import { MessageChannel } from 'node:worker_threads'
import { silentLogger } from '../base/logger.ts'
import { jsonReply } from '../system/http/http-reply.ts'
import { openHttpServer } from '../system/http/http-server.ts'
import { runWorker } from '../system/threads/run-worker.ts'

const BUSY_MS = 5

await runWorker(async (_, port) => {
  const server = await openHttpServer({
    port: 0,
    routes: [{ method: 'POST', path: '/', handle: () => jsonReply({}) }],
    originPolicy: 'deny-all',
    acceptsHttp2: true,
    logger: silentLogger,
  })
  const { port1, port2 } = new MessageChannel()
  port1.on('message', async () => {
    await Promise.resolve()
    for (const endMs = performance.now() + BUSY_MS; performance.now() < endMs;);
    setImmediate(() => port2.postMessage(null))
  })
  port2.postMessage(null)
  port.postMessage(server.port)
  return { stop: () => new Promise(() => {}) }
})
