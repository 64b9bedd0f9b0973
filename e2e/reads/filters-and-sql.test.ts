/** For generated records of each format, a filter and its SQL select the same records, and the table and SQL sort them alike. */
import { encode as encodeMessagePack } from '@msgpack/msgpack'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { ValueView } from '#broker/data/paths/value-view'
import type { RunningCluster } from '#broker/launch'
import { CASE_STEP, listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { scaleTimeout } from '#broker/testing/time-limits'
import { DEFAULT_VIEW } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { getFormatsStorageKey, type PayloadFormat } from '#contract/payload-formats'
import type { Condition } from '#contract/types/condition'
import { fieldColumnId, readFieldCell } from '#logic/records/cells'
import { buildScanRequest } from '#logic/records/scan-request'
import { createRecordSorter } from '#logic/records/sort-records'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { FieldCatalog } from '../../renderer/domain/records/table/field-catalog.ts'
import { listTableFields } from '../../renderer/domain/records/table/table-fields.ts'
import { toViewSql } from '../../renderer/features/messages/table/view-sql.ts'

const RECORD_COUNT = 24
const COMPARISONS = ['less', 'atLeast', 'greater'] as const

let cluster: RunningCluster
let app: SqlFixture

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, schemaRegistry: true })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
})

function createValues(random: SeededRandom) {
  const pick = <Item>(...items: Item[]) => items[random.below(items.length)]
  const list = <Item>(create: () => Item, min = 0) => Array.from({ length: min + random.below(3) }, create)
  const word = () => pick('lamp', 'Lamp', 'rug', 'a9', 'a10', 'Zoë', 'ﬁn', '😀', "o'clock")
  const number = () => random.below(30) - 8
  const price = () => Number(`${number()}.${pick('5', '25', '0')}`)
  const day = () => `2026-03-0${1 + random.below(9)}`
  const time = () => `${day()}T10:00:0${random.below(3)}${pick('', '.250')}Z`
  const oneOrMore = <Item>(create: () => Item) => (random.below(2) === 0 ? create() : list(create, 2))
  return { pick, list, word, number, price, day, time, oneOrMore }
}

type Values = ReturnType<typeof createValues>

const toJson = ({ pick, list, word, number, price, day, time, oneOrMore }: Values) => ({
  name: pick(word(), word(), null),
  day: day(),
  tags: list(word),
  times: list(time),
  one: oneOrMore(number),
  lines: list(() => ({
    sku: word(),
    price: price(),
    parts: oneOrMore(() => ({ count: number(), at: time() })),
  })),
})
const JSON_PATHS = 'name day tags times one lines.sku lines.*.price lines.parts.count lines.parts.at'
const logical = (type: string, logicalType: string) => ({ type, logicalType })
const decimal = { ...logical('bytes', 'decimal'), precision: 10, scale: 2 }
const record = (name: string, fields: object) => ({
  type: 'record',
  name,
  fields: Object.entries(fields).map(([field, type]) => ({ name: field, type })),
})

interface Source {
  readonly paths: string
  readonly create: (values: Values) => string | Buffer
  readonly format?: PayloadFormat
  readonly schema?: { readonly schemaType: string; readonly schema: string }
}

