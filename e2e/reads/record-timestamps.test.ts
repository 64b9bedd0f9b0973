/**
 * Tests records whose timestamps are not in milliseconds, with a real cluster. The UI must show the exact timestamp
 * that the producer sent.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { silentLogger } from '#broker/base/logger'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { type Int64, int64ToJson } from '#broker/protocol/values/int64'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import type { ConnectionId } from '#contract/values'
import { Int64 as Int64Value } from '#contract/values'
import type { Connections } from '../../electron/services/connections/connections-service.ts'
import { createMessagesService } from '../../electron/services/messages/messages-service.ts'
import { ReaderThread } from '../../electron/services/messages/reader-thread.ts'
import { createConnections, saveConnection } from '../../electron/testing/connections-fixture.ts'

const TOPIC = 'clocks'
const MAX_INT64 = 2n ** 63n - 1n

/**
 * The timestamps of the records: the Unix epoch, milliseconds, microseconds, values around `Number.MAX_SAFE_INTEGER`,
 * nanoseconds, and the largest 64-bit integers.
 */
const TIMESTAMPS: readonly Int64[] = [
  0,
  1_700_000_000_000,
  1_700_000_000_000_123,
  2 ** 53 - 1,
  2n ** 53n,
  2n ** 53n + 1n,
  1_700_000_000_000_123_456n,
  MAX_INT64 - 1n,
  MAX_INT64,
]

/**
 * The index in `TIMESTAMPS` of the tombstone. Later records roll the segment, so that the log cleaner can process the
 * tombstone.
 */
const TOMBSTONE_INDEX = 5

const TOPIC_CONFIGS = new Map([
  ['cleanup.policy', 'compact'],
  ['min.cleanable.dirty.ratio', '0.0'],
  ['segment.ms', '1000'],
  ['max.compaction.lag.ms', String(MAX_INT64)],
  ['delete.retention.ms', String(MAX_INT64)],
  ['message.timestamp.before.max.ms', String(MAX_INT64)],
  ['message.timestamp.after.max.ms', String(MAX_INT64)],
  ['retention.ms', String(MAX_INT64)],
  ['retention.bytes', String(MAX_INT64)],
  ['flush.messages', String(MAX_INT64)],
  ['flush.ms', String(MAX_INT64)],
  ['file.delete.delay.ms', String(MAX_INT64)],
])

const dataDirectory = createTemporaryFolder()
const context = () => ({ signal: new AbortController().signal })

let cluster: RunningCluster
let client: KafkaClient
let connections: Connections
let connectionId: ConnectionId
let messages: ReturnType<typeof createMessagesService>
const readerThread = new ReaderThread(silentLogger)

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, configs: { 'log.cleaner.backoff.ms': '50' } })
  const bootstrapServers = cluster.bootstrap.split(',')
  client = new KafkaClient({ bootstrapServers, clientId: 'clocks', runtime: systemRuntime })
  connections = createConnections(dataDirectory)
  connectionId = await saveConnection(connections, cluster.bootstrap, 'open')
  messages = createMessagesService(connections, {
    random: systemRuntime.random,
    records: readerThread.records,
    clock: systemRuntime.clock,
  })
  await client.admin.createTopics([
    { name: TOPIC, partitionCount: 1, replicationFactor: 1, configs: TOPIC_CONFIGS },
  ])
  const producer = client.producer({ lingerMs: 0 })
  for (const [index, timestampMs] of TIMESTAMPS.entries()) {
    // The tombstone has the same key as the first record, so compaction removes that record. Compaction also rewrites
    // the batch of the tombstone and adds a delete horizon.
    const key = Buffer.from(index === 0 || index === TOMBSTONE_INDEX ? 'replaced' : `key-${index}`)
    const value = index === TOMBSTONE_INDEX ? null : Buffer.from('v')
    await producer.send({ topic: TOPIC, partition: 0, key, value, timestampMs })
  }
  await producer.send({ topic: TOPIC, partition: 0, key: Buffer.from('last'), value: null, timestampMs: 1 })
})

afterAll(async () => {
  await client.close()
  await readerThread.dispose()
  await connections.dispose()
  await cluster.stop()
})

async function scan(
  from: ScanInput['from'],
  { topic = TOPIC, order = 'oldest' }: { readonly topic?: string; readonly order?: ScanInput['order'] } = {},
): Promise<RecordPreview[]> {
  const input: ScanInput = {
    connectionId,
    topic,
    partitions: [],
    from,
    to: { type: 'latest' },
    limit: 100,
    readLimit: null,
    order,
    filters: [],
    predicate: '',
    isolation: 'readCommitted',
  }
  const rows: RecordPreview[] = []
  const events = messages.scan(input, context())
  for await (const event of events) if (event.type === 'records') rows.push(...event.records)
  return rows
}

