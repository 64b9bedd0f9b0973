import { describe, expect, it } from 'vitest'
import type { Config } from '../settings.ts'
import { checkConfig } from './check-config.ts'
import { type CompletionFacts, completeConfig } from './complete-config.ts'

const FACTS: CompletionFacts = {
  workerConverters: {},
  connectors: [],
  compactedTopics: [],
  uncompactedTopics: [],
  database: { hasSlot: false, publications: [] },
}
const JAVA = { workerConverters: null, database: null }
const TEXT = { 'value.converter': 'StringConverter' }
const CAPTURE = {
  ...TEXT,
  name: 'source',
  'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
  'plugin.name': 'pgoutput',
  'topic.prefix': 'shop',
  'skipped.operations': 'none',
}
const FILTERED = { ...CAPTURE, 'table.include.list': 'public.orders' }
const SINK = {
  ...TEXT,
  name: 'sink',
  'connector.class': 'io.confluent.connect.jdbc.JdbcSinkConnector',
  topics: 'shop.public.orders',
}
const UNWRAP = { transforms: 'u', 'transforms.u.type': 'io.debezium.transforms.ExtractNewRecordState' }
const GUARD = { 'loupe.recreated.topics': 'fail' }
const APPENDS = { ...GUARD, 'loupe.key.columns': 'true' }
const BY_KEY = { ...GUARD, 'insert.mode': 'upsert', 'pk.mode': 'record_key', 'delete.enabled': 'true' }
const MODE = { 'publication.autocreate.mode': 'filtered' }
const OWN = { ...MODE, 'publication.name': 'debezium_tables' }

function add(config: Config, facts: Partial<CompletionFacts> = {}): Config {
  const additions = completeConfig(config, { ...FACTS, ...facts })
  return Object.fromEntries(additions.flatMap(({ settings }) => Object.entries(settings)))
}
const beside = (config: Config, topics: string[] = []) => ({ connectors: [{ config, topics }] })

describe('null', () => {
  const file = { name: 'file', 'connector.class': 'FileStreamSink', topics: 'a' }

  it('names the converter of the worker with its settings, so that Java reads them', () => {
    const workerConverters = { 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 'false' }
    expect(add(file, { workerConverters })).toEqual({
      ...workerConverters,
      'value.converter.replace.null.with.default': 'false',
    })
    expect(add(file, JAVA)).toEqual({})
  })

  it('is kept by Avro, and by each transform that reads the setting on its worker', () => {
    const config = {
      ...file,
      'value.converter': 'io.confluent.connect.avro.AvroConverter',
      transforms: 'a,b,c,d',
      'transforms.a.type': 'ReplaceField$Value',
      'transforms.b.type': 'Flatten$Value',
      'transforms.c.type': 'RegexRouter',
      'transforms.d.type': 'io.debezium.transforms.outbox.EventRouter',
    }
    const onJava = {
      'value.converter.ignore.default.for.nullables': 'true',
      'transforms.a.replace.null.with.default': 'false',
    }
    expect(add(config, JAVA)).toEqual(onJava)
    expect(add(config)).toEqual({
      ...onJava,
      'transforms.b.replace.null.with.default': 'false',
      'transforms.d.replace.null.with.default': 'false',
    })
    const remarks = checkConfig({ ...config, ...add(config) }).filter(({ id }) => id === 'keptNull')
    expect(remarks.map(({ level }) => level)).toEqual(['advice', 'advice'])
  })
})

