/**
 * Reads and writes the offset checkpoints of a log directory. A checkpoint is written only if it has changed. It is not
 * synced, because a lost checkpoint only makes recovery slower.
 */
import type { Disk } from '../base/disk.ts'
import type { Logger } from '../base/logger.ts'
import {
  formatOffsetCheckpoint,
  parseOffsetCheckpoint,
  readTextIfExists,
  replaceWithoutSync,
} from './checkpoint.ts'

type Offsets = ReadonlyMap<string, number>

/** Options of `CheckpointFiles`. */
export interface CheckpointFilesOptions {
  readonly disk: Disk
  readonly directory: string
  readonly logger: Logger
  /** Called before a missing checkpoint is created. @throws DiskError if the directory is the wrong one. */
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

  /** Returns true if the checkpoint was read or written. */
  has(file: string): boolean {
    return this.#contents.has(file)
  }

  /** Returns no offsets if the checkpoint is missing or corrupt. */
  read(file: string): Map<string, number> {
    const { disk, directory, logger } = this.#options
    const text = readTextIfExists(disk, disk.join(directory, file))
    if (text === null) return new Map()
    this.#contents.set(file, text)
    const offsets = parseOffsetCheckpoint(text)
    if (offsets === null) logger.warn('ignored a corrupt checkpoint', { file })
    return offsets ?? new Map()
  }

  /** Cancels a background write of the same file, because it has older offsets. */
  write(file: string, offsets: Offsets): void {
    const { disk, directory } = this.#options
    const backgroundWrite = this.#backgroundWrites.get(file)
    if (backgroundWrite !== undefined) backgroundWrite.isCancelled = true
    const content = this.#changedContent(file, offsets)
    if (content === null) return
    replaceWithoutSync(disk, disk.join(directory, file), content)
    this.#contents.set(file, content)
  }

  /** Like `write`, but a slow disk does not delay requests. Has no effect while the previous write is in progress. */
  async writeInBackground(file: string, offsets: Offsets): Promise<void> {
    const { disk, directory } = this.#options
    const content = this.#backgroundWrites.has(file) ? null : this.#changedContent(file, offsets)
    if (content === null) return
    const backgroundWrite = { isCancelled: false }
    const temporary = disk.join(directory, `${file}.next`) // `write` can use `.tmp` at the same time
    this.#backgroundWrites.set(file, backgroundWrite)
    try {
      await disk.writeFile(temporary, Buffer.from(content))
    } finally {
      this.#backgroundWrites.delete(file)
    }
    if (backgroundWrite.isCancelled) return
    disk.rename(temporary, disk.join(directory, file))
    this.#contents.set(file, content)
  }

  /** The background writes in progress do not replace their checkpoints. */
  cancelBackgroundWrites(): void {
    for (const backgroundWrite of this.#backgroundWrites.values()) backgroundWrite.isCancelled = true
  }

  /** Returns null if the file already contains these offsets. */
  #changedContent(file: string, offsets: Offsets): string | null {
    const { disk, directory, checkDirectory } = this.#options
    const content = formatOffsetCheckpoint(offsets)
    if (disk.exists(disk.join(directory, file))) return this.#contents.get(file) === content ? null : content
    checkDirectory()
    return content
  }
}
