/** Tests client libraries while a partition leader is killed: no acknowledged record is lost or duplicated. */
import { setTimeout as delay } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { Consumer, ProduceAcks, Producer, stringDeserializers, stringSerializers } from '@platformatic/kafka'
import { Kafka, logLevel } from 'kafkajs'
import { afterEach, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { LATEST_TIMESTAMP } from '#broker/protocol/special-timestamps'
import { systemRuntime } from '#broker/system'
import { scaleTimeout } from '#broker/testing/time-limits'
import type { KafkajsReaderInput } from '../clients/kafkajs-reader.ts'
import {
  kcatConfigArgs,
  killKcatProcesses,
  REQUIRES_KCAT,
  runKcat,
  startKcatConsumer,
  startKcatProducer,
} from '../clients/kcat.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const { bootstrap, cluster } = useCluster({
  brokers: 3,
  profile: 'fast',
  // kafkajs does not retry EndTxn, so an automatic leader election must not move its transaction coordinator.
  configs: { 'auto.leader.rebalance.enable': false },
})
const CODECS = ['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const
const TIMEOUT = { timeout: scaleTimeout(90_000) }

/** Resolves when the killed broker is running again. */
let broker1Restart: Promise<void> = Promise.resolve()

afterEach(async () => {
  killKcatProcesses()
  await broker1Restart
})

/**
 * Returns the bootstrap servers without broker 1, which the tests kill. If the first bootstrap server refuses the
 * connection before librdkafka has added the others, kcat exits with "1/1 brokers are down".
 */
function kcatBootstrap(): string {
  return bootstrap().split(',').slice(1).join()
}

async function withClient<Result>(use: (client: KafkaClient) => Promise<Result>): Promise<Result> {
  const client = new KafkaClient({
    bootstrapServers: bootstrap().split(','),
    clientId: 'failover-admin',
    runtime: systemRuntime,
  })
  try {
    return await use(client)
  } finally {
    await client.close()
  }
}

/** Creates a topic with three replicas. Broker 1 is the preferred leader of all partitions. */
async function createTopicLedByBroker1(name: string, partitionCount: number): Promise<void> {
  await withClient(async ({ admin }) => {
    const [createResult] = await admin.createTopics([
      {
        name,
        partitionCount: -1,
        replicationFactor: -1,
        assignments: Array.from({ length: partitionCount }, (_, partition) => ({
          partition,
          brokerIds: [1, 2, 3],
        })),
        configs: new Map([['min.insync.replicas', '2']]),
      },
    ])
    expect(createResult?.error).toBe(null)
  })
}

/** Kills broker 1 and restarts it after 1.5 seconds. */
async function killBroker1(): Promise<void> {
  await cluster().supervisor.act(1, 'kill')
  broker1Restart = delay(1_500).then(() => cluster().supervisor.act(1, 'start'))
}

/** Waits until broker 1 has restarted, and elects the preferred leaders. */
async function restorePreferredLeaders(): Promise<void> {
  await broker1Restart
  await withClient(async (client) => {
    for (;;) {
      const { topics } = await client.metadata({ fresh: true })
      const partitionsWithoutPreferredLeader = [...topics.values()].flatMap(({ name, partitions }) =>
        partitions
          .filter(({ replicas, leaderId }) => leaderId !== replicas[0])
          .map(({ partition }) => ({ topic: name, partition })),
      )
      if (partitionsWithoutPreferredLeader.length === 0) return
      await client.admin.electPreferredLeaders(partitionsWithoutPreferredLeader)
      await new Promise((resolve) => setTimeout(resolve, 100))
    }
  })
}

/** Waits until partition 0 contains at least `count` records, including records of open transactions. */
async function waitForRecordCount(topic: string, count: number): Promise<void> {
  await withClient(async ({ admin }) => {
    for (;;) {
      const [end] = await admin.listOffsets([{ topic, partition: 0, timestampMs: LATEST_TIMESTAMP }])
      if ((end?.offset ?? 0) >= count) return
      await delay(50)
    }
  })
}

/** Returns the values that a `read_committed` consumer reads from the topic. */
async function readCommittedValues(topic: string): Promise<string[]> {
  const settings = kcatConfigArgs('isolation.level=read_committed')
  const { stdout } = await runKcat([
    '-C',
    '-q',
    '-e',
    '-o',
    'beginning',
    '-b',
    kcatBootstrap(),
    '-t',
    topic,
    ...settings,
  ])
  return stdout.split('\n').filter((line) => line !== '')
}

const numberStrings = (start: number, end: number) =>
  Array.from({ length: end - start }, (_, index) => String(start + index))

describe('librdkafka, when the leader is killed', REQUIRES_KCAT, () => {
  it('stores every record once and in order, with every compression type', TIMEOUT, async () => {
    await restorePreferredLeaders()
    const codecRuns = await Promise.all(
      CODECS.map(async (codec) => {
        const topic = uniqueName(`codec-${codec}`)
        await createTopicLedByBroker1(topic, 1)
        const settings = kcatConfigArgs(
          'acks=all',
          'enable.idempotence=true',
          'linger.ms=5',
          `compression.codec=${codec}`,
        )
        const producer = startKcatProducer(['-P', '-b', kcatBootstrap(), '-t', topic, ...settings])
        await producer.write(numberStrings(0, 10_000))
        return { codec, topic, producer }
      }),
    )
    await killBroker1()
    for (const { codec, topic, producer } of codecRuns) {
      await producer.write(numberStrings(10_000, 20_000))
      expect(await producer.end(), producer.log()).toBe(0)
      expect(await readCommittedValues(topic), codec).toEqual(numberStrings(0, 20_000))
    }
  })

  it(
    'commits a transaction that was open during the failover, and aborts the transaction of a killed producer',
    TIMEOUT,
    async () => {
      await restorePreferredLeaders()
      const topic = uniqueName('tx')
      await createTopicLedByBroker1(topic, 1)
      const args = (id: string) => [
        '-P',
        '-b',
        kcatBootstrap(),
        '-t',
        topic,
        ...kcatConfigArgs(`transactional.id=${id}`, 'linger.ms=5'),
      ]
      const [committedTransactionalId, abandonedTransactionalId] = [uniqueName('kept'), uniqueName('left')]
      const producer = startKcatProducer(args(committedTransactionalId))
      const abandonedProducer = startKcatProducer(args(abandonedTransactionalId))
      // Wait for only some of the records: kcat reads its input in blocks, so it holds back the last lines until more
      // input arrives.
      await producer.write(numberStrings(0, 2_000))
      await waitForRecordCount(topic, 1_000)
      await abandonedProducer.write(numberStrings(0, 2_000).map(() => 'never'))
      await waitForRecordCount(topic, 3_000)
      await abandonedProducer.kill()
      await killBroker1()
      await producer.write(numberStrings(2_000, 4_000))
      expect(await producer.end(), producer.log()).toBe(0)
      // A new producer with the transactional id of the killed producer aborts its open transaction.
      expect((await runKcat(args(abandonedTransactionalId), 'after\n')).code).toBe(0)
      expect(await readCommittedValues(topic)).toEqual([...numberStrings(0, 4_000), 'after'])
    },
  )

  it('delivers all records to static members with cooperative rebalances', TIMEOUT, async () => {
    await restorePreferredLeaders()
    const topic = uniqueName('cooperative')
    const group = uniqueName('cooperative-group')
    await createTopicLedByBroker1(topic, 4)
    const startMember = (groupInstanceId: string) => {
      const settings = kcatConfigArgs(
        'auto.offset.reset=earliest',
        'partition.assignment.strategy=cooperative-sticky',
        `group.instance.id=${groupInstanceId}`,
        'session.timeout.ms=10000',
        'heartbeat.interval.ms=500',
        'auto.commit.interval.ms=200',
      )
      return startKcatConsumer([
        '-b',
        kcatBootstrap(),
        '-u',
        '-f',
        '%p:%s\n',
        '-G',
        group,
        ...settings,
        topic,
      ])
    }
    const produce = async (start: number, end: number) => {
      for (const partition of [0, 1, 2, 3]) {
        const args = ['-P', '-b', kcatBootstrap(), '-t', topic, '-p', String(partition), '-X', 'acks=all']
        expect((await runKcat(args, `${numberStrings(start, end).join('\n')}\n`)).code).toBe(0)
      }
    }
    const [firstMember, secondMember] = [startMember('one'), startMember('two')]
    const receivedLines = () => new Set([...firstMember.lines, ...secondMember.lines])
    await waitUntil('partitions for both members', () =>
      [firstMember, secondMember].every(({ log }) => /incremental assignment of [1-9]/.test(log())),
    )
    await produce(0, 500)
    await waitUntil('all records are read', () => receivedLines().size === 2_000)
    await killBroker1()
    await produce(500, 1_000)
    await waitUntil('the records after the kill are read', () => receivedLines().size === 4_000, 60_000)
    await firstMember.stop()
    const restartedMember = startMember('one')
    await produce(1_000, 1_100)
    await waitUntil('records for the restarted member', () => restartedMember.lines.length > 0, 60_000)
    await waitUntil(
      'all records are read',
      () => new Set([...receivedLines(), ...restartedMember.lines]).size === 4_400,
      60_000,
    )
    await Promise.all([secondMember.stop(), restartedMember.stop()])
  })
})

describe('kafkajs, when the leader is killed', () => {
  it('delivers all committed records and no aborted records to a group', TIMEOUT, async () => {
    await restorePreferredLeaders()
    const topic = uniqueName('kafkajs-group')
    await createTopicLedByBroker1(topic, 3)
    const brokers = bootstrap().split(',')
    const workerData: KafkajsReaderInput = { brokers, topic, groupId: `${topic}-readers` }
    const reader = new Worker(new URL('../clients/kafkajs-reader.ts', import.meta.url), { workerData })
    const receivedValues = new Set<string>()
    const readerErrors: unknown[] = []
    reader.on('message', (values: readonly string[]) => values.forEach((value) => receivedValues.add(value)))
    reader.on('error', (error) => readerErrors.push(error))
    const producer = new Kafka({
      clientId: 'failover-kafkajs-transactions',
      brokers,
      logLevel: logLevel.NOTHING,
      retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 1_000 },
    }).producer({ transactionalId: `${topic}-id`, maxInFlightRequests: 1, idempotent: true })
    await producer.connect()
    const runTransaction = async (values: readonly string[], isCommit: boolean) => {
      const transaction = await producer.transaction()
      const messages = values.map((value, index) => ({ partition: index % 3, value }))
      await transaction.send({ topic, acks: -1, messages })
      await (isCommit ? transaction.commit() : transaction.abort())
    }
    try {
      for (let round = 0; round < 20; round += 1) {
        if (round === 8) await killBroker1()
        await runTransaction(numberStrings(round * 30, (round + 1) * 30), true)
        await runTransaction([`aborted-${round}`], false)
      }
      const isDone = () => receivedValues.size >= 600 || readerErrors.length > 0
      await waitUntil('all records are read', isDone, 60_000)
      expect(readerErrors).toEqual([])
      expect([...receivedValues].toSorted((a, b) => Number(a) - Number(b))).toEqual(numberStrings(0, 600))
    } finally {
      await producer.disconnect()
      await reader.terminate()
    }
  })

  it('stores every record once and in order', TIMEOUT, async () => {
    await restorePreferredLeaders()
    const topic = uniqueName('kafkajs')
    await createTopicLedByBroker1(topic, 1)
    const kafka = new Kafka({
      clientId: 'failover-kafkajs',
      brokers: bootstrap().split(','),
      logLevel: logLevel.NOTHING,
      retry: { retries: 20, initialRetryTime: 50, maxRetryTime: 1_000 },
    })
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 })
    await producer.connect()
    for (let round = 0; round < 20; round += 1) {
      if (round === 8) await killBroker1()
      const values = numberStrings(round * 50, (round + 1) * 50)
      await producer.send({ topic, acks: -1, messages: values.map((value) => ({ partition: 0, value })) })
    }
    await producer.disconnect()
    expect(await readAllValues(topic)).toEqual(numberStrings(0, 1_000))
  })
})

