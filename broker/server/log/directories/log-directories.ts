/**
 * All log directories of one broker, with one `LogManager` for each directory. This class finds the directory
 * of a partition, selects a directory for new partitions, and takes a directory offline when its disk fails.
 * The directory then stays offline until the broker restarts. Source: KIP-112, KIP-113, KIP-858.
 *
 * Invariants: Each partition has one log, in one online directory. The broker does not use a directory that
 * has failed.
 */

import { assert, describeError, type Logger, MIB } from '../../../base/index.ts'
import type { DiskError, Runtime } from '../../../base/runtime/index.ts'
import { NO_BROKER_EPOCH } from '../../../model/index.ts'
import { KafkaError, type Uuid, ZERO_UUID } from '../../../protocol/index.ts'
import { Timer } from '../../metrics/histogram.ts'
import { createFaultReportingDisk } from '../fault-reporting-disk.ts'
import type { PartitionLog } from '../partition-log.ts'
import { parsePartitionDirectoryName, partitionDirectoryName } from '../segments/segment-names.ts'
import { describeDiskError } from '../storage-error.ts'
import { LogManager, type StoredPartition } from './log-manager.ts'
import type { LogManagerSettings } from './log-manager-settings.ts'

/** Maximum number of log directories of one broker. */
export const MAX_LOG_DIRECTORIES = 8

/** Maximum number of stored AlterReplicaLogDirs requests for partitions that this broker does not host yet. */
const MAX_REQUESTED_DIRECTORIES = 10_000

/**
 * The broker takes a directory with a full disk offline only if another directory has at least this much free space.
 */
const MIN_FREE_BYTES = 16 * MIB

/** A log directory and the result of its check at startup. */
export interface CheckedDirectory {
  readonly path: string
  /** The directory id, or null if it cannot be read. */
  readonly directoryId: Uuid | null
  /** The reason why the directory cannot be used, or null. */
  readonly problem: string | null
}

/** One log directory. `manager` is null after the directory has failed. */
export interface LogDirectory {
  readonly path: string
  readonly directoryId: Uuid | null
  manager: LogManager | null
}

/** A directory that has failed, and the partition logs that it contained. */
export interface FailedDirectory {
  readonly path: string
  readonly directoryId: Uuid | null
  readonly logs: ReadonlySet<PartitionLog>
}

/** Identifies and configures the partition log to open. */
type ReplicaRequest = Parameters<LogManager['open']>[0]

/** Manages the log directories of one broker. */
export class LogDirectories {
  readonly flushTimer: Timer
  readonly #logger: Logger
  readonly #clock: Runtime['clock']
  readonly #directories: readonly LogDirectory[]
  readonly #requestedDirectories = new Map<string, string>()
  #cordonedPaths: readonly string[] = []
  #onFailed: (failedDirectory: FailedDirectory) => void = () => {}

  /** Opens all usable directories. @throws KafkaError KAFKA_STORAGE_ERROR when no directory is usable. */
  static open(options: {
    readonly directories: readonly CheckedDirectory[]
    readonly runtime: Pick<Runtime, 'disk' | 'clock' | 'random'>
    readonly logger: Logger
    readonly settings?: Partial<LogManagerSettings>
  }): LogDirectories {
    return new LogDirectories(options)
  }

  private constructor(options: Parameters<typeof LogDirectories.open>[0]) {
    assert(options.directories.length >= 1, 'a broker must have at least one log directory')
    assert(options.directories.length <= MAX_LOG_DIRECTORIES, 'a broker must not exceed MAX_LOG_DIRECTORIES')
    this.#logger = options.logger
    this.#clock = options.runtime.clock
    this.flushTimer = new Timer(this.#clock)
    this.#directories = options.directories.map((directory) => this.#openDirectory(directory, options))
    if (this.online.length === 0) {
      const [firstDirectory] = options.directories
      throw new KafkaError(
        'KAFKA_STORAGE_ERROR',
        `No log directory can be opened: ${firstDirectory?.problem ?? ''}`,
      )
    }
    this.#deleteOutdatedCopies()
  }

  /** Sets the function that is called for each directory that fails. The function is called asynchronously. */
  onFailed(listener: (failedDirectory: FailedDirectory) => void): void {
    this.#onFailed = listener
  }

  get all(): readonly LogDirectory[] {
    return this.#directories
  }

  /** The online directories. */
  get online(): readonly (LogDirectory & { readonly manager: LogManager })[] {
    return this.#directories.filter(isOnline)
  }

  get onlineIds(): Uuid[] {
    return this.online.flatMap(({ directoryId }) => directoryId ?? [])
  }

  get failedIds(): Uuid[] {
    return this.#directories.flatMap((directory) =>
      directory.manager === null ? (directory.directoryId ?? []) : [],
    )
  }

