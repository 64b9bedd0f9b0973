import zlib from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { caseCount, pickSeed } from '../../testing/case-counts.ts'
import { KafkaError } from '../kafka-error.ts'
import { wasmZstdCompress, wasmZstdDecompress } from './zstd-wasm.ts'

function compressibleText(length: number): Buffer {
  const random = new SeededRandom(length)
  const block = Array.from({ length: 2_000 }, () => `order-${random.below(500)};`).join('')
  return Buffer.alloc(length, block)
}

/** Like Java's streaming compressor, writes no content size into the frame. */
function compressWithoutSize(bytes: Buffer): Buffer {
  return zlib.zstdCompressSync(bytes, { params: { [zlib.constants.ZSTD_c_contentSizeFlag]: 0 } })
}

describe('zstd as WebAssembly', () => {
  it.each([0, 1, 5_000, 300_000, 20_000_000])('exchanges %i bytes with zlib', (length) => {
    const input = compressibleText(length)
    expect(zlib.zstdDecompressSync(wasmZstdCompress(input, 3)).equals(input)).toBe(true)
    expect(wasmZstdDecompress(zlib.zstdCompressSync(input), length).equals(input)).toBe(true)
    expect(wasmZstdDecompress(compressWithoutSize(input), 2 ** 27).equals(input)).toBe(true)
  })

  it.each([-131_072, 1, 22])('compresses with level %i', (level) => {
    const input = compressibleText(50_000)
    expect(zlib.zstdDecompressSync(wasmZstdCompress(input, level)).equals(input)).toBe(true)
  })

  it('rejects data that decompresses to more than the limit', () => {
    const compressedData = compressWithoutSize(Buffer.alloc(5_000_000))
    expect(() => wasmZstdDecompress(compressedData, 4_999_999)).toThrow('more than 4999999 bytes')
  })

  it('rejects incomplete and corrupt input with a KafkaError, and keeps working', () => {
    const input = compressibleText(5_000)
    const compressedData = wasmZstdCompress(input, 3)
    expect(() => wasmZstdDecompress(compressedData.subarray(0, -5), 10_000)).toThrow('Malformed zstd data')
    const random = new SeededRandom(pickSeed(7))
    for (let round = 0; round < caseCount(1_000); round += 1) {
      const corruptData = Buffer.from(compressedData)
      corruptData[random.below(corruptData.length)] = random.below(256)
      try {
        expect(wasmZstdDecompress(corruptData, 10_000).length).toBeLessThanOrEqual(10_000)
      } catch (error) {
        expect(error, `round ${round}`).toBeInstanceOf(KafkaError)
      }
    }
    expect(wasmZstdDecompress(compressedData, 10_000).equals(input)).toBe(true)
  })
})
