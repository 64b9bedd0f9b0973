import { expect, it } from 'vitest'
import { schemaFormats } from './schema-formats.ts'

const RECORD = '{"type":"record","name":"Order","doc":"see http://a/*b*/","fields":[]}'

it.each([
  ['AVRO', `\ufeff${RECORD}`, RECORD],
  ['AVRO', `/* "Licence" */\r\n${RECORD.replace('"fields"', '// none\n"fields"')} // end`, RECORD],
  ['AVRO', '\ufeff// key\nstring', '"string"'],
  ['JSON', '\ufeff/* a */{"type": /* b */ "string"}', '{"type":"string"}'],
  ['PROTOBUF', '\ufeffsyntax = "proto3"; message A {}', 'syntax = "proto3"; message A {}'],
] as const)('stores a %s schema without comments and byte order mark: %s', (type, text, storedText) => {
  expect(schemaFormats[type].parse(text, []).text).toBe(storedText)
})

it('rejects a comment that does not end', () => {
  expect(() => schemaFormats.AVRO.parse('"string" /* open', [])).toThrow('The schema is not valid JSON')
})
