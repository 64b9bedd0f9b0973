/** Finds the changes that turn one state into another. It does no I/O, and the wanted state can come from files or a cluster. */

import { haveSameFields, withoutFields, withoutInheriting } from '#broker/client'
import { aclKey } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import { type ObjectKind, SECRET_PLACEHOLDER } from '#contract/kafka/config-files'
import { QuotaName } from '#contract/kafka/quotas'
import { expandRole, formatRole } from '#contract/kafka/roles'
import { describeRecipient, maskSecrets } from '#logic/connect/connector-secrets'
import { normalize } from '../cluster/index.ts'
import {
  type ClusterState,
  type ConnectorState,
  formatReplicas,
  matchesParts,
  type ObjectFilter,
  type RoleState,
  type SchemaState,
  type SchemaStep,
  type SqlState,
  type TopicState,
  toSecretPlaceholder,
  type UserState,
} from './cluster-state.ts'
import type { FieldPath } from './read-documents.ts'
import type { LiveState } from './read-live-state.ts'

/** `path` is the field of the resource's `spec` that causes it. */
type Finding = { readonly path?: FieldPath } & (
  | { readonly change: ClusterChange }
  | { readonly problem: string }
  | { readonly manualStep: string }
)

export type Difference = Finding & { readonly kind: ObjectKind; readonly name: string }

interface Pair<State> {
  readonly name: string
  readonly wanted: State
  readonly actual: State | undefined
}

const NO_USER: UserState = { mechanisms: [], acls: [], quotas: {} }

/** Deletions come last. An object that only `actual` has is deleted if `isPruned` selects it. */
export function diffStates(
  { wanted, actual }: { readonly wanted: ClusterState; readonly actual: LiveState },
  {
    isPruned,
    connectUrl,
    schemaSteps = [...wanted.schema],
    rotatedUsers,
  }: {
    readonly isPruned: ObjectFilter
    readonly connectUrl?: string | undefined
    /** In their order. A subject has several if references need earlier versions of it. */
    readonly schemaSteps?: readonly (readonly [string, SchemaStep])[]
    /** The users whose password is set even if they have one. */
    readonly rotatedUsers?: ReadonlySet<string>
  },
): Difference[] {
  const compare = <State>(
    kind: ObjectKind,
    select: (state: ClusterState) => Map<string, State>,
    diff: (pair: Pair<State>) => Finding[],
  ) =>
    [...select(wanted)].flatMap(([name, state]) =>
      diff({ name, wanted: state, actual: select(actual).get(name) }).map((finding) => ({
        ...finding,
        kind,
        name,
      })),
    )
  const prune = (
    kind: ObjectKind,
    remove: (name: string) => Finding[],
    names = [...actual[kind].keys()].sort(),
  ) =>
    names
      .filter((name) => !wanted[kind].has(name) && isPruned(kind, name))
      .flatMap((name) => remove(name).map((finding) => ({ ...finding, kind, name })))
  const reachedSchemas = new Map<string, SchemaStep>(actual.schema)
  const diffSchemaStep = ([name, step]: (typeof schemaSteps)[number]) => {
    const previous = reachedSchemas.get(name)
    reachedSchemas.set(name, { ...step, settings: step.settings ?? previous?.settings ?? null })
    return diffSchema({ name, wanted: step, actual: previous }).map((finding) => ({
      ...finding,
      kind: 'schema' as const,
      name,
    }))
  }
  const differences: Difference[] = [
    ...compare('topic', ({ topic }) => topic, diffTopic),
    ...schemaSteps.flatMap(diffSchemaStep),
    ...compare(
      'user',
      ({ user }) => user,
      (pair) => diffUser(pair, rotatedUsers?.has(pair.name)),
    ),
    ...compare('role', ({ role }) => role, diffRole),
    ...compare(
      'connector',
      ({ connector }) => connector,
      (pair) => diffConnector(pair, connectUrl),
    ),
    ...compare(
      'sql',
      (state) => (state === wanted ? new Map(sortByNeeds(state.sql, ({ needs }) => needs)) : state.sql),
      diffSql,
    ),
    ...prune(
      'sql',
      (sqlName) => [{ change: { type: 'streamingSql', sqlName, statement: null, startAt: 'earliest' } }],
      sortByNeeds(actual.sql, ({ needs }) => needs)
        .map(([name]) => name)
        .reverse(),
    ),
    ...prune('role', (role) => [{ change: { type: 'role', role, definition: null } }]),
    ...prune('connector', (connector) => [{ change: { type: 'deleteConnector', connector, connectUrl } }]),
    ...prune(
      'schema',
      (subject) => [{ change: { type: 'deleteSchema', subject, version: null, isPermanent: false } }],
      sortByReferences(actual.schema)
        .map(([subject]) => subject)
        .reverse(),
    ),
    ...prune('user', (user) => [
      ...diffUser({ name: user, wanted: NO_USER, actual: actual.user.get(user) }),
      ...(actual.user.get(user)?.mechanisms.length
        ? [{ change: { type: 'deleteUser', user } } as const]
        : []),
    ]),
    ...prune('topic', (topic) => [{ change: { type: 'deleteTopic', topic } }]),
  ]
  return refuseSharedPasswords(protectSharedAcls(differences, { wanted, actual }), wanted)
}

