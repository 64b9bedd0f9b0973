import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import {
  type Disk,
  DiskError,
  type DiskErrorCode,
  type DiskFile,
  type DiskSpace,
} from '../../base/runtime/index.ts'
import { renameSync, retryWhileHeld } from '../files/held-files.ts'
import { OWNER_ONLY, restrictToOwner } from '../files/owner-only.ts'

/**
 * The real disk, based on `node:fs`. Reads and writes are synchronous, because they usually only copy bytes
 * from or to the page cache. Asynchronous calls would be slower: all brokers of the process would share the small libuv
 * thread pool.
 */

/** Creates a `Disk` for the file system of this machine. */
export function createNodeDisk(platform: NodeJS.Platform = process.platform): Disk {
  // A failure would take the log directory offline.
  const whenReleased = <T>(filePath: string, operation: () => T): T =>
    withDiskErrors(filePath, () => retryWhileHeld(operation, platform))
  return {
    open: (filePath, { create }) =>
      whenReleased(filePath, () => {
        const flags = fs.constants.O_RDWR | (create ? fs.constants.O_CREAT : 0)
        return new NodeFile(filePath, fs.openSync(filePath, flags, 0o644))
      }),
    readFile: (filePath) => whenReleased(filePath, () => fs.readFileSync(filePath)),
    replaceFile: (filePath, content) => {
      // Only the failed step is repeated, because each write would start another scan.
      whenReleased(filePath, () => writeDurably(`${filePath}.tmp`, content))
      withDiskErrors(filePath, () => renameSync(`${filePath}.tmp`, filePath, platform))
      // Windows cannot sync a directory.
      if (platform !== 'win32') withDiskErrors(filePath, () => syncDirectory(path.dirname(filePath)))
    },
    writeFile: async (filePath, content) => {
      // If the thread ended during an asynchronous open, nobody would close the file.
      const descriptor = whenReleased(filePath, () => fs.openSync(filePath, 'w', 0o644))
      try {
        await promisify(fs.writeFile)(descriptor, content)
      } catch (error) {
        throw toDiskError(filePath, error)
      } finally {
        withDiskErrors(filePath, () => fs.closeSync(descriptor))
      }
    },
    exists: (filePath) => fs.existsSync(filePath),
    list: (directory) => whenReleased(directory, () => listDirectory(directory)),
    makeDirectory: (directory) =>
      whenReleased(directory, () => {
        if (fs.mkdirSync(directory, { recursive: true, mode: OWNER_ONLY }) === undefined)
          restrictToOwner(directory)
      }),
    rename: (from, to) => withDiskErrors(from, () => renameSync(from, to, platform)),
    removeFile: (filePath) => whenReleased(filePath, () => fs.rmSync(filePath, { force: true })),
    removeTree: (directory) =>
      whenReleased(directory, () => fs.rmSync(directory, { recursive: true, force: true, maxRetries: 3 })),
    join: (...parts) => path.join(...parts),
    space: (directory) => withDiskErrors(directory, () => readDiskSpace(directory)),
  }
}

class NodeFile implements DiskFile {
  readonly path: string
  /** Null after `close`. The operating system reuses file descriptors, so a stale one could refer to another file. */
  #openDescriptor: number | null

  constructor(filePath: string, descriptor: number) {
    this.path = filePath
    this.#openDescriptor = descriptor
  }

  get #descriptor(): number {
    if (this.#openDescriptor === null) throw new DiskError('IO', this.path, 'the file is closed')
    return this.#openDescriptor
  }

