import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import { KafkaError } from '../kafka-error.ts'
import { compress, decompress } from './codec.ts'
import { getNativeLz4Decoder, getNativeSnappyDecoder } from './native-blocks.ts'

const MAX_OUTPUT_BYTES = 8 * 1024 * 1024

describe('the native decoders', () => {
  it('are available after npm install', () => {
    expect(getNativeLz4Decoder()).not.toBeNull()
    expect(getNativeSnappyDecoder()).not.toBeNull()
  })

  it('decompress a block that lz4 1.9 wrote, and throw if the output exceeds the given size', () => {
    const block = Buffer.from('266162020060616261626162', 'hex')
    expect(getNativeLz4Decoder()?.(block, 18).toString()).toBe('ababababababababab')
    expect(() => getNativeLz4Decoder()?.(block, 17)).toThrow('output is too small')
  })
})

describe.each(['lz4', 'snappy'] as const)('%s data that the native decoder rejects', (codec) => {
  it('is rejected with a KafkaError that names the reason', () => {
    const random = new SeededRandom(pickSeed(3))
    const text = Array.from({ length: 20_000 }, () => `order-${random.below(500)};`).join('')
    const compressedData = compress(codec, Buffer.from(text))
    let rejectedCount = 0
    for (let round = 0; round < 100; round += 1) {
      const corruptData = Buffer.from(compressedData)
      for (let count = 0; count < 20; count += 1)
        corruptData[random.below(corruptData.length)] = random.below(256)
      try {
        expect(decompress(codec, corruptData, MAX_OUTPUT_BYTES).length).toBeLessThanOrEqual(MAX_OUTPUT_BYTES)
      } catch (error) {
        expect(error, `round ${round}`).toBeInstanceOf(KafkaError)
        expect(String(error)).toMatch(/Malformed|more than/)
        rejectedCount += 1
      }
    }
    expect(rejectedCount).toBeGreaterThan(20)
  })
})
