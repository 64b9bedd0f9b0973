/**
 * Tests protocol details that clients depend on ("quirks"). This file covers quirks 11 to 21, and `quirks.test.ts`
 * covers quirks 1 to 10.
 */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { KafkaClient } from '#broker/client'
import { apiVersions } from '#broker/protocol/generated/api-versions'
import { createTopics } from '#broker/protocol/generated/create-topics'
import { deleteTopics } from '#broker/protocol/generated/delete-topics'
import { type FetchRequestInput, fetch } from '#broker/protocol/generated/fetch'
import { heartbeat } from '#broker/protocol/generated/heartbeat'
import { joinGroup } from '#broker/protocol/generated/join-group'
import { metadata } from '#broker/protocol/generated/metadata'
import { produce } from '#broker/protocol/generated/produce'
import { syncGroup } from '#broker/protocol/generated/sync-group'
import { errorCode, errorNameOf } from '#broker/protocol/kafka-error'
import { BATCH_FIELD_POSITIONS, writeCrc } from '#broker/protocol/record-batch'
import { encodeBatch } from '#broker/protocol/record-batch-records'
import { errors } from '#broker/protocol/schema/errors'
import { systemRuntime } from '#broker/system'
import {
  buildProduceRequest,
  createRecord,
  createTopic,
  eventually,
  findCoordinatorAddress,
  responseErrorName,
  sendFetch,
  sendProduce,
} from '../clients/raw-calls.ts'
import { RawClient } from '../clients/raw-client.ts'
import { uniqueName, useCluster } from '../clients/wire-cluster.ts'

const MAX_INT32 = 2_147_483_647

const { bootstrap, cluster } = useCluster({
  brokers: 2,
  configs: { 'num.partitions': '4', 'socket.request.max.bytes': '2000000' },
})

let client: RawClient
const extraClients: RawClient[] = []
beforeEach(async () => {
  client = await RawClient.connect(bootstrap())
})
afterEach(() => {
  for (const connection of [client, ...extraClients.splice(0)]) connection.close()
  expect(cluster().supervisor.nodes.map(({ state, error }) => [state, error])).toEqual(
    cluster().supervisor.nodes.map(() => ['running', null]),
  )
})

async function connectExtraClient(address = bootstrap()): Promise<RawClient> {
  const newClient = await RawClient.connect(address)
  extraClients.push(newClient)
  return newClient
}

describe('quirk 11: producer epochs and sequence numbers', () => {
  const idempotentBatch = (
    producerId: number,
    baseSequence: number,
    options: { epoch?: number; count?: number } = {},
  ) => ({
    records: Array.from({ length: options.count ?? 1 }, () => createRecord('v')),
    producerId,
    producerEpoch: options.epoch ?? 0,
    baseSequence,
  })

  it('accepts any first sequence number from an unknown producer', async () => {
    const topic = await createTopic(client, uniqueName('unknown'))
    expect(await sendProduce(client, topic, idempotentBatch(900, 41))).toMatchObject({
      errorCode: 0,
      baseOffset: 0,
    })
  })

  it.each([3, 9, 13])(
    'returns the original offset for a retry of any of the last five batches, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('again'))
      const produceBatch = (sequence: number) =>
        sendProduce(client, topic, idempotentBatch(901, sequence), { version })
      for (let sequence = 0; sequence < 7; sequence += 1) await produceBatch(sequence)
      for (let sequence = 2; sequence < 7; sequence += 1) {
        expect(await produceBatch(sequence)).toMatchObject({ errorCode: 0, baseOffset: sequence })
      }
      expect((await sendFetch(client, topic, 0)).highWatermark).toBe(7)
      expect(responseErrorName(await produceBatch(9))).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
      expect(responseErrorName(await produceBatch(1))).not.toBe('NONE')
    },
  )

  it('rejects a lower epoch, and accepts a higher epoch only with sequence number 0', async () => {
    const topic = await createTopic(client, uniqueName('epochs'))
    const produceBatch = async (epoch: number, sequence: number) =>
      responseErrorName(await sendProduce(client, topic, idempotentBatch(902, sequence, { epoch })))
    expect(await produceBatch(5, 0)).toBe('NONE')
    expect(await produceBatch(4, 1)).toBe('INVALID_PRODUCER_EPOCH')
    expect(await produceBatch(6, 1)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER')
    expect(await produceBatch(6, 0)).toBe('NONE')
  })

  it('wraps sequence numbers around to 0 after 2^31-1', async () => {
    const topic = await createTopic(client, uniqueName('wrap'))
    expect(
      responseErrorName(await sendProduce(client, topic, idempotentBatch(903, MAX_INT32 - 1, { count: 4 }))),
    ).toBe('NONE')
    expect(await sendProduce(client, topic, idempotentBatch(903, MAX_INT32 - 1, { count: 4 }))).toMatchObject(
      {
        baseOffset: 0,
      },
    )
    expect(responseErrorName(await sendProduce(client, topic, idempotentBatch(903, 2)))).toBe('NONE')
  })
})

