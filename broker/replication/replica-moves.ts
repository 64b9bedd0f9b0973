/**
 * Moves replicas between the log directories of this broker. A move copies the log in small steps into a
 * future replica, which then replaces the original. The replica keeps serving clients during the move. Source:
 * KIP-113.
 *
 * Invariants: the copy replaces the original only when it has all batches of the original. All batches that
 * are synced in the original are then also synced in the copy. If the original was truncated, the copy is
 * truncated first, based on leader epochs.
 */
import { assert } from '../base/assert.ts'
import { type Clock, delay } from '../base/clock.ts'
import { describeError, type Logger } from '../base/logger.ts'
import { KIB, MIB } from '../base/units.ts'
import type { LogDirectories } from '../log/log-directories.ts'
import type { LogManager } from '../log/log-manager.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { splitBatches } from '../wire/record-batch.ts'
import type { Partition } from './partition.ts'
import type { ReplicationQuota } from './replication-quota.ts'

/** Size of one copy step in bytes. A larger batch is copied completely. */
export const MOVE_SLICE_BYTES = 256 * KIB

/**
 * The copy can replace the original if at most this many bytes are missing. They are copied immediately
 * before the replacement.
 */
const LAST_SLICE_BYTES = MIB

/** Backoff after a disk error, or while the rate limit is exceeded. */
const PAUSE_MS = 100

interface ReplicaMove {
  readonly partition: Partition
  readonly path: string
  readonly manager: LogManager
  readonly future: PartitionLog
  notBeforeMs: number
}

/** The moves between log directories of a broker. */
export class ReplicaMoves {
  readonly #clock: Clock
  readonly #logger: Logger
  readonly #logs: LogDirectories
  readonly #quota: ReplicationQuota
  readonly #onMoved: (partition: Partition) => void
  readonly #onFatal: (error: unknown) => void
  readonly #moves = new Map<Partition, ReplicaMove>()
  readonly #stopped = new AbortController()
  #isRunning = false

