/** Writes a state as YAML. The order is fixed, so that two exports can be compared. It contains no password. */
import { stringify } from 'yaml'
import { toComparable } from '#broker/client'
import { type Acl, toKafkaCliName } from '#contract/kafka/acls'
import { RoleResourceType } from '#contract/kafka/roles'
import { CONNECTOR_MASK, replaceSecrets, STORED_SECRET } from '#logic/connect/connector-secrets'
import {
  type ClusterState,
  type ConnectorState,
  type ReferencedVersion,
  type RoleState,
  type SchemaState,
  type TopicState,
  toSecretPlaceholder,
  type UserState,
} from './cluster-state.ts'
import {
  LOUPE_KINDS,
  LOUPE_VERSION,
  QUOTA_FIELDS,
  RESOURCE_TYPES,
  STRIMZI_VERSIONS,
} from './resource-kinds.ts'

export function formatState(state: ClusterState, versions: readonly ReferencedVersion[] = []): string {
  const resources = [
    ...sortByName(state.topic).map(([name, topic]) => toTopic(name, topic)),
    ...versions.map((each) =>
      toSchema(
        `${each.subject}.v${each.version}`,
        { ...each, compatibility: null, settings: null },
        { state, label: each },
      ),
    ),
    ...sortByName(state.schema).map(([name, schema]) => toSchema(name, schema, { state })),
    ...sortByName(state.user).map(([name, user]) => toUser(name, user)),
    ...sortByName(state.role).map(([name, role]) => toRole(name, role)),
    ...sortByName(state.connector).map(([name, connector]) => toConnector(name, connector)),
    ...sortByName(state.sql).map(([name, { statement }]) =>
      toResource('StreamingSql', name, { sql: `${statement}\n` }),
    ),
  ]
  // Kubernetes reads YAML 1.1, in which words such as `no` need quotes.
  return resources
    .map((each) => stringify(each, { lineWidth: 0, compat: 'yaml-1.1', aliasDuplicateObjects: false }))
    .join('---\n')
}

function sortByName<Value>(entries: Iterable<[string, Value]>): [string, Value][] {
  return [...entries].sort(([a], [b]) => (a < b ? -1 : 1))
}

function toResource(kind: string, name: string, spec: object) {
  return {
    apiVersion: LOUPE_KINDS.includes(kind) ? LOUPE_VERSION : STRIMZI_VERSIONS[0],
    kind,
    metadata: { name },
    spec,
  }
}

function unlessEmpty<Value extends object>(value: Value): Value | undefined {
  return Object.values(value).some((each) => each !== undefined) ? value : undefined
}

function toTopic(topicName: string, { partitionCount, replicationFactor, configs }: TopicState) {
  // Kubernetes allows neither capitals nor underscores in a name.
  const name =
    topicName
      .toLowerCase()
      .replaceAll('_', '-')
      .replaceAll(/^[.-]+|(?<![.-])[.-]+$/g, '') || 'topic'
  return toResource('KafkaTopic', name, {
    topicName: name === topicName ? undefined : topicName,
    partitions: partitionCount,
    replicas: replicationFactor,
    config: unlessEmpty(configs),
  })
}

function toSchema(
  name: string,
  { type, text, references, compatibility, attachments, settings }: SchemaState,
  { state, label }: { readonly state: ClusterState; readonly label?: ReferencedVersion },
) {
  // Another registry has other numbers. A reference to the latest version has none, and any other names a Schema with that version.
  const portableReferences = references.map((reference) =>
    state.schema.get(reference.subject)?.version === reference.version
      ? { ...reference, version: undefined }
      : reference,
  )
  return toResource('Schema', name, {
    subject: label?.subject,
    version: label?.version,
    type,
    compatibility: compatibility ?? undefined,
    references: unlessEmpty(portableReferences),
    settings: toJsonText(settings ?? {}),
    metadata: toJsonText(attachments['metadata']),
    ruleSet: toJsonText(attachments['ruleSet']),
    schema: text,
  })
}

/** These fields are text, because the reader of the files turns numbers and booleans into strings. */
function toJsonText(value: unknown): string | undefined {
  return toComparable(value) === null ? undefined : `${JSON.stringify(value, null, 2)}\n`
}

function toUser(name: string, { mechanisms, acls, quotas }: UserState) {
  const commonName = mechanisms.length === 0 ? /^CN=([^,]+)$/.exec(name)?.[1] : undefined
  const type =
    commonName === undefined
      ? mechanisms.find((each) => each === 'SCRAM-SHA-512')?.toLowerCase()
      : 'tls-external'
  const rules = [...Map.groupBy(acls, (acl) => JSON.stringify(toRule(acl))).values()].flatMap((group) =>
    group.slice(0, 1).map((acl) => ({
      ...toRule(acl),
      operations: group.map(({ operation }) => toKafkaCliName(operation)),
    })),
  )
  return toResource('KafkaUser', commonName ?? name, {
    authentication: unlessEmpty({ type }),
    authorization: rules.length === 0 ? undefined : { type: 'simple', acls: rules },
    quotas: unlessEmpty(Object.fromEntries(QUOTA_FIELDS.map(([field, quota]) => [field, quotas[quota]]))),
  })
}

function toRule({ resourceType, resourceName, pattern, permission, host }: Acl) {
  return {
    resource: {
      type: RESOURCE_TYPES.get(resourceType),
      name: resourceType === 'CLUSTER' ? undefined : resourceName,
      patternType: pattern === 'PREFIXED' ? 'prefix' : undefined,
    },
    type: permission === 'DENY' ? 'deny' : undefined,
    host: host === '*' ? undefined : host,
  }
}

function toRole(name: string, { definition: { permissions, bindings } }: RoleState) {
  return toResource('Role', name, {
    permissions: Object.fromEntries(
      RoleResourceType.options.map((type) => [
        RESOURCE_TYPES.get(type),
        unlessEmpty(permissions[type]?.map(toKafkaCliName) ?? []),
      ]),
    ),
    bindings: bindings.map(({ principal, patterns: { TOPIC = [], GROUP = [], TRANSACTIONAL_ID = [] } }) => ({
      principal,
      topics: unlessEmpty(TOPIC),
      groups: unlessEmpty(GROUP),
      transactionalIds: unlessEmpty(TRANSACTIONAL_ID),
    })),
  })
}

/** Returns the sorted config of a connector, with a placeholder for each password. */
export function toPortableConfig(owner: string, config: ConnectorState['config']): ConnectorState['config'] {
  const entries = sortByName(
    Object.entries(replaceSecrets(config, (_, key) => toSecretPlaceholder({ owner, key }))),
  )
  return Object.fromEntries(
    entries.map(([key, value]) => [
      key,
      value
        .replace(STORED_SECRET, CONNECTOR_MASK)
        .replaceAll(CONNECTOR_MASK, () => toSecretPlaceholder({ owner, key })),
    ]),
  )
}

function toConnector(owner: string, { config, state }: ConnectorState) {
  const { 'connector.class': className, 'tasks.max': tasksMax, ...settings } = toPortableConfig(owner, config)
  return toResource('KafkaConnector', owner, {
    class: className,
    tasksMax: tasksMax === undefined ? undefined : Number(tasksMax),
    state: state === 'RUNNING' ? undefined : state.toLowerCase(),
    config: unlessEmpty(settings),
  })
}
