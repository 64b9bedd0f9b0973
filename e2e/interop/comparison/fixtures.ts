/** The topics, records and rights with which sequences start. */

import { createAcls } from '#broker/protocol/generated/create-acls'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { describeTransactions } from '#broker/protocol/generated/describe-transactions'
import { endTxn } from '#broker/protocol/generated/end-txn'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { offsetFetch } from '#broker/protocol/generated/offset-fetch'
import { produce } from '#broker/protocol/generated/produce'
import { type BatchInput, encodeBatch } from '#broker/protocol/record-batch-records'
import { expectEqual } from '../checks.ts'
import { listErrors, PLACED_PARTITION_COUNT } from './normalize.ts'
import { waitUntil } from './peer.ts'
import type { Sequence, Topic } from './sequence.ts'

export const PARTITION_COUNT = PLACED_PARTITION_COUNT
export const TIMEOUT_MS = 20_000

/** The timestamps of records are small, so that they differ from the clock. The topics keep their records for ever. */
export const FIRST_TIMESTAMP_MS = 1_000

/** The names of all groups and transactional ids, without the prefix. */
export const GROUPS = ['group', 'other-group']
export const TRANSACTIONAL_IDS = ['txn', 'other-txn']

/** Creates a topic whose replicas are on the same brokers in both clusters, and waits for its leaders. */
export async function createTopic(
  s: Sequence,
  suffix: string,
  configs: Record<string, string> = {},
): Promise<Topic> {
  const name = s.name(`placed-${suffix}`)
  const assignments = Array.from({ length: PARTITION_COUNT }, (_, partitionIndex) => ({
    partitionIndex,
    brokerIds: s.peer.brokerIds.map((_, index) => s.leaderOf(partitionIndex + index)),
  }))
  const entries = Object.entries({ 'retention.ms': '-1', ...configs }).map(([name, value]) => ({
    name,
    value,
  }))
  const topic = { name, numPartitions: -1, replicationFactor: -1, assignments, configs: entries }
  const response = await s.call(createTopics, { topics: [topic], timeoutMs: TIMEOUT_MS })
  expectEqual('errors of CreateTopics', listErrors(response), [])
  const topicId = response.topics[0]?.topicId ?? ''
  s.aliases.set(topicId, `id of ${suffix}`)
  for (const { partitionIndex } of assignments) {
    const request = { replicaId: -1, topics: [{ name, partitions: [{ partitionIndex, timestamp: -1 }] }] }
    const options = { brokerId: s.leaderOf(partitionIndex) }
    await waitUntil(
      'the partition has a leader',
      async () => listErrors(await s.call(listOffsets, request, options)).length === 0,
    )
  }
  return { name, topicId }
}

export function createBatch(s: Sequence, recordCount: number, header: Partial<BatchInput> = {}): Buffer {
  const records = Array.from({ length: recordCount }, () => ({
    timestampMs: FIRST_TIMESTAMP_MS + s.below(10),
    key: s.chance(0.1) ? null : Buffer.from([s.below(3)]),
    value: Buffer.from([s.below(256)]),
  }))
  return encodeBatch({ records, ...header })
}

/** Appends batches of three records to partition 0. */
export async function fillTopic(s: Sequence, topic: Topic, batchCount: number): Promise<void> {
  for (let index = 0; index < batchCount; index += 1) {
    const topicData = [{ ...topic, partitionData: [{ index: 0, records: createBatch(s, 3) }] }]
    const response = await s.call(
      produce,
      { acks: -1, timeoutMs: TIMEOUT_MS, topicData },
      { brokerId: s.leaderOf(0) },
    )
    expectEqual('errors of Produce', listErrors(response), [])
  }
}

/** The ids of ACL operations. */
export const [READ, DESCRIBE, DESCRIBE_CONFIGS] = [3, 8, 10]
const [WRITE, CREATE, DELETE, ALTER, ALTER_CONFIGS] = [4, 5, 6, 7, 11]

/** Gives the guest these operations, or else random ones, on the topics, groups and transactional ids of this sequence. */
export async function grantRights(s: Sequence, granted: readonly number[] | null): Promise<void> {
  const topicOperations = [READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS]
  const resources = [
    ...['placed-a', 'placed-b', 'new', 'unknown'].map((name) => ({
      type: 2,
      name,
      operations: topicOperations,
    })),
    ...GROUPS.map((name) => ({
      type: 3,
      name,
      operations: [READ, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS],
    })),
    ...TRANSACTIONAL_IDS.map((name) => ({ type: 5, name, operations: [WRITE, WRITE, DESCRIBE] })),
  ]
  const creations = resources.flatMap(({ type, name, operations }) => {
    const fraction = s.pick([0, 0.3, 0.6, 0.9])
    return [
      ...new Set(operations.filter((operation) => granted?.includes(operation) ?? s.chance(fraction))),
    ].map((operation) => ({
      resourceType: type,
      resourceName: s.name(name),
      resourcePatternType: 4,
      principal: 'User:guest',
      host: '*',
      operation,
      permissionType: 3,
    }))
  })
  if (creations.length > 0) await s.call(createAcls, { creations })
}

/** Waits until the transaction of this sequence is no longer ending. */
export function waitForMarkers(s: Sequence): Promise<void> {
  return waitUntil('the markers are written', async () => {
    const { transactionStates } = await s.call(
      describeTransactions,
      { transactionalIds: [s.name('txn')] },
      { brokerId: s.coordinators.transaction },
    )
    return transactionStates.every(({ transactionState }) => !transactionState.startsWith('Prepare'))
  })
}

/** Appends a transaction of three records to partition 0. */
export async function writeTransaction(s: Sequence, topic: Topic, committed: boolean): Promise<void> {
  const [transactionalId, toCoordinator] = [s.name('txn'), { brokerId: s.coordinators.transaction }]
  const { producerId, producerEpoch } = await s.call(
    initProducerId,
    { transactionalId, transactionTimeoutMs: 600_000 },
    toCoordinator,
  )
  const records = createBatch(s, 3, { producerId, producerEpoch, baseSequence: 0, isTransactional: true })
  const topicData = [{ ...topic, partitionData: [{ index: 0, records }] }]
  await s.call(
    produce,
    { transactionalId, acks: -1, timeoutMs: TIMEOUT_MS, topicData },
    { brokerId: s.leaderOf(0) },
  )
  await s.call(endTxn, { transactionalId, producerId, producerEpoch, committed }, toCoordinator)
  await waitForMarkers(s)
}

/** Kafka can respond to JoinGroup before the group is committed, but describes only what is. A stable read waits. */
export async function waitForGroupLog(s: Sequence): Promise<void> {
  await s.call(offsetFetch, { groups: [{ groupId: s.name('group'), topics: [] }], requireStable: true })
}
