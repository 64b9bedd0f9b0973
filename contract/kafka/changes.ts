/**
 * Changes to a cluster. The user can apply a change directly, or stage several changes in a plan, review the plan and
 * then apply it.
 */

import { z } from 'zod'
import { isSecretSetting } from '#broker/data'
import { Caveats } from '../caveat.ts'
import { mutation, query, stream } from '../define.ts'
import {
  Confirmation,
  ConnectionId,
  GroupId,
  Identity,
  Int64,
  Offset,
  PartitionIndex,
  TopicName,
} from '../values.ts'
import { Acl } from './acls.ts'
import { Reassignment } from './balancer.ts'
import { ConnectorConfig, ConnectorName, ConnectorOffset, ConnectUrlChoice } from './connect.ts'
import { MAX_RESET_PARTITIONS, OffsetsResult } from './offsets.ts'
import { formatQuotaEntity, QuotaEntity, QuotaName } from './quotas.ts'
import { RoleDefinition, RoleName } from './roles.ts'
import { CompatibilityLevel, RegistryFields, RegistryMode, SchemaText, SubjectName } from './schemas.ts'
import { ScramMechanism, UserName } from './users.ts'

/** Maximum number of changes in a plan, and in one call. */
export const MAX_CHANGES = 500

/** Maximum number of schema versions in one `restoreSchema` change. */
export const MAX_RESTORED_VERSIONS = 1_000

const Change = z.object({
  /** The change is refused if one of these objects has been replaced. The user cannot override that. */
  boundTo: Identity.optional(),
  /** Only in an undo: the properties of the object as the undone change left them. Other values are a conflict. */
  leftAs: z.record(z.string(), z.string()).optional(),
})
const OfConnector = { connector: ConnectorName, connectUrl: ConnectUrlChoice }
const TargetState = z.enum(['RUNNING', 'PAUSED', 'STOPPED'])

