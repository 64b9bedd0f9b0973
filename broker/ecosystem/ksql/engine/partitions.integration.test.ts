/** A TestDriver has one partition, so only a cluster shows whether the planner brings equal keys together. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { createClientRuntime, KafkaClient } from '../../../client/index.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import { systemRuntime } from '../../../system/index.ts'
import { createNodeDisk } from '../../../system/runtime/node-disk.ts'
import { pickSeed } from '../../../testing/case-counts.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'
import { WAIT_TIMEOUT_MS } from '../../../testing/time-limits.ts'
import { StreamsRunner } from '../../streams/index.ts'
import { parseStatement } from '../language/parse-statement.ts'
import { isCatalogStatement, KsqlEngine } from './ksql-engine.ts'
import { MemoryCluster } from './memory-cluster.ts'

const PARTITION_COUNT = 3
const FORMATS = ['KAFKA', 'JSON', 'AVRO']
const KINDS = ['STREAM', 'TABLE']

let cluster: RunningCluster
let client: KafkaClient
const memory = new MemoryCluster()
const engine = new KsqlEngine(memory)

async function run(sql: string): Promise<string | null> {
  const { statement, text } = parseStatement(sql)
  if (statement.kind === 'insertValues') await engine.insertValues(statement)
  return isCatalogStatement(statement) ? (await engine.execute({ statement, text })).queryId : null
}

async function createTopic(name: string): Promise<void> {
  await client.admin.createTopics([{ name, partitionCount: PARTITION_COUNT, replicationFactor: 1 }])
}

beforeAll(async () => {
  cluster = await startTestCluster({
    brokers: 1,
    port: 0,
    configs: { 'group.initial.rebalance.delay.ms': '0' },
  })
  client = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'test',
    runtime: createClientRuntime(null),
  })
  const random = new SeededRandom(pickSeed(37))
  const producer = client.producer()
  for (const [kind, format] of KINDS.flatMap((one) => FORMATS.map((other) => [one, other]))) {
    const name = `${kind}_${format}`
    await run(
      `CREATE ${kind} ${name} (id INT ${kind === 'TABLE' ? 'PRIMARY' : ''} KEY, other INT) WITH (kafka_topic='${name}', key_format='${format}', value_format='AVRO', partitions=${PARTITION_COUNT})`,
    )
    for (let count = 0; count < 30; count++)
      await run(
        `INSERT INTO ${name} (rowtime, id, other) VALUES (${kind === 'TABLE' ? 1 : 2}, ${random.below(12)}, ${random.below(12)})`,
      )
    await createTopic(name)
    await producer.sendBatch(
      name,
      memory.recordsOf(name).map(({ key, value, timestampMs }) => ({ key, value, timestampMs })),
    )
  }
  await producer.close()
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it.each(
  [
    'SELECT a.id, count(*) FROM stream_kafka a JOIN stream_json b WITHIN 1 HOUR ON a.id = b.id JOIN stream_avro c WITHIN 1 HOUR ON b.id = c.other GROUP BY a.id',
    'SELECT b.id, count(*) FROM stream_avro a JOIN stream_kafka b WITHIN 1 HOUR ON a.id = b.id JOIN stream_json c WITHIN 1 HOUR ON a.other = c.id GROUP BY b.id',
    'SELECT a.id, a.other, b.other, c.other FROM table_json a JOIN table_avro b ON a.id = b.id LEFT JOIN table_kafka c ON a.id = c.id',
    'SELECT a.id, b.other, c.other FROM table_avro a JOIN table_json b ON a.other = b.id JOIN table_kafka c ON a.id = c.id',
    'SELECT a.id, b.other FROM table_json a LEFT JOIN table_avro b ON a.other = b.id',
    'SELECT b.other, count(*) FROM table_kafka a JOIN table_json b ON a.other = b.id GROUP BY b.other HAVING count(*) > 0',
  ].map((sql, index) => [sql, `RESULT_${index}`]),
)('gives the result of one partition on several: %s', async (sql, name) => {
  const id = (await run(`CREATE TABLE ${name} AS ${sql}`)) ?? expect.unreachable()
  await memory.settle()
  await createTopic(name)
  const { statement } = parseStatement(`SELECT * FROM ${name}`)
  const pull = statement.kind === 'query' ? engine.planSelect(statement, { onRow: () => {} }) : null
  const topology = engine.catalog.queries.get(id)?.plan?.topology
  if (pull?.kind !== 'pull-table' || topology === undefined) return expect.unreachable()
  const rowsOf = (holder: Pick<StreamsRunner, 'store'> | undefined) =>
    [...pull.read(holder?.store(pull.store) ?? expect.unreachable())].map(String).sort()
  const expected = rowsOf(memory.driverOf(id))
  expect(expected.length).toBeGreaterThan(3)
  const runner = new StreamsRunner(topology, {
    applicationId: id,
    client,
    runtime: { ...systemRuntime, disk: createNodeDisk() },
  })
  try {
    await runner.start()
    await expect.poll(() => rowsOf(runner), { timeout: WAIT_TIMEOUT_MS }).toEqual(expected)
  } finally {
    await runner.stop()
  }
})
