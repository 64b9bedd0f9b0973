import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { alterClientQuotas } from '../../protocol/generated/alter-client-quotas.ts'
import { createTopics } from '../../protocol/generated/create-topics.ts'
import { deleteTopics } from '../../protocol/generated/delete-topics.ts'
import { describeClientQuotas } from '../../protocol/generated/describe-client-quotas.ts'
import { fetch } from '../../protocol/generated/fetch.ts'
import { listGroups } from '../../protocol/generated/list-groups.ts'
import { produce } from '../../protocol/generated/produce.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { encodeBatch } from '../../protocol/record-batch-records.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { WAIT_TIMEOUT_MS } from '../../testing/time-limits.ts'

const value = Buffer.alloc(12_000, 'x')
const records = encodeBatch({ records: [{ key: null, value, timestampMs: Date.now(), headers: [] }] })

/** Quotas by client id. At 1,180 bytes/s over a 10 s window, 12 kB cause a throttle time of about 0.2 s. */
const QUOTAS = {
  'slow-producer': { producer_byte_rate: 1_180 },
  'slow-consumer': { consumer_byte_rate: 1_180 },
  'blocked-consumer': { consumer_byte_rate: 10 },
  cleaner: { controller_mutation_rate: 0.05 },
  creator: { controller_mutation_rate: 0.2 },
}

const FETCH_REQUEST = {
  maxWaitMs: 0,
  minBytes: 1,
  sessionEpoch: -1,
  topics: [{ topic: 'orders', partitions: [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 20_000 }] }],
}

describe('client quotas', () => {
  let cluster: ClusterFixture
  beforeAll(async () => {
    cluster = await ClusterFixture.start()
    await cluster.topic('orders')
    const entries = Object.entries(QUOTAS).map(([entityName, quotas]) => ({
      entity: [{ entityType: 'client-id', entityName }],
      ops: Object.entries(quotas).map(([key, limit]) => ({ key, value: limit, remove: false })),
    }))
    await cluster.call(alterClientQuotas, { entries, validateOnly: false }, { version: 1 })
    await cluster.until(async () => {
      const quotasResponse = await cluster.call(
        describeClientQuotas,
        { components: [], strict: false },
        { version: 1 },
      )
      return quotasResponse.entries?.length === entries.length
    })
  })
  afterAll(() => cluster.stop())

  const produceAs = async (clientId: string) => {
    const client = await cluster.connect({ clientId })
    const topicData = [{ name: 'orders', partitionData: [{ index: 0, records }] }]
    const request = { transactionalId: null, acks: 1, timeoutMs: WAIT_TIMEOUT_MS, topicData }
    const { throttleTimeMs } = await client.send(produce, request, { version: 9, timeoutMs: WAIT_TIMEOUT_MS })
    return { client, throttleTimeMs }
  }

  it('returns a throttle time to a producer that exceeds its quota, and delays its next request', async () => {
    const { client, throttleTimeMs } = await produceAs('slow-producer')
    expect(throttleTimeMs).toBeGreaterThan(100)
    const startedMs = performance.now()
    await client.send(listGroups, {}, { version: 4, timeoutMs: WAIT_TIMEOUT_MS })
    expect(performance.now() - startedMs).toBeGreaterThan(throttleTimeMs / 2)
  })

  it('does not throttle other clients', async () => {
    expect((await produceAs('fast')).throttleTimeMs).toBe(0)
  })

  it('throttles a consumer by the size of the responses', async () => {
    const throttledResponse = await cluster.call(fetch, FETCH_REQUEST, {
      version: 12,
      clientId: 'slow-consumer',
    })
    expect(throttledResponse.responses[0]?.partitions[0]?.records?.length).toBeGreaterThan(12_000)
    expect(throttledResponse.throttleTimeMs).toBeGreaterThan(100)
    expect((await cluster.call(fetch, FETCH_REQUEST, { version: 12, clientId: 'fast' })).throttleTimeMs).toBe(
      0,
    )
  })

  it('returns no records to a throttled consumer on a new connection, and keeps its fetch session', async () => {
    const options = { version: 12, clientId: 'blocked-consumer' }
    const { sessionId } = await cluster.call(fetch, { ...FETCH_REQUEST, sessionEpoch: 0 }, options)
    for (const sessionEpoch of [1, 2]) {
      const response = await cluster.call(fetch, { ...FETCH_REQUEST, sessionId, sessionEpoch }, options)
      expect(response).toMatchObject({ errorCode: 0, sessionId, responses: [] })
      expect(response.throttleTimeMs).toBeGreaterThan(0)
    }
  })

  it('counts the partitions of a deleted topic towards controller_mutation_rate', async () => {
    await cluster.topic('old')
    const request = { topicNames: ['old'], timeoutMs: WAIT_TIMEOUT_MS }
    const { throttleTimeMs } = await cluster.call(deleteTopics, request, { version: 5, clientId: 'cleaner' })
    expect(throttleTimeMs).toBeGreaterThan(0)
  })

  it('rejects CreateTopics from a client that has created too many partitions', async () => {
    const createTopicAs = async (name: string, clientId: string) => {
      const topics = [{ name, numPartitions: 3, replicationFactor: 1, assignments: [], configs: [] }]
      const response = await cluster.call(
        createTopics,
        { topics, timeoutMs: WAIT_TIMEOUT_MS },
        { version: 7, clientId },
      )
      return [errorNameOf(response.topics[0]?.errorCode ?? -1), response.throttleTimeMs > 0]
    }
    expect(await createTopicAs('a', 'creator')).toEqual(['NONE', true])
    expect(await createTopicAs('b', 'creator')).toEqual(['THROTTLING_QUOTA_EXCEEDED', true])
    expect(await createTopicAs('b', 'other')).toEqual(['NONE', false])
  })
})
