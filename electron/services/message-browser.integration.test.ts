/** Tests the message browser with a real cluster: transactions, and topics that change during a scan. */
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type KafkaClient, type RunningCluster, startCluster, systemRuntime } from '#broker'
import { silentLogger } from '#broker/base/logger'
import {
  PREVIEW_CHARACTERS,
  type RecordPreview,
  type ScanEvent,
  type ScanInput,
  searchFilter,
  VALUE_PART_BYTES,
} from '#contract/messages'
import type { ConnectionId } from '#contract/values'
import { connectionsIn, saveConnection } from '../testing/connections-fixture.ts'
import type { Connections } from './connections/connections-service.ts'
import { Jobs } from './jobs/jobs.ts'
import { createMessagesService } from './messages/messages-service.ts'
import { ReaderThread } from './messages/reader-thread.ts'
import { createTopicsService } from './topics/topics-service.ts'

const dataDirectory = fs.mkdtempSync(path.join(os.tmpdir(), 'loupe-messages-'))
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let connections: Connections
let connectionId: ConnectionId
let messages: ReturnType<typeof createMessagesService>
const reader = new ReaderThread(silentLogger)
let client: KafkaClient

beforeAll(async () => {
  cluster = await startCluster({ brokers: 3, profile: 'fast' })
  connections = connectionsIn(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap, 'open')
  messages = createMessagesService(connections, {
    records: reader.records,
    clock: systemRuntime.clock,
    jobs: new Jobs({ clock: systemRuntime.clock, recordActivity: () => {} }),
  })
  client = connections.client(connectionId)
})

afterAll(async () => {
  await reader.dispose()
  await connections.dispose()
  await cluster.stop()
  fs.rmSync(dataDirectory, { recursive: true, force: true })
})

async function makeTopic(name: string, partitionCount = 1): Promise<void> {
  const replicationFactor = 3
  const [created] = await client.admin.createTopics([
    { name, partitionCount, replicationFactor, configs: new Map() },
  ])
  expect(created?.error).toBeNull()
}

/** Produces each value in a separate batch. */
async function produce(topic: string, values: readonly string[], partition = 0): Promise<void> {
  const producer = client.producer({ lingerMs: 0 })
  for (const value of values) await producer.send({ topic, partition, key: null, value: Buffer.from(value) })
  await producer.close()
}

const inputFor = (topic: string, change: Partial<ScanInput> = {}): ScanInput => ({
  connectionId,
  topic,
  from: { type: 'earliest' },
  partitions: [],
  limit: 1_000,
  readLimit: null,
  to: { type: 'latest' },
  order: 'oldest',
  filters: [],
  predicate: '',
  isolation: 'readCommitted',
  ...change,
})

const valuesOf = (events: readonly ScanEvent[]) =>
  events.flatMap((event) => (event.type === 'records' ? event.records.map(({ value }) => value.text) : []))

async function scanValues(topic: string, change: Partial<ScanInput> = {}): Promise<string[]> {
  const events: ScanEvent[] = []
  for await (const event of messages.scan(inputFor(topic, change), context())) events.push(event)
  return valuesOf(events)
}

/** Starts a live tail and collects its rows until it is stopped. */
function tail(topic: string, change: Partial<ScanInput> = {}) {
  const abort = new AbortController()
  const events: ScanEvent[] = []
  const ended = (async () => {
    const input = inputFor(topic, { from: { type: 'live' }, ...change })
    for await (const event of messages.scan(input, { signal: abort.signal })) events.push(event)
  })()
  return {
    rows: (): RecordPreview[] => events.flatMap((event) => (event.type === 'records' ? event.records : [])),
    /** Resolves when the live tail has started and is waiting for records. */
    started: () => expect.poll(() => events.some((event) => event.type === 'progress'), WAIT).toBe(true),
    errors: () =>
      events.flatMap((event) =>
        event.type === 'progress' ? event.partitions.flatMap(({ error }) => error ?? []) : [],
      ),
    shows: (values: readonly string[]) => expect.poll(() => valuesOf(events), WAIT).toEqual(values),
    stop: async () => {
      abort.abort()
      await ended
    },
  }
}

