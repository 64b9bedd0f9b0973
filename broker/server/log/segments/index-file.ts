import { assert } from '../../../base/index.ts'
import type { FileHandles } from '../file-handles.ts'

/** Initial capacity of an index in bytes. It doubles when the index is full. */
const INITIAL_BYTES = 512

const NO_BYTES = Buffer.alloc(0)

/**
 * An in-memory copy of an index file, in the same binary format. An append changes only the in-memory copy.
 * `persist` writes the new entries. A crash before `persist` loses no data, because recovery can rebuild the
 * index. The file is created with the first entry.
 */
export class IndexFile {
  readonly path: string
  readonly entryBytes: number
  readonly #handles: FileHandles
  #bytes: Buffer = NO_BYTES
  #sizeBytes = 0
  #persistedBytes = 0
  #isLoaded: boolean
  #needsTruncate = false

  /**
   * @param startsEmpty True if the file does not exist or must be ignored. If false, the file is loaded on first use.
   */
  constructor(options: {
    readonly path: string
    readonly entryBytes: number
    readonly handles: FileHandles
    readonly startsEmpty: boolean
  }) {
    this.path = options.path
    this.entryBytes = options.entryBytes
    this.#handles = options.handles
    this.#isLoaded = options.startsEmpty
    this.#needsTruncate = options.startsEmpty
  }

  get isLoaded(): boolean {
    return this.#isLoaded
  }

  /** Number of entries. Loads the file if necessary. @throws DiskError. */
  get entryCount(): number {
    this.#load()
    return this.#sizeBytes / this.entryBytes
  }

  /** The buffer that contains all entries. It can have unused space at the end. @throws DiskError. */
  get bytes(): Buffer {
    this.#load()
    return this.#bytes
  }

  /** Reserves space for one entry and returns its position in `bytes`. The caller writes the entry. */
  reserveEntry(): number {
    this.#load()
    const position = this.#sizeBytes
    const requiredBytes = position + this.entryBytes
    if (requiredBytes > this.#bytes.length) {
      const largerBuffer = Buffer.alloc(
        Math.max(INITIAL_BYTES - (INITIAL_BYTES % this.entryBytes), this.#bytes.length * 2),
      )
      this.#bytes.copy(largerBuffer, 0, 0, position)
      this.#bytes = largerBuffer
    }
    this.#sizeBytes = requiredBytes
    return position
  }

  /** Keeps the first `count` entries and removes all later entries. */
  truncate(count: number): void {
    this.#load()
    assert(count >= 0, 'the number of entries must not be negative')
    const sizeBytes = count * this.entryBytes
    if (sizeBytes >= this.#sizeBytes) return
    this.#sizeBytes = sizeBytes
    this.#persistedBytes = Math.min(this.#persistedBytes, sizeBytes)
    this.#needsTruncate = true
  }

  /** Writes the new entries to the file. If the write fails, the next call tries again. @throws DiskError. */
  persist(): void {
    if (!this.#isLoaded) return
    if (this.#persistedBytes === this.#sizeBytes && !this.#needsTruncate) return
    if (this.#sizeBytes === 0 && this.#persistedBytes === 0 && !this.#needsTruncate) return
    const file = this.#handles.get(this.path)
    if (this.#needsTruncate) {
      file.truncate(this.#persistedBytes)
      this.#needsTruncate = false
    }
    if (this.#persistedBytes < this.#sizeBytes) {
      file.write([this.#bytes.subarray(this.#persistedBytes, this.#sizeBytes)], this.#persistedBytes)
      this.#persistedBytes = this.#sizeBytes
    }
  }

  /** Releases the memory if all entries are on disk. The next use loads the file again. */
  unload(): void {
    if (!this.#isLoaded || this.#needsTruncate || this.#persistedBytes !== this.#sizeBytes) return
    this.#isLoaded = false
    this.#bytes = NO_BYTES
    this.#sizeBytes = 0
    this.#persistedBytes = 0
  }

  #load(): void {
    if (this.#isLoaded) return
    const file = this.#handles.get(this.path)
    const fileBytes = file.sizeBytes()
    // Ignore an incomplete last entry, which a crash can leave behind. Recovery rebuilds the index.
    const usableBytes = fileBytes - (fileBytes % this.entryBytes)
    const bytes = Buffer.alloc(usableBytes)
    const bytesRead = file.read(bytes, 0)
    const sizeBytes = bytesRead - (bytesRead % this.entryBytes)
    this.#bytes = bytes
    this.#sizeBytes = sizeBytes
    this.#persistedBytes = sizeBytes
    this.#needsTruncate = sizeBytes !== fileBytes
    this.#isLoaded = true
  }
}
