/**
 * After sending back, tombstones and "Edit as new", a PostgreSQL sink and the compacted topic have the expected table. The topic
 * has the events of Debezium, gains partitions, and gets a second version of its key schema.
 */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { partitionForKey } from '#broker/client'
import {
  POSTGRES_BIN,
  POSTGRES_PASSWORD,
  type PostgresServer,
  startPostgres,
} from '#broker/ecosystem/connect/testing/postgres-server'
import { listSeeds } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import { TEST_CLUSTER_CONFIGS } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { CopySpec } from '#contract/kafka/copy'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { toPayloadInput } from '../../electron/cli/records/encode-records.ts'
import { startCluster } from '../../electron/library.ts'
import { readPartitions } from '../../electron/testing/copy-fixture.ts'
import { readRealData, toBytes } from '../../electron/testing/real-data/real-data.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { draftFromRecord } from '../../renderer/features/messages/produce/draft.ts'
import { prepareRecord } from '../../renderer/features/messages/produce/prepare-record.ts'

const TEST = {
  timeout: scaleTimeout(180_000),
  ...skipUnless(POSTGRES_BIN !== null, 'PostgreSQL is not installed'),
}
const [REAL] = readRealData().topics['cdc.public.invoices'] ?? []
const [KEY, EVENT] = [REAL?.key, REAL?.value].map((part) => JSON.parse(String(toBytes(part ?? null))))
const IDS = Array.from({ length: 12 }, (_, index) => index + 1)

let cluster: Awaited<ReturnType<typeof startCluster>>
let app: SqlFixture
let postgres: PostgresServer | undefined

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 1,
    schemaRegistry: true,
    connect: true,
    configs: TEST_CLUSTER_CONFIGS,
  })
  app = await openSqlFixture(cluster)
  if (POSTGRES_BIN !== null) postgres = await startPostgres()
}, TEST.timeout)

afterAll(async () => {
  await app.close()
  await cluster.stop()
  await postgres?.stop()
})

async function call(url: string, body: object, isPut = false) {
  const response = await fetch(url, {
    method: isPut ? 'PUT' : 'POST',
    body: JSON.stringify(body),
    headers: { 'content-type': 'application/json' },
  })
  const text = await response.text()
  expect(response.ok, text).toBe(true)
  return JSON.parse(text)
}

/** Returns the serializer of the topic's producers for a version of the key's schema. */
async function openKeys(topic: string, { isAvro, version }: { isAvro: boolean; version: number }) {
  if (!isAvro)
    return (id: number) =>
      Buffer.from(JSON.stringify({ schema: { ...KEY.schema, version }, payload: { id } }))
  const schema = JSON.stringify({
    type: 'record',
    name: 'Key',
    doc: `${topic} ${version}`,
    fields: [{ name: 'id', type: 'int' }],
  })
  const { id: schemaId } = await call(`${cluster.schemaRegistry}/subjects/${topic}-key/versions`, { schema })
  return (id: number) => Buffer.from([0, 0, 0, 0, schemaId, 2 * id])
}

