/** Send back searches again before and after it writes. The truth is a full read of the topics. */
import { crc32 } from 'node:zlib'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import type { NewerRecordChoices } from '#contract/kafka/recovery'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
})

const toRow = (id: number, state: string) => ({
  key: Buffer.from(`{"id":${id}}`),
  value: Buffer.from(`{"id":${id},"state":"${state}","__op":"u"}`),
})

/** The letter at offset N is the row N of the topic `name`. */
async function createLetters(name: string, { count, target }: { count: number; target: string }) {
  await Promise.all([...new Set([name, target, `${name}.dlq`])].map((topic) => app.createTopic(topic)))
  const rows = Array.from({ length: count }, (_, id) => toRow(id, 'failed'))
  await app.produce(name, rows)
  const headersOf = (offset: number) =>
    Object.entries({ topic: name, partition: 0, offset }).map(([key, value]) => ({
      key: `__connect.errors.${key}`,
      value: Buffer.from(String(value)),
    }))
  await app.produce(
    `${name}.dlq`,
    rows.map((row, offset) => ({ ...row, headers: headersOf(offset) })),
  )
  const { recovery } = app.services
  const address = { connectionId: app.connectionId, topic: `${name}.dlq`, headerNames: null }
  const topicId = (await recovery.deadLetters(address, CALL_CONTEXT)).letters[0]?.topicId ?? null
  const records = rows.map((_, offset) => ({ partition: 0, offset, targetTopic: target }))
  return {
    records,
    plan: () => recovery.planSendBack({ ...address, topicId, records, isForSending: true }, CALL_CONTEXT),
    send: (id: string | undefined, outdated: NewerRecordChoices['outdated'], chosen = records) =>
      recovery.sendBack(
        {
          ...address,
          topicId,
          records: chosen,
          keepsTimestamps: false,
          plan: { id: id ?? '', outdated, followed: 'stop' },
        },
        CALL_CONTEXT,
      ),
  }
}

it('sends a letter once for two windows, and shows the second one a new plan', async () => {
  const { plan, send, records } = await createLetters('twice', { count: 2, target: 'twice.retry' })
  const [first, second] = [await plan(), await plan()]
  const [sending, overlapping] = await Promise.all([
    send(first.id, 'stop', records.slice(1)),
    send(second.id, 'stop'),
  ])
  expect([sending.sentCount, overlapping.sentCount]).toEqual([1, 0])
  expect(await send(second.id, 'stop')).toMatchObject({
    sentCount: 0,
    planChange: expect.stringContaining('has sent back 1 letter'),
  })
  expect([second.sentBefore, (await plan()).sentBefore]).toEqual([[], [{ partition: 0, offset: 1 }]])
})

it.each(listSeeds(4))('never writes a letter over a row that has changed, with seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const name = `rows-${seed}`
  const target = seed % 2 === 0 ? name : `${name}.retry`
  const { records, plan, send } = await createLetters(name, { count: 12, target })
  const changedIds = new Set<number>()
  const changeRow = async () => {
    const id = random.below(16)
    changedIds.add(id)
    const row = toRow(id, 'corrected')
    // Another producer can write the same key with other white space, or delete the row.
    const key = random.below(2) === 0 ? row.key : Buffer.from(`{ "id": ${id} }`)
    await app.produce(random.below(2) === 0 ? name : target, [
      { key, value: random.below(4) ? row.value : null },
    ])
  }
  await changeRow()
  const { id, outdated, search } = await plan()
  expect(search?.topics.toSorted()).toEqual([...new Set([name, target])])
  const waiting = records.filter(({ offset }) => outdated.every((letter) => letter.offset !== offset))
  const expectedIds: number[] = []
  for (let start = 0; start < waiting.length; start += 4) {
    await changeRow()
    await changeRow()
    const batch = waiting.slice(start, start + 4).map(({ offset }) => offset)
    expectedIds.push(...batch.filter((offset) => !changedIds.has(offset)))
    const result = await send(id, 'skip', waiting.slice(start, start + 4))
    expect(new Set(result.skipped.map(({ offset }) => offset))).toEqual(
      new Set(batch.filter((offset) => changedIds.has(offset))),
    )
    expect(result.caveats.filter(({ effect }) => effect !== 'advice')).toEqual([])
  }
  const firstOffset = target === name ? records.length : 0
  const { rows } = await app.run(
    `SELECT id FROM "${target}" WHERE state = 'failed' AND _offset >= ${firstOffset} ORDER BY _offset`,
  )
  expect(rows.map(Number)).toEqual(expectedIds)
})

