/** Uses Apache Kafka 2.8 with ZooKeeper: old message formats, no idempotence, and logins that Java has set up. */
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describeError } from '#broker/base/logger'
import { KIB } from '#broker/base/units'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { BATCH_FIELD_POSITIONS } from '#broker/protocol/record-batch'
import { toKeyStore } from '#broker/security/certificates'
import { createCertificateChain } from '#broker/testing/certificate-chain'
import { NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { buildClientAccess } from '../../electron/services/connections/client-access.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { findFreePort, type ServerConfig, waitForBrokers, writeServerConfig } from './apache-kafka.ts'
import { expectEqual, expectText } from './checks.ts'
import { listWrongAnswers } from './missing-objects.ts'
import type { Program, RunContext } from './program.ts'
import { oldKafkaCommand } from './toolchains.ts'

const FIRST_TIMESTAMP_MS = 1_700_000_000_000
const RECORDS_PER_BATCH = 3
const CODECS = ['none', 'gzip', 'snappy', 'lz4'] as const

/** The values of `message.format.version` that select the formats v0, v1 and v2. */
const FORMAT_VERSIONS = ['0.9.0', '0.10.2', '2.8'] as const

/** Unicode normalisation changes both the micro sign and the superscript. */
const SCRAM_PASSWORD = '5µs²'
const STORE_PASSWORD = 'secret1'

const PROBE_TOPIC = 'probe'
const POLL_INTERVAL_MS = 100

type Row = readonly [offset: number, key: string, value: string, timestampMs: unknown]

export const oldKafkaProgram: Program = {
  name: 'Loupe with Apache Kafka 2.8',
  toolchain: 'old-kafka',
  package: 'kafka',
  checksDescription:
    'the client, the message browser and SQL read the formats v0, v1 and v2 in one partition, with every codec; producing without idempotence; a SCRAM password with non-ASCII characters; a trust store with only the issuing CA; an old PKCS #12 file; commands for missing groups and topics',
  timeoutMs: 420_000,
  isSingleBroker: true,
  run: async (run) => {
    const zookeeperPort = await findFreePort()
    const zookeeperConfig = writeServerConfig(run, 'zookeeper', {
      dataDir: path.join(run.folder, 'zookeeper'),
      clientPort: zookeeperPort,
      clientPortAddress: '127.0.0.1',
      'admin.enableServer': 'false',
    })
    run.commands.start(oldKafkaCommand('org.apache.zookeeper.server.ZooKeeperServerMain', [zookeeperConfig]))
    const zookeeper = `127.0.0.1:${zookeeperPort}`
    await checkCurrentProtocol(run, zookeeper)
    // With this protocol version, the broker does not offer InitProducerId.
    const bootstrap = await startBroker(run, {
      'zookeeper.connect': `${zookeeper}/without-producer-ids`,
      'inter.broker.protocol.version': '0.10.2',
      'log.message.format.version': '0.10.2',
    })
    await withApp(run, bootstrap, async (app) => {
      await app.createTopic('plain')
      expectEqual('offset without InitProducerId', (await sendFromApp(app, 'plain')).offset, 0)
    })
  },
}

async function startBroker(run: RunContext, config: ServerConfig, otherListeners = ''): Promise<string> {
  const port = await findFreePort()
  const configFile = writeServerConfig(run, `server-${port}`, {
    'broker.id': 1,
    listeners: `PLAINTEXT://127.0.0.1:${port}${otherListeners}`,
    'log.dirs': path.join(run.folder, `data-${port}`),
    'offsets.topic.replication.factor': 1,
    'offsets.topic.num.partitions': 1,
    'zookeeper.connection.timeout.ms': 120_000,
    ...config,
  })
  const broker = run.commands.start(oldKafkaCommand('kafka.Kafka', [configFile]))
  const bootstrap = `127.0.0.1:${port}`
  await waitForBrokers({ ...run, bootstrap }, [broker])
  return bootstrap
}

async function withApp(run: RunContext, bootstrap: string, use: (app: SqlFixture) => Promise<void>) {
  const app = await openSqlFixture({ ...run.cluster, bootstrap })
  try {
    await use(app)
  } finally {
    await app.close()
  }
}

async function checkCurrentProtocol(run: RunContext, zookeeper: string): Promise<void> {
  const { keyStore, trustStore } = await writeOldStores(run)
  const securedAddress = `127.0.0.1:${await findFreePort()}`
  const userConfig = `SCRAM-SHA-512=[password=${SCRAM_PASSWORD}]`
  const bootstrap = await startBroker(
    run,
    {
      'zookeeper.connect': zookeeper,
      'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
      'listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config':
        'org.apache.kafka.common.security.scram.ScramLoginModule required;',
      'listener.name.sasl_ssl.ssl.client.auth': 'required',
      'ssl.keystore.location': keyStore,
      'ssl.keystore.password': STORE_PASSWORD,
      'ssl.truststore.location': trustStore,
      'ssl.truststore.password': STORE_PASSWORD,
    },
    `,SASL_SSL://${securedAddress}`,
  )
  const userArgs = ['--entity-type', 'users', '--entity-name', 'anna', '--alter', '--add-config', userConfig]
  await run.commands.run({
    ...oldKafkaCommand('kafka.admin.ConfigCommand', ['--bootstrap-server', bootstrap, ...userArgs]),
    env: { LC_ALL: 'C.UTF-8' },
  })
  await withApp(run, bootstrap, checkMessageFormats)
  expectEqual('commands for missing objects', await listWrongAnswers(bootstrap, null), [])
  const access = buildClientAccess(
    {
      ...NO_CONNECTION_SECURITY,
      protocol: 'SASL_SSL',
      mechanism: 'SCRAM-SHA-512',
      username: 'anna',
      keyStore,
      trustStore,
    },
    { password: SCRAM_PASSWORD, keyStorePassword: STORE_PASSWORD, trustStorePassword: STORE_PASSWORD },
  )
  const runtime = createClientRuntime(access)
  const client = new KafkaClient({ bootstrapServers: [securedAddress], clientId: 'interop', runtime })
  try {
    expectEqual('brokers after the login', (await client.admin.describeCluster()).brokers.length, 1)
  } finally {
    await client.close()
  }
}

/** Writes PKCS #12 files with RC2 and 3DES. The trust store contains the issuing CA, but not the root CA. */
async function writeOldStores({ folder, commands }: RunContext) {
  const { issuer, leaf } = createCertificateChain(Date.now())
  const [keyStore, trustStore] = [path.join(folder, 'key.p12'), path.join(folder, 'trust.p12')]
  fs.writeFileSync(path.join(folder, 'new.p12'), toKeyStore(leaf, issuer.certificate, STORE_PASSWORD))
  fs.writeFileSync(path.join(folder, 'issuer.pem'), issuer.certificate)
  for (const args of [
    [
      '-importkeystore',
      '-srckeystore',
      'new.p12',
      '-srcstorepass',
      STORE_PASSWORD,
      '-destkeystore',
      keyStore,
    ],
    ['-importcert', '-file', 'issuer.pem', '-keystore', trustStore],
  ]) {
    const options = ['-J-Dkeystore.pkcs12.legacy', '-noprompt', '-storepass', STORE_PASSWORD]
    await commands.run({ file: 'keytool', folder, args: [...args, ...options] })
  }
  return { keyStore, trustStore }
}

/** Upgrades the format of one topic step by step. The broker converts each batch to the current format. */
async function checkMessageFormats(app: SqlFixture): Promise<void> {
  const { client } = app
  const topic = 'mixed'
  await app.createTopic(topic)
  await app.createTopic(PROBE_TOPIC)
  const expectedRows: Row[] = []
  for (const magic of FORMAT_VERSIONS.keys()) {
    await setFormat(app, topic, magic)
    for (const compression of CODECS) {
      const producer = client.producer({ compression })
      const sends = Array.from({ length: RECORDS_PER_BATCH }, () => {
        const offset = expectedRows.length
        const [key, value, timestampMs] = [
          `k${offset}`,
          `v${magic} ${compression}`,
          FIRST_TIMESTAMP_MS + offset,
        ]
        expectedRows.push([offset, key, value, magic === 0 ? -1 : timestampMs])
        return producer.send({ topic, key: Buffer.from(key), value: Buffer.from(value), timestampMs })
      })
      await Promise.all(sends)
      await producer.close()
    }
    await checkBrowserAndSql(app, topic, expectedRows)
  }
  // The offsets 4 and 16 are in the middle of compressed messages in v0 and v1.
  for (const offset of [0, 4, 16]) {
    const rows = expectedRows.slice(offset)
    expectEqual(
      `the consumer from ${offset}`,
      await consume(client, { topic, offset, count: rows.length }),
      rows,
    )
  }
  await app.createTopic('old')
  await setFormat(app, 'old', 1)
  expectEqual('the offset of a record from the app', (await sendFromApp(app, 'old')).offset, 0)
  expectText(
    await sendFromApp(app, 'old', ['trace']).then(() => 'sent', describeError),
    'cannot store headers',
  )
}

async function checkBrowserAndSql(app: SqlFixture, topic: string, expectedRows: readonly Row[]) {
  expectEqual('the message browser', await browse(app, topic, 'oldest'), expectedRows)
  expectEqual(
    'the message browser, backwards',
    (await browse(app, topic, 'newest')).toSorted(([a], [b]) => a - b),
    expectedRows,
  )
  const { rows } = await app.run(
    `SELECT _offset, _key, _value, epoch_ms(_timestamp) FROM ${topic} ORDER BY 1`,
  )
  expectEqual(
    'SQL',
    rows,
    expectedRows.map(([offset, key, value, timeMs]) => [
      String(offset),
      key,
      value,
      timeMs === -1 ? null : String(timeMs),
    ]),
  )
}

/**
 * Changes the format of a topic. The broker applies config changes later, but in order. So this function also changes
 * a second topic, and waits until that topic stores a record in the format.
 */
async function setFormat(app: SqlFixture, topic: string, magic: number): Promise<void> {
  const { client } = app
  const change = {
    name: 'message.format.version',
    operation: 'set',
    value: FORMAT_VERSIONS[magic] ?? '',
  } as const
  await client.admin.alterConfigs({ type: 'topic', name: topic }, [change])
  await client.admin.alterConfigs({ type: 'topic', name: PROBE_TOPIC }, [change])
  for (;;) {
    const [sent] = await app.produce(PROBE_TOPIC, ['probe'])
    const partitions = [{ topic: PROBE_TOPIC, partition: 0, fetchOffset: sent?.offset ?? 0, maxBytes: KIB }]
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: KIB }
    const [fetched] = await client.fetchBatches({
      broker: 1,
      partitions,
      isolation: 'readUncommitted',
      ...limits,
    })
    if (fetched?.records[BATCH_FIELD_POSITIONS.magic] === magic) return
    await sleep(POLL_INTERVAL_MS)
  }
}

