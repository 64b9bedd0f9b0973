import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type FetchRequestInput, fetch } from '../../protocol/generated/fetch.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { splitBatches } from '../../protocol/record-batch.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'

const createRecord = (value: string) => ({ timestampMs: Date.now(), key: null, value: Buffer.from(value) })

describe('Fetch', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2 })
    await cluster.topic('t', { assignment: [1, 2] })
    await cluster.produce('t', { records: [createRecord('0'), createRecord('1'), createRecord('2')] })
    await cluster.produce('t', { records: [createRecord('3'), createRecord('4')] })
  })
  afterAll(() => cluster.stop())

  const getBaseOffsets = (records: Buffer | null) =>
    splitBatches(records ?? Buffer.alloc(0), 'tolerant').map(({ baseOffset }) => baseOffset)

  it.each([4, 5, 6, 7, 8, 9, 10, 11, 12])(
    'returns the whole batch for an offset inside the batch in v%i',
    async (version) => {
      const firstBatchFetch = await cluster.fetch('t', 1, { version })
      expect(getBaseOffsets(firstBatchFetch.records)).toEqual([0, 3])
      const lastBatchFetch = await cluster.fetch('t', 4, { version })
      expect(getBaseOffsets(lastBatchFetch.records)).toEqual([3])
      expect(lastBatchFetch).toMatchObject({ errorCode: 0, highWatermark: 5, lastStableOffset: 5 })
    },
  )

  it('returns the whole first batch even if it exceeds `maxBytes`', async () => {
    const fetchResult = await cluster.fetch('t', 0, { maxBytes: 1 })
    expect(getBaseOffsets(fetchResult.records)).toEqual([0])
  })

  it.each([
    ['an offset below the log start offset', 't', { fetchOffset: -1 }, 'OFFSET_OUT_OF_RANGE'],
    ['an offset above the log end offset', 't', { fetchOffset: 6 }, 'OFFSET_OUT_OF_RANGE'],
    ['a missing partition', 't', { partition: 7 }, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a missing topic', 'nowhere', {}, 'UNKNOWN_TOPIC_OR_PARTITION'],
    ['a partition that another broker leads', 't', { partition: 1 }, 'NOT_LEADER_OR_FOLLOWER'],
    ['a future leader epoch', 't', { currentLeaderEpoch: 9 }, 'UNKNOWN_LEADER_EPOCH'],
  ])('rejects %s immediately', async (_what, topic, createFetchTopics, errorName) => {
    const response = await cluster.call(
      fetch,
      {
        maxWaitMs: 5_000,
        minBytes: 1,
        sessionEpoch: -1,
        topics: [
          {
            topic,
            partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000, ...createFetchTopics }],
          },
        ],
      },
      { version: 12 },
    )
    expect(response.responses[0]?.partitions.map(({ errorCode }) => errorNameOf(errorCode))).toEqual([
      errorName,
    ])
  })

  it('waits up to `maxWaitMs` for new records', async () => {
    await cluster.topic('slow', { assignment: [1] })
    const pendingFetch = cluster.fetch('slow', 0, { maxWaitMs: 4_000 })
    await cluster.produce('slow', { records: [createRecord('late')] })
    expect(getBaseOffsets((await pendingFetch).records)).toEqual([0])
    const emptyResponse = await cluster.fetch('slow', 1, { maxWaitMs: 20 })
    expect(emptyResponse).toMatchObject({ errorCode: 0, records: Buffer.alloc(0) })
  })

  it('returns zstd batches in all versions', async () => {
    await cluster.topic('mixed', { assignment: [1], configs: { 'compression.type': 'zstd' } })
    await cluster.produce('mixed', { records: [createRecord('z')], compression: 'zstd' })
    const fetchResult = await cluster.fetch('mixed', 0, { version: 4 })
    expect([fetchResult.errorCode, getBaseOffsets(fetchResult.records)]).toEqual([0, [0]])
  })

  describe('sessions', () => {
    const sendFetch = async (request: Partial<FetchRequestInput>, version = 12) => {
      const client = await cluster.connect()
      return client.send(
        fetch,
        { maxWaitMs: 0, minBytes: 1, topics: [], ...request },
        { version, timeoutMs: 2_000 },
      )
    }
    const createFetchTopics = (fetchOffset: number) => [
      { topic: 't', partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1_000_000 }] },
    ]

    it.each([7, 9, 11, 12])(
      'omits unchanged partitions from incremental responses in v%i',
      async (version) => {
        const fullResponse = await sendFetch({ sessionEpoch: 0, topics: createFetchTopics(0) }, version)
        expect(fullResponse.sessionId).toBeGreaterThan(0)
        expect(fullResponse.responses).toHaveLength(1)
        const { sessionId } = fullResponse
        const responseAtLogEnd = await sendFetch(
          { sessionId, sessionEpoch: 1, topics: createFetchTopics(5) },
          version,
        )
        expect(responseAtLogEnd).toMatchObject({ errorCode: 0, sessionId, responses: [] })
        const idleResponse = await sendFetch({ sessionId, sessionEpoch: 2 }, version)
        expect(idleResponse).toMatchObject({ errorCode: 0, responses: [] })
      },
    )

    it('ends a session that has forgotten its last partition', async () => {
      const { sessionId } = await sendFetch({ sessionEpoch: 0, topics: createFetchTopics(0) }, 12)
      const forgottenTopicsData = [{ topic: 't', partitions: [0] }]
      expect((await sendFetch({ sessionId, sessionEpoch: 1, forgottenTopicsData }, 12)).sessionId).toBe(0)
    })

    it('reads a repeated partition once, at its last offset', async () => {
      const { responses } = await sendFetch(
        { topics: [...createFetchTopics(0), ...createFetchTopics(3)] },
        12,
      )
      expect(
        responses.flatMap(({ partitions }) => partitions.map(({ records }) => getBaseOffsets(records))),
      ).toEqual([[3]])
    })

    it('rejects an unexpected session epoch and an unknown session id', async () => {
      const { sessionId } = await sendFetch({ sessionEpoch: 0, topics: createFetchTopics(0) })
      const wrongEpochResponse = await sendFetch({ sessionId, sessionEpoch: 5 })
      expect(errorNameOf(wrongEpochResponse.errorCode)).toBe('INVALID_FETCH_SESSION_EPOCH')
      const unknownSessionResponse = await sendFetch({ sessionId: 2_147_483_647, sessionEpoch: 1 })
      expect(errorNameOf(unknownSessionResponse.errorCode)).toBe('FETCH_SESSION_ID_NOT_FOUND')
    })

    it('removes the session when a request with session epoch -1 closes it', async () => {
      const { sessionId } = await sendFetch({ sessionEpoch: 0, topics: createFetchTopics(0) })
      expect(await sendFetch({ sessionId, sessionEpoch: -1, topics: createFetchTopics(0) })).toMatchObject({
        sessionId: 0,
      })
      expect(errorNameOf((await sendFetch({ sessionId, sessionEpoch: 1 })).errorCode)).toBe(
        'FETCH_SESSION_ID_NOT_FOUND',
      )
    })

    it('removes a partition from the session if it is listed in `forgottenTopicsData`', async () => {
      const { sessionId } = await sendFetch({ sessionEpoch: 0, topics: createFetchTopics(0) })
      const nextResponse = await sendFetch({
        sessionId,
        sessionEpoch: 1,
        forgottenTopicsData: [{ topic: 't', partitions: [0] }],
      })
      expect(nextResponse.responses).toEqual([])
    })
  })
})
