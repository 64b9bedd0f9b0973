import { type CancelTimer, type Clock, type Logger, MIB } from '../../base/index.ts'
import { type Disk, DiskError } from '../../base/runtime/index.ts'

/**
 * Number of bytes by which each step truncates a large file before it is deleted. Deleting a file of 1 GiB in one
 * call would block the event loop for a long time.
 */
export const REMOVAL_STEP_BYTES = 8 * MIB
/** The pause between two truncation steps. */
const REMOVAL_PAUSE_MS = 2

/**
 * Deletes the files of one log. Large files are truncated step by step before they are deleted. If the broker
 * stops before all files are deleted, the remaining files are deleted at the next startup.
 */
export class FileRemover {
  readonly #disk: Disk
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #timers = new Set<CancelTimer>()

  constructor(options: { readonly disk: Disk; readonly clock: Clock; readonly logger: Logger }) {
    this.#disk = options.disk
    this.#clock = options.clock
    this.#logger = options.logger
  }

  /** Deletes the files after `delayMs`. */
  removeAfter(delayMs: number, paths: readonly string[]): void {
    const cancel = this.#clock.after(delayMs, () => {
      this.#timers.delete(cancel)
      this.#remove([...paths])
    })
    this.#timers.add(cancel)
  }

  /** Cancels all pending deletions. */
  close(): void {
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  #remove(paths: string[]): void {
    try {
      for (let path = paths[0]; path !== undefined; path = paths[0]) {
        if (this.#truncateOneStep(path)) {
          this.removeAfter(REMOVAL_PAUSE_MS, paths)
          return
        }
        this.#disk.removeFile(path)
        paths.shift()
      }
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      this.#logger.warn('failed to remove the files of a deleted segment', {
        path: error.path,
        reason: error.message,
      })
    }
  }

  /**
   * Truncates the file by `REMOVAL_STEP_BYTES`. Does nothing and returns false if the file is small enough to be
   * deleted in one call.
   */
  #truncateOneStep(path: string): boolean {
    if (!this.#disk.exists(path)) return false
    const file = this.#disk.open(path, { create: false })
    try {
      const sizeBytes = file.sizeBytes()
      if (sizeBytes <= REMOVAL_STEP_BYTES) return false
      file.truncate(sizeBytes - REMOVAL_STEP_BYTES)
      return true
    } finally {
      file.close()
    }
  }
}
