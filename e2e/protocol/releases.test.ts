/** Tests clients against a cluster that emulates an older Kafka release, including its transaction protocol. */
import { Kafka, logLevel } from 'kafkajs'
import { describe, expect, it, onTestFinished } from 'vitest'
import { KafkaClient } from '#broker/client'
import { systemRuntime } from '#broker/system'
import { startTestCluster } from '#broker/testing/start-test-cluster'
import { kcatConfigArgs, REQUIRES_KCAT, runKcat } from '../clients/kcat.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'
import { listWrongAnswers } from '../interop/missing-objects.ts'

describe.each(['2.8', '3.9'])('a cluster that behaves like Kafka %s', (kafkaVersion) => {
  const { bootstrap } = useCluster({ brokers: 2, kafkaVersion })

  it('stores compressed transactional records from librdkafka', REQUIRES_KCAT, async () => {
    const topic = uniqueName('old-kcat')
    const configArgs = kcatConfigArgs(`transactional.id=${uniqueName('old-tx')}`, 'compression.codec=zstd')
    const { code, stderr } = await runKcat(
      ['-P', '-b', bootstrap(), '-t', topic, ...configArgs],
      'one\ntwo\n',
    )
    expect(code, stderr).toBe(0)
    const { stdout } = await runKcat(['-C', '-q', '-e', '-b', bootstrap(), '-t', topic])
    expect(stdout).toBe('one\ntwo\n')
  })

  it('delivers all records to a KafkaJS consumer group', async () => {
    const topic = uniqueName('old-kafkajs')
    const kafka = new Kafka({
      clientId: 'old',
      brokers: bootstrap().split(','),
      logLevel: logLevel.NOTHING,
      retry: { retries: 10, initialRetryTime: 50 },
    })
    const admin = kafka.admin()
    await admin.connect()
    await admin.createTopics({ waitForLeaders: true, topics: [{ topic, numPartitions: 1 }] })
    await admin.disconnect()
    const producer = kafka.producer()
    await producer.connect()
    await producer.send({ topic, messages: [{ value: 'a' }, { value: 'b' }] })
    await producer.disconnect()
    const consumer = kafka.consumer({ groupId: uniqueName('old-group'), maxWaitTimeInMs: 50 })
    await consumer.connect()
    await consumer.subscribe({ topic, fromBeginning: true })
    const receivedValues: string[] = []
    await consumer.run({
      eachMessage: async ({ message }) => void receivedValues.push(String(message.value)),
    })
    await waitUntil('both records', () => receivedValues.length === 2)
    await consumer.disconnect()
    expect(receivedValues).toEqual(['a', 'b'])
  })

  it('supports transactions with offset commits in Loupe’s client', async () => {
    const client = new KafkaClient({
      bootstrapServers: bootstrap().split(','),
      clientId: 'old',
      runtime: systemRuntime,
    })
    const topic = uniqueName('old-own')
    const groupId = uniqueName('old-own-group')
    await client.admin.createTopics([{ name: topic, partitionCount: 2, replicationFactor: 2 }])
    const producer = client.transactionalProducer({ transactionalId: uniqueName('old-own-tx') })
    for (let round = 0; round < 4; round += 1) {
      await producer.begin()
      await Promise.all(
        [0, 1].map((partition) =>
          producer.send({ topic, partition, key: null, value: Buffer.from(`${round}`) }),
        ),
      )
      await producer.sendOffsets([{ topic, partition: 0, offset: round }], { groupId, member: null })
      if (round % 2 === 0) await producer.commit()
      else await producer.abort()
    }
    await producer.close()
    const consumer = client.consumer({ isolation: 'readCommitted' })
    consumer.assign([0, 1].map((partition) => ({ topic, partition, offset: 'earliest' as const })))
    const receivedValues: string[] = []
    const deadlineMs = performance.now() + 20_000
    while (receivedValues.length < 4 && performance.now() < deadlineMs)
      receivedValues.push(...(await consumer.poll({ maxWaitMs: 500 })).map(({ value }) => String(value)))
    receivedValues.push(...(await consumer.poll({ maxWaitMs: 500 })).map(({ value }) => String(value)))
    await consumer.close()
    expect(receivedValues.toSorted()).toEqual(['0', '0', '2', '2'])
    const [group] = await client.admin.listGroupOffsets([groupId])
    expect(group?.partitions).toMatchObject([{ partition: 0, offset: 2 }])
    await client.close()
  })
})

it('says on Kafka 3.9 that a group, a topic or a subject is missing', async () => {
  const cluster = await startTestCluster({ brokers: 1, schemaRegistry: true, kafkaVersion: '3.9' })
  onTestFinished(() => cluster.stop())
  expect(await listWrongAnswers(cluster.bootstrap, cluster.schemaRegistry ?? null)).toEqual([])
})
