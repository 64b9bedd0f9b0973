import avro from 'avsc'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  LOGICAL_NAMES,
  type Schema,
  Struct,
  type StructSchema,
  type Value,
} from '../../../../data/serde/model/schema.ts'
import { writeReadableJson } from '../../../../data/serde/model/write-json.ts'
import { openSchemaCodec } from '../../../../data/serde/open-schema-codec.ts'
import { Decimal } from '../../../../data/serde/values/decimal.ts'
import { withSchemaFrame } from '../../../../protocol/schema-frame.ts'
import { systemRuntime } from '../../../../system/index.ts'
import type { NoteChange } from '../../plugin.ts'
import { Settings } from '../../settings.ts'
import { createPluginContext } from '../../tasks/run-job.ts'
import { type ConnectFixture, callConnect, openConnectFixture } from '../../testing/connect-fixture.ts'
import { REGISTRY_CONVERTERS } from './registry-converters.ts'

const PLACE: StructSchema = {
  type: 'struct',
  name: 'my-shop.Place',
  optional: true,
  fields: [{ name: 'city', schema: { type: 'string' } }],
}
const COLUMNS: [string, Schema, Value][] = [
  ['id', { type: 'int64' }, 9_007_199_254_740_993n],
  ['small', { type: 'int16' }, -3],
  [
    'price',
    { type: 'bytes', name: LOGICAL_NAMES.decimal, version: 1, parameters: { scale: '4' } },
    Decimal.parse('-12345678901234567890.1200'),
  ],
  ['at', { type: 'int64', name: LOGICAL_NAMES.timestamp, version: 1 }, -1_500],
  ['day', { type: 'int32', name: LOGICAL_NAMES.date, version: 1 }, 19_782],
  ['time', { type: 'int32', name: LOGICAL_NAMES.time, version: 1 }, 45_296_789],
  ['note', { type: 'string', optional: true }, null],
  ['zero', { type: 'int32', optional: true }, 0],
  ['ratio', { type: 'float32' }, 0.5],
  ['blob', { type: 'bytes' }, Buffer.from([0, 255])],
  ['tags', { type: 'array', items: { type: 'string' } }, ['é', '😀']],
  ['counts', { type: 'map', keys: { type: 'string' }, values: { type: 'int32' } }, new Map([['a', 1]])],
  ['before', PLACE, null],
  ['after', PLACE, new Struct(PLACE, ['Oslo'])],
]
const ORDER: StructSchema = {
  type: 'struct',
  name: 'my-shop.Order',
  fields: COLUMNS.map(([name, schema]) => ({ name, schema })),
}
const order = {
  schema: ORDER,
  value: new Struct(
    ORDER,
    COLUMNS.map(([, , value]) => value),
  ),
}

