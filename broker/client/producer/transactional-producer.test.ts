/** Tests the transactional producer against a complete cluster that runs in the test's own thread. */

import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { SeededRandom } from '../../base/random.ts'
import { KafkaError } from '../../protocol/kafka-error.ts'
import { systemClock } from '../../system/runtime/system-clock.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { ClientCore } from '../client-core.ts'
import { SHARED_CONNECTION } from '../connection-pool.ts'
import { UnreachableError } from '../failures.ts'
import { type ConsumerRecord, KafkaClient } from '../library.ts'
import { MAX_UNREACHABLE_ATTEMPTS } from '../retry.ts'
import { KafkaTransactionalProducer } from './transactional-producer.ts'

let cluster: ClusterFixture
let client: KafkaClient
let topicCount = 0

beforeAll(async () => {
  cluster = await ClusterFixture.start({ brokers: 2 })
  client = new KafkaClient({
    bootstrapServers: [`127.0.0.1:${cluster.portOf(1)}`],
    clientId: 'transactional-producer-test',
    runtime: { clock: systemClock, network: cluster.network, random: new SeededRandom(7) },
  })
})

afterAll(async () => {
  await client.close()
  await cluster.stop()
})

async function createTopic(partitionCount = 2): Promise<string> {
  topicCount += 1
  const name = `transactions-${topicCount}`
  await cluster.topic(name, { partitions: partitionCount })
  return name
}

const createRecord = (topic: string, value: string, partition = 0) => ({
  topic,
  partition,
  key: null,
  value: Buffer.from(value),
})

const createProducer = (transactionalId: string, producerClient = client) =>
  producerClient.transactionalProducer({ transactionalId, lingerMs: 0 })

/**
 * Returns the committed values of a topic. First appends an `end` record to each partition, so that the consumer knows
 * when to stop reading. A commit resolves before its markers are written, and the `end` records are readable only after
 * them. The `end` records of an earlier call do not count.
 */
async function readCommittedValues(topic: string, partitionCount = 2): Promise<string[]> {
  const producer = client.producer()
  const endOffsets: number[] = []
  for (let partition = 0; partition < partitionCount; partition += 1)
    endOffsets.push((await producer.send(createRecord(topic, 'end', partition))).offset)
  await producer.close()
  const consumer = client.consumer({ isolation: 'readCommitted' })
  consumer.assign(
    Array.from({ length: partitionCount }, (_, partition) => ({
      topic,
      partition,
      offset: 'earliest' as const,
    })),
  )
  const records: ConsumerRecord[] = []
  while (records.filter(({ partition, offset }) => offset === endOffsets[partition]).length < partitionCount)
    records.push(...(await consumer.poll({ maxWaitMs: 1_000 })))
  await consumer.close()
  return records.map(({ value }) => String(value)).filter((value) => value !== 'end')
}

const getErrorName = (task: Promise<unknown>) =>
  task.then(
    () => 'none',
    (error: unknown) => (error instanceof KafkaError ? error.errorName : String(error)),
  )

