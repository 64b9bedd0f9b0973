import { expect, it } from 'vitest'
import { BUILT_IN_IMPORTS } from './built-in-imports.ts'
import { openProtobufCodec } from './protobuf-codec.ts'

it('resolves the files that Kafka Connect schemas import, even if the schema has no references', () => {
  const text = `syntax = "proto3"; ${[...BUILT_IN_IMPORTS.keys()].map((path) => `import "${path}";`).join(' ')}
    extend google.protobuf.FieldOptions { string unit = 50000; }
    message Row {
      confluent.type.Decimal price = 1 [(confluent.field_meta) = { params: [{ key: "scale", value: "2" }] }];
      google.type.Date day = 2 [(unit) = "day"];
    }`
  const codec = openProtobufCodec({ type: 'PROTOBUF', text, references: [] }, {})
  const payload = Buffer.from([0, 0x0a, 2, 0x18, 2, 0x12, 2, 0x10, 12])
  expect(JSON.parse(codec.decode(payload))).toMatchObject({ price: { scale: 2 }, day: { month: 12 } })
})

it('resolves a google/type file together with the files that it imports', () => {
  const text =
    '\ufeff/* a */ syntax = "proto3"; import "google/type/interval.proto"; message M { google.type.Interval a = 1; }'
  const codec = openProtobufCodec({ type: 'PROTOBUF', text, references: [] }, {})
  const json = '{"a":{"startTime":"2024-01-01T00:00:00Z"}}'
  expect(codec.decode(codec.encode(json))).toBe(json)
  expect([...BUILT_IN_IMPORTS.keys()].filter((path) => path.startsWith('google/type/'))).toHaveLength(17)
})