  constructor(options: {
    readonly clock: Clock
    readonly logger: Logger
    readonly logs: LogDirectories
    /** replica.alter.log.dirs.io.max.bytes.per.second */
    readonly quota: ReplicationQuota
    readonly onMoved: (partition: Partition) => void
    /** Called after an unexpected error, which is a bug. */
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
   * Starts to move a replica. Cancels an active move to another directory. Does nothing if the replica is
   * already in this directory. @throws KafkaError LOG_DIR_NOT_FOUND, KAFKA_STORAGE_ERROR.
   */
  begin(partition: Partition, path: string): void {
    const target = this.#logs.at(path)
    if (this.#moves.get(partition)?.path === path) return
    this.cancel(partition)
    const currentDirectory = this.#logs.directoryOf(partition.log)
    if (currentDirectory === null) throw new KafkaError('KAFKA_STORAGE_ERROR')
    if (currentDirectory.path === path) return
    this.#add(partition, target)
  }

  /** Continues a move after a restart. */
  resume(partition: Partition): void {
    const { topic, log } = partition
    const currentDirectory = this.#logs.directoryOf(log)
    const name = `${topic}-${partition.partition}`
    for (const directory of this.#logs.online) {
      try {
        if (!directory.manager.futures.storedPartitions().has(name)) continue
        if (directory.path === currentDirectory?.path || this.#moves.has(partition)) {
          directory.manager.futures.remove(topic, partition.partition)
        } else {
          this.#add(partition, directory)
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
      move.manager.futures.remove(partition.topic, partition.partition)
    } catch (error) {
      this.#logFailure(partition, error)
    }
  }

  /** Cancels moves from or to a failed directory. */
  cancelAfterDirectoryFailure(hasFailed: (partition: Partition) => boolean): void {
    for (const [partition, move] of this.#moves) {
      const isTargetGone = this.#logs.online.every(({ manager }) => manager !== move.manager)
      if (isTargetGone || hasFailed(partition)) this.#moves.delete(partition)
    }
  }

  /** Stops copying. The moves resume after the next startup. */
  stop(): void {
    this.#stopped.abort()
    this.#moves.clear()
  }

  #add(partition: Partition, target: { readonly path: string; readonly manager: LogManager }): void {
    const { topic, topicId, log } = partition
    const { config } = log
    const future = target.manager.futures.open({ topic, partition: partition.partition, topicId, config })
    const { path, manager } = target
    this.#moves.set(partition, { partition, path, manager, future, notBeforeMs: Number.NEGATIVE_INFINITY })
    this.#logger.info('moving a replica', { topic, partition: partition.partition, path })
    if (this.#isRunning) return
    this.#isRunning = true
    this.#run().catch(this.#onFatal)
  }

  async #run(): Promise<void> {
    try {
      while (this.#moves.size > 0 && !this.#stopped.signal.aborted) {
        let isIdle = true
        for (const move of this.#moves.values()) {
          if (!this.#isCurrent(move) || this.#clock.monotonicMs() < move.notBeforeMs) continue
          if (await this.#runStep(move)) isIdle = false
          await this.#pause(0)
        }
        if (isIdle) await this.#pause(PAUSE_MS)
      }
    } finally {
      this.#isRunning = false
    }
  }

  /** Returns false if there was nothing to copy. */
  async #runStep(move: ReplicaMove): Promise<boolean> {
    const { partition, future } = move
    try {
      alignWithOriginal(partition.log, future)
      if (future.logEndOffset < partition.log.logEndOffset) {
        if (this.#quota.isExceeded) return false
        this.#quota.record(copySlice(partition.log, future))
        return true
      }
      await future.flush()
      if (this.#isCurrent(move)) this.#replaceWithCopy(move)
      return true
    } catch (error) {
      this.#logFailure(partition, error)
      move.notBeforeMs = this.#clock.monotonicMs() + PAUSE_MS
      if (
        this.#isCurrent(move) &&
        move.manager.futures.get(partition.topic, partition.partition) !== future
      ) {
        this.#moves.delete(partition) // the copy was closed to replace the original, but the replacement failed
      }
      return false
    }
  }

  /**
   * Copies the batches that were appended during the sync, and replaces the original with the copy. Does
   * nothing if too many bytes are missing.
   */
  #replaceWithCopy({ partition, future, manager, path }: ReplicaMove): void {
    const { log } = partition
    alignWithOriginal(log, future)
    let copiedBytes = 0
    while (future.logEndOffset < log.logEndOffset && copiedBytes < LAST_SLICE_BYTES) {
      copiedBytes += copySlice(log, future)
    }
    this.#quota.record(copiedBytes)
    if (future.logEndOffset !== log.logEndOffset || future.recoveryPoint < log.recoveryPoint) return
    if (log.latestLeaderEpoch > future.latestLeaderEpoch) future.assignLeaderEpoch(log.latestLeaderEpoch)
    const newLog = this.#logs.replaceWithCopy(log, { manager, syncedTo: future.recoveryPoint })
    partition.replaceLog(newLog)
    this.#moves.delete(partition)
    this.#logger.info('a replica has moved', {
      topic: partition.topic,
      partition: partition.partition,
      path,
      sizeBytes: newLog.sizeBytes,
    })
    this.#onMoved(partition)
  }

  #isCurrent(move: ReplicaMove): boolean {
    return !this.#stopped.signal.aborted && this.#moves.get(move.partition) === move
  }

  async #pause(ms: number): Promise<void> {
    await delay(this.#clock, ms, this.#stopped.signal).catch(() => {}) // `stop` has ended the delay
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
 * Gives the copy the same log start offset as the original, and truncates batches that the original does not
 * have.
 */
function alignWithOriginal(log: PartitionLog, future: PartitionLog): void {
  if (future.logEndOffset > 0 && future.latestLeaderEpoch >= 0) {
    const { leaderEpoch, endOffset } = log.endOffsetForEpoch(future.latestLeaderEpoch)
    const futureEnd = leaderEpoch < 0 ? null : future.endOffsetForEpoch(leaderEpoch)
    const commonEnd = futureEnd === null ? log.logStartOffset : Math.min(futureEnd.endOffset, endOffset)
    if (commonEnd < future.logEndOffset) future.truncateTo(Math.max(commonEnd, future.logStartOffset))
  }
  if (future.logEndOffset > log.logEndOffset) future.truncateTo(log.logEndOffset)
  if (future.logEndOffset < log.logStartOffset) {
    const start = batchBaseOffsetAt(log, log.logStartOffset)
    if (future.logEndOffset !== start) future.truncateFullyAndStartAt(start)
  }
  if (log.logStartOffset <= future.logEndOffset) future.advanceLogStartOffset(log.logStartOffset)
}

/** Copies batches. Returns the number of copied bytes. */
function copySlice(log: PartitionLog, future: PartitionLog): number {
  const fetchOffset = Math.max(future.logEndOffset, log.logStartOffset)
  const { records } = log.read({
    fetchOffset,
    maxBytes: MOVE_SLICE_BYTES,
    minOneMessage: true,
    upperBoundOffset: log.logEndOffset,
  })
  assert(records.length > 0, 'a read below the log end offset returns a batch', { from: fetchOffset })
  const previousEnd = future.logEndOffset
  future.appendAsFollower(records)
  assert(future.logEndOffset > previousEnd, 'a slice contains a complete batch')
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
  const [first] = splitBatches(records, 'tolerant')
  return first === undefined ? offset : Math.min(first.baseOffset, offset)
}
