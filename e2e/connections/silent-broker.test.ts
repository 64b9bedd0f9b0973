/** All threads of the app share what one of them has learned about a broker or the login. */
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { WAIT_TIMEOUT_MS } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { ExactCopySpec } from '#contract/kafka/exact-copy'
import { ScanInput } from '#contract/kafka/messages'
import { ConnectionId } from '#contract/values'
import {
  CALL_CONTEXT,
  type CopyFixture,
  openCopyFixture,
  readPartitions,
  wholeTopic,
} from '../../electron/testing/copy-fixture.ts'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'
import {
  grant,
  type Listeners,
  PASSWORD,
  startLoupeListeners,
} from '../../electron/testing/rights/shared-cluster.ts'
import { collect } from '../../electron/testing/surfaces.ts'

const WAIT = { timeout: WAIT_TIMEOUT_MS }
const BYPASS = {
  code: 'bypassed',
  effect: 'advice',
  message: expect.stringContaining('Broker 2'),
}

const resources = new AsyncDisposableStack()
let listeners: Listeners
let owner: KafkaClient
let fixture: CopyFixture

beforeAll(async () => {
  listeners = resources.adopt(await startLoupeListeners(3), async (each) => {
    await each.stop()
  })
  const options = { bootstrapServers: listeners.open.split(','), clientId: 'owner', runtime: systemRuntime }
  owner = resources.adopt(new KafkaClient(options), (each) => each.close())
  const assignments = [0, 1, 2].map((partition) => ({
    partition,
    brokerIds: [0, 1, 2].map((index) => ((partition + index) % 3) + 1),
  }))
  await owner.admin.createTopics(
    ['orders', 'replayed'].map((name) => ({ name, partitionCount: -1, replicationFactor: -1, assignments })),
  )
  const records = Array.from({ length: 90 }, (_, index) => ({
    partition: index % 3,
    key: Buffer.from(`order-${1_000 + index}`),
    value: Buffer.from(`{"n":${index}}`),
  }))
  await owner.producer().sendBatch('orders', records)
  fixture = resources.adopt(await openCopyFixture(createTemporaryFolder()), ({ app }) => app.dispose())
})

afterAll(() => resources.disposeAsync())

/** Gives the user a connection with one proxy for each broker. */
async function connect(username: string) {
  await grant(owner, username, [
    ['ALLOW', 'READ', 'TOPIC', 'orders'],
    ['ALLOW', 'WRITE', 'TOPIC', 'replayed'],
  ])
  const silentIds = new Set()
  const hold = (brokerId: number) => () => (silentIds.has(brokerId) ? new Promise<void>(() => {}) : undefined)
  const proxies = await Promise.all(
    listeners.secured
      .split(',')
      .map((address, index) => startCountingProxy(address, { hold: hold(index + 1) })),
  )
  for (const proxy of proxies) resources.defer(() => proxy.close())
  const addresses = Object.assign({}, ...proxies.map((proxy) => proxy.addresses))
  const save = async (password: string, id?: ConnectionId) => {
    const login = { protocol: 'SASL_PLAINTEXT', mechanism: 'SCRAM-SHA-256', username }
    const input = ConnectionInput.parse({
      id,
      name: username,
      bootstrapServers: listeners.secured,
      color: 1,
      environment: 'staging',
      guard: 'open',
      security: { ...NO_CONNECTION_SECURITY, ...login, addresses },
      secrets: { password },
    })
    return ConnectionId.parse((await fixture.services.connections.save(input, CALL_CONTEXT)).id)
  }
  const connectionId = await save(PASSWORD)
  const readState = async () => {
    for await (const state of fixture.services.connections.watch({}, CALL_CONTEXT))
      if (state.id === connectionId) return state
    return null
  }
  return { connectionId, silentIds, proxies, save, readState }
}

async function read(connectionId: ConnectionId) {
  const scan = ScanInput.parse({
    ...wholeTopic(connectionId, 'orders'),
    order: 'oldest',
    limit: 1_000,
    readLimit: null,
    predicate: '',
    filters: [],
  })
  const events = await collect(fixture.services.messages.read(scan, CALL_CONTEXT))
  const count = events.flatMap((event) => (event.type === 'records' ? event.records : [])).length
  return { count, caveats: events.findLast((event) => event.type === 'progress')?.caveats }
}

