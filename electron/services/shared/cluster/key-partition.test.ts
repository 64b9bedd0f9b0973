import { expect, it } from 'vitest'
import { locateKey } from './key-partition.ts'

const partitionForKey = (key: string, partitioner: 'murmur2' | 'crc32') =>
  locateKey({ key, partitioner, samples: [] }, 1_000_000).partition

it('returns the partition that librdkafka selects with CRC-32', () => {
  // The standard test vector: the CRC-32 of "123456789" is 0xcbf43926.
  expect(partitionForKey('123456789', 'crc32')).toBe(0xcbf43926 % 1_000_000)
})

it('returns the partition that Java clients select with murmur2', () => {
  // From UtilsTest of Apache Kafka: murmur2("21") is -973932308.
  expect(partitionForKey('21', 'murmur2')).toBe((-973_932_308 & 0x7fff_ffff) % 1_000_000)
})

it.each(['murmur2', 'crc32'] as const)(
  'detects the %s partitioner from sample records, but not if the samples are inconsistent or too few',
  (partitioner) => {
    const keys = Array.from({ length: 20 }, (_, index) => `c-${index}`)
    const samples = keys.map((key) => ({
      key,
      partition: locateKey({ key, partitioner, samples: [] }, 6).partition ?? -1,
    }))
    expect(locateKey({ key: 'c-99', partitioner: null, samples }, 6)).toEqual(
      locateKey({ key: 'c-99', partitioner, samples: [] }, 6),
    )
    const [firstSample, ...otherSamples] = samples
    const inconsistentSamples = [
      { key: firstSample?.key ?? '', partition: ((firstSample?.partition ?? 0) + 1) % 6 },
      ...otherSamples,
    ]
    expect(
      locateKey({ key: 'c-99', partitioner: null, samples: inconsistentSamples }, 6).partition,
    ).toBeNull()
    expect(
      locateKey({ key: 'c-99', partitioner: null, samples: samples.slice(0, 3) }, 6).partition,
    ).toBeNull()
  },
)
