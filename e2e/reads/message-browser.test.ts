/** Tests the message browser with a real cluster: transactions, and topics that change during a scan. */
import kafkajs from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { DAY_MS } from '#broker/base/units'
import type { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import {
  PREVIEW_CHARACTERS,
  type RecordPreview,
  type ScanEvent,
  type ScanInput,
  VALUE_CHUNK_BYTES,
} from '#contract/kafka/messages'
import { createSearchFilter } from '#contract/types/record-filter'
import type { ConnectionId } from '#contract/values'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { createMessagesService } from '../../electron/services/messages/messages-service.ts'
import { ReaderThread } from '../../electron/services/messages/reader-thread.ts'
import { createTopicsService } from '../../electron/services/topics/topics-service.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const dataDirectory = createTemporaryFolder()
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let connections: Connections
let connectionId: ConnectionId
let messagesService: ReturnType<typeof createMessagesService>
const readerThread = new ReaderThread(silentLogger)
let client: KafkaClient

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 3, profile: 'fast' })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap, 'open')
  messagesService = createMessagesService(connections, {
    random: systemRuntime.random,
    records: readerThread.records,
    clock: systemRuntime.clock,
  })
  client = connections.client(connectionId)
})

afterAll(async () => {
  await readerThread.dispose()
  await connections.dispose()
  await cluster.stop()
})

async function createTopic(name: string, partitionCount = 1): Promise<void> {
  const replicationFactor = 3
  const [creationResult] = await client.admin.createTopics([
    { name, partitionCount, replicationFactor, configs: new Map() },
  ])
  expect(creationResult?.error).toBeNull()
}

/** Produces each value in a separate batch. */
async function produce(topic: string, values: readonly string[], partition = 0): Promise<void> {
  const producer = client.producer({ lingerMs: 0 })
  for (const value of values) await producer.send({ topic, partition, key: null, value: Buffer.from(value) })
  await producer.close()
}

const scanInput = (topic: string, overrides: Partial<ScanInput> = {}): ScanInput => ({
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
  ...overrides,
})

const recordValues = (events: readonly ScanEvent[]) =>
  events.flatMap((event) => (event.type === 'records' ? event.records.map(({ value }) => value.text) : []))

async function scanValues(topic: string, overrides: Partial<ScanInput> = {}): Promise<string[]> {
  const events: ScanEvent[] = []
  for await (const event of messagesService.scan(scanInput(topic, overrides), context())) events.push(event)
  const progress = events.findLast((event) => event.type === 'progress')
  expect(progress?.partitions.flatMap(({ error }) => error ?? [])).toEqual([])
  return recordValues(events)
}

/** Starts a live tail and collects its rows until it is stopped. */
function startLiveTail(topic: string, overrides: Partial<ScanInput> = {}) {
  const abortController = new AbortController()
  const events: ScanEvent[] = []
  const whenEnded = (async () => {
    const input = scanInput(topic, { from: { type: 'live' }, ...overrides })
    for await (const event of messagesService.scan(input, { signal: abortController.signal }))
      events.push(event)
  })()
  return {
    rows: (): RecordPreview[] => events.flatMap((event) => (event.type === 'records' ? event.records : [])),
    /** Resolves when the live tail has started and is waiting for records. */
    waitUntilStarted: () =>
      expect.poll(() => events.some((event) => event.type === 'progress'), POLL_OPTIONS).toBe(true),
    errors: () =>
      events.flatMap((event) =>
        event.type === 'progress' ? event.partitions.flatMap(({ error }) => error ?? []) : [],
      ),
    expectValues: (values: readonly string[]) =>
      expect.poll(() => recordValues(events), POLL_OPTIONS).toEqual(values),
    stop: async () => {
      abortController.abort()
      await whenEnded
    },
  }
}

const POLL_OPTIONS = { timeout: scaleTimeout(15_000) }

