import { z } from 'zod'
import { parseKubernetesHost } from '#broker/base/kubernetes-host'
import { describeError } from '#broker/base/logger'
import type { KubernetesCluster, KubernetesListing } from '#contract/kubernetes'
import { listServers } from '#contract/logic/list-servers'
import { type KubectlScope, readWithKubectl } from './kubectl.ts'
import { Kafka, KafkaConnect, KafkaUser, Kubeconfig, Service } from './resources.ts'

const CLUSTER_LABEL = 'strimzi.io/cluster'
const KAFKA_PORT = 9_092

/** Lists what the user may see, and says what is missing. Without a context, it contacts no server. */
export async function discoverClusters(scope: KubectlScope): Promise<KubernetesListing> {
  const listing: KubernetesListing = { contexts: [], clusters: [], problems: [] }
  try {
    const contexts = await listContexts(scope)
    listing.contexts = [...contexts.keys()]
    if (contexts.size === 0)
      listing.problems.push('kubectl has no context. Log in to your cluster, or name its kubeconfig file.')
    else if (scope.context !== '') {
      const lister = {
        scope,
        ownNamespace: contexts.get(scope.context) ?? 'default',
        problems: listing.problems,
      }
      // The first call runs alone, so that a login plug-in asks once.
      const kafkas = await list(lister, 'kafkas.kafka.strimzi.io', Kafka)
      const [services, users, connects] = await Promise.all([
        list(lister, 'services', Service),
        kafkas.length === 0 ? [] : list(lister, 'kafkausers.kafka.strimzi.io', KafkaUser),
        kafkas.length === 0 ? [] : list(lister, 'kafkaconnects.kafka.strimzi.io', KafkaConnect),
      ])
      const isListed = ({ metadata: { labels, namespace } }: z.infer<typeof Service>) =>
        kafkas.some(
          ({ metadata }) => metadata.name === labels[CLUSTER_LABEL] && metadata.namespace === namespace,
        )
      listing.clusters = [
        ...kafkas.map((kafka) => describeKafka(kafka, users, connects)),
        ...services.filter((each) => !isListed(each)).flatMap(describeService),
      ]
    }
  } catch (error) {
    listing.problems.push(describeError(error))
  }
  return { ...listing, problems: [...new Set(listing.problems)] }
}

/** Returns the namespace of each context. */
export async function listContexts(scope: KubectlScope): Promise<Map<string, string>> {
  const { contexts } = await readWithKubectl({ ...scope, context: '' }, ['config', 'view'], Kubeconfig)
  return new Map(contexts?.map(({ name, context }) => [name, context.namespace || 'default']))
}

async function list<Item extends z.ZodType>(
  lister: { readonly scope: KubectlScope; readonly ownNamespace: string; readonly problems: string[] },
  kind: string,
  item: Item,
): Promise<z.output<Item>[]> {
  const { scope, ownNamespace, problems } = lister
  try {
    return (
      await readWithKubectl(
        scope,
        ['get', kind, `--all-namespaces=${scope.namespace === ''}`],
        z.object({ items: z.array(item) }),
      )
    ).items
  } catch (error) {
    const reason = describeError(error)
    if (reason.includes("doesn't have a resource type")) return [] // Strimzi is not installed
    if (!/forbidden/i.test(reason)) throw error
    if (scope.namespace !== '') {
      problems.push(`You may not list ${kind.split('.')[0]} in the namespace ${scope.namespace}.`)
      return []
    }
    problems.push(
      `You may not list all namespaces, so Loupe looked in ${ownNamespace}. Name a namespace to look elsewhere.`,
    )
    return list({ ...lister, scope: { ...scope, namespace: ownNamespace } }, kind, item)
  }
}

function describeKafka(
  { metadata: { name, namespace }, spec, status }: z.infer<typeof Kafka>,
  users: readonly z.infer<typeof KafkaUser>[],
  connects: readonly z.infer<typeof KafkaConnect>[],
): KubernetesCluster {
  const listeners = spec.kafka.listeners
    .map((listener) => ({
      name: listener.name,
      bootstrapServers: status.listeners.find((each) => each.name === listener.name)?.bootstrapServers ?? '',
      hasTls: listener.tls,
      authentication:
        listener.authentication.type === 'custom' && !listener.authentication.sasl
          ? 'none'
          : listener.authentication.type,
      isDirect: listener.type !== 'internal' && listener.type !== 'cluster-ip',
    }))
    .filter(({ bootstrapServers }) => bootstrapServers !== '')
  const hosts = listeners.flatMap(({ bootstrapServers }) => listHosts(bootstrapServers, namespace))
  return {
    name,
    namespace,
    isStrimzi: true,
    listeners,
    users: users
      .filter(({ metadata }) => metadata.namespace === namespace && metadata.labels[CLUSTER_LABEL] === name)
      .map((user) => ({ name: user.metadata.name, authentication: user.spec.authentication.type })),
    connectUrls: connects
      .filter((connect) =>
        listHosts(
          connect.spec.bootstrapServers.replaceAll(`.${namespace}:`, `.${namespace}.svc:`),
          connect.metadata.namespace,
        ).some((host) => hosts.includes(host)),
      )
      .flatMap((connect) => connect.status.url || []),
  }
}

/** Returns one spelling for all names of a service. */
function listHosts(servers: string, namespace: string): string[] {
  return listServers(servers).map((server) =>
    JSON.stringify(parseKubernetesHost(server.replace(/:\d+$/, ''), namespace) ?? server),
  )
}

function describeService({
  metadata: { name, namespace },
  spec,
}: z.infer<typeof Service>): KubernetesCluster[] {
  const listeners = spec.ports
    .filter((each) => each.port === KAFKA_PORT || /^(tcp-)?kafka$/.test(each.name))
    .map(({ port }) => ({
      name: String(port),
      bootstrapServers: `${name}.${namespace}.svc:${port}`,
      hasTls: false,
      authentication: 'none',
      isDirect: false,
    }))
  return listeners.length === 0
    ? []
    : [{ name, namespace, isStrimzi: false, listeners, users: [], connectUrls: [] }]
}
