/** Topics: the list, the partitions and configs of one topic, and changes to them. */
import { z } from 'zod'
import { ConfigEntry } from './brokers.ts'
import { mutation, query } from './define.ts'
import {
  BrokerId,
  Confirmation,
  ConnectionId,
  GroupId,
  Offset,
  PartitionIndex,
  RecordTimestamp,
  SizeBytes,
  TopicName,
} from './values.ts'

/** Maximum number of topics in one request for statistics. */
export const MAX_STATS_TOPICS = 200

/** A topic in the list. */
export const TopicSummary = z.object({
  name: z.string(),
  topicId: z.string().nullable(),
  isInternal: z.boolean(),
  partitionCount: z.number().int(),
  replicationFactor: z.number().int(),
  /** Partitions without a leader. */
  leaderlessCount: z.number().int(),
  /** Partitions with fewer in-sync replicas than assigned replicas. */
  underReplicatedCount: z.number().int(),
})
export type TopicSummary = z.infer<typeof TopicSummary>

/** Record count, size and rate of a topic. */
export const TopicStats = z.object({
  name: z.string(),
  /** End offset minus start offset, over all partitions: an upper bound for compacted and transactional topics. */
  recordCount: z.number().int().nullable(),
  isRecordCountExact: z.boolean(),
  /** True when a partition could not be read: the actual count and size can then be higher. */
  isPartial: z.boolean(),
  /** Size of the leader replicas. */
  sizeBytes: SizeBytes.nullable(),
  cleanupPolicy: z.string().nullable(),
  retentionMs: z.number().nullable(),
  minInSyncReplicas: z.number().int().nullable(),
  /** Records per second since the previous sample of this topic; null for the first sample. */
  recordsPerSec: z.number().nullable(),
  lastWriteMs: RecordTimestamp.nullable(),
  /** The reason why the topic or its configs could not be read; null without an error. */
  error: z.string().nullable(),
})
export type TopicStats = z.infer<typeof TopicStats>

/** The group that is furthest behind on a topic. */
export const TopicLag = z.object({
  topic: z.string(),
  /** Groups with committed offsets for the topic, and share groups with start offsets. */
  groupCount: z.number().int(),
  groupId: GroupId,
  /** Null if the lag could not be read for any group. */
  lagRecords: z.number().int().nullable(),
})
export type TopicLag = z.infer<typeof TopicLag>

/** Maximum number of topics in one request for rates. */
export const MAX_RATES_TOPICS = 50

/** Number of values in `recordsPerSec`, which covers the last hour. */
export const RATE_POINTS = 20

/** The rates of a topic in the last hour. */
export const TopicRates = z.object({
  name: z.string(),
  /** Records per second, oldest first. Null if the offsets could not be read. */
  recordsPerSec: z.array(z.number()).length(RATE_POINTS).nullable(),
})
export type TopicRates = z.infer<typeof TopicRates>

/** A partition with its replicas, offsets and size. */
export const PartitionDetail = z.object({
  partition: PartitionIndex,
  /** -1 without a leader. */
  leaderId: BrokerId,
  leaderEpoch: z.number().int(),
  replicas: z.array(BrokerId),
  inSyncReplicas: z.array(BrokerId),
  offlineReplicas: z.array(BrokerId),
  startOffset: Offset.nullable(),
  endOffset: Offset.nullable(),
  sizeBytes: SizeBytes.nullable(),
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
  partitions: z.array(PartitionDetail),
})
export type TopicDetail = z.infer<typeof TopicDetail>

/** A consumer group that reads a topic. */
export const TopicConsumer = z.object({
  groupId: GroupId,
  state: z.string(),
  /** Lag over this topic's partitions; null without a committed offset. */
  lagRecords: z.number().int().nullable(),
  /** True when the end offset of a partition could not be read: the lag is then at least `lagRecords`. */
  isLagPartial: z.boolean(),
  memberCount: z.number().int(),
})
export type TopicConsumer = z.infer<typeof TopicConsumer>

/** A topic to create. */
export const CreateTopicInput = z.object({
  connectionId: ConnectionId,
  name: TopicName,
  partitionCount: z.number().int().min(1, 'At least one partition.').max(10_000),
  replicationFactor: z.number().int().min(1, 'At least one replica.').max(32_767),
  configs: z.record(z.string(), z.string()),
  confirmation: Confirmation,
})
export type CreateTopicInput = z.infer<typeof CreateTopicInput>

const OneTopic = { connectionId: ConnectionId, name: z.string() }

/** The `topics` service. */
export const topics = {
  list: query({
    doc: 'Topics of a connection by name, including internal ones; at most 50,000.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.array(TopicSummary),
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  stats: query({
    doc: 'Statistics of the requested topics, in the requested order. If a topic could not be read, its statistics have an error.',
    input: z.object({ connectionId: ConnectionId, names: z.array(z.string()).max(MAX_STATS_TOPICS) }),
    output: z.array(TopicStats),
    errors: ['not-connected', 'timeout'],
  }),
  lags: query({
    doc: 'The highest lag of each topic that groups read. `isPartial`: some groups could not be read.',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({ lags: z.array(TopicLag), isPartial: z.boolean() }),
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  rates: query({
    doc: 'The rates of the requested topics in the last hour, in the requested order. They are estimated from the timestamps of the records.',
    input: z.object({ connectionId: ConnectionId, names: z.array(z.string()).max(MAX_RATES_TOPICS) }),
    output: z.array(TopicRates),
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  get: query({
    doc: 'One topic with its partitions, by index. Offsets and sizes are null when the leader does not respond.',
    input: z.object(OneTopic),
    output: TopicDetail,
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error'],
  }),
  configs: query({
    doc: 'All configs of one topic, by name.',
    input: z.object(OneTopic),
    output: z.array(ConfigEntry),
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error'],
  }),
  consumers: query({
    doc: 'Groups with committed offsets or assigned partitions of a topic, highest lag first.',
    input: z.object(OneTopic),
    output: z.array(TopicConsumer),
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  create: mutation({
    doc: 'Creates a topic; resolves when its partitions have leaders.',
    input: CreateTopicInput,
    output: z.object({ name: z.string(), topicId: z.string().nullable() }),
    errors: [
      'broker-error',
      'invalid-input',
      'already-exists',
      'not-connected',
      'timeout',
      'read-only',
      'confirmation-required',
    ],
  }),
  deleteRecords: mutation({
    doc: 'Deletes all records before the given offset of each partition permanently; -1 deletes all records.',
    input: z.object({
      ...OneTopic,
      partitions: z
        .array(z.object({ partition: PartitionIndex, beforeOffset: Offset }))
        .min(1)
        .max(10_000),
      confirmation: Confirmation,
    }),
    output: z.array(
      z.object({ partition: PartitionIndex, startOffset: Offset.nullable(), error: z.string().nullable() }),
    ),
    errors: ['not-connected', 'timeout', 'not-found', 'broker-error', 'read-only', 'confirmation-required'],
  }),
} as const
