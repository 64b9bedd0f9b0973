/** Tests listing and aborting the transactions of a real producer, and the detection of hanging transactions. */

import { Kafka, logLevel } from 'kafkajs'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { KafkaClient } from '#broker/client'
import { type RunningCluster, startCluster } from '#broker/launch'
import { KafkaError } from '#broker/protocol'
import { systemRuntime } from '#broker/system'
import { LOCAL_CONNECTION_ID } from '#contract/values'
import type { ClusterAccess } from '../../engines/cluster/view/cluster-access.ts'
import { ClusterView } from '../../engines/cluster/view/cluster-view.ts'
import { createTransactionsService } from './transactions-service.ts'

const { clock } = systemRuntime
const connectionId = LOCAL_CONNECTION_ID
const context = { signal: new AbortController().signal }

describe('the transactions service with a real cluster', () => {
  let cluster: RunningCluster
  let client: ClusterView
  beforeAll(async () => {
    cluster = await startCluster({ brokers: 1, logLevel: 'error' })
    client = new ClusterView({
      link: null,
      bootstrapServers: [cluster.bootstrap],
      clientId: 'test',
      runtime: systemRuntime,
    })
    await client.admin.createTopics([{ name: 'orders', partitionCount: 2, replicationFactor: 1 }])
  })
  afterAll(async () => {
    await client.close()
    await cluster.stop()
  })

  it('lists an open transaction and its producer, aborts the transaction, and rejects a second abort', async () => {
    const service = createTransactionsService(
      {
        client: () => client,
        peek: () => client,
        address: () => ({ bootstrapServers: [], access: null, schemaRegistry: null }),
        recordActivity: () => {},
        recordAhead: async () => {},
      },
      clock,
    )
    expect(await service.overview({ connectionId }, context)).toEqual({
      transactions: [],
      producers: [],
      hangingCount: 0,

      caveats: [],
    })
    const kafka = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING })
    const producer = kafka.producer({ transactionalId: 'copy-1', maxInFlightRequests: 1, idempotent: true })
    await producer.connect()
    const transaction = await producer.transaction()
    await transaction.send({ topic: 'orders', messages: [{ partition: 1, value: 'one' }] })
    const { transactions, producers } = await service.overview({ connectionId }, context)
    expect(transactions).toMatchObject([
      { transactionalId: 'copy-1', state: 'Ongoing', isOverdue: false, coordinatorId: 1 },
    ])
    expect(transactions[0]?.partitions).toEqual([{ topic: 'orders', partition: 1 }])
    expect(transactions[0]?.startedAtMs).toBeGreaterThan(0)
    const [openProducer] = producers
    expect(openProducer).toMatchObject({
      topic: 'orders',
      partition: 1,
      transactionalId: 'copy-1',
      openSinceOffset: 0,
      isHanging: false,
    })
    const abortInput = {
      connectionId,
      topic: 'orders',
      partition: 1,
      producerId: openProducer?.producerId ?? -1,
    }
    await service.abort(abortInput, context)
    await expect
      .poll(async () => (await service.overview({ connectionId }, context)).producers[0]?.openSinceOffset)
      .toBeNull()
    await expect(service.abort(abortInput, context)).rejects.toMatchObject({ code: 'not-found' })
    await producer.disconnect()
  })
})

