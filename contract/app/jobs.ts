/**
 * A job is a long-running task, such as a scan or an export. Jobs run in the back end and continue when the window
 * closes.
 */
import { z } from 'zod'
import { mutation, stream } from '../define.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

/** The progress of a job. */
export const JobProgress = z.object({
  done: z.number(),
  /** Null when the total is unknown. */
  total: z.number().nullable(),
  /** The unit of `done` and `total`, in the plural, for example `records` or `bytes`. */
  unit: z.string(),
  /** A detail for the user, such as the number of matches. */
  text: z.string().nullable(),
})
export type JobProgress = z.infer<typeof JobProgress>

/** A job that is running or has finished. */
export const Job = z.object({
  id: z.string(),
  connectionId: ConnectionId,
  /** The title starts with a verb, for example `Export orders to orders.csv`. */
  title: z.string(),
  /** Set if the job runs a copy. */
  copyId: z.string().optional(),
  state: z.enum(['running', 'done', 'failed', 'stopped']),
  /** True if the job supports the `jobs.pause` method. */
  canPause: z.boolean(),
  isPaused: z.boolean(),
  startedAtMs: TimestampMs,
  endedAtMs: TimestampMs.nullable(),
  progress: JobProgress.nullable(),
  /** A sentence that describes the result or the error; null while the job runs. */
  result: z.string().nullable(),
})
export type Job = z.infer<typeof Job>

/** The `jobs` service. */
export const jobs = {
  watch: stream({
    doc: 'All running jobs and the last 50 finished jobs, oldest first. Sent again after each change.',
    input: z.object({}),
    item: z.array(Job),
  }),
  cancel: mutation({
    doc: 'Stops a running job and keeps its partial results. Has no effect on a finished job.',
    effect: 'local-setting',
    input: z.object({ id: z.string() }),
    output: z.object({}),
  }),
  pause: mutation({
    doc: 'Pauses or resumes a running job. Has no effect on a finished job.',
    effect: 'local-setting',
    input: z.object({ id: z.string(), isPaused: z.boolean() }),
    output: z.object({}),
  }),
  dismiss: mutation({
    doc: 'Removes a finished job from the list. Its entry in the activity log is kept.',
    effect: 'local-setting',
    input: z.object({ id: z.string() }),
    output: z.object({}),
  }),
} as const