describe('a transactional producer', () => {
  it('`init` aborts the open transaction of an earlier producer that has the same transactional id', async () => {
    const topic = await createTopic()
    const oldProducer = createProducer(`${topic}-id`)
    await oldProducer.begin()
    await oldProducer.send(createRecord(topic, 'left'))
    const group = { groupId: `${topic}-group`, member: null }
    await oldProducer.sendOffsets([{ topic, partition: 0, offset: 7 }], group)
    const newProducer = createProducer(`${topic}-id`)
    await newProducer.init()
    await newProducer.init()
    expect(await readCommittedValues(topic)).toEqual([])
    expect(await getErrorName(oldProducer.commit())).toBe('PRODUCER_FENCED')
    await newProducer.begin()
    await newProducer.send(createRecord(topic, 'kept'))
    expect(await getErrorName(newProducer.init())).toBe('none')
    await newProducer.commit()
    expect(await readCommittedValues(topic)).toEqual(['kept'])
    await oldProducer.close()
    await newProducer.close()
  })

  it('makes committed records visible and hides aborted records', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    for (const [index, isCommit] of [true, false, true, false, true].entries()) {
      await producer.begin()
      await Promise.all([0, 1].map((partition) => producer.send(createRecord(topic, `${index}`, partition))))
      await (isCommit ? producer.commit() : producer.abort())
    }
    await producer.close()
    const values = await readCommittedValues(topic)
    expect(values.toSorted()).toEqual(['0', '0', '2', '2', '4', '4'])
  })

  it('starts a new epoch when it changes from transaction version 1 to 2', async () => {
    const topic = await createTopic()
    const core = new ClientCore({
      bootstrapServers: [`127.0.0.1:${cluster.portOf(1)}`],
      clientId: 'upgrade',
      runtime: { clock: systemClock, network: cluster.network, random: new SeededRandom(7) },
    })
    const producer = new KafkaTransactionalProducer(core, { transactionalId: topic }, () => {})
    await core.metadata({ topics: [topic] }, core.scope({}))
    const epochs: (number | undefined)[] = []
    for (const level of [1, 2]) {
      for (const broker of [1, 2]) {
        const { versions } = await core.open(broker, SHARED_CONNECTION, core.scope({}))
        vi.spyOn(versions.features, 'get').mockReturnValue(level)
      }
      await producer.begin()
      await producer.send(createRecord(topic, `${level}`))
      const [partition] = await client.admin.describeProducers([{ topic, partition: 0 }])
      epochs.push(partition?.producers[0]?.producerEpoch)
      await producer.commit()
    }
    await producer.close()
    core.close()
    expect(epochs).toEqual([0, 1])
  })

  it('waits for a coordinator that refuses connections while it restarts', async () => {
    const topic = await createTopic()
    const producer = createProducer('restarted')
    await producer.begin()
    await producer.send(createRecord(topic, 'kept'))
    const request: ClientCore['request'] = Reflect.get(ClientCore.prototype, 'request')
    let attemptCount = 0
    const spy = vi.spyOn(ClientCore.prototype, 'request').mockImplementation(function (
      this: ClientCore,
      ...args
    ) {
      const isRefused = args[0].name === 'EndTxn' && attemptCount++ < MAX_UNREACHABLE_ATTEMPTS
      return isRefused ? Promise.reject(new UnreachableError('refused')) : request.apply(this, args)
    })
    onTestFinished(() => spy.mockRestore())
    await producer.commit()
    expect(attemptCount).toBeGreaterThan(MAX_UNREACHABLE_ATTEMPTS)
    expect(await readCommittedValues(topic)).toEqual(['kept'])
    await producer.close()
  })

  it('commits and aborts a transaction without records', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    await producer.begin()
    await producer.commit()
    await producer.begin()
    await producer.abort()
    await producer.begin()
    await producer.send(createRecord(topic, 'a'))
    await producer.commit()
    await producer.close()
    expect(await readCommittedValues(topic)).toEqual(['a'])
  })

  it('commits the offsets of a group atomically with the transaction', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    const fetchCommittedOffset = async () => {
      const [group] = await client.admin.listGroupOffsets([topic])
      return group?.partitions.find(({ partition }) => partition === 0)?.offset ?? null
    }
    const sendOffset = (offset: number) =>
      producer.sendOffsets([{ topic, partition: 0, offset }], { groupId: topic, member: null })
    await producer.begin()
    await producer.send(createRecord(topic, 'a', 1))
    await sendOffset(3)
    await producer.commit()
    await producer.begin()
    await sendOffset(9)
    await producer.abort()
    await producer.begin() // Waits until the previous transaction is aborted in all partitions.
    await producer.send(createRecord(topic, 'b', 1))
    await producer.commit()
    expect(await fetchCommittedOffset()).toBe(3)
    await producer.close()
  })

  it('is fenced permanently by another producer with the same transactional id', async () => {
    const topic = await createTopic()
    const [oldProducer, newProducer] = [createProducer(`${topic}-id`), createProducer(`${topic}-id`)]
    await oldProducer.begin()
    await oldProducer.send(createRecord(topic, 'of the first'))
    await newProducer.begin()
    await newProducer.send(createRecord(topic, 'of the second'))
    await newProducer.commit()
    expect(await getErrorName(oldProducer.commit())).toBe('PRODUCER_FENCED')
    expect(await getErrorName(oldProducer.begin())).toBe('PRODUCER_FENCED')
    await Promise.all([oldProducer.close(), newProducer.close()])
    expect(await readCommittedValues(topic)).toEqual(['of the second'])
  })

  it('rejects `commit` after a record has failed, and starts a new transaction after an abort', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    await producer.begin()
    await producer.send(createRecord(topic, 'good'))
    const largeRecord = { ...createRecord(topic, ''), value: Buffer.alloc(2_000_000) }
    expect(await getErrorName(producer.send(largeRecord))).toBe('MESSAGE_TOO_LARGE')
    expect(await getErrorName(producer.send(createRecord(topic, 'late')))).not.toBe('none')
    expect(await getErrorName(producer.commit())).not.toBe('none')
    await producer.abort()
    await producer.begin()
    await producer.send(createRecord(topic, 'after'))
    await producer.commit()
    await producer.close()
    expect(await readCommittedValues(topic)).toEqual(['after'])
  })

  it('fails the whole transaction when the caller cancels a record', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    await producer.begin()
    const abortController = new AbortController()
    const sendPromise = producer.send(createRecord(topic, 'cancelled'), { signal: abortController.signal })
    abortController.abort(new KafkaError('REQUEST_TIMED_OUT', 'enough'))
    expect(await getErrorName(sendPromise)).toBe('REQUEST_TIMED_OUT')
    expect(await getErrorName(producer.commit())).toBe('TRANSACTION_ABORTABLE')
    await producer.abort()
    await producer.close()
    expect(await readCommittedValues(topic)).toEqual([])
  })

  it('aborts an open transaction when it is closed', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    await producer.begin()
    await producer.send(createRecord(topic, 'never committed'))
    await producer.close()
    expect(await readCommittedValues(topic)).toEqual([])
  })

  it('rejects calls that are not allowed in the current state', async () => {
    const topic = await createTopic()
    const producer = createProducer(`${topic}-id`)
    expect(await getErrorName(producer.send(createRecord(topic, 'x')))).toBe('INVALID_TXN_STATE')
    expect(await getErrorName(producer.commit())).toBe('INVALID_TXN_STATE')
    expect(await getErrorName(producer.abort())).toBe('INVALID_TXN_STATE')
    await producer.begin()
    expect(await getErrorName(producer.begin())).toBe('INVALID_TXN_STATE')
    await producer.close()
    expect(() => createProducer('')).toThrow(KafkaError)
  })
})