async function expectOffsetsForTimestamps(): Promise<void> {
  const timestamps = TIMESTAMPS.slice(1)
  const offsetResults = await client.admin.listOffsets(
    timestamps.map((timestampMs) => ({ topic: TOPIC, partition: 0, timestampMs })),
  )
  expect(offsetResults.map(({ error, offset, timestampMs }) => [error, offset, timestampMs])).toEqual(
    timestamps.map((timestampMs, index) => [null, index + 1, timestampMs]),
  )
}

async function expectExactTimestamps(): Promise<void> {
  const consumer = client.consumer()
  consumer.assign([{ topic: TOPIC, partition: 0, offset: 1 }])
  const consumedTimestamps: Int64[] = []
  while (consumedTimestamps.length < TIMESTAMPS.length)
    consumedTimestamps.push(...(await consumer.poll()).map(({ timestampMs }) => timestampMs))
  await consumer.close()
  expect(consumedTimestamps).toEqual([...TIMESTAMPS.slice(1), 1])
  const rows = await scan({ type: 'offset', offset: 1 })
  expect(rows.map(({ timestampMs }) => timestampMs)).toEqual([...TIMESTAMPS.slice(1), 1].map(int64ToJson))
  for (const { timestampMs } of rows) expect(Int64Value.parse(timestampMs)).toBe(timestampMs)
}

describe('record timestamps that are not in milliseconds', () => {
  it('need 64-bit topic config values, and DescribeConfigs returns these values without rounding', async () => {
    const [configResult] = await client.admin.describeConfigs([{ type: 'topic', name: TOPIC }])
    const values = new Map(configResult?.configs.map(({ name, value }) => [name, value]))
    expect([...TOPIC_CONFIGS.keys()].map((name) => [name, values.get(name)])).toEqual([...TOPIC_CONFIGS])
  })

  it('are found by ListOffsets and are read without losing precision', async () => {
    await expectOffsetsForTimestamps()
    await expectExactTimestamps()
    const maxTimestampResults = await client.admin.listOffsets([
      { topic: TOPIC, partition: 0, timestampMs: -3 },
    ])
    expect(maxTimestampResults.map(({ offset, timestampMs }) => [offset, timestampMs])).toEqual([
      [TIMESTAMPS.length - 1, MAX_INT64],
    ])
  })

  it('are preserved by compaction and by a restart', async () => {
    await expect
      .poll(async () => (await scan({ type: 'earliest' }))[0]?.offset, { timeout: scaleTimeout(20_000) })
      .toBe(1)
    await cluster.supervisor.act(1, 'restart')
    await expectOffsetsForTimestamps()
    await expectExactTimestamps()
  })

  it('keep full precision in a scan by timestamp and in `messages.get`', async () => {
    const timestampNanoseconds = '1700000000000123456'
    const [firstRow] = await scan({ type: 'timestamp', timestampMs: timestampNanoseconds })
    expect(firstRow?.timestampMs).toBe(timestampNanoseconds)
    const record = await messages.get(
      { connectionId, topic: TOPIC, topicId: null, partition: 0, offset: firstRow?.offset ?? -1 },
      context(),
    )
    expect(record.timestampMs).toBe(timestampNanoseconds)
  })

  it.each(['oldest', 'newest'] as const)(
    'determine the order of records from several partitions, with the %s record first',
    async (order) => {
      const topic = `merged-${order}`
      await client.admin.createTopics([
        { name: topic, partitionCount: 2, replicationFactor: 1, configs: TOPIC_CONFIGS },
      ])
      const producer = client.producer({ lingerMs: 0 })
      // Consecutive integers that are equal when they are rounded to a double.
      const timestamps = Array.from({ length: 8 }, (_, index) => 1_700_000_000_000_000_001n + BigInt(index))
      for (const [index, timestampMs] of timestamps.entries()) {
        const partition = [0, 1, 1, 0][index % 4] ?? 0
        await producer.send({ topic, partition, key: Buffer.from('k'), value: Buffer.from('v'), timestampMs })
      }
      const scannedTimestamps = (await scan({ type: 'earliest' }, { topic, order })).map(
        ({ timestampMs }) => timestampMs,
      )
      expect(scannedTimestamps).toEqual(
        (order === 'oldest' ? timestamps : timestamps.toReversed()).map(String),
      )
    },
  )
})
