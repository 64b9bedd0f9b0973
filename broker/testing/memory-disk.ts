import { assert } from '../base/assert.ts'
import type { Random } from '../base/random.ts'
import { type Disk, DiskError, type DiskFile, type DiskSpace } from '../base/runtime/disk.ts'

/**
 * An in-memory disk that can simulate a full disk, a process that is killed during a write, and failed reads. Written
 * bytes remain after the process is killed, as in the page cache.
 *
 * After a power failure, the unsynced bytes at the end of a file can be missing or zero, as in a journalling file
 * system. File creations, renames and deletions since the last fsync can be undone, newest first. Changes to
 * directories themselves are durable immediately.
 *
 * It asserts the rules of Windows: no rename onto an open file or of a folder that contains one, and no two names that
 * differ only in case.
 */
export class MemoryDisk implements Disk {
  readonly #files = new Map<string, FileContent>()
  readonly #directories = new Set<string>(['/'])
  /**
   * Number of bytes that can be written before a write fails with DISK_FULL. The failed write stores the bytes that
   * fit.
   */
  freeBytes = Number.POSITIVE_INFINITY
  /** Returns true for the paths whose writes fail with DISK_FULL. */
  isFullAt: (path: string) => boolean = () => false
  /**
   * Number of bytes that can be written before the simulated process is killed. After that, disk operations throw a
   * `DiskError` with the code `IO`.
   */
  bytesUntilKill = Number.POSITIVE_INFINITY
  /** Returns true for the paths whose reads fail. */
  shouldFailRead: (path: string) => boolean = () => false
  /** Returns true for the paths whose writes fail with an `IO` error before any byte is written. */
  shouldFailWrite: (path: string) => boolean = () => false
  /** Returns true for the paths whose truncation fails. */
  shouldFailTruncate: (path: string) => boolean = () => false
  /** Lets a test delay fsync: the sync of a path waits for the returned promise. Null means no delay. */
  delaySync: (path: string) => Promise<void> | null = () => null
  /** A test of what only Linux allows turns it off. */
  hasWindowsRules = true
  /** Number of successful writes. */
  writeCount = 0
  readCount = 0
  /** A test that kills a process clears it. */
  readonly openFiles = new Set<MemoryFile>()
  /** The last spelling of each path, by its lower case. */
  readonly #spellings = new Map<string, string>()
  /** Number of file creations, renames and deletions that succeed before the simulated process is killed. */
  fileChangesUntilKill = Number.POSITIVE_INFINITY
  /** One undo function for each file creation, rename or deletion since the last sync, oldest first. */
  #journal: ((files: Map<string, FileContent>) => void)[] = []
  #isKilled = false

  get openFileCount(): number {
    return this.openFiles.size
  }