it('writes nothing if the plan has changed, even for a letter of a later call', async () => {
  const { records, plan, send } = await createLetters('stopped', { count: 2, target: 'stopped' })
  const first = await plan()
  await app.produce('stopped', [toRow(1, 'corrected')])
  expect(await send(first.id, 'stop', records.slice(0, 1))).toMatchObject({
    sentCount: 0,
    planChange: expect.stringContaining('stopped 0:2 for the letter 0:1'),
  })
  expect((await send('forgotten', 'stop')).planChange).toBe('The plan has expired.')
  const second = await plan()
  expect(second.outdated).toMatchObject([{ offset: 1 }])
  expect(await send(second.id, 'stop')).toMatchObject({
    sentCount: 1,
    planChange: null,
    skipped: [{ offset: 1 }],
  })
})

it('reports a record that arrives between its last search and the end of its write', async () => {
  const { plan, send } = await createLetters('raced', { count: 1, target: 'raced' })
  const { id } = await plan()
  // The service creates its producer after the search. This one lets another write go first.
  vi.spyOn(KafkaClient.prototype, 'producer').mockImplementationOnce(function (this: KafkaClient, options) {
    const race = app.produce('raced', [toRow(0, 'corrected')])
    const created = this.producer(options)
    const sendNow = created.send.bind(created)
    return Object.assign(created, {
      send: (...args: Parameters<typeof sendNow>) => race.then(() => sendNow(...args)),
    })
  })
  expect(await send(id, 'stop')).toMatchObject({
    sentCount: 1,
    caveats: [{ code: 'risk', message: expect.stringContaining('raced 0:1 for the letter 0:0') }],
  })
})

const text = (value: string) => Buffer.from(value)
const toHeaders = (headers: Record<string, string | number>) =>
  Object.entries(headers).map(([key, value]) => ({ key, value: text(String(value)) }))

/** Sends the letters without a plan, as a caller that has shown none. */
async function sendLetters(
  target: string,
  letters: Parameters<SqlFixture['produce']>[1],
  options: Partial<Parameters<SqlFixture['services']['recovery']['sendBack']>[0]> = {},
) {
  const topic = `${target}.dlq${(letterTopicCount += 1)}`
  await app.createTopic(topic)
  await app.produce(topic, letters)
  const { recovery } = app.services
  const address = { connectionId: app.connectionId, topic, headerNames: null }
  const topicId = (await recovery.deadLetters(address, CALL_CONTEXT)).letters[0]?.topicId ?? null
  const records = letters.map((_, offset) => ({ partition: 0, offset, targetTopic: target }))
  return recovery.sendBack({ ...address, topicId, records, keepsTimestamps: true, ...options }, CALL_CONTEXT)
}
let letterTopicCount = 0

async function createTarget(topic: string, partitionCount: number, configs = {}) {
  const change = { type: 'createTopic', topic, partitionCount, replicationFactor: 1, configs } as const
  await app.services.changes.apply({ connectionId: app.connectionId, changes: [{ change }] }, CALL_CONTEXT)
}

const KEYS = Array.from({ length: 60 }, (_, index) => text(`o-${index}`))
const VALUE = text('{"n":1}')

it.each([
  ['no partition', () => ({})],
  ['the partition of a smaller topic', (key: Buffer) => ({ 'original.partition': crc32(key) % 4 })],
])("puts a key where the target's producers do, if its letter names %s", async (name, toPlace) => {
  const topic = name.replaceAll(' ', '-')
  await createTarget(topic, 6)
  await app.produce(
    topic,
    KEYS.map((key) => ({ key, value: VALUE, partition: crc32(key) % 6 })),
  )
  const letters = KEYS.map((key) => ({
    key,
    value: VALUE,
    headers: toHeaders({ 'original.topic': topic, ...toPlace(key) }),
  }))
  expect(await sendLetters(topic, letters)).toMatchObject({ sentCount: KEYS.length })
  const { rows } = await app.run(`SELECT count(DISTINCT (_key, _partition)) FROM "${topic}"`)
  expect(rows.map(Number)).toEqual([KEYS.length])
})

