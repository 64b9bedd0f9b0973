/** Connects the services of the app to a secured Apache Kafka, and compares its authorization with Loupe's. */
import { once } from 'node:events'
import fs from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { UnsecuredJWT } from 'jose'
import { startCluster } from '#broker'
import { type ConnectionSecurity, NO_CONNECTION_SECURITY } from '#contract/connections'
import { connectionsIn } from '../../../electron/testing/connections-fixture.ts'
import { freePort, startApacheKafka } from '../apache-kafka.ts'
import { CheckFailure, expectEqual } from '../checks.ts'
import type { Program, Run } from '../program.ts'
import { compareAccess, USER } from './compare-access.ts'
import { startRealm } from './kerberos-realm.ts'

const MODULES = 'org.apache.kafka.common.security'
/** Clients of the listeners without TLS prepare both clusters. */
const SUPER_USERS = { 'super.users': 'User:ANONYMOUS' }

export const securedKafkaProgram: Program = {
  name: 'Secured Apache Kafka',
  toolchain: 'java',
  package: 'kafka',
  limitMs: 600_000,
  checks:
    'with one broker: denied requests have the same responses in Loupe and Apache Kafka, and the same ACLs allow them; the app connects with mutual TLS, PLAIN, SCRAM and OAUTHBEARER',
  run: async (run) => {
    const loupe = await startCluster({
      brokers: 1,
      security: 'sasl_ssl',
      listeners: [{ name: 'OPEN', protocol: 'PLAINTEXT' }],
      configs: SUPER_USERS,
    })
    try {
      const folder = path.dirname(loupe.client?.propertiesFile ?? '')
      const kafka = await startSecuredKafka(run, folder)
      const differences = await compareAccess(
        { open: loupe.listeners['OPEN'] ?? '', sasl: loupe.bootstrap },
        kafka,
        fs.readFileSync(path.join(folder, 'ca.pem'), 'utf8'),
      )
      for (const difference of differences) process.stderr.write(`${difference}\n`)
      await testConnections(run, kafka, folder)
      if (differences.length > 0) throw new CheckFailure(`${differences.length} fields differ`)
    } finally {
      await loupe.stop()
    }
  },
}

/** Uses the certificates in `folder`. */
async function startSecuredKafka(run: Run, folder: string) {
  const sasl = `127.0.0.1:${await freePort()}`
  const ssl = `127.0.0.1:${await freePort()}`
  const kerberos = await startRealm(run)
  const logins = {
    ...(kerberos === null ? {} : { GSSAPI: kerberos }),
    PLAIN: `${MODULES}.plain.PlainLoginModule required user_${USER.username}="${USER.password}"`,
    'SCRAM-SHA-256': `${MODULES}.scram.ScramLoginModule required`,
    'SCRAM-SHA-512': `${MODULES}.scram.ScramLoginModule required`,
    OAUTHBEARER: `${MODULES}.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker"`,
  }
  const open = await startApacheKafka({ ...run, brokers: 1 }, (config) => ({
    ...config,
    ...SUPER_USERS,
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
    'sasl.kerberos.service.name': 'kafka',
    'sasl.kerberos.principal.to.local.rules': 'RULE:[1:$1]',
    'ssl.client.auth': 'required',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': path.join(folder, 'broker.pem'),
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': path.join(folder, 'ca.pem'),
  }))
  return { open, sasl, ssl, hasKerberos: kerberos !== null }
}

/** Runs the connection test of the app for each type of connection. */
async function testConnections(
  run: Run,
  kafka: { readonly sasl: string; readonly ssl: string; readonly hasKerberos: boolean },
  folder: string,
): Promise<void> {
  const token = new UnsecuredJWT().setSubject(USER.username).setIssuedAt().setExpirationTime('1h').encode()
  const port = await freePort()
  const issuer = http.createServer((_, response) =>
    response.end(JSON.stringify({ access_token: token, expires_in: 3_600 })),
  )
  await once(issuer.listen(port, '127.0.0.1'), 'listening')
  const connections = connectionsIn(fs.mkdtempSync(path.join(run.folder, 'app-')))
  const failedSteps = async (change: Partial<ConnectionSecurity>, password: string) => {
    const security: ConnectionSecurity = {
      ...NO_CONNECTION_SECURITY,
      protocol: 'SASL_SSL',
      username: USER.username,
      trustStore: path.join(folder, 'ca.pem'),
      ...change,
    }
    const input = {
      bootstrapServers: security.protocol === 'SSL' ? kafka.ssl : kafka.sasl,
      schemaRegistry: null,
      security,
      secrets: { password },
    }
    const failed = []
    for await (const step of connections.service.test(input, { signal: new AbortController().signal }))
      if (step.outcome === 'failed') failed.push(step)
    return failed
  }
  const types: readonly Partial<ConnectionSecurity>[] = [
    { mechanism: 'PLAIN' },
    { mechanism: 'SCRAM-SHA-256' },
    { mechanism: 'SCRAM-SHA-512' },
    { mechanism: 'OAUTHBEARER', tokenUrl: `http://127.0.0.1:${port}` },
    { protocol: 'SSL', keyStore: path.join(folder, 'admin.pem') },
    ...(kafka.hasKerberos ? [{ mechanism: 'GSSAPI' } as const] : []),
  ]
  try {
    for (const type of types)
      expectEqual(type.mechanism ?? 'mutual TLS', await failedSteps(type, USER.password), [])
    expectEqual('a wrong password', (await failedSteps({}, 'wrong'))[0]?.step, 'sasl')
  } finally {
    issuer.close()
    await connections.dispose()
  }
}
