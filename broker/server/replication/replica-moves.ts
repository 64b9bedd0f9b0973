/**
 * Moves replicas between the log directories of this broker. A move copies the log in small steps into a future replica
 * (the copy), which then replaces the original. The replica keeps serving clients during the move. Source: KIP-113.
 *
 * Invariants: the copy replaces the original only when it has all batches of the original. At that point, every batch
 * that is flushed to disk in the original is also flushed in the copy. If the original was truncated, the copy is
 * truncated first, based on leader epochs.
 */
import { assert, type Clock, delay, describeError, KIB, type Logger, MIB } from '../../base/index.ts'
import { KafkaError, splitBatches } from '../../protocol/index.ts'
import type { LogDirectories } from '../log/directories/log-directories.ts'
import type { LogManager } from '../log/directories/log-manager.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { wrapDiskErrors } from '../log/storage-error.ts'
import type { Partition } from './partition.ts'
import type { ReplicationQuota } from './replication-quota.ts'

/** The maximum number of bytes that one step copies. A batch that is larger than this is still copied in one step. */
export const MOVE_SLICE_BYTES = 256 * KIB

/**
 * The maximum number of bytes in the final copy step, which runs immediately before the copy replaces the original.
 */
const MAX_FINAL_COPY_BYTES = MIB

/** Backoff after a disk error, or while the rate limit is exceeded. */
const BACKOFF_MS = 100

interface ReplicaMove {
  readonly partition: Partition
  readonly path: string
  readonly manager: LogManager
  readonly futureLog: PartitionLog
  notBeforeMs: number
}

/** Runs the moves of replicas between the log directories of one broker. */
export class ReplicaMoves {
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #logs: LogDirectories
  readonly #quota: ReplicationQuota
  readonly #onMoved: (partition: Partition) => void
  readonly #onFatal: (error: unknown) => void
  readonly #moves = new Map<Partition, ReplicaMove>()
  readonly #stopController = new AbortController()
  #isRunning = false

  constructor(options: {
    readonly clock: Clock
    readonly logger: Logger
    readonly logs: LogDirectories
    /** replica.alter.log.dirs.io.max.bytes.per.second */
    readonly quota: ReplicationQuota
    readonly onMoved: (partition: Partition) => void
    /** Called after an unexpected error. Such an error indicates a bug. */
    readonly onFatal: (error: unknown) => void
  }) {
    this.#clock = options.clock
    this.#logger = options.logger
    this.#logs = options.logs
    this.#quota = options.quota
    this.#onMoved = options.onMoved
    this.#onFatal = options.onFatal
  }

