import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import * as fc from 'fast-check'
import kafkajs from 'kafkajs'
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { RunningCluster } from '#broker/package-types'
import '../wiring/attach-services.ts' // Vitest needs longer to load it than a test may take
import { fieldsOf } from '#broker/base/objects'
import { pickSeed } from '#broker/testing/case-counts'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { KafkaClient, startCluster, systemRuntime } from '../library.ts'

const folder = createTemporaryFolder()
const SCHEMA = '{"type":"record","name":"Order","fields":[{"name":"id","type":"long"}]}'
let cluster: RunningCluster
let kafka: kafkajs.Kafka
let client: KafkaClient

const callRegistry = async (method: string, route: string, body?: object) =>
  (
    await fetch(`${cluster.schemaRegistry}/${route}`, {
      method,
      headers: { 'content-type': 'application/json', connection: 'close' },
      body: JSON.stringify(body),
    })
  ).json()
const readValues = async (topic: string) => (await cluster.records(topic)).map(({ value }) => value)

async function startConsumer(
  topic: string,
  { groupId = 'billing', fromBeginning = false, clients = kafka } = {},
) {
  const values: string[] = []
  const consumer = clients.consumer({ groupId, maxWaitTimeInMs: 100 })
  onTestFinished(async () => {
    await consumer.disconnect()
    await cluster.reset()
  })
  await consumer.subscribe({ topic, fromBeginning })
  await consumer.run({ eachMessage: async ({ message }) => void values.push(String(message.value)) })
  await cluster.waitUntilAssigned(groupId)
  return values
}

beforeAll(async () => {
  cluster = await startCluster({
    brokers: 2,
    schemaRegistry: true,
    configs: { 'offsets.topic.num.partitions': 2, 'transaction.state.log.num.partitions': 2 },
  })
  const brokers = cluster.bootstrap.split(',')
  kafka = new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING })
  client = new KafkaClient({ bootstrapServers: brokers, clientId: 'loupe', runtime: systemRuntime })
  await cluster.createTopic('orders', { partitions: 2 })
  await cluster.createTopic('prices', { configs: { 'cleanup.policy': 'compact' } })
  await callRegistry('POST', 'subjects/orders-value/versions', { schema: SCHEMA })
  await cluster.saveBaseline()
})
afterEach(() => cluster.reset())
afterAll(async () => {
  await client.close()
  await cluster.stop()
})

it('writes with the schema, reads exact values and bytes, and says what a wait saw', async () => {
  const waiting = cluster.waitForRecords('orders', { filter: 'id > 5' })
  await cluster.produce('orders', [
    { key: 'a', value: { id: 1 } },
    { key: 'a', value: '{"id":9007199254740993}' },
  ])
  expect(await waiting).toMatchObject([{ offset: 1, value: '{"id":9007199254740993}' }])
  const warning = once(process, 'warning')
  expect(await cluster.records('orders', { filter: 'ids > 5' })).toEqual([])
  expect(String(await warning)).toContain('No record has the field ids. Did you mean id?')
  await expect(cluster.produce('orders', [{ value: { id: 2 } }, { value: { id: 'x' } }])).rejects.toThrow(
    /records.1.*written: 0/,
  )
  await expect(cluster.waitForRecords('orders', { count: 3, timeoutMs: 0 })).rejects.toThrow(
    /Found 2.*9007199254740993/,
  )
  await expect(cluster.waitForRecords('order', { timeoutMs: 0 })).rejects.toThrow('Did you mean orders?')
  await expect(cluster.waitUntilAssigned('nobody', { timeoutMs: 0 })).rejects.toThrow('It does not exist')
  await cluster.produce('prices', [{ key: Uint8Array.of(255), value: null }])
  expect(await cluster.records('prices')).toMatchObject([
    { key: 'base64:/w==', value: null, binaryParts: ['key'] },
  ])
})

