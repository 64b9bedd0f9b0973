/** Starts jobs: long tasks that run in the back end, with progress. The jobs service implements it. */
import type { ConnectionId } from '#contract/values'

export interface JobContext {
  /** Aborted when the user stops the job or the app closes. */
  readonly signal: AbortSignal
  /** Reports the progress. It is fast enough to be called for every record. */
  readonly report: (progress: {
    readonly done: number
    readonly total?: number | null
    readonly unit: string
    readonly text?: string | null
    readonly isPaused?: boolean
  }) => void
}

export interface JobSpec {
  readonly connectionId: ConnectionId
  /** Must start with a verb, which the activity log shows as the action: `Export orders to orders.csv`. */
  readonly title: string
  /** Returns the result as a sentence. After `signal` aborts, it may return a partial result. */
  readonly run: (context: JobContext) => Promise<string>
  /** Pauses or resumes the job, which then reports `isPaused`. Omit it if the job cannot be paused. */
  readonly setPaused?: (isPaused: boolean) => void
}

export interface JobRunner {
  /** Starts a job. @throws AppError invalid-input when too many jobs run. */
  start(spec: JobSpec): { readonly id: string }
  /** Stops a job. Does nothing if the job has finished. */
  cancel(id: string): void
}
