/**
 * Experiments of the failure lab. An experiment writes numbered records through a fault, once for each load, and counts
 * what the log contains afterwards. Each run has a temporary cluster of three brokers in three racks.
 */
import { z } from 'zod'
import { mutation, stream } from '../define.ts'
import { TimestampMs } from '../values.ts'

/** Maximum number of stored reports. The oldest is deleted first. */
export const MAX_REPORTS = 20

/** The length of one step of a run's timeline. */
export const TIMELINE_STEP_MS = 250

const between = (min: number, max: number) => z.int(`Enter ${min} to ${max}.`).min(min).max(max)

/** The settings of the producer and the topic. */
export const Load = z
  .object({ acks: z.enum(['0', '1', 'all']), isIdempotent: z.boolean(), minInSyncReplicas: between(1, 3) })
  .refine(({ acks, isIdempotent }) => acks === 'all' || !isIdempotent, 'Idempotence needs acks=all.')
export type Load = z.infer<typeof Load>

/** What happens to the replicas of the partition. */
export const Fault = z.enum([
  'killLeader',
  'cutOffLeader',
  'freezeLeader',
  'stopLeader',
  'killFollower',
  'killFollowers',
])
export type Fault = z.infer<typeof Fault>

/** One fault, and one or two loads to compare. */
export const Experiment = z.object({
  fault: Fault,
  faultSeconds: between(1, 60),
  /** In each direction. */
  rackDelayMs: between(0, 200),
  recordsPerSec: between(10, 5_000),
  loads: z.array(Load).min(1).max(2),
})
export type Experiment = z.infer<typeof Experiment>

const Period = z.object({ fromMs: z.number(), toMs: z.number() })

/** The measurements for one load. Times are relative to the first record. */
export const RunResult = z.object({
  load: Load,
  sentCount: z.int(),
  /** With acks=0, a record counts as acknowledged when it is written to the socket. */
  acknowledgedCount: z.int(),
  /** Acknowledged records that are not in the log. */
  lostCount: z.int(),
  /** Additional copies in the log. */
  repeatedCount: z.int(),
  /** The first error that the producer reported for a record. */
  sendError: z.string().nullable(),
  /** The median time to an acknowledgement before the fault; null if there was none. */
  latencyMs: z.number().nullable(),
  fault: Period,
  /** Periods without an acknowledgement. */
  writeOutages: z.array(Period),
  /** Periods in which a consumer received nothing. */
  readOutages: z.array(Period),
  /** The records by the time of their acknowledgement. */
  steps: z.array(z.object({ acknowledgedCount: z.int(), lostCount: z.int(), repeatedCount: z.int() })),
  events: z.array(z.object({ atMs: z.number(), text: z.string() })),
})
export type RunResult = z.infer<typeof RunResult>

/** A finished experiment, with one run for each load. */
export const ExperimentReport = z.object({
  id: z.string(),
  endedAtMs: TimestampMs,
  experiment: Experiment,
  runs: z.array(RunResult),
})
export type ExperimentReport = z.infer<typeof ExperimentReport>

/** The `experiments` service. */
export const experiments = {
  watch: stream({
    doc: 'The reports, newest first, and the job of the latest experiment. Sent again after each change.',
    input: z.object({}),
    item: z.object({ jobId: z.string().nullable(), reports: z.array(ExperimentReport) }),
  }),
  run: mutation({
    doc: 'Starts a job that runs an experiment. It uses no cluster of the user. One experiment runs at a time.',
    effect: 'local-setting',
    input: Experiment,
    output: z.object({ jobId: z.string() }),
  }),
  remove: mutation({
    doc: 'Deletes a report.',
    effect: 'local-setting',
    input: z.object({ id: z.string() }),
    output: z.object({}),
  }),
} as const
