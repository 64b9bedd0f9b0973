import { expect, it } from 'vitest'
import { openProtobufCodec } from '#broker/data/serde/protobuf/protobuf-codec'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { encodeText } from './payload-encoder.ts'

const open = (extra: string) =>
  openProtobufCodec(
    {
      type: 'PROTOBUF',
      text: `syntax = "proto3"; message A { string id = 1; repeated A items = 2; map<string, A> named = 3; bytes data = 4; ${extra} }`,
      references: [],
    },
    {},
  )
const [older, newer] = [open(''), open('string city = 9;')]

/** Returns what a consumer with the newer schema reads, or the problem. */
function edit(original: object, edited: object) {
  const originalBase64 = withSchemaFrame(1, newer.encode(JSON.stringify(original))).toString('base64')
  const result = encodeText({ text: JSON.stringify(edited), originalBase64 }, [
    { schema: { codec: older, id: 1 } },
  ])
  return Buffer.isBuffer(result) ? JSON.parse(newer.decode(result.subarray(5))) : result.message
}

const [oslo, rome] = [
  { id: 'a', city: 'Oslo' },
  { id: 'b', city: 'Rome' },
]

it('keeps the fields that the schema lacks in the messages that had them', () => {
  const original = { ...oslo, items: [oslo, rome], named: { x: rome } }
  expect(
    edit(original, { id: 'c', items: [{ id: 'b' }, { id: 'd' }], named: { x: { id: 'e' } } }),
  ).toMatchObject({
    id: 'c',
    city: 'Oslo',
    items: [rome, { id: 'd', city: 'Oslo' }],
    named: { x: { id: 'e', city: 'Rome' } },
  })
  expect(edit(original, { items: [{ id: 'b' }] })).toMatchObject({ items: [rome] })
  expect(edit(original, { items: [{ id: 'z' }] })).toContain('cannot tell to which')
})

it('does not take hex digits for Base64, unless the original has them', () => {
  expect(edit({}, { data: '0xdeadbeef' })).toMatchObject({ data: '3q2+7w==' })
  expect(edit({}, { items: [{ data: 'de ad be ef' }] })).toMatchObject({ items: [{ data: '3q2+7w==' }] })
  expect(edit({}, { data: 'deadbeef' })).toContain('looks like hex')
  expect(edit({ data: 'deadbeef' }, { id: 'cafe00', data: 'deadbeef' })).toMatchObject({ data: 'deadbeef' })
})