describe('transactional records', () => {
  beforeAll(async () => {
    await createTopic('payments')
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
    ['a search', { filters: [createSearchFilter('ted')] }],
  ])('are hidden if aborted, unless the scan reads uncommitted records (%s)', async (_name, overrides) => {
    expect(await scanValues('payments', overrides)).not.toContain('aborted')
    expect(await scanValues('payments', overrides)).toContain('committed')
    expect(await scanValues('payments', { ...overrides, isolation: 'readUncommitted' })).toContain('aborted')
  })

  it('make the record count of the topic approximate', async () => {
    await createTopic('plain')
    await produce('plain', ['a', 'b'])
    // Kafka no longer reports the transactions of records that are two days old.
    const nowMs = Date.now()
    for (const [topic, agesMs] of Object.entries({ idle: [2 * DAY_MS], busy: [2 * DAY_MS, 0] })) {
      await createTopic(topic)
      const records = agesMs.map((ageMs) => ({
        key: null,
        value: null,
        partition: 0,
        timestampMs: nowMs - ageMs,
      }))
      await client.producer().sendBatch(topic, records)
    }
    const topics = createTopicsService(connections, systemRuntime.clock)
    for (const _ of ['first', 'remembered']) {
      const stats = await topics.stats(
        { connectionId, names: ['payments', 'plain', 'idle', 'busy'] },
        context(),
      )
      expect(stats.map(({ records }) => records.kind)).toEqual(['atMost', 'exact', 'atMost', 'atMost'])
    }
  })

  it('are shown in a live tail only after the commit', async () => {
    const liveTail = startLiveTail('payments')
    await liveTail.waitUntilStarted()
    const producer = client.transactionalProducer({ transactionalId: 'payments-2', lingerMs: 0 })
    for (const value of ['taken back', 'kept']) {
      await producer.begin()
      await producer.send({ topic: 'payments', partition: 0, key: null, value: Buffer.from(value) })
      if (value === 'kept') await producer.commit()
      else await producer.abort()
    }
    await liveTail.expectValues(['plain', 'committed', 'kept'])
    expect(liveTail.errors()).toEqual([])
    await liveTail.stop()
    await producer.close()
  })

  it.each(['oldest', 'newest'] as const)(
    'are marked as aborted in a `readUncommitted` scan, %s first',
    async (order) => {
      const producerWithOpenTransaction = client.transactionalProducer({
        transactionalId: `open-${order}`,
        lingerMs: 0,
      })
      await producerWithOpenTransaction.begin()
      await producerWithOpenTransaction.send({
        topic: 'payments',
        partition: 0,
        key: null,
        value: Buffer.from(`open ${order}`),
      })
      const rows: RecordPreview[] = []
      const input = scanInput('payments', { order, isolation: 'readUncommitted' })
      for await (const event of messagesService.scan(input, context())) {
        if (event.type === 'records') rows.push(...event.records)
      }
      await producerWithOpenTransaction.commit()
      await producerWithOpenTransaction.close()
      const abortedValues = rows.filter(({ isAborted }) => isAborted === true).map(({ value }) => value.text)
      expect(abortedValues.toSorted()).toEqual(['aborted', 'taken back'])
      expect(rows.map(({ value }) => value.text)).toContain(`open ${order}`)
    },
  )
})

describe('a topic that changes while the message browser shows it', () => {
  it('shows the records of its new partitions in the live tail', async () => {
    await createTopic('growing')
    const liveTail = startLiveTail('growing')
    await liveTail.waitUntilStarted()
    await client.admin.createPartitions('growing', 2)
    await produce('growing', ['in the new partition'], 1)
    await liveTail.expectValues(['in the new partition'])
    expect(liveTail.errors()).toEqual([]) // a partition without new records must not report an error
    await liveTail.stop()
  })

  it('stays in the live tail after it is deleted and created again, and its old and new records have different topic ids', async () => {
    await createTopic('replaced')
    await produce('replaced', ['old 0', 'old 1'])
    const liveTail = startLiveTail('replaced')
    await liveTail.waitUntilStarted()
    await produce('replaced', ['old 2'])
    await liveTail.expectValues(['old 0', 'old 1', 'old 2'])
    const oldRow = liveTail.rows().at(-1)
    await client.admin.deleteTopics(['replaced'])
    await createTopic('replaced')
    await produce('replaced', ['new 0', 'new 1', 'new 2'])
    await liveTail.expectValues(['old 0', 'old 1', 'old 2', 'new 0', 'new 1', 'new 2'])
    await liveTail.stop()
    const recordAddress = { connectionId, topic: 'replaced', partition: 0, offset: 2 }
    const newRow = liveTail.rows().at(-1)
    expect(newRow?.topicId).not.toBe(oldRow?.topicId)
    await expect(
      messagesService.get({ ...recordAddress, topicId: newRow?.topicId ?? null }, context()),
    ).resolves.toMatchObject({ value: { text: 'new 2' } })
    await expect(messagesService.get({ ...recordAddress, topicId: null }, context())).resolves.toMatchObject({
      value: { text: 'new 2' },
    })
    await expect(
      messagesService.get({ ...recordAddress, topicId: oldRow?.topicId ?? null }, context()),
    ).rejects.toMatchObject({ code: 'not-found' })
  })

  it('can still be read after the partition leader is killed', async () => {
    await createTopic('led')
    await produce('led', ['here'])
    const recordAddress = { connectionId, topic: 'led', topicId: null, partition: 0, offset: 0 }
    await messagesService.get(recordAddress, context())
    const { topics } = await client.metadata({ topics: ['led'] })
    const leaderId = topics.get('led')?.partitions[0]?.leaderId ?? -1
    await cluster.supervisor.act(leaderId, 'kill')
    await expect(messagesService.get(recordAddress, context())).resolves.toMatchObject({
      value: { text: 'here' },
    })
    await expect(scanValues('led')).resolves.toEqual(['here'])
    await cluster.supervisor.act(leaderId, 'start')
  })
})

