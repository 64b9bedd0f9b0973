/** A path means the same wherever a user can write one. The topics are those that real producers wrote. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { RecordView } from '#broker/protocol/record'
import '../../electron/wiring/attach-services.ts' // Vitest needs longer to load it than a test may take
import { Masker } from '#broker/data/masking/masker'
import type { RecordPreview, WholeRecord } from '#contract/kafka/messages'
import { readFieldCell } from '#logic/records/cells'
import type { Backend } from '../../electron/cli/call.ts'
import { openBackend } from '../../electron/cli/connection/backend.ts'
import { RECORD_TOOLS } from '../../electron/cli/mcp/record-tools.ts'
import { ScratchClusters } from '../../electron/cli/mcp/scratch-clusters.ts'
import { parseFilters } from '../../electron/cli/records/read-records.ts'
import { maskRow } from '../../electron/engines/read/rows/mask-records.ts'
import { toChangeEvent } from '../../electron/testing/company/change-events.ts'
import { drawFacts } from '../../electron/testing/company/facts.ts'
import { registerSchema } from '../../electron/testing/company/service-calls.ts'
import { readRealData } from '../../electron/testing/real-data/real-data.ts'
import { openRealSite } from '../../electron/testing/real-data/real-site.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { CALL_CONTEXT } from '../../electron/testing/sql-fixture.ts'

/** The app reads only the fields that a statement names, as it does in a large topic. */
const { cluster, app, close } = await openRealSite({ limits: { partialReadOffsets: 0 } })
let backend: Backend

const VEHICLE = `syntax = "proto2";
  message Vehicle { enum Status { INCOMING_AT = 0; IN_TRANSIT_TO = 2; } message Trip { optional string route_id = 1; }
    optional Trip trip = 1; optional Status current_status = 4 [default = IN_TRANSIT_TO]; }`

beforeAll(async () => {
  await app.openCommandEndpoint()
  backend = await openBackend(app.dataDirectory, 'read')
  await app.services.settings.update(
    { maskingRules: { fields: ['iban'], patterns: [] }, assistantAccess: { [app.connectionId]: 'read' } },
    CALL_CONTEXT,
  )
  const id = await registerSchema(cluster.schemaRegistry ?? '', 'vehicles-value', {
    schema: VEHICLE,
    schemaType: 'PROTOBUF',
  })
  for (const topic of ['vehicles', 'customers', 'spans.binary']) await app.createTopic(topic)
  const frame = `00${id.toString(16).padStart(8, '0')}00`
  // Routes r-1, r-2 and r-3: without a status, with the default, and with another one.
  const bodies = ['0a050a03722d31', '0a050a03722d322002', '0a050a03722d332000']
  await app.produce(
    'vehicles',
    bodies.map((body) => ({ value: Buffer.from(frame + body, 'hex') })),
  )
  await app.produce(
    'customers',
    [1, 2, 3, 4].map((index) => ({ value: Buffer.from(toChangeEvent(drawFacts(index, 0)).value ?? '') })),
  )
  await app.produce('spans.binary', [{ value: Buffer.from('0a105a702cf1e2d35c4ea1b23418c9d8e71112', 'hex') }])
})

afterAll(async () => {
  await backend.close()
  await close()
})

const placesOf = (rows: readonly { partition: number; offset: number | string }[]) =>
  rows.map(({ partition, offset }) => `${partition}@${offset}`).sort()

async function search(topic: string, ...texts: string[]): Promise<RecordPreview[]> {
  const filters = parseFilters(texts, true)
  const input = {
    ...DEFAULT_SCAN_INPUT,
    connectionId: app.connectionId,
    topic,
    limit: 100,
    filters,
    readsWideValues: true,
  }
  const rows: RecordPreview[] = []
  for await (const event of app.services.messages.scan(input, CALL_CONTEXT))
    if (event.type === 'records') rows.push(...event.records)
  return rows
}

/** Reads the records as `loupe consume --view` does. */
async function readForView(topic: string): Promise<WholeRecord[]> {
  const input = { ...DEFAULT_SCAN_INPUT, connectionId: app.connectionId, topic, readsWideValues: true }
  const records: WholeRecord[] = []
  for await (const event of backend.client.messages.read(input))
    if (event.type === 'records') records.push(...event.records)
  return records
}

async function selectPlaces(topic: string, condition: string): Promise<string[]> {
  const { rows } = await app.run(`SELECT _partition || '@' || _offset FROM "${topic}" t WHERE ${condition}`)
  return rows.map(String).sort()
}

