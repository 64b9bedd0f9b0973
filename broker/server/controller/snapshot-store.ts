/**
 * The snapshot files in the directory of the metadata log. Their names are the same as in Kafka: `<end
 * offset>-<epoch>.checkpoint`. Files are written atomically. A corrupt snapshot is ignored but not deleted.
 */
import { assert, describeError, type Logger } from '../../base/index.ts'
import type { Disk } from '../../base/runtime/index.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import { wrapDiskErrors } from '../log/storage-error.ts'
import { decodeSnapshot, MAX_SNAPSHOT_BYTES, type SnapshotId } from '../metadata/snapshot-format.ts'

const FILE_NAME_PATTERN = /^(\d{20})-(\d{10})\.checkpoint$/
const OFFSET_DIGITS = 20
const EPOCH_DIGITS = 10

/** File name of a snapshot. */
export function snapshotFileName({ endOffset, epoch }: SnapshotId): string {
  const offset = String(endOffset).padStart(OFFSET_DIGITS, '0')
  return `${offset}-${String(epoch).padStart(EPOCH_DIGITS, '0')}.checkpoint`
}

/** A snapshot and its decoded records. */
export interface LoadedSnapshot {
  readonly id: SnapshotId
  readonly records: readonly MetadataRecord[]
}

/** Reads, writes and deletes the snapshots of one directory. */
export class SnapshotStore {
  readonly #disk: Disk
  readonly #directory: string
  /** The ids of the snapshots, oldest first. */
  #ids: SnapshotId[]

  /** @throws DiskError if the directory cannot be listed. */
  constructor(disk: Disk, directory: string) {
    this.#disk = disk
    this.#directory = directory
    this.#ids = disk.list(directory).flatMap(({ name }) => parseSnapshotFileName(name) ?? [])
    this.#ids.sort((a, b) => a.endOffset - b.endOffset)
  }

  /** The id of the newest snapshot, or null. */
  get latest(): SnapshotId | null {
    return this.#ids.at(-1) ?? null
  }

  /** The id of the oldest snapshot, or null. */
  get earliest(): SnapshotId | null {
    return this.#ids[0] ?? null
  }

  /** The ids of all snapshots, oldest first. */
  get ids(): readonly SnapshotId[] {
    return this.#ids
  }

  /**
   * Returns the newest valid snapshot, or null if there is no valid snapshot. Removes corrupt snapshots from `ids`, but
   * does not delete their files.
   */
  load(logger: Logger): LoadedSnapshot | null {
    for (const id of this.#ids.toReversed()) {
      try {
        return { id, records: decodeSnapshot(Buffer.from(this.#disk.readFile(this.#filePath(id)))) }
      } catch (error) {
        if (!(error instanceof KafkaError)) throw error
        logger.warn('ignoring a corrupt snapshot', {
          file: this.#filePath(id),
          error: describeError(error),
        })
        this.#ids = this.#ids.filter((otherId) => otherId !== id)
      }
    }
    return null
  }

  /**
   * Writes a snapshot and flushes it to disk. @throws KafkaError KAFKA_STORAGE_ERROR if the write fails. The snapshot
   * is then not stored.
   */
  write(id: SnapshotId, bytes: Buffer): void {
    const { latest } = this
    assert(latest === null || id.endOffset > latest.endOffset, 'a new snapshot ends after the previous one')
    wrapDiskErrors('Writing a snapshot', () => this.#disk.replaceFile(this.#filePath(id), bytes))
    this.#ids.push(id)
  }

  /**
   * Returns one chunk of a snapshot (`bytes`) and the size of the whole snapshot (`sizeBytes`). @throws KafkaError
   * SNAPSHOT_NOT_FOUND, POSITION_OUT_OF_RANGE or KAFKA_STORAGE_ERROR if the chunk cannot be read.
   */
  read(
    id: SnapshotId,
    range: { readonly position: number; readonly maxBytes: number },
  ): { readonly sizeBytes: number; readonly bytes: Buffer } {
    const storedId = this.#ids.find(
      ({ endOffset, epoch }) => endOffset === id.endOffset && epoch === id.epoch,
    )
    if (storedId === undefined) throw new KafkaError('SNAPSHOT_NOT_FOUND')
    return wrapDiskErrors('Reading a snapshot', () => this.#readRange(storedId, range))
  }

  #readRange(id: SnapshotId, range: { readonly position: number; readonly maxBytes: number }) {
    const file = this.#disk.open(this.#filePath(id), { create: false })
    try {
      const sizeBytes = file.sizeBytes()
      assert(sizeBytes <= MAX_SNAPSHOT_BYTES, 'a snapshot is within the size limit')
      if (range.position < 0 || range.position >= sizeBytes) throw new KafkaError('POSITION_OUT_OF_RANGE')
      const bytes = Buffer.alloc(Math.max(0, Math.min(range.maxBytes, sizeBytes - range.position)))
      file.read(bytes, range.position)
      return { sizeBytes, bytes }
    } finally {
      file.close()
    }
  }

  /**
   * Deletes snapshots that end before `offset`, but never the newest snapshot. @throws KafkaError
   * KAFKA_STORAGE_ERROR.
   */
  removeBefore(offset: number): void {
    const { latest } = this
    for (const id of Array.from(this.#ids)) {
      if (id.endOffset >= offset || id === latest) continue
      wrapDiskErrors('Removing a snapshot', () => this.#disk.removeFile(this.#filePath(id)))
      this.#ids = this.#ids.filter((otherId) => otherId !== id)
    }
  }

  #filePath(id: SnapshotId): string {
    return this.#disk.join(this.#directory, snapshotFileName(id))
  }
}

function parseSnapshotFileName(name: string): SnapshotId | null {
  const match = FILE_NAME_PATTERN.exec(name)
  if (match === null) return null
  const [endOffset, epoch] = [Number(match[1]), Number(match[2])]
  return Number.isSafeInteger(endOffset) ? { endOffset, epoch } : null
}
