/** Mirrors between two local clusters, through the services of the app. The tests build on each other. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { Drill, MirrorSpec } from '#contract/kafka/mirror'
import { ConnectionId, LOCAL_CONNECTION_ID } from '#contract/values'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import type { App } from '../../electron/wiring/create-app.ts'

const POLL = { timeout: WAIT_TIMEOUT_MS }
const fixture = createCommandFixture()
const context = { signal: new AbortController().signal }
const worker = { connectionId: LOCAL_CONNECTION_ID }
const address = { ...worker, connector: 'dr-source' }
let app: App
let spec: MirrorSpec
let east: Awaited<ReturnType<typeof openCluster>>
let west: typeof east

async function openCluster(connectionId: ConnectionId) {
  const { bootstrapServers, schemaRegistry } = await app.services.localCluster.status(
    { connectionId },
    context,
  )
  const client = new KafkaClient({
    bootstrapServers: [bootstrapServers],
    clientId: 'test',
    runtime: systemRuntime,
  })
  return {
    connectionId,
    bootstrapServers,
    client,
    admin: client.admin,
    create: (name: string, partitionCount = 1, configs: Record<string, string> = {}) =>
      client.admin.createTopics([
        { name, partitionCount, replicationFactor: 1, configs: new Map(Object.entries(configs)) },
      ]),
    async write(topic: string, values: readonly (string | Buffer)[]) {
      const producer = client.producer({})
      await Promise.all(
        values.map((value) => producer.send({ topic, partition: 0, key: null, value: Buffer.from(value) })),
      )
      await producer.close()
    },
    commit: (groupId: string, topic: string, offset: number) =>
      client.admin.alterGroupOffsets(groupId, [{ topic, partition: 0, offset }]),
    register: (type: string) =>
      fetch(`${schemaRegistry}/subjects/s-value/versions`, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ schema: JSON.stringify({ type }) }),
      }),
  }
}

async function saveRemote(name: string, fields: object) {
  const input = {
    name,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security: NO_CONNECTION_SECURITY,
    ...fields,
  }
  return ConnectionId.parse((await app.services.connections.save(ConnectionInput.parse(input), context)).id)
}

async function readLast<Item>(items: AsyncIterable<Item>): Promise<Item | undefined> {
  let last: Item | undefined
  for await (const item of items) last = item
  return last
}

const range = (from: number, to: number) =>
  Array.from({ length: to - from }, (_, index) => `order ${from + index}`)
const plan = async (changes: Partial<MirrorSpec>, on = worker) =>
  (await app.services.mirror.plan({ ...on, spec: { ...spec, ...changes } }, context)).findings
    .map(({ level, text }) => `${level}: ${text}`)
    .join('\n')
const create = (changes: Partial<Parameters<App['services']['mirror']['create']>[0]>) =>
  app.services.mirror.create({ ...worker, ...spec, acceptsPlainSecrets: false, ...changes }, context)
const status = (input: object = {}) => app.services.mirror.status({ ...address, ...input }, context)
const lag = async () => (await status()).topics[0]?.partitions[0]
const verify = () => readLast(app.services.mirror.verify(address, context))

async function stopConnectors(...names: string[]) {
  const changes = names.map((connector) => ({
    change: { type: 'connectorState', connector, state: 'STOPPED' } as const,
  }))
  await app.services.changes.apply({ ...worker, changes }, context)
}

beforeAll(async () => {
  app = await fixture.startApp()
  await app.startLocalCluster()
  const settings = { name: 'east', brokerCount: 1, kafkaVersion: '4.1', isSecured: false } as const
  const connectionId = ConnectionId.parse(
    (await app.services.localCluster.create(settings, context)).connectionId,
  )
  await app.services.localCluster.start({ connectionId }, context)
  ;[east, west] = await Promise.all([openCluster(connectionId), openCluster(LOCAL_CONNECTION_ID)])
  spec = {
    name: 'dr',
    sourceId: east.connectionId,
    targetId: west.connectionId,
    sourceAlias: 'east',
    targetAlias: 'west',
    topics: 'orders',
    groups: '',
    keepsTopicNames: true,
    isExactlyOnce: false,
    syncsGroupOffsets: true,
    readsSourceOnly: false,
    settings:
      'emit.checkpoints.interval.seconds=0\r\nsync.group.offsets.interval.seconds=0\r\nrefresh.groups.interval.seconds=0',
  }
  await east.create('orders', 2)
  await east.write('orders', range(0, 100))
  await east.admin.deleteRecords('orders', [{ partition: 0, offset: 10 }])
  await east.commit('billing', 'orders', 60)
})
afterAll(async () => {
  await Promise.all([east.client.close(), west.client.close()])
  await app.dispose()
  fixture.remove()
})

it('refuses a target that would be wrong, and warns about a smaller size limit', async () => {
  await Promise.all([east.create('big', 3), west.create('big', 1, { 'max.message.bytes': '1000' })])
  await Promise.all([
    east.register('int'),
    west.register('string'),
    east.write('big', [Buffer.from([0, 0, 0, 0, 1, 2])]),
  ])
  const text = await plan({ topics: 'big' })
  expect(text).not.toContain('partition')
  expect(text).toContain('warning: big accepts 1000 bytes')
  expect(text).toMatch(/error: .*another schema.* 1\b.* big/)
  await west.write('big', range(0, 1))
  await west.admin.alterConfigs({ type: 'topic', name: 'big' }, [
    { name: 'cleanup.policy', value: 'compact', operation: 'set' },
  ])
  await expect.poll(() => plan({ topics: 'big' })).toContain('error: big already contains records')
  expect(await plan({ topics: 'big' })).toContain('error: big has 1 partition, but big has 3')
  expect(
    await plan({ topics: 'big', settings: 'loupe.allow=outdated, moved-keys,unreadable,expired' }),
  ).not.toContain('error')
  expect(await plan({})).toBe('')
  await expect(plan({ topics: '(' })).rejects.toMatchObject({ code: 'invalid-input' })
})

it('leaves out the topics of services, and refuses one that the user names', async () => {
  const all = { ...spec, topics: '', settings: 'topics.exclude=big' }
  const { topics } = await app.services.mirror.plan({ ...worker, spec: all }, context)
  expect(topics.map(({ topic }) => topic)).toEqual(['orders'])
  expect(await plan({ topics: '_schemas' })).toMatch(/error: _schemas .*service/)
})

it('names a topic once for all its ids that the target lacks', async () => {
  await east.create('evolved', 1)
  for (const type of ['long', 'double']) await east.register(type)
  await east.write(
    'evolved',
    [2, 3].map((id) => Buffer.from([0, 0, 0, 0, id, 0, 0, 0, 0, 0, 0, 0, 0])),
  )
  expect(await plan({ topics: 'evolved' })).toMatch(/lacks the schema ids \d, \d of evolved\./)
})

it('refuses a retention that deletes records, and ids that it cannot compare', async () => {
  await Promise.all([east.create('brief', 1, { 'retention.ms': '3600000' }), west.create('brief')])
  expect(await plan({ topics: 'brief' })).toBe('')
  await west.write('brief', range(0, 1))
  expect(await plan({ topics: 'brief' })).toMatch(/error: brief .*retention/)
  expect(await plan({ topics: 'brief', settings: 'loupe.allow=expired' })).not.toContain('error')
  const sourceId = await saveRemote('no registry', { bootstrapServers: east.bootstrapServers })
  expect(await plan({ sourceId, topics: 'big' })).toMatch(/error: .* big .*compared/)
  await app.services.connections.remove({ connectionId: sourceId }, context)
  const { configs } = await app.services.mirror.plan({ ...worker, spec }, context)
  for (const config of configs) expect(config).toHaveProperty(['source.cluster.schema.registry.url'])
})

it('refuses a mirror onto itself, also through a second connection', async () => {
  const sourceId = await saveRemote('again', { bootstrapServers: west.bootstrapServers })
  await expect(create({ sourceId })).rejects.toThrow('onto itself')
})

it('applies the write protection of the target, and of a source that keeps the offset syncs', async () => {
  const targetId = await saveRemote('typed', { bootstrapServers: west.bootstrapServers, guard: 'typed' })
  await expect(create({ targetId })).rejects.toMatchObject({
    code: 'confirmation-required',
    detail: { objectName: 'dr' },
  })
  const sourceId = await saveRemote('locked', { bootstrapServers: east.bootstrapServers, guard: 'readOnly' })
  await expect(create({ sourceId })).rejects.toMatchObject({ code: 'read-only' })
  const settings = 'offset-syncs.topic.location=source'
  await expect(create({ sourceId, readsSourceOnly: true, settings })).rejects.toMatchObject({
    code: 'read-only',
  })
  expect(await plan({ sourceId, readsSourceOnly: true })).toBe('')
  expect(await app.services.mirror.list(worker, context)).toEqual([])
})

it('keeps the login of a secured source out of the config, and asks before a remote worker gets it', async () => {
  const settings = { name: 'secured', brokerCount: 1, kafkaVersion: '4.1', isSecured: true } as const
  const sourceId = ConnectionId.parse(
    (await app.services.localCluster.create(settings, context)).connectionId,
  )
  await app.services.localCluster.start({ connectionId: sourceId }, context)
  const { url } = (await app.services.connect.list(worker, context)).worker
  const security = { ...NO_CONNECTION_SECURITY, connectUrls: url }
  const connectionId = await saveRemote('remote worker', {
    bootstrapServers: west.bootstrapServers,
    security,
  })
  const changes = { name: 'safe', sourceId, sourceAlias: 'safe', topics: 'none' }
  await expect(create({ ...changes, connectionId })).rejects.toThrow(
    'source.cluster.sasl.jaas.config as plain text',
  )
  await create(changes)
  const config = await (await fetch(`${url}/connectors/safe-source/config`)).text()
  expect(config).toMatch(/"source.cluster.sasl.jaas.config":"\$\{loupe:/)
  expect(config).not.toContain('password')
  await expect
    .poll(async () => (await status({ connector: 'safe-source' })).heartbeatMs, POLL)
    .toBeGreaterThan(0)
  await stopConnectors('safe-source', 'safe-checkpoint', 'safe-heartbeat')
  await app.services.localCluster.stop({ connectionId: sourceId }, context)
})

it('creates no connector if one of the three is refused', async () => {
  await expect(create({ settings: 'emit.heartbeats.interval.seconds=often' })).rejects.toThrow(
    'emit.heartbeats',
  )
  expect((await app.services.mirror.list(worker, context)).map(({ name }) => name)).toEqual(['safe'])
})

it('shows the lag and the positions of a group on both sides, and finds the sides equal', async () => {
  expect(await create({})).toEqual({ connector: 'dr-source' })
  await expect
    .poll(async () => (await status()).groups[0]?.positions[0], POLL)
    .toMatchObject({
      committedOffset: 60,
      translatedOffset: 50,
      remoteCommittedOffset: 50,
      translation: 'exact',
    })
  expect(await lag()).toMatchObject({ position: 100, remoteEndOffset: 90, lagRecords: 0, behindMs: 0 })
  expect(await verify()).toMatchObject({
    isDone: true,
    topics: [{ equal: 90, missing: 0 }],
    differences: [],
    caveats: [],
  })
})

it('does not call a translation exact if the offset on the target is beyond it', async () => {
  await west.commit('billing', 'orders', 55)
  expect((await status()).groups[0]?.positions[0]?.translation).toBe('skips')
  await west.commit('billing', 'orders', 50)
})

it('names the group of a sink, which has offsets in its topics but is not mirrored', async () => {
  await Promise.all([east.commit('connect-warehouse', 'orders', 20), east.commit('connect-other', 'big', 0)])
  expect(await status()).toMatchObject({
    groups: [{ groupId: 'billing' }],
    excludedGroupIds: ['connect-warehouse'],
    hasReadAllGroups: true,
  })
})

it('refuses a topic that a mirror from another connection fills', async () => {
  const sourceId = await saveRemote('north', { bootstrapServers: east.bootstrapServers })
  const north = { name: 'north', sourceId, sourceAlias: 'north' }
  expect(await plan(north)).toMatch(/error: orders .*east and north/)
  expect(await plan({ ...north, settings: 'loupe.allow=shared-topics' })).not.toContain('error')
  expect(await plan({ ...north, keepsTopicNames: false })).toBe('')
  for (const changes of [{ ...north, topics: 'big' }, { name: 'twin' }])
    expect(await plan(changes)).not.toContain('would get records')
})

it('refuses a loop, and a second copy of a topic', async () => {
  const back = {
    name: 'back',
    sourceId: west.connectionId,
    targetId: east.connectionId,
    sourceAlias: 'west',
    targetAlias: 'east',
  }
  expect(await plan(back)).toMatch(/error: orders .*loop.* dr\b/)
  const failback = /error: .*opposite.* orders/
  expect(await plan(back)).toMatch(failback)
  expect(await plan({ ...back, settings: 'consumer.auto.offset.reset=latest' })).not.toMatch(failback)
  expect(await plan({ name: 'twin' })).toContain('error: The mirror dr already copies orders')
})

it('counts lost, repeated and skipped records in a drill, and changes nothing', async () => {
  await stopConnectors('dr-source', 'dr-checkpoint')
  await east.write('orders', range(100, 107))
  await Promise.all([
    east.commit('billing', 'orders', 103),
    east.commit('hasty', 'orders', 20),
    west.commit('hasty', 'orders', 15),
    east.commit('unknown', 'orders', 20),
  ])
  expect(await lag()).toMatchObject({ lagRecords: 7, behindMs: expect.any(Number) })
  const before = await status()
  expect(before.groups.map(({ positions }) => positions[0]?.translation)).toEqual(['ahead', 'none', 'none'])
  const drill = await readLast(app.services.mirror.drill(address, context))
  expect(drill).toMatchObject({
    isDone: true,
    topics: [{ topic: 'orders', lostCount: 7, firstLost: { partition: 0, offset: 100 } }],
    groups: [
      { groupId: 'billing', lostCount: 4, repeatedCount: 40, skippedCount: 0 },
      { groupId: 'hasty', lostCount: 7, repeatedCount: 0, skippedCount: 5 },
      { groupId: 'unknown', lostCount: 7 },
    ],
    findings: [{ text: expect.stringContaining('unknown has no offset') }],
    caveats: [],
  })
  expect((await status()).groups).toEqual(before.groups)
})

it('judges a group by the offset at which it continues, also after a reset on the source', async () => {
  const position = async () => (await status()).groups[0]?.positions[0]
  await east.commit('billing', 'orders', 30)
  expect(await position()).toMatchObject({ translation: 'skips' })
  await Promise.all([east.commit('billing', 'orders', 60), west.commit('billing', 'orders', 45)])
  expect(await position()).toMatchObject({ translation: 'repeats', maxRepeatedCount: 5 })
  await west.commit('billing', 'orders', 999)
  const drill = await readLast(app.services.mirror.drill(address, context))
  expect(drill?.findings[0]?.text).toContain('out of range in 1 ')
  await Promise.all([east.commit('billing', 'orders', 103), west.commit('billing', 'orders', 50)])
})

it('stops the source in a drill, and starts it again also after a cancel', async () => {
  const sourceState = async () => (await app.services.localCluster.status(east, context)).state
  const controller = new AbortController()
  const cancelled = readLast(app.services.mirror.drill({ ...address, stopSeconds: 600 }, controller)).catch(
    (error: unknown) => error,
  )
  await expect.poll(sourceState, POLL).toBe('stopped')
  const blind = await status({ sourceId: east.connectionId })
  expect(blind.findings[0]?.text).toContain('east is not running')
  expect(blind.groups[0]?.positions[0]).toMatchObject({ committedOffset: null, translatedOffset: 50 })
  controller.abort()
  expect(await cancelled).toBe(controller.signal.reason)
  expect(await sourceState()).toBe('running')
  let drill: Drill | undefined
  let whenWritten: Promise<void> | undefined
  for await (drill of app.services.mirror.drill({ ...address, stopSeconds: 0 }, context))
    if (drill.steps.length === 2) whenWritten ??= east.write('orders', ['after the restart'])
  await whenWritten
  expect(drill).toMatchObject({ hasStoppedSource: true, topics: [{ lostCount: 7 }], caveats: [] })
  expect(drill?.groups).toMatchObject([{ repeatedCount: 40 }, { skippedCount: 5 }, { groupId: 'unknown' }])
})

it('reports a gap, and lists records that only one side has', async () => {
  await west.write('orders', ['stray'])
  const offsets = [
    { partition: '{"cluster":"east","partition":0,"topic":"orders"}', offset: '{"offset":101}' },
  ]
  await app.services.changes.apply(
    { ...worker, changes: [{ change: { type: 'connectorOffsets', connector: 'dr-source', offsets } }] },
    context,
  )
  expect(await verify()).toMatchObject({
    topics: [{ equal: 90, missing: 2, extra: 1, pending: 6 }],
    differences: [
      { kind: 'missing', partition: 0, firstOffset: 100, lastOffset: 101, count: 2 },
      { kind: 'extra', firstOffset: 90, count: 1 },
    ],
  })
  await east.admin.deleteRecords('orders', [{ partition: 0, offset: 105 }])
  const gap = { text: expect.stringContaining('Gap in orders-0: the offsets 102 to 104') }
  expect((await status()).findings).toMatchObject([gap])
  await app.services.mirror.resume({ ...address, sourceId: east.connectionId }, context)
  await expect.poll(lag, POLL).toMatchObject({ position: 108, lagRecords: 0 })
  expect((await status()).findings).toMatchObject([gap])
})

it('finds no difference and no loss in an exactly-once mirror of transactions, also while they are written', async () => {
  await east.create('ledger', 1, { 'cleanup.policy': 'compact,delete' })
  const producer = east.client.transactionalProducer({ transactionalId: 'ledger' })
  let count = 0
  const write = async (end: 'commit' | 'abort') => {
    await producer.begin()
    const records = range(count, count + 10).map((text, index) => ({
      key: Buffer.from(`key ${index}`),
      value: Buffer.from(`${end} ${text}`),
      headers: [{ key: 'h', value: Buffer.from(text) }],
    }))
    await producer.sendBatch('ledger', records)
    await producer[end]()
    if (end === 'commit') count += records.length
  }
  for (const end of ['commit', 'abort', 'commit'] as const) await write(end)
  await east.commit('audit', 'ledger', 25)
  const changes = {
    name: 'tx',
    sourceAlias: 'tx',
    topics: 'ledger',
    keepsTopicNames: false,
    isExactlyOnce: true,
  }
  const tx = { ...worker, ...(await create(changes)) }
  await expect
    .poll(async () => (await status(tx)).groups[0]?.positions[0]?.remoteCommittedOffset ?? 0, POLL)
    .toBeGreaterThan(0)
  for (let round = 0; round < 5; round += 1) {
    const writing = write('commit').then(() => write('abort'))
    const [report, drill] = await Promise.all([
      readLast(app.services.mirror.verify(tx, context)),
      readLast(app.services.mirror.drill(tx, context)),
      writing,
    ])
    expect(report).toMatchObject({ differences: [], caveats: [] })
    expect(drill?.groups).toMatchObject([{ repeatedCount: 0, skippedCount: 0 }])
  }
  await producer.close()
  await expect
    .poll(() => readLast(app.services.mirror.verify(tx, context)), POLL)
    .toMatchObject({ topics: [{ equal: count, pending: 0 }] })
  expect((await status(tx)).topics[0]?.partitions[0]?.lagRecords).toBe(0)
  expect((await readLast(app.services.mirror.drill(tx, context)))?.topics).toMatchObject([{ lostCount: 0 }])
})

it('accounts for replaced topics, skipped topics, and records behind an open transaction', async () => {
  const topics = ['x.deleted', 'x.heartbeats', 'x.held', 'x.replaced']
  for (const topic of topics) {
    await east.create(topic)
    await east.write(topic, range(0, 3))
  }
  const changes = { name: 'x', sourceAlias: 'x', topics: 'x[.].*', keepsTopicNames: false }
  const x = { ...worker, ...(await create(changes)) }
  await east.create('x.west.sales')
  const next = { ...changes, name: 'y', sourceAlias: 'y', topics: 'x.west.sales' }
  await expect.poll(() => plan(next), POLL).toContain('error: x.west.sales would not be copied')
  expect(await plan(next)).not.toContain('No topic')
  expect(await plan({ ...next, targetAlias: 'dr' })).not.toContain('error')
  const lags = async () => (await status(x)).topics.map(({ partitions }) => partitions[0]?.lagRecords)
  await expect.poll(lags, POLL).toEqual([0, 0, 0, 0])
  await stopConnectors('x-source', 'x-checkpoint', 'x-heartbeat')
  await expect
    .poll(
      async () =>
        (await app.services.connect.offsets(x, context)).filter(
          ({ partition, offset }) => partition.includes('"x.') && offset?.includes('"offset":2'),
        ).length,
      POLL,
    )
    .toBe(4)
  const producer = east.client.transactionalProducer({ transactionalId: 'held' })
  await producer.begin()
  await producer.send({ topic: 'x.held', key: null, value: Buffer.from('open') })
  await east.write('x.held', range(3, 5))
  const other = east.client.transactionalProducer({ transactionalId: 'other' })
  // The last transaction stays open. It can begin only after the markers of the others are written.
  for (const end of ['abort', 'commit', null] as const) {
    await other.begin()
    await other.send({ topic: 'x.held', key: null, value: Buffer.from(`${end}`) })
    if (end !== null) await other[end]()
  }
  await Promise.all([east.admin.deleteTopics(['x.replaced']), west.admin.deleteTopics(['x.x.deleted'])])
  await east.create('x.replaced')
  await east.write('x.replaced', range(10, 13))
  const [report, drill] = await Promise.all([
    readLast(app.services.mirror.verify(x, context)),
    readLast(app.services.mirror.drill(x, context)),
  ])
  const held = expect.stringContaining('in x.held-0 holds back up to 8 records')
  expect(report).toMatchObject({ topics: topics.map((topic) => ({ topic })), caveats: [] })
  expect(report?.topics[2]).toMatchObject({ equal: 3, pending: 3 })
  expect(drill).toMatchObject({ topics: [3, 0, 3, 3].map((lostCount) => ({ lostCount })), caveats: [] })
  expect(drill?.findings.map(({ text }) => text)).toContainEqual(held)
  expect(await lags()).toEqual([3, 0, 8, 3])
  expect((await status(x)).findings.map(({ text }) => text)).toEqual([
    expect.stringContaining('x.x.deleted was deleted on'),
    expect.stringContaining('x.replaced was deleted on east'),
    expect.stringContaining('x.west.sales is not copied'),
    held,
  ])
  await Promise.all([producer.abort(), other.abort()])
  await Promise.all([producer.close(), other.close()])
})

it('looks at partitions that only the target has, and at those in which a group has no offset', async () => {
  await Promise.all([east.create('x.wide', 2), west.create('x.x.wide', 3)])
  const producer = west.client.producer({})
  for (const partition of [1, 2])
    await producer.send({ topic: 'x.x.wide', partition, key: null, value: null })
  await producer.close()
  await east.commit('narrow', 'x.wide', 0)
  const x = { ...worker, connector: 'x-source' }
  expect((await readLast(app.services.mirror.verify(x, context)))?.topics.at(-1)).toMatchObject({ extra: 2 })
  const drill = await readLast(app.services.mirror.drill(x, context))
  expect(drill?.findings.map(({ text }) => text).join()).toContain('narrow has no offset')
})

it('pairs a record without a timestamp with its copy', async () => {
  const producer = east.client.producer({})
  await producer.send({
    topic: 'x.wide',
    partition: 0,
    key: null,
    value: Buffer.from('old'),
    timestampMs: -1,
  })
  await Promise.all([producer.close(), west.write('x.x.wide', ['old'])])
  const report = await readLast(app.services.mirror.verify({ ...worker, connector: 'x-source' }, context))
  expect(report?.topics.at(-1)).toMatchObject({ equal: 1, pending: 0 })
})

it('says that a group skips the copies that only the target has deleted', async () => {
  await west.admin.deleteRecords('tx.ledger', [{ partition: 0, offset: 40 }])
  expect((await status({ connector: 'tx-source' })).groups[0]?.positions[0]?.translation).toBe('skips')
})

it.for(['heartbeat', 'checkpoint', 'source'])(
  'says that a mirror lacks its %s connector, and completes it',
  async (role) => {
    const name = `lacks-${role}`
    await east.create(name, 1)
    await create({ name, topics: name })
    const whole = { ...worker, connector: `${name}-source` }
    expect((await app.services.mirror.describe(whole, context)).missingRoles).toEqual([])
    await app.services.changes.apply(
      { ...worker, changes: [{ change: { type: 'deleteConnector', connector: `${name}-${role}` } }] },
      context,
    )
    const mirrors = await app.services.mirror.list(worker, context)
    expect(mirrors.filter(({ missingRoles }) => missingRoles.length > 0)).toMatchObject([
      { name, missingRoles: [role] },
    ])
    await east.write(name, ['later'])
    await app.services.mirror.complete(whole, context)
    await expect
      .poll(() => app.services.mirror.describe(whole, context), POLL)
      .toMatchObject({ missingRoles: [], connectors: Array(3).fill({ state: 'RUNNING' }) })
    await expect
      .poll(async () => (await readLast(app.services.mirror.verify(whole, context)))?.topics, POLL)
      .toMatchObject([{ topic: name, equal: 1 }])
  },
)
