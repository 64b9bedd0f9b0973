import { expect, it } from 'vitest'
import { FieldSelection } from '../field-selection.ts'
import { openProtobufCodec } from './protobuf-codec.ts'

const text = `syntax = "proto3"; package shop; import "google/protobuf/any.proto";
  message Envelope { string trace = 1; repeated google.protobuf.Any body = 2; } message Known { string id = 1; }`
const codec = openProtobufCodec({ type: 'PROTOBUF', text, references: [] }, {})

const field = (number: number, ...parts: readonly (string | Buffer)[]) => {
  const bytes = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.concat([Buffer.of(number * 8 + 2, bytes.length), bytes])
}

it.each([
  ['shop.Paid', { value: 'CgJwMQ==' }],
  ['Known', { value: 'CgJwMQ==' }],
  ['shop.Known', { id: 'p1' }],
  ['google.protobuf.StringValue', { value: 'p1' }],
])('decodes an Any of the type %s, and encodes it to the same bytes', (name, body) => {
  const url = `type.googleapis.com/${name}`
  const payload = Buffer.concat([
    Buffer.of(0),
    field(1, 't-77'),
    field(2, field(1, url), field(2, field(1, 'p1'))),
  ])
  expect(JSON.parse(codec.decode(payload))).toEqual({ trace: 't-77', body: [{ '@type': url, ...body }] })
  expect(codec.encode(codec.decode(payload))).toEqual(payload)
  const selection = new FieldSelection({ wholeNames: ['trace'], outerNames: [], needsSchema: false })
  expect(codec.compileSelection?.(selection, false)(payload)).toBe('{"trace":"t-77"}')
})
