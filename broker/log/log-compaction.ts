import { assert } from '../base/assert.ts'
import { DiskError } from '../base/disk.ts'
import type { LogConfig } from '../base/log-config.ts'
import type { Logger } from '../base/logger.ts'
import {
  type CompactionHost,
  type CompactionResult,
  type CompactionStep,
  compactLog,
} from './compaction-pass.ts'
import { type CompactionPlan, planCompaction } from './compaction-plan.ts'
import type { Segment } from './segment.ts'

/** The state of a log from which compaction is planned. */
export interface CompactionState {
  readonly config: LogConfig
  readonly closedSegments: readonly Segment[]
  readonly logStartOffset: number
  /** The last stable offset, but at most the high watermark. Later records can still be aborted or truncated. */
  readonly stableOffset: number
}

/** The functions of a log that compaction uses. */
export interface CompactionOwner extends CompactionHost {
  readonly logger: Logger
  state(): CompactionState
  /** Syncs all records that were appended before the call. */
  flush(): Promise<void>
}

/** Limits how long a pass runs before it pauses. */
export interface CompactionThrottle {
  /** Called with the number of bytes read and written. */
  addBytes(sizeBytes: number): void
  mustPause(): boolean
  pause(): Promise<void>
}

/** Options of one compaction pass. */
export interface RunOptions {
  readonly nowMs: number
  readonly offsetMapBytes: number
  readonly seed: Uint8Array
  readonly throttle: CompactionThrottle
}

/**
 * The compaction state of one log, and the running pass. At most one pass runs at a time. Except for appends,
 * every change of the log must first call `interrupt`, which stops the pass and deletes its unfinished files.
 * This ensures that only one task changes the files of the log.
 */
export class LogCompaction {
  readonly #owner: CompactionOwner
  #cleanedOffset: number
  #run: CompactionRun | null = null
  #isStepping = false

  constructor(owner: CompactionOwner, cleanedOffset: number) {
    this.#owner = owner
    this.#cleanedOffset = cleanedOffset
  }

  /** All records below this offset are compacted. Stored in `cleaner-offset-checkpoint`. */
  get cleanedOffset(): number {
    return this.#cleanedOffset
  }

  get isRunning(): boolean {
    return this.#run !== null
  }

  /** Plans the next pass. Returns null when no segment can be compacted. @throws DiskError. */
  plan(nowMs: number): CompactionPlan<Segment> | null {
    return planCompaction({ ...this.#owner.state(), nowMs, cleanedOffset: this.#cleanedOffset })
  }

  /**
   * Runs a pass. Returns null when no segment can be compacted or the pass was interrupted. Rejects with
   * KafkaError CORRUPT_MESSAGE, KAFKA_STORAGE_ERROR or DiskError; segments that were already replaced stay in
   * place.
   */
  async run(options: RunOptions): Promise<CompactionResult | null> {
    assert(this.#run === null, 'one pass runs at a time')
    const run: CompactionRun = { work: null }
    this.#run = run
    try {
      const plan = await this.#syncAndPlan(run, options.nowMs)
      if (plan === null) return null
      run.work = compactLog(this.#owner, plan, { ...options, config: this.#owner.state().config })
      return await this.#runSteps(run, run.work, options.throttle)
    } catch (error) {
      // If the pass was interrupted, its files are already deleted, so a failed sync no longer matters.
      if (this.#run !== run) return null
      run.work?.return(EMPTY_RESULT)
      throw error
    } finally {
      if (this.#run === run) this.#run = null
    }
  }

  /**
   * Stops the running pass and deletes its unfinished files. If that fails, the files are deleted at the next startup.
   */
  interrupt(): void {
    const run = this.#run
    this.#run = null
    // Re-entrant call: the pass itself has called this method after an error, and cleans up on its own.
    if (this.#isStepping) return
    try {
      run?.work?.return(EMPTY_RESULT)
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      this.#owner.logger.warn('failed to delete compaction files', { reason: error.message })
    }
  }

  /** Lowers the compacted offset after the log was truncated to `offset`. */
  truncateTo(offset: number): void {
    this.interrupt()
    this.#cleanedOffset = Math.min(this.#cleanedOffset, offset)
  }

  /**
   * Syncs the log before planning. A record may supersede earlier records only after it and its transaction marker are
   * on disk. Otherwise, a power failure could delete both the old and the new record.
   */
  async #syncAndPlan(run: CompactionRun, nowMs: number): Promise<CompactionPlan<Segment> | null> {
    if (this.plan(nowMs) === null) return null
    const { stableOffset } = this.#owner.state()
    await this.#owner.flush()
    if (this.#run !== run) return null
    const state = this.#owner.state()
    return planCompaction({
      ...state,
      stableOffset: Math.min(stableOffset, state.stableOffset),
      nowMs,
      cleanedOffset: this.#cleanedOffset,
    })
  }

  async #runSteps(
    run: CompactionRun,
    work: CompactionSteps,
    throttle: CompactionThrottle,
  ): Promise<CompactionResult | null> {
    for (;;) {
      const step = this.#step(work)
      if (step.done === true) {
        this.#cleanedOffset = step.value.endOffset
        return step.value
      }
      if (typeof step.value === 'number') {
        throttle.addBytes(step.value)
        if (throttle.mustPause()) await throttle.pause()
      } else await step.value
      if (this.#run !== run) return null
    }
  }

  #step(work: CompactionSteps): IteratorResult<CompactionStep, CompactionResult> {
    this.#isStepping = true
    try {
      return work.next()
    } finally {
      this.#isStepping = false
    }
  }
}

type CompactionSteps = Generator<CompactionStep, CompactionResult, void>

/** The running pass. `work` is null while the pass waits for a sync. */
interface CompactionRun {
  work: CompactionSteps | null
}

const EMPTY_RESULT: CompactionResult = { endOffset: 0, keys: 0, bytesRead: 0, bytesBefore: 0, bytesAfter: 0 }
