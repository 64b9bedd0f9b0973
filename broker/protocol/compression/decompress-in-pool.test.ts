import { expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { compress } from './codec.ts'
import { decompressInPool } from './decompress-in-pool.ts'

const MAX_BYTES = 32_000_000

it.each(['gzip', 'zstd'] as const)(
  'gives the bytes of %s, or leaves them to the usual decoder',
  async (codec) => {
    const random = new SeededRandom(1)
    for (const length of [1, 70_000, 1_500_000]) {
      const bytes = Buffer.alloc(length, Buffer.from(Array.from({ length: 999 }, () => random.below(256))))
      const compressed = compress(codec, bytes)
      expect((await decompressInPool(codec, compressed, MAX_BYTES))?.equals(bytes)).toBe(true)
      expect(await decompressInPool(codec, compressed, length - 1)).toBeNull()
      expect(await decompressInPool(codec, compressed.subarray(0, -3), MAX_BYTES)).toBeNull()
    }
  },
)

it('does not take the first zstd frame for the whole batch', async () => {
  const frame = compress('zstd', Buffer.from('abc'))
  expect(await decompressInPool('zstd', Buffer.concat([frame, frame]), MAX_BYTES)).toEqual(
    Buffer.from('abcabc'),
  )
})
