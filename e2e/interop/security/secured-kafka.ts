/** Connects the app to a secured Apache Kafka, and compares its authorization with Loupe's. */
import { once } from 'node:events'
import http from 'node:http'
import path from 'node:path'
import { UnsecuredJWT } from 'jose'
import { type RunningCluster, startCluster } from '#broker'
import { aclOf } from '#broker/testing/access-table'
import { findChromium } from '../../../scripts/test-tools.ts'
import { freePort, runPageTests, startApacheKafka } from '../apache-kafka.ts'
import { CheckFailure } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, Run } from '../program.ts'
import { checkThrottling } from './check-throttling.ts'
import { addUser, compareAccess, USER } from './compare-access.ts'
import { startRealm } from './kerberos-realm.ts'

const SECURITY_PACKAGE = 'org.apache.kafka.common.security'
/** The test sets up both clusters over PLAINTEXT, so ANONYMOUS is a super user. */
const CONFIGS = { 'super.users': 'User:ANONYMOUS', 'delegation.token.secret.key': 'interop' }

interface Clusters {
  readonly loupe: RunningCluster
  readonly kafka: Awaited<ReturnType<typeof startSecuredKafka>>
  /** Contains the certificates of both clusters. */
  readonly folder: string
}

export const securedKafkaPrograms: readonly Program[] = [
  {
    name: 'Secured Apache Kafka: ACLs',
    toolchain: 'java',
    package: 'kafka',
    limitMs: 600_000,
    isSingleBroker: true,
    checks:
      'allowed and denied requests have the same responses in Loupe and Apache Kafka, except the listed differences',
    run: withClusters(async (_, { loupe, kafka }) => {
      const listeners = { plaintextBootstrap: loupe.listeners['OPEN'] ?? '', sasl: loupe.bootstrap }
      const differences = await compareAccess(
        listeners,
        kafka,
        loupe.client ?? { authority: '', password: '' },
      )
      for (const difference of differences) process.stderr.write(`${difference}\n`)
      if (differences.length > 0) throw new CheckFailure(`${differences.length} fields differ`)
    }),
  },
  {
    name: 'Secured Apache Kafka: quotas',
    toolchain: 'java',
    package: 'kafka',
    limitMs: 400_000,
    isSingleBroker: true,
    checks: 'Loupe and Apache Kafka throttle clients that reconnect in the same way',
    run: withClusters(async (_, { loupe, kafka }) => {
      await checkThrottling('Apache Kafka', kafka.plaintextBootstrap)
      await checkThrottling('Loupe', loupe.listeners['OPEN'] ?? '')
    }),
  },
  {
    name: 'Secured Apache Kafka: UI',
    toolchain: 'java',
    package: 'kafka',
    limitMs: 900_000,
    isSingleBroker: true,
    checks:
      'the app reads records with mutual TLS, PLAIN, SCRAM and OAUTHBEARER, and reports invalid settings',
    missingReason: () => findChromium().reason ?? null,
    run: withClusters(testConnections),
  },
]

