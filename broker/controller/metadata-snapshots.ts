/**
 * Decides when to write a snapshot of the metadata log, and where to truncate the start of the log. A
 * snapshot is written after a configured number of bytes or after a configured time. After a snapshot, the
 * log starts at the end of the previous snapshot. Replicas that are slightly behind can then catch up from the log
 * instead of downloading a snapshot.
 *
 * Invariant: the log never starts after the end of the newest snapshot. The steps run in this order, so that a crash
 * between them is safe: sync the snapshot, truncate the log, delete the old snapshot.
 */
import { assert } from '../base/assert.ts'
import { describeError, type Logger } from '../base/logger.ts'
import type { PartitionLog } from '../log/partition-log.ts'
import { encodeSnapshot, type SnapshotId } from '../metadata/snapshot-format.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import type { MetadataRecord } from '../wire/metadata-record.ts'
import type { SnapshotStore } from './snapshot-store.ts'

/** Number of snapshots to keep. The log starts at the end of the oldest snapshot. */
const KEPT_SNAPSHOTS = 2

/** A snapshot is written when one of these limits is reached. */
export interface SnapshotLimits {
  /** metadata.log.max.record.bytes.between.snapshots */
  readonly maxBytesBetweenSnapshots: number
  /** metadata.log.max.snapshot.interval.ms; 0 disables this limit. */
  readonly maxIntervalMs: number
}

/** The position of the last committed record in the snapshot. */
export interface SnapshotPosition extends SnapshotId {
  readonly timestampMs: number
}

/** Writes snapshots of the metadata log and truncates its start. */
export class MetadataSnapshots {
  readonly #options: {
    readonly log: PartitionLog
    readonly store: SnapshotStore
    readonly limits: SnapshotLimits
    readonly logger: Logger
  }
  #bytesSinceLast = 0
  #lastMs: number
  /** The size and monotonic time of the last snapshot. Initially 0 and the node's start time. */
  lastWritten: { readonly sizeBytes: number; readonly atMs: number }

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
    this.#lastMs = nowMs
    this.lastWritten = { sizeBytes: 0, atMs: nowMs }
  }

  /** Adds committed bytes of the log to the count since the last snapshot. */
  addCommittedBytes(bytes: number): void {
    this.#bytesSinceLast += bytes
  }

  /** True if a snapshot must be written. */
  isDue(nowMs: number): boolean {
    const { maxBytesBetweenSnapshots, maxIntervalMs } = this.#options.limits
    if (this.#bytesSinceLast === 0) return false
    if (this.#bytesSinceLast >= maxBytesBetweenSnapshots) return true
    return maxIntervalMs > 0 && nowMs - this.#lastMs >= maxIntervalMs
  }

  /** Writes a snapshot and truncates the start of the log. Logs disk errors. */
  take(
    records: readonly MetadataRecord[],
    at: SnapshotPosition,
    now: { monotonicMs: number; wallMs: number },
  ): void {
    const { store, logger } = this.#options
    this.#bytesSinceLast = 0
    this.#lastMs = now.monotonicMs
    const id: SnapshotId = { endOffset: at.endOffset, epoch: at.epoch }
    if (store.latest !== null && store.latest.endOffset >= id.endOffset) return
    const bytes = encodeSnapshot(id, {
      records,
      nowMs: now.wallMs,
      lastContainedLogTimestampMs: at.timestampMs,
    })
    try {
      store.write(id, bytes)
      this.lastWritten = { sizeBytes: bytes.length, atMs: now.monotonicMs }
      logger.info('snapshot written', { ...id, sizeBytes: bytes.length })
      this.#truncateLog()
    } catch (error) {
      if (!(error instanceof KafkaError)) throw error
      logger.warn('writing a snapshot failed', { ...id, error: describeError(error) })
    }
  }

  #truncateLog(): void {
    const { log, store } = this.#options
    const oldestKept = store.ids.at(-KEPT_SNAPSHOTS)
    if (oldestKept === undefined) return
    assert(oldestKept.endOffset <= log.highWatermark, 'a snapshot contains committed records only')
    log.deleteRecordsBefore(oldestKept.endOffset)
    store.removeBefore(oldestKept.endOffset)
  }
}
