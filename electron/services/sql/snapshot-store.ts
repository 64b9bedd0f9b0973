/** Snapshots of whole topics on disk. Each is a folder with Parquet files and a manifest, which is written last. */
import { createHash, randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { OffsetRange } from '#broker'
import type { TopicContent } from './topic-content.ts'

/** The number in the file name is the format version. */
const MANIFEST = 'manifest-1.json'

export interface Snapshot {
  readonly takenAtMs: number
  /** The offset range of each partition when the snapshot was taken. */
  readonly log: readonly OffsetRange[]
  readonly content: TopicContent
  /** Absolute paths. The sizes are used to detect incomplete files. */
  readonly files: readonly { readonly path: string; readonly sizeBytes: number }[]
}

export class SnapshotStore {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Returns null if the snapshot is missing or damaged. */
  find(key: string): Snapshot | null {
    try {
      // Only `save` writes this file.
      const snapshot = JSON.parse(
        fs.readFileSync(path.join(this.#folderOf(key), MANIFEST), 'utf8'),
      ) as Snapshot
      fs.utimesSync(this.#folderOf(key), new Date(), new Date())
      return snapshot.files.every((file) => fs.statSync(file.path).size === file.sizeBytes) ? snapshot : null
    } catch {
      return null // The caller reads the topic from Kafka instead.
    }
  }

  /** Replaces a snapshot. Moves `addedFiles` into it, and deletes the files that it does not list. */
  save(key: string, snapshot: Snapshot, addedFiles: readonly string[]): Snapshot {
    const folder = this.#folderOf(key)
    fs.mkdirSync(folder, { recursive: true })
    const files = [...snapshot.files]
    for (const addedFile of addedFiles) {
      const target = path.join(folder, `${randomUUID()}.parquet`)
      fs.renameSync(addedFile, target)
      files.push({ path: target, sizeBytes: fs.statSync(target).size })
    }
    for (const file of entriesOf(folder)) if (!files.some((kept) => kept.path === file)) fs.rmSync(file)
    fs.writeFileSync(path.join(folder, MANIFEST), JSON.stringify({ ...snapshot, files }))
    return { ...snapshot, files }
  }

  /** Keeps the most recently used snapshots that fit in `maxBytes`. */
  shrinkTo(maxBytes: number): void {
    let totalBytes = 0
    for (const folder of entriesOf(this.#folder).sort(
      (a, b) => fs.statSync(b).mtimeMs - fs.statSync(a).mtimeMs,
    )) {
      const sizeBytes = entriesOf(folder).reduce((sum, file) => sum + fs.statSync(file).size, 0)
      if (totalBytes + sizeBytes > maxBytes) fs.rmSync(folder, { recursive: true, force: true })
      else totalBytes += sizeBytes
    }
  }

  #folderOf(key: string): string {
    return path.join(this.#folder, createHash('sha256').update(key).digest('hex').slice(0, 32))
  }
}

function entriesOf(folder: string): string[] {
  return fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory()
    ? fs.readdirSync(folder).map((name) => path.join(folder, name))
    : []
}