it('names a misspelled topic in a wait that times out, until the topic exists', async () => {
  const consumer = new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'billing',
    runtime: systemRuntime,
  })
  onTestFinished(() => consumer.close())
  const ask = () => consumer.metadata({ topics: ['invoice', 'unlike-any'], fresh: true })
  await ask()
  expect((await cluster.clients.list()).findings).toEqual([])
  await cluster.createTopic('invoices')
  const typo = 'billing asks for the topic invoice, which does not exist. Did you mean invoices?'
  await expect(cluster.waitUntilAssigned('billing', { timeoutMs: 0 })).rejects.toThrow(typo)
  await expect(cluster.waitForRecords('invoices', { timeoutMs: 0 })).rejects.toThrow(typo)
  await ask()
  expect((await cluster.clients.describe('billing')).events.map(({ text }) => text).toSorted()).toEqual([
    'Metadata: the topic invoice does not exist',
    'Metadata: the topic unlike-any does not exist',
  ])
  await cluster.createTopic('invoice')
  await expect.poll(async () => (await cluster.clients.list()).findings).toEqual([])
})

it('says where the records are that a wait for an empty topic misses', async () => {
  await cluster.createTopic('bills')
  const readError = () => cluster.waitForRecords('bills', { timeoutMs: 0 }).then(() => '', String)
  await cluster.produce('prices', [{ key: 'k', value: 'early' }])
  await startConsumer('prices')
  await expect
    .poll(readError)
    .toContain('The group billing started at the end of prices, after up to 1 record')
  expect(await readError()).toContain(
    'no committed record.\nOther topics with records: prices.\nThe group billing has committed nothing.',
  )
  expect((await cluster.clients.list()).findings).toEqual([])
  await cluster.produce('prices', [{ key: 'k', value: 'late' }])
  await cluster.waitUntilCaughtUp('billing')
  const producer = kafka.producer({ transactionalId: 'aborts' })
  await producer.connect()
  onTestFinished(() => producer.disconnect())
  const transaction = await producer.transaction()
  await transaction.send({ topic: 'bills', messages: [{ value: 'v' }] })
  expect(await readError()).not.toContain('aborted')
  await transaction.abort()
  await expect
    .poll(readError)
    .toMatch(/only aborted records.*committed prices-0 at 2 of 2.*started at the end/s)
})

it.each(['kafkajs', 'shop'])(
  'names a late start after other groups of the client %s have read the topic',
  async (clientId) => {
    const clients = new kafkajs.Kafka({
      clientId,
      brokers: cluster.bootstrap.split(','),
      logLevel: kafkajs.logLevel.NOTHING,
    })
    await cluster.produce('prices', [{ key: 'k', value: 'early' }])
    for (const groupId of ['first', 'second']) {
      await startConsumer('prices', { groupId, fromBeginning: true, clients })
      await cluster.waitUntilCaughtUp(groupId)
    }
    await startConsumer('prices', { clients })
    const readError = () => cluster.waitForRecords('orders', { timeoutMs: 0 }).then(() => '', String)
    await expect.poll(readError).toContain('The group billing started at the end of prices')
    expect(await readError()).not.toMatch(/(first|second) started/)
  },
)

it('does not take a lookup of the end for a start there', async () => {
  await startConsumer('prices')
  await cluster.produce('prices', [{ key: 'k', value: 'v' }])
  await cluster.waitUntilCaughtUp('billing')
  const admin = kafka.admin()
  onTestFinished(() => admin.disconnect())
  await admin.fetchTopicOffsets('prices')
  await cluster.produce('prices', [{ key: 'k', value: 'w' }])
  await cluster.waitUntilCaughtUp('billing')
  await expect(cluster.waitForRecords('orders', { timeoutMs: 0 })).rejects.toThrow(/at 2 of 2\.$/)
})

it('loses no record of a consumer that stays connected through resets', async () => {
  const values = await startConsumer('prices')
  for (const value of ['a', 'b', 'c']) {
    await cluster.produce('prices', [{ key: 'k', value }])
    await cluster.waitUntilCaughtUp('billing')
    expect(values.splice(0)).toEqual([value])
    if (value === 'c') {
      await cluster.createTopic('copies')
      await cluster.produce('copies', [{ key: 'k', value }])
      const report = await cluster.audit({ from: ['prices'], to: ['copies'] })
      expect(report).toMatchObject({ verdict: 'accounted-for', summary: '1 once.' })
    }
    expect(await cluster.reset()).toEqual({ emptiedTopics: ['prices'], keptGroups: ['billing'] })
    expect(await readValues('prices')).toEqual([])
  }
})

