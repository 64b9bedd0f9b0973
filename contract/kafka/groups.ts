/** The API to list, describe and delete consumer groups and share groups. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { Figure } from '../figure.ts'
import { BrokerId, Confirmation, ConnectionId, GroupId, Int64, Offset, PartitionIndex } from '../values.ts'
import { OwnerLabel } from './topics.ts'

/** Maximum number of groups in one request for summaries. */
export const MAX_SUMMARY_GROUPS = 200

/** An entry in the list of groups. */
export const GroupListing = z.object({
  groupId: GroupId,
  /** Kafka's state name, for example Stable or Empty; `Unknown` when the broker is too old to report it. */
  state: z.string(),
  protocolType: z.string(),
  owner: OwnerLabel.optional(),
  /** `classic`, `consumer` (KIP-848), `share` or `streams`. */
  kind: z.enum(['classic', 'consumer', 'share', 'streams', 'unknown']),
})
export type GroupListing = z.infer<typeof GroupListing>

/** Members, topics and lag of a group. */
export const GroupSummary = z.object({
  groupId: GroupId,
  memberCount: z.number().int().nullable(),
  topics: z.array(z.string()),
  /** Among `topics`, the one with the highest lag that is not left over. Absent if none has a known lag above 0. */
  worstTopic: z.string().optional(),
  /** Unknown if the group has no offsets. A lower bound if a partition cannot be read or lacks a commit, or Kafka may hide topics. */
  lag: Figure,
  /** They say why the lag is incomplete. `topics` can then lack entries too. */
  caveats: Caveats,
  coordinatorId: BrokerId.nullable(),
  error: z.string().nullable(),
})
export type GroupSummary = z.infer<typeof GroupSummary>

const Assignments = z.array(z.object({ topic: z.string(), partitions: z.array(PartitionIndex) }))

const Names = z.array(z.string())

/** The topics of a Streams group (KIP-1071). Output and global topics are known only if the coordinator has a description. */
export const GroupTopology = z.object({
  subtopologies: z.array(
    z.object({
      id: z.string(),
      sourceTopics: Names,
      repartitionSourceTopics: Names,
      repartitionSinkTopics: Names,
      changelogTopics: Names,
      sinkTopics: Names.nullable(),
    }),
  ),
  globalTopics: Names,
  /** The source topics that do not exist. */
  missingTopics: Names,
})
export type GroupTopology = z.infer<typeof GroupTopology>

/** A member and its partitions. */
export const GroupMember = z.object({
  memberId: z.string(),
  instanceId: z.string().nullable(),
  clientId: z.string(),
  host: z.string(),
  assignments: Assignments,
  /** Only in a Streams group. The task `1_0` is partition 0 of subtopology 1. */
  tasks: z
    .object({
      processId: z.string(),
      endpoint: z.string().nullable(),
      active: Names,
      standby: Names,
      warmup: Names,
    })
    .optional(),
  /**
   * Additional member data for groups that use the `consumer` protocol (KIP-848) and for share groups. Null for classic
   * groups.
   */
  modern: z
    .object({
      /** -2 for a static member that has left temporarily. */
      memberEpoch: z.number().int(),
      /**
       * The target assignment; `assignments` is the current assignment. In a share group, the target always equals the
       * current assignment.
       */
      target: Assignments,
      /** True when the member still uses the classic protocol while the group migrates to the consumer protocol. */
      isClassic: z.boolean(),
      subscribedTopics: z.array(z.string()),
      subscribedRegex: z.string().nullable(),
    })
    .nullable(),
})
export type GroupMember = z.infer<typeof GroupMember>

/** A partition that a group reads, with its offsets and lag. */
export const GroupPartition = z.object({
  topic: z.string(),
  partition: PartitionIndex,
  /**
   * The committed offset, or null if there is none. For a share group, this is the share-partition start offset: all
   * records before it are acknowledged. The start offset is null until the share group reads this partition.
   */
  committedOffset: Int64.nullable(),
  /** The log start offset of the partition. The start offset of a share group is in `committedOffset`. */
  startOffset: Offset.nullable(),
  endOffset: Offset.nullable(),
  /**
   * End offset minus committed offset. For a share group, this is the number of unacknowledged records that the broker
   * reports. The lag of a share group is null before Kafka 4.2, because older brokers do not report it.
   */
  lagRecords: z.number().int().nullable(),
  /** The part of the lag before the log start, which nobody can read any more. Absent if there is none. */
  deletedCount: z.number().int().optional(),
  /** The part of the lag that is known to hold only transaction markers and aborted records. Absent if there is none. */
  emptyCount: z.number().int().optional(),
  metadata: z.string(),
  /**
   * The members that this partition is assigned to. A share group can assign a partition to several members. Other
   * group types assign it to at most one.
   */
  memberIds: z.array(z.string()),
  /** True if the group runs, and no member subscribes to the topic. Kafka then lets a user delete the offset. */
  isLeftOver: z.boolean().optional(),
  error: z.string().nullable(),
})
export type GroupPartition = z.infer<typeof GroupPartition>

