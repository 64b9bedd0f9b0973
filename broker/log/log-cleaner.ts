import { runInSlices } from '../base/background-work.ts'
import type { CancelTimer, Clock } from '../base/clock.ts'
import { delay } from '../base/clock.ts'
import { DiskError } from '../base/disk.ts'
import { describeError, type Logger } from '../base/logger.ts'
import { MIB, SECOND_MS } from '../base/units.ts'
import { KafkaError } from '../wire/kafka-error.ts'
import { type CompactionPlan, isCompactionDue } from './compaction-plan.ts'
import { DIGEST_SEED_BYTES } from './key-digest.ts'
import type { CompactionThrottle } from './log-compaction.ts'
import type { PartitionLog } from './partition-log.ts'
import type { Segment } from './segment.ts'
import { partitionDirectoryName } from './segment-names.ts'

/** Milliseconds that a pass runs before it pauses, so that other tasks can run. A large batch can take longer. */
export const CLEANER_SLICE_MS = 4
/** Milliseconds that a pass pauses. */
export const CLEANER_PAUSE_MS = 2

/**
 * Settings of a broker's log cleaner. The defaults match Kafka's, except for the memory limit.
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
  readonly seed: (byteCount: number) => Uint8Array
  /** Called after each pass to write the checkpoint. */
  readonly onCleaned: (log: PartitionLog) => void
}

/**
 * Compacts the logs of one broker, one log at a time. Starts with the log that has the highest dirty ratio.
 * Works in steps of a few milliseconds. Skips a corrupt log until the broker restarts. Source: Kafka's
 * LogCleaner, LogCleanerManager.
 */
export class LogCleaner {
  /** The duration and the result of the last compaction, and the state of the logs at the last check. */
  readonly statistics = { cleanSeconds: 0, recopyPercent: 0, dirtyPercent: 0, uncleanableCount: 0 }
  readonly #options: LogCleanerOptions
  readonly #uncleanable = new WeakSet<PartitionLog>()
  #current: PartitionLog | null = null
  #cancelTimer: CancelTimer = () => {}
  #isRunning = false
  #isStopped = false

  constructor(options: LogCleanerOptions) {
    this.#options = options
  }

  /** Starts the periodic check. */
  start(): void {
    const { clock, settings } = this.#options
    if (!settings.isCleanerEnabled) return
    this.#cancelTimer = clock.every(Math.max(1, settings.cleanerBackoffMs), () => void this.run())
  }

