/**
 * Keeps the requests on a connection in order. If a request must wait before its append, later requests wait too.
 * If no request is waiting, requests run synchronously. `MAX_IN_FLIGHT_REQUESTS` limits the waiting requests of a
 * connection.
 */
export class RequestOrder {
  readonly #last = new WeakMap<object, Promise<void>>()

  /** True while a request of the connection waits. */
  isWaiting(connection: object): boolean {
    return this.#last.has(connection)
  }

  /**
   * Runs `prepare`, which may be asynchronous, and then `append` with the result. The next request of the
   * connection starts when `append` returns, even if it returns a pending promise.
   */
  run<Prepared, Result>(
    connection: object,
    prepare: () => Prepared | Promise<Prepared>,
    append: (prepared: Prepared) => Result | Promise<Result>,
  ): Result | Promise<Result> {
    const previousRequest = this.#last.get(connection)
    const preparing = previousRequest === undefined ? prepare() : previousRequest.then(prepare)
    if (!(preparing instanceof Promise)) return append(preparing)
    const appending = preparing.then((value) => ({ result: append(value) }))
    const request = appending.then(
      () => {},
      () => {}, // the caller of that request receives the error
    )
    this.#last.set(connection, request)
    void request.then(() => {
      if (this.#last.get(connection) === request) this.#last.delete(connection)
    })
    return appending.then(({ result }) => result)
  }
}
