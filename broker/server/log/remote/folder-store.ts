import { type Clock, delay } from '../../../base/index.ts'
import { type Disk, DiskError, type ObjectStore } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { MountGuard } from './mount-guard.ts'

interface FolderServices {
  readonly disk: Disk
  readonly clock: Clock
  readonly guard?: MountGuard
}

/** An object store with one file per object. */
export class FolderStore implements ObjectStore {
  readonly #disk: Disk
  readonly #clock: Clock
  readonly #guard: MountGuard | undefined
  readonly #root: string
  readonly #brokerId: number
  #putCount = 0

  constructor({ disk, clock, guard }: FolderServices, root: string, brokerId: number) {
    this.#disk = disk
    this.#clock = clock
    this.#guard = guard
    this.#root = root
    this.#brokerId = brokerId
  }

  async put(key: string, bytes: Buffer): Promise<void> {
    const disk = this.#disk
    const path = this.#pathOf(key)
    this.#guard?.check()
    // A file that a crash leaves behind is listed, so it is deleted with the other objects of its segment.
    const partPath = `${path}.${this.#brokerId}-${this.#putCount++}.part`
    disk.makeDirectory(this.#pathOf(key.slice(0, key.lastIndexOf('/') + 1)))
    try {
      await disk.writeFile(partPath, bytes)
      await this.#sync(partPath)
      disk.rename(partPath, path)
    } finally {
      disk.removeFile(partPath)
    }
    await this.#sync(path) // commits the rename on a file system with a journal
  }

  async get(key: string, signal: AbortSignal): Promise<Buffer | null> {
    await this.#yieldToRequests(signal)
    const bytes = unlessMissing(() => this.#disk.readFile(this.#pathOf(key)))
    return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  }

  async list(prefix: string, signal: AbortSignal): Promise<string[]> {
    await this.#yieldToRequests(signal)
    const keys: string[][] = []
    for (const { name, isDirectory } of unlessMissing(() => this.#disk.list(this.#pathOf(prefix))) ?? [])
      keys.push(isDirectory ? await this.list(`${prefix}${name}/`, signal) : [prefix + name])
    return keys.flat()
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    await this.#yieldToRequests(signal)
    this.#disk.removeFile(this.#pathOf(key))
  }

  /** The disk is synchronous, so a series of calls would otherwise block the broker. */
  #yieldToRequests(signal: AbortSignal): Promise<void> {
    return delay(this.#clock, 0, signal)
  }

  async #sync(path: string): Promise<void> {
    const file = this.#disk.open(path, { create: false })
    await file.sync().finally(() => file.close())
  }

  #pathOf(key: string): string {
    // A key can come from the listing of another store.
    if (key.split(/[\\/]/).includes('..'))
      throw new KafkaError('KAFKA_STORAGE_ERROR', `the key ${key} leads out of the folder`)
    return this.#disk.join(this.#root, ...key.split('/').filter((part) => part !== ''))
  }
}

function unlessMissing<Result>(read: () => Result): Result | null {
  try {
    return read()
  } catch (error) {
    if (error instanceof DiskError && error.code === 'NOT_FOUND') return null
    throw error
  }
}