describe('quirks 12 and 13: fields of record batches', () => {
  it('12: overwrites the leader epoch in a produced batch', async () => {
    const topic = await createTopic(client, uniqueName('epoch'))
    for (const partitionLeaderEpoch of [-1, 0, 4_711]) {
      expect(
        responseErrorName(
          await sendProduce(client, topic, { records: [createRecord('v')], partitionLeaderEpoch }),
        ),
      ).toBe('NONE')
    }
    const { batches } = await sendFetch(client, topic, 0)
    expect(batches.map((batch) => batch.partitionLeaderEpoch)).toEqual([0, 0, 0])
  })

  it.each([3, 9, 13])('13: rejects control batches and corrupt batches in v%i', async (version) => {
    const topic = await createTopic(client, uniqueName('forged'))
    const modifiedBatch = (modify: (batch: Buffer) => void, hasValidCrc = true) => {
      const batch = encodeBatch({ records: [createRecord('a'), createRecord('b')] })
      modify(batch)
      if (hasValidCrc) writeCrc(batch, 0, batch.length)
      return batch
    }
    const outcome = async (batch: Buffer) =>
      responseErrorName(await sendProduce(client, topic, batch, { version }))
    expect(
      await outcome(
        encodeBatch({
          records: [createRecord('a')],
          isControl: true,
          producerId: 1,
          producerEpoch: 0,
          baseSequence: 0,
        }),
      ),
    ).toBe('INVALID_RECORD')
    expect(
      await outcome(modifiedBatch((batch) => batch.writeInt32BE(5, BATCH_FIELD_POSITIONS.lastOffsetDelta))),
    ).toBe('INVALID_RECORD')
    expect(await outcome(modifiedBatch((batch) => batch.writeUInt8(1, batch.length - 1), false))).toBe(
      'CORRUPT_MESSAGE',
    )
    expect(await outcome(modifiedBatch((batch) => batch.writeInt8(0, BATCH_FIELD_POSITIONS.magic)))).toBe(
      'INVALID_RECORD',
    )
    expect(await outcome(modifiedBatch((batch) => batch.writeInt8(3, BATCH_FIELD_POSITIONS.magic)))).toBe(
      'CORRUPT_MESSAGE',
    )
    expect((await sendFetch(client, topic, 0)).highWatermark).toBe(0)
  })
})

describe('quirk 14: acks', () => {
  it.each([3, 9, 13])(
    'sends no response for acks=0, and closes the connection if such a request fails, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('silent'))
      const batch = { records: [createRecord('v')] }
      const correlationId = client.sendRequest(
        produce,
        buildProduceRequest(topic, batch, { version, acks: 0 }),
        version,
      )
      await client.call(apiVersions, {}, 0)
      expect(client.responseCorrelationIds).not.toContain(correlationId)
      expect((await sendFetch(client, topic, 0)).highWatermark).toBe(1)
      client.sendRequest(
        produce,
        buildProduceRequest(topic, Buffer.from('noise'), { version, acks: 0 }),
        version,
      )
      await client.waitForClose()
    },
  )

  it.each([7, -3])('rejects acks=%i with INVALID_REQUIRED_ACKS', async (acks) => {
    const topic = await createTopic(client, uniqueName('acks'))
    expect((await sendProduce(client, topic, { records: [createRecord('v')] }, { acks })).errorCode).toBe(21)
  })
})

describe('quirk 15: order of responses', () => {
  it('responds in the order of the requests', async () => {
    const topic = await createTopic(client, uniqueName('order'))
    const correlationIds: number[] = []
    for (let round = 0; round < 40; round += 1) {
      const batch = { records: [createRecord('v')] }
      correlationIds.push(client.sendRequest(produce, buildProduceRequest(topic, batch, { version: 9 }), 9))
      correlationIds.push(client.sendRequest(metadata, { topics: null }, 9))
      const name = uniqueName('order')
      const topicSpec = { name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }
      if (round % 20 === 0)
        correlationIds.push(client.sendRequest(createTopics, { topics: [topicSpec], timeoutMs: 1_000 }, 5))
      correlationIds.push(client.sendRequest(apiVersions, {}, 0))
    }
    await client.waitForFrame(correlationIds.at(-1) ?? 0)
    expect(client.responseCorrelationIds.slice(-correlationIds.length)).toEqual(correlationIds)
  })
})

