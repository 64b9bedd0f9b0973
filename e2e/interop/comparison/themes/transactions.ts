/** Transactions in the old and the new protocol (KIP-890), with stale epochs and steps in the wrong order. */

import { addOffsetsToTxn } from '#broker/protocol/generated/add-offsets-to-txn'
import { addPartitionsToTxn } from '#broker/protocol/generated/add-partitions-to-txn'
import { describeProducers } from '#broker/protocol/generated/describe-producers'
import { describeTransactions } from '#broker/protocol/generated/describe-transactions'
import { endTxn } from '#broker/protocol/generated/end-txn'
import { fetch } from '#broker/protocol/generated/fetch'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { listTransactions } from '#broker/protocol/generated/list-transactions'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { produce } from '#broker/protocol/generated/produce'
import { txnOffsetCommit } from '#broker/protocol/generated/txn-offset-commit'
import { writeTxnMarkers } from '#broker/protocol/generated/write-txn-markers'
import {
  createBatch,
  createTopic,
  GROUPS,
  PARTITION_COUNT,
  TIMEOUT_MS,
  TRANSACTIONAL_IDS,
  waitForMarkers,
} from '../fixtures.ts'
import { listErrors } from '../normalize.ts'
import { MAX_INT32 } from '../request-shapes.ts'
import type { Action, Sequence, Theme, Topic } from '../sequence.ts'

const TRANSACTION_TIMEOUT_MS = 600_000

export const transactions: Theme = async (s) => {
  // The records are from 1970 and the markers from today. Kafka starts a new segment even for a marker that it refuses,
  // and a fetch ends with its segment.
  const configs = { 'segment.ms': String(Number.MAX_SAFE_INTEGER) }
  const topics = [await createTopic(s, 'a', configs), await createTopic(s, 'b', configs)] as const
  const transactionalId = s.name('txn')
  const toCoordinator = { brokerId: s.coordinators.transaction }
  const isNewProtocol = s.chance(0.5)
  const nextSequences = new Map<string, number>()
  let producer = { producerId: -1, producerEpoch: -1 }
  let producerCount = 0

  const learn = (response: (typeof producer & { errorCode: number }) | null, isOwn: boolean) => {
    if (response?.errorCode !== 0 || response.producerId < 0) return
    if (!s.aliases.has(response.producerId)) s.aliases.set(response.producerId, `producer ${producerCount++}`)
    if (isOwn) producer = { producerId: response.producerId, producerEpoch: response.producerEpoch }
  }
  const identify = () => ({
    transactionalId,
    producerId: producer.producerId,
    producerEpoch: s.chance(0.85) ? producer.producerEpoch : producer.producerEpoch + s.pick([-1, -1, 1]),
  })
  /** Keeps to the protocol of this producer, as a client would, most of the time. */
  const pickVersion = (api: Action['api'], firstNewVersion: number) => {
    const version = s.versionOf(api)
    if (s.isSweep || s.chance(0.1)) return version
    return isNewProtocol ? Math.max(version, firstNewVersion) : Math.min(version, firstNewVersion - 1)
  }
  const pickTopic = () => s.mostly(...topics)
  const pickPartition = () => s.mostly(0, 1, 1, PARTITION_COUNT)
  const groupId = s.name(GROUPS[0] ?? '')
  learn(
    await s.call(
      initProducerId,
      { transactionalId, transactionTimeoutMs: TRANSACTION_TIMEOUT_MS },
      toCoordinator,
    ),
    true,
  )

  const init = async () => {
    const request = {
      ...(s.chance(0.5) ? identify() : { transactionalId }),
      transactionTimeoutMs: s.mostly(TRANSACTION_TIMEOUT_MS, 0, -1, 900_000, 900_001),
    }
    const sent = await s.ask(initProducerId, request, toCoordinator)
    learn(sent.response, sent.request.transactionalId === transactionalId)
    await waitForMarkers(s)
  }
  const addPartitions = () => {
    const added = s.some(() => ({ name: pickTopic().name, partitions: s.some(pickPartition) }))
    const identity = identify()
    const internal = s.chance(0.05) ? [{ name: '__transaction_state', partitions: [0] }] : []
    const request = {
      transactions: [{ ...identity, verifyOnly: s.chance(0.3), topics: added }],
      v3AndBelowTransactionalId: transactionalId,
      v3AndBelowProducerId: identity.producerId,
      v3AndBelowProducerEpoch: identity.producerEpoch,
      v3AndBelowTopics: [...added, ...internal],
    }
    return s.ask(addPartitionsToTxn, request, { ...toCoordinator, keep: ['transactions'] })
  }
  const write = async () => {
    const [topic, index, identity] = [pickTopic(), pickPartition(), identify()]
    const key = `${topic.name} ${index} ${identity.producerEpoch}`
    const baseSequence = s.mostly(nextSequences.get(key) ?? 0, 0, 5)
    // After a plain batch with a higher epoch, Kafka could never write the marker of the transaction.
    const isTransactional = s.chance(0.93) || identity.producerEpoch > producer.producerEpoch
    const records = createBatch(s, 1, { ...identity, baseSequence, isTransactional })
    const request = {
      transactionalId,
      acks: -1,
      timeoutMs: TIMEOUT_MS,
      topicData: [{ ...topic, partitionData: [{ index, records }] }],
    }
    const { response } = await s.ask(produce, request, {
      version: pickVersion(produce, 12),
      brokerId: s.leaderOf(index),
    })
    if (listErrors(response).length === 0) nextSequences.set(key, baseSequence + 1)
  }
  const commitOffsets = () => {
    const partitions = s.some(() => ({
      partitionIndex: pickPartition(),
      committedOffset: s.below(9),
      committedMetadata: s.mostly('', 'x'.repeat(4_097)),
    }))
    const request = { ...identify(), groupId, topics: [{ ...pickTopic(), partitions }] }
    return s.ask(txnOffsetCommit, request, { version: pickVersion(txnOffsetCommit, 5) })
  }
  const end = async () => {
    const options = { ...toCoordinator, version: pickVersion(endTxn, 5) }
    learn((await s.ask(endTxn, { ...identify(), committed: s.chance(0.6) }, options)).response, true)
    await waitForMarkers(s)
  }
  /** Aborts a transaction in one partition, as `kafka-transactions.sh abort` does. */
  const abortByHand = () => {
    const { producerId, producerEpoch } = identify()
    const markers = [
      {
        producerId,
        producerEpoch,
        coordinatorEpoch: s.mostly(0, -1),
        topics: [{ name: pickTopic().name, partitionIndexes: [s.mostly(0, PARTITION_COUNT)] }],
      },
    ]
    // With a higher epoch in the partition, the coordinator's own marker would be refused.
    if (producerEpoch > producer.producerEpoch || producerEpoch < 0) return Promise.resolve()
    return s.ask(writeTxnMarkers, { markers }, { brokerId: s.leaderOf(0), keep: 'all' })
  }
  return [
    { api: initProducerId, weight: 2, run: init },
    { api: addPartitionsToTxn, weight: isNewProtocol ? 1 : 5, run: addPartitions },
    { api: produce, weight: 6, run: write },
    {
      api: addOffsetsToTxn,
      weight: isNewProtocol ? 1 : 2,
      run: () => s.ask(addOffsetsToTxn, { ...identify(), groupId }, toCoordinator),
    },
    { api: txnOffsetCommit, weight: 3, run: commitOffsets },
    { api: endTxn, weight: 5, run: end },
    { api: writeTxnMarkers, run: abortByHand },
    ...createReadActions(s, topics[0]),
  ]
}

