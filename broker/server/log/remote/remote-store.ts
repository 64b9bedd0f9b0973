import { AssertionError, type Clock, describeError, SECOND_MS } from '../../../base/index.ts'
import type { ObjectStore } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'

/** Below the default request timeout of clients, so that they receive the error. */
const CALL_TIMEOUT_MS = 20 * SECOND_MS

/** The objects of one cluster. Every call ends in time, and a failed call rejects with KAFKA_STORAGE_ERROR. */
export class RemoteStore {
  readonly #clock: Clock
  readonly #prefix: string
  readonly #open: () => Promise<ObjectStore>
  readonly #calls = new Set<AbortController>()
  #isClosed = false

  /** `open` returns the store that the current configs describe. */
  constructor(clock: Clock, prefix: string, open: () => Promise<ObjectStore>) {
    this.#clock = clock
    this.#prefix = prefix
    this.#open = open
  }

  put(key: string, bytes: Buffer = Buffer.alloc(0)): Promise<void> {
    return this.#call((store, signal) => store.put(this.#prefix + key, bytes, signal))
  }

  /** Rejects with CORRUPT_MESSAGE if the object is missing. */
  async get(key: string): Promise<Buffer> {
    const bytes = await this.#call((store, signal) => store.get(this.#prefix + key, signal))
    if (bytes === null) throw new KafkaError('CORRUPT_MESSAGE', `${this.describe(key)} is missing`)
    return bytes
  }

  /** Returns the keys without `prefix`, sorted. */
  async list(prefix: string): Promise<string[]> {
    const keys = await this.#call((store, signal) => store.list(this.#prefix + prefix, signal))
    return keys.map((key) => key.slice(this.#prefix.length + prefix.length)).sort()
  }

  delete(key: string): Promise<void> {
    return this.#call((store, signal) => store.delete(this.#prefix + key, signal))
  }

  /** Names an object at the start of a message. */
  describe(key: string): string {
    return `The remote object ${this.#prefix}${key}`
  }

  /** Fails all running and later calls. */
  close(): void {
    this.#isClosed = true
    for (const call of this.#calls) call.abort('the broker is stopping')
  }

  async #call<Result>(send: (store: ObjectStore, signal: AbortSignal) => Promise<Result>): Promise<Result> {
    if (this.#isClosed) throw new KafkaError('KAFKA_STORAGE_ERROR', 'The broker is stopping')
    const call = new AbortController()
    const { signal } = call
    const cancelTimeout = this.#clock.after(CALL_TIMEOUT_MS, () =>
      call.abort(`no answer in ${CALL_TIMEOUT_MS / SECOND_MS} s`),
    )
    this.#calls.add(call)
    try {
      return await new Promise<Result>((resolve, reject) => {
        signal.addEventListener('abort', () => reject(signal.reason))
        this.#open()
          .then((store) => send(store, signal))
          .then(resolve, reject)
      })
    } catch (cause) {
      if (cause instanceof AssertionError) throw cause
      throw new KafkaError('KAFKA_STORAGE_ERROR', `The store failed: ${describeError(cause)}`, {
        cause,
      })
    } finally {
      cancelTimeout()
      this.#calls.delete(call)
    }
  }
}
