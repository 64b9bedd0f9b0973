import { expect, it } from 'vitest'
import { kcatCommand } from './copy-record.ts'

const CLUSTER = { bootstrapServers: 'localhost:9092', schemaRegistry: 'http://localhost:8081' }

it('kcatCommand shell-quotes the topic name', () => {
  const address = { topic: 'orders', partition: 3, offset: 12 }
  expect(kcatCommand({ ...CLUSTER, bootstrapServers: 'localhost:9092,other:9092' }, address)).toBe(
    'kcat -C -b localhost:9092,other:9092 -t orders -p 3 -o 12 -c 1',
  )
  expect(kcatCommand(CLUSTER, { ...address, topic: "o'r" })).toContain(String.raw`-t 'o'\''r'`)
})

it('kcatCommand decodes the parts that are Avro', () => {
  const schema = {
    key: 7,
    isInHeader: false,
    type: 'AVRO',
    subject: null,
    version: null,
    message: null,
  } as const
  const record = { topic: 'orders', partition: 3, offset: 12, value: { schema } }
  expect(kcatCommand(CLUSTER, record)).toContain('-c 1 -s value=avro -r http://localhost:8081')
  expect(kcatCommand(CLUSTER, { ...record, key: { schema } })).toContain('-c 1 -s avro -r ')
  expect(kcatCommand(CLUSTER, { ...record, value: { schema: { ...schema, type: 'PROTOBUF' } } })).toMatch(
    /-c 1$/,
  )
})
