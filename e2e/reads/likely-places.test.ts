/** Looks for old records in topics that are large enough for guesses, through the window's call, a trace and MCP. */
import avro from 'avsc'
import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import { KafkaClient, partitionForKey } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { ConnectionInput, NO_CONNECTION_SECURITY } from '#contract/app/connections'
import type { TraceEvent } from '#contract/kafka/flow'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { createSearchFilter } from '#contract/types/record-filter'
import { ConnectionId } from '#contract/values'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { RECORD_TOOLS } from '../../electron/cli/mcp/record-tools.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { readTopics } from '../../electron/engines/read/scan/read-topics.ts'
import { trace } from '../../electron/services/flow/trace.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { registerSchema } from '../../electron/testing/company/service-calls.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'

const PARTITION_COUNT = 20
const KEY_SCHEMA = { type: 'record', name: 'Key', fields: [{ name: 'customer', type: 'long' }] }
/** An old record, which a search in the order of time reaches last. */
const WANTED = 1_234
const { signal } = new AbortController()
const resources = new AsyncDisposableStack()
let backend: Backend
let client: KafkaClient
let connectionId: ConnectionId

const customerOf = (index: number) => 10_000_000 + ((index * 7_919_117) % 89_999_999)

async function fill(
  topic: string,
  recordCount: number,
  toRecord: (index: number) => { key: Buffer; value: string },
) {
  await client.admin.createTopics([{ name: topic, partitionCount: PARTITION_COUNT, replicationFactor: 1 }])
  const producer = client.producer({})
  const startMs = Math.floor(Date.now() / 86_400_000 - 1) * 86_400_000
  for (let first = 0; first < recordCount; first += 2_000) {
    const records = Array.from({ length: 2_000 }, (_, position) => {
      const { key, value } = toRecord(first + position)
      const timestampMs = startMs + 100 * (first + position)
      return { key, value: Buffer.from(value), timestampMs, partition: partitionForKey(key, PARTITION_COUNT) }
    })
    await producer.sendBatch(topic, records)
  }
  await producer.close()
}

beforeAll(async () => {
  const cluster = resources.adopt(await startTestCluster({ brokers: 1, schemaRegistry: true }), (each) =>
    each.stop(),
  )
  const options = { bootstrapServers: [cluster.bootstrap], clientId: 'test', runtime: systemRuntime }
  client = resources.adopt(new KafkaClient(options), (each) => each.close())
  const fixture = resources.adopt(createCommandFixture(), (each) => each.remove())
  const app = resources.adopt(await fixture.startApp(), (each) => each.dispose())
  backend = resources.adopt(await openBackend(fixture.dataDirectory, 'save'), async (each) => {
    await each.close()
  })
  const input = ConnectionInput.parse({
    name: 'Large',
    bootstrapServers: cluster.bootstrap,
    color: 1,
    environment: 'staging',
    guard: 'open',
    security: NO_CONNECTION_SECURITY,
    schemaRegistry: cluster.schemaRegistry,
  })
  connectionId = ConnectionId.parse((await backend.client.connections.save(input)).id)
  await app.services.settings.update({ assistantAccess: { [connectionId]: 'read' } }, { signal })
  const id = await registerSchema(cluster.schemaRegistry ?? '', 'orders-key', {
    schema: JSON.stringify(KEY_SCHEMA),
  })
  const type = avro.Type.forSchema(JSON.parse(JSON.stringify(KEY_SCHEMA)))
  const note = 'x'.repeat(1_500)
  await fill('orders', 30_000, (index) => ({
    key: Buffer.concat([Buffer.of(0, 0, 0, 0, id), type.toBuffer({ customer: customerOf(index) })]),
    value: `{"order":"ORD-${500_000 + index}","note":"${note}"}`,
  }))
  // Only the time leads to its record.
  await fill('payments', 40_000, (index) => ({
    key: Buffer.from(`p${index % 977}`),
    value: `{"note":"${index === WANTED + 5 ? `for ORD-${500_000 + WANTED}` : ''} ${note.slice(-250)}"}`,
  }))
  await fill('numbers', 210_000, (index) => ({
    key: Buffer.from(`p${index % 977}`),
    value: `{"no":${7_000_000 + index},"note":"${note.slice(-30)}"}`,
  }))
}, scaleTimeout(60_000))