const SOURCES: Readonly<Record<string, Source>> = {
  json: { paths: JSON_PATHS, create: (values) => JSON.stringify(toJson(values)) },
  embedded: {
    paths: 'details.fee details.count',
    create: ({ price, number }) =>
      JSON.stringify({ details: JSON.stringify({ fee: price(), count: String(number()) }) }),
  },
  messagepack: {
    paths: 'tags lines.parts.count',
    create: (values) => Buffer.from(encodeMessagePack(toJson(values))),
  },
  xml: {
    format: 'xml',
    paths: 'Order.Name Order.Tag Order.Line.Sku Order.Line.Amt.value Order.Line.At Order.Day',
    create: ({ list, word, price, time, day }) =>
      `<Order><Name>${word()}</Name><Day>${day()}</Day>${list(() => `<Tag>${word()}</Tag>`).join('')}${list(
        () => `<Line><Sku>${word()}</Sku><Amt Ccy="EUR">${price()}</Amt><At>${time()}</At></Line>`,
      ).join('')}</Order>`,
  },
  envelope: {
    paths: 'day lines.total lines.sku',
    create: ({ list, word, number }) => {
      const total = {
        field: 'total',
        type: 'bytes',
        name: 'org.apache.kafka.connect.data.Decimal',
        parameters: { scale: '1' },
      }
      const fields = [
        { field: 'day', type: 'int32', name: 'org.apache.kafka.connect.data.Date' },
        {
          field: 'lines',
          type: 'array',
          items: { type: 'struct', fields: [total, { field: 'sku', type: 'string' }] },
        },
      ]
      const lines = list(() => ({ total: Buffer.of(number()).toString('base64'), sku: word() }))
      return JSON.stringify({
        schema: { type: 'struct', fields },
        payload: { day: 20_000 + number(), lines },
      })
    },
  },
  avro: {
    paths: 'state day at clock local total id rates.a either totals lines.sku lines.at groups.a',
    schema: {
      schemaType: 'AVRO',
      schema: JSON.stringify(
        record('Order', {
          state: { type: 'enum', name: 'State', symbols: ['PAID', 'OPEN'] },
          day: logical('int', 'date'),
          at: logical('long', 'timestamp-micros'),
          clock: logical('int', 'time-millis'),
          local: logical('long', 'local-timestamp-millis'),
          total: decimal,
          id: 'long',
          rates: { type: 'map', values: 'double' },
          either: ['null', 'long', 'string'],
          totals: { type: 'array', items: decimal },
          lines: {
            type: 'array',
            items: record('Line', { sku: ['null', 'string'], at: logical('long', 'timestamp-millis') }),
          },
          groups: { type: 'map', values: { type: 'array', items: 'string' } },
        }),
      ),
    },
    create: ({ pick, list, word, number, price, day, time }) =>
      JSON.stringify({
        state: pick('PAID', 'OPEN'),
        day: day(),
        at: time(),
        clock: time().slice(11, -1),
        local: time().slice(0, -1),
        total: price(),
        id: '#',
        rates: pick({ a: price() }, { a: price(), b: 1 }, {}),
        either: pick<unknown>(null, { long: number() }, { string: word() }),
        totals: list(price),
        lines: list(() => ({ sku: pick(word(), null), at: time() })),
        groups: pick({ a: list(word) }, {}),
      }).replace('"#"', String(2n ** 62n + BigInt(number()))),
  },
  protobuf: {
    paths:
      'id state at took count label extra.size extra.tags any counts.a ids lines.unitPrice lines.unit_price lines.at',
    schema: {
      schemaType: 'PROTOBUF',
      schema: `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/protobuf/duration.proto";
        import "google/protobuf/wrappers.proto"; import "google/protobuf/struct.proto";
        message Order { int64 id = 1; State state = 2; google.protobuf.Timestamp at = 3; google.protobuf.Duration took = 4;
          google.protobuf.Int64Value count = 5; google.protobuf.StringValue label = 6; google.protobuf.Struct extra = 7;
          google.protobuf.Value any = 8; map<string, int64> counts = 9; repeated uint64 ids = 10; repeated Line lines = 11;
          enum State { OPEN = 0; PAID = 1; } message Line { double unit_price = 1; google.protobuf.Timestamp at = 2; } }`,
    },
    create: ({ pick, list, word, number, price, time, oneOrMore }) =>
      JSON.stringify({
        id: String(2n ** 62n + BigInt(number())),
        state: pick('PAID', 'OPEN'),
        at: time(),
        took: `${Math.abs(price())}s`,
        count: pick(String(number()), undefined),
        label: word(),
        extra: { size: number(), tags: list(word) },
        any: oneOrMore(number),
        counts: pick({ a: String(number()) }, {}),
        ids: list(() => String(number() + 8)),
        lines: list(() => ({ unitPrice: price(), at: time() })),
      }),
  },
}

