/** Writes a cluster as YAML, and says what the files cannot express. */
import { checkConfig } from '#broker/ecosystem/connect/index'
import { approximate, type Caveat, incomplete } from '#contract/caveat'
import { AppError } from '#contract/errors'
import type { ObjectScope } from '#contract/kafka/config-files'
import { formatReplicas, toScopeFilter } from './cluster-state.ts'
import { explainScopes } from './explain-scopes.ts'
import { formatState } from './format-state.ts'
import { readReferencedVersions } from './read-live-schemas.ts'
import {
  ACLS_DENIED,
  describeRefusedTopics,
  type LiveCluster,
  openRegistry,
  readLiveState,
} from './read-live-state.ts'

export async function exportCluster(
  cluster: LiveCluster,
  scopes: readonly ObjectScope[],
): Promise<{ text: string; caveats: Caveat[] }> {
  const selection = scopes.length > 0 ? scopes : cluster.kinds.map((kind) => ({ kind, pattern: '*' }))
  let lacksUsers = false
  const state = await readLiveState(cluster, {
    kinds: [...new Set(selection.map(({ kind }) => kind))],
    filter: toScopeFilter(selection),
    onError: (_kind, error) => {
      // The refusal is fatal only if the user has asked for these objects by name.
      if (scopes.length > 0 || !(error instanceof AppError) || error.message !== ACLS_DENIED) throw error
      lacksUsers = true
    },
  })
  const caveats = [
    ...(state.hiddenTopics === null ? [] : [state.hiddenTopics]),
    ...describeRefusedTopics(state),
  ].map((reason) =>
    incomplete('hidden', `This export may be missing topics. ${reason}`, { subject: 'topics' }),
  )
  if (lacksUsers)
    caveats.push(
      incomplete('hidden', `This export does not include users, ACLs and roles. ${ACLS_DENIED}`, {
        subject: 'acls',
      }),
    )
  const referenced =
    state.schema.size === 0
      ? { versions: [], caveats: [] }
      : await readReferencedVersions(openRegistry(cluster), state.schema, cluster.context.signal)
  caveats.push(
    ...state.leftOut.toSorted().map((text) => incomplete('unsupported', text)),
    ...referenced.caveats,
  )
  const warnings = [...new Set(state.warnings), ...explainScopes(scopes, [state])]
  for (const [name, topic] of state.topic)
    if (topic.minReplicationFactor !== undefined)
      warnings.push(
        `The partitions of ${name} have ${formatReplicas(topic)} replicas. The export uses the highest number.`,
      )
  if (state.otherAcls.length > 0)
    warnings.push(`ACLs that a KafkaUser cannot express are left out: ${state.otherAcls.length}.`)
  if (state.otherQuotas.length > 0)
    warnings.push(`Quotas of client ids, addresses and defaults are left out: ${state.otherQuotas.length}.`)
  for (const [name, { mechanisms }] of state.user)
    if (mechanisms.includes('SCRAM-SHA-256'))
      warnings.push(
        `${name} has ${mechanisms.length > 1 ? 'only SCRAM-SHA-512' : 'no authentication'} in the export, because a KafkaUser cannot express SCRAM-SHA-256.`,
      )
  for (const [name, { config }] of state.connector)
    for (const { level, message } of checkConfig(config))
      if (level === 'warning') warnings.push(`Connector ${name}: ${message}`)
  const text = formatState(state, referenced.versions)
  // The file outlives the caveats.
  const comments = caveats.map(({ message }) => `# ${message.replaceAll(/[\s\u0085]/g, ' ')}\n`).join('')
  return {
    text: text && comments + text,
    caveats: [...caveats, ...warnings.map((each) => approximate('differs', each))],
  }
}
