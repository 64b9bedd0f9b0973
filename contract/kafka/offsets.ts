/** Previews, applies and undoes offset resets of consumer groups. A plan is the preview of a reset. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { exactFigure, Figure, withDoubt } from '../figure.ts'
import { RecordFilter } from '../types/record-filter.ts'
import {
  Confirmation,
  ConnectionId,
  GroupId,
  Identity,
  Int64,
  Offset,
  PartitionIndex,
  TimestampMs,
} from '../values.ts'
import { RecordPreview } from './messages.ts'

/** Maximum number of partitions in one plan. */
export const MAX_RESET_PARTITIONS = 10_000

/**
 * Maximum length of `topics` in a plan request. That field lists topics to reset in addition to the topics that the
 * group already consumes.
 */
export const MAX_ADDED_TOPICS = 100

/** Maximum number of partitions in one `timelines` query. That query returns the offsets of each partition over time. */
export const MAX_TIMELINES = 500

/** Maximum number of positions in one `firstRecords` query. */
export const MAX_FIRST_RECORDS = 50

const GroupIdentityFields = { connectionId: ConnectionId, groupId: GroupId }
const TopicPartitionFields = { topic: z.string(), partition: PartitionIndex }

/** A partition offset that the user has entered or imported from a file. */
export const PartitionOffset = z.object({ ...TopicPartitionFields, offset: Int64 })

/** Determines how the new committed offsets of a group are chosen. */
export const ResetStrategy = z.discriminatedUnion('type', [
  z.object({ type: z.literal('earliest') }),
  z.object({ type: z.literal('latest') }),
  /** The first record with this timestamp or a later timestamp. */
  z.object({ type: z.literal('time'), timestampMs: TimestampMs }),
  z.object({ type: z.literal('ago'), durationMs: z.number().int().min(0) }),
  /** Adds `by`, which can be negative, to the committed offset. */
  z.object({ type: z.literal('shift'), by: z.number().int() }),
  z.object({ type: z.literal('offset'), offset: Offset }),
  z.object({ type: z.literal('group'), groupId: GroupId }),
  z.object({ type: z.literal('snapshot'), snapshotId: z.string() }),
  z.object({ type: z.literal('file'), offsets: z.array(PartitionOffset).max(MAX_RESET_PARTITIONS) }),
  /**
   * The first record at or after `fromMs` that matches all filters and the JavaScript condition. `filters` and
   * `predicate` work as in `ScanInput`.
   */
  z.object({
    type: z.literal('match'),
    filters: z.array(RecordFilter).max(32),
    predicate: z.string().max(20_000),
    fromMs: TimestampMs.nullable(),
  }),
])
export type ResetStrategy = z.infer<typeof ResetStrategy>

/** The planned offset of one partition. */
export const PlannedOffset = z.object({
  ...TopicPartitionFields,
  /** True if this partition is selected for the reset. */
  isSelected: z.boolean(),
  committedOffset: Int64.nullable(),
  startOffset: Offset.nullable(),
  endOffset: Offset.nullable(),
  /** Null if the reset does not change the offset of this partition. */
  newOffset: Offset.nullable(),
  /** The committed records that the group reads again, because its offset moves back. */
  readAgain: Figure,
  /** The committed records that the group skips, because its offset moves forward. A bound if it has no commit here. */
  skipped: Figure,
  /** The aborted records among those offsets, which only a `read_uncommitted` consumer gets. Absent if none is known. */
  abortedCount: z.number().int().optional(),
  /**
   * Explains why the requested position could not be used. `log-start` and `log-end` mean that the position is outside
   * the log, so the start or the end of the log is used. `no-match` means that no record matches. `no-commit` means
   * that there is no offset to shift, and `not-in-source` that the group, snapshot or file has none for this partition.
   * `no-timestamps` means that the strategy is time-based, but the
   * records have no timestamps. `undecoded` means that the search has passed records that it could not test.
   */
  note: z
    .enum(['log-start', 'log-end', 'no-match', 'no-commit', 'not-in-source', 'no-timestamps', 'undecoded'])
    .nullable(),
  /**
   * Number of records between the requested offset and the log start offset. The group cannot read them, because they
   * were deleted.
   */
  deletedCount: z.number(),
  error: z.string().nullable(),
})
export type PlannedOffset = z.infer<typeof PlannedOffset>

