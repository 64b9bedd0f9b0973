/**
 * Tests standard clients against every listener and SASL mechanism of a secured cluster. Also tests misconfigured
 * clients.
 */
import fs from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import tls from 'node:tls'
import { Admin, Consumer, Producer, stringDeserializers, stringSerializers } from '@platformatic/kafka'
import { Kafka, logLevel, type SASLOptions } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster } from '#broker/launch/start-cluster'
import { createCertificate } from '#broker/security/certificates'
import { basicAuthorization } from '#broker/system/http/http-client'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import { REQUIRES_JAVA, REQUIRES_PYTHON, runJava, runPython } from '../clients/external-clients.ts'
import { kcatConfigArgs, REQUIRES_KCAT, runKcat } from '../clients/kcat.ts'
import { uniqueName, waitUntil } from '../clients/wire-cluster.ts'

let cluster: RunningCluster
let folder = ''

beforeAll(async () => {
  folder = createTemporaryFolder()
  cluster = await startTestCluster({
    brokers: 2,
    dataDir: path.join(folder, 'data'),
    ephemeral: true,
    security: 'sasl_ssl',
    listeners: [
      { name: 'CERTIFICATE', protocol: 'SSL' },
      { name: 'PASSWORD', protocol: 'SASL_PLAINTEXT' },
    ],
    configs: { 'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER' },
    logLevel: 'info',
  })
})
afterAll(async () => {
  await cluster?.stop()
})

function clientSettings() {
  if (cluster.client === undefined) throw new TypeError('expected a secured cluster')
  return cluster.client
}

function bootstrapServersFor(protocol: string): string {
  if (protocol === 'SASL_SSL') return cluster.bootstrap
  return cluster.listeners[protocol === 'SSL' ? 'CERTIFICATE' : 'PASSWORD'] ?? ''
}

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const

const PROTOCOL_MECHANISM_PAIRS = [
  ['SSL', null] as const,
  ...(['SASL_SSL', 'SASL_PLAINTEXT'] as const).flatMap((protocol) =>
    MECHANISMS.map((mechanism) => [protocol, mechanism] as const),
  ),
]

/** Creates an unsigned JWT, like the tokens that clients use for OAUTHBEARER in development. */
function createUnsignedToken(username: string): string {
  const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url')
  const nowSeconds = Math.floor(Date.now() / 1_000)
  return `${encode({ alg: 'none' })}.${encode({ sub: username, iat: nowSeconds, exp: nowSeconds + 600 })}.`
}

const securityFilePath = (name: string) => path.join(path.dirname(clientSettings().propertiesFile), name)

function librdkafkaSettings(protocol: string, mechanism: string | null): string[] {
  const { username, password } = clientSettings()
  const login =
    mechanism === 'OAUTHBEARER'
      ? ['enable.sasl.oauthbearer.unsecure.jwt=true', `sasl.oauthbearer.config=principal=${username}`]
      : [`sasl.username=${username}`, `sasl.password=${password}`]
  return [
    `bootstrap.servers=${bootstrapServersFor(protocol)}`,
    `security.protocol=${protocol}`,
    `ssl.ca.location=${securityFilePath('ca.pem')}`,
    ...(mechanism === null
      ? [
          `ssl.certificate.location=${securityFilePath('admin.pem')}`,
          `ssl.key.location=${securityFilePath('admin.key')}`,
        ]
      : [`sasl.mechanism=${mechanism}`, ...login]),
  ]
}

const kcatArguments = (protocol: string, mechanism: string | null) =>
  kcatConfigArgs(...librdkafkaSettings(protocol, mechanism))

/**
 * Returns the properties for the Java client. The store type is not set, because the default type, JKS, can also read
 * PKCS #12 files.
 */
function javaProperties(protocol: string, mechanism: (typeof MECHANISMS)[number] | null): string {
  const { username, password } = clientSettings()
  const login =
    mechanism === 'OAUTHBEARER'
      ? `oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="${username}"`
      : `${mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram'}LoginModule required username="${username}" password="${password}"`
  return [
    `bootstrap.servers=${bootstrapServersFor(protocol)}`,
    `security.protocol=${protocol}`,
    `ssl.truststore.location=${securityFilePath('truststore.p12')}`,
    `ssl.truststore.password=${password}`,
    ...(mechanism === null
      ? [`ssl.keystore.location=${securityFilePath('admin.p12')}`, `ssl.keystore.password=${password}`]
      : [`sasl.mechanism=${mechanism}`, `sasl.jaas.config=org.apache.kafka.common.security.${login};`]),
  ].join('\n')
}

