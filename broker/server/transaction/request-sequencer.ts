/**
 * Keeps the requests on a connection in order. If a request needs an asynchronous step before it can append to the log,
 * later requests on the same connection wait for it. A request without such a step runs synchronously, unless an
 * earlier request is waiting. `MAX_IN_FLIGHT_REQUESTS` limits how many requests can wait on one connection.
 */
export class RequestSequencer {
  readonly #lastRequestByConnection = new WeakMap<object, Promise<void>>()

  /** True while a request on this connection is waiting to append. */
  isWaiting(connection: object): boolean {
    return this.#lastRequestByConnection.has(connection)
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
    const previousRequest = this.#lastRequestByConnection.get(connection)
    const prepareResult = previousRequest === undefined ? prepare() : previousRequest.then(prepare)
    if (!(prepareResult instanceof Promise)) return append(prepareResult)
    const appendPromise = prepareResult.then((value) => ({ result: append(value) }))
    const whenAppended = appendPromise.then(
      () => {},
      () => {}, // ignored here, because the promise that `run` returns rejects with the error
    )
    this.#lastRequestByConnection.set(connection, whenAppended)
    void whenAppended.then(() => {
      if (this.#lastRequestByConnection.get(connection) === whenAppended)
        this.#lastRequestByConnection.delete(connection)
    })
    return appendPromise.then(({ result }) => result)
  }
}