/** A change to one object of a cluster, such as a topic, a subject or an ACL. */
export const ClusterChange = z.discriminatedUnion('type', [
  Change.extend({
    type: z.literal('topicConfig'),
    topic: z.string().min(1).max(249),
    config: z.string().min(1).max(249),
    /** Null removes the override, so that the default applies. */
    value: z.string().max(100_000).nullable(),
  }),
  Change.extend({
    type: z.literal('brokerConfig'),
    /** Null changes the default of all brokers. */
    brokerId: z.number().int().min(0).nullable(),
    config: z
      .string()
      .min(1)
      .max(249)
      .refine(
        (name) => !isSecretSetting(name),
        'Loupe saves changes on disk. Set a secret with kafka-configs.',
      ),
    value: z.string().max(100_000).nullable(),
  }),
  Change.extend({
    type: z.literal('addPartitions'),
    topic: z.string().min(1).max(249),
    /** The new total number of partitions. */
    partitionCount: z.number().int().min(1).max(10_000),
  }),
  Change.extend({
    type: z.literal('createTopic'),
    topic: TopicName,
    /** Null selects the default of the brokers, here and in `replicationFactor`. */
    partitionCount: z.number().int().min(1).max(10_000).nullable(),
    replicationFactor: z.number().int().min(1).max(32_767).nullable(),
    configs: z.record(z.string(), z.string()),
  }),
  Change.extend({
    type: z.literal('deleteTopic'),
    topic: z.string().min(1).max(249),
    /** True to refuse a topic that has records. The undo of `createTopic` must not destroy data. */
    onlyIfEmpty: z.boolean().optional(),
  }),
  /** Deletes records from the start of the log. Kafka cannot delete any from its middle. */
  Change.extend({
    type: z.literal('deleteRecords'),
    topic: z.string().min(1).max(249),
    /** The id of the topic that the user has seen. The change is refused if the topic has another one. */
    topicId: z.string().nullable().optional(),
    /** Null for all partitions. */
    partition: PartitionIndex.nullable(),
    /** The first offset that stays. Null deletes all records that exist when the change is applied. */
    beforeOffset: Offset.nonnegative().nullable(),
    /** Set by Loupe before it sends the change, so that a repeated request deletes no later records. */
    ranges: z
      .array(z.object({ partition: PartitionIndex, startOffset: Offset, beforeOffset: Offset }))
      .optional(),
  }),
  /**
   * Saves a snapshot, sets committed offsets and reads them back. Refused if the group has members, or has committed
   * another offset than the expected one.
   */
  Change.extend({
    type: z.literal('groupOffsets'),
    groupId: GroupId,
    offsets: z
      .array(
        z.object({
          topic: z.string(),
          partition: PartitionIndex,
          /** Null deletes the offset. */
          offset: Int64.nullable(),
          metadata: z.string(),
          expectedOffset: Int64.nullable(),
        }),
      )
      .min(1)
      .max(MAX_RESET_PARTITIONS),
    /**
     * Names a reset that the user has just planned, for example `Earliest`. Its offsets are kept within the log.
     */
    reason: z.string().max(1_000).optional(),
    /** Only in an undo: the part of the group that it may not restore. */
    caveat: z.string().max(1_000).optional(),
  }),
  /** Adds a version to a subject of the schema registry. Creates the subject if it does not exist. */
  Change.extend({
    type: z.literal('registerSchema'),
    subject: SubjectName,
    /** `attachments` has `metadata` and `ruleSet`. The registry can take an omitted one from the latest version. */
    schema: SchemaText.extend({ attachments: RegistryFields.optional() }),
    /** Set for an earlier version that a reference needs: its number in the files. */
    referencedAs: z.number().int().optional(),
  }),
  Change.extend({
    type: z.literal('deleteSchema'),
    subject: SubjectName,
    /** Null deletes all versions. */
    version: z.number().int().min(1).nullable(),
    /**
     * False for a soft delete, after which consumers can still fetch the schema. A permanent delete requires a soft
     * delete first.
     */
    isPermanent: z.boolean(),
  }),
  /** Registers deleted versions again. They keep their schema ids and get new version numbers. */
  Change.extend({
    type: z.literal('restoreSchema'),
    subject: SubjectName,
    versions: z.array(z.number().int().min(1)).min(1).max(MAX_RESTORED_VERSIONS),
    /** The compatibility level that was deleted with the subject. */
    level: CompatibilityLevel.optional(),
    /** The other settings that were deleted with the subject. */
    settings: RegistryFields.optional(),
    /** Set by Loupe before it sends the change, if the subject has no other versions: the level that it has in the end. */
    keptLevel: CompatibilityLevel.nullable().optional(),
  }),
  /** Replaces the settings of a subject, such as its default rules. Its compatibility level stays. */
  Change.extend({
    type: z.literal('schemaSettings'),
    subject: SubjectName,
    settings: RegistryFields,
    /** Set by Loupe before it sends the change: the level to write again, because a registry only removes all settings. */
    keptLevel: CompatibilityLevel.nullable().optional(),
  }),
  Change.extend({
    type: z.literal('schemaCompatibility'),
    /** Set by Loupe before it removes the level: the other settings, which it must write again. */
    keptSettings: RegistryFields.optional(),
    /** Null changes the default of the registry. */
    subject: SubjectName.nullable(),
    /** Null removes the compatibility level, so that the default applies. */
    level: CompatibilityLevel.nullable(),
    /** True if a later change of the same plan sets the level again. */
    isTemporary: z.boolean().optional(),
  }),
  Change.extend({
    type: z.literal('schemaMode'),
    /** Null changes the default of the registry. */
    subject: SubjectName.nullable(),
    /** Null removes the mode, so that the default applies. */
    mode: RegistryMode.nullable(),
  }),
  Change.extend({ type: z.literal('createAcl'), acl: Acl }),
  Change.extend({ type: z.literal('deleteAcl'), acl: Acl }),
  Change.extend({
    type: z.literal('quota'),
    entity: QuotaEntity,
    quota: QuotaName,
    /** Null removes the quota. */
    value: z.number().min(0).nullable(),
  }),
  /** Creates the user if it does not exist. */
  Change.extend({
    type: z.literal('setPassword'),
    user: UserName,
    mechanism: ScramMechanism,
    /** Never stored in the plan or the activity log. While the change is staged, the service keeps it in memory. */
    password: z.string().min(1).max(1_000).optional(),
  }),
  /** Deletes the user's SCRAM credentials for all mechanisms. */
  Change.extend({ type: z.literal('deleteUser'), user: UserName }),
  /** Creates a connector, or replaces its config. The plan and the activity log hold references instead of passwords. */
  Change.extend({
    type: z.literal('saveConnector'),
    ...OfConnector,
    config: ConnectorConfig,
    /** If set, the connector must not exist, and starts in this state. */
    createAs: TargetState.optional(),
    /** True to discard the offsets of a deleted connector with this name. The connector must not exist. */
    startsOver: z.boolean().optional(),
  }),
  Change.extend({ type: z.literal('connectorState'), ...OfConnector, state: TargetState }),
  Change.extend({
    type: z.literal('restartConnector'),
    ...OfConnector,
    /** A number is the id of one task. */
    tasks: z.union([z.enum(['all', 'failed']), z.number().int().min(0)]),
    /** True to also remove the warnings, in Loupe's worker. All tasks restart. */
    dismissesWarnings: z.boolean().optional(),
  }),
  Change.extend({
    type: z.literal('connectorSnapshot'),
    ...OfConnector,
    /** The captured tables to read again, in Loupe's worker. Null cancels all snapshots of single tables. */
    tables: z.array(z.string().min(1).max(1_000)).min(1).max(10_000).nullable(),
  }),
  Change.extend({
    type: z.literal('deleteConnector'),
    ...OfConnector,
    /** True to also drop the replication slot, which cannot be undone. */
    dropsSlot: z.boolean().optional(),
  }),
  /** Sets offsets of a stopped connector. Null removes all of them. */
  Change.extend({
    type: z.literal('connectorOffsets'),
    ...OfConnector,
    offsets: z.array(ConnectorOffset).min(1).max(MAX_RESET_PARTITIONS).nullable(),
  }),
  /** Saves a role, and creates and deletes its ACLs. */
  Change.extend({
    type: z.literal('role'),
    role: RoleName,
    /** Null deletes the role. */
    definition: RoleDefinition.nullable(),
    /** `formatRole` of the role that was edited, or null for a new one. The change is refused if it has changed since. */
    basedOn: z.string().nullable().optional(),
    /** The `aclKey` of ACLs that stay even if the role no longer needs them. */
    keptKeys: z.array(z.string()).optional(),
  }),
  /** Creates or replaces a stream, a table or an INSERT query of the built-in streaming SQL. */
  Change.extend({
    type: z.literal('streamingSql'),
    sqlName: z.string().min(1),
    /** Null drops the object. Its topic stays. */
    statement: z.string().nullable(),
    startAt: z.enum(['earliest', 'latest']),
  }),
  /** Checks moves against the cluster again, and starts a run of the balancer. A cluster has one run at a time. */
  Change.extend({ ...Reassignment.shape, type: z.literal('reassign') }),
])
export type ClusterChange = z.infer<typeof ClusterChange>