describe('a sink', () => {
  it('writes by key if its topics contain changes', () => {
    expect(add({ ...SINK, ...UNWRAP })).toMatchObject(BY_KEY)
    expect(add(SINK, beside(CAPTURE))).toEqual(BY_KEY)
    expect(add({ ...SINK, topics: 'routed' }, beside(CAPTURE, ['routed']))).toEqual(BY_KEY)
    expect(add({ ...SINK, topics: '', 'topics.regex': String.raw`shop\..*` }, beside(CAPTURE))).toEqual(
      BY_KEY,
    )
    expect(add({ ...SINK, topics: 'totals' }, { compactedTopics: ['totals'] })).toEqual(BY_KEY)
    expect(add({ ...SINK, 'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector' })).toEqual({
      ...GUARD,
      'insert.mode': 'upsert',
      'primary.key.mode': 'record_key',
      'delete.enabled': 'true',
      'truncate.enabled': 'true',
      'loupe.truncates': 'fail',
    })
    expect(add({ ...SINK, 'connector.class': 'ElasticsearchSink' }, beside(CAPTURE))).toEqual({
      'behavior.on.null.values': 'delete',
    })
  })

  it('of Debezium appends the rows of a stream, which can share a key', () => {
    const sink = { 'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector' }
    const facts = {
      uncompactedTopics: ['SOLD', 'far.public.orders', 'routed'],
      ...beside(CAPTURE, ['routed']),
    }
    const toMode = (settings: Record<string, string>) =>
      add({ ...SINK, ...sink, ...settings }, facts)['primary.key.mode']
    expect(toMode({ topics: 'SOLD' })).toBeUndefined()
    expect(toMode({ topics: 'SOLD', 'insert.mode': 'upsert' })).toBe('record_key')
    for (const topics of ['far.public.orders', 'routed', 'later'])
      expect(toMode({ topics })).toBe('record_key')
  })

  it('appends other records, including the events of an outbox', () => {
    expect(add({ ...SINK, topics: 'shopping' }, beside(CAPTURE))).toEqual(APPENDS)
    expect(add({ ...SINK, topics: 'shopping' }, JAVA)).toEqual({})
    const outbox = { ...CAPTURE, 'transforms.o.type': 'io.debezium.transforms.outbox.EventRouter' }
    expect(add({ ...SINK, topics: 'events' }, beside(outbox, ['events']))).toEqual(APPENDS)
  })

  it.each([
    [{ 'insert.mode': 'INSERT' }, APPENDS],
    [{ 'pk.mode': 'kafka' }, APPENDS],
    [{ 'pk.mode': 'record_value' }, { 'insert.mode': 'upsert' }],
    [{ 'delete.enabled': 'false' }, { 'insert.mode': 'upsert', 'pk.mode': 'record_key' }],
  ])('adds only what fits %o', (given, added) => {
    expect(add({ ...SINK, ...given }, beside(CAPTURE))).toEqual({ ...GUARD, ...added })
  })
})

it('makes only a new JDBC source in Loupe wait for open transactions', () => {
  const source = { ...TEXT, name: 'a', 'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector' }
  const config = { ...source, mode: 'incrementing' }
  expect(add(config)).toEqual({ 'loupe.open.transactions': 'wait' })
  expect([add(config, beside(config)), add(config, JAVA), add({ ...source, mode: 'bulk' })]).toEqual([
    {},
    {},
    {},
  ])
})

it('makes a new sink in Loupe fail at a record that its converter cannot hold', () => {
  const config = { ...SINK, 'connector.class': 'FileStreamSink', 'value.converter': 'ProtobufConverter' }
  expect(add(config)).toEqual({ 'value.converter.loupe.losses': 'fail' })
  expect([add(config, beside(config)), add(config, JAVA)]).toEqual([{}, {}])
})

describe('a slot', () => {
  const second = { ...FILTERED, name: 'My-second' }
  const own = { ...MODE, 'slot.name': 'debezium_my_second', 'publication.name': 'debezium_my_second_tables' }

  it('is added with its publication if another capture or database has the default slot', () => {
    expect(add(second, beside(CAPTURE))).toEqual(own)
    expect(add(second, { database: { hasSlot: false, publications: [], needsOwnSlot: true } })).toEqual(own)
    expect(add(second, beside({ ...CAPTURE, 'database.port': '5433' }))).toEqual(OWN)
    expect(add({ ...second, 'slot.name': 'debezium' }, beside(CAPTURE))).toEqual(OWN)
  })

  it('stays that of an existing connector', () => {
    expect(add(second, beside({ ...second, ...own }))).toEqual(own)
    const connectors = [CAPTURE, { ...second, ...OWN }].map((config) => ({ config, topics: [] }))
    expect(add(second, { connectors })).toEqual(OWN)
  })
})

describe('a decimal in JSON without a schema', () => {
  const plain = { ...CAPTURE, 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 'false' }
  const NUMERIC = { 'value.converter.decimal.format': 'NUMERIC' }

  it.each([
    [{}, { 'decimal.handling.mode': 'string' }],
    [{ 'connector.class': 'MySqlConnector' }, NUMERIC],
    [{ 'connector.class': 'io.confluent.connect.jdbc.JdbcSourceConnector' }, NUMERIC],
    [{ 'decimal.handling.mode': 'precise' }, NUMERIC],
    [{ 'decimal.handling.mode': 'double' }, {}],
    [{ 'value.converter.decimal.format': 'BASE64' }, {}],
    [{ 'value.converter.schemas.enable': 'true' }, {}],
  ])('with %o gets %o', (given, added) => {
    const settings = Object.entries(add({ ...plain, ...given })).filter(([name]) => name.includes('decimal'))
    expect(Object.fromEntries(settings)).toEqual(added)
  })
})

