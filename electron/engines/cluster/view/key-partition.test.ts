import { expect, it } from 'vitest'
import { detectPartitioner, PARTITIONERS } from './key-partition.ts'

it('returns the partition that librdkafka selects with CRC-32', () => {
  // The standard test vector: the CRC-32 of "123456789" is 0xcbf43926.
  expect(PARTITIONERS.crc32(Buffer.from('123456789'), 1_000_000)).toBe(0xcbf43926 % 1_000_000)
})

it('returns the partition that Java clients select with murmur2', () => {
  // From UtilsTest of Apache Kafka: murmur2("21") is -973932308.
  expect(PARTITIONERS.murmur2(Buffer.from('21'), 1_000_000)).toBe((-973_932_308 & 0x7fff_ffff) % 1_000_000)
})

it.each(['murmur2', 'crc32'] as const)('detects the %s partitioner from sample records', (partitioner) => {
  const samples = Array.from({ length: 20 }, (_, index) => Buffer.from(`c-${index}`)).map((key) => ({
    key,
    partition: PARTITIONERS[partitioner](key, 6),
  }))
  expect(detectPartitioner(samples, 6)).toEqual({ partitioner, fit: 'all' })
  const withStray = samples.map((each, index) =>
    index === 0 ? { ...each, partition: (each.partition + 1) % 6 } : each,
  )
  expect(detectPartitioner(withStray, 6)?.fit).not.toBe('all')
})
