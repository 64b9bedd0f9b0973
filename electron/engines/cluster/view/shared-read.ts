import type { Clock } from '#broker/base'

/** One kind of read that several callers share. A failure is not kept. */
export class SharedRead<Value> {
  readonly #clock: Clock
  #latest: { readonly value: Promise<Value>; readonly startedAtMs: number; isPending: boolean } | null = null

  constructor(clock: Clock) {
    this.#clock = clock
  }

  /**
   * Joins a read that is under way, or that has started at `sinceMs` or later. Otherwise calls `read`, which must end
   * by itself: `signal` ends only this caller's wait.
   */
  get(
    { sinceMs, signal }: { readonly sinceMs: number; readonly signal?: AbortSignal | undefined },
    read: () => Promise<Value>,
  ): Promise<Value> {
    if (signal?.aborted) return Promise.reject(signal.reason)
    const nowMs = this.#clock.nowMs()
    let latest = this.#latest
    // A read from the future means that the clock was set back.
    if (
      latest === null ||
      !(latest.isPending || (latest.startedAtMs >= sinceMs && latest.startedAtMs <= nowMs))
    ) {
      const started = { value: read(), startedAtMs: nowMs, isPending: true }
      started.value.then(
        () => (started.isPending = false),
        () => this.#latest === started && this.forget(),
      )
      latest = started
      this.#latest = started
    }
    const { value } = latest
    if (signal === undefined) return value
    return new Promise((resolve, reject) => {
      const onAbort = () => reject(signal.reason)
      signal.addEventListener('abort', onAbort, { once: true })
      void value.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort))
    })
  }

  /** Returns the latest read if it has started at `sinceMs` or later. */
  peek(sinceMs: number): Promise<Value> | undefined {
    const latest = this.#latest
    return latest !== null && !latest.isPending && latest.startedAtMs >= sinceMs ? latest.value : undefined
  }

  /** The next caller starts a new read. */
  forget(): void {
    this.#latest = null
  }
}