describe('a truncate', () => {
  const { 'skipped.operations': _, ...capture } = CAPTURE
  const sink = { ...SINK, 'connector.class': 'io.debezium.connector.jdbc.JdbcSinkConnector' }
  const ROUTER = { transforms: 'r', 'transforms.r.type': 'RegexRouter' }
  const FAILS = { 'loupe.truncates': 'fail' }
  const APPLIES = { ...FAILS, 'truncate.enabled': 'true' }
  const pick = (...input: Parameters<typeof add>) =>
    Object.fromEntries(Object.entries(add(...input)).filter(([name]) => /truncate|skipped/.test(name)))

  it.each([
    [{}, { 'skipped.operations': 'none' }],
    [{ 'connector.class': 'MariaDbConnector' }, { 'skipped.operations': 'none' }],
    [{ 'skipped.operations': 't' }, {}],
    [UNWRAP, FAILS],
    [ROUTER, FAILS],
    [{ transforms: 'o', 'transforms.o.type': 'io.debezium.transforms.outbox.EventRouter' }, {}],
  ])('in a capture with %o gives %o', (given, added) => {
    expect(pick({ ...capture, ...given })).toEqual(added)
  })

  it.each([
    [{ topics: 'a.x,b.x' }, APPLIES],
    [{ ...ROUTER, 'table.name.format': 'all' }, APPLIES],
    [{ topics: 'a.x,a.y', 'table.name.format': '${source.table}' }, APPLIES],
    [{ topics: 'a.x,b.x', 'table.name.format': '${source.table}' }, FAILS],
    [{ topics: 'a.x,b.x', 'collection.name.format': 'all' }, FAILS],
    [{ ...ROUTER, topics: '', 'topics.regex': 'shop.*' }, FAILS],
    [UNWRAP, FAILS],
    [{ 'insert.mode': 'insert' }, {}],
  ])('in a sink with %o gives %o', (given, added) => {
    expect(pick({ ...sink, ...given })).toEqual(added)
  })

  it('does not empty the table of another sink', () => {
    const config = { ...sink, 'table.name.format': 'all' }
    expect(pick(config, beside({ ...config, name: 'other', topics: 'b' }))).toEqual(FAILS)
  })

  it('gives a Java worker no setting of Loupe', () => {
    expect(pick(sink, JAVA)).toEqual({ 'truncate.enabled': 'true' })
  })
})

describe('a publication', () => {
  it('belongs to one slot, even if the names of two slots differ only at their end', () => {
    expect(add(FILTERED)).toEqual(OWN)
    expect(add(FILTERED, JAVA)).toEqual(OWN)
    const names = ['a', 'b'].map(
      (end) => add({ ...FILTERED, 'slot.name': 'x'.repeat(62) + end })['publication.name'],
    )
    expect(names.map((name) => name?.length)).toEqual([63, 63])
    expect(names[0]).not.toBe(names[1])
  })

  it('has all tables if all are captured, or if the user says so', () => {
    expect(add(CAPTURE)).toEqual({})
    expect(add({ ...FILTERED, 'publication.autocreate.mode': 'all_tables' })).toEqual({})
  })

  it('stays that of an existing slot', () => {
    expect(add(FILTERED, { database: { hasSlot: true, publications: ['dbz_publication'] } })).toEqual({})
    expect(add(CAPTURE, { database: { hasSlot: true, publications: ['debezium_tables'] } })).toEqual(OWN)
  })

  it('that the user names is filtered, unless an administrator has created it', () => {
    const named = { ...FILTERED, 'publication.name': 'p' }
    const database = { hasSlot: false, publications: ['p'] }
    expect(add(named)).toEqual(MODE)
    expect(add(named, { database })).toEqual({})
    expect(add(named, JAVA)).toEqual({})
    expect(
      add(named, { database, ...beside({ ...named, ...MODE, name: 'other', 'slot.name': 'other' }) }),
    ).toEqual(MODE)
  })
})

describe('an existing connector', () => {
  const { 'value.converter': _, 'plugin.name': __, ...capture } = { ...FILTERED, ...UNWRAP }

  it.each([capture, SINK])('keeps what $name got, even if its surroundings have changed', (config) => {
    const added = add(config, beside({ ...CAPTURE, name: 'deleted' }))
    expect(added).not.toEqual({})
    expect(add(config, { ...beside({ ...config, ...added }), database: null })).toEqual(added)
    expect(checkConfig({ ...config, ...added }).filter(({ level }) => level === 'warning')).toEqual([])
  })

  it.each([capture, { ...SINK, ...UNWRAP }])('gets no setting that $name lacks', (config) => {
    expect(add(config, beside(config))).toEqual({})
  })

  it('gets the settings of a transform that is added', () => {
    expect(add({ ...SINK, ...UNWRAP }, beside(SINK))).toEqual({
      'transforms.u.replace.null.with.default': 'false',
      'transforms.u.delete.tombstone.handling.mode': 'delete-to-tombstone',
    })
  })

  it('keeps its publication when its filter is removed', () => {
    expect(add(CAPTURE, beside({ ...FILTERED, ...OWN }))).toEqual(OWN)
  })
})
