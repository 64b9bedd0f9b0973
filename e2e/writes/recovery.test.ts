/** Dead letters, stuck groups and topic statistics, with the app's services and a real cluster. */

import { randomBytes } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { type ProducerRecord, readRecord } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import {
  DEAD_LETTER_PAGE_RECORDS,
  type DeadLetterHeaders,
  isMarked,
  MAX_SEND_BACK_RECORDS,
} from '#contract/kafka/recovery'
import { toResetInput } from '#logic/changes/single-change'
import { buildLatestValuesSql, buildStatisticsSql, TopicStatistics } from '#logic/sql/topic-statistics'
import { addTopic } from '../../electron/testing/changes-fixture.ts'
import { committedOffsets } from '../../electron/testing/offsets-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
})

const bytes = (text: string) => Buffer.from(text)
const toHeaders = (values: Record<string, string | Buffer | null>) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? bytes(value) : value,
  }))

async function read(topic: string, partition: number, offset: number) {
  const found = await readRecord(
    app.client,
    { topic, topicId: null, partition, offset },
    { runtime: systemRuntime },
  )
  const record = found?.record
  return (
    record && {
      key: record.key(),
      value: record.value(),
      headers: record.headers(),
      timestampMs: record.timestampMs,
    }
  )
}

async function list(topic: string, headerNames: DeadLetterHeaders | null = null) {
  const input = { connectionId: app.connectionId, topic, headerNames }
  const { letters, caveats } = await app.services.recovery.deadLetters(input, CALL_CONTEXT)
  expect(caveats).toEqual([])
  return letters.toSorted((left, right) => left.offset - right.offset)
}

async function sendAll(
  topic: string,
  overrides: Partial<Parameters<typeof app.services.recovery.sendBack>[0]> = {},
) {
  const headerNames = overrides.headerNames ?? null
  const letters = await list(topic, headerNames)
  const records = letters.map(({ partition, offset, originalTopic }) => ({
    partition,
    offset,
    targetTopic: originalTopic ?? '',
  }))
  const input = {
    connectionId: app.connectionId,
    topic,
    topicId: letters[0]?.topicId ?? null,
    headerNames,
    records,
  }
  return app.services.recovery.sendBack({ ...input, keepsTimestamps: true, ...overrides }, CALL_CONTEXT)
}

