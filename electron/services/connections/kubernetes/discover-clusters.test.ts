import { expect, it, vi } from 'vitest'
import { toListenerSettings } from '#logic/connections/listener-settings'
import { discoverClusters } from './discover-clusters.ts'

const resources = vi.hoisted(() => new Map<string, { metadata: { namespace: string } }[]>())
vi.mock('./kubectl.ts', () => ({
  readWithKubectl: async (
    { namespace }: { namespace: string },
    [verb, kind = '']: string[],
    schema: { parse(value: unknown): unknown },
  ) =>
    schema.parse(
      verb === 'config'
        ? { contexts: [{ name: 'test', context: {} }] }
        : {
            items: (resources.get(kind) ?? []).filter(({ metadata }) =>
              ['', metadata.namespace].includes(namespace),
            ),
          },
    ),
}))

const SCOPE = { context: 'test', kubeconfig: '', namespace: 'n' }
const named = (name: string, more: object, place = {}) => ({
  metadata: { name, namespace: 'n', ...place },
  ...more,
})
const service = (name: string, ports: Record<string, number>, labels = {}) =>
  named(
    name,
    { spec: { ports: Object.entries(ports).map(([each, port]) => ({ name: each, port })) } },
    { labels },
  )

async function discover(objects: Record<string, ReturnType<typeof named>[]>) {
  resources.clear()
  for (const [kind, items] of Object.entries(objects)) resources.set(kind, items)
  const { clusters, problems } = await discoverClusters(SCOPE)
  expect(problems).toEqual([])
  return clusters.flatMap((cluster) =>
    cluster.listeners.map((listener) => {
      const { protocol } = toListenerSettings(SCOPE, cluster, listener).security
      return [
        listener.bootstrapServers,
        protocol,
        listener.authentication,
        ...cluster.users.map(({ name }) => name),
      ].join(' ')
    }),
  )
}

it("reads the login of Strimzi's listeners, and its users in the watched namespace", async () => {
  const listeners = [
    { type: 'custom', sasl: true, listenerConfig: { 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-512' } },
    { type: 'custom', listenerConfig: { 'ssl.client.auth': 'required', 'connections.max.reauth.ms': 1 } },
    { type: 'oauth', enableOauthBearer: false, enablePlain: true },
  ].map((authentication, index) => ({ name: `l${index}`, type: 'internal', tls: true, authentication }))
  const labels = { 'strimzi.io/cluster': 'shop' }
  expect(
    await discover({
      'kafkas.kafka.strimzi.io': [
        named('shop', {
          spec: { kafka: { listeners }, entityOperator: { userOperator: { watchedNamespace: 'users' } } },
          status: { listeners: listeners.map(({ name }) => ({ name, bootstrapServers: `${name}:1` })) },
        }),
      ],
      'kafkausers.kafka.strimzi.io': [
        named('ignored', {}, { labels }),
        named('ada', {}, { labels, namespace: 'users' }),
      ],
    }),
  ).toEqual(['l0:1 SASL_SSL scram-sha-512 ada', 'l1:1 SSL tls ada', 'l2:1 SASL_SSL plain ada'])
})

it('shows each cluster of another operator or chart once', async () => {
  const chart = { 'app.kubernetes.io/name': 'kafka' }
  const properties =
    'listeners=CLIENT://:9092,INTERNAL://:9094\nlistener.security.protocol.map=INTERNAL:SSL,CLIENT:SASL_PLAINTEXT\nsasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256'
  expect(
    await discover({
      'kafkas.platform.confluent.io': [
        named('cfk', {
          spec: { listeners: { internal: { authentication: { type: 'plain' }, tls: { enabled: true } } } },
        }),
      ],
      'redpandas.cluster.redpanda.com': [
        named('panda', { spec: { clusterSpec: { auth: { sasl: { enabled: true } } } } }),
      ],
      configmaps: [named('chart-controller-configuration', { data: { 'server.properties': properties } })],
      services: [
        ...['cfk', 'cfk-0-internal'].map((name) => service(name, { external: 9_092, internal: 9_071 })),
        service('panda', { kafka: 9_093 }),
        ...['chart-controller-headless', 'chart'].map((name) =>
          service(name, { 'tcp-client': 9_092 }, chart),
        ),
        service('zookeeper', { 'tcp-client': 2_181 }),
        service('chart-other', { any: 9_092 }),
      ],
    }),
  ).toEqual([
    'cfk.n.svc:9071 SASL_SSL plain',
    'panda.n.svc:9093 SASL_SSL scram-sha-512',
    'chart.n.svc:9092 SASL_PLAINTEXT scram-sha-256',
    'chart-other.n.svc:9092 PLAINTEXT unknown',
  ])
})