describe('a transaction', () => {
  const openProducer = {
    producerId: 7,
    producerEpoch: 1,
    lastSequence: 3,
    lastTimestampMs: 5,
    coordinatorEpoch: 2,
    transactionStartOffset: 40,
  }
  type TransactionListing = Omit<Awaited<ReturnType<KafkaClient['admin']['listTransactions']>>, 'failed'>

  const readOverview = (options: {
    readonly listing: TransactionListing
    /**
     * One entry per DescribeProducers response: the start offset of the producer's open transaction, or -1 if none is
     * open.
     */
    readonly openOffsets: readonly number[]
    readonly hasDeadCoordinator?: boolean
  }) => {
    const openOffsets = [...options.openOffsets]
    const partitions = [{ partition: 0, leaderId: 1 }]
    const topics = [{ name: 'orders', partitions }]
    const deadPartition = { partition: 0, leaderId: -1, replicas: [2], offlineReplicas: [2] }
    if (options.hasDeadCoordinator) topics.push({ name: '__transaction_state', partitions: [deadPartition] })
    const client = {
      findHidden: async () => [],
      metadata: async () => ({
        brokers: [{ brokerId: 1 }],
        topics: new Map(topics.map((topic) => [topic.name, topic])),
      }),
      admin: {
        listTransactions: async () => options.listing,
        describeProducers: async () => [
          {
            topic: 'orders',
            partition: 0,
            error: null,
            producers: [{ ...openProducer, transactionStartOffset: openOffsets.shift() ?? -1 }],
          },
        ],
      },
    }
    // This cast is safe, because the service uses only these methods of the client.
    const access = {
      client: () => client as unknown as ClusterView,
      peek: () => undefined,
      address: () => ({ bootstrapServers: [], access: null, schemaRegistry: null }),
      recordActivity: () => {},
      recordAhead: async () => {},
    } satisfies ClusterAccess
    return createTransactionsService(access, { ...clock, nowMs: () => 1_000_000 }).overview(
      { connectionId },
      context,
    )
  }
  const describedTransaction = (overrides: Partial<TransactionListing['transactions'][number]> = {}) => ({
    transactionalId: 'copy-1',
    state: 'Ongoing',
    coordinatorId: 1,
    producerId: 7,
    producerEpoch: 1,
    timeoutMs: 60_000,
    startedAtMs: 990_000,
    partitions: [{ topic: 'orders', partition: 0 }],
    ...overrides,
  })

  it('is hanging if no coordinator lists it and it remains open', async () => {
    const { producers } = await readOverview({
      listing: { transactions: [], failedBrokers: [] },
      openOffsets: [40, 40],
    })
    expect(producers).toMatchObject([{ isHanging: true, transactionalId: null }])
  })

  it.each([
    ['ended between the two DescribeProducers requests', { transactions: [], failedBrokers: [] }, [40, -1]],
    ['ended and the producer started a new transaction', { transactions: [], failedBrokers: [] }, [40, 52]],
    ['is known to its coordinator', { transactions: [describedTransaction()], failedBrokers: [] }, [40, 40]],
  ])('is not hanging if it %s', async (_what, listing, openOffsets) => {
    expect(await readOverview({ listing, openOffsets })).toMatchObject({
      producers: [{ isHanging: false }],
      hangingCount: 0,
    })
  })

  it.each(['NETWORK_EXCEPTION', 'UNSUPPORTED_VERSION'] as const)(
    'is unknown if a coordinator fails with %s',
    async (name) => {
      const listing = { transactions: [], failedBrokers: [{ brokerId: 2, error: new KafkaError(name) }] }
      expect(await readOverview({ listing, openOffsets: [40, 40] })).toMatchObject({
        producers: [{ isHanging: null }],
        hangingCount: null,
      })
    },
  )

  it('is unknown if its coordinator may be a dead broker, which no request reaches', async () => {
    const { producers, caveats } = await readOverview({
      listing: { transactions: [], failedBrokers: [] },
      openOffsets: [40, 40],
      hasDeadCoordinator: true,
    })
    expect(producers).toMatchObject([{ isHanging: null }])
    expect(caveats).toContainEqual(expect.objectContaining({ code: 'unreadable', brokerIds: [2] }))
  })

  it('is not shown as open after it has ended, although the coordinator still returns its start time', async () => {
    const listing = { transactions: [describedTransaction({ state: 'CompleteCommit' })], failedBrokers: [] }
    expect((await readOverview({ listing, openOffsets: [-1] })).transactions).toMatchObject([
      { startedAtMs: null },
    ])
  })

  it('is overdue if it is still open more than 15 seconds after its timeout', async () => {
    const isOverdueIfStartedAt = async (startedAtMs: number) => {
      const listing = { transactions: [describedTransaction({ startedAtMs })], failedBrokers: [] }
      return (await readOverview({ listing, openOffsets: [40, 40] })).transactions[0]?.isOverdue
    }
    expect(await isOverdueIfStartedAt(990_000)).toBe(false)
    expect(await isOverdueIfStartedAt(1_000_000 - 74_000)).toBe(false)
    expect(await isOverdueIfStartedAt(1_000_000 - 76_000)).toBe(true)
  })
})
