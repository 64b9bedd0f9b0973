import { assert, type Logger } from '../../../base/index.ts'
import { DiskError } from '../../../base/runtime/index.ts'
import type { LogConfig } from '../../config/log-config.ts'
import type { RestoredRecords } from '../restored-records.ts'
import type { Segment } from '../segments/segment.ts'
import {
  type CompactionHost,
  type CompactionResult,
  type CompactionStep,
  compactLog,
} from './compaction-pass.ts'
import { type CompactionPlan, planCompaction } from './compaction-plan.ts'

/** The log state that is needed to plan a compaction pass. */
export interface CompactionState {
  readonly config: LogConfig
  readonly restored: RestoredRecords | undefined
  readonly closedSegments: readonly Segment[]
  readonly logStartOffset: number
  /** The last stable offset, capped at the high watermark. Later records can still be aborted or truncated. */
  readonly stableOffset: number
}

/** The log operations that compaction uses. */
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
export interface CompactionRunOptions {
  readonly nowMs: number
  readonly offsetMapBytes: number
  readonly seed: Uint8Array
  readonly throttle: CompactionThrottle
}

/**
 * Runs the compaction passes of one log, and tracks how far the log is compacted. At most one pass runs at a time.
 * Before any change to the log other than an append, the caller must call `interrupt`, which stops the pass and deletes
 * its unfinished files. This ensures that only one task changes the files of the log.
 */
export class LogCompaction {
  readonly #owner: CompactionOwner
  #cleanedOffset: number
  #currentPass: RunningPass | null = null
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
    return this.#currentPass !== null
  }

  /** Plans the next pass. Returns null when no segment can be compacted. @throws DiskError. */
  plan(nowMs: number): CompactionPlan<Segment> | null {
    return planCompaction({ ...this.#owner.state(), nowMs, cleanedOffset: this.#cleanedOffset })
  }

  /**
   * Runs a pass. Returns null when no segment can be compacted or the pass was interrupted. Rejects with a DiskError,
   * or with KafkaError CORRUPT_MESSAGE or KAFKA_STORAGE_ERROR. After a failure, the segments that are already compacted
   * stay in the log.
   */
  async run(options: CompactionRunOptions): Promise<CompactionResult | null> {
    assert(this.#currentPass === null, 'only one pass can run at a time')
    const pass: RunningPass = { steps: null }
    this.#currentPass = pass
    try {
      const plan = await this.#syncAndPlan(pass, options.nowMs)
      if (plan === null) return null
      const { config, restored } = this.#owner.state()
      pass.steps = compactLog(this.#owner, plan, { ...options, config, restored })
      return await this.#runSteps(pass, pass.steps, options.throttle)
    } catch (error) {
      // If the pass was interrupted, its files are already deleted, so a failed sync no longer matters.
      if (this.#currentPass !== pass) return null
      pass.steps?.return(EMPTY_RESULT)
      throw error
    } finally {
      if (this.#currentPass === pass) this.#currentPass = null
    }
  }

  /**
   * Stops the running pass and deletes its unfinished files. If that fails, the files are deleted at the next startup.
   */
  interrupt(): void {
    const pass = this.#currentPass
    this.#currentPass = null
    // If a step is running, the pass itself has called this method after an error. The pass then deletes its own files.
    if (this.#isStepping) return
    try {
      pass?.steps?.return(EMPTY_RESULT)
    } catch (error) {
      if (!(error instanceof DiskError)) throw error
      this.#owner.logger.warn('failed to delete compaction files', { reason: error.message })
    }
  }

  /** Lowers `cleanedOffset` after the log was truncated to `offset`. */
  truncateTo(offset: number): void {
    this.interrupt()
    this.#cleanedOffset = Math.min(this.#cleanedOffset, offset)
  }

  /**
   * Syncs the log before planning. Compaction must not remove an old record until the newer record with the same key,
   * and its transaction marker, are on disk. Otherwise, both records could be lost in a power failure.
   */
  async #syncAndPlan(pass: RunningPass, nowMs: number): Promise<CompactionPlan<Segment> | null> {
    if (this.plan(nowMs) === null) return null
    const { stableOffset } = this.#owner.state()
    await this.#owner.flush()
    if (this.#currentPass !== pass) return null
    const state = this.#owner.state()
    return planCompaction({
      ...state,
      stableOffset: Math.min(stableOffset, state.stableOffset),
      nowMs,
      cleanedOffset: this.#cleanedOffset,
    })
  }

  async #runSteps(
    pass: RunningPass,
    steps: CompactionSteps,
    throttle: CompactionThrottle,
  ): Promise<CompactionResult | null> {
    for (;;) {
      const step = this.#runNextStep(steps)
      if (step.done === true) {
        this.#cleanedOffset = step.value.endOffset
        return step.value
      }
      if (typeof step.value === 'number') {
        throttle.addBytes(step.value)
        if (throttle.mustPause()) await throttle.pause()
      } else await step.value
      if (this.#currentPass !== pass) return null
    }
  }

  #runNextStep(steps: CompactionSteps): IteratorResult<CompactionStep, CompactionResult> {
    this.#isStepping = true
    try {
      return steps.next()
    } finally {
      this.#isStepping = false
    }
  }
}

type CompactionSteps = Generator<CompactionStep, CompactionResult, void>

/** The running pass. `steps` is null while the pass waits for the initial sync of the log. */
interface RunningPass {
  steps: CompactionSteps | null
}

const EMPTY_RESULT: CompactionResult = {
  endOffset: 0,
  keyCount: 0,
  bytesBefore: 0,
  bytesAfter: 0,
}