it('audits a topic from offset 0 if the test has created it again after a reset emptied it', async () => {
  const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 100 })
  onTestFinished(() => consumer.disconnect())
  await consumer.subscribe({ topic: 'prices' })
  await consumer.run({ eachMessage: async () => {} })
  await cluster.waitUntilAssigned('billing')
  await cluster.produce('prices', [{ key: 'old', value: 'x' }])
  await cluster.waitUntilCaughtUp('billing')
  expect((await cluster.reset()).emptiedTopics).toEqual(['prices'])
  await consumer.disconnect()
  await client.admin.deleteTopics(['prices'])
  for (const topic of ['prices', 'copies']) await cluster.createTopic(topic, { partitions: 1 })
  await cluster.produce(
    'prices',
    ['lost', 'k'].map((key) => ({ key, value: 'x' })),
  )
  await cluster.produce('copies', [{ key: 'k', value: 'x' }])
  await client.admin.deleteRecords('prices', [{ partition: 0, offset: 1 }])
  expect((await cluster.audit({ from: ['prices'], to: ['copies'] })).summary).toContain('1 removed')
})

it('knows the topics of an application that has ended, until its group is deleted', async () => {
  const runApplication = async (topics: string[]) => {
    const consumer = kafka.consumer({ groupId: 'ended', maxWaitTimeInMs: 100 })
    onTestFinished(() => consumer.disconnect())
    await consumer.subscribe({ topics })
    await consumer.run({ eachMessage: async () => {} })
    await cluster.waitUntilAssigned('ended')
    await cluster.produce('orders', [{ value: { id: 1 } }])
    await cluster.waitUntilCaughtUp('ended')
    await consumer.disconnect()
    await cluster.produce('prices', [{ key: 'k', value: 'unread' }])
    await cluster.waitUntilCaughtUp('ended', { timeoutMs: 0 })
  }
  await expect(runApplication(['orders', 'prices'])).rejects.toThrow('reads prices: a member that has left')
  await cluster.reset()
  await runApplication(['orders'])
})

it('does not take the fetch of another group with the same client id for a position', async () => {
  await startConsumer('prices')
  const consumer = kafka.consumer({ groupId: 'audit', maxWaitTimeInMs: 100 })
  onTestFinished(() => consumer.disconnect())
  consumer.on(consumer.events.GROUP_JOIN, () => consumer.pause([{ topic: 'prices' }]))
  await consumer.subscribe({ topic: 'prices' })
  await consumer.run({ eachMessage: async () => {} })
  // Until the other consumer has fetched again, the wait gives another reason.
  const readReason = () => cluster.waitUntilAssigned('audit', { timeoutMs: 0 }).then(() => 'ended', String)
  let reason = await readReason()
  while (reason.includes('does not fetch')) reason = await readReason()
  expect(reason).toContain('prices-0 is fetched by 1 of the 2 consumers with the client id kafkajs')
  consumer.resume([{ topic: 'prices' }])
  await cluster.waitUntilAssigned('audit')
})

it('does not take a fetch from before a rebalance for a position', async () => {
  const join = async () => {
    const consumer = kafka.consumer({ groupId: 'audit', maxWaitTimeInMs: 100, heartbeatInterval: 100 })
    onTestFinished(() => consumer.disconnect())
    consumer.on(consumer.events.GROUP_JOIN, () => consumer.pause([{ topic: 'prices' }]))
    await consumer.subscribe({ topic: 'prices' })
    await consumer.run({ eachMessage: async () => {} })
    return consumer
  }
  const first = await join()
  first.resume([{ topic: 'prices' }])
  await cluster.waitUntilAssigned('audit')
  const rejoined = new Promise((resolve) => first.on(first.events.GROUP_JOIN, resolve))
  const [second] = await Promise.all([join(), rejoined])
  await expect(cluster.waitUntilAssigned('audit', { timeoutMs: 0 })).rejects.toThrow(
    'kafkajs does not fetch prices-0',
  )
  for (const consumer of [first, second]) consumer.resume([{ topic: 'prices' }])
  await cluster.waitUntilAssigned('audit', { members: 2 })
})

