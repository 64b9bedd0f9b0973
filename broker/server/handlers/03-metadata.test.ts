import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { metadata } from '../../protocol/generated/metadata.ts'
import { errorNameOf } from '../../protocol/kafka-error.ts'
import { ZERO_UUID } from '../../protocol/reader.ts'
import { ClusterFixture } from '../../testing/cluster-fixture.ts'
import { ClusterImage } from '../metadata/cluster-image.ts'
import { reachableBrokers } from './03-metadata.ts'

const createRegistration = (brokerId: number) => ({
  brokerId,
  brokerEpoch: 1,
  incarnationId: ZERO_UUID,
  endpoints: [{ name: 'PLAINTEXT', host: 'h', port: 9_000 + brokerId, securityProtocol: 0 }],
  features: [],
  rack: null,
  logDirectoryIds: [],
  isInControlledShutdown: false,
})

const AUTHORIZED_OPERATIONS_OMITTED = -2_147_483_648

describe('Metadata', () => {
  let cluster: ClusterFixture
  let topicId: string
  beforeAll(async () => {
    cluster = await ClusterFixture.start({ brokers: 2, configs: { 'num.partitions': '4' } })
    topicId = await cluster.topic('t', { partitions: 3 })
  })
  afterAll(() => cluster.stop())

  const fetchMetadata = (request: object, version: number) =>
    cluster.call(metadata, { topics: null, ...request }, { version })
  const fetchTopicErrors = async (request: object, version: number) =>
    (await fetchMetadata(request, version)).topics.map(({ name, errorCode }) => [
      name,
      errorNameOf(errorCode),
    ])

  it.each([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13])(
    'returns the brokers and all topics in v%i',
    async (version) => {
      const response = await fetchMetadata({ topics: version === 0 ? [] : null }, version)
      expect(response.brokers.map(({ nodeId, port }) => [nodeId, port])).toEqual([
        [1, cluster.portOf(1)],
        [2, cluster.portOf(2)],
      ])
      const topic = response.topics.find(({ name }) => name === 't')
      expect(topic?.partitions.map(({ errorCode, partitionIndex }) => [errorCode, partitionIndex])).toEqual([
        [0, 0],
        [0, 1],
        [0, 2],
      ])
      expect(topic?.isInternal).toBe(false)
      expect(topic?.topicId).toBe(version < 10 ? ZERO_UUID : topicId)
    },
  )

  it('omits fenced brokers, and returns only the local broker if all brokers are fenced', () => {
    const image = new ClusterImage()
    const listedBrokerIdsWhenFenced = (...fencedBrokerIds: readonly number[]) => {
      for (const brokerId of [1, 2, 3])
        image.brokers.set(brokerId, {
          ...createRegistration(brokerId),
          isFenced: fencedBrokerIds.includes(brokerId),
        })
      return reachableBrokers({ image, brokerId: 2 }).map(({ brokerId }) => brokerId)
    }
    expect(listedBrokerIdsWhenFenced()).toEqual([1, 2, 3])
    expect(listedBrokerIdsWhenFenced(2)).toEqual([1, 3])
    expect(listedBrokerIdsWhenFenced(1, 2, 3)).toEqual([2])
  })

  it.each([1, 4, 9, 12, 13])('returns no topics for an empty list in v%i', async (version) => {
    expect((await fetchMetadata({ topics: [] }, version)).topics).toEqual([])
  })

  it.each([1, 4, 8, 12])('rejects invalid topic names in v%i', async (version) => {
    const names = ['', '.', '..', 'a/b', 'ä', 'x'.repeat(250)]
    const topics = names.map((name) => ({ name }))
    expect(await fetchTopicErrors({ topics, allowAutoTopicCreation: true }, version)).toEqual(
      names.map((name) => [name, 'INVALID_TOPIC_EXCEPTION']),
    )
  })

  it('does not create a topic if `allowAutoTopicCreation` is false', async () => {
    const request = { topics: [{ name: 'unwanted' }], allowAutoTopicCreation: false }
    for (let attempt = 0; attempt < 3; attempt += 1) {
      expect(await fetchTopicErrors(request, 4)).toEqual([['unwanted', 'UNKNOWN_TOPIC_OR_PARTITION']])
    }
  })

  it.each([3, 4, 12])(
    'auto-creates a missing topic with `num.partitions` partitions in v%i',
    async (version) => {
      const name = `wanted-${version}`
      const request = { topics: [{ name }], allowAutoTopicCreation: true }
      expect(await fetchTopicErrors(request, version)).toEqual([[name, 'UNKNOWN_TOPIC_OR_PARTITION']])
      await expect
        .poll(async () => (await fetchMetadata(request, version)).topics[0]?.partitions.length)
        .toBe(4)
    },
  )

  it('returns the authorized operations only if the request asks for them', async () => {
    const defaultResponse = await fetchMetadata({ topics: [{ name: 't' }] }, 8)
    expect(defaultResponse.clusterAuthorizedOperations).toBe(AUTHORIZED_OPERATIONS_OMITTED)
    expect(defaultResponse.topics[0]?.topicAuthorizedOperations).toBe(AUTHORIZED_OPERATIONS_OMITTED)
    const includeOperationsFlags = {
      includeClusterAuthorizedOperations: true,
      includeTopicAuthorizedOperations: true,
    }
    const responseWithOperations = await fetchMetadata(
      { topics: [{ name: 't' }], ...includeOperationsFlags },
      8,
    )
    expect(responseWithOperations.clusterAuthorizedOperations).toBe(8_096)
    expect(responseWithOperations.topics[0]?.topicAuthorizedOperations).toBe(3_576)
  })

  it('finds topics by id in v12 and later', async () => {
    const responseById = await fetchMetadata({ topics: [{ name: null, topicId }] }, 12)
    expect(responseById.topics[0]).toMatchObject({ errorCode: 0, name: 't', topicId })
    const unknownTopicId = 'AAAAAAAAAAAAAAAAAAAAZQ'
    expect(await fetchTopicErrors({ topics: [{ name: null, topicId: unknownTopicId }] }, 13)).toEqual([
      [null, 'UNKNOWN_TOPIC_ID'],
    ])
  })

  it.each([12, 13])('ignores all topic names if the request contains a topic id in v%i', async (version) => {
    const topics = [{ name: '', topicId }, { name: 'elsewhere', topicId }, { name: 'unknown' }]
    expect(await fetchTopicErrors({ topics }, version)).toEqual([['t', 'NONE']])
  })

  it.each([10, 11])(
    'rejects topic ids and null names in v%i, which does not support them',
    async (version) => {
      expect(await fetchTopicErrors({ topics: [{ name: null, topicId }] }, version)).toEqual([
        ['', 'INVALID_REQUEST'],
      ])
      expect(await fetchTopicErrors({ topics: [{ name: 't', topicId }] }, version)).toEqual([
        ['t', 'INVALID_REQUEST'],
      ])
    },
  )
})