afterAll(() => resources.disposeAsync())

it.each([
  ['the field of an Avro key', String(customerOf(WANTED))],
  ['a whole Avro key', `{"customer":${customerOf(WANTED)}}`],
  ['the digits of an order number', String(500_000 + WANTED)],
])('finds %s in a part that the search does not reach in its order', async (_, text) => {
  const rows: RecordPreview[] = []
  let scannedCount = 0
  for await (const event of backend.client.messages.scan({
    ...DEFAULT_SCAN_INPUT,
    connectionId,
    topic: 'orders',
    order: 'newest',
    filters: [createSearchFilter(text)],
    likelyFirst: {},
    // The records in their order end long before the wanted one.
    readLimit: 10_000,
  })) {
    if (event.type === 'records') rows.push(...event.records)
    if (event.type === 'progress') scannedCount = event.scannedRecords - (event.ahead?.scannedRecords ?? 0)
  }
  expect(rows.map(({ value }) => JSON.parse(value.text).order)).toEqual([`ORD-${500_000 + WANTED}`])
  expect(scannedCount).toBeLessThanOrEqual(10_000)
})

it('reads the time of a hit in the other topics of a trace, and still reads everything once', async () => {
  const events: TraceEvent[] = []
  const input = {
    connectionId,
    value: `ORD-${500_000 + WANTED}`,
    topics: ['orders', 'payments'],
    fromMs: null,
    allowsLarge: true,
  }
  const run = trace(input, {
    signal,
    // The trace needs nothing else of a view for a cluster without groups.
    client: Object.assign(client, { link: null }) as never,
    readGroups: async () => ({ groups: [] }) as never,
    readFormats: async () => AUTOMATIC_FORMATS,
    read: (inputs, outer) =>
      readTopics(inputs, {
        clock: systemRuntime.clock,
        signal: outer,
        async *read(each, inner) {
          // As on a slow link, this topic does not get far in its order before the hit.
          const isSlow = each.topic === 'payments' && each.likelyFirst?.timesMs === undefined
          if (isSlow) {
            await new Promise((resolve) => inner.addEventListener('abort', resolve))
            return
          }
          for await (const event of backend.client.messages.read(each, { signal: inner })) {
            if (event.type === 'records' && each.topic === 'payments')
              expect(each.likelyFirst?.isBrief).toBe(true)
            yield event
          }
        },
      }),
  })
  for await (const event of run) events.push(event)
  const ends = events.filter((event) => event.type === 'topic')
  expect(
    ends.map(({ topic, records, caveats }) => `${topic} ${records.length} ${caveats.length}`).sort(),
  ).toEqual(['orders 1 0', 'payments 1 0'])
  expect(events.findLast((event) => event.type === 'progress')?.readCount).toBe(70_000)
})

it('lets an assistant find an id beyond its read limit, unless it has asked for a small read', async () => {
  const tool = RECORD_TOOLS.find(({ name }) => name === 'search_records')
  assert(tool !== undefined)
  const search = (readLimit?: number) =>
    tool.run(
      tool.input.parse({
        connection: connectionId,
        topic: 'numbers',
        filters: [`no = ${7_000_000 + WANTED}`],
        readLimit,
      }),
      {
        backend,
        clusters: new ScratchClusters(),
        signal,
      },
    )
  expect(await search()).toMatchObject({ records: [{ value: expect.stringContaining('7001234') }] })
  expect(await search(1_000)).toMatchObject({ records: [], examinedCount: 1_000, isComplete: false })
})
