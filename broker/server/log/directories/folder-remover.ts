import { type CancelTimer, type Clock, runInSlices } from '../../../base/index.ts'

/**
 * Removes the folders of deleted partitions. Works in short time slices, because the removal delay of thousands of
 * folders can expire at the same time.
 */
export class FolderRemover {
  readonly #clock: Clock
  readonly #remove: (path: string) => void
  readonly #timers = new Map<string, CancelTimer>()
  readonly #duePaths = new Set<string>()
  #cancelWork: CancelTimer = () => {}

  /** @param remove Removes one folder. It must not throw. */
  constructor(clock: Clock, remove: (path: string) => void) {
    this.#clock = clock
    this.#remove = remove
  }

  /** Removes the folder after `delayMs`. */
  removeAfter(delayMs: number, path: string): void {
    const cancel = this.#clock.after(delayMs, () => {
      this.#timers.delete(path)
      this.#duePaths.add(path)
      if (this.#duePaths.size === 1) this.#cancelWork = runInSlices(this.#clock, () => this.#removeNext())
    })
    this.#timers.set(path, cancel)
  }

  /** Removes all scheduled folders immediately. */
  removeAll(): void {
    const paths = [...this.#duePaths, ...this.#timers.keys()]
    this.close()
    for (const path of paths) this.#remove(path)
  }

  /** Cancels all pending removals. The folders are then removed at the next startup. */
  close(): void {
    this.#cancelWork()
    for (const cancel of this.#timers.values()) cancel()
    this.#timers.clear()
    this.#duePaths.clear()
  }

  #removeNext(): boolean {
    for (const path of this.#duePaths) {
      this.#remove(path)
      this.#duePaths.delete(path)
      return this.#duePaths.size > 0
    }
    return false
  }
}
