import { assert } from '../../../base/index.ts'

/**
 * 128-bit digests of record keys: SipHash-1-3 with a secret random seed for each compaction pass, so that clients
 * cannot choose keys with the same digest. Kafka uses MD5 instead. The code is plain JavaScript, because a native call
 * takes five times as long for short keys.
 */

/** Length of the seed in bytes. */
export const DIGEST_SEED_BYTES = 16
/** Number of 32-bit words in a digest. */
export const DIGEST_WORDS = 4
const FINAL_ROUNDS = 3
const TWO_POW_32 = 0x1_0000_0000

/** Calculates digests of record keys with one seed. */
export class KeyHasher {
  /** The result of the last `compute` call. */
  readonly words = new Int32Array(DIGEST_WORDS)
  readonly #seed: Int32Array

  constructor(seed: Uint8Array) {
    assert(seed.length === DIGEST_SEED_BYTES, 'the seed must be DIGEST_SEED_BYTES long')
    const view = new DataView(seed.buffer, seed.byteOffset, seed.length)
    this.#seed = Int32Array.from([0, 4, 8, 12], (position) => view.getInt32(position, true))
  }

  /**
   * Writes the digest of `bytes[start, end)` to `words`. Each 64-bit word is stored in two 32-bit variables, whose
   * names end in `h` (high) and `l` (low).
   */
  compute(bytes: Buffer, start: number, end: number): void {
    const [k0l = 0, k0h = 0, k1l = 0, k1h = 0] = this.#seed
    let v0l = k0l ^ 0x70736575
    let v0h = k0h ^ 0x736f6d65
    let v1l = k1l ^ 0x6e646f6d ^ 0xee
    let v1h = k1h ^ 0x646f7261
    let v2l = k0l ^ 0x6e657261
    let v2h = k0h ^ 0x6c796765
    let v3l = k1l ^ 0x79746573
    let v3h = k1h ^ 0x74656462
    const blockCount = ((end - start) >>> 3) + 1
    const firstHalfEnd = blockCount + FINAL_ROUNDS
    let ml = 0
    let mh = 0
    for (let round = 0; round < firstHalfEnd + FINAL_ROUNDS; round += 1) {
      if (round < blockCount) {
        const position = start + round * 8
        if (round < blockCount - 1) {
          ml = wordAt(bytes, position)
          mh = wordAt(bytes, position + 4)
        } else {
          ml = partialWordAt(bytes, position, end)
          mh = partialWordAt(bytes, position + 4, end) | ((end - start) << 24)
        }
        v3l ^= ml
        v3h ^= mh
      } else if (round === blockCount) v2l ^= 0xee
      else if (round === firstHalfEnd) {
        this.words[0] = v0l ^ v1l ^ v2l ^ v3l
        this.words[1] = v0h ^ v1h ^ v2h ^ v3h
        v1l ^= 0xdd
      }
      // v0 += v1; v1 = rotl(v1, 13) ^ v0; v0 = rotl(v0, 32)
      let low = (v0l >>> 0) + (v1l >>> 0)
      let high = (v0h + v1h + (low >= TWO_POW_32 ? 1 : 0)) | 0
      low |= 0
      let rotatedHigh = ((v1h << 13) | (v1l >>> 19)) ^ high
      v1l = ((v1l << 13) | (v1h >>> 19)) ^ low
      v1h = rotatedHigh
      v0l = high
      v0h = low
      // v2 += v3; v3 = rotl(v3, 16) ^ v2
      low = (v2l >>> 0) + (v3l >>> 0)
      v2h = (v2h + v3h + (low >= TWO_POW_32 ? 1 : 0)) | 0
      v2l = low | 0
      rotatedHigh = ((v3h << 16) | (v3l >>> 16)) ^ v2h
      v3l = ((v3l << 16) | (v3h >>> 16)) ^ v2l
      v3h = rotatedHigh
      // v0 += v3; v3 = rotl(v3, 21) ^ v0
      low = (v0l >>> 0) + (v3l >>> 0)
      v0h = (v0h + v3h + (low >= TWO_POW_32 ? 1 : 0)) | 0
      v0l = low | 0
      rotatedHigh = ((v3h << 21) | (v3l >>> 11)) ^ v0h
      v3l = ((v3l << 21) | (v3h >>> 11)) ^ v0l
      v3h = rotatedHigh
      // v2 += v1; v1 = rotl(v1, 17) ^ v2; v2 = rotl(v2, 32)
      low = (v2l >>> 0) + (v1l >>> 0)
      high = (v2h + v1h + (low >= TWO_POW_32 ? 1 : 0)) | 0
      low |= 0
      rotatedHigh = ((v1h << 17) | (v1l >>> 15)) ^ high
      v1l = ((v1l << 17) | (v1h >>> 15)) ^ low
      v1h = rotatedHigh
      v2l = high
      v2h = low
      if (round < blockCount) {
        v0l ^= ml
        v0h ^= mh
      }
    }
    this.words[2] = v0l ^ v1l ^ v2l ^ v3l
    this.words[3] = v0h ^ v1h ^ v2h ^ v3h
  }
}

function wordAt(bytes: Buffer, position: number): number {
  return (
    byteAt(bytes, position) |
    (byteAt(bytes, position + 1) << 8) |
    (byteAt(bytes, position + 2) << 16) |
    (byteAt(bytes, position + 3) << 24)
  )
}

/** Reads the 32-bit word at `position`. Bytes at or after `end` are treated as zero. */
function partialWordAt(bytes: Buffer, position: number, end: number): number {
  let word = 0
  for (let index = 0; index < 4 && position + index < end; index += 1)
    word |= byteAt(bytes, position + index) << (8 * index)
  return word
}

function byteAt(bytes: Buffer, index: number): number {
  return bytes[index] as number // The cast is safe, because callers pass an index within the key.
}
