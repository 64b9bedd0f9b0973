/**
 * Decides when to write a snapshot of the metadata log, and how many old records to delete from the log. A
 * snapshot is written after a configured number of bytes or after a configured time. After a new snapshot is written,
 * the log is truncated only up to the end offset of the previous snapshot. Replicas that are slightly behind can then
 * catch up from the log instead of downloading a snapshot.
 *
 * Invariant: the log start offset is never greater than the end offset of the newest snapshot. The steps run in this
 * order, so that a crash between them is safe: flush the new snapshot to disk, truncate the log, delete the snapshots
 * that end before the new log start.
 */
import { assert, describeError, KIB, type Logger } from '../../base/index.ts'
import { KafkaError, type MetadataRecord } from '../../protocol/index.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { encodeSnapshot, type SnapshotId } from '../metadata/snapshot-format.ts'
import type { SnapshotStore } from './snapshot-store.ts'

/** Number of snapshots to keep. The log starts at the end offset of the oldest retained snapshot. */
const RETAINED_SNAPSHOT_COUNT = 2

/** Kafka writes no snapshot when it stops. Loupe does from this many bytes, because a local cluster restarts often. */
const MIN_BYTES_AT_STOP = 256 * KIB

/** A snapshot is written when one of these limits is reached. */
export interface SnapshotLimits {
  /** metadata.log.max.record.bytes.between.snapshots */
  readonly maxBytesBetweenSnapshots: number
  /** metadata.log.max.snapshot.interval.ms; 0 disables this limit. */
  readonly maxIntervalMs: number
}

/** The log position and timestamp of the last committed record that a snapshot includes. */
export interface SnapshotPosition extends SnapshotId {
  readonly timestampMs: number
}

interface WriterOptions {
  readonly log: PartitionLog
  readonly store: SnapshotStore
  readonly limits: SnapshotLimits
  readonly logger: Logger
}

/** Writes snapshots of the metadata log and truncates its start. */
export class MetadataSnapshotWriter {
  readonly #options: WriterOptions
  #bytesSinceLastSnapshot = 0
  #lastSnapshotAttemptMs: number
  /**
   * The size of the last snapshot, and the monotonic time when it was written. Before the first snapshot, the size is 0
   * and the time is the node's start time.
   */
  lastWrittenSnapshot: { readonly sizeBytes: number; readonly atMs: number }

  constructor(
    options: {
      readonly log: PartitionLog
      readonly store: SnapshotStore
      readonly limits: SnapshotLimits
      readonly logger: Logger
    },
    nowMs: number,
  ) {
    this.#options = options
    this.#lastSnapshotAttemptMs = nowMs
    this.lastWrittenSnapshot = { sizeBytes: 0, atMs: nowMs }
  }

  /** Adds `byteCount` to the count of log bytes that were committed since the last snapshot. */
  addCommittedBytes(byteCount: number): void {
    this.#bytesSinceLastSnapshot += byteCount
  }

  /** True if a snapshot must be written. */
  isDue(nowMs: number, isStopping = false): boolean {
    if (isStopping && this.#bytesSinceLastSnapshot >= MIN_BYTES_AT_STOP) return true
    const { maxBytesBetweenSnapshots, maxIntervalMs } = this.#options.limits
    if (this.#bytesSinceLastSnapshot === 0) return false
    if (this.#bytesSinceLastSnapshot >= maxBytesBetweenSnapshots) return true
    return maxIntervalMs > 0 && nowMs - this.#lastSnapshotAttemptMs >= maxIntervalMs
  }

  /** Writes a snapshot and truncates the start of the log. Disk errors are logged, not thrown. */
  takeSnapshot(
    records: readonly MetadataRecord[],
    position: SnapshotPosition,
    now: { monotonicMs: number; wallMs: number },
  ): void {
    const { store, logger } = this.#options
    this.#bytesSinceLastSnapshot = 0
    this.#lastSnapshotAttemptMs = now.monotonicMs
    const id: SnapshotId = { endOffset: position.endOffset, epoch: position.epoch }
    if (store.latest !== null && store.latest.endOffset >= id.endOffset) return
    const bytes = encodeSnapshot(id, {
      records,
      nowMs: now.wallMs,
      lastContainedLogTimestampMs: position.timestampMs,
    })
    try {
      store.write(id, bytes)
      this.lastWrittenSnapshot = { sizeBytes: bytes.length, atMs: now.monotonicMs }
      logger.info('snapshot written', { ...id, sizeBytes: bytes.length })
      this.#truncateLog()
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      logger.warn('writing a snapshot failed', { ...id, error: describeError(error) })
    }
  }

  #truncateLog(): void {
    const { log, store } = this.#options
    const oldestRetainedSnapshot = store.ids.at(-RETAINED_SNAPSHOT_COUNT)
    if (oldestRetainedSnapshot === undefined) return
    assert(
      oldestRetainedSnapshot.endOffset <= log.highWatermark,
      'a snapshot contains committed records only',
    )
    log.deleteRecordsBefore(oldestRetainedSnapshot.endOffset)
    store.removeBefore(oldestRetainedSnapshot.endOffset)
  }
}
