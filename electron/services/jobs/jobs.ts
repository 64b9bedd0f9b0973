/** Runs jobs (long-running tasks), reports their progress, and writes each finished job to the activity log. */
import { randomUUID } from 'node:crypto'
import { type Clock, describeError } from '#broker/base'
import { asSentence } from '#broker/data'
import { Listeners } from '#broker/model'
import type { AppServices } from '#contract'
import type { Job, JobProgress } from '#contract/app/jobs'
import { AppError } from '#contract/errors'
import type { RecordActivity } from '../../engines/cluster/index.ts'
import type { JobContext, JobRunner, JobSpec } from '../../runtime/job-runner.ts'
import { watchValue } from '../../runtime/watch.ts'

/** Maximum number of running jobs. */
export const MAX_RUNNING_JOBS = 20

/** Maximum number of finished jobs that stay in the job list. The activity log contains all jobs. */
export const MAX_FINISHED_JOBS = 50

/** Minimum time between two progress reports to the UI. */
const REPORT_INTERVAL_MS = 100

interface RunningJob extends Pick<JobSpec, 'setPaused' | 'logsItself'> {
  readonly abortController: AbortController
  readonly whenEnded: Promise<void>
}

export class JobManager implements JobRunner {
  readonly #clock: Clock
  readonly #recordActivity: RecordActivity
  readonly #jobs = new Map<string, Job>()
  readonly #runningJobs = new Map<string, RunningJob>()
  readonly #listeners = new Listeners()
  #cancelScheduledReport: (() => void) | null = null

  constructor(options: { readonly clock: Clock; readonly recordActivity: RecordActivity }) {
    this.#clock = options.clock
    this.#recordActivity = options.recordActivity
  }

  get service(): AppServices['jobs'] {
    return {
      watch: (_input, { signal }) => watchValue(() => [...this.#jobs.values()], this.#listeners.add, signal),
      cancel: async ({ id }) => {
        this.#requireJob(id)
        this.cancel(id)
        return {}
      },
      pause: async ({ id, isPaused }) => {
        const { canPause } = this.#requireJob(id)
        if (!canPause) throw new AppError('unsupported', 'This job cannot be paused.')
        this.#runningJobs.get(id)?.setPaused?.(isPaused)
        return {}
      },
      dismiss: async ({ id }) => {
        if (this.#requireJob(id).state === 'running')
          throw new AppError('invalid-input', 'Stop the job first.')
        this.#jobs.delete(id)
        this.#notifyListeners()
        return {}
      },
    }
  }

  /** Starts a job. @throws AppError with code `invalid-input` if too many jobs are running. */
  start(spec: JobSpec): { readonly id: string } {
    if (this.#runningJobs.size >= MAX_RUNNING_JOBS)
      throw new AppError(
        'invalid-input',
        `At most ${MAX_RUNNING_JOBS} jobs can run at the same time. Stop a job first.`,
      )
    const id = randomUUID()
    const abortController = new AbortController()
    const { connectionId, title, setPaused } = spec
    this.#jobs.set(id, {
      id,
      connectionId,
      title,
      ...(spec.copyId === undefined ? {} : { copyId: spec.copyId }),
      state: 'running',
      canPause: setPaused !== undefined,
      isPaused: false,
      startedAtMs: this.#clock.nowMs(),
      endedAtMs: null,
      progress: null,
      result: null,
    })
    this.#runningJobs.set(id, {
      abortController,
      logsItself: spec.logsItself ?? false,
      whenEnded: this.#run(id, spec, abortController.signal),
      ...(setPaused === undefined ? {} : { setPaused }),
    })
    this.#notifyListeners()
    return { id }
  }

  /** Stops a job. Does nothing if the job has finished. */
  cancel(id: string): void {
    this.#runningJobs.get(id)?.abortController.abort(new AppError('cancelled', 'The job was stopped.'))
  }

  listRunning(): Job[] {
    return [...this.#jobs.values()].filter(({ state }) => state === 'running')
  }

  isRunning(id: string): boolean {
    return this.#runningJobs.has(id)
  }

  /** Stops all jobs and waits until they have finished. */
  async dispose(): Promise<void> {
    this.#cancelScheduledReport?.()
    const runningJobs = [...this.#runningJobs.values()]
    for (const { abortController } of runningJobs)
      abortController.abort(new AppError('cancelled', 'Loupe is closing.'))
    await Promise.all(runningJobs.map(({ whenEnded }) => whenEnded)) // waits for at most `MAX_RUNNING_JOBS` jobs
  }

  async #run(id: string, { run }: JobSpec, signal: AbortSignal): Promise<void> {
    await Promise.resolve() // yield once, so that `start` registers the job before the job runs
    try {
      signal.throwIfAborted()
      const result = await run({ signal, report: (progress) => this.#report(id, progress) })
      this.#finishJob(id, signal.aborted ? 'stopped' : 'done', result)
    } catch (error) {
      const isUnknown = error instanceof AppError && error.code === 'outcome-unknown'
      if (signal.aborted && !isUnknown) this.#finishJob(id, 'stopped', 'Stopped.')
      else this.#finishJob(id, 'failed', asSentence(describeError(error)))
    }
  }

  #report(id: string, report: Parameters<JobContext['report']>[0]): void {
    const { done, total = null, unit, text = null, isPaused = false } = report
    const progress: JobProgress = { done, total, unit, text }
    const job = this.#jobs.get(id)
    if (job?.state !== 'running') return
    this.#jobs.set(id, { ...job, progress, isPaused })
    this.#cancelScheduledReport ??= this.#clock.after(REPORT_INTERVAL_MS, () => this.#notifyListeners())
  }

  #finishJob(id: string, state: 'done' | 'failed' | 'stopped', result: string): void {
    const job = this.#requireJob(id)
    const isLogged = state === 'done' && this.#runningJobs.get(id)?.logsItself === true
    this.#runningJobs.delete(id)
    this.#jobs.set(id, { ...job, state, isPaused: false, result, endedAtMs: this.#clock.nowMs() })
    const finishedJobs = [...this.#jobs.values()].filter((candidate) => candidate.state !== 'running')
    for (const oldJob of finishedJobs.slice(0, -MAX_FINISHED_JOBS)) this.#jobs.delete(oldJob.id)
    this.#notifyListeners()
    if (isLogged) return
    const [action = '', ...objectWords] = (state === 'stopped' ? `Stop ${job.title}` : job.title).split(' ')
    this.#recordActivity({
      kind: 'job',
      connectionId: job.connectionId,
      action,
      objectName: objectWords.join(' '),
      before: null,
      after: state === 'failed' ? null : result,
      error: state === 'failed' ? result : null,
      command: null,
    })
  }

  #requireJob(id: string): Job {
    const job = this.#jobs.get(id)
    if (job === undefined) throw new AppError('not-found', 'This job no longer exists.')
    return job
  }

  #notifyListeners(): void {
    this.#cancelScheduledReport?.()
    this.#cancelScheduledReport = null
    this.#listeners.emit()
  }
}