describe('a scan of a topic that cannot be read completely', () => {
  /**
   * Creates a topic with more data than the reader can buffer, so that the scan still has to fetch records after its
   * first rows.
   */
  async function createLargeTopic(name: string, partitionCount: number): Promise<void> {
    await client.admin.createTopics([{ name, partitionCount, replicationFactor: 1 }])
    const values = Array.from({ length: 12 }, (_, index) => `${index} ${'x'.repeat(900_000)}`)
    for (let partition = 0; partition < partitionCount; partition += 1) await produce(name, values, partition)
  }

  /**
   * Scans the topic, and calls `disrupt` when the first rows arrive. Returns the row count, the last `progress` event
   * and the `done` event.
   */
  async function scanWithDisruption(topic: string, disrupt: () => Promise<unknown>) {
    const events: ScanEvent[] = []
    for await (const event of messagesService.scan(scanInput(topic, { order: 'oldest' }), context())) {
      if (event.type === 'records' && recordValues(events).length === 0) await disrupt()
      events.push(event)
    }
    return {
      rowCount: recordValues(events).length,
      progress: events.findLast((event) => event.type === 'progress'),
      done: events.findLast((event) => event.type === 'done'),
    }
  }

  it('ends with the error and the unread range when the topic is deleted', async () => {
    await createLargeTopic('deleted', 1)
    const { rowCount, progress, done } = await scanWithDisruption('deleted', () =>
      client.admin.deleteTopics(['deleted']),
    )
    expect(rowCount).toBeLessThan(12)
    expect(progress?.partitions[0]?.error).toMatch(/topic|partition/i)
    expect(done?.rest).toEqual([{ partition: 0, from: rowCount, to: 12 }])
  })

  it('returns the records of the other brokers when a broker is killed', async () => {
    await createLargeTopic('spread', 3)
    const { topics } = await client.metadata({ topics: ['spread'], fresh: true })
    const leaderId = topics.get('spread')?.partitions[0]?.leaderId ?? -1
    const { progress, done } = await scanWithDisruption('spread', () =>
      cluster.supervisor.act(leaderId, 'kill'),
    )
    await cluster.supervisor.act(leaderId, 'start')
    const errors = new Map(progress?.partitions.map(({ partition, error }) => [partition, error]))
    expect(errors.get(0)).not.toBeNull()
    expect([errors.get(1), errors.get(2)]).toEqual([null, null])
    expect(done?.rest.map(({ partition, to }) => [partition, to])).toEqual([[0, 12]])
  })
})

describe('a value of 100 MB', () => {
  it('has a short preview, and is streamed in small chunks', async () => {
    // On a busy machine, the append takes longer than the broker session of the profile `fast`.
    const patient = await startTestCluster({ brokers: 1, configs: { 'broker.session.timeout.ms': 600_000 } })
    onTestFinished(() => patient.stop())
    const patientId = await saveConnection(connections, patient.bootstrap, 'ask')
    const writer = connections.client(patientId)
    const configs = new Map([['max.message.bytes', '104000000']])
    await writer.admin.createTopics([{ name: 'huge', partitionCount: 1, replicationFactor: 1, configs }])
    const value = 'line of text\n'.repeat(100_000_000 / 13)
    const producer = writer.producer({ lingerMs: 0, maxBufferedBytes: 2 * value.length })
    await producer.send({ topic: 'huge', partition: 0, key: null, value: Buffer.from(value) })
    await producer.close()
    const [preview = ''] = await scanValues('huge', { connectionId: patientId })
    expect(preview).toBe(value.slice(0, PREVIEW_CHARACTERS))
    const recordAddress = { connectionId: patientId, topic: 'huge', topicId: null, partition: 0, offset: 0 }
    const { value: valuePrefix } = await messagesService.get(recordAddress, context())
    expect(valuePrefix).toMatchObject({ kind: 'text', isPartial: true, sizeBytes: value.length })
    expect(value.startsWith(valuePrefix.text ?? 'no text')).toBe(true)
    const chunkTexts: string[] = []
    for await (const chunk of messagesService.readValue(recordAddress, context()))
      chunkTexts.push(chunk.text ?? '')
    expect(Math.max(...chunkTexts.map(({ length }) => length))).toBeLessThanOrEqual(VALUE_CHUNK_BYTES)
    expect(chunkTexts.join('') === value).toBe(true)
  })
})

