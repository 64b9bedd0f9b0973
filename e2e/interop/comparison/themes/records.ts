/** Writes, reads and deletes records, with idempotent producers and fetch sessions. */

import { deleteRecords } from '#broker/protocol/generated/delete-records'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { describeProducers } from '#broker/protocol/generated/describe-producers'
import { fetch } from '#broker/protocol/generated/fetch'
import { initProducerId } from '#broker/protocol/generated/init-producer-id'
import { listOffsets } from '#broker/protocol/generated/list-offsets'
import { offsetForLeaderEpoch } from '#broker/protocol/generated/offset-for-leader-epoch'
import { produce } from '#broker/protocol/generated/produce'
import { BATCH_FIELD_POSITIONS, writeCrc } from '#broker/protocol/record-batch'
import {
  createBatch,
  createTopic,
  FIRST_TIMESTAMP_MS,
  fillTopic,
  PARTITION_COUNT,
  TIMEOUT_MS,
} from '../fixtures.ts'
import { listErrors } from '../normalize.ts'
import { MAX_INT32 } from '../request-shapes.ts'
import type { Action, Sequence, Theme, Topic } from '../sequence.ts'

/** The size of an uncompressed batch with three records. */
const BATCH_BYTES = 88

export const records: Theme = async (s) => {
  const configs = s.pick([
    {},
    { 'message.timestamp.type': 'LogAppendTime' },
    { 'cleanup.policy': 'compact' },
    { 'max.message.bytes': '80' },
    { 'message.timestamp.before.max.ms': '1000' },
  ])
  const topics: [Topic, Topic] = [await createTopic(s, 'a'), await createTopic(s, 'b', configs)]
  await fillTopic(s, topics[0], 3)
  const { producerId } = await s.call(initProducerId, { transactionalId: null })
  s.aliases.set(producerId, 'the producer')
  const nextSequences = new Map<string, number>()
  let producerEpoch = 0
  // Kafka's search for the highest timestamp also finds deleted records.
  let hasDeleted = false
  const pickTopic = () => s.mostly(topics[0], topics[1])
  const pickPartition = () => s.mostly(0, 1, 1, PARTITION_COUNT)
  const toLeader = () => ({ brokerId: s.mostly(s.leaderOf(0), s.leaderOf(1)) })

  const write = async () => {
    const [topic, index, recordCount] = [s.pick(topics), pickPartition(), 1 + s.below(3)]
    if (s.chance(0.1)) producerEpoch += 1
    const key = `${topic.name} ${index} ${producerEpoch}`
    const next = nextSequences.get(key) ?? 0
    const baseSequence = s.mostly(next, 0, next + 1, Math.max(0, next - recordCount))
    const header = s.chance(0.5)
      ? {}
      : { producerId, baseSequence, producerEpoch: s.mostly(producerEpoch, 0) }
    const topicData = [
      {
        ...topic,
        partitionData: [
          {
            index,
            records: damageSometimes(
              s,
              createBatch(s, recordCount, {
                ...header,
                compression: s.mostly('none', 'gzip', 'snappy', 'lz4', 'zstd'),
              }),
            ),
          },
        ],
      },
    ]
    const request = { acks: s.chance(0.95) ? -1 : 2, timeoutMs: TIMEOUT_MS, topicData }
    const { response } = await s.ask(produce, request, { brokerId: s.leaderOf(index) })
    if ('producerId' in header && listErrors(response).length === 0)
      nextSequences.set(key, baseSequence + recordCount)
  }

  /** Fetch sessions then contain the id of a deleted topic. */
  const recreate = async () => {
    const options = { user: 'root', keep: 'all' } as const
    const { name } = topics[1]
    await s.ask(deleteTopics, { topicNames: [name], topics: [{ name }], timeoutMs: TIMEOUT_MS }, options)
    s.aliases.set(topics[1].topicId, `deleted id ${s.transcript.length}`)
    await s.settle()
    await fetchAction.run()
    topics[1] = await createTopic(s, 'b', configs)
    await s.settle()
  }
  const fetchAction = createFetchAction(s, topics)

  return [
    ...(s.chance(0.3) ? [{ api: deleteTopics, run: recreate }] : []),
    { api: produce, weight: 4, run: write },
    fetchAction,
    {
      api: listOffsets,
      weight: 2,
      run: () => {
        const timestamp = s.pick([
          -1,
          -2,
          hasDeleted ? -1 : -3,
          -4,
          -5,
          -6,
          -7,
          0,
          FIRST_TIMESTAMP_MS + s.below(12),
        ])
        const topics = s.some(() => ({
          name: pickTopic().name,
          partitions: [{ partitionIndex: pickPartition(), timestamp }],
        }))
        return s.ask(
          listOffsets,
          { replicaId: -1, isolationLevel: s.below(2), topics, timeoutMs: TIMEOUT_MS },
          { ...toLeader(), keep: ['replicaId', 'timestamp'] },
        )
      },
    },
    {
      api: deleteRecords,
      run: () => {
        hasDeleted = true
        const partitions = [{ partitionIndex: pickPartition(), offset: s.mostly(s.below(6), -1, 100) }]
        return s.ask(
          deleteRecords,
          { topics: [{ name: pickTopic().name, partitions }], timeoutMs: TIMEOUT_MS },
          toLeader(),
        )
      },
    },
    {
      api: offsetForLeaderEpoch,
      run: () => {
        const topics = s.some(() => ({
          topic: pickTopic().name,
          partitions: [{ partition: pickPartition(), leaderEpoch: s.mostly(0, -1, 1) }],
        }))
        return s.ask(offsetForLeaderEpoch, { replicaId: -1, topics }, toLeader())
      },
    },
    {
      api: describeProducers,
      run: () =>
        s.ask(
          describeProducers,
          { topics: s.some(() => ({ name: pickTopic().name, partitionIndexes: s.some(pickPartition) })) },
          toLeader(),
        ),
    },
  ]
}

