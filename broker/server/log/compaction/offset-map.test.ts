import { describe, expect, it } from 'vitest'
import { SeededRandom } from '../../../base/random.ts'
import { pickSeed } from '../../../testing/case-counts.ts'
import { KeyHasher } from './key-digest.ts'
import { OFFSET_MAP_SLOT_BYTES, OffsetMap } from './offset-map.ts'

const SEED = Buffer.from(Array.from({ length: 16 }, (_, index) => index))

function put(map: OffsetMap, key: string, offset: number): boolean {
  const bytes = Buffer.from(`..${key}..`)
  return map.put(bytes, { start: 2, end: bytes.length - 2 }, offset)
}

function get(map: OffsetMap, key: string): number {
  const bytes = Buffer.from(key)
  return map.get(bytes, 0, bytes.length)
}

describe('OffsetMap', () => {
  it('returns the latest offset of each key', () => {
    const map = new OffsetMap({ memoryBytes: 1 << 20, keyCount: 1_000, seed: SEED })
    const model = new Map<string, number>()
    const random = new SeededRandom(pickSeed())
    for (let offset = 0; offset < 3_000; offset += 1) {
      const key = `key-${random.below(900)}`
      expect(put(map, key, offset)).toBe(true)
      model.set(key, offset)
    }
    expect(map.size).toBe(model.size)
    for (const [key, offset] of model) expect(get(map, key)).toBe(offset)
    for (const key of ['', 'key', 'key-900', 'key-1000']) expect(get(map, key)).toBe(-1)
  })

  it('rejects new keys when it is full, and still updates existing keys', () => {
    const map = new OffsetMap({ memoryBytes: 16 * OFFSET_MAP_SLOT_BYTES, keyCount: 1_000_000, seed: SEED })
    let count = 0
    while (put(map, `key-${count}`, count)) count += 1
    expect(count).toBe(12)
    expect(put(map, 'key-3', 100)).toBe(true)
    expect(get(map, 'key-3')).toBe(100)
    expect(get(map, `key-${count}`)).toBe(-1)
  })

  it('supports an empty key', () => {
    const map = new OffsetMap({ memoryBytes: 1_000, keyCount: 10, seed: SEED })
    put(map, '', 4)
    put(map, '\0', 5)
    expect([get(map, ''), get(map, '\0'), get(map, '\0\0')]).toEqual([4, 5, -1])
  })
})

describe('KeyHasher', () => {
  it('computes SipHash-1-3 with a 128-bit output for any key length', () => {
    const hasher = new KeyHasher(SEED)
    for (let length = 0; length < 70; length += 1) {
      const bytes = Buffer.from(
        Array.from({ length: length + 5 }, (_, index) => (index * 37 + length) & 0xff),
      )
      hasher.compute(bytes, 3, 3 + length)
      expect([...hasher.words]).toEqual(referenceDigest(SEED, bytes.subarray(3, 3 + length)))
    }
  })

  it('computes different digests with different seeds', () => {
    const otherHasher = new KeyHasher(Buffer.alloc(16))
    const hasher = new KeyHasher(SEED)
    otherHasher.compute(Buffer.from('key'), 0, 3)
    hasher.compute(Buffer.from('key'), 0, 3)
    expect([...otherHasher.words]).not.toEqual([...hasher.words])
  })
})

const UINT64_MASK = (1n << 64n) - 1n
const rotateLeft = (word: bigint, bitCount: bigint) =>
  ((word << bitCount) | (word >> (64n - bitCount))) & UINT64_MASK

/** A reference implementation of SipHash-1-3 that follows the SipHash paper and uses 64-bit words. */
function referenceDigest(seed: Buffer, key: Buffer): number[] {
  const [k0, k1] = [seed.readBigUInt64LE(0), seed.readBigUInt64LE(8)]
  let [v0, v1, v2, v3] = [
    k0 ^ 0x736f6d6570736575n,
    k1 ^ 0x646f72616e646f6dn ^ 0xeen,
    k0 ^ 0x6c7967656e657261n,
    k1 ^ 0x7465646279746573n,
  ]
  const round = () => {
    v0 = (v0 + v1) & UINT64_MASK
    v1 = rotateLeft(v1, 13n) ^ v0
    v0 = rotateLeft(v0, 32n)
    v2 = (v2 + v3) & UINT64_MASK
    v3 = rotateLeft(v3, 16n) ^ v2
    v0 = (v0 + v3) & UINT64_MASK
    v3 = rotateLeft(v3, 21n) ^ v0
    v2 = (v2 + v1) & UINT64_MASK
    v1 = rotateLeft(v1, 17n) ^ v2
    v2 = rotateLeft(v2, 32n)
  }
  const paddedKey = Buffer.alloc(Math.floor(key.length / 8) * 8 + 8)
  key.copy(paddedKey)
  paddedKey[paddedKey.length - 1] = key.length & 0xff
  for (let position = 0; position < paddedKey.length; position += 8) {
    const word = paddedKey.readBigUInt64LE(position)
    v3 ^= word
    round()
    v0 ^= word
  }
  v2 ^= 0xeen
  for (let index = 0; index < 3; index += 1) round()
  const firstHalf = v0 ^ v1 ^ v2 ^ v3
  v1 ^= 0xddn
  for (let index = 0; index < 3; index += 1) round()
  const secondHalf = v0 ^ v1 ^ v2 ^ v3
  const output = Buffer.alloc(16)
  output.writeBigUInt64LE(firstHalf, 0)
  output.writeBigUInt64LE(secondHalf, 8)
  return [0, 4, 8, 12].map((position) => output.readInt32LE(position))
}
