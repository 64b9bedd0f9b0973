import { expect, it, onTestFinished } from 'vitest'
import { systemRuntime } from '../system/index.ts'
import { checkRecordBytes } from './check-arguments.ts'
import { KafkaClient } from './kafka-client.ts'

const options = { bootstrapServers: ['127.0.0.1:1'], clientId: 'test', runtime: systemRuntime }
const record = { topic: 'orders', key: null, value: null }
/** What a JavaScript program can pass. */
const untyped = (value: unknown) => value as never

it.each<[string, (client: KafkaClient) => unknown]>([
  [
    'bootstrapServers must be a list',
    () => new KafkaClient({ ...options, bootstrapServers: untyped('a:1') }),
  ],
  ['runtime is missing', () => new KafkaClient({ ...options, runtime: untyped(undefined) })],
  ['isolation must be one of', (client) => client.consumer({ isolation: untyped('read_committed') })],
  ['autoOffsetReset must be', (client) => client.consumer({ autoOffsetReset: untyped('beginning') })],
  ['a list of topics', (client) => client.consumer({ groupId: 'g' }).subscribe(untyped('orders'))],
  ['compression must be', (client) => client.producer({ compression: untyped('lz5') })],
  ['The value must be a Buffer', (client) => client.producer().send({ ...record, value: untyped('text') })],
  ['The key must be a Buffer', (client) => client.producer().sendBatch('orders', [untyped({ value: null })])],
  ['headers must be a list', (client) => client.producer().send({ ...record, headers: untyped({ a: 'b' }) })],
])('says: %s', async (message, call) => {
  const client = new KafkaClient(options)
  onTestFinished(() => client.close())
  await expect((async () => call(client))()).rejects.toThrow(message)
})

it('accepts null headers and a plain Uint8Array, as released versions did', () => {
  expect(() =>
    checkRecordBytes(untyped({ key: null, value: new Uint8Array(2), headers: null })),
  ).not.toThrow()
})
