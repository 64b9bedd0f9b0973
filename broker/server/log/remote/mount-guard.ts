/**
 * Keeps objects out of an empty mount point, where the returning disk would hide them. A folder store never deletes a
 * folder, so the folder of a cluster must exist once it was used. An empty file in the data of the cluster records that use.
 */
import { createHash } from 'node:crypto'
import { type Disk, DiskError } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'

interface GuardedPlace {
  readonly root: string
  readonly clusterId: string
  /** The default store, which all brokers share. */
  readonly defaultRoot: string
}

/** Guards the folder of one cluster in a store outside its data directory. */
export class MountGuard {
  readonly #disk: Disk
  readonly #folder: string
  readonly #defaultRoot: string
  readonly #usageFile: string

  constructor(disk: Disk, { root, clusterId, defaultRoot }: GuardedPlace) {
    this.#disk = disk
    this.#folder = disk.join(root, clusterId)
    this.#defaultRoot = defaultRoot
    const hash = createHash('sha256').update(this.#folder).digest('hex').slice(0, 16)
    this.#usageFile = disk.join(defaultRoot, `.used-${hash}.v1`)
  }

  /** Call this before each write. @throws KafkaError if the folder has vanished; DiskError. */
  check(): void {
    if (!this.#disk.exists(this.#usageFile)) this.claim()
    else if (!this.#disk.exists(this.#folder))
      throw new KafkaError(
        'KAFKA_STORAGE_ERROR',
        `the folder ${this.#folder} is gone. Mount its disk, or create the folder if you deleted it`,
      )
  }

  /** Creates the folder, and records that it must exist. @throws DiskError. */
  claim(): void {
    this.#disk.makeDirectory(this.#folder)
    try {
      this.#disk.makeDirectory(this.#defaultRoot)
      this.#disk.open(this.#usageFile, { create: true }).close()
    } catch (error) {
      // A full local disk must not stop the copies that make room on it. The next write tries again.
      if (!(error instanceof DiskError)) throw error
    }
  }
}
