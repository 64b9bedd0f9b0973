/**
 * Defines the replica map and cluster events. The map shows the replicas on each broker. An event reports that a
 * leader, a replica set or the state of a broker has changed.
 */
import { z } from 'zod'
import { BrokerId, PartitionIndex, TimestampMs } from '../values.ts'

/**
 * Maximum number of events that are kept per cluster. A page uses these events to show what happened before the user
 * opened the page.
 */
export const MAX_RETAINED_EVENTS = 2_000

/** A broker on the replica map. */
export const MapBroker = z.object({
  id: BrokerId,
  rack: z.string().nullable(),
  /**
   * True when the broker is fenced or not in the metadata, or when the supervisor of the local cluster reports that the
   * node is not running.
   */
  isDown: z.boolean(),
})
export type MapBroker = z.infer<typeof MapBroker>

/** A partition on the replica map. */
export const MapPartition = z.object({
  partition: PartitionIndex,
  /**
   * The leader according to the metadata; -1 if there is no leader. The metadata can still name a broker that has just
   * failed.
   */
  leaderId: BrokerId,
  leaderEpoch: z.number().int(),
  /** In assignment order: the preferred leader is first. */
  replicas: z.array(BrokerId),
  inSync: z.array(BrokerId),
})
export type MapPartition = z.infer<typeof MapPartition>

/** A topic on the replica map. */
export const MapTopic = z.object({
  name: z.string(),
  isInternal: z.boolean(),
  /** Sorted by partition index. */
  partitions: z.array(MapPartition),
})
export type MapTopic = z.infer<typeof MapTopic>

/** A period in which at least one partition has no leader. */
export const Unavailability = z.object({
  sinceMs: TimestampMs,
  /** Null until all partitions have a leader again. */
  untilMs: TimestampMs.nullable(),
  partitionCount: z.number().int(),
  /** Number of partitions that still have no leader. */
  openCount: z.number().int(),
  /** The longest time that a partition had no leader. Counts only the partitions that have recovered. */
  longestMs: z.number(),
})
export type Unavailability = z.infer<typeof Unavailability>

/** A snapshot of all replicas of a cluster. Loupe builds it by polling the metadata. */
export const ClusterMap = z.object({
  /** Time of the metadata poll. */
  atMs: TimestampMs,
  brokers: z.array(MapBroker),
  /** Sorted by name. */
  topics: z.array(MapTopic),
  /** The latest period in which a partition had no leader; null before the first such period. */
  unavailability: Unavailability.nullable(),
  /** The `sequence` of the newest event. The map can overtake the events that have led to it. */
  lastEventSequence: z.number().int().optional(),
  /**
   * The error of the last metadata poll, or null. After an error, the other fields contain the result of the last
   * successful poll.
   */
  error: z.string().nullable(),
})
export type ClusterMap = z.infer<typeof ClusterMap>

const TopicPartitionFields = { topic: z.string(), partition: PartitionIndex }

/** A change of leaders, replicas or brokers. */
export const ClusterEvent = z.object({
  sequence: z.number().int(),
  /** Time of the metadata poll that detected the change. The change happened up to one poll interval earlier. */
  timeMs: TimestampMs,
  what: z.discriminatedUnion('kind', [
    /** A new leader, or the same leader with a new epoch. In `from` and `to`, -1 means that there is no leader. */
    z.object({
      kind: z.literal('leader'),
      ...TopicPartitionFields,
      from: BrokerId,
      to: BrokerId,
      leaderEpoch: z.number().int(),
      /** How long the partition had no leader, in ms; null when the partition had a leader in every metadata poll. */
      afterMs: z.number().nullable(),
    }),
    z.object({
      kind: z.literal('inSync'),
      ...TopicPartitionFields,
      from: z.array(BrokerId),
      to: z.array(BrokerId),
    }),
    z.object({
      kind: z.literal('replicas'),
      ...TopicPartitionFields,
      from: z.array(BrokerId),
      to: z.array(BrokerId),
    }),
    /** The previous leader is available again; there was no election. */
    z.object({ kind: z.literal('available'), ...TopicPartitionFields, afterMs: z.number() }),
    /** The coordinator of a non-empty group has moved. Sent when the new coordinator responds. */
    z.object({ kind: z.literal('coordinator'), groupId: z.string(), from: BrokerId, to: BrokerId }),
    z.object({ kind: z.literal('broker'), brokerId: BrokerId, change: z.enum(['fenced', 'unfenced']) }),
    /** Reported by the supervisor of the local cluster. */
    z.object({
      kind: z.literal('node'),
      nodeId: BrokerId,
      change: z.enum(['started', 'stopped', 'killed', 'failed', 'frozen', 'unfrozen']),
    }),
    /** No node of the local cluster ran for a while, or they began to be short of processor time. */
    z.object({ kind: z.literal('stall'), cause: z.enum(['pause', 'shortage']), durationMs: z.number() }),
    /**
     * The metadata was not polled between `sinceMs` and `timeMs`, so the exact time of changes in this period is
     * unknown.
     */
    z.object({ kind: z.literal('gap'), sinceMs: TimestampMs }),
  ]),
})
export type ClusterEvent = z.infer<typeof ClusterEvent>
/** What happened in a `ClusterEvent`. */
export type ClusterEventDetail = ClusterEvent['what']

/** The result of electing preferred leaders. */
export const ElectionResult = z.object({
  /** Number of partitions whose preferred leader was elected. */
  electedCount: z.number().int(),
  failed: z.array(z.object({ ...TopicPartitionFields, error: z.string() })),
})
export type ElectionResult = z.infer<typeof ElectionResult>
