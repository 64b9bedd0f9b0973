/** The search for keys and the placing of tombstones, on a topic in memory. The truth is a full read of that topic. */

import { expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { partitionForKey } from '#broker/client'
import { withSchemaFrame } from '#broker/protocol/schema-frame'
import { listSeeds } from '#broker/testing/case-counts'
import { planWrite } from '../plan-write.ts'
import { TopicFitter } from '../topic-fitter.ts'
import { KeyFollower, type PlacedRecord, withFurtherTombstones } from './key-follower.ts'
import { StoredKeys } from './stored-keys.ts'

type Stored = { key: Buffer; value: Buffer | null; timestampMs: number }
type Range = { partition: number; from: number; to: number }
type Read = { limit: (ranges: Range[]) => Range[]; onRecord: (record: object, partition: number) => void }

vi.mock('../topic-sample.ts', () => ({
  // The tests pass the partitions in place of a client.
  readNewest: async (partitions: Stored[][], _topic: string, { limit, onRecord }: Read) => {
    const ranges = partitions.map((records, partition) => ({ partition, from: 0, to: records.length }))
    for (const { partition, from, to } of limit(ranges.filter(({ to }) => to > 0)))
      for (let offset = from; offset < to; offset += 1) {
        const { key, value, timestampMs } =
          partitions[partition]?.[offset] ?? expect.fail('the offset exists')
        onRecord({ offset, timestampMs, key: () => key, value: () => value }, partition)
      }
    return { hasFailed: false }
  },
}))

const { signal } = new AbortController()
const SMALL = { firstStepRecords: 2, maxRecords: 8 }

function createTopic(partitionCount: number) {
  const partitions = Array.from({ length: partitionCount }, (): Stored[] => [])
  let timestampMs = 0
  const write = (partition: number, key: string | Buffer, value: string | null) =>
    partitions[partition]?.push({
      key: Buffer.from(key),
      value: value === null ? null : Buffer.from(value),
      timestampMs: ++timestampMs,
    })
  const open = (options: object) =>
    new StoredKeys({ client: partitions as never, topic: 't', schemas: null, ...options })
  const sendTombstone = async (text: string, limits = {}) => {
    const sample = { topic: 't', partitionCount, records: [], hasFailed: false }
    const fitter = new TopicFitter(planWrite(sample, { 'cleanup.policy': 'compact' }))
    const follower = new KeyFollower(fitter, { client: partitions as never, schemas: null, signal, limits })
    const record: PlacedRecord = fitter.fit(
      { key: Buffer.from(text), value: null, partition: null },
      { origin: 'encoded', timestampMs: null },
    )
    await follower.place([record], { type: 'text', format: 'auto' })
    for (const { partition, key } of withFurtherTombstones([record]).records)
      write(Number(partition), key ?? '', null)
    return {
      key: String(record.key),
      warnings: fitter.findings.caveats.filter(({ effect }) => effect !== 'advice'),
    }
  }
  const listLive = () =>
    partitions.flatMap((records) =>
      [...new Map(records.map(({ key, value }) => [String(key), value]))].flatMap(([key, value]) =>
        value ? key : [],
      ),
    )
  return { partitions, write, open, sendTombstone, listLive }
}

it.for(listSeeds(40))(
  'deletes every value of a key, also if the search reads only a part, seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const partitionCount = 2 + random.below(8)
    const topic = createTopic(partitionCount)
    // Partitions are added while the producer writes.
    for (let count = 1 + random.below(partitionCount); count <= partitionCount; count += 1 + random.below(3))
      for (let index = 0; index < 200; index += 1) {
        const key = `key-${random.below(80)}`
        topic.write(partitionForKey(Buffer.from(key), count), key, random.below(8) === 0 ? null : 'v')
      }
    for (let id = 0; id < 12; id += 1) {
      const others = topic.listLive().filter((key) => key !== `key-${id}`)
      expect(await topic.sendTombstone(`key-${id}`, id % 2 === 0 ? SMALL : {})).toMatchObject({
        warnings: [],
      })
      expect(topic.listLive()).toEqual(others)
    }
  },
)

it('sends one tombstone to a large topic that has always had its partitions', async () => {
  const topic = createTopic(6)
  for (let id = 0; id < 300; id += 1)
    topic.write(partitionForKey(Buffer.from(`key-${id}`), 6), `key-${id}`, 'v')
  await topic.sendTombstone('key-0', SMALL)
  expect(topic.partitions.flat()).toHaveLength(301)
})

it('gives a tombstone the bytes of its value only if the topic never had the typed ones', async () => {
  const topic = createTopic(1)
  topic.write(0, '{"id": 1}', 'stale')
  topic.write(0, '{"id":1}', 'current')
  for (const _ of [1, 2]) await topic.sendTombstone('{"id": 1}')
  expect(topic.listLive()).toEqual(['{"id":1}'])
  expect(await topic.sendTombstone('{ "id": 1 }')).toEqual({ key: '{"id":1}', warnings: [] })
})

const SCHEMA = {
  schema: { text: '{}' },
  codec: { decode: String, encode: (text: string) => Buffer.from(text) },
}
const framed = (id: number) => withSchemaFrame(id, Buffer.from(id === 3 ? '{"id": 1}' : '{"id":1}'))

it.for([
  ['all schemas', { schemas: { find: () => SCHEMA } }, true],
  ['more schemas than the limit', { schemas: { find: () => SCHEMA }, limits: { maxSchemas: 2 } }, false],
  ['a registry that is down', { schemas: { find: () => ({ reason: 'Down.', cause: 'outage' }) } }, false],
  [
    'a schema that the login may not read',
    { schemas: { find: (id: number) => (id === 1 ? SCHEMA : { reason: 'No.', cause: 'invalid' }) } },
    false,
  ],
  ['no registry', {}, false],
] as const)(
  'finds a key in all versions of its schema, or says that it could not: %s',
  async ([, options, isComplete]) => {
    const topic = createTopic(1)
    for (const id of [1, 2, 3]) topic.write(0, framed(id), 'v')
    const history = (await topic.open(options).find([framed(1)], { signal, goal: 'newest' }))(framed(1))
    expect(history).toMatchObject(
      isComplete ? { caveats: [], value: { length: 3 } } : { caveats: [{ effect: 'incomplete' }] },
    )
  },
)

it('has no doubt about large Longs, which start like ids that the registry does not know', async () => {
  const topic = createTopic(1)
  const keys = Array.from({ length: 100 }, (_, index) => withSchemaFrame(500 + index, Buffer.of(0, 0, index)))
  for (const key of keys) topic.write(0, key, 'v')
  const schemas = { find: () => ({ reason: 'Unknown.', cause: 'missing' }) }
  const lookUp = await topic.open({ schemas }).find(keys, { signal, goal: 'all' })
  expect(keys.filter((key) => lookUp(key).caveats.length > 0)).toEqual([])
})
