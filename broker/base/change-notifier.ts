import type { Clock } from './clock.ts'

/** Wakes one waiting task after a change, so that the task does not have to poll. */
export class ChangeNotifier {
  #hasChanged = false
  #wake: (() => void) | null = null

  /** Wakes the waiting task. If no task is waiting, the next `wait` returns immediately. */
  notify(): void {
    this.#hasChanged = true
    this.#wake?.()
  }

  /**
   * Resolves at the next `notify`, or immediately if `notify` has been called since the previous `wait` finished.
   * Resolves after `timeoutMs` at the latest. If `signal` is aborted, rejects with the abort reason.
   */
  wait(clock: Clock, timeoutMs: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      const cleanUp = () => {
        cancelTimer()
        signal?.removeEventListener('abort', onAbort)
        this.#wake = null
        this.#hasChanged = false
      }
      const onAbort = () => {
        cleanUp()
        reject(signal?.reason)
      }
      const wake = () => {
        cleanUp()
        resolve()
      }
      const cancelTimer = Number.isFinite(timeoutMs) ? clock.after(timeoutMs, wake) : () => {}
      if (signal?.aborted) onAbort()
      else if (this.#hasChanged) wake()
      else {
        this.#wake = wake
        signal?.addEventListener('abort', onAbort, { once: true })
      }
    })
  }
}