describe('quirk 17: read_committed', () => {
  it('returns all records of a topic without transactions', async () => {
    const topic = await createTopic(client, uniqueName('committed'))
    await sendProduce(client, topic, { records: [createRecord('a'), createRecord('b')] })
    for (const version of [4, 11, 13]) {
      const fetchedPartition = await sendFetch(client, topic, 0, { version, isolationLevel: 1 })
      expect(fetchedPartition).toMatchObject({ lastStableOffset: 2, highWatermark: 2 })
      expect(fetchedPartition.abortedTransactions ?? []).toEqual([])
      expect(fetchedPartition.batches).toHaveLength(1)
    }
  })

  it('lists the aborted transactions that overlap the fetched records, and returns no records beyond the last stable offset', async () => {
    const topic = await createTopic(client, uniqueName('aborted'))
    const kafkaClient = new KafkaClient({
      bootstrapServers: bootstrap().split(','),
      clientId: 'quirk-17',
      runtime: systemRuntime,
    })
    const writeTransaction = async (id: string, count: number, endAction: 'commit' | 'abort' | 'leave') => {
      const producer = kafkaClient.transactionalProducer({ transactionalId: uniqueName(id) })
      await producer.begin()
      for (let index = 0; index < count; index += 1)
        await producer.send({
          topic: topic.name,
          partition: 0,
          key: null,
          value: Buffer.from(`${id}-${index}`),
        })
      if (endAction === 'commit') await producer.commit()
      if (endAction === 'abort') await producer.abort()
    }
    await writeTransaction('first', 2, 'abort') // offsets 0 and 1, marker at 2
    await writeTransaction('second', 2, 'commit') // offsets 3 and 4, marker at 5
    await writeTransaction('third', 1, 'abort') // offset 6, marker at 7
    await writeTransaction('fourth', 1, 'leave') // 8
    await sendProduce(client, topic, { records: [createRecord('plain')] }) // offset 9, after the open transaction
    const abortedFirstOffsets = ({ abortedTransactions }: Awaited<ReturnType<typeof sendFetch>>) =>
      abortedTransactions?.map(({ firstOffset }) => firstOffset) ?? null
    for (const version of [4, 11, 12, 13]) {
      const committedFetch = await sendFetch(client, topic, 0, { version, isolationLevel: 1 })
      expect(committedFetch).toMatchObject({ lastStableOffset: 8, highWatermark: 10 })
      expect(committedFetch.batches.at(-1)?.lastOffset).toBe(7)
      expect(abortedFirstOffsets(committedFetch)).toEqual([0, 6])
      // An aborted transaction that ends before the fetch offset is not in the response.
      expect(abortedFirstOffsets(await sendFetch(client, topic, 1, { version, isolationLevel: 1 }))).toEqual([
        0, 6,
      ])
      expect(abortedFirstOffsets(await sendFetch(client, topic, 3, { version, isolationLevel: 1 }))).toEqual([
        6,
      ])
      const uncommittedFetch = await sendFetch(client, topic, 0, { version })
      expect(abortedFirstOffsets(uncommittedFetch)).toBe(null)
      expect(uncommittedFetch.batches.at(-1)?.lastOffset).toBe(9)
    }
    await kafkaClient.close()
  })
})

