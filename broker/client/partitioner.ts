/**
 * Selects the partition for a record from the murmur2 hash of its key. The Java client does the same, so all
 * producers select the same partition for a key. Source: `org.apache.kafka.common.utils.Utils.murmur2`.
 */

const SEED = 0x9747b28c
const MULTIPLIER = 0x5bd1e995
const SHIFT = 24

/** Returns the 32-bit murmur2 hash as a signed integer. */
export function murmur2(bytes: Uint8Array): number {
  const { length } = bytes
  const byteAt = (index: number) => bytes[index] ?? 0
  let hash = SEED ^ length
  const alignedLength = length - (length % 4)
  for (let index = 0; index < alignedLength; index += 4) {
    let word =
      byteAt(index) | (byteAt(index + 1) << 8) | (byteAt(index + 2) << 16) | (byteAt(index + 3) << 24)
    word = Math.imul(word, MULTIPLIER)
    word ^= word >>> SHIFT
    word = Math.imul(word, MULTIPLIER)
    hash = Math.imul(hash, MULTIPLIER) ^ word
  }
  const tailLength = length - alignedLength
  if (tailLength === 3) hash ^= byteAt(alignedLength + 2) << 16
  if (tailLength >= 2) hash ^= byteAt(alignedLength + 1) << 8
  if (tailLength >= 1) hash = Math.imul(hash ^ byteAt(alignedLength), MULTIPLIER)
  hash ^= hash >>> 13
  hash = Math.imul(hash, MULTIPLIER)
  return hash ^ (hash >>> 15)
}

/** Returns the partition for a key: the key's hash with its sign bit cleared, modulo the number of partitions. */
export function partitionForKey(key: Uint8Array, partitionCount: number): number {
  return (murmur2(key) & 0x7fff_ffff) % partitionCount
}
