/** Runs change capture through a relay that stops forwarding, under a clock that makes minutes pass quickly. */
import { once } from 'node:events'
import net from 'node:net'
import { assert } from '../../../base/assert.ts'
import { delay, ManualClock } from '../../../base/clock.ts'
import { fieldsOf } from '../../../base/objects.ts'
import type { KafkaClient } from '../../../client/index.ts'
import { systemRuntime } from '../../../system/index.ts'
import { BUILT_IN_PLUGINS } from '../catalog.ts'
import type { Config } from '../settings.ts'
import { Pipeline } from '../tasks/pipeline.ts'
import { createPluginContext } from '../tasks/run-job.ts'

const MAX_SILENCE_MS = 150_000
const STEP_MS = 500

/** Returns the error of the source, or null if it has not noticed. */
export async function readUntilSilence(captureConfig: Config, own: KafkaClient): Promise<unknown> {
  const sockets: net.Socket[] = []
  const relay = net.createServer({ allowHalfOpen: true }, (client) => {
    const target = net.connect(Number(captureConfig['database.port']), '127.0.0.1')
    for (const socket of [client, target]) sockets.push(socket.on('error', () => {}))
    client.pipe(target).pipe(client)
  })
  await once(relay.listen(0, '127.0.0.1'), 'listening')
  const config = {
    ...captureConfig,
    name: 'silent',
    'snapshot.mode': 'no_data',
    'database.port': String(fieldsOf(relay.address())['port']),
  }
  const clock = new ManualClock()
  const stop = new AbortController()
  const context = createPluginContext(
    { config, options: {} },
    { ...systemRuntime, clock, signal: stop.signal, kafka: { own, open: () => own } },
  )
  const { connector, settings } = new Pipeline(BUILT_IN_PLUGINS, config, context)
  assert(connector.type === 'source', 'change capture is a source')
  const ignore = () => {}
  const listeners = { onCommitted: ignore, beforeCommit: ignore, log: ignore, warn: ignore, reject: ignore }
  const batches = connector
    .read(settings, { ...context, ...listeners, taskId: 0, storedOffset: () => null })
    [Symbol.asyncIterator]()
  try {
    await batches.next()
    for (const socket of sockets) socket.unpipe()
    const drain = async () => {
      while ((await batches.next()).done !== true);
    }
    const failure = drain().catch((error: unknown) => error)
    for (let silentMs = 0; silentMs < MAX_SILENCE_MS; silentMs += STEP_MS) {
      clock.advance(STEP_MS)
      await delay(systemRuntime.clock, 0)
    }
    return await Promise.race([failure, delay(systemRuntime.clock, 0).then(() => null)])
  } finally {
    stop.abort()
    for (const socket of sockets) socket.destroy()
    relay.close()
  }
}
