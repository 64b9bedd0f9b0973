/** The brokers of a cluster and their configs. */
import { z } from 'zod'
import { ClusterEvent, ClusterMap, ElectionResult } from './cluster-map.ts'
import { mutation, query, stream } from './define.ts'
import { Quorum } from './quorum.ts'
import { BrokerId, Confirmation, ConnectionId, SizeBytes } from './values.ts'

/** A broker and its replicas. */
export const Broker = z.object({
  id: BrokerId,
  host: z.string(),
  port: z.number().int(),
  rack: z.string().nullable(),
  /** True for a combined node that is the active controller. */
  isController: z.boolean(),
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
  logDirError: z.string().nullable(),
})
export type Broker = z.infer<typeof Broker>

/** A cluster's brokers, and counts over all topics. */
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
  underReplicatedCount: z.number().int(),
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
  /** All values of this config, from the most specific source to the default. */
  synonyms: z.array(z.object({ name: z.string(), value: z.string().nullable(), source: ConfigSource })),
  /** The value without an override; null when unknown. */
  defaultValue: z.string().nullable(),
})
export type ConfigEntry = z.infer<typeof ConfigEntry>

/** The `brokers` service: brokers, replica placement and the metadata quorum. */
export const brokers = {
  summary: query({
    doc: 'Cluster id, controller and every broker by id, with replica counts and disk sizes.',
    input: z.object({ connectionId: ConnectionId }),
    output: ClusterSummary,
    errors: ['not-connected', 'timeout', 'broker-error'],
  }),
  configs: query({
    doc: 'All configs of one broker, by name.',
    input: z.object({ connectionId: ConnectionId, brokerId: BrokerId }),
    output: z.array(ConfigEntry),
    errors: ['not-connected', 'timeout', 'broker-error', 'not-found'],
  }),
  map: stream({
    doc: 'All replicas of all partitions. Sent immediately and again after each change.',
    input: z.object({ connectionId: ConnectionId }),
    item: ClusterMap,
    errors: ['not-found'],
  }),
  events: stream({
    doc: 'Changes in the cluster: first the stored events, oldest first, then each new event.',
    input: z.object({ connectionId: ConnectionId }),
    item: ClusterEvent,
    errors: ['not-found'],
  }),
  quorum: query({
    doc: 'Leader, voters and observers of the metadata quorum with their lag, and the feature levels.',
    input: z.object({ connectionId: ConnectionId }),
    output: Quorum,
    errors: ['not-connected', 'timeout', 'broker-error', 'unsupported'],
  }),
  electPreferred: mutation({
    doc: 'Elects the preferred leader of each partition, if this replica is in sync.',
    input: z.object({ connectionId: ConnectionId, confirmation: Confirmation }),
    output: ElectionResult,
    errors: ['not-connected', 'timeout', 'broker-error', 'read-only', 'confirmation-required'],
  }),
} as const
