import { type Deferred, deferred } from '#broker/base/deferred'

/** Blocks a task while it is paused. */
export class PauseGate {
  #resumed: Deferred<void> | null = null

  get isPaused(): boolean {
    return this.#resumed !== null
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) this.#resumed ??= deferred()
    else {
      this.#resumed?.resolve()
      this.#resumed = null
    }
  }

  /** Resolves when the task is not paused, or when `signal` aborts. */
  async whenResumed(signal: AbortSignal): Promise<void> {
    if (this.#resumed === null || signal.aborted) return
    const onAbort = () => this.setPaused(false)
    signal.addEventListener('abort', onAbort, { once: true })
    await this.#resumed.promise
    signal.removeEventListener('abort', onAbort)
  }
}
