/** Runs services in a worker thread. The thread starts on the first call, and ends when idle. The next call starts it again. */

import { randomUUID } from 'node:crypto'
import { describeError, type Logger, MINUTE_MS } from '#broker/base'
import { isOutOfMemory, type RunningWorker, startWorker, type WorkerEntry } from '#broker/system'
import { type ClientHandle, createClient } from '#contract/client'
import type { CallContext, CallOptions, Client, Contract } from '#contract/define'
import { AppError } from '#contract/errors'
import { createMessagePortTransport } from '../host/message-port-transport.ts'

/** An idle thread holds about 25 MB, and a start takes a few hundred milliseconds. */
const DEFAULT_IDLE_MS = 3 * MINUTE_MS
const IDLE_CHECK_COUNT = 6

interface Thread<C extends Contract> {
  readonly worker: RunningWorker
  readonly handle: ClientHandle<C>
}

export interface ServiceThreadOptions<C extends Contract> {
  /** `idleMs` must outlast whatever the thread remembers between two calls. */
  readonly entry: WorkerEntry & { readonly idleMs?: number }
  /** The methods that the thread serves. Pending calls fail with `disconnected` if it is stopped, and with the cause if it crashes. */
  readonly contract: C
  readonly logger: Logger
}

/** The options of a call that changes something. After a cancellation, it waits for the thread to tell its outcome. */
export function untilAnswered({ signal }: CallContext): CallOptions {
  return { signal, requestId: randomUUID() }
}

export class ServiceThread<C extends Contract> {
  readonly #options: ServiceThreadOptions<C>
  #thread: Promise<Thread<C>> | null = null
  #idleCheckCount = 0
  #whenIdleStopped: Promise<void> = Promise.resolve()

  constructor(options: ServiceThreadOptions<C>) {
    this.#options = options
  }

  /** Use the client at once. A later call needs a new one. */
  async client(): Promise<Client<C>> {
    return (await this.#start()).handle.client
  }

  /** Calls a streaming method of the thread and yields its items. A cancelled stream ends without an error. */
  async *stream<Item>(
    { signal }: { readonly signal: AbortSignal },
    openStream: (client: Client<C>) => AsyncIterable<Item>,
  ): AsyncGenerator<Item> {
    const client = await this.client()
    try {
      yield* openStream(client)
    } catch (error) {
      if (!signal.aborted) throw error
    }
  }

  async dispose(): Promise<void> {
    // A thread that failed to start needs no stop.
    const thread = await this.#thread?.catch(() => null)
    await Promise.all([thread?.worker.stop(), this.#whenIdleStopped])
  }

  #start(): Promise<Thread<C>> {
    this.#idleCheckCount = 0
    this.#thread ??= this.#launch()
    return this.#thread
  }

  async #launch(): Promise<Thread<C>> {
    const { entry, contract, logger } = this.#options
    try {
      const worker = await startWorker(entry, { name: entry.bundle, data: null })
      const handle = connectToThread(contract, worker, entry.bundle)
      const thread = this.#thread
      const idleTimer = setInterval(
        () => {
          this.#idleCheckCount = handle.isBusy() ? 0 : this.#idleCheckCount + 1
          if (this.#idleCheckCount < IDLE_CHECK_COUNT) return
          clearInterval(idleTimer)
          this.#thread = null
          this.#whenIdleStopped = worker.stop()
        },
        (entry.idleMs ?? DEFAULT_IDLE_MS) / IDLE_CHECK_COUNT,
      ).unref()
      void worker.whenEnded.then((error) => {
        clearInterval(idleTimer)
        if (this.#thread === thread) this.#thread = null
        if (error !== null)
          logger.error('a worker thread exited with an error', {
            thread: entry.bundle,
            error: describeError(error),
          })
      })
      return { worker, handle }
    } catch (error) {
      this.#thread = null
      throw error
    }
  }
}

/** The port closes before the cause is known, so the client closes only when the thread has ended. */
export function connectToThread<C extends Contract>(
  contract: C,
  worker: RunningWorker,
  name: string,
): ClientHandle<C> {
  let crash: unknown = null
  const transport = createMessagePortTransport(worker.port)
  const whenEnded = worker.whenEnded.then((error) => {
    crash = error
    transport.close()
  })
  const onClose = (listener: () => void) => void whenEnded.then(listener)
  return createClient(contract, { ...transport, onClose }, () =>
    crash === null
      ? null
      : new AppError(
          'internal',
          `Loupe's ${name} thread has stopped, so the work is incomplete. ${describeError(crash)}`,
          {
            cause: crash,
            // The same input would need the same memory again.
            isRetriable: !isOutOfMemory(crash),
            detail: { crashedThread: name },
          },
        ),
  )
}