async function fillTopic(topic: string, { create, format = 'auto', schema }: Source, random: SeededRandom) {
  const { connectionId, services } = app
  const formats = { key: 'auto', value: format } as const
  await services.workspace.write(
    { values: { [getFormatsStorageKey(connectionId, topic)]: JSON.stringify(formats) } },
    CALL_CONTEXT,
  )
  const payloads = Array.from({ length: RECORD_COUNT }, () => create(createValues(random)))
  await app.fillTopic(topic, schema ? [] : payloads.map((payload) => ({ value: Buffer.from(payload) })))
  if (schema === undefined) return { formats, schemas: [] }
  const response = await fetch(`${cluster.schemaRegistry}/subjects/${topic}-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(schema),
  })
  const id = Number(JSON.parse(await response.text()).id)
  for (const payload of payloads) {
    const value = { type: 'text', text: String(payload), schema: { id, message: null } } as const
    const rest = { key: { type: 'null' }, partition: 0, timestampMs: null, compression: 'none' } as const
    await services.producing.send({ connectionId, topic, value, headers: [], ...rest }, CALL_CONTEXT)
  }
  return { formats, schemas: [await services.messages.fields({ connectionId, schemaKey: id }, CALL_CONTEXT)] }
}

const CASES = listSeeds(1).flatMap((seed) =>
  Object.entries(SOURCES).map(([name, source]) => ({ name, seed, source })),
)

it.each(CASES)(
  'agree on $name with seed $seed',
  { timeout: scaleTimeout(120_000) },
  async ({ name, seed, source }) => {
    const random = new SeededRandom(seed)
    const topic = `${name}-${seed}`
    const { formats, schemas } = await fillTopic(topic, source, random)
    const scan = async (conditions: Condition[]) => {
      const context = {
        connectionId: app.connectionId,
        topic,
        partitionCount: 1,
        rowLimit: 1_000,
        nowMs: 0,
        formats,
      }
      const request = buildScanRequest(
        { ...DEFAULT_VIEW, order: 'oldest', conditions },
        { ...context, topics: [{ topic: context.topic }], timeZone: 'utc' },
      )
      if (!request.isReady) return expect.fail(request.problem)
      const rows: RecordPreview[] = []
      for await (const event of app.services.messages.scan(request.input, CALL_CONTEXT))
        if (event.type === 'records') rows.push(...event.records)
      return { input: { ...request.input, topic: context.topic }, rows }
    }
    /** Like the window, it has the records that the filter has found, and the fields of those that it has shown before. */
    const translate = (
      { input, rows }: Awaited<ReturnType<typeof scan>>,
      path: string[],
      question: Parameters<typeof toViewSql>[2],
    ) => {
      const seen = new FieldCatalog().observe([...whole.rows.slice(0, 12), ...rows], {
        addedFields: [path],
        maxCharacters: 1e9,
        canWiden: true,
      })
      const fields = new Map(listTableFields(seen, schemas, [path]).map((field) => [field.id, field]))
      return (
        toViewSql({ ...input, values: rows.map(({ value }) => value) }, fields, question) ?? expect.fail()
      )
    }
    const toOffsetList = (text: string) =>
      `(SELECT list(_offset) FROM (${text.replace('SELECT *', 'SELECT _offset').replace(/;$/, '')}))`
    const whole = await scan([])
    const omittedPaths: string[] = []
    for (const [pathIndex, pathText] of source.paths.split(' ').entries()) {
      const path = pathText.split('.')
      const camelPath = path.map((part) => part.replace('_p', 'P'))
      const texts = whole.rows
        .flatMap(({ value }) => ValueView.open(value.text).find(camelPath, { isCaseSensitive: true }))
        .flatMap((value) => value.listScalars({ entersStrings: false }))
        .flatMap(({ type, text }) => (type === 'null' ? [] : text))
      const checks: { readonly sql: string; readonly check: (offsets: number[]) => void }[] = []
      // The comparisons differ only in their sign, so the paths take turns with them, except in a search.
      const comparisons = COMPARISONS.filter(
        (_, index) => CASE_STEP === 1 || index === (pathIndex + 1) % COMPARISONS.length,
      )
      for (const operator of ['equals', ...comparisons, 'contains'] as const) {
        const text = texts[random.below(texts.length)] ?? expect.fail(pathText)
        const value =
          operator === 'contains'
            ? Array.from(text)
                .slice(0, 1 + random.below(2))
                .join('')
            : text
        const found = await scan([
          { target: { type: 'field', path }, operator, value, isNegated: random.below(4) === 0 },
        ])
        const sql = translate(found, path, { sort: { columnId: 'record', isDescending: false } })
        if (name === 'embedded' && operator === 'atLeast') expect(sql.text).not.toContain('regexp')
        const expected = found.rows.map(({ offset }) => offset)
        if (sql.refusal === null)
          checks.push({ sql: sql.text, check: (offsets) => expect.soft(offsets, sql.text).toEqual(expected) })
      }
      if (checks.length === 0) omittedPaths.push(pathText)
      const cells = whole.rows.map(({ value }) => readFieldCell(value, path))
      if (
        path.join() === camelPath.join() &&
        !path.includes('*') &&
        cells.every(({ type }) => type !== 'array' && type !== 'object')
      ) {
        const sort = { columnId: fieldColumnId(path), isDescending: random.below(2) === 0 }
        const { text } = translate(whole, path, { sort })
        const toTexts = (offsets: number[]) =>
          offsets.map((offset) => (cells[offset]?.type === 'null' ? '' : cells[offset]?.text))
        const expected = toTexts(createRecordSorter(sort)(whole.rows).map(({ offset }) => offset))
        checks.push({ sql: text, check: (offsets) => expect.soft(toTexts(offsets), text).toEqual(expected) })
      }
      if (checks.length === 0) continue
      const { rows } = await app.run(`SELECT ${checks.map(({ sql }) => toOffsetList(sql)).join(', ')}`)
      for (const [index, { check }] of checks.entries())
        check(JSON.parse(rows[0]?.[index] ?? '[]').map(Number))
    }
    // For these, the query names each condition in a comment.
    expect(omittedPaths.filter((path) => path !== 'either')).toEqual([])
  },
)

it('sums an XML element that only some documents repeat, and finds it as it is written', async () => {
  const toInvoice = (...amounts: number[]) =>
    `<Invoice>${amounts.map((n) => `<Line><Amount>${n}</Amount></Line>`).join('')}</Invoice>`
  const invoices = [toInvoice(1), toInvoice(10, 100), toInvoice(1_000)]
  const random = new SeededRandom(1)
  await fillTopic(
    'invoices',
    {
      paths: '',
      format: 'xml',
      create: () => invoices.shift() ?? '<Invoice><Line><Amount>0</Amount></Line></Invoice>',
    },
    random,
  )
  const { rows, notes } = await app.run(
    'SELECT sum(n::INTEGER) FROM (SELECT unnest(Invoice.Line.Amount) AS n FROM invoices)',
  )
  expect({ rows, notes }).toEqual({
    rows: [['1111']],
    notes: [expect.stringContaining('a list in all of them')],
  })
  await expect(app.run('SELECT sum(Invoice.Line.Amount::INTEGER) FROM invoices')).rejects.toThrow(
    /Invoice.Line.Amount"? is a list.*unnest/,
  )
  const asText = await app.run(
    'SELECT Invoice.Line.Amount::VARCHAR FROM invoices WHERE _offset < 2 ORDER BY _offset',
  )
  expect(asText.rows).toEqual([['1'], ['["10","100"]']])
})

it('takes a field that is only sometimes a list as one value only after a cast to text', async () => {
  await app.fillTopic('tagged', [
    '{"tags":"vip","n":9007199254740993,"line":{"sku":"lamp"}}',
    '{"tags":["new","vip"],"n":[2,9007199254740995],"line":[{"sku":"desk"},{"sku":"lamp"}]}',
    '{"tags":["new"],"n":[],"line":[]}',
    '{}',
  ])
  const valuesByExpression = {
    'upper(tags::VARCHAR)': 'VIP|["NEW","VIP"]|NEW|',
    "tags::VARCHAR = 'vip'": 'true|false|false|',
    "tags::VARCHAR IN ('vip', 'new')": 'true|false|true|',
    "tags::VARCHAR LIKE '[%'": 'false|true|false|',
    "contains(tags::VARCHAR, 'vi')": 'true|true|false|',
    "n::VARCHAR || ''": '9007199254740993|[2,9007199254740995]|[]|',
    'TRY_CAST(n::VARCHAR AS BIGINT)': '9007199254740993|||',
    "line::VARCHAR ->> 'sku'": 'lamp|||',
    "line.sku::VARCHAR = 'lamp'": 'true|false|false|',
  }
  const select = (expression: string) => app.run(`SELECT ${expression} FROM tagged ORDER BY _offset`)
  for (const [expression, values] of Object.entries(valuesByExpression)) {
    expect((await select(expression)).rows.join('|'), expression).toBe(values)
    // `||` joins lists too.
    if (!expression.includes('||'))
      await expect(select(expression.replace('::VARCHAR', '')), expression).rejects.toThrow(
        `write ${/[\w.]+::VARCHAR/.exec(expression)?.[0]}`,
      )
  }
  const items = '(SELECT unnest(tags) AS tags, unnest(line) AS line FROM tagged)'
  const { rows } = await app.run(`SELECT line ->> 'sku' FROM ${items} WHERE tags::VARCHAR = 'vip'`)
  expect(rows).toEqual([['lamp'], ['lamp']])
  expect((await select('len(tags), CAST(tags AS TEXT)')).rows[0]).toEqual(['1', 'vip'])
})

it('follows a path through the lists of some records, and counts those with a plain value', async () => {
  await app.fillTopic('shapes', [
    '{"a":{"b":{"c":1}}}',
    '{"a":{"b":[{"c":2}]}}',
    '{"a":"none"}',
    '{"a":"none"}',
    '{"a":{}}',
    '{}',
  ])
  await expect(app.run('SELECT sum(a.b.c::INTEGER) FROM shapes')).rejects.toThrow('unnest(a.b.c)')
  const { rows, notes } = await app.run('SELECT sum(list_sum(a.b.c)) FROM shapes')
  expect(rows).toEqual([['3']])
  expect(notes.join('\n')).toMatch(/objects of 3 records.*values of 2 records.*\n.*NULL in 2 records/)
})