function withClusters(check: (run: Run, clusters: Clusters) => Promise<void>): Program['run'] {
  return async (run) => {
    const loupe = await startCluster({
      brokers: 1,
      security: 'sasl_ssl',
      listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
      configs: { ...CONFIGS, 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER' },
    })
    try {
      const folder = path.dirname(loupe.client?.propertiesFile ?? '')
      await check(run, {
        loupe,
        folder,
        kafka: await startSecuredKafka(run, { folder, password: loupe.client?.password }),
      })
    } finally {
      await loupe.stop()
    }
  }
}

/** Uses the certificates in `folder`, and the password of Loupe's user `admin`. */
async function startSecuredKafka(
  run: Run,
  { folder, password }: { readonly folder: string; readonly password: string | undefined },
) {
  const sasl = `127.0.0.1:${await freePort()}`
  const ssl = `127.0.0.1:${await freePort()}`
  const kerberos = await startRealm(run)
  const logins = {
    ...(kerberos === null ? {} : { GSSAPI: kerberos }),
    PLAIN: `${SECURITY_PACKAGE}.plain.PlainLoginModule required user_admin="${password}" user_${USER.username}="${USER.password}"`,
    'SCRAM-SHA-256': `${SECURITY_PACKAGE}.scram.ScramLoginModule required`,
    'SCRAM-SHA-512': `${SECURITY_PACKAGE}.scram.ScramLoginModule required`,
    OAUTHBEARER: `${SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker"`,
  }
  const plaintextBootstrap = await startApacheKafka({ ...run, brokers: 1 }, (config) => ({
    ...config,
    ...CONFIGS,
    listeners: `${config['listeners']},SASL_SSL://${sasl},SSL://${ssl}`,
    'listener.security.protocol.map': `${config['listener.security.protocol.map']},SASL_SSL:SASL_SSL,SSL:SSL`,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'sasl.enabled.mechanisms': Object.keys(logins).join(),
    ...Object.fromEntries(
      Object.entries(logins).map(([name, login]) => [
        `listener.name.sasl_ssl.${name.toLowerCase()}.sasl.jaas.config`,
        `${login};`,
      ]),
    ),
    'group.coordinator.rebalance.protocols': 'classic,consumer', // Loupe has no Streams groups
    'sasl.kerberos.service.name': 'kafka',
    'sasl.kerberos.principal.to.local.rules': 'RULE:[1:$1]',
    'ssl.client.auth': 'required',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': path.join(folder, 'broker.pem'),
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': path.join(folder, 'ca.pem'),
  }))
  return { plaintextBootstrap, sasl, ssl, hasKerberos: kerberos !== null }
}

async function testConnections(run: Run, { kafka, folder }: Clusters): Promise<void> {
  await withLoupeClient({ ...run, bootstrap: kafka.plaintextBootstrap }, async (client) => {
    await addUser(client)
    await client.admin.createAcls(
      [`User:${USER.username}`, 'User:CN=admin'].map((principal) =>
        aclOf(principal, ['READ', 'TOPIC', 'invoices']),
      ),
    )
    await client.admin.createTopics([{ name: 'invoices', partitionCount: 1, replicationFactor: 1 }])
    await client.producer().send({ topic: 'invoices', key: null, value: Buffer.from('paid in full') })
  })
  const token = new UnsecuredJWT().setSubject(USER.username).setIssuedAt().setExpirationTime('1h').encode()
  const port = await freePort()
  const issuer = http.createServer((_, response) =>
    response.end(JSON.stringify({ access_token: token, expires_in: 3_600 })),
  )
  await once(issuer.listen(port, '127.0.0.1'), 'listening')
  const trust = `ssl.truststore.location=${path.join(folder, 'ca.pem')}`
  const sasl = (mechanism: string, ...lines: string[]) =>
    [
      `bootstrap.servers=${kafka.sasl}`,
      'security.protocol=SASL_SSL',
      `sasl.mechanism=${mechanism}`,
      trust,
      ...lines,
    ].join('\n')
  const login = (module: string) =>
    `sasl.jaas.config=${SECURITY_PACKAGE}.${module} required username="${USER.username}" password="${USER.password}";`
  const properties = {
    PLAIN: sasl('PLAIN', login('plain.PlainLoginModule')),
    'SCRAM-SHA-256': sasl('SCRAM-SHA-256', login('scram.ScramLoginModule')),
    'SCRAM-SHA-512': sasl('SCRAM-SHA-512', login('scram.ScramLoginModule')),
    OAUTHBEARER: sasl(
      'OAUTHBEARER',
      `sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:${port}`,
      `sasl.jaas.config=${SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule required clientId="app" clientSecret="secret" extension_pool="one";`,
    ),
    'mutual TLS': [
      `bootstrap.servers=${kafka.ssl}`,
      'security.protocol=SSL',
      trust,
      `ssl.keystore.location=${path.join(folder, 'admin.pem')}`,
    ].join('\n'),
    ...(kafka.hasKerberos ? { Kerberos: sasl('GSSAPI') } : {}),
  }
  try {
    await runPageTests(run, 'secured.spec', { LOUPE_KAFKA_PROPERTIES: JSON.stringify(properties) })
  } finally {
    issuer.close()
  }
}
