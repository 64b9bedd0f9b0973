/** A JoinGroup or SyncGroup response that is delayed while the coordinator waits for other members of the group. */

/**
 * A response that the coordinator completes later. If the client disconnects first, the promise resolves with
 * `responseIfDisconnected`, so that the memory of the request can be released. As in Kafka, the coordinator still
 * treats the disconnected member as waiting for the response.
 */
export class PendingResponse<Response> {
  readonly promise: Promise<Response>
  readonly #resolve: (response: Response) => void
  readonly #connectionClosed: AbortSignal
  readonly #onClosed: () => void
  #isDisconnected = false

  /**
   * @param options.responseIfDisconnected The result of the promise when the client disconnects. This response is not
   * sent.
   */
  constructor(options: {
    readonly connectionClosed: AbortSignal
    readonly responseIfDisconnected: Response
    readonly onDisconnected: () => void
  }) {
    const { promise, resolve } = Promise.withResolvers<Response>()
    this.promise = promise
    this.#resolve = resolve
    this.#connectionClosed = options.connectionClosed
    this.#onClosed = () => {
      this.#isDisconnected = true
      resolve(options.responseIfDisconnected)
      options.onDisconnected()
    }
    if (options.connectionClosed.aborted) queueMicrotask(this.#onClosed)
    else options.connectionClosed.addEventListener('abort', this.#onClosed, { once: true })
  }

  /** True if the client disconnected before the response was completed. */
  get isDisconnected(): boolean {
    return this.#isDisconnected
  }

  complete(response: Response): void {
    this.#connectionClosed.removeEventListener('abort', this.#onClosed)
    this.#resolve(response)
  }
}