it('spreads the histogram of an import over the times of its records, although its markers are new', async () => {
  await createTopic('imported')
  const producer = new kafkajs.Kafka({
    brokers: cluster.bootstrap.split(','),
    logLevel: kafkajs.logLevel.NOTHING,
  }).producer({
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    transactionalId: 'import',
    idempotent: true,
    maxInFlightRequests: 1,
  })
  await producer.connect()
  // Four hours of records, of which the third is empty.
  const startMs = Date.now() - 10 * 3_600_000
  for (const hour of [0, 1, 3]) {
    const transaction = await producer.transaction()
    for (let minute = 0; minute < 60; minute += 10) {
      const toMessage = (index: number) => ({
        value: 'v',
        timestamp: String(startMs + (hour * 60 + minute) * 60_000 + index * 6_000),
      })
      await transaction.send({
        topic: 'imported',
        messages: Array.from({ length: 100 }, (_, index) => toMessage(index)),
      })
    }
    await transaction.commit()
  }
  await producer.disconnect()
  const input = {
    ...scanInput('imported', { isolation: 'readUncommitted' }),
    topics: ['imported'],
    bucketCount: 8,
  }
  const { fromMs, toMs, counts } = await messagesService.histogram(input, context())
  expect([fromMs, toMs]).toEqual([startMs, startMs + 4 * 3_600_000 - 5_999])
  expect(counts.map((count) => Math.round(count / 100))).toEqual([3, 3, 3, 3, 0, 0, 3, 3])
})

describe('a search', () => {
  it('says where the match is, also beyond the preview', async () => {
    await createTopic('long')
    await produce('long', [`{"text":"${'ä'.repeat(40_000)}","note":"Needle ${'b'.repeat(3_000)}"}`])
    const rows: RecordPreview[] = []
    const input = scanInput('long', { filters: [createSearchFilter('needle')], readsWideValues: true })
    for await (const event of messagesService.scan(input, context())) {
      if (event.type === 'records') rows.push(...event.records)
    }
    expect(rows[0]?.value.text).not.toContain('Needle')
    expect(rows[0]?.match).toEqual({
      part: 'value',
      name: 'note',
      before: '',
      text: 'Needle',
      after: ` ${'b'.repeat(59)}…`,
    })
  })

  it('reports the same record size, including headers, in the list and in the inspector', async () => {
    await createTopic('sized')
    const producer = client.producer({ lingerMs: 0 })
    const headers = [{ key: 'trace', value: Buffer.from('t1') }]
    await producer.send({ topic: 'sized', partition: 0, key: null, value: Buffer.from('order'), headers })
    await producer.close()
    const rowSizes: number[] = []
    for await (const event of messagesService.scan(scanInput('sized', {}), context())) {
      if (event.type === 'records') rowSizes.push(...event.records.map(({ sizeBytes }) => sizeBytes))
    }
    const recordAddress = { connectionId, topic: 'sized', topicId: null, partition: 0, offset: 0 }
    expect(rowSizes).toEqual([(await messagesService.get(recordAddress, context())).sizeBytes])
  })

  it('finds text inside a key, a value or a header, but not text that spans two of them', async () => {
    await createTopic('searched')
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
    const isFound = async (searchText: string) =>
      (await scanValues('searched', { filters: [createSearchFilter(searchText, true)] })).length === 1
    expect(await isFound('omer')).toBe(true)
    expect(await isFound('order')).toBe(true)
    expect(await isFound('trace')).toBe(true)
    expect(await isFound('t1')).toBe(true)
    // In the raw batch, the value's length (a varint) lies between the key and the value. The search must not match
    // text that spans this length field.
    expect(await isFound('customer\u000e\u0006order')).toBe(false)
  })
})
