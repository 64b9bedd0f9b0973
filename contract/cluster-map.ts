/** The replicas of a cluster by broker, and the events that changed them. */
import { z } from 'zod'
import { BrokerId, PartitionIndex, TimestampMs } from './values.ts'

/** Maximum number of events that are kept per cluster, so that a page can show events from before it opened. */
export const MAX_KEPT_EVENTS = 2_000

/** A broker on the replica map. */
export const MapBroker = z.object({
  id: BrokerId,
  rack: z.string().nullable(),
  /**
   * True when the broker is fenced or not in the metadata, or when the supervisor of the local cluster reports that
   * it does not run.
   */
  isDown: z.boolean(),
})
export type MapBroker = z.infer<typeof MapBroker>

/** A partition on the replica map. */
export const MapPartition = z.object({
  partition: PartitionIndex,
  /**
   * The leader according to the metadata; -1 without a leader. The metadata can still name a broker that has just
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
  /** Sorted by index. */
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
  /** Longest time that a partition had no leader. Partitions that still have no leader are not included. */
  longestMs: z.number(),
})
export type Unavailability = z.infer<typeof Unavailability>

/** All replicas of a cluster. Loupe polls the metadata; each poll is called a check. */
export const ClusterMap = z.object({
  /** Time of the check. */
  atMs: TimestampMs,
  brokers: z.array(MapBroker),
  /** Sorted by name. */
  topics: z.array(MapTopic),
  /** The latest period without a leader; null before the first such period. */
  unavailability: Unavailability.nullable(),
  /** The error of the last check, or null. After an error, the other fields have the result of the previous check. */
  error: z.string().nullable(),
})
export type ClusterMap = z.infer<typeof ClusterMap>

const PartitionName = { topic: z.string(), partition: PartitionIndex }

/** A change of leaders, replicas or brokers. */
export const ClusterEvent = z.object({
  sequence: z.number().int(),
  /** Time of the check that detected the change. The change happened up to one check interval earlier. */
  timeMs: TimestampMs,
  what: z.discriminatedUnion('kind', [
    /** A new leader, or the same leader with a new epoch. -1 means that there is no leader. */
    z.object({
      kind: z.literal('leader'),
      ...PartitionName,
      from: BrokerId,
      to: BrokerId,
      leaderEpoch: z.number().int(),
      /** Time without a leader, in ms; null when the partition had a leader in every check. */
      afterMs: z.number().nullable(),
    }),
    z.object({ kind: z.literal('inSync'), ...PartitionName, from: z.array(BrokerId), to: z.array(BrokerId) }),
    z.object({
      kind: z.literal('replicas'),
      ...PartitionName,
      from: z.array(BrokerId),
      to: z.array(BrokerId),
    }),
    /** The previous leader is available again; there was no election. */
    z.object({ kind: z.literal('available'), ...PartitionName, afterMs: z.number() }),
    /** The coordinator of a non-empty group has moved. Sent when the new coordinator responds. */
    z.object({ kind: z.literal('coordinator'), groupId: z.string(), from: BrokerId, to: BrokerId }),
    z.object({ kind: z.literal('broker'), brokerId: BrokerId, change: z.enum(['fenced', 'unfenced']) }),
    /** Reported by the supervisor of the local cluster. */
    z.object({
      kind: z.literal('node'),
      nodeId: BrokerId,
      change: z.enum(['started', 'stopped', 'killed', 'failed', 'frozen', 'unfrozen']),
    }),
    /** No check ran since `sinceMs`, so the exact time of changes in this period is unknown. */
    z.object({ kind: z.literal('gap'), sinceMs: TimestampMs }),
  ]),
})
export type ClusterEvent = z.infer<typeof ClusterEvent>
/** What happened in a `ClusterEvent`. */
export type ClusterChange = ClusterEvent['what']

/** The result of electing preferred leaders. */
export const ElectionResult = z.object({
  /** Number of partitions whose preferred leader was elected. */
  electedCount: z.number().int(),
  failed: z.array(z.object({ ...PartitionName, error: z.string() })),
})
export type ElectionResult = z.infer<typeof ElectionResult>
