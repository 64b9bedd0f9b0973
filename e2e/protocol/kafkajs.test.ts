/** Tests the cluster with kafkajs 2, a client from 2023 that uses older API versions. */
import kafkajs, { CompressionTypes, Kafka, logLevel } from 'kafkajs'
import { describe, expect, it } from 'vitest'
import { type CompressionName, compress, decompress } from '#broker/protocol/compression/codec'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap } = useCluster()
const MAX_BYTES = 64 * 1024 * 1024

// kafkajs supports only gzip. For the other compression types, the tests register Loupe’s own codecs with kafkajs.
for (const [type, name] of [
  [CompressionTypes.Snappy, 'snappy'],
  [CompressionTypes.LZ4, 'lz4'],
  [CompressionTypes.ZSTD, 'zstd'],
] as const) {
  kafkajs.CompressionCodecs[type] = () => ({
    compress: async (encoder: { buffer: Buffer }) =>
      Buffer.from(compress(name satisfies CompressionName, encoder.buffer)),
    decompress: async (buffer: Buffer) => Buffer.from(decompress(name, buffer, MAX_BYTES)),
  })
}

const createKafkaJs = () =>
  new Kafka({ clientId: 'wire-test', brokers: bootstrap().split(','), logLevel: logLevel.NOTHING })

describe('kafkajs', () => {
  it('creates, describes and deletes topics', async () => {
    const admin = createKafkaJs().admin()
    await admin.connect()
    const topic = uniqueName('kafkajs-admin')
    await admin.createTopics({ topics: [{ topic, numPartitions: 5 }], waitForLeaders: true })
    const { topics } = await admin.fetchTopicMetadata({ topics: [topic] })
    expect(topics[0]?.partitions).toHaveLength(5)
    await admin.createPartitions({ topicPartitions: [{ topic, count: 7 }] })
    const { resources } = await admin.describeConfigs({
      includeSynonyms: true,
      resources: [{ type: 2, name: topic, configNames: ['retention.ms'] }],
    })
    expect(resources[0]?.configEntries[0]).toMatchObject({
      configName: 'retention.ms',
      configValue: '604800000',
    })
    await admin.deleteTopics({ topics: [topic] })
    await expect.poll(() => admin.listTopics()).not.toContain(topic)
    await admin.disconnect()
  })

  it.each([
    ['none', CompressionTypes.None],
    ['gzip', CompressionTypes.GZIP],
    ['snappy', CompressionTypes.Snappy],
    ['lz4', CompressionTypes.LZ4],
    ['zstd', CompressionTypes.ZSTD],
  ])(
    'produces records with compression type `%s`, and consumes the same records',
    async (_name, compression) => {
      const kafka = createKafkaJs()
      const topic = uniqueName('kafkajs-codec')
      const admin = kafka.admin()
      await admin.connect()
      await admin.createTopics({ topics: [{ topic, numPartitions: 1 }], waitForLeaders: true })
      await admin.disconnect()
      const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 })
      await producer.connect()
      const messages = Array.from({ length: 200 }, (_, index) => ({
        key: `k${index % 7}`,
        value: JSON.stringify({ index, text: 'Zürich '.repeat(20) }),
        headers: { trace: `t${index}` },
      }))
      await producer.send({ topic, compression, messages, acks: -1 })
      await producer.disconnect()
      const consumer = kafka.consumer({ groupId: uniqueName('kafkajs-codec-group'), maxWaitTimeInMs: 200 })
      await consumer.connect()
      await consumer.subscribe({ topic, fromBeginning: true })
      const receivedRecords: { key: string; value: string; trace: string }[] = []
      await consumer.run({
        eachMessage: async ({ message }) => {
          receivedRecords.push({
            key: String(message.key),
            value: String(message.value),
            trace: String(message.headers?.['trace']),
          })
        },
      })
      await waitUntil('200 messages', () => receivedRecords.length >= 200)
      await consumer.disconnect()
      expect(receivedRecords).toEqual(
        messages.map(({ key, value, headers }) => ({ key, value, trace: headers.trace })),
      )
    },
  )

  it('assigns partitions to two members, and resumes from the committed offsets', async () => {
    const kafka = createKafkaJs()
    const topic = uniqueName('kafkajs-group')
    const groupId = uniqueName('kafkajs-group-id')
    const admin = kafka.admin()
    await admin.connect()
    await admin.createTopics({ topics: [{ topic, numPartitions: 4 }], waitForLeaders: true })
    const producer = kafka.producer()
    await producer.connect()
    const send = (start: number, count: number) =>
      producer.send({
        topic,
        messages: Array.from({ length: count }, (_, index) => ({
          partition: index % 4,
          value: String(start + index),
        })),
      })
    await send(0, 40)
    const valuesByMember = new Map<string, number[]>()
    const startMember = async (name: string) => {
      const consumer = kafka.consumer({
        groupId,
        sessionTimeout: 6_000,
        heartbeatInterval: 500,
        rebalanceTimeout: 6_000,
        maxWaitTimeInMs: 200,
      })
      const partitions: number[] = []
      valuesByMember.set(name, [])
      consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
        partitions.splice(0, partitions.length, ...(payload.memberAssignment[topic] ?? []))
      })
      await consumer.connect()
      await consumer.subscribe({ topic, fromBeginning: true })
      await consumer.run({
        autoCommitInterval: 200,
        eachMessage: async ({ message }) => void valuesByMember.get(name)?.push(Number(message.value)),
      })
      return { consumer, partitions }
    }
    const firstMember = await startMember('first')
    await waitUntil(
      'all records for the first member',
      () => (valuesByMember.get('first')?.length ?? 0) === 40,
    )
    const secondMember = await startMember('second')
    await waitUntil(
      'two partitions for each member',
      () => firstMember.partitions.length === 2 && secondMember.partitions.length === 2,
    )
    expect(new Set([...firstMember.partitions, ...secondMember.partitions])).toEqual(new Set([0, 1, 2, 3]))
    await send(40, 40)
    await waitUntil(
      'the next records are distributed over both members',
      () => (valuesByMember.get('first')?.length ?? 0) + (valuesByMember.get('second')?.length ?? 0) >= 80,
    )
    expect(valuesByMember.get('second')?.length).toBe(20)
    await firstMember.consumer.disconnect()
    await waitUntil('all partitions for the second member', () => secondMember.partitions.length === 4)
    await secondMember.consumer.disconnect()
    const offsets = await admin.fetchOffsets({ groupId, topics: [topic] })
    expect(offsets[0]?.partitions.map(({ offset }) => offset).sort()).toEqual(['20', '20', '20', '20'])
    await send(80, 8)
    const thirdMember = await startMember('third')
    await waitUntil(
      'records after the committed offsets',
      () => (valuesByMember.get('third')?.length ?? 0) >= 8,
    )
    await thirdMember.consumer.disconnect()
    expect([...(valuesByMember.get('third') ?? [])].sort((a, b) => a - b)).toEqual([
      80, 81, 82, 83, 84, 85, 86, 87,
    ])
    await producer.disconnect()
    await admin.deleteGroups([groupId])
    await admin.disconnect()
  })
})
