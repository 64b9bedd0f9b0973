import { FlushCoalescer, timeFlush } from './flush-coalescer.ts'
import type { LogRuntime } from './log-types.ts'
import type { SegmentStore } from './segment-store.ts'
import { toStorageError } from './storage-error.ts'

/** The dependencies of `LogFlusher`. */
export interface LogFlusherOptions {
  readonly logName: string
  readonly runtime: LogRuntime
  readonly segmentStore: SegmentStore
  readonly getLogEndOffset: () => number
  readonly recoveryPoint: number
}

/** Syncs the segments of one log to disk, and tracks the recovery point. */
export class LogFlusher {
  readonly #options: LogFlusherOptions
  readonly #coalescer: FlushCoalescer
  #recoveryPoint: number
  #lastFlushMs: number

  constructor(options: LogFlusherOptions) {
    this.#options = options
    this.#coalescer = new FlushCoalescer(() => timeFlush(options.runtime.flushTimer, this.#flushOnce()))
    this.#recoveryPoint = options.recoveryPoint
    this.#lastFlushMs = options.runtime.clock.nowMs()
  }

  /** All records below this offset are synced. */
  get recoveryPoint(): number {
    return this.#recoveryPoint
  }

  /** The time of the last flush. Before the first flush, it is the time when the log was opened. */
  get lastFlushMs(): number {
    return this.#lastFlushMs
  }

  /** Lowers the recovery point to `offset`. Does nothing if the recovery point is already lower. */
  lowerRecoveryPoint(offset: number): void {
    this.#recoveryPoint = Math.min(this.#recoveryPoint, offset)
  }

  /** Syncs all records that were appended before the call. @throws KafkaError KAFKA_STORAGE_ERROR. */
  flush(): Promise<void> {
    return this.#coalescer.flush()
  }

  async #flushOnce(): Promise<void> {
    const { logName, runtime, segmentStore, getLogEndOffset } = this.#options
    let newRecoveryPoint = getLogEndOffset()
    const { activeBaseOffset } = segmentStore
    try {
      await segmentStore.sync(this.#recoveryPoint)
    } catch (error) {
      throw toStorageError(`Syncing ${logName}`, error)
    }
    // If a segment was closed during the sync, its indexes are not synced. Keep the recovery point inside that segment,
    // so that the next sync includes it.
    if (segmentStore.activeBaseOffset !== activeBaseOffset)
      newRecoveryPoint = Math.max(0, newRecoveryPoint - 1)
    // A truncation during the sync may have lowered the log end offset.
    this.#recoveryPoint = Math.max(this.#recoveryPoint, Math.min(newRecoveryPoint, getLogEndOffset()))
    this.#lastFlushMs = runtime.clock.nowMs()
  }
}
