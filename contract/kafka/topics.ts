/** The API to list, describe and create topics, and to delete their records. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query } from '../define.ts'
import { Figure } from '../figure.ts'
import {
  BrokerId,
  Confirmation,
  ConnectionId,
  GroupId,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  SizeBytes,
  TimestampMs,
} from '../values.ts'
import { ConfigEntry } from './brokers.ts'

/** Maximum number of topics in one request for statistics. */
export const MAX_STATS_TOPICS = 200

/** The service that a topic or group belongs to. `isInternal` is true for its state, and false for its output. */
export const OwnerLabel = z.object({ label: z.string(), isInternal: z.boolean() })
export type OwnerLabel = z.infer<typeof OwnerLabel>

/** An entry in the list of topics. */
export const TopicSummary = z.object({
  name: z.string(),
  topicId: z.string().nullable(),
  /** Kafka's own flag. Lists use `isPlumbing`. */
  isInternal: z.boolean(),
  owner: OwnerLabel.optional(),
  partitionCount: z.number().int(),
  /** The highest number of replicas of any partition. */
  replicationFactor: z.number().int(),
  /** The lowest number of replicas of any partition. Omitted if all partitions have the same number. */
  minReplicationFactor: z.number().int().optional(),
  /** Number of partitions without a leader. */
  leaderlessCount: z.number().int(),
  /** Number of partitions with fewer in-sync replicas than assigned replicas. */
  underReplicatedCount: z.number().int(),
})
export type TopicSummary = z.infer<typeof TopicSummary>

/** True for the state of Kafka or of a service, which lists fold away. */
export function isPlumbing({ isInternal, owner }: Pick<TopicSummary, 'isInternal' | 'owner'>): boolean {
  return isInternal || owner?.isInternal === true
}

/** Record count, size and rate of a topic. */
export const TopicStats = z.object({
  name: z.string(),
  /** End offset minus start offset, summed over all partitions. An upper bound for compacted and transactional topics. */
  records: Figure,
  /** Total size of the leader replicas, in bytes. Follower replicas are not counted. */
  size: Figure,
  cleanupPolicy: z.string().nullable(),
  retentionMs: z.number().nullable(),
  minInSyncReplicas: z.number().int().nullable(),
  /** Records per second since the previous sample of this topic; null for the first sample. */
  recordsPerSec: z.number().nullable(),
  lastWriteMs: RecordTimestamp.nullable(),
  /** The reason why the topic or its configs could not be read. Without the configs, the other values are still valid. */
  error: z.string().nullable(),
})
export type TopicStats = z.infer<typeof TopicStats>

/** The group with the highest lag on a topic. */
export const TopicLag = z.object({
  topic: z.string(),
  /** Number of groups that have offsets for the topic: committed offsets, or start offsets for a share group. */
  groupCount: z.number().int(),
  groupId: GroupId,
  /** A lower bound if a partition or another group could not be read. */
  lag: Figure,
})
export type TopicLag = z.infer<typeof TopicLag>

/** Maximum number of topics in one request for rates. */
export const MAX_RATES_TOPICS = 50

/** Number of values in `TopicRates.recordsPerSec`, which covers the last hour. */
export const RATE_POINTS = 20

/** The produce rate of a topic over the last hour. */
export const TopicRates = z.object({
  name: z.string(),
  /** Records per second, oldest first. Null if the offsets could not be read. */
  recordsPerSec: z.array(z.number()).length(RATE_POINTS).nullable(),
})
export type TopicRates = z.infer<typeof TopicRates>

/** Where the records of a tiered partition are. An offset is null if the leader did not report it. */
export const PartitionTiers = z.object({
  /** The first offset on the disk of the leader. */
  localStartOffset: Offset.nullable(),
  /** The last offset in the remote tier, or -1 if there is none. */
  lastCopiedOffset: Offset.nullable(),
  error: z.string().nullable(),
})
export type PartitionTiers = z.infer<typeof PartitionTiers>

/** A partition with its replicas, offsets and size. */
export const PartitionDetail = z.object({
  partition: PartitionIndex,
  /** -1 if the partition has no leader. */
  leaderId: BrokerId,
  leaderEpoch: z.number().int(),
  replicas: z.array(BrokerId),
  inSyncReplicas: z.array(BrokerId),
  offlineReplicas: z.array(BrokerId),
  startOffset: Offset.nullable(),
  endOffset: Offset.nullable(),
  sizeBytes: SizeBytes.nullable(),
  tiers: PartitionTiers.optional(),
  error: z.string().nullable(),
})
export type PartitionDetail = z.infer<typeof PartitionDetail>