describe('the converters with a registry', () => {
  let connect: ConnectFixture
  const registry = (request: string, body?: unknown) =>
    callConnect(connect.cluster.schemaRegistry ?? '', request, body)
  const open = (name: string, config = {}, noteChange: NoteChange = () => {}) => {
    const plugin = REGISTRY_CONVERTERS.find((each) => each.name.includes(name)) ?? expect.unreachable()
    const context = createPluginContext(
      { config: {}, options: {} },
      {
        ...systemRuntime,
        signal: new AbortController().signal,
        kafka: {
          get own() {
            return expect.unreachable()
          },
          open: () => expect.unreachable(),
        },
      },
    )
    const settings = new Settings(plugin.config, {
      'schema.registry.url': connect.cluster.schemaRegistry ?? '',
      ...config,
    })
    return plugin.create(settings, { ...context, isKey: false, noteChange })
  }
  const readForeign = async (
    name: string,
    schemaType: 'AVRO' | 'JSON' | 'PROTOBUF',
    text: string,
    json: string,
  ) => {
    const { id } = (await registry(`POST /subjects/foreign-${name}/versions`, { schemaType, schema: text }))
      .body
    const bytes = withSchemaFrame(
      id,
      openSchemaCodec({ type: schemaType, text, references: [] }).encode(json),
    )
    const { schema, value } = await open(name).toData(bytes, 'foreign')
    return writeReadableJson(schema, value)
  }
  beforeAll(async () => {
    connect = await openConnectFixture()
  })
  afterAll(() => connect.close())

  it.each(['Avro', 'Protobuf', 'JsonSchema'])('notes exactly the nulls that %s changes', async (name) => {
    const fields = ORDER.fields.map((field) => ({ ...field, schema: { ...field.schema, optional: true } }))
    const schema: StructSchema = { type: 'struct', name: 'Nulls', fields }
    const notedFields: string[] = []
    const converter = open(name, {}, ({ field }) => notedFields.push(field))
    const nulls = new Struct(
      schema,
      fields.map(() => null),
    )
    const read = await converter.toData(
      await converter.toBytes({ schema, value: nulls }, `nulls-${name}`),
      '',
    )
    const row: object = JSON.parse(writeReadableJson(read.schema, read.value))
    expect(notedFields).toEqual(
      Object.entries(row).flatMap(([field, value]) => (value === null ? [] : field)),
    )
    expect(notedFields).toEqual(name === 'Protobuf' ? ['tags', 'counts'] : [])
  })

  it.each(['Avro', 'Protobuf', 'JsonSchema'])('keeps every value and logical type with %s', async (name) => {
    const { schema, value } = await open(name).toData(await open(name).toBytes(order, name), name)
    expect(writeReadableJson(schema, value)).toBe(writeReadableJson(ORDER, order.value))
    const names = schema?.type === 'struct' && schema.fields.slice(2, 6).map((field) => field.schema.name)
    expect(names).toEqual([
      LOGICAL_NAMES.decimal,
      LOGICAL_NAMES.timestamp,
      LOGICAL_NAMES.date,
      LOGICAL_NAMES.time,
    ])
  })

  it('writes Avro that another library reads', async () => {
    const value = new Struct(ORDER, order.value.values.with(0, 7))
    const bytes = await open('Avro').toBytes({ schema: ORDER, value }, 'plain')
    const type = avro.Type.forSchema(
      JSON.parse((await registry('GET /subjects/plain-value/versions/latest')).body.schema),
    )
    expect(type.fromBuffer(bytes?.subarray(5) ?? Buffer.alloc(0))).toMatchObject({
      id: 7,
      note: null,
      tags: ['é', '😀'],
      after: { city: 'Oslo' },
    })
  })

  it('reads schemas that Connect has not written', async () => {
    const fields = [
      { name: 'state', type: { type: 'enum', name: 'State', symbols: ['NEW', 'PAID'] } },
      { name: 'either', type: ['null', 'int', 'string'] },
      { name: 'again', type: ['null', 'State'] },
    ]
    const record = JSON.stringify({ type: 'record', name: 'A', namespace: 'x', fields })
    expect(
      await readForeign('Avro', 'AVRO', record, '{"state":"PAID","either":{"string":"s"},"again":"NEW"}'),
    ).toBe('{"state":"PAID","either":{"int":null,"string":"s"},"again":"NEW"}')
    const proto =
      'syntax = "proto3"; message A { enum E { X = 0; Y = 1; } E e = 1; map<int64, string> by_id = 2; oneof o { string s = 3; int32 i = 4; } int32 unset = 5; }'
    expect(await readForeign('Protobuf', 'PROTOBUF', proto, '{"e":"Y","byId":{"-5":"a"},"i":0}')).toBe(
      '{"e":"Y","by_id":{"-5":"a"},"s":null,"i":0,"unset":0}',
    )
    const jsonSchema =
      '{"type":"object","properties":{"a":{"type":["integer","null"]},"b":{"$ref":"#/definitions/b"}},"definitions":{"b":{"type":"string"}}}'
    expect(await readForeign('JsonSchema', 'JSON', jsonSchema, '{"a":1}')).toBe('{"a":1,"b":null}')
  })

  it('registers no schema in a preview, and shows an incompatibility', async () => {
    const config = {
      'connector.class': 'DatagenConnector',
      'kafka.topic': 'draft',
      quickstart: 'users',
      'value.converter': 'AvroConverter',
      'value.converter.schema.registry.url': connect.cluster.schemaRegistry ?? '',
    }
    const preview = async () => (await connect.call('POST /loupe/preview', { config })).body.records[0].at(-1)
    const subjects = (await registry('GET /subjects')).body
    expect(await preview()).toMatchObject({ outcome: 'passed', value: expect.stringMatching(/^0x0{10}./) })
    expect((await registry('GET /subjects')).body).toEqual(subjects)
    const other: StructSchema = { type: 'struct', fields: [{ name: 'userid', schema: { type: 'boolean' } }] }
    await open('Avro').toBytes({ schema: other, value: new Struct(other, [true]) }, 'draft')
    expect((await preview()).error).toMatch(/is incompatible.* to NONE/s)
    await registry('PUT /config/draft-value', { compatibility: 'NONE' })
    expect(await preview()).toMatchObject({ outcome: 'passed' })
    expect((await registry('GET /subjects/draft-value/versions')).body).toEqual([1])
  })

  it('names the cause of a failure', async () => {
    const bytes = await open('Protobuf').toBytes(order, 'wrong')
    await expect(open('Avro').toData(bytes, 'wrong')).rejects.toThrow(
      'Use io.confluent.connect.protobuf.ProtobufConverter',
    )
    expect(() => open('Avro').toData(Buffer.from('{"a":1}'), 'wrong')).toThrow('They look like JSON')
    await expect(open('Avro', { 'auto.register.schemas': 'false' }).toBytes(order, 'new')).rejects.toThrow(
      /new-value is refused.* 404/,
    )
    const avroBytes = await open('Avro').toBytes(order, 'cut')
    await expect(open('Avro').toData(avroBytes?.subarray(0, 12) ?? null, 'cut')).rejects.toMatchObject({
      name: 'DataException',
    })
  })
})