const ChangeLine = z.object({
  property: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
})

/** Describes what a change would do, based on the current state of the cluster. */
export const ChangePreview = z.object({
  /** A key that identifies the changed object and property. A plan contains at most one change for each target. */
  target: z.string(),
  /** For example `Change config`. */
  action: z.string(),
  objectName: z.string(),
  /** The changed property, such as the name of a config. */
  property: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
  /** The details that the three fields above sum up for the activity log, for example one line for each setting. */
  lines: z.array(ChangeLine).optional(),
  consequence: z.string(),
  /** True when the change cannot be undone. */
  isPermanent: z.boolean(),
  /** True if the change deletes an object for good, or lets Kafka delete records. The app then asks for a typed name. */
  destroysData: z.boolean().optional(),
  /** Only for a cluster-wide change: what it applies to. */
  affects: z.string().optional(),
  /** Only for a topic to delete or to empty: the signs that it is in use, or why Loupe cannot tell. `consequence` repeats it. */
  use: z.string().optional(),
  /** Equals `problem` if the only obstacle is that the object of an undo has changed since. The user can override it. */
  conflict: z.string().optional(),
  /** What the change may leave out. `caveats` and the activity log repeat it. */
  caveat: z.string().optional(),
  /** How the change can do harm, although Kafka accepts it. Whatever shows a change shows all of them. */
  caveats: Caveats,
  /** The objects that the preview describes. */
  identity: Identity.optional(),
  command: z.string(),
  /** Reason why the change cannot be applied, or null. */
  problem: z.string().nullable(),
})
export type ChangePreview = z.infer<typeof ChangePreview>

/** The result of one change. */
export const ChangeResult = z.object({
  target: z.string(),
  /**
   * `failed` needs a refusal, or a reading of the cluster that shows no change or only a part of it. `unknown` means
   * that there was neither an answer nor such a reading.
   */
  state: z.enum(['done', 'failed', 'skipped', 'unknown']),
  /** The reason for any state but `done`. */
  error: z.string().nullable(),
  /** True if nothing was sent, because the cluster is no longer as the preview has shown it. */
  isOutdated: z.boolean().optional(),
  /** The change that restores the previous value; null when Kafka cannot undo this change. */
  undo: ClusterChange.nullable(),
  /** The result for each partition of a reset, also if some of them have failed. */
  offsets: OffsetsResult.optional(),
})
export type ChangeResult = z.infer<typeof ChangeResult>

const Changes = z.array(ClusterChange).min(1).max(MAX_CHANGES)

