/** The life of one copy: it starts runs in the worker thread, retries after outages, and reports to the job list. */

import { backoffMs, ChangeNotifier, type Clock, describeError, type Logger } from '#broker/base'
import { asSentence, plural } from '#broker/data'
import { MAX_OUTAGE_MS, systemRandom } from '#broker/system'
import { listMessages } from '#contract/caveat'
import { AppError, type Choice, listChoices } from '#contract/errors'
import { type Copy, type CopyProgress, CopyRemedy, type CopyState, FileSource } from '#contract/kafka/copy'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import { applyWriteChoice } from '#logic/copies/apply-choice'
import {
  checkpointPath,
  createFirstCheckpoint,
  type PlanCall,
  type workerContract,
} from '../../engines/copy/index.ts'
import type { JobContext, JobRunner } from '../../runtime/job-runner.ts'
import type { ServiceThread } from '../../runtime/service-thread.ts'
import type { CopyStore, StoredCopy } from './copy-store.ts'

const BACKOFF = { firstMs: 500, maxMs: 10_000 }
/** Time that a run has to commit after a pause, and to complete its target after a cancel. */
const STOP_TIMEOUT_MS = 5_000

export interface CopyJobOptions {
  readonly thread: ServiceThread<typeof workerContract>
  readonly store: CopyStore
  readonly jobs: JobRunner
  readonly clock: Clock
  readonly logger: Logger
  /** @throws AppError if a connection is gone, not running or read-only. */
  readonly createCall: (copy: StoredCopy) => PlanCall
  readonly onChange: () => void
}

export class CopyJob {
  stored: StoredCopy
  readonly #options: CopyJobOptions
  readonly #wakeUp = new ChangeNotifier()
  #progress: CopyProgress
  #remedy: Copy['remedy']
  #choices: readonly Choice[] = []
  #wish: 'run' | 'pause' | 'cancel' | 'close' = 'run'
  #job: { readonly id: string; whenEnded: Promise<unknown> } | null = null
  #stopRun: (() => void) | null = null

