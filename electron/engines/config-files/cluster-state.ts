/** The configuration of a cluster, as files describe it or as the cluster reports it. */
import type { OpenFields } from '#broker/client'
import type { Acl } from '#contract/kafka/acls'
import type { ObjectKind, ObjectScope } from '#contract/kafka/config-files'
import type { ConnectorConfig } from '#contract/kafka/connect'
import type { EntityQuotas } from '#contract/kafka/quotas'
import type { RoleDefinition } from '#contract/kafka/roles'
import type { CompatibilityLevel, SchemaType } from '#contract/kafka/schemas'
import type { ScramMechanism } from '#contract/kafka/users'
import { findOwnerByName, type SqlObject } from '../cluster/index.ts'

/** Null leaves a value as it is, or to the default of the brokers. */
export interface TopicState {
  readonly partitionCount: number | null
  readonly replicationFactor: number | null
  /** Only a cluster knows it. It is set if some partitions have fewer replicas than `replicationFactor`. */
  readonly minReplicationFactor?: number
  readonly configs: Readonly<Record<string, string>>
}

export interface SchemaState {
  readonly type: SchemaType
  readonly text: string
  /** A reference without a version means the latest. */
  readonly references: readonly {
    readonly name: string
    readonly subject: string
    readonly version?: number | undefined
  }[]
  /** Null if the subject uses the default of the registry. */
  readonly compatibility: CompatibilityLevel | null
  /** `metadata` and `ruleSet`. A file that omits one keeps it. */
  readonly attachments: OpenFields
  /** The subject's other settings. Null, in a file, keeps them. */
  readonly settings: OpenFields | null
  /** Only a cluster knows it. */
  readonly version?: number
}

/** A version that is in the files only because a reference needs it. `version` is the number that references use. */
export interface ReferencedVersion extends Pick<SchemaState, 'type' | 'text' | 'references' | 'attachments'> {
  readonly subject: string
  readonly version: number
}

/** One step on the way to the wanted state of a subject. */
export interface SchemaStep extends SchemaState {
  /** Set if the step adds a `ReferencedVersion`. */
  readonly referencedAs?: number
  /** True if a later step sets the compatibility level again. */
  readonly hasTemporaryLevel?: boolean
}

export interface UserState {
  readonly mechanisms: readonly ScramMechanism[]
  /** Only files know it. A placeholder is used only if the user has no password. */
  readonly password?: string
  readonly acls: readonly Acl[]
  readonly quotas: EntityQuotas['values']
}

export interface ConnectorState {
  /** Without `name`. */
  readonly config: ConnectorConfig
  /** With the passwords of the secret store instead of the references to them. */
  readonly resolvedConfig?: ConnectorConfig
  readonly state: 'RUNNING' | 'PAUSED' | 'STOPPED'
  /** Only a plan knows it. True to discard the offsets of a deleted connector with this name. */
  readonly startsOver?: boolean
}

export interface RoleState {
  readonly definition: RoleDefinition
  /** Only a cluster knows it: the number of ACLs that are missing or left over. */
  readonly driftCount?: number
}

export interface SqlState extends SqlObject {
  /** Only files know it. */
  readonly startAt?: 'earliest' | 'latest'
}

/** The objects by their names in Kafka. A user's name is the principal without `User:`. */
export interface ClusterState {
  readonly topic: Map<string, TopicState>
  readonly schema: Map<string, SchemaState>
  readonly user: Map<string, UserState>
  readonly connector: Map<string, ConnectorState>
  readonly role: Map<string, RoleState>
  readonly sql: Map<string, SqlState>
}

export type ObjectFilter = (kind: ObjectKind, name: string) => boolean

export function createEmptyState(): ClusterState {
  return {
    topic: new Map(),
    schema: new Map(),
    user: new Map(),
    connector: new Map(),
    role: new Map(),
    sql: new Map(),
  }
}

/** The name under which the files know a `ReferencedVersion`. */
export function toVersionName({ subject, version }: Pick<ReferencedVersion, 'subject' | 'version'>): string {
  return `${subject}, version ${version},`
}

/** Returns text such as `3`, or `1 to 3` if the partitions differ. */
export function formatReplicas({ replicationFactor, minReplicationFactor }: TopicState): string {
  return `${minReplicationFactor === undefined ? '' : `${minReplicationFactor} to `}${replicationFactor}`
}

/** Returns a sentence if a partition of the topic has fewer replicas than this `min.insync.replicas`, or null. */
export function findMinInSyncRisk(topic: TopicState, minInSync: string | null | undefined): string | null {
  const count = topic.minReplicationFactor ?? topic.replicationFactor
  return count !== null && Number(minInSync) > count
    ? `With min.insync.replicas ${minInSync} and the replication factor ${formatReplicas(topic)}, writes with acks=all may fail.`
    : null
}

/** A topic of a service is in no scope. */
export function toScopeFilter(scopes: readonly ObjectScope[]): ObjectFilter {
  return (kind, name) =>
    !(kind === 'topic' && findOwnerByName(name) !== null) &&
    scopes.some((scope) => scope.kind === kind && matchesParts(name, scope.pattern.split('*')))
}

/** True if the text consists of these parts, with any text between them. */
export function matchesParts(text: string, [first = '', ...others]: readonly string[]): boolean {
  const last = others.pop()
  if (last === undefined) return text === first
  let position = first.length
  for (const part of others) {
    const index = text.indexOf(part, position)
    if (index < 0) return false
    position = index + part.length
  }
  return text.startsWith(first) && text.slice(position).endsWith(last)
}

/** Returns the text that stands for one password of a Kubernetes Secret or of a connector. */
export function toSecretPlaceholder({
  owner,
  key,
}: {
  readonly owner: string
  readonly key: string
}): string {
  return `\${env:LOUPE_SECRET_${`${owner}_${key}`.replaceAll(/\W/g, '_').toUpperCase()}}`
}
