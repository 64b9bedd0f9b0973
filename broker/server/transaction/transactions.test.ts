import { afterEach, describe, expect, it } from 'vitest'
import { addOffsetsToTxn } from '../../protocol/generated/add-offsets-to-txn.ts'
import { describeProducers } from '../../protocol/generated/describe-producers.ts'
import { describeTransactions } from '../../protocol/generated/describe-transactions.ts'
import { endTxn } from '../../protocol/generated/end-txn.ts'
import { findCoordinator } from '../../protocol/generated/find-coordinator.ts'
import { listTransactions } from '../../protocol/generated/list-transactions.ts'
import { offsetFetch } from '../../protocol/generated/offset-fetch.ts'
import { txnOffsetCommit } from '../../protocol/generated/txn-offset-commit.ts'
import { writeTxnMarkers } from '../../protocol/generated/write-txn-markers.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import type { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { COORDINATOR_NOT_READY, retryOn } from '../../testing/retry-on.ts'
import {
  addPartitionToTxn,
  endTransaction,
  FAST_FAILOVER_CONFIGS,
  initProducer,
  type ProducerIdAndEpoch,
  produceInTxn,
  readCommittedValues,
  sendToCoordinator,
  startTransactionCluster,
  TRANSACTION_COORDINATOR_KEY,
  TRANSACTIONAL_ID,
} from '../../testing/transaction-fixture.ts'
import { TRANSACTIONS_TOPIC } from './coordinator.ts'

const GROUP = 'readers'

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

async function startCluster(...options: Parameters<typeof startTransactionCluster>): Promise<ClusterFixture> {
  cluster = await startTransactionCluster(...options)
  return cluster
}

async function findCoordinatorId(fixture: ClusterFixture): Promise<number> {
  const { coordinators } = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
    api: findCoordinator,
    body: { keyType: 1, coordinatorKeys: [TRANSACTIONAL_ID] },
    version: 4,
  })
  return coordinators[0]?.nodeId ?? -1
}

/** Sends EndTxn with transaction version 2 to the given broker, even if it is not the coordinator. */
async function sendEndTxn(
  fixture: ClusterFixture,
  broker: number,
  producer: ProducerIdAndEpoch,
  isCommit: boolean,
) {
  const { producerId, producerEpoch } = producer
  const body = { transactionalId: TRANSACTIONAL_ID, producerId, producerEpoch, committed: isCommit }
  const response = await fixture.call(endTxn, body, { version: 5, broker })
  return { ...response, error: errorNameOf(response.errorCode) }
}

/** Repeats a request as a client does while the previous transaction completes. Any other error fails the test. */
async function expectAfterCompletion(fixture: ClusterFixture, send: () => Promise<string>): Promise<void> {
  let errorName = ''
  await fixture.until(async () => {
    errorName = await send()
    return errorName !== 'CONCURRENT_TRANSACTIONS'
  })
  expect(errorName).toBe('NONE')
}

