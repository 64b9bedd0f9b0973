/** Reads the configuration of a cluster. If a part cannot be read, the call fails: a gap would look like a difference. */

import { formatNames } from '#broker/data'
import { NEEDS_OPERATION } from '#broker/model'
import { KafkaError } from '#broker/protocol'
import type { AppServices } from '#contract'
import type { ConnectionProfile } from '#contract/app/connections'
import { explainCaveats } from '#contract/caveat'
import { AppError } from '#contract/errors'
import { type Acl, aclKey } from '#contract/kafka/acls'
import type { ObjectKind } from '#contract/kafka/config-files'
import type { EntityQuotas } from '#contract/kafka/quotas'
import { countRoleDrift, ROLES_DENIED, type Role } from '#contract/kafka/roles'
import type { ConnectionId } from '#contract/values'
import { inParallel } from '../../runtime/in-parallel.ts'
import {
  type ClusterAndConnectAccess,
  findOwnerByName,
  formatItemError,
  isRefusal,
  listSqlObjects,
  toConfigEntries,
  toTopicOverrides,
} from '../cluster/index.ts'
import { openRegistry as openRegistryClient, RegistryReader } from '../decode/index.ts'
import { type ClusterState, createEmptyState, type ObjectFilter } from './cluster-state.ts'
import { readLiveSchemas } from './read-live-schemas.ts'
import { readReplicaCounts } from './read-replica-counts.ts'
import { RESOURCE_TYPES } from './resource-kinds.ts'

/** More batches would wait behind each other on the same connection, and could exceed their timeouts there. */
const MAX_PARALLEL_BATCHES = 4
const MAX_TOPICS_PER_REQUEST = 500

const REFUSALS = [
  'UNSUPPORTED_VERSION',
  'CLUSTER_AUTHORIZATION_FAILED',
  'INVALID_REQUEST',
  'POLICY_VIOLATION',
]

export const ACLS_DENIED =
  'Users and ACLs cannot be read. The connection needs the Describe permission on the cluster.'

export interface LiveCluster {
  readonly access: ClusterAndConnectAccess & { profileOf(id: ConnectionId): ConnectionProfile }
  readonly services: Pick<
    AppServices,
    | 'acls'
    | 'changes'
    | 'connect'
    | 'copy'
    | 'ksql'
    | 'mirror'
    | 'quotas'
    | 'roles'
    | 'schemas'
    | 'topics'
    | 'users'
  >
  /** The kinds whose servers the connection has, and which can be read without starting one. */
  readonly kinds: readonly ObjectKind[]
  readonly connectionId: ConnectionId
  readonly connectUrl: string | undefined
  readonly context: Parameters<AppServices['topics']['list']>[1]
}

export interface LiveState extends ClusterState {
  hasAuthorizer: boolean
  /** All roles and ACLs, if users were read. The ACLs of a user lack those that came from a role. */
  roles: readonly Role[]
  acls: readonly Acl[]
  /** What the cluster has, but a user cannot express. */
  otherAcls: readonly Acl[]
  otherQuotas: readonly EntityQuotas[]
  /** The parts of users that the cluster refuses to list, as hosted services do. They look empty. */
  readonly refusedParts: Set<UserPart>
  /** Why Kafka may hide topics from the login, or null. */
  hiddenTopics: string | null
  /** The topics that exist, but are not in `topic`, because the login may not read their configs. */
  readonly refusedTopics: Set<string>
  /** The topics that are in no scope, because they have the default name of a service's topic. */
  serviceTopics: readonly string[]
  readonly warnings: string[]
  /** Sentences about the parts of objects that this state lacks. A plan for files does not touch those parts. */
  readonly leftOut: string[]
}

type UserPart = 'passwords' | 'quotas' | 'ACLs'

/** The readers of one call share the requests that several of them need. */
interface Reading extends LiveCluster {
  readonly omitsLeftOut: boolean
  readonly omitsHidden: boolean
  readonly readAccess: () => ReturnType<typeof readAccess>
}

type Reader = (cluster: Reading, state: LiveState, isSelected: (name: string) => boolean) => Promise<void>

/** Contacts only the servers that `kinds` needs. */
export async function readLiveState(
  cluster: LiveCluster,
  {
    kinds,
    filter,
    omitsLeftOut = false,
    omitsHidden = false,
    onError,
  }: {
    readonly kinds: readonly ObjectKind[]
    readonly filter: ObjectFilter
    /** If true, `leftOut` can be incomplete, which saves requests. */
    readonly omitsLeftOut?: boolean
    /** If true, `hiddenTopics` stays null, which saves round trips. */
    readonly omitsHidden?: boolean
    /** If set, the call does not fail, and the caller must ignore this kind. */
    readonly onError?: (kind: ObjectKind, error: unknown) => void
  },
): Promise<LiveState> {
  const state: LiveState = {
    ...createEmptyState(),
    hasAuthorizer: true,
    roles: [],
    acls: [],
    otherAcls: [],
    otherQuotas: [],
    refusedParts: new Set(),
    hiddenTopics: null,
    refusedTopics: new Set(),
    serviceTopics: [],
    warnings: [],
    leftOut: [],
  }
  const readers = {
    topic: readTopics,
    schema: readSchemas,
    user: readUsers,
    connector: readConnectors,
    role: readRoles,
    sql: readSql,
  }
  let whenAccessRead: ReturnType<typeof readAccess> | undefined
  const reading = {
    ...cluster,
    omitsLeftOut,
    omitsHidden,
    readAccess: () => (whenAccessRead ??= readAccess(cluster, state)),
  }
  await Promise.all(
    kinds.map((kind) =>
      readers[kind](reading, state, (name) => filter(kind, name)).catch(
        onError && ((error: unknown) => onError(kind, error)),
      ),
    ),
  )
  return state
}