  /**
   * Starts to move a replica. If the replica is already moving to a different directory, that move is cancelled first.
   * No move starts if the replica is already in the directory at `path`. @throws KafkaError LOG_DIR_NOT_FOUND,
   * KAFKA_STORAGE_ERROR.
   */
  begin(partition: Partition, path: string): void {
    const targetDirectory = this.#logs.getByPath(path)
    if (this.#moves.get(partition)?.path === path) return
    this.cancel(partition)
    const currentDirectory = this.#logs.directoryOf(partition.log)
    if (currentDirectory === null) throw new KafkaError('KAFKA_STORAGE_ERROR')
    if (currentDirectory.path === path) return
    this.#addMove(partition, targetDirectory)
  }

  /** Continues a move after a restart. */
  resume(partition: Partition): void {
    const { topic, log } = partition
    const currentDirectory = this.#logs.directoryOf(log)
    const partitionName = `${topic}-${partition.partition}`
    for (const directory of this.#logs.online) {
      try {
        if (!directory.manager.futureLogs.listStoredPartitions().has(partitionName)) continue
        if (directory.path === currentDirectory?.path || this.#moves.has(partition)) {
          directory.manager.futureLogs.remove(topic, partition.partition)
        } else {
          this.#addMove(partition, directory)
        }
      } catch (error) {
        this.#logFailure(partition, error)
      }
    }
  }

  /** Cancels the move of a replica, if there is one. */
  cancel(partition: Partition): void {
    const move = this.#moves.get(partition)
    if (move === undefined) return
    this.#moves.delete(partition)
    try {
      move.manager.futureLogs.remove(partition.topic, partition.partition)
    } catch (error) {
      this.#logFailure(partition, error)
    }
  }

  /** Cancels moves from or to a failed directory. */
  cancelAfterDirectoryFailure(isSourceOffline: (partition: Partition) => boolean): void {
    for (const [partition, move] of this.#moves) {
      const isTargetOffline = this.#logs.online.every(({ manager }) => manager !== move.manager)
      if (isTargetOffline || isSourceOffline(partition)) this.#moves.delete(partition)
    }
  }

  /** Stops copying. The moves resume after the next startup. */
  stop(): void {
    this.#stopController.abort()
    this.#moves.clear()
  }

  #addMove(
    partition: Partition,
    targetDirectory: { readonly path: string; readonly manager: LogManager },
  ): void {
    const { topic, topicId, log } = partition
    const { config } = log
    const futureLog = targetDirectory.manager.futureLogs.open({
      topic,
      partition: partition.partition,
      topicId,
      config,
    })
    const { path, manager } = targetDirectory
    this.#moves.set(partition, { partition, path, manager, futureLog, notBeforeMs: Number.NEGATIVE_INFINITY })
    this.#logger.info('moving a replica', { topic, partition: partition.partition, path })
    if (this.#isRunning) return
    this.#isRunning = true
    this.#run().catch(this.#onFatal)
  }

  async #run(): Promise<void> {
    try {
      while (this.#moves.size > 0 && !this.#stopController.signal.aborted) {
        let isIdle = true
        for (const move of this.#moves.values()) {
          if (!this.#isActive(move) || this.#clock.monotonicMs() < move.notBeforeMs) continue
          if (await this.#runStep(move)) isIdle = false
          await this.#sleep(0)
        }
        if (isIdle) await this.#sleep(BACKOFF_MS)
      }
    } finally {
      this.#isRunning = false
    }
  }

  /** Runs one step of a move. Returns false if the move is throttled or the step failed. */
  async #runStep(move: ReplicaMove): Promise<boolean> {
    const { partition, futureLog } = move
    try {
      alignWithOriginal(partition.log, futureLog)
      if (futureLog.logEndOffset < partition.log.logEndOffset) {
        if (this.#quota.isExceeded) return false
        this.#quota.record(copySlice(partition.log, futureLog))
        return true
      }
      await futureLog.flush()
      if (this.#isActive(move)) this.#replaceWithCopy(move)
      return true
    } catch (error) {
      this.#logFailure(partition, error)
      move.notBeforeMs = this.#clock.monotonicMs() + BACKOFF_MS
      if (
        this.#isActive(move) &&
        move.manager.futureLogs.get(partition.topic, partition.partition) !== futureLog
      ) {
        this.#moves.delete(partition) // the replacement failed after it had closed the copy
      }
      return false
    }
  }

  /**
   * Copies the batches that were appended while the copy was being flushed, and replaces the original with the copy.
   * Skips the replacement if the copy is still too far behind.
   */
  #replaceWithCopy({ partition, futureLog, manager, path }: ReplicaMove): void {
    const { log } = partition
    alignWithOriginal(log, futureLog)
    let copiedBytes = 0
    while (futureLog.logEndOffset < log.logEndOffset && copiedBytes < MAX_FINAL_COPY_BYTES) {
      copiedBytes += copySlice(log, futureLog)
    }
    this.#quota.record(copiedBytes)
    if (futureLog.logEndOffset !== log.logEndOffset || futureLog.recoveryPoint < log.recoveryPoint) return
    const { latestLeaderEpoch } = log
    const newLog = this.#logs.replaceWithFutureReplica(log, {
      manager,
      syncedOffset: futureLog.recoveryPoint,
    })
    // An epoch without records exists only in memory. Without it, the leader would refuse the fetches of earlier epochs.
    newLog.assignLeaderEpoch(latestLeaderEpoch)
    partition.replaceLog(newLog)
    this.#moves.delete(partition)
    this.#logger.info('moved a replica to another log directory', {
      topic: partition.topic,
      partition: partition.partition,
      path,
      sizeBytes: newLog.sizeBytes,
    })
    this.#onMoved(partition)
  }

  #isActive(move: ReplicaMove): boolean {
    return !this.#stopController.signal.aborted && this.#moves.get(move.partition) === move
  }

  async #sleep(ms: number): Promise<void> {
    await delay(this.#clock, ms, this.#stopController.signal).catch(() => {}) // rejects if `stop` aborts the delay
  }

  #logFailure(partition: Partition, error: unknown): void {
    if (!(error instanceof KafkaError)) throw error
    this.#logger.warn('moving a replica failed', {
      topic: partition.topic,
      partition: partition.partition,
      error: describeError(error),
    })
  }
}

