/** Lists the differences of two states, with the value of each side. It does no I/O. */

import { type Acl, aclKey, aclText, toKafkaCliName } from '#contract/kafka/acls'
import type { ClusterChange } from '#contract/kafka/changes'
import type { ClusterDifference } from '#contract/kafka/config-files'
import { entityKey, formatQuotaEntity, QuotaName } from '#contract/kafka/quotas'
import { formatRole } from '#contract/kafka/roles'
import { formatReplicas } from '../cluster-state.ts'
import { type Difference, diffStates } from '../diff-states.ts'
import { toPortableConfig } from '../format-state.ts'
import type { LiveState } from '../read-live-state.ts'
import type { Sides } from './read-both.ts'
import { formatFields, formatSchema } from './split-schema-difference.ts'

type Value = string | number | null | undefined

export function listDifferences(states: Sides<LiveState>): ClusterDifference[] {
  const { source, target } = states
  // A password belongs to its environment, so it is neither compared nor promoted.
  const connector = new Map(
    [...source.connector].map(([name, { config, state }]) => [
      name,
      { state, config: toPortableConfig(name, config) },
    ]),
  )
  const differences = diffStates(
    { wanted: { ...source, connector }, actual: target },
    { isPruned: () => true },
  )
  // A user lacks the ACLs that came from a role, but the source has them all the same.
  const sourceKeys = new Set(source.acls.map(aclKey))
  const isOnSource = (each: Difference) =>
    'change' in each && each.change.type === 'deleteAcl' && sourceKeys.has(aclKey(each.change.acl))
  return [
    ...differences.filter((each) => !isOnSource(each)),
    ...diffExtraPasswords(states),
    ...listDriftedRoles(source, differences),
    ...diffOthers(states).map((change): Difference => ({ kind: 'user', name: '', change })),
  ].map((difference) => {
    const { read, ...subject } = describe(difference, source)
    const toText = (state: LiveState) => read(state)?.toString() ?? null
    return {
      kind: difference.kind,
      name: difference.name,
      ...subject,
      source: toText(source),
      target: toText(target),
      isRemoval: toText(source) === null,
      change: 'change' in difference ? difference.change : null,
      note:
        'problem' in difference
          ? difference.problem
          : 'manualStep' in difference
            ? 'Use the balancer to change the replication factor.'
            : null,
    }
  })
}

/** Equal definitions do not prove equal ACLs, and `diffStates` checks only those of the target. */
function listDriftedRoles(source: LiveState, differences: readonly Difference[]): Difference[] {
  const listedNames = new Set(differences.filter(({ kind }) => kind === 'role').map(({ name }) => name))
  return [...source.role]
    .filter(([name, { driftCount = 0 }]) => driftCount > 0 && !listedNames.has(name))
    .map(([name]) => ({
      kind: 'role',
      name,
      problem: 'The ACLs of the source differ from this role. Save the role again there.',
    }))
}

/** `diffStates` leaves the passwords of a wanted user alone, because files cannot express all of them. */
function diffExtraPasswords({ source, target }: Sides<LiveState>): Difference[] {
  return [...source.user].flatMap(([name, { mechanisms }]): Difference[] => {
    const extraMechanisms =
      target.user.get(name)?.mechanisms.filter((each) => !mechanisms.includes(each)) ?? []
    if (mechanisms.length === 0 && extraMechanisms.length > 0)
      return [{ kind: 'user', name, change: { type: 'deleteUser', user: name } }]
    return extraMechanisms.map((mechanism) => ({
      kind: 'user',
      name,
      path: ['mechanisms', mechanism],
      problem: 'A staged change deletes all passwords of a user. Delete this password with kafka-configs.',
    }))
  })
}

