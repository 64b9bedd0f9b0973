import { FlushCoalescer, timeFlush } from './flush-coalescer.ts'
import type { LogRuntime } from './log-types.ts'
import type { SegmentStore } from './segments/segment-store.ts'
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
  /** The end of the records that the running sync covers. */
  #syncEndOffset = 0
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
    // A running sync covers neither the records that replace truncated ones, nor the indexes of a segment that closes.
    this.#syncEndOffset = Math.min(this.#syncEndOffset, offset)
  }

  /** Syncs all records that were appended before the call. @throws KafkaError KAFKA_STORAGE_ERROR. */
  flush(): Promise<void> {
    return this.#coalescer.flush()
  }

  async #flushOnce(): Promise<void> {
    const { logName, runtime, segmentStore, getLogEndOffset } = this.#options
    this.#syncEndOffset = getLogEndOffset()
    try {
      await segmentStore.sync(this.#recoveryPoint)
    } catch (error) {
      throw toStorageError(`Syncing ${logName}`, error)
    }
    this.#recoveryPoint = Math.max(this.#recoveryPoint, this.#syncEndOffset)
    this.#lastFlushMs = runtime.clock.nowMs()
  }
}
