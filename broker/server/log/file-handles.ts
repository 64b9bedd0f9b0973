import { assert } from '../../base/index.ts'
import type { Disk, DiskFile } from '../../base/runtime/index.ts'

/** Maximum number of open files per broker, for all partitions together. */
export const DEFAULT_MAX_OPEN_FILES = 256

/**
 * An LRU cache of the open files of a broker's logs. When the limit is reached, the least recently used file is closed,
 * so thousands of segments need only a few file handles. Callers must request the handle before every operation and
 * must not keep it.
 */
export class FileHandles {
  readonly #disk: Disk
  readonly #capacity: number
  readonly #openFiles = new Map<string, DiskFile>()
  #mostRecentFile: DiskFile | null = null

  constructor(disk: Disk, capacity = DEFAULT_MAX_OPEN_FILES) {
    assert(capacity >= 1, 'the capacity must be at least 1')
    this.#disk = disk
    this.#capacity = capacity
  }

  get openCount(): number {
    return this.#openFiles.size
  }

  /**
   * Returns the open file, and opens or creates it if necessary. The handle is valid until the next call.
   * @throws DiskError.
   */
  get(path: string): DiskFile {
    if (this.#mostRecentFile !== null && this.#mostRecentFile.path === path) return this.#mostRecentFile
    const openFile = this.#openFiles.get(path)
    if (openFile === undefined && this.#openFiles.size >= this.#capacity) this.#closeLeastRecentlyUsed()
    const file = openFile ?? this.#disk.open(path, { create: true })
    // Re-insert the entry to mark it as most recently used.
    this.#openFiles.delete(path)
    this.#openFiles.set(path, file)
    this.#mostRecentFile = file
    return file
  }

  /** Closes the file if it is open. Windows requires this before a file is renamed or deleted. */
  close(path: string): void {
    const file = this.#openFiles.get(path)
    if (file === undefined) return
    this.#openFiles.delete(path)
    this.#mostRecentFile = null
    file.close()
  }

  closeAll(): void {
    for (const path of this.#openFiles.keys()) this.close(path)
  }

  #closeLeastRecentlyUsed(): void {
    for (const path of this.#openFiles.keys()) {
      this.close(path)
      return
    }
  }
}
