import type { z } from 'zod'
import { describeError } from '#broker/base'
import { parseKubernetesHost } from '#broker/model'
import { resumeLogins } from '#broker/system'
import type { KubernetesCluster, KubernetesListing } from '#contract/types/kubernetes'
import { listServers } from '#logic/connections/list-servers'
import { type KubectlScope, readWithKubectl } from './kubectl.ts'
import { type Lister, listResources } from './list-resources.ts'
import { findOtherClusters } from './other-clusters.ts'
import {
  findUserNamespace,
  Kafka,
  KafkaConnect,
  KafkaUser,
  Kubeconfig,
  Service,
  toLogin,
} from './resources.ts'

const CLUSTER_LABEL = 'strimzi.io/cluster'

/** Lists what the user may see, and says what is missing. Without a context, it contacts no server. */
export async function discoverClusters(scope: KubectlScope): Promise<KubernetesListing> {
  resumeLogins()
  const listing: KubernetesListing = { contexts: [], clusters: [], problems: [] }
  try {
    const contexts = await listContexts(scope)
    listing.contexts = [...contexts.keys()]
    if (contexts.size === 0)
      listing.problems.push('kubectl has no context. Log in to your cluster, or specify its kubeconfig file.')
    else if (scope.context !== '') {
      const lister = {
        scope,
        ownNamespace: contexts.get(scope.context) ?? 'default',
        problems: listing.problems,
      }
      // The first call runs alone, so that a login plug-in asks once.
      const kafkas = await listResources(lister, 'kafkas.kafka.strimzi.io', Kafka)
      const [services, users, connects] = await Promise.all([
        listResources(lister, 'services', Service),
        listUsers(lister, kafkas),
        kafkas.length === 0 ? [] : listResources(lister, 'kafkaconnects.kafka.strimzi.io', KafkaConnect),
      ])
      const isListed = ({ metadata: { labels, namespace } }: z.infer<typeof Service>) =>
        kafkas.some(
          ({ metadata }) => metadata.name === labels[CLUSTER_LABEL] && metadata.namespace === namespace,
        )
      listing.clusters = [
        ...kafkas.map((kafka) => describeKafka(kafka, users, connects)),
        ...(await findOtherClusters(
          lister,
          services.filter((each) => !isListed(each)),
        )),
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

async function listUsers(lister: Lister, kafkas: readonly z.infer<typeof Kafka>[]) {
  const lists = [...new Set(kafkas.map(findUserNamespace))].map((namespace) =>
    listResources(
      { ...lister, scope: { ...lister.scope, namespace } },
      'kafkausers.kafka.strimzi.io',
      KafkaUser,
    ),
  )
  return (await Promise.all(lists)).flat()
}

function describeLogin({
  tls,
  authentication,
}: z.infer<typeof Kafka>['spec']['kafka']['listeners'][number]): string {
  const { type, sasl, listenerConfig = {}, enableOauthBearer } = authentication
  if (type === 'oauth') return enableOauthBearer === false ? 'plain' : type
  if (type !== 'custom') return type
  return toLogin({
    mechanisms: sasl ? String(listenerConfig['sasl.enabled.mechanisms'] ?? '') : null,
    needsCertificate: tls && listenerConfig['ssl.client.auth'] === 'required',
  })
}

function describeKafka(
  kafka: z.infer<typeof Kafka>,
  users: readonly z.infer<typeof KafkaUser>[],
  connects: readonly z.infer<typeof KafkaConnect>[],
): KubernetesCluster {
  const {
    metadata: { name, namespace },
    spec,
    status,
  } = kafka
  const listeners = spec.kafka.listeners
    .map((listener) => ({
      name: listener.name,
      bootstrapServers: status.listeners.find((each) => each.name === listener.name)?.bootstrapServers ?? '',
      hasTls: listener.tls,
      authentication: describeLogin(listener),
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
      .filter(
        ({ metadata }) =>
          metadata.namespace === findUserNamespace(kafka) && metadata.labels[CLUSTER_LABEL] === name,
      )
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
