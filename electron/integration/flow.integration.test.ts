/** The map and the trace on a real cluster. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient, systemRuntime } from '#broker'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/connections'
import type { TraceEvent } from '#contract/flow'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import type { App } from '../compose.ts'
import { createCommandFixture } from '../testing/command-fixture.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS, interval: 500 }
const loupe = createCommandFixture()
const context = { signal: new AbortController().signal }
const connectionId = LOCAL_CONNECTION_ID
let app: App
let client: KafkaClient
let bootstrapServers = ''

const readMap = (id = connectionId) => app.services.flow.map({ connectionId: id }, context)
const listEdges = async (id = connectionId) =>
  (await readMap(id)).edges.map(({ from, to }) => `${from} > ${to}`)
const record = (topic: string, key: string, value: string) => ({
  topic,
  key: Buffer.from(key),
  value: Buffer.from(value),
})

async function trace(value: string, topics: string[], fromMs: number | null = null) {
  const events: TraceEvent[] = []
  for await (const event of app.services.flow.trace(
    { connectionId, value, topics, fromMs, allowsLarge: false },
    context,
  ))
    events.push(event)
  return events.filter((event) => event.type === 'topic').sort((a, b) => a.topic.localeCompare(b.topic))
}

beforeAll(async () => {
  app = await loupe.startApp()
  await app.startLocalCluster()
  bootstrapServers = (await app.services.connections.list({}, context))[0]?.bootstrapServers ?? ''
  client = new KafkaClient({
    bootstrapServers: bootstrapServers.split(','),
    clientId: 'test',
    runtime: systemRuntime,
  })
  await client.admin.createTopics(
    ['orders', 'payments', 'busy'].map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })),
  )
  const producer = client.producer({})
  await Promise.all([
    producer.send(record('orders', 'c-1', '{"orderId":70,"quantity":7}')),
    producer.send(record('orders', 'c-2', '{"orderId":7,"email":"ada@example.com"}')),
    producer.send({
      ...record('orders', 'c-3', '{}'),
      headers: [{ key: 'trace', value: Buffer.from('a.b') }],
    }),
    producer.send(record('orders', 'axb', '{}')),
    ...Array.from({ length: 150 }, () => producer.send(record('busy', '7', '{}'))),
  ])
  await producer.close()
  const till = client.transactionalProducer({ transactionalId: 'till-3' })
  await till.init()
  await till.begin()
  await till.send(record('payments', '7', '{}'))
  await till.commit()
  await till.close()
  await client.admin.alterGroupOffsets('fast', [{ topic: 'orders', partition: 0, offset: 2 }])
  await client.admin.alterGroupOffsets('slow', [{ topic: 'orders', partition: 0, offset: 0 }])
})
afterAll(async () => {
  await client.close()
  await app.dispose()
  loupe.remove()
})

it('maps producers, topics and groups, and starts neither Connect nor streaming SQL', async () => {
  const listTopics = async () => [...(await client.metadata({ fresh: true })).topics.keys()].sort()
  const threadCount = () => (process.report.getReport() as { workers: unknown[] }).workers.length // the report's type is `object`
  const before = { topics: await listTopics(), threadCount: threadCount() }
  await expect
    .poll(() => listEdges(), POLL)
    .toEqual(
      expect.arrayContaining([
        'producer:till > topic:payments',
        'unknown:Unknown producers > topic:orders',
        'topic:orders > group:slow',
      ]),
    )
  const { edges, gaps } = await readMap()
  expect(edges.find(({ to }) => to === 'group:fast')?.lagRecords).toBe(2)
  expect(gaps).toEqual([])
  const input = {
    name: 'remote',
    bootstrapServers,
    color: 1,
    environment: 'staging',
    guard: 'readOnly',
    security: NO_CONNECTION_SECURITY,
  }
  const { id } = await app.services.connections.save(ConnectionInput.parse(input), context)
  expect(await listEdges(ConnectionId.parse(id))).toContain('topic:orders > group:fast')
  expect({ topics: await listTopics(), threadCount: threadCount() }).toEqual(before)
})

it('traces a key and an id field, and says which groups have passed them', async () => {
  expect(await trace('7', ['orders', 'payments'])).toMatchObject([
    {
      topic: 'orders',
      gap: null,
      records: [{ offset: 1, place: 'In the field orderId', key: 'c-2' }],
      readers: expect.arrayContaining([
        { groupId: 'fast', aheadCounts: [null] },
        { groupId: 'slow', aheadCounts: [1] },
      ]),
    },
    { topic: 'payments', gap: null, records: [{ offset: 0, place: 'As the key', key: null }] },
  ])
  expect(await trace('a.b', ['orders'])).toMatchObject([
    { records: [{ offset: 2, place: 'In the header trace' }] },
  ])
  expect(await trace('7', ['orders'], Date.now() + 1_000)).toEqual([])
})

it('says where a trace is incomplete', async () => {
  const [busy, gone] = await trace('7', ['busy', 'gone'])
  expect(busy?.records).toHaveLength(100)
  expect(busy?.gap).toEqual({ isPartial: true, reason: 'Only the newest 100 matches are shown.' })
  expect(gone?.gap).toEqual({ isPartial: false, reason: expect.stringContaining('does not exist') })
})

it('masks the records of a trace', async () => {
  await app.services.settings.update(
    { isMasking: true, maskingRules: { fields: ['email'], patterns: [] } },
    context,
  )
  const result = await trace('7', ['orders'])
  await app.services.settings.update({ isMasking: false }, context)
  expect(result[0]?.records).toHaveLength(1)
  expect(JSON.stringify(result)).not.toContain('ada@')
})

it('shows a persistent query in place of its group', async () => {
  const text = `CREATE STREAM o (orderId INT) WITH (KAFKA_TOPIC='orders', VALUE_FORMAT='JSON');
    CREATE STREAM big WITH (KAFKA_TOPIC='big') AS SELECT * FROM o WHERE orderId > 10;`
  const script = { connectionId, text, start: 0, end: text.length, startAt: 'earliest' } as const
  expect((await app.services.ksql.execute(script, context)).problem).toBeNull()
  const findQuery = async () => (await readMap()).nodes.find(({ kind }) => kind === 'query')
  await expect.poll(async () => (await findQuery())?.group, POLL).toBeDefined()
  const id = (await findQuery())?.id
  expect(await listEdges()).toEqual(expect.arrayContaining([`topic:orders > ${id}`, `${id} > topic:big`]))
  expect((await readMap()).nodes.filter(({ kind }) => kind === 'application')).toEqual([])
})

it('keeps the map when a Connect worker is down, and says so', async () => {
  // The cluster's own port answers, but not in HTTP.
  const security = { ...NO_CONNECTION_SECURITY, connectUrls: `http://${bootstrapServers}` }
  const input = {
    name: 'no worker',
    bootstrapServers,
    color: 1,
    environment: 'staging',
    guard: 'readOnly',
    security,
  }
  const id = ConnectionId.parse(
    (await app.services.connections.save(ConnectionInput.parse(input), context)).id,
  )
  await expect.poll(async () => (await readMap(id)).gaps.join(), POLL).toMatch(/^Connectors are missing: /)
  expect(await listEdges(id)).toContain('topic:orders > group:fast')
})
