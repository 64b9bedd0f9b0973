/** A stock client against the clusters of a Compose file, in the library and in the app. */
import fs from 'node:fs'
import path from 'node:path'
import tls from 'node:tls'
import kafkajs from 'kafkajs'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { systemRuntime } from '#broker/system'
import { findFreePorts } from '#broker/system/ports/free-ports'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { startCluster } from '../../electron/library.ts'
import { ClusterHost } from '../../electron/services/local-cluster/cluster-host.ts'
import { createClusterSettings } from '../../electron/testing/cluster-settings-fixture.ts'

const folder = createTemporaryFolder()
const PLAIN_MODULE = 'org.apache.kafka.common.security.plain.PlainLoginModule'
let ports: readonly number[]

const connect = (server: string, sasl: kafkajs.SASLOptions) =>
  new kafkajs.Kafka({ brokers: [server], sasl, retry: { retries: 0 }, logLevel: kafkajs.logLevel.NOTHING })

async function send(sasl: kafkajs.SASLOptions, topic: string) {
  const producer = connect(`localhost:${ports[0]}`, sasl).producer()
  try {
    await producer.connect()
    return await producer.send({ topic, messages: [0, 1].map((partition) => ({ partition, value: 'lamp' })) })
  } finally {
    await producer.disconnect()
  }
}

beforeAll(async () => {
  ports = await findFreePorts('127.0.0.1', 3)
  const broker = (index: number) => `
  kafka${index}:
    image: confluentinc/cp-kafka:7.4.0
    ports: ["${ports[index]}:9092"]
    environment:
      <<: *shared
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://localhost:${ports[index]}`
  fs.writeFileSync(
    path.join(folder, 'docker-compose.yml'),
    `x-shared: &shared
  KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
  KAFKA_LISTENERS: INTERNAL://:9092
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SASL_PLAINTEXT
  KAFKA_SASL_ENABLED_MECHANISMS: PLAIN,SCRAM-SHA-256
  KAFKA_LISTENER_NAME_INTERNAL_PLAIN_SASL_JAAS_CONFIG: ${PLAIN_MODULE} required user_admin="a" user_root="r";
  KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
  KAFKA_SUPER_USERS: User:root
services:${broker(0)}${broker(1)}
  registry:
    image: confluentinc/cp-schema-registry:7.4.0
    ports: ["${ports[2]}:8081"]
    environment: [SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL=full]
  init:
    image: confluentinc/cp-kafka:7.4.0
    command: >
      bash -c "kafka-topics --create --topic orders --partitions 2 --replication-factor 1 &&
      kafka-topics --create --topic broken --config no.such=1;
      kafka-configs --alter --add-config 'SCRAM-SHA-256=[password=s]' --entity-type users --entity-name shop &&
      kafka-acls --add --allow-principal User:shop --producer --topic orders"
`,
  )
})

it("serves the file's users, ACLs, topics and registry at its ports, also after a reset", async () => {
  const cluster = await startCluster({ compose: folder })
  onTestFinished(() => cluster.stop())
  expect(cluster.bootstrap).toBe(`localhost:${ports[0]},localhost:${ports[1]}`)
  expect(cluster.report?.leftOut.join()).toContain(
    'A command for the topic "broken" fails: the cluster refuses it',
  )
  for (let test = 0; test < 2; test += 1) {
    const sent = await send({ mechanism: 'scram-sha-256', username: 'shop', password: 's' }, 'orders')
    expect(sent.map(({ baseOffset }) => baseOffset)).toEqual(['0', '0'])
    await cluster.reset()
  }
  await send({ mechanism: 'plain', username: 'root', password: 'r' }, 'orders')
  await expect(send({ mechanism: 'plain', username: 'admin', password: 'a' }, 'orders')).rejects.toThrow(
    /authoriz/i,
  )
  await expect(send({ mechanism: 'plain', username: 'root', password: 'a' }, 'orders')).rejects.toThrow(
    /authentication/i,
  )
  const response = await fetch(`http://localhost:${ports[2]}/config`, { headers: { connection: 'close' } })
  expect(await response.json()).toMatchObject({ compatibilityLevel: 'FULL' })
})

