/** Jobs: long tasks such as scans and exports, which run in the back end and continue when the window closes. */
import { z } from 'zod'
import { mutation, stream } from './define.ts'
import { ConnectionId, TimestampMs } from './values.ts'

/** The progress of a job. */
export const JobProgress = z.object({
  done: z.number(),
  /** Null when unknown. */
  total: z.number().nullable(),
  /** The unit of `done` and `total`, in the plural: `records`, `bytes`. */
  unit: z.string(),
  /** A detail for the user, such as the number of matches. */
  text: z.string().nullable(),
})
export type JobProgress = z.infer<typeof JobProgress>

/** A running or ended job. */
export const Job = z.object({
  id: z.string(),
  connectionId: ConnectionId,
  /** Starts with a verb: `Export orders to orders.csv`. */
  title: z.string(),
  state: z.enum(['running', 'done', 'failed', 'stopped']),
  /** Whether `pause` has an effect. */
  canPause: z.boolean(),
  isPaused: z.boolean(),
  startedAtMs: TimestampMs,
  endedAtMs: TimestampMs.nullable(),
  progress: JobProgress.nullable(),
  /** The result or the error as a sentence; null while the job runs. */
  result: z.string().nullable(),
})
export type Job = z.infer<typeof Job>

/** The `jobs` service. */
export const jobs = {
  watch: stream({
    doc: 'All running jobs and the last 50 ended jobs, oldest first. Sent again after each change.',
    input: z.object({}),
    item: z.array(Job),
    errors: [],
  }),
  cancel: mutation({
    doc: 'Stops a running job. Its partial results are kept. Has no effect on an ended job.',
    input: z.object({ id: z.string() }),
    output: z.object({}),
    errors: ['not-found'],
  }),
  pause: mutation({
    doc: 'Pauses or resumes a running job. Has no effect on an ended job.',
    input: z.object({ id: z.string(), isPaused: z.boolean() }),
    output: z.object({}),
    errors: ['not-found', 'unsupported'],
  }),
  dismiss: mutation({
    doc: 'Removes an ended job from the list. Its entry in the activity log is kept.',
    input: z.object({ id: z.string() }),
    output: z.object({}),
    errors: ['not-found', 'invalid-input'],
  }),
} as const