/** Compares the ACLs and quotas that belong to no user. */
function diffOthers({ source, target }: Sides<LiveState>): ClusterChange[] {
  const onlyIn = ({ otherAcls }: LiveState, other: LiveState): Acl[] => {
    const keys = new Set(other.acls.map(aclKey))
    return otherAcls.filter((acl) => !keys.has(aclKey(acl)))
  }
  const [wanted, actual] = [source, target].map(
    ({ otherQuotas }) => new Map(otherQuotas.map((each) => [entityKey(each.entity), each])),
  )
  return [
    ...onlyIn(source, target).map((acl) => ({ type: 'createAcl', acl }) as const),
    ...onlyIn(target, source).map((acl) => ({ type: 'deleteAcl', acl }) as const),
    ...[...new Map([...(wanted ?? []), ...(actual ?? [])])].flatMap(([key, { entity }]) =>
      QuotaName.options
        .filter((quota) => wanted?.get(key)?.values[quota] !== actual?.get(key)?.values[quota])
        .map(
          (quota) =>
            ({ type: 'quota', entity, quota, value: wanted?.get(key)?.values[quota] ?? null }) as const,
        ),
    ),
  ]
}

function describe(
  difference: Difference,
  source: LiveState,
): Partial<Pick<ClusterDifference, 'kind' | 'name'>> & {
  property: string
  read: (state: LiveState) => Value
} {
  const { kind, name, path: [field, key] = [] } = difference
  const change = 'change' in difference ? difference.change : null
  if (change !== null && 'acl' in change) {
    const { acl, type } = change
    return {
      kind: 'acl',
      name: acl.principal,
      property: aclText(acl),
      read: (state) =>
        (state === source) === (type === 'createAcl') ? toKafkaCliName(acl.permission) : null,
    }
  }
  if (change?.type === 'quota') {
    const { entity, quota } = change
    const read = ({ user, otherQuotas }: LiveState) =>
      (user.get(name)?.quotas ??
        otherQuotas.find((each) => entityKey(each.entity) === entityKey(entity))?.values)?.[quota]
    return { kind: 'quota', name: formatQuotaEntity(entity), property: quota, read }
  }
  if (change?.type === 'topicConfig')
    return { property: change.config, read: ({ topic }) => topic.get(name)?.configs[change.config] }
  if (change?.type === 'setPassword')
    return { property: change.mechanism, read: (state) => (state === source ? 'has a password' : null) }
  if (field === 'mechanisms')
    return { property: String(key), read: (state) => (state === source ? null : 'has a password') }
  if (field === 'partitions') return { property: field, read: ({ topic }) => topic.get(name)?.partitionCount }
  if (field === 'replicas')
    return {
      property: 'replication factor',
      read: ({ topic }) => {
        const state = topic.get(name)
        return state && formatReplicas(state)
      },
    }
  if (field === 'compatibility')
    return { property: field, read: ({ schema }) => schema.get(name)?.compatibility }
  if (field === 'settings')
    return { property: field, read: ({ schema }) => formatFields(schema.get(name)?.settings) }
  if (field === 'state') return { property: field, read: ({ connector }) => connector.get(name)?.state }
  return { property: 'definition', read: (state) => formatObject(state, { kind, name }) }
}

function formatObject(state: LiveState, { kind, name }: Pick<Difference, 'kind' | 'name'>): Value {
  const toLines = (values: object) =>
    Object.entries(values)
      .map(([key, value]) => `${key}=${value}`)
      .join('\n')
  switch (kind) {
    case 'topic': {
      const topic = state.topic.get(name)
      return (
        topic &&
        toLines({ partitions: topic.partitionCount, replicas: formatReplicas(topic), ...topic.configs })
      )
    }
    case 'role': {
      const role = state.role.get(name)
      return (
        role &&
        `${formatRole(role.definition)}${role.driftCount ? `\nACLs that differ from the role: ${role.driftCount}` : ''}`
      )
    }
    case 'connector': {
      const connector = state.connector.get(name)
      return connector && toLines(toPortableConfig(name, connector.config))
    }
    case 'schema': {
      const schema = state.schema.get(name)
      return schema && formatSchema(schema)
    }
    case 'user':
      return state.user.get(name)?.mechanisms.join(', ') || null
    case 'sql':
      return state.sql.get(name)?.statement
  }
}
