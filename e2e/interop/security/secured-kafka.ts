/** Connects the app to a secured Apache Kafka, and compares authorization in Apache Kafka and in Loupe's brokers. */
import { once } from 'node:events'
import http from 'node:http'
import path from 'node:path'
import { UnsecuredJWT } from 'jose'
import { type RunningCluster, startCluster } from '#broker/launch'
import { toAllowAcl } from '#broker/testing/access-table'
import { findChromium } from '../../../scripts/test-runner/test-tools.ts'
import { findFreePort, runUiTests, startApacheKafka } from '../apache-kafka.ts'
import { CheckFailure } from '../checks.ts'
import { withLoupeClient } from '../kafka-tools/tool.ts'
import type { Program, RunContext } from '../program.ts'
import { newKafkaCommand } from '../toolchains.ts'
import { checkThrottling } from './check-throttling.ts'
import { addUser, compareAccess, USER } from './compare-access.ts'
import { startRealm } from './kerberos-realm.ts'

const SECURITY_PACKAGE = 'org.apache.kafka.common.security'
/** The test sets up both clusters over PLAINTEXT, so ANONYMOUS is a super user. */
const COMMON_BROKER_CONFIGS = { 'super.users': 'User:ANONYMOUS', 'delegation.token.secret.key': 'interop' }

interface Clusters {
  readonly loupe: RunningCluster
  readonly kafka: Awaited<ReturnType<typeof startSecuredKafka>>
  /** The folder with the certificates that both clusters use. */
  readonly folder: string
}

export const securedKafkaPrograms: readonly Program[] = [
  {
    name: 'Secured Apache Kafka: ACLs',
    toolchain: 'new-kafka',
    package: 'kafka',
    timeoutMs: 600_000,
    isSingleBroker: true,
    checksDescription:
      'allowed and denied requests have the same responses in Loupe and Apache Kafka, except for the known differences',
    run: withClusters(async (_, { loupe, kafka }) => {
      const listeners = { plaintextBootstrap: loupe.listeners['OPEN'] ?? '', saslBootstrap: loupe.bootstrap }
      const differences = await compareAccess(
        listeners,
        kafka,
        loupe.client ?? { authority: '', password: '' },
      )
      for (const difference of differences) process.stderr.write(`${difference}\n`)
      if (differences.length > 0) throw new CheckFailure(`${differences.length} fields differ`)
    }, newKafkaCommand),
  },
  {
    name: 'Secured Apache Kafka: quotas',
    toolchain: 'java',
    package: 'kafka',
    timeoutMs: 400_000,
    isSingleBroker: true,
    checksDescription:
      'clients that reconnect for each request are throttled in the same way by Loupe and Apache Kafka',
    run: withClusters(async (_, { loupe, kafka }) => {
      await checkThrottling('Apache Kafka', kafka.plaintextBootstrap)
      await checkThrottling('Loupe', loupe.listeners['OPEN'] ?? '')
    }),
  },
  {
    name: 'Secured Apache Kafka: UI',
    toolchain: 'java',
    package: 'kafka',
    timeoutMs: 900_000,
    isSingleBroker: true,
    checksDescription:
      'the app reads records with mutual TLS, PLAIN, SCRAM and OAUTHBEARER, and reports invalid settings',
    skipReason: () => findChromium().reason ?? null,
    run: withClusters(testConnections),
  },
]

