/**
 * A disk wrapper that reports faults to the owner of a log directory. It delegates every call to the wrapped disk and
 * rethrows all errors. A fault is an error with the code `IO` or `DENIED`. The wrapper does not report other errors,
 * such as `DISK_FULL` or `NOT_FOUND`, because they usually do not mean that the directory has failed. `LogManager` and
 * `LogDirectories` handle the cases in which these errors do mean a failure.
 */
import { type Disk, DiskError, type DiskFile } from '../../base/runtime/index.ts'

/** Wraps a disk. Calls `onFault` for every fault, not only for the first one. */
export function createFaultReportingDisk(disk: Disk, onFault: (error: DiskError) => void): Disk {
  const syncingFiles = new Set<DiskFile>()
  const reportIfFault = (error: unknown) => {
    if (error instanceof DiskError && (error.code === 'IO' || error.code === 'DENIED')) onFault(error)
  }
  const runAndReportErrors = <Value>(operation: () => Value): Value => {
    try {
      return operation()
    } catch (error) {
      reportIfFault(error)
      throw error
    }
  }
  return {
    open: (path, options) =>
      runAndReportErrors(() => new FaultReportingFile(disk.open(path, options), reportIfFault, syncingFiles)),
    readFile: (path) => runAndReportErrors(() => disk.readFile(path)),
    replaceFile: (path, content) => runAndReportErrors(() => disk.replaceFile(path, content)),
    writeFile: (path, content) =>
      disk.writeFile(path, content).catch((error: unknown) => {
        reportIfFault(error)
        throw error
      }),
    exists: (path) => runAndReportErrors(() => disk.exists(path)),
    list: (path) => runAndReportErrors(() => disk.list(path)),
    makeDirectory: (path) => runAndReportErrors(() => disk.makeDirectory(path)),
    rename: (from, to) =>
      runAndReportErrors(() => {
        // Windows moves no folder with an open file. The log in it is closed, but a running sync has its own handle.
        for (const file of syncingFiles)
          if (file.path.startsWith(from) && /[\\/]/.test(file.path.charAt(from.length))) file.close()
        disk.rename(from, to)
      }),
    removeFile: (path) => runAndReportErrors(() => disk.removeFile(path)),
    removeTree: (path) => runAndReportErrors(() => disk.removeTree(path)),
    join: (...parts) => disk.join(...parts),
    space: (path) => runAndReportErrors(() => disk.space(path)),
  }
}

/** Reports the errors of one file. Errors after `close`, for example of a pending sync, are not disk faults. */
class FaultReportingFile implements DiskFile {
  readonly path: string
  readonly #file: DiskFile
  readonly #onError: (error: unknown) => void
  readonly #syncingFiles: Set<DiskFile>
  #isOpen = true

  constructor(file: DiskFile, reportIfFault: (error: unknown) => void, syncingFiles: Set<DiskFile>) {
    this.#syncingFiles = syncingFiles
    this.path = file.path
    this.#file = file
    this.#onError = reportIfFault
  }

  sizeBytes(): number {
    return this.#runAndReportErrors(() => this.#file.sizeBytes())
  }

  read(target: Uint8Array, position: number): number {
    return this.#runAndReportErrors(() => this.#file.read(target, position))
  }

  write(chunks: readonly Uint8Array[], position: number): void {
    this.#runAndReportErrors(() => this.#file.write(chunks, position))
  }

  truncate(sizeBytes: number): void {
    this.#runAndReportErrors(() => this.#file.truncate(sizeBytes))
  }

  async sync(): Promise<void> {
    this.#syncingFiles.add(this)
    try {
      await this.#file.sync()
    } catch (error) {
      if (!this.#isOpen) throw this.#closedError()
      this.#onError(error)
      throw error
    } finally {
      this.#syncingFiles.delete(this)
    }
    // The descriptor may have gone to another file before the sync began.
    if (!this.#isOpen) throw this.#closedError()
  }

  syncNow(): void {
    this.#runAndReportErrors(() => this.#file.syncNow())
  }

  close(): void {
    this.#isOpen = false
    this.#file.close()
  }

  #closedError(): DiskError {
    return new DiskError('NOT_FOUND', this.path, 'the file was closed during its sync')
  }

  #runAndReportErrors<Value>(operation: () => Value): Value {
    try {
      return operation()
    } catch (error) {
      if (this.#isOpen) this.#onError(error)
      throw error
    }
  }
}
