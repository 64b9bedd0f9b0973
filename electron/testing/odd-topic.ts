/**
 * Builds a topic that breaks the shortcuts of a reader: timestamps out of order, added partitions, several partitioners,
 * transactions, compaction and deleted records. KafkaJS writes it, and reads what a consumer gets.
 */

import { setTimeout as sleep } from 'node:timers/promises'
import { crc32 } from 'node:zlib'
import kafkajs from 'kafkajs'
import type { Random } from '#broker/base/random'
import { HOUR_MS } from '#broker/base/units'

/** The clocks of Europe go back three hours later, and those of New York a week later. */
export const START_MS = Date.parse('2025-10-25T22:00:00Z')
export const KEYS = Array.from({ length: 12 }, (_, index) => `client-${index}`)
/** These numbers are equal as doubles. */
export const AMOUNTS = [0n, 1n, 2n, 3n, 4n, 5n].map((step) => 2n ** 60n + step)

export const FORMATS = ['iso', 'offsets', 'epoch', 'avro', 'protobuf'] as const
const SCHEMAS = {
  avro: {
    schemaType: 'AVRO',
    schema: JSON.stringify({
      type: 'record',
      name: 'Receipt',
      fields: [
        { name: 'paidAt', type: { type: 'long', logicalType: 'timestamp-millis' } },
        { name: 'amount', type: 'long' },
      ],
    }),
  },
  protobuf: {
    schemaType: 'PROTOBUF',
    schema: `syntax = "proto3"; import "google/protobuf/timestamp.proto";
      message Receipt { google.protobuf.Timestamp paidAt = 1; int64 amount = 2; }`,
  },
}

export interface Receipt {
  readonly paidAtMs: number
  readonly amount: bigint
}

/** A record as a consumer with `read_committed` gets it. */
export interface TrueRecord extends Receipt {
  readonly partition: number
  readonly offset: number
  readonly timestampMs: number
  readonly key: string
}

interface TopicOptions {
  readonly kafka: kafkajs.Kafka
  readonly registryUrl: string
  readonly topic: string
  readonly format: (typeof FORMATS)[number]
  /** Makes the topic larger than the margin of a time range. */
  readonly paddingBytes: number
}

export async function createOddTopic(options: TopicOptions, random: Random): Promise<TrueRecord[]> {
  const { kafka, topic, paddingBytes } = options
  const admin = kafka.admin()
  const connectPlain = async () => {
    const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner })
    await producer.connect()
    return producer
  }
  let plain = await connectPlain()
  const transactional = kafka.producer({
    createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    transactionalId: topic,
    idempotent: true,
    maxInFlightRequests: 1,
  })
  await Promise.all([admin.connect(), transactional.connect()])
  try {
    const isCompacted = paddingBytes === 0 && random.below(3) === 0
    const hasTransactions = random.below(2) === 0
    let partitionCount = 1 + random.below(3)
    const configs = {
      'retention.ms': '-1',
      ...(isCompacted && { 'segment.ms': '1000', 'min.cleanable.dirty.ratio': '0' }),
    }
    const configEntries = (more = {}) =>
      Object.entries({ ...configs, ...more }).map(([name, value]) => ({ name, value }))
    const compaction = { 'cleanup.policy': isCompacted ? 'compact' : 'delete' }
    await admin.createTopics({
      topics: [{ topic, numPartitions: partitionCount, configEntries: configEntries(compaction) }],
    })
    const encode = await openEncoding(options)
    const receipts: Receipt[] = []
    for (let round = 0; round < 12; round += 1) {
      if (round === 6 && random.below(2) === 0) {
        partitionCount += 2
        await admin.createPartitions({ topicPartitions: [{ topic, count: partitionCount }] })
        // A new producer sees the new partitions, while the other keeps its old count.
        await plain.disconnect()
        plain = await connectPlain()
      }
      const usesCrc32 = random.below(4) === 0
      const messages = Array.from({ length: paddingBytes === 0 ? 5 + random.below(10) : 40 }, () => {
        const key = KEYS[random.below(KEYS.length)] ?? ''
        const receipt = { paidAtMs: drawTime(random), amount: AMOUNTS[random.below(AMOUNTS.length)] ?? 0n }
        const timestampMs = random.below(5) === 0 ? drawTime(random) : START_MS + round * (HOUR_MS / 2)
        return {
          key,
          value: encode(receipt),
          timestamp: String(timestampMs),
          headers: { id: String(receipts.push(receipt) - 1), padding: Buffer.alloc(paddingBytes, 'x') },
          ...(usesCrc32 && round < 6 && { partition: crc32(key) % partitionCount }),
        }
      })
      if (hasTransactions && random.below(2) === 0) {
        const transaction = await transactional.transaction()
        await transaction.send({ topic, messages })
        await (random.below(2) === 0 ? transaction.commit() : transaction.abort())
      } else await plain.send({ topic, messages })
    }
    if (isCompacted) {
      await waitForGap(options)
      // The cleaner must stand still from here on.
      const resource = { type: kafkajs.ConfigResourceTypes.TOPIC, name: topic }
      await admin.alterConfigs({
        validateOnly: false,
        resources: [
          {
            ...resource,
            configEntries: configEntries({
              'cleanup.policy': 'compact',
              'min.compaction.lag.ms': '9000000000000',
            }),
          },
        ],
      })
      await sleep(300)
    } else if (random.below(2) === 0) {
      const ends = await admin.fetchTopicOffsets(topic)
      const partitions = ends.map(({ partition, high }) => ({
        partition,
        offset: String(random.below(Number(high) + 1)),
      }))
      await admin.deleteTopicRecords({ topic, partitions })
    }
    return (await consumeAll(options)).map(({ id, ...record }) => ({
      ...record,
      ...(receipts[id] as Receipt),
    }))
  } finally {
    await Promise.all([admin, plain, transactional].map((each) => each.disconnect()))
  }
}

