/** The records table agrees with the search, with DuckDB and with `loupe consume --view`, on generated records. */

import fs from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import type { RunningCluster } from '#broker/launch'
import { listSeeds } from '#broker/testing/case-counts'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { DEFAULT_RECORD_LAYOUT, DEFAULT_VIEW, SavedView } from '#contract/app/views'
import type { RecordPreview } from '#contract/kafka/messages'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import type { Condition } from '#contract/types/condition'
import { fieldCondition } from '#logic/filter/condition'
import { fieldColumnId, readFieldCell } from '#logic/records/cells'
import { buildScanRequest } from '#logic/records/scan-request'
import { createRecordSorter } from '#logic/records/sort-records'
import { formatViewFile } from '#logic/records/view-file'
import { parseFilters } from '../../electron/cli/records/read-records.ts'
import { createCommandFixture } from '../../electron/testing/command-fixture.ts'
import { CALL_CONTEXT, openSqlFixture, type SqlFixture } from '../../electron/testing/sql-fixture.ts'
import { formatInstant } from '../../renderer/domain/records/table/cell-text.ts'
import { FieldCatalog } from '../../renderer/domain/records/table/field-catalog.ts'
import { listTableFields } from '../../renderer/domain/records/table/table-fields.ts'
import { countTopValues, negate } from '../../renderer/features/messages/table/top-values.ts'
import { toViewSql } from '../../renderer/features/messages/table/view-sql.ts'

const SEEDS = listSeeds(1)
const RECORD_COUNT = 120
const PATHS = ['id', 'amount', 'price', 'at', 'state', 'ok', 'tags', 'it\'s "odd"'].map((name) => [name])
const NESTED = ['payer', 'country']

let cluster: RunningCluster
let app: SqlFixture
const loupe = createCommandFixture()

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1 })
  app = await openSqlFixture(cluster)
})
afterAll(async () => {
  await app.close()
  await cluster.stop()
  loupe.remove()
})

function randomValue(random: SeededRandom): string | null {
  const pick = <Item>(...items: Item[]) => items[random.below(items.length)]
  if (random.below(20) === 0) return null
  const second = new Date(Date.UTC(2026, 0) + random.below(40) * 1_000).toISOString().slice(0, 19)
  const values = [
    // Doubles cannot tell these apart.
    String((2n ** 62n + BigInt(random.below(30))) * (pick(1n, -1n) ?? 1n)),
    pick(`${random.below(40) - 20}.${pick('5', '50', '25', '125')}`, String(random.below(9))),
    `"${random.below(200) - 50}.${random.below(100)}"`,
    `"${second}${pick('', '.5', '.250', '.000001')}Z"`,
    JSON.stringify(pick('paid', 'PAID', 'open', '', "o'clock", '=1+1', 'a\nb', '7', '7.0')),
    pick('true', 'false'),
    JSON.stringify(Array.from({ length: random.below(4) }, () => pick('red', 'Red', 'blue'))),
    JSON.stringify(pick('x', 'y')),
  ]
  const entries = PATHS.flatMap(([name], index) =>
    random.below(10) === 0
      ? []
      : `${JSON.stringify(name)}:${random.below(10) === 0 ? 'null' : values[index]}`,
  )
  return `{${[...entries, `"payer":{"country":"${pick('CH', 'DE')}"}`].join(',')}}`
}

async function scan(topic: string, conditions: readonly Condition[] = []) {
  const request = buildScanRequest(
    { ...DEFAULT_VIEW, order: 'oldest', conditions },
    {
      connectionId: app.connectionId,
      topics: [{ topic }],
      partitionCount: 1,
      rowLimit: 1_000,
      timeZone: 'utc',
      nowMs: 0,
      formats: AUTOMATIC_FORMATS,
    },
  )
  if (!request.isReady) return expect.fail(request.problem)
  const rows: RecordPreview[] = []
  for await (const event of app.services.messages.scan(request.input, CALL_CONTEXT))
    if (event.type === 'records') rows.push(...event.records)
  return { input: { ...request.input, topic }, rows }
}

const offsetsOf = (rows: readonly RecordPreview[]) => rows.map(({ offset }) => offset)
const queryOffsets = async (text: string) => (await app.run(text)).rows.map(([offset]) => Number(offset))

