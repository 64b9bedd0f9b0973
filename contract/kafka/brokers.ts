/** The brokers of a cluster and their configs. */

import { z } from 'zod'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { ClusterEvent, ClusterMap, ElectionResult } from '../types/cluster-map.ts'
import { Quorum } from '../types/quorum.ts'
import { BrokerId, Confirmation, ConnectionId, SizeBytes, TimestampMs } from '../values.ts'

/** A broker that the cluster reports as up, but that does not answer this computer while other brokers do. */
export const SilentBroker = z.object({
  brokerId: BrokerId,
  /** A `slow` broker answers after several seconds. A `refusing` one rejects a login that the others accept. A `full` one serves only its open connections. */
  kind: z.enum(['silent', 'slow', 'refusing', 'full']),
  /** When Loupe first missed an answer. The failure can be older. */
  sinceMs: TimestampMs,
  /** The last error as a phrase, such as `connection timed out`. */
  reason: z.string(),
})
export type SilentBroker = z.infer<typeof SilentBroker>

/** A broker and statistics about its replicas. */
export const Broker = z.object({
  id: BrokerId,
  /** The host and the port are null if the cluster names the broker only among the replicas, as Kafka before 4.0 does if it is down. */
  host: z.string().nullable(),
  port: z.number().int().nullable(),
  rack: z.string().nullable(),
  /** True if the node also has the controller role and is the active controller. */
  isController: z.boolean(),
  /** True if the broker is down. */
  isFenced: z.boolean(),
  partitionCount: z.number().int(),
  leaderCount: z.number().int(),
  /**
   * Number of replicas on this broker that are not in sync. If the broker is fenced, all its replicas are counted.
   */
  outOfSyncCount: z.number().int(),
  /** Total size of all replicas; null when the size could not be read (see `logDirError`). */
  sizeBytes: SizeBytes.nullable(),
  diskTotalBytes: SizeBytes.nullable(),
  diskUsableBytes: SizeBytes.nullable(),
  /** Only for a broker with several log directories. The two sizes above are then their sums. */
  fullestDisk: z.object({ path: z.string(), totalBytes: SizeBytes, usableBytes: SizeBytes }).optional(),
  logDirError: z.string().nullable(),
  /** The paths of the log directories that the broker reports as failed. */
  failedLogDirs: z.array(z.string()).optional(),
  silence: SilentBroker.optional(),
})
export type Broker = z.infer<typeof Broker>

/** The brokers of a cluster, and its total topic and partition counts. */
export const ClusterSummary = z.object({
  clusterId: z.string().nullable(),
  /**
   * Node id of the active controller, which can be a node without the broker role. Null when no controller is known.
   */
  controllerId: BrokerId.nullable(),
  brokers: z.array(Broker),
  topicCount: z.number().int(),
  partitionCount: z.number().int(),
  leaderlessCount: z.number().int(),
  /** The first partitions without a leader, such as `orders-2`. */
  leaderlessNames: z.array(z.string()).optional(),
  underReplicatedCount: z.number().int(),
  /** With a caveat about `topics`, all counts of topics, partitions and replicas are lower bounds. */
  caveats: Caveats,
})
export type ClusterSummary = z.infer<typeof ClusterSummary>

/** The source of a config value. */
export const ConfigSource = z.enum([
  'topic',
  'broker',
  'brokerDefault',
  'static',
  'default',
  'group',
  'unknown',
])
export type ConfigSource = z.infer<typeof ConfigSource>

/** One config of a topic or broker. */
export const ConfigEntry = z.object({
  name: z.string(),
  /** Null when the config is sensitive or has no value. */
  value: z.string().nullable(),
  source: ConfigSource,
  isReadOnly: z.boolean(),
  isSensitive: z.boolean(),
  /** Kafka's type name, for example LONG; empty when the broker is too old to report it. */
  type: z.string(),
  documentation: z.string(),
  /** The value of this config at each source that sets it, in order of precedence. The default is last. */
  synonyms: z.array(z.object({ name: z.string(), value: z.string().nullable(), source: ConfigSource })),
  /** The value that applies if the config is not overridden; null when unknown. */
  defaultValue: z.string().nullable(),
})
export type ConfigEntry = z.infer<typeof ConfigEntry>

/**
 * The text that the user types to confirm a leader election. An election affects many partitions, so there is no single
 * object name to type.
 */
export const ELECTION_CONFIRMATION_TEXT = 'preferred leaders'

/** The `brokers` service: brokers, replica placement and the metadata quorum. */
export const brokers = {
  summary: query({
    doc: 'Returns the cluster id, the controller and the brokers, sorted by id. Includes the replica counts and disk sizes of each broker.',
    input: z.object({ connectionId: ConnectionId }),
    output: ClusterSummary,
  }),
  configs: query({
    doc: 'All configs of one broker, sorted by name.',
    input: z.object({ connectionId: ConnectionId, brokerId: BrokerId }),
    output: z.array(ConfigEntry),
  }),
  map: stream({
    doc: 'All replicas of all partitions. Sent immediately and again after each change.',
    input: z.object({ connectionId: ConnectionId }),
    item: ClusterMap,
  }),
  events: stream({
    doc: 'Cluster events, such as leader changes. Sends the stored events from oldest to newest, and then each new event.',
    input: z.object({ connectionId: ConnectionId }),
    item: ClusterEvent,
  }),
  quorum: query({
    doc: 'Returns the feature levels and the state of the metadata quorum: its leader, voters and observers, and the lag of each.',
    input: z.object({ connectionId: ConnectionId }),
    output: Quorum,
  }),
  electPreferred: mutation({
    doc: 'Elects the preferred leader of each partition whose preferred replica is in sync.',
    effect: 'cluster-change',
    input: z.object({ connectionId: ConnectionId, confirmation: Confirmation }),
    label: () => ({ action: 'elect the preferred leaders', objectName: ELECTION_CONFIRMATION_TEXT }),
    output: ElectionResult,
  }),
} as const