/** Returns a time on a quarter of an hour within six hours, or a millisecond beside it. */
export function drawTime(random: Random): number {
  return START_MS + random.below(24) * (HOUR_MS / 4) + (random.below(4) === 0 ? random.below(3) - 1 : 0)
}

async function waitForGap(options: TopicOptions): Promise<void> {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const records = await consumeAll(options)
    if (records.every(({ id }) => id > 0)) return
    await sleep(100)
  }
}

async function consumeAll({ kafka, topic }: TopicOptions) {
  const admin = kafka.admin()
  const consumer = kafka.consumer({ groupId: `truth-${crypto.randomUUID()}`, maxWaitTimeInMs: 20 })
  await Promise.all([admin.connect(), consumer.connect()])
  try {
    const logs = (await admin.fetchTopicOffsets(topic)).filter(({ low, high }) => low !== high)
    const lastOffsets = new Map(logs.map(({ partition, high }) => [partition, Number(high) - 1]))
    const records: (Omit<TrueRecord, keyof Receipt> & { id: number })[] = []
    const { promise: isRead, resolve } = Promise.withResolvers<void>()
    consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload: { partition, lastOffset } }) => {
      if (Number(lastOffset) >= (lastOffsets.get(partition) ?? 0)) lastOffsets.delete(partition)
      if (lastOffsets.size === 0) resolve()
    })
    if (lastOffsets.size === 0) return records
    await consumer.subscribe({ topic, fromBeginning: true })
    await consumer.run({
      autoCommit: false,
      eachMessage: async ({ partition, message }) => {
        const { offset, timestamp, key, headers } = message
        const id = Number(String(headers?.['id']))
        records.push({
          partition,
          offset: Number(offset),
          timestampMs: Number(timestamp),
          key: String(key),
          id,
        })
      },
    })
    await isRead
    return records
  } finally {
    await Promise.all([admin.disconnect(), consumer.disconnect()])
  }
}

async function openEncoding({
  format,
  registryUrl,
  topic,
}: TopicOptions): Promise<(receipt: Receipt) => Buffer> {
  if (format !== 'avro' && format !== 'protobuf')
    return ({ paidAtMs, amount }) => {
      const hours = format === 'offsets' ? Number(amount % 6n) : 0
      const wallClock = new Date(paidAtMs + hours * HOUR_MS).toISOString()
      const text = format === 'iso' ? wallClock : wallClock.replace('Z', `+0${hours}:00`)
      return Buffer.from(`{"paidAt":${format === 'epoch' ? paidAtMs : `"${text}"`},"amount":${amount}}`)
    }
  const response = await fetch(`${registryUrl}/subjects/${topic}-value/versions`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(SCHEMAS[format]),
  })
  const head = Buffer.alloc(5)
  head.writeInt32BE(((await response.json()) as { id: number }).id, 1) // the registry answers with the id
  return ({ paidAtMs, amount }) => {
    const time = [8, ...varint(Math.floor(paidAtMs / 1_000)), 16, ...varint((paidAtMs % 1_000) * 1e6)]
    const body =
      format === 'avro'
        ? [...varint(2 * paidAtMs), ...varint(2n * amount)]
        : [0, 10, time.length, ...time, 16, ...varint(amount)]
    return Buffer.concat([head, Buffer.from(body)])
  }
}

function varint(value: number | bigint): number[] {
  const [low, rest] =
    typeof value === 'bigint' ? [Number(value % 128n), value / 128n] : [value % 128, Math.floor(value / 128)]
  return rest <= 0 ? [low] : [low | 128, ...varint(rest)]
}
