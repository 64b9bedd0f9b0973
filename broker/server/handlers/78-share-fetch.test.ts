import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { errorCode } from '../../protocol/kafka-error.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import {
  ACK,
  initializeShareState,
  loadSharePartition,
  readStoredState,
  ShareMember,
} from '../../testing/share-fixture.ts'

let cluster: ClusterFixture
let groupCount = 0

beforeAll(async () => {
  cluster = await ClusterFixture.start({
    configs: { 'group.share.delivery.count.limit': '2', 'group.share.max.share.sessions': '100' },
  })
})
afterAll(() => cluster.stop())

/** Creates a topic with one batch for each record count in `batchSizes`, and a share group that starts at offset 0. */
async function createTopicAndGroup(batchSizes: readonly number[] = [10]) {
  groupCount += 1
  const name = `shared-${groupCount}`
  const groupId = `group-${groupCount}`
  const topicId = await cluster.topic(name)
  for (const recordCount of batchSizes) await produce(name, recordCount)
  await initializeShareState(cluster, { groupId, topicId })
  await loadSharePartition(cluster, { groupId, topicId })
  const join = (memberId: string) => ShareMember.join(cluster, { groupId, memberId, topicId })
  return { name, groupId, topicId, join }
}

async function produce(name: string, recordCount: number): Promise<void> {
  const records = Array.from({ length: recordCount }, (_, index) => ({
    timestampMs: Date.now(),
    key: null,
    value: Buffer.from(`value ${index}`),
  }))
  await cluster.produce(name, { records })
}

