/** Mirrors generated logs. A plain consumer must read the same on both sides, from every translated offset. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type Random, SeededRandom } from '../../../../base/random.ts'
import type { BatchRecord } from '../../../../client/index.ts'
import { COMPRESSION_NAMES } from '../../../../protocol/compression/codec.ts'
import { splitBatches } from '../../../../protocol/record-batch.ts'
import { listSeeds } from '../../../../testing/case-counts.ts'
import { type ConnectFixture, openConnectFixture, SOON } from '../../testing/connect-fixture.ts'
import { createTopic, readRecords } from '../../testing/mirror-fixture.ts'
import { toMirrorConfigs } from './index.ts'
import { decodeOffsetSync } from './mirror-records.ts'
import { OffsetTranslator } from './offset-translator.ts'

const START_OFFSET = 7
const TRANSFORM = {
  transforms: 'drop',
  'transforms.drop.type': 'org.apache.kafka.connect.transforms.DropHeaders',
  'transforms.drop.headers': 'absent',
}

describe('a mirror of a generated log', () => {
  let east: ConnectFixture
  let west: ConnectFixture
  beforeAll(async () => {
    ;[east, west] = await Promise.all([openConnectFixture(), openConnectFixture()])
  })
  afterAll(() => Promise.all([east.close(), west.close()]))

  /** The log starts in the middle of a batch. */
  async function writeLog(topic: string, random: Random) {
    await east.client.producer().sendBatch(topic, generateRecords(random, 50))
    await east.client.admin.deleteRecords(topic, [{ partition: 0, offset: START_OFFSET }])
    for (const compression of COMPRESSION_NAMES) {
      const options = { compression, batchBytes: 2_000 << random.below(8) }
      const producer = east.client.transactionalProducer({ ...options, transactionalId: topic })
      for (const end of ['abort', 'commit'] as const) {
        await producer.begin()
        await producer.sendBatch(topic, generateRecords(random, 1 + random.below(400)))
        await east.client.producer(options).sendBatch(topic, generateRecords(random, random.below(300)))
        await producer[end]()
      }
      await producer.close()
    }
    const last = await east.client.producer().send({ topic, key: null, value: null })
    await expect
      .poll(async () => (await readRecords(east.client, topic)).at(-1)?.offset, SOON)
      .toBe(last.offset)
  }

  it.each(listSeeds(6))('equals its source, and translates every offset: seed %i', async (seed) => {
    const random = new SeededRandom(seed)
    const [topic, remoteTopic] = [`log-${seed}`, `east.log-${seed}`]
    const compression = COMPRESSION_NAMES[seed % COMPRESSION_NAMES.length] ?? 'none'
    await createTopic(east.client, topic, {
      configs: { 'message.timestamp.type': seed % 4 === 1 ? 'LogAppendTime' : 'CreateTime' },
    })
    await createTopic(west.client, remoteTopic, {
      configs: seed % 3 === 0 ? { 'max.message.bytes': '12000' } : {},
    })
    await writeLog(topic, random)
    const { source } = toMirrorConfigs({
      name: topic,
      source: { alias: 'east', properties: { 'bootstrap.servers': east.cluster.bootstrap } },
      target: { alias: 'west', properties: { 'bootstrap.servers': west.cluster.bootstrap } },
      topics: [topic],
      isExactlyOnce: seed % 2 === 0,
      settings: { 'sync.topic.configs.enabled': 'false', 'offset-syncs.topic.location': 'source' },
    })
    await west.put(`${topic}-source`, {
      ...source,
      'producer.override.compression.type': compression,
      ...(seed % 7 === 4 ? TRANSFORM : {}),
    })

    const originals = await readRecords(east.client, topic)
    await expect
      .poll(async () => (await readRecords(west.client, remoteTopic)).length, SOON)
      .toBe(originals.length)
    await west.call(`DELETE /connectors/${topic}-source`)
    const copies = await readRecords(west.client, remoteTopic)
    expect(copies.findIndex(({ content }, index) => content !== originals[index]?.content)).toBe(-1)
    expect(await readCompressions(west, remoteTopic)).toEqual(new Set([compression]))

    const findWrongOffset = async () => {
      const translator = await readSyncs(east)
      for (let offset = START_OFFSET, index = 0; index < originals.length; offset += 1) {
        const translated = translator.translate({ topic, partition: 0 }, offset)?.offset ?? -1
        if (translated <= (copies[index - 1]?.offset ?? -1) || translated > (copies[index]?.offset ?? -1))
          return offset
        if (originals[index]?.offset === offset) index += 1
      }
      return null
    }
    await expect.poll(findWrongOffset, SOON).toBeNull()
  })
})

function generateRecords(random: Random, count: number): BatchRecord[] {
  const bytes = (bound: number) =>
    random.below(10) === 0 ? null : Buffer.from(random.bytes(random.below(bound)))
  return Array.from({ length: count }, () => ({
    key: bytes(5),
    value: bytes(400),
    headers: Array.from({ length: random.below(3) }, () => ({ key: 'trace', value: bytes(9) })),
    timestampMs: Date.now() - random.below(1_000_000),
  }))
}

async function readSyncs({ client }: ConnectFixture): Promise<OffsetTranslator> {
  const translator = new OffsetTranslator()
  const reader = client.compactedTopicReader({
    topic: 'mm2-offset-syncs.west.internal',
    isFollowing: false,
    onRecord: (record) => translator.add(decodeOffsetSync(record) ?? expect.fail('an unreadable sync')),
  })
  await reader.catchUp().finally(() => reader.close())
  return translator
}

async function readCompressions({ client }: ConnectFixture, topic: string): Promise<Set<string>> {
  const metadata = (await client.metadata({ topics: [topic] })).topics.get(topic)
  const maxBytes = 10_000_000
  const responses = await client.fetchBatches({
    broker: metadata?.partitions[0]?.leaderId ?? -1,
    isolation: 'readUncommitted',
    maxWaitMs: 0,
    minBytes: 1,
    maxBytes,
    partitions: [
      { topic, topicId: metadata?.topicId ?? null, partition: 0, fetchOffset: 0, maxBytes, leaderEpoch: -1 },
    ],
  })
  const batches = responses.flatMap(({ records }) => splitBatches(records, 'tolerant'))
  return new Set(batches.filter(({ isControl }) => !isControl).map(({ compression }) => compression))
}
