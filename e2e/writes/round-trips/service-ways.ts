/** The ways through the REST proxy, Connect's converters and the library. */
import { expect } from 'vitest'
import { getJsonProperty, parseJsonNode } from '#broker/data/json/json-node'
import { BUILT_IN_PLUGINS } from '#broker/ecosystem/connect/catalog'
import { Settings } from '#broker/ecosystem/connect/settings'
import { createPluginContext } from '#broker/ecosystem/connect/tasks/run-job'
import { type Format, typeOfFormat } from '#broker/ecosystem/rest-proxy/v2/formats'
import { registrySerde, type Serde, serdes } from '#broker/streams-library'
import { systemRuntime } from '#broker/system'
import { CALL_CONTEXT } from '../../../electron/testing/sql-fixture.ts'
import type { Sample } from './samples.ts'
import { refuse, request, type Trip, type Way } from './trip.ts'

type Exceptions = Pick<Way, 'refuses' | 'changes'>

const ofKinds =
  (...kinds: Sample['kind'][]) =>
  ({ kind }: Sample) =>
    kinds.includes(kind)
const named =
  (wanted: string) =>
  ({ name }: Sample) =>
    name === wanted
const hasSchema = ofKinds('AVRO', 'PROTOBUF', 'JSON')

const NOT_UTF8 = { binary: /not UTF-8/ }
export const RECURSION = { 'Avro recursion': /contains itself/, 'Protobuf recursion': /contains itself/ }
const NULL_IS_TOMBSTONE = { 'JSON null': /^#0 (value = null|tombstone)/ }
export const LIMITS_OF_COLUMNS = {
  'Protobuf nanoseconds': /nanos\.nanos/,
  'JSON Schema long numbers': /price = 1234567890123456/,
  'JSON Schema further properties': /further/,
}

export const SERVICE_WAYS: readonly Way[] = [
  ...restWays('binary', ofKinds('binary', 'keys')),
  ...restWays('text', ofKinds('text', 'binary'), { refuses: NOT_UTF8 }),
  ...restWays('json', ofKinds('object', 'json', 'binary'), { refuses: NOT_UTF8, changes: NULL_IS_TOMBSTONE }),
  ...restWays('avro', ofKinds('AVRO')),
  ...restWays('protobuf', ofKinds('PROTOBUF')),
  ...restWays('jsonschema', ofKinds('JSON')),
  converterWay('ByteArray', ofKinds('binary')),
  converterWay('String', ofKinds('text', 'binary')),
  converterWay('SimpleHeader', ofKinds('text', 'binary')),
  converterWay('Json', ofKinds('object', 'json'), { changes: NULL_IS_TOMBSTONE }),
  converterWay('Avro', ofKinds('AVRO'), { refuses: RECURSION }),
  converterWay('Protobuf', ofKinds('PROTOBUF'), { refuses: RECURSION, changes: LIMITS_OF_COLUMNS }),
  converterWay('JsonSchema', ofKinds('JSON'), {
    refuses: { 'JSON Schema mixed types': /has no schema/ },
    changes: LIMITS_OF_COLUMNS,
  }),
  ...Object.entries({
    Boolean: 'boolean',
    Short: 'int16',
    Integer: 'int32',
    Long: 'int64',
    Float: 'float32',
    Double: 'float64',
  }).map(([name, sample]) => converterWay(name, named(sample))),
  { ...serdeWay('int32', () => serdes.int32), takes: named('int32') },
  { ...serdeWay('long', () => serdes.long), takes: named('int64'), refuses: { int64: /Use serdes.bigint/ } },
  { ...serdeWay('bigint', () => serdes.bigint), takes: named('int64') },
  { ...serdeWay('double', () => serdes.double), takes: named('float64') },
  { ...serdeWay('bytes', () => serdes.bytes), takes: ofKinds('binary') },
  { ...serdeWay('string', () => serdes.string), takes: ofKinds('text', 'binary') },
  {
    ...serdeWay('json', () => serdes.json()),
    refuses: NOT_UTF8,
    changes: NULL_IS_TOMBSTONE,
    takes: ofKinds('object', 'json', 'binary'),
  },
  {
    ...serdeWay('registry', ({ cluster }) => registrySerde({ url: cluster.schemaRegistry ?? '' })),
    takes: hasSchema,
    refuses: { 'JSON Schema long numbers': /must be number/ },
  },
]

/** Returns the JSON text of the parts of each record. */
async function consumeOverRest({ cluster, source, items }: Trip, format: Format) {
  const type = 'application/vnd.kafka.v2+json'
  const url = `${cluster.restProxy}/consumers/${source}/instances/c`
  await request(
    `${cluster.restProxy}/consumers/${source}`,
    { name: 'c', format, 'auto.offset.reset': 'earliest' },
    type,
  )
  const records: Record<'key' | 'value' | 'headers', string>[] = []
  try {
    await request(`${url}/assignments`, { partitions: [{ topic: source, partition: 0 }] }, type)
    while (records.length < items.length) {
      const text = await request(`${url}/records`)
      const list = parseJsonNode(text, { allowsDuplicateKeys: true })
      for (const item of list.kind === 'array' ? list.items : []) {
        const textOf = (name: string) => {
          const node = getJsonProperty(item, name)
          return node === undefined ? 'null' : text.slice(node.start, node.end)
        }
        records.push({ key: textOf('key'), value: textOf('value'), headers: textOf('headers') })
      }
    }
    return records
  } finally {
    await fetch(url, { method: 'DELETE' })
  }
}

function restWays(format: Format, takes: (sample: Sample) => boolean, exceptions?: Exceptions): Way[] {
  const shared = { ...exceptions, takes, sameness: 'values', covers: [`REST ${format}`] } as const
  const toV2 = async (trip: Trip) => {
    const records = (await consumeOverRest(trip, format)).map(
      ({ key, value, headers }) => `{"key":${key},"value":${value},"headers":${headers}}`,
    )
    await request(
      `${trip.cluster.restProxy}/topics/${trip.target}`,
      `{"value_schema_id":${trip.schemaId ?? null},"records":[${records.join()}]}`,
      typeOfFormat(format),
    )
  }
  const toV3 = async (trip: Trip) => {
    const toData = (text: string) =>
      `{"type":"${format.replace('text', 'string').toUpperCase()}","data":${text}}`
    const records = (await consumeOverRest(trip, format)).map(
      ({ key, value, headers }) =>
        `{"key":${toData(key)},"value":${toData(value)},"headers":${headers.replaceAll('"key":', '"name":')}}`,
    )
    const reports = await request(
      `${trip.cluster.restProxy}/v3/clusters/${trip.cluster.clusterId}/topics/${trip.target}/records`,
      records.join('\n'),
    )
    for (const report of reports.trim().split('\n')) if (JSON.parse(report).error_code !== 200) refuse(report)
  }
  return [
    { ...shared, name: `the REST proxy with ${format}, v2`, move: toV2 },
    { ...shared, name: `the REST proxy with ${format}, v3`, move: toV3 },
  ]
}

function converterWay(name: string, takes: (sample: Sample) => boolean, exceptions?: Exceptions): Way {
  const move = async ({ cluster, app, source, target, items, sample }: Trip) => {
    const kafka = {
      get own() {
        return expect.unreachable()
      },
      open: () => expect.unreachable(),
    }
    const context = createPluginContext(
      { config: {}, options: {} },
      { ...systemRuntime, ...CALL_CONTEXT, kafka },
    )
    const open = (prefix: string, config = {}) => {
      const plugin = BUILT_IN_PLUGINS.find((each) => each.name.endsWith(`.${prefix}Converter`))
      return plugin?.type === 'converter'
        ? plugin.create(new Settings(plugin.config, config), { ...context, isKey: false })
        : expect.unreachable()
    }
    const converter = open(name, { 'schema.registry.url': cluster.schemaRegistry, 'schemas.enable': 'false' })
    const envelope = open('Json')
    const records = []
    for (const { value } of items) {
      const read = await converter.toData(value, source)
      // Data with a schema also passes through JsonConverter's envelope.
      const data = hasSchema(sample)
        ? await envelope.toData(await envelope.toBytes(read, source), source)
        : read
      records.push({ value: await converter.toBytes(data, target) })
    }
    await app.produce(target, records)
  }
  return {
    ...exceptions,
    name: `Connect's ${name}Converter`,
    covers: [`converter ${name}`],
    sameness: name === 'Json' ? 'values' : 'columns',
    registers: true,
    takes,
    move,
  }
}

function serdeWay<Value>(name: string, open: (trip: Trip) => Serde<Value>): Way {
  const move = async (trip: Trip) => {
    const serde = open(trip)
    await serde.open?.({ topic: trip.target, isKey: false, isWritten: true })
    await serde.prepare?.(trip.items.flatMap(({ value }) => value ?? []))
    const values = trip.items.map(({ value }) => value && serde.deserialize(value))
    await trip.app.produce(
      trip.target,
      values.map((value) => ({ value: value === null ? null : serde.serialize(value) })),
    )
  }
  return { name: `the library's ${name} serde`, covers: [`serde ${name}`], sameness: 'values', move }
}
