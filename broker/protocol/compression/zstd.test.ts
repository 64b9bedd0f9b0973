import { expect, it } from 'vitest'
import { zstdCompress, zstdDecompress } from './zstd.ts'

it('reads all frames, also after an empty or a skippable one, within the limit', () => {
  const frames = ['', 'one ', 'two'].map((text) => zstdCompress(Buffer.from(text)))
  const bytes = Buffer.concat([Buffer.from('502a4d1800000000', 'hex'), ...frames])
  expect(zstdDecompress(bytes, 7).toString()).toBe('one two')
  expect(() => zstdDecompress(bytes, 6)).toThrow('zstd')
})

it('accepts and refuses the same damaged input for a temporary result', () => {
  const frame = zstdCompress(Buffer.from('one two three '.repeat(20)))
  const read = (bytes: Buffer, limit: number, isTemporary: boolean) => {
    try {
      return zstdDecompress(bytes, limit, isTemporary).toString()
    } catch (error) {
      return String(error)
    }
  }
  for (let index = 0; index < frame.length; index += 1)
    for (const bytes of [
      frame.subarray(0, index),
      frame.map((byte, position) => (position === index ? byte ^ 1 : byte)),
      Buffer.concat([frame, frame.subarray(index)]),
    ].map((each) => Buffer.from(each)))
      for (const limit of [279, 280, 1_000]) expect(read(bytes, limit, true)).toBe(read(bytes, limit, false))
})
