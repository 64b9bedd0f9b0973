import { expect, it } from 'vitest'
import { openSchemaCodec } from './open-schema-codec.ts'
import type { SchemaText } from './schema-codec.ts'
import { sampleText } from './text-schema.ts'

const AVRO_SCHEMA = {
  type: 'record',
  name: 'Order',
  fields: [
    { name: 'id', type: 'long', doc: 'Never reused.' },
    { name: 'parent', type: ['null', 'Order'], default: null },
    { name: 'hash', type: { type: 'fixed', name: 'Hash', size: 2 } },
    { name: 'kind', type: { type: 'enum', name: 'Kind', symbols: ['A'] } },
    { name: 'price', type: { type: 'bytes', logicalType: 'decimal', precision: 9, scale: 2 } },
    { name: 'at', type: ['null', { type: 'long', logicalType: 'timestamp-micros' }, 'int'] },
    { name: 'tags', type: { type: 'map', values: 'string' } },
    { name: 'day', type: { type: 'array', items: { type: 'int', logicalType: 'date' } } },
  ],
}
const PROTOBUF_SCHEMA = `syntax = "proto3";
import "google/protobuf/timestamp.proto";
message Order {
  int64 id = 1; // Never reused.
  google.protobuf.Timestamp at = 2;
  Order parent = 3;
  oneof contact { string mail = 4; string phone = 5; }
  map<string, int32> totals = 6;
  repeated Kind kinds = 7;
}
enum Kind { UNKNOWN = 0; A = 1; }`
const JSON_SCHEMA = {
  type: 'object',
  properties: {
    id: { type: 'integer' },
    address: { $ref: '#/definitions/Address' },
    kind: { enum: ['A'] },
  },
  required: ['id', 'address'],
  definitions: { Address: { type: 'object', properties: { zip: { type: 'string' } }, required: ['zip'] } },
}

it.each<readonly [SchemaText['type'], string]>([
  ['AVRO', JSON.stringify(AVRO_SCHEMA)],
  ['PROTOBUF', PROTOBUF_SCHEMA],
  ['JSON', JSON.stringify(JSON_SCHEMA)],
])('generates a sample value that the %s codec can encode', (type, text) => {
  const codec = openSchemaCodec({ type, text, references: [] })
  const sample = sampleText(codec.describeText())
  expect(Object.keys(JSON.parse(sample) as object)).toContain('id')
  expect(JSON.parse(codec.decode(codec.encode(sample)))).toMatchObject(JSON.parse(sample) as object)
  if (type !== 'JSON') expect(JSON.stringify(codec.describeText())).toContain('Never reused.')
})
