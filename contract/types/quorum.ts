/** The metadata quorum of a cluster, and its feature levels. */
import { z } from 'zod'
import { BrokerId, TimestampMs } from '../values.ts'

/** A voter or observer of the quorum. */
export const QuorumReplica = z.object({
  nodeId: BrokerId,
  role: z.enum(['leader', 'voter', 'observer']),
  /** End offset of the replica's metadata log; -1 when unknown. */
  logEndOffset: z.number().int(),
  /** Number of records by which the replica lags behind the leader; null when unknown. */
  lagRecords: z.number().int().nullable(),
  /** When the replica last fetched, and when it was last caught up with the leader; null when unknown. */
  lastFetchMs: TimestampMs.nullable(),
  lastCaughtUpMs: TimestampMs.nullable(),
})
export type QuorumReplica = z.infer<typeof QuorumReplica>

/** A feature with its supported levels and its finalized level. */
export const FeatureLevel = z.object({
  name: z.string(),
  /** 0 when the feature is disabled. */
  level: z.number().int(),
  minLevel: z.number().int(),
  maxLevel: z.number().int(),
})
export type FeatureLevel = z.infer<typeof FeatureLevel>

/** State of the metadata quorum. */
export const Quorum = z.object({
  /** -1 if the quorum has no leader. */
  leaderId: BrokerId,
  leaderEpoch: z.number().int(),
  /** The high watermark: the first offset that is not committed. */
  highWatermark: z.number().int(),
  /** The leader first, then voters, then observers. Nodes with the same role are sorted by node id. */
  replicas: z.array(QuorumReplica),
  /** Sorted by name. */
  features: z.array(FeatureLevel),
})
export type Quorum = z.infer<typeof Quorum>
