/** A JoinGroup or SyncGroup response that is delayed while the coordinator waits for other members of the group. */
import { deferred } from '../../base/deferred.ts'

/**
 * A response that the coordinator completes later. If the client disconnects first, the promise resolves with
 * `responseIfClosed`, so that the memory of the request can be released. As in Kafka, the member still counts as
 * waiting.
 */
export class PendingResponse<Response> {
  readonly promise: Promise<Response>
  readonly #resolve: (response: Response) => void
  readonly #connectionClosed: AbortSignal
  readonly #onClosed: () => void
  #isDisconnected = false

  /**
   * @param options.responseIfClosed The result of the promise when the client disconnects. This response is not sent.
   */
  constructor(options: {
    readonly connectionClosed: AbortSignal
    readonly responseIfClosed: Response
    readonly onDisconnected: () => void
  }) {
    const { promise, resolve } = deferred<Response>()
    this.promise = promise
    this.#resolve = resolve
    this.#connectionClosed = options.connectionClosed
    this.#onClosed = () => {
      this.#isDisconnected = true
      resolve(options.responseIfClosed)
      options.onDisconnected()
    }
    if (options.connectionClosed.aborted) queueMicrotask(this.#onClosed)
    else options.connectionClosed.addEventListener('abort', this.#onClosed, { once: true })
  }

  /** True when the client disconnected while it waited. */
  get isDisconnected(): boolean {
    return this.#isDisconnected
  }

  complete(response: Response): void {
    this.#connectionClosed.removeEventListener('abort', this.#onClosed)
    this.#resolve(response)
  }
}