describe('dead letters', () => {
  it('recognises Quarkus, and reads the record that the dead letter of a share group only names', async () => {
    await Promise.all([app.createTopic('jobs'), app.createTopic('dlq.jobs')])
    const job = {
      key: bytes('k'),
      value: bytes('v'),
      headers: toHeaders({ own: '1' }),
      timestampMs: 1_700_000_000_000,
    }
    await app.produce('jobs', [job])
    await app.produce('dlq.jobs', [
      ...['0', '99'].map((offset) => ({
        headers: toHeaders({
          '__dlq.errors.topic': 'jobs',
          '__dlq.errors.partition': '0',
          '__dlq.errors.offset': offset,
          '__dlq.errors.message': 'Rejected',
        }),
      })),
      {
        ...job,
        headers: toHeaders({
          own: '1',
          'dead-letter-topic': 'jobs',
          'dead-letter-offset': '0',
          'dead-letter-exception-class-name': 'Npe',
        }),
      },
    ])
    expect((await list('dlq.jobs')).map(({ cause }) => cause)).toEqual(['Rejected', 'Rejected', 'Npe'])
    expect(await sendAll('dlq.jobs')).toMatchObject({
      sentCount: 2,
      failures: [{ offset: 1, message: expect.stringContaining('no copy of jobs-0@99') }],
    })
    expect([await read('jobs', 0, 1), await read('jobs', 0, 2)]).toEqual([job, job])
  })

  it('restores the headers that the copy of a share group lacks, but only from the same record', async () => {
    await Promise.all([app.createTopic('tasks'), app.createTopic('dlq.tasks')])
    const task = {
      key: bytes('k'),
      value: bytes('v'),
      headers: toHeaders({ own: '1' }),
      timestampMs: 1_700_000_000_000,
    }
    await app.produce('tasks', [task, { ...task, value: bytes('other') }])
    await app.produce(
      'dlq.tasks',
      ['0', '1', '99'].map((offset) => ({
        ...task,
        headers: toHeaders({
          '__dlq.errors.topic': 'tasks',
          '__dlq.errors.partition': '0',
          '__dlq.errors.offset': offset,
        }),
      })),
    )
    expect(await sendAll('dlq.tasks')).toMatchObject({ sentCount: 3 })
    const copy = { ...task, headers: [] }
    expect(await Promise.all([2, 3, 4].map((offset) => read('tasks', 0, offset)))).toEqual([task, copy, copy])
  })

  it('does not send back a record that is newer than the dead letter that names it', async () => {
    await Promise.all([app.createTopic('renewed'), app.createTopic('dlq.renewed')])
    await app.produce('renewed', [{ value: bytes('v'), timestampMs: 1_700_000_060_000 }])
    const headers = toHeaders({
      '__dlq.errors.topic': 'renewed',
      '__dlq.errors.partition': '0',
      '__dlq.errors.offset': '0',
    })
    await app.produce('dlq.renewed', [{ headers, timestampMs: 1_700_000_000_000 }])
    expect(await sendAll('dlq.renewed')).toMatchObject({
      sentCount: 0,
      failures: [{ message: expect.stringContaining('created again') }],
    })
  })

  it('recognises each framework, and sends the bytes back to the original partition while masking is on', async () => {
    await Promise.all([app.createTopic('a', 4), app.createTopic('a.dlq')])
    const ownHeaders = toHeaders({
      bom: '\ufeffx',
      binary: Buffer.from([0, 255]),
      none: null,
      'error.class': 'own',
    })
    const originals = [bytes('{"email":"ann@example.com"}'), Buffer.from([0, 0, 0, 0, 9, 200]), null].map(
      (value, index) => ({
        key: index === 0 ? Buffer.alloc(0) : Buffer.from([index, 254]),
        value,
        headers: ownHeaders,
        timestampMs: 1_700_000_000_000 + index,
      }),
    )
    const added = [
      {
        '__connect.errors.topic': 'a',
        '__connect.errors.partition': '1',
        '__connect.errors.exception.class.name': 'Data',
        '__connect.errors.exception.message': 'No account 4711',
        '__connect.errors.stage': 'VALUE_CONVERTER',
      },
      {
        '__streams.errors.topic': 'a',
        '__streams.errors.partition': '2',
        '__streams.errors.exception': 'Serde',
      },
      {
        'kafka_dlt-original-topic': 'a',
        'kafka_dlt-original-partition': Buffer.from([0, 0, 0, 3]),
        'kafka_dlt-exception-fqcn': 'Listener',
        'kafka_dlt-exception-cause-fqcn': 'Npe',
      },
    ]
    await app.produce(
      'a.dlq',
      originals.map((record, index) => ({
        ...record,
        headers: [...ownHeaders, ...toHeaders(added[index] ?? {})],
      })),
    )
    expect((await list('a.dlq')).map(({ cause }) => cause)).toEqual(['Data', 'Serde', 'Npe'])
    await app.services.settings.update({ isMasking: true }, CALL_CONTEXT)
    onTestFinished(async () => {
      await app.services.settings.update({ isMasking: false }, CALL_CONTEXT)
    })
    const letters = await list('a.dlq')
    expect(letters.map(({ sent }) => sent)).toEqual([null, null, null])
    expect(letters.map(({ message }) => message)).toEqual(['••••', null, null])
    expect(JSON.stringify(letters)).not.toContain('ann@example.com')
    const edit = {
      records: [{ partition: 0, offset: 0, targetTopic: 'a' }],
      editedValue: { type: 'text', text: '••••' } as const,
    }
    await expect(sendAll('a.dlq', edit)).rejects.toThrow('Turn masking off')

    expect(await sendAll('a.dlq')).toMatchObject({ sentCount: 3, failures: [], storageProblem: null })
    expect(await Promise.all([1, 2, 3].map((partition) => read('a', partition, 0)))).toEqual(originals)
    expect((await list('a.dlq')).map(({ sent }) => sent?.topic)).toEqual(['a', 'a', 'a'])
  })

  it('uses the header names of the user, sends an edited value, and lists what was not sent', async () => {
    await Promise.all([app.createTopic('b'), app.createTopic('b.dlq')])
    const headerNames = { topic: 'from', cause: 'why', message: '' }
    await app.produce('b.dlq', [
      { key: bytes('k'), value: bytes('{"a":'), headers: toHeaders({ from: 'b', why: 'Cut', trace: '1' }) },
    ])
    expect(await list('b.dlq')).toMatchObject([{ cause: null, originalTopic: null }])
    const at = (offset: number, targetTopic: string) => ({
      headerNames,
      records: [{ partition: 0, offset, targetTopic }],
    })
    await expect(sendAll('b.dlq', at(0, 'gone'))).rejects.toMatchObject({ code: 'not-found' })
    await expect(sendAll('b.dlq', at(0, 'b.dlq'))).rejects.toThrow('dead letter topic itself')
    const connectionId = await app.saveConnection('Locked', 'readOnly')
    await expect(sendAll('b.dlq', { headerNames, connectionId })).rejects.toMatchObject({ code: 'read-only' })
    for (const stale of [at(7, 'b'), { headerNames, topicId: 'deleted' }])
      expect(await sendAll('b.dlq', stale)).toMatchObject({
        sentCount: 0,
        failures: [{ message: expect.stringContaining('no longer exists') }],
      })

    await sendAll('b.dlq', { headerNames, editedValue: { type: 'text', text: '{"a":1}' } })
    expect(await read('b', 0, 0)).toMatchObject({
      key: bytes('k'),
      value: bytes('{"a":1}'),
      headers: toHeaders({ trace: '1' }),
    })
  })

  it('lists a large topic in pages, and sends many records in their order', async () => {
    await Promise.all([app.createTopic('many'), app.createTopic('many.dlq')])
    const headers = toHeaders({ 'original.topic': 'many' })
    const count = DEAD_LETTER_PAGE_RECORDS + 2
    await app.produce(
      'many.dlq',
      Array.from({ length: count }, (_, index) => ({ value: bytes(String(index)), headers })),
    )
    const input = { connectionId: app.connectionId, topic: 'many.dlq', headerNames: null }
    const { rest, letters } = await app.services.recovery.deadLetters(input, CALL_CONTEXT)
    const events = []
    for await (const event of app.services.recovery.readDeadLetters(input, CALL_CONTEXT)) events.push(event)
    expect(events.slice(-2)).toMatchObject([
      { type: 'progress', readCount: DEAD_LETTER_PAGE_RECORDS, maxCount: DEAD_LETTER_PAGE_RECORDS },
      { type: 'page', rest, letters: { length: letters.length } },
    ])
    const older = await app.services.recovery.deadLetters({ ...input, ranges: rest }, CALL_CONTEXT)
    expect(older).toMatchObject({ letters: [{ offset: 1 }, { offset: 0 }], rest: [] })
    const offsets = Array.from({ length: MAX_SEND_BACK_RECORDS }, (_, index) => 5 * index)
    await sendAll('many.dlq', {
      records: offsets.map((offset) => ({ partition: 0, offset, targetTopic: 'many' })),
    })
    expect((await list('many')).map(({ value }) => Number(value.text))).toEqual(offsets)
  })

  it('sends the other records if the target refuses one, and remembers only those', async () => {
    const configs = { 'max.message.bytes': '1000' }
    await addTopic(app.services.changes, {
      connectionId: app.connectionId,
      name: 'small',
      partitionCount: 1,
      replicationFactor: 1,
      configs,
    })
    await Promise.all([app.createTopic('wide'), app.createTopic('c.dlq')])
    await app.produce(
      'c.dlq',
      ['small', 'wide'].map((topic) => ({
        value: randomBytes(5_000),
        headers: toHeaders({ 'original.topic': topic }),
      })),
    )
    expect(await sendAll('c.dlq')).toMatchObject({ sentCount: 1, failures: [{ offset: 0 }] })
    expect((await list('c.dlq')).map(({ sent }) => sent?.topic)).toEqual([undefined, 'wide'])
  })
})