/**
 * Returns the offsets that a group reads again or skips when its committed offset moves. They are upper bounds for the
 * records. Both are 0 if the group had no committed offset.
 */
export function boundRereadAndSkipped(
  { from, to }: { readonly from: number | null; readonly to: number },
  log: { readonly startOffset: number; readonly endOffset: number; readonly readAtMs: number },
): Pick<PlannedOffset, 'readAgain' | 'skipped'> {
  const bound = (offsetCount: number) =>
    withDoubt(
      exactFigure(Math.max(0, offsetCount), log.readAtMs),
      'atMost',
      'These are offsets. Transaction markers, aborted records and compaction leave offsets without a record.',
    )
  return {
    readAgain: bound(from === null ? 0 : Math.min(from, log.endOffset) - to),
    skipped: bound(from === null ? 0 : to - Math.max(from, log.startOffset)),
  }
}

/** A saved copy of the committed offsets of a group. */
export const OffsetSnapshot = z.object({
  id: z.string(),
  savedAtMs: TimestampMs,
  /** Why the snapshot was saved, for example `before reset`. */
  reason: z.string(),
  partitionCount: z.number().int(),
})
export type OffsetSnapshot = z.infer<typeof OffsetSnapshot>

/** The committed offsets of a group after a change, as read back from the cluster. */
export const OffsetsResult = z.object({
  appliedAtMs: TimestampMs,
  partitions: z.array(
    z.object({
      ...TopicPartitionFields,
      /** The committed offset before the change. */
      previousOffset: Int64.nullable(),
      committedOffset: Int64.nullable(),
      error: z.string().nullable(),
    }),
  ),
  /** The id of the snapshot that was saved before the change. */
  snapshotId: z.string(),
})
export type OffsetsResult = z.infer<typeof OffsetsResult>

const Reason = z.string().max(1_000)

/** The input fields that select the partitions of a plan and determine their new offsets. */
const PlanInput = {
  ...GroupIdentityFields,
  strategy: ResetStrategy,
  /** Adds the partitions of these topics to the plan, even if the group does not read them. */
  topics: z.array(z.string()).max(MAX_ADDED_TOPICS),
  /**
   * The partitions to reset. Null selects all partitions of the group's topics, of `topics`, and of the topics in the
   * group, snapshot or file that the offsets come from.
   */
  selected: z.array(z.object(TopicPartitionFields)).max(MAX_RESET_PARTITIONS).nullable(),
  /** Offsets entered by the user. They override the offsets that the strategy computes. */
  moved: z.array(PartitionOffset).max(MAX_RESET_PARTITIONS),
}

const labelOffsetChange = ({ groupId }: { readonly groupId: string }) => ({
  action: 'change the offsets',
  objectName: groupId,
})