it('keeps the id that a serializer has cached, also while no client is connected', async () => {
  const { id } = fieldsOf(await callRegistry('POST', 'subjects/a-value/versions', { schema: '"int"' }))
  await cluster.reset()
  await callRegistry('POST', 'subjects/b-value/versions', { schema: '"double"' })
  expect(await callRegistry('GET', `schemas/ids/${Number(id)}`)).toMatchObject({ schema: '"int"' })
  expect(await callRegistry('GET', 'subjects')).toEqual(['b-value', 'orders-value'])
  expect(await callRegistry('POST', 'subjects/a-value/versions', { schema: '"int"' })).toMatchObject({ id })
})

it('starts versions again, and resolves the references of a cached id as before', async () => {
  const part = (type: string) => `{"type":"record","name":"Part","fields":[{"name":"n","type":"${type}"}]}`
  const whole = {
    schema: '{"type":"record","name":"Whole","fields":[{"name":"part","type":"Part"}]}',
    references: [{ name: 'Part', subject: 'part', version: 1 }],
  }
  const ids: unknown[] = []
  for (const type of ['int', 'string']) {
    await callRegistry('POST', 'subjects/part/versions', { schema: part(type) })
    ids.push(fieldsOf(await callRegistry('POST', 'subjects/whole-value/versions', whole))['id'])
    expect(await callRegistry('GET', 'subjects/part/versions?deleted=true')).toEqual([1])
    await cluster.reset()
    expect(await callRegistry('GET', 'subjects?deleted=true')).toEqual(['orders-value'])
  }
  const parts = []
  for (const id of ids) {
    const { subject, version } = fieldsOf(
      [fieldsOf(await callRegistry('GET', `schemas/ids/${Number(id)}`))['references']].flat()[0],
    )
    parts.push(
      await callRegistry('GET', `subjects/${String(subject)}/versions/${Number(version)}?deleted=true`),
    )
  }
  expect(parts).toMatchObject([{ schema: part('int') }, { schema: part('string') }])
})

it('gives a topic that comes back its id and a higher leader epoch, but not one that a test deletes', async () => {
  const identify = async (name: string) => {
    const topic = (await client.metadata({ fresh: true })).topics.get(name)
    return { id: topic?.topicId, epoch: Number(topic?.partitions[0]?.leaderEpoch) }
  }
  await cluster.createTopic('own')
  await cluster.produce('prices', [{ key: 'k', value: 'old' }])
  const [prices, own] = [await identify('prices'), await identify('own')]
  await cluster.reset()
  await cluster.createTopic('own')
  expect(await identify('prices')).toEqual({ id: prices.id, epoch: prices.epoch + 1 })
  expect(await identify('own')).toEqual({ id: own.id, epoch: own.epoch + 1 })
  await cluster.produce('prices', [{ key: 'k', value: 'new' }])
  expect(await cluster.records('prices')).toMatchObject([{ offset: 0, value: 'new' }])
  await client.admin.deleteTopics(['own'])
  await cluster.createTopic('own')
  expect((await identify('own')).id).not.toBe(own.id)
})

it('brings back the records of a baseline that keeps them', async () => {
  onTestFinished(async () => {
    await cluster.saveBaseline()
    await cluster.reset()
  })
  await cluster.produce('orders', [
    {
      key: 'a',
      value: { id: 1 },
      partition: 1,
      headers: { origin: 'shop' },
      timestampMs: Date.now() - 5_000,
    },
    { key: 'b', value: null, partition: 0 },
  ])
  const saved = await cluster.records('orders')
  await cluster.saveBaseline({ records: true })
  for (const change of [
    () => cluster.produce('orders', [{ value: { id: 2 } }]),
    async () => {},
    () => client.admin.deleteRecords('orders', [{ partition: 1, offset: -1 }]),
    () => client.admin.deleteTopics(['orders']),
  ]) {
    await change()
    await cluster.reset()
    expect(await cluster.records('orders')).toEqual(saved)
  }
})

