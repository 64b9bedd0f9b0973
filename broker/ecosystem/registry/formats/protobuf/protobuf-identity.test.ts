import { expect, it } from 'vitest'
import { SeededRandom } from '../../../../base/random.ts'
import { listSeeds } from '../../../../testing/case-counts.ts'
import { protobufFormat } from './protobuf-format.ts'

const parse = (text: string) => protobufFormat.parse(text, [])

/** The parts of a file. The alternatives of each part differ in meaning. */
const PARTS = [
  [
    'syntax = "proto2"; package shop; import "confluent/meta.proto"; import "google/protobuf/descriptor.proto";',
  ],
  ['', 'import "google/protobuf/api.proto";', 'import public "google/protobuf/api.proto";'],
  ['', 'option java_package = "a";', 'option java_package = "ä \\" //";', 'option optimize_for = CODE_SIZE;'],
  ['extend google.protobuf.FieldOptions { optional sint64 limit = 50000; }'],
  ['message Lamp {'],
  [
    '',
    'option deprecated = true;',
    'option deprecated = false;',
    'option (confluent.message_meta).doc = "d";',
  ],
  ['optional int64 watt_hours = 1', 'required int64 watt_hours = 1'],
  [
    ';',
    '[default = 9007199254740992];',
    '[default = 9007199254740993];',
    '[json_name = "w"];',
    '[(limit) = -9007199254740993];',
    '[(limit) = -9007199254740992];',
    '[(confluent.field_meta).tags = "A", (confluent.field_meta).tags = "B"];',
    '[(confluent.field_meta).tags = "B"];',
    '[(confluent.field_meta) = { params: [{ key: "a", value: "b" }] }];',
  ],
  [
    '',
    'repeated int32 sizes = 2;',
    'repeated int32 sizes = 2 [packed = true];',
    'map<string, Lamp> by_2nd = 2;',
    'optional group Part = 2 { optional bool on = 1; }',
  ],
  [
    '',
    'optional bytes b = 3 [default = "\\xff\\""];',
    'optional string b = 3 [default = ""];',
    'optional string b = 3 [default = "é\\n\\001"];',
    'optional double b = 3 [default = -1e-7];',
    'oneof o { State b = 3; }',
  ],
  ['', 'reserved 8, 10 to 12;', 'reserved "old";', 'extensions 100 to max;'],
  ['} enum State { ON = 0;'],
  [
    '}',
    'OFF = -1; }',
    'OFF = -1 [deprecated = true]; }',
    'reserved 4 to 9; }',
    'option allow_alias = true; LIT = 0; }',
  ],
  ['', 'message A {} message B {}', 'message B {} message A {}'],
  [
    '',
    'service S { rpc Get(Lamp) returns (Lamp); }',
    'service S { rpc Get(Lamp) returns (stream Lamp); }',
    'service S { rpc Get(Lamp) returns (Lamp) { option deprecated = true; } }',
  ],
]

it.each(listSeeds(2))('tells all changes apart, and keeps them in a descriptor: seed %i', (seed) => {
  const random = new SeededRandom(seed)
  const parts = PARTS.map((choices) => choices[random.below(choices.length)])
  for (const [index, choices] of PARTS.entries()) {
    const schemas = choices.map((choice) => parse(parts.with(index, choice).join('\n')))
    for (const key of ['canonicalKey', 'normalizedKey', 'serialized'] as const)
      expect(new Set(schemas.map((schema) => schema[key])).size, `${key} of ${choices.join()}`).toBe(
        choices.length,
      )
    for (const schema of schemas) {
      const copy = parse(schema.serialized)
      expect(copy.normalizedKey, `${schema.text}\n${copy.text}`).toBe(schema.normalizedKey)
    }
  }
})

it('tells options apart that have no definition', () => {
  expect(parse('option (a) = 1;').normalizedKey).not.toBe(parse('option (a) = 2;').normalizedKey)
})

it('ignores how a client prints a file', () => {
  const written = `syntax = 'proto3'; option go_package = 'x'; import "confluent/meta.proto";
    message M { oneof o { bool b = 2; } message N {} int32 a = 0x1 [(confluent.field_meta).tags = "T"]; };`
  const printed = `syntax = "proto3"; import "confluent/meta.proto"; option go_package = "x";
    message M { int32 a = 1 [(confluent.field_meta) = { tags: ["T"] }]; oneof o { bool b = 2; } message N {} }`
  expect(parse(written).canonicalKey).toBe(parse(printed).canonicalKey)
})

it('ignores the order of fields and the spelling of types only if it normalizes', () => {
  const first = parse('package p; message M { optional M a = 1; optional M b = 2; }')
  const second = parse('package p; message M { optional .p.M b = 2; optional p.M a = 1; }')
  expect(first.canonicalKey).not.toBe(second.canonicalKey)
  expect(first.normalizedKey).toBe(second.normalizedKey)
})

it.each([
  'edition = "2023"; option features.field_presence = IMPLICIT; message M { int32 a = 1; reserved b; }',
  'syntax = "proto3"; message M { string option = 1; string message = 2; optional string group = 3; string reserved = 4; }',
  '\ufeffsyntax = "proto3";\r\npackage a.b; message M { map<int32, E> map = 1; enum E { max = 0; }; }',
  'import "confluent/meta.proto"; option (confluent.file_meta).doc = "a" "b"; option (confluent.file_meta).tags = "t";',
  'message M { optional float a = 1 [default = -inf]; optional double b = 2 [default = 1e+30]; optional bool c = 3 [default = true]; }',
])('keeps an unusual file in a descriptor: %s', (text) => {
  const schema = parse(text)
  expect(parse(schema.serialized).normalizedKey).toBe(schema.normalizedKey)
})

it('reads hexadecimal and octal numbers exactly', () => {
  const { serialized } = parse('message M { optional int64 a = 010 [default = -0x7FFFFFFFFFFFFFFF]; }')
  expect(parse(serialized).text).toContain('a = 8 [default = -9223372036854775807]')
})