describe('a stuck group', () => {
  const good = Array.from({ length: 6 }, (_, index) => `{"id":${index},"buyer":{"name":"Ann"}}`)
  const explain = (topic: string, offset: number) =>
    app.services.recovery.explainPosition(
      { connectionId: app.connectionId, topic, partition: 0, offset },
      CALL_CONTEXT,
    )

  it('says whether a record decodes, and how it differs', async () => {
    await app.createTopic('d')
    await app.produce('d', [...good, '{"id":"6"}', '{"id":7,"buy', '{"id":"8"}'])
    const { records, previousOffset } = await explain('d', 5)
    expect(previousOffset).toBe(4)
    expect(records.map(isMarked)).toEqual([false, true, true, true])
    expect(records[1]?.differences).toEqual([
      'The field id is a string; in its neighbours it is a number.',
      'The field buyer is missing; in its neighbours it is an object.',
    ])
    expect(records[2]?.decodingProblem).toBe('The value is not valid JSON.')
    expect((await explain('d', 8)).markedCount).toBe(0) // the group has processed such a record
    expect((await explain('d', 9)).records).toEqual([])
  })

  it('finds the broken record far behind the commit, and keeps each skipped record once', async () => {
    const { connectionId, services, client } = app
    await app.createTopic('batch')
    await app.produce(
      'batch',
      Array.from({ length: 600 }, (_, id) => (id === 27 || id === 519 ? '{"id":' : `{"id":${id}}`)),
    )
    await client.admin.alterGroupOffsets('batcher', [{ topic: 'batch', partition: 0, offset: 20 }])
    const { records, hasMore } = await explain('batch', 20)
    expect([records.filter(isMarked).map(({ offset }) => offset), hasMore]).toEqual([[27, 519], true])
    const group = { connectionId, groupId: 'batcher' }
    const place = {
      topic: 'batch',
      topicId: records[0]?.topicId ?? null,
      partition: 0,
      offset: 27,
      expectedOffset: 20,
    }
    const skip = (recordCount: number) =>
      services.recovery.skipRecord(
        { ...group, ...place, recordCount, deadLetterTopic: 'batch.dlq' },
        CALL_CONTEXT,
      )
    await expect(skip(1)).rejects.toThrow('Nothing was skipped')
    await services.offsets.restore({ ...group, snapshotId: (await skip(8)).snapshotId }, CALL_CONTEXT)
    await skip(8)
    expect(await committedOffsets(client, 'batcher')).toEqual({ 'batch-0': 28 })
    const values = (await list('batch.dlq')).map(({ value }) => value.text)
    expect(values.toSorted()).toEqual(
      records
        .slice(0, 8)
        .map(({ value }) => value.text)
        .toSorted(),
    )
  })

  it('copies and skips exactly one record, which can be undone or sent back', async () => {
    const { connectionId, services, client } = app
    await app.createTopic('e')
    await app.produce('e', [
      ...good,
      { key: bytes('k'), value: Buffer.from([255, 0]), headers: toHeaders({ trace: '1' }), timestampMs: 5 },
    ])
    const group = { connectionId, groupId: 'billing' }
    await services.changes.apply(
      toResetInput({
        ...group,
        reason: '',
        offsets: [{ topic: 'e', partition: 0, expectedOffset: null, offset: 6 }],
      }),
      CALL_CONTEXT,
    )
    const topicId = (await explain('e', 6)).records[0]?.topicId ?? null
    const input = {
      ...group,
      topic: 'e',
      topicId,
      partition: 0,
      offset: 6,
      expectedOffset: 6,
      deadLetterTopic: 'e.dlq',
    }
    const guarded = { ...input, connectionId: await app.saveConnection('Production', 'typed') }
    await expect(services.recovery.skipRecord(guarded, CALL_CONTEXT)).rejects.toMatchObject({
      code: 'confirmation-required',
    })

    const { snapshotId } = await services.recovery.skipRecord(input, CALL_CONTEXT)
    expect(await committedOffsets(client, 'billing')).toEqual({ 'e-0': 7 })
    await expect(services.recovery.skipRecord(input, CALL_CONTEXT)).rejects.toThrow('Nothing was skipped')
    expect(await list('e.dlq')).toMatchObject([{ cause: 'Skipped', originalTopic: 'e' }])
    await services.offsets.restore({ ...group, snapshotId }, CALL_CONTEXT)
    expect(await committedOffsets(client, 'billing')).toEqual({ 'e-0': 6 })
    await sendAll('e.dlq')
    expect(await read('e', 0, 7)).toEqual(await read('e', 0, 6))
  })
})

