/** Compares files with a cluster, and lets the cluster check each change. */

import { findNearestName } from '#broker/data'
import { topicConfigs } from '#broker/server'
import { approximate } from '#contract/caveat'
import { ClusterChange } from '#contract/kafka/changes'
import {
  type ConfigPlan,
  ObjectKind,
  type ObjectScope,
  type PasswordChoice,
} from '#contract/kafka/config-files'
import type { OldOffsetsChoice } from '#contract/kafka/connect'
import { splitIntoBatches } from '#logic/changes/change-batches'
import { findOwnPrincipal, type OwnPrincipal, THROTTLE_CONFIG } from '../cluster/index.ts'
import { type ClusterState, type ObjectFilter, toScopeFilter, toVersionName } from './cluster-state.ts'
import { findRotatedUsers } from './compare-passwords.ts'
import { completeConnectors } from './complete-connectors.ts'
import { type Difference, diffStates } from './diff-states.ts'
import { findKeptObjects } from './find-kept-objects.ts'
import { findLockout } from './find-lockout.ts'
import { findSkippedFiles } from './find-skipped-files.ts'
import { fitTopic } from './fit-topic.ts'
import { readBrokerConfigs } from './read-broker-configs.ts'
import type { ConfigFiles } from './read-files.ts'
import { describeRefusedTopics, type LiveCluster, readLiveState } from './read-live-state.ts'
import { resolveSchemas } from './resolve-schemas.ts'

type PlannedChange = Extract<Difference, { change: ClusterChange }>

export async function planFiles(
  cluster: LiveCluster,
  files: ConfigFiles,
  {
    prune,
    paths = [],
    passwords,
    offsets,
    localBrokerCount,
  }: {
    readonly prune: readonly ObjectScope[]
    readonly paths?: readonly string[] | undefined
    readonly passwords?: PasswordChoice | undefined
    readonly offsets?: OldOffsetsChoice | undefined
    readonly localBrokerCount?: number | undefined
  },
): Promise<ConfigPlan> {
  const warnings = [...files.warnings]
  const listCaveats = () => [...new Set(warnings)].map((text) => approximate('ignored', text))
  const plan: Omit<ConfigPlan, 'caveats'> = {
    steps: [],
    manualSteps: [],
    problems: [...files.problems],
  }
  if (localBrokerCount !== undefined) warnings.push(...fitTopics(files, localBrokerCount))
  else
    for (const each of files.servers)
      warnings.push(
        `${each.locate(['kind'])}: Skipped, because only loupe cluster --apply uses the kind ${each.kind}.`,
      )
  // With a scope to prune, an empty folder would delete everything.
  if (files.isEmpty && plan.problems.length === 0)
    plan.problems.push(`The files define none of ${files.kinds.join(', ')}.`)
  if (prune.length > 0)
    for (const reason of [...files.skippedInputs, ...(await findSkippedFiles(paths))])
      plan.problems.push(`${reason} Pruning could delete what it defines.`)
  if (plan.problems.length > 0) return { ...plan, caveats: listCaveats() }
  const isInScope = toScopeFilter(prune)
  const referencedSubjects = new Set(files.referencedVersions.map(({ subject }) => subject))
  const isReferenced: ObjectFilter = (kind, name) => kind === 'schema' && referencedSubjects.has(name)
  const isPruned: ObjectFilter = (kind, name) =>
    isInScope(kind, name) && files.locate(kind, name) === null && !isReferenced(kind, name)
  const actual = await readLiveState(cluster, {
    kinds: ObjectKind.options.filter(
      (kind) =>
        files.state[kind].size > 0 ||
        (kind === 'schema' && files.referencedVersions.length > 0) ||
        prune.some((scope) => scope.kind === kind),
    ),
    filter: (kind, name) => files.state[kind].has(name) || isReferenced(kind, name) || isPruned(kind, name),
    omitsLeftOut: true,
    omitsHidden: !prune.some(({ kind }) => kind === 'topic'),
  })
  if (actual.refusedTopics.size > 0)
    return { ...plan, problems: describeRefusedTopics(actual), caveats: listCaveats() }
  if (actual.hiddenTopics !== null) warnings.push(`Pruning may miss topics. ${actual.hiddenTopics}`)
  const {
    schemas,
    schemaSteps,
    uncheckedSubjects,
    problems,
    warnings: ofSchemas,
  } = await resolveSchemas(cluster, files, actual)
  plan.problems.push(...refuseKeptPasswords(files, actual), ...problems)
  warnings.push(...actual.warnings, ...ofSchemas)
  const connectors = await completeConnectors(cluster, { wanted: files.state, actual }, offsets)
  const wanted = { ...files.state, schema: schemas, connector: connectors }
  const rotatedUsers = await findRotatedUsers(cluster, { wanted, actual }, passwords)
  const own = await readOwnPrincipal(cluster, actual)
  const changes: PlannedChange[] = []
  for (const difference of diffStates(
    { wanted, actual },
    { isPruned, connectUrl: cluster.connectUrl, schemaSteps, rotatedUsers },
  )) {
    const source = locate(files, difference)
    const { kind, name } = difference
    const lockout = 'change' in difference ? findLockout(difference.change, actual, own) : null
    if (source === 'prune' && (lockout?.principal || (kind === 'user' && own.names.includes(name))))
      warnings.push(
        `The ${kind} ${name} is not deleted, because this connection ${kind === 'user' ? 'logs in with it' : 'is bound to it'}.`,
      )
    else if ('problem' in difference) plan.problems.push(`${source}: ${difference.problem}`)
    else if ('manualStep' in difference) plan.manualSteps.push(`${source}: ${difference.manualStep}`)
    else {
      const { change } = difference
      if (source === 'prune' && lockout?.doubt) warnings.push(lockout.doubt)
      const [issue] = ClusterChange.safeParse(change).error?.issues ?? []
      if (issue !== undefined) plan.problems.push(`${source}: ${issue.path.join('.')}: ${issue.message}`)
      else if (
        (change.type === 'createAcl' || change.type === 'role') &&
        !actual.hasAuthorizer &&
        !actual.refusedParts.has('ACLs')
      )
        warnings.push(
          `${source}: The ACLs of ${difference.name} are skipped, because the cluster has no authorizer.`,
        )
      else if (!(change.type === 'topicConfig' && THROTTLE_CONFIG.test(change.config)))
        changes.push(difference)
    }
  }
  const { owners, caveats } = await findKeptObjects(
    cluster,
    changes.map(({ change }) => change),
    files.workers,
  )
  plan.problems.push(...caveats.map(({ message }) => message))
  for (const { change, kind, name } of changes)
    if (owners.has(change))
      warnings.push(`The ${kind} ${name} is not deleted, because it belongs to ${owners.get(change)}.`)
  const {
    steps,
    refusals,
    warnings: uncheckedWarnings,
  } = await previewChanges(
    cluster,
    changes.filter(({ change }) => !owners.has(change)),
    { files, uncheckedSubjects },
  )
  warnings.push(...uncheckedWarnings)
  return {
    ...plan,
    steps,
    problems: [...new Set([...plan.problems, ...refusals])],
    caveats: listCaveats(),
  }
}