it('the Java client writes and reads with every listener and mechanism', {
  ...REQUIRES_JAVA,
  timeout: scaleTimeout(180_000),
}, async () => {
  const output = await runJava([
    path.join(import.meta.dirname, '../clients/java/SecuredClient.java'),
    ...PROTOCOL_MECHANISM_PAIRS.map(([protocol, mechanism]) => javaProperties(protocol, mechanism)),
  ])
  expect(output.match(/a secret message/g)?.length, output).toBe(PROTOCOL_MECHANISM_PAIRS.length)
})

it('confluent-kafka writes and reads with every listener and mechanism', {
  ...REQUIRES_PYTHON,
  timeout: scaleTimeout(180_000),
}, async () => {
  const program = path.join(import.meta.dirname, '../clients/python/secured_client.py')
  for (const [protocol, mechanism] of PROTOCOL_MECHANISM_PAIRS) {
    const output = await runPython([
      program,
      uniqueName('python'),
      ...librdkafkaSettings(protocol, mechanism),
    ])
    expect(output, `${protocol} ${mechanism}`).toMatch(/^a secret message$/m)
  }
})

describe('kcat', REQUIRES_KCAT, () => {
  it('connects with the generated kcat.conf file', async () => {
    expect(
      (await runKcat(['-b', cluster.bootstrap, '-F', securityFilePath('kcat.conf'), '-L'])).stdout,
    ).toContain('2 brokers')
  })

  it.each(PROTOCOL_MECHANISM_PAIRS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const topic = uniqueName('kcat')
    const configArgs = kcatArguments(protocol, mechanism)
    const produceResult = await runKcat([...configArgs, '-P', '-t', topic], 'a secret message\n')
    expect(produceResult).toMatchObject({ code: 0 })
    const consumeResult = await runKcat([...configArgs, '-C', '-e', '-q', '-o', 'beginning', '-t', topic])
    expect(consumeResult.stdout).toBe('a secret message\n')
  })
})

describe('kafkajs', () => {
  it.each(PROTOCOL_MECHANISM_PAIRS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const { username, password, authority, certificate, key } = clientSettings()
    const sasl = {
      mechanism: mechanism?.toLowerCase(),
      username,
      password,
      oauthBearerProvider: async () => ({ value: createUnsignedToken(username) }),
    } as unknown as SASLOptions // each mechanism uses some of these fields
    const kafka = new Kafka({
      brokers: bootstrapServersFor(protocol).split(','),
      logLevel: logLevel.NOTHING,
      ...(protocol === 'SASL_PLAINTEXT' ? {} : { ssl: { ca: authority, cert: certificate, key } }),
      ...(mechanism === null ? {} : { sasl }),
    })
    const topic = uniqueName('kafkajs')
    const [admin, producer] = [kafka.admin(), kafka.producer()]
    await admin.connect()
    await admin.createTopics({ topics: [{ topic, replicationFactor: 2 }], waitForLeaders: true })
    await producer.connect()
    await producer.send({ topic, acks: -1, messages: [{ value: 'one' }] })
    const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 50 })
    await consumer.subscribe({ topic, fromBeginning: true })
    const value = await new Promise((resolve, reject) => {
      consumer.run({ eachMessage: async ({ message }) => resolve(String(message.value)) }).catch(reject)
    })
    expect(value).toBe('one')
    await consumer.disconnect()
    await producer.disconnect()
    await admin.disconnect()
  })
})