/** Names such as `a-b` and `a.b` give the same variable. Users share a password only if both name its Secret. */
function refuseSharedPasswords(differences: readonly Difference[], { user }: ClusterState): Difference[] {
  const placeholderOf = (owner: string) => toSecretPlaceholder({ owner, key: 'password' })
  const namesByPlaceholder = Map.groupBy(
    [...user]
      .filter(
        ([name, { mechanisms, password = placeholderOf(name) }]) =>
          mechanisms.length > 0 && password === placeholderOf(name),
      )
      .map(([name]) => name),
    placeholderOf,
  )
  return differences.map((difference) => {
    if (!('change' in difference) || difference.change.type !== 'setPassword') return difference
    const { change, ...subject } = difference
    const names = namesByPlaceholder.get(change.password ?? '') ?? []
    const otherName = names.find((name) => name !== change.user)
    if (otherName === undefined || !names.includes(change.user)) return difference
    return {
      ...subject,
      problem: `${change.user} would get the password of ${otherName}, because both names map to the same variable. Apply one user at a time, or use password.valueFrom.secretKeyRef in a file.`,
    }
  })
}

/** A user and a role can need the same ACL. It is created once, and deleted only if neither needs it. */
function protectSharedAcls(
  differences: readonly Difference[],
  { wanted, actual }: Parameters<typeof diffStates>[0],
): Difference[] {
  const definitions = new Map(actual.roles.map(({ name, definition }) => [name, [definition]]))
  for (const each of differences)
    if ('change' in each && each.change.type === 'role')
      definitions.set(each.name, each.change.definition === null ? [] : [each.change.definition])
  const keysOfRoles = new Set(
    [...definitions.values()].flat().flatMap((each) => [...expandRole(each).keys()]),
  )
  const keysOfUsers = new Set([...wanted.user.values()].flatMap(({ acls }) => acls.map(aclKey)))
  const existingKeys = new Set(actual.acls.map(aclKey))
  return differences.flatMap((difference) => {
    const change = 'change' in difference ? difference.change : null
    if (change?.type === 'createAcl' && existingKeys.has(aclKey(change.acl))) return []
    if (change?.type === 'deleteAcl' && keysOfRoles.has(aclKey(change.acl))) return []
    if (change?.type !== 'role') return [difference]
    const keptKeys = actual.roles
      .find(({ name }) => name === change.role)
      ?.ownedKeys.filter((key) => keysOfUsers.has(key))
    return [{ ...difference, change: { ...change, keptKeys } }]
  })
}

/** Puts each subject after those that it references. */
export function sortByReferences(schemas: ClusterState['schema']): [string, SchemaState][] {
  return sortByNeeds(schemas, ({ references }) => references.map(({ subject }) => subject))
}

export function sortByNeeds<State>(
  objects: ReadonlyMap<string, State>,
  needsOf: (state: State) => readonly string[],
): [string, State][] {
  const visitedNames = new Set<string>()
  const visit = (name: string): [string, State][] => {
    const state = objects.get(name)
    if (state === undefined || visitedNames.has(name)) return []
    visitedNames.add(name)
    return [...needsOf(state).flatMap(visit), [name, state]]
  }
  return [...objects.keys()].flatMap(visit)
}

function diffRole({ name: role, wanted: { definition }, actual }: Pair<RoleState>): Finding[] {
  const isSame =
    actual !== undefined && !actual.driftCount && formatRole(definition) === formatRole(actual.definition)
  return isSame ? [] : [{ change: { type: 'role', role, definition } }]
}

function diffSql({ name: sqlName, wanted, actual }: Pair<SqlState>): Finding[] {
  const { statement, startAt = 'earliest' } = wanted
  return wanted.fingerprint === actual?.fingerprint
    ? []
    : [{ change: { type: 'streamingSql', sqlName, statement, startAt } }]
}

function diffTopic({ name: topic, wanted, actual }: Pair<TopicState>): Finding[] {
  const { partitionCount, replicationFactor, configs } = wanted
  if (actual === undefined)
    return [{ change: { type: 'createTopic', topic, partitionCount, replicationFactor, configs } }]
  const findings: Finding[] = []
  if (partitionCount !== null && partitionCount !== actual.partitionCount)
    findings.push({
      path: ['partitions'],
      ...(partitionCount > (actual.partitionCount ?? 0)
        ? { change: { type: 'addPartitions', topic, partitionCount } }
        : {
            problem: `${topic} has ${actual.partitionCount} partitions, and Kafka cannot reduce them to ${partitionCount}.`,
          }),
    })
  if (replicationFactor !== null && formatReplicas(wanted) !== formatReplicas(actual))
    findings.push({
      path: ['replicas'],
      manualStep: `${topic} has the replication factor ${formatReplicas(actual)}, which apply does not change. Run: loupe balancer replication-factor ${replicationFactor} ${topic}`,
    })
  const wantedConfigs = new Map(Object.entries(wanted.configs))
  const actualConfigs = new Map(Object.entries(actual.configs))
  for (const config of new Set([...wantedConfigs.keys(), ...actualConfigs.keys()])) {
    const value = wantedConfigs.get(config) ?? null
    if (normalize(value) !== normalize(actualConfigs.get(config) ?? null))
      findings.push({ path: ['config', config], change: { type: 'topicConfig', topic, config, value } })
  }
  return findings
}