it('counts an open transaction as lag, and its marker not', async () => {
  await cluster.createTopic('bills')
  const producer = kafka.producer({ transactionalId: 't' })
  await producer.connect()
  onTestFinished(() => producer.disconnect())
  const transaction = await producer.transaction()
  await transaction.send({ topic: 'bills', messages: [{ key: 'k', value: 'v' }] })
  const commit = (offset: number) =>
    client.admin.alterGroupOffsets('g', [{ topic: 'bills', partition: 0, offset }])
  await commit(0)
  await expect(cluster.waitUntilCaughtUp('g', { timeoutMs: 0 })).rejects.toThrow(
    'bills-0 has an open transaction',
  )
  await transaction.commit()
  await cluster.waitForRecords('bills')
  await expect(cluster.waitUntilCaughtUp('g', { timeoutMs: 0 })).rejects.toThrow(
    'ends at offset 2, and the group has committed 0',
  )
  await commit(1)
  await cluster.waitUntilCaughtUp('g')
})

it('aborts an open transaction, which would hide the later records of an emptied topic', async () => {
  await startConsumer('prices')
  const producer = kafka.producer({ transactionalId: 'forgotten' })
  await producer.connect()
  onTestFinished(() => producer.disconnect())
  await (await producer.transaction()).send({ topic: 'prices', messages: [{ key: 'k', value: 'old' }] })
  await cluster.reset()
  expect((await client.admin.listTransactions()).transactions.map(({ state }) => state)).not.toContain(
    'Ongoing',
  )
  await cluster.produce('prices', [{ key: 'k', value: 'new' }])
  expect(await cluster.waitForRecords('prices')).toMatchObject([{ value: 'new' }])
})

it('compacts and applies retention at once, or says why not', async () => {
  await cluster.produce(
    'prices',
    ['a1', 'b1', 'a2'].map((value) => ({ key: value.charAt(0), value })),
  )
  await cluster.compact('prices')
  expect(await readValues('prices')).toEqual(['b1', 'a2'])
  await expect(cluster.compact('orders')).rejects.toThrow('cleanup.policy')
  await cluster.createTopic('clicks')
  for (const timestampMs of [1, Date.now()]) {
    await cluster.produce('clicks', [{ value: timestampMs === 1 ? 'old' : 'new', timestampMs }])
    await cluster.applyRetention('clicks')
  }
  expect(await readValues('clicks')).toEqual(['new'])
})

it('undoes any sequence of changes, as kafkajs and the registry see it', async () => {
  const { admin } = client
  const observe = async () => {
    const other = kafka.admin()
    const topics = (await other.listTopics()).filter((name) => !name.startsWith('_')).toSorted()
    const state: unknown[] = [
      topics,
      await other.listGroups(),
      await admin.listQuotas(),
      await admin.listScramUsers(),
      await cluster.faults.list(),
    ]
    for (const name of topics)
      state.push(
        new Set(await other.fetchTopicOffsets(name)),
        await other.describeConfigs({ resources: [{ type: 2, name }], includeSynonyms: false }),
      )
    await other.disconnect()
    return [
      ...state,
      await admin.describeConfigs([{ type: 'group', name: 'g' }]),
      await callRegistry('GET', 'schemas'),
      await callRegistry('GET', 'config'),
    ]
  }
  const set = (name: string, value: string) => [{ name, value, operation: 'set' as const }]
  const steps = [
    () => cluster.createTopic('extra'),
    () => cluster.produce('prices', [{ key: 'k', value: 'v' }]),
    () => admin.createPartitions('prices', 3),
    () => admin.alterConfigs({ type: 'topic', name: 'orders' }, set('retention.ms', '5')),
    () => admin.deleteTopics(['orders']),
    () => admin.alterConfigs({ type: 'broker', name: '' }, set('message.max.bytes', '5000')),
    () => admin.alterConfigs({ type: 'broker', name: '' }, set('min.insync.replicas', '2')),
    () => admin.alterConfigs({ type: 'group', name: 'g' }, set('share.auto.offset.reset', 'earliest')),
    () => admin.alterGroupOffsets('g', [{ topic: 'prices', partition: 0, offset: 0 }]),
    () =>
      admin.alterQuota({
        entity: [{ entityType: 'user', entityName: 'u' }],
        key: 'producer_byte_rate',
        value: 9,
      }),
    () => admin.setScramPassword({ user: 'u', mechanism: 'SCRAM-SHA-256', password: 'p' }),
    () => callRegistry('DELETE', 'subjects/orders-value'),
    () => callRegistry('PUT', 'config', { compatibility: 'NONE' }),
    () => callRegistry('POST', 'subjects/orders-value/versions', { schema: '"string"' }),
    () => cluster.faults.add({ match: { api: 'Metadata' }, effect: 'disconnect' }),
    () => cluster.supervisor.act(2, 'stop'),
  ]
  const before = await observe()
  for (const chosen of [steps, ...(await fc.sample(fc.subarray(steps), { seed: pickSeed(), numRuns: 4 }))]) {
    for (const step of chosen) await step()
    await cluster.reset()
    expect(await observe()).toEqual(before)
  }
})