  /** The broker epoch of the last shutdown, if all directories are online and were closed cleanly in it (KIP-966). */
  get previousBrokerEpoch(): number {
    const [first, ...others] = this.#directories.map(({ manager }) => manager?.previousBrokerEpoch)
    return first !== undefined && others.every((epoch) => epoch === first) ? first : NO_BROKER_EPOCH
  }

  get cordonedIds(): Uuid[] {
    return this.online.flatMap(({ path, directoryId }) => (this.isCordoned(path) ? (directoryId ?? []) : []))
  }

  /** Sets the directories that get no new replicas (KIP-1066); `*` means all. Returns true if they have changed. */
  cordon(paths: readonly string[]): boolean {
    const hasChanged = paths.join() !== this.#cordonedPaths.join()
    this.#cordonedPaths = paths
    return hasChanged
  }

  isCordoned(path: string): boolean {
    return this.#cordonedPaths.includes(path) || this.#cordonedPaths.includes('*')
  }

  /** Starts the periodic tasks of each directory. */
  start(): void {
    for (const { manager } of this.online) manager.start()
  }

  /** Closes all directories, and marks them as cleanly closed in `brokerEpoch`. Never throws. */
  async close(brokerEpoch = NO_BROKER_EPOCH): Promise<void> {
    for (const { manager } of this.online) await manager.close(brokerEpoch)
  }

