/**
 * Reports disk faults to the owner of a log directory. It passes every call to the wrapped disk. It reports
 * IO and DENIED errors and rethrows them. A full disk, or an error such as NOT_FOUND, is usually not a fault
 * of the directory, so it is not reported here. `LogManager` and `LogDirectories` handle the cases in which it is.
 */
import { type Disk, DiskError, type DiskFile } from '../base/disk.ts'

/** Wraps a disk. `onFault` may be called many times. */
export function createFaultReportingDisk(disk: Disk, onFault: (error: DiskError) => void): Disk {
  const report = (error: unknown) => {
    if (error instanceof DiskError && (error.code === 'IO' || error.code === 'DENIED')) onFault(error)
  }
  const watch = <Value>(operation: () => Value): Value => {
    try {
      return operation()
    } catch (error) {
      report(error)
      throw error
    }
  }
  return {
    open: (path, options) => watch(() => new WatchedFile(disk.open(path, options), report)),
    readFile: (path) => watch(() => disk.readFile(path)),
    replaceFile: (path, content) => watch(() => disk.replaceFile(path, content)),
    writeFile: (path, content) =>
      disk.writeFile(path, content).catch((error: unknown) => {
        report(error)
        throw error
      }),
    exists: (path) => watch(() => disk.exists(path)),
    list: (path) => watch(() => disk.list(path)),
    makeDirectory: (path) => watch(() => disk.makeDirectory(path)),
    rename: (from, to) => watch(() => disk.rename(from, to)),
    removeFile: (path) => watch(() => disk.removeFile(path)),
    removeTree: (path) => watch(() => disk.removeTree(path)),
    join: (...parts) => disk.join(...parts),
    space: (path) => watch(() => disk.space(path)),
  }
}

/** Reports the errors of one file. Errors after `close`, for example of a pending sync, are not disk faults. */
class WatchedFile implements DiskFile {
  readonly path: string
  readonly #file: DiskFile
  readonly #onError: (error: unknown) => void
  #isOpen = true

  constructor(file: DiskFile, report: (error: unknown) => void) {
    this.path = file.path
    this.#file = file
    this.#onError = report
  }

  sizeBytes(): number {
    return this.#watch(() => this.#file.sizeBytes())
  }

  read(target: Uint8Array, position: number): number {
    return this.#watch(() => this.#file.read(target, position))
  }

  write(chunks: readonly Uint8Array[], position: number): void {
    this.#watch(() => this.#file.write(chunks, position))
  }

  truncate(sizeBytes: number): void {
    this.#watch(() => this.#file.truncate(sizeBytes))
  }

  async sync(): Promise<void> {
    try {
      await this.#file.sync()
    } catch (error) {
      if (this.#isOpen) this.#onError(error)
      throw error
    }
  }

  syncNow(): void {
    this.#watch(() => this.#file.syncNow())
  }

  close(): void {
    this.#isOpen = false
    this.#file.close()
  }

  #watch<Value>(operation: () => Value): Value {
    try {
      return operation()
    } catch (error) {
      if (this.#isOpen) this.#onError(error)
      throw error
    }
  }
}
