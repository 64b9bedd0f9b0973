import { type Deferred, deferred } from '#broker/base/deferred'

/** Pauses and resumes an asynchronous task. The task awaits `whenResumed` between its steps. */
export class PauseGate {
  #resumeSignal: Deferred<void> | null = null

  get isPaused(): boolean {
    return this.#resumeSignal !== null
  }

  setPaused(isPaused: boolean): void {
    if (isPaused) this.#resumeSignal ??= deferred()
    else {
      this.#resumeSignal?.resolve()
      this.#resumeSignal = null
    }
  }

  /** Resolves when the task is not paused, or when `signal` aborts. */
  async whenResumed(signal: AbortSignal): Promise<void> {
    if (this.#resumeSignal === null || signal.aborted) return
    const onAbort = () => this.setPaused(false)
    signal.addEventListener('abort', onAbort, { once: true })
    await this.#resumeSignal.promise
    signal.removeEventListener('abort', onAbort)
  }
}