/** Returns a sentence about `refusedTopics`, or none. */
export function describeRefusedTopics({ refusedTopics }: LiveState): string[] {
  return refusedTopics.size === 0
    ? []
    : [
        `The configs of ${formatNames([...refusedTopics])} cannot be read. ${NEEDS_OPERATION}DescribeConfigs on the topic.`,
      ]
}

/** It has no cache from earlier calls. @throws AppError with code `unsupported`. */
export function openRegistry({ access, connectionId }: LiveCluster): RegistryReader {
  const { schemaRegistry } = access.address(connectionId)
  if (schemaRegistry === null)
    throw new AppError(
      'unsupported',
      'The connection has no schema registry. Add one in its settings, or pass --schema-registry with --bootstrap.',
    )
  return new RegistryReader(openRegistryClient(schemaRegistry), () => 0)
}

const readTopics: Reader = async (
  { access, services, connectionId, context, omitsHidden },
  state,
  isSelected,
) => {
  const client = access.client(connectionId)
  const { signal } = context
  const whenChecked = omitsHidden ? Promise.resolve([]) : client.findHidden(['topics'], signal)
  whenChecked.catch(() => {}) // it fails only after a cancellation, as the other reads do
  const allTopics = await services.topics.list({ connectionId, omitsOwners: true }, context)
  const topics = allTopics.filter(({ name }) => isSelected(name))
  state.serviceTopics = allTopics.map(({ name }) => name).filter((name) => findOwnerByName(name) !== null)
  const batches = Array.from({ length: Math.ceil(topics.length / MAX_TOPICS_PER_REQUEST) }, (_, index) =>
    topics.slice(index * MAX_TOPICS_PER_REQUEST, (index + 1) * MAX_TOPICS_PER_REQUEST),
  )
  const [{ counts, warnings }, resultsByBatch] = await Promise.all([
    readReplicaCounts(client, topics, signal),
    inParallel(batches, MAX_PARALLEL_BATCHES, (batch) =>
      client.admin.describeConfigs(
        batch.map(({ name }) => ({ type: 'topic', name, omitsDetails: true })),
        { signal },
      ),
    ),
  ])
  state.hiddenTopics = explainCaveats(await whenChecked, 'topics')
  state.warnings.push(...warnings)
  const partitionCounts = new Map(topics.map(({ name, partitionCount }) => [name, partitionCount]))
  for (const { name, error, configs } of resultsByBatch.flat()) {
    if (error?.errorName === 'UNKNOWN_TOPIC_OR_PARTITION') continue
    if (isRefusal(error)) {
      state.refusedTopics.add(name)
      continue
    }
    if (error)
      throw new AppError('broker-error', `The configs of ${name} cannot be read. ${formatItemError(error)}`)
    state.topic.set(name, {
      partitionCount: partitionCounts.get(name) ?? null,
      replicationFactor: null,
      ...counts.get(name),
      configs: toTopicOverrides(configs),
    })
    for (const config of toConfigEntries(configs))
      if (config.source === 'topic' && config.value === null)
        state.leftOut.push(
          `The config ${config.name} of ${name} is left out, because the cluster hides its value.`,
        )
  }
}

const readSchemas: Reader = async (cluster, state, isSelected) => {
  const { schemas, leftOut } = await readLiveSchemas(openRegistry(cluster), {
    isSelected,
    omitsLeftOut: cluster.omitsLeftOut,
    signal: cluster.context.signal,
  })
  for (const [subject, schema] of schemas) state.schema.set(subject, schema)
  state.leftOut.push(...leftOut)
}

/** Returns null, with a warning, if the cluster does not offer this API to the connection. */
async function unlessRefused<Value>(
  state: LiveState,
  part: UserPart,
  request: Promise<Value | null>,
): Promise<Value | null> {
  const value = await request.catch((error: unknown) => {
    if (
      error instanceof AppError &&
      error.cause instanceof KafkaError &&
      REFUSALS.includes(error.cause.errorName)
    )
      return null
    throw error
  })
  if (value !== null) return value
  state.refusedParts.add(part)
  state.warnings.push(`The cluster refuses to list ${part}, so they are left out.`)
  return null
}