describe('@platformatic/kafka', () => {
  it.each(PROTOCOL_MECHANISM_PAIRS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const { username, password, authority, certificate, key } = clientSettings()
    const options = {
      clientId: 'security-test',
      bootstrapBrokers: bootstrapServersFor(protocol).split(','),
      ...(protocol === 'SASL_PLAINTEXT' ? {} : { tls: { ca: authority, cert: certificate, key } }),
      ...(mechanism === null
        ? {}
        : { sasl: { mechanism, username, password, token: createUnsignedToken(username) } }),
    }
    const topic = uniqueName('platformatic')
    const admin = new Admin(options)
    await admin.createTopics({ topics: [topic], partitions: 1, replicas: 2 })
    await admin.close()
    const producer = new Producer({ ...options, serializers: stringSerializers })
    await producer.send({ messages: [{ topic, key: 'k', value: 'v' }] })
    await producer.close()
    const consumer = new Consumer({ ...options, groupId: topic, deserializers: stringDeserializers })
    const stream = await consumer.consume({ topics: [topic], mode: 'earliest', maxWaitTime: 50 })
    const { value } = await new Promise<{ value: string }>((resolve) => stream.once('data', resolve))
    expect(value).toBe('v')
    await stream.close()
    await consumer.close(true)
  })
})

describe('clients with wrong settings', () => {
  const readLogLines = () =>
    cluster.supervisor
      .recentLogs(2_000)
      .map(({ record }) => `${record.message} ${JSON.stringify(record.fields)}`)
  const waitForLogLine = (text: string) =>
    waitUntil(`the log contains "${text}"`, () => readLogLines().some((line) => line.includes(text)))

  /** Sends bytes to the first broker and resolves when the broker closes the connection. */
  function sendBytes(protocol: string, bytes: Buffer): Promise<void> {
    const [host, port] = (bootstrapServersFor(protocol).split(',')[0] ?? '').split(':')
    const socket = net.connect(Number(port), host)
    socket.on('error', () => {}) // the broker may reset the connection
    socket.write(bytes)
    return new Promise((resolve) => socket.once('close', () => resolve()))
  }

  it('logs the cause when a plaintext client connects to a TLS port', async () => {
    await sendBytes('SSL', Buffer.from('0000001400120003000000010004746573740001610131', 'hex'))
    await waitForLogLine('does not use TLS on a TLS port')
  })

  it('logs the cause when a TLS client connects to a plaintext port', async () => {
    const [host, port] = (bootstrapServersFor('SASL_PLAINTEXT').split(',')[0] ?? '').split(':')
    const socket = tls.connect({ host: host ?? '', port: Number(port) })
    await new Promise((resolve) => socket.once('error', resolve))
    await waitForLogLine('The client uses TLS')
  })

  it('logs the cause when a client does not trust the certificate', async () => {
    const [host, port] = (bootstrapServersFor('SSL').split(',')[0] ?? '').split(':')
    const socket = tls.connect({ host: host ?? '', port: Number(port) })
    await new Promise((resolve) => socket.once('error', resolve))
    await waitForLogLine('it might not trust the certificate')
  })

  it('rejects a wrong password, and closes the connection if a request arrives before authentication', async () => {
    const { username } = clientSettings()
    const connect = (sasl: SASLOptions) =>
      new Kafka({
        brokers: bootstrapServersFor('SASL_PLAINTEXT').split(','),
        logLevel: logLevel.NOTHING,
        retry: { retries: 0 },
        sasl,
      })
        .admin()
        .connect()
    await expect(connect({ mechanism: 'plain', username, password: 'wrong' })).rejects.toThrow(
      'Invalid username or password',
    )
    await expect(connect({ mechanism: 'scram-sha-256', username, password: 'wrong' })).rejects.toThrow(
      'invalid credentials',
    )
    await waitForLogLine('authentication failed')
    const listOffsetsRequest = Buffer.from('000000110002000100000001000174ffffffff00000000', 'hex')
    await sendBytes('SASL_PLAINTEXT', listOffsetsRequest)
    await waitForLogLine('before it was authenticated')
  })

  it('serves the metrics of brokers and controllers only with the password', async () => {
    const { username, password } = clientSettings()
    for (const { metricsUrl } of cluster.supervisor.nodes) {
      const fetchHttpStatus = async (urlPath: string, attemptedPassword: string | null) => {
        const headers =
          attemptedPassword === null ? {} : { authorization: basicAuthorization(username, attemptedPassword) }
        const response = await fetch(`${metricsUrl}/${urlPath}`, { headers })
        await response.body?.cancel()
        return response.status
      }
      expect(await fetchHttpStatus('metrics', null)).toBe(401)
      expect(await fetchHttpStatus('jolokia/list', 'wrong')).toBe(401)
      expect(await fetchHttpStatus('metrics', password)).toBe(200)
    }
  })

  it('logs no secret', () => {
    const secrets = [...fs.readFileSync(securityFilePath('passwords'), 'utf8').split('\n'), 'PRIVATE KEY']
    expect(readLogLines()).not.toEqual([])
    expect(readLogLines().filter((line) => secrets.some((secret) => line.includes(secret)))).toEqual([])
  })

  it('serves other clients while many connections stall in the TLS handshake', REQUIRES_KCAT, async () => {
    const [host, port] = (bootstrapServersFor('SSL').split(',')[0] ?? '').split(':')
    const stalledSockets = Array.from({ length: 2_000 }, () => net.connect(Number(port), host))
    for (const socket of stalledSockets) {
      socket.on('error', () => {})
      socket.write(Buffer.from('1603010200', 'hex'))
    }
    const topic = uniqueName('busy')
    const produceResult = await runKcat([...kcatArguments('SSL', null), '-P', '-t', topic], 'x\n')
    expect(produceResult).toMatchObject({ code: 0 })
    for (const socket of stalledSockets) socket.destroy()
  })
})