function createReadActions(s: Sequence, { name, topicId }: Topic): Action[] {
  const [toCoordinator, toLeader] = [
    { brokerId: s.coordinators.transaction },
    { brokerId: s.leaderOf(0), keep: 'all' as const },
  ]
  return [
    {
      api: describeTransactions,
      run: () =>
        s.ask(
          describeTransactions,
          { transactionalIds: s.some(() => s.name(s.pick(TRANSACTIONAL_IDS))) },
          toCoordinator,
        ),
    },
    {
      api: listTransactions,
      run: () => {
        const request = {
          stateFilters: s.chance(0.5)
            ? []
            : s.some(() =>
                s.pick([
                  'Ongoing',
                  'Empty',
                  'CompleteCommit',
                  'CompleteAbort',
                  'ongoing',
                  'Dead',
                  'PrepareEpochFence',
                ]),
              ),
          durationFilter: s.mostly(-1, MAX_INT32),
          transactionalIdPattern: s.mostly(null, '.*txn', 'txn', '(', ''),
        }
        return s.ask(listTransactions, request, { ...toCoordinator, keep: ['durationFilter'] })
      },
    },
    {
      api: describeProducers,
      run: () => s.ask(describeProducers, { topics: [{ name, partitionIndexes: [0] }] }, toLeader),
    },
    {
      api: fetch,
      run: () => {
        const partitions = [
          { partition: 0, fetchOffset: s.mostly(0, 1, 2), partitionMaxBytes: s.mostly(MAX_INT32, 1) },
        ]
        return s.ask(
          fetch,
          { isolationLevel: s.mostly(1, 0), topics: [{ topic: name, topicId, partitions }] },
          toLeader,
        )
      },
    },
    {
      api: listOffsets,
      run: () => {
        const topics = [{ name, partitions: [{ partitionIndex: 0, timestamp: s.mostly(-1, 0) }] }]
        return s.ask(listOffsets, { replicaId: -1, isolationLevel: s.mostly(1, 0), topics }, toLeader)
      },
    },
    {
      api: offsetFetch,
      run: () => {
        const group = {
          groupId: s.name('group'),
          topics: s.chance(0.3) ? null : [{ name, topicId, partitionIndexes: [0, 1] }],
        }
        const topics = group.topics && [{ name, partitionIndexes: [0, 1] }]
        return s.ask(
          offsetFetch,
          { ...group, topics, groups: [group], requireStable: s.chance(0.7) },
          { keep: ['groupId'] },
        )
      },
    },
  ]
}
