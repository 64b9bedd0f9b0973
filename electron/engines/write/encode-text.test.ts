import { expect, it } from 'vitest'
import { openSchemaCodec } from '#broker/data/serde/open-schema-codec'
import { tryEncodeText } from './encode-text.ts'

it('stops a validation that takes too long', () => {
  // The look-ahead rules out RE2.
  const text = JSON.stringify({ pattern: String.raw`^(?!x)(\w+\s?)*$` })
  const schema = { id: 1, codec: openSchemaCodec({ type: 'JSON', text, references: [] }) }
  expect(tryEncodeText(`"${'a'.repeat(41)}!"`, { schema })).toMatchObject({
    message: expect.stringContaining('The validation did not finish within 2 s.'),
  })
  expect(tryEncodeText('"a"', { schema })).toEqual(Buffer.from('\0\0\0\0\x01"a"'))
})

it('encodes only the inner key of a windowed key with the schema', () => {
  const schema = { id: 7, codec: openSchemaCodec({ type: 'AVRO', text: '"string"', references: [] }) }
  const bytes = tryEncodeText('{"key":"a","windowStart":1700000000000}', { schema, format: 'time-window' })
  expect(bytes).toEqual(Buffer.from('000000000702610000018bcfe56800', 'hex'))
})
