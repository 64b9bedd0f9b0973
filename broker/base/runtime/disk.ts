/**
 * The interface between the log and the disk. Reads and writes are synchronous, because a write only copies
 * the bytes to the page cache. The broker acknowledges records after the write returns. Only `sync` waits until the
 * data is on the storage device. `broker/system/runtime/node-disk.ts` provides the real disk; the simulator has its own
 * implementation.
 */

/**
 * Reasons why a disk operation fails. `DISK_FULL` and `IO` are disk faults. The other codes occur in normal operation.
 */
export type DiskErrorCode = 'NOT_FOUND' | 'EXISTS' | 'DENIED' | 'DISK_FULL' | 'IO'

/** A failed disk operation. The methods of `Disk` and `DiskFile` throw this error on failure. */
export class DiskError extends Error {
  readonly code: DiskErrorCode
  readonly path: string

  constructor(code: DiskErrorCode, path: string, message: string, options?: ErrorOptions) {
    super(message, options)
    this.name = 'DiskError'
    this.code = code
    this.path = path
  }
}

/** An open file. The code that opened it must close it. */
export interface DiskFile {
  readonly path: string
  sizeBytes(): number
  /**
   * Fills `target` with the bytes of the file that begin at `position`. Returns the number of bytes that were
   * read. This number is smaller than the size of `target` only at the end of the file.
   */
  read(target: Uint8Array, position: number): number
  /** Writes `chunks` consecutively, starting at `position`. Returns after every byte is written. */
  write(chunks: readonly Uint8Array[], position: number): void
  truncate(sizeBytes: number): void
  /** Flushes all earlier writes to the storage device (fsync). */
  sync(): Promise<void>
  /** Like `sync`, but blocks the thread. Use it at shutdown, and for files of a few bytes. */
  syncNow(): void
  close(): void
}

/** The total size and the free space of a volume, in bytes. */
export interface DiskSpace {
  readonly totalBytes: number
  readonly usableBytes: number
}

/** A file system. Paths are absolute, in the format of the operating system. */
export interface Disk {
  /** Opens a file for reading and writing; if `create` is true, a missing file is created. */
  open(path: string, options: { readonly create: boolean }): DiskFile
  /** Returns the content of a small file. */
  readFile(path: string): Uint8Array
  /** Replaces the file atomically. Once the call has returned, the new content survives a power failure. */
  replaceFile(path: string, content: Uint8Array): void
  /**
   * Creates or overwrites a file without blocking the thread. The write is not atomic, and is not followed by an fsync.
   */
  writeFile(path: string, content: Uint8Array): Promise<void>
  exists(path: string): boolean
  /** Returns the files and subdirectories of a directory, sorted by name. */
  list(
    path: string,
  ): readonly { readonly name: string; readonly isDirectory: boolean; readonly sizeBytes: number }[]
  /** Creates the directory and its parents. Has no effect if it exists. */
  makeDirectory(path: string): void
  rename(from: string, to: string): void
  /** Removes a file. Has no effect if it does not exist. */
  removeFile(path: string): void
  /** Removes a directory with its content. Has no effect if it does not exist. */
  removeTree(path: string): void
  join(...parts: readonly string[]): string
  space(path: string): DiskSpace
}
