/**
 * Reads and writes the offset checkpoints of a log directory. A checkpoint is written only if it has changed. It is
 * written without an fsync, because a lost checkpoint only makes recovery slower.
 */

import type { Logger } from '../../../base/index.ts'
import type { Disk } from '../../../base/runtime/index.ts'
import {
  formatOffsetCheckpoint,
  parseOffsetCheckpoint,
  readTextIfExists,
  replaceWithoutSync,
} from '../checkpoint.ts'

type Offsets = ReadonlyMap<string, number>

/** Options of `CheckpointFiles`. */
export interface CheckpointFilesOptions {
  readonly disk: Disk
  readonly directory: string
  readonly logger: Logger
  /**
   * Called before a missing checkpoint is created. @throws DiskError if the path no longer points to the expected log
   * directory.
   */
  readonly checkDirectory: () => void
}

/** The checkpoints of one log directory. All methods can fail with DiskError. */
export class CheckpointFiles {
  readonly #options: CheckpointFilesOptions
  /** The content on disk, by file name. */
  readonly #contents = new Map<string, string>()
  /** The background writes in progress, by file name. */
  readonly #backgroundWrites = new Map<string, { isCancelled: boolean }>()

  constructor(options: CheckpointFilesOptions) {
    this.#options = options
  }

  /** Returns true if this instance has already read or written the checkpoint. */
  wasReadOrWritten(fileName: string): boolean {
    return this.#contents.has(fileName)
  }

  /** Reads a checkpoint. Returns an empty map if the file is missing or corrupt. */
  read(fileName: string): Map<string, number> {
    const { disk, directory, logger } = this.#options
    const text = readTextIfExists(disk, disk.join(directory, fileName))
    if (text === null) return new Map()
    this.#contents.set(fileName, text)
    const offsets = parseOffsetCheckpoint(text)
    if (offsets === null) logger.warn('ignored a corrupt checkpoint', { file: fileName })
    return offsets ?? new Map()
  }

  /**
   * Writes a checkpoint synchronously. Cancels any background write of the same file, because that write contains older
   * offsets.
   */
  write(fileName: string, offsets: Offsets): void {
    const { disk, directory } = this.#options
    const backgroundWrite = this.#backgroundWrites.get(fileName)
    if (backgroundWrite !== undefined) backgroundWrite.isCancelled = true
    const content = this.#changedContent(fileName, offsets)
    if (content === null) return
    replaceWithoutSync(disk, disk.join(directory, fileName), content)
    this.#contents.set(fileName, content)
  }

  /**
   * Like `write`, but asynchronous, so that a slow disk does not delay requests. Has no effect while another background
   * write of the same file is in progress.
   */
  async writeInBackground(fileName: string, offsets: Offsets): Promise<void> {
    const { disk, directory } = this.#options
    const content = this.#backgroundWrites.has(fileName) ? null : this.#changedContent(fileName, offsets)
    if (content === null) return
    const backgroundWrite = { isCancelled: false }
    const temporaryPath = disk.join(directory, `${fileName}.next`) // not `.tmp`, because a concurrent `write` uses that suffix
    this.#backgroundWrites.set(fileName, backgroundWrite)
    try {
      await disk.writeFile(temporaryPath, Buffer.from(content))
    } finally {
      this.#backgroundWrites.delete(fileName)
    }
    if (backgroundWrite.isCancelled) return
    disk.rename(temporaryPath, disk.join(directory, fileName))
    this.#contents.set(fileName, content)
  }

  /** Cancels the background writes in progress, so that they do not replace the checkpoint files. */
  cancelBackgroundWrites(): void {
    for (const backgroundWrite of this.#backgroundWrites.values()) backgroundWrite.isCancelled = true
  }

  /** Returns the new file content, or null if the file already contains these offsets. */
  #changedContent(fileName: string, offsets: Offsets): string | null {
    const { disk, directory, checkDirectory } = this.#options
    const content = formatOffsetCheckpoint(offsets)
    if (disk.exists(disk.join(directory, fileName)))
      return this.#contents.get(fileName) === content ? null : content
    checkDirectory()
    return content
  }
}
