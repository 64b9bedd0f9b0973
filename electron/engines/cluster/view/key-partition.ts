/** Computes the partition of a key as the common clients do, and finds out which of them has written a topic. */
import { crc32 } from 'node:zlib'
import { partitionForKey } from '#broker/client'
import { detectWindowFormat, windowSizeBytes } from '#broker/data/serde'
import { Partitioner } from '#contract/types/write-plan'

export const PARTITIONERS: Readonly<Record<Partitioner, (key: Buffer, partitionCount: number) => number>> = {
  murmur2: partitionForKey,
  crc32: (key, count) => crc32(key) % count,
  fnv1a: (key, count) => Math.abs(fnv1a(key) % count),
  'streams-window': (key, count) => partitionForKey(withoutWindow(key), count),
  'kafkajs-legacy': (key, count) => (roundedMurmur2(key) & 0x7fff_ffff) % count,
}

/** Fewer keys can fit a partitioner by chance, or come from a smoke test with another tool than the application's. */
export const MIN_KEYS = 8
/** Some records can come from a second producer, or from a tool. */
const MIN_FITTING_SHARE = 0.8
/** Maximum number of earlier partition counts that are tried. */
const MAX_EARLIER_COUNTS = 64
/** With keys that do not all fit, the others must fit by chance in at most one of so many topics. */
const MIN_ODDS = 200

export interface KeySample<Key = string> {
  readonly key: Key
  readonly partition: number
}

export interface Detection {
  readonly partitioner: Partitioner
  /** `grown`: all keys fit, but some only with an earlier number of partitions. Adding partitions moves no record. */
  readonly fit: 'all' | 'grown' | 'most'
}

/**
 * Returns the first partitioner that explains where the keys are, or null. The keys must differ. The caller decides whether
 * they are enough, except that fewer than `MIN_KEYS` must all fit.
 */
export function detectPartitioner(
  samples: readonly KeySample<Buffer>[],
  partitionCount: number,
): Detection | null {
  const find = (fit: Detection['fit'], maxMissCount: number, counts: readonly number[]) => {
    const partitioner = Partitioner.options.find(
      (name) =>
        samples.filter(({ key, partition }) =>
          counts.every((count) => PARTITIONERS[name](key, count) !== partition),
        ).length <= maxMissCount,
    )
    return partitioner === undefined ? null : { partitioner, fit }
  }
  let detection = find('all', 0, [partitionCount])
  if (samples.length < MIN_KEYS) return detection
  for (let count = 1; count < Math.min(partitionCount, MAX_EARLIER_COUNTS); count += 1)
    detection ??= find('grown', 0, [partitionCount, count])
  const missCount = Math.floor(samples.length * (1 - MIN_FITTING_SHARE) + 1e-9)
  const hasOdds = partitionCount ** (samples.length - missCount) >= MIN_ODDS
  return detection ?? (hasOdds ? find('most', missCount, [partitionCount]) : null)
}

/** Returns a signed integer of 32 bits. */
function fnv1a(bytes: Buffer): number {
  return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x0100_0193), 0x811c_9dc5 | 0)
}

function withoutWindow(key: Buffer): Buffer {
  const format = detectWindowFormat(key, 0, key.length)
  return format === null ? key : key.subarray(0, -windowSizeBytes(format))
}

/**
 * KafkaJS's `LegacyPartitioner` differs from murmur2 in two ways. It multiplies doubles, which rounds the low bits away. And
 * it mixes the last one to three bytes in twice: as a word that is filled with zeros, and then as murmur2's tail.
 */
function roundedMurmur2(key: Buffer): number {
  const factor = 0x5bd1_e995
  const words = Buffer.alloc(Math.ceil(key.length / 4) * 4)
  key.copy(words)
  let hash = 0x9747_b28c ^ key.length
  for (let position = 0; position < words.length; position += 4) {
    const product = words.readInt32LE(position) * factor
    hash = (hash * factor) ^ ((product ^ (product >>> 24)) * factor)
  }
  if (words.length > key.length) hash = (hash ^ words.readInt32LE(words.length - 4)) * factor
  hash = (hash ^ (hash >>> 13)) * factor
  return hash ^ (hash >>> 15)
}