it('follows the file at each start of a cluster of the app', async () => {
  const settings = createClusterSettings(1)
  settings.update({ project: { folder, kind: 'compose', paths: [folder], brokerNames: [] } })
  const host = new ClusterHost({
    clock: systemRuntime.clock,
    logger: silentLogger,
    dataDirectory: path.join(folder, 'data'),
    isEphemeral: false,
    isPortStrict: true,
    settings,
    startDemo: () => expect.unreachable(),
    isDemoEnabled: false,
  })
  onTestFinished(() => host.dispose())
  await host.start()
  expect(host.status()).toMatchObject({
    brokerCount: 2,
    bootstrapServers: `localhost:${ports[0]},localhost:${ports[1]}`,
  })
  expect(host.status().nodes.filter(({ role }) => role !== 'controller')).toMatchObject(
    ports.slice(0, 2).map((port) => ({ host: 'localhost', port })),
  )
  await host.stop()
  fs.writeFileSync(
    path.join(folder, 'docker-compose.override.yml'),
    'services: { kafka0: { image: "apache/kafka:2.8.0" } }',
  )
  await expect(host.start()).rejects.toThrow('asks for Kafka 2.8')
})

it('gives each TLS listener its own settings, and takes the cluster id', async () => {
  const compose = path.join(folder, 'tls.yaml')
  fs.writeFileSync(
    compose,
    `services:
  kafka:
    image: apache/kafka
    ports: ["1:1", "2:2", "3:3"]
    environment:
      CLUSTER_ID: c2hvcC1sb2NhbC1kZXYtMQ
      KAFKA_ADVERTISED_LISTENERS: OPEN://localhost:1,MTLS://localhost:2,MODERN://localhost:3
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OPEN:SSL,MTLS:SSL,MODERN:SSL
      KAFKA_LISTENER_NAME_MTLS_SSL_CLIENT_AUTH: required
      KAFKA_LISTENER_NAME_MODERN_SSL_ENABLED_PROTOCOLS: TLSv1.3`,
  )
  const cluster = await startCluster({ compose, port: 0 })
  onTestFinished(() => cluster.stop())
  const { authority: ca, certificate: cert, key } = cluster.client ?? {}
  const isAccepted = (listener: string, options: tls.ConnectionOptions = {}) =>
    new Promise((resolve) => {
      const port = Number(cluster.listeners[listener]?.split(':')[1])
      // With TLS 1.2, a refusal comes during the handshake.
      const socket = tls.connect({ host: '127.0.0.1', port, ca, maxVersion: 'TLSv1.2', ...options }, () =>
        socket.end(() => resolve(true)),
      )
      socket.on('error', () => resolve(false))
    })
  expect(cluster.clusterId).toBe('c2hvcC1sb2NhbC1kZXYtMQ')
  expect([
    await isAccepted('OPEN'),
    await isAccepted('MTLS'),
    await isAccepted('MTLS', { cert, key }),
  ]).toEqual([true, false, true])
  expect([await isAccepted('MODERN'), await isAccepted('MODERN', { maxVersion: 'TLSv1.3' })]).toEqual([
    false,
    true,
  ])
})

it('lets the PLAIN users of sasl.jaas.config log in', async () => {
  const configs = { 'sasl.jaas.config': `${PLAIN_MODULE} required user_shop="shop-pw";` }
  const cluster = await startCluster({ brokers: 1, security: 'sasl_plaintext', configs })
  onTestFinished(() => cluster.stop())
  const admin = connect(cluster.bootstrap, {
    mechanism: 'plain',
    username: 'shop',
    password: 'shop-pw',
  }).admin()
  onTestFinished(() => admin.disconnect())
  await admin.connect()
  expect(await admin.listTopics()).toEqual([])
})