it.each(SEEDS)('counts, filters and sorts as the search and DuckDB do, with seed %i', async (seed) => {
  const random = new SeededRandom(seed)
  const topic = `generated-${seed}`
  await app.createTopic(topic)
  await app.produce(
    topic,
    Array.from({ length: RECORD_COUNT }, () => {
      const value = randomValue(random)
      return {
        key: Buffer.from(['a', 'A', 'b'][random.below(3)] ?? ''),
        value: value === null ? null : Buffer.from(value),
      }
    }),
  )
  const { rows, input: wholeInput } = await scan(topic)
  const seen = new FieldCatalog().observe(rows, { addedFields: [NESTED], maxCharacters: 1e9, canWiden: true })
  const fields = new Map(listTableFields(seen, [], [NESTED]).map((field) => [field.id, field]))
  for (const columnId of ['key', ...[...PATHS, NESTED].map(fieldColumnId)]) {
    const { counts } = countTopValues(rows, columnId, false) ?? expect.fail()
    const sampled = [counts[0], counts[random.below(counts.length)]]
    for (const valueCount of counts) {
      const conditions = valueCount.conditions ?? expect.fail()
      const isExcluding = random.below(2) === 0
      const found = await scan(topic, isExcluding ? [negate(conditions) ?? expect.fail()] : conditions)
      expect
        .soft(found.rows, JSON.stringify(conditions))
        .toHaveLength(isExcluding ? RECORD_COUNT - valueCount.count : valueCount.count)
      const sql =
        toViewSql(found.input, fields, { sort: { columnId: 'record', isDescending: false } }) ?? expect.fail()
      if (sql.refusal === null && sampled.includes(valueCount))
        expect(await queryOffsets(sql.text.replace('SELECT *', 'SELECT _offset')), sql.text).toEqual(
          offsetsOf(found.rows),
        )
    }
  }
  for (const [name, type] of [
    ['id', 'HUGEINT'],
    ['amount', 'DECIMAL(20,5)'],
    ['price', 'DECIMAL(20,5)'],
    ['at', 'TIMESTAMP'],
  ] as const) {
    const isDescending = random.below(2) === 0
    const sorted = createRecordSorter({ columnId: fieldColumnId([name]), isDescending })(rows)
    const expected = await queryOffsets(
      `SELECT _offset FROM "${topic}" WHERE "${name}" IS NOT NULL ORDER BY "${name}"::${type} ${isDescending ? 'DESC' : ''}, _offset`,
    )
    expect.soft(offsetsOf(sorted).slice(0, expected.length), name).toEqual(expected)
  }
  const tags = fieldColumnId(['tags'])
  const { rows: tagCounts } = await app.run(toViewSql(wholeInput, fields, { countBy: tags })?.text ?? '')
  const counted = countTopValues(rows, tags, true)?.counts ?? []
  for (const [text, count] of tagCounts)
    expect(counted.find(({ texts }) => texts[0] === text)?.count).toBe(Number(count))
  expect(tagCounts).toHaveLength(3)
})

it('does not mistake a field for one with a similar name, and sorts mixed types by number', async () => {
  await app.createTopic('names')
  await app.produce('names', [
    '{"Status":"up","_offset":7,"size":10,"payer":{"ID":1}}',
    '{"status":"paid","_offset":5,"size":"n/a","payer":{"id":1}}',
    '{"":1,"_offset":6,"size":9}',
  ])
  const { rows, input } = await scan('names')
  const seen = new FieldCatalog().observe(rows, { addedFields: [], maxCharacters: 1e9, canWiden: true })
  const fields = new Map(listTableFields(seen, [], []).map((field) => [field.id, field]))
  const sortSql = (name: string) =>
    toViewSql(input, fields, {
      sort: { columnId: fieldColumnId([name]), isDescending: false },
    })?.text.replace('SELECT *', 'SELECT _offset')
  expect(['status', 'Status', ''].map(sortSql)).toEqual([undefined, undefined, undefined])
  expect(await queryOffsets(sortSql('_offset') ?? '')).toEqual([1, 2, 0])
  expect(await queryOffsets(sortSql('size') ?? '')).toEqual([2, 0, 1])
  for (const fieldPath of [['status'], ['payer', 'id']])
    for (const { conditions, count } of countTopValues(rows, fieldColumnId(fieldPath), false)?.counts ?? [])
      expect((await scan('names', conditions ?? [])).rows, JSON.stringify(conditions)).toHaveLength(count)
})

