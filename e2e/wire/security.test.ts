/**
 * Tests standard clients against every listener and SASL mechanism of a secured cluster, and clients with wrong
 * settings.
 */
import fs from 'node:fs'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import tls from 'node:tls'
import { Admin, Consumer, Producer, stringDeserializers, stringSerializers } from '@platformatic/kafka'
import { Kafka, logLevel, type SASLOptions } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { basicAuthorization } from '#broker/http/http-client'
import { createCertificate } from '#broker/security/certificates'
import { type RunningCluster, startCluster } from '#broker/start-cluster'
import { scaledMs } from '#broker/testing/time-limits'
import { java, python, skipWithoutJava, skipWithoutPython } from './external-clients.ts'
import { hasKcat, kcat, kcatSettings } from './kcat.ts'
import { uniqueName, until } from './wire-cluster.ts'

let cluster: RunningCluster
let folder = ''

beforeAll(async () => {
  folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-security-'))
  cluster = await startCluster({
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
  fs.rmSync(folder, { recursive: true, force: true })
})

function clientSettings() {
  if (cluster.client === undefined) throw new TypeError('the cluster is secured')
  return cluster.client
}

function servers(protocol: string): string {
  if (protocol === 'SASL_SSL') return cluster.bootstrap
  return cluster.listeners[protocol === 'SSL' ? 'CERTIFICATE' : 'PASSWORD'] ?? ''
}

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER'] as const

const ACCESS = [
  ['SSL', null] as const,
  ...(['SASL_SSL', 'SASL_PLAINTEXT'] as const).flatMap((protocol) =>
    MECHANISMS.map((mechanism) => [protocol, mechanism] as const),
  ),
]

/** An unsecured token, as clients create it for development. */
function tokenFor(username: string): string {
  const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url')
  const nowSeconds = Math.floor(Date.now() / 1_000)
  return `${encode({ alg: 'none' })}.${encode({ sub: username, iat: nowSeconds, exp: nowSeconds + 600 })}.`
}

const securityFile = (name: string) => path.join(path.dirname(clientSettings().propertiesFile), name)

function librdkafkaSettings(protocol: string, mechanism: string | null): string[] {
  const { username, password } = clientSettings()
  const login =
    mechanism === 'OAUTHBEARER'
      ? ['enable.sasl.oauthbearer.unsecure.jwt=true', `sasl.oauthbearer.config=principal=${username}`]
      : [`sasl.username=${username}`, `sasl.password=${password}`]
  return [
    `bootstrap.servers=${servers(protocol)}`,
    `security.protocol=${protocol}`,
    `ssl.ca.location=${securityFile('ca.pem')}`,
    ...(mechanism === null
      ? [
          `ssl.certificate.location=${securityFile('admin.pem')}`,
          `ssl.key.location=${securityFile('admin.key')}`,
        ]
      : [`sasl.mechanism=${mechanism}`, ...login]),
  ]
}

const kcatArguments = (protocol: string, mechanism: string | null) =>
  kcatSettings(...librdkafkaSettings(protocol, mechanism))

/** Loads the PKCS #12 files with the Java client's default store type, JKS, which can also read them. */
function javaProperties(protocol: string, mechanism: (typeof MECHANISMS)[number] | null): string {
  const { username, password } = clientSettings()
  const login =
    mechanism === 'OAUTHBEARER'
      ? `oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="${username}"`
      : `${mechanism === 'PLAIN' ? 'plain.Plain' : 'scram.Scram'}LoginModule required username="${username}" password="${password}"`
  return [
    `bootstrap.servers=${servers(protocol)}`,
    `security.protocol=${protocol}`,
    `ssl.truststore.location=${securityFile('truststore.p12')}`,
    `ssl.truststore.password=${password}`,
    ...(mechanism === null
      ? [`ssl.keystore.location=${securityFile('admin.p12')}`, `ssl.keystore.password=${password}`]
      : [`sasl.mechanism=${mechanism}`, `sasl.jaas.config=org.apache.kafka.common.security.${login};`]),
  ].join('\n')
}

it('the Java client writes and reads with every listener and mechanism', {
  timeout: scaledMs(180_000),
}, async (context) => {
  skipWithoutJava(context)
  const output = await java([
    path.join(import.meta.dirname, 'java/SecuredClient.java'),
    ...ACCESS.map(([protocol, mechanism]) => javaProperties(protocol, mechanism)),
  ])
  expect(output.match(/a secret message/g)?.length, output).toBe(ACCESS.length)
})

it('confluent-kafka writes and reads with every listener and mechanism', {
  timeout: scaledMs(180_000),
}, async (context) => {
  skipWithoutPython(context)
  const program = path.join(import.meta.dirname, 'python/secured_client.py')
  for (const [protocol, mechanism] of ACCESS) {
    const output = await python([program, uniqueName('python'), ...librdkafkaSettings(protocol, mechanism)])
    expect(output, `${protocol} ${mechanism}`).toMatch(/^a secret message$/m)
  }
})

describe.skipIf(!hasKcat)('kcat', () => {
  it('connects with the file kcat.conf', async () => {
    expect((await kcat(['-b', cluster.bootstrap, '-F', securityFile('kcat.conf'), '-L'])).stdout).toContain(
      '2 brokers',
    )
  })

  it.each(ACCESS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const topic = uniqueName('kcat')
    const settings = kcatArguments(protocol, mechanism)
    const written = await kcat([...settings, '-P', '-t', topic], 'a secret message\n')
    expect(written).toMatchObject({ code: 0 })
    const read = await kcat([...settings, '-C', '-e', '-q', '-o', 'beginning', '-t', topic])
    expect(read.stdout).toBe('a secret message\n')
  })
})

describe('kafkajs', () => {
  it.each(ACCESS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const { username, password, authority, certificate, key } = clientSettings()
    const sasl = {
      mechanism: mechanism?.toLowerCase(),
      username,
      password,
      oauthBearerProvider: async () => ({ value: tokenFor(username) }),
    } as unknown as SASLOptions // each mechanism uses some of these fields
    const kafka = new Kafka({
      brokers: servers(protocol).split(','),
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
  it.each(ACCESS)('writes and reads with %s %s', async (protocol, mechanism) => {
    const { username, password, authority, certificate, key } = clientSettings()
    const options = {
      clientId: 'security-test',
      bootstrapBrokers: servers(protocol).split(','),
      ...(protocol === 'SASL_PLAINTEXT' ? {} : { tls: { ca: authority, cert: certificate, key } }),
      ...(mechanism === null ? {} : { sasl: { mechanism, username, password, token: tokenFor(username) } }),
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
  const logs = () =>
    cluster.supervisor
      .recentLogs(2_000)
      .map(({ record }) => `${record.message} ${JSON.stringify(record.fields)}`)
  const untilLogged = (text: string) =>
    until(`the log contains "${text}"`, () => logs().some((line) => line.includes(text)))

  /** Sends bytes to the first broker and resolves when the broker closes the connection. */
  function sendBytes(listener: string, bytes: Buffer): Promise<void> {
    const [host, port] = (servers(listener).split(',')[0] ?? '').split(':')
    const socket = net.connect(Number(port), host)
    socket.on('error', () => {}) // the broker may reset the connection
    socket.write(bytes)
    return new Promise((resolve) => socket.once('close', () => resolve()))
  }

  it('logs the reason for a client without TLS on a TLS port', async () => {
    await sendBytes('SSL', Buffer.from('0000001400120003000000010004746573740001610131', 'hex'))
    await untilLogged('does not use TLS on a TLS port')
  })

  it('logs the reason for a TLS client on a port without TLS', async () => {
    const [host, port] = (servers('SASL_PLAINTEXT').split(',')[0] ?? '').split(':')
    const socket = tls.connect({ host: host ?? '', port: Number(port) })
    await new Promise((resolve) => socket.once('error', resolve))
    await untilLogged('The client uses TLS')
  })

  it('logs the reason for a client that does not trust the certificate', async () => {
    const [host, port] = (servers('SSL').split(',')[0] ?? '').split(':')
    const socket = tls.connect({ host: host ?? '', port: Number(port) })
    await new Promise((resolve) => socket.once('error', resolve))
    await untilLogged('it may not trust the certificate')
  })

  it('returns an error for a wrong password, a missing mechanism and a request without authentication', async () => {
    const { username } = clientSettings()
    const connect = (sasl: SASLOptions) =>
      new Kafka({
        brokers: servers('SASL_PLAINTEXT').split(','),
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
    await untilLogged('authentication failed')
    const listOffsets = Buffer.from('000000110002000100000001000174ffffffff00000000', 'hex')
    await sendBytes('SASL_PLAINTEXT', listOffsets)
    await untilLogged('before it was authenticated')
  })

  it('serves the metrics of brokers and controllers only with the password', async () => {
    const { username, password } = clientSettings()
    for (const { metricsUrl } of cluster.supervisor.nodes) {
      const statusOf = async (page: string, secret: string | null) => {
        const headers = secret === null ? {} : { authorization: basicAuthorization(username, secret) }
        const response = await fetch(`${metricsUrl}/${page}`, { headers })
        await response.body?.cancel()
        return response.status
      }
      expect(await statusOf('metrics', null)).toBe(401)
      expect(await statusOf('jolokia/list', 'wrong')).toBe(401)
      expect(await statusOf('metrics', password)).toBe(200)
    }
  })

  it('logs no secret', () => {
    const secrets = [...fs.readFileSync(securityFile('passwords'), 'utf8').split('\n'), 'PRIVATE KEY']
    expect(logs()).not.toEqual([])
    expect(logs().filter((line) => secrets.some((secret) => line.includes(secret)))).toEqual([])
  })

  it('serves other clients while many connections are idle or unfinished', async () => {
    const [host, port] = (servers('SSL').split(',')[0] ?? '').split(':')
    const idle = Array.from({ length: 2_000 }, () => net.connect(Number(port), host))
    for (const socket of idle) {
      socket.on('error', () => {})
      socket.write(Buffer.from('1603010200', 'hex'))
    }
    const topic = uniqueName('busy')
    const written = await kcat([...kcatArguments('SSL', null), '-P', '-t', topic], 'x\n')
    expect(written).toMatchObject({ code: 0 })
    for (const socket of idle) socket.destroy()
  })
})

describe('TLS between brokers', () => {
  it('replicates records, and uses a changed certificate without a restart', async () => {
    const secured = await startCluster({
      brokers: 2,
      combined: true,
      security: 'ssl',
      configs: { 'security.inter.broker.protocol': 'SASL_SSL', 'ssl.client.auth': 'required' },
    })
    try {
      const { client } = secured
      if (client === undefined) throw new TypeError('the cluster is secured')
      const kafka = new Kafka({
        brokers: secured.bootstrap.split(','),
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
      const read = (name: string) => fs.readFileSync(path.join(securityFolder, name), 'utf8')
      const issuer = { certificate: read('ca.pem'), key: read('ca.key') }
      const hosts = ['127.0.0.1']
      const next = createCertificate(issuer, { commonName: 'next', hosts, nowMs: Date.now() })
      fs.writeFileSync(path.join(securityFolder, 'broker.pem'), `${next.key}${next.certificate}`)
      const [node] = secured.supervisor.brokers
      const nameAt = (port = 0) =>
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
      const endMs = Date.now() + scaledMs(30_000)
      while ((await nameAt(node?.port)) !== 'next' || (await nameAt(node?.quorumPort)) !== 'next') {
        expect(Date.now()).toBeLessThan(endMs)
        await producer.send({ topic: 'replicated', acks: -1, messages: [{ value: 'x'.repeat(10_000) }] })
      }
      await producer.send({ topic: 'replicated', acks: -1, messages: [{ value: 'two' }] })
      await producer.disconnect()
      await admin.disconnect()
    } finally {
      await secured.stop()
    }
  })
})
