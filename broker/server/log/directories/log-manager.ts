import { assert, type CancelTimer, describeError, type Logger, runInSlices } from '../../../base/index.ts'
import { DiskError, type DiskSpace, type Runtime } from '../../../base/runtime/index.ts'
import { NO_BROKER_EPOCH } from '../../../model/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { readPartitionMetadata, readTextIfExists, writePartitionMetadata } from '../checkpoint.ts'
import { LogCleaner } from '../compaction/log-cleaner.ts'
import { FileHandles } from '../file-handles.ts'
import type { LogRuntime, OpenLogOptions } from '../log-types.ts'
import { PartitionLog } from '../partition-log.ts'
import { parsePartitionDirectoryName, partitionDirectoryName } from '../segments/segment-names.ts'
import { wrapDiskErrors } from '../storage-error.ts'
import { CheckpointFiles } from './checkpoint-files.ts'
import { markCleanShutdown, takeCleanShutdownMark } from './clean-shutdown.ts'
import { FolderRemover } from './folder-remover.ts'
import { FutureLogs } from './future-logs.ts'
import { type CheckpointKind, LogCheckpoints } from './log-checkpoints.ts'
import { DEFAULT_LOG_MANAGER_SETTINGS, type LogManagerSettings } from './log-manager-settings.ts'
import { PartitionFolders } from './partition-folders.ts'

/**
 * The log manager owns all logs in one log directory. It opens, creates and deletes partitions, runs retention and
 * compaction, and writes the checkpoints and the clean shutdown file. The caller decides which partitions exist, and
 * provides the settings of each partition.
 */

/** Options of `LogManager.open`. */
export interface LogManagerOptions {
  /** The log directory. It is created if it does not exist. */
  readonly directory: string
  readonly runtime: LogRuntime & Pick<Runtime, 'random'>
  readonly logger: Logger
  readonly settings?: Partial<LogManagerSettings>
  /** Called when the directory was deleted, or when its checkpoints cannot be written. It can be called many times. */
  readonly onFault?: (error: DiskError) => void
}

/** A partition folder on disk. */
export interface StoredPartition {
  readonly topic: string
  readonly partition: number
  /** Null when `partition.metadata` is missing or corrupt. */
  readonly topicId: string | null
}

/** Suffix of a partition folder that will be deleted. */
const DELETE_SUFFIX = '-delete'
/** The file that stores how many times a replica was moved between log directories (its move count). */
const MOVE_COUNT_FILE = 'move-count'
/**
 * The folder name of a deleted partition is truncated to this length, so that the name and its suffix do not exceed the
 * file system's limit.
 */
const MAX_DELETED_NAME_CHARACTERS = 200

/** Manages the logs in one log directory. */
export class LogManager {
  readonly directory: string
  /** Whether the last shutdown was clean. */
  readonly hadCleanShutdown: boolean
  /** The broker epoch of that clean shutdown, or a value of `previous-broker-epoch.ts`. */
  readonly previousBrokerEpoch: number
  readonly #runtime: LogRuntime & Pick<Runtime, 'random'>
  readonly #logger: Logger
  readonly #settings: LogManagerSettings
  readonly #onFault: (error: DiskError) => void
  readonly #handles: FileHandles
  readonly #folders: PartitionFolders
  /** Future replicas in this directory. */
  readonly futureLogs: FutureLogs
  readonly #logs = new Map<string, PartitionLog>()
  /** The partition folders whose recovery has not run, or has failed. While there is one, no shutdown is clean. */
  readonly #unrecoveredNames = new Set<string>()
  readonly cleaner: LogCleaner
  readonly #checkpoints: LogCheckpoints
  readonly #timers = new Set<CancelTimer>()
  readonly #folderRemover: FolderRemover
  #isRetentionRunning = false
  #cancelRetention: CancelTimer = () => {}
  /** True if any log start offset has changed since the last checkpoint. */
  #hasUnsavedStartOffsets = false
  #isStartOffsetCheckpointDeferred = false
  #isClosed = false

