import { describe, expect, it } from 'vitest'
import { initProducerId } from '../../protocol/generated/init-producer-id.ts'
import { metadata } from '../../protocol/generated/metadata.ts'
import { type ProduceRequest, produce } from '../../protocol/generated/produce.ts'
import { errorCode, KafkaError } from '../../protocol/kafka-error.ts'
import { isCrcValid, splitBatches } from '../../protocol/record-batch.ts'
import { decodeRecords } from '../../protocol/record-batch-records.ts'
import type { ErrorName } from '../../protocol/schema/errors.ts'
import type { Int64 } from '../../protocol/values/int64.ts'
import { CLOSE_CONNECTION, FakeBroker, NO_RESPONSE } from '../../testing/fake-broker.ts'
import { partitionForKey } from '../partitioner.ts'
import {
  createTestClient,
  KAFKA_2_1,
  type LeaderIdsByTopic,
  runPendingWork,
  serveMetadata,
  topicIdFromName,
} from '../testing/client-fixture.ts'
import type { ProducerOptions } from './producer-types.ts'

interface ReceivedBatch {
  readonly partition: number
  readonly producerId: Int64
  readonly baseSequence: number
  readonly values: string[]
}

/** Decodes and validates the batches of a request, like a broker. */
function decodeBatches(request: ProduceRequest): ReceivedBatch[] {
  return request.topicData.flatMap(({ partitionData }) =>
    partitionData.map(({ index, records }) => {
      const bytes = records ?? Buffer.alloc(0)
      const [header, ...otherHeaders] = splitBatches(bytes, 'strict')
      if (header === undefined) return expect.fail('a produce request without a batch')
      expect(otherHeaders).toEqual([])
      expect(isCrcValid(bytes, header)).toBe(true)
      return {
        partition: index,
        producerId: header.producerId,
        baseSequence: header.baseSequence,
        values: decodeRecords(bytes, header).map(({ value }) => String(value)),
      }
    }),
  )
}

/**
 * Creates a fake partition leader with an in-memory log. For each batch, `chooseError` returns the error to inject (an
 * error name, `CLOSE_CONNECTION` or `NO_RESPONSE`), or null to append the batch.
 */
function createFakeLeader(
  chooseError: (batch: ReceivedBatch, attempt: number) => ErrorName | symbol | null = () => null,
  options: { leaders?: LeaderIdsByTopic; broker?: FakeBroker } = {},
) {
  const broker = options.broker ?? new FakeBroker({ brokerId: 1 })
  const log = new Map<number, string[]>()
  const receivedBatches: ReceivedBatch[] = []
  let nextProducerId = 100
  serveMetadata([broker], options.leaders ?? { t: [1] })
  broker.on(initProducerId, () => ({ errorCode: 0, producerId: nextProducerId++, producerEpoch: 0 }))
  broker.on(produce, (request, version) => {
    const partitionResponses = []
    for (const batch of decodeBatches(request)) {
      receivedBatches.push(batch)
      const failure = chooseError(batch, receivedBatches.length)
      if (typeof failure === 'symbol') return failure
      const storedValues = log.get(batch.partition) ?? []
      partitionResponses.push({
        index: batch.partition,
        errorCode: failure === null ? 0 : errorCode(failure),
        baseOffset: failure === null ? storedValues.length : -1,
      })
      if (failure === null) log.set(batch.partition, [...storedValues, ...batch.values])
    }
    const topicIdentifier = version >= 13 ? { topicId: topicIdFromName('t') } : { name: 't' }
    return { responses: [{ ...topicIdentifier, partitionResponses }] }
  })
  return { broker, log, receivedBatches }
}

const createProducerFixture = (leader: { broker: FakeBroker }, options: ProducerOptions = {}) => {
  const fixture = createTestClient([leader.broker])
  return { ...fixture, producer: fixture.client.producer(options) }
}

const createRecord = (value: string, partition: number | null = 0) => ({
  topic: 't',
  partition,
  key: null,
  value: Buffer.from(value),
})

