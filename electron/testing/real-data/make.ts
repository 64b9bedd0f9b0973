/**
 * Writes `electron/testing/real-data/records.json.gz` with the real producers. It needs a JDK, Maven and PostgreSQL. The
 * argument is a Python with confluent-kafka[avro,json,protobuf], ecs-logging, opentelemetry-sdk and
 * opentelemetry-exporter-otlp-proto-common.
 */
import { execFile, spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { KafkaClient } from '#broker/client'
import { startPostgres } from '#broker/ecosystem/connect/testing/postgres-server'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import {
  createRealTopics,
  REAL_DATA_FILE,
  REAL_PARTITION_COUNT,
  type RealData,
  type RealRecord,
} from './real-data.ts'

const TIMEOUT_MS = 300_000
const SILENCE_MS = 3_000

const TABLE = `create table invoices (id int primary key, email text, total numeric(10, 2), due date, sent_at timestamp, details jsonb, signature bytea);
  alter table invoices replica identity full;
  insert into invoices select n, 'user' || n || '@example.org', n * 19.99, date '2026-03-01' + n, timestamp '2026-03-02 09:00:00.123456' + n * interval '1 hour',
    jsonb_build_object('method', case when n % 2 = 0 then 'card' else 'invoice' end, 'rate', n), decode(md5(n::text), 'hex') from generate_series(1001, 1020) n`
const CHANGES = `update invoices set total = total + 1, email = null where id < 1004; delete from invoices where id > 1018`
/** The snapshot, three updates, and two deletions with their tombstones. */
const EVENT_COUNTS = { snapshot: 20, all: 27 }

const source = path.dirname(REAL_DATA_FILE)
const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-real-data-'))
const run = (program: string, ...args: string[]) =>
  promisify(execFile)(program, args, { cwd: folder, timeout: TIMEOUT_MS })

await run(
  'mvn',
  '-q',
  '-f',
  `${source}/pom.xml`,
  'dependency:copy-dependencies',
  `-DoutputDirectory=${folder}`,
)
const cluster = await startTestCluster({
  brokers: 1,
  schemaRegistry: true,
  configs: { 'num.partitions': String(REAL_PARTITION_COUNT), 'log.retention.ms': '-1' },
})
const client = new KafkaClient({
  bootstrapServers: [cluster.bootstrap],
  clientId: 'fixture',
  runtime: systemRuntime,
})
const java = ['-XX:TieredStopAtLevel=1', '-cp', `${folder}/*`]
try {
  await run(
    process.argv[2] ?? 'python3',
    `${source}/producers.py`,
    cluster.bootstrap,
    `${cluster.schemaRegistry}`,
  )
  await run('java', ...java, `${source}/Producers.java`, cluster.bootstrap)
  await createRealTopics(client, ['cdc.public.invoices'])
  await captureChanges()
  const names = [...(await client.metadata({ fresh: true })).topics.keys()]
  const topics = await readTopics(names.filter((name) => !/^_|-repartition$/.test(name)).sort())
  const schemas: RealData['schemas'] = JSON.parse(
    await (await fetch(`${cluster.schemaRegistry}/schemas`)).text(),
  )
  const data: RealData = { schemas: schemas.toSorted((a, b) => a.id - b.id), topics }
  fs.writeFileSync(REAL_DATA_FILE, gzipSync(JSON.stringify(data), { level: 9 }))
  for (const [name, { length }] of Object.entries(topics)) process.stdout.write(`${name}: ${length}\n`)
} finally {
  await client.close()
  await cluster.stop()
  fs.rmSync(folder, { recursive: true })
}

/** Runs Debezium in Kafka's own Connect worker, with the default settings of JsonConverter. */
async function captureChanges(): Promise<void> {
  const postgres = await startPostgres()
  await postgres.query(TABLE)
  const converter = 'org.apache.kafka.connect.json.JsonConverter'
  const files = Object.entries({
    worker: {
      'bootstrap.servers': cluster.bootstrap,
      'key.converter': converter,
      'value.converter': converter,
      'offset.storage.file.filename': 'offsets',
      'plugin.discovery': 'service_load',
      listeners: 'http://127.0.0.1:0',
    },
    connector: { name: 'cdc', 'topic.prefix': 'cdc', ...postgres.captureConfig('postgres') },
  }).map(([name, settings]) => {
    const lines = Object.entries(settings).map((entry) => entry.join('='))
    fs.writeFileSync(`${folder}/${name}.properties`, lines.join('\n'))
    return `${name}.properties`
  })
  const worker = spawn('java', [...java, 'org.apache.kafka.connect.cli.ConnectStandalone', ...files], {
    cwd: folder,
    stdio: 'inherit',
  })
  const waitForEvents = async (count: number) => {
    const signal = AbortSignal.timeout(TIMEOUT_MS)
    while (Object.values(await readTopics(['cdc.public.invoices'])).flat().length < count)
      signal.throwIfAborted()
  }
  try {
    await waitForEvents(EVENT_COUNTS.snapshot)
    await postgres.query(CHANGES)
    await waitForEvents(EVENT_COUNTS.all)
  } finally {
    worker.kill('SIGKILL')
    await postgres.stop()
  }
}

async function readTopics(names: readonly string[]): Promise<RealData['topics']> {
  const topics = Object.fromEntries(names.map((name): [string, RealRecord[]] => [name, []]))
  const consumer = client.consumer({ isolation: 'readCommitted', autoOffsetReset: 'earliest' })
  consumer.assign(
    names.flatMap((topic) =>
      Array.from({ length: REAL_PARTITION_COUNT }, (_, partition) => ({ topic, partition, offset: 0 })),
    ),
  )
  const toText = (bytes: Buffer | null) => bytes?.toString('base64') ?? null
  for (let isSilent = false; !isSilent;) {
    const records = await consumer.poll({ maxWaitMs: SILENCE_MS })
    isSilent = records.length === 0
    for (const { topic, partition, timestampMs, key, value, headers } of records)
      topics[topic]?.push({
        partition,
        timestampMs: Number(timestampMs),
        key: toText(key),
        value: toText(value),
        headers: headers.map((header) => [header.key, toText(header.value)]),
      })
  }
  await consumer.close()
  return topics
}