async function previewChanges(
  cluster: LiveCluster,
  changes: readonly PlannedChange[],
  {
    files,
    uncheckedSubjects,
  }: { readonly files: ConfigFiles; readonly uncheckedSubjects: ReadonlySet<string> },
) {
  const steps: ConfigPlan['steps'] = []
  const refusals: string[] = []
  const warnings: string[] = []
  const earlierSubjects = new Set<string>()
  for (const [batchIndex, batch] of splitIntoBatches(changes).entries()) {
    const input = { connectionId: cluster.connectionId, changes: batch.map(({ change }) => change) }
    const previews = await cluster.services.changes.preview(input, cluster.context)
    for (const [index, difference] of batch.entries()) {
      const preview = previews[index]
      if (preview === undefined) continue
      const { change } = difference
      // A statement or a schema can need what an earlier batch creates.
      const isUnchecked =
        change.type === 'registerSchema'
          ? uncheckedSubjects.has(change.subject) &&
            change.schema.references.some(({ subject }) => earlierSubjects.has(subject))
          : change.type === 'streamingSql' && batchIndex > 0
      const problem = isUnchecked ? null : preview.problem
      if (isUnchecked && change.type === 'registerSchema')
        warnings.push(
          `${change.subject} is not checked for compatibility, because the plan is too large to check the schema together with its references.`,
        )
      steps.push({ change, preview: { ...preview, problem }, source: locate(files, difference) })
      if (problem !== null) refusals.push(explainProblem(files, difference, problem))
    }
    for (const { change } of batch) if (change.type === 'registerSchema') earlierSubjects.add(change.subject)
  }
  return { steps, refusals, warnings }
}

/** Strimzi deletes the password of a user without authentication. Loupe does not, because it cannot be restored. */
function refuseKeptPasswords(files: ConfigFiles, actual: ClusterState): string[] {
  return [...files.state.user].flatMap(([name, { mechanisms }]) =>
    mechanisms.length === 0 && actual.user.get(name)?.mechanisms.includes('SCRAM-SHA-512')
      ? `${files.locate('user', name)}: ${name} has no authentication, but could still log in with its password. To keep the password, add authentication with the type scram-sha-512. To remove the password, delete the user first.`
      : [],
  )
}

async function readOwnPrincipal(cluster: LiveCluster, { user, role }: ClusterState): Promise<OwnPrincipal> {
  if (user.size + role.size === 0) return { names: [], doubt: null } // nobody can lose access
  const { values } = await readBrokerConfigs(cluster)
  return findOwnPrincipal(cluster.access.address(cluster.connectionId).access, values)
}

/** Returns what it has changed. */
function fitTopics(files: ConfigFiles, brokerCount: number): string[] {
  return [...files.state.topic].flatMap(([name, original]) => {
    const { topic, notes } = fitTopic(original, { brokerCount, dropsUnknown: false })
    files.state.topic.set(name, topic)
    return notes
  })
}

function locate(files: ConfigFiles, difference: Difference): string {
  const { kind, name, path } = difference
  const change = 'change' in difference ? difference.change : null
  const referencedAs = change?.type === 'registerSchema' ? change.referencedAs : undefined
  const referenced = files.referencedVersions.find(
    ({ subject, version }) => kind === 'schema' && subject === name && version === (referencedAs ?? version),
  )
  const versionPlace = referenced && files.locate(kind, toVersionName(referenced), path)
  return (referencedAs === undefined ? files.locate(kind, name, path) : null) ?? versionPlace ?? 'prune'
}

/** If the cluster refuses a topic config, points to its line. The cluster decides, because vendors add configs. */
function explainProblem(files: ConfigFiles, difference: PlannedChange, problem: string): string {
  const configs = difference.kind === 'topic' ? files.state.topic.get(difference.name)?.configs : undefined
  const words = problem.split(/[\s:,'"]+/).map((word) => word.replace(/\.$/, ''))
  const config = Object.keys(configs ?? {}).find((name) => words.includes(name))
  if (config === undefined) return `${locate(files, difference)}: ${problem}`
  const nearestName = findNearestName(config, [...topicConfigs.keys()])
  const hint = nearestName === null || nearestName === config ? '' : ` Did you mean ${nearestName}?`
  return `${locate(files, { ...difference, path: ['config', config] })}: ${problem}${hint}`
}
