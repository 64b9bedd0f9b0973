/**
 * Tests share groups (KIP-932) on three brokers, including a broker failure. The group members are simulated with raw
 * requests. The Java client is tested too if LOUPE_KAFKA_CLASSPATH contains the jars of Apache Kafka 4.2 or later.
 */
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { incrementalAlterConfigs } from '#broker/protocol/generated/incremental-alter-configs'
import { systemRuntime } from '#broker/system'
import { retryOn } from '#broker/testing/retry-on'
import { REQUIRES_JAVA, runJava } from '../clients/external-clients.ts'
import { createRecord, sendProduce, type Topic } from '../clients/raw-calls.ts'
import { RawClient } from '../clients/raw-client.ts'
import { ShareGroupResults, ShareReader } from '../clients/share-reader.ts'
import { uniqueName, useCluster, waitUntil } from '../clients/wire-cluster.ts'

const GROUP_RESOURCE_TYPE = 32
const SET_OPERATION = 0
const PARTITION_COUNT = 3

const { bootstrap, cluster } = useCluster({
  profile: 'fast',
  configs: {
    'group.share.min.heartbeat.interval.ms': '100',
    'group.share.heartbeat.interval.ms': '200',
    'group.share.min.session.timeout.ms': '3000',
    'group.share.session.timeout.ms': '6000',
    'group.share.min.record.lock.duration.ms': '1000',
    'group.share.record.lock.duration.ms': '3000',
  },
})

/** Returns the addresses of the brokers that have not been killed. */
let runningBrokerAddresses: () => readonly string[] = () => bootstrap().split(',')

async function withClient<Value>(use: (client: RawClient) => Promise<Value>): Promise<Value> {
  const client = await RawClient.connect(runningBrokerAddresses()[0] ?? '')
  try {
    return await use(client)
  } finally {
    client.close()
  }
}

/** Creates a topic with replicas on all brokers; each broker leads one partition. */
async function createReplicatedTopic(name: string): Promise<Topic> {
  return withClient(async (client) => {
    const { topics } = await client.call(
      createTopics,
      {
        topics: [
          {
            name,
            numPartitions: -1,
            replicationFactor: -1,
            assignments: [
              { partitionIndex: 0, brokerIds: [1, 2, 3] },
              { partitionIndex: 1, brokerIds: [2, 3, 1] },
              { partitionIndex: 2, brokerIds: [3, 1, 2] },
            ],
            configs: [],
          },
        ],
        timeoutMs: 10_000,
      },
      7,
    )
    return { name, topicId: topics[0]?.topicId ?? '' }
  })
}

async function configureGroup(group: string, configs: Readonly<Record<string, string>>): Promise<void> {
  await withClient((client) =>
    client.call(
      incrementalAlterConfigs,
      {
        resources: [
          {
            resourceType: GROUP_RESOURCE_TYPE,
            resourceName: group,
            configs: Object.entries(configs).map(([name, value]) => ({
              name,
              value,
              configOperation: SET_OPERATION,
            })),
          },
        ],
        validateOnly: false,
      },
      1,
    ),
  )
}

/** Produces the values `0` to `count - 1`, distributed over the partitions. */
async function produceNumbers(topic: Topic, count: number): Promise<void> {
  for (let partition = 0; partition < PARTITION_COUNT; partition += 1) {
    const address = bootstrap().split(',')[partition] ?? ''
    const client = await RawClient.connect(address)
    for (let value = partition; value < count; value += PARTITION_COUNT * 10) {
      const values = Array.from({ length: 10 }, (_, index) => value + index * PARTITION_COUNT)
      const records = values.filter((value) => value < count).map((value) => createRecord(String(value)))
      const send = async () => (await sendProduce(client, topic, { records }, { partition })).errorCode
      expect(await retryOn(['UNKNOWN_TOPIC_OR_PARTITION', 'NOT_LEADER_OR_FOLLOWER'], send)).toBe('NONE')
    }
    client.close()
  }
}

