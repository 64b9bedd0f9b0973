/**
 * The folders of the partitions in one log directory. A folder is named `topic-P`, as in Kafka. The disks of macOS and
 * Windows ignore letter case, so `orders-0` and `Orders-0` are one folder there. Kafka fails on such a disk. Loupe
 * names the second folder `Orders+1-0`, because `+` cannot occur in a topic name.
 */
import type { Disk } from '../../../base/runtime/index.ts'
import { parsePartitionDirectoryName, partitionDirectoryName } from '../segments/segment-names.ts'

/** Finds the folder of a partition. */
export class PartitionFolders {
  readonly #disk: Disk
  readonly #directory: string
  /** The paths of the existing folders, spelled as on the disk, by `topic-P`. */
  readonly #paths = new Map<string, string>()

  constructor(disk: Disk, directory: string) {
    this.#disk = disk
    this.#directory = directory
  }

  /**
   * Returns the path of the partition's folder, or the path at which to create it. The path never leads to the folder
   * of another partition. `name` is `topic-P`. @throws DiskError.
   */
  pathOf(name: string): string {
    // The loop ends, because each number that it skips belongs to another existing folder.
    for (let number = 0; ; number += 1) {
      const knownPath = this.#paths.get(name)
      if (knownPath !== undefined) return knownPath
      const path = this.#disk.join(
        this.#directory,
        number === 0 ? name : name.replace(/-\d+$/, `+${number}$&`),
      )
      if (!this.#disk.exists(path)) return path
      if (number === 0) this.list() // only a listing shows how the name of an existing folder is spelled
    }
  }

  /** Calls `createAt` with the path of the partition's folder, and returns the path. @throws DiskError. */
  create(name: string, createAt: (path: string) => void): string {
    const path = this.pathOf(name)
    createAt(path)
    this.#paths.set(name, path)
    return path
  }

  /** Records that the partition's folder was renamed or deleted. */
  remove(name: string): void {
    this.#paths.delete(name)
  }

  /** Reads the folder names from the disk. @throws DiskError. */
  list(entries = this.#disk.list(this.#directory)): void {
    this.#paths.clear()
    for (const { name } of entries) {
      const parsedName = parsePartitionDirectoryName(name)
      if (parsedName === null) continue
      const { topic, partition } = parsedName
      this.#paths.set(partitionDirectoryName(topic, partition), this.#disk.join(this.#directory, name))
    }
  }
}