it('refuses a new key for an unknown partitioner, unless the letter names its partition', async () => {
  await createTarget('by-hand', 6)
  await app.produce(
    'by-hand',
    KEYS.map((key, index) => ({ key, value: VALUE, partition: index % 6 })),
  )
  const toLetter = (headers = {}) => ({
    key: text('new'),
    value: VALUE,
    headers: toHeaders({ 'original.topic': 'by-hand', ...headers }),
  })
  await expect(sendLetters('by-hand', [toLetter()])).rejects.toMatchObject({ code: 'refused' })
  await sendLetters('by-hand', [toLetter({ 'original.partition': 5 })])
  expect((await app.run(`SELECT _partition FROM "by-hand" WHERE _key = 'new'`)).rows.map(Number)).toEqual([5])
})

it('holds an outdated or unchecked state, and sends a tombstone to every partition of its key', async () => {
  await createTarget('prices', 3, { 'cleanup.policy': 'compact' })
  await app.produce(
    'prices',
    [0, 2].map((partition) => ({ key: text('lamp'), value: VALUE, partition })),
  )
  const headers = toHeaders({ 'original.topic': 'prices', 'original.partition': 0, 'original.offset': 7 })
  const [tombstone, vanished] = [
    { key: text('lamp'), value: null, headers },
    { key: text('desk'), value: VALUE, headers },
  ]
  expect(await sendLetters('prices', [tombstone, vanished])).toMatchObject({
    sentCount: 0,
    skipped: [{ offset: 0 }, { offset: 1 }],
  })
  expect(await sendLetters('prices', [tombstone, vanished], { allow: ['outdated'] })).toMatchObject({
    sentCount: 1,
    skipped: [{ offset: 1 }],
  })
  const { rows } = await app.run('SELECT _partition FROM prices WHERE _offset = 1 ORDER BY 1')
  expect(rows.map(Number)).toEqual([0, 2])
})

it('gives the current time only to a letter that retention would delete', async () => {
  await createTarget('short', 1, { 'retention.ms': '3600000' })
  const letters = [7_200_000, 600_000].map((ageMs) => ({
    key: null,
    value: VALUE,
    headers: toHeaders({ 'original.topic': 'short', 'original.timestamp': Date.now() - ageMs }),
  }))
  await sendLetters('short', letters)
  const { rows } = await app.run(
    `SELECT round((${Date.now()} - epoch_ms(_timestamp)) / 600000) FROM short ORDER BY _offset`,
  )
  expect(rows.map((row) => Math.abs(Number(row)))).toEqual([0, 1])
})

it('refuses an edited or foreign value that does not fit, and keeps the bytes of its own letter', async () => {
  await createTarget('typed', 1)
  await app.produce(
    'typed',
    KEYS.map(() => ({ key: null, value: VALUE })),
  )
  const toLetters = (topic: string) => [
    { key: null, value: text('{broken'), headers: toHeaders({ 'original.topic': topic }) },
  ]
  const sendEdited = (edited: string) =>
    sendLetters('typed', toLetters('typed'), { editedValue: { type: 'text', text: edited } })
  await expect(sendEdited('{"n":')).rejects.toMatchObject({ choices: [{ value: 'unreadable' }] })
  await expect(sendEdited('{"n":"••••"}')).rejects.toMatchObject({ choices: [{ value: 'placeholders' }] })
  await expect(sendLetters('typed', toLetters('other'))).rejects.toMatchObject({ code: 'refused' })
  expect(await sendEdited('{"n":2}')).toMatchObject({ sentCount: 1 })
  expect(await sendLetters('typed', toLetters('typed'))).toMatchObject({ sentCount: 1 })
})

it('gives an edited text the schema of its target', async () => {
  await createTarget('avro', 1)
  const schema = JSON.stringify({ type: 'record', name: 'Count', fields: [{ name: 'n', type: 'int' }] })
  await fetch(`${cluster.schemaRegistry}/subjects/avro-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ schema }),
  })
  const letters = [{ key: null, value: text('{"n":"x"}'), headers: toHeaders({ 'original.topic': 'avro' }) }]
  const sendEdited = (edited: string) =>
    sendLetters('avro', letters, { editedValue: { type: 'text', text: edited } })
  expect(await sendEdited('{"n":"y"}')).toMatchObject({ sentCount: 0, failures: [{ offset: 0 }] })
  expect(await sendEdited('{"n":2}')).toMatchObject({ sentCount: 1 })
  expect((await app.run('SELECT n FROM avro')).rows.map(Number)).toEqual([2])
})
