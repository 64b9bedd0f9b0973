import { describe, expect, it } from 'vitest'
import type { Int64 } from '../../base/int64.ts'
import { CLOSE_CONNECTION, FakeBroker, NO_RESPONSE } from '../../testing/fake-broker.ts'
import { initProducerId } from '../../wire/generated/init-producer-id.ts'
import { type ProduceRequest, produce } from '../../wire/generated/produce.ts'
import { errorCode, KafkaError } from '../../wire/kafka-error.ts'
import { isCrcValid, splitBatches } from '../../wire/record-batch.ts'
import { decodeRecords } from '../../wire/record-batch-records.ts'
import type { ErrorName } from '../../wire/schema/errors.ts'
import { partitionOfKey } from '../partitioner.ts'
import {
  clientOn,
  KAFKA_2_1,
  type Leaders,
  runPendingWork,
  serveMetadata,
  topicIdOf,
} from '../testing/client-fixture.ts'
import type { ProducerOptions } from './producer-types.ts'

interface SeenBatch {
  readonly partition: number
  readonly producerId: Int64
  readonly baseSequence: number
  readonly values: string[]
}

/** Decodes and validates the batches of a request, like a broker. */
function batchesOf(request: ProduceRequest): SeenBatch[] {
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

/** A leader that appends batches to memory. `errorFor` returns the errors of batches. */
function leader(
  errorFor: (batch: SeenBatch, attempt: number) => ErrorName | symbol | null = () => null,
  options: { leaders?: Leaders; broker?: FakeBroker } = {},
) {
  const broker = options.broker ?? new FakeBroker({ brokerId: 1 })
  const log = new Map<number, string[]>()
  const receivedBatches: SeenBatch[] = []
  let producers = 100
  serveMetadata([broker], options.leaders ?? { t: [1] })
  broker.on(initProducerId, () => ({ errorCode: 0, producerId: producers++, producerEpoch: 0 }))
  broker.on(produce, (request, version) => {
    const rows = []
    for (const batch of batchesOf(request)) {
      receivedBatches.push(batch)
      const failure = errorFor(batch, receivedBatches.length)
      if (typeof failure === 'symbol') return failure
      const records = log.get(batch.partition) ?? []
      rows.push({
        index: batch.partition,
        errorCode: failure === null ? 0 : errorCode(failure),
        baseOffset: failure === null ? records.length : -1,
      })
      if (failure === null) log.set(batch.partition, [...records, ...batch.values])
    }
    const name = version >= 13 ? { topicId: topicIdOf('t') } : { name: 't' }
    return { responses: [{ ...name, partitionResponses: rows }] }
  })
  return { broker, log, seen: receivedBatches }
}

const producerOn = (fake: { broker: FakeBroker }, options: ProducerOptions = {}) => {
  const fixture = clientOn([fake.broker])
  return { ...fixture, producer: fixture.client.producer(options) }
}

const record = (value: string, partition: number | null = 0) => ({
  topic: 't',
  partition,
  key: null,
  value: Buffer.from(value),
})

const nameOf = (outcome: PromiseSettledResult<unknown>) => {
  if (outcome.status === 'fulfilled') return 'sent'
  return outcome.reason instanceof KafkaError ? outcome.reason.errorName : String(outcome.reason)
}

describe('a producer', () => {
  it('sends records of a partition in one batch, and returns the offset of each record', async () => {
    const fake = leader()
    const { producer, client, runWithClock } = producerOn(fake)
    const results = await runWithClock(
      Promise.all(['a', 'b', 'c'].map((value) => producer.send(record(value)))),
    )
    expect(results.map(({ offset }) => offset)).toEqual([0, 1, 2])
    expect(fake.seen).toEqual([{ partition: 0, producerId: 100, baseSequence: 0, values: ['a', 'b', 'c'] }])
    await client.close()
  })

  it('waits for more records during the linger time, and sends immediately on flush', async () => {
    const fake = leader()
    const { producer, client, clock, runWithClock } = producerOn(fake, { lingerMs: 1_000 })
    await runWithClock(producer.send(record('first')))
    const startMs = clock.monotonicMs()
    const result = producer.send(record('a'))
    await runPendingWork()
    expect(fake.seen).toHaveLength(1)
    await producer.flush()
    await result
    expect(clock.monotonicMs()).toBe(startMs)
    expect(fake.seen.at(-1)).toMatchObject({ baseSequence: 1, values: ['a'] })
    await client.close()
  })

  it('selects the partition of a key like the Java client, and distributes records without a key', async () => {
    const fake = leader(() => null, { leaders: { t: [1, 1, 1, 1] } })
    const { producer, client, runWithClock } = producerOn(fake, { batchBytes: 200 })
    const keyed = await runWithClock(
      Promise.all(
        ['a', 'b', 'c', 'd'].map((key) => producer.send({ ...record('v', null), key: Buffer.from(key) })),
      ),
    )
    expect(keyed.map(({ partition }) => partition)).toEqual(
      ['a', 'b', 'c', 'd'].map((key) => partitionOfKey(Buffer.from(key), 4)),
    )
    const partitionsWithoutKey = await runWithClock(
      Promise.all(Array.from({ length: 40 }, () => producer.send(record('x'.repeat(60), null)))),
    )
    expect(new Set(partitionsWithoutKey.map(({ partition }) => partition)).size).toBeGreaterThan(2)
    await client.close()
  })

  it('keeps the order after retries with several batches in flight', async () => {
    let failures = 0
    const expected = new Map<Int64, number>()
    // A leader that checks sequence numbers like a broker, and fails the third batch twice.
    const fake = leader((batch, attempt) => {
      if (attempt === 3 || attempt === 8) {
        failures += 1
        return 'NOT_ENOUGH_REPLICAS'
      }
      const next = expected.get(batch.producerId) ?? batch.baseSequence
      if (batch.baseSequence !== next) return 'OUT_OF_ORDER_SEQUENCE_NUMBER'
      expected.set(batch.producerId, next + batch.values.length)
      return null
    })
    const { producer, client, runWithClock } = producerOn(fake, { batchBytes: 100 })
    const values = Array.from({ length: 60 }, (_, index) => `value-${index}`)
    const results = await runWithClock(Promise.all(values.map((value) => producer.send(record(value)))))
    expect(failures).toBe(2)
    expect(fake.log.get(0)).toEqual(values)
    expect(results.map(({ offset }) => offset)).toEqual(values.map((_, index) => index))
    await client.close()
  })

  it('retries a batch with the same sequence number after a connection error', async () => {
    const fake = leader((_batch, attempt) => (attempt === 1 ? CLOSE_CONNECTION : null))
    const { producer, client, runWithClock } = producerOn(fake)
    await runWithClock(producer.send(record('a')))
    expect(fake.seen.map(({ producerId, baseSequence }) => [producerId, baseSequence])).toEqual([
      [100, 0],
      [100, 0],
    ])
    await client.close()
  })

  it('sends batches to the new leader after an election', async () => {
    const brokers = [new FakeBroker({ brokerId: 1 }), new FakeBroker({ brokerId: 2 })] as const
    const leaders = { t: [1] }
    const oldLeader = leader(
      () => {
        leaders.t = [2]
        return 'NOT_LEADER_OR_FOLLOWER'
      },
      { broker: brokers[0] },
    )
    const next = leader(() => null, { broker: brokers[1] })
    serveMetadata(brokers, leaders)
    const { client, runWithClock } = clientOn(brokers)
    await runWithClock(client.producer().send(record('a')))
    expect([oldLeader.log.size, next.log.get(0)]).toEqual([0, ['a']])
    await client.close()
  })

  it('requests a new producer id if the broker does not know the current producer id, and loses no records', async () => {
    const fake = leader((batch) =>
      batch.producerId === 100 && batch.baseSequence > 0 ? 'UNKNOWN_PRODUCER_ID' : null,
    )
    const { producer, client, runWithClock } = producerOn(fake)
    await runWithClock(producer.send(record('a')))
    await runWithClock(producer.send(record('b')))
    expect(fake.log.get(0)).toEqual(['a', 'b'])
    expect(fake.seen.at(-1)).toMatchObject({ producerId: 101, baseSequence: 0 })
    await client.close()
  })

  it('does not resend a batch with an unknown outcome under a new producer id', async () => {
    const fake = leader((_batch, attempt) => {
      if (attempt === 2) return CLOSE_CONNECTION
      return attempt === 3 ? 'UNKNOWN_PRODUCER_ID' : null
    })
    const { producer, client, runWithClock } = producerOn(fake)
    await runWithClock(producer.send(record('a')))
    const outcomes = await runWithClock(Promise.allSettled([producer.send(record('b'))]))
    expect(outcomes.map(nameOf)).toEqual(['UNKNOWN_PRODUCER_ID'])
    await runWithClock(producer.send(record('c')))
    expect(fake.log.get(0)).toEqual(['a', 'c'])
    await client.close()
  })

  it('fails the records of a rejected batch and sends the next batches', async () => {
    const fake = leader((batch) => (batch.values.includes('bad') ? 'INVALID_RECORD' : null))
    const { producer, client, runWithClock } = producerOn(fake)
    await runWithClock(producer.send(record('a')))
    const outcomes = await runWithClock(
      Promise.allSettled([producer.send(record('bad')), producer.send(record('b'))]),
    )
    expect(outcomes.map(nameOf)).toEqual(['INVALID_RECORD', 'INVALID_RECORD'])
    await runWithClock(producer.send(record('c')))
    expect(fake.log.get(0)).toEqual(['a', 'c'])
    await client.close()
  })

  it('splits a batch that is too large for the topic', async () => {
    const fake = leader((batch) => (batch.values.length > 3 ? 'MESSAGE_TOO_LARGE' : null))
    const { producer, client, runWithClock } = producerOn(fake)
    const values = Array.from({ length: 11 }, (_, index) => `${index}`)
    await runWithClock(Promise.all(values.map((value) => producer.send(record(value)))))
    expect(fake.log.get(0)).toEqual(values)
    expect(fake.seen.every(({ producerId }) => producerId === 100)).toBe(true)
    await client.close()
  })

  it('rejects records after the delivery timeout with the last error', async () => {
    const fake = leader(() => 'NOT_ENOUGH_REPLICAS')
    const { producer, client, clock, runWithClock } = producerOn(fake, { deliveryTimeoutMs: 5_000 })
    const startMs = clock.monotonicMs()
    const outcomes = await runWithClock(Promise.allSettled([producer.send(record('a'))]))
    expect(outcomes.map(nameOf)).toEqual(['NOT_ENOUGH_REPLICAS'])
    expect(clock.monotonicMs() - startMs).toBeLessThan(7_000)
    await client.close()
  })

  it('waits while the buffer is full, and rejects after the time limit', async () => {
    const fake = leader(() => NO_RESPONSE)
    const { producer, client, clock } = producerOn(fake, { maxBufferedBytes: 1_000 })
    const first = producer.send(record('a'.repeat(900)))
    first.catch(() => {})
    await runPendingWork()
    const results = Promise.allSettled([producer.send(record('b'.repeat(200)), { timeoutMs: 300 })])
    await runPendingWork()
    clock.advance(300)
    expect((await results).map(nameOf)).toEqual(['REQUEST_TIMED_OUT'])
    await expect(producer.send(record('c'.repeat(2_000)))).rejects.toThrow('larger than the buffer')
    await client.close()
    await expect(first).rejects.toThrow('closed')
  })

  it('accepts waiting records in order when buffer space is available', async () => {
    const fake = leader()
    const { producer, client, runWithClock } = producerOn(fake, { maxBufferedBytes: 300 })
    const values = Array.from({ length: 50 }, (_, index) => `value-${index}`)
    await runWithClock(Promise.all(values.map((value) => producer.send(record(value)))))
    expect(fake.log.get(0)).toEqual(values)
    await client.close()
  })

  it("rejects with the signal's reason when the caller aborts", async () => {
    const fake = leader(() => NO_RESPONSE)
    const { producer, client } = producerOn(fake)
    const abort = new AbortController()
    const result = producer.send(record('a'), { signal: abort.signal })
    await runPendingWork()
    abort.abort(new Error('enough'))
    await expect(result).rejects.toThrow('enough')
    await client.close()
  })

  it('removes a cancelled record from its batch and sends the other records', async () => {
    const fake = leader(() => null, { leaders: { t: [1, -1] } })
    const { producer, client, clock, runWithClock } = producerOn(fake)
    const abort = new AbortController()
    const states: boolean[] = []
    const options = {
      signal: abort.signal,
      onWriteStateChange: (mayBeWritten: boolean) => states.push(mayBeWritten),
    }
    const cancelled = producer.send(record('cancelled', 1), options)
    const other = producer.send(record('kept', 1))
    const otherCancelled = producer.send(record('alone', 1), { signal: abort.signal })
    await runPendingWork()
    clock.advance(3_000)
    await runPendingWork()
    abort.abort(new Error('enough'))
    await expect(cancelled).rejects.toThrow('enough')
    await expect(otherCancelled).rejects.toThrow('enough')
    serveMetadata([fake.broker], { t: [1, 1] })
    await runWithClock(other)
    expect(fake.log.get(1)).toEqual(['kept'])
    expect(states).toEqual([])
    await client.close()
  })

  it('does not retry a record that was cancelled during a failed attempt', async () => {
    const abort = new AbortController()
    const fake = leader((_batch, attempt) => (attempt === 1 ? 'NOT_ENOUGH_REPLICAS' : null))
    const { producer, client, runWithClock } = producerOn(fake)
    const states: boolean[] = []
    const result = producer.send(record('cancelled'), {
      signal: abort.signal,
      onWriteStateChange: (mayBeWritten) => {
        states.push(mayBeWritten)
        if (!mayBeWritten) abort.abort(new Error('enough'))
      },
    })
    expect((await runWithClock(Promise.allSettled([result]))).map(nameOf)).toEqual(['Error: enough'])
    expect(states).toEqual([true, false])
    await runWithClock(producer.send(record('next')))
    expect(fake.log.get(0)).toEqual(['next'])
    await client.close()
  })

  it('reports that a record may have been written if the broker does not respond', async () => {
    const fake = leader(() => NO_RESPONSE)
    const { producer, client } = producerOn(fake, { lingerMs: 0 })
    const states: boolean[] = []
    const result = producer.send(record('a'), {
      onWriteStateChange: (mayBeWritten) => states.push(mayBeWritten),
    })
    result.catch(() => {})
    await runPendingWork()
    expect(states).toEqual([true])
    await client.close()
  })

  it('rejects records for an unknown topic or partition', async () => {
    const fake = leader()
    const { producer, client, runWithClock } = producerOn(fake)
    const outcomes = await runWithClock(
      Promise.allSettled([producer.send({ ...record('a'), topic: 'gone' }), producer.send(record('a', 7))]),
    )
    expect(outcomes.map(nameOf)).toEqual(['UNKNOWN_TOPIC_OR_PARTITION', 'UNKNOWN_TOPIC_OR_PARTITION'])
    await client.close()
  })

  it('rejects immediately if no broker can be reached for an unknown topic', async () => {
    const fake = leader()
    fake.broker.goDown()
    const { producer, client, runWithClock, clock } = producerOn(fake)
    const startMs = clock.monotonicMs()
    const outcomes = await runWithClock(Promise.allSettled([producer.send(record('a'))]))
    expect(outcomes.map(nameOf)).toEqual(['BROKER_NOT_AVAILABLE'])
    expect(clock.monotonicMs()).toBe(startMs)
    await client.close()
  })

  it('does not wait for a response with acks 0', async () => {
    const fake = leader(() => NO_RESPONSE)
    const { producer, client, runWithClock } = producerOn(fake, { acks: 0 })
    expect(await runWithClock(producer.send(record('a')))).toMatchObject({ offset: -1 })
    await runPendingWork()
    expect(fake.seen).toMatchObject([{ producerId: -1, baseSequence: -1 }])
    expect(() => client.producer({ acks: 1, isIdempotent: true })).toThrow(KafkaError)
    await client.close()
  })

  it.each(['none', 'gzip', 'snappy', 'lz4'] as const)('supports Kafka 2.1 with %s', async (compression) => {
    const broker = new FakeBroker({ brokerId: 1, ranges: KAFKA_2_1 })
    const fake = leader(() => null, { broker })
    const { producer, client, runWithClock } = producerOn(fake, { compression })
    await runWithClock(producer.send(record('a')))
    expect(broker.requestsOf(produce)[0]?.version).toBe(7)
    await client.close()
  })

  it('delivers all records before it closes and rejects later records', async () => {
    const fake = leader()
    const { producer, client, clock, runWithClock } = producerOn(fake, { lingerMs: 60_000 })
    const result = producer.send(record('a'))
    await runWithClock(producer.close())
    expect(await result).toMatchObject({ offset: 0 })
    await expect(producer.send(record('b'))).rejects.toThrow('closed')
    await client.close()
    await runPendingWork()
    expect(clock.pendingCount).toBe(0)
  })
})