const WAIT = { timeout: 15_000 }

describe('records of transactions', () => {
  beforeAll(async () => {
    await makeTopic('payments')
    await produce('payments', ['plain'])
    const producer = client.transactionalProducer({ transactionalId: 'payments-1', lingerMs: 0 })
    for (const outcome of ['aborted', 'committed']) {
      await producer.begin()
      await producer.send({ topic: 'payments', partition: 0, key: null, value: Buffer.from(outcome) })
      if (outcome === 'aborted') await producer.abort()
      else await producer.commit()
    }
    await producer.close()
  })

  it.each<[string, Partial<ScanInput>]>([
    ['oldest', { from: { type: 'earliest' } }],
    ['newest', { order: 'newest' }],
    ['an offset', { from: { type: 'offset', offset: 1 } }],
    ['a time', { from: { type: 'timestamp', timestampMs: 1 } }],
    ['a search', { filters: [searchFilter('ted')] }],
  ])('are hidden if aborted, unless the scan reads uncommitted records (%s)', async (_name, change) => {
    expect(await scanValues('payments', change)).not.toContain('aborted')
    expect(await scanValues('payments', change)).toContain('committed')
    expect(await scanValues('payments', { ...change, isolation: 'readUncommitted' })).toContain('aborted')
  })

  it('make the record count of the topic approximate', async () => {
    await makeTopic('plain')
    await produce('plain', ['a', 'b'])
    const topics = createTopicsService(connections, systemRuntime.clock)
    const stats = await topics.stats({ connectionId, names: ['payments', 'plain'] }, context())
    expect(stats.map(({ isRecordCountExact }) => isRecordCountExact)).toEqual([false, true])
  })

  it('are shown in a live tail only after the commit', async () => {
    const live = tail('payments')
    await live.started()
    const producer = client.transactionalProducer({ transactionalId: 'payments-2', lingerMs: 0 })
    for (const value of ['taken back', 'kept']) {
      await producer.begin()
      await producer.send({ topic: 'payments', partition: 0, key: null, value: Buffer.from(value) })
      if (value === 'kept') await producer.commit()
      else await producer.abort()
    }
    await live.shows(['plain', 'committed', 'kept'])
    expect(live.errors()).toEqual([])
    await live.stop()
    await producer.close()
  })

  it.each(['oldest', 'newest'] as const)(
    'are marked as aborted in a scan of all records, %s first',
    async (order) => {
      const open = client.transactionalProducer({ transactionalId: `open-${order}`, lingerMs: 0 })
      await open.begin()
      await open.send({ topic: 'payments', partition: 0, key: null, value: Buffer.from(`open ${order}`) })
      const rows: RecordPreview[] = []
      const input = inputFor('payments', { order, isolation: 'readUncommitted' })
      for await (const event of messages.scan(input, context())) {
        if (event.type === 'records') rows.push(...event.records)
      }
      await open.commit()
      await open.close()
      const abortedValues = rows.filter(({ isAborted }) => isAborted === true).map(({ value }) => value.text)
      expect(abortedValues.toSorted()).toEqual(['aborted', 'taken back'])
      expect(rows.map(({ value }) => value.text)).toContain(`open ${order}`)
    },
  )
})