  /**
   * Returns the partition folders on disk, including the folders of future replicas.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  storedPartitions(): StoredPartition[] {
    return this.online.flatMap(({ manager }) => {
      const futurePartitions = [...manager.futureLogs.listStoredPartitions()].flatMap(
        (name) => parsePartitionDirectoryName(name) ?? [],
      )
      return [...manager.storedPartitions(), ...futurePartitions.map((copy) => ({ ...copy, topicId: null }))]
    })
  }

  /**
   * Opens the log of a partition. Selects the directory in this order: the directory that already contains the log,
   * the directory that AlterReplicaLogDirs has requested, the directory that the cluster metadata assigns, the
   * directory with the fewest partitions.
   * @throws KafkaError KAFKA_STORAGE_ERROR, for example when the log is in a failed directory.
   */
  open(
    request: ReplicaRequest & {
      /** The log directory that the cluster metadata assigns to this replica. */
      readonly directoryId: Uuid
      /** True if the controller may elect this replica before it has caught up. */
      readonly isLastResort?: boolean
    },
  ): PartitionLog {
    const { topic, partition, topicId, directoryId } = request
    const name = partitionDirectoryName(topic, partition)
    const assignedDirectory = this.online.find((directory) => directory.directoryId === directoryId)
    if (assignedDirectory === undefined && this.#mightBeFailedDirectory(directoryId)) {
      throw new KafkaError('KAFKA_STORAGE_ERROR', `${name} is in a log directory that has failed`)
    }
    const topicIdMatches =
      this.#directories.length === 1
        ? []
        : this.online.map((directory) => ({
            directory,
            idMatch: directory.manager.compareTopicId(topic, partition, topicId),
          }))
    const existingDirectory =
      topicIdMatches.find(({ idMatch }) => idMatch === 'same')?.directory ??
      topicIdMatches.find(({ idMatch }) => idMatch === 'unknown')?.directory
    // The metadata lags behind the disk, so a failed directory can contain a log that was never reported there.
    const mayBeOffline = existingDirectory === undefined && this.online.length < this.#directories.length
    if (mayBeOffline && request.isLastResort)
      throw new KafkaError('KAFKA_STORAGE_ERROR', `${name} may be in a log directory that has failed`)
    const requestedDirectory = this.online.find(({ path }) => path === this.#requestedDirectories.get(name))
    this.#requestedDirectories.delete(name)
    const { manager } =
      existingDirectory ??
      requestedDirectory ??
      assignedDirectory ??
      this.#findDirectoryWithFewestPartitions()
    for (const { directory, idMatch } of topicIdMatches) {
      if (directory.manager !== manager && idMatch !== 'none') directory.manager.delete(topic, partition)
    }
    const log = manager.open(request)
    // If the directory returns with another copy, the higher move count marks this one as the newer.
    if (mayBeOffline) manager.writeMoveCount(log, 1)
    return log
  }

  /** Deletes a partition and its future replica. @throws KafkaError KAFKA_STORAGE_ERROR. */
  delete(topic: string, partition: number): void {
    for (const { manager } of this.online) {
      manager.delete(topic, partition)
      if (this.#directories.length > 1) manager.futureLogs.remove(topic, partition)
    }
  }

  /** Returns the directory of an open log, or null when the directory has failed. */
  directoryOf(log: PartitionLog): (LogDirectory & { readonly manager: LogManager }) | null {
    return this.online.find(({ manager }) => manager.get(log.topic, log.partition) === log) ?? null
  }

  /**
   * Takes a directory with a full disk offline, so that the leadership of its partitions moves to other brokers. If no
   * other online directory has enough space, the full directory stays online, so that the broker does not lose all its
   * directories. Writes to the full directory then succeed again as soon as space is freed.
   */
  failFullDirectory(log: PartitionLog, error: DiskError): void {
    assert(error.code === 'DISK_FULL', 'the error code must be DISK_FULL')
    const directory = this.directoryOf(log)
    const otherDirectories = this.online.filter((candidate) => candidate.path !== directory?.path)
    if (directory !== null && otherDirectories.some(hasEnoughFreeSpace)) this.#takeOffline(directory, error)
  }

  /**
   * Returns the online log directory with this path.
   * @throws KafkaError LOG_DIR_NOT_FOUND for an unknown path, KAFKA_STORAGE_ERROR for a failed directory.
   */
  getByPath(path: string): LogDirectory & { readonly manager: LogManager } {
    const directory = this.#directories.find((candidate) => candidate.path === path)
    if (directory === undefined) {
      throw new KafkaError('LOG_DIR_NOT_FOUND', `${path} is not a log directory of this broker`)
    }
    if (!isOnline(directory)) throw new KafkaError('KAFKA_STORAGE_ERROR', `${path} has failed`)
    return directory
  }

  /**
   * Stores the requested directory for a partition that this broker does not host yet.
   * @throws KafkaError REPLICA_NOT_AVAILABLE when too many of these requests are stored.
   */
  setRequestedDirectory(request: {
    readonly topic: string
    readonly partition: number
    readonly path: string
  }): void {
    if (this.#requestedDirectories.size >= MAX_REQUESTED_DIRECTORIES) {
      throw new KafkaError(
        'REPLICA_NOT_AVAILABLE',
        'Too many log directory requests for partitions that this broker does not host',
      )
    }
    this.#requestedDirectories.set(partitionName(request), request.path)
  }

  /**
   * Replaces `currentLog` with its future replica in the directory `target`. The future replica must have caught up.
   * `currentLog` is closed and its folder is deleted later. Each move increments a counter in the replica's folder (the
   * move count). If a crash leaves both copies, the next startup keeps the copy with the higher move count.
   * @throws KafkaError KAFKA_STORAGE_ERROR; the broker then continues to use `currentLog`.
   */
  replaceWithFutureReplica(
    currentLog: PartitionLog,
    target: { readonly manager: LogManager; readonly syncedOffset: number },
  ): PartitionLog {
    const sourceDirectory = this.directoryOf(currentLog)
    assert(sourceDirectory !== null, 'the log to replace must be in an online directory')
    assert(
      sourceDirectory.manager !== target.manager,
      'the target directory must differ from the source directory',
    )
    const { topic, partition } = currentLog
    const moveCount = sourceDirectory.manager.readMoveCount(topic, partition) + 1
    let log: PartitionLog
    try {
      log = target.manager.promoteFutureReplica(currentLog, { moveCount, syncedOffset: target.syncedOffset })
    } catch (error) {
      // The broker continues to append to `currentLog`. Write a higher move count to its folder, so that the next
      // startup keeps `currentLog` and deletes the copy.
      sourceDirectory.manager.writeMoveCount(currentLog, moveCount + 1)
      throw error
    }
    try {
      sourceDirectory.manager.delete(topic, partition)
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      this.#logger.warn('failed to delete the old copy of a moved replica', { reason: describeError(error) })
    }
    return log
  }

  #openDirectory(
    checkedDirectory: CheckedDirectory,
    options: Parameters<typeof LogDirectories.open>[0],
  ): LogDirectory {
    const { path, directoryId } = checkedDirectory
    const directory: LogDirectory = { path, directoryId, manager: null }
    const keepOffline = (reason: string) => {
      this.#logger.error('log directory cannot be opened and stays offline', { path, reason })
      return directory
    }
    if (checkedDirectory.problem !== null) return keepOffline(checkedDirectory.problem)
    const disk = createFaultReportingDisk(options.runtime.disk, (error) =>
      this.#takeOffline(directory, error),
    )
    try {
      directory.manager = LogManager.open({
        directory: path,
        runtime: { ...options.runtime, disk, flushTimer: this.flushTimer },
        logger: options.logger,
        onFault: (error) => this.#takeOffline(directory, error),
        ...(options.settings === undefined ? {} : { settings: options.settings }),
      })
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      return keepOffline(describeError(error))
    }
    return directory
  }

  /** Takes the directory offline. Calls `onFailed` from a timer, after the failed operation has returned. */
  #takeOffline(directory: LogDirectory, error: DiskError): void {
    const { manager, path, directoryId } = directory
    if (manager === null) return
    directory.manager = null
    this.#logger.error('log directory has failed and is now offline', {
      path,
      reason: describeDiskError(error),
      file: error.path,
    })
    this.#clock.after(0, () => {
      const logs = new Set(manager.logs())
      manager.closeWithoutWriting()
      this.#onFailed({ path, directoryId, logs })
    })
  }

  /**
   * Returns true if `directoryId` belongs to a failed directory. Also returns true if any failed directory has an
   * unreadable id, because that id might be `directoryId`.
   */
  #mightBeFailedDirectory(directoryId: Uuid): boolean {
    if (this.#directories.every((directory) => directory.manager !== null)) return false
    if (directoryId === ZERO_UUID) return false
    return this.#directories.some(
      (directory) => directory.manager === null && (directory.directoryId ?? directoryId) === directoryId,
    )
  }

  #findDirectoryWithFewestPartitions(): { readonly manager: LogManager } {
    const uncordoned = this.online.filter(({ path }) => !this.isCordoned(path))
    // The controller may have assigned the replica before it heard of the cordon.
    const [firstDirectory, ...otherDirectories] = uncordoned.length > 0 ? uncordoned : this.online
    if (firstDirectory === undefined)
      throw new KafkaError('KAFKA_STORAGE_ERROR', 'Every log directory has failed')
    let leastUsedDirectory = firstDirectory
    for (const candidate of otherDirectories)
      if (candidate.manager.openLogCount < leastUsedDirectory.manager.openLogCount)
        leastUsedDirectory = candidate
    return leastUsedDirectory
  }

  /**
   * A crash during a replica move can leave a partition in two directories. This method deletes the older copy, which
   * has the lower move count (see `replaceWithFutureReplica`).
   */
  #deleteOutdatedCopies(): void {
    if (this.online.length === 1) return
    const replicasByKey = new Map<
      string,
      { readonly manager: LogManager; readonly moveCount: number; readonly topicId: Uuid | null }
    >()
    for (const { manager } of this.online) {
      for (const { topic, partition, topicId } of manager.storedPartitions()) {
        const key = partitionDirectoryName(topic, partition)
        const moveCount = manager.readMoveCount(topic, partition)
        const otherReplica = replicasByKey.get(key)
        // A folder with another topic id is not a copy. It belongs to another topic with the same name, and the
        // metadata decides which topic is valid.
        if (
          otherReplica !== undefined &&
          (otherReplica.topicId ?? topicId) !== (topicId ?? otherReplica.topicId)
        )
          continue
        const outdatedManager =
          otherReplica === undefined
            ? null
            : otherReplica.moveCount > moveCount
              ? manager
              : otherReplica.manager
        if (outdatedManager !== null) {
          this.#logger.warn('deleting the old copy of a moved replica', {
            topic,
            partition,
            path: outdatedManager.directory,
          })
          outdatedManager.delete(topic, partition)
        }
        if (outdatedManager !== manager) replicasByKey.set(key, { manager, moveCount, topicId })
      }
    }
  }
}

/** Returns true if the directory has at least `MIN_FREE_BYTES` free. Returns false if the free space cannot be read. */
function hasEnoughFreeSpace({ manager }: { readonly manager: LogManager }): boolean {
  try {
    return manager.diskSpace().usableBytes >= MIN_FREE_BYTES
  } catch (error) {
    if (!(error instanceof KafkaError)) throw error
    return false
  }
}

function isOnline(directory: LogDirectory): directory is LogDirectory & { readonly manager: LogManager } {
  return directory.manager !== null
}

function partitionName({ topic, partition }: { readonly topic: string; readonly partition: number }): string {
  return partitionDirectoryName(topic, partition)
}
