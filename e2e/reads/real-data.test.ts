/** The laws of finding and sending, on topics that real producers wrote. */
import { execFile, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { Masker } from '#broker/data/masking/masker'
import { findJsonRoot, type JsonSpan, readJsonScalar } from '#broker/data/paths/json-outline'
import { listChildren, openEnvelope } from '#broker/data/paths/wrappers'
import { caseCount, pickSeed } from '#broker/testing/case-counts'
import { skipUnless } from '#broker/testing/requirements'
import type { RecordPreview, ScanInput } from '#contract/kafka/messages'
import type { PayloadInput, ProduceInput } from '#contract/kafka/producing'
import { AUTOMATIC_FORMATS } from '#contract/payload-formats'
import { pathText } from '#logic/filter/condition'
import { listOpenedFields, readFieldCell } from '#logic/records/cells'
import { formatAsHex, readInteger } from '#logic/records/hex-text'
import { findNearMatch } from '#logic/records/near-matches'
import { quoteStringLiteral } from '#logic/sql/sql-text'
import { toPayloadInput } from '../../electron/cli/records/encode-records.ts'
import { parseFilters } from '../../electron/cli/records/read-records.ts'
import { readRealData } from '../../electron/testing/real-data/real-data.ts'
import { openRealSite } from '../../electron/testing/real-data/real-site.ts'
import { DEFAULT_SCAN_INPUT } from '../../electron/testing/scan-fixture.ts'
import { CALL_CONTEXT } from '../../electron/testing/sql-fixture.ts'

const DATA = readRealData()
const TOPICS = Object.keys(DATA.topics)
const PYTHON = process.env['LOUPE_CONFLUENT_PYTHON'] ?? ''

const { cluster, app, close } = await openRealSite()
const random = new SeededRandom(pickSeed())
const pick = <Item>(items: readonly Item[]) => items[random.below(items.length)] ?? expect.fail('no items')

afterAll(close)

const toInput = (topic: string, texts: readonly string[], isCaseSensitive = false): ScanInput => ({
  ...DEFAULT_SCAN_INPUT,
  connectionId: app.connectionId,
  topic,
  limit: 1_000,
  filters: parseFilters(texts, isCaseSensitive),
  readsWideValues: true,
})

async function scan(input: ScanInput): Promise<RecordPreview[]> {
  const rows: RecordPreview[] = []
  for await (const event of app.services.messages.scan(input, CALL_CONTEXT))
    if (event.type === 'records') rows.push(...event.records)
  return rows
}

const findLead = (input: ScanInput) =>
  findNearMatch((probe) => app.services.messages.scan(probe, CALL_CONTEXT), { input })
const search = (topic: string, ...texts: string[]) => scan(toInput(topic, texts))
const placeOf = ({ partition, offset }: Pick<RecordPreview, 'partition' | 'offset'>) =>
  `${partition}@${offset}`
const get = (topic: string, { partition, offset }: Pick<RecordPreview, 'partition' | 'offset'>) =>
  app.services.messages.get(
    { connectionId: app.connectionId, topic, topicId: null, partition, offset },
    CALL_CONTEXT,
  )

/** The rows of the inspector's tree. */
function listScalars(text: string, span = findJsonRoot(text), names: string[] = []): Scalar[] {
  return span.type === 'object' || span.type === 'array'
    ? listChildren(text, span).flatMap((child) => listScalars(text, child, [...names, child.name]))
    : [{ names, type: span.type, text: readJsonScalar(text, span), source: text.slice(span.start, span.end) }]
}
type Scalar = { names: string[]; type: JsonSpan['type']; text: string; source: string }

/** Returns what a user can copy of a record, in groups that are equally likely. */
async function listShownTexts(topic: string, row: RecordPreview): Promise<string[][]> {
  const { key, value, headers } = await get(topic, row)
  const tree = value.kind === 'json' ? listScalars(openEnvelope(value.text ?? '')) : []
  const fields = tree.filter(({ names, text }) => names.length > 0 && text !== '' && text.length < 5_000)
  const texts = [...tree.map(({ text }) => text), ...headers.flatMap((header) => header.value.text ?? [])]
  const cut = (text: string) => {
    const start = random.below(text.length + 1)
    return Array.from(text)
      .slice(start, start + 1 + random.below(200))
      .join('')
  }
  const cells = (listOpenedFields(row.value) ?? []).map(({ path: names }) => ({
    names,
    ...readFieldCell(row.value, names),
  }))
  return [
    [openEnvelope(row.key.text), ...(key.kind === 'null' ? [] : [`key = ${openEnvelope(row.key.text)}`])],
    [row.value.kind === 'json' ? '' : row.value.text, ...texts.map((text) => ` ${text}\n`)],
    // A text field of a browser turns each line break into a space.
    texts.map((text) => cut(text).replaceAll('\n', ' ')),
    texts.flatMap((text) => formatAsHex(text) ?? []),
    headers.flatMap(({ key: name, value: { text } }) =>
      text === null || text.length > 5_000
        ? name
        : [`${name}: ${text}`, `header ${name.toLowerCase()} = ${JSON.stringify(text)}`],
    ),
    fields.map(({ names, source }) => `${pathText(names)} = ${source}`),
    fields
      .filter(({ names }) => /^\D/.test(names.at(-1) ?? ''))
      .map(({ names, source }) => `"${names.at(-1)}": ${source}`),
    cells
      .filter(
        ({ type, text }) => (type === 'string' || type === 'number') && text !== '' && text.length < 5_000,
      )
      .map(({ names, text }) => `${pathText(names)} = ${JSON.stringify(formatAsHex(text) ?? text)}`),
  ]
    .map((group) => group.filter((text) => text.trim() !== ''))
    .filter((group) => group.length > 0)
}

it.each(TOPICS)('finds what it shows of %s, or leads to it', async (topic) => {
  const rows = await search(topic)
  expect(rows).toHaveLength(DATA.topics[topic]?.length ?? -1)
  for (let run = 0; run < caseCount(20); run += 1) {
    const row = pick(rows)
    for (const text of (await listShownTexts(topic, row)).map(pick)) {
      const input = toInput(topic, [text])
      if ((await scan(input)).map(placeOf).includes(placeOf(row))) continue
      const lead = await findLead(input)
      expect(lead, `${placeOf(row)}: ${text}`).toMatchObject({ type: 'text' })
    }
  }
})

it.each([
  ['spring.orders', 'Root=1-69a55a10', 24],
  ['spring.orders', 'placedAt >= 2026-03-03', 9],
  ['spring.orders', 'paidAt < [02/Mar/2026:12:30:00 +0000]', 2],
  ['spring.orders-dlt', 'Cannot reserve "lamp-6"', 1],
  ['logs.ecs', 'id=29990', 1],
  ['logs.ecs', 'log.level = ERROR', 6],
  ['logs.ecs', 'service.version = "1.10"', 8],
  ['logs.ecs', 'service.version = 1.10', 16],
  ['logs.ecs', 'header x-request-id exists', 24],
  ['logs.laravel', '!= App\\Models\\Order] 7', 23],
  ['logs.laravel', '#0 /var/www/app/Order.php(7): find()\r\n#1 {main}', 1],
  ['logs.laravel', 'datetime > Mar 2, 2026 8:00 PM +01:00', 4],
  ['events.avro', 'attribute.type = created', 12],
  ['events.avro', 'attribute.seq > 20', 3],
  ['events.json', 'customer:77', 1],
  ['avro.parcels', 'note.door = 4b', 1],
  ['cdc.avro', 'id = 4', 1],
  ['cdc.public.invoices', 'key.id = 1019', 3],
  ['cdc.public.invoices', 'details.method = card and op = r', 10],
  ['cdc.public.invoices', 'payload.after.total > 20380', 1],
  ['cdc.public.invoices', 'b8c37e33defde51cf91e1e03e51657da', 2], // the MD5 of 1001, as bytes
  ['otel.traces', 'name = GET /orders/7', 1],
  ['business.customers', 'the end', 1],
  ['streams.visits', '1003', 1],
  ['streams.visits', 'key >= 1020', 4],
  ['spring.orders', '[2026, 3, 2, 10, 0, 1, 123000000]', 1],
  ['streams.visits', '00 00 00 00 00 00 03 e8', 1],
])('finds in %s for %j exactly %i records', async (topic, text, count) => {
  expect(await search(topic, text)).toHaveLength(count)
})

it.each([
  ['spring.orders', 'id=29990', false, { type: 'text', text: 'id=29990' }],
  ['spring.orders', 'status = paid', true, { type: 'case', key: null }],
  ['events.json', 'key = CUSTOMER:77', false, { type: 'case', key: 'customer:77' }],
  ['spring.orders', 'status = lost', true, null],
  ['cdc.public.invoices', 'op = Delete', false, { note: 'Records match op = d.' }],
  ['cdc.public.invoices', 'tombstone', false, { note: 'Records match value missing.' }],
  ['cdc.public.invoices', 'key = 1003', false, { note: 'Records match key.* = 1003.' }],
  ['logs.ecs', 'log.level:error', false, { note: 'Records match log.level = error.' }],
  ['spring.orders', 'tombstone', false, null],
  ['json.stock', 'left between 2 and 3', false, { note: 'Records match left >= 2 and left <= 3.' }],
  ['avro.parcels', 'note IS NULL', false, { note: 'Records match note = null or note missing.' }],
])('leads in %s from %s to the match, if there is one', async (topic, text, isCaseSensitive, lead) => {
  const input = toInput(topic, [text], isCaseSensitive)
  expect(await scan(input)).toEqual([])
  expect({ lead: await findLead(input) }).toMatchObject({ lead })
})

describe('a condition', skipUnless(spawnSync('jq', ['-V']).status === 0, 'jq is not installed'), () => {
  it.each(TOPICS.filter((topic) => !topic.startsWith('streams')))(
    'gives the records that jq gives in %s',
    async (topic) => {
      const rows = (await search(topic)).filter(({ value }) => value.kind === 'json' && !value.isTruncated)
      // jq rounds long numbers, and orders times and durations as texts.
      const scalars = rows
        .flatMap(({ value }) => listScalars(value.text))
        .filter(({ type, text }) =>
          type === 'string' ? /^.{1,200}$/.test(text) : type === 'number' && text.length < 15,
        )
      const tests = Array.from({ length: caseCount(60) }, () => {
        const { names, type, text, source } = pick(scalars)
        const hasOrder = type === 'number' || /^[\d.]+$|^[a-z]+$/i.test(text)
        const operator = pick(hasOrder ? ['==', '!=', '<', '>='] : ['==', '!='])
        const field = `(try getpath(${JSON.stringify(names.map((name) => (/^\d+$/.test(name) ? Number(name) : name)))}) catch null)`
        return {
          condition: `${pathText(names)} ${operator} ${source}`,
          program: `map(${field} | ${operator === '!=' ? '' : `type == "${type}" and `}. ${operator} ${source})`,
        }
      })
      const { stdout } = spawnSync('jq', ['-sc', `[${tests.map(({ program }) => program).join()}]`], {
        input: rows.map(({ value }) => value.text).join('\n'),
      })
      const answers: boolean[][] = JSON.parse(String(stdout))
      for (const [index, { condition }] of tests.entries()) {
        const found = (await scan(toInput(topic, [condition], true))).map(placeOf)
        expect(
          rows.map((row) => found.includes(placeOf(row))),
          condition,
        ).toEqual(answers[index])
      }
    },
  )
})

it.each([
  ['cdc.public.invoices', 'op id email total due sent_at details signature before after source'],
  ['cdc.avro', 'op id price before after source'],
  ['otel.traces', 'traceId spanId'],
  ['spring.orders', 'id status total'],
])('opens %s with the columns %s', async (topic, names) => {
  const rows = await search(topic)
  for (const { value } of rows.filter((row) => row.value.kind !== 'null'))
    expect(
      listOpenedFields(value)
        ?.map((field) => pathText(field.path))
        .join(' ')
        .slice(0, names.length),
    ).toBe(names)
})

it('knows the types of a Protobuf message that is not the first of its file', async () => {
  const [row] = await search('otel.spans')
  const input = {
    connectionId: app.connectionId,
    schemaKey: row?.value.schemaKey ?? 0,
    names: ['traceId', 'spanId'],
  }
  const fields = await app.services.messages.fields(input, CALL_CONTEXT)
  const types = Object.fromEntries(fields.map((field) => [field.path.join('.'), field.type]))
  expect(types).toMatchObject({ traceId: 'bytes', kind: 'enum', startTimeUnixNano: 'fixed64' })
})

it.each([
  ['cdc.public.invoices', "op = 'd'", 'op = d'],
  ['cdc.public.invoices', 'total > 20380', 'total > 20380'],
  ['cdc.public.invoices', 'id = 1019 AND _offset >= 0', 'id = 1019'],
  ['cdc.public.invoices', "before.email = 'user1001@example.org'", 'before.email = user1001@example.org'],
  ['cdc.avro', 'id < 5', 'id < 5'],
  ['streams.counts', '_value > 1', 'value > 1'],
  ['streams.visits', '_key = 1003', 'key = 1003'],
])('knows in the SQL of %s the names and numbers of the table: %s', async (topic, sql, filter) => {
  const places = (await search(topic, filter)).map(placeOf).sort()
  const { rows } = await app.run(`SELECT _partition || '@' || _offset FROM "${topic}" WHERE ${sql}`)
  expect(places).not.toEqual([])
  expect(rows.map(String).sort()).toEqual(places)
})

it('keeps the stored columns of a change event in SELECT *', async () => {
  const { columns } = await app.run('FROM "cdc.public.invoices"')
  expect(columns.slice(0, 3).map(({ name }) => name)).toEqual(['schema', 'payload', '_key'])
})

it('counts every topic with SQL', async () => {
  const { rows } = await app.run(
    `SELECT ${TOPICS.map((topic) => `(SELECT count(*) FROM "${topic}")`).join()}`,
  )
  expect(rows).toEqual([TOPICS.map((topic) => String(DATA.topics[topic]?.length))])
})

it('masks a field in every wrapper', async () => {
  const masker = new Masker({ fields: ['email', 'method', 'door', 'type'], patterns: [] })
  const secret = /@example\.org|card|\db\\|created/
  for (const topic of ['cdc.public.invoices', 'business.customers', 'avro.parcels', 'events.avro']) {
    const texts = (await search(topic)).map(({ value }) => value.text)
    expect(texts.join(), topic).toMatch(secret)
    expect(texts.map((text) => masker.mask(text)).join(), topic).not.toMatch(secret)
  }
})

describe('what Loupe sends', () => {
  /** Sends texts as a user who chooses nothing does. */
  async function send(
    topic: string,
    key: string | PayloadInput,
    value: string | null,
    more: Partial<ProduceInput> = {},
  ) {
    const { producing } = app.services
    const address = { connectionId: app.connectionId, topic }
    const target = await producing.target({ ...address, formats: AUTOMATIC_FORMATS }, CALL_CONTEXT)
    const record = {
      key: typeof key === 'string' ? toPayloadInput(key, target.key) : key,
      value: toPayloadInput(value, target.value),
      ...({ headers: [], partition: null, timestampMs: null, compression: 'none' } as const),
    }
    const produced = await producing.send(
      { ...address, ...record, plan: target.plan, headers: [], ...more },
      CALL_CONTEXT,
    )
    return { ...(await get(topic, produced)), caveats: produced.caveats ?? [] }
  }

  // A dead letter and a changelog have the partition of another record.
  it.each(TOPICS.filter((topic) => !/dlt|changelog|^logs|^otel.traces/.test(topic)))(
    'has the bytes and the partition that the producer of %s chose',
    async (topic) => {
      const rows = await search(topic)
      for (let run = 0; run < caseCount(30); run += 1) {
        const real = await get(topic, pick(rows))
        const shown = (part: 'key' | 'value') =>
          real[part].text === null
            ? readInteger(Buffer.from(real[part].base64 ?? '', 'base64').toString('hex'))
            : openEnvelope(real[part].text)
        const key = shown('key') ?? ({ type: 'base64', base64: real.key.base64 ?? '' } as const)
        const isTombstone = run % 3 === 2 || real.value.kind === 'null'
        const headers = real.headers.flatMap(({ key: name, value }) =>
          name.startsWith('ce_')
            ? { key: name, value: { type: 'text' as const, text: value.text ?? '' } }
            : [],
        )
        const sent = await send(topic, key, isTombstone ? null : shown('value'), { headers })
        expect([sent.partition, sent.key.base64]).toEqual([real.partition, real.key.base64])
        // Protobuf allows fields in any order, and default values.
        const form = real.value.schema?.type === 'PROTOBUF' ? 'text' : 'base64'
        if (!isTombstone)
          expect([sent.value[form], sent.value.schema]).toEqual([real.value[form], real.value.schema])
        expect(sent.caveats.filter(({ effect }) => effect !== 'advice')).toEqual([])
      }
    },
  )

  it.each(['spring.orders', 'streams.visits', 'business.customers'])(
    'is the same from a CSV file and from SQL, in %s',
    async (topic) => {
      const real = await get(topic, pick((await search(topic)).filter(({ value }) => value.kind !== 'null')))
      const [key = '', value = ''] = [real.key, real.value].map(
        ({ text, base64 }) => text ?? readInteger(Buffer.from(base64 ?? '', 'base64').toString('hex')) ?? '',
      )
      const file = path.join(app.dataDirectory, 'rows.csv')
      fs.writeFileSync(file, `k,v\n${key},"${value.replaceAll('"', '""')}"\n`)
      const flags = ['--key-column', 'k', '--value-column', 'v', '--yes']
      expect(await app.command(['import', file, topic, ...flags])).toMatchObject({ status: 0 })
      const { runId } = await app.run(
        `SELECT ${quoteStringLiteral(key)} AS _key, ${quoteStringLiteral(value)} AS _value`,
      )
      const { jobId } = await app.services.sql.produce(
        { runId, connectionId: app.connectionId, topic },
        CALL_CONTEXT,
      )
      for await (const jobs of app.services.jobs.watch({}, CALL_CONTEXT))
        if (jobs.some(({ id, state }) => id === jobId && state !== 'running')) break
      const rows = await scan({
        ...toInput(topic, []),
        partitions: [real.partition],
        order: 'newest',
        limit: 2,
      })
      const summarize = ({ key, value, headers }: typeof real) => [
        key.base64,
        value.base64,
        headers.find((each) => each.key === '__TypeId__'),
      ]
      for (const row of rows) expect(summarize(await get(topic, row))).toEqual(summarize(real))
    },
  )

  it.each(['avro.accounts', 'avro.parcels', 'otel.spans'])(
    'has the type of its record after an import into %s',
    async (topic) => {
      const originals = await Promise.all((await search(topic)).slice(0, 4).map((row) => get(topic, row)))
      const file = path.join(app.dataDirectory, 'rows.csv')
      const lines = originals.map(
        ({ value }, index) => `imported-${index},"${value.text?.replaceAll('"', '""')}"`,
      )
      fs.writeFileSync(file, ['k,v', ...lines].join('\n'))
      const flags = '--key-column k --key-format text --value-column v --yes'.split(' ')
      expect(await app.command(['import', file, topic, ...flags])).toMatchObject({ status: 0 })
      for (const [index, { value }] of originals.entries()) {
        const sent = await get(topic, pick(await search(topic, `key = imported-${index}`)))
        expect([sent.value.text, sent.value.schema]).toEqual([value.text, value.schema])
      }
    },
  )

  it('is a tombstone in the partition of its key, or says that it deletes nothing', async () => {
    await send('json.stock', 'moved', '{"sku":"moved"}', { partition: 2 })
    // The records from which Loupe learns the partitioner no longer contain the key.
    for (let count = 0; count < 21; count += 1)
      await send('json.stock', 'other', '{"sku":"x"}', { partition: 2 })
    expect(await send('json.stock', 'moved', null)).toMatchObject({ partition: 2 })
    expect((await send('json.stock', 'moved ', null)).caveats.at(-1)?.message).toContain('deletes nothing')
  })

  it("has Spring's type header, unless the user chooses the format", async () => {
    const sent = await send('spring.orders', 'k', '{"status":"PAID"}')
    expect(sent.headers).toMatchObject([{ key: '__TypeId__', value: { text: 'Producers$Order' } }])
    const plain = await send('spring.orders', 'k', null, {
      value: { type: 'text', text: '{}', format: 'text' },
    })
    expect(plain.headers).toEqual([])
  })

  it('goes to a chosen partition, and refuses other text than a number among Longs', async () => {
    await expect(send('streams.visits', 'first', 'x', { partition: 5 })).rejects.toMatchObject({
      code: 'refused',
    })
    const sent = await send('streams.visits', 'first', 'x', { partition: 5, allow: ['unreadable'] })
    expect(sent).toMatchObject({ partition: 5, key: { text: 'first' } })
  })

  it('is refused if it fits no type of the topic', async () => {
    await expect(send('avro.accounts', 'a', '{"other":1}')).rejects.toThrow(
      /shop.Credited.*shop.Opened|shop.Opened.*shop.Credited/,
    )
  })

  it('can be the only column of a key, and is refused if it does not fit a guessed envelope', async () => {
    expect((await send('cdc.public.invoices', '1001', null)).key.text).toContain('{"id":1001}')
    await expect(send('cdc.public.invoices', 'key-1', null)).rejects.toMatchObject({ code: 'refused' })
  })

  it(
    "is what Confluent's client reads, where it would have put it",
    skipUnless(PYTHON !== '', 'LOUPE_CONFLUENT_PYTHON is not set'),
    async () => {
      const keys = ['new-1', 'new-2', 'new-3', 'new-4']
      for (const key of keys) await send('avro.accounts', key, `{"account":"${key}","owner":"Zoë"}`)
      const program = `
import sys, confluent_kafka as k
from confluent_kafka.schema_registry import SchemaRegistryClient, avro
from confluent_kafka.serialization import SerializationContext
config = {'bootstrap.servers': sys.argv[1], 'log_level': 3}
read = avro.AvroDeserializer(SchemaRegistryClient({'url': sys.argv[2]}), conf={'subject.name.strategy.type': 'TOPIC'})
producer, consumer, places = k.Producer(config), k.Consumer({**config, 'group.id': 'judge'}), {}
for key in sys.argv[3:]: producer.produce('avro.parcels', None, key, on_delivery=lambda _, m: places.update({m.key(): m.partition()}))
producer.flush()
consumer.assign([k.TopicPartition('avro.accounts', partition, 0) for partition in range(6)])
while places:
    m = consumer.poll()
    if m.key() in places: print(places.pop(m.key()) == m.partition(), read(m.value(), SerializationContext(m.topic(), 'value'))['owner'] == 'Zo\\xeb')`
      const { stdout } = await promisify(execFile)(PYTHON, [
        '-c',
        program,
        cluster.bootstrap,
        cluster.schemaRegistry ?? '',
        ...keys,
      ])
      expect(stdout).toBe('True True\n'.repeat(keys.length))
    },
  )
})