const describeOutcome = (outcome: PromiseSettledResult<unknown>) => {
  if (outcome.status === 'fulfilled') return 'sent'
  return outcome.reason instanceof KafkaError ? outcome.reason.errorName : String(outcome.reason)
}

describe('a producer', () => {
  it('sends records of a partition in one batch, and returns the offset of each record', async () => {
    const leader = createFakeLeader()
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const results = await runWithClock(
      Promise.all(['a', 'b', 'c'].map((value) => producer.send(createRecord(value)))),
    )
    expect(results.map(({ offset }) => offset)).toEqual([0, 1, 2])
    expect(leader.receivedBatches).toEqual([
      { partition: 0, producerId: 100, baseSequence: 0, values: ['a', 'b', 'c'] },
    ])
    await client.close()
  })

  it('splits a request of just under 1 MiB, which Event Hubs would refuse', async () => {
    const leader = createFakeLeader(() => null, { leaders: { t: [1, 1] } })
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const value = 'x'.repeat(523_500)
    await runWithClock(Promise.all([0, 1].map((partition) => producer.send(createRecord(value, partition)))))
    expect(leader.broker.requests.filter(({ api }) => api === 'Produce')).toHaveLength(2)
    await client.close()
  })

  it('waits `lingerMs` for more records, but sends immediately on `flush`', async () => {
    const leader = createFakeLeader()
    const { producer, client, clock, runWithClock } = createProducerFixture(leader, { lingerMs: 1_000 })
    await runWithClock(producer.send(createRecord('first')))
    const startMs = clock.monotonicMs()
    const sendPromise = producer.send(createRecord('a'))
    await runPendingWork()
    expect(leader.receivedBatches).toHaveLength(1)
    await producer.flush()
    await sendPromise
    expect(clock.monotonicMs()).toBe(startMs)
    expect(leader.receivedBatches.at(-1)).toMatchObject({ baseSequence: 1, values: ['a'] })
    await client.close()
  })

  it('partitions keyed records like the Java client, and spreads keyless records over the partitions', async () => {
    const leader = createFakeLeader(() => null, { leaders: { t: [1, 1, 1, 1] } })
    const { producer, client, runWithClock } = createProducerFixture(leader, { batchBytes: 200 })
    const keyedResults = await runWithClock(
      Promise.all(
        ['a', 'b', 'c', 'd'].map((key) =>
          producer.send({ ...createRecord('v', null), key: Buffer.from(key) }),
        ),
      ),
    )
    expect(keyedResults.map(({ partition }) => partition)).toEqual(
      ['a', 'b', 'c', 'd'].map((key) => partitionForKey(Buffer.from(key), 4)),
    )
    const keylessResults = await runWithClock(
      Promise.all(Array.from({ length: 40 }, () => producer.send(createRecord('x'.repeat(60), null)))),
    )
    expect(new Set(keylessResults.map(({ partition }) => partition)).size).toBeGreaterThan(2)
    await client.close()
  })

  it('preserves the record order after retries with several batches in flight', async () => {
    let failureCount = 0
    const nextSequenceByProducer = new Map<Int64, number>()
    // This leader checks sequence numbers like a real broker, and rejects the third and eighth batch that it receives.
    const leader = createFakeLeader((batch, attempt) => {
      if (attempt === 3 || attempt === 8) {
        failureCount += 1
        return 'NOT_ENOUGH_REPLICAS'
      }
      const expectedSequence = nextSequenceByProducer.get(batch.producerId) ?? batch.baseSequence
      if (batch.baseSequence !== expectedSequence) return 'OUT_OF_ORDER_SEQUENCE_NUMBER'
      nextSequenceByProducer.set(batch.producerId, expectedSequence + batch.values.length)
      return null
    })
    const { producer, client, runWithClock } = createProducerFixture(leader, { batchBytes: 100 })
    const values = Array.from({ length: 60 }, (_, index) => `value-${index}`)
    const results = await runWithClock(Promise.all(values.map((value) => producer.send(createRecord(value)))))
    expect(failureCount).toBe(2)
    expect(leader.log.get(0)).toEqual(values)
    expect(results.map(({ offset }) => offset)).toEqual(values.map((_, index) => index))
    await client.close()
  })

  it('retries a batch with the same sequence number after a connection error', async () => {
    const leader = createFakeLeader((_batch, attempt) => (attempt === 1 ? CLOSE_CONNECTION : null))
    const { producer, client, runWithClock } = createProducerFixture(leader)
    await runWithClock(producer.send(createRecord('a')))
    expect(leader.receivedBatches.map(({ producerId, baseSequence }) => [producerId, baseSequence])).toEqual([
      [100, 0],
      [100, 0],
    ])
    await client.close()
  })

  it('sends batches to the new leader after an election', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })] as const
    const leaders = { t: [1] }
    const oldLeader = createFakeLeader(
      () => {
        leaders.t = [2]
        return 'NOT_LEADER_OR_FOLLOWER'
      },
      { broker: brokers[0] },
    )
    const newLeader = createFakeLeader(() => null, { broker: brokers[1] })
    serveMetadata(brokers, leaders)
    const { client, runWithClock } = createTestClient(brokers)
    await runWithClock(client.producer().send(createRecord('a')))
    expect([oldLeader.log.size, newLeader.log.get(0)]).toEqual([0, ['a']])
    await client.close()
  })

  it('requests a new producer id after UNKNOWN_PRODUCER_ID, and loses no records', async () => {
    const leader = createFakeLeader((batch) =>
      batch.producerId === 100 && batch.baseSequence > 0 ? 'UNKNOWN_PRODUCER_ID' : null,
    )
    const { producer, client, runWithClock } = createProducerFixture(leader)
    await runWithClock(producer.send(createRecord('a')))
    await runWithClock(producer.send(createRecord('b')))
    expect(leader.log.get(0)).toEqual(['a', 'b'])
    expect(leader.receivedBatches.at(-1)).toMatchObject({ producerId: 101, baseSequence: 0 })
    await client.close()
  })

  it.each<ErrorName | symbol>([CLOSE_CONNECTION, 'NOT_LEADER_OR_FOLLOWER', 'KAFKA_STORAGE_ERROR'])(
    'does not resend a batch under a new producer id if it may have been written before %s',
    async (failure) => {
      const leader = createFakeLeader((_batch, attempt) => {
        if (attempt === 2) return failure
        return attempt === 3 ? 'UNKNOWN_PRODUCER_ID' : null
      })
      const { producer, client, runWithClock } = createProducerFixture(leader)
      await runWithClock(producer.send(createRecord('a')))
      const outcomes = await runWithClock(Promise.allSettled([producer.send(createRecord('b'))]))
      expect(outcomes.map(describeOutcome)).toEqual(['UNKNOWN_PRODUCER_ID'])
      await runWithClock(producer.send(createRecord('c')))
      expect(leader.log.get(0)).toEqual(['a', 'c'])
      await client.close()
    },
  )

  it('fails all records of a rejected batch, and still sends later batches', async () => {
    const leader = createFakeLeader((batch) => (batch.values.includes('bad') ? 'INVALID_RECORD' : null))
    const { producer, client, runWithClock } = createProducerFixture(leader)
    await runWithClock(producer.send(createRecord('a')))
    const outcomes = await runWithClock(
      Promise.allSettled([producer.send(createRecord('bad')), producer.send(createRecord('b'))]),
    )
    expect(outcomes.map(describeOutcome)).toEqual(['INVALID_RECORD', 'INVALID_RECORD'])
    await runWithClock(producer.send(createRecord('c')))
    expect(leader.log.get(0)).toEqual(['a', 'c'])
    await client.close()
  })

  it('splits a batch that is too large for the topic', async () => {
    const leader = createFakeLeader((batch) => (batch.values.length > 3 ? 'MESSAGE_TOO_LARGE' : null))
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const values = Array.from({ length: 11 }, (_, index) => `${index}`)
    await runWithClock(Promise.all(values.map((value) => producer.send(createRecord(value)))))
    expect(leader.log.get(0)).toEqual(values)
    expect(leader.receivedBatches.every(({ producerId }) => producerId === 100)).toBe(true)
    await client.close()
  })

  it('reports the most recent broker error when the delivery timeout of a record expires', async () => {
    const leader = createFakeLeader(() => 'NOT_ENOUGH_REPLICAS')
    const { producer, client, clock, runWithClock } = createProducerFixture(leader, {
      deliveryTimeoutMs: 5_000,
    })
    const startMs = clock.monotonicMs()
    const outcomes = await runWithClock(Promise.allSettled([producer.send(createRecord('a'))]))
    expect(outcomes.map(describeOutcome)).toEqual(['NOT_ENOUGH_REPLICAS'])
    expect(clock.monotonicMs() - startMs).toBeLessThan(7_000)
    await client.close()
  })

  it('blocks `send` while the buffer is full, and rejects after `timeoutMs`', async () => {
    const leader = createFakeLeader(() => NO_RESPONSE)
    const { producer, client, clock } = createProducerFixture(leader, { maxBufferedBytes: 1_000 })
    const firstSend = producer.send(createRecord('a'.repeat(900)))
    firstSend.catch(() => {})
    await runPendingWork()
    const results = Promise.allSettled([producer.send(createRecord('b'.repeat(200)), { timeoutMs: 300 })])
    await runPendingWork()
    clock.advance(300)
    expect((await results).map(describeOutcome)).toEqual(['REQUEST_TIMED_OUT'])
    await expect(producer.send(createRecord('c'.repeat(2_000)))).rejects.toThrow('larger than the buffer')
    await client.close()
    await expect(firstSend).rejects.toThrow('closed')
  })

  it('resumes blocked `send` calls in order when buffer space becomes available', async () => {
    const leader = createFakeLeader()
    const { producer, client, runWithClock } = createProducerFixture(leader, { maxBufferedBytes: 300 })
    const values = Array.from({ length: 50 }, (_, index) => `value-${index}`)
    await runWithClock(Promise.all(values.map((value) => producer.send(createRecord(value)))))
    expect(leader.log.get(0)).toEqual(values)
    await client.close()
  })

  it('rejects with the abort reason when the caller aborts', async () => {
    const leader = createFakeLeader(() => NO_RESPONSE)
    const { producer, client } = createProducerFixture(leader)
    const abortController = new AbortController()
    const sendPromise = producer.send(createRecord('a'), { signal: abortController.signal })
    await runPendingWork()
    abortController.abort(new Error('enough'))
    await expect(sendPromise).rejects.toThrow('enough')
    await client.close()
  })

  it('removes a cancelled record from its batch and sends the other records', async () => {
    const leader = createFakeLeader(() => null, { leaders: { t: [1, -1] } })
    const { producer, client, clock, runWithClock } = createProducerFixture(leader)
    const abortController = new AbortController()
    const writeStates: boolean[] = []
    const options = {
      signal: abortController.signal,
      onWriteStateChange: (mayBeWritten: boolean) => writeStates.push(mayBeWritten),
    }
    const cancelledSend = producer.send(createRecord('cancelled', 1), options)
    const uncancelledSend = producer.send(createRecord('kept', 1))
    const otherCancelledSend = producer.send(createRecord('alone', 1), { signal: abortController.signal })
    await runPendingWork()
    clock.advance(3_000)
    await runPendingWork()
    abortController.abort(new Error('enough'))
    await expect(cancelledSend).rejects.toThrow('enough')
    await expect(otherCancelledSend).rejects.toThrow('enough')
    serveMetadata([leader.broker], { t: [1, 1] })
    await runWithClock(uncancelledSend)
    expect(leader.log.get(1)).toEqual(['kept'])
    expect(writeStates).toEqual([])
    await client.close()
  })

  it('does not retry a record that was cancelled during a failed attempt', async () => {
    const abortController = new AbortController()
    const leader = createFakeLeader((_batch, attempt) => (attempt === 1 ? 'NOT_ENOUGH_REPLICAS' : null))
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const writeStates: boolean[] = []
    const sendPromise = producer.send(createRecord('cancelled'), {
      signal: abortController.signal,
      onWriteStateChange: (mayBeWritten) => {
        writeStates.push(mayBeWritten)
        if (!mayBeWritten) abortController.abort(new Error('enough'))
      },
    })
    expect((await runWithClock(Promise.allSettled([sendPromise]))).map(describeOutcome)).toEqual([
      'Error: enough',
    ])
    expect(writeStates).toEqual([true, false])
    await runWithClock(producer.send(createRecord('next')))
    expect(leader.log.get(0)).toEqual(['next'])
    await client.close()
  })

  it('retries a refused batch without its cancelled record', async () => {
    const abortController = new AbortController()
    const leader = createFakeLeader((_batch, attempt) => (attempt === 1 ? 'NOT_ENOUGH_REPLICAS' : null))
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const cancelledSend = producer.send(createRecord('cancelled'), {
      signal: abortController.signal,
      onWriteStateChange: (mayBeWritten) => mayBeWritten || abortController.abort(new Error('enough')),
    })
    await runWithClock(Promise.allSettled([cancelledSend, producer.send(createRecord('kept'))]))
    expect(leader.log.get(0)).toEqual(['kept'])
    await client.close()
  })

  it('reports that a record may have been written if the broker does not respond', async () => {
    const leader = createFakeLeader(() => NO_RESPONSE)
    const { producer, client } = createProducerFixture(leader, { lingerMs: 0 })
    const writeStates: boolean[] = []
    const sendPromise = producer.send(createRecord('a'), {
      onWriteStateChange: (mayBeWritten) => writeStates.push(mayBeWritten),
    })
    sendPromise.catch(() => {})
    await runPendingWork()
    expect(writeStates).toEqual([true])
    await client.close()
  })

  it('rejects records for an unknown topic or partition', async () => {
    const leader = createFakeLeader()
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const outcomes = await runWithClock(
      Promise.allSettled([
        producer.send({ ...createRecord('a'), topic: 'gone' }),
        producer.send(createRecord('a', 7)),
      ]),
    )
    expect(outcomes.map(describeOutcome)).toEqual([
      'UNKNOWN_TOPIC_OR_PARTITION',
      'UNKNOWN_TOPIC_OR_PARTITION',
    ])
    await client.close()
  })

  it('rejects immediately if the topic’s metadata is not cached and no broker can be reached', async () => {
    const leader = createFakeLeader()
    leader.broker.goDown()
    const { producer, client, runWithClock, clock } = createProducerFixture(leader)
    const startMs = clock.monotonicMs()
    const outcomes = await runWithClock(Promise.allSettled([producer.send(createRecord('a'))]))
    expect(outcomes.map(describeOutcome)).toEqual(['BROKER_NOT_AVAILABLE'])
    expect(clock.monotonicMs()).toBe(startMs)
    await client.close()
  })

  it('looks for the leader again when the broker closes the connection with acks=0', async () => {
    const broker = new FakeBroker({ brokerId: 1 })
    const leader = createFakeLeader(() => CLOSE_CONNECTION, { broker })
    const { producer, client, runWithClock } = createProducerFixture(leader, { acks: 0 })
    for (const requestCount of [1, 2]) {
      await runWithClock(producer.send(createRecord('a')))
      await runPendingWork()
      expect(broker.requestsForApi(metadata)).toHaveLength(requestCount)
    }
    await client.close()
  })

  it('does not wait for a response with acks=0', async () => {
    const leader = createFakeLeader(() => NO_RESPONSE)
    const { producer, client, runWithClock } = createProducerFixture(leader, { acks: 0 })
    expect(await runWithClock(producer.send(createRecord('a')))).toMatchObject({ offset: -1 })
    await runPendingWork()
    expect(leader.receivedBatches).toMatchObject([{ producerId: -1, baseSequence: -1 }])
    expect(() => client.producer({ acks: 1, isIdempotent: true })).toThrow(KafkaError)
    await client.close()
  })

  it.each(['none', 'gzip', 'snappy', 'lz4'] as const)(
    'produces to Kafka 2.1 with compression type %s',
    async (compression) => {
      const broker = new FakeBroker({ brokerId: 1, versionRanges: KAFKA_2_1 })
      const leader = createFakeLeader(() => null, { broker })
      const { producer, client, runWithClock } = createProducerFixture(leader, { compression })
      await runWithClock(producer.send(createRecord('a')))
      expect(broker.requestsForApi(produce)[0]?.version).toBe(7)
      await client.close()
    },
  )

  it('delivers all buffered records on `close`, and rejects records that are sent afterwards', async () => {
    const leader = createFakeLeader()
    const { producer, client, clock, runWithClock } = createProducerFixture(leader, { lingerMs: 60_000 })
    const sendPromise = producer.send(createRecord('a'))
    await runWithClock(producer.close())
    expect(await sendPromise).toMatchObject({ offset: 0 })
    await expect(producer.send(createRecord('b'))).rejects.toThrow('closed')
    await client.close()
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
  })
})

