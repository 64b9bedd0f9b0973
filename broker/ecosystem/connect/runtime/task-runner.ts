/** Keeps one task running: starts it again after a temporary failure, with a growing delay, and remembers why. */

import { backoffMs, delay, type Random } from '../../../base/index.ts'
import { toFailure } from '../tasks/run-job.ts'
import type { JobFailure, JobMessage, Note, TaskCounts, TaskJob } from '../tasks/task-messages.ts'
import { SKIPPED_WARNING } from './kept-warnings.ts'
import { type JobRunner, type SupervisedJob, superviseJob } from './supervise-job.ts'

const FIRST_RESTART_DELAY_MS = 500
/** A task that has run this long was healthy, so its next failure starts with the shortest delay. */
const HEALTHY_RUN_MS = 120_000
const MAX_LOG_ENTRIES = 100
const MAX_WARNINGS = 50

/** One line of the history of a task. */
export interface TaskLogEntry {
  readonly timeMs: number
  readonly text: string
}

interface TaskRunnerOptions extends JobRunner {
  /** Reads the secrets and offsets anew for each start. */
  readonly prepare: () => Promise<Omit<TaskJob, 'notes'>>
  readonly readNotes: () => Note[]
  readonly onNote: (note: Note) => void
  readonly onRepaired: (ending: string) => void
  /** Ends an open transaction of the task, which would block the readers of its topics. */
  readonly cleanUp: () => Promise<void>
  readonly random: Random
  readonly retryTimeoutMs: number
  readonly maxDelayMs: number
  readonly isLogged: (level: 'ERROR' | 'INFO') => boolean
  readonly onStateChange: () => void
  readonly onLog: (level: 'ERROR' | 'INFO', text: string) => void
  readonly onCounts: (added: Pick<TaskCounts, 'writtenCount' | 'skippedCount'>) => void
  readonly onWarning: (text: string) => Promise<void>
  readonly onTopic: (topic: string) => void
}

/** A task from its start until `stop`. */
export class TaskRunner {
  state: 'RUNNING' | 'RESTARTING' | 'FAILED' = 'RUNNING'
  /** Null while the task runs. */
  failure: JobFailure | null = null
  /** Of the current or last run. */
  counts: TaskCounts | null = null
  recordsPerSec = 0
  restartCount = 0
  readonly log: TaskLogEntry[] = []
  /** Distinct, oldest first. They outlast automatic restarts, because what was left out stays missing. */
  warnings: string[] = []
  readonly #options: TaskRunnerOptions
  readonly #stop = new AbortController()
  readonly #whenStopped = new Promise<null>((resolve) =>
    this.#stop.signal.addEventListener('abort', () => resolve(null)),
  )
  readonly #loop: Promise<void>
  #countedAtMs = 0
  #job: SupervisedJob | null = null

  constructor(options: TaskRunnerOptions) {
    this.#options = options
    this.#loop = this.#run()
  }

  /** Resolves when the task has committed its offsets, or was killed. */
  stop(): Promise<void> {
    this.#stop.abort()
    return this.#loop
  }

  /** Tells a running task about a note that is already stored. */
  note(note: Note): void {
    this.#job?.note(note)
  }

  async #run(): Promise<void> {
    const { clock, random, retryTimeoutMs, maxDelayMs } = this.#options
    const { signal } = this.#stop
    const backoff = { firstMs: FIRST_RESTART_DELAY_MS, maxMs: maxDelayMs }
    let failingSinceMs = 0
    for (let failureCount = 0; !signal.aborted; this.restartCount += 1) {
      const startedAtMs = clock.monotonicMs()
      const failure = await this.#runOnce().catch((error: unknown) => toFailure(error, []))
      this.recordsPerSec = 0
      if (failure === null) return
      this.#addLogEntry('ERROR', failure.message)
      await this.#options.cleanUp().catch(() => null) // the next start, or the transaction's timeout, does it too
      if (signal.aborted) return
      const nowMs = clock.monotonicMs()
      if (failureCount === 0 || nowMs - startedAtMs > HEALTHY_RUN_MS)
        [failureCount, failingSinceMs] = [0, nowMs]
      const canRetry = failure.isRetriable && (retryTimeoutMs < 0 || nowMs - failingSinceMs < retryTimeoutMs)
      this.#setState(canRetry ? 'RESTARTING' : 'FAILED', failure)
      if (!canRetry) return
      await delay(clock, backoffMs(backoff, failureCount, random), signal).catch(() => null) // the loop ends
      failureCount += 1
    }
  }

  async #runOnce(): Promise<JobFailure | null> {
    const { signal } = this.#stop
    const taskJob = await Promise.race([this.#options.prepare(), this.#whenStopped])
    if (taskJob === null || signal.aborted) return null
    this.counts = null
    const job = superviseJob({ ...taskJob, notes: this.#options.readNotes() }, this.#options, (message) =>
      this.#handleMessage(message),
    )
    this.#job = job
    const stop = () => job.stop()
    signal.addEventListener('abort', stop)
    const { failure } = await job.outcome
    this.#job = null
    signal.removeEventListener('abort', stop)
    await this.#keepSkips()
    return failure
  }

  async #keepSkips(): Promise<void> {
    if ((this.counts?.skippedCount ?? 0) > 0) await this.#options.onWarning(SKIPPED_WARNING)
  }

  #handleMessage(message: JobMessage): void {
    if (message.type === 'topic') this.#options.onTopic(message.topic)
    if (message.type === 'log') this.#addLogEntry('INFO', message.text)
    if (message.type === 'warning') this.#addWarning(message.text)
    if (message.type === 'note') this.#options.onNote(message.note)
    if (message.type === 'repaired') {
      this.warnings = this.warnings.filter((text) => !text.endsWith(message.ending))
      this.#options.onRepaired(message.ending)
    }
    if (message.type !== 'alive') return
    const nowMs = this.#options.clock.monotonicMs()
    if (this.counts !== null) {
      this.recordsPerSec =
        ((message.counts.writtenCount - this.counts.writtenCount) * 1_000) /
        Math.max(1, nowMs - this.#countedAtMs)
    }
    // A start that fails at once sends one message, so the state does not flicker while a server is down.
    if (this.state === 'RESTARTING' && (this.counts !== null || message.counts.writtenCount > 0))
      this.#setState('RUNNING', null)
    this.#options.onCounts({
      writtenCount: message.counts.writtenCount - (this.counts?.writtenCount ?? 0),
      skippedCount: message.counts.skippedCount - (this.counts?.skippedCount ?? 0),
    })
    this.counts = message.counts
    this.#countedAtMs = nowMs
  }

  #addWarning(text: string): void {
    if (this.warnings.includes(text)) return
    this.#addLogEntry('ERROR', text)
    void this.#options.onWarning(text)
    if (this.warnings.length < MAX_WARNINGS) this.warnings.push(text)
    else this.warnings[MAX_WARNINGS] = 'The log of the task has more warnings.'
  }

  #setState(state: TaskRunner['state'], failure: JobFailure | null): void {
    this.state = state
    this.failure = failure
    this.#options.onStateChange()
  }

  #addLogEntry(level: 'ERROR' | 'INFO', text: string): void {
    if (!this.#options.isLogged(level)) return
    this.#options.onLog(level, text)
    this.log.push({ timeMs: this.#options.clock.nowMs(), text })
    if (this.log.length > MAX_LOG_ENTRIES) this.log.shift()
  }
}