function diffSchema({ name: subject, wanted, actual }: Pair<SchemaStep>): Finding[] {
  const findings: Finding[] = []
  // A temporary level ends after the last version is added.
  const lastFindings: Finding[] = []
  const levelFindings = actual?.hasTemporaryLevel ? lastFindings : findings
  if (wanted.compatibility !== (actual?.compatibility ?? null))
    levelFindings.push({
      path: ['compatibility'],
      change: {
        type: 'schemaCompatibility',
        subject,
        level: wanted.compatibility,
        ...(wanted.hasTemporaryLevel && { isTemporary: true }),
      },
    })
  const { settings, attachments } = wanted
  if (settings !== null && !haveSameFields(settings, actual?.settings ?? {}))
    findings.push({ path: ['settings'], change: { type: 'schemaSettings', subject, settings } })
  const toText = ({ type, text, references }: SchemaState) => ({
    type,
    text,
    references: references.map((each) => ({
      name: each.name,
      subject: each.subject,
      version: each.version ?? 1,
    })),
  })
  const isSameText = actual !== undefined && JSON.stringify(toText(wanted)) === JSON.stringify(toText(actual))
  if (isSameText && haveSameFields(attachments, actual.attachments)) return [...findings, ...lastFindings]
  const exact = withoutInheriting(withoutFields(attachments), actual?.attachments)
  const schema = { ...toText(wanted), ...(Object.keys(exact).length > 0 && { attachments: exact }) }
  const { referencedAs } = wanted
  const change = {
    type: 'registerSchema',
    subject,
    schema,
    ...(referencedAs !== undefined && { referencedAs }),
  } as const
  return [...findings, { path: ['schema'], change }, ...lastFindings]
}

function diffUser({ name: user, wanted, actual = NO_USER }: Pair<UserState>, isRotated = false): Finding[] {
  const { password = toSecretPlaceholder({ owner: user, key: 'password' }) } = wanted
  const listMissingAcls = ({ from, to }: { readonly from: UserState; readonly to: UserState }) => {
    const acls = new Map(from.acls.map((acl) => [aclKey(acl), acl]))
    for (const acl of to.acls) acls.delete(aclKey(acl))
    return [...acls.values()]
  }
  return [
    ...wanted.mechanisms
      .filter((mechanism) => isRotated || !actual.mechanisms.includes(mechanism))
      .map(
        (mechanism): Finding => ({
          path: ['authentication'],
          change: { type: 'setPassword', user, mechanism, password },
        }),
      ),
    ...listMissingAcls({ from: wanted, to: actual }).map(
      (acl): Finding => ({ path: ['authorization'], change: { type: 'createAcl', acl } }),
    ),
    ...listMissingAcls({ from: actual, to: wanted }).map(
      (acl): Finding => ({ path: ['authorization'], change: { type: 'deleteAcl', acl } }),
    ),
    ...QuotaName.options
      .filter((quota) => wanted.quotas[quota] !== actual.quotas[quota])
      .map(
        (quota): Finding => ({
          path: ['quotas'],
          change: { type: 'quota', entity: { user }, quota, value: wanted.quotas[quota] ?? null },
        }),
      ),
  ]
}

function diffConnector(
  { name: connector, wanted, actual }: Pair<ConnectorState>,
  connectUrl: string | undefined,
): Finding[] {
  const target = { connector, connectUrl }
  if (actual === undefined) {
    const creation = { createAs: wanted.state, ...(wanted.startsOver && { startsOver: true }) }
    return [{ change: { type: 'saveConnector', ...target, config: wanted.config, ...creation } }]
  }
  // A placeholder matches any password.
  const isSame = (setting: string) => {
    const parts = wanted.config[setting]?.split(SECRET_PLACEHOLDER).filter((_, index) => index % 2 === 0)
    return [actual.config[setting], actual.resolvedConfig?.[setting]].some(
      (value) => value !== undefined && parts !== undefined && matchesParts(value, parts),
    )
  }
  const findings: Finding[] = []
  if (!Object.keys({ ...wanted.config, ...actual.config }).every(isSame)) {
    const maskedConfig = maskSecrets(actual.config) // a mask keeps the password that the worker has
    const entries = Object.entries(wanted.config).map(([name, value]) => [
      name,
      isSame(name) && describeRecipient(wanted.config, name) === describeRecipient(actual.config, name)
        ? maskedConfig[name]
        : value,
    ])
    findings.push({
      path: ['config'],
      change: { type: 'saveConnector', ...target, config: Object.fromEntries(entries) },
    })
  }
  if (wanted.state !== actual.state)
    findings.push({ path: ['state'], change: { type: 'connectorState', ...target, state: wanted.state } })
  return findings
}
