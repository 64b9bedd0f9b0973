/** Starts worker threads that are not nodes of the cluster, such as the thread of the schema registry. */
import { MessageChannel, type MessagePort } from 'node:worker_threads'
import { AssertionError } from '../../base/index.ts'
import { launchThread } from './launch.ts'
import { STOP_MESSAGE, type WorkerStartData } from './run-worker.ts'
import type { WorkerEntry } from './worker-entries.ts'

/** Maximum time for a clean stop. After this time, the worker is terminated. */
const STOP_TIMEOUT_MS = 10_000

/** A worker thread whose service has started. */
export interface RunningWorker {
  /** The message port to the service. The service holds the other end. */
  readonly port: MessagePort
  /**
   * Resolves when the thread exits. It resolves with null if `stop()` was called, or with the error if the thread
   * crashed.
   */
  readonly whenEnded: Promise<unknown>
  /** Stops the service and ends the thread. After `timeoutMs`, the thread is terminated. */
  stop(timeoutMs?: number): Promise<void>
}

/**
 * Starts a worker thread. Resolves when the service has started. If the service cannot start, rejects with its error.
 * The code of the worker must call `runWorker()`, which receives `data`. Tests can pass the URL of a module as `entry`.
 */
export async function startWorker<Data>(
  entry: WorkerEntry | URL,
  { name, data }: { readonly name: string; readonly data: Data },
): Promise<RunningWorker> {
  const { port1: port, port2 } = new MessageChannel()
  const workerData: WorkerStartData<Data> = { data, port: port2 }
  const worker = launchThread(entry, { name, workerData, transferList: [port2] })
  let isStopping = false
  const whenEnded = new Promise<unknown>((resolve) => {
    // A crashed thread keeps its ports until it exits, so the error is reported only then.
    let crash: unknown = null
    worker.once('error', (error) => (crash = error))
    worker.once('exit', (code) =>
      resolve(
        crash ??
          (isStopping
            ? null
            : new AssertionError('a worker exits only after it was asked to stop', { name, code })),
      ),
    )
  })
  const whenStarted = new Promise<null>((resolve) => worker.once('message', () => resolve(null)))
  const error = await Promise.race([whenStarted, whenEnded])
  if (error !== null) throw error
  return {
    port,
    whenEnded,
    stop: async (timeoutMs = STOP_TIMEOUT_MS) => {
      isStopping = true
      const timeout = setTimeout(() => void worker.terminate(), timeoutMs)
      worker.postMessage(STOP_MESSAGE)
      await whenEnded
      clearTimeout(timeout)
    },
  }
}
