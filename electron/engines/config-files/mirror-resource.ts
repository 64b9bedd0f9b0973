/** Strimzi's `KafkaMirrorMaker2`. It stands for connectors, with the names that Strimzi gives them. */
import { z } from 'zod'
import { escapeJaas } from '#contract/kafka/config-files'
import type { ConnectorState } from './cluster-state.ts'
import type { FieldPath } from './read-documents.ts'
import { choice, describeUnknown, fields, Ignored, resource, Settings } from './resource-fields.ts'
import { CONNECTOR_FIELDS, toConnectorState } from './resource-kinds.ts'

type FindSecret = (reference: { readonly owner: string; readonly key: string }) => string

const Text = z.string().optional()
const Connector = fields(CONNECTOR_FIELDS).optional()

const Cluster = fields({
  alias: z.string().min(1),
  bootstrapServers: z.string().min(1),
  config: Settings,
  tls: fields({
    trustedCertificates: z
      .array(fields({ secretName: z.string(), certificate: Text, pattern: Text }))
      .default([]),
  }).optional(),
  authentication: fields({
    type: choice(['tls', 'plain', 'scram-sha-256', 'scram-sha-512', 'custom']),
    username: Text,
    passwordSecret: fields({ secretName: z.string(), password: z.string() }).optional(),
    certificateAndKey: fields({
      secretName: z.string(),
      certificate: z.string(),
      key: z.string(),
    }).optional(),
    sasl: choice(['true', 'false']).optional(),
    config: Settings,
  })
    .refine(
      (each) =>
        each.type === 'custom' ||
        (each.type === 'tls' ? each.certificateAndKey : each.username && each.passwordSecret),
      'The type tls needs certificateAndKey, and the others need username and passwordSecret.',
    )
    .optional(),
  groupId: Ignored,
  configStorageTopic: Ignored,
  offsetStorageTopic: Ignored,
  statusStorageTopic: Ignored,
})

const Mirror = fields({
  source: Cluster.optional(),
  sourceCluster: Text,
  targetCluster: Text,
  sourceConnector: Connector,
  checkpointConnector: Connector,
  heartbeatConnector: Connector,
  topicsPattern: Text,
  topicsExcludePattern: Text,
  topicsBlacklistPattern: Text,
  groupsPattern: Text,
  groupsExcludePattern: Text,
  groupsBlacklistPattern: Text,
})

/** `v1` has `target` and `source`; `v1beta2` refers to `clusters` by alias. The other fields describe the workers. */
export const KafkaMirrorMaker2 = resource(
  z
    .object({ target: Cluster.optional(), clusters: z.array(Cluster).default([]), mirrors: z.array(Mirror) })
    .transform(({ target, clusters, mirrors }, context) =>
      mirrors.map((mirror, index) => {
        const find = (side: 'source' | 'target') => {
          const name = mirror[`${side}Cluster`]
          const cluster = clusters.find(({ alias }) => alias === name)
          const message =
            name === undefined
              ? `The ${side} is missing.`
              : describeUnknown(
                  `cluster ${name}`,
                  name,
                  clusters.map(({ alias }) => alias),
                )
          if (cluster === undefined)
            context.addIssue({ code: 'custom', message, path: ['mirrors', index, `${side}Cluster`] })
          return cluster ?? z.NEVER
        }
        return { ...mirror, source: mirror.source ?? find('source'), target: target ?? find('target') }
      }),
    ),
)

const CLASSES = [
  ['sourceConnector', 'MirrorSourceConnector'],
  ['checkpointConnector', 'MirrorCheckpointConnector'],
  ['heartbeatConnector', 'MirrorHeartbeatConnector'],
] as const

export function listMirrorConnectors(
  mirrors: z.output<typeof KafkaMirrorMaker2>['spec'],
  findSecret: FindSecret,
): { readonly name: string; readonly path: FieldPath; readonly state: ConnectorState }[] {
  return mirrors.flatMap((mirror, index) => {
    const clientSettings = (['source', 'target'] as const).flatMap((side) =>
      Object.entries(toClientSettings(mirror[side], findSecret)).map(([name, value]) => [
        `${side}.cluster.${name}`,
        value,
      ]),
    )
    const patterns = Object.entries({
      topics: mirror.topicsPattern,
      'topics.exclude': mirror.topicsExcludePattern ?? mirror.topicsBlacklistPattern,
      groups: mirror.groupsPattern,
      'groups.exclude': mirror.groupsExcludePattern ?? mirror.groupsBlacklistPattern,
    }).filter(([, value]) => value !== undefined)
    return CLASSES.flatMap(([field, className]) => {
      const spec = mirror[field]
      if (spec === undefined) return []
      // Strimzi sets the converters on its workers. With the default of another worker, records would become JSON.
      const converters = ['key', 'value', 'header'].map((part) => [
        `${part}.converter`,
        'org.apache.kafka.connect.converters.ByteArrayConverter',
      ])
      const config = Object.fromEntries([
        ...converters,
        ...clientSettings,
        ...Object.entries(spec.config),
        ...patterns,
      ])
      return {
        name: `${mirror.source.alias}->${mirror.target.alias}.${className}`,
        path: ['spec', 'mirrors', index, field],
        state: toConnectorState(
          { ...spec, config },
          { 'connector.class': `org.apache.kafka.connect.mirror.${className}` },
        ),
      }
    })
  })
}

function toClientSettings(
  { alias, bootstrapServers, tls, authentication, config }: z.output<typeof Cluster>,
  findSecret: FindSecret,
): Record<string, string> {
  const { type = '', username = '', passwordSecret, certificateAndKey: identity, sasl } = authentication ?? {}
  // A pattern cannot be matched without Kubernetes. Strimzi's own Secrets have the key ca.crt.
  const certificates = (tls?.trustedCertificates ?? []).map(({ secretName, certificate = 'ca.crt' }) =>
    findSecret({ owner: secretName, key: certificate }),
  )
  const password =
    passwordSecret && findSecret({ owner: passwordSecret.secretName, key: passwordSecret.password })
  const loginModule = `org.apache.kafka.common.security.${type === 'plain' ? 'plain.Plain' : 'scram.Scram'}LoginModule`
  return {
    alias,
    'bootstrap.servers': bootstrapServers,
    'security.protocol': `${password !== undefined || sasl === 'true' ? 'SASL_' : ''}${tls === undefined ? 'PLAINTEXT' : 'SSL'}`,
    ...(certificates.length > 0 && {
      'ssl.truststore.type': 'PEM',
      'ssl.truststore.certificates': certificates.join('\n'),
    }),
    ...(identity && {
      'ssl.keystore.type': 'PEM',
      'ssl.keystore.certificate.chain': findSecret({ owner: identity.secretName, key: identity.certificate }),
      'ssl.keystore.key': findSecret({ owner: identity.secretName, key: identity.key }),
    }),
    ...(password !== undefined && {
      'sasl.mechanism': type.toUpperCase(),
      'sasl.jaas.config': `${loginModule} required username="${escapeJaas(username)}" password="${escapeJaas(password)}";`,
    }),
    ...authentication?.config,
    ...config,
  }
}
