/** The map and the trace on a real cluster. */

import path from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { createClientRuntime, KafkaClient } from '#broker/client'
import { OPERATION, PATTERN, PERMISSION, RESOURCE } from '#broker/security/acl'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { listMessages } from '#contract/caveat'
import { ClusterChange } from '#contract/kafka/changes'
import type { TraceEvent } from '#contract/kafka/flow'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { readTopics } from '../../electron/engines/read/scan/read-topics.ts'
import { trace as runTrace } from '../../electron/services/flow/trace.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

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

async function trace(
  value: string,
  topics: string[],
  overrides: Partial<Parameters<App['services']['flow']['trace']>[0]> = {},
) {
  const events: TraceEvent[] = []
  for await (const event of app.services.flow.trace(
    { connectionId, value, topics, fromMs: null, allowsLarge: false, ...overrides },
    context,
  ))
    events.push(event)
  return events.filter((event) => event.type === 'topic').sort((a, b) => a.topic.localeCompare(b.topic))
}

async function saveConnection(name: string, settings: Partial<ConnectionInput> = {}): Promise<ConnectionId> {
  const defaults = { bootstrapServers, color: 1, environment: 'staging', guard: 'readOnly' }
  const input = ConnectionInput.parse({ name, ...defaults, security: NO_CONNECTION_SECURITY, ...settings })
  return ConnectionId.parse((await app.services.connections.save(input, context)).id)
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
        'producer:test > topic:payments',
        'producer:test > topic:orders',
        'topic:orders > group:slow',
      ]),
    )
  const { edges, caveats } = await readMap()
  expect(edges.find(({ to }) => to === 'group:fast')?.lag).toMatchObject({ kind: 'exact', value: 2 })
  expect(caveats).toEqual([])
  const remoteId = await saveConnection('remote')
  await expect
    .poll(() => listEdges(remoteId), POLL)
    .toEqual(
      expect.arrayContaining([
        'topic:orders > group:fast',
        'producer:till > topic:payments',
        'unknown:Unknown producers > topic:orders',
      ]),
    )
  expect({ topics: await listTopics(), threadCount: threadCount() }).toEqual(before)
})

it('does not count deleted records as ahead of a traced record', async () => {
  const topic = 'trimmed'
  await client.admin.createTopics([{ name: topic, partitionCount: 1, replicationFactor: 1 }])
  const producer = client.producer({})
  for (const key of 'abcd') await producer.send(record(topic, key, '{}'))
  await producer.close()
  await client.admin.alterGroupOffsets('late', [{ topic, partition: 0, offset: 0 }])
  await client.admin.deleteRecords(topic, [{ partition: 0, offset: 2 }])
  await expect
    .poll(() => trace('d', [topic], { fromMs: 1 }), POLL)
    .toMatchObject([{ readers: [{ groupId: 'late', aheadCounts: [1] }] }])
})

it('traces a key and an id field, and says which groups have passed them', async () => {
  expect(await trace('7', ['orders', 'payments'])).toMatchObject([
    {
      topic: 'orders',
      caveats: [],
      records: [{ offset: 1, place: 'In the field orderId', key: 'c-2' }],
      readers: expect.arrayContaining([
        { groupId: 'fast', aheadCounts: [null] },
        { groupId: 'slow', aheadCounts: [1] },
      ]),
    },
    { topic: 'payments', caveats: [], records: [{ offset: 0, place: 'As the key', key: null }] },
  ])
  expect(await trace('a.b', ['orders'])).toMatchObject([
    { records: [{ offset: 2, place: 'In the header trace' }] },
  ])
  expect(await trace('7', ['orders'], { fromMs: Date.now() + 1_000 })).toEqual([])
})

it('says where a trace is incomplete', async () => {
  const [busy, gone] = await trace('7', ['busy', 'gone'])
  expect(busy?.records).toHaveLength(100)
  expect(busy).toMatchObject({
    wasSearched: true,
    caveats: [{ code: 'limited', message: expect.stringContaining('100') }],
  })
  expect(gone).toMatchObject({
    wasSearched: false,
    caveats: [{ code: 'unreadable' }],
  })
})