/** The `offsets` service. */
export const offsets = {
  plan: query({
    doc: 'Previews an offset reset: computes the new offset of each partition and the equivalent CLI command. Does not change the group. The group does not have to exist.',
    input: z.object({
      ...PlanInput,
      /** True if a page keeps its plan up to date. Loupe then does not ask again for what was refused. */
      isPoll: z.boolean().optional(),
      /** True while the user drags a marker. The records are then not counted. */
      isDragging: z.boolean().optional(),
    }),
    output: z.object({
      partitions: z.array(PlannedOffset),
      /** The equivalent Kafka CLI command. Null if Kafka's tools cannot make this change. */
      command: z.string().nullable(),
      /** The CSV file that the command reads; null if it reads no file. */
      file: z.string().nullable(),
      /** Members of the group. Kafka rejects an offset reset while the group has members. */
      members: z.array(z.object({ clientId: z.string(), host: z.string() })),
      /**
       * Kafka omits the offsets of topics that the login may not describe, so the reset leaves them as they are. A consumer
       * that is no member can commit, and would overwrite the reset.
       */
      caveats: Caveats,
      /** The cluster and the topics, for the `boundTo` of the reset. */
      identity: Identity.optional(),
    }),
  }),
  timelines: query({
    doc: 'The offset of each partition at `bucketCount + 1` evenly spaced times. The leaders look up the offsets by timestamp; no records are read.',
    input: z.object({
      connectionId: ConnectionId,
      partitions: z.array(z.object(TopicPartitionFields)).min(1).max(MAX_TIMELINES),
      /**
       * The start of the time range. If `fromMs` is null, the range begins at the start of the log. If `toMs` is null,
       * the range ends at the end of the log.
       */
      fromMs: TimestampMs.nullable(),
      toMs: TimestampMs.nullable(),
      bucketCount: z.number().int().min(1).max(200),
    }),
    output: z.object({
      fromMs: TimestampMs,
      toMs: TimestampMs,
      timelines: z.array(
        z.object({
          ...TopicPartitionFields,
          startOffset: Offset,
          endOffset: Offset,
          /** Time of the first record; null in an empty partition. */
          startMs: TimestampMs.nullable(),
          offsets: z.array(Offset),
          error: z.string().nullable(),
        }),
      ),
    }),
  }),
  firstRecords: query({
    doc: 'The first record at or after each position, in the requested order. An entry is null if the position is at the end of the log.',
    input: z.object({
      connectionId: ConnectionId,
      positions: z
        .array(z.object({ ...TopicPartitionFields, offset: Offset.min(0) }))
        .min(1)
        .max(MAX_FIRST_RECORDS),
    }),
    output: z.array(RecordPreview.nullable()),
  }),
  applyWhenEmpty: mutation({
    doc: 'Waits until the group has no members, computes the plan again and applies it. Replaces any reset that is already waiting for this group. Runs in the back end as a job that the user can cancel.',
    effect: 'cluster-change',
    input: z.object({
      ...PlanInput,
      reason: Reason,
      /** The `identity` of the plan that the user saw. */
      boundTo: Identity.optional(),
      confirmation: Confirmation,
    }),
    label: labelOffsetChange,
    output: z.object({}),
  }),
  waiting: stream({
    doc: 'Sends the state of the latest `applyWhenEmpty` call for a group, and its result when the call has finished. Sent again after each update.',
    input: z.object(GroupIdentityFields),
    item: z.object({
      state: z.enum(['none', 'waiting', 'applied', 'failed', 'stopped']),
      memberCount: z.number().int().nullable(),
      result: OffsetsResult.nullable(),
      error: z.string().nullable(),
    }),
  }),
  stopWaiting: mutation({
    doc: 'Cancels a reset that waits for the group to become empty. Answers when the reset has ended. `isTooLate` is true if it was being applied, so that `waiting` has its result or error.',
    effect: 'local-setting',
    input: z.object(GroupIdentityFields),
    output: z.object({ isTooLate: z.boolean() }),
  }),
  snapshots: query({
    doc: 'Saved offsets of a group, newest first.',
    input: z.object(GroupIdentityFields),
    output: z.object({
      snapshots: z.array(OffsetSnapshot),
      /** Why the list has only the snapshots that are in memory, or null. */
      problem: z.string().nullable(),
    }),
  }),
  saveSnapshot: mutation({
    doc: 'Saves the current offsets of a group. Does not change the cluster.',
    effect: 'local-setting',
    input: z.object({ ...GroupIdentityFields, reason: Reason }),
    output: OffsetSnapshot,
  }),
  restore: mutation({
    doc: 'Restores the offsets and metadata of a snapshot. If the snapshot lists a partition without an offset, the current offset of that partition is deleted. Partitions that are not in the snapshot do not change.',
    effect: 'cluster-change',
    input: z.object({
      ...GroupIdentityFields,
      snapshotId: z.string(),
      /**
       * To undo a reset, pass the offsets that the reset committed. If the group has committed
       * different offsets since then, nothing is restored.
       */
      expected: z
        .array(z.object({ ...TopicPartitionFields, committedOffset: Int64.nullable() }))
        .max(MAX_RESET_PARTITIONS)
        .optional(),
      confirmation: Confirmation,
    }),
    label: labelOffsetChange,
    output: OffsetsResult,
  }),
  deleteTopicOffsets: mutation({
    doc: 'Deletes the committed offsets of a group for one topic. Kafka rejects the deletion while the group is subscribed to the topic.',
    effect: 'destroys-data',
    input: z.object({ ...GroupIdentityFields, topic: z.string(), confirmation: Confirmation }),
    label: labelOffsetChange,
    output: OffsetsResult,
  }),
  removeMember: mutation({
    doc: 'Removes a member from a group. If the client is still running, it rejoins the group.',
    effect: 'cluster-change',
    input: z.object({
      ...GroupIdentityFields,
      memberId: z.string(),
      instanceId: z.string().nullable(),
      confirmation: Confirmation,
    }),
    label: ({ groupId }) => ({ action: 'remove a member', objectName: groupId }),
    output: z.object({}),
  }),
} as const
