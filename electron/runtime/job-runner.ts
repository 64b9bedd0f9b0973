/**
 * Defines `JobRunner`, which starts jobs. A job is a long-running task in the back end that reports its progress. The
 * jobs service implements this interface.
 */
import type { ConnectionId } from '#contract/values'

export interface JobContext {
  /** Aborted when the user stops the job or the app closes. */
  readonly signal: AbortSignal
  /** Reports the progress. This function is cheap enough to call for every record. */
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
  /**
   * The title of the job, for example `Export orders to orders.csv`. It must start with a verb, because the activity
   * log shows the first word as the action.
   */
  readonly title: string
  readonly copyId?: string
  /**
   * Runs the job and returns a sentence that describes the result. If `signal` is aborted, the function can return a
   * partial result.
   */
  readonly run: (context: JobContext) => Promise<string>
  /**
   * Pauses or resumes the job. The job must then report its new state through `isPaused` in `report`. Omit this
   * function if the job cannot be paused.
   */
  readonly setPaused?: (isPaused: boolean) => void
  /** True if the job writes its own entry to the activity log when it succeeds. */
  readonly logsItself?: boolean
}

export interface JobRunner {
  /** Starts a job. @throws AppError with code `invalid-input` if too many jobs are running. */
  start(spec: JobSpec): { readonly id: string }
  /** Stops a job. Does nothing if the job has finished. */
  cancel(id: string): void
}
