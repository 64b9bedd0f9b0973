/** The activity log: every change that Loupe made to a cluster, and every job that has ended. */
import { z } from 'zod'
import { stream } from '../define.ts'
import { ClusterChange } from '../kafka/changes.ts'
import { ConnectionId, TimestampMs } from '../values.ts'

/** Maximum number of entries in one result. */
export const MAX_ACTIVITY_ENTRIES = 500

/** One entry of the activity log. */
export const ActivityEntry = z.object({
  id: z.number().int(),
  timeMs: TimestampMs,
  connectionId: ConnectionId,
  kind: z.enum(['change', 'job']),
  /** For example `Delete topic`. */
  action: z.string(),
  objectName: z.string(),
  /** The values before and after the change. Null means that the value is unset or unknown. */
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** Null when the change succeeded. */
  error: z.string().nullable(),
  /**
   * Set if the outcome is unknown; `error` then says why. Loupe decides an `open` doubt when the cluster answers again.
   * No reading can decide a `lasting` one.
   */
  doubt: z.enum(['open', 'lasting']).optional(),
  /** The equivalent Kafka CLI command. */
  command: z.string().nullable(),
  /** The change that restores the previous value; null when this entry cannot be undone. */
  undo: ClusterChange.nullable(),
  /** The entry that undid this change; null if the change was not undone. */
  undoneBy: z.object({ id: z.number().int(), timeMs: TimestampMs }).nullable(),
})
export type ActivityEntry = z.infer<typeof ActivityEntry>

/** A filter for the entries of the activity log. */
export const ActivityFilter = z.object({
  /** The connection whose entries are included, or null to include all connections. */
  connectionId: ConnectionId.nullable(),
  /**
   * Selects entries that contain all of these words in the object, action, values, command or error. Ignores case.
   */
  search: z.string().max(1_000),
  show: z.enum(['all', 'changes', 'jobs', 'failed']),
  /** The earliest time to include, or null to include all entries. */
  sinceMs: TimestampMs.nullable(),
})
export type ActivityFilter = z.infer<typeof ActivityFilter>

/** The `activity` service. */
export const activity = {
  watch: stream({
    doc: 'The latest 500 matching entries, newest first. Sent again after each new entry.',
    input: ActivityFilter,
    item: z.object({
      entries: z.array(ActivityEntry),
      /** Total number of entries that match. */
      matchCount: z.number().int(),
      /** Number of changes and jobs that failed or whose outcome is unknown, and that match the filter, ignoring the filter's `show` field. */
      failedCount: z.number().int(),
    }),
  }),
} as const

/** Leaves out what has failed or is undone, and the undos themselves, so that repeated undos go back step by step. */
export function listEntriesInEffect(entries: readonly ActivityEntry[]): ActivityEntry[] {
  const undoIds = new Set(entries.map(({ undoneBy }) => undoneBy?.id))
  return entries.filter(
    ({ id, undoneBy, error, undo, doubt }) =>
      undoneBy === null && !undoIds.has(id) && (error === null || undo !== null || doubt !== undefined),
  )
}
