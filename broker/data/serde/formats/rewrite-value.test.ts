import { decode, encode } from '@msgpack/msgpack'
import { expect, it } from 'vitest'
import { cborCodec } from './cbor.ts'
import { messagePackCodec } from './message-pack.ts'

it('keeps the types of MessagePack in changed fields, and beside added and removed ones', () => {
  const [raw, at] = [Uint8Array.of(1), new Date(1_500)]
  const bytes = Buffer.from(encode({ raw, at, gone: 1, list: ['AQ==', 'x', raw.map(() => 2)] }))
  const text = '{"new": "AQ==", "raw": "Aw==", "at": "1970-01-01T00:00:02.250Z", "list": ["AQ==", "Ag=="]}'
  expect(decode(new Uint8Array(messagePackCodec.rewrite?.(bytes, text) ?? []))).toEqual({
    new: 'AQ==',
    raw: Uint8Array.of(3),
    at: new Date(2_250),
    list: ['AQ==', Uint8Array.of(2)],
  })
})

it.each([
  // The examples of RFC 8949, appendix A, and a changed value for each.
  ['c11a514b67b0', '"2013-03-21T20:04:01.000Z"', 'c11a514b67b1'],
  ['c48221196ab3', '273.16', 'c48221196ab4'],
  ['4401020304', '"AQI="', '420102'],
  ['d8206161', '"b"', 'd8206162'],
  ['a201020304', '{"1":2,"3":5,"a":6}', 'a301020305616106'],
  ['9f018202039f0405ffff', '[1,[2,3],[4]]', '83018202038104'],
  ['f93e00', '2', 'f94000'],
])('keeps the type of the CBOR %s for %s', (stored, text, expected) => {
  expect(cborCodec.rewrite?.(Buffer.from(stored, 'hex'), text).toString('hex')).toBe(expected)
})