describe('a producer where idempotence is not available', () => {
  const { InitProducerId: _omitted, ...withoutInitProducerId } = KAFKA_2_1

  /** A leader that does not know InitProducerId, or that rejects it because the user lacks IdempotentWrite. */
  function createLeaderWithoutIds(reason: 'no API' | 'no ACL', chooseError?: () => symbol) {
    const versionRanges = reason === 'no API' ? withoutInitProducerId : KAFKA_2_1
    const leader = createFakeLeader(chooseError, { broker: new FakeBroker({ brokerId: 1, versionRanges }) })
    leader.broker.on(initProducerId, () => ({ errorCode: errorCode('CLUSTER_AUTHORIZATION_FAILED') }))
    return leader
  }

  it.each(['no API', 'no ACL'] as const)(
    'sends without a producer id if it gets none: %s',
    async (reason) => {
      const leader = createLeaderWithoutIds(reason)
      const { producer, client, runWithClock } = createProducerFixture(leader)
      await runWithClock(producer.send(createRecord('a')))
      expect(leader.receivedBatches).toMatchObject([{ producerId: -1, values: ['a'] }])
      await client.close()
    },
  )

  it.each(['UNSUPPORTED_FOR_MESSAGE_FORMAT', 'CLUSTER_AUTHORIZATION_FAILED'] as const)(
    'drops the producer id only for the partition that responds with %s, and keeps the order',
    async (errorName) => {
      const leader = createFakeLeader(
        ({ partition, producerId }) => (partition === 0 && producerId !== -1 ? errorName : null),
        { leaders: { t: [1, 1] } },
      )
      const { producer, client, runWithClock } = createProducerFixture(leader, { batchBytes: 1 })
      const records = [createRecord('a'), createRecord('b'), createRecord('c'), createRecord('d', 1)]
      await runWithClock(Promise.all(records.map((record) => producer.send(record))))
      expect(leader.log.get(0)).toEqual(['a', 'b', 'c'])
      expect(leader.receivedBatches.filter(({ partition }) => partition === 1)).toMatchObject([
        { producerId: 100 },
      ])
      await client.close()
    },
  )

  it('does not resend a batch that the broker may have appended', async () => {
    const leader = createLeaderWithoutIds('no ACL', () => CLOSE_CONNECTION)
    const { producer, client, runWithClock } = createProducerFixture(leader)
    const writeStates: boolean[] = []
    const sending = producer.send(createRecord('a'), {
      onWriteStateChange: (state) => writeStates.push(state),
    })
    await expect(runWithClock(sending)).rejects.toMatchObject({ errorName: 'NETWORK_EXCEPTION' })
    expect(leader.receivedBatches).toHaveLength(1)
    expect(writeStates).toEqual([true])
    await client.close()
  })

  it('fails if the caller requires idempotence', async () => {
    const leader = createLeaderWithoutIds('no ACL')
    const { producer, client, runWithClock } = createProducerFixture(leader, { isIdempotent: true })
    await expect(runWithClock(producer.send(createRecord('a')))).rejects.toThrow('IdempotentWrite')
    await client.close()
  })
})