it('orders durations by their length, in the table and in SQL', async () => {
  await app.createTopic('durations')
  await app.produce(
    'durations',
    ['100s', '1.250001s', '-Infinity', '9s', '1.500s'].map((took) => JSON.stringify({ took })),
  )
  const { rows, input } = await scan('durations', [
    { target: { type: 'field', path: ['took'] }, operator: 'less', value: '10', isNegated: false },
  ])
  const sort = { columnId: fieldColumnId(['took']), isDescending: false }
  expect(offsetsOf(createRecordSorter(sort)(rows))).toEqual([2, 1, 4, 3])
  const field = { path: ['took'], kind: 'text', type: 'duration', isDigits: false, isKnown: true } as const
  const sql = toViewSql(input, new Map([[sort.columnId, field]]), { sort }) ?? expect.fail()
  expect(await queryOffsets(sql.text.replace('SELECT *', 'SELECT _offset'))).toEqual([2, 1, 4, 3])
})

it("writes the SQL of exists, missing and Jackson's times, and refuses a search for a text", async () => {
  await app.fillTopic('spring', [
    '{"at":1799053200.185123000,"day":[2027,1,5],"fee":1,"lines":[{"sku":"a"}]}',
    '{"at":1799060400.000000000,"day":[2027,1,4,10,0,0,5],"fee":null,"lines":[{"sku":null}]}',
    '{"at":1799146800.500000000,"day":[2027,1,4,11,0],"lines":[]}',
  ])
  const whole = await scan('spring')
  const seen = new FieldCatalog().observe(whole.rows, { addedFields: [], maxCharacters: 1e9, canWiden: true })
  const fields = new Map(listTableFields(seen, [], []).map((field) => [field.id, field]))
  expect(fields.get(fieldColumnId(['at']))?.kind).toBe('time')
  expect(formatInstant('1799053200.185123000', 'utc')).toBe('2027-01-04 09:00:00.185123')
  const sort = { columnId: fieldColumnId(['day']), isDescending: false }
  const translate = (filter: string) => {
    const filters = parseFilters([filter], false)
    return toViewSql({ ...whole.input, filters, values: whole.rows.map(({ value }) => value) }, fields, {
      sort,
    })
  }
  expect(offsetsOf(createRecordSorter(sort)(whole.rows))).toEqual([1, 2, 0])
  for (const [filter, offsets] of Object.entries({
    'fee exists': [0],
    'fee missing': [1, 2],
    'lines.sku missing': [1, 2],
    'at > 2027-01-04T12:00:00+02:00': [1, 2],
    'day = 2027-01-04': [1, 2],
  }))
    expect(
      await queryOffsets(translate(filter)?.text.replace('SELECT *', 'SELECT _offset') ?? ''),
      filter,
    ).toEqual(offsets)
  expect(translate('sku')).toEqual({ text: '', refusal: expect.stringContaining('"sku"') })
})

it('loads all fields of a wide value, and marks those of a longer one as unread', async () => {
  const valueOf = (count: number) =>
    JSON.stringify(
      Object.fromEntries(Array.from({ length: count }, (_, index) => [`field${index}`, 1_000_000 + index])),
    )
  await app.createTopic('wide')
  await app.produce('wide', [valueOf(300), valueOf(3_000)])
  const [wide, longer] = (await scan('wide')).rows.map(({ value }) => value)
  expect(readFieldCell(wide ?? expect.fail(), ['field299'])).toEqual({ type: 'number', text: '1000299' })
  expect(readFieldCell(wide ?? expect.fail(), ['field300']).type).toBe('missing')
  const cells = Array.from({ length: 3_000 }, (_, index) =>
    readFieldCell(longer ?? expect.fail(), [`field${index}`]),
  )
  expect(
    cells.filter(({ type, text }, index) => type !== 'unread' && text !== String(1_000_000 + index)),
  ).toEqual([])
  expect(cells.at(-1)?.type).toBe('unread')
})

