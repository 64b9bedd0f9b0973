import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import https from 'node:https'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '../../../testing/requirements.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'
import { addJavaPlugin } from '../system/java/add-plugin.ts'
import { JavaFolder } from '../system/java/java-folder.ts'
import { type ConnectFixture, openConnectFixture, STRING_CONVERTERS } from '../testing/connect-fixture.ts'
import { MONGOD, startMongo } from '../testing/mongo-server.ts'
import { POSTGRES_BIN, POSTGRES_PASSWORD, startPostgres } from '../testing/postgres-server.ts'
import { useQuickJava } from '../testing/quick-java.ts'

const MONGO_PLUGIN = 'org.mongodb.kafka:mongo-kafka-connect:2.0.1'
const DEBEZIUM = 'io.debezium:debezium-connector-postgres:3.7.1.Final'
const SOON = { timeout: scaleTimeout(90_000), interval: 250 }
const TIMEOUT_MS = scaleTimeout(300_000)

describe('the Java worker', {
  ...skipUnless(
    MONGOD !== undefined && POSTGRES_BIN !== null,
    'LOUPE_MONGOD is not set, or PostgreSQL is missing',
  ),
  timeout: TIMEOUT_MS,
}, () => {
  useQuickJava()
  let connect: ConnectFixture
  let folder: JavaFolder
  const readJava = async () => (await connect.call('GET /loupe/java')).body
  const readValues = async (topic: string) =>
    (await connect.read(topic)).map(({ value }) => JSON.parse(value ?? 'null'))
  const mongoJars = () => folder.pathOf(folder.requirePlugin(MONGO_PLUGIN).id, 'lib')
  beforeAll(async () => {
    folder = new JavaFolder(createTemporaryFolder('loupe java, '))
    connect = await openConnectFixture({
      secrets: { db: POSTGRES_PASSWORD },
      java: { folder: folder.path, plugins: [MONGO_PLUGIN, DEBEZIUM] },
    })
  }, TIMEOUT_MS)
  afterAll(async () => {
    await connect.close()
    fs.rmSync(folder.path, { recursive: true })
  })

  it('lists its plugins without a JVM', async () => {
    expect((await connect.call('GET /connector-plugins')).text).toContain('MongoSinkConnector')
    expect(await readJava()).toMatchObject({ running: null, isStarting: false })
  })

  it('copies records through MongoDB, reports a skipped one, and continues after a crash', async () => {
    const { uri, stop } = await startMongo({ folder: connect.folder, driverFolder: mongoJars() })
    onTestFinished(async () => {
      for (const name of ['to-mongo', 'from-mongo']) await connect.call(`DELETE /connectors/${name}`)
      await stop()
    }, TIMEOUT_MS)
    const shared = { ...STRING_CONVERTERS, 'connection.uri': uri, database: 'shop', collection: 'orders' }
    await connect.put('from-mongo', {
      ...shared,
      'connector.class': 'MongoSource',
      'startup.mode': 'copy_existing',
      'publish.full.document.only': 'true',
      'poll.await.time.ms': '200',
    })
    await connect.produce('orders', [{ value: '{"_id":1,"n":9007199254740993}' }, { value: 'broken' }])
    await connect.put('to-mongo', {
      ...shared,
      'connector.class': 'MongoSink',
      topics: 'orders',
      'errors.tolerance': 'all',
      'errors.deadletterqueue.topic.name': 'dead',
    })
    await expect
      .poll(async () => (await connect.read('shop.orders'))[0]?.value, SOON)
      .toContain('9007199254740993')
    await expect.poll(() => connect.read('dead'), SOON).toMatchObject([{ value: 'broken' }])
    await expect
      .poll(async () => (await connect.call('GET /loupe/tasks')).text, SOON)
      .toContain('skipped 1 of its records')
    const { pid, url } = (await readJava()).running
    await expect(once(https.get(url, { rejectUnauthorized: false }), 'response')).rejects.toThrow(
      /alert|hang up|ECONNRESET|EPIPE/,
    )
    process.kill(pid, 'SIGKILL')
    await connect.produce('orders', [{ value: '{"_id":2}' }])
    await expect.poll(() => readValues('shop.orders'), SOON).toContainEqual({ _id: 2 })
    expect((await connect.call('GET /loupe/history/to-mongo')).text).toContain('ended with SIGKILL')
  })

  it('hands change capture to Debezium and back, without a second snapshot or a stored password', async () => {
    const postgres = await startPostgres()
    onTestFinished(() => postgres.stop())
    await postgres.query('CREATE TABLE items (id int PRIMARY KEY); INSERT INTO items VALUES (0)')
    const config = {
      ...postgres.captureConfig('postgres'),
      'database.password': '${loupe:db}',
      'topic.prefix': 'pg',
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': 'false',
      'topic.creation.default.partitions': '1',
    }
    const readEvents = async () => (await readValues('pg.public.items')).map(({ op, after }) => op + after.id)
    for (const [index, runtime] of ['auto', 'java', 'auto'].entries()) {
      await connect.put('pg', { ...config, 'loupe.runtime': runtime })
      await expect.poll(readEvents, SOON).toContain('r0')
      await postgres.query(`INSERT INTO items VALUES (${index + 1})`)
      await expect.poll(readEvents, SOON).toContain(`c${index + 1}`)
    }
    // Delivery is at least once.
    expect([...new Set(await readEvents())]).toEqual(['r0', 'c1', 'c2', 'c3'])
    expect((await readValues('pg.public.items')).find(({ after }) => after.id === 2).source.version).toBe(
      '3.7.1.Final',
    )
    expect((await connect.call('PUT /connectors/twin/config', config)).text).toContain(
      'pg already uses the replication slot debezium',
    )
    const stored = JSON.stringify([
      await connect.read('connect-configs'),
      await connect.call('GET /loupe/java/log'),
    ])
    expect(stored).not.toContain(POSTGRES_PASSWORD)
    await connect.call('DELETE /connectors/pg')
  })

  it('names the class that a plugin lacks, logs in to a secured cluster, and ends when Loupe is killed', async () => {
    const jar = fs.readdirSync(mongoJars()).find((name) => name.includes('mongo-kafka-connect')) ?? ''
    await connect.call('POST /loupe/java/stop')
    await addJavaPlugin(folder, path.join(mongoJars(), jar))
    const script = path.join(folder.path, 'cluster.mjs')
    const options = {
      brokers: 1,
      security: 'sasl_plaintext',
      dataDir: path.join(folder.path, 'data'),
      connect: { java: { folder: folder.path } },
    }
    fs.writeFileSync(
      script,
      `import { startCluster } from '${new URL('../../../launch/index.ts', import.meta.url).href}'
      const cluster = await startCluster(${JSON.stringify(options)})
      const { username, password } = cluster.supervisor.options.client
      const get = (route) => fetch(cluster.connect + route, { headers: { authorization: 'Basic ' + btoa(username + ':' + password) } })
      await get('/connector-plugins/MongoSink/config')
      process.stdout.write(await (await get('/loupe/java')).text())`,
    )
    const loupe = spawn(process.execPath, [script], { stdio: ['ignore', 'pipe', 'inherit'] })
    onTestFinished(() => void loupe.kill('SIGKILL'))
    const [line] = await once(createInterface({ input: loupe.stdout }), 'line')
    loupe.kill('SIGKILL')
    expect(line).toMatch(
      /cannot be loaded, because it needs the class (com\.mongodb|org\.bson|org\.apache\.avro)/,
    )
    const { url } = JSON.parse(line).running
    await expect.poll(() => once(https.get(url), 'response').catch(String), SOON).toContain('ECONNREFUSED')
  })
})
