import { afterEach, describe, expect, it } from 'vitest'
import type { ClusterFixture } from '../testing/cluster-fixture.ts'
import {
  add,
  end,
  FAST_FAILOVER,
  init,
  type Producer,
  readCommittedValues,
  send,
  sendToCoordinator,
  startForTransactions,
  TRANSACTIONAL_ID,
  TRANSACTIONAL_KEY,
} from '../testing/transaction-fixture.ts'
import { addOffsetsToTxn } from '../wire/generated/add-offsets-to-txn.ts'
import { describeProducers } from '../wire/generated/describe-producers.ts'
import { describeTransactions } from '../wire/generated/describe-transactions.ts'
import { endTxn } from '../wire/generated/end-txn.ts'
import { findCoordinator } from '../wire/generated/find-coordinator.ts'
import { listTransactions } from '../wire/generated/list-transactions.ts'
import { offsetFetch } from '../wire/generated/offset-fetch.ts'
import { txnOffsetCommit } from '../wire/generated/txn-offset-commit.ts'
import { writeTxnMarkers } from '../wire/generated/write-txn-markers.ts'
import { errorNameOf } from '../wire/kafka-error.ts'
import { TRANSACTIONS_TOPIC } from './coordinator.ts'

const GROUP = 'readers'

let cluster: ClusterFixture | null = null

afterEach(async () => {
  await cluster?.stop()
  cluster = null
})

async function start(...options: Parameters<typeof startForTransactions>): Promise<ClusterFixture> {
  cluster = await startForTransactions(...options)
  return cluster
}

async function coordinatorOf(fixture: ClusterFixture): Promise<number> {
  const { coordinators } = await sendToCoordinator(fixture, TRANSACTIONAL_KEY, {
    api: findCoordinator,
    body: { keyType: 1, coordinatorKeys: [TRANSACTIONAL_ID] },
    version: 4,
  })
  return coordinators[0]?.nodeId ?? -1
}

/** Sends EndTxn with transaction version 2 to the given broker, even if it is not the coordinator. */
async function sendEndTxn(fixture: ClusterFixture, broker: number, producer: Producer, isCommit: boolean) {
  const { producerId, producerEpoch } = producer
  const body = { transactionalId: TRANSACTIONAL_ID, producerId, producerEpoch, committed: isCommit }
  const response = await fixture.call(endTxn, body, { version: 5, broker })
  return { ...response, error: errorNameOf(response.errorCode) }
}