it('resets the cluster-wide min.insync.replicas of a cluster without files to its start option', async () => {
  const plain = await startCluster({ brokers: 1, ephemeral: true, configs: { 'min.insync.replicas': 3 } })
  onTestFinished(() => plain.stop())
  const client = new KafkaClient({
    bootstrapServers: [plain.bootstrap],
    clientId: 'loupe-test',
    runtime: systemRuntime,
  })
  onTestFinished(() => client.close())
  const allBrokers = { type: 'broker', name: '' } as const
  const readValues = async () =>
    (await client.admin.describeConfigs([allBrokers]))[0]?.configs.map(({ value }) => value)
  await client.admin.alterConfigs(allBrokers, [{ name: 'min.insync.replicas', value: '2', operation: 'set' }])
  await expect.poll(readValues).toEqual(['2'])
  await plain.reset()
  await expect.poll(readValues).toEqual(['3'])
})

it('keeps the data in a folder, which a reset refuses to delete', async () => {
  await cluster.produce('orders', [{ value: { id: 7 } }])
  expect(await cluster.keepData(path.join(folder, 'kept'))).toMatch(
    /^loupe app --data-dir .*kept.* --brokers 2/,
  )
  const copy = await startCluster({
    brokers: 2,
    dataDir: path.join(folder, 'kept', 'cluster'),
    schemaRegistry: true,
  })
  onTestFinished(() => copy.stop())
  await expect(copy.reset()).rejects.toThrow('ephemeral')
  expect(await copy.waitForRecords('orders')).toMatchObject([{ value: '{"id":7}' }])
})

it('starts the queries of the files again, without their state, on a secured cluster', async () => {
  const apply = path.join(folder, 'queries.yaml')
  fs.writeFileSync(
    apply,
    `apiVersion: loupe/v1
kind: StreamingSql
metadata: { name: totals }
spec:
  sql: |
    CREATE STREAM clicks (k STRING KEY, n INT) WITH (KAFKA_TOPIC='clicks', VALUE_FORMAT='JSON', PARTITIONS=1);
    CREATE TABLE totals AS SELECT k, SUM(n) AS total FROM clicks GROUP BY k;
`,
  )
  const other = await startCluster({ brokers: 1, apply, security: 'sasl_plaintext' })
  onTestFinished(() => other.stop())
  for (const n of [1, 2]) {
    await other.produce('clicks', [{ key: 'a', value: { n } }])
    expect(await other.waitForRecords('TOTALS')).toMatchObject([{ offset: 0, value: `{"TOTAL":${n}}` }])
    await other.reset()
  }
  await expect(other.saveBaseline()).resolves.toBeUndefined()
})

it('refuses a baseline with a connector or a stream that a reset would lose', async () => {
  const other = await startCluster({ brokers: 1, connect: { allowedFolders: [folder] }, ksql: true })
  onTestFinished(() => other.stop())
  const post = (url: string, body: object) =>
    fetch(url, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
  await post(`${other.ksql}/ksql`, {
    ksql: "CREATE STREAM clicks (n INT) WITH (KAFKA_TOPIC='clicks', VALUE_FORMAT='JSON', PARTITIONS=1);",
  })
  await post(`${other.connect}/connectors`, {
    name: 'print',
    config: { 'connector.class': 'FileStreamSink', topics: 'clicks', file: path.join(folder, 'clicks.txt') },
  })
  const warned = once(process, 'warning')
  await other.saveBaseline()
  expect(String(await warned)).toContain('does not keep the connector print, the stream CLICKS:')
  await other.reset()
  await expect(other.saveBaseline()).resolves.toBeUndefined()
})