describe('ShareFetch', () => {
  it('does not deliver a record to two members at the same time', async () => {
    const { join, name } = await createTopicAndGroup([4, 4])
    const [first, second] = [await join('a'), await join('b')]
    expect(await first.acquire({ maxRecords: 3 })).toEqual([[0, 3, 1]])
    expect(await second.acquire()).toEqual([[4, 7, 1]])
    expect(await first.acquire()).toEqual([])
    await produce(name, 2)
    expect(await first.acquire()).toEqual([[8, 9, 1]])
  })

  it('returns only the batches that contain acquired records', async () => {
    const { join } = await createTopicAndGroup([4, 4, 4])
    const member = await join('a')
    const { responses } = await member.fetch({ maxRecords: 1 })
    const first = responses[0]?.partitions[0]?.records?.length ?? 0
    const { responses: secondResponses } = await member.fetch()
    expect(secondResponses[0]?.partitions[0]?.records?.length).toBe(2 * first)
  })

  it('returns at most `maxRecords` records in `record_limit` mode', async () => {
    const { join } = await createTopicAndGroup([4, 4])
    const member = await join('a')
    expect(await member.acquire({ maxRecords: 3, shareAcquireMode: 1 })).toEqual([[0, 2, 1]])
    expect(await member.acquire({ maxRecords: 3, shareAcquireMode: 1 })).toEqual([
      [3, 3, 1],
      [4, 5, 1],
    ])
  })

  it('splits the acquired records into ranges of `batchSize` records', async () => {
    const { join } = await createTopicAndGroup([4, 4, 4])
    const member = await join('a')
    expect(await member.acquire({ batchSize: 4 })).toEqual([
      [0, 3, 1],
      [4, 7, 1],
      [8, 11, 1],
    ])
  })

  it('applies the acknowledgements in a request before it acquires records', async () => {
    const { join } = await createTopicAndGroup([4])
    const member = await join('a')
    expect(await member.acquire()).toEqual([[0, 3, 1]])
    const response = await member.fetch({ acks: [{ first: 0, last: 3, types: [ACK.accept] }] })
    expect(response.responses[0]?.partitions[0]).toMatchObject({
      acknowledgeErrorCode: 0,
      acquiredRecords: [],
    })
  })

  it('waits for new records and for records that another member releases', async () => {
    const { join, name } = await createTopicAndGroup([])
    const [first, second] = [await join('a'), await join('b')]
    const pendingAcquire = first.acquire({ maxWaitMs: 4_000 })
    await produce(name, 1)
    expect(await pendingAcquire).toEqual([[0, 0, 1]])
    await second.acquire()
    const pendingRedelivery = second.acquire({ maxWaitMs: 4_000 })
    expect(await first.acknowledge([{ first: 0, last: 0, types: [ACK.release] }])).toBe(0)
    expect(await pendingRedelivery).toEqual([[0, 0, 2]])
  })

  it('waits until `minBytes` bytes are available', async () => {
    const { join, name } = await createTopicAndGroup([1])
    const member = await join('a')
    const pendingAcquire = member.acquire({ maxWaitMs: 4_000, minBytes: 100 })
    await produce(name, 1)
    expect(await pendingAcquire).toEqual([[0, 1, 1]])
  })

  it('releases the records of a member that disconnects, and redelivers them with a higher delivery count', async () => {
    const { join } = await createTopicAndGroup([2])
    const [first, second] = [await join('a'), await join('b')]
    expect(await first.acquire()).toEqual([[0, 1, 1]])
    const pendingAcquire = second.acquire({ maxWaitMs: 4_000 })
    first.disconnect()
    expect(await pendingAcquire).toEqual([[0, 1, 2]])
  })

  it('archives a record after the maximum number of deliveries', async () => {
    const { join, groupId, topicId } = await createTopicAndGroup([2])
    const member = await join('a')
    const releaseAcks = [{ first: 0, last: 1, types: [ACK.release] }]
    expect(await member.acquire()).toEqual([[0, 1, 1]])
    expect(await member.acknowledge(releaseAcks)).toBe(0)
    expect(await member.acquire()).toEqual([[0, 1, 2]])
    expect(await member.acknowledge(releaseAcks)).toBe(0)
    expect(await member.acquire()).toEqual([])
    expect(await readStoredState(cluster, { groupId, topicId })).toMatchObject({
      stateBatches: [{ firstOffset: 0, lastOffset: 1, deliveryState: 4, deliveryCount: 2 }],
    })
  })

  it('continues at the log start offset after DeleteRecords', async () => {
    const { join, name } = await createTopicAndGroup([2, 2])
    const member = await join('a')
    expect(await member.acquire({ maxRecords: 1 })).toEqual([[0, 1, 1]])
    expect(await member.acknowledge([{ first: 0, last: 1, types: [ACK.release] }])).toBe(0)
    await deleteRecordsBefore(name, 3)
    expect(await member.acquire()).toEqual([[3, 3, 1]])
  })

  it.each([
    ['an unexpected session epoch', { shareSessionEpoch: 7 }, 'INVALID_SHARE_SESSION_EPOCH'],
    ['an empty member id', { memberId: null }, 'INVALID_REQUEST'],
    ['an empty group id', { groupId: '' }, 'INVALID_REQUEST'],
    ['a member id that is too long', { memberId: 'm'.repeat(37) }, 'INVALID_REQUEST'],
    ['a lock renewal that also requests records', { isRenewAck: true }, 'INVALID_REQUEST'],
    ['an unknown session', { memberId: 'z', shareSessionEpoch: 1 }, 'SHARE_SESSION_NOT_FOUND'],
    [
      'a request that closes an unknown session',
      { memberId: 'z', shareSessionEpoch: -1 },
      'SHARE_SESSION_NOT_FOUND',
    ],
  ] as const)('rejects %s', async (_, overrides, error) => {
    const { join } = await createTopicAndGroup([])
    const member = await join('a')
    await member.fetch()
    expect((await member.fetch(overrides)).errorCode).toBe(errorCode(error))
  })

  it('rejects acknowledgements in the first request of a session', async () => {
    const { join } = await createTopicAndGroup([])
    const member = await join('a')
    const { errorCode: code } = await member.fetch({ acks: [{ first: 0, last: 0, types: [1] }] })
    expect(code).toBe(errorCode('INVALID_REQUEST'))
  })

  it('returns an error for each partition that it cannot read', async () => {
    const { join, topicId } = await createTopicAndGroup([1])
    const member = await join('a')
    const partition = { acknowledgementBatches: [] }
    const { responses } = await member.fetch({
      topics: [
        {
          topicId,
          partitions: [
            { ...partition, partitionIndex: 0 },
            { ...partition, partitionIndex: 9 },
          ],
        },
        { topicId: 'AAAAAAAAAAAAAAAAAAAABA', partitions: [{ ...partition, partitionIndex: 0 }] },
      ],
    })
    const errorCodes = responses.flatMap(({ partitions }) => partitions.map(({ errorCode: code }) => code))
    expect(errorCodes.toSorted((a, b) => a - b)).toEqual([
      0,
      errorCode('UNKNOWN_TOPIC_OR_PARTITION'),
      errorCode('UNKNOWN_TOPIC_ID'),
    ])
  })

  it('returns no records from a partition whose share state is not initialized', async () => {
    const { topicId } = await createTopicAndGroup([1])
    const member = await ShareMember.join(cluster, { groupId: 'missing', memberId: 'a', topicId })
    const { responses } = await member.fetch({ maxWaitMs: 2_000 })
    expect(responses[0]?.partitions[0]).toMatchObject({ errorCode: -1, acquiredRecords: [] })
  })

  it('limits the number of share sessions', async () => {
    const { join } = await createTopicAndGroup([])
    const members = await Promise.all(Array.from({ length: 101 }, (_, index) => join(`m${index}`)))
    const errorCodes = await Promise.all(members.map(async (member) => (await member.fetch()).errorCode))
    expect(errorCodes).toContain(errorCode('SHARE_SESSION_LIMIT_REACHED'))
  })
})

async function deleteRecordsBefore(name: string, offset: number): Promise<void> {
  const { deleteRecords } = await import('../../protocol/generated/delete-records.ts')
  await cluster.call(
    deleteRecords,
    { topics: [{ name, partitions: [{ partitionIndex: 0, offset }] }], timeoutMs: 2_000 },
    { version: 2 },
  )
}
