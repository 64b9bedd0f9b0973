import { describe, expect, it, vi } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { caseCount, pickSeed } from '../../testing/case-counts.ts'
import { KafkaError } from '../kafka-error.ts'
import { compress, decompress } from './codec.ts'

vi.mock('./native-blocks.ts', () => ({
  MIN_NATIVE_INPUT_BYTES: 0,
  getNativeLz4Decoder: () => null,
  getNativeSnappyDecoder: () => null,
}))

/** Generates compressible text: a repeated word with random numbers. */
function compressibleText(random: SeededRandom, length: number): Buffer {
  const words = Array.from({ length: Math.ceil(length / 4) }, () => `order-${random.below(500)};`)
  return Buffer.from(words.join('').slice(0, length))
}

describe.each(['lz4', 'snappy'] as const)('the %s decoder without the native package', (codec) => {
  it('decompresses blocks of various sizes', () => {
    const random = new SeededRandom(pickSeed())
    for (const length of [1, 1_000, 32_769, 300_000]) {
      const input = compressibleText(random, length)
      expect(decompress(codec, compress(codec, input), length).equals(input), `length ${length}`).toBe(true)
    }
  })

  it('rejects data that decompresses to more than the limit', () => {
    const compressedData = compress(codec, compressibleText(new SeededRandom(2), 100_000))
    expect(() => decompress(codec, compressedData, 99_999)).toThrow('more than 99999 bytes')
  })

  it('handles corrupt data by throwing a KafkaError or by returning output within the size limit', () => {
    const random = new SeededRandom(pickSeed(3))
    const compressedData = compress(codec, compressibleText(random, 20_000))
    for (let round = 0; round < caseCount(100); round += 1) {
      const corruptData = Buffer.from(compressedData)
      corruptData[random.below(corruptData.length)] = random.below(256)
      try {
        expect(decompress(codec, corruptData, 50_000).length).toBeLessThanOrEqual(50_000)
      } catch (error) {
        expect(error, `round ${round}`).toBeInstanceOf(KafkaError)
      }
    }
  })
})
