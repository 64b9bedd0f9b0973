import { type Disk, DiskError } from '../../base/runtime/index.ts'
import type { Timer } from '../metrics/histogram.ts'
import type { Segment } from './segments/segment.ts'
import { PARTITION_METADATA_FILE } from './segments/segment-names.ts'

/**
 * Combines concurrent flush requests into one fsync (a technique known as group commit). Only
 * one sync runs at a time. All callers that arrive during a sync wait for the same next sync. That next sync covers all
 * records that were appended before it starts.
 */
export class FlushCoalescer {
  readonly #sync: () => Promise<void>
  #currentSync: Promise<void> | null = null
  #nextSync: Promise<void> | null = null

  constructor(sync: () => Promise<void>) {
    this.#sync = sync
  }

  /** Resolves when all records that were appended before the call are synced. Rejects with the error of `sync`. */
  flush(): Promise<void> {
    if (this.#currentSync === null) return this.#start()
    this.#nextSync ??= this.#flushAfterCurrentSync(this.#currentSync)
    return this.#nextSync
  }

  #start(): Promise<void> {
    const currentSync = this.#sync().finally(() => {
      this.#currentSync = null
    })
    this.#currentSync = currentSync
    return currentSync
  }

  async #flushAfterCurrentSync(currentSync: Promise<void>): Promise<void> {
    try {
      await currentSync
    } catch {
      // The callers of the failed sync receive its error. The queued callers still get their own sync.
    }
    this.#nextSync = null
    return this.flush()
  }
}

/**
 * Writes the indexes of the segments and syncs their `.log` files. Skips deleted segments. Also syncs the indexes of
 * closed segments, because recovery does not rebuild the indexes of segments below the recovery point.
 * @throws DiskError.
 */
export async function syncSegments(
  disk: Disk,
  segments: readonly Segment[],
  isLogClosed: () => boolean,
): Promise<void> {
  for (const [index, segment] of segments.entries()) {
    if (segment.sizeBytes === 0 || segment.isRetired) continue
    const isClosed = index < segments.length - 1
    try {
      // The log can be deleted during a slow sync. Its folder may then belong to a new topic of the same name.
      if (!isLogClosed()) segment.persist()
      await syncFile(disk, segment.path)
      if (!isClosed) continue
      for (const path of segment.unsyncedIndexPaths()) await syncFile(disk, path)
      segment.markIndexesSynced()
    } catch (error) {
      if (!(error instanceof DiskError) || error.code !== 'NOT_FOUND') throw error
    }
  }
}

/**
 * Syncs `partition.metadata`, without which a later topic with the same name would adopt the records. Kafka does this
 * before the first append. Loupe does it with the first flush, because an append must not block the thread.
 * @throws DiskError.
 */
export async function syncTopicId(disk: Disk, directory: string): Promise<void> {
  const path = disk.join(directory, PARTITION_METADATA_FILE)
  if (disk.exists(path)) await syncFile(disk, path)
}

/** Syncs a file through its own handle, because `FileHandles` might close the cached handle during the sync. */
export async function syncFile(disk: Disk, path: string): Promise<void> {
  const file = disk.open(path, { create: false })
  try {
    await file.sync()
  } finally {
    file.close()
  }
}

/** Measures the duration of `flush` with `timer`. Call this function immediately after the flush has started. */
export function timeFlush(timer: Timer | undefined, flush: Promise<void>): Promise<void> {
  return timer === undefined ? flush : flush.then(timer.start())
}