describe('an awkward record', () => {
  let topicCount = 0
  const LIMIT = { 'max.message.bytes': '4000000' }
  const create = async (name: string, configs: Record<string, string>) => {
    await app.client.admin.createTopics([
      { name, partitionCount: 1, replicationFactor: 1, configs: new Map(Object.entries(configs)) },
    ])
    await expect
      .poll(async () => (await app.client.metadata({ topics: [name], fresh: true })).topics.get(name)?.error)
      .toBeNull()
  }
  /** Writes the record compressed, and returns a function that skips it. */
  async function arrange(record: Partial<ProducerRecord>, configs: Record<string, string> = {}) {
    const topic = `awkward-${(topicCount += 1)}`
    await create(topic, configs)
    const producer = app.client.producer({ compression: 'gzip' })
    await producer.send({ topic, key: null, value: bytes('x'), ...record }).finally(() => producer.close())
    await app.client.admin.alterGroupOffsets(topic, [{ topic, partition: 0, offset: 0 }])
    const place = { connectionId: app.connectionId, topic, partition: 0, offset: 0 }
    const topicId =
      (await app.services.recovery.explainPosition(place, CALL_CONTEXT)).records[0]?.topicId ?? null
    const input = { ...place, topicId, groupId: topic, expectedOffset: 0, deadLetterTopic: `${topic}.DLT` }
    return { topic, skip: () => app.services.recovery.skipRecord(input, CALL_CONTEXT) }
  }
  const headers = [
    ...toHeaders({
      a: null,
      '': '',
      b: Buffer.from([0xff, 0, 0xc3]),
      'original.topic': 'older',
      'error.class': 'X',
    }),
    ...toHeaders({ a: '2', ['k'.repeat(5_000)]: '1' }),
    ...Array.from({ length: 1_100 }, () => ({ key: 'many', value: null })),
  ]

  it.each<[string, Partial<ProducerRecord>, Record<string, string>, Record<string, string> | null]>([
    ['a value of 3 MB', { value: randomBytes(3_000_000) }, LIMIT, null],
    ['a value that fits only compressed', { value: Buffer.alloc(5_000_000, 'a') }, {}, {}],
    ['no key, for a compacted topic', {}, {}, { 'cleanup.policy': 'compact' }],
    ['a tombstone with an empty key', { key: Buffer.alloc(0), value: null }, {}, null],
    ['null, repeated, binary and many headers', { headers }, {}, null],
    [
      'bad UTF-8 and an unknown schema',
      { key: Buffer.from([0xc3]), value: Buffer.from([0, 0, 0, 9, 9, 1]) },
      {},
      {},
    ],
    ['no timestamp', { timestampMs: -1 }, {}, null],
    ['a timestamp before 1970', { timestampMs: -5_000 }, {}, null],
  ])('is skipped and sent back: %s', async (_name, record, configs, letterConfigs) => {
    const { topic, skip } = await arrange(record, configs)
    if (letterConfigs !== null) await create(`${topic}.DLT`, letterConfigs)
    await skip()
    expect(await committedOffsets(app.client, topic)).toEqual({ [`${topic}-0`]: 1 })
    expect(await sendAll(`${topic}.DLT`)).toMatchObject({ sentCount: 1, failures: [] })
    const [original, copy] = [await read(topic, 0, 0), await read(topic, 0, 1)]
    expect(isDeepStrictEqual({ ...copy, timestampMs: 0 }, { ...original, timestampMs: 0 })).toBe(true)
  })

  it.each([
    ['a new topic', null],
    ['a compacted topic', { 'cleanup.policy': 'compact' }],
    ['a topic that takes one of them only compressed', { 'max.message.bytes': '100000' }],
  ])('copies 500 records in order, and in a few batches, to %s', async (_name, configs) => {
    const { connectionId, services, client } = app
    const topic = `many-${(topicCount += 1)}`
    const deadLetterTopic = `${topic}.DLT`
    await create(topic, {})
    if (configs !== null) await create(deadLetterTopic, configs)
    const values = Array.from({ length: 500 }, (_, id) => `record ${id}`.padEnd(id === 250 ? 150_000 : 0))
    await app.produce(topic, values)
    await client.admin.alterGroupOffsets(topic, [{ topic, partition: 0, offset: 0 }])
    const start = { connectionId, topic, partition: 0, offset: 0 }
    const topicId = (await services.recovery.explainPosition(start, CALL_CONTEXT)).records[0]?.topicId ?? null
    const place = { ...start, topicId, offset: 499, expectedOffset: 0 }
    await services.recovery.skipRecord(
      { ...place, groupId: topic, recordCount: 500, deadLetterTopic },
      CALL_CONTEXT,
    )
    expect(await committedOffsets(client, topic)).toEqual({ [`${topic}-0`]: 500 })
    const { records, hasMore } = await services.recovery.explainPosition(
      { ...start, topic: deadLetterTopic, limit: 1_000 },
      CALL_CONTEXT,
    )
    expect([records.map(({ value }) => value.text.trim()), hasMore]).toEqual([
      values.map((text) => text.trim()),
      false,
    ])
    // Each write has its entry in the activity log.
    const findWriteCount = async () => {
      for await (const { entries } of services.activity.watch(
        { connectionId, search: deadLetterTopic, show: 'changes', sinceMs: 0 },
        CALL_CONTEXT,
      ))
        return entries.filter(({ action }) => action === 'Produce').length
      return 0
    }
    await expect.poll(findWriteCount).toBeOneOf([3, 4, 5, 6])
  })

  it('leaves nothing behind if the dead letter topic is too small', async () => {
    const { topic, skip } = await arrange({ value: randomBytes(20_000) })
    await create(`${topic}.DLT`, { 'max.message.bytes': '10000' })
    await expect(skip()).rejects.toThrow(/MESSAGE_TOO_LARGE.*not skipped/)
    expect(await committedOffsets(app.client, topic)).toEqual({ [`${topic}-0`]: 0 })
    expect(await list(`${topic}.DLT`)).toEqual([])
  })

  it('deletes the topic that it has created if the copy fails', async () => {
    const { topic, skip } = await arrange({ value: randomBytes(20_000) }, LIMIT)
    const setLimit = (value: string | null) =>
      app.client.admin.alterConfigs({ type: 'broker', name: '' }, [
        { name: 'message.max.bytes', operation: value === null ? 'delete' : 'set', value },
      ])
    await setLimit('10000')
    onTestFinished(() => setLimit(null))
    await expect(skip()).rejects.toThrow('not skipped')
    await expect
      .poll(async () => (await app.client.metadata({ fresh: true })).topics.has(`${topic}.DLT`))
      .toBe(false)
  })
})

