import { expect, it } from 'vitest'
import { readableText } from './readable-text.ts'

it('writes each field of an Avro record on its own line', () => {
  const text =
    '{"type":"record","name":"Payment","fields":[{"name":"id","type":"long"},{"name":"note","type":["null","string"],"default":null}]}'
  expect(readableText('AVRO', text)).toBe(`{
  "type": "record",
  "name": "Payment",
  "fields": [
    { "name": "id", "type": "long" },
    { "name": "note", "type": ["null", "string"], "default": null }
  ]
}`)
})

it('splits a long object over several lines, and does not round numbers', () => {
  const doc = 'x'.repeat(80)
  expect(readableText('JSON', `{"maximum":12345678901234567890.10,"description":"${doc}"}`)).toBe(`{
  "maximum": 12345678901234567890.10,
  "description": "${doc}"
}`)
})

it('returns simple types, Protobuf schemas and invalid JSON unchanged', () => {
  expect(readableText('AVRO', '"string"')).toBe('"string"')
  expect(readableText('JSON', '{}')).toBe('{}')
  expect(readableText('PROTOBUF', 'message A {}')).toBe('message A {}')
  expect(readableText('AVRO', '{"type": ')).toBe('{"type": ')
})
