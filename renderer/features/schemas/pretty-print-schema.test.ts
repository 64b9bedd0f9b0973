import { expect, it } from 'vitest'
import { prettyPrintSchema } from './pretty-print-schema.ts'

it('writes each field of an Avro record on its own line', () => {
  const text =
    '{"type":"record","name":"Payment","fields":[{"name":"id","type":"long"},{"name":"note","type":["null","string"],"default":null}]}'
  expect(prettyPrintSchema('AVRO', text)).toBe(`{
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
  expect(prettyPrintSchema('JSON', `{"maximum":12345678901234567890.10,"description":"${doc}"}`)).toBe(`{
  "maximum": 12345678901234567890.10,
  "description": "${doc}"
}`)
})

it('returns simple types, Protobuf schemas and invalid JSON unchanged', () => {
  expect(prettyPrintSchema('AVRO', '"string"')).toBe('"string"')
  expect(prettyPrintSchema('JSON', '{}')).toBe('{}')
  expect(prettyPrintSchema('PROTOBUF', 'message A {}')).toBe('message A {}')
  expect(prettyPrintSchema('AVRO', '{"type": ')).toBe('{"type": ')
})