describe('a topic that changes while it is open', () => {
  it('includes new partitions in the live tail', async () => {
    await makeTopic('growing')
    const live = tail('growing')
    await live.started()
    await client.admin.createPartitions('growing', 2)
    await produce('growing', ['in the new partition'], 1)
    await live.shows(['in the new partition'])
    expect(live.errors()).toEqual([]) // partitions without new records are not errors
    await live.stop()
  })

  it('shows only new records in the live tail after it was deleted and created again', async () => {
    await makeTopic('replaced')
    await produce('replaced', ['old 0', 'old 1'])
    const live = tail('replaced')
    await live.started()
    await produce('replaced', ['old 2'])
    await live.shows(['old 0', 'old 1', 'old 2'])
    const oldRow = live.rows().at(-1)
    await client.admin.deleteTopics(['replaced'])
    await makeTopic('replaced')
    await produce('replaced', ['new 0', 'new 1', 'new 2'])
    await live.shows(['old 0', 'old 1', 'old 2', 'new 0', 'new 1', 'new 2'])
    await live.stop()
    const address = { connectionId, topic: 'replaced', partition: 0, offset: 2 }
    const newRow = live.rows().at(-1)
    expect(newRow?.topicId).not.toBe(oldRow?.topicId)
    await expect(
      messages.get({ ...address, topicId: newRow?.topicId ?? null }, context()),
    ).resolves.toMatchObject({ value: { text: 'new 2' } })
    await expect(messages.get({ ...address, topicId: null }, context())).resolves.toMatchObject({
      value: { text: 'new 2' },
    })
    await expect(
      messages.get({ ...address, topicId: oldRow?.topicId ?? null }, context()),
    ).rejects.toMatchObject({ code: 'not-found', message: /deleted and created again/ })
  })

  it('shows a record within a few seconds after the leader of its partition has stopped', async () => {
    await makeTopic('led')
    await produce('led', ['here'])
    const address = { connectionId, topic: 'led', topicId: null, partition: 0, offset: 0 }
    await messages.get(address, context())
    const { topics } = await client.metadata({ topics: ['led'] })
    const leaderId = topics.get('led')?.partitions[0]?.leaderId ?? -1
    await cluster.supervisor.act(leaderId, 'kill')
    await expect(messages.get(address, context())).resolves.toMatchObject({ value: { text: 'here' } })
    await expect(scanValues('led')).resolves.toEqual(['here'])
    await cluster.supervisor.act(leaderId, 'start')
  })
})

describe('a scan of a topic that cannot be read completely', () => {
  /** Produces more than the reader buffers, so that the scan still has to fetch records after its first rows. */
  async function makeLargeTopic(name: string, partitionCount: number): Promise<void> {
    await client.admin.createTopics([{ name, partitionCount, replicationFactor: 1 }])
    const values = Array.from({ length: 12 }, (_, index) => `${index} ${'x'.repeat(900_000)}`)
    for (let partition = 0; partition < partitionCount; partition += 1) await produce(name, values, partition)
  }

  /** Runs `change` after the first rows, and returns the row count, the last `progress` event and the `done` event. */
  async function scanDuring(topic: string, change: () => Promise<unknown>) {
    const events: ScanEvent[] = []
    for await (const event of messages.scan(inputFor(topic, { order: 'oldest' }), context())) {
      if (event.type === 'records' && valuesOf(events).length === 0) await change()
      events.push(event)
    }
    return {
      rowCount: valuesOf(events).length,
      progress: events.findLast((event) => event.type === 'progress'),
      done: events.findLast((event) => event.type === 'done'),
    }
  }

  it('ends with the error and the unread range when the topic is deleted', async () => {
    await makeLargeTopic('deleted', 1)
    const { rowCount, progress, done } = await scanDuring('deleted', () =>
      client.admin.deleteTopics(['deleted']),
    )
    expect(rowCount).toBeLessThan(12)
    expect(progress?.partitions[0]?.error).toMatch(/topic|partition/i)
    expect(done?.rest).toEqual([{ partition: 0, from: rowCount, to: 12 }])
  })

  it('returns the records of the other brokers when a broker is lost', async () => {
    await makeLargeTopic('spread', 3)
    const { topics } = await client.metadata({ topics: ['spread'], fresh: true })
    const leaderId = topics.get('spread')?.partitions[0]?.leaderId ?? -1
    const { progress, done } = await scanDuring('spread', () => cluster.supervisor.act(leaderId, 'kill'))
    await cluster.supervisor.act(leaderId, 'start')
    const errors = new Map(progress?.partitions.map(({ partition, error }) => [partition, error]))
    expect(errors.get(0)).not.toBeNull()
    expect([errors.get(1), errors.get(2)]).toEqual([null, null])
    expect(done?.rest.map(({ partition, to }) => [partition, to])).toEqual([[0, 12]])
  })
})

