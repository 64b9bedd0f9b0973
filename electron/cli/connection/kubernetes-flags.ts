/** Reads `--kube-context` and `--strimzi`. */
import path from 'node:path'
import type { ConnectionSecurity } from '#contract/app/connections'
import { AppError } from '#contract/errors'
import { KubernetesScope, KubernetesSettings } from '#contract/types/kubernetes'
import { toListenerSettings } from '#logic/connections/listener-settings'
import { UsageError } from '../../flags/options.ts'
import { discoverClusters, listContexts } from '../../services/connections/kubernetes/discover-clusters.ts'
import type { FlagValues, KUBERNETES_FLAGS, LOGIN_FLAGS } from '../flags.ts'

/** The scope names the kubeconfig, because the app has another environment. @throws UsageError. */
export function readKubernetesScope(flags: FlagValues<typeof KUBERNETES_FLAGS>): KubernetesScope {
  const files = process.env['KUBECONFIG']?.split(path.delimiter).filter(Boolean) ?? []
  const { data, error } = KubernetesScope.safeParse({
    context: flags['kube-context'],
    namespace: flags['kube-namespace'],
    kubeconfig: files.map((file) => path.resolve(file)).join(path.delimiter),
  })
  if (data === undefined) throw new UsageError(error.issues[0]?.message ?? '')
  return data
}

/** Returns null without a context. @throws UsageError; AppError. */
export async function readKubernetesFlags(
  flags: FlagValues<typeof LOGIN_FLAGS>,
): Promise<{ readonly bootstrapServers?: string; readonly security: Partial<ConnectionSecurity> } | null> {
  const { strimzi, 'strimzi-user': user = '' } = flags
  if (user !== '' && strimzi === undefined) throw new UsageError('--strimzi-user needs --strimzi.')
  if ((flags['kube-context'] ?? flags['kube-namespace'] ?? strimzi) === undefined) return null
  const scope = readKubernetesScope(flags)
  const contexts = await listContexts(scope)
  if (!contexts.has(scope.context))
    throw new UsageError(
      `Pass --kube-context with a kubectl context. Available contexts: ${[...contexts.keys()].join(', ') || 'none'}.`,
    )
  if (strimzi === undefined)
    return {
      security: {
        kubernetes: KubernetesSettings.parse({
          ...scope,
          namespace: scope.namespace || contexts.get(scope.context),
        }),
      },
    }
  const [name, listenerName] = strimzi.split('/')
  const { clusters, problems } = await discoverClusters(scope)
  const [cluster, other] = clusters.filter((each) => each.isStrimzi && each.name === name)
  if (cluster === undefined)
    throw new AppError(
      'not-found',
      [`Found no Strimzi cluster ${name} in ${scope.context}.`, ...problems].join(' '),
    )
  if (other !== undefined)
    throw new UsageError(
      `${name} exists in ${cluster.namespace} and in ${other.namespace}. Add --kube-namespace.`,
    )
  const login = user === '' ? 'none' : cluster.users.find((each) => each.name === user)?.authentication
  if (login === undefined && problems.length === 0)
    throw new AppError('not-found', `${name} has no KafkaUser ${user}.`)
  const listener = cluster.listeners.find((each) =>
    listenerName ? each.name === listenerName : each.authentication === login,
  )
  if (listener === undefined || (user !== '' && login !== undefined && listener.authentication !== login))
    throw new UsageError(
      `Pass --strimzi ${name}/LISTENER, or a matching --strimzi-user. Ready listeners and their authentication types: ${cluster.listeners.map((each) => `${each.name} (${each.authentication})`).join(', ') || 'none'}.`,
    )
  const { bootstrapServers, security } = toListenerSettings(scope, cluster, listener)
  return { bootstrapServers, security: { ...security, kubernetes: { ...security.kubernetes, user } } }
}