/** The `changes` service. */
export const changes = {
  plan: stream({
    doc: 'The staged changes of a connection, oldest first. Sent again whenever the plan is modified.',
    input: z.object({ connectionId: ConnectionId }),
    item: z.array(ClusterChange),
  }),
  stage: mutation({
    doc: 'Adds changes to the plan. A new change replaces a staged change that modifies the same property of the same object.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, changes: Changes }),
    /** `replaced` has the targets whose staged change was a different one. */
    output: z.object({ replaced: z.array(z.string()) }),
  }),
  unstage: mutation({
    doc: 'Removes changes from the plan. Targets that are not in the plan are ignored.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId, targets: z.array(z.string()).max(MAX_CHANGES) }),
    output: z.object({}),
  }),
  preview: query({
    doc: 'Reads the current values and describes each change, in the requested order.',
    input: z.object({ connectionId: ConnectionId, changes: Changes }),
    output: z.array(ChangePreview),
  }),
  risks: query({
    doc: 'Only the caveats of a preview, and what a cluster-wide change affects. It is cheap enough to ask while the user types.',
    input: z.object({ connectionId: ConnectionId, changes: Changes }),
    output: z.object({ caveats: Caveats }),
  }),
  apply: mutation({
    doc: 'Applies changes in the given order. Permanent deletions run last, and only if all other changes succeeded. Returns the results in the requested order and removes applied changes from the plan.',
    effect: 'destroys-data',
    input: z.object({
      connectionId: ConnectionId,
      changes: z
        .array(
          z.object({
            change: ClusterChange,
            /**
             * The `before` value that the user saw in the preview. If the cluster has a different value, the change
             * fails. Undefined skips this check.
             */
            expectedBefore: z.string().nullable().optional(),
            /** The `identity` of the preview. If one of its objects has been replaced, the change fails. */
            expectedIdentity: Identity.optional(),
            /** The `destroysData` of the preview. If it is false, a change that would destroy data fails. */
            expectedDataLoss: z.boolean().optional(),
            /** The `conflict` that the user has seen and overrides. */
            overriddenConflict: z.string().optional(),
          }),
        )
        .min(1)
        .max(MAX_CHANGES),
      /** True if the changes are the `undo` of entries in the activity log, which then count as undone. */
      isUndo: z.boolean().optional(),
      confirmation: Confirmation,
    }),
    label: ({ changes }, connectionName) => ({
      action: changes.length === 1 ? 'make this change' : `make ${changes.length} changes`,
      objectName: getConfirmationText(
        changes.map(({ change }) => change),
        connectionName,
      ),
    }),
    output: z.array(ChangeResult),
  }),
  settle: mutation({
    doc: 'Reads the cluster to decide the entries of the activity log whose outcome is unknown. The app does this by itself.',
    effect: 'local-setting',
    input: z.object({ connectionId: ConnectionId }),
    output: z.object({}),
  }),
} as const

/** The name of the changed object; null if the change applies to the whole cluster or schema registry. */
export function getChangedObjectName(change: ClusterChange): string | null {
  if (change.type === 'reassign') return null
  if (change.type === 'brokerConfig') return change.brokerId === null ? null : `broker ${change.brokerId}`
  if ('role' in change) return change.role
  if ('sqlName' in change) return change.sqlName
  if ('acl' in change) return change.acl.principal
  if ('entity' in change) return formatQuotaEntity(change.entity)
  if ('user' in change) return change.user
  if ('connector' in change) return change.connector
  if ('groupId' in change) return change.groupId
  return 'topic' in change ? change.topic : change.subject
}

/**
 * True if the change deletes an object permanently. To confirm such a change, the user must type the text that
 * `getConfirmationText` returns.
 */
export function isPermanentDeletion(change: ClusterChange): boolean {
  return (
    change.type === 'deleteTopic' ||
    change.type === 'deleteRecords' ||
    change.type === 'deleteUser' ||
    (change.type === 'deleteConnector' && change.dropsSlot === true) ||
    (change.type === 'deleteSchema' && change.isPermanent)
  )
}

/**
 * Returns the text that the user types to confirm changes. For several permanent deletions, the text is their count,
 * for example `3 topics`. For one permanent deletion, it is the name of the deleted object. Without a permanent
 * deletion, it is the name of the changed object, or the connection name if the changes affect several objects or the
 * whole registry.
 */
export function getConfirmationText(changes: readonly ClusterChange[], connectionName: string): string {
  const deletions = changes.filter(isPermanentDeletion)
  if (deletions.length > 1) {
    const isOnlyTopics =
      deletions.every(({ type }) => type === 'deleteTopic') ||
      deletions.every((change) => change.type === 'deleteRecords' && change.partition === null)
    return `${deletions.length} ${isOnlyTopics ? 'topics' : 'deletions'}`
  }
  const names = new Set((deletions.length === 1 ? deletions : changes).map(getChangedObjectName))
  const [name] = names
  return names.size === 1 && typeof name === 'string' ? name : connectionName
}
