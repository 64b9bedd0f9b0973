import type { ClusterImage } from '../metadata/cluster-image.ts'
import { usesKafkaKeyHash } from '../metadata/key-hash.ts'

/**
 * Maps a key to a partition of an internal topic. Returns -1 if the topic does not exist. The partition is the
 * absolute value of the hash code (Java's String.hashCode) modulo the number of partitions, as in Kafka. Clusters that
 * were created by early versions of Loupe clear the sign bit instead of taking the absolute value. Those clusters keep
 * this legacy rule, because it determined where their existing groups and transactions are stored.
 */
export function partitionForKey(
  image: Pick<ClusterImage, 'features' | 'topics'>,
  topic: string,
  key: string,
): number {
  const partitionCount = image.topics.get(topic)?.partitions.length ?? 0
  if (partitionCount === 0) return -1
  const hash = hashKey(key)
  return usesKafkaKeyHash(image)
    ? toKafkaPartition(hash, partitionCount)
    : (hash & 0x7fff_ffff) % partitionCount
}

/** Returns Java's `String.hashCode`. */
export function hashKey(key: string): number {
  let hash = 0
  for (let index = 0; index < key.length; index += 1) hash = (Math.imul(hash, 31) + key.charCodeAt(index)) | 0
  return hash
}

/** Returns the partition of an internal topic in which Kafka stores the keys with this hash. */
export function toKafkaPartition(hash: number, partitionCount: number): number {
  // Kafka's `Utils.abs` returns 0 for Integer.MIN_VALUE, whose absolute value does not fit in an int32.
  return hash === MIN_INT32 ? 0 : Math.abs(hash) % partitionCount
}

const MIN_INT32 = -0x8000_0000
