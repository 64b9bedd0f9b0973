/**
 * The history of consumer groups and topics. Loupe samples local clusters always, and of a remote cluster what these
 * methods have recently been asked for. The database retains all samples for 7 days, and one sample per minute for 90 days.
 */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { query } from '../define.ts'
import { Figure } from '../figure.ts'
import { GroupVerdict, PartitionVerdict } from '../types/verdict.ts'
import { MAX_WRITTEN_TOPICS, Written } from '../types/written.ts'
import { ConnectionId, GroupId, PartitionIndex, TimestampMs } from '../values.ts'

/** Maximum number of points in one series. */
export const MAX_HISTORY_POINTS = 1_000

/** Maximum number of topics in one request. */
export const MAX_HISTORY_TOPICS = 500

/** Maximum number of `MemberSpan` entries in one response. */
export const MAX_MEMBER_SPANS = 1_000

const TimeRangeFields = {
  connectionId: ConnectionId,
  fromMs: TimestampMs,
  toMs: TimestampMs,
  /** Number of points to return for the time range from `fromMs` to `toMs`. */
  pointCount: z.number().int().min(2).max(MAX_HISTORY_POINTS),
}

/** The lag and rates of a group at one point in time. The values are null if there are no samples for that time. */
export const GroupHistoryPoint = z.object({
  timeMs: TimestampMs,
  lagRecords: z.number().nullable(),
  readPerSecond: z.number().nullable(),
  writtenPerSecond: z.number().nullable(),
})
export type GroupHistoryPoint = z.infer<typeof GroupHistoryPoint>

/**
 * A period in which the membership of a group did not change. A gap between two such periods means that there are no
 * samples for that time.
 */
export const MemberSpan = z.object({
  fromMs: TimestampMs,
  toMs: TimestampMs,
  /** Set if the samples before `fromMs` have a gap. The members changed between this time and `fromMs`. */
  changedAfterMs: TimestampMs.optional(),
  /** Empty while the group had no members. */
  members: z.array(z.object({ clientId: z.string(), host: z.string() })),
})
export type MemberSpan = z.infer<typeof MemberSpan>

/** How the lag of a group develops. The trend is `unclear` if the latest samples are too few or disagree. */
export const LagForecast = z.object({
  trend: z.enum(['noLag', 'keepsUp', 'steady', 'rising', 'falling', 'unclear']),
  /** Records per second. It is 0 unless the lag is rising or falling. */
  changePerSecond: z.number(),
  /** Null unless the lag is falling and reaches zero within a week. */
  secondsUntilCaughtUp: z.number().nullable(),
})
export type LagForecast = z.infer<typeof LagForecast>

/** The current lag, rates and verdict of a group, computed from its latest samples. */
export const GroupStats = z.object({
  groupId: GroupId,
  memberCount: z.number().int().nullable(),
  topics: z.array(z.string()),
  /** Those of `topics` that no member subscribes to. They count in the lag, as in Kafka, and in no other figure. */
  leftOverTopics: z.array(z.string()).optional(),
  /** Among `topics`, the one with the highest lag. Absent if none has a known lag above 0. */
  worstTopic: z.string().optional(),
  lag: Figure,
  /**
   * How long the oldest unread record of any partition has waited, in seconds. It is estimated from the samples, or read
   * from the record's timestamp. A partition without a commit gives an upper bound.
   */
  delay: Figure,
  /** Says what can wait in partitions without a commit. Absent if there are none. */
  uncommittedText: z.string().optional(),
  verdict: GroupVerdict,
  /** Set if a limit or a failure has prevented reading the group's past, which can change its verdict. */
  isPastUnread: z.boolean().optional(),
  /** The first sample after the last one with members. A member can have come and gone between later samples. */
  stoppedAtMs: TimestampMs.optional(),
  readPerSecond: z.number().nullable(),
  writtenPerSecond: z.number().nullable(),
  forecast: LagForecast,
  sampledAtMs: TimestampMs,
})
export type GroupStats = z.infer<typeof GroupStats>

/** The `history` service. */
export const history = {
  storageProblem: query({
    doc: 'The reason why the last sample was not stored, for example a full disk. Null if the sample was stored.',
    input: z.object({}),
    output: z.string().nullable(),
  }),
  groups: query({
    doc: 'The current lag and rates of all groups of a connection, largest lag first. It waits for the first sample.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.array(GroupStats),
  }),
  verdicts: query({
    doc: 'Like `groups`, but from a recent sample, and also in a command, where each call takes a sample. A caveat about `groups` says why some are missing, unless `health.services` reports it.',
    input: z.object({
      connectionId: ConnectionId,
      /** If it is set, only this group is read, and `partitions` has its partitions, the worst first. */
      groupId: GroupId.optional(),
    }),
    output: z.object({
      groups: z.array(GroupStats),
      partitions: z.array(PartitionVerdict),
      caveats: Caveats,
    }),
  }),
  busiestTopics: query({
    doc: 'The topics with the most records in the latest samples, and then those with the highest offsets. Empty until the first sample.',
    input: z.object({ connectionId: ConnectionId, count: z.number().int().min(1).max(MAX_HISTORY_TOPICS) }),
    output: z.array(z.string()),
  }),
  group: query({
    doc: 'Lag and rates of a group, or of one of its partitions, over time. The first call adds up to 24 hours from `__consumer_offsets`.',
    input: z.object({
      ...TimeRangeFields,
      groupId: GroupId,
      partition: z.object({ topic: z.string(), partition: PartitionIndex }).nullable(),
    }),
    output: z.object({
      points: z.array(GroupHistoryPoint),
      delays: z.array(PartitionVerdict),
      /** Null until the group has a sample. */
      stats: GroupStats.nullable(),
      /** Why the time before Loupe looked is missing, such as a missing ACL. */
      pastProblem: z.string().optional(),
    }),
  }),
  members: query({
    doc: 'The members of a group over time, oldest first. If there are more than 1,000 spans, the oldest are omitted.',
    input: z.object({ connectionId: ConnectionId, groupId: GroupId, fromMs: TimestampMs, toMs: TimestampMs }),
    output: z.array(MemberSpan),
  }),
  cluster: query({
    doc: 'Records produced and consumed per second, and the total lag of all groups.',
    input: z.object(TimeRangeFields),
    output: z.array(
      z.object({
        timeMs: TimestampMs,
        producedPerSecond: z.number().nullable(),
        consumedPerSecond: z.number().nullable(),
        lagRecords: z.number().nullable(),
      }),
    ),
  }),
  topics: query({
    doc: 'Records produced per second in each requested topic, in the requested order. A point without samples is null.',
    input: z.object({ ...TimeRangeFields, topics: z.array(z.string()).max(MAX_HISTORY_TOPICS) }),
    output: z.array(z.array(z.number().nullable())),
  }),
  written: query({
    doc: 'The records of each requested topic in each of the last 24 hours, from their timestamps. It reads only offsets.',
    input: z.object({
      connectionId: ConnectionId,
      topics: z.array(z.string()).max(MAX_WRITTEN_TOPICS),
      /** True if the user has not just opened the page. A remote cluster then gets only a few requests a minute. */
      isPoll: z.boolean(),
    }),
    output: Written,
  }),
} as const