function withClusters(
  check: (run: RunContext, clusters: Clusters) => Promise<void>,
  java?: RunContext['java'],
): Program['run'] {
  return async (context) => {
    const run = { ...context, ...(java && { java }) }
    const loupe = await startCluster({
      brokers: 1,

      security: 'sasl_ssl',
      listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
      configs: {
        ...COMMON_BROKER_CONFIGS,
        'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
      },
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

/**
 * Starts Apache Kafka with TLS, SASL and ACLs. It uses the certificates in `folder` and the same `admin` password as
 * Loupe.
 */
async function startSecuredKafka(
  run: RunContext,
  { folder, password }: { readonly folder: string; readonly password: string | undefined },
) {
  const saslBootstrap = `127.0.0.1:${await findFreePort()}`
  const sslBootstrap = `127.0.0.1:${await findFreePort()}`
  const kerberosJaasConfig = await startRealm(run)
  const jaasConfigs = {
    ...(kerberosJaasConfig === null ? {} : { GSSAPI: kerberosJaasConfig }),
    PLAIN: `${SECURITY_PACKAGE}.plain.PlainLoginModule required user_admin="${password}" user_${USER.username}="${USER.password}"`,
    'SCRAM-SHA-256': `${SECURITY_PACKAGE}.scram.ScramLoginModule required`,
    'SCRAM-SHA-512': `${SECURITY_PACKAGE}.scram.ScramLoginModule required`,
    OAUTHBEARER: `${SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker"`,
  }
  const plaintextBootstrap = await startApacheKafka({ ...run, brokerCount: 1 }, (config) => ({
    ...config,
    ...COMMON_BROKER_CONFIGS,
    listeners: `${config['listeners']},SASL_SSL://${saslBootstrap},SSL://${sslBootstrap}`,
    'listener.security.protocol.map': `${config['listener.security.protocol.map']},SASL_SSL:SASL_SSL,SSL:SSL`,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'sasl.enabled.mechanisms': Object.keys(jaasConfigs).join(),
    ...Object.fromEntries(
      Object.entries(jaasConfigs).map(([name, jaasConfig]) => [
        `listener.name.sasl_ssl.${name.toLowerCase()}.sasl.jaas.config`,
        `${jaasConfig};`,
      ]),
    ),

    'sasl.kerberos.service.name': 'kafka',
    'sasl.kerberos.principal.to.local.rules': 'RULE:[1:$1]',
    'ssl.client.auth': 'required',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': path.join(folder, 'broker.pem'),
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': path.join(folder, 'ca.pem'),
  }))
  return { plaintextBootstrap, saslBootstrap, sslBootstrap, hasKerberos: kerberosJaasConfig !== null }
}

async function testConnections(run: RunContext, { kafka, folder }: Clusters): Promise<void> {
  await withLoupeClient({ ...run, bootstrap: kafka.plaintextBootstrap }, async (client) => {
    await addUser(client)
    await client.admin.createAcls(
      [`User:${USER.username}`, 'User:CN=admin'].map((principal) =>
        toAllowAcl(principal, ['READ', 'TOPIC', 'invoices']),
      ),
    )
    await client.admin.createTopics([{ name: 'invoices', partitionCount: 1, replicationFactor: 1 }])
    await client.producer().send({ topic: 'invoices', key: null, value: Buffer.from('paid in full') })
  })
  const token = new UnsecuredJWT().setSubject(USER.username).setIssuedAt().setExpirationTime('1h').encode()
  const port = await findFreePort()
  const tokenServer = http.createServer((_, response) =>
    response.end(JSON.stringify({ access_token: token, expires_in: 3_600 })),
  )
  await once(tokenServer.listen(port, '127.0.0.1'), 'listening')
  const truststoreProperty = `ssl.truststore.location=${path.join(folder, 'ca.pem')}`
  const saslProperties = (mechanism: string, ...lines: string[]) =>
    [
      `bootstrap.servers=${kafka.saslBootstrap}`,
      'security.protocol=SASL_SSL',
      `sasl.mechanism=${mechanism}`,
      truststoreProperty,
      ...lines,
    ].join('\n')
  const jaasProperty = (module: string) =>
    `sasl.jaas.config=${SECURITY_PACKAGE}.${module} required username="${USER.username}" password="${USER.password}";`
  const propertiesByMechanism = {
    PLAIN: saslProperties('PLAIN', jaasProperty('plain.PlainLoginModule')),
    'SCRAM-SHA-256': saslProperties('SCRAM-SHA-256', jaasProperty('scram.ScramLoginModule')),
    'SCRAM-SHA-512': saslProperties('SCRAM-SHA-512', jaasProperty('scram.ScramLoginModule')),
    OAUTHBEARER: saslProperties(
      'OAUTHBEARER',
      `sasl.oauthbearer.token.endpoint.url=http://127.0.0.1:${port}`,
      `sasl.jaas.config=${SECURITY_PACKAGE}.oauthbearer.OAuthBearerLoginModule required clientId="app" clientSecret="secret" extension_pool="one";`,
    ),
    'mutual TLS': [
      `bootstrap.servers=${kafka.sslBootstrap}`,
      'security.protocol=SSL',
      truststoreProperty,
      `ssl.keystore.location=${path.join(folder, 'admin.pem')}`,
    ].join('\n'),
    ...(kafka.hasKerberos ? { Kerberos: saslProperties('GSSAPI') } : {}),
  }
  try {
    await runUiTests(run, 'secured.spec', { LOUPE_KAFKA_PROPERTIES: JSON.stringify(propertiesByMechanism) })
  } finally {
    tokenServer.close()
  }
}