  /** Cancels the running pass. No further pass starts. */
  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
    this.#current?.compaction.interrupt()
  }

  /**
   * Compacts all logs that are due. Returns immediately when the cleaner is already running. If compacting a log fails,
   * the error is reported to the logger and does not reject the promise.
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
    const finishedLogs = new Set<PartitionLog>()
    while (!this.#isStopped) {
      const dirtiest = await this.#findDirtiestLog(finishedLogs)
      if (dirtiest === null) return
      // Each log is compacted at most once per run. Otherwise, a log that stays dirty would be compacted
      // forever.
      finishedLogs.add(dirtiest.log)
      this.#current = dirtiest.log
      try {
        await this.#clean(dirtiest.log)
      } finally {
        this.#current = null
      }
    }
  }

  /** Finds the log with the highest dirty ratio. Works in time slices, because there may be thousands. */
  #findDirtiestLog(finishedLogs: ReadonlySet<PartitionLog>): Promise<Candidate | null> {
    const { clock } = this.#options
    const nowMs = clock.nowMs()
    const logs = this.#options.logs()[Symbol.iterator]()
    let dirtiest: Candidate | null = null
    const found = { dirtyPercent: 0, uncleanableCount: 0 }
    const checkLog = (log: PartitionLog) => {
      if (this.#uncleanable.has(log)) found.uncleanableCount += 1
      if (finishedLogs.has(log) || this.#uncleanable.has(log)) return
      const plan = this.#attempt(log, () => log.compaction.plan(nowMs))
      found.dirtyPercent = Math.max(found.dirtyPercent, 100 * (plan?.dirtyRatio ?? 0))
      if (plan === null || !isCompactionDue(plan, log.config)) return
      if (dirtiest === null || plan.dirtyRatio > dirtiest.plan.dirtyRatio) dirtiest = { log, plan }
    }
    return new Promise((resolve) => {
      runInSlices(clock, () => {
        const { value: log } = logs.next()
        if (log === undefined || this.#isStopped) {
          Object.assign(this.statistics, found)
          resolve(this.#isStopped ? null : dirtiest)
          return false
        }
        checkLog(log)
        return true
      })
    })
  }

  async #clean(log: PartitionLog): Promise<void> {
    const { clock, logger, settings, seed, onCleaned } = this.#options
    const startedMs = clock.monotonicMs()
    try {
      const result = await log.compaction.run({
        nowMs: clock.nowMs(),
        offsetMapBytes: settings.cleanerDedupeBufferBytes,
        seed: seed(DIGEST_SEED_BYTES),
        throttle: new CleanerThrottle(clock, settings.cleanerBytesPerSecond),
      })
      if (result === null) return
      this.statistics.cleanSeconds = (clock.monotonicMs() - startedMs) / SECOND_MS
      this.statistics.recopyPercent = (100 * result.bytesAfter) / Math.max(1, result.bytesBefore)
      logger.info('compacted', {
        log: nameOf(log),
        ...result,
        tookMs: Math.round(clock.monotonicMs() - startedMs),
      })
      onCleaned(log)
    } catch (error) {
      this.#logFailure(log, error)
    }
  }

  #attempt<Value>(log: PartitionLog, operation: () => Value): Value | null {
    try {
      return operation()
    } catch (error) {
      this.#logFailure(log, error)
      return null
    }
  }

  /**
   * Marks a corrupt log as uncleanable. Other errors, for example a full disk, can be temporary, so the next run
   * retries.
   */
  #logFailure(log: PartitionLog, error: unknown): void {
    const fields = { log: nameOf(log), reason: describeError(error) }
    const isStorageError = error instanceof KafkaError && error.errorName === 'KAFKA_STORAGE_ERROR'
    if (error instanceof DiskError || isStorageError) {
      this.#options.logger.warn('compaction failed and will be retried', fields)
      return
    }
    if (!(error instanceof KafkaError)) throw error
    this.#uncleanable.add(log)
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
  #startedMs: number
  #nowMs: number
  /** Time at which the pass can continue without exceeding the byte rate. */
  #allowedAtMs: number

  constructor(clock: Clock, bytesPerSecond: number) {
    this.#clock = clock
    this.#bytesPerSecond = bytesPerSecond
    this.#nowMs = clock.monotonicMs()
    this.#startedMs = this.#nowMs
    this.#allowedAtMs = this.#nowMs
  }

  addBytes(sizeBytes: number): void {
    this.#allowedAtMs += (sizeBytes / this.#bytesPerSecond) * SECOND_MS
  }

  mustPause(): boolean {
    this.#nowMs = this.#clock.monotonicMs()
    const isSliceUsedUp = this.#nowMs - this.#startedMs >= CLEANER_SLICE_MS
    return isSliceUsedUp || this.#allowedAtMs - this.#nowMs >= CLEANER_PAUSE_MS
  }

  async pause(): Promise<void> {
    await delay(this.#clock, Math.max(CLEANER_PAUSE_MS, this.#allowedAtMs - this.#nowMs))
    this.#nowMs = this.#clock.monotonicMs()
    this.#startedMs = this.#nowMs
    // Idle time does not earn credit for a later burst.
    this.#allowedAtMs = Math.max(this.#allowedAtMs, this.#nowMs)
  }
}

function nameOf(log: PartitionLog): string {
  return partitionDirectoryName(log.topic, log.partition)
}