/** Sometimes changes a field of the batch's header, with or without a new checksum. */
function damageSometimes(s: Sequence, batch: Buffer): Buffer {
  if (s.isSweep || s.chance(0.85)) return batch
  const { lastOffsetDelta, recordCount, maxTimestamp, baseSequence } = BATCH_FIELD_POSITIONS
  batch.writeInt32BE(
    s.pick([-1, 0, 1, 5]),
    s.pick([lastOffsetDelta, recordCount, maxTimestamp + 4, baseSequence]),
  )
  if (s.chance(0.8)) writeCrc(batch, 0, batch.length)
  return batch
}

/** Fetches from the leader of partition 0, without a session or in one. */
function createFetchAction(s: Sequence, topics: readonly [Topic, Topic]): Action {
  let session = { id: 0, epoch: 0, version: fetch.maxVersion }
  const pickSize = () => s.mostly(MAX_INT32, 0, 1, BATCH_BYTES, 2 * BATCH_BYTES + 30)
  // A follower would answer from a high watermark that lags.
  const pickPartition = () =>
    s.peer.brokerIds.length > 1 ? s.mostly(0, PARTITION_COUNT) : s.mostly(0, 1, 1, PARTITION_COUNT)
  const pickTopic = () => {
    const { name, topicId } = s.mostly(...topics)
    return { topic: name, topicId }
  }
  const run = async () => {
    const isIncremental = session.id !== 0 && s.chance(0.7)
    const version = isIncremental && !s.isSweep && s.chance(0.9) ? session.version : s.versionOf(fetch)
    const request = {
      ...s.mostly(
        {},
        { maxWaitMs: 20, minBytes: s.pick([-1, 1, MAX_INT32]) },
        { maxWaitMs: -1, minBytes: 1 },
      ),
      maxBytes: pickSize(),
      isolationLevel: s.below(2),
      sessionId: isIncremental || s.chance(0.2) ? session.id : 0,
      sessionEpoch: isIncremental ? session.epoch : s.pick([-1, 0]),
      topics: s
        .some(() => ({
          ...pickTopic(),
          partitions: [
            {
              partition: pickPartition(),
              fetchOffset: s.pick([0, 0, 3, 9, s.below(14)]),
              partitionMaxBytes: pickSize(),
              currentLeaderEpoch: s.pick([-1, 0]),
              lastFetchedEpoch: s.mostly(-1, 0, 0, 1),
            },
          ],
        }))
        .slice(isIncremental && s.chance(0.4) ? 2 : 0),
      forgottenTopicsData: s.chance(0.2) ? [{ ...pickTopic(), partitions: [pickPartition()] }] : [],
    }
    const keep = ['replicaId', 'replicaState', ...(s.peer.brokerIds.length > 1 ? ['partition'] : [])]
    const sent = await s.ask(fetch, request, { version, brokerId: s.leaderOf(0), keep })
    if (sent.response?.errorCode === 0 && sent.response.sessionId !== 0)
      session = { id: sent.response.sessionId, epoch: sent.request.sessionEpoch + 1, version }
  }
  return { api: fetch, weight: 9, run }
}
