/** Copies a table through change capture and the JDBC sink, while Connect, a broker and the database are killed. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { callConnect } from '#broker/ecosystem/connect/testing/connect-fixture'
import {
  POSTGRES_BIN,
  POSTGRES_PASSWORD,
  startPostgres,
} from '#broker/ecosystem/connect/testing/postgres-server'
import { systemRuntime } from '#broker/system'
import { skipUnless } from '#broker/testing/requirements'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { commandScript } from '../../electron/testing/command-script.ts'

const CHANGE_COUNT = Number(process.env['LOUPE_CONNECT_CHANGES'] ?? 60_000)
/** Each round inserts rows, updates them all, and deletes half of them. */
const VICTIMS =
  CHANGE_COUNT > 100_000
    ? ['connect', 'broker', 'database', 'connect', 'broker', 'database', 'connect', 'none']
    : ['connect', 'broker', 'database']
const ROWS_PER_ROUND = CHANGE_COUNT / VICTIMS.length / 2.5
const WAIT = { timeout: scaleTimeout(120_000 + CHANGE_COUNT / 2), interval: 100 }

it('loses and repeats no change', {
  ...skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'),
  timeout: 3 * WAIT.timeout,
}, async () => {
  const [postgres, cluster] = await Promise.all([
    startPostgres(),
    startTestCluster({ brokers: 3, profile: 'fast', schemaRegistry: true }),
  ])
  const client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  const startWorker = async () => {
    const child = spawn(
      process.execPath,
      [commandScript('loupe'), 'connect', '--port=0', `--bootstrap=${cluster.bootstrap}`],
      { stdio: ['ignore', 'pipe', 'inherit'] },
    )
    const [line] = await once(child.stdout, 'data')
    const kill = async () => {
      if (child.kill('SIGKILL')) await once(child, 'exit')
    }
    return { url: String(JSON.parse(line).connect), kill }
  }
  let worker = await startWorker()
  onTestFinished(async () => {
    await Promise.all([worker.kill(), client.close()])
    await Promise.all([cluster.stop(), postgres.stop()])
  })
  const create = async (name: string, config: object) => {
    const converters = ['key', 'value'].flatMap((part) => [
      [`${part}.converter`, 'AvroConverter'],
      [`${part}.converter.schema.registry.url`, cluster.schemaRegistry],
    ])
    const { status, text } = await callConnect(worker.url, `PUT /connectors/${name}/config`, {
      ...Object.fromEntries(converters),
      ...config,
    })
    expect(status, text).toBe(201)
  }
  const columns = 'id bigint PRIMARY KEY, version int NOT NULL, total numeric(20,2), note text'
  await postgres.query(`CREATE TABLE source (${columns}); CREATE TABLE target (${columns})`)
  await create('capture', {
    ...postgres.captureConfig('postgres'),
    'topic.prefix': 'shop',
    'table.include.list': 'public.source',
    'publication.autocreate.mode': 'filtered',
    'exactly.once.support': 'required',
    'topic.creation.default.partitions': '3',
    'topic.creation.default.replication.factor': '3',
    'topic.creation.default.min.insync.replicas': '2',
  })
  await create('copy', {
    'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
    topics: 'shop.public.source',
    'connection.url': `jdbc:postgresql://127.0.0.1:${postgres.port}/postgres`,
    'connection.username': 'postgres',
    'connection.password': POSTGRES_PASSWORD,
    'table.name.format': 'target',
    'insert.mode': 'upsert',
    'primary.key.mode': 'record_key',
    'delete.enabled': 'true',
  })
  await expect
    .poll(async () => (await callConnect(worker.url, 'GET /connectors/capture/offsets')).text, WAIT)
    .toContain('COMMIT')

  for (const [round, victim] of VICTIMS.entries()) {
    const [first, last] = [round * ROWS_PER_ROUND + 1, (round + 1) * ROWS_PER_ROUND]
    await postgres.query(
      `INSERT INTO source SELECT id, 0, id / 7.0, md5(id::text) FROM generate_series(${first}, ${last}) id`,
    )
    await postgres.query(`UPDATE source SET version = 1, total = total * 3 WHERE id >= ${first}`)
    await postgres.query(`DELETE FROM source WHERE id >= ${first} AND id % 2 = 0`)
    // The first rows of the round have arrived, and most are still on their way.
    await expect
      .poll(() => postgres.query(`SELECT FROM target WHERE id >= ${first} LIMIT 1`), WAIT)
      .toHaveLength(1)
    if (victim === 'connect') worker = await worker.kill().then(startWorker)
    if (victim === 'database') await postgres.kill().then(() => postgres.start())
    if (victim !== 'broker') continue
    await cluster.supervisor.act(1 + (round % 3), 'kill')
    await cluster.supervisor.act(1 + (round % 3), 'start')
  }

  const differences =
    'SELECT count(*) FROM ((TABLE source EXCEPT TABLE target) UNION ALL (TABLE target EXCEPT TABLE source)) rows'
  await expect.poll(() => postgres.query(differences), { ...WAIT, interval: 2_000 }).toEqual([['0']])
  const countsByKey = new Map<string, number>()
  const reader = client.compactedTopicReader({
    topic: 'shop.public.source',
    isFollowing: false,
    onRecord: ({ key, value }) => {
      const id = Buffer.from(key ?? []).toString('hex')
      if (value !== null) countsByKey.set(id, (countsByKey.get(id) ?? 0) + 1)
    },
  })
  await reader.catchUp()
  await reader.close()
  const keyCountWith = (eventCount: number) =>
    [...countsByKey.values()].filter((count) => count === eventCount).length
  expect([countsByKey.size, keyCountWith(2), keyCountWith(3)]).toEqual([
    CHANGE_COUNT / 2.5,
    CHANGE_COUNT / 5,
    CHANGE_COUNT / 5,
  ])
})
