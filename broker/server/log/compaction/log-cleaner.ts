import {
  type CancelTimer,
  type Clock,
  delay,
  describeError,
  type Logger,
  MIB,
  runInSlices,
  SECOND_MS,
} from '../../../base/index.ts'
import { DiskError } from '../../../base/runtime/index.ts'
import { KafkaError } from '../../../protocol/index.ts'
import type { PartitionLog } from '../partition-log.ts'
import type { Segment } from '../segments/segment.ts'
import { partitionDirectoryName } from '../segments/segment-names.ts'
import { type CompactionPlan, isCompactionDue } from './compaction-plan.ts'
import { DIGEST_SEED_BYTES } from './key-digest.ts'
import type { CompactionThrottle } from './log-compaction.ts'

/**
 * How long a compaction pass runs before it pauses to let other tasks run. A pass can exceed this time while it
 * processes a large batch.
 */
export const CLEANER_SLICE_MS = 4
/** How long a compaction pass pauses between two time slices. */
export const CLEANER_PAUSE_MS = 2

/**
 * Settings of a broker's log cleaner. The defaults match Kafka's.
 */
export interface LogCleanerSettings {
  /** log.cleaner.enable */
  readonly isCleanerEnabled: boolean
  /** log.cleaner.backoff.ms: the pause when no log needs compaction. */
  readonly cleanerBackoffMs: number
  /**
   * log.cleaner.dedupe.buffer.size: memory for the keys of one pass. The memory is allocated when a pass starts
   * and released when it ends.
   */
  readonly cleanerDedupeBufferBytes: number
  /** log.cleaner.io.max.bytes.per.second: limit for all reads and writes of the cleaner. */
  readonly cleanerBytesPerSecond: number
}

/** The default settings of the log cleaner. */
export const DEFAULT_LOG_CLEANER_SETTINGS: LogCleanerSettings = {
  isCleanerEnabled: true,
  cleanerBackoffMs: 15 * SECOND_MS,
  cleanerDedupeBufferBytes: 128 * MIB,
  cleanerBytesPerSecond: Number.MAX_VALUE,
}

/** Dependencies of the log cleaner. */
export interface LogCleanerOptions {
  readonly clock: Clock
  readonly logger: Logger
  readonly settings: LogCleanerSettings
  readonly logs: () => Iterable<PartitionLog>
  /** Returns random bytes for seeding the key hash of each pass. */
  readonly randomBytes: (byteCount: number) => Uint8Array
  /** Called after each pass to write `cleaner-offset-checkpoint`. */
  readonly onCleaned: (log: PartitionLog) => void
}

/**
 * Compacts the logs of one broker, one log at a time. Starts with the log that has the highest dirty ratio.
 * Works in time slices of a few milliseconds. A corrupt log is marked as uncleanable and is skipped until the broker
 * restarts. Source: Kafka's LogCleaner, LogCleanerManager.
 */
export class LogCleaner {
  /** The values of the cleaner metrics. They describe the last compaction pass and the last check of the logs. */
  readonly statistics = { cleanSeconds: 0, recopyPercent: 0, dirtyPercent: 0, uncleanableCount: 0 }
  readonly #options: LogCleanerOptions
  readonly #uncleanableLogs = new WeakSet<PartitionLog>()
  #currentLog: PartitionLog | null = null
  #cancelTimer: CancelTimer = () => {}
  #isRunning = false
  #isStopped = false

  constructor(options: LogCleanerOptions) {
    this.#options = options
  }

  /** Starts to check periodically for logs that need compaction. */
  start(): void {
    const { clock, settings } = this.#options
    if (!settings.isCleanerEnabled) return
    this.#cancelTimer = clock.every(Math.max(1, settings.cleanerBackoffMs), () => void this.run())
  }

