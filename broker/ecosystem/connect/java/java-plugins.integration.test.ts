/** The life cycle beside a real worker, the registry converters, and the plugins of the catalogue. It takes minutes. */

import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { skipUnless } from '../../../testing/requirements.ts'
import { freePort } from '../../../testing/storage-servers.ts'
import { createTemporaryFolder } from '../../../testing/temporary-folder.ts'
import { scaleTimeout } from '../../../testing/time-limits.ts'
import { addJavaPlugin } from '../system/java/add-plugin.ts'
import { JavaFolder } from '../system/java/java-folder.ts'
import { writeJar } from '../system/java/write-jar.ts'
import { type ConnectFixture, callConnect, openConnectFixture } from '../testing/connect-fixture.ts'
import { MONGOD, startMongo } from '../testing/mongo-server.ts'
import { useQuickJava } from '../testing/quick-java.ts'
import { WORKLOAD_SERVERS } from '../testing/workloads/workload-servers.ts'

/** Keeps the downloads between runs. */
const FOLDER = process.env['LOUPE_JAVA_PLUGINS']
const MONGO_PLUGIN = 'org.mongodb.kafka:mongo-kafka-connect:2.0.1'
const DEBEZIUM_PLUGINS = [
  'mongodb:3.6.1',
  'postgres:3.7.1',
  'mysql:3.7.1',
  'mariadb:3.7.1',
  'jdbc:3.3.1',
].map((name) => `io.debezium:debezium-connector-${name}.Final`)
const SOON = { timeout: scaleTimeout(120_000), interval: 500 }
const TIMEOUT_MS = scaleTimeout(600_000)
const AVRO = {
  'key.converter': 'AvroConverter',
  'value.converter': 'io.confluent.connect.avro.AvroConverter',
}