describe('statistics and latest values', () => {
  const readStatistics = async (topic: string) =>
    TopicStatistics.parse(JSON.parse((await app.run(buildStatisticsSql(topic))).rows[0]?.[0] ?? ''))

  it('counts sizes, keys, tombstones and nulls, and finds the last value of each key', async () => {
    await app.createTopic('f.v1', 2)
    expect((await readStatistics('f.v1')).totals).toMatchObject({ recordCount: 0, keyCount: 0 })
    const records = [
      ['a', '{"name":1}'],
      ['a', '{"name":22,"r":true}'],
      ["b'", '{"name":3}'],
      ["b'", null],
      [null, '{}'],
    ] as const
    await app.produce(
      'f.v1',
      records.map(([key, value]) => ({ partition: 1, key: key && bytes(key), value: value && bytes(value) })),
    )
    expect(await readStatistics('f.v1')).toMatchObject({
      totals: {
        recordCount: 5,
        keyCount: 2,
        nullKeyCount: 1,
        tombstoneCount: 1,
        valueSizes: [2, 10, 11, 20, 20],
      },
      partitions: [{ name: 1, count: 5, bytes: 48 }],
      hotKeys: [
        { name: 'a', count: 2 },
        { name: "b'", count: 2 },
      ],
      schemas: [{ name: null, count: 4 }],
      types: { name: 'BIGINT', r: 'BOOLEAN' },
      valueCounts: { name: 3, r: 1 },
    })
    const latest = async (keyText: string, showsDeleted: boolean) =>
      (await app.run(buildLatestValuesSql('f.v1', { keyText, showsDeleted }))).rows.map((row) =>
        row.slice(0, 3),
      )
    expect(await latest('', false)).toEqual([['22', 'true', 'a']])
    expect(await latest("B'", true)).toEqual([[null, null, "b'"]])
    expect((await app.run('FROM "f.v1"')).columns.map(({ name }) => name)).not.toContain('_value_size')
  })
})
