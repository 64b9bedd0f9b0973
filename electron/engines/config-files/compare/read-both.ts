/** Reads the same objects of two clusters. A kind that one side cannot give is left out of both, because it would look deleted. */

import { describeError } from '#broker/base'
import { formatNames } from '#broker/data'
import { advice, type Caveat, incomplete } from '#contract/caveat'
import { ObjectKind, type ObjectScope } from '#contract/kafka/config-files'
import { ROLES_DENIED } from '#contract/kafka/roles'
import { isRefusal, toAppError, withAppErrors } from '../../cluster/index.ts'
import { toScopeFilter } from '../cluster-state.ts'
import { explainScopes } from '../explain-scopes.ts'
import {
  describeRefusedTopics,
  hasSqlCommandTopic,
  type LiveCluster,
  type LiveState,
  readLiveState,
} from '../read-live-state.ts'

export type Sides<Value> = Readonly<Record<'source' | 'target', Value>>

const NOUNS = {
  topic: 'Topics',
  schema: 'Schemas',
  user: 'Users, ACLs and quotas',
  role: 'Roles',
  connector: 'Connectors',
  sql: 'Streams and tables',
}

export function nameOf({ access, connectionId }: LiveCluster): string {
  return access.profileOf(connectionId).name
}

/** @throws AppError that names the cluster. */
export function readMetadata(cluster: LiveCluster) {
  const { access, connectionId, context } = cluster
  return withAppErrors(`Reading ${nameOf(cluster)}`, () =>
    access.client(connectionId).metadata({ topics: [], fresh: true, signal: context.signal }),
  )
}

/** Without scopes, it reads those of `defaultKinds` that either side has. Streaming SQL is personal, so both must have it. */
export async function readBoth(
  clusters: Sides<LiveCluster>,
  scopes: readonly ObjectScope[],
  defaultKinds: readonly ObjectKind[] = ObjectKind.options,
) {
  const caveats: Caveat[] = []
  const notes: string[] = []
  const failedKinds = new Set<ObjectKind>()
  const both = [clusters.source, clusters.target]
  const isOffered = (kind: ObjectKind) =>
    kind === 'sql'
      ? both.every(({ kinds }) => kinds.includes(kind))
      : both.some(({ kinds }) => kinds.includes(kind))
  const selection =
    scopes.length > 0 ? scopes : defaultKinds.filter(isOffered).map((kind) => ({ kind, pattern: '*' }))
  await Promise.all(both.map(readMetadata))
  const read = (cluster: LiveCluster) =>
    readLiveState(cluster, {
      kinds: [...new Set(selection.map(({ kind }) => kind))],
      filter: toScopeFilter(selection),
      onError: (kind, error) => {
        cluster.context.signal.throwIfAborted()
        failedKinds.add(kind)
        if (scopes.length === 0 && !cluster.kinds.includes(kind))
          notes.push(`${NOUNS[kind]} are left out, because ${nameOf(cluster)} has no server for them.`)
        else
          caveats.push(
            incomplete(
              'unreadable',
              `${NOUNS[kind]} are left out. ${nameOf(cluster)}: ${describeError(toAppError(error, 'Reading them'))}`,
            ),
          )
      },
    })
  const [source, target, sqlNotes] = await Promise.all([
    read(clusters.source),
    read(clusters.target),
    scopes.length === 0 && defaultKinds.includes('sql') ? explainMissingSql(both) : [],
  ])
  notes.unshift(...sqlNotes)
  const readScopes = scopes.filter(({ kind }) => !failedKinds.has(kind))
  notes.push(...explainScopes(readScopes, [source, target]))
  const unreadTopics = new Set<string>()
  for (const [cluster, state, other] of [
    [clusters.source, source, target],
    [clusters.target, target, source],
  ] as const) {
    const hiddenNames = await findHiddenTopics(cluster, state, [...other.topic.keys()])
    for (const name of [...hiddenNames, ...state.refusedTopics]) unreadTopics.add(name)
    if (state.hiddenTopics !== null) notes.push(`${nameOf(cluster)}: ${state.hiddenTopics}`)
    const refusals = describeRefusedTopics(state)
    if (hiddenNames.length > 0)
      refusals.unshift(`Your user is not authorized to describe ${formatNames(hiddenNames)}.`)
    // These topics are known to exist, so a comparison without them has failed.
    for (const text of refusals)
      caveats.push(
        incomplete('unreadable', `Topics are left out. ${nameOf(cluster)}: ${text}`, { subject: 'topics' }),
      )
    notes.push(
      ...[...new Set([...state.warnings, ...state.leftOut])].map((text) => `${nameOf(cluster)}: ${text}`),
    )
    if (state.warnings.includes(ROLES_DENIED)) failedKinds.add('role')
    if (!state.hasAuthorizer && source.hasAuthorizer !== target.hasAuthorizer)
      notes.push(`ACLs and roles are left out, because ${nameOf(cluster)} has no authorizer.`)
  }
  const hasAllUsers =
    !failedKinds.has('user') && selection.some(({ kind, pattern }) => kind === 'user' && pattern === '*')
  for (const state of [source, target]) {
    for (const kind of failedKinds) state[kind].clear()
    for (const name of unreadTopics) state.topic.delete(name)
    if (!hasAllUsers) Object.assign(state, { otherAcls: [], otherQuotas: [] })
    if (!source.hasAuthorizer || !target.hasAuthorizer) removeAcls(state)
    const refusedParts = new Set([...source.refusedParts, ...target.refusedParts])
    if (refusedParts.has('quotas')) state.otherQuotas = []
    for (const [name, user] of state.user)
      state.user.set(name, {
        ...user,
        ...(refusedParts.has('passwords') && { mechanisms: [] }),
        ...(refusedParts.has('quotas') && { quotas: {} }),
      })
  }
  return { source, target, caveats: [...caveats, ...notes.map((note) => advice(note))] }
}

/** Returns those of `names` that the cluster may have, but does not show to the login. */
async function findHiddenTopics(
  cluster: LiveCluster,
  state: LiveState,
  names: readonly string[],
): Promise<string[]> {
  const topics = names.filter((name) => !state.topic.has(name) && !state.refusedTopics.has(name))
  if (state.hiddenTopics === null || topics.length === 0) return []
  const { access, connectionId, context } = cluster
  const metadata = await withAppErrors(`Reading ${nameOf(cluster)}`, () =>
    access.client(connectionId).metadata({ topics, signal: context.signal }),
  )
  return topics.filter((name) => isRefusal(metadata.topics.get(name)?.error))
}

/** If neither side has ever run a statement, nothing is missing. */
async function explainMissingSql(both: readonly LiveCluster[]): Promise<string[]> {
  const names = both.filter(({ kinds }) => !kinds.includes('sql')).map(nameOf)
  if (names.length === 0 || !(await Promise.all(both.map(hasSqlCommandTopic))).includes(true)) return []
  return [
    `${NOUNS.sql} are left out, because streaming SQL is not running on ${names.join(' and ')}. Open Streams there, or pass --only 'sql:*'.`,
  ]
}

function removeAcls(state: LiveState): void {
  state.role.clear()
  state.otherAcls = []
  for (const [name, user] of state.user) state.user.set(name, { ...user, acls: [] })
}