  /**
   * Returns a copy of the disk as a restarted process would see it: all written bytes are present, and no faults are
   * injected.
   */
  clone(): MemoryDisk {
    const copy = new MemoryDisk()
    for (const [path, content] of this.#files) copy.#files.set(path, durableContent(contentBytes(content)))
    for (const directory of this.#directories) copy.#directories.add(directory)
    return copy
  }

  /** Returns a copy of the disk after a simulated power failure. A random part of the unsynced changes is lost. */
  afterPowerLoss(random: Random): MemoryDisk {
    const copy = new MemoryDisk()
    const files = new Map(this.#files)
    const lostChangeCount = random.below(this.#journal.length + 1)
    for (const undo of this.#journal.toReversed().slice(0, lostChangeCount)) undo(files)
    for (const [path, content] of files)
      copy.#files.set(path, durableContent(survivingBytes(content, random)))
    for (const directory of this.#directories) copy.#directories.add(directory)
    return copy
  }

  /** Makes all earlier file creations, renames and deletions durable. A sync of any file calls this method. */
  commitJournal(): void {
    this.#journal = []
  }

  /** Returns a copy of the content of a file. */
  copyFileContent(path: string): Buffer {
    const content = this.#requireFileContent(path)
    return Buffer.from(content.bytes.subarray(0, content.size))
  }

  /** Replaces the content of a file, to simulate corruption. */
  overwrite(path: string, bytes: Uint8Array): void {
    Object.assign(this.#requireFileContent(path), durableContent(Buffer.from(bytes)))
  }

  open(path: string, options: { readonly create: boolean }): DiskFile {
    this.#requireAlive(path)
    if (!this.#files.has(path)) {
      if (!options.create || !this.#directories.has(parentDirectory(path))) throw notFoundError(path)
      this.#journalChange(path, [path])
      this.#files.set(path, durableContent(Buffer.alloc(0)))
    }
    this.#checkSpelling(path)
    const file = new MemoryFile(path, this.#requireFileContent(path), this)
    this.openFiles.add(file)
    return file
  }

  readFile(path: string): Uint8Array {
    this.#requireAlive(path)
    if (this.shouldFailRead(path)) throw new DiskError('IO', path, 'injected read failure')
    return this.copyFileContent(path)
  }

  replaceFile(path: string, content: Uint8Array): void {
    this.#requireAlive(path)
    if (!this.#directories.has(parentDirectory(path))) throw notFoundError(path)
    this.#checkTarget(path)
    // This is atomic. If the process is killed or the disk is full, the old content remains.
    this.performWrite(path, content.length, () => {})
    this.commitJournal()
    this.#journalChange(path, [path])
    this.#files.set(path, durableContent(Buffer.from(content)))
    this.commitJournal()
  }

  async writeFile(path: string, content: Uint8Array): Promise<void> {
    const file = this.open(path, { create: true })
    try {
      file.truncate(0)
      file.write([content], 0)
    } finally {
      file.close()
    }
  }

  exists(path: string): boolean {
    return this.#files.has(path) || this.#directories.has(path)
  }

  list(path: string): { name: string; isDirectory: boolean; sizeBytes: number }[] {
    this.#requireAlive(path)
    if (!this.#directories.has(path)) throw notFoundError(path)
    const prefix = path === '/' ? '/' : `${path}/`
    const entries: { name: string; isDirectory: boolean; sizeBytes: number }[] = []
    const isChild = (file: string) =>
      file !== path && file.startsWith(prefix) && !file.slice(prefix.length).includes('/')
    for (const [file, content] of this.#files) {
      if (isChild(file))
        entries.push({ name: file.slice(prefix.length), isDirectory: false, sizeBytes: content.size })
    }
    for (const directory of this.#directories) {
      if (isChild(directory))
        entries.push({ name: directory.slice(prefix.length), isDirectory: true, sizeBytes: 0 })
    }
    return entries.sort((a, b) => (a.name < b.name ? -1 : 1))
  }

  makeDirectory(path: string): void {
    this.#requireAlive(path)
    for (
      let directory = path;
      directory !== '/' && directory !== '';
      directory = parentDirectory(directory)
    ) {
      this.#checkSpelling(directory)
      this.#directories.add(directory)
    }
  }

  rename(from: string, to: string): void {
    this.#requireAlive(from)
    this.#checkTarget(to)
    if (this.#directories.has(from)) {
      this.#renameDirectory(from, to)
      return
    }
    const content = this.#requireFileContent(from)
    this.#journalChange(from, [from, to])
    this.#files.delete(from)
    this.#files.set(to, content)
  }

  removeFile(path: string): void {
    this.#requireAlive(path)
    if (!this.#files.has(path)) return
    this.#journalChange(path, [path])
    this.#files.delete(path)
  }

  removeTree(path: string): void {
    this.#requireAlive(path)
    this.commitJournal()
    for (const file of this.#files.keys()) if (file.startsWith(`${path}/`)) this.#files.delete(file)
    for (const directory of this.#directories) {
      if (directory === path || directory.startsWith(`${path}/`)) this.#directories.delete(directory)
    }
  }

  join(...parts: readonly string[]): string {
    return parts.join('/').replaceAll(/\/+/g, '/')
  }

  space(path: string): DiskSpace {
    let usedBytes = 0
    for (const content of this.#files.values()) usedBytes += content.size
    const freeBytes = this.isFullAt(path) ? 0 : this.freeBytes
    const usableBytes = Number.isFinite(freeBytes) ? freeBytes : 2 ** 40
    return { totalBytes: usedBytes + usableBytes, usableBytes }
  }

  /**
   * Applies the injected faults to a write of `length` bytes. Calls `writeBytes` with the number of bytes that can be
   * written, and then throws if that number is less than `length`.
   */
  performWrite(path: string, length: number, writeBytes: (allowedBytes: number) => void): void {
    this.#requireAlive(path)
    if (this.shouldFailWrite(path)) throw new DiskError('IO', path, 'injected write failure')
    const freeBytes = this.isFullAt(path) ? 0 : this.freeBytes
    const allowedBytes = Math.min(length, freeBytes, this.bytesUntilKill)
    if (allowedBytes === length) {
      writeBytes(length)
      this.freeBytes -= length
      this.bytesUntilKill -= length
      this.writeCount += 1
      return
    }
    writeBytes(allowedBytes)
    this.freeBytes -= allowedBytes
    if (this.bytesUntilKill < length) {
      this.#isKilled = true
      throw new DiskError('IO', path, 'the process was killed here')
    }
    throw new DiskError('DISK_FULL', path, 'no space left')
  }

  #checkTarget(path: string): void {
    this.#checkSpelling(path)
    this.#checkClosed(path)
  }

  #checkClosed(path: string): void {
    if (!this.hasWindowsRules) return
    const content = this.#files.get(path)
    assert(
      [...this.openFiles].every((file) => file.content !== content),
      'Windows replaces a file, or moves its folder, only while it is closed',
      { path },
    )
  }

  #checkSpelling(path: string): void {
    if (!this.hasWindowsRules) return
    const other = this.#spellings.get(path.toLowerCase()) ?? path
    assert(other === path || !this.exists(other), 'names differ in more than their case', { path, other })
    this.#spellings.set(path.toLowerCase(), path)
  }

  /** Records how to revert the creation, renaming or deletion of a file. */
  #journalChange(path: string, changedPaths: readonly string[]): void {
    if (this.fileChangesUntilKill <= 0) {
      this.#isKilled = true
      throw new DiskError('IO', path, 'the process was killed here')
    }
    this.fileChangesUntilKill -= 1
    const previousFiles = changedPaths.map((name) => [name, this.#files.get(name)] as const)
    this.#journal.push((files) => {
      for (const [name, content] of previousFiles) {
        if (content === undefined) files.delete(name)
        else files.set(name, content)
      }
    })
  }

  /** Adds the bytes that a truncation has removed to the free disk space. */
  releaseSpace(byteCount: number): void {
    this.freeBytes += byteCount
  }

  #renameDirectory(from: string, to: string): void {
    this.commitJournal()
    for (const [path, content] of this.#files) {
      if (!path.startsWith(`${from}/`)) continue
      this.#checkClosed(path)
      this.#files.delete(path)
      this.#files.set(to + path.slice(from.length), content)
    }
    for (const directory of this.#directories) {
      if (directory !== from && !directory.startsWith(`${from}/`)) continue
      this.#directories.delete(directory)
      this.#directories.add(to + directory.slice(from.length))
    }
  }

  #requireFileContent(path: string): FileContent {
    const content = this.#files.get(path)
    if (content === undefined) throw notFoundError(path)
    return content
  }

  #requireAlive(path: string): void {
    if (this.#isKilled) throw new DiskError('IO', path, 'the process is dead')
  }
}

interface FileContent {
  bytes: Buffer
  size: number
  /** Number of durable bytes. They are in `syncedBytes`, or at the start of `bytes` if `syncedBytes` is null. */
  syncedSize: number
  syncedBytes: Buffer | null
}

function durableContent(bytes: Buffer): FileContent {
  return { bytes, size: bytes.length, syncedSize: bytes.length, syncedBytes: null }
}

function contentBytes(content: FileContent): Buffer {
  return Buffer.from(content.bytes.subarray(0, content.size))
}

/**
 * Saves a copy of the durable bytes before a write overwrites them, so that a simulated power loss can restore them.
 */
function preserveSyncedBytes(content: FileContent, changePosition: number): void {
  if (content.syncedBytes !== null || changePosition >= content.syncedSize) return
  content.syncedBytes = Buffer.from(content.bytes.subarray(0, content.syncedSize))
}

function survivingBytes(content: FileContent, random: Random): Buffer {
  if (content.syncedBytes !== null && random.below(2) === 0) return Buffer.from(content.syncedBytes)
  const start = Math.min(content.syncedSize, content.size)
  const end = start + random.below(content.size - start + 1)
  const bytes = contentBytes(content)
  // The new file size can reach the disk before the data does, which leaves zeros.
  return random.below(3) === 0 ? bytes.fill(0, end) : bytes.subarray(0, end)
}

class MemoryFile implements DiskFile {
  readonly path: string
  readonly content: FileContent
  readonly #disk: MemoryDisk
  #isOpen = true

  constructor(path: string, content: FileContent, disk: MemoryDisk) {
    this.path = path
    this.content = content
    this.#disk = disk
  }

  sizeBytes(): number {
    this.#requireOpen()
    return this.content.size
  }

  read(target: Uint8Array, position: number): number {
    this.#requireOpen()
    if (this.#disk.shouldFailRead(this.path)) throw new DiskError('IO', this.path, 'injected read failure')
    this.#disk.readCount += 1
    const end = Math.min(this.content.size, position + target.length)
    if (end <= position) return 0
    target.set(this.content.bytes.subarray(position, end))
    return end - position
  }

  write(chunks: readonly Uint8Array[], position: number): void {
    this.#requireOpen()
    const bytes = chunks.length === 1 ? (chunks[0] ?? Buffer.alloc(0)) : Buffer.concat(chunks)
    this.#disk.performWrite(this.path, bytes.length, (allowedBytes) => {
      if (allowedBytes === 0) return
      preserveSyncedBytes(this.content, position)
      const end = position + allowedBytes
      if (end > this.content.bytes.length) {
        const largerBuffer = Buffer.alloc(Math.max(end, this.content.bytes.length * 2))
        this.content.bytes.copy(largerBuffer)
        this.content.bytes = largerBuffer
      }
      this.content.bytes.set(bytes.subarray(0, allowedBytes), position)
      this.content.size = Math.max(this.content.size, end)
    })
  }

  truncate(sizeBytes: number): void {
    this.#requireOpen()
    if (this.#disk.shouldFailTruncate(this.path))
      throw new DiskError('IO', this.path, 'injected truncate failure')
    this.#disk.performWrite(this.path, 0, () => {})
    preserveSyncedBytes(this.content, sizeBytes)
    if (sizeBytes < this.content.size) {
      this.#disk.releaseSpace(this.content.size - sizeBytes)
      this.content.bytes.fill(0, sizeBytes)
    }
    this.content.size = sizeBytes
  }

  sync(): Promise<void> {
    const syncAllowed = this.#disk.delaySync(this.path)
    if (syncAllowed !== null) return syncAllowed.then(() => this.syncNow())
    this.syncNow()
    return Promise.resolve()
  }

  syncNow(): void {
    this.#requireOpen()
    this.#disk.commitJournal()
    this.content.syncedBytes = null
    this.content.syncedSize = this.content.size
  }

  close(): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#disk.openFiles.delete(this)
  }

  #requireOpen(): void {
    if (!this.#isOpen) throw new DiskError('IO', this.path, 'the file is closed')
  }
}

function parentDirectory(path: string): string {
  const separatorIndex = path.lastIndexOf('/')
  return separatorIndex <= 0 ? '/' : path.slice(0, separatorIndex)
}

function notFoundError(path: string): DiskError {
  return new DiskError('NOT_FOUND', path, 'no such file or directory')
}
