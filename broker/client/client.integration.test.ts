/** Tests the client against a real cluster, with TCP sockets and brokers in worker threads. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type RunningCluster } from '../launch/start-cluster.ts'
import { COMPRESSION_NAMES } from '../protocol/compression/codec.ts'
import { splitBatches } from '../protocol/record-batch.ts'
import { tcpNetwork } from '../system/runtime/node-network.ts'
import { systemClock } from '../system/runtime/system-clock.ts'
import { systemRandom } from '../system/runtime/system-random.ts'
import { startTestCluster } from '../testing/start-test-cluster.ts'
import { type Consumer, type ConsumerRecord, KafkaClient } from './library.ts'

/** A recent timestamp, so that retention does not delete the records. */
const BASE_TIMESTAMP_MS = Math.floor(systemClock.nowMs()) - 600_000

let cluster: RunningCluster
let client: KafkaClient

const createClient = () =>
  new KafkaClient({
    bootstrapServers: cluster.bootstrap.split(','),
    clientId: 'integration',
    runtime: { clock: systemClock, network: tcpNetwork, random: systemRandom },
  })

beforeAll(async () => {
  cluster = await startTestCluster({ brokers: 3 })
  client = createClient()
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

async function createTopic(name: string, partitionCount: number): Promise<void> {
  const [result] = await client.admin.createTopics([{ name, partitionCount, replicationFactor: 1 }])
  expect(result?.error).toBeNull()
}

const createValue = (index: number) => Buffer.from(`value-${index}-${'x'.repeat(index % 50)}`)

async function produce(topic: string, count: number): Promise<void> {
  const producer = client.producer()
  await Promise.all(
    Array.from({ length: count }, (_, index) =>
      producer.send({ topic, key: Buffer.from(`key-${index}`), value: createValue(index) }),
    ),
  )
  await producer.close()
}

const MAX_POLLS = 200

async function pollUntil(consumers: readonly Consumer[], isDone: (records: ConsumerRecord[]) => boolean) {
  const records: ConsumerRecord[] = []
  for (let polls = 0; polls < MAX_POLLS && !isDone(records); polls += 1) {
    const batches = await Promise.all(consumers.map((consumer) => consumer.poll({ maxWaitMs: 100 })))
    records.push(...batches.flat())
  }
  return records
}

describe('produce and consume', () => {
  it.each(COMPRESSION_NAMES)(
    'returns all records unchanged and in order with compression type %s',
    async (compression) => {
      const topic = `codec-${compression}`
      await createTopic(topic, 2)
      const producer = client.producer({ compression })
      const sentRecords = await Promise.all(
        Array.from({ length: 1_000 }, (_, index) =>
          producer.send({
            topic,
            partition: index % 2,
            key: index % 3 === 0 ? null : Buffer.from(`k${index}`),
            value: index % 7 === 0 ? null : createValue(index),
            headers: [{ key: 'index', value: Buffer.from(String(index)) }],
            timestampMs: BASE_TIMESTAMP_MS + index,
          }),
        ),
      )
      await producer.close()
      expect(sentRecords.map(({ offset }) => offset)).toEqual(
        sentRecords.map((_, index) => Math.floor(index / 2)),
      )
      const consumer = client.consumer({})
      consumer.assign([0, 1].map((partition) => ({ topic, partition, offset: 'earliest' as const })))
      const records = await pollUntil([consumer], ({ length }) => length >= 1_000)
      await consumer.close()
      expect(records).toHaveLength(1_000)
      for (const record of records) {
        const index = record.offset * 2 + record.partition
        expect(record.value).toEqual(index % 7 === 0 ? null : createValue(index))
        expect(record.key).toEqual(index % 3 === 0 ? null : Buffer.from(`k${index}`))
        expect(record.headers).toEqual([{ key: 'index', value: Buffer.from(String(index)) }])
        expect(record.timestampMs).toBe(BASE_TIMESTAMP_MS + index)
      }
      for (const partition of [0, 1]) {
        const offsets = records.filter((record) => record.partition === partition).map(({ offset }) => offset)
        expect(offsets).toEqual(Array.from({ length: 500 }, (_, index) => index))
      }
    },
  )

  it('auto-creates a topic, and reads only new records when the consumer starts at `latest`', async () => {
    const producer = client.producer()
    await producer.send({ topic: 'on-demand', partition: 0, key: null, value: Buffer.from('before') })
    const consumer = client.consumer({})
    consumer.assign([{ topic: 'on-demand', partition: 0, offset: 'latest' }])
    expect(await consumer.poll({ maxWaitMs: 200 })).toEqual([])
    await producer.send({ topic: 'on-demand', partition: 0, key: null, value: Buffer.from('after') })
    const records = await pollUntil([consumer], ({ length }) => length > 0)
    expect(records.map((record) => String(record.value))).toEqual(['after'])
    await Promise.all([consumer.close(), producer.close()])
  })

  it('returns raw record batches from `fetchBatches`', async () => {
    await createTopic('raw', 1)
    await produce('raw', 10)
    const { topics } = await client.metadata({ topics: ['raw'] })
    const broker = topics.get('raw')?.partitions[0]?.leaderId ?? -1
    const [result] = await client.fetchBatches({
      broker,
      partitions: [{ topic: 'raw', partition: 0, fetchOffset: 0, maxBytes: 1 << 20 }],
      maxWaitMs: 100,
      minBytes: 1,
      maxBytes: 1 << 20,
      isolation: 'readUncommitted',
    })
    expect(result).toMatchObject({ topic: 'raw', partition: 0, error: null, highWatermark: 10 })
    expect(splitBatches(result?.records ?? Buffer.alloc(0), 'strict').at(-1)?.lastOffset).toBe(9)
  })
})

describe('a consumer group', () => {
  it('assigns partitions to two members, reassigns the partitions after a member leaves, and resumes from the committed offsets', async () => {
    await createTopic('shared', 4)
    await produce('shared', 400)
    const otherClient = createClient()
    const options = { groupId: 'pair', autoOffsetReset: 'earliest', heartbeatIntervalMs: 100 } as const
    const firstConsumer = client.consumer(options)
    await firstConsumer.subscribe(['shared'])
    const initialRecords = await pollUntil([firstConsumer], ({ length }) => length >= 400)
    expect(initialRecords).toHaveLength(400)
    expect(firstConsumer.assignment()).toHaveLength(4)
    await firstConsumer.commit()

    const secondConsumer = otherClient.consumer(options)
    await secondConsumer.subscribe(['shared'])
    await pollUntil(
      [firstConsumer, secondConsumer],
      () => firstConsumer.assignment().length === 2 && secondConsumer.assignment().length === 2,
    )
    expect(firstConsumer.assignment().length + secondConsumer.assignment().length).toBe(4)
    const [group] = await client.admin.describeGroups(['pair'])
    expect(group).toMatchObject({ state: 'Stable', protocolName: 'range', error: null })
    expect(group?.members.map(({ assignment }) => assignment[0]?.partitions.length)).toEqual([2, 2])

    await produce('shared', 100)
    const newRecords = await pollUntil([firstConsumer, secondConsumer], ({ length }) => length >= 100)
    expect(newRecords).toHaveLength(100)
    await secondConsumer.commit()
    await secondConsumer.close()
    const redeliveredRecords = await pollUntil([firstConsumer], () => firstConsumer.assignment().length === 4)
    expect(firstConsumer.assignment()).toHaveLength(4)
    // Only the records that the first member has not committed are delivered again.
    const hasReadAll = () =>
      [0, 1, 2, 3].reduce(
        (sum, partition) => sum + Number(firstConsumer.position('shared', partition)),
        0,
      ) === 500
    const records = [...redeliveredRecords, ...(await pollUntil([firstConsumer], hasReadAll))]
    const secondMemberRecordCount = 100 - newRecords.filter(({ partition }) => partition < 2).length
    expect(records.length).toBeLessThanOrEqual(100)
    expect(secondMemberRecordCount).toBeGreaterThan(0)
    await firstConsumer.commit()
    await firstConsumer.close()

    const thirdConsumer = client.consumer(options)
    await thirdConsumer.subscribe(['shared'])
    await pollUntil(
      [thirdConsumer],
      () => thirdConsumer.assignment().length === 4 && thirdConsumer.position('shared', 0) !== null,
    )
    expect(await thirdConsumer.poll({ maxWaitMs: 300 })).toEqual([])
    await thirdConsumer.close()
    await otherClient.close()
  })

  it('does not add a second member when a static member restarts', async () => {
    await createTopic('static', 2)
    const options = { groupId: 'static', groupInstanceId: 'one', autoOffsetReset: 'earliest' } as const
    for (let round = 0; round < 2; round += 1) {
      const consumer = client.consumer(options)
      await consumer.subscribe(['static'])
      await pollUntil([consumer], () => consumer.assignment().length === 2)
      expect(consumer.assignment()).toHaveLength(2)
      await consumer.close()
    }
    const [group] = await client.admin.describeGroups(['static'])
    expect(group?.members.map(({ instanceId }) => instanceId)).toEqual(['one'])
  })
})

describe('broker failures', () => {
  it('the producer and the consumer group recover without losing acknowledged records when brokers are killed and restarted', async () => {
    await createTopic('robust', 3)
    const producer = client.producer({ lingerMs: 1 })
    const consumer = client.consumer({
      groupId: 'robust',
      autoOffsetReset: 'earliest',
      heartbeatIntervalMs: 200,
    })
    await consumer.subscribe(['robust'])
    const acknowledgedOffsets: string[] = []
    const send = async (start: number, end: number) => {
      for (let index = start; index < end; index += 1) {
        const sentRecord = await producer.send({
          topic: 'robust',
          partition: index % 3,
          key: null,
          value: createValue(index),
        })
        acknowledgedOffsets.push(`${sentRecord.partition}/${sentRecord.offset}`)
      }
    }
    await send(0, 30)
    const records = await pollUntil([consumer], ({ length }) => length >= 30)
    const sends = send(30, 90)
    for (const { nodeId } of cluster.supervisor.brokers) {
      await cluster.supervisor.act(nodeId, 'kill')
      await cluster.supervisor.act(nodeId, 'start')
    }
    const consumedOffsets = () => new Set(records.map(({ partition, offset }) => `${partition}/${offset}`))
    for (let polls = 0; polls < MAX_POLLS && consumedOffsets().size < 90; polls += 1) {
      records.push(...(await consumer.poll({ maxWaitMs: 200 })))
    }
    await sends
    expect(new Set(acknowledgedOffsets)).toEqual(consumedOffsets())
    expect(new Set(records.map((record) => String(record.value))).size).toBe(90)
    await Promise.all([consumer.close(), producer.close()])
  })

  it('the client fails with an error that lists every bootstrap server if no server is reachable', async () => {
    const unreachableClient = new KafkaClient({
      bootstrapServers: ['127.0.0.1:1', '127.0.0.1:2'],
      clientId: 'lonely',
      runtime: { clock: systemClock, network: tcpNetwork, random: systemRandom },
    })
    await expect(unreachableClient.metadata()).rejects.toMatchObject({
      errorName: 'BROKER_NOT_AVAILABLE',
      message: expect.stringMatching(/127\.0\.0\.1:1 refused.*127\.0\.0\.1:2 refused/),
    })
    await unreachableClient.close()
  })
})

describe('administration', () => {
  it('describes the cluster and its topics', async () => {
    const description = await client.admin.describeCluster()
    expect(description.clusterId).toBe(cluster.clusterId)
    expect(description.brokers.map(({ brokerId }) => brokerId)).toEqual([1, 2, 3])
    expect(await client.admin.findController()).toBe(101)
    await createTopic('described', 3)
    const { topics } = await client.metadata({ topics: ['described', 'missing'] })
    expect(topics.get('described')?.partitions).toHaveLength(3)
    expect(topics.get('missing')?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('creates topics with configs, rejects existing and invalid names, and can validate a topic without creating it', async () => {
    const topic = (name: string) => ({ name, partitionCount: 1, replicationFactor: 1 })
    const results = await client.admin.createTopics([
      { ...topic('configured'), configs: new Map([['retention.ms', '1234567']]) },
      topic('bad name!'),
      { ...topic('too-many'), replicationFactor: 9 },
    ])
    expect(results.map(({ error }) => error?.errorName ?? null)).toEqual([
      null,
      'INVALID_TOPIC_EXCEPTION',
      'INVALID_REPLICATION_FACTOR',
    ])
    expect(results[0]?.topicId).not.toBeNull()
    const repeatedResults = await client.admin.createTopics([topic('configured')])
    expect(repeatedResults[0]?.error?.errorName).toBe('TOPIC_ALREADY_EXISTS')
    await client.admin.createTopics([topic('only-checked')], { validateOnly: true })
    expect((await client.metadata({ fresh: true })).topics.has('only-checked')).toBe(false)
  })

  it('reads and changes configs', async () => {
    await createTopic('tuned', 1)
    const readConfigs = async () => {
      const [result] = await client.admin.describeConfigs([{ type: 'topic', name: 'tuned' }])
      return new Map(result?.configs.map((config) => [config.name, config]))
    }
    await client.admin.alterConfigs({ type: 'topic', name: 'tuned' }, [
      { name: 'retention.ms', operation: 'set', value: '60000' },
      { name: 'cleanup.policy', operation: 'append', value: 'compact' },
    ])
    const configs = await readConfigs()
    expect(configs.get('retention.ms')).toMatchObject({ value: '60000', sourceId: 1 })
    expect(configs.get('cleanup.policy')?.value).toContain('compact')
    await client.admin.alterConfigs({ type: 'topic', name: 'tuned' }, [
      { name: 'retention.ms', operation: 'delete', value: null },
    ])
    expect((await readConfigs()).get('retention.ms')?.value).toBe('604800000')
    await expect(
      client.admin.alterConfigs({ type: 'topic', name: 'tuned' }, [
        { name: 'retention.ms', operation: 'set', value: 'soon' },
      ]),
    ).rejects.toMatchObject({ errorName: 'INVALID_CONFIG' })
    const resources = await client.admin.describeConfigs([
      { type: 'broker', name: '2' },
      { type: 'topic', name: 'missing' },
    ])
    expect(resources[0]?.configs.length).toBeGreaterThan(20)
    expect(resources[1]?.error?.errorName).toBe('UNKNOWN_TOPIC_OR_PARTITION')
  })

  it('finds offsets by timestamp, deletes records, and reports replica sizes', async () => {
    await createTopic('measured', 1)
    const producer = client.producer()
    for (let index = 0; index < 5; index += 1) {
      await producer.send({
        topic: 'measured',
        partition: 0,
        key: null,
        value: Buffer.alloc(100),
        timestampMs: BASE_TIMESTAMP_MS + index * 1_000,
      })
    }
    await producer.close()
    const queries = [-2, -1, BASE_TIMESTAMP_MS + 2_500, -3].map((timestampMs) => ({
      topic: 'measured',
      partition: 0,
      timestampMs,
    }))
    expect((await client.admin.listOffsets(queries)).map(({ offset }) => offset)).toEqual([0, 5, 3, 4])
    const results = await client.admin.deleteRecords('measured', [{ partition: 0, offset: 2 }])
    expect(results).toEqual([{ partition: 0, lowWatermark: 2, error: null }])
    expect((await client.admin.listOffsets(queries))[0]?.offset).toBe(2)
    const logDirs = await client.admin.describeLogDirs([1, 2, 3])
    const replicas = logDirs.flatMap((result) => result.replicas).filter(({ topic }) => topic === 'measured')
    expect(replicas).toHaveLength(1)
    expect(replicas[0]?.sizeBytes).toBeGreaterThan(500)
  })

  it('adds partitions to a topic, and rejects a lower partition count', async () => {
    await createTopic('grown', 1)
    await client.admin.createPartitions('grown', 3)
    expect((await client.metadata({ topics: ['grown'] })).topics.get('grown')?.partitions).toHaveLength(3)
    await expect(client.admin.createPartitions('grown', 2)).rejects.toMatchObject({
      errorName: 'INVALID_PARTITIONS',
    })
  })

  it('changes, lists and deletes group offsets, and lists and deletes groups', async () => {
    await createTopic('kept', 2)
    const results = await client.admin.alterGroupOffsets('manual', [
      { topic: 'kept', partition: 0, offset: 5, metadata: 'note' },
      { topic: 'kept', partition: 1, offset: 6 },
    ])
    expect(results.map(({ error }) => error)).toEqual([null, null])
    const [offsets] = await client.admin.listGroupOffsets(['manual'])
    expect(offsets?.partitions).toMatchObject([
      { partition: 0, offset: 5, metadata: 'note', error: null },
      { partition: 1, offset: 6, metadata: '', error: null },
    ])
    const { groups, failedBrokers } = await client.admin.listGroups()
    expect(failedBrokers).toEqual([])
    expect(groups.map(({ groupId }) => groupId)).toContain('manual')
    const offsetResults = await client.admin.deleteGroupOffsets('manual', [{ topic: 'kept', partition: 0 }])
    expect(offsetResults).toEqual([{ topic: 'kept', partition: 0, error: null }])
    expect((await client.admin.listGroupOffsets(['manual']))[0]?.partitions).toHaveLength(1)
    const groupResults = await client.admin.deleteGroups(['manual', 'never-was'])
    expect(groupResults.map(({ error }) => error?.errorName ?? null)).toEqual([null, 'GROUP_ID_NOT_FOUND'])
  })

  it('deletes topics', async () => {
    await createTopic('doomed', 1)
    const outcomes = await client.admin.deleteTopics(['doomed', 'never-was'])
    expect(outcomes.map(({ error }) => error?.errorName ?? null)).toEqual([
      null,
      'UNKNOWN_TOPIC_OR_PARTITION',
    ])
    // The controller has committed the deletion, but the broker that serves the Metadata request might apply the
    // deletion a moment later.
    const isListed = async () => (await client.metadata({ fresh: true })).topics.has('doomed')
    await expect.poll(isListed).toBe(false)
  })
})
