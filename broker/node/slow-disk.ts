/**
 * A disk with additional latency for each write and flush. Synchronous writes block the node
 * during the latency, as on a slow device.
 */
import type { Clock } from '../base/clock.ts'
import { delay } from '../base/clock.ts'
import type { Disk, DiskFile } from '../base/disk.ts'

/** The underlying disk and the latency. */
export interface SlowDiskOptions {
  readonly disk: Disk
  readonly clock: Clock
  /** Returns the current additional latency of writes and flushes in milliseconds. 0 adds no latency. */
  readonly latencyMs: () => number
  /** Blocks the thread for `ms` milliseconds. */
  readonly blockThread: (ms: number) => void
}

/** Wraps a disk. With latency 0, it is as fast as the underlying disk. */
export function createSlowDisk({ disk, clock, latencyMs, blockThread }: SlowDiskOptions): Disk {
  const pause = () => {
    const ms = latencyMs()
    if (ms > 0) blockThread(ms)
  }
  const wait = () => {
    const ms = latencyMs()
    return ms > 0 ? delay(clock, ms) : Promise.resolve()
  }
  return {
    open: (path, options) => new SlowFile(disk.open(path, options), { pause, wait }),
    readFile: (path) => disk.readFile(path),
    replaceFile: (path, content) => {
      pause()
      disk.replaceFile(path, content)
    },
    writeFile: async (path, content) => {
      await wait()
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
  readonly #pause: () => void
  readonly #wait: () => Promise<void>

  constructor(
    file: DiskFile,
    { pause, wait }: { readonly pause: () => void; readonly wait: () => Promise<void> },
  ) {
    this.#file = file
    this.#pause = pause
    this.#wait = wait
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
    this.#pause()
    this.#file.write(chunks, position)
  }

  truncate(sizeBytes: number): void {
    this.#file.truncate(sizeBytes)
  }

  async sync(): Promise<void> {
    await this.#wait()
    await this.#file.sync()
  }

  syncNow(): void {
    this.#pause()
    this.#file.syncNow()
  }

  close(): void {
    this.#file.close()
  }
}