describe('TLS between brokers', () => {
  it('replicates records, and reloads a replaced certificate without a restart', async () => {
    const securedCluster = await startTestCluster({
      brokers: 2,
      combined: true,
      security: 'ssl',
      configs: { 'security.inter.broker.protocol': 'SASL_SSL', 'ssl.client.auth': 'required' },
    })
    try {
      const { client } = securedCluster
      if (client === undefined) throw new TypeError('expected a secured cluster')
      const kafka = new Kafka({
        brokers: securedCluster.bootstrap.split(','),
        logLevel: logLevel.NOTHING,
        ssl: { ca: client.authority, cert: client.certificate, key: client.key },
      })
      const [admin, producer] = [kafka.admin(), kafka.producer()]
      await admin.connect()
      await admin.createTopics({
        topics: [{ topic: 'replicated', replicationFactor: 2 }],
        waitForLeaders: true,
      })
      await producer.connect()
      await producer.send({ topic: 'replicated', acks: -1, messages: [{ value: 'one' }] })

      const securityFolder = path.dirname(client.propertiesFile)
      const readSecurityFile = (name: string) => fs.readFileSync(path.join(securityFolder, name), 'utf8')
      const issuer = { certificate: readSecurityFile('ca.pem'), key: readSecurityFile('ca.key') }
      const hosts = ['127.0.0.1']
      const newCertificate = createCertificate(issuer, { commonName: 'next', hosts, nowMs: Date.now() })
      fs.writeFileSync(
        path.join(securityFolder, 'broker.pem'),
        `${newCertificate.key}${newCertificate.certificate}`,
      )
      const [node] = securedCluster.supervisor.brokers
      const fetchCertificateCommonName = (port = 0) =>
        new Promise<unknown>((resolve, reject) => {
          const socket = tls.connect(
            {
              host: '127.0.0.1',
              port,
              ca: client.authority,
              cert: client.certificate,
              key: client.key,
            },
            () => {
              resolve(socket.getPeerCertificate().subject.CN)
              socket.destroy()
            },
          )
          socket.on('error', reject)
        })
      const endMs = Date.now() + scaleTimeout(30_000)
      while (
        (await fetchCertificateCommonName(node?.port)) !== 'next' ||
        (await fetchCertificateCommonName(node?.quorumPort)) !== 'next'
      ) {
        expect(Date.now()).toBeLessThan(endMs)
        await producer.send({ topic: 'replicated', acks: -1, messages: [{ value: 'x'.repeat(10_000) }] })
      }
      await producer.send({ topic: 'replicated', acks: -1, messages: [{ value: 'two' }] })
      await producer.disconnect()
      await admin.disconnect()
    } finally {
      await securedCluster.stop()
    }
  })
})
