/** Long work on a remote cluster gives the same result if the cluster is away for a while, whenever that happens. */
import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import type { RunningCluster } from '#broker/launch'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { createTemporaryFolder } from '#broker/testing/temporary-folder'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import { createSearchFilter } from '#contract/types/record-filter'
import { ConnectionId } from '#contract/values'
import { inParallel } from '../../electron/runtime/in-parallel.ts'
import { CALL_CONTEXT, type CopyFixture, openCopyFixture } from '../../electron/testing/copy-fixture.ts'
import { startCountingProxy } from '../../electron/testing/counting-proxy.ts'

/** Longer than the client's own retries. */
const SHORT_OUTAGE_MS = 1_000
/** Longer than any reader waits for a local cluster. */
const LONG_OUTAGE_MS = 17_000
const WHOLE_TOPIC = {
  topic: 'orders',
  partitions: [],
  from: { type: 'earliest' },
  to: { type: 'latest' },
  isolation: 'readCommitted',
} as const

const resources = new AsyncDisposableStack()
let cluster: RunningCluster
let fixture: CopyFixture
let folder: string
let runCount = 0

beforeAll(async () => {
  const configs = { 'offsets.topic.num.partitions': 1 }
  cluster = resources.adopt(await startTestCluster({ brokers: 1, configs }), (each) => each.stop())
  const options = { bootstrapServers: [cluster.bootstrap], clientId: 'owner', runtime: systemRuntime }
  const owner = resources.adopt(new KafkaClient(options), (each) => each.close())
  await owner.admin.createTopics([{ name: 'orders', partitionCount: 2, replicationFactor: 1 }])
  const records = Array.from({ length: 200 }, (_, index) => ({
    partition: index % 2,
    key: Buffer.from(`k${index % 25}x`),
    value: Buffer.from(`{"n":${index}}`),
  }))
  await owner.producer().sendBatch('orders', records)
  await owner.admin.alterGroupOffsets('billing', [{ topic: 'orders', partition: 0, offset: 100 }])
  folder = resources.adopt(createTemporaryFolder(), (each) =>
    fs.rmSync(each, { recursive: true, force: true }),
  )
  fixture = resources.adopt(await openCopyFixture(folder), ({ app }) => app.dispose())
})

afterAll(() => resources.disposeAsync())

async function collect<Item>(stream: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = []
  for await (const item of stream) items.push(item)
  return items
}

async function search(connectionId: ConnectionId) {
  const query = { order: 'oldest', limit: 100, readLimit: null, predicate: '' } as const
  const input = {
    ...WHOLE_TOPIC,
    ...query,
    connectionId,
    partitions: [],
    filters: [createSearchFilter('k7x')],
  }
  const events = await collect(fixture.services.messages.read(input, CALL_CONTEXT))
  return { count: events.flatMap((event) => (event.type === 'records' ? event.records : [])).length }
}

async function trace(connectionId: ConnectionId) {
  const input = { connectionId, value: 'k7x', topics: ['orders'], fromMs: null, allowsLarge: false }
  const events = await collect(fixture.services.flow.trace(input, CALL_CONTEXT))
  const topic = events.find((event) => event.type === 'topic')
  return {
    count: topic?.records.length,
    caveats: topic?.caveats,
    readers: topic?.readers.map(({ groupId }) => groupId),
  }
}

async function query(connectionId: ConnectionId) {
  const { sql } = fixture.services
  const input = { connectionId, text: 'SELECT sum(n) FROM orders', scope: 'all', parameters: {} } as const
  const run = (await collect(sql.run(input, CALL_CONTEXT))).find((event) => 'id' in event)
  return { rows: await sql.rows({ runId: run?.id ?? '', offset: 0 }, CALL_CONTEXT) }
}

async function exportTopic(connectionId: ConnectionId) {
  const file = path.join(folder, `${connectionId}.jsonl`)
  const { state } = await fixture.run({
    source: { ...WHOLE_TOPIC, type: 'topic', connectionId, partitions: [] },
    target: { type: 'file', path: file, format: 'ndjson' },
  })
  const lines = fs.readFileSync(file, 'utf8').trim().split('\n')
  return { state, count: lines.length, distinctCount: new Set(lines).size }
}

/** Runs the work on a new connection. From its answer number `outage.index` on, all sockets close for a while. */
async function runWork(
  work: (connectionId: ConnectionId) => Promise<object>,
  outage?: { readonly index: number; readonly durationMs: number },
) {
  const { connections, topics } = fixture.services
  let apis: string[] | null = null
  let downUntilMs = 0
  const proxy = await startCountingProxy(cluster.bootstrap, {
    intercept: ({ api, response }) => {
      if (apis !== null && apis.push(api) - 1 === outage?.index) downUntilMs = Date.now() + outage.durationMs
      return Date.now() < downUntilMs ? null : response
    },
  })
  try {
    runCount += 1
    const profile = ConnectionInput.parse({
      name: `Run ${runCount}`,
      bootstrapServers: proxy.bootstrap,
      color: 1,
      environment: 'staging',
      guard: 'readOnly',
      security: { ...NO_CONNECTION_SECURITY, addresses: proxy.addresses },
    })
    const connectionId = ConnectionId.parse((await connections.save(profile, CALL_CONTEXT)).id)
    await topics.list({ connectionId }, CALL_CONTEXT)
    apis = []
    const result = await work(connectionId).catch((error: unknown) => ({ error: String(error) }))
    return { result, apis }
  } finally {
    proxy.close()
  }
}

it.concurrent.for([
  ['a search', search, { count: 8 }],
  ['a trace', trace, { count: 8, caveats: [], readers: ['billing'] }],
  ['a query', query, { rows: [['19900']] }],
  ['an export', exportTopic, { state: 'done', count: 200, distinctCount: 200 }],
] as const)('%s continues after an outage in each of its phases', async ([, work, expected], { expect }) => {
  const { result, apis } = await runWork(work)
  expect(result).toEqual(expected)
  const phaseStarts = [...apis.keys()].filter((index) => apis[index] !== apis[index - 1])
  // The others share a thread, which runs one query at a time and keeps few clients.
  await inParallel(phaseStarts, work === exportTopic ? 4 : 1, async (index) => {
    const durationMs = index === apis.indexOf('Fetch') ? LONG_OUTAGE_MS : SHORT_OUTAGE_MS
    const disturbed = await runWork(work, { index, durationMs })
    expect.soft(disturbed.result, `after ${disturbed.apis.slice(0, index + 1).join(' ')}`).toEqual(expected)
  })
})