async function askAssistant(topic: string, filter: string): Promise<string[]> {
  const tool = RECORD_TOOLS.find(({ name }) => name === 'search_records') ?? expect.fail('no tool')
  const input = tool.input.parse({ connection: app.connectionId, topic, filters: [filter], limit: 100 })
  const result = await tool.run(input, { backend, clusters: new ScratchClusters(), ...CALL_CONTEXT })
  return placesOf(Reflect.get(Object(result), 'records'))
}

async function trace(value: string, topics: string[]) {
  const input = { connectionId: app.connectionId, value, topics, fromMs: null, allowsLarge: false }
  const records = []
  for await (const event of app.services.flow.trace(input, CALL_CONTEXT))
    if (event.type === 'topic') records.push(...event.records)
  return records
}

const loupe = (line: string) => app.command(line.split(' '))

// In SQL, a list stays a list, and a union has a column for each branch.
const PATHS = [
  ['avro.accounts', 'owner'],
  ['avro.parcels', 'note.door'],
  ['business.customers', 'email'],
  ['cdc.avro', 'id'],
  ['cdc.public.invoices', 'email'],
  ['cdc.public.invoices', 'details.method'],
  ['events.avro', 'attribute.type.string', 'has no SQL'],
  ['events.binary', 'zip'],
  ['events.json', 'data.zip'],
  ['json.stock', 'sku'],
  ['logs.ecs', 'log.level'],
  ['logs.laravel', 'context.url'],
  ['otel.spans', 'start_time_unix_nano'],
  ['otel.traces', 'name', 'has no SQL'],
  ['spring.orders', 'lines.sku', 'has no SQL'],
  ['spring.orders-dlt', 'id'],
  ['vehicles', 'trip.route_id'],
]

it('has a path for each real topic whose values have fields', () => {
  const others = Object.keys(readRealData().topics).filter((name) => !PATHS.some(([topic]) => topic === name))
  expect(others).toEqual(['streams-counts-changelog', 'streams.counts', 'streams.visits']) // Longs and plain text
})

describe.each(PATHS)('in %s, the path %s', (topic, field, ...[lacksSql]) => {
  const names = field.split('.')
  let value = ''
  let condition = ''
  let places: string[] = []

  beforeAll(async () => {
    const cells = (await search(topic)).map((row) => ({ ...row, cell: readFieldCell(row.value, names) }))
    value =
      cells.find(({ cell }) => /string|number/.test(cell.type) && cell.text !== '0')?.cell.text ??
      expect.fail('no cell')
    condition = `${field} = ${JSON.stringify(value)}`
    places = placesOf(cells.filter(({ cell }) => cell.text === value))
  })

  it("finds the records of its column in the command's column, a filter, a wait, MCP and SQL", async () => {
    const printedRows = await readForView(topic)
    expect(placesOf(printedRows.filter((row) => readFieldCell(row.value, names).text === value))).toEqual(
      places,
    )
    expect(placesOf(await search(topic, condition))).toEqual(places)
    expect(
      placesOf(await cluster.waitForRecords(topic, { filter: condition, count: places.length })),
    ).toEqual(places)
    expect(await askAssistant(topic, condition)).toEqual(places)
    if (lacksSql) return
    expect(await selectPlaces(topic, `${field} = '${value.replaceAll("'", "''")}'`)).toEqual(places)
    expect(await selectPlaces(topic, `t.${field} IS NOT NULL`)).toEqual(expect.arrayContaining(places))
  })

  it('is among the records of a trace, and is hidden by a mask and by the rule of a copy', async () => {
    expect(placesOf(await trace(value, [topic]))).toEqual(expect.arrayContaining(places))
    const masker = new Masker({ fields: [names.at(-1) ?? '', field], patterns: [] })
    for (const row of await search(topic, condition))
      expect(readFieldCell(maskRow(row, masker, new RecordView()).value, names).text).not.toBe(value)
    const target = `${topic}.${field}.masked`
    const { status, stderr } = await loupe(`copy ${topic} ${target} --mask ${field} --no-transactions --yes`)
    expect({ status, stderr }).toEqual({
      status: 0,
      stderr: expect.not.stringContaining('changes nothing'),
    })
    expect(await search(target)).toHaveLength((await search(topic)).length)
    expect(await search(target, condition)).toEqual([])
  })
})

