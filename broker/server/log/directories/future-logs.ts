/**
 * The future replicas in one log directory. A future replica is a copy of a replica that is being moved here from
 * another log directory of the same broker. It is stored in a folder `topic-P.<uuid>-future`. This class opens, finds
 * and deletes future replicas. The callers copy the records and decide when the future replica replaces the current
 * replica. Source: KIP-113.
 */

import { describeError, type Logger } from '../../../base/index.ts'
import type { Runtime } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import { readPartitionMetadata, writePartitionMetadata } from '../checkpoint.ts'
import type { FileHandles } from '../file-handles.ts'
import { PartitionLog } from '../partition-log.ts'
import { partitionDirectoryName } from '../segments/segment-names.ts'
import { wrapDiskErrors } from '../storage-error.ts'

const FUTURE_FOLDER_PATTERN = /^(.+-\d+)\.[0-9a-f]{32}-future$/

interface FutureLog {
  readonly folder: string
  readonly log: PartitionLog
}

/** Manages the future replicas in one log directory. */
export class FutureLogs {
  readonly #directory: string
  readonly #runtime: Pick<Runtime, 'disk' | 'clock' | 'random'>
  readonly #logger: Logger
  readonly #handles: FileHandles
  readonly #openLogs = new Map<string, FutureLog>()

  constructor(options: {
    readonly directory: string
    readonly runtime: Pick<Runtime, 'disk' | 'clock' | 'random'>
    readonly logger: Logger
    readonly handles: FileHandles
  }) {
    this.#directory = options.directory
    this.#runtime = options.runtime
    this.#logger = options.logger
    this.#handles = options.handles
  }

  /** Names of the partitions with a future replica on disk. @throws KafkaError KAFKA_STORAGE_ERROR. */
  listStoredPartitions(): Set<string> {
    return new Set(this.#listFutureFolders().map(({ name }) => name))
  }

  get(topic: string, partition: number): PartitionLog | undefined {
    return this.#openLogs.get(partitionDirectoryName(topic, partition))?.log
  }

  /** All open future logs. */
  *logs(): Generator<PartitionLog> {
    for (const { log } of this.#openLogs.values()) yield log
  }

  /**
   * Opens the future log of a partition. Creates the log if it does not exist. An existing log is reused, so that an
   * interrupted copy can resume.
   * @throws KafkaError KAFKA_STORAGE_ERROR.
   */
  open(request: {
    readonly topic: string
    readonly partition: number
    readonly topicId: string
    readonly config: LogConfig
  }): PartitionLog {
    const { topic, partition, topicId } = request
    const name = partitionDirectoryName(topic, partition)
    const openFutureLog = this.#openLogs.get(name)
    if (openFutureLog?.log.topicId === topicId) return openFutureLog.log
    const { disk, random } = this.#runtime
    const existingFolder = this.#listFutureFolders().find(
      (folder) => folder.name === name && readPartitionMetadata(disk, folder.path) === topicId,
    )
    const uniqueId = Buffer.from(random.bytes(16)).toString('hex')
    const folder = existingFolder?.path ?? disk.join(this.#directory, `${name}.${uniqueId}-future`)
    this.#removeFutureFolders(name, existingFolder?.path ?? null)
    wrapDiskErrors(`Preparing a future replica of ${name}`, () => {
      disk.makeDirectory(folder)
      if (existingFolder === undefined) writePartitionMetadata(disk, folder, topicId)
    })
    const log = PartitionLog.open({
      ...request,
      directory: folder,
      runtime: this.#runtime,
      logger: this.#logger,
      handles: this.#handles,
    })
    this.#openLogs.set(name, { folder, log })
    return log
  }

  /** Deletes the future replica of a partition, if it exists. @throws KafkaError KAFKA_STORAGE_ERROR. */
  remove(topic: string, partition: number): void {
    this.#removeFutureFolders(partitionDirectoryName(topic, partition), null)
  }

  /**
   * Closes a future log and returns its folder. The caller then owns the folder.
   * @throws KafkaError KAFKA_STORAGE_ERROR, REPLICA_NOT_AVAILABLE.
   */
  release(topic: string, partition: number): string {
    const name = partitionDirectoryName(topic, partition)
    const futureLog = this.#openLogs.get(name)
    if (futureLog === undefined)
      throw new KafkaError('REPLICA_NOT_AVAILABLE', `${name} has no future replica`)
    this.#openLogs.delete(name)
    futureLog.log.closeWithoutSync()
    return futureLog.folder
  }

  /** Closes all future logs. Copying resumes when the broker restarts. Never throws. */
  async close(): Promise<void> {
    for (const { log } of this.#openLogs.values()) {
      await log.close().catch((error: unknown) => {
        this.#logger.warn('future replica not closed cleanly', { reason: describeError(error) })
      })
    }
    this.#openLogs.clear()
  }

  /** Closes all future logs without writing anything to disk. */
  closeWithoutWriting(): void {
    for (const { log } of this.#openLogs.values()) log.closeWithoutWriting()
    this.#openLogs.clear()
  }

  #removeFutureFolders(name: string, pathToKeep: string | null): void {
    this.#openLogs.get(name)?.log.closeWithoutWriting()
    this.#openLogs.delete(name)
    wrapDiskErrors(`Removing future replicas of ${name}`, () => {
      for (const folder of this.#listFutureFolders()) {
        if (folder.name === name && folder.path !== pathToKeep) this.#runtime.disk.removeTree(folder.path)
      }
    })
  }

  #listFutureFolders(): { readonly name: string; readonly path: string }[] {
    const { disk } = this.#runtime
    return wrapDiskErrors('Listing future replicas', () =>
      disk.list(this.#directory).flatMap((entry) => {
        const name = entry.isDirectory ? FUTURE_FOLDER_PATTERN.exec(entry.name)?.[1] : undefined
        return name === undefined ? [] : [{ name, path: disk.join(this.#directory, entry.name) }]
      }),
    )
  }
}