async function consume(
  client: KafkaClient,
  { topic, offset, count }: { readonly topic: string; readonly offset: number; readonly count: number },
): Promise<Row[]> {
  const consumer = client.consumer({})
  consumer.assign([{ topic, partition: 0, offset }])
  const rows: Row[] = []
  while (rows.length < count) {
    for (const record of await consumer.poll())
      rows.push([record.offset, String(record.key), String(record.value), record.timestampMs])
  }
  await consumer.close()
  return rows
}

async function browse(
  { services, connectionId }: SqlFixture,
  topic: string,
  order: 'oldest' | 'newest',
): Promise<Row[]> {
  const range = { from: { type: 'earliest' }, to: { type: 'latest' }, isolation: 'readCommitted' } as const
  const limits = { partitions: [], limit: 1_000, readLimit: null, filters: [], predicate: '' }
  const rows: Row[] = []
  for await (const event of services.messages.scan(
    { connectionId, topic, order, ...range, ...limits },
    CALL_CONTEXT,
  )) {
    if (event.type !== 'records') continue
    for (const { offset, key, value, timestampMs } of event.records)
      rows.push([offset, key.text, value.text, timestampMs])
  }
  return rows
}

function sendFromApp(
  { services, connectionId }: SqlFixture,
  topic: string,
  headerKeys: readonly string[] = [],
) {
  const text = { type: 'text', text: 'paid' } as const
  const record = { key: text, value: text, headers: headerKeys.map((key) => ({ key, value: text })) }
  return services.producing.send(
    { connectionId, topic, partition: null, timestampMs: null, compression: 'none', ...record },
    CALL_CONTEXT,
  )
}
