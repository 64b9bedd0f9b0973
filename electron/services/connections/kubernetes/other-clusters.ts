/** Finds the clusters that Strimzi does not run: those of Confluent's and Redpanda's operators, of Bitnami's chart, and plain services. */
import { z } from 'zod'
import type { KubernetesCluster } from '#contract/types/kubernetes'
import { readProperties } from '#logic/client-config/read-properties'
import { type Lister, listResources } from './list-resources.ts'
import { metadata, type Service, toLogin } from './resources.ts'

type Listener = Omit<KubernetesCluster['listeners'][number], 'bootstrapServers' | 'isDirect'> & {
  readonly port: number
}
type Metadata = z.infer<typeof metadata>

const KAFKA_PORT = 9_092
const CONFLUENT_INTERNAL_PORT = 9_071
const REDPANDA_PORT = 9_093
/** What the charts and operators append to the name of a cluster for its other services. */
const SERVICE_SUFFIX = /^(-(controller|broker))?(-\d+)?(-(headless|internal|external|lb|bootstrap-lb))?$/
const CONFLUENT_LOGINS: Readonly<Record<string, string>> = { mtls: 'tls', ldap: 'plain' }

const toggle = z.object({ enabled: z.boolean().nullish() }).prefault({})
const confluentListener = z.object({
  authentication: z.object({ type: z.string() }).default({ type: 'none' }),
  tls: toggle,
})
const ConfluentKafka = z.object({
  metadata,
  spec: z.object({
    listeners: z
      .object({
        internal: confluentListener.prefault({}),
        custom: z
          .array(
            confluentListener.extend({
              name: z.string(),
              port: z.number(),
              externalAccess: z.unknown().optional(),
            }),
          )
          .default([]),
      })
      .prefault({}),
  }),
})
const Redpanda = z.object({
  metadata,
  spec: z.object({
    clusterSpec: z
      .object({
        fullnameOverride: z.string().optional(),
        tls: toggle,
        auth: z
          .object({
            sasl: z
              .object({ enabled: z.boolean().optional(), mechanism: z.string().optional() })
              .prefault({}),
          })
          .prefault({}),
        listeners: z
          .object({
            kafka: z
              .object({
                port: z.number().default(REDPANDA_PORT),
                authenticationMethod: z.string().nullish(),
                tls: z
                  .object({ enabled: z.boolean().nullish(), requireClientAuth: z.boolean().optional() })
                  .prefault({}),
              })
              .prefault({}),
          })
          .prefault({}),
      })
      .prefault({}),
  }),
})
const ConfigMap = z.object({ metadata, data: z.record(z.string(), z.string()).default({}) })

/** Lists each cluster once, with its listeners for clients inside Kubernetes. */
export async function findOtherClusters(
  lister: Lister,
  services: readonly z.infer<typeof Service>[],
): Promise<KubernetesCluster[]> {
  const candidates = services.filter((service) => listKafkaPorts(service).length > 0)
  const isBitnami = ({ spec }: z.infer<typeof Service>) =>
    spec.ports.some(({ name }) => name === 'tcp-client')
  const namespacesOfCharts = new Set(candidates.filter(isBitnami).map((each) => each.metadata.namespace))
  const [confluent, redpandas, ...configMaps] = await Promise.all([
    listResources(lister, 'kafkas.platform.confluent.io', ConfluentKafka),
    listResources(lister, 'redpandas.cluster.redpanda.com', Redpanda),
    ...[...namespacesOfCharts].map((namespace) =>
      listResources({ ...lister, scope: { ...lister.scope, namespace } }, 'configmaps', ConfigMap),
    ),
  ])
  const clusters = [...confluent.map(describeConfluent), ...redpandas.map(describeRedpanda)]
  for (const service of candidates.toSorted((a, b) => a.metadata.name.length - b.metadata.name.length)) {
    const { name, namespace } = service.metadata
    const isListed = clusters.some(
      (each) =>
        each.namespace === namespace &&
        name.startsWith(each.name) &&
        SERVICE_SUFFIX.test(name.slice(each.name.length)),
    )
    if (!isListed) clusters.push(describeService(service, configMaps.flat()))
  }
  return clusters
}

