/**
 * A worker for `start-worker.test.ts`. It echoes every message with a prefix, and a test can make it fail at startup or
 * crash later.
 */
import { runWorker } from '../system/threads/run-worker.ts'

/** The data that the worker receives at startup. */
export interface FixtureData {
  readonly prefix: string
  readonly isBroken?: boolean
}

await runWorker<FixtureData>(async ({ prefix, isBroken = false }, port) => {
  if (isBroken) throw new TypeError('the service cannot start')
  port.on('message', (message: unknown) => {
    if (message === 'crash') throw new TypeError('the service crashed')
    port.postMessage(`${prefix}${String(message)}`)
  })
  return { stop: async () => port.postMessage('stopped') }
})
