import { crc32 } from 'node:zlib'
import kafkajs from 'kafkajs'
import { expect, it } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { partitionForKey } from '#broker/client'
import { RecordView } from '#broker/protocol/record'
import { listSeeds } from '#broker/testing/case-counts'
import type { Caveat } from '#contract/caveat'
import { PARTITIONERS } from '../../cluster/view/key-partition.ts'
import { KeyPlacer, planPlacement } from './key-placer.ts'

/** As Sarama has it, but with unsigned arithmetic of any size. */
function placeLikeSarama(key: Buffer, count: number): number {
  const hash = [...key].reduce(
    (sum, byte) => ((sum ^ BigInt(byte)) * 16_777_619n) % 2n ** 32n,
    2_166_136_261n,
  )
  return Math.abs(Number(BigInt.asIntN(32, hash)) % count)
}

function placeLikeOldKafkaJs(key: Buffer, count: number): number {
  const partitionMetadata = Array.from({ length: count }, (_, partitionId) => ({ partitionId, leader: 1 }))
  return kafkajs.Partitioners.LegacyPartitioner()({
    topic: 't',
    partitionMetadata,
    message: { key },
  } as never)
}

const placeLikeKcat = (key: Buffer, count: number) => crc32(key) % count
const PRODUCERS = [partitionForKey, placeLikeKcat, placeLikeSarama, placeLikeOldKafkaJs]
const KEYS = Array.from({ length: 40 }, (_, index) => Buffer.from(`key-${index}`))

/** The newest place comes first. Each key is placed as the first of its write. */
function learn(partitionCount: number, places: readonly (readonly [Buffer, number])[]) {
  const view = new RecordView()
  const records = places.map(([key, partition]) => ({
    key,
    partition,
    value: key,
    headers: [],
    timestampMs: 0,
    view,
  }))
  const placement = planPlacement({ topic: 't', partitionCount, records, hasFailed: false })
  expect(JSON.stringify(placement)).not.toContain('key-')
  return (key: Buffer, isTombstone = false) => {
    const caveats: Caveat[] = []
    const partition = new KeyPlacer({ topic: 't', placement }, (caveat) => caveats.push(caveat)).place(
      key,
      isTombstone,
    )
    return { partition, codes: caveats.map(({ code }) => code) }
  }
}

it("computes the partition of any key as KafkaJS's LegacyPartitioner does", () => {
  const random = new SeededRandom(1)
  for (let index = 0; index < 2_000; index += 1) {
    const key = Buffer.from(random.bytes(index % 50))
    expect(PARTITIONERS['kafkajs-legacy'](key, 97)).toBe(placeLikeOldKafkaJs(key, 97))
  }
})

it.each(listSeeds(30))('follows the producer, also after partitions were added (seed %i)', (seed) => {
  const random = new SeededRandom(seed)
  const produce = PRODUCERS[seed % PRODUCERS.length] ?? partitionForKey
  const earlierCount = 2 + random.below(30)
  const count = earlierCount + random.below(2) * random.below(10)
  const places = KEYS.map((_, index) => Buffer.from(random.bytes(1 + index))).map(
    (key, index) => [key, produce(key, index < 10 ? count : earlierCount)] as const,
  )
  const place = learn(count, places)
  const codes = produce === partitionForKey ? [] : ['guessed-partitioner']
  for (const key of KEYS) expect(place(key)).toEqual({ partition: produce(key, count), codes })
  for (const [key, partition] of places) {
    expect(place(key, true).partition).toBe(partition)
    expect(place(key).codes.includes('hint')).toBe(partition !== produce(key, count))
  }
})

it('keeps a known key in its place if no partitioner fits, and refuses any other', () => {
  const places = KEYS.map((key, index) => [key, index % 6] as const)
  const place = learn(6, places)
  for (const [key, partition] of places) expect(place(key).partition).toBe(partition)
  expect(() => place(Buffer.from('new'))).toThrow(
    expect.objectContaining({ code: 'refused', message: expect.stringContaining('partitioner') }),
  )
})

it.each([1, 2, 3, 7])(
  "keeps %i keys of a smoke test where they are, and gives others Kafka's default",
  (count) => {
    const places = KEYS.slice(0, count).map((key) => [key, placeLikeKcat(key, 12)] as const)
    const place = learn(12, places)
    for (const [key, partition] of places) expect(place(key).partition).toBe(partition)
    for (const key of KEYS.slice(count))
      expect(place(key)).toEqual({ partition: partitionForKey(key, 12), codes: ['assumed'] })
  },
)

it('follows few keys if they have many records, but never two', () => {
  const fill = (keyCount: number) =>
    Array.from({ length: 15 }, () =>
      KEYS.slice(0, keyCount).map((key) => [key, placeLikeKcat(key, 30)] as const),
    ).flat()
  for (const key of KEYS.slice(4)) {
    expect(learn(30, fill(4))(key).partition).toBe(placeLikeKcat(key, 30))
    expect(learn(30, fill(2))(key).partition).toBe(partitionForKey(key, 30))
  }
})

it('leaves a key where another client has put it, but not after one record that was misplaced by hand', () => {
  const [stray = Buffer.alloc(0), ...others] = KEYS
  const home = partitionForKey(stray, 6)
  const places = [
    [stray, (home + 1) % 6] as const,
    ...others.map((key) => [key, partitionForKey(key, 6)] as const),
  ]
  expect(learn(6, places)(stray)).toEqual({ partition: (home + 1) % 6, codes: ['guessed-partitioner'] })
  expect(learn(6, [...places, [stray, home]])(stray)).toEqual({ partition: home, codes: ['hint'] })
})