it.for(listSeeds(2))('has the expected table, seed %i', TEST, async (seed) => {
  const random = new SeededRandom(seed)
  const { connectionId, services, client } = app
  const isAvro = seed % 2 === 0
  const topic = `invoices_${seed}`
  const letters = `${topic}.dlq`
  let partitionCount = 1 + random.below(2)
  await cluster.createTopic(topic, { partitions: partitionCount, configs: { 'cleanup.policy': 'compact' } })
  await app.createTopic(letters)
  // The sink refuses an address that is too long for this column.
  await postgres?.query(`create table ${topic} (id int primary key, email varchar(8))`)
  const config = {
    'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector',
    topics: topic,
    'connection.url': `jdbc:postgresql://127.0.0.1:${postgres?.port}/postgres`,
    'connection.username': 'postgres',
    'connection.password': POSTGRES_PASSWORD,
    'insert.mode': 'upsert',
    'delete.enabled': 'true',
    'primary.key.mode': 'record_key',
    'field.include.list': 'id,email',
    'value.converter': 'org.apache.kafka.connect.json.JsonConverter',
    'key.converter': isAvro
      ? 'io.confluent.connect.avro.AvroConverter'
      : 'org.apache.kafka.connect.json.JsonConverter',
    ...(isAvro && { 'key.converter.schema.registry.url': cluster.schemaRegistry }),
    'errors.tolerance': 'all',
    'errors.deadletterqueue.topic.name': letters,
    'errors.deadletterqueue.context.headers.enable': 'true',
  }
  await call(`${cluster.connect}/connectors/${topic}/config`, config, true)
  const waitForSink = () => cluster.waitUntilCaughtUp(`connect-${topic}`, { timeoutMs: TEST.timeout })

  const table = new Map<number, string>()
  const places = new Map<number, { partition: number; offset: number }>()
  let step = 0
  const change = async (toKey: (id: number) => Buffer, ids: readonly number[]) => {
    for (const id of ids) {
      const email = `${random.below(2) === 0 ? 'too-long-' : 'e'}${step++}`
      const after = { ...EVENT.payload.after, id, email }
      const value = Buffer.from(JSON.stringify({ ...EVENT, payload: { ...EVENT.payload, after, op: 'u' } }))
      const partition = partitionForKey(toKey(id), partitionCount)
      const [sent] = await app.produce(topic, [{ key: toKey(id), value, partition }])
      table.set(id, email)
      places.set(id, { partition, offset: Number(sent?.offset) })
    }
    await waitForSink()
  }
  const someIds = () => IDS.filter(() => random.below(3) === 0)
  const firstKeys = await openKeys(topic, { isAvro, version: 1 })
  await change(firstKeys, [...IDS, ...someIds()])
  partitionCount += 1 + random.below(20)
  await client.admin.createPartitions(topic, partitionCount)
  await client.metadata({ fresh: true })
  await call(`${cluster.connect}/connectors/${topic}/restart?includeTasks=true`, {})
  await change(firstKeys, someIds())
  await change(await openKeys(topic, { isAvro, version: 2 }), someIds())

  await postgres?.query(`alter table ${topic} alter email type text`)
  const source = { connectionId, topic: letters, headerNames: null }
  const dead = (await services.recovery.deadLetters(source, CALL_CONTEXT)).letters.toReversed()
  const records = dead.map(({ partition, offset }) => ({ partition, offset, targetTopic: topic }))
  const request = { ...source, topicId: dead[0]?.topicId ?? null, records }
  const { outdated, caveats } = await services.recovery.planSendBack(request, CALL_CONTEXT)
  expect(caveats.map(({ code }) => code)).toEqual(['risk'])
  const current = records.filter(({ offset }) => outdated.every((each) => each.offset !== offset))
  await services.recovery.sendBack({ ...request, records: current, keepsTimestamps: true }, CALL_CONTEXT)
  const checkSink = async () => {
    await waitForSink()
    const expected = [...table].map(([id, email]) => [String(id), email])
    expect(await postgres?.query(`select id, email from ${topic} order by id`)).toEqual(expected)
  }
  await checkSink()

  const address = { connectionId, topic }
  const target = await services.producing.target({ ...address, formats: AUTOMATIC_FORMATS }, CALL_CONTEXT)
  for (const [id, email] of table) {
    const action = random.below(3)
    if (action === 0) {
      const place = { ...address, topicId: null, partition: 0, offset: 0, ...places.get(id) }
      const draft = draftFromRecord(await services.messages.get(place, CALL_CONTEXT))
      const value = { ...draft.value, text: draft.value.text.replace(`"${email}"`, `"edited-${id}"`) }
      const { record } = prepareRecord({ ...draft, value }, { seed, nowMs: 0 })
      await services.producing.send({ ...address, ...record, plan: target.plan }, CALL_CONTEXT)
      table.set(id, `edited-${id}`)
    }
    if (action !== 1) continue
    const key = toPayloadInput(`{"id":${id}}`, target.key)
    const record = { key, value: { type: 'null' }, partition: null, timestampMs: null } as const
    const input = { ...address, plan: target.plan, compression: 'none' as const }
    const send = async () =>
      random.below(2) === 0
        ? services.producing.send({ ...input, ...record, headers: [] }, CALL_CONTEXT)
        : services.producing.sendBatch(
            { ...input, records: [{ ...record, headers: [] }], feedId: `${topic}${step++}`, isLast: true },
            CALL_CONTEXT,
          )
    // A user repeats a tombstone only if Loupe says that the key has further places.
    for (let count = 0; count < 4; count += 1)
      if ((await send()).caveats?.some(({ code }) => code === 'risk') !== true) break
    table.delete(id)
  }
  await checkSink()
  await cluster.compact(topic)
  const rows = (await readPartitions(client, topic))
    .flat()
    .toSorted((a, b) => Number(a.timestampMs) - Number(b.timestampMs))
    .flatMap(({ value }) => (value === null ? [] : [JSON.parse(String(value)).payload.after]))
  expect(new Map(rows.map(({ id, email }) => [id, email]))).toEqual(table)
})

it('says so if it cannot check a letter, and does not warn of an ordinary one', async () => {
  const { connectionId, services } = app
  await Promise.all(['events', 'events.dlq'].map((name) => app.createTopic(name)))
  const header = (key: string, text: string) => ({ key: `__connect.errors.${key}`, value: Buffer.from(text) })
  const headers = [header('topic', 'events'), header('partition', '0'), header('offset', '0')]
  await app.produce(
    'events',
    ['old', 'new'].map((text) => ({ key: Buffer.from('k'), value: Buffer.from(text) })),
  )
  await app.produce('events.dlq', [
    { key: Buffer.from('k'), value: Buffer.from('old'), headers },
    { key: toBytes(REAL?.key ?? null), value: toBytes(REAL?.value ?? null), headers },
  ])
  const source = { connectionId, topic: 'events.dlq', headerNames: null }
  const topicId = (await services.recovery.deadLetters(source, CALL_CONTEXT)).letters[0]?.topicId ?? null
  const plan = (offset: number) =>
    services.recovery.planSendBack(
      { ...source, topicId, records: [{ partition: 0, offset, targetTopic: 'events' }] },
      CALL_CONTEXT,
    )
  expect(await plan(0)).toMatchObject({
    outdated: [],
    followed: [{ offset: 0, newer: { topic: 'events', partition: 0, offset: 1 } }],
    caveats: [{ effect: 'advice' }],
  })
  expect(await plan(1)).toMatchObject({ outdated: [], caveats: [{ code: 'unknown' }] })
})