  /** Opens a log directory. Does not open the logs. @throws KafkaError KAFKA_STORAGE_ERROR. */
  static open(options: LogManagerOptions): LogManager {
    return wrapDiskErrors(`Opening the log directory ${options.directory}`, () => new LogManager(options))
  }

  private constructor(options: LogManagerOptions) {
    const { disk } = options.runtime
    this.directory = options.directory
    this.#runtime = options.runtime
    this.#logger = options.logger
    this.#settings = { ...DEFAULT_LOG_MANAGER_SETTINGS, ...options.settings }
    this.#onFault = options.onFault ?? (() => {})
    this.#handles = new FileHandles(disk)
    this.#folders = new PartitionFolders(disk, options.directory)
    this.#folderRemover = new FolderRemover(options.runtime.clock, (path) =>
      this.#runAndLogErrors('removal of a deleted partition', () => disk.removeTree(path)),
    )
    this.futureLogs = new FutureLogs({ ...options, handles: this.#handles })
    disk.makeDirectory(options.directory)
    const entries = disk.list(options.directory)
    for (const entry of entries) {
      if (entry.isDirectory && entry.name.endsWith(DELETE_SUFFIX)) {
        disk.removeTree(disk.join(options.directory, entry.name))
      }
    }
    this.#folders.list(entries)
    const files = new CheckpointFiles({
      disk,
      directory: options.directory,
      logger: options.logger,
      checkDirectory: () => this.#requirePartitionFolders(),
    })
    this.#checkpoints = new LogCheckpoints(files, this.#logs)
    this.cleaner = new LogCleaner({
      clock: options.runtime.clock,
      logger: options.logger,
      settings: this.#settings,
      logs: () => this.#logs.values(),
      randomBytes: (byteCount) => options.runtime.random.bytes(byteCount),
      onCleaned: (log) => this.#afterCleaning(log),
    })
    const markedEpoch = takeCleanShutdownMark(disk, options.directory)
    this.hadCleanShutdown = markedEpoch !== null
    this.previousBrokerEpoch = markedEpoch ?? NO_BROKER_EPOCH
    for (const { name, isDirectory } of this.hadCleanShutdown ? [] : entries)
      if (isDirectory && !name.endsWith(DELETE_SUFFIX) && parsePartitionDirectoryName(name) !== null)
        this.#unrecoveredNames.add(name)
  }

  /** Starts the periodic tasks: retention, compaction, flushing (`flush.ms`) and checkpoints. */
  start(): void {
    const { clock } = this.#runtime
    const runEvery = (intervalMs: number, task: () => void) => this.#timers.add(clock.every(intervalMs, task))
    runEvery(this.#settings.retentionCheckIntervalMs, () => this.runRetention())
    this.cleaner.start()
    runEvery(this.#settings.flushCheckIntervalMs, () => this.#flushDueLogs())
    runEvery(this.#settings.checkpointIntervalMs, () =>
      this.#runAndLogErrors('checkpoint', () => this.checkpoint()),
    )
    runEvery(this.#settings.highWatermarkCheckpointIntervalMs, () =>
      this.#checkpointHighWatermarksInBackground(),
    )
  }

  /**
   * Returns the partition folders on disk, including folders whose log is not open. The broker uses them to
   * find partitions that were deleted or moved.
   * @throws KafkaError.
   */
  storedPartitions(): StoredPartition[] {
    const { disk } = this.#runtime
    return wrapDiskErrors('Listing partitions', () => {
      const storedPartitions: StoredPartition[] = []
      for (const entry of this.#accessDirectory(() => disk.list(this.directory))) {
        const topicPartition = entry.isDirectory ? parsePartitionDirectoryName(entry.name) : null
        if (topicPartition === null) continue
        const topicId =
          this.#logs.get(entry.name)?.topicId ??
          readPartitionMetadata(disk, disk.join(this.directory, entry.name))
        storedPartitions.push({ ...topicPartition, topicId })
      }
      return storedPartitions
    })
  }

  /**
   * Compares the topic id stored in a partition's folder with `topicId`. Returns `same` if they are equal, and `other`
   * if the folder belongs to another topic with the same name. Returns `none` if there is no folder, and `unknown` if
   * the stored id is missing or corrupt, for example after a power failure.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  compareTopicId(topic: string, partition: number, topicId: string): 'same' | 'other' | 'unknown' | 'none' {
    const { disk } = this.#runtime
    return wrapDiskErrors('Searching for a partition', () => {
      const folder = this.#folders.pathOf(partitionDirectoryName(topic, partition))
      if (!disk.exists(folder)) return 'none'
      const storedId = readPartitionMetadata(disk, folder)
      if (storedId === null) return 'unknown'
      return storedId === topicId ? 'same' : 'other'
    })
  }

  get openLogCount(): number {
    return this.#logs.size
  }

  get(topic: string, partition: number): PartitionLog | undefined {
    return this.#logs.get(partitionDirectoryName(topic, partition))
  }

  logs(): Iterable<PartitionLog> {
    return this.#logs.values()
  }

  /**
   * Opens or creates the log of a partition. If the existing folder has a different topic id, it belongs to a deleted
   * topic with the same name. The folder is then deleted, and a new log is created.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  open(request: {
    readonly topic: string
    readonly partition: number
    readonly topicId: string
    readonly config: LogConfig
    /** True if a leader has all committed records. A folder that has lost its topic id is then deleted too. */
    readonly canRefetch?: boolean
  }): PartitionLog {
    assert(!this.#isClosed, 'the log manager is open')
    const { topic, partition, topicId, config } = request
    const name = partitionDirectoryName(topic, partition)
    const openLog = this.#logs.get(name)
    if (openLog?.topicId === topicId) {
      openLog.applyConfig(config)
      return openLog
    }
    if (openLog !== undefined) this.delete(topic, partition)
    wrapDiskErrors(`Preparing ${name}`, () => this.#preparePartitionFolder(name, request))
    const hadCleanShutdown = this.hadCleanShutdown && !this.#unrecoveredNames.has(name)
    return this.#openLog(name, { ...request, hadCleanShutdown })
  }

  /**
   * Replaces `currentLog` with its future replica in this directory. Writes the new move count, and renames the future
   * replica's folder.
   * @throws KafkaError KAFKA_STORAGE_ERROR. After an error, the next startup keeps the copy with the higher move count.
   */
  promoteFutureReplica(
    currentLog: PartitionLog,
    { moveCount, syncedOffset }: { readonly moveCount: number; readonly syncedOffset: number },
  ): PartitionLog {
    assert(!this.#isClosed, 'the log manager is open')
    const { topic, partition, topicId, config } = currentLog
    const name = partitionDirectoryName(topic, partition)
    const { disk } = this.#runtime
    const folder = this.futureLogs.release(topic, partition)
    wrapDiskErrors(`Moving ${name} to ${this.directory}`, () => {
      this.#scheduleDeletion(name, config.fileDeleteDelayMs)
      // No cleaned offset: the copy can contain records that compaction has removed from `currentLog`.
      const { logStartOffset, highWatermark } = currentLog
      this.#checkpoints.set(name, { recoveryPoint: syncedOffset, logStartOffset, highWatermark })
      this.#writeCheckpoints('logStartOffset', 'highWatermark')
      this.#checkpoints.correct(name)
      disk.replaceFile(disk.join(folder, MOVE_COUNT_FILE), Buffer.from(`${moveCount}\n`))
      this.#folders.create(name, (path) => disk.rename(folder, path))
    })
    return this.#openLog(name, { topic, partition, topicId, config, hadCleanShutdown: true, syncedOffset })
  }

  /**
   * Returns how many times the replica in this directory was moved between directories.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  readMoveCount(topic: string, partition: number): number {
    const { disk } = this.#runtime
    const text = wrapDiskErrors('Reading a move count', () => {
      const folder = this.#folders.pathOf(partitionDirectoryName(topic, partition))
      return readTextIfExists(disk, disk.join(folder, MOVE_COUNT_FILE))
    })
    return text !== null && /^\d{1,15}\n?$/.test(text) ? Number(text) : 0
  }

  /**
   * Writes the move count. If a replica exists in several directories, the next startup keeps the copy with the highest
   * count.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  writeMoveCount(log: PartitionLog, moveCount: number): void {
    const { disk } = this.#runtime
    const file = disk.join(log.directory, MOVE_COUNT_FILE)
    wrapDiskErrors('Writing a move count', () => disk.replaceFile(file, Buffer.from(`${moveCount}\n`)))
  }

  #openLog(
    name: string,
    request: Pick<
      OpenLogOptions,
      'topic' | 'partition' | 'topicId' | 'config' | 'hadCleanShutdown' | 'syncedOffset'
    >,
  ): PartitionLog {
    const correctCheckpoints = () =>
      this.#runAndLogErrors('checkpoint', () => this.#checkpoints.correct(name))
    this.#unrecoveredNames.add(name) // a failure can leave an index half rebuilt
    const log = PartitionLog.open({
      ...request,
      directory: this.#folders.pathOf(name),
      runtime: this.#runtime,
      logger: this.#logger,
      ...this.#checkpoints.get(name),
      handles: this.#handles,
      onTruncated: correctCheckpoints,
      onLogStartOffsetMoved: () => {
        this.#hasUnsavedStartOffsets = true
        if (!this.#isStartOffsetCheckpointDeferred) this.#writeStartOffsetsIfChanged()
      },
    })
    this.#unrecoveredNames.delete(name)
    this.#logs.set(name, log)
    correctCheckpoints() // recovery may have truncated the log
    return log
  }

  /**
   * Deletes a partition, even if its log is not open. Renames the folder immediately, and deletes the folder
   * after file.delete.delay.ms. Does nothing when the partition does not exist.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  delete(topic: string, partition: number): void {
    const name = partitionDirectoryName(topic, partition)
    const log = this.#logs.get(name)
    log?.closeWithoutWriting()
    this.#logs.delete(name)
    this.#checkpoints.set(name, {})
    const delayMs = log?.config.fileDeleteDelayMs ?? 0
    wrapDiskErrors(`Deleting ${name}`, () => this.#scheduleDeletion(name, delayMs))
    this.#unrecoveredNames.delete(name)
  }

  /**
   * Applies retention to every log and removes expired producers. Errors are only logged, because the next run retries.
   */
  runRetention(): void {
    if (this.#isRetentionRunning) return
    this.#isRetentionRunning = true
    const logs = this.#logs.values()
    let log = logs.next().value
    this.#cancelRetention = runInSlices(this.#runtime.clock, () => {
      if (log === undefined) {
        this.#isRetentionRunning = false
        this.#writeStartOffsetsIfChanged()
        return false
      }
      if (this.#prepareRetention(log)) return true
      // Retention would interrupt a running compaction pass, so `#afterCleaning` applies retention after the pass.
      if (!log.isClosed && !log.compaction.isRunning) this.#applyRetention(log)
      log = logs.next().value
      return true
    })
  }

  /** Writes the recovery points and log start offsets. @throws KafkaError KAFKA_STORAGE_ERROR. */
  checkpoint(): void {
    this.#writeCheckpoints('recoveryPoint', 'logStartOffset', 'cleanedOffset')
  }

  /** Returns the total and the free space of the disk, in bytes. @throws KafkaError KAFKA_STORAGE_ERROR. */
  diskSpace(): DiskSpace {
    return wrapDiskErrors('Reading the disk space', () =>
      this.#accessDirectory(() => this.#runtime.disk.space(this.directory)),
    )
  }

  /**
   * Closes every log. If all logs were recovered and close cleanly, this method writes the clean shutdown file, and the
   * next startup skips recovery. Never throws: errors are logged, and the next startup recovers the logs.
   */
  async close(brokerEpoch = NO_BROKER_EPOCH): Promise<void> {
    if (this.#isClosed) return
    this.#stopTimers()
    await this.futureLogs.close()
    let isClean = this.#unrecoveredNames.size === 0
    for (const log of this.#logs.values()) {
      try {
        await log.close()
      } catch (error) {
        isClean = false
        this.#logger.error('failed to close the log cleanly', {
          log: logName(log),
          reason: describeError(error),
        })
      }
    }
    this.#handles.closeAll()
    this.#folderRemover.removeAll()
    isClean = this.#runAndLogErrors('checkpoint', () => this.checkpoint()) && isClean
    const writeHighWatermarks = () => this.#writeCheckpoints('highWatermark')
    isClean = this.#runAndLogErrors('high watermark checkpoint', writeHighWatermarks) && isClean
    if (isClean)
      this.#runAndLogErrors('clean shutdown marker', () =>
        markCleanShutdown(this.#runtime.disk, this.directory, brokerEpoch),
      )
    this.#isClosed = true
  }

  /** Closes all files and cancels all timers without writing anything to disk, as if the process had been killed. */
  closeWithoutWriting(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#stopTimers()
    this.#folderRemover.close()
    this.futureLogs.closeWithoutWriting()
    for (const log of this.#logs.values()) log.closeWithoutWriting()
    this.#handles.closeAll()
  }

  #prepareRetention(log: PartitionLog): boolean {
    let hasRead = false
    this.#runAndLogErrors('retention', () => {
      hasRead = log.prepareRetention(this.#runtime.clock.nowMs())
    })
    return hasRead
  }

  #applyRetention(log: PartitionLog): void {
    const nowMs = this.#runtime.clock.nowMs()
    this.#isStartOffsetCheckpointDeferred = true
    this.#runAndLogErrors('retention', () => {
      const deletedSegmentCount = log.applyRetention(nowMs)
      if (deletedSegmentCount > 0)
        this.#logger.info('retention deleted segments', { log: logName(log), count: deletedSegmentCount })
      log.expireProducers(nowMs, this.#settings.producerIdExpirationMs)
    })
    this.#isStartOffsetCheckpointDeferred = false
    if (!this.#isRetentionRunning) this.#writeStartOffsetsIfChanged()
  }

  #writeStartOffsetsIfChanged(): void {
    if (!this.#hasUnsavedStartOffsets) return
    this.#hasUnsavedStartOffsets = false
    this.#runAndLogErrors('log start checkpoint', () => this.#writeCheckpoints('logStartOffset'))
  }

  #afterCleaning(log: PartitionLog): void {
    if (this.#logs.get(logName(log)) !== log) return
    this.#runAndLogErrors('cleaner checkpoint', () => this.#writeCheckpoints('cleanedOffset'))
    this.#applyRetention(log)
  }

  #preparePartitionFolder(
    name: string,
    { topicId, config, canRefetch }: Parameters<LogManager['open']>[0],
  ): void {
    const { disk } = this.#runtime
    const storedFolder = this.#folders.pathOf(name)
    if (disk.exists(storedFolder)) {
      const storedId = readPartitionMetadata(disk, storedFolder)
      if (storedId === topicId) return
      if (storedId !== null || canRefetch) {
        this.#logger.warn('directory does not have the id of its topic', { log: name, storedId })
        this.#scheduleDeletion(name, config.fileDeleteDelayMs)
      }
    }
    const folder = this.#accessDirectory(() => {
      // Do not re-create a log directory that was deleted: an empty directory would hide the loss of its data.
      if (!disk.exists(this.directory)) throw missingDirectoryError(this.directory)
      if (!disk.exists(storedFolder)) this.#checkpoints.set(name, {})
      this.#checkpoints.correct(name)
      return this.#folders.create(name, (path) => disk.makeDirectory(path))
    })
    writePartitionMetadata(disk, folder, topicId)
  }

  #scheduleDeletion(name: string, delayMs: number): void {
    const { disk, random } = this.#runtime
    const currentPath = this.#folders.pathOf(name)
    if (!disk.exists(currentPath)) return
    const uniqueId = Buffer.from(random.bytes(16)).toString('hex')
    const deletedName = `${name.slice(0, MAX_DELETED_NAME_CHARACTERS)}.${uniqueId}${DELETE_SUFFIX}`
    const deletedPath = disk.join(this.directory, deletedName)
    disk.rename(currentPath, deletedPath)
    this.#folders.remove(name)
    this.#folderRemover.removeAfter(delayMs, deletedPath)
  }

  #flushDueLogs(): void {
    const nowMs = this.#runtime.clock.nowMs()
    for (const log of this.#logs.values()) {
      if (!log.isFlushDueByTime(nowMs)) continue
      log.flush().catch((error: unknown) => {
        this.#logger.error('flush failed', { log: logName(log), reason: describeError(error) })
      })
    }
  }

  /**
   * Writes the high watermark checkpoint in the background. High watermarks change with every produce request, so this
   * checkpoint is written much more often than the others.
   */
  #checkpointHighWatermarksInBackground(): void {
    this.#checkpoints.writeInBackground('highWatermark').catch((error: unknown) => {
      if (!(error instanceof DiskError)) throw error
      if (this.#isClosed) return // the directory may have been removed after this manager was closed
      this.#reportFault(error)
      this.#logger.error('high watermark checkpoint failed', { reason: describeError(error) })
    })
  }

  #writeCheckpoints(...kinds: readonly CheckpointKind[]): void {
    for (const kind of kinds)
      wrapDiskErrors('Writing a checkpoint', () => this.#accessDirectory(() => this.#checkpoints.write(kind)))
  }

  /**
   * Called when a checkpoint file has disappeared. Throws if the folders of all open partitions are missing too: the
   * path then points to a different directory, for example an empty mount point.
   */
  #requirePartitionFolders(): void {
    if (this.#logs.size === 0) return
    for (const log of this.#logs.values()) if (this.#runtime.disk.exists(log.directory)) return
    throw missingDirectoryError(this.directory)
  }

  /**
   * Runs an operation on the log directory itself or on its checkpoint files. Reports disk errors, even NOT_FOUND, as a
   * failure of the directory. The exceptions are DISK_FULL, and EXISTS (a regular file has the name of a partition
   * folder).
   */
  #accessDirectory<Value>(task: () => Value): Value {
    try {
      return task()
    } catch (error) {
      if (error instanceof DiskError) this.#reportFault(error)
      throw error
    }
  }

  #reportFault(error: DiskError): void {
    if (error.code !== 'DISK_FULL' && error.code !== 'EXISTS') this.#onFault(error)
  }

  #stopTimers(): void {
    this.#runAndLogErrors('stopping compaction', () => this.cleaner.stop())
    this.#cancelRetention()
    this.#checkpoints.files.cancelBackgroundWrites()
    for (const cancel of this.#timers) cancel()
    this.#timers.clear()
  }

  /**
   * Runs a task, and logs storage errors instead of throwing them. Periodic tasks retry on their next run. Returns true
   * if the task succeeded.
   */
  #runAndLogErrors(operation: string, task: () => void): boolean {
    try {
      task()
      return true
    } catch (error) {
      if (!(error instanceof DiskError || isStorageError(error))) throw error
      this.#logger.error(`${operation} failed`, { reason: describeError(error) })
      return false
    }
  }
}

function missingDirectoryError(directory: string): DiskError {
  return new DiskError('NOT_FOUND', directory, 'the log directory was deleted')
}

function isStorageError(error: unknown): boolean {
  return error instanceof Error && 'errorName' in error && error.errorName === 'KAFKA_STORAGE_ERROR'
}

function logName(log: PartitionLog): string {
  return partitionDirectoryName(log.topic, log.partition)
}