  sizeBytes(): number {
    return withDiskErrors(this.path, () => fs.fstatSync(this.#descriptor).size)
  }

  read(target: Uint8Array, position: number): number {
    try {
      let totalBytesRead = 0
      while (totalBytesRead < target.length) {
        const bytesRead = fs.readSync(
          this.#descriptor,
          target,
          totalBytesRead,
          target.length - totalBytesRead,
          position + totalBytesRead,
        )
        if (bytesRead === 0) break
        totalBytesRead += bytesRead
      }
      return totalBytesRead
    } catch (error) {
      throw toDiskError(this.path, error)
    }
  }

  write(chunks: readonly Uint8Array[], position: number): void {
    try {
      let writePosition = position
      const singleChunk = chunks.length === 1 ? chunks[0] : undefined
      if (singleChunk === undefined) {
        const totalBytes = chunks.reduce((sum, chunk) => sum + chunk.length, 0)
        const writtenBytes = fs.writevSync(this.#descriptor, chunks, writePosition)
        if (writtenBytes === totalBytes) return
        writePosition += writtenBytes
        writeAll(this.#descriptor, Buffer.concat(chunks).subarray(writtenBytes), writePosition)
      } else {
        writeAll(this.#descriptor, singleChunk, writePosition)
      }
    } catch (error) {
      throw toDiskError(this.path, error)
    }
  }

  truncate(sizeBytes: number): void {
    withDiskErrors(this.path, () => fs.ftruncateSync(this.#descriptor, sizeBytes))
  }

  sync(): Promise<void> {
    return new Promise((resolve, reject) => {
      fs.fdatasync(this.#descriptor, (error) => {
        if (error === null) resolve()
        else reject(toDiskError(this.path, error))
      })
    })
  }

  syncNow(): void {
    withDiskErrors(this.path, () => fs.fdatasyncSync(this.#descriptor))
  }

  close(): void {
    const descriptor = this.#openDescriptor
    if (descriptor === null) return
    this.#openDescriptor = null
    withDiskErrors(this.path, () => fs.closeSync(descriptor))
  }
}

function writeAll(descriptor: number, bytes: Uint8Array, position: number): void {
  let writtenBytes = 0
  while (writtenBytes < bytes.length)
    writtenBytes += fs.writeSync(
      descriptor,
      bytes,
      writtenBytes,
      bytes.length - writtenBytes,
      position + writtenBytes,
    )
}

function writeDurably(filePath: string, content: Uint8Array): void {
  const descriptor = fs.openSync(filePath, 'w', 0o644)
  try {
    writeAll(descriptor, content, 0)
    fs.fdatasyncSync(descriptor)
  } finally {
    fs.closeSync(descriptor)
  }
}

function syncDirectory(directory: string): void {
  const descriptor = fs.openSync(directory, 'r')
  try {
    fs.fsyncSync(descriptor)
  } catch (error) {
    // Some network and shared file systems cannot sync a directory.
    if (!['EINVAL', 'ENOTSUP', 'EPERM'].includes(systemErrorCodeOf(error))) throw error
  } finally {
    fs.closeSync(descriptor)
  }
}

function listDirectory(directory: string): { name: string; isDirectory: boolean; sizeBytes: number }[] {
  const names = fs.readdirSync(directory).sort()
  const entries: { name: string; isDirectory: boolean; sizeBytes: number }[] = []
  for (const name of names) {
    const stat = fs.statSync(directory + path.sep + name, { throwIfNoEntry: false })
    if (stat === undefined) continue
    entries.push({ name, isDirectory: stat.isDirectory(), sizeBytes: stat.size })
  }
  return entries
}

function readDiskSpace(directory: string): DiskSpace {
  const stat = fs.statfsSync(directory)
  return { totalBytes: stat.blocks * stat.bsize, usableBytes: stat.bavail * stat.bsize }
}

function withDiskErrors<T>(filePath: string, operation: () => T): T {
  try {
    return operation()
  } catch (error) {
    throw toDiskError(filePath, error)
  }
}

const DISK_ERROR_CODES: Readonly<Record<string, DiskErrorCode>> = {
  ENOENT: 'NOT_FOUND',
  ENOTDIR: 'NOT_FOUND',
  EEXIST: 'EXISTS',
  ENOTEMPTY: 'EXISTS',
  EACCES: 'DENIED',
  EPERM: 'DENIED',
  EROFS: 'DENIED',
  ENOSPC: 'DISK_FULL',
  EDQUOT: 'DISK_FULL',
}

function toDiskError(filePath: string, error: unknown): DiskError {
  const message = error instanceof Error ? error.message : String(error)
  return new DiskError(DISK_ERROR_CODES[systemErrorCodeOf(error)] ?? 'IO', filePath, message, {
    cause: error,
  })
}

function systemErrorCodeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}