describe('Java plugins', {
  ...skipUnless(FOLDER !== undefined, 'LOUPE_JAVA_PLUGINS is not set'),
  timeout: TIMEOUT_MS,
}, () => {
  useQuickJava()
  const folder = new JavaFolder(FOLDER ?? '')
  let connect: ConnectFixture
  const readLines = (file: string) =>
    fs.existsSync(file) ? fs.readFileSync(file, 'utf8').trim().split('\n') : []
  const describeProbe = (name: string) => {
    fs.mkdirSync(path.join(connect.folder, name))
    const [inbox, log] = [path.join(connect.folder, name), path.join(connect.folder, `${name}.log`)]
    return { 'connector.class': 'Probe$Source', folder: inbox, log, topic: name }
  }
  const deleteAll = async () => {
    for (const name of (await connect.call('GET /connectors')).body)
      await connect.call(`DELETE /connectors/${name}`)
  }
  beforeAll(async () => {
    for (const source of [MONGO_PLUGIN, ...DEBEZIUM_PLUGINS]) await addJavaPlugin(folder, source)
    const work = createTemporaryFolder()
    const source = path.join(import.meta.dirname, '../testing/Probe.java')
    execFileSync('javac', ['-proc:none', '-cp', path.join(folder.findKafkaJars(), '*'), '-d', work, source])
    const classes = fs.readdirSync(work).map((name) => [name, fs.readFileSync(path.join(work, name))])
    fs.writeFileSync(path.join(work, 'probe.jar'), writeJar(Object.fromEntries(classes)))
    await addJavaPlugin(folder, path.join(work, 'probe.jar'))
    fs.rmSync(work, { recursive: true })
    connect = await openConnectFixture({ java: { folder: folder.path } })
  }, TIMEOUT_MS)
  afterAll(() => connect.close())

  async function startRealWorker(): Promise<string> {
    const url = `http://127.0.0.1:${await freePort()}`
    const file = path.join(connect.folder, 'worker.properties')
    const lines = [
      `bootstrap.servers=${connect.cluster.bootstrap}`,
      `listeners=${url}`,
      `plugin.path=${folder.pathOf(folder.requirePlugin('probe.jar').id)}`,
      'plugin.discovery=service_load',
      'group.id=real',
      ...['key', 'value'].map((part) => `${part}.converter=org.apache.kafka.connect.json.JsonConverter`),
      ...['config', 'offset', 'status'].flatMap((kind) => [
        `${kind}.storage.topic=real-${kind}`,
        `${kind}.storage.replication.factor=1`,
      ]),
    ]
    fs.writeFileSync(file, lines.join('\n'))
    const main = 'org.apache.kafka.connect.cli.ConnectDistributed'
    const worker = spawn(
      'java',
      ['-XX:TieredStopAtLevel=1', '-cp', path.join(folder.findKafkaJars(), '*'), main, file],
      { stdio: 'ignore' },
    )
    onTestFinished(async () => {
      if (worker.kill('SIGKILL')) await once(worker, 'exit')
    })
    await expect
      .poll(() => callConnect(url, 'GET /health').then(({ status }) => status, String), SOON)
      .toBe(200)
    return url
  }

  it('calls a plugin as a real worker does, and loses nothing in a pause', async () => {
    const urls = { real: await startRealWorker(), loupe: connect.cluster.connect ?? '' }
    for (const [name, url] of Object.entries(urls)) {
      const config = describeProbe(name)
      const readStates = async () => {
        const { connector, tasks = [] } = (await callConnect(url, 'GET /connectors/probe/status')).body
        return [connector?.state, ...tasks.map(({ state }: { state: string }) => state)].join()
      }
      const counts = { starts: 0, stops: 0, connectorStarts: 0 }
      const countCalls = () => {
        const count = (text: string) => readLines(config.log).filter((line) => line === text).length
        return {
          starts: count('task starts'),
          stops: count('task stops'),
          connectorStarts: count('connector starts'),
        }
      }
      const running = 'RUNNING,RUNNING'
      const steps = [
        ['PUT /config', config, running, [1, 0, 1]],
        ['PUT /pause', undefined, 'PAUSED,PAUSED', [0, 0, 0]],
        ['PUT /resume', undefined, running, [0, 0, 1]],
        ['POST /restart', undefined, running, [0, 0, 1]],
        ['POST /tasks/0/restart', undefined, running, [1, 1, 0]],
        ['POST /restart?includeTasks=true', undefined, running, [1, 1, 1]],
        ['PUT /config', { ...config, other: '1' }, running, [1, 1, 1]],
        ['PUT /stop', undefined, 'STOPPED', [0, 1, 0]],
        ['PUT /resume', undefined, running, [1, 0, 1]],
        ['DELETE ', undefined, '', [0, 1, 0]],
      ] as const
      for (const [request, body, states, [starts, stops, connectorStarts]] of steps) {
        const options = { ...SOON, message: `${name}: ${request}` }
        // A real worker answers 409 or 500 during a rebalance.
        let status = 0
        const meetsRebalance = async () => {
          const reply = await callConnect(url, request.replace(' ', ' /connectors/probe'), body)
          status = reply.status
          return status === 409 || (status === 500 && reply.text.includes('rebalance'))
        }
        await expect.poll(meetsRebalance, options).toBe(false)
        expect(status, options.message).toBeLessThan(300)
        Object.assign(counts, {
          starts: counts.starts + starts,
          stops: counts.stops + stops,
          connectorStarts: counts.connectorStarts + connectorStarts,
        })
        await expect.poll(async () => [await readStates(), countCalls()], options).toEqual([states, counts])
        if (request === 'PUT /pause') fs.writeFileSync(path.join(config.folder, 'paused'), '')
        if (request === 'PUT /resume')
          await expect.poll(async () => (await connect.read(name))[0]?.value, options).toContain('paused')
      }
    }
  })

  it.for(['avro.Avro', 'protobuf.Protobuf', 'json.JsonSchema'])(
    'writes and reads with the converter %s',
    async (format) => {
      onTestFinished(deleteAll, TIMEOUT_MS)
      const converter = { 'value.converter': `io.confluent.connect.${format}Converter` }
      const source = describeProbe(format)
      const [log, file] = [`${source.folder}.sink`, `${source.folder}.txt`]
      await connect.put(`${format}-in`, { ...source, ...converter })
      await connect.put(`${format}-out`, {
        'connector.class': 'Probe$Sink',
        topics: format,
        log,
        ...converter,
      })
      await connect.put(`${format}-file`, {
        'connector.class': 'FileStreamSink',
        topics: format,
        file,
        ...converter,
      })
      await expect.poll(() => readLines(source.log), SOON).toContain('task starts')
      // JSON has no NaN.
      const names = format.startsWith('json') ? ['first'] : ['first', 'nan']
      for (const name of names) fs.writeFileSync(path.join(source.folder, name), '')
      await expect.poll(() => readLines(log).length, SOON).toBe(names.length)
      expect(readLines(log)).toEqual(names.map((name) => `same ${name}`))
      expect((await connect.read(format))[0]?.bytes?.[0]).toBe(0)
      await expect.poll(() => readLines(file)[0], SOON).toContain('9007199254740993')
    },
  )

  it('says how a built-in connector can use a Java transform', async () => {
    const config = {
      'connector.class': 'PostgresConnector',
      transforms: 'k',
      'transforms.k.type': 'Probe$Keep',
    }
    expect((await connect.call('PUT /connectors/kept/config', config)).text).toContain(
      'Set loupe.runtime=java',
    )
  })

  for (const [index, { name, skipReason, start }] of WORKLOAD_SERVERS.entries())
    it(
      `copies ${name} with Debezium's source and sink, and a Java transform`,
      skipUnless(skipReason === null, skipReason ?? ''),
      async () => {
        const server = await start()
        onTestFinished(() => deleteAll().finally(() => server.stop()), TIMEOUT_MS)
        const space = `java${index}`
        await server.createSpace(space)
        await server.run(space, [
          'CREATE TABLE c (id int PRIMARY KEY, price decimal(8,2))',
          'INSERT INTO c VALUES (1, 1.25)',
        ])
        const shared = { ...AVRO, 'loupe.runtime': 'java' }
        await connect.put(`${space}-in`, {
          ...server.captureConfig(space, index),
          ...shared,
          'topic.prefix': space,
          'table.include.list': `${space}[.]c`,
          'schema.history.internal': 'io.debezium.relational.history.MemorySchemaHistory',
          'include.schema.changes': 'false',
          transforms: 'k',
          'transforms.k.type': 'Probe$Keep',
        })
        const url = server.jdbcUrl(space)
        const login = new URLSearchParams(url.replace(/.*\?/, ''))
        await connect.put(`${space}-out`, {
          ...shared,
          'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
          'connection.url': url,
          'connection.username': login.get('user') ?? '',
          'connection.password': login.get('password') ?? '',
          topics: `${space}.${space}.c`,
          'collection.name.format': 'copied',
          'schema.evolution': 'basic',
          'insert.mode': 'upsert',
          'primary.key.mode': 'record_key',
        })
        const readCopy = () =>
          server
            .run(space, ['SELECT price FROM copied ORDER BY id'])
            .then(String, async () => (await connect.call('GET /connectors?expand=status')).text)
        await expect.poll(readCopy, SOON).toBe('1.25')
        await server.run(space, ['INSERT INTO c VALUES (2, 2.50)'])
        await expect.poll(readCopy, SOON).toBe('1.25,2.50')
      },
    )

  it(
    "reads with Debezium what MongoDB's sink has written",
    skipUnless(MONGOD !== undefined, 'LOUPE_MONGOD is not set'),
    async () => {
      const driverFolder = folder.pathOf(folder.requirePlugin(MONGO_PLUGIN).id, 'lib')
      const { uri, stop } = await startMongo({ folder: connect.folder, driverFolder })
      onTestFinished(() => deleteAll().finally(stop), TIMEOUT_MS)
      await connect.produce('orders', [{ value: '{"_id":1,"n":9007199254740993}' }])
      const sink = {
        'connection.uri': uri,
        database: 'shop',
        collection: 'orders',
        'value.converter': 'StringConverter',
      }
      await connect.put('to-mongo', {
        ...sink,
        'connector.class': 'com.mongodb.kafka.connect.MongoSinkConnector',
        topics: 'orders',
      })
      await connect.put('from-mongo', {
        'connector.class': 'io.debezium.connector.mongodb.MongoDbConnector',
        'mongodb.connection.string': `${uri}&replicaSet=test`,
        'topic.prefix': 'mongo',
      })
      await expect
        .poll(async () => (await connect.read('mongo.shop.orders'))[0]?.value, SOON)
        .toContain('9007199254740993')
    },
  )
})