it('prints a saved view and its file, and names a field that no record has', async () => {
  await app.createTopic('tanks')
  await app.produce('tanks', [
    '{"litres":9007199254740993,"note":"=1"}',
    '{"litres":-2}',
    '{"litres":9007199254740992,"note":""}',
    '{"litres":10,"note":"a,b"}',
  ])
  const view = SavedView.parse({
    name: 'Full tanks',
    topic: 'tanks',
    search: {
      ...DEFAULT_VIEW,
      conditions: [
        { target: { type: 'field', path: ['litres'] }, operator: 'greater', value: '0', isNegated: false },
      ],
    },
    formats: AUTOMATIC_FORMATS,
    layout: DEFAULT_RECORD_LAYOUT,
    columns: ['record', ...[['note'], ['litres'], ['gone']].map(fieldColumnId)],
    sort: { columnId: fieldColumnId(['litres']), isDescending: false },
  })
  await app.services.views.save({ connectionId: app.connectionId, view, replaces: null }, CALL_CONTEXT)
  await expect(
    app.services.views.save(
      { connectionId: app.connectionId, view: { ...view, name: 'FULL tanks' }, replaces: null },
      CALL_CONTEXT,
    ),
  ).rejects.toMatchObject({ code: 'invalid-input', message: expect.stringContaining('already') })
  fs.copyFileSync(path.join(app.dataDirectory, 'views.json'), path.join(loupe.dataDirectory, 'views.json'))
  fs.writeFileSync(
    path.join(loupe.dataDirectory, 'view.json'),
    `\ufeff${formatViewFile(view).replaceAll('\n', '\r\n')}`,
  )
  const run = (...args: string[]) => loupe.call(['consume', 'tanks', '-b', cluster.bootstrap, ...args])
  expect(await run('--view', 'full tanks', '--format', 'csv', '--spreadsheet')).toMatchObject({
    status: 0,
    stdout:
      'partition,offset,note,litres,gone\r\n0,3,"a,b",10,\r\n0,2,"",9007199254740992,\r\n0,0,\'=1,9007199254740993,\r\n',
    stderr: expect.stringMatching(/columns.*: gone\./),
  })
  expect(
    (await run('--view', 'view.json', '--format', 'raw', '--filter', 'note exists', '-n', '1')).stdout,
  ).toBe('{"litres":10,"note":"a,b"}\n')
  expect(await run('--view', 'Empty')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('It has "Full tanks".'),
  })
  expect((await run('--filter', 'liters != 4')).stderr).toContain(
    'No record has the field liters. Did you mean litres?',
  )
})

it('writes the SQL of a dotted name and of JSON in a string', async () => {
  await app.createTopic('wrapped')
  const toValue = (level: string, lang: string) =>
    JSON.stringify({ 'log.level': level, log: { logger: 'api' }, prefs: JSON.stringify({ lang }) })
  await app.produce('wrapped', [toValue('error', 'en'), toValue('info', 'en'), toValue('error', 'de')])
  const paths = [
    ['log', 'level'],
    ['prefs', 'lang'],
  ] as const
  const { rows, input } = await scan('wrapped', [
    fieldCondition(paths[0], 'error'),
    fieldCondition(paths[1], 'en'),
  ])
  const seen = new FieldCatalog().observe(rows, { addedFields: paths, maxCharacters: 1e9, canWiden: true })
  const fields = new Map(listTableFields(seen, [], paths).map((field) => [field.id, field]))
  const sql = toViewSql(input, fields, { sort: { columnId: 'record', isDescending: false } }) ?? expect.fail()
  expect(await queryOffsets(sql.text.replace('SELECT *', 'SELECT _offset')), sql.text).toEqual([0])
})

it.each([true, false])(
  'writes the SQL of a field in the row of a change event (envelope: %s)',
  async (isWrapped) => {
    const topic = `changes-${isWrapped}`
    await app.createTopic(topic)
    const toValue = (op: string, before: unknown, after: unknown) => {
      const payload = { before, after, source: { table: 'cities' }, op }
      return JSON.stringify(isWrapped ? { schema: { type: 'struct' }, payload } : payload)
    }
    const [oslo, bern] = ['Oslo', 'Bern'].map((city, value) => ({ city, value }))
    await app.produce(topic, [toValue('c', null, oslo), toValue('u', oslo, bern), toValue('d', bern, null)])
    const { rows, input } = await scan(topic, [fieldCondition(['city'], 'Bern')])
    const seen = new FieldCatalog().observe(rows, { addedFields: [], maxCharacters: 1e9, canWiden: true })
    const fields = new Map(listTableFields(seen, [], []).map((field) => [field.id, field]))
    const sql = toViewSql(input, fields, { countBy: fieldColumnId(['value']) }) ?? expect.fail()
    expect((await app.run(sql.text)).rows.map(String), sql.text).toEqual(['1,2'])
  },
)

it('leads from a missing header to the headers in the value, and reads a path of jq', async () => {
  await app.createTopic('envelopes')
  await app.produce('envelopes', ['{"headers":{"MT-Id":"a"},"total":3}'])
  const run = (filter: string) =>
    loupe.call(['consume', 'envelopes', '-b', cluster.bootstrap, '--filter', filter])
  expect((await run('headers.MT-Id exists')).stderr).toContain('Did you mean value.headers.MT-Id?')
  expect((await run('.total = 3')).stdout).toContain('MT-Id')
})
