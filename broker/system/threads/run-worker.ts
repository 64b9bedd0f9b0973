/** The counterpart of `startWorker()` that runs inside the worker thread. */

import { type MessagePort, parentPort, workerData } from 'node:worker_threads'
import { assert } from '../../base/index.ts'
import { trimHeapWhenCalm } from './trim-heap.ts'

/** The `workerData` of this thread. */
export interface WorkerStartData<Data> {
  readonly data: Data
  readonly port: MessagePort
}

/** The message with which `startWorker()` stops the thread. */
export const STOP_MESSAGE = 'stop'

/**
 * Runs a service in this thread until `startWorker()` stops it. If `start` throws an error, `startWorker()`
 * rejects with the same error.
 */
export async function runWorker<Data>(
  start: (data: Data, port: MessagePort) => Promise<{ readonly stop: () => Promise<void> }>,
): Promise<void> {
  assert(parentPort !== null, 'runs in a worker thread')
  const { data, port } = workerData as WorkerStartData<Data> // `startWorker()` has created this object
  const service = await start(data, port)
  parentPort.on('message', () => {
    void service.stop().then(() => process.exit(0))
  })
  parentPort.postMessage('ready')
  trimHeapWhenCalm()
}