it('reads from followers while a broker is silent, names it everywhere, and notices its return', async () => {
  const { connectionId, silentIds, readState } = await connect('reader')
  const { health, sql, flow, topics } = fixture.services
  expect(await read(connectionId)).toEqual({ count: 90, caveats: [] })
  silentIds.add(2)

  // The reader thread finds the broker, and the main thread learns of it.
  expect(await read(connectionId)).toEqual({ count: 90, caveats: [BYPASS] })
  await expect.poll(readState, WAIT).toMatchObject({ state: 'connected', silentBrokers: [{ brokerId: 2 }] })
  const { items } = await health.check({ connectionId }, CALL_CONTEXT)
  expect(items.map(({ title }) => title)).toEqual(['Broker 2 has not answered this computer'])
  const { partitions } = await topics.get({ connectionId, name: 'orders' }, CALL_CONTEXT)
  expect(partitions.map(({ endOffset }) => endOffset)).toEqual([30, 30, 30])

  const query = { connectionId, text: 'SELECT count(*) FROM orders', scope: 'all', parameters: {} } as const
  const run = (await collect(sql.run(query, CALL_CONTEXT))).find((event) => 'id' in event)
  assert(run)
  expect(JSON.stringify(await sql.rows({ runId: run.id, offset: 0 }, CALL_CONTEXT))).toContain('90')
  expect(run.result?.caveats).toContainEqual(BYPASS)
  const input = { connectionId, value: 'order-1001', topics: ['orders'], fromMs: null, allowsLarge: false }
  const traced = await collect(flow.trace(input, CALL_CONTEXT))
  expect(traced.find(({ type }) => type === 'topic')).toMatchObject({ records: [{ partition: 1 }] })
  expect(traced.findLast(({ type }) => type === 'progress')).toMatchObject({ caveats: [BYPASS] })
  const target = {
    type: 'file',
    path: path.join(createTemporaryFolder(), 'orders.jsonl'),
    format: 'ndjson',
  } as const
  const copy = await fixture.run({ source: wholeTopic(connectionId, 'orders'), target })
  expect(copy).toMatchObject({ state: 'done', counts: { written: 90 } })
  const openId = await fixture.connect('direct', { bootstrap: listeners.open })
  expect(
    await fixture.run({
      source: wholeTopic(connectionId, 'orders'),
      target: { type: 'topic', connectionId: openId, topic: 'copied', usesTransactions: false },
    }),
  ).toMatchObject({ state: 'done', counts: { written: 90 } })
  const period = ExactCopySpec.parse({ topics: ['orders'], period: { fromMs: 0, toMs: null } })
  const exactPlan = await fixture.services.exactCopy.plan({ ...period, sourceId: connectionId }, CALL_CONTEXT)
  expect(exactPlan.topics).toMatchObject([{ name: 'orders', recordCount: 90 }])

  silentIds.clear()
  await expect.poll(readState, WAIT).not.toHaveProperty('silentBrokers')
  await expect.poll(() => read(connectionId), WAIT).toEqual({ count: 90, caveats: [] })
})

it('writes each record once if a copy without transactions waits for a silent broker', async () => {
  const { connectionId, silentIds } = await connect('writer')
  const source = wholeTopic(await fixture.connect('open', { bootstrap: listeners.open }), 'orders')
  silentIds.add(2)
  const id = await fixture.start({ source, target: { type: 'topic', connectionId, topic: 'replayed' } })
  await fixture.waitFor(id, ({ state }) => state === 'waiting')
  silentIds.clear()
  expect(await fixture.waitForEnd(id)).toMatchObject({ state: 'done', progress: { counts: { written: 90 } } })
  expect(await readPartitions(owner, 'replayed')).toEqual(await readPartitions(owner, 'orders'))
})

it('stops all logins after a refused password, until the connection is saved', async () => {
  const { connectionId, proxies, save, readState } = await connect('dana')
  await fixture.services.topics.list({ connectionId }, CALL_CONTEXT)
  await owner.admin.setScramPassword({ user: 'dana', mechanism: 'SCRAM-SHA-256', password: 'changed' })
  await sleep(1_000) // every broker applies it
  const countLogins = () =>
    proxies.flatMap((proxy) => proxy.take()).filter(({ api }) => api === 'SaslHandshake').length
  countLogins()

  // The main thread still has its socket, so only the reader thread is refused.
  await expect(read(connectionId)).rejects.toThrow('did not accept the credentials')
  await expect.poll(readState, WAIT).toMatchObject({ state: 'failed', nextCheckMs: null })
  expect(countLogins()).toBeLessThanOrEqual(3)
  await expect(read(connectionId)).rejects.toThrow('did not accept the credentials')
  expect(countLogins()).toBe(0)

  await save('changed', connectionId)
  expect(await read(connectionId)).toEqual({ count: 90, caveats: [] })
})