describe('quirk 18: classic groups', () => {
  const joinRequest = (groupId: string, memberId = '', groupInstanceId: string | null = null) => ({
    groupId,
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    memberId,
    ...(groupInstanceId === null ? {} : { groupInstanceId }),
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: Buffer.alloc(4) }],
  })

  it('responds to the first JoinGroup with MEMBER_ID_REQUIRED and a member id, in v4 and later', async () => {
    const groupId = uniqueName('join')
    const coordinatorClient = await connectExtraClient(await findCoordinatorAddress(client, groupId))
    const first = await coordinatorClient.call(joinGroup, joinRequest(groupId), 4)
    expect(responseErrorName(first)).toBe('MEMBER_ID_REQUIRED')
    expect(first.memberId).not.toBe('')
    const second = await coordinatorClient.call(joinGroup, joinRequest(groupId, first.memberId), 4)
    expect(second).toMatchObject({ errorCode: 0, memberId: first.memberId, leader: first.memberId })
    const oldVersionGroup = uniqueName('join')
    const otherCoordinatorClient = await connectExtraClient(
      await findCoordinatorAddress(client, oldVersionGroup),
    )
    expect(
      responseErrorName(await otherCoordinatorClient.call(joinGroup, joinRequest(oldVersionGroup), 2)),
    ).toBe('NONE')
  })

  it('fences a static member after another member joins with the same instance id', async () => {
    const groupId = uniqueName('static')
    const address = await findCoordinatorAddress(client, groupId)
    const [first, second] = [await connectExtraClient(address), await connectExtraClient(address)]
    const firstJoin = await first.call(joinGroup, joinRequest(groupId, '', 'instance'), 5)
    expect(responseErrorName(firstJoin)).toBe('NONE')
    const syncRequest = {
      groupId,
      generationId: firstJoin.generationId,
      memberId: firstJoin.memberId,
      groupInstanceId: 'instance',
    }
    await first.call(
      syncGroup,
      { ...syncRequest, assignments: [{ memberId: firstJoin.memberId, assignment: Buffer.alloc(2) }] },
      3,
    )
    const secondJoin = await second.call(joinGroup, joinRequest(groupId, '', 'instance'), 5)
    expect(responseErrorName(secondJoin)).toBe('NONE')
    const heartbeatRequest = {
      groupId,
      generationId: firstJoin.generationId,
      memberId: firstJoin.memberId,
      groupInstanceId: 'instance',
    }
    expect(responseErrorName(await first.call(heartbeat, heartbeatRequest, 3))).toBe('FENCED_INSTANCE_ID')
  })

  it('responds to existing members with REBALANCE_IN_PROGRESS during a rebalance', async () => {
    const groupId = uniqueName('rebalance')
    const address = await findCoordinatorAddress(client, groupId)
    const [first, second] = [await connectExtraClient(address), await connectExtraClient(address)]
    const joinResponse = await first.call(joinGroup, joinRequest(groupId), 2)
    const memberFields = { groupId, generationId: joinResponse.generationId, memberId: joinResponse.memberId }
    const assignments = [{ memberId: joinResponse.memberId, assignment: Buffer.alloc(2) }]
    expect(responseErrorName(await first.call(syncGroup, { ...memberFields, assignments }, 1))).toBe('NONE')
    second.sendRequest(joinGroup, joinRequest(groupId), 2) // starts a rebalance and waits for the first member
    await eventually('a rebalance', async () => {
      const outcome = responseErrorName(await first.call(heartbeat, memberFields, 1))
      expect(['NONE', 'REBALANCE_IN_PROGRESS']).toContain(outcome)
      return outcome === 'REBALANCE_IN_PROGRESS' ? true : null
    })
    expect(responseErrorName(await first.call(syncGroup, { ...memberFields, assignments: [] }, 1))).toBe(
      'REBALANCE_IN_PROGRESS',
    )
    expect(responseErrorName(await first.call(heartbeat, { ...memberFields, memberId: 'unknown' }, 1))).toBe(
      'UNKNOWN_MEMBER_ID',
    )
  })
})

describe('quirk 19: fetch sessions', () => {
  const sendFetch = (request: Partial<FetchRequestInput>, version = 12) =>
    client.call(fetch, { maxWaitMs: 0, minBytes: 1, topics: [], ...request }, version)
  const topicsToFetch = (topic: string, fetchOffset: number) => [
    { topic, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 10_000 }] },
  ]

  it.each([7, 12])(
    'opens a session with epoch 0, closes it with epoch -1, and rejects unexpected epochs, in v%i',
    async (version) => {
      const topic = await createTopic(client, uniqueName('session'))
      const { sessionId } = await sendFetch(
        { sessionEpoch: 0, topics: topicsToFetch(topic.name, 0) },
        version,
      )
      expect(sessionId).toBeGreaterThan(0)
      expect((await sendFetch({ sessionId, sessionEpoch: 1 }, version)).responses).toEqual([])
      await sendProduce(client, topic, { records: [createRecord('v')] })
      expect((await sendFetch({ sessionId, sessionEpoch: 2 }, version)).responses).toHaveLength(1)
      expect(responseErrorName(await sendFetch({ sessionId, sessionEpoch: 2 }, version))).toBe(
        'INVALID_FETCH_SESSION_EPOCH',
      )
      expect((await sendFetch({ sessionId, sessionEpoch: -1 }, version)).sessionId).toBe(0)
      expect(responseErrorName(await sendFetch({ sessionId, sessionEpoch: 3 }, version))).toBe(
        'FETCH_SESSION_ID_NOT_FOUND',
      )
    },
  )

  it('caches at most 1,000 sessions, and serves further clients without a session', async () => {
    const topic = await createTopic(client, uniqueName('slots'))
    await sendProduce(client, topic, { records: [createRecord('v')] })
    const sessionIds: number[] = []
    for (let count = 0; count < 1_005; count += 1) {
      const response = await sendFetch({ sessionEpoch: 0, topics: topicsToFetch(topic.name, 0) })
      expect(response.responses[0]?.partitions[0]?.records?.length).toBeGreaterThan(0)
      sessionIds.push(response.sessionId)
    }
    expect(sessionIds.at(-1)).toBe(0)
    expect(new Set(sessionIds.filter((id) => id > 0)).size).toBeLessThanOrEqual(1_000)
    for (const sessionId of sessionIds) if (sessionId > 0) await sendFetch({ sessionId, sessionEpoch: -1 })
  })
})

