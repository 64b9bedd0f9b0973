/**
 * Snapshots of whole topics on disk. Each snapshot is a folder that contains Parquet files and a manifest. The manifest
 * is written last.
 */
import { createHash, randomUUID } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import type { OffsetRange } from '#broker/client'
import type { BatchHeader } from '#broker/protocol'
import { renameSync } from '#broker/system'
import type { TopicContent } from './topic-content.ts'

/** The number is the format. Raise it if the same records would give other files or content: older snapshots are then read again. */
const MANIFEST_FILE = 'manifest-6.json'

/** Identifies the newest batch of a partition from which a snapshot has a record, and the offset of such a record. */
export interface SnapshotMark
  extends Pick<BatchHeader, 'baseOffset' | 'lastOffset' | 'sizeBytes' | 'crc' | 'partitionLeaderEpoch'> {
  readonly partition: number
  readonly offset: number
  readonly maxTimestampMs: number
}

export interface Snapshot {
  readonly takenAtMs: number
  /** The offset range of each partition when the snapshot was taken. */
  readonly log: readonly OffsetRange[]
  readonly marks: readonly SnapshotMark[]
  /** True if compaction can have removed records since. */
  readonly mayBeCompacted: boolean
  readonly content: TopicContent
  /** The Parquet files of the snapshot, as absolute paths. The sizes are used to detect incomplete files. */
  readonly files: readonly { readonly path: string; readonly sizeBytes: number }[]
}

export class SnapshotStore {
  readonly #folder: string

  constructor(folder: string) {
    this.#folder = folder
  }

  /** Returns null if the snapshot is missing or damaged, or was taken while the schema registry was failing. */
  find(key: string): Snapshot | null {
    try {
      // The cast is safe, because only `save` writes this file.
      const snapshot = JSON.parse(
        fs.readFileSync(path.join(this.#snapshotFolder(key), MANIFEST_FILE), 'utf8'),
      ) as Snapshot
      if (snapshot.content.wasRegistryFailing || snapshot.content.anyProblem !== undefined) return null
      fs.utimesSync(this.#snapshotFolder(key), new Date(), new Date())
      return snapshot.files.every((file) => fs.statSync(file.path).size === file.sizeBytes) ? snapshot : null
    } catch {
      return null // The caller reads the topic from Kafka instead.
    }
  }

  /**
   * Replaces a snapshot. Moves `addedFiles` into the snapshot folder, and deletes old files that are not in
   * `snapshot.files`.
   */
  save(key: string, snapshot: Snapshot, addedFiles: readonly string[]): Snapshot {
    const folder = this.#snapshotFolder(key)
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 })
    const files = [...snapshot.files]
    for (const addedFile of addedFiles) {
      const destination = path.join(folder, `${randomUUID()}.parquet`)
      renameSync(addedFile, destination)
      files.push({ path: destination, sizeBytes: fs.statSync(destination).size })
    }
    for (const file of listPaths(folder))
      if (!files.some((keptFile) => keptFile.path === file)) fs.rmSync(file)
    fs.writeFileSync(path.join(folder, MANIFEST_FILE), JSON.stringify({ ...snapshot, files }))
    return { ...snapshot, files }
  }

  /**
   * Deletes snapshots so that the total size is at most `maxBytes`. Prefers to keep the most recently used snapshots.
   * Those with `usedKeys` stay, because a statement reads them.
   */
  shrinkTo(maxBytes: number, usedKeys: Iterable<string> = []): void {
    const usedFolders = new Set([...usedKeys].map((key) => this.#snapshotFolder(key)))
    let totalBytes = 0
    for (const folder of listPaths(this.#folder).sort(
      (a, b) => fs.statSync(b).mtimeMs - fs.statSync(a).mtimeMs,
    )) {
      const sizeBytes = listPaths(folder).reduce((sum, file) => sum + fs.statSync(file).size, 0)
      if (totalBytes + sizeBytes > maxBytes && !usedFolders.has(folder))
        fs.rmSync(folder, { recursive: true, force: true })
      else totalBytes += sizeBytes
    }
  }

  #snapshotFolder(key: string): string {
    return path.join(this.#folder, createHash('sha256').update(key).digest('hex').slice(0, 32))
  }
}

function listPaths(folder: string): string[] {
  return fs.statSync(folder, { throwIfNoEntry: false })?.isDirectory()
    ? fs.readdirSync(folder).map((name) => path.join(folder, name))
    : []
}