/** One group with its members and partitions. */
export const GroupDetail = z.object({
  groupId: GroupId,
  state: z.string(),
  kind: GroupListing.shape.kind,
  protocolType: z.string(),
  /** The assignor of the group, for example `range`. */
  protocolName: z.string(),
  coordinatorId: BrokerId.nullable(),
  /** The group epoch and the epoch of the target assignment; null for classic groups. */
  epochs: z.object({ groupEpoch: z.number().int(), assignmentEpoch: z.number().int() }).nullable(),
  members: z.array(GroupMember),
  /** The coordinator does not answer, and the offsets are from `__consumer_offsets`. Do not base a change on them. */
  areMembersUnknown: z.literal(true).optional(),
  topology: GroupTopology.optional(),
  /** The partitions with an offset, and all those of the topics that the group reads. Sorted by topic, then partition. */
  partitions: z.array(GroupPartition),
  lag: Figure,
  /** Kafka omits the offsets of the topics that it hides. */
  caveats: Caveats,
  /** Time at which the offsets were read. */
  sampledAtMs: z.number().int(),
})
export type GroupDetail = z.infer<typeof GroupDetail>

/** The next offset that a member reads in a partition. */
export const MemberOffset = z.object({ topic: z.string(), partition: PartitionIndex, offset: Offset.min(0) })
export type MemberOffset = z.infer<typeof MemberOffset>

const GroupIdentityFields = { connectionId: ConnectionId, groupId: GroupId }

/** The `groups` service: consumer groups and share groups. */
export const groups = {
  list: query({
    doc: 'The groups of all coordinators, sorted by id. A caveat with `brokerIds` names the brokers whose groups might be missing. Such a broker either did not respond, or is down and its `__consumer_offsets` partitions have no new leader yet.',
    input: z.object({
      connectionId: ConnectionId,
      /** Saves the requests to Connect and for the topics. */
      omitsOwners: z.boolean().optional(),
    }),
    output: z.object({ groups: z.array(GroupListing), caveats: Caveats }),
  }),
  summaries: query({
    doc: 'Members, topics and lag of the requested groups, in the requested order. If a group could not be read, its summary has an error.',
    input: z.object({
      connectionId: ConnectionId,
      groupIds: z.array(GroupId).max(MAX_SUMMARY_GROUPS),
      /** Asks for one caveat for each topic with an unknown lag, instead of one that is the same for all groups. */
      namesPartitions: z.boolean().optional(),
    }),
    output: z.array(GroupSummary),
  }),
  get: query({
    doc: 'One group with its members, committed offsets (for a share group: start offsets) and lag. With `acceptsLog`, the group of a silent coordinator is read from `__consumer_offsets`, as `watch` and `summaries` always do.',
    input: z.object({ ...GroupIdentityFields, acceptsLog: z.boolean().optional() }),
    output: GroupDetail,
  }),
  watch: stream({
    doc: 'Sends the result of `get` every `intervalMs`, or on a remote cluster less often (`computeGroupDetailMs`).',
    input: z.object({ ...GroupIdentityFields, intervalMs: z.number().int().min(500).max(60_000) }),
    item: GroupDetail,
    maxUnread: 1,
  }),
  join: mutation({
    doc: 'Creates a member of a consumer group. It takes part in the group while its stream `assignments` is open.',
    effect: 'cluster-change',
    input: z.object({
      ...GroupIdentityFields,
      topics: z.array(z.string()).min(1).max(1_000),
      /** For the partitions without a committed offset. */
      start: z.enum(['earliest', 'latest']),
      confirmation: Confirmation,
    }),
    label: ({ groupId }) => ({ action: 'join the group', objectName: groupId }),
    output: z.object({ memberKey: z.string() }),
  }),
  assignments: stream({
    doc: 'The partitions of a member after each rebalance, with the offsets at which it starts. `starts` is null when a rebalance waits for the last commit.',
    input: z.object({ connectionId: ConnectionId, memberKey: z.string() }),
    item: z.object({
      assignmentId: z.number().int(),
      starts: z.array(MemberOffset).nullable(),
      caveats: Caveats,
    }),
  }),
  commit: mutation({
    doc: 'Commits the offsets of a member, unless the group has rebalanced since that assignment.',
    effect: 'cluster-change',
    input: z.object({
      ...GroupIdentityFields,
      memberKey: z.string(),
      assignmentId: z.number().int(),
      offsets: z.array(MemberOffset).max(100_000),
      /** What the member does next: it keeps its partitions, gives them to the rebalance, or leaves the group. */
      next: z.enum(['keep', 'release', 'leave']),
      confirmation: Confirmation,
    }),
    label: ({ groupId }) => ({ action: 'commit offsets', objectName: groupId }),
    output: z.object({
      isCommitted: z.boolean(),
      /** The topics that the login may not read. Their offsets are left out. */
      deniedTopics: z.array(z.string()),
    }),
  }),
  delete: mutation({
    doc: 'Deletes a group and its committed offsets, or a share group and its state. Kafka rejects the deletion while the group has members.',
    effect: 'destroys-data',
    input: z.object({
      ...GroupIdentityFields,
      /** The offsets that the user has seen. If the group has others, nothing is deleted. */
      expectedOffsets: z
        .array(z.object({ topic: z.string(), partition: PartitionIndex, committedOffset: Int64.nullable() }))
        .optional(),
      confirmation: Confirmation,
    }),
    label: ({ groupId }) => ({ action: 'delete the group', objectName: groupId }),
    output: z.object({}),
  }),
} as const
