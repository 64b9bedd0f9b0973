/** The search for keys and the placing of tombstones, on a topic in memory. The truth is a full read of that topic. */
import { expect, it, vi } from 'vitest'
import { SeededRandom } from '#broker/base/random'
import { withSchemaFrame } from '#broker/serde/schema-frame'
import { listSeeds } from '#broker/testing/case-counts'
import { KeyFollower } from './key-follower.ts'
import { planWrite } from './plan-write.ts'
import { StoredKeys } from './stored-keys.ts'
import { TopicFitter } from './topic-fitter.ts'

type Stored = { key: Buffer; value: Buffer | null; timestampMs: number }
type Range = { partition: number; from: number; to: number }
type Read = { limit: (ranges: Range[]) => Range[]; onRecord: (record: object, partition: number) => void }

vi.mock('./topic-sample.ts', () => ({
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
    const fitter = new TopicFitter(planWrite({ topic: 't', partitionCount, records: [], hasFailed: false }))
    const keys = open({ limits })
    const follower = new KeyFollower(fitter, {
      find: (wanted, options) => keys.find(wanted, { ...options, signal }),
      add: (record) => keys.add(record),
    })
    const record = { key: Buffer.from(text), value: null, partition: null }
    await follower.place([record], { type: 'text', format: 'auto' })
    write(Number(record.partition), record.key, null)
    return { key: String(record.key), warnings: fitter.caveats.filter(({ effect }) => effect !== 'advice') }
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
  'deletes every value of a key or warns, and keeps bytes that the topic has had, seed %i',
  async (seed) => {
    const random = new SeededRandom(seed)
    const topic = createTopic(2 + random.below(3))
    const spell = (id: number) => `{"id":${' '.repeat(random.below(2))}${id}}`
    for (let count = random.below(30); count > 0; count -= 1)
      topic.write(
        random.below(topic.partitions.length),
        spell(random.below(6)),
        random.below(4) === 0 ? null : 'v',
      )
    for (let id = 0; id < 12; id += 1) {
      const [text, isLimited] = [spell(id % 6), random.below(2) === 0]
      const hasBytes = topic.partitions.flat().some(({ key }) => String(key) === text)
      const { key, warnings } = await topic.sendTombstone(text, isLimited ? SMALL : {})
      const isLeft = topic.listLive().some((each) => JSON.parse(each).id === id % 6)
      if (!isLimited) expect([warnings.length > 0, hasBytes ? key : text]).toEqual([isLeft, text])
      else if (isLeft || (hasBytes && key !== text)) expect(warnings).not.toEqual([])
    }
  },
)

it('gives a tombstone the bytes of its value only if the topic never had the typed ones', async () => {
  const topic = createTopic(1)
  topic.write(0, '{"id": 1}', 'stale')
  topic.write(0, '{"id":1}', 'current')
  for (const _ of [1, 2]) await topic.sendTombstone('{"id": 1}')
  expect(topic.listLive()).toEqual(['{"id":1}'])
  expect(await topic.sendTombstone('{ "id": 1 }')).toEqual({ key: '{"id":1}', warnings: [] })
})

it('says that a writer without a search can leave a value', () => {
  const fitter = new TopicFitter(planWrite({ topic: 't', partitionCount: 2, records: [], hasFailed: false }))
  fitter.place({ key: Buffer.from('k'), value: null, partition: null })
  expect(fitter.caveats).toMatchObject([{ code: 'unknown' }])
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
