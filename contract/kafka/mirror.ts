/** Mirrors: the three connectors of MirrorMaker 2 on a Connect cluster, seen as one. `changes.ts` pauses and deletes them. */

import { z } from 'zod'
import { Caveat, Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import { Confirmation, ConnectionId, TimestampMs } from '../values.ts'
import { ConnectorConfig, ConnectorName, ConnectUrlChoice, ServerFinding } from './connect.ts'

/** The longest time for which a drill keeps the source stopped. */
export const MAX_STOP_SECONDS = 600

const Patterns = z.string().trim().max(10_000)
const Alias = z
  .string()
  .trim()
  .max(100)
  .regex(/^[\w-]+$/, 'An alias becomes part of topic names. Use letters, digits, "_" and "-".')

/** What a user chooses for a new mirror. */
export const MirrorSpec = z.object({
  name: z
    .string()
    .trim()
    .max(200)
    .regex(/^[\w.-]+$/, 'The mirror name can contain only letters, digits, ".", "_" and "-".'),
  sourceId: ConnectionId,
  targetId: ConnectionId,
  sourceAlias: Alias,
  targetAlias: Alias,
  /** Names or patterns, separated by commas. Empty means all. */
  topics: Patterns,
  groups: Patterns,
  keepsTopicNames: z.boolean(),
  isExactlyOnce: z.boolean(),
  syncsGroupOffsets: z.boolean(),
  /** If true, the offset syncs are kept on the target. */
  readsSourceOnly: z.boolean(),
  /** Java properties for all three connectors. They win over what the form sets. */
  settings: z.string().max(100_000),
})
export type MirrorSpec = z.infer<typeof MirrorSpec>

/** What creating a mirror would do. A finding of the level `error` prevents it. */
export const MirrorPlan = z.object({
  findings: z.array(ServerFinding),
  topics: z.array(z.object({ topic: z.string(), remoteTopic: z.string(), partitionCount: z.number() })),
  /** With masks for passwords. */
  configs: z.array(ConnectorConfig),
  /** The settings whose passwords the worker would store as plain text. */
  plainSecrets: z.array(z.string()),
})
export type MirrorPlan = z.infer<typeof MirrorPlan>

/** One of the two clusters. `connectionId` is null if no connection has its address. */
export const MirrorSide = z.object({
  alias: z.string(),
  bootstrapServers: z.string(),
  connectionId: ConnectionId.nullable(),
})
export type MirrorSide = z.infer<typeof MirrorSide>

/** A source connector, and the checkpoint and heartbeat connectors that belong to it. */
export const Mirror = z.object({
  name: z.string(),
  /** Identifies the mirror: the name of the source connector, or of the checkpoint connector if the source connector is missing. */
  connector: z.string(),
  source: MirrorSide,
  target: MirrorSide,
  topics: z.string(),
  syncsGroupOffsets: z.boolean(),
  readsSourceOnly: z.boolean(),
  connectors: z.array(z.object({ name: z.string(), state: z.string(), failure: z.string().nullable() })),
  /** The connectors that were created with the others, and no longer exist. */
  missingRoles: z.array(z.enum(['source', 'checkpoint', 'heartbeat'])),
})
export type Mirror = z.infer<typeof Mirror>

/** How far the copy of a partition is. A number is null if a side does not answer. */
export const PartitionLag = z.object({
  partition: z.number(),
  /** The next offset to copy. */
  position: z.number().nullable(),
  endOffset: z.number().nullable(),
  remoteEndOffset: z.number().nullable(),
  lagRecords: z.number().nullable(),
  /** The age of the oldest record that is not copied. */
  behindMs: z.number().nullable(),
})
export type PartitionLag = z.infer<typeof PartitionLag>

/** Where a group is in one partition, on both sides. */
export const GroupPosition = z.object({
  topic: z.string(),
  partition: z.number(),
  committedOffset: z.number().nullable(),
  /** The offset on the target in the latest checkpoint. */
  translatedOffset: z.number().nullable(),
  remoteCommittedOffset: z.number().nullable(),
  /** `ahead`: the group has read records that are not copied. `repeats`: it would read some again. `skips`: its offset on the target is beyond the translation. */
  translation: z.enum(['exact', 'ahead', 'repeats', 'skips', 'none', 'unknown']),
  maxRepeatedCount: z.number(),
})
export type GroupPosition = z.infer<typeof GroupPosition>

/** The state of a mirror, read from both clusters. */
export const MirrorStatus = z.object({
  readAtMs: TimestampMs,
  heartbeatMs: z.number().nullable(),
  /** Java reports its position only now and then, so its lag is an upper bound. */
  caveats: Caveats,
  topics: z.array(
    z.object({ topic: z.string(), remoteTopic: z.string(), partitions: z.array(PartitionLag) }),
  ),
  groups: z.array(
    z.object({
      groupId: z.string(),
      checkpointMs: z.number().nullable(),
      hasRemoteMembers: z.boolean(),
      positions: z.array(GroupPosition),
    }),
  ),
  /** The groups that have offsets in the topics, but that `groups` or `groups.exclude` leaves out. */
  excludedGroupIds: z.array(z.string()),
  /** False if further groups of the source can have offsets in the topics. */
  hasReadAllGroups: z.boolean(),
  /** Gaps in the copy, sides that do not answer, and schema ids. */
  findings: z.array(ServerFinding.extend({ missingSchemaIds: z.array(z.int()).optional() })),
})
export type MirrorStatus = z.infer<typeof MirrorStatus>

/** Consecutive records with the same problem. Offsets are those of the source, except for `duplicate` and `extra`. */
export const Difference = z.object({
  kind: z.enum(['missing', 'different', 'duplicate', 'extra']),
  topic: z.string(),
  remoteTopic: z.string(),
  partition: z.number(),
  firstOffset: z.number(),
  lastOffset: z.number(),
  count: z.number(),
})
export type Difference = z.infer<typeof Difference>

/** The result of a comparison so far. */
export const Verification = z.object({
  isDone: z.boolean(),
  progressRatio: z.number(),
  topics: z.array(
    z.object({
      topic: z.string(),
      equal: z.number(),
      missing: z.number(),
      different: z.number(),
      duplicate: z.number(),
      extra: z.number(),
      /** Not copied yet. */
      pending: z.number(),
      /** Removed from one side by retention or compaction. */
      expired: z.number(),
    }),
  ),
  differences: z.array(Difference),
  findings: z.array(ServerFinding),

  caveats: z.array(Caveat),
})
export type Verification = z.infer<typeof Verification>

/** The result of a fail-over drill so far. */
export const Drill = z.object({
  startMs: TimestampMs,
  isDone: z.boolean(),
  hasStoppedSource: z.boolean(),
  progressRatio: z.number(),
  /** A step that runs has no duration. */
  steps: z.array(z.object({ label: z.string(), durationMs: z.number().nullable() })),
  topics: z.array(
    z.object({
      topic: z.string(),
      lostCount: z.number(),
      firstLost: z.object({ partition: z.number(), offset: z.number() }).nullable(),
    }),
  ),
  groups: z.array(
    z.object({
      groupId: z.string(),
      /** The lost records that the group has not read. */
      lostCount: z.number(),
      repeatedCount: z.number(),
      skippedCount: z.number(),
    }),
  ),
  findings: z.array(ServerFinding),
  caveats: z.array(Caveat),
})
export type Drill = z.infer<typeof Drill>

const Worker = z.object({ connectionId: ConnectionId, connectUrl: ConnectUrlChoice })

/** Names a mirror. `sourceId` and `targetId` apply if no connection has the address of that side, or several do. */
export const MirrorAddress = Worker.extend({
  connector: ConnectorName,
  sourceId: ConnectionId.optional(),
  targetId: ConnectionId.optional(),
})
export type MirrorAddress = z.infer<typeof MirrorAddress>

/** The `mirror` service. */
export const mirror = {
  list: query({
    doc: 'The mirrors of a Connect cluster, by name.',
    input: Worker,
    output: z.array(Mirror),
  }),
  describe: query({ doc: 'One mirror.', input: MirrorAddress, output: Mirror }),
  plan: query({
    doc: 'Checks a new mirror against both clusters and the other mirrors. Writes nothing.',
    input: Worker.extend({ spec: MirrorSpec }),
    output: MirrorPlan,
  }),
  create: mutation({
    doc: 'Creates all three connectors, or none. The write protection of the target applies too, and that of the source if it keeps the offset syncs.',
    effect: 'cluster-change',
    input: Worker.extend({
      ...MirrorSpec.shape,
      /** Must be true if the plan lists `plainSecrets`. */
      acceptsPlainSecrets: z.boolean(),
      confirmation: Confirmation,
    }),
    label: ({ name }) => ({ action: 'create the mirror', objectName: name }),
    output: z.object({ connector: z.string() }),
  }),
  resume: mutation({
    doc: 'Resumes the connectors and restarts their failed tasks, with the write protection of `create`.',
    effect: 'cluster-change',
    input: MirrorAddress.extend({ confirmation: Confirmation }),
    label: ({ connector }) => ({ action: 'resume the mirror', objectName: connector }),
    output: z.object({}),
  }),
  complete: mutation({
    doc: 'Creates the missing connectors from the settings of the remaining ones, with the write protection of `create`.',
    effect: 'cluster-change',
    input: MirrorAddress.extend({ confirmation: Confirmation }),
    label: ({ connector }) => ({ action: 'complete the mirror', objectName: connector }),
    output: z.object({}),
  }),
  copySchemas: mutation({
    doc: 'Adds schemas of the source to the registry of this connection, with their ids, subjects, references, rules and settings. It refuses an id or a version that is taken.',
    effect: 'cluster-change',
    input: z.object({
      connectionId: ConnectionId,
      sourceId: ConnectionId,
      ids: z.array(z.int()).min(1).max(100),
      confirmation: Confirmation,
    }),
    label: (_input, objectName) => ({ action: 'copy the schemas', objectName }),
    /** `caveats` say what the target lacks of the schemas and of their subjects. */
    output: z.object({ versionCount: z.int(), caveats: z.array(Caveat) }),
  }),
  status: query({
    doc: 'The lag of each partition and the positions of each group. A side that does not answer becomes a finding.',
    input: MirrorAddress,
    output: MirrorStatus,
  }),
  verify: stream({
    doc: 'Compares the records of both sides by key, value, headers and time. Each item is the whole result so far.',
    input: MirrorAddress,
    item: Verification,
  }),
  drill: stream({
    doc: 'Counts the records that a failure of the source would lose and repeat. Each item is the whole result so far.',
    input: MirrorAddress.extend({
      /** Only between two local clusters: stops the source for this long, and starts it again. Otherwise a drill only reads. */
      stopSeconds: z.number().int().min(0).max(MAX_STOP_SECONDS).optional(),
    }),
    item: Drill,
  }),
} as const
