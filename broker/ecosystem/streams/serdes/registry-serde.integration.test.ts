import { once } from 'node:events'
import http from 'node:http'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { fieldsOf } from '../../../base/objects.ts'
import type { RunningCluster } from '../../../launch/index.ts'
import {
  type RegistrySchemaOptions,
  registrySerde,
  StreamsBuilder,
  TestDriver,
} from '../../../streams-library.ts'
import { startTestCluster } from '../../../testing/start-test-cluster.ts'

let cluster: RunningCluster
const open = (options: RegistrySchemaOptions = {}) =>
  registrySerde({ url: cluster.schemaRegistry ?? '', ...options })
const writing = (topic: string) => ({ topic, isKey: false, isWritten: true })

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 1, port: 0, schemaRegistry: true })
})
afterAll(() => cluster.stop())

const AVRO_FIELDS = [
  { name: 'id', type: 'long' },
  { name: 'total', type: { type: 'bytes', logicalType: 'decimal', precision: 30, scale: 2 } },
]

it.each([
  [
    'AVRO',
    JSON.stringify({ type: 'record', name: 'Order', fields: AVRO_FIELDS }),
    { id: 2n ** 63n - 1n, total: '12345678901234567890.12' },
  ],
  ['PROTOBUF', 'syntax = "proto3"; message Order { int32 id = 1; string note = 2; }', { id: 7, note: 'ü' }],
  ['JSON', '{"type":"object","properties":{"id":{"type":"integer"}}}', { id: 2n ** 62n + 1n }],
] as const)('writes %s, and reads it with the schema from the registry', async (type, schema, value) => {
  const [writer, latestWriter, reader] = [open({ type, schema }), open(), open()]
  await writer.open?.(writing(type))
  await latestWriter.open?.(writing(type))
  const bytes = writer.serialize(value) ?? Buffer.alloc(0)
  await reader.prepare?.([bytes])
  expect(reader.deserialize(bytes)).toEqual(value)
  expect(latestWriter.serialize(value)).toEqual(bytes)
  expect(() => writer.serialize({ id: 'seven' })).toThrow(/id/)
})

it('fails only the records whose schema is unknown', async () => {
  const reader = open()
  const [unknown, plain] = [Buffer.of(0, 0, 0, 1, 0, 2), Buffer.from('{}')]
  await reader.prepare?.([unknown, plain])
  expect(() => reader.deserialize(unknown)).toThrow('The registry has no schema 256')
  expect(() => reader.deserialize(plain)).toThrow('written without a registry')
  await expect(reader.open?.(writing('new'))).rejects.toThrow('no subject new-value')
})

it.each([
  '<html>404</html>',
  '{"status":404,"error":"Not Found"}',
  '{"error_code":404,"message":"HTTP 404"}',
])('takes the answer %s for an outage, not for an unknown schema', async (page) => {
  const proxy = http.createServer((_, response) => response.writeHead(404).end(page)).listen(0, '127.0.0.1')
  onTestFinished(() => void proxy.close())
  await once(proxy, 'listening')
  const reader = registrySerde({ url: `http://127.0.0.1:${String(fieldsOf(proxy.address())['port'])}` })
  await expect(reader.prepare?.([Buffer.of(0, 0, 0, 1, 0, 2)])).rejects.toMatchObject({
    cause: { isTemporary: true },
  })
})

it('works in the test driver', async () => {
  const builder = new StreamsBuilder()
  builder
    .stream('in', { value: open() })
    .mapValues((value) => `n${String(value)}`)
    .to('out', { value: open({ schema: '"string"' }) })
  const driver = new TestDriver(builder.build())
  await driver.input('in', { value: open({ schema: '"int"' }) }).pipeAsync('k', 7)
  expect(await driver.output('out', { value: open() }).readAsync()).toMatchObject([{ value: 'n7' }])
})
