import { afterEach, describe, expect, it } from 'vitest'
import { describeTransactions } from '../../protocol/generated/describe-transactions.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import type { ClusterFixture } from '../../testing/cluster-fixture.ts'
import {
  addPartitionToTxn,
  endTransaction,
  initProducer,
  type ProducerIdAndEpoch,
  produceBody,
  produceInTxn,
  readCommittedValues,
  sendToCoordinator,
  startTransactionCluster,
  TRANSACTION_COORDINATOR_KEY,
  TRANSACTIONAL_ID,
  type TransactionalBatch,
} from '../../testing/transaction-fixture.ts'

/** The first Produce version in which the broker adds partitions to the transaction automatically. */
const AUTO_ADD_VERSION = 12

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

async function startCluster(...options: Parameters<typeof startTransactionCluster>): Promise<ClusterFixture> {
  cluster = await startTransactionCluster(...options)
  return cluster
}

/** Sends requests over one connection without waiting for responses. Returns the errors in each response. */
async function sendPipelined(
  fixture: ClusterFixture,
  producer: ProducerIdAndEpoch,
  requests: readonly (readonly TransactionalBatch[])[],
): Promise<string[][]> {
  const connection = await fixture.connect()
  const responses = await Promise.all(
    requests.map((batches) =>
      connection.send(produce, produceBody(producer, batches), {
        version: AUTO_ADD_VERSION,
        timeoutMs: 5_000,
      }),
    ),
  ) // `Promise.all` needs no concurrency limit, because each test sends only a few requests
  return responses.map(({ responses: topics }) =>
    topics.flatMap(({ partitionResponses }) =>
      partitionResponses.map(({ errorCode }) => errorNameOf(errorCode)),
    ),
  )
}

describe('verification of transactional Produce requests', () => {
  it('keeps pipelined requests in order while one of them waits for the coordinator', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders', { partitions: 3 })
    const producer = await initProducer(fixture)
    expect(
      await produceInTxn(fixture, producer, { value: 'a', sequence: 0, version: AUTO_ADD_VERSION }),
    ).toBe('NONE')
    const errorNames = await sendPipelined(fixture, producer, [
      [
        { value: 'b', sequence: 1 },
        { value: 'x', sequence: 0, partition: 1 },
      ],
      [{ value: 'c', sequence: 2 }],
      [
        { value: 'd', sequence: 3 },
        { value: 'y', sequence: 0, partition: 2 },
      ],
      [{ value: 'e', sequence: 4 }],
    ])
    expect(new Set(errorNames.flat())).toEqual(new Set(['NONE']))
    expect((await endTransaction(fixture, producer, true, 5)).error).toBe('NONE')
    await fixture.until(async () => (await readCommittedValues(fixture)).length > 0)
    expect(await readCommittedValues(fixture)).toEqual(['a', 'b', 'c', 'd', 'e'])
  })

  it('adds all partitions to the transaction if several brokers add partitions concurrently', async () => {
    const fixture = await startCluster(3)
    const partitions = Array.from({ length: 12 }, (_, partition) => partition)
    await fixture.topic('orders', { assignment: partitions.map((partition) => (partition % 3) + 1) })
    const producer = await initProducer(fixture)
    const errorNames = await Promise.all(
      partitions.map((partition) =>
        produceInTxn(fixture, producer, {
          value: 'v',
          sequence: 0,
          partition,
          version: AUTO_ADD_VERSION,
          broker: (partition % 3) + 1,
        }),
      ),
    ) // `Promise.all` needs no concurrency limit, because the test sends only twelve requests
    expect(errorNames).toEqual(partitions.map(() => 'NONE'))
    const { transactionStates } = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: describeTransactions,
      body: { transactionalIds: [TRANSACTIONAL_ID] },
      version: 0,
    })
    const addedPartitions = transactionStates[0]?.topics[0]?.partitions ?? []
    expect([...addedPartitions].sort((a, b) => a - b)).toEqual(partitions)
  })

  it('requires sequence number 0 for the first batch', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    const version = AUTO_ADD_VERSION
    const produceWithSequence = (sequence: number) =>
      produceInTxn(fixture, producer, { value: `v${sequence}`, sequence, version })
    expect(await produceWithSequence(1)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(await produceWithSequence(0)).toBe('NONE')
    expect(await produceWithSequence(1)).toBe('NONE')
  })

  it('rejects later batches until a batch that failed verification is retried', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    expect(await produceInTxn(fixture, producer, { value: 'a', sequence: 0 })).toBe('TRANSACTION_ABORTABLE')
    expect(await addPartitionToTxn(fixture, producer)).toBe('NONE')
    expect(await produceInTxn(fixture, producer, { value: 'b', sequence: 1 })).toBe(
      'OUT_OF_ORDER_SEQUENCE_NUMBER',
    )
    expect(await produceInTxn(fixture, producer, { value: 'a', sequence: 0 })).toBe('NONE')
    expect(await produceInTxn(fixture, producer, { value: 'b', sequence: 1 })).toBe('NONE')
  })

  it('rejects a batch of a fenced producer with INVALID_PRODUCER_EPOCH', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    await initProducer(fixture)
    const record = { value: 'late', sequence: 0 }
    expect(await produceInTxn(fixture, producer, record)).toBe('INVALID_PRODUCER_EPOCH')
    expect(await produceInTxn(fixture, producer, { ...record, version: AUTO_ADD_VERSION })).toBe(
      'INVALID_PRODUCER_EPOCH',
    )
  })

  it('rejects a transactional batch in a request without a transactional id', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const { producerId, producerEpoch } = await initProducer(fixture)
    const records = [{ timestampMs: 1, key: null, value: Buffer.from('hangs') }]
    const batch = { records, producerId, producerEpoch, baseSequence: 0, isTransactional: true }
    const { errorCode } = await fixture.produce('orders', batch)
    expect(errorNameOf(errorCode)).toBe('TRANSACTIONAL_ID_AUTHORIZATION_FAILED')
  })
})

describe('the broker’s log output', () => {
  it('contains the producer and the reason for each rejected batch', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    await produceInTxn(fixture, producer, { value: 'x', sequence: 7 })
    const rejectionLogs = fixture.logs.filter(({ message }) => message === 'rejected a batch')
    expect(rejectionLogs.map(({ fields }) => fields)).toMatchObject([
      {
        partition: 'orders-0',
        producerId: producer.producerId,
        producerEpoch: 0,
        sequence: 7,
        reason: expect.stringContaining('TRANSACTION_ABORTABLE'),
      },
    ])
  })
})