describe('quirk 20: topic ids', () => {
  it('assigns a new id to a topic that is created again, and rejects the old id', async () => {
    const name = uniqueName('phoenix')
    const deletedTopic = await createTopic(client, name)
    await sendProduce(client, deletedTopic, { records: [createRecord('old')] }, { version: 13 })
    const deleteResponse = await client.call(
      deleteTopics,
      { topics: [], topicNames: [name], timeoutMs: 1_000 },
      3,
    )
    expect(deleteResponse.responses.map(responseErrorName)).toEqual(['NONE'])
    await eventually('the topic to be deleted', async () => {
      const { topics } = await client.call(metadata, { topics: null }, 9)
      return topics.some((topic) => topic.name === name) ? null : true
    })
    const newTopic = await createTopic(client, name)
    expect(newTopic.topicId).not.toBe(deletedTopic.topicId)
    expect(responseErrorName(await sendFetch(client, deletedTopic, 0, { version: 13 }))).toBe(
      'UNKNOWN_TOPIC_ID',
    )
    expect(
      responseErrorName(
        await sendProduce(client, deletedTopic, { records: [createRecord('v')] }, { version: 13 }),
      ),
    ).toBe('UNKNOWN_TOPIC_ID')
    const metadataById = await client.call(
      metadata,
      { topics: [{ name: null, topicId: deletedTopic.topicId }] },
      12,
    )
    expect(metadataById.topics.map(responseErrorName)).toEqual(['UNKNOWN_TOPIC_ID'])
    expect(await sendFetch(client, newTopic, 0)).toMatchObject({ errorCode: 0, highWatermark: 0 })
  })

  it('returns UNKNOWN_TOPIC_OR_PARTITION or INCONSISTENT_TOPIC_ID in a fetch session after the topic is deleted', async () => {
    const name = uniqueName('session-phoenix')
    const deletedTopic = await createTopic(client, name)
    const sendFetch = (request: Partial<FetchRequestInput>) =>
      client.call(fetch, { maxWaitMs: 0, minBytes: 1, topics: [], ...request }, 13)
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 10_000 }]
    const { sessionId } = await sendFetch({
      sessionEpoch: 0,
      topics: [{ topicId: deletedTopic.topicId, partitions }],
    })
    await client.call(deleteTopics, { topics: [{ name }], timeoutMs: 1_000 }, 6)
    let sessionEpoch = 1
    const partitionError = await eventually('a partition error in the fetch session', async () => {
      const response = await sendFetch({ sessionId, sessionEpoch: sessionEpoch++ })
      return response.responses[0]?.partitions[0] ?? null
    })
    expect(['UNKNOWN_TOPIC_OR_PARTITION', 'INCONSISTENT_TOPIC_ID']).toContain(
      responseErrorName(partitionError),
    )
  })
})

describe('quirk 21: error codes', () => {
  it('defines only error codes that clients know', () => {
    for (const name of Object.keys(errors)) {
      // The cast is safe, because `name` is a key of `errors`.
      const code = errorCode(name as keyof typeof errors)
      expect(code).toBeLessThanOrEqual(136)
      expect(errorNameOf(code)).toBe(name)
    }
  })

  it('returns UNKNOWN_TOPIC_OR_PARTITION for an unknown partition in Fetch v4', async () => {
    const { name } = await createTopic(client, uniqueName('era'))
    const partitions = [{ partition: 9, fetchOffset: 0, partitionMaxBytes: 1 }]
    const v4Response = await client.call(
      fetch,
      { maxWaitMs: 0, minBytes: 0, topics: [{ topic: name, partitions }] },
      4,
    )
    expect(v4Response.responses[0]?.partitions.map(({ errorCode: code }) => errorNameOf(code))).toEqual([
      'UNKNOWN_TOPIC_OR_PARTITION',
    ])
  })
})
