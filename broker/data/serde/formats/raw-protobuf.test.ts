import protobuf from 'protobufjs'
import { expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { pickSeed } from '../../../testing/case-counts.ts'
import { rawProtobufCodec as codec } from './raw-protobuf.ts'

it('shows the fields that protobufjs has written, and writes the same bytes', () => {
  const type = protobuf
    .parse(
      'syntax = "proto3"; message M { int64 a = 1; repeated string b = 2; M c = 3; float d = 4; bytes e = 500; }',
    )
    .root.lookupType('M')
  const bytes = Buffer.from(
    type
      .encode(
        type.fromObject({ a: '-9223372036854775807', b: ['é', 'a\nb'], c: { a: 150 }, d: 1.5, e: [255] }),
      )
      .finish(),
  )
  const text =
    '{"1":-9223372036854775807,"2":["é","a\\nb"],"3":{"1":150},"4":{"fixed32":1069547520,"float":1.5},"500":{"hex":"ff"}}'
  expect(codec.decode(bytes)).toBe(text)
  expect(codec.encode(text)).toEqual(bytes)
})

it('keeps any bytes of a field, whatever they look like', () => {
  const random = new SeededRandom(pickSeed())
  const alphabet = [0, 1, 2, 8, 8, 9, 10, 13, 16, 16, 65, 128, 255]
  for (let round = 0; round < 20_000; round += 1) {
    const inner = Array.from({ length: random.below(12) }, () => alphabet[random.below(alphabet.length)] ?? 0)
    const bytes = Buffer.of(10, inner.length, ...inner)
    expect(codec.encode(codec.decode(bytes)).toString('hex')).toBe(bytes.toString('hex'))
  }
})

it('refuses what is no message', () => {
  for (const hex of ['00', '08', '0a05ff', '0b0c', '08ffffffffffffffffff7f'])
    expect(() => codec.decode(Buffer.from(hex, 'hex'))).toThrow('not a complete')
  for (const text of [
    '[]',
    '{"a":1}',
    '{"1":1.5}',
    '{"1":18446744073709551616}',
    '{"1":{"hex":"f"}}',
    '{"1":{"fixed32":1,"float":2}}',
  ])
    expect(() => codec.encode(text)).toThrow(expect.objectContaining({ name: 'PayloadError' }))
})