  /** Stops the cleaner and cancels the running compaction pass. */
  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
    this.#currentLog?.compaction.interrupt()
  }

  /**
   * Compacts all logs that are due. Returns immediately when the cleaner is already running. If compaction of a log
   * fails, reports the error to the logger and continues with the next log.
   */
  async run(): Promise<void> {
    if (this.#isRunning) return
    this.#isRunning = true
    try {
      await this.#cleanAll()
    } finally {
      this.#isRunning = false
    }
  }

  async #cleanAll(): Promise<void> {
    const attemptedLogs = new Set<PartitionLog>()
    while (!this.#isStopped) {
      const dirtiestCandidate = await this.#findDirtiestLog(attemptedLogs)
      if (dirtiestCandidate === null) return
      // Each log is compacted at most once per run. Otherwise, a log that stays dirty would be compacted
      // forever.
      attemptedLogs.add(dirtiestCandidate.log)
      this.#currentLog = dirtiestCandidate.log
      try {
        await this.clean(dirtiestCandidate.log)
      } finally {
        this.#currentLog = null
      }
    }
  }

  /** Finds the log with the highest dirty ratio. Works in time slices, because there may be thousands of logs. */
  #findDirtiestLog(attemptedLogs: ReadonlySet<PartitionLog>): Promise<Candidate | null> {
    const { clock } = this.#options
    const nowMs = clock.nowMs()
    const logs = this.#options.logs()[Symbol.iterator]()
    let dirtiestCandidate: Candidate | null = null
    const logStatistics = { dirtyPercent: 0, uncleanableCount: 0 }
    const checkLog = (log: PartitionLog) => {
      if (this.#uncleanableLogs.has(log)) logStatistics.uncleanableCount += 1
      if (attemptedLogs.has(log) || this.#uncleanableLogs.has(log)) return
      const plan = this.#runOrHandleFailure(log, () => log.compaction.plan(nowMs))
      logStatistics.dirtyPercent = Math.max(logStatistics.dirtyPercent, 100 * (plan?.dirtyRatio ?? 0))
      if (plan === null || !isCompactionDue(plan, log.config)) return
      if (dirtiestCandidate === null || plan.dirtyRatio > dirtiestCandidate.plan.dirtyRatio)
        dirtiestCandidate = { log, plan }
    }
    return new Promise((resolve) => {
      runInSlices(clock, () => {
        const { value: log } = logs.next()
        if (log === undefined || this.#isStopped) {
          Object.assign(this.statistics, logStatistics)
          resolve(this.#isStopped ? null : dirtiestCandidate)
          return false
        }
        checkLog(log)
        return true
      })
    })
  }

  /** Compacts a log whatever its dirty ratio is, unless a pass is running on it. */
  async clean(log: PartitionLog): Promise<void> {
    if (log.compaction.isRunning) return
    const { clock, logger, settings, randomBytes, onCleaned } = this.#options
    const startedAtMs = clock.monotonicMs()
    try {
      const result = await log.compaction.run({
        nowMs: clock.nowMs(),
        offsetMapBytes: settings.cleanerDedupeBufferBytes,
        seed: randomBytes(DIGEST_SEED_BYTES),
        throttle: new CleanerThrottle(clock, settings.cleanerBytesPerSecond),
      })
      if (result === null) return
      this.statistics.cleanSeconds = (clock.monotonicMs() - startedAtMs) / SECOND_MS
      this.statistics.recopyPercent = (100 * result.bytesAfter) / Math.max(1, result.bytesBefore)
      logger.info('compacted', {
        log: logName(log),
        ...result,
        tookMs: Math.round(clock.monotonicMs() - startedAtMs),
      })
      onCleaned(log)
    } catch (error) {
      this.#handleFailure(log, error)
    }
  }

  #runOrHandleFailure<Value>(log: PartitionLog, operation: () => Value): Value | null {
    try {
      return operation()
    } catch (error) {
      this.#handleFailure(log, error)
      return null
    }
  }

  /**
   * Marks a corrupt log as uncleanable. Storage errors, such as a full disk, can be temporary, so the next run retries
   * the log.
   */
  #handleFailure(log: PartitionLog, error: unknown): void {
    const fields = { log: logName(log), reason: describeError(error) }
    const isStorageError = error instanceof KafkaError && error.errorName === 'KAFKA_STORAGE_ERROR'
    if (error instanceof DiskError || isStorageError) {
      this.#options.logger.warn('compaction failed and will be retried', fields)
      return
    }
    if (!(error instanceof KafkaError)) throw error
    this.#uncleanableLogs.add(log)
    this.#options.logger.error('log is corrupt and will not be compacted', fields)
  }
}

interface Candidate {
  readonly log: PartitionLog
  readonly plan: CompactionPlan<Segment>
}

/**
 * Lets a pass run for `CLEANER_SLICE_MS`, then pauses it for `CLEANER_PAUSE_MS`, or longer if the byte rate
 * requires it.
 */
class CleanerThrottle implements CompactionThrottle {
  readonly #clock: Clock
  readonly #bytesPerSecond: number
  #sliceStartMs: number
  #nowMs: number
  /** Time at which the pass can continue without exceeding the byte rate. */
  #allowedAtMs: number

  constructor(clock: Clock, bytesPerSecond: number) {
    this.#clock = clock
    this.#bytesPerSecond = bytesPerSecond
    this.#nowMs = clock.monotonicMs()
    this.#sliceStartMs = this.#nowMs
    this.#allowedAtMs = this.#nowMs
  }

  addBytes(sizeBytes: number): void {
    this.#allowedAtMs += (sizeBytes / this.#bytesPerSecond) * SECOND_MS
  }

  mustPause(): boolean {
    this.#nowMs = this.#clock.monotonicMs()
    const isSliceUsedUp = this.#nowMs - this.#sliceStartMs >= CLEANER_SLICE_MS
    return isSliceUsedUp || this.#allowedAtMs - this.#nowMs >= CLEANER_PAUSE_MS
  }

  async pause(): Promise<void> {
    await delay(this.#clock, Math.max(CLEANER_PAUSE_MS, this.#allowedAtMs - this.#nowMs))
    this.#nowMs = this.#clock.monotonicMs()
    this.#sliceStartMs = this.#nowMs
    // Unused I/O quota does not accumulate, so the pass cannot exceed the byte rate after a long pause.
    this.#allowedAtMs = Math.max(this.#allowedAtMs, this.#nowMs)
  }
}

function logName(log: PartitionLog): string {
  return partitionDirectoryName(log.topic, log.partition)
}
