import { gzipSync } from 'node:zlib'
import { snappyCompress as rawSnappy } from '@platformatic/wasm-utils/bundled'
import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { pickSeed } from '../../testing/case-counts.ts'
import { KafkaError } from '../kafka-error.ts'
import { COMPRESSION_NAMES, compress, compressionIdByName, compressionNameById, decompress } from './codec.ts'

const MAX_OUTPUT_BYTES = 8 * 1024 * 1024
const CODECS = ['gzip', 'snappy', 'lz4', 'zstd'] as const

function errorNameThrownBy(action: () => unknown): string {
  try {
    action()
  } catch (error) {
    if (error instanceof KafkaError) return error.errorName
    throw error
  }
  return 'nothing thrown'
}

/** Generates input that a compressor encodes as a mix of literals, short copies and overlapping copies. */
function randomCompressibleBytes(random: SeededRandom, length: number): Buffer {
  const bytes = Buffer.alloc(length)
  let position = 0
  while (position < length) {
    const runLength = 1 + random.below(400)
    const end = Math.min(length, position + runLength)
    const runKind = random.below(3)
    const distance = 1 + random.below(Math.max(1, Math.min(position, 70_000)))
    for (; position < end; position += 1) {
      if (runKind === 0) bytes[position] = random.below(256)
      else if (runKind === 1) bytes[position] = 65
      else bytes[position] = position >= distance ? (bytes[position - distance] ?? 0) : 0
    }
  }
  return bytes
}

describe('compression codecs', () => {
  it('converts compression ids to names and names to ids', () => {
    expect(COMPRESSION_NAMES.map(compressionIdByName)).toEqual([0, 1, 2, 3, 4])
    expect(compressionNameById(3)).toBe('lz4')
    expect(compressionNameById(5)).toBeNull()
  })

  for (const codec of CODECS) {
    describe(codec, () => {
      it('returns the original data after compressing and decompressing, for various sizes', () => {
        const random = new SeededRandom(pickSeed(42))
        for (const length of [0, 1, 2, 15, 60, 61, 300, 4096, 32_768, 32_769, 100_000, 300_000]) {
          const input = randomCompressibleBytes(random, length)
          const output = decompress(codec, compress(codec, input), MAX_OUTPUT_BYTES)
          expect(output.equals(input), `length ${length}`).toBe(true)
        }
      })

      it('rejects data that decompresses to more than the limit', () => {
        const oversizedBlock = compress(codec, Buffer.alloc(5_000_000))
        expect(errorNameThrownBy(() => decompress(codec, oversizedBlock, 1_000_000))).toBe('CORRUPT_MESSAGE')
        expect(decompress(codec, oversizedBlock, 5_000_000).length).toBe(5_000_000)
      })

      it('handles corrupt input by throwing a KafkaError or by returning output within the size limit', () => {
        const random = new SeededRandom(pickSeed(7))
        const compressedData = compress(codec, randomCompressibleBytes(random, 3_000))
        for (let round = 0; round < 2_000; round += 1) {
          const corruptData = Buffer.from(compressedData.subarray(0, 1 + random.below(compressedData.length)))
          for (let index = random.below(4); index >= 0; index -= 1)
            corruptData[random.below(corruptData.length)] = random.below(256)
          try {
            expect(decompress(codec, corruptData, 10_000).length).toBeLessThanOrEqual(10_000)
          } catch (error) {
            expect(error, `round ${round}`).toBeInstanceOf(KafkaError)
          }
        }
      })

      it('rejects incomplete input', () => {
        const compressedData = compress(codec, randomCompressibleBytes(new SeededRandom(3), 5_000))
        const incompleteData = compressedData.subarray(0, compressedData.length - 5)
        expect(errorNameThrownBy(() => decompress(codec, incompleteData, MAX_OUTPUT_BYTES))).toBe(
          'CORRUPT_MESSAGE',
        )
      })
    })
  }

  it('returns uncompressed bytes unchanged, and rejects them if they exceed the size limit', () => {
    expect(decompress('none', Buffer.from('abc'), 3).toString()).toBe('abc')
    expect(errorNameThrownBy(() => decompress('none', Buffer.from('abcd'), 3))).toBe('CORRUPT_MESSAGE')
  })

  it('compresses with the requested gzip level', () => {
    const input = randomCompressibleBytes(new SeededRandom(5), 50_000)
    expect(compress('gzip', input, 1)).toEqual(gzipSync(input, { level: 1 }))
    expect(compress('gzip', input, -1)).toEqual(gzipSync(input))
  })
})