function describeConfluent({ metadata: place, spec }: z.infer<typeof ConfluentKafka>): KubernetesCluster {
  const { internal, custom } = spec.listeners
  return toCluster(
    place,
    [
      { ...internal, name: 'internal', port: CONFLUENT_INTERNAL_PORT },
      ...custom.filter((each) => !each.externalAccess),
    ].map(({ name, port, tls, authentication: { type } }) => ({
      name,
      port,
      hasTls: tls.enabled === true,
      authentication: CONFLUENT_LOGINS[type] ?? type,
    })),
  )
}

/** The defaults are those of Redpanda's chart: TLS on, and SASL off. */
function describeRedpanda({ metadata: place, spec }: z.infer<typeof Redpanda>): KubernetesCluster {
  const { fullnameOverride, tls, auth, listeners } = spec.clusterSpec
  const { port, authenticationMethod, tls: ownTls } = listeners.kafka
  const hasTls = ownTls.enabled ?? tls.enabled ?? true
  const hasSasl = authenticationMethod ? authenticationMethod === 'sasl' : auth.sasl.enabled === true
  const authentication = toLogin({
    mechanisms: hasSasl ? (auth.sasl.mechanism ?? 'SCRAM-SHA-512') : null,
    needsCertificate: hasTls && ownTls.requireClientAuth === true,
  })
  return toCluster({ ...place, name: fullnameOverride || place.name }, [
    { name: 'internal', port, hasTls, authentication },
  ])
}

/** A service does not tell its login. Bitnami's chart keeps the config of the brokers in a config map beside it. */
function describeService(
  service: z.infer<typeof Service>,
  configMaps: readonly z.infer<typeof ConfigMap>[],
): KubernetesCluster {
  const { name, namespace } = service.metadata
  const [text = ''] = ['broker', 'controller'].flatMap(
    (role) =>
      configMaps.find(
        (each) =>
          each.metadata.namespace === namespace && each.metadata.name === `${name}-${role}-configuration`,
      )?.data['server.properties'] ?? [],
  )
  const configs = new Map(readProperties(text).flatMap(({ entries }) => entries))
  const listenerName = /^\w+/.exec(configs.get('listeners') ?? '')?.[0] ?? ''
  const read = (setting: string) =>
    configs.get(`listener.name.${listenerName.toLowerCase()}.${setting}`) ?? configs.get(setting)
  // Pattern cost: the name of the listener has only word characters.
  const protocol = new RegExp(`\\b${listenerName}:(\\w+)`).exec(
    configs.get('listener.security.protocol.map') ?? '',
  )?.[1]
  const hasTls = protocol?.endsWith('SSL') === true
  const authentication =
    protocol === undefined
      ? 'unknown'
      : toLogin({
          mechanisms: protocol.startsWith('SASL') ? (read('sasl.enabled.mechanisms') ?? '') : null,
          needsCertificate: hasTls && read('ssl.client.auth') === 'required',
        })
  return toCluster(
    service.metadata,
    listKafkaPorts(service).map((port) => ({ name: String(port), port, hasTls, authentication })),
  )
}

/** Redis and ZooKeeper charts also have a port `tcp-client`. */
function listKafkaPorts({ metadata: { labels }, spec }: z.infer<typeof Service>): number[] {
  const pattern = labels['app.kubernetes.io/name'] === 'kafka' ? /^(tcp-)?(kafka|client)$/ : /^(tcp-)?kafka$/
  return spec.ports
    .filter(({ name, port }) => port === KAFKA_PORT || pattern.test(name))
    .map(({ port }) => port)
}

function toCluster({ name, namespace }: Metadata, listeners: readonly Listener[]): KubernetesCluster {
  return {
    name,
    namespace,
    isStrimzi: false,
    listeners: listeners.map(({ port, ...listener }) => ({
      ...listener,
      bootstrapServers: `${name}.${namespace}.svc:${port}`,
      isDirect: false,
    })),
    users: [],
    connectUrls: [],
  }
}