describe('@platformatic/kafka, when the leader is killed', () => {
  const clientOptions = () => ({
    clientId: 'failover-platformatic',
    bootstrapBrokers: bootstrap().split(','),
    retries: 30,
    retryDelay: 200,
  })

  it('stores every record once and in order, with every compression type', TIMEOUT, async () => {
    await restorePreferredLeaders()
    const codecRuns = await Promise.all(
      CODECS.map(async (codec) => {
        const topic = uniqueName(`platformatic-${codec}`)
        await createTopicLedByBroker1(topic, 1)
        const producer = new Producer({
          ...clientOptions(),
          serializers: stringSerializers,
          compression: codec,
          idempotent: true,
          acks: ProduceAcks.ALL,
        })
        await producer.send({ messages: numberStrings(0, 500).map((value) => ({ topic, value })) })
        return { codec, topic, producer }
      }),
    )
    await killBroker1()
    for (const { codec, topic, producer } of codecRuns) {
      await producer.send({ messages: numberStrings(500, 1_000).map((value) => ({ topic, value })) })
      await producer.close()
      expect(await readAllValues(topic), codec).toEqual(numberStrings(0, 1_000))
    }
  })

  it.each(['classic', 'consumer'] as const)(
    'delivers all records to a group with the %s protocol',
    TIMEOUT,
    async (groupProtocol) => {
      await restorePreferredLeaders()
      const topic = uniqueName('platformatic-group')
      await createTopicLedByBroker1(topic, 1)
      const consumer = new Consumer({
        ...clientOptions(),
        groupId: uniqueName('platformatic-group-id'),
        deserializers: stringDeserializers,
        autocommit: 200,
        ...(groupProtocol === 'classic'
          ? { groupProtocol, sessionTimeout: 6_000, heartbeatInterval: 500, rebalanceTimeout: 6_000 }
          : { groupProtocol }),
      })
      const stream = await consumer.consume({
        topics: [topic],
        mode: 'committed',
        fallbackMode: 'earliest',
        maxWaitTime: 200,
      })
      const receivedValues = new Set<string>()
      stream.on('data', ({ value }) => receivedValues.add(value))
      await produce(topic, numberStrings(0, 100))
      await waitUntil('the first records are read', () => receivedValues.size === 100)
      await killBroker1()
      await produce(topic, numberStrings(100, 200))
      await waitUntil('the remaining records are read', () => receivedValues.size === 200, 60_000)
      await stream.close()
      await consumer.close()
      expect([...receivedValues]).toEqual(numberStrings(0, 200))
    },
  )
})

/** Produces records in order with Loupe's client. */
async function produce(topic: string, values: readonly string[]): Promise<void> {
  await withClient(async (client) => {
    const producer = client.producer({ deliveryTimeoutMs: 60_000 })
    await Promise.all(
      values.map((value) => producer.send({ topic, partition: 0, key: null, value: Buffer.from(value) })),
    )
    await producer.close()
  })
}

/** Reads every value of partition 0 with Loupe's client. */
async function readAllValues(topic: string): Promise<string[]> {
  return withClient(async (client) => {
    const consumer = client.consumer({})
    consumer.assign([{ topic, partition: 0, offset: 'earliest' }])
    const values: string[] = []
    for (;;) {
      const records = await consumer.poll({ maxWaitMs: 1_000 })
      if (records.length === 0) break
      values.push(...records.map(({ value }) => String(value)))
    }
    await consumer.close()
    return values
  })
}