describe('a transaction', () => {
  it('completes when the full disk of its coordinator has space again', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    await addPartitionToTxn(fixture, producer)
    const disk = fixture.disks.get(1) ?? expect.unreachable()
    // The first write prepares the commit, and the second one completes it.
    let writeCount = 0
    disk.isFullAt = (path) => path.includes(TRANSACTIONS_TOPIC) && ++writeCount === 2
    expect(await endTransaction(fixture, producer, true)).toMatchObject({ error: 'NONE' })
    expect(await addPartitionToTxn(fixture, producer)).toBe('NONE')
    expect(writeCount).toBeGreaterThan(2)
  })

  it('makes records visible after a commit, and hides them after an abort', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    expect(producer).toMatchObject({ errorCode: 0, producerEpoch: 0 })
    expect(await addPartitionToTxn(fixture, producer)).toBe('NONE')
    expect(await produceInTxn(fixture, producer, { value: 'a', sequence: 0 })).toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
    expect(await endTransaction(fixture, producer, true)).toMatchObject({ error: 'NONE' })
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 1)
    expect(await addPartitionToTxn(fixture, producer)).toBe('NONE')
    expect(await produceInTxn(fixture, producer, { value: 'b', sequence: 1 })).toBe('NONE')
    expect(await endTransaction(fixture, producer, false)).toMatchObject({ error: 'NONE' })
    expect(await addPartitionToTxn(fixture, producer)).toBe('NONE')
    expect(await produceInTxn(fixture, producer, { value: 'c', sequence: 2 })).toBe('NONE')
    expect(await endTransaction(fixture, producer, true)).toMatchObject({ error: 'NONE' })
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 2)
    expect(await readCommittedValues(fixture)).toEqual(['a', 'c'])
  })

  it('rejects records for a partition that was not added to it', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    const record = { value: 'x', sequence: 0 }
    expect(await produceInTxn(fixture, producer, { ...record, version: 10 })).toBe('INVALID_TXN_STATE')
    expect(await produceInTxn(fixture, producer, { ...record, version: 11 })).toBe('TRANSACTION_ABORTABLE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('accepts records for a partition that was not added to it if `transaction.partition.verification.enable` is false', async () => {
    const fixture = await startCluster(1, { 'transaction.partition.verification.enable': 'false' })
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    expect(await produceInTxn(fixture, producer, { value: 'x', sequence: 0 })).toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('adds partitions implicitly and bumps the epoch for clients with transaction version 2', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    let producer: ProducerIdAndEpoch = await initProducer(fixture)
    for (const [round, isCommit] of [true, false, true].entries()) {
      await expectAfterCompletion(fixture, () =>
        produceInTxn(fixture, producer, { value: `v${round}`, sequence: 0, version: 12 }),
      )
      const response = await endTransaction(fixture, producer, isCommit, 5)
      expect(response).toMatchObject({ error: 'NONE', producerEpoch: producer.producerEpoch + 1 })
      // A client that did not receive the response repeats the request with the old epoch.
      await expectAfterCompletion(
        fixture,
        async () => (await endTransaction(fixture, producer, isCommit, 5)).error,
      )
      producer = response
    }
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 2)
    expect(await readCommittedValues(fixture)).toEqual(['v0', 'v2'])
  })

  it('fences the previous producer and aborts its open transaction', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const firstProducer = await initProducer(fixture)
    await addPartitionToTxn(fixture, firstProducer)
    await produceInTxn(fixture, firstProducer, { value: 'zombie', sequence: 0 })
    const secondProducer = await initProducer(fixture)
    expect(secondProducer.producerId).toBe(firstProducer.producerId)
    expect(secondProducer.producerEpoch).toBeGreaterThan(firstProducer.producerEpoch)
    expect((await endTransaction(fixture, firstProducer, true)).error).toBe('PRODUCER_FENCED')
    expect(await produceInTxn(fixture, firstProducer, { value: 'late', sequence: 1 })).not.toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('commits the offsets of a group atomically with the records', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    const fetchGroupOffset = async (requireStable: boolean) => {
      const response = await sendToCoordinator(
        fixture,
        { key: GROUP, keyType: 0 },
        {
          api: offsetFetch,
          body: {
            groups: [{ groupId: GROUP, topics: [{ name: 'orders', partitionIndexes: [0] }] }],
            requireStable,
          },
          version: 8,
        },
      )
      return response.groups[0]?.topics[0]?.partitions[0]
    }
    await fixture.until(async () => (await fetchGroupOffset(false))?.errorCode === 0)
    for (const [round, isCommit] of [false, true].entries()) {
      await expectAfterCompletion(fixture, async () => {
        const addOffsetsResponse = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
          api: addOffsetsToTxn,
          body: { transactionalId: TRANSACTIONAL_ID, ...producer, groupId: GROUP },
          version: 3,
        })
        return errorNameOf(addOffsetsResponse.errorCode)
      })
      const offsetsResponse = await sendToCoordinator(
        fixture,
        { key: GROUP, keyType: 0 },
        {
          api: txnOffsetCommit,
          body: {
            transactionalId: TRANSACTIONAL_ID,
            groupId: GROUP,
            ...producer,
            topics: [
              {
                name: 'orders',
                partitions: [{ partitionIndex: 0, committedOffset: 10 + round, committedMetadata: null }],
              },
            ],
          },
          version: 3,
        },
      )
      expect(errorNameOf(offsetsResponse.topics[0]?.partitions[0]?.errorCode ?? -1)).toBe('NONE')
      expect((await fetchGroupOffset(false))?.committedOffset).toBe(-1)
      expect(errorNameOf((await fetchGroupOffset(true))?.errorCode ?? 0)).toBe('UNSTABLE_OFFSET_COMMIT')
      expect((await endTransaction(fixture, producer, isCommit)).error).toBe('NONE')
      await fixture.until(async () => (await fetchGroupOffset(true))?.errorCode === 0)
    }
    expect((await fetchGroupOffset(true))?.committedOffset).toBe(11)
  })

  it('rejects TxnOffsetCommit without a prior AddOffsetsToTxn, except from v5', async () => {
    const fixture = await startCluster()
    const topicId = await fixture.topic('orders')
    const producer = await initProducer(fixture)
    const { producerId, producerEpoch } = producer
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }]
    const topics = [{ name: 'orders', topicId, partitions }]
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, producerId, producerEpoch, topics }
    const sendTxnOffsetCommit = (version: number) => {
      const call = { api: txnOffsetCommit, body, version }
      return retryOn(COORDINATOR_NOT_READY, async () => {
        const response = await sendToCoordinator(fixture, { key: GROUP, keyType: 0 }, call)
        return response.topics[0]?.partitions[0]?.errorCode
      })
    }
    expect(await sendTxnOffsetCommit(3)).toBe('INVALID_TXN_STATE')
    expect(await sendTxnOffsetCommit(4)).toBe('TRANSACTION_ABORTABLE')
    expect(await sendTxnOffsetCommit(5)).toBe('NONE')
    expect(await sendTxnOffsetCommit(6)).toBe('NONE')
    topics[0] = { name: 'orders', topicId: 'unknownTopicId0000000A', partitions }
    expect(await sendTxnOffsetCommit(6)).toBe('UNKNOWN_TOPIC_ID')
  })

  it('is returned by DescribeTransactions, ListTransactions and DescribeProducers', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const producer = await initProducer(fixture)
    await addPartitionToTxn(fixture, producer)
    await produceInTxn(fixture, producer, { value: 'a', sequence: 0 })
    const descriptions = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: describeTransactions,
      body: { transactionalIds: [TRANSACTIONAL_ID] },
      version: 0,
    })
    expect(descriptions.transactionStates[0]).toMatchObject({
      transactionState: 'Ongoing',
      producerId: producer.producerId,
      topics: [{ topic: 'orders', partitions: [0] }],
    })
    const listing = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: listTransactions,
      body: { stateFilters: ['Ongoing', 'Odd'], producerIdFilters: [], transactionalIdPattern: 'copy-.*' },
      version: 2,
    })
    expect(listing.transactionStates.map(({ transactionalId }) => transactionalId)).toEqual([
      TRANSACTIONAL_ID,
    ])
    expect(listing.unknownStateFilters).toEqual(['Odd'])
    // A backtracking regular expression engine would need hours to match this pattern.
    const expensivePatternListing = await sendToCoordinator(fixture, TRANSACTION_COORDINATOR_KEY, {
      api: listTransactions,
      body: { stateFilters: [], producerIdFilters: [], transactionalIdPattern: '(.*){500}!' },
      version: 2,
    })
    expect(expensivePatternListing).toMatchObject({ errorCode: 0, transactionStates: [] })
    const { topics } = await fixture.call(
      describeProducers,
      { topics: [{ name: 'orders', partitionIndexes: [0] }] },
      { version: 0 },
    )
    expect(topics[0]?.partitions[0]?.activeProducers[0]).toMatchObject({
      producerId: producer.producerId,
      currentTxnStartOffset: 0,
    })
  })

  it('cannot be aborted while the markers of the previous transaction are being written', async () => {
    const fixture = await startCluster(2, { 'transaction.state.log.replication.factor': '1' })
    const producer = await initProducer(fixture)
    const coordinatorId = await findCoordinatorId(fixture)
    const ordersLeaderId = coordinatorId === 1 ? 2 : 1
    await fixture.topic('orders', { assignment: [ordersLeaderId] })
    const record = { value: 'a', sequence: 0, version: 12, broker: ordersLeaderId }
    expect(await produceInTxn(fixture, producer, record)).toBe('NONE')
    fixture.isolate(ordersLeaderId)
    const nextProducer = await sendEndTxn(fixture, coordinatorId, producer, true)
    expect(nextProducer.error).toBe('NONE')
    expect((await sendEndTxn(fixture, coordinatorId, nextProducer, false)).error).toBe(
      'CONCURRENT_TRANSACTIONS',
    )
    fixture.reconnect(ordersLeaderId)
    await expectAfterCompletion(
      fixture,
      async () => (await sendEndTxn(fixture, coordinatorId, nextProducer, false)).error,
    )
  })

  it('is not ended by a late marker of the previous transaction if the marker has transaction version 2', async () => {
    const fixture = await startCluster()
    await fixture.topic('orders')
    const firstProducer = await initProducer(fixture)
    const produceAs = (producer: ProducerIdAndEpoch) =>
      produceInTxn(fixture, producer, { value: 'v', sequence: 0, version: 12 })
    expect(await produceAs(firstProducer)).toBe('NONE')
    const secondProducer = await endTransaction(fixture, firstProducer, true, 5)
    await expectAfterCompletion(fixture, () => produceAs(secondProducer))
    const sendAbortMarker = async (transactionVersion: number) => {
      const { producerId, producerEpoch } = secondProducer
      const topics = [{ name: 'orders', partitionIndexes: [0] }]
      const marker = { producerId, producerEpoch, transactionResult: false, coordinatorEpoch: 9, topics }
      const body = { markers: [{ ...marker, transactionVersion }] }
      const response = await fixture.call(writeTxnMarkers, body, { version: 2 })
      return errorNameOf(response.markers[0]?.topics[0]?.partitions[0]?.errorCode ?? -1)
    }
    expect(await sendAbortMarker(2)).toBe('INVALID_PRODUCER_EPOCH')
    expect(await sendAbortMarker(0)).toBe('NONE')
  })

  it('completes when __transaction_state has enough in-sync replicas again', async () => {
    const fixture = await startCluster(3, {
      ...FAST_FAILOVER_CONFIGS,
      'transaction.state.log.replication.factor': '2',
      'transaction.state.log.min.isr': '2',
    })
    const producer = await initProducer(fixture)
    const { leaderId: firstPartitionLeaderId } = await fixture.partition(TRANSACTIONS_TOPIC, 0, 1)
    const stateTopicPartition = (await findCoordinatorId(fixture)) === firstPartitionLeaderId ? 0 : 1
    const { leaderId: coordinatorId, replicaNodes } = await fixture.partition(
      TRANSACTIONS_TOPIC,
      stateTopicPartition,
      1,
    )
    const followerId = replicaNodes.find((brokerId) => brokerId !== coordinatorId) ?? -1
    const ordersLeaderId = fixture.brokerIds.find((brokerId) => !replicaNodes.includes(brokerId)) ?? -1
    await fixture.topic('orders', { assignment: [ordersLeaderId] })
    const record = { value: 'a', sequence: 0, version: 12, broker: ordersLeaderId }
    expect(await produceInTxn(fixture, producer, record)).toBe('NONE')
    fixture.isolate(ordersLeaderId)
    expect((await sendEndTxn(fixture, coordinatorId, producer, true)).error).toBe('NONE')
    fixture.isolate(followerId)
    await fixture.until(async () => {
      const { isrNodes } = await fixture.partition(TRANSACTIONS_TOPIC, stateTopicPartition, coordinatorId)
      return isrNodes.length === 1
    })
    fixture.reconnect(ordersLeaderId)
    await fixture.until(async () => (await readCommittedValues(fixture, ordersLeaderId)).length === 1)
    fixture.reconnect(followerId)
    await expectAfterCompletion(
      fixture,
      async () => (await sendEndTxn(fixture, coordinatorId, producer, true)).error,
    )
  })

  it('is removed when the transactional id expires', async () => {
    const fixture = await startCluster(1, {
      'transactional.id.expiration.ms': '50',
      'transaction.remove.expired.transaction.cleanup.interval.ms': '20',
    })
    const producer = await initProducer(fixture)
    await fixture.until(
      async () =>
        (await fixture.call(listTransactions, { stateFilters: [], producerIdFilters: [] }, { version: 1 }))
          .transactionStates.length === 0,
    )
    expect((await sendEndTxn(fixture, 1, producer, false)).error).toBe('INVALID_PRODUCER_ID_MAPPING')
    expect(await initProducer(fixture)).toMatchObject({ errorCode: 0, producerEpoch: 0 })
  })

  it('is aborted after the timeout, and the producer can send InitProducerId again', async () => {
    const fixture = await startCluster(1, {
      'transaction.abort.timed.out.transaction.cleanup.interval.ms': '20',
    })
    await fixture.topic('orders')
    const producer = await initProducer(fixture, undefined, 100)
    expect(await produceInTxn(fixture, producer, { value: 'a', sequence: 0, version: 12 })).toBe('NONE')
    await fixture.until(async () => {
      const body = { transactionalIds: [TRANSACTIONAL_ID] }
      const { transactionStates } = await fixture.call(describeTransactions, body, { version: 0 })
      return transactionStates[0]?.transactionState === 'CompleteAbort'
    })
    expect((await endTransaction(fixture, producer, true, 5)).error).toBe('INVALID_TXN_STATE')
    const newProducer = await initProducer(fixture, producer)
    expect(newProducer).toMatchObject({ errorCode: 0, producerEpoch: producer.producerEpoch + 1 })
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('is completed by the new coordinator if the old coordinator is disconnected after EndTxn', async () => {
    const fixture = await startCluster(3, FAST_FAILOVER_CONFIGS)
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    const producer = await initProducer(fixture)
    await addPartitionToTxn(fixture, producer)
    await produceInTxn(fixture, producer, { value: 'a', sequence: 0 })
    const oldCoordinatorId = await findCoordinatorId(fixture)
    expect((await endTransaction(fixture, producer, true)).error).toBe('NONE')
    fixture.isolate(oldCoordinatorId)
    const liveBrokerId = fixture.brokerIds.find((brokerId) => brokerId !== oldCoordinatorId) ?? -1
    let leaderId = -1
    await fixture.until(async () => {
      leaderId = (await fixture.partition('orders', 0, liveBrokerId)).leaderId
      return leaderId > 0 && leaderId !== oldCoordinatorId
    })
    await fixture.until(async () => (await readCommittedValues(fixture, leaderId)).length === 1)
    const nextProducer = await initProducer(fixture)
    expect(nextProducer.producerEpoch).toBe(producer.producerEpoch + 1)
    fixture.reconnect(oldCoordinatorId)
  })
})
