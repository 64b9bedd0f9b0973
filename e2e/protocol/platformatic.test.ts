/** Tests the cluster with @platformatic/kafka 2, a client that uses only recent API versions. */
import {
  Admin,
  Consumer,
  type MessagesStream,
  ProduceAcks,
  Producer,
  stringDeserializers,
  stringSerializers,
} from '@platformatic/kafka'
import { describe, expect, it } from 'vitest'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap } = useCluster()
const clientOptions = () => ({ clientId: 'wire-test', bootstrapBrokers: bootstrap().split(',') })

type Stream = MessagesStream<string, string, string, string>

async function createTopic(topic: string, partitions: number): Promise<void> {
  const admin = new Admin(clientOptions())
  await admin.createTopics({ topics: [topic], partitions, replicas: 1 })
  await admin.close()
}

function openProducer(compression: 'none' | 'gzip' | 'snappy' | 'lz4' | 'zstd' = 'none') {
  return new Producer({
    ...clientOptions(),
    serializers: stringSerializers,
    compression,
    idempotent: true,
    acks: ProduceAcks.ALL,
  })
}

async function openConsumer(
  groupId: string,
  topic: string,
  receivedRecords: { partition: number; value: string }[],
) {
  const consumer = new Consumer({
    ...clientOptions(),
    groupId,
    deserializers: stringDeserializers,
    autocommit: 200,
    sessionTimeout: 6_000,
    heartbeatInterval: 500,
    rebalanceTimeout: 6_000,
  })
  const stream: Stream = await consumer.consume({
    topics: [topic],
    mode: 'committed',
    fallbackMode: 'earliest',
    maxWaitTime: 200,
  })
  stream.on('data', (message) => receivedRecords.push({ partition: message.partition, value: message.value }))
  return {
    consumer,
    stream,
    close: async () => {
      await stream.close()
      await consumer.close()
    },
  }
}

describe('@platformatic/kafka', () => {
  it('creates, describes and deletes topics', async () => {
    const admin = new Admin(clientOptions())
    const topic = uniqueName('platformatic-admin')
    const createdTopics = await admin.createTopics({ topics: [topic], partitions: 3, replicas: 1 })
    expect(createdTopics[0]).toMatchObject({ name: topic, partitions: 3 })
    expect(await admin.listTopics()).toContain(topic)
    await admin.deleteTopics({ topics: [topic] })
    await expect.poll(() => admin.listTopics()).not.toContain(topic)
    await admin.close()
  })

  it.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
    'produces records with compression type `%s`, and consumes the same records',
    async (codec) => {
      const topic = uniqueName('platformatic-codec')
      await createTopic(topic, 1)
      const producer = openProducer(codec)
      const values = Array.from({ length: 200 }, (_, index) =>
        JSON.stringify({ index, text: 'Kraków '.repeat(20) }),
      )
      await producer.send({ messages: values.map((value, index) => ({ topic, key: `k${index}`, value })) })
      await producer.close()
      const receivedRecords: { partition: number; value: string }[] = []
      const { close } = await openConsumer(uniqueName('platformatic-codec-group'), topic, receivedRecords)
      await waitUntil('200 messages', () => receivedRecords.length >= 200)
      await close()
      expect(receivedRecords.map(({ value }) => value)).toEqual(values)
    },
  )

  it('assigns partitions to two members, and resumes from the committed offsets', async () => {
    const topic = uniqueName('platformatic-group')
    const groupId = uniqueName('platformatic-group-id')
    await createTopic(topic, 4)
    const producer = openProducer()
    const sendRecords = (start: number, count: number) =>
      producer.send({
        messages: Array.from({ length: count }, (_, index) => ({
          topic,
          partition: index % 4,
          value: String(start + index),
        })),
      })
    await sendRecords(0, 40)
    const firstMemberRecords: { partition: number; value: string }[] = []
    const secondMemberRecords: { partition: number; value: string }[] = []
    const firstConsumer = await openConsumer(groupId, topic, firstMemberRecords)
    await waitUntil('all records for the first member', () => firstMemberRecords.length === 40)
    const secondConsumer = await openConsumer(groupId, topic, secondMemberRecords)
    await waitUntil('two partitions for each member', () => {
      const partitionCounts = [firstConsumer, secondConsumer].map(
        ({ consumer }) => consumer.assignments?.find((a) => a.topic === topic)?.partitions.length ?? 0,
      )
      return partitionCounts[0] === 2 && partitionCounts[1] === 2
    })
    // This client delivers and commits the records of a pending fetch even after their partition was revoked. The second
    // member would skip these records if it read the committed offsets later.
    await waitUntil(
      'the second member has its offsets',
      () => secondConsumer.stream.offsetsCommitted.size === 2,
    )
    await sendRecords(40, 40)
    await waitUntil(
      'records for both members',
      () => firstMemberRecords.length + secondMemberRecords.length >= 80 && secondMemberRecords.length >= 20,
    )
    await firstConsumer.close()
    await sendRecords(80, 40)
    await waitUntil(
      'the second member reads all records',
      () =>
        new Set(secondMemberRecords.filter(({ value }) => Number(value) >= 80).map(({ value }) => value))
          .size === 40,
    )
    // If a commit is in flight, this client's `close` waits for it, but drops the offsets that were queued after it began.
    await waitUntil(
      'the second member has committed all records',
      () =>
        [...secondConsumer.stream.offsetsCommitted.values()].filter((offset) => offset === 30n).length === 4,
    )
    await secondConsumer.close()
    await sendRecords(120, 8)
    const thirdMemberRecords: { partition: number; value: string }[] = []
    const thirdConsumer = await openConsumer(groupId, topic, thirdMemberRecords)
    await waitUntil('records after the committed offsets', () => thirdMemberRecords.length >= 8)
    await thirdConsumer.close()
    expect(thirdMemberRecords.map(({ value }) => Number(value)).sort((a, b) => a - b)).toEqual([
      120, 121, 122, 123, 124, 125, 126, 127,
    ])
    await producer.close()
  })
})