it('finds the partition of a key behind 30,000 newer records', TEST, async () => {
  await app.createTopic('long', 2)
  const key = Buffer.from('old')
  const partition = 1 - partitionForKey(key, 2)
  await app.produce('long', [{ key, value: key, partition }])
  const others = Array.from({ length: 30_000 }, (_, index) => ({
    key: Buffer.from(`k${index}`),
    value: key,
    partition,
  }))
  await app.client.producer().sendBatch('long', others)
  const record = {
    key: { type: 'text', text: 'old' },
    value: { type: 'null' },
    partition: null,
    timestampMs: null,
    compression: 'none',
  } as const
  const input = { connectionId: app.connectionId, topic: 'long', headers: [], ...record }
  expect(await app.services.producing.send(input, CALL_CONTEXT)).toMatchObject({ partition })
})

it.for([true, false])('deletes with the tombstones of a file, Avro: %s', TEST, async (isAvro) => {
  const { connectionId, services, client } = app
  const topic = `imported_${isAvro}`
  await cluster.createTopic(topic, { partitions: 5, configs: { 'cleanup.policy': 'compact' } })
  const value = Buffer.from('{"n":1}')
  const oldKey = await openKeys(topic, { isAvro, version: 1 })
  const newKey = await openKeys(topic, { isAvro, version: 2 })
  // The old keys are from a time with two partitions.
  await app.produce(
    topic,
    IDS.map((id) => ({ key: oldKey(id), value, partition: partitionForKey(oldKey(id), 2) })),
  )
  await app.produce(
    topic,
    IDS.map((id) => ({ key: newKey(20 + id), value })),
  )
  await app.produce(topic, [{ key: newKey(1), value }])
  // A copy that crashes leaves such a tombstone.
  const transaction = client.transactionalProducer({ transactionalId: topic })
  await transaction.init()
  await transaction.begin()
  await transaction.send({ topic, key: oldKey(2), value: null, partition: partitionForKey(oldKey(2), 2) })
  await transaction.abort()
  await transaction.close()

  const target = await services.producing.target(
    { connectionId, topic, formats: AUTOMATIC_FORMATS },
    CALL_CONTEXT,
  )
  const record = {
    key: toPayloadInput('{"id":3}', target.key),
    value: { type: 'null' },
    partition: null,
  } as const
  const address = { connectionId, topic, plan: target.plan }
  const partition = partitionForKey(oldKey(3), 2)
  const records = [{ ...record, headers: [], timestampMs: null }]
  expect(await services.producing.checkBatch({ ...address, records }, CALL_CONTEXT)).toMatchObject({
    firstPartition: partition,
  })
  expect(await services.producing.curl({ ...address, ...record, headers: [] }, CALL_CONTEXT)).toContain(
    oldKey(3).toString(isAvro ? 'base64' : 'utf8'),
  )

  const file = path.join(app.dataDirectory, `${topic}.ndjson`)
  const rows = [{ id: 50, n: 1 }, ...[1, 1, 2, 3, 4, 5, 21, 50].map((id) => ({ id, n: null }))]
  fs.writeFileSync(
    file,
    rows.map(({ id, n }) => JSON.stringify({ _key: { id }, _value: n && { n } })).join('\n'),
  )
  const topicTarget = { type: 'topic', connectionId, topic } as const
  const spec = CopySpec.parse({ source: { type: 'file', path: file }, target: topicTarget })
  const { caveats } = await services.copy.plan(spec, CALL_CONTEXT)
  expect(caveats).toContainEqual(
    expect.objectContaining({ code: 'hint', message: expect.stringMatching(/[2-9] tombstones/) }),
  )
  if (spec.target.type !== 'topic') expect.fail('the target is a topic')
  const { id } = await services.copy.start({ ...spec, target: spec.target, connectionId }, CALL_CONTEXT)
  for await (const copies of services.copy.watch({}, CALL_CONTEXT))
    if (copies.some((copy) => copy.id === id && ['done', 'failed'].includes(copy.state))) break
  const stored = new Map<string, Buffer | null>()
  for (const [index, partitionRecords] of (await readPartitions(client, topic)).entries())
    for (const each of partitionRecords) stored.set(`${index} ${each.key?.toString('hex')}`, each.value)
  const left = [...stored].flatMap(([place, each]) => (each === null ? [] : place.split(' ').slice(1)))
  const expected = [...IDS.slice(5).map(oldKey), ...IDS.slice(1).map((each) => newKey(20 + each))]
  expect(left.sort()).toEqual(expected.map((key) => key.toString('hex')).sort())
})