it('reads in rounds, newest first, sends matches at once, and lists what its budget has left unread', async () => {
  const topics = ['long-1', 'long-2']
  await client.admin.createTopics(topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  const producer = client.producer({})
  for (const topic of topics)
    for (let first = 0; first < 1_000; first += 100)
      await producer.sendBatch(
        topic,
        Array.from({ length: 100 }, (_, index) => record(topic, index === 99 ? 'wanted' : 'k', '{}')),
      )
  await producer.close()
  const traceWithBudget = async (allowsLarge: boolean) => {
    const events: TraceEvent[] = []
    const run = runTrace(
      { connectionId, value: 'wanted', topics, fromMs: null, allowsLarge },
      {
        ...context,
        budget: { sizeBytes: 1, durationMs: 60_000 },
        // The trace needs nothing else of a view for a cluster without groups.
        client: Object.assign(client, { link: null }) as never,
        readGroups: async () => ({ groups: [] }) as never,
        readFormats: async () => AUTOMATIC_FORMATS,
        // Each round ends after its first windows.
        read: (inputs, signal) =>
          readTopics(inputs, {
            clock: systemRuntime.clock,
            signal,
            read: (input, readSignal) =>
              app.services.messages.read(
                { ...input, budget: { sizeBytes: 1, durationMs: 0 } },
                { signal: readSignal },
              ),
          }),
      },
    )
    for await (const event of run) events.push(event)
    return events.filter(({ type }) => type !== 'progress')
  }
  const offsets = Array.from({ length: 10 }, (_, index) => ({ offset: 999 - 100 * index }))
  const whole = await traceWithBudget(true)
  expect(whole[1]).toMatchObject({
    type: 'matches',
    records: expect.arrayContaining([expect.objectContaining(offsets[0])]),
  })
  expect(whole.filter(({ type }) => type === 'topic')).toMatchObject(
    topics.map(() => ({ records: offsets, caveats: [] })),
  )
  const cut = await traceWithBudget(false)
  const caveats = [{ code: 'limited', message: expect.stringMatching(/\d+ records of 1,000/) }]
  expect(cut.filter(({ type }) => type !== 'matches').slice(1)).toMatchObject([
    { type: 'budget' },
    { caveats },
    { caveats },
  ])
})

it('reads many small topics together, and stops at its limit of matches', async () => {
  const topics = Array.from({ length: 120 }, (_, index) => `many-${index}`)
  await client.admin.createTopics(topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  const producer = client.producer({})
  await Promise.all(
    topics.flatMap((topic) =>
      Array.from({ length: 10 }, (_, index) => producer.send(record(topic, '7', `{"id":"n${index}"}`))),
    ),
  )
  await producer.close()
  const controller = new AbortController()
  const input = { connectionId, value: '7', topics, fromMs: null, allowsLarge: false }
  for await (const event of app.services.flow.trace(input, { signal: controller.signal }))
    if (event.type === 'topic') controller.abort()
  expect(await trace('n3', topics)).toMatchObject(
    topics.map(() => ({ records: [{ offset: 3 }], caveats: [] })),
  )
  const limited = await trace('7', topics)
  expect(limited).toHaveLength(topics.length)
  const unread = limited.filter(({ records }) => records.length === 0)
  expect(unread).toMatchObject(Array.from({ length: 20 }, () => ({ caveats: [{ code: 'limited' }] })))
})

it('names the topics that the user may not read or describe, and traces the others', async () => {
  const cluster = await startTestCluster({
    brokers: 1,
    security: 'sasl_plaintext',
    listeners: [{ name: 'ANONYMOUS', protocol: 'PLAINTEXT' }],
  })
  const { username = '', password = '' } = cluster.client ?? {}
  const owner = new KafkaClient({
    bootstrapServers: [cluster.bootstrap],
    clientId: 'test',
    runtime: createClientRuntime({ tls: null, sasl: { mechanism: 'PLAIN', username, password } }),
  })
  onTestFinished(() => owner.close().then(() => cluster.stop()))
  const topics = ['hidden', 'listed', 'open']
  await owner.admin.createTopics(topics.map((name) => ({ name, partitionCount: 1, replicationFactor: 1 })))
  const producer = owner.producer({})
  await Promise.all(topics.map((topic) => producer.send(record(topic, '7', '{}'))))
  await producer.close()
  const allow = (operation: number, resourceName: string) => ({
    principal: 'User:ANONYMOUS',
    host: '*',
    permissionType: PERMISSION.ALLOW,
    resourceType: RESOURCE.TOPIC,
    patternType: PATTERN.LITERAL,
    operation,
    resourceName,
  })
  await owner.admin.createAcls([allow(OPERATION.DESCRIBE, 'listed'), allow(OPERATION.READ, 'open')])
  const id = await saveConnection('anonymous', { bootstrapServers: cluster.listeners['ANONYMOUS'] ?? '' })
  await expect
    .poll(async () => (await readMap(id)).nodes.filter(({ kind }) => kind === 'topic'), POLL)
    .toMatchObject([{ name: 'listed' }, { name: 'open' }])
  expect(await trace('7', topics, { connectionId: id })).toMatchObject([
    {
      records: [],
      wasSearched: false,
      caveats: [{ code: 'unreadable' }],
    },
    {
      records: [],
      wasSearched: false,
      caveats: [{ code: 'unreadable', message: expect.stringContaining('Read') }],
    },
    { records: [{ offset: 0 }], caveats: [{ code: 'hidden' }] },
  ])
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

it('shows a running source with its topic, and a sink in place of its group', async () => {
  const converters = { 'key.converter': 'StringConverter', 'value.converter': 'StringConverter' }
  const file = path.join(loupe.dataDirectory, 'connect', 'files', 'out.txt')
  const configs = {
    generator: { 'connector.class': 'DatagenConnector', 'kafka.topic': 'generated', quickstart: 'orders' },
    archive: { 'connector.class': 'FileStreamSinkConnector', topics: 'generated', file },
  }
  const changes = Object.entries(configs).map(([connector, config]) => ({
    change: ClusterChange.parse({ type: 'saveConnector', connector, config: { ...converters, ...config } }),
  }))
  expect(await app.services.changes.apply({ connectionId, changes }, context)).toMatchObject([
    { state: 'done' },
    { state: 'done' },
  ])
  await expect
    .poll(async () => (await readMap()).nodes.filter(({ kind }) => kind === 'sink'), POLL)
    .toMatchObject([{ name: 'archive', detail: 'Sink', group: { groupId: 'connect-archive' } }])
  expect((await listEdges()).filter((edge) => edge.includes('generated')).sort()).toEqual([
    'source:generator > topic:generated',
    'topic:generated > sink:archive',
  ])
})

it('keeps the map when a Connect worker is down, and says so', async () => {
  // The cluster's own port answers, but not in HTTP.
  const security = { ...NO_CONNECTION_SECURITY, connectUrls: `http://${bootstrapServers}` }
  const id = await saveConnection('no worker', { security })
  await expect
    .poll(async () => listMessages((await readMap(id)).caveats).join(), POLL)
    .toMatch(/^Connectors are missing: /)
  expect(await listEdges(id)).toContain('topic:orders > group:fast')
})