describe('a value of 100 MB', () => {
  it('has a short preview, and is returned in small parts', async () => {
    const configs = new Map([['max.message.bytes', '104000000']])
    await client.admin.createTopics([{ name: 'huge', partitionCount: 1, replicationFactor: 1, configs }])
    const value = 'line of text\n'.repeat(100_000_000 / 13)
    const producer = client.producer({ lingerMs: 0, maxBufferedBytes: 2 * value.length })
    await producer.send({ topic: 'huge', partition: 0, key: null, value: Buffer.from(value) })
    await producer.close()
    const [preview = ''] = await scanValues('huge')
    expect(preview).toBe(value.slice(0, PREVIEW_CHARACTERS))
    const address = { connectionId, topic: 'huge', topicId: null, partition: 0, offset: 0 }
    const { value: start } = await messages.get(address, context())
    expect(start).toMatchObject({ kind: 'text', isPartial: true, sizeBytes: value.length })
    expect(value.startsWith(start.text ?? 'no text')).toBe(true)
    const texts: string[] = []
    for await (const part of messages.readValue(address, context())) texts.push(part.text ?? '')
    expect(Math.max(...texts.map(({ length }) => length))).toBeLessThanOrEqual(VALUE_PART_BYTES)
    expect(texts.join('') === value).toBe(true)
  })
})

describe('a search', () => {
  it('returns an excerpt if the match lies beyond the preview', async () => {
    await makeTopic('long')
    await produce('long', [`{"text":"${'ä'.repeat(3_000)}","note":"Needle ${'b'.repeat(3_000)}"}`])
    const rows: RecordPreview[] = []
    const input = inputFor('long', { filters: [searchFilter('needle')] })
    for await (const event of messages.scan(input, context())) {
      if (event.type === 'records') rows.push(...event.records)
    }
    expect(rows[0]?.value.text).not.toContain('Needle')
    expect(rows[0]?.value.excerpt).toMatch(/^ä+","note":"Needle b+$/)
  })

  it('reports the same record size, including headers, in the list and in the inspector', async () => {
    await makeTopic('sized')
    const producer = client.producer({ lingerMs: 0 })
    const headers = [{ key: 'trace', value: Buffer.from('t1') }]
    await producer.send({ topic: 'sized', partition: 0, key: null, value: Buffer.from('order'), headers })
    await producer.close()
    const rowSizes: number[] = []
    for await (const event of messages.scan(inputFor('sized', {}), context())) {
      if (event.type === 'records') rowSizes.push(...event.records.map(({ sizeBytes }) => sizeBytes))
    }
    const address = { connectionId, topic: 'sized', topicId: null, partition: 0, offset: 0 }
    expect(rowSizes).toEqual([(await messages.get(address, context())).sizeBytes])
  })

  it('finds text within a key, value or header, but not across them', async () => {
    await makeTopic('searched')
    const producer = client.producer({ lingerMs: 0 })
    const headers = [{ key: 'trace', value: Buffer.from('t1') }]
    await producer.send({
      topic: 'searched',
      partition: 0,
      key: Buffer.from('customer'),
      value: Buffer.from('\u0006order'),
      headers,
    })
    await producer.close()
    const finds = async (contains: string) =>
      (await scanValues('searched', { filters: [searchFilter(contains, true)] })).length === 1
    expect(await finds('omer')).toBe(true)
    expect(await finds('order')).toBe(true)
    expect(await finds('trace')).toBe(true)
    expect(await finds('t1')).toBe(true)
    // In the raw batch, the value's length (a varint) lies between the key and the value. The search must not match
    // across it.
    expect(await finds('customer\u000e\u0006order')).toBe(false)
  })
})