describe('snappy', () => {
  it('decompresses a raw block that librdkafka has written', () => {
    const input = randomCompressibleBytes(new SeededRandom(9), 70_000)
    expect(decompress('snappy', rawSnappy(input), MAX_OUTPUT_BYTES).equals(input)).toBe(true)
  })

  it('decompresses a xerial stream with two blocks', () => {
    // The header contains the magic bytes, version 1 and the compatible version 1. The first block is the literal
    // "hello". The second block is "ababab": the literal "ab", followed by a copy of 4 bytes from distance 2.
    const stream = Buffer.from(
      '82534e4150505900' +
        '00000001' +
        '00000001' +
        '00000007' +
        '051068656c6c6f' +
        '00000006' +
        '060461620102',
      'hex',
    )
    expect(decompress('snappy', stream, 100).toString()).toBe('helloababab')
  })

  it('writes the xerial header that Java clients expect', () => {
    expect(compress('snappy', Buffer.from('x')).subarray(0, 16).toString('hex')).toBe(
      '82534e41505059000000000100000001',
    )
  })

  it('rejects a short block that declares an uncompressed length of several gigabytes, without allocating that memory', () => {
    const blockWithHugeLength = Buffer.from('ffffffff0f00', 'hex')
    expect(errorNameThrownBy(() => decompress('snappy', blockWithHugeLength, Number.MAX_SAFE_INTEGER))).toBe(
      'CORRUPT_MESSAGE',
    )
  })

  it('rejects a copy element that refers to bytes before the start of the block', () => {
    expect(errorNameThrownBy(() => decompress('snappy', Buffer.from('060461620103', 'hex'), 100))).toBe(
      'CORRUPT_MESSAGE',
    )
  })
})

describe('lz4', () => {
  const sampleText = Array.from({ length: 12 }, (_, row) => `row ${row % 7} of the lz4 sample\n`).join('')

  it('writes independent blocks, which Java clients require', () => {
    const frame = compress('lz4', Buffer.from(sampleText))
    expect(frame.readUInt32LE(0)).toBe(0x184d2204)
    expect(frame.readUInt8(4) & 0x20).toBe(0x20)
  })

  it('decompresses a frame with content size, block checksums and content checksum (lz4 1.9 -BX --content-size)', () => {
    const frame = Buffer.from(
      '04224d187c4020010000000000007644000000f009726f772030206f6620746865206c7a342073616d706c650a18001f311800041f321800041f331800041f341800041f351800041f361800040fa8005c506d706c650aea8e2fe900000000d6568c47',
      'hex',
    )
    expect(decompress('lz4', frame, 1000).toString()).toBe(sampleText)
  })

  it('decompresses a frame with dependent blocks (lz4 1.9 -BD -B4 --no-frame-crc)', () => {
    const frame = Buffer.from(
      '04224d1860408244000000f009726f772030206f6620746865206c7a342073616d706c650a18001f311800041f321800041f331800041f341800041f351800041f361800040fa8005c506d706c650a00000000',
      'hex',
    )
    expect(decompress('lz4', frame, 1000).toString()).toBe(sampleText)
  })

  it('rejects data that is not an lz4 frame', () => {
    expect(errorNameThrownBy(() => decompress('lz4', Buffer.alloc(20), 100))).toBe('CORRUPT_MESSAGE')
  })
})

it.each(CODECS)('gives the same temporary result with %s, and leaves lasting results alone', (codec) => {
  const random = new SeededRandom(pickSeed(62))
  const first = randomCompressibleBytes(random, 300_000)
  const lasting = decompress(codec, compress(codec, first), MAX_OUTPUT_BYTES)
  for (const length of [900_000, 200_000, 10, 5_000_000, 70_000]) {
    const bytes = randomCompressibleBytes(random, length)
    const result = decompress(codec, compress(codec, bytes), MAX_OUTPUT_BYTES, { isTemporary: true })
    expect(result.equals(bytes), String(length)).toBe(true)
  }
  expect(lasting.equals(first)).toBe(true)
})

it('frees the decoded blocks of a temporary lz4 result, but not its input', () => {
  const random = new SeededRandom(pickSeed(63))
  const noise = Buffer.from(Array.from({ length: 5_000 }, () => random.below(256)))
  const parts = [Buffer.alloc(60_000, 'ab'), noise, Buffer.alloc(30_000, 'c')]
  const frames = parts.map((part) => compress('lz4', part))
  // One frame with the block of each: a header has 7 bytes, and the end mark 4.
  const frame = Buffer.concat([
    ...frames.map((each, index) => each.subarray(index === 0 ? 0 : 7, -4)),
    Buffer.alloc(4),
  ])
  for (let round = 0; round < 2; round += 1) {
    const result = decompress('lz4', frame, MAX_OUTPUT_BYTES, { isTemporary: true })
    expect(result.equals(Buffer.concat(parts))).toBe(true)
  }
})