/** A topic with its partitions. */
export const TopicDetail = z.object({
  name: z.string(),
  topicId: z.string().nullable(),
  isInternal: z.boolean(),
  replicationFactor: z.number().int(),
  cleanupPolicy: z.string().nullable(),
  /** Omitted for a topic without tiered storage. A `read-only` remote tier receives no more segments. */
  tiering: z.enum(['copying', 'read-only']).optional(),
  partitions: z.array(PartitionDetail),
  caveats: Caveats,
  readAtMs: TimestampMs,
})
export type TopicDetail = z.infer<typeof TopicDetail>

/** Maximum number of groups that are checked for the consumers of a topic. */
export const MAX_CONSUMER_GROUPS = 1_000

/** A consumer group that reads a topic. */
export const TopicConsumer = z.object({
  groupId: GroupId,
  state: z.string(),
  /** Total lag on this topic's partitions; unknown if the group has no committed offset. */
  lag: Figure,
  memberCount: z.number().int(),
  /** True if the group runs, and no member subscribes to this topic. */
  isLeftOver: z.boolean().optional(),
})
export type TopicConsumer = z.infer<typeof TopicConsumer>

const TopicIdentityFields = { connectionId: ConnectionId, name: z.string() }

/** The `topics` service. */
export const topics = {
  list: query({
    doc: 'The topics of a connection, including internal topics, sorted by name. `access.hidden` says whether Kafka may hide others.',
    input: z.object({
      connectionId: ConnectionId,
      /** If true, the list of a large remote cluster can be as old as the current round. */
      isPoll: z.boolean().optional(),
      /** Saves the requests to Connect and for the groups. */
      omitsOwners: z.boolean().optional(),
    }),
    output: z.array(TopicSummary),
  }),
  stats: query({
    doc: 'Statistics of the requested topics, in the requested order. If a topic could not be read, its statistics have an error.',
    input: z.object({ connectionId: ConnectionId, names: z.array(z.string()).max(MAX_STATS_TOPICS) }),
    output: z.array(TopicStats),
  }),
  lags: query({
    doc: 'For each topic that has consumers, returns the group with the highest lag.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({ lags: z.array(TopicLag), caveats: Caveats }),
  }),
  rates: query({
    doc: 'The produce rates of the requested topics in the last hour, in the requested order. They are estimated from the timestamps of the records.',
    input: z.object({ connectionId: ConnectionId, names: z.array(z.string()).max(MAX_RATES_TOPICS) }),
    output: z.array(TopicRates),
  }),
  get: query({
    doc: 'One topic with its partitions, sorted by index. Offsets and sizes are null when the leader does not respond.',
    input: z.object(TopicIdentityFields),
    output: TopicDetail,
  }),
  configs: query({
    doc: 'All configs of one topic, sorted by name.',
    input: z.object(TopicIdentityFields),
    output: z.array(ConfigEntry),
  }),
  consumers: query({
    doc: 'The groups that have committed offsets for a topic or are assigned one of its partitions, highest lag first.',
    input: z.object({
      ...TopicIdentityFields,
      /** Reads only these groups. Finding the groups of a topic needs all groups of the cluster. */
      groupIds: z.array(GroupId).max(MAX_CONSUMER_GROUPS).optional(),
    }),
    output: z.object({ groups: z.array(TopicConsumer), caveats: Caveats }),
  }),
  deleteRecords: mutation({
    doc: 'Permanently deletes the records before the given offset of each partition. The offset -1 deletes all records.',
    effect: 'destroys-data',
    input: z.object({
      ...TopicIdentityFields,
      /** The id of the topic that the user has seen. If the topic has another id, nothing is deleted. */
      topicId: z.string().nullable().optional(),
      partitions: z
        .array(z.object({ partition: PartitionIndex, beforeOffset: Offset }))
        .min(1)
        .max(10_000),
      confirmation: Confirmation,
    }),
    label: ({ name }) => ({ action: 'delete records', objectName: name }),
    output: z.array(
      z.object({ partition: PartitionIndex, startOffset: Offset.nullable(), error: z.string().nullable() }),
    ),
  }),
} as const
