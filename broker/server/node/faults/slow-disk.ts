/**
 * A disk with additional latency for each write and flush. Synchronous writes block the thread for that time, as a slow
 * device would.
 */
import { type Clock, delay } from '../../../base/index.ts'
import type { Disk, DiskFile } from '../../../base/runtime/index.ts'

/** The options of `createSlowDisk`. */
export interface SlowDiskOptions {
  readonly disk: Disk
  readonly clock: Clock
  /** Returns the current additional latency of writes and flushes in milliseconds. 0 adds no latency. */
  readonly latencyMs: () => number
  /** Blocks the thread for `ms` milliseconds. */
  readonly blockThread: (ms: number) => void
}

/** Wraps a disk to add latency. With latency 0, the wrapper is as fast as the underlying disk. */
export function createSlowDisk({ disk, clock, latencyMs, blockThread }: SlowDiskOptions): Disk {
  const blockForLatency = () => {
    const ms = latencyMs()
    if (ms > 0) blockThread(ms)
  }
  const waitForLatency = () => {
    const ms = latencyMs()
    return ms > 0 ? delay(clock, ms) : Promise.resolve()
  }
  return {
    open: (path, options) => new SlowFile(disk.open(path, options), { blockForLatency, waitForLatency }),
    readFile: (path) => disk.readFile(path),
    replaceFile: (path, content) => {
      blockForLatency()
      disk.replaceFile(path, content)
    },
    writeFile: async (path, content) => {
      await waitForLatency()
      await disk.writeFile(path, content)
    },
    exists: (path) => disk.exists(path),
    list: (path) => disk.list(path),
    makeDirectory: (path) => disk.makeDirectory(path),
    rename: (from, to) => disk.rename(from, to),
    removeFile: (path) => disk.removeFile(path),
    removeTree: (path) => disk.removeTree(path),
    join: (...parts) => disk.join(...parts),
    space: (path) => disk.space(path),
  }
}

class SlowFile implements DiskFile {
  readonly #file: DiskFile
  readonly #blockForLatency: () => void
  readonly #waitForLatency: () => Promise<void>

  constructor(
    file: DiskFile,
    {
      blockForLatency,
      waitForLatency,
    }: { readonly blockForLatency: () => void; readonly waitForLatency: () => Promise<void> },
  ) {
    this.#file = file
    this.#blockForLatency = blockForLatency
    this.#waitForLatency = waitForLatency
  }

  get path(): string {
    return this.#file.path
  }

  sizeBytes(): number {
    return this.#file.sizeBytes()
  }

  read(target: Uint8Array, position: number): number {
    return this.#file.read(target, position)
  }

  write(chunks: readonly Uint8Array[], position: number): void {
    this.#blockForLatency()
    this.#file.write(chunks, position)
  }

  truncate(sizeBytes: number): void {
    this.#file.truncate(sizeBytes)
  }

  async sync(): Promise<void> {
    await this.#waitForLatency()
    await this.#file.sync()
  }

  syncNow(): void {
    this.#blockForLatency()
    this.#file.syncNow()
  }

  close(): void {
    this.#file.close()
  }
}