/**
 * Truncates the copy if it has batches that are not in the original. Also advances the log start offset of the copy to
 * that of the original.
 */
function alignWithOriginal(log: PartitionLog, futureLog: PartitionLog): void {
  if (futureLog.logEndOffset > 0 && futureLog.latestLeaderEpoch >= 0) {
    const { leaderEpoch, endOffset } = log.endOffsetForEpoch(futureLog.latestLeaderEpoch)
    const futureEpochEnd = leaderEpoch < 0 ? null : futureLog.endOffsetForEpoch(leaderEpoch)
    const commonEndOffset =
      futureEpochEnd === null ? log.logStartOffset : Math.min(futureEpochEnd.endOffset, endOffset)
    if (commonEndOffset < futureLog.logEndOffset)
      futureLog.truncateTo(Math.max(commonEndOffset, futureLog.logStartOffset))
  }
  if (futureLog.logEndOffset > log.logEndOffset) futureLog.truncateTo(log.logEndOffset)
  const { hasRemotePart, localStartOffset } = log.tiers
  if (hasRemotePart && futureLog.logEndOffset < localStartOffset)
    futureLog.restartAfterRemotePart(
      wrapDiskErrors('Reading the producer state', () => log.tiers.checkpointAt(localStartOffset)),
    )
  if (futureLog.logEndOffset < log.logStartOffset) {
    const firstBatchOffset = batchBaseOffsetAt(log, log.logStartOffset)
    if (futureLog.logEndOffset !== firstBatchOffset) futureLog.truncateFullyAndStartAt(firstBatchOffset)
  }
  if (log.logStartOffset <= futureLog.logEndOffset) futureLog.advanceLogStartOffset(log.logStartOffset)
}

/** Copies the next batches from the original to the future replica. Returns the number of copied bytes. */
function copySlice(log: PartitionLog, futureLog: PartitionLog): number {
  const fetchOffset = Math.max(futureLog.logEndOffset, log.logStartOffset)
  const { records } = log.read({
    fetchOffset,
    maxBytes: MOVE_SLICE_BYTES,
    minOneMessage: true,
    upperBoundOffset: log.logEndOffset,
  })
  assert(records.length > 0, 'a read below the log end offset returns a batch', { from: fetchOffset })
  const previousEndOffset = futureLog.logEndOffset
  futureLog.appendAsFollower(records)
  assert(
    futureLog.logEndOffset > previousEndOffset,
    'a copied slice must contain at least one complete batch',
  )
  return records.length
}

/**
 * Returns the base offset of the batch that contains `offset`, or `offset` itself if no batch contains it.
 */
function batchBaseOffsetAt(log: PartitionLog, offset: number): number {
  if (offset >= log.logEndOffset) return offset
  const { records } = log.read({
    fetchOffset: offset,
    maxBytes: 1,
    minOneMessage: true,
    upperBoundOffset: log.logEndOffset,
  })
  const [firstBatch] = splitBatches(records, 'tolerant')
  return firstBatch === undefined ? offset : Math.min(firstBatch.baseOffset, offset)
}