async function readAccess({ services, connectionId, context }: LiveCluster, state: LiveState) {
  const listing = await unlessRefused(state, 'ACLs', services.acls.list({ connectionId }, context))
  if (listing?.state === 'denied') throw new AppError('broker-error', ACLS_DENIED)
  const roles = listing?.state === 'listed' ? await services.roles.list({ connectionId }, context) : []
  // Kafka also denies a topic that does not exist, so most such clusters have no roles. Changing one is refused later.
  if (roles === null) state.warnings.push(ROLES_DENIED)
  state.hasAuthorizer = listing?.state === 'listed'
  return { listing: listing ?? ({ state: 'no-authorizer' } as const), roles: roles ?? [] }
}

const readUsers: Reader = async (cluster, state, isSelected) => {
  const { services, connectionId, context } = cluster
  const [listedUsers, { listing, roles }, listedQuotas] = await Promise.all([
    unlessRefused(state, 'passwords', services.users.list({ connectionId }, context)),
    cluster.readAccess(),
    unlessRefused(state, 'quotas', services.quotas.list({ connectionId }, context)),
  ])
  const users = listedUsers ?? []
  const quotas = listedQuotas?.entities ?? []
  const caveats = [...(listedQuotas?.caveats ?? []), ...(listing.state === 'listed' ? listing.caveats : [])]
  state.leftOut.push(...caveats.map(({ message }) => message))
  state.acls = listing.state === 'listed' ? listing.acls : []
  state.roles = roles
  const keysOfRoles = new Set(state.roles.flatMap(({ ownedKeys }) => ownedKeys))
  const plainAcls = state.acls.filter((acl) => !keysOfRoles.has(aclKey(acl)))
  const fitsUser = (acl: Acl) => acl.principal.startsWith('User:') && RESOURCE_TYPES.has(acl.resourceType)
  const aclsByUser = Map.groupBy(plainAcls.filter(fitsUser), ({ principal }) =>
    principal.slice('User:'.length),
  )
  const quotasByUser = new Map(
    quotas.flatMap(({ entity: { user, ...others }, values }) =>
      typeof user === 'string' && Object.keys(others).length === 0 ? [[user, values] as const] : [],
    ),
  )
  const mechanisms = new Map(users.map((user) => [user.name, user.mechanisms]))
  for (const name of new Set([...mechanisms.keys(), ...aclsByUser.keys(), ...quotasByUser.keys()]))
    if (isSelected(name))
      state.user.set(name, {
        mechanisms: mechanisms.get(name) ?? [],
        acls: aclsByUser.get(name) ?? [],
        quotas: quotasByUser.get(name) ?? {},
      })
  state.otherAcls = plainAcls.filter((acl) => !fitsUser(acl))
  state.otherQuotas = quotas.filter(
    ({ entity }) => typeof entity.user !== 'string' || Object.keys(entity).length > 1,
  )
}

const readRoles: Reader = async (cluster, state, isSelected) => {
  const { listing, roles } = await cluster.readAccess()
  if (listing.state !== 'listed') return
  for (const role of roles.filter(({ name }) => isSelected(name)))
    state.role.set(role.name, {
      definition: role.definition,
      driftCount: countRoleDrift(role, { roles, acls: listing.acls }),
    })
}

/** Without a command topic there is no statement. It starts no server, unlike a request for the catalog. */
export async function hasSqlCommandTopic({ access, connectionId, context }: LiveCluster): Promise<boolean> {
  const { topics } = await access.client(connectionId).metadata({ fresh: true, signal: context.signal })
  return [...topics.keys()].some((name) => /^_loupe-ksql-.*-commands$/.test(name))
}

const readSql: Reader = async (cluster, state, isSelected) => {
  const { services, connectionId, context } = cluster
  if (!(await hasSqlCommandTopic(cluster))) return
  for (const object of listSqlObjects(await services.ksql.catalog({ connectionId }, context))) {
    if (state.sql.has(object.name))
      state.warnings.push(`A second query that writes to ${object.name} is left out. Give it a QUERY_ID.`)
    else if (isSelected(object.name)) state.sql.set(object.name, object)
  }
}

const readConnectors: Reader = async ({ access, connectionId, connectUrl, context }, state, isSelected) => {
  const connect = access.connect(connectionId)
  const rest = connect.open(connectUrl, context.signal)
  const connectors = Object.entries(await rest.readAll()).filter(([name]) => isSelected(name))
  await connect.loadTypes(
    rest,
    connectors.map(([, { info }]) => info?.config),
  )
  for (const [name, { info, status }] of connectors) {
    if (info === undefined) continue
    for (const setting of info.nullSettings)
      state.leftOut.push(`The setting ${setting} of ${name} is left out, because it is null.`)
    const { name: _, ...config } = info.config
    const reportedState = status?.connector.state
    state.connector.set(name, {
      config: connect.mask(config),
      resolvedConfig: connect.resolve(config),
      state: reportedState === 'PAUSED' || reportedState === 'STOPPED' ? reportedState : 'RUNNING',
    })
  }
}
