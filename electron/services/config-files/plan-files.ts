/** Compares files with a cluster, and lets the cluster check each change. */
import { topicConfigs } from '#broker/config/topic-configs'
import { ClusterChange, MAX_CHANGES } from '#contract/changes'
import { type ConfigPlan, ObjectKind, type ObjectScope } from '#contract/config-files'
import { findNearestName } from '#contract/logic/nearest-name'
import { type ObjectFilter, toScopeFilter } from './cluster-state.ts'
import { type Difference, diffStates } from './diff-states.ts'
import type { ConfigFiles } from './read-files.ts'
import { type LiveCluster, readLiveState, THROTTLE_CONFIG } from './read-live-state.ts'
import { resolveSchemas } from './resolve-schemas.ts'

type PlannedChange = Extract<Difference, { change: ClusterChange }>

export async function planFiles(
  cluster: LiveCluster,
  files: ConfigFiles,
  prune: readonly ObjectScope[],
): Promise<ConfigPlan> {
  const plan: ConfigPlan = {
    steps: [],
    manualSteps: [],
    problems: [...files.problems],
    warnings: [...files.warnings],
  }
  if (plan.problems.length > 0) return plan
  const isInScope = toScopeFilter(prune)
  const isPruned: ObjectFilter = (kind, name) => isInScope(kind, name) && files.locate(kind, name) === null
  const actual = await readLiveState(cluster, {
    kinds: ObjectKind.options.filter(
      (kind) => files.state[kind].size > 0 || prune.some((scope) => scope.kind === kind),
    ),
    filter: (kind, name) => files.state[kind].has(name) || isPruned(kind, name),
  })
  const { schemas, uncheckedSubjects, problems, warnings } = await resolveSchemas(cluster, files, actual)
  plan.problems.push(...problems)
  plan.warnings.push(...warnings)
  const wanted = { ...files.state, schema: schemas }
  const changes: PlannedChange[] = []
  for (const difference of diffStates({ wanted, actual }, { isPruned, connectUrl: cluster.connectUrl })) {
    const source = locate(files, difference)
    if ('problem' in difference) plan.problems.push(`${source}: ${difference.problem}`)
    else if ('manualStep' in difference) plan.manualSteps.push(`${source}: ${difference.manualStep}`)
    else {
      const { change } = difference
      const [issue] = ClusterChange.safeParse(change).error?.issues ?? []
      if (issue !== undefined) plan.problems.push(`${source}: ${issue.path.join('.')}: ${issue.message}`)
      else if (change.type === 'createAcl' && !actual.hasAuthorizer)
        plan.warnings.push(
          `${source}: The ACLs of ${difference.name} are skipped, because the cluster has no authorizer.`,
        )
      else if (!(change.type === 'topicConfig' && THROTTLE_CONFIG.test(change.config)))
        changes.push(difference)
    }
  }
  for (let start = 0; start < changes.length; start += MAX_CHANGES) {
    const batch = changes.slice(start, start + MAX_CHANGES)
    const input = { connectionId: cluster.connectionId, changes: batch.map(({ change }) => change) }
    const previews = await cluster.services.changes.preview(input, cluster.context)
    for (const [index, difference] of batch.entries()) {
      const preview = previews[index]
      if (preview === undefined) continue
      const { change } = difference
      const problem =
        change.type === 'registerSchema' && uncheckedSubjects.has(change.subject) ? null : preview.problem
      plan.steps.push({ change, preview: { ...preview, problem }, source: locate(files, difference) })
      if (problem !== null) plan.problems.push(explainProblem(files, difference, problem))
    }
  }
  return { ...plan, warnings: [...new Set(plan.warnings)] }
}

function locate(files: ConfigFiles, { kind, name, path }: Difference): string {
  return files.locate(kind, name, path) ?? 'prune'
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