describe('a transaction', () => {
  it('makes records visible after a commit, and hides them after an abort', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const producer = await init(fixture)
    expect(producer).toMatchObject({ errorCode: 0, producerEpoch: 0 })
    expect(await add(fixture, producer)).toBe('NONE')
    expect(await send(fixture, producer, { value: 'a', sequence: 0 })).toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
    expect(await end(fixture, producer, true)).toMatchObject({ error: 'NONE' })
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 1)
    expect(await add(fixture, producer)).toBe('NONE')
    expect(await send(fixture, producer, { value: 'b', sequence: 1 })).toBe('NONE')
    expect(await end(fixture, producer, false)).toMatchObject({ error: 'NONE' })
    expect(await add(fixture, producer)).toBe('NONE')
    expect(await send(fixture, producer, { value: 'c', sequence: 2 })).toBe('NONE')
    expect(await end(fixture, producer, true)).toMatchObject({ error: 'NONE' })
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 2)
    expect(await readCommittedValues(fixture)).toEqual(['a', 'c'])
  })

  it('rejects a partition that was not added', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const producer = await init(fixture)
    const record = { value: 'x', sequence: 0 }
    expect(await send(fixture, producer, { ...record, version: 10 })).toBe('INVALID_TXN_STATE')
    expect(await send(fixture, producer, { ...record, version: 11 })).toBe('TRANSACTION_ABORTABLE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('accepts a partition that was not added if transaction.partition.verification.enable is false', async () => {
    const fixture = await start(1, { 'transaction.partition.verification.enable': 'false' })
    await fixture.topic('orders')
    const producer = await init(fixture)
    expect(await send(fixture, producer, { value: 'x', sequence: 0 })).toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('adds partitions implicitly and increases the epoch for clients with transaction version 2', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    let producer: Producer = await init(fixture)
    for (const [round, isCommit] of [true, false, true].entries()) {
      await fixture.until(
        async () =>
          (await send(fixture, producer, { value: `v${round}`, sequence: 0, version: 12 })) === 'NONE',
      )
      const response = await end(fixture, producer, isCommit, 5)
      expect(response).toMatchObject({ error: 'NONE', producerEpoch: producer.producerEpoch + 1 })
      // A client that did not receive the response repeats the request with the old epoch.
      await fixture.until(async () => (await end(fixture, producer, isCommit, 5)).error === 'NONE')
      producer = response
    }
    await fixture.until(async () => (await readCommittedValues(fixture)).length === 2)
    expect(await readCommittedValues(fixture)).toEqual(['v0', 'v2'])
  })

  it('fences the previous producer and aborts its open transaction', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const first = await init(fixture)
    await add(fixture, first)
    await send(fixture, first, { value: 'zombie', sequence: 0 })
    const second = await init(fixture)
    expect(second.producerId).toBe(first.producerId)
    expect(second.producerEpoch).toBeGreaterThan(first.producerEpoch)
    expect((await end(fixture, first, true)).error).toBe('PRODUCER_FENCED')
    expect(await send(fixture, first, { value: 'late', sequence: 1 })).not.toBe('NONE')
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('commits the offsets of a group atomically with the records', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const producer = await init(fixture)
    const position = async (requireStable: boolean) => {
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
    await fixture.until(async () => (await position(false))?.errorCode === 0)
    for (const [round, isCommit] of [false, true].entries()) {
      await fixture.until(async () => {
        const partitionsResponse = await sendToCoordinator(fixture, TRANSACTIONAL_KEY, {
          api: addOffsetsToTxn,
          body: { transactionalId: TRANSACTIONAL_ID, ...producer, groupId: GROUP },
          version: 3,
        })
        return errorNameOf(partitionsResponse.errorCode) === 'NONE'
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
      expect((await position(false))?.committedOffset).toBe(-1)
      expect(errorNameOf((await position(true))?.errorCode ?? 0)).toBe('UNSTABLE_OFFSET_COMMIT')
      expect((await end(fixture, producer, isCommit)).error).toBe('NONE')
      await fixture.until(async () => (await position(true))?.errorCode === 0)
    }
    expect((await position(true))?.committedOffset).toBe(11)
  })

  it('rejects offsets of a group that was not added', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const producer = await init(fixture)
    const { producerId, producerEpoch } = producer
    const partitions = [{ partitionIndex: 0, committedOffset: 1, committedMetadata: null }]
    const topics = [{ name: 'orders', partitions }]
    const body = { transactionalId: TRANSACTIONAL_ID, groupId: GROUP, producerId, producerEpoch, topics }
    const commit = async (version: number) => {
      const call = { api: txnOffsetCommit, body, version }
      let error = ''
      await fixture.until(async () => {
        const response = await sendToCoordinator(fixture, { key: GROUP, keyType: 0 }, call)
        error = errorNameOf(response.topics[0]?.partitions[0]?.errorCode ?? -1)
        return !error.includes('COORDINATOR') // The coordinator is still loading.
      })
      return error
    }
    expect(await commit(3)).toBe('INVALID_TXN_STATE')
    expect(await commit(4)).toBe('TRANSACTION_ABORTABLE')
    expect(await commit(5)).toBe('NONE')
  })

  it('is returned by DescribeTransactions, ListTransactions and DescribeProducers', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const producer = await init(fixture)
    await add(fixture, producer)
    await send(fixture, producer, { value: 'a', sequence: 0 })
    const descriptions = await sendToCoordinator(fixture, TRANSACTIONAL_KEY, {
      api: describeTransactions,
      body: { transactionalIds: [TRANSACTIONAL_ID] },
      version: 0,
    })
    expect(descriptions.transactionStates[0]).toMatchObject({
      transactionState: 'Ongoing',
      producerId: producer.producerId,
      topics: [{ topic: 'orders', partitions: [0] }],
    })
    const listing = await sendToCoordinator(fixture, TRANSACTIONAL_KEY, {
      api: listTransactions,
      body: { stateFilters: ['Ongoing', 'Odd'], producerIdFilters: [], transactionalIdPattern: 'copy-.*' },
      version: 2,
    })
    expect(listing.transactionStates.map(({ transactionalId }) => transactionalId)).toEqual([
      TRANSACTIONAL_ID,
    ])
    expect(listing.unknownStateFilters).toEqual(['Odd'])
    // A backtracking engine would need hours for this pattern.
    const hostileListing = await sendToCoordinator(fixture, TRANSACTIONAL_KEY, {
      api: listTransactions,
      body: { stateFilters: [], producerIdFilters: [], transactionalIdPattern: '(.*){500}!' },
      version: 2,
    })
    expect(hostileListing).toMatchObject({ errorCode: 0, transactionStates: [] })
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
    const fixture = await start(2, { 'transaction.state.log.replication.factor': '1' })
    const producer = await init(fixture)
    const coordinator = await coordinatorOf(fixture)
    const leader = coordinator === 1 ? 2 : 1
    await fixture.topic('orders', { assignment: [leader] })
    const record = { value: 'a', sequence: 0, version: 12, broker: leader }
    expect(await send(fixture, producer, record)).toBe('NONE')
    fixture.cut(leader)
    const next = await sendEndTxn(fixture, coordinator, producer, true)
    expect(next.error).toBe('NONE')
    expect((await sendEndTxn(fixture, coordinator, next, false)).error).toBe('CONCURRENT_TRANSACTIONS')
    fixture.heal(leader)
    await fixture.until(async () => (await sendEndTxn(fixture, coordinator, next, false)).error === 'NONE')
  })

  it('remains open after a late marker of the previous transaction', async () => {
    const fixture = await start()
    await fixture.topic('orders')
    const first = await init(fixture)
    const sendAs = (producer: Producer) => send(fixture, producer, { value: 'v', sequence: 0, version: 12 })
    expect(await sendAs(first)).toBe('NONE')
    const second = await end(fixture, first, true, 5)
    await fixture.until(async () => (await sendAs(second)) === 'NONE')
    const coordinatorMarker = async (transactionVersion: number) => {
      const { producerId, producerEpoch } = second
      const topics = [{ name: 'orders', partitionIndexes: [0] }]
      const marker = { producerId, producerEpoch, transactionResult: false, coordinatorEpoch: 9, topics }
      const body = { markers: [{ ...marker, transactionVersion }] }
      const response = await fixture.call(writeTxnMarkers, body, { version: 2 })
      return errorNameOf(response.markers[0]?.topics[0]?.partitions[0]?.errorCode ?? -1)
    }
    expect(await coordinatorMarker(2)).toBe('INVALID_PRODUCER_EPOCH')
    expect(await coordinatorMarker(0)).toBe('NONE')
  })

  it('completes when __transaction_state has enough in-sync replicas again', async () => {
    const fixture = await start(3, {
      ...FAST_FAILOVER,
      'transaction.state.log.replication.factor': '2',
      'transaction.state.log.min.isr': '2',
    })
    const producer = await init(fixture)
    const { leaderId: firstLeader } = await fixture.partition(TRANSACTIONS_TOPIC, 0, 1)
    const index = (await coordinatorOf(fixture)) === firstLeader ? 0 : 1
    const { leaderId: coordinator, replicaNodes } = await fixture.partition(TRANSACTIONS_TOPIC, index, 1)
    const follower = replicaNodes.find((brokerId) => brokerId !== coordinator) ?? -1
    const leader = fixture.brokerIds.find((brokerId) => !replicaNodes.includes(brokerId)) ?? -1
    await fixture.topic('orders', { assignment: [leader] })
    const record = { value: 'a', sequence: 0, version: 12, broker: leader }
    expect(await send(fixture, producer, record)).toBe('NONE')
    fixture.cut(leader)
    expect((await sendEndTxn(fixture, coordinator, producer, true)).error).toBe('NONE')
    fixture.cut(follower)
    await fixture.until(async () => {
      const { isrNodes } = await fixture.partition(TRANSACTIONS_TOPIC, index, coordinator)
      return isrNodes.length === 1
    })
    fixture.heal(leader)
    await fixture.until(async () => (await readCommittedValues(fixture, leader)).length === 1)
    fixture.heal(follower)
    await fixture.until(async () => (await sendEndTxn(fixture, coordinator, producer, true)).error === 'NONE')
  })

  it('is removed when the transactional id expires', async () => {
    const fixture = await start(1, {
      'transactional.id.expiration.ms': '50',
      'transaction.remove.expired.transaction.cleanup.interval.ms': '20',
    })
    const producer = await init(fixture)
    await fixture.until(
      async () => (await sendEndTxn(fixture, 1, producer, false)).error === 'INVALID_PRODUCER_ID_MAPPING',
    )
    expect(await init(fixture)).toMatchObject({ errorCode: 0, producerEpoch: 0 })
  })

  it('is aborted after the timeout, and the producer can initialize again', async () => {
    const fixture = await start(1, { 'transaction.abort.timed.out.transaction.cleanup.interval.ms': '20' })
    await fixture.topic('orders')
    const producer = await init(fixture, undefined, 100)
    expect(await send(fixture, producer, { value: 'a', sequence: 0, version: 12 })).toBe('NONE')
    await fixture.until(async () => {
      const body = { transactionalIds: [TRANSACTIONAL_ID] }
      const { transactionStates } = await fixture.call(describeTransactions, body, { version: 0 })
      return transactionStates[0]?.transactionState === 'CompleteAbort'
    })
    expect((await end(fixture, producer, true, 5)).error).toBe('INVALID_TXN_STATE')
    const newProducer = await init(fixture, producer)
    expect(newProducer).toMatchObject({ errorCode: 0, producerEpoch: producer.producerEpoch + 1 })
    expect(await readCommittedValues(fixture)).toEqual([])
  })

  it('is completed by the next coordinator', async () => {
    const fixture = await start(3, FAST_FAILOVER)
    await fixture.topic('orders', { assignment: [[1, 2, 3]] })
    const producer = await init(fixture)
    await add(fixture, producer)
    await send(fixture, producer, { value: 'a', sequence: 0 })
    const oldCoordinator = await coordinatorOf(fixture)
    expect((await end(fixture, producer, true)).error).toBe('NONE')
    fixture.cut(oldCoordinator)
    const reader = fixture.brokerIds.find((brokerId) => brokerId !== oldCoordinator) ?? -1
    let leaderId = -1
    await fixture.until(async () => {
      leaderId = (await fixture.partition('orders', 0, reader)).leaderId
      return leaderId > 0 && leaderId !== oldCoordinator
    })
    await fixture.until(async () => (await readCommittedValues(fixture, leaderId)).length === 1)
    const next = await init(fixture)
    expect(next.producerEpoch).toBe(producer.producerEpoch + 1)
    fixture.heal(oldCoordinator)
  })
})