describe('a share group', () => {
  it('delivers each record to exactly one member', async () => {
    const topic = await createReplicatedTopic(uniqueName('shared'))
    const group = uniqueName('shared-group')
    await configureGroup(group, { 'share.auto.offset.reset': 'earliest' })
    await produceNumbers(topic, 300)
    const results = new ShareGroupResults()
    const readers = ['a', 'b', 'c', 'd'].map(
      (memberId) => new ShareReader({ group, topic, memberId }, results, () => runningBrokerAddresses()),
    )
    await waitUntil('all records are acknowledged', () => results.acknowledgedValues.size === 300)
    expect(results.redeliveredAcknowledgedValues).toEqual([])
    expect([...results.deliveryCounts.values()].filter((count) => count !== 1)).toEqual([])
    await Promise.all(readers.map((reader) => reader.stop()))
  })

  it('does not deliver aborted records with read_committed', async () => {
    const topic = await createReplicatedTopic(uniqueName('committed'))
    const group = uniqueName('committed-group')
    await configureGroup(group, {
      'share.auto.offset.reset': 'earliest',
      'share.isolation.level': 'read_committed',
    })
    const client = new KafkaClient({
      bootstrapServers: bootstrap().split(','),
      clientId: 'committing',
      runtime: systemRuntime,
    })
    const producer = client.transactionalProducer({ transactionalId: uniqueName('tx'), lingerMs: 0 })
    for (const [index, outcome] of ['abort', 'commit', 'abort', 'commit'].entries()) {
      await producer.begin()
      const sends = [1, 2, 3].map((value) =>
        producer.send({
          topic: topic.name,
          partition: 0,
          key: null,
          value: Buffer.from(`${outcome} ${index} ${value}`),
        }),
      )
      await Promise.all(sends)
      await (outcome === 'abort' ? producer.abort() : producer.commit())
    }
    await producer.close()
    await client.close()
    const results = new ShareGroupResults()
    const reader = new ShareReader({ group, topic, memberId: 'a' }, results, () => runningBrokerAddresses())
    await waitUntil('the committed records are acknowledged', () => results.acknowledgedValues.size === 6)
    expect([...results.deliveryCounts.keys()].every((value) => value.startsWith('commit'))).toBe(true)
    await reader.stop()
  })

  it('supports the Java console share consumer and kafka-share-groups', REQUIRES_JAVA, async () => {
    const topic = await createReplicatedTopic(uniqueName('java-share'))
    const group = uniqueName('java-share-group')
    await configureGroup(group, { 'share.auto.offset.reset': 'earliest' })
    await produceNumbers(topic, 100)
    const output = await runJava([
      'org.apache.kafka.tools.consumer.ConsoleShareConsumer',
      '--bootstrap-server',
      bootstrap(),
      '--topic',
      topic.name,
      '--group',
      group,
      '--max-messages',
      '100',
      '--timeout-ms',
      '30000',
    ])
    expect(output).toContain('Processed a total of 100 messages')
    const toolArgs = [
      'org.apache.kafka.tools.consumer.group.ShareGroupCommand',
      '--bootstrap-server',
      bootstrap(),
    ]
    const describeOutput = await runJava([...toolArgs, '--describe', '--group', group, '--offsets'])
    const lags = describeOutput
      .split('\n')
      .filter((line) => line.startsWith(group))
      .map((line) => line.split(/\s+/)[4])
    expect(lags).toEqual(['0', '0', '0'])
    expect(await runJava([...toolArgs, '--list'])).toContain(group)
    expect(await runJava([...toolArgs, '--delete', '--group', group])).toContain('was successful')
  })

  it('supports Java share consumers that accept, release and reject records', REQUIRES_JAVA, async () => {
    const topic = await createReplicatedTopic(uniqueName('java-drill'))
    const group = uniqueName('java-drill-group')
    await configureGroup(group, { 'share.auto.offset.reset': 'earliest' })
    await produceNumbers(topic, 600)
    const program = path.join(import.meta.dirname, '../clients/java', 'ShareConsumers.java')
    const output = await runJava([program, bootstrap(), topic.name, group, '600', '3'])
    expect(output).toContain('accepted=588 rejected=12 redelivered=0 errors=0')
  })

  it('delivers every record when a broker is killed, and does not deliver acknowledged records again', async () => {
    const topic = await createReplicatedTopic(uniqueName('killed'))
    const group = uniqueName('killed-group')
    await configureGroup(group, { 'share.auto.offset.reset': 'earliest' })
    await produceNumbers(topic, 900)
    const results = new ShareGroupResults()
    const readers = ['a', 'b', 'c'].map(
      (memberId) => new ShareReader({ group, topic, memberId }, results, () => runningBrokerAddresses()),
    )
    await waitUntil('the first acknowledgements', () => results.acknowledgedValues.size > 100)
    const [firstAddress = '', secondAddress = ''] = bootstrap().split(',')
    runningBrokerAddresses = () => [secondAddress, firstAddress]
    await cluster().supervisor.act(1, 'kill')
    await waitUntil('all records are delivered', () => results.deliveryCounts.size === 900, 60_000)
    // If a ShareAcknowledge response is lost, its records are never added to `acknowledgedValues`. When the broker is
    // killed, each reader can lose one response, and one response covers at most 20 records.
    await waitUntil(
      'nearly all records are acknowledged',
      () => results.acknowledgedValues.size >= 900 - 20 * readers.length,
      60_000,
    )
    expect(results.redeliveredAcknowledgedValues).toEqual([])
    // A failover must cause only retriable errors: clients do not retry UNKNOWN_SERVER_ERROR.
    expect([...results.errors]).not.toContain('UNKNOWN_SERVER_ERROR')
    await Promise.all(readers.map((reader) => reader.stop()))
  })
})