it("counts proto2's default in a column, JavaScript, a filter and SQL, although the field does not exist", async () => {
  for (const rows of [await search('vehicles'), await readForView('vehicles')])
    expect(rows.map(({ value }) => readFieldCell(value, ['current_status']).text)).toEqual([
      'IN_TRANSIT_TO',
      'IN_TRANSIT_TO',
      'INCOMING_AT',
    ])
  expect(await askAssistant('vehicles', 'current_status = IN_TRANSIT_TO')).toEqual(['0@0', '0@1'])
  const { stdout } = await loupe(
    "consume vehicles --format json --where value.currentStatus==='IN_TRANSIT_TO'",
  )
  expect(
    stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).value),
  ).toEqual([{ trip: { routeId: 'r-1' } }, { trip: { routeId: 'r-2' }, currentStatus: 'IN_TRANSIT_TO' }])
  expect(placesOf(await search('vehicles', 'current_status = IN_TRANSIT_TO'))).toEqual(['0@0', '0@1'])
  expect(await selectPlaces('vehicles', "current_status = 'IN_TRANSIT_TO'")).toEqual(['0@0', '0@1'])
  expect(placesOf(await search('vehicles', 'current_status missing'))).toEqual(['0@0'])
})

it('hides a masked field also in the text that has the defaults', async () => {
  const [row = expect.fail('no row')] = await search('vehicles')
  const masked = maskRow(row, new Masker({ fields: ['route_id'], patterns: [] }), new RecordView())
  expect(JSON.stringify(masked.value)).toMatch(/^(?!.*r-1).*IN_TRANSIT_TO/)
})

it('masks both rows of a change event, with values that its schema accepts', async () => {
  const { stderr } = await loupe(
    'copy customers customers.masked --mask email --hash balance --mask emial --allow unused-rules --yes',
  )
  expect(stderr).toMatch(/emial.* email\?/)
  expect(stderr).toMatch(/No rule masks these fields: payload\./)
  expect(stderr).not.toMatch(/schema\.fields|No rule.*\.(email|balance)/)
  const rows = await search('customers.masked', 'balance exists')
  expect(rows).toHaveLength(4)
  for (const { value } of rows) {
    expect(value.text).not.toContain('@example.org')
    expect(readFieldCell(value, ['balance']).type).toBe('number')
  }
})

it('sets a field of a change event where it is, and adds a new one to the payload', async () => {
  await loupe('export-records customers set.ndjson --set city=Oslo --set origin=test --remove name')
  const { value } = JSON.parse(
    fs.readFileSync(path.join(app.dataDirectory, 'set.ndjson'), 'utf8').split('\n')[0] ?? '',
  )
  expect(Object.keys(value)).toEqual(['schema', 'payload'])
  expect(value.payload).toMatchObject({ origin: 'test', after: { city: 'Oslo' }, source: { name: 'crm-db' } })
  expect(Object.keys({ ...value.payload, ...value.payload.after })).not.toContain('name')
})

it('gives a copy within one registry its subject, and leaves a subject that exists alone', async () => {
  const listVersions = async (subject: string) =>
    (await fetch(`${cluster.schemaRegistry}/subjects/${subject}/versions`)).json()
  expect(await loupe('copy cdc.avro cdc.twin --yes')).toMatchObject({
    status: 0,
    stderr: expect.stringContaining('cdc.twin-value'),
  })
  expect(await loupe('copy events.avro cdc.twin --yes')).toMatchObject({ status: 0 })
  expect(await listVersions('cdc.twin-value')).toEqual([1])
})

it('traces an id in binary OTLP, in another letter case, and as a Long, and names its path', async () => {
  expect(await trace('5A702CF1E2D35C4EA1B23418C9D8E711', ['spans.binary'])).toHaveLength(1)
  expect(await trace('1003', ['streams.visits'])).toMatchObject([{ place: 'As the key' }])
  expect(await trace(drawFacts(2, 0).orderId.toUpperCase(), ['customers'])).toMatchObject([
    { place: 'In the field orderId', offset: 1 },
  ])
  expect(await trace('c14f6f8d-6f56-3f26-a7fc-56c1ee77767f', ['events.json'])).toMatchObject([{ path: 'id' }])
})

it('answers from a partial snapshot only the statements whose fields it has', async () => {
  const count = async (condition: string) => (await selectPlaces('customers', condition)).length
  expect(await count('id > 1002')).toBe(2)
  expect(await count('id > 1001')).toBe(3)
  expect(await count("preferences.language = 'de' AND email LIKE '%@example.org'")).toBe(4)
  expect((await app.run('FROM customers')).rows.join()).toContain('postgresql')
})