  constructor(stored: StoredCopy, options: CopyJobOptions) {
    this.#options = options
    this.stored = stored
    this.#progress = (
      options.store.checkpoints(stored.id).value?.committed ?? createFirstCheckpoint([])
    ).progress
  }

  get view(): Copy {
    const { id, title, startedAtMs, message } = this.stored
    return {
      id,
      title,
      startedAtMs,
      message,
      state: this.isInterrupted ? 'paused' : this.stored.state,
      ...(this.#remedy && { remedy: this.#remedy }),
      ...(this.stored.state === 'failed' && this.#choices.length > 0 && { choices: this.#choices }),
      progress: this.#progress,
    }
  }

  /** True if the copy was running when its process ended, and nothing has resumed it yet. */
  get isInterrupted(): boolean {
    return this.#job === null && (this.stored.state === 'running' || this.stored.state === 'waiting')
  }

  get isFinished(): boolean {
    return this.stored.state === 'done' || this.stored.state === 'cancelled'
  }

  /** Starts, pauses, resumes or cancels the copy. @throws AppError if too many jobs are running, or another process runs it. */
  steer(wish: 'run' | 'pause' | 'cancel', spec?: StoredCopy['spec']): void {
    if (this.isFinished || this.#wish === 'close' || (this.#wish === 'cancel' && this.#job !== null)) return
    if (this.#job === null && !this.#startJob()) return
    this.#wish = wish
    if (spec !== undefined) this.#save({ spec })
    if (wish === 'run' && this.stored.state !== 'waiting') this.#setState('running', null)
    if (wish !== 'run') this.#stopRun?.()
    this.#wakeUp.notify()
  }

  /** Keeps the app from continuing the copy by itself. */
  markAsFromCommand(): void {
    if (!this.stored.isFromCommand) this.#save({ isFromCommand: true })
  }

  async adjust({
    speed,
    maxSkipped,
    choice,
  }: { [Name in 'speed' | 'maxSkipped']?: StoredCopy['spec'][Name] | undefined } & {
    readonly choice?: Choice | undefined
  }): Promise<void> {
    const { spec, id } = this.stored
    const chosen = this.#choices.find(
      ({ option, value }) => option === choice?.option && value === choice.value,
    )
    const change =
      chosen?.option === 'apostrophes'
        ? { source: FileSource.parse({ ...spec.source, apostrophes: chosen.value }) }
        : chosen && applyWriteChoice(spec, chosen)
    this.#save({
      spec: { ...spec, ...change, speed: speed ?? spec.speed, maxSkipped: maxSkipped ?? spec.maxSkipped },
    })
    // The original timing needs a run that merges the partitions.
    if (speed?.type === 'recorded' && spec.speed.type !== 'recorded') this.#stopRun?.()
    else if (speed !== undefined && this.#stopRun !== null)
      await (await this.#options.thread.client()).copier.steer({ id, speed })
  }

  /** Commits what is written, and leaves the state as it is, so that the copy continues after the next start. */
  async close(): Promise<void> {
    if (this.#wish !== 'cancel') this.#wish = 'close'
    this.#stopRun?.()
    this.#wakeUp.notify()
    await this.#job?.whenEnded
  }

  /** Returns false if another process has finished the copy. */
  #startJob(): boolean {
    const { store, jobs, onChange } = this.#options
    const { stored, release } = store.lock(this.stored.id)
    try {
      this.stored = stored ?? this.stored
      this.#progress = store.checkpoints(this.stored.id).value?.committed.progress ?? this.#progress
      if (this.isFinished) return false
      const { source, target } = this.stored.spec
      const { id } = jobs.start({
        connectionId:
          [target, source].find((end) => end.type === 'topic')?.connectionId ?? LOCAL_CONNECTION_ID,
        title: this.stored.title,
        copyId: this.stored.id,
        setPaused: (isPaused) => this.steer(isPaused ? 'pause' : 'run'),
        run: (context) => {
          const result = this.#supervise(context, release)
          if (this.#job !== null) this.#job.whenEnded = result.catch(() => {}) // the job list reports the error
          return result
        },
      })
      this.#job = { id, whenEnded: Promise.resolve() }
      return true
    } finally {
      if (this.#job === null) release()
      onChange()
    }
  }

  async #supervise(context: JobContext, releaseLock: () => void): Promise<string> {
    const { clock, jobs } = this.#options
    context.signal.addEventListener('abort', () => this.steer('cancel'), { once: true })
    let outage = { sinceMs: 0, readCount: -1, retryCount: 0 }
    try {
      while (this.#wish === 'run' || this.#wish === 'pause') {
        if (this.#wish === 'pause') {
          outage.readCount = -1
          this.#setState('paused', null)
          this.#report(context)
          await this.#wakeUp.wait(clock, Number.POSITIVE_INFINITY)
          continue
        }
        try {
          if (await this.#run(context, false)) return this.#end('done', this.#describeResult())
        } catch (error) {
          const readCount = this.#progress.counts.read
          if (outage.readCount !== readCount)
            outage = { sinceMs: clock.monotonicMs(), readCount, retryCount: 0 }
          const reason = asSentence(describeError(error))
          this.#remedy = CopyRemedy.safeParse(error instanceof AppError && error.detail['remedy']).data
          this.#choices = listChoices(error)
          if (!isTemporary(error) || clock.monotonicMs() - outage.sinceMs > MAX_OUTAGE_MS) {
            // The page and the command show the counts beside the message. The job list does not.
            this.#end('failed', `${reason}${this.#describeArrivals()}`)
            throw new AppError('broker-error', `${reason} ${this.#describeCounts()}`, { cause: error })
          }
          this.#setState('waiting', reason)
          this.#report(context)
          if (this.#wish === 'run')
            await this.#wakeUp.wait(clock, backoffMs(BACKOFF, outage.retryCount, systemRandom))
          outage.retryCount += 1
        }
      }
      if (this.#job !== null) jobs.cancel(this.#job.id) // the job list then shows it as stopped
      if (this.#wish === 'cancel') return this.#end('cancelled', await this.#cancel(context))
      return `Interrupted. ${this.#describeCounts()} The copy can continue.`
    } finally {
      this.#job = null
      releaseLock()
    }
  }

  /** Returns true if the copy is complete, and false if it was stopped. */
  async #run(context: JobContext, isCancelled: boolean): Promise<boolean> {
    const { thread, store, clock, createCall } = this.#options
    const { id, decisions, spec } = this.stored
    const call = {
      ...createCall(this.stored),
      id,
      decisions,
      isCancelled,
      checkpointFile: checkpointPath(store.folder, id),
    }
    const aborter = new AbortController()
    const { signal } = aborter
    const cancelTimers: (() => void)[] = []
    const abortSoon = () => cancelTimers.push(clock.after(STOP_TIMEOUT_MS, () => aborter.abort()))
    if (isCancelled && spec.target.type === 'topic') abortSoon()
    const stop = () => {
      abortSoon()
      thread
        .client()
        .then(({ copier }) => copier.steer({ id, speed: null }))
        .catch(() => aborter.abort())
    }
    this.#stopRun = isCancelled ? null : stop
    let isComplete = false
    try {
      for await (const event of thread.stream({ signal }, ({ copier }) => copier.run(call, { signal }))) {
        if (!isCancelled && this.#wish !== 'run') stop() // the first stop may have arrived before the run
        if (this.stored.state === 'waiting' && event.progress.counts.read > this.#progress.counts.read)
          this.#setState('running', null)
        isComplete = event.isComplete
        this.#progress = event.progress
        this.#report(context)
      }
      return isComplete && !signal.aborted
    } finally {
      this.#stopRun = null
      for (const cancelTimer of cancelTimers) cancelTimer()
    }
  }

  /** A last run completes the file, or ends an open transaction. */
  async #cancel(context: JobContext): Promise<string> {
    const problem = await this.#run(context, true).then(
      () => '',
      (error: unknown) => ` ${asSentence(describeError(error))}`,
    )
    const { target } = this.stored.spec
    const place =
      target.type === 'file'
        ? `The records exported so far are in ${target.path}.`
        : `The written records stay in ${target.topic}.`
    return `Stopped. ${this.#describeCounts()}${problem || ` ${place}`}`
  }

  #describeCounts(): string {
    const { read, written, filtered, skipped } = this.#progress.counts
    return `${formatCount(read)} read: ${formatCount(written)} written, ${formatCount(filtered)} filtered out, ${formatCount(skipped)} skipped.${this.#describeArrivals()}`
  }

  #describeArrivals(): string {
    const { arrivedIds, committed } = this.#options.store.checkpoints(this.stored.id).value ?? {}
    if (arrivedIds === undefined || committed?.isComplete) return ''
    return arrivedIds.length === 0
      ? ' Further records can have arrived.'
      : ` At least ${plural(arrivedIds.length, 'further record')} arrived.`
  }

  #describeResult(): string {
    const { counts, caveats } = this.#progress
    const { target } = this.stored.spec
    const result = `${formatCount(counts.written)} ${counts.written === 1 ? 'record' : 'records'} written to ${target.type === 'file' ? target.path : target.topic}.`
    return [
      result,
      ...(counts.read > counts.written ? [this.#describeCounts()] : []),
      ...listMessages(caveats),
    ].join(' ')
  }

  #end(state: CopyState, message: string): string {
    this.#setState(state, message)
    return message
  }

  #report({ report }: JobContext): void {
    const { counts, fraction } = this.#progress
    const { state, message } = this.stored
    const total = fraction > 0 ? Math.round(counts.read / fraction) : null
    report({ done: counts.read, total, unit: 'records', text: message, isPaused: state === 'paused' })
    this.#options.onChange()
  }

  #setState(state: CopyState, message: string | null): void {
    if (state !== this.stored.state || message !== this.stored.message) this.#save({ state, message })
    this.#options.onChange()
  }

  #save(change: Partial<StoredCopy>): void {
    this.stored = { ...this.stored, ...change }
    try {
      this.#options.store.save(this.stored)
    } catch (error) {
      // The position is in another file, so the copy can still continue correctly after a restart.
      this.#options.logger.warn('could not save the state of a copy', { error: describeError(error) })
    }
  }
}

/** A transaction that times out or loses its coordinator fences its producer. The next run gets a new one. */
const RECOVERABLE_ERRORS =
  /^(PRODUCER_FENCED|INVALID_PRODUCER_(EPOCH|ID_MAPPING)|TRANSACTION_ABORTABLE|INVALID_TXN_STATE|OUT_OF_ORDER_SEQUENCE_NUMBER|UNKNOWN_PRODUCER_ID|BROKER_NOT_AVAILABLE)$/

function isTemporary(error: unknown): boolean {
  if (!(error instanceof AppError)) return false
  return (
    error.isRetriable ||
    error.code === 'disconnected' ||
    RECOVERABLE_ERRORS.test(String(error.detail['kafkaError']))
  )
}

function formatCount(count: number): string {
  return count.toLocaleString('en')
}
